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
    struct sl_quorum_chain chain;
    struct sl_table trustees; /* sl_journal_trustee_info, sorted by key */
    /* keys whose entries were read as an administrator's */
    uint8_t (*parsed_admins)[SL_SIGN_PUBLIC_BYTES];
    size_t parsed_admin_count, parsed_admin_capacity;
    /* Overflows are reported only after everything is read, because a quorum that seems to be in
     * force may have been replaced. */
    bool too_many_quorums, too_many_admins;
};
void sl_authority_clear(struct authority *a);

/* Determines the administrators and trustees from the entries read so far (quorum_chain.c). */
sl_rc sl_authority_derive(struct sl_journal *j, struct sl_err *err);
/* Call this once everything is read and the sessions are evaluated. Returns SL_E_BROKEN if a table
 * has overflowed (AUTH-5). */
sl_rc sl_authority_finish(struct sl_journal *j, struct sl_err *err);
/* Returns, as a bit set, the quorums of the chain that have enough votes in `votes`. */
uint32_t sl_authority_passing_quorums(const struct sl_quorum_chain *chain,
                                      const uint32_t votes[SL_QUORUMS_MAX]);

/* sl_authority_derive_admins() fills in the administrators and `current` from the chain.
 * sl_authority_reparse_for_new_admins() then reads the entries of newly found administrators, and
 * sets *more if there were any (administrators.c). */
sl_rc sl_authority_derive_admins(struct sl_journal *j, struct sl_err *err);
sl_rc sl_authority_reparse_for_new_admins(struct sl_journal *j, bool *more, struct sl_err *err);
/* Returns the index of a key among the administrators, or SL_ADMINS_MAX if it has none. */
size_t sl_authority_admin_index(const struct sl_quorum_chain *chain,
                                const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether the key has had such an index at any time while this journal was read. */
bool sl_authority_may_be_admin(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Returns whether the key is or was an administrator's, and stores the name in `alias`. */
bool sl_authority_was_ever_admin(const struct sl_journal *j,
                                 const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                 char alias[SL_ALIAS_MAX + 1]);

/* Fills the `trustees` table (trustees.c). */
sl_rc sl_authority_index_trustees(struct sl_journal *j, struct sl_err *err);
/* Returns whether these votes have passed a motion for new trustees, and stores the status of those
 * trustees in *ret. */
bool sl_authority_motion_elects_trustees(const struct sl_quorum_chain *chain,
                                         const struct sl_motion_text *motion,
                                         const uint32_t votes[SL_QUORUMS_MAX],
                                         enum sl_trustee_status *ret);
/* Works like sl_journal_find_elected_trustee(), but includes the trustees of the setup entry, whose
 * `motion` is zero. */
bool sl_authority_find_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                               struct sl_journal_trustee_info *ret);

/* Returns whether relevant votes cite a motion whose text has not been read. Any entry could
 * contain that text (motions.c). */
bool sl_authority_is_motion_missing(const struct sl_journal *j);
/* Calls `each` for sessions that together hold every verified vote and the text of its motion. */
void sl_authority_each_vote_session(const struct sl_journal *j,
                                    void (*each)(void *ctx, size_t session), void *ctx);
