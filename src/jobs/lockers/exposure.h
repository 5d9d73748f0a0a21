/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out from the journal which lockers a revoked key can read, and which lockers are therefore
 * out of date (LATER-9, LATER-10).
 */
#pragma once

#include "journal/later_lockers.h"

enum sl_exposure_evidence { /* what the journal says about one key's access to one locker */
                            SL_EXPOSURE_NONE,
                            SL_EXPOSURE_UNTRUSTED, /* only an untrusted grant or request */
                            SL_EXPOSURE_TRUSTED,
};
enum sl_exposure_evidence
sl_exposure_evidence_key_reads_locker(const struct sl_journal *j, const struct sl_id *locker,
                                      const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether a revoked reader of the locker wrote an untrusted grant of it to this key. No
 * answer can take the locker's key out of such a grant. */
bool sl_exposure_has_cancelled_grant(const struct sl_journal *j, const struct sl_id *locker,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns a paused member who is known to read the locker (NULL: any paused member), or NULL. */
const uint8_t *sl_exposure_find_paused_reader(const struct sl_journal *j,
                                              const struct sl_id *locker);

/* Returns the next trusted revocation of a person after `e` (the first if `e` is NULL), or NULL.
 * The revoked key is among the entry's parsed fields. */
const struct sl_journal_entry *sl_exposure_next_revoked_person(const struct sl_journal *j,
                                                               const struct sl_journal_entry *e);
/* Returns a revoked key whose access to the locker is shown by trusted entries, or NULL. */
const uint8_t *sl_exposure_find_revoked_reader(const struct sl_journal *j,
                                               const struct sl_id *locker);

/* Sets *ret if the locker's creator knew that the key was revoked. The key cannot have got such a
 * locker while it was valid. */
sl_rc sl_exposure_locker_made_after_revocation(struct sl_journal *j, const struct sl_id *locker,
                                               const uint8_t key[SL_SIGN_PUBLIC_BYTES], bool *ret,
                                               struct sl_err *err);
/* Finds a revoked key that was still valid when the locker was created. With trustees, that key may
 * have unlocked it with an offline request, which the journal does not show. */
sl_rc sl_exposure_find_possible_reader(struct sl_journal *j, const struct sl_id *locker,
                                       const uint8_t **ret, struct sl_err *err);
/* Finds the locker that takes the place of this one, or NULL: its newest replacement, or another
 * replacement at the same depth that was created after a revocation of which this locker's creator
 * did not know. */
sl_rc sl_exposure_find_replacement(struct sl_journal *j, const struct sl_id *locker,
                                   const struct sl_journal_later_locker **ret, struct sl_err *err);
/* Sets *ret if the locker is replaced or paused, or a revoked key is known to read it. No new kit
 * is made for such a locker, so a new kit ends its notice (NOTICE-2). */
sl_rc sl_exposure_may_locker_be_stolen(struct sl_journal *j, const struct sl_id *locker, bool *ret,
                                       struct sl_err *err);
