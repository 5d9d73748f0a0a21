/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs `restore --all`, and prints what happened to each roll.
 */
#pragma once

#include <safelight.h>

#include "cli/cmd.h"

sl_rc sl_cli_restore_all(struct sl_cli *c, const struct sl_restore_all *job, struct sl_err *err);
