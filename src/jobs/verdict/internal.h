/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Functions shared by the two halves of the verdict: verdict.c (conditions on the card and roll)
 * and keepers.c (conditions on the keepers).
 */
#pragma once

#include "verdict/verdict.h"

/* Adds one sentence to the verdict, truncated to the length of a reason. Sentences beyond
 * SL_REASON_MAX are only counted, so add the most important first. With a reason code in `word`,
 * the sentence is a reason that prevents "safe to format"; with NULL it is a remark. */
void sl_verdict_add(struct sl_verdict *v, const char *word, const char *fmt, ...) SL_PRINTF(3, 4);

/* Counts the keepers whose copies are verified, and adds a sentence for each problem of the others.
 * Returns the number of different disks that hold verified copies. */
unsigned sl_verdict_keepers(const struct sl_facts *f, struct sl_verdict *v);
