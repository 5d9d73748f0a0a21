/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks handovers to new trustees. A quorum's "block" is its public data: keys, threshold and
 * commitments. This file finds which old trustees handed over to which block, which new trustees
 * accepted their shares, and the entries that prove it.
 */
#include <stdlib.h>
#include <string.h>

#include "journal/internal.h"
#include "journal/motions.h"

static const struct sl_ballots *get_ballots(const struct sl_journal *j)
{
    return &j->tables->authority.ballots;
}

/* ---- the new quorum that results from a motion ---- */

static sl_rc build_new_quorum_from_tally(const struct sl_journal *j,
                                         const struct sl_journal_motion *motion,
                                         const struct sl_tally *t, const struct sl_quorum *block,
                                         struct sl_journal_quorum *ret, struct sl_err *err)
{
    *ret = (struct sl_journal_quorum){ .block = *block };
    memcpy(ret->cited, t->cited, sizeof ret->cited);
    memcpy(ret->handovers, t->voters, sizeof ret->handovers);
    for (size_t i = 0; i < motion->parsed.count; i++)
        memcpy(ret->aliases[i], motion->parsed.trustees[i].alias, sizeof ret->aliases[i]);
    return sl_ballots_find_acceptances(get_ballots(j), t, block, &ret->accepted, err);
}

/* Finds a new quorum that all its trustees have accepted and to which an old trustee has handed
 * over. That quorum is final, because a trustee can hand over only once. If a dealer could replace
 * it by dealing different shares, that trustee's vote would be lost permanently. */
static sl_rc find_handover_in_progress(const struct sl_journal *j,
                                       const struct sl_journal_motion *motion,
                                       struct sl_journal_quorum *ret, bool *found,
                                       struct sl_err *err)
{
    const struct sl_ballots *b = get_ballots(j);
    size_t row = sl_ballots_seek_motion(&b->votes, motion->parsed.hash);
    struct sl_quorum block;
    struct sl_tally t;

    *found = false;
    while (!*found && sl_ballots_next_tally(b, &row, &t) &&
           memcmp(t.motion, motion->parsed.hash, sizeof t.motion) == 0) {
        if (!t.for_block)
            continue;
        SL_TRY(sl_ballots_read_voted_quorum(b, &t, j->vault->production, &block, err));
        if (!sl_journal_quorum_fits_motion(j, &motion->parsed, &block))
            continue;
        SL_TRY(build_new_quorum_from_tally(j, motion, &t, &block, ret, err));
        *found = __builtin_popcount(ret->accepted) == block.count;
    }
    return SL_OK;
}

sl_rc sl_motions_get_new_quorum(const struct sl_journal *j, const struct sl_journal_motion *motion,
                                const struct sl_quorum *dealt, struct sl_journal_quorum *ret,
                                bool *is_final, struct sl_err *err)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    uint8_t cited[SL_SHA256_BYTES];

    for (size_t i = 1; i < chain->quorum_count; i++) {
        if (memcmp(chain->quorums[i].motion->parsed.hash, motion->parsed.hash,
                   sizeof motion->parsed.hash) != 0)
            continue;
        *ret = chain->quorums[i];
        ret->motion = NULL;
        *is_final = true;
        return SL_OK;
    }
    SL_TRY(find_handover_in_progress(j, motion, ret, is_final, err));
    if (!*is_final)
        *ret = (struct sl_journal_quorum){ 0 };
    if (*is_final || dealt == NULL)
        return sl_journal_io_status(j, err);
    SL_TRY(sl_vote_hash_new_quorum(motion->parsed.hash, dealt, cited, err));
    const struct sl_tally t = sl_ballots_tally_votes(get_ballots(j), motion->parsed.hash, cited);
    return build_new_quorum_from_tally(j, motion, &t, dealt, ret, err);
}

/* ---- which trustees have handed over ---- */

/* Returns the trustees of `quorum`, as a bit set, who voted to hand over to the new quorum in this
 * tally. A vote for the trustee's own quorum accepts a share, and is not a handover. */
static uint32_t trustees_who_handed_over(const struct sl_journal *j, size_t quorum,
                                         const struct sl_tally *t)
{
    const uint8_t *own = sl_journal_quorum_chain(j)->quorums[quorum].cited;

    return t->for_block && memcmp(t->cited, own, sizeof t->cited) != 0 ? t->voters[quorum] : 0;
}

uint32_t sl_motions_trustees_in_other_handovers(const struct sl_journal *j, size_t quorum,
                                                const struct sl_journal_quorum *except)
{
    struct sl_tally t;
    uint32_t trustees = 0;

    for (size_t row = 0; sl_ballots_next_tally(get_ballots(j), &row, &t);)
        if (except == NULL || memcmp(t.cited, except->cited, sizeof t.cited) != 0)
            trustees |= trustees_who_handed_over(j, quorum, &t);
    return trustees;
}

uint32_t sl_motions_trustees_in_two_handovers(const struct sl_journal *j, size_t quorum)
{
    uint32_t once = 0, repeated = 0;
    struct sl_tally t;

    for (size_t row = 0; sl_ballots_next_tally(get_ballots(j), &row, &t);) {
        repeated |= once & trustees_who_handed_over(j, quorum, &t);
        once |= trustees_who_handed_over(j, quorum, &t);
    }
    return repeated;
}

sl_rc sl_motions_is_handover_started(const struct sl_journal *j, const struct sl_share *share,
                                     bool *ret, struct sl_err *err)
{
    struct sl_quorum block;
    struct sl_tally t;

    *ret = false;
    for (size_t row = 0; !*ret && sl_ballots_next_tally(get_ballots(j), &row, &t);) {
        if (!t.for_block)
            continue;
        SL_TRY(sl_ballots_read_voted_quorum(get_ballots(j), &t, j->vault->production, &block, err));
        *ret = sl_quorum_verify_share(&block, share, NULL) == SL_OK;
    }
    return sl_journal_io_status(j, err);
}

/* ---- the entries that prove a quorum's decisions ---- */

struct evidence_walk {
    const struct sl_journal *j;
    size_t quorum;
    const uint8_t *except;
    sl_motions_evidence_fn *each;
    void *ctx;
};

/* Passes one copy of the motion or vote that matches `wanted` to the callback. A vote must be
 * verified, and from the same trustee. Nothing is passed if the key `except` has already written a
 * copy. */
static sl_rc emit_ballot(const struct evidence_walk *walk, uint32_t kind,
                         const struct sl_ballot *wanted, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_ballots *b = get_ballots(walk->j);
    const struct sl_table *from = kind == SL_ENTRY_MOTION ? &b->texts : &b->votes;
    struct sl_ballot chosen = { 0 };

    for (size_t i = sl_ballots_seek_motion(from, wanted->motion); i < from->count; i++) {
        const struct sl_ballot row = sl_ballots_row_at(from, i);
        if (memcmp(row.motion, wanted->motion, sizeof row.motion) != 0)
            break;
        if (kind == SL_ENTRY_VOTE &&
            ((row.verified >> walk->quorum & 1) == 0 || row.trustee != wanted->trustee ||
             memcmp(row.cited, wanted->cited, sizeof row.cited) != 0))
            continue;
        if (sl_journal_same_key(sl_journal_session_at(walk->j, row.session).summary.author,
                                walk->except))
            return SL_OK;
        chosen = row;
    }
    SL_TRY(sl_ballots_read_body(b, &chosen, &body, err));
    return walk->each(walk->ctx, kind, sl_buf_view(&body), err);
}

static sl_rc emit_ballots_of_tally(const struct evidence_walk *walk, const struct sl_tally *t,
                                   struct sl_err *err)
{
    struct sl_ballot wanted = { 0 };

    memcpy(wanted.motion, t->motion, sizeof wanted.motion);
    memcpy(wanted.cited, t->cited, sizeof wanted.cited);
    if (!t->for_block)
        SL_TRY(emit_ballot(walk, SL_ENTRY_MOTION, &wanted, err));
    for (wanted.trustee = 1; wanted.trustee <= SL_TRUSTEES_MAX; wanted.trustee++)
        if ((t->voters[walk->quorum] >> wanted.trustee & 1) != 0)
            SL_TRY(emit_ballot(walk, SL_ENTRY_VOTE, &wanted, err));
    return SL_OK;
}

sl_rc sl_motions_each_passed_ballot(const struct sl_journal *j, size_t quorum,
                                    const uint8_t skip_if_written_by[SL_SIGN_PUBLIC_BYTES],
                                    sl_motions_evidence_fn *each, void *ctx, struct sl_err *err)
{
    const struct sl_journal_quorum *q = &sl_journal_quorum_chain(j)->quorums[quorum];
    const struct evidence_walk walk = { j, quorum, skip_if_written_by, each, ctx };
    struct sl_tally t;

    for (size_t row = 0; sl_ballots_next_tally(get_ballots(j), &row, &t);) {
        SL_AUTO_FREE(journal_motion) *m = NULL;
        if (sl_journal_has_enough_votes(q, t.for_block ? trustees_who_handed_over(j, quorum, &t)
                                                       : t.voters[quorum]))
            SL_TRY(sl_motions_find_by_hash(j, t.motion, &m, err));
        if (m != NULL && m->passed)
            SL_TRY(emit_ballots_of_tally(&walk, &t, err));
    }
    return sl_journal_io_status(j, err);
}
