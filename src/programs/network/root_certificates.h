/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the system's trusted root certificates while the network process can still open files.
 */
#pragma once

#include "base/os.h"

/* Returns the PEM text, which lasts as long as the process, or an empty view if there is none. */
struct sl_view sl_root_certificates_map(const struct sl_os *os);
