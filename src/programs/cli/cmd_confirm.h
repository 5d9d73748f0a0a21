/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The parts of `confirm` that `kit believe` and `motion settle` use too.
 */
#pragma once

#include "cli/replies.h"

struct sl_cli_confirm_args {
    bool reject, reject_all, reject_unknown, rejected, dry_run;
    struct sl_cli_reply_options reply;
};
#define SL_CLI_CONFIRM_OPTIONS(o)                                                                  \
    { "reject", .flag = &(o)->reject }, { "reject-all", .flag = &(o)->reject_all },                \
        { "reject-unknown", .flag = &(o)->reject_unknown },                                        \
        { "rejected", .flag = &(o)->rejected }, { "dry-run", .flag = &(o)->dry_run },              \
        SL_CLI_REPLY_OPTION(&(o)->reply)

sl_rc sl_cli_confirm_run(struct sl_cli *c, const struct sl_cli_confirm_args *args,
                         const char *const *ids, size_t id_count, struct sl_err *err);
/* Asks the open questions that this command has not asked yet, and records the replies. */
sl_rc sl_cli_confirm_ask_new_questions(struct sl_cli_replies *replies, struct sl_err *err);
