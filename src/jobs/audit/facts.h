/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts the results of a check into the facts for a verdict. Facts about keepers come from the
 * verifications just made. Facts about the card come from the journal, as reported by the machine
 * that read it.
 */
#pragma once

#include "audit/internal.h"
#include "verdict/verdict.h"

/* Fills ret->verdict from the counts in *ret. */
void sl_audit_decide_verdict(const struct audit *audit, const struct sl_roll *roll,
                             struct sl_checked *ret);

/* Fills *ret from the counts of a check. */
void sl_audit_sum_up_copies(const struct audit *audit, const struct sl_roll *roll,
                            const struct sl_unplugged_disks *unplugged, struct sl_roll_copies *ret);

/* other_offloads.c: fills audit->pending, on the first call only. */
void sl_audit_detect_unsent_offloads(struct audit *audit);
/* other_offloads.c: adds what is known about other offloads of this name. A later one that did not
 * arrive withholds "safe to format". */
void sl_audit_add_other_offload_facts(const struct audit *audit, const struct sl_roll *roll,
                                      struct sl_verdict_facts *f);
