/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The questions of `motion settle` and `confirm` (ASK-1, ASK-3, ASK-7). The terminal and the
 * screens only show them.
 */
#pragma once

#include "journal/key_work.h"

/* Adds the questions to `list`, which describes `work`, and sets what each reply does to each item.
 * The work is an administrator's trusted work, or any undecided or rejected work. */
sl_rc sl_questions_add(struct sl_journal *j, const struct sl_key_work *work,
                       struct sl_work_list *list, struct sl_err *err);

/* ---- for questions.c (question_lines.c) ---- */

/* Adds the lines that ask about an act which changes access. The first act gives the subject. */
sl_rc sl_question_ask_about_act(struct sl_journal *j, const struct sl_key_act *act,
                                struct sl_access_question *q, struct sl_err *err);
/* Adds the lines for the question with this index, whose items are rolls. */
sl_rc sl_question_ask_about_rolls(const struct sl_journal *j, const struct sl_key_work *work,
                                  struct sl_work_list *list, size_t question, struct sl_err *err);
/* Adds the lines for one item of blocked testimony. */
sl_rc sl_question_ask_about_testimony(const struct sl_work_item *item, struct sl_access_question *q,
                                      struct sl_err *err);
