/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight kit believe: lists undecided work, or records an answer about it.
 */
#pragma once

#include "cli/cli.h"

/* Prints the undecided or the rejected work. */
sl_rc sl_cli_kit_believe_list(struct sl_cli *c, bool rejected, struct sl_err *err);
/* Each of `args` is one ID, or several with commas between them. A Yes to nothing prints the
 * list. */
sl_rc sl_cli_kit_believe(struct sl_cli *c, enum sl_decision decision, const char *const *args,
                         size_t count, bool dry_run, struct sl_err *err);
