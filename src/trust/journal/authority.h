/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations shared by quorum_chain.c, administrators.c, trustees.c and motions.c, and
 * used by the rest of the journal during loading. Other modules use quorum_chain.h and motions.h.
 */
#pragma once

#include "journal/ballots.h"
#include "journal/quorum_chain.h"

struct authority {
    struct sl_ballots ballots;
    size_t ballots_counted; /* number of texts and votes when the chain was built */
    struct sl_orders orders;
    struct sl_table trustees;               /* sl_named_trustee, sorted by key */
    uint8_t (*heard)[SL_SIGN_PUBLIC_BYTES]; /* keys whose entries were read as an administrator's */
    size_t heard_count, heard_room;
    /* Overflows are reported only after everything is read, because a quorum that seems to be in
     * force may have been replaced. */
    bool too_many_quorums, too_many_makers;
};
void sl_authority_clear(struct authority *a);

/* Determines the administrators and trustees from the entries read so far (quorum_chain.c). */
sl_rc sl_journal_hear_orders(struct sl_journal *j, struct sl_err *err);
/* Call this once everything is read and the sessions are evaluated. Returns SL_E_BROKEN if a table
 * has overflowed (AUTH-5). */
sl_rc sl_journal_end_orders(struct sl_journal *j, struct sl_err *err);
/* Returns, as a bit set, the quorums of the chain that have enough votes in `yes`. */
uint32_t sl_authority_passed_by(const struct sl_orders *o, const uint32_t yes[SL_QUORUMS_MAX]);

/* sl_authority_appoint() fills in the administrators and `now` from the chain.
 * sl_authority_hear_makers() then reads the entries of newly found administrators, and sets *more
 * if there were any (administrators.c). */
sl_rc sl_authority_appoint(struct sl_journal *j, struct sl_err *err);
sl_rc sl_authority_hear_makers(struct sl_journal *j, bool *more, struct sl_err *err);
/* Returns the index of a key among the administrators, or SL_MAKERS_MAX if it has none. */
size_t sl_authority_maker(const struct sl_orders *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether the key has had such an index at any time while this journal was read. */
bool sl_journal_may_be_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether the key is or was an administrator's, and stores the name in `alias`. */
bool sl_journal_is_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                         char alias[SL_ALIAS_MAX + 1]);

/* Fills the `trustees` table (trustees.c). */
sl_rc sl_authority_name_trustees(struct sl_journal *j, struct sl_err *err);
/* Returns whether these votes have passed a motion for new trustees, and stores the status of those
 * trustees in *ret. */
bool sl_authority_elects(const struct sl_orders *o, const struct sl_quorum_order *is,
                         const uint32_t yes[SL_QUORUMS_MAX], enum sl_trustee_standing *ret);
/* Works like sl_journal_named_trustee(), but includes the trustees of the setup entry, whose
 * `motion` is zero. */
bool sl_journal_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                        struct sl_named_trustee *ret);

/* Returns whether relevant votes cite a motion whose text has not been read. Any entry could
 * contain that text (motions.c). */
bool sl_journal_lacks_motion(const struct sl_journal *j);
/* Calls `each` for sessions that together hold every verified vote and the text of its motion. */
void sl_journal_each_ballot(const struct sl_journal *j, void (*each)(void *who, size_t session),
                            void *who);
