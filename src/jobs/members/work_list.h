/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes a key's work for the person who must say whether its owner did it.
 */
#pragma once

#include <stdarg.h>

#include "base/message.h"
#include "journal/key_work.h"

/* Both lists have the same order. The caller clears *ret, even after a failure. */
sl_rc sl_work_list_describe(struct sl_journal *j, const struct sl_key_work *work,
                            struct sl_work_list *ret, struct sl_err *err);
sl_rc sl_work_list_describe_undecided(struct sl_journal *j, struct sl_work_list *ret,
                                      struct sl_err *err);

SL_PRINTF(3, 0)
void sl_work_line_format(struct sl_work_act *line, const struct sl_tag *tag, const char *fmt,
                         va_list args);
/* Reads the keeper that an act adds or moves. */
sl_rc sl_work_read_keeper(struct sl_journal *j, const struct sl_key_act *act,
                          struct sl_keeper_info *ret, struct sl_err *err);
