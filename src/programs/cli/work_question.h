/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How `seized`, `person revoke`, `kit revoke` and `motion settle` get the answers about a key's
 * work before they revoke it (ARREST-3, ASK-2).
 */
#pragma once

#include "cli/replies.h"
#include "cli/work_output.h"

struct sl_cli_work_options {
    const char *answer_file;
    const char *const *answers;
    size_t answer_count;
};
#define SL_CLI_WORK_OPTIONS(o)                                                                     \
    { "answer-file", .text = &(o)->answer_file, .is_path = true },                                 \
    {                                                                                              \
        "answer", .list = &(o)->answers, .count = &(o)->answer_count                               \
    }
/* Returns SL_E_USAGE if an option was given and is not `allowed` with `subcommand`, or has the
 * wrong form. */
sl_rc sl_cli_work_check_options(const struct sl_cli_work_options *options, bool allowed,
                                const char *subcommand, struct sl_err *err);

struct sl_cli_work_question {
    struct sl_cli *c;
    struct sl_json_writer *writer; /* receives "work" */
    struct sl_cli_work_options options;
    struct sl_cli_reply_options reply;
    struct sl_cli_replies *replies; /* NULL: a person is asked nothing */
    bool dry_run;
    bool needs_answers; /* without a terminal, an option is required */
    bool asked, asked_at_terminal;
    size_t totals[3]; /* a script's items with each enum sl_work_answer */
};
/* The `ask` of a struct sl_work_question, whose `ctx` is the struct above. */
sl_rc sl_cli_work_ask(void *ctx, struct sl_work_list *list, struct sl_err *err);
/* Call this after the revocation or its dry run. It says what became of the answers. */
void sl_cli_work_report_answers(const struct sl_cli_work_question *q);
void sl_cli_work_print_blocked(const struct sl_cli_work_question *q, const char *name, bool is_kit);
struct sl_seized_done;
/* Reports the lockers that `person revoke` has replaced, and the next steps (cmd_seized.c). */
void sl_cli_show_replaced_lockers(struct sl_cli *c, struct sl_json_writer *writer,
                                  const struct sl_seized_done *result);
/* Runs `person revoke` or `kit revoke`, up to the report of its result. */
sl_rc sl_cli_work_revoke_key(struct sl_cli_work_question *q, struct sl_key_revoke job,
                             struct sl_member_revoked *ret, struct sl_err *err);
