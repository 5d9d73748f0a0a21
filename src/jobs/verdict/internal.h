/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Functions shared by the parts of the verdict: verdict.c (conditions on the card and roll),
 * keepers.c (conditions on the keepers) and unplugged.c (conditions of a guided offload).
 */
#pragma once

#include "verdict/verdict.h"

/* Adds one sentence to the verdict, truncated to the length of a reason. Sentences beyond
 * SL_REASON_MAX are only counted, so add the most important first. With a reason code in `code`,
 * the sentence is a reason that prevents "safe to format"; with NULL it is a remark. */
void sl_verdict_add_message(struct sl_verdict *v, const char *code, const struct sl_tag *tag,
                            const char *fmt, ...) SL_PRINTF(4, 5);

/* Counts the keepers whose copies are verified, and adds a sentence for each problem of the others.
 * Returns the number of different disks that hold verified copies. */
unsigned sl_verdict_count_disks_add_reasons(const struct sl_verdict_facts *f, struct sl_verdict *v);

/* Adds a sentence if a step of a guided offload is missing for this keeper, or found damage. */
void sl_verdict_explain_unplug_state(const struct sl_verdict_facts *f,
                                     const struct sl_keeper_facts *k, bool enough,
                                     struct sl_verdict *v);
/* On a system whose reads may all come from a cache, adds the reason that only a guided offload can
 * be safe (SAFE-25). */
void sl_verdict_add_reason_if_cached(const struct sl_verdict_facts *f, struct sl_verdict *v);
/* Call this once `safe` is decided. Returns the user's claims about unplugging on which the verdict
 * depends. */
struct sl_unplugged sl_verdict_add_unplug_condition(const struct sl_verdict_facts *f,
                                                    unsigned disks, struct sl_verdict *v);
