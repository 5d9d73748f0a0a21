/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks handovers to new trustees: which old trustees handed over to which public block, which new
 * trustees accepted their shares, and the entries that prove it.
 */
#include <stdlib.h>
#include <string.h>

#include "journal/internal.h"
#include "journal/motions.h"

static const struct sl_ballots *ballots_of(const struct sl_journal *j)
{
    return &j->told->authority.ballots;
}

/* ---- the block of a motion ---- */

static sl_rc fill_block(const struct sl_journal *j, const struct sl_journal_order *motion,
                        const struct sl_tally *t, const struct sl_quorum *block,
                        struct sl_journal_quorum *ret, struct sl_err *err)
{
    *ret = (struct sl_journal_quorum){ .is = *block };
    memcpy(ret->cited, t->cited, sizeof ret->cited);
    memcpy(ret->handed, t->by, sizeof ret->handed);
    for (size_t i = 0; i < motion->is.count; i++)
        memcpy(ret->aliases[i], motion->is.trustees[i].alias, sizeof ret->aliases[i]);
    return sl_ballots_accepted(ballots_of(j), t, block, &ret->accepted, err);
}

/* A trustee hands over once, ever. If a dealer could take the block away afterwards, by dealing
 * again and differently, that trustee's vote would be lost for good. */
static sl_rc find_begun(const struct sl_journal *j, const struct sl_journal_order *motion,
                        struct sl_journal_quorum *ret, bool *found, struct sl_err *err)
{
    const struct sl_ballots *b = ballots_of(j);
    size_t row = sl_ballots_seek(&b->approvals, motion->is.hash);
    struct sl_quorum block;
    struct sl_tally t;

    *found = false;
    while (!*found && sl_tally_next(b, &row, &t) &&
           memcmp(t.motion, motion->is.hash, sizeof t.motion) == 0) {
        if (!t.to_block)
            continue;
        SL_TRY(sl_tally_block(b, &t, j->vault->production, &block, err));
        if (!sl_journal_came_of(j, &motion->is, &block))
            continue;
        SL_TRY(fill_block(j, motion, &t, &block, ret, err));
        *found = __builtin_popcount(ret->accepted) == block.count;
    }
    return SL_OK;
}

sl_rc sl_handover_block(const struct sl_journal *j, const struct sl_journal_order *motion,
                        const struct sl_quorum *dealt, struct sl_journal_quorum *ret, bool *settled,
                        struct sl_err *err)
{
    const struct sl_orders *o = sl_journal_orders(j);
    uint8_t cited[SL_SHA256_BYTES];

    for (size_t i = 1; i < o->quorum_count; i++) {
        if (memcmp(o->quorums[i].by->is.hash, motion->is.hash, sizeof motion->is.hash) != 0)
            continue;
        *ret = o->quorums[i];
        ret->by = NULL;
        *settled = true;
        return SL_OK;
    }
    SL_TRY(find_begun(j, motion, ret, settled, err));
    if (!*settled)
        *ret = (struct sl_journal_quorum){ 0 };
    if (*settled || dealt == NULL)
        return sl_journal_sound(j, err);
    SL_TRY(sl_yes_cited(motion->is.hash, dealt, cited, err));
    const struct sl_tally t = sl_tally_of(ballots_of(j), motion->is.hash, cited);
    return fill_block(j, motion, &t, dealt, ret, err);
}

/* ---- who handed over ---- */

/* To the block of this tally. Approving the own block is an acceptance. */
static uint32_t handed_by(const struct sl_journal *j, size_t quorum, const struct sl_tally *t)
{
    const uint8_t *own = sl_journal_orders(j)->quorums[quorum].cited;

    return t->to_block && memcmp(t->cited, own, sizeof t->cited) != 0 ? t->by[quorum] : 0;
}

uint32_t sl_handover_elsewhere(const struct sl_journal *j, size_t quorum,
                               const struct sl_journal_quorum *but)
{
    struct sl_tally t;
    uint32_t who = 0;

    for (size_t row = 0; sl_tally_next(ballots_of(j), &row, &t);)
        if (but == NULL || memcmp(t.cited, but->cited, sizeof t.cited) != 0)
            who |= handed_by(j, quorum, &t);
    return who;
}

uint32_t sl_journal_torn(const struct sl_journal *j, size_t quorum)
{
    uint32_t once = 0, torn = 0;
    struct sl_tally t;

    for (size_t row = 0; sl_tally_next(ballots_of(j), &row, &t);) {
        torn |= once & handed_by(j, quorum, &t);
        once |= handed_by(j, quorum, &t);
    }
    return torn;
}

sl_rc sl_handover_begun(const struct sl_journal *j, const struct sl_share *share, bool *ret,
                        struct sl_err *err)
{
    struct sl_quorum block;
    struct sl_tally t;

    *ret = false;
    for (size_t row = 0; !*ret && sl_tally_next(ballots_of(j), &row, &t);) {
        if (!t.to_block)
            continue;
        SL_TRY(sl_tally_block(ballots_of(j), &t, j->vault->production, &block, err));
        *ret = sl_share_check(&block, share, NULL) == SL_OK;
    }
    return sl_journal_sound(j, err);
}

/* ---- what a quorum's decisions rest on ---- */

struct copying {
    const struct sl_journal *j;
    size_t quorum;
    const uint8_t *but;
    sl_decision_each *each;
    void *who;
};

/* Gives one of the rows with the hashes of `like`; of approvals, one that this trustee made. */
static sl_rc give_one(const struct copying *c, uint32_t kind, const struct sl_ballot *like,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    const struct sl_ballots *b = ballots_of(c->j);
    const struct sl_table *from = kind == SL_ENTRY_ORDER ? &b->texts : &b->approvals;
    struct sl_ballot chosen = { 0 };

    for (size_t i = sl_ballots_seek(from, like->motion); i < from->count; i++) {
        const struct sl_ballot row = sl_ballot_at(from, i);
        if (memcmp(row.motion, like->motion, sizeof row.motion) != 0)
            break;
        if (kind == SL_ENTRY_YES &&
            ((row.verified >> c->quorum & 1) == 0 || row.trustee != like->trustee ||
             memcmp(row.cited, like->cited, sizeof row.cited) != 0))
            continue;
        if (sl_journal_same_key(sl_session_at(c->j, row.session).explained.author, c->but))
            return SL_OK;
        chosen = row;
    }
    SL_TRY(sl_ballot_body(b, &chosen, &body, err));
    return c->each(c->who, kind, sl_buf_view(&body), err);
}

static sl_rc give_decision(const struct copying *c, const struct sl_tally *t, struct sl_err *err)
{
    struct sl_ballot like = { 0 };

    memcpy(like.motion, t->motion, sizeof like.motion);
    memcpy(like.cited, t->cited, sizeof like.cited);
    if (!t->to_block)
        SL_TRY(give_one(c, SL_ENTRY_ORDER, &like, err));
    for (like.trustee = 1; like.trustee <= SL_TRUSTEES_MAX; like.trustee++)
        if ((t->by[c->quorum] >> like.trustee & 1) != 0)
            SL_TRY(give_one(c, SL_ENTRY_YES, &like, err));
    return SL_OK;
}

sl_rc sl_decisions_each(const struct sl_journal *j, size_t quorum,
                        const uint8_t but[SL_SIGN_PUBLIC_BYTES], sl_decision_each *each, void *who,
                        struct sl_err *err)
{
    const struct sl_journal_quorum *q = &sl_journal_orders(j)->quorums[quorum];
    const struct copying c = { j, quorum, but, each, who };
    struct sl_tally t;

    for (size_t row = 0; sl_tally_next(ballots_of(j), &row, &t);) {
        SL_AUTO_FREE(journal_order) *m = NULL;
        if (sl_journal_enough(q, t.to_block ? handed_by(j, quorum, &t) : t.by[quorum]))
            SL_TRY(sl_motion_get(j, t.motion, &m, err));
        if (m != NULL && m->holds)
            SL_TRY(give_decision(&c, &t, err));
    }
    return sl_journal_sound(j, err);
}
