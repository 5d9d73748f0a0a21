/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives authority from the motions and votes (ballots.h), starting at the setup entry: first the
 * chain of quorums, then the administrators. It starts again whenever more entries were read, so
 * the result depends only on the set of entries (AUTH-3).
 */
#include "journal/quorum_chain.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/motions.h"
#include "signing/signers.h"

const struct sl_orders *sl_journal_orders(const struct sl_journal *j)
{
    return &j->told->authority.orders;
}

void sl_journal_order_free(struct sl_journal_order *m)
{
    free(m);
}

void sl_authority_clear(struct authority *a)
{
    for (size_t i = 0; i < a->orders.quorum_count; i++)
        free(a->orders.quorums[i].by);
    sl_ballots_clear(&a->ballots);
    sl_table_clear(&a->trustees);
    free(a->heard);
}

bool sl_journal_enough(const struct sl_journal_quorum *q, uint32_t trustees)
{
    return (unsigned)__builtin_popcount(trustees) >= sl_voice_need(q->is.need, q->is.count);
}

uint32_t sl_authority_passed_by(const struct sl_orders *o, const uint32_t yes[SL_QUORUMS_MAX])
{
    uint32_t quorums = 0;

    for (size_t q = 0; q < o->quorum_count; q++)
        quorums |= sl_journal_enough(&o->quorums[q], yes[q]) ? 1u << q : 0;
    return quorums;
}

/* ---- the chain (AUTH-1) ---- */

bool sl_journal_came_of(const struct sl_journal *j, const struct sl_quorum_order *is,
                        const struct sl_quorum *block)
{
    const struct sl_quorum *first = &sl_journal_orders(j)->quorums[0].is;
    bool fits =
        is->of_trustees && block->epoch == is->epoch + 1 && block->need == is->need &&
        block->count == is->count &&
        memcmp(&block->commitments[0], &first->commitments[0], sizeof *first->commitments) == 0;

    for (size_t i = 0; i < is->count && fits; i++)
        fits = sl_journal_same_key(block->keys[i], is->trustees[i].card.sign);
    return fits;
}

static void begin_chain(struct sl_journal *j)
{
    const struct sl_vault *v = j->vault;
    struct sl_orders *o = &j->told->authority.orders;

    for (size_t i = 0; i < o->quorum_count; i++)
        free(o->quorums[i].by);
    o->quorums[0] = (struct sl_journal_quorum){ 0 };
    o->quorum_count = 0;
    if (sl_quorum_read((struct sl_view){ v->quorum, v->quorum_bytes }, v->production,
                       &o->quorums[0].is, NULL) != SL_OK)
        return; /* there is none, or none that could pass a motion */
    for (size_t i = 0; i < v->trustee_count; i++)
        memcpy(o->quorums[0].aliases[i], v->trustees[i].alias, sizeof o->quorums[0].aliases[i]);
    o->quorum_count = 1;
}

/* Enough trustees of that epoch have handed over: the block joins the chain if it fits a motion
 * that they passed. */
static sl_rc extend_chain(struct sl_journal *j, const struct sl_tally *handover, uint32_t epoch,
                          struct sl_err *err)
{
    struct authority *a = &j->told->authority;
    struct sl_orders *o = &a->orders;
    const struct sl_tally approvals = sl_tally_of(&a->ballots, handover->motion, handover->motion);
    SL_AUTO_FREE(journal_order) *by = calloc(1, sizeof *by);
    struct sl_quorum block;
    bool found = false;

    SL_TRY(sl_have(by, err));
    SL_TRY(sl_ballots_text(&a->ballots, handover->motion, &by->is, &found, err));
    SL_TRY(sl_tally_block(&a->ballots, handover, j->vault->production, &block, err));
    if (!found || by->is.epoch != epoch || sl_authority_passed_by(o, approvals.by) == 0 ||
        !sl_journal_came_of(j, &by->is, &block))
        return SL_OK;
    if (o->quorum_count == SL_QUORUMS_MAX) {
        a->too_many_quorums = true;
        return SL_OK;
    }
    struct sl_journal_quorum *q = &o->quorums[o->quorum_count++];
    *q = (struct sl_journal_quorum){ .is = block };
    memcpy(q->cited, handover->cited, sizeof q->cited);
    for (size_t i = 0; i < by->is.count; i++)
        memcpy(q->aliases[i], by->is.trustees[i].alias, sizeof q->aliases[i]);
    q->by = SL_TAKE(by);
    return SL_OK;
}

static void count_handovers(struct authority *a)
{
    for (size_t i = 1; i < a->orders.quorum_count; i++) {
        struct sl_journal_quorum *q = &a->orders.quorums[i];
        const struct sl_tally t = sl_tally_of(&a->ballots, q->by->is.hash, q->cited);
        q->accepted = t.by[i];
        for (size_t old = 0; old < i; old++)
            q->handed[old] = a->orders.quorums[old].is.epoch + 1 == q->is.epoch ? t.by[old] : 0;
    }
}

/* One epoch after the other: an approval is verified only against a quorum that is in the chain. */
static sl_rc build_chain(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->told->authority;
    struct sl_orders *o = &a->orders;
    struct sl_tally t;

    begin_chain(j);
    a->too_many_quorums = false;
    SL_TRY(sl_ballots_sort(&a->ballots, err));
    for (size_t next = 0; next < o->quorum_count;) {
        const uint32_t epoch = o->quorums[next].is.epoch;
        uint32_t newest = 0;
        for (; next < o->quorum_count; next++) {
            SL_TRY(sl_ballots_verify(&a->ballots, &o->quorums[next].is, next, err));
            newest |= 1u << next;
        }
        for (size_t row = 0; sl_tally_next(&a->ballots, &row, &t);)
            if (t.to_block && (sl_authority_passed_by(o, t.by) & newest) != 0)
                SL_TRY(extend_chain(j, &t, epoch, err));
    }
    count_handovers(a);
    return SL_OK;
}

/* ---- the whole ---- */

sl_rc sl_journal_hear_orders(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->told->authority;
    const size_t ballots = a->ballots.texts.count + a->ballots.approvals.count;
    const bool is_new = a->orders.maker_count == 0 || ballots != a->ballots_counted;
    bool more = true;

    if (is_new)
        SL_TRY(build_chain(j, err));
    a->ballots_counted = ballots;
    while (more) { /* whom a new administrator revoked is known once their entries are heard */
        SL_TRY(sl_authority_appoint(j, err));
        SL_TRY(sl_authority_hear_makers(j, &more, err));
    }
    return is_new ? sl_authority_name_trustees(j, err) : SL_OK;
}

/* AUTH-5 */
static sl_rc too_many(unsigned most, const char *what, struct sl_err *err)
{
    return sl_fail(
        err, SL_E_BROKEN,
        _("cannot determine who is in charge: the trustees have approved more than %u %s, which is "
          "Safelight's limit\n"
          "  only enough trustees together, or copies of their old shares, can cause this\n"
          "  the footage can still be restored with standard tools: see recover.md"),
        most, what);
}

sl_rc sl_journal_end_orders(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->told->authority;

    if (a->too_many_quorums)
        return too_many(SL_QUORUMS_MAX, _("sets of trustees"), err);
    if (a->too_many_makers)
        return too_many(SL_MAKERS_MAX, _("administrators"), err);
    for (size_t i = 1; i < a->orders.quorum_count; i++)
        (void)sl_motion_describe(j, a->orders.quorums[i].by);
    return sl_journal_sound(j, err);
}
