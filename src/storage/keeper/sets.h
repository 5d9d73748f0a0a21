/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sets of disks. A film that outgrows its disks continues on a new set, and all shards of a roll
 * stay within one set (SHOOT-7). In a mask, bit i stands for keepers[i].
 */
#pragma once

#include "format/session.h"
#include "format/setup.h"

#define SL_SET_EVERY 0u  /* the set of a server without the label set= */
#define SL_SETS_MAX  16u /* a set has at least two of the SL_KEEPERS_MAX keepers */

/* Returns the number in the keeper's label set=. A disk without that label is in set 1. */
unsigned sl_sets_number_of(const struct sl_keeper_info *keeper);
/* Returns the keepers of a set, including the servers that are in every set. */
uint32_t sl_sets_members(const struct sl_keeper_info *keepers, size_t count, unsigned set);
/* Returns the highest number of a set, which is at least 1. */
unsigned sl_sets_newest(const struct sl_keeper_info *keepers, size_t count);
unsigned sl_sets_newest_without(const struct sl_keeper_info *keepers, size_t count,
                                uint32_t ignored);
/* Returns the keepers whose own set is among `sets`, in which bit n stands for set n. */
uint32_t sl_sets_disks(const struct sl_keeper_info *keepers, size_t count, uint32_t sets);

/* Computes the value of s->sets. */
uint32_t sl_sets_with_slots(const struct sl_keeper_info *keepers, size_t count,
                            const struct sl_session_summary *s);
/* Returns the set that a session wrote to. If it has slots in several, that is the oldest. */
unsigned sl_sets_of_session(const struct sl_session_summary *s);
/* Returns whether the keeper is in a set that the session wrote to. */
bool sl_sets_share_session(const struct sl_keeper_info *keeper, const struct sl_session_summary *s);

/* Returns the labels after a leading set=. */
const char *sl_sets_skip_label(const char *labels);
/* Puts the keeper into a set. It gets no label if it is in that set without one. */
sl_rc sl_sets_assign(struct sl_keeper_info *keeper, unsigned set, struct sl_err *err);
/* Replaces the keeper's labels, except set=: a keeper's set never changes. */
void sl_sets_replace_other_labels(struct sl_keeper_info *keeper, const char *labels);
