/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks the options of `offload` against what this system supports. offload_support.c implements
 * this for Linux and the app, and windows/unavailable.c for Windows.
 */
#pragma once

#include "cli/cmd.h"

/* Fails with SL_E_REFUSED if the job uses an option that this system lacks. */
sl_rc sl_cli_offload_check_supported(const struct sl_offload *job, struct sl_err *err);
