/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The question before `offload` overwrites a card, and the message afterwards.
 */
#pragma once

#include "cli/cli.h"

/* Explains what will be overwritten, and asks for confirmation. `who` is the struct sl_cli. */
sl_rc sl_cli_clear_ask(void *who, const struct sl_clear_about *a, bool *yes, struct sl_err *err);
/* Prints that the card was overwritten, or why that was refused. */
void sl_cli_clear_print_result(struct sl_cli_out *o, const struct sl_cleared *c);
