/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes a key's work for the person who must say whether its owner did it.
 */
#pragma once

#include "journal/key_work.h"

/* Both lists have the same order. The caller clears *ret, even after a failure. */
sl_rc sl_work_list_describe(struct sl_journal *j, const struct sl_key_work *work,
                            struct sl_work_list *ret, struct sl_err *err);
sl_rc sl_work_list_describe_undecided(struct sl_journal *j, struct sl_work_list *ret,
                                      struct sl_err *err);
