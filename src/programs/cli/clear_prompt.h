/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The question before `offload` overwrites a card, and the message afterwards.
 */
#pragma once

#include "cli/cli.h"

/* Explains what will be overwritten, and asks for confirmation. `ctx` is the struct sl_cli. */
sl_rc sl_cli_confirm_card_overwrite(void *ctx, const struct sl_clear_about *about, bool *confirmed,
                                    struct sl_err *err);
/* Prints that the card was overwritten, or why that was refused. */
void sl_cli_print_card_overwrite_result(struct sl_cli_out *o, const struct sl_cleared *result);
