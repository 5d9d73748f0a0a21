/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a check knows, as the facts of a verdict: of the keepers by what they have just proved, of
 * the card by the word of the machine that had it, which stands in the journal.
 */
#pragma once

#include "care/inside.h"
#include "verdict/verdict.h"

/* Fill ret->verdict from what ret counts. `said` NULL: nothing that could be believed. */
void sl_care_judge(const struct care *c, const struct sl_roll *roll, struct sl_checked *ret);

/* later.c: see c->waits; once. */
void sl_care_look_at_spool(struct care *c);
/* later.c: what else is known of that name: a later offload that did not arrive withholds it. */
void sl_care_tell_others(const struct care *c, const struct sl_roll *roll, struct sl_facts *f);
