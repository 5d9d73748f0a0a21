/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up what the administrator decided about the work of revoked and unknown keys. A key whose
 * authorisation was cancelled is unknown. Only a person can distinguish the owner's work from a
 * thief's, so such work is undecided until an entry says otherwise.
 */
#pragma once

#include "journal/load.h"

#define SL_DECISION_ID_DIGITS 32u /* a thief could match fewer digits of an entry's hash */

/* Sets `decision` in every entry. Call it once the control entries are in memory. */
sl_rc sl_decision_mark_entries(struct sl_journal *j, struct sl_err *err);

/* Returns whether the entry is untrusted only because its author is revoked or unknown. */
bool sl_decision_is_by_untrusted_key(const struct sl_journal_entry *e);
/* Returns whether the entry changes people, kits, keepers, lockers or earlier decisions. The
 * revocation of an administrator is permanent, so it is not such a change. */
bool sl_decision_is_cancellable_change(const struct sl_journal *j,
                                       const struct sl_journal_entry *e);
/* Returns whether a decision rejects all of this key's work that has no Yes (ARREST-5). */
bool sl_decision_is_key_closed(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
unsigned sl_decision_count_undecided_keepers(const struct sl_journal *j);
/* Returns whether a keeper that this key folder has cancelled may still get a Yes. Advice must then
 * name `confirm` before it counts that keeper as lost. `j` may be NULL. */
bool sl_decision_is_keeper_undecided(const struct sl_journal *j);
/* Returns whether an undecided revocation would pause this key. An ended key must not hinder the
 * trustees, the present administrator, or the people and kits that this administrator added
 * (P3). */
bool sl_decision_can_pause(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns an undecided revocation that pauses this key (ARREST-4), or NULL. `j` may be NULL. */
const struct sl_journal_entry *sl_decision_find_pause(const struct sl_journal *j,
                                                      const uint8_t key[SL_SIGN_PUBLIC_BYTES]);

struct sl_roll_decision {
    bool rejected;
    struct sl_journal_entry part;       /* its last part, or any part if its beginning is missing */
    char id[SL_DECISION_ID_DIGITS + 1]; /* of that part */
};
/* `roll` must be untrusted. */
sl_rc sl_decision_on_roll(const struct sl_journal *j, const struct sl_roll *roll,
                          struct sl_roll_decision *ret, struct sl_err *err);
/* Counts the undecided rolls. If there are any, *first is the index of one of them. */
sl_rc sl_decision_count_undecided_rolls(const struct sl_journal *j, uint64_t *count, size_t *first,
                                        struct sl_err *err);
void sl_decision_format_id(const uint8_t hash[SL_SHA256_BYTES],
                           char ret[SL_DECISION_ID_DIGITS + 1]);
