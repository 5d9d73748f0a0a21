/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the work of keys that may be stolen, as text and as JSON (docs/format/arrest.md).
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

enum sl_cli_work_style {
    SL_CLI_WORK_PLAIN,
    SL_CLI_WORK_ANSWERS, /* before a revocation */
    SL_CLI_WORK_IDS,
};
struct sl_cli_work_view {
    struct sl_cli *c;
    const struct sl_work_list *list;
    enum sl_cli_work_style style;
    bool is_question; /* the text goes to standard error */
    bool complete;    /* no item or act is left out, as with --verbose */
};

/* Prints the first items of each kind, so that a flood of one kind hides no other. If it leaves
 * anything out, it ends with `how_to_see_all`. */
void sl_cli_work_print_items(const struct sl_cli_work_view *view, const char *how_to_see_all);
void sl_cli_work_print_silent_keepers(struct sl_cli_out *o, bool is_question,
                                      const char (*names)[65], unsigned count);
struct sl_cli_safe_text sl_cli_work_name_author(const struct sl_work_item *item);

/* Returns the answer's name in JSON and in --answer. */
const char *sl_cli_work_answer_name(enum sl_work_answer answer);
void sl_cli_work_json(struct sl_json_writer *writer, const char *key,
                      const struct sl_work_list *list, bool with_answers);
void sl_cli_work_silent_keepers_json(struct sl_json_writer *writer, const char (*names)[65],
                                     unsigned count);
