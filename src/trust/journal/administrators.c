/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines which keys are or were administrators. Fills the tables of succession.h with the
 * motions that count and no others (AUTH-5), and looks up keys in them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/roles.h"
#include "signing/signers.h"

/* ---- asked for ---- */

size_t sl_authority_maker(const struct sl_orders *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < o->maker_count; i++)
        if (sl_journal_same_key(o->makers[i], key))
            return i;
    return SL_MAKERS_MAX;
}

static bool is_among(const struct sl_orders *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                     uint32_t makers)
{
    const size_t i = sl_authority_maker(o, key);

    return i < SL_MAKERS_MAX && (makers >> i & 1) != 0;
}

bool sl_journal_is_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                         char alias[SL_ALIAS_MAX + 1])
{
    const struct sl_orders *o = sl_journal_orders(j);

    if (!is_among(o, key, o->now.makers | o->now.ended))
        return false;
    const size_t maker = sl_authority_maker(o, key);
    (void)snprintf(alias, SL_ALIAS_MAX + 1, "%s", maker > 0 ? o->aliases[maker] : _("maker"));
    return true;
}

bool sl_journal_has_ended(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    return is_among(sl_journal_orders(j), key, sl_journal_orders(j)->now.ended);
}

bool sl_journal_may_be_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct authority *a = &j->told->authority;

    for (size_t i = 0; i < a->heard_count; i++)
        if (sl_journal_same_key(a->heard[i], key))
            return true;
    return sl_journal_same_key(key, j->vault->maker);
}

/* ---- filling the tables ---- */

/* The maker's bit, with a number from now on; 0: the table is full. */
static uint32_t number(struct authority *a, const struct sl_ordered_maker *m)
{
    struct sl_orders *o = &a->orders;
    size_t i = sl_authority_maker(o, m->key);

    if (i == SL_MAKERS_MAX && o->maker_count == SL_MAKERS_MAX) {
        a->too_many_makers = true;
        return 0;
    }
    if (i == SL_MAKERS_MAX) {
        i = o->maker_count++;
        memcpy(o->makers[i], m->key, sizeof m->key);
        o->aliases[i][0] = '\0';
    }
    if (i > 0 && o->aliases[i][0] == '\0')
        memcpy(o->aliases[i], m->alias, sizeof m->alias);
    return 1u << i;
}

static void take_chain(struct authority *a)
{
    struct sl_offices_in *in = &a->orders.approved;

    in->quorum_count = a->orders.quorum_count;
    for (size_t i = 0; i < in->quorum_count; i++) {
        const struct sl_journal_quorum *q = &a->orders.quorums[i];
        in->quorums[i].need = (uint8_t)sl_voice_need(q->is.need, q->is.count);
        memcpy(in->quorums[i].handed, q->handed, sizeof q->handed);
        if (q->by == NULL)
            continue;
        in->quorums[i].order = (uint8_t)in->order_count;
        struct sl_ordered *row = &in->orders[in->order_count++];
        row->trustees = true;
        for (size_t k = 0; k < q->by->is.maker_count; k++)
            row->makers |= number(a, &q->by->is.makers[k]);
    }
}

static bool has_revoked(const struct sl_journal *j, const uint8_t by[SL_SIGN_PUBLIC_BYTES],
                        const uint8_t whom[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < j->told->taken_count; i++) {
        const struct taken_back *t = &j->told->taken[i];
        if (sl_journal_same_key(t->key, whom) &&
            sl_journal_same_key(sl_session_at(j, t->word.session).explained.author, by))
            return true;
    }
    return false;
}

/* Motions of one quorum for one maker share a row, so repeating one fills nothing. */
static struct sl_ordered *row_for(struct authority *a, size_t maker, size_t quorum)
{
    struct sl_offices_in *in = &a->orders.approved;

    for (size_t i = 0; i < in->order_count; i++)
        if (!in->orders[i].trustees && in->orders[i].maker == maker &&
            in->orders[i].yes[quorum] != 0)
            return &in->orders[i];
    if (in->order_count == SL_ORDERS_MAX) {
        a->too_many_makers = true;
        return NULL;
    }
    in->orders[in->order_count].maker = (uint8_t)maker;
    return &in->orders[in->order_count++];
}

/* Copies of a replaced quorum's shares can name any keys beside a true maker. Of those, only the
 * ones that this maker revoked have any effect, so only they get a number. */
static void take_motion(struct sl_journal *j, const struct sl_quorum_order *is, size_t quorum,
                        uint32_t yes, bool *more)
{
    struct authority *a = &j->told->authority;
    const bool in_force = (a->orders.now.quorums >> quorum & 1) != 0;

    if (!in_force && !is_among(&a->orders, is->maker.key, a->orders.now.counted[quorum]))
        return; /* ORDER-4 */
    const uint32_t maker = number(a, &is->maker);
    struct sl_ordered *row = maker != 0 ? row_for(a, (size_t)__builtin_ctz(maker), quorum) : NULL;
    if (row == NULL)
        return;
    const uint32_t before = row->makers;
    for (size_t i = 0; i < is->maker_count; i++)
        if (in_force || sl_authority_maker(&a->orders, is->makers[i].key) < SL_MAKERS_MAX ||
            has_revoked(j, is->maker.key, is->makers[i].key))
            row->makers |= number(a, &is->makers[i]);
    *more |= row->yes[quorum] == 0 || row->makers != before;
    row->yes[quorum] |= yes;
}

static sl_rc take_motions(struct sl_journal *j, bool *more, struct sl_err *err)
{
    const struct authority *a = &j->told->authority;
    SL_AUTO_FREE(journal_order) *m = calloc(1, sizeof *m);
    struct sl_tally t;

    SL_TRY(sl_have(m, err));
    for (size_t row = 0; sl_tally_next(&a->ballots, &row, &t);) {
        uint32_t quorums = t.to_block ? 0 : sl_authority_passed_by(&a->orders, t.by);
        bool found = false;
        if (quorums != 0)
            SL_TRY(sl_ballots_text(&a->ballots, t.motion, &m->is, &found, err));
        for (size_t q = 0; found && !m->is.of_trustees && q < a->orders.quorum_count; q++)
            if ((quorums >> q & 1) != 0)
                take_motion(j, &m->is, q, t.by[q], more);
    }
    return SL_OK;
}

/* ORDER-5: whom a maker revoked, whatever became of that maker since. */
static void take_revocations(const struct sl_journal *j, struct sl_orders *o)
{
    for (size_t i = 0; i < j->told->taken_count; i++) {
        const struct taken_back *t = &j->told->taken[i];
        const size_t whom = sl_authority_maker(o, t->key);
        if (whom == SL_MAKERS_MAX)
            continue;
        size_t by = sl_authority_maker(o, sl_session_at(j, t->word.session).explained.author);
        if (by < SL_MAKERS_MAX)
            o->approved.takes_back[by] |= 1u << whom;
    }
}

sl_rc sl_authority_appoint(struct sl_journal *j, struct sl_err *err)
{
    struct authority *a = &j->told->authority;
    struct sl_orders *o = &a->orders;

    memset(&o->approved, 0, sizeof o->approved);
    memcpy(o->makers[0], j->vault->maker, sizeof o->makers[0]);
    o->maker_count = 1;
    a->too_many_makers = false;
    take_chain(a);
    for (bool more = true; more;) { /* a motion that counts can make an older one count */
        more = false;
        sl_offices_judge(&o->approved, &o->now);
        SL_TRY(take_motions(j, &more, err));
    }
    take_revocations(j, o);
    sl_offices_judge(&o->approved, &o->now);
    return SL_OK;
}

/* ---- what a maker wrote before it was known that they are one ---- */

static sl_rc hear_maker(struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct authority *a = &j->told->authority;
    void *heard = a->heard;

    SL_TRY(sl_grow(&heard, a->heard_count, &a->heard_room, sizeof *a->heard, err));
    a->heard = heard;
    memcpy(a->heard[a->heard_count++], key, sizeof *a->heard);
    for (size_t i = 0; i < a->ballots.waiting.count; i++) {
        const struct sl_ballot row = sl_ballot_at(&a->ballots.waiting, i);
        if (!sl_journal_same_key(sl_session_at(j, row.session).explained.author, key))
            continue;
        const size_t entry = sl_journal_find(j, row.session, row.number);
        SL_TRY(sl_ballot_body(&a->ballots, &row, &care, err));
        const struct sl_journal_entry e = sl_entry_at(j, entry);
        SL_TRY(sl_journal_read_again(j, &e, sl_buf_view(&care), err));
    }
    return SL_OK;
}

sl_rc sl_authority_hear_makers(struct sl_journal *j, bool *more, struct sl_err *err)
{
    const struct sl_orders *o = sl_journal_orders(j);

    *more = false;
    for (size_t i = 0; i < o->maker_count; i++) {
        if (sl_journal_may_be_maker(j, o->makers[i]))
            continue;
        SL_TRY(hear_maker(j, o->makers[i], err));
        *more = true;
    }
    return SL_OK;
}
