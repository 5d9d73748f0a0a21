/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `confirm` that `motion settle` uses too.
 */
#pragma once

#include "cli/replies.h"

/* Asks the open questions that this command has not asked yet, and records the replies. */
sl_rc sl_cli_confirm_ask_new_questions(struct sl_cli_replies *replies, struct sl_err *err);
