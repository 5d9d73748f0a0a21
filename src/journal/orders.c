/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * See orders.h. Orders and yeses are read once more when all of a journal was read, and only those
 * of people whom somebody named. A yes is checked with the trustee's share. Whoever writes very
 * many is not heard any further.
 */
#include "journal/orders.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"
#include "journal/who.h"
#include "voice/voice.h"

#define HEARD_MAX 256u /* orders of one person, and yeses */

const struct sl_orders *sl_journal_orders(const struct sl_journal *j)
{
    return j->told->orders;
}

const struct sl_journal_quorum *sl_journal_trustees(const struct sl_journal *j)
{
    const struct sl_orders *o = j->told->orders;

    for (size_t i = 0; i < o->quorum_count; i++)
        if ((o->now.quorums >> i & 1) != 0)
            return &o->quorums[i];
    return NULL;
}

uint32_t sl_journal_torn(const struct sl_journal *j, size_t quorum)
{
    const struct sl_orders *o = j->told->orders;
    uint32_t once = 0, torn = 0;

    for (size_t i = 0; i < o->quorum_count; i++) {
        torn |= once & o->quorums[i].handed[quorum];
        once |= o->quorums[i].handed[quorum];
    }
    return torn;
}

void sl_orders_free(struct sl_orders *o)
{
    if (o == NULL)
        return;
    for (size_t i = 0; i < o->count; i++)
        free(o->at[i]);
    for (size_t i = 0; i < o->yes_count; i++)
        free(o->yeses[i]);
    free(o->at);
    free(o->yeses);
    free(o->waiting);
    free(o);
}

static sl_rc begin(struct sl_journal *j, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    struct sl_orders *o = calloc(1, sizeof *o);

    SL_TRY(sl_have(o, err));
    j->told->orders = o;
    memcpy(o->makers[0], v->maker, sizeof o->makers[0]);
    o->maker_count = o->makers_heard = 1;
    o->now = (struct sl_offices){ .makers = 1, .quorums = 1, .quorums_ever = 1 };
    if (sl_quorum_read((struct sl_view){ v->quorum, v->quorum_bytes }, v->production,
                       &o->quorums[0].is, NULL) != SL_OK)
        return SL_OK; /* there is none, or none that could order anything */
    for (size_t i = 0; i < v->trustee_count; i++)
        memcpy(o->quorums[0].aliases[i], v->trustees[i].alias, sizeof o->quorums[0].aliases[i]);
    o->quorum_count = 1;
    return SL_OK;
}

/* The number of a key among all that orders have for makers; SL_MAKERS_MAX: it is none of them. */
static size_t place_of(const struct sl_orders *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < o->maker_count; i++)
        if (sl_journal_same_key(o->makers[i], key))
            return i;
    return SL_MAKERS_MAX;
}

bool sl_journal_may_be_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_orders *o = j->told->orders;

    return o != NULL ? place_of(o, key) < SL_MAKERS_MAX : sl_journal_same_key(key, j->vault->maker);
}

/* The same among makers that there are or were. */
static size_t maker_of(const struct sl_orders *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    size_t i = place_of(o, key);

    return i < SL_MAKERS_MAX && ((o->now.makers | o->now.ended) >> i & 1) != 0 ? i : SL_MAKERS_MAX;
}

bool sl_journal_is_maker(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                         char alias[SL_ALIAS_MAX + 1])
{
    const struct sl_orders *o = j->told->orders;
    size_t maker = maker_of(o, key);

    if (maker == SL_MAKERS_MAX)
        return false;
    (void)snprintf(alias, SL_ALIAS_MAX + 1, "%s", maker > 0 ? o->aliases[maker] : _("maker"));
    return true;
}

bool sl_journal_has_ended(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    size_t maker = maker_of(j->told->orders, key);

    return maker < SL_MAKERS_MAX && (j->told->orders->now.ended >> maker & 1) != 0;
}

/* The number of a key among the founding's trustees; 0: it is none of theirs. */
static unsigned founding_number(const struct sl_vault *v, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t theirs[SL_SIGN_PUBLIC_BYTES];

    for (unsigned number = 1; number <= v->trustee_count; number++)
        if (sl_founding_trustee_key(v->quorum, v->quorum_bytes, number, theirs, NULL) == SL_OK &&
            sl_journal_same_key(theirs, key))
            return number;
    return 0;
}

/* The order that holds and names that key as a trustee's, which it does once (ORDER-6). */
static const struct sl_journal_order *
named_by(const struct sl_orders *o, const uint8_t key[SL_SIGN_PUBLIC_BYTES], unsigned *number)
{
    for (size_t i = 0; i < o->count; i++)
        for (unsigned k = 0; o->at[i]->holds && k < o->at[i]->is.count; k++)
            if (sl_journal_same_key(o->at[i]->is.trustees[k].card.sign, key)) {
                *number = k + 1;
                return o->at[i];
            }
    return NULL;
}

/* Whom an order that holds names may say that they accept before they are in force. */
bool sl_journal_is_trustee(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                           char alias[SL_ALIAS_MAX + 1])
{
    unsigned number = founding_number(j->vault, key);

    if (number > 0) {
        memcpy(alias, j->vault->trustees[number - 1].alias, SL_ALIAS_MAX + 1);
        return true;
    }
    const struct sl_journal_order *order = named_by(j->told->orders, key, &number);
    if (order != NULL)
        memcpy(alias, order->is.trustees[number - 1].alias, SL_ALIAS_MAX + 1);
    return order != NULL;
}

unsigned sl_journal_number_of(const struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              uint32_t *epoch)
{
    unsigned number = founding_number(j->vault, key);

    *epoch = 0;
    if (number > 0)
        return number;
    const struct sl_journal_order *order = named_by(j->told->orders, key, &number);
    if (order != NULL)
        *epoch = order->is.epoch + 1;
    return number;
}

/* ---- hearing ---- */

static struct sl_journal_order *order_of(const struct sl_orders *o,
                                         const uint8_t hash[SL_SHA256_BYTES])
{
    for (size_t i = 0; i < o->count; i++)
        if (memcmp(o->at[i]->is.hash, hash, sizeof o->at[i]->is.hash) == 0)
            return o->at[i];
    return NULL;
}

static sl_rc hear_order(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_view text,
                        struct sl_err *err)
{
    const struct sl_session_brief by = sl_session_at(j, e->session).explained;
    const uint8_t *author = by.author;
    struct sl_orders *o = j->told->orders;
    size_t theirs = 0;
    void *at = o->at;

    for (size_t i = 0; i < o->count; i++)
        theirs += sl_journal_same_key(o->at[i]->by, author) ? 1 : 0;
    SL_TRY(sl_grow(&at, o->count, &o->room, sizeof(struct sl_journal_order *), err));
    o->at = at;
    struct sl_journal_order *new = calloc(1, sizeof *new);
    SL_TRY(sl_have(new, err));
    new->claimed = e->claimed;
    memcpy(new->by, author, sizeof new->by);
    if (theirs < HEARD_MAX && sl_quorum_order_read(text, &new->is, NULL) == SL_OK &&
        memcmp(new->is.production, j->vault->production, sizeof new->is.production) == 0 &&
        order_of(o, new->is.hash) == NULL)
        o->at[o->count++] = new;
    else
        free(new);
    return SL_OK;
}

static sl_rc hear_yes(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_view body,
                      struct sl_err *err)
{
    const struct sl_session_brief by = sl_session_at(j, e->session).explained;
    const uint8_t *author = by.author;
    struct sl_orders *o = j->told->orders;
    size_t theirs = 0;
    void *at = o->yeses;

    for (size_t i = 0; i < o->yes_count; i++)
        theirs += sl_journal_same_key(o->yeses[i]->by, author) ? 1 : 0;
    SL_TRY(sl_grow(&at, o->yes_count, &o->yes_room, sizeof(struct sl_journal_yes *), err));
    o->yeses = at;
    struct sl_journal_yes *new = calloc(1, sizeof *new);
    SL_TRY(sl_have(new, err));
    memcpy(new->by, author, sizeof new->by);
    if (theirs < HEARD_MAX && sl_yes_read(body, j->vault->production, &new->is, NULL) == SL_OK)
        o->yeses[o->yes_count++] = new;
    else
        free(new);
    return SL_OK;
}

/* An entry that no keeper gives any more is a matter for who compares keepers. */
static sl_rc hear(struct sl_journal *j, const struct sl_journal_entry *e, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_err why = { 0 };

    sl_rc rc = sl_journal_care(j, e, &care, &why);
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        return SL_OK;
    return e->kind == SL_ENTRY_ORDER ? hear_order(j, e, sl_buf_view(&care), err)
                                     : hear_yes(j, e, sl_buf_view(&care), err);
}

/* ---- counting ---- */

/* DEAL-5: the block that came of an order has its keys and its need, and opens the same lockers. */
static bool came_of(const struct sl_orders *o, const struct sl_journal_order *order,
                    const struct sl_quorum *block)
{
    const struct sl_quorum_order *is = &order->is;
    bool fits = is->of_trustees && block->epoch == is->epoch + 1 && block->need == is->need &&
                block->count == is->count &&
                memcmp(&block->commitments[0], &o->quorums[0].is.commitments[0],
                       sizeof block->commitments[0]) == 0;

    for (size_t i = 0; i < is->count && fits; i++)
        fits = sl_journal_same_key(block->keys[i], is->trustees[i].card.sign);
    return fits;
}

/* The quorum of that order with that block, which is there from now on; or NULL. */
static struct sl_journal_quorum *quorum_of(struct sl_orders *o, const struct sl_journal_order *by,
                                           const struct sl_quorum *block)
{
    for (size_t i = 1; i < o->quorum_count; i++)
        if (o->quorums[i].by == by && sl_quorum_same(&o->quorums[i].is, block))
            return &o->quorums[i];
    if (o->quorum_count == SL_QUORUMS_MAX || !came_of(o, by, block))
        return NULL;
    struct sl_journal_quorum *q = &o->quorums[o->quorum_count++];
    *q = (struct sl_journal_quorum){ .is = *block, .by = by };
    for (size_t i = 0; i < by->is.count; i++)
        memcpy(q->aliases[i], by->is.trustees[i].alias, sizeof q->aliases[i]);
    return q;
}

/* The quorum whose trustee said it, with their share; or quorum_count. */
static size_t speaker_of(const struct sl_orders *o, const struct sl_yes *y)
{
    for (size_t i = 0; i < o->quorum_count; i++)
        if (sl_yes_check(&o->quorums[i].is, y, NULL) == SL_OK)
            return i;
    return o->quorum_count;
}

/* False: the order, or the quorum of who says it, is not known yet. */
static bool count_one(struct sl_orders *o, const struct sl_yes *y)
{
    struct sl_journal_order *order = order_of(o, y->order);
    uint32_t bit = 1u << y->answer.number;

    if (order == NULL)
        return false;
    struct sl_journal_quorum *heirs = y->to_block ? quorum_of(o, order, &y->block) : NULL;
    size_t speaker = y->to_block && heirs == NULL ? o->quorum_count : speaker_of(o, y);
    if (speaker == o->quorum_count)
        return false;
    if (heirs == &o->quorums[speaker])
        heirs->accepted |= bit;
    else
        *(heirs != NULL ? &heirs->handed[speaker] : &order->yes[speaker]) |= bit;
    return true;
}

/* New trustees are known by what others say of their block: so once more, as long as that helps. */
static void count_all(struct sl_orders *o)
{
    for (bool more = true; more;) {
        more = false;
        for (size_t i = 0; i < o->yes_count; i++)
            if (!o->yeses[i]->counted) {
                o->yeses[i]->counted = count_one(o, &o->yeses[i]->is);
                more |= o->yeses[i]->counted;
            }
    }
}

/* ---- who follows ---- */

/* The number of a maker; SL_MAKERS_MAX: there were too many. */
static size_t number_of(struct sl_orders *o, const struct sl_ordered_maker *m)
{
    size_t known = place_of(o, m->key);

    if (known < SL_MAKERS_MAX || o->maker_count == SL_MAKERS_MAX)
        return known;
    memcpy(o->makers[o->maker_count], m->key, sizeof m->key);
    memcpy(o->aliases[o->maker_count], m->alias, sizeof m->alias);
    return o->maker_count++;
}

static bool is_held(const struct sl_orders *o, const struct sl_journal_order *order)
{
    for (size_t i = 0; i < o->quorum_count; i++)
        if ((unsigned)__builtin_popcount(order->yes[i]) >=
            sl_voice_need(o->quorums[i].is.need, o->quorums[i].is.count))
            return true;
    return false;
}

/* One that holds, with its makers as numbers. */
static void take_order(struct sl_orders *o, const struct sl_journal_order *order,
                       struct sl_offices_in *in)
{
    struct sl_ordered *to = &in->orders[in->order_count];
    size_t maker = order->is.of_trustees ? 0 : number_of(o, &order->is.maker);

    if (maker == SL_MAKERS_MAX)
        return;
    *to = (struct sl_ordered){ .trustees = order->is.of_trustees, .maker = (uint8_t)maker };
    for (size_t i = 0; i < order->is.maker_count; i++) {
        size_t number = number_of(o, &order->is.makers[i]);
        to->makers |= number < SL_MAKERS_MAX ? 1u << number : 0;
    }
    memcpy(to->yes, order->yes, sizeof to->yes);
    in->order_count++;
}

/* Quorums keep their places, by which yeses are noted. One whose order does not hold is nobody's.
 */
static void take_quorum(const struct sl_journal_quorum *q, struct sl_offices_in *in)
{
    struct sl_heirs *to = &in->quorums[in->quorum_count++];

    *to = (struct sl_heirs){ .need = UINT8_MAX };
    if (q->by != NULL && !q->by->holds)
        return;
    to->order = q->by != NULL ? q->by->place : 0;
    to->need = (uint8_t)sl_voice_need(q->is.need, q->is.count);
    memcpy(to->handed, q->handed, sizeof to->handed);
}

/* ORDER-5: whom a maker took back, whatever became of that maker since. */
static void take_ends(const struct sl_journal *j, struct sl_offices_in *in)
{
    const struct sl_orders *o = j->told->orders;

    for (size_t i = 0; i < j->told->taken_count; i++) {
        const struct taken_back *t = &j->told->taken[i];
        size_t by = place_of(o, sl_session_at(j, t->word.session).explained.author);
        size_t whom = place_of(o, t->key);
        if (by < SL_MAKERS_MAX && whom < SL_MAKERS_MAX)
            in->takes_back[by] |= 1u << whom;
    }
}

static sl_rc judge(struct sl_journal *j, struct sl_err *err)
{
    struct sl_offices_in *in = calloc(1, sizeof *in);
    struct sl_orders *o = j->told->orders;

    SL_TRY(sl_have(in, err));
    for (size_t i = 0; i < o->count; i++) {
        o->at[i]->holds = in->order_count < SL_ORDERS_MAX && is_held(o, o->at[i]);
        o->at[i]->place = (uint8_t)in->order_count;
        if (o->at[i]->holds)
            take_order(o, o->at[i], in);
    }
    for (size_t i = 0; i < o->quorum_count; i++)
        take_quorum(&o->quorums[i], in);
    take_ends(j, in);
    sl_offices_judge(in, &o->now);
    free(in);
    return SL_OK;
}

/* What was read of a key before it was known that it may be a maker's. */
static sl_rc hear_maker(struct sl_journal *j, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                        struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        const struct sl_journal_entry e = sl_entry_at(j, i);
        struct sl_err why = { 0 };
        if (!sl_journal_is_makers_kind(e.kind) ||
            !sl_journal_same_key(sl_session_at(j, e.session).explained.author, key))
            continue;
        sl_rc rc = sl_journal_care(j, &e, &care, &why);
        if (rc == SL_OK)
            rc = sl_journal_read_again(j, &e, sl_buf_view(&care), &why);
        if (rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
    }
    return SL_OK;
}

/* An entry waits until somebody has named its author: that may be a maker who is ordered here. */
static sl_rc hear_waiting(struct sl_journal *j, bool *more, struct sl_err *err)
{
    struct sl_orders *o = j->told->orders;
    char alias[SL_ALIAS_MAX + 1];
    size_t left = 0;

    for (size_t i = 0; i < o->waiting_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, o->waiting[i]);
        if (sl_journal_role_of(j, sl_session_at(j, e.session).explained.author, alias) == 0) {
            o->waiting[left++] = o->waiting[i];
            continue;
        }
        *more = true;
        SL_TRY(hear(j, &e, err));
    }
    o->waiting_count = left;
    return SL_OK;
}

static sl_rc line_up(struct sl_journal *j, struct sl_err *err)
{
    struct sl_orders *o = j->told->orders;

    for (; o->heard < j->entry_count; o->heard++) {
        const struct sl_journal_entry e = sl_entry_at(j, o->heard);
        void *at = o->waiting;
        if ((e.kind != SL_ENTRY_ORDER && e.kind != SL_ENTRY_YES) || e.unread)
            continue;
        SL_TRY(sl_grow(&at, o->waiting_count, &o->waiting_room, sizeof *o->waiting, err));
        o->waiting = at;
        o->waiting[o->waiting_count++] = o->heard;
    }
    return SL_OK;
}

sl_rc sl_journal_hear_orders(struct sl_journal *j, struct sl_err *err)
{
    bool more = true;

    if (j->told->orders == NULL)
        SL_TRY(begin(j, err));
    struct sl_orders *o = j->told->orders;
    SL_TRY(line_up(j, err));
    while (more) {
        more = false;
        SL_TRY(hear_waiting(j, &more, err));
        if (o->count == 0)
            return SL_OK;
        count_all(o);
        SL_TRY(judge(j, err));
        for (; o->makers_heard < o->maker_count; more = true)
            SL_TRY(hear_maker(j, o->makers[o->makers_heard++], err));
    }
    return SL_OK;
}
