/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the questions of `motion settle` and `confirm`, and gets the replies from the terminal or
 * from --reply (ASK-3).
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

struct sl_cli_reply_options {
    const char *const *values;
    size_t count;
};
#define SL_CLI_REPLY_OPTION(o)                                                                     \
    {                                                                                              \
        "reply", .list = &(o)->values, .count = &(o)->count                                        \
    }
sl_rc sl_cli_replies_check_options(const struct sl_cli_reply_options *options, struct sl_err *err);

/* What one command has asked so far. Set `c`, and leave the rest zero. */
struct sl_cli_replies {
    struct sl_cli *c;
    struct sl_buf asked;    /* one line for each question */
    struct sl_buf names[3]; /* the subjects in each enum sl_access_state, as a list to print */
};
void sl_cli_replies_clear(struct sl_cli_replies *r);

/* Takes the replies from the options or, without any, asks the questions that are new to this
 * command. It then sets the items' answers. *count receives the number of replies. */
sl_rc sl_cli_replies_get(struct sl_cli_replies *r, const struct sl_cli_reply_options *options,
                         struct sl_work_list *list, size_t *count, struct sl_err *err);
/* Says who is trusted, blocked and unconfirmed after those replies. */
void sl_cli_replies_print_result(const struct sl_cli_replies *r);

/* Prints the questions without asking them. */
void sl_cli_replies_print_questions(struct sl_cli *c, const struct sl_work_list *list);
/* Names their subjects in one line, and the command that asks; or nothing if there are none. */
sl_rc sl_cli_replies_print_subjects(struct sl_cli *c, const struct sl_work_list *list,
                                    bool administrator, struct sl_err *err);
void sl_cli_replies_json(struct sl_json_writer *writer, const struct sl_work_list *list);
