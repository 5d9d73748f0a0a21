/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a module intercept the messages and progress that a library context reports.
 */
#pragma once

#include <safelight.h>

/* Installs `callbacks`, and returns the previous ones. No operation may be running. */
struct sl_callbacks sl_callbacks_replace(struct sl *sl, const struct sl_callbacks *callbacks);
