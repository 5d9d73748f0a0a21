/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uploads one object (a "parcel") to its keeper and verifies it against the local bytes. Temporary
 * errors are retried. If the upload fails, the object goes to the spool and the keeper is marked
 * unreachable. The other keepers continue, because footage must get out even when one is down.
 */
#include <stdio.h>
#include <string.h>

#include "transfer/ledger_verified.h"
#include "transfer/upload_queue.h"

#define TRIES    3u   /* of one object, when the network is in trouble */
#define PAUSE_MS 500u /* before the second; four times as long before the third */

/* ---- the keeper ---- */

struct way_of { /* a parcel */
    struct sl_sending *sending;
    struct parcel *parcel;
};

/* What is in the spool already keeps its name. */
static void rename_parcel(void *who, const struct sl_object *name)
{
    const struct way_of *r = who;
    struct sl_gate *gate = r->sending->in.gate;

    sl_gate_lock(gate);
    while (r->parcel->state == PARCEL_SPILLING)
        sl_gate_wait(gate, 0);
    if (r->parcel->state != PARCEL_SPOOLED)
        r->parcel->name = *name;
    sl_gate_unlock(gate);
}

/* Entries are short, and wait for nobody's turn. */
static bool takes_turns(const struct sl_sending *s, const struct parcel *p)
{
    return p->name.kind == SL_OBJECT_FULL && !s->in.one_thread &&
           sl_keeper_is_dialled(p->lane->info->url);
}

/* What memory waits for goes at once. */
static bool may_send(struct sl_sending *s, struct parcel *p)
{
    if (!takes_turns(s, p))
        return true;
    if (p->load == NULL)
        return sl_turn_take(s, p->lane, p->roll_left);
    sl_turn_sends(s, p->lane);
    return true;
}

static void landed(void *who)
{
    const struct way_of *w = who;

    if (takes_turns(w->sending, w->parcel))
        sl_turn_rests(w->sending, w->parcel->lane);
}

static sl_rc put(struct sl_sending *s, struct parcel *p, struct sl_err *err)
{
    const struct sl_load *in = p->load != NULL ? &p->load->in : NULL;
    struct way_of way = { s, p };
    struct sl_putting put = { .name = p->name,
                              .pieces = p->pieces,
                              .count = p->count,
                              .scratch = p->lane->scratch,
                              .names = in != NULL ? in->names : NULL,
                              .keeper = &p->lane->info->id,
                              .number = in != NULL ? in->number : 0,
                              .shard = in != NULL ? in->to[p->lane->number].shard : 0,
                              .renamed = rename_parcel,
                              .landed = landed,
                              .who = &way };

    return sl_put(p->lane->keeper, &put, &p->held, err);
}

/* So many connections at a time: whoever is to have one more waits, and gives it up behind it. */
static bool is_bounded(const struct sl_sending *s, const struct lane *l)
{
    return s->in.vault->net.connections > 0 && sl_keeper_is_dialled(l->info->url);
}

static void take_connection(struct sl_sending *s, const struct lane *l)
{
    if (!is_bounded(s, l))
        return;
    sl_gate_lock(s->in.gate);
    while (s->connected >= s->in.vault->net.connections && !s->quit)
        sl_gate_wait(s->in.gate, 0);
    s->connected++;
    sl_gate_unlock(s->in.gate);
}

static void give_connection(struct sl_sending *s, struct lane *l)
{
    if (!is_bounded(s, l))
        return;
    sl_keeper_disconnect(l->keeper);
    sl_gate_lock(s->in.gate);
    s->connected--;
    sl_gate_wake(s->in.gate);
    sl_gate_unlock(s->in.gate);
}

sl_rc sl_lane_reach(struct lane *l, struct sl_err *err)
{
    if (l->keeper == NULL)
        SL_TRY(sl_way_reach(&l->way, l->now.place, &l->keeper, err));
    if (l->keeper != NULL)
        l->keeper->spares_line = true;
    return SL_OK;
}

/* With the patience that objects get, a host that drops what it is sent would hold its lane for
 * minutes. */
bool sl_lane_glance(struct sl_sending *s, const struct lane *l, struct sl_keeper_place *ret)
{
    SL_AUTO_FREE(keeper) *k = NULL;

    if (sl_way_reach(&s->looks, l->now.place, &k, NULL) != SL_OK)
        return false;
    sl_keeper_place_of(k, ret);
    sl_way_heard(&s->looks, l->now.place, ret->silent ? SL_E_RETRY : SL_OK, NULL);
    return !ret->silent;
}

/* Who was asked where it is before it was there (a store that was starting) is asked again by the
 * handle through which it has taken something. A folder was there, or was not opened. */
static void see_where(struct sl_sending *s, struct lane *l)
{
    struct sl_keeper_place where;

    if (l->placed || !sl_keeper_is_dialled(l->info->url))
        return;
    sl_keeper_place_of(l->keeper, &where);
    sl_gate_lock(s->in.gate);
    l->now.where = where;
    l->placed = true;
    sl_gate_unlock(s->in.gate);
}

/* Wait before another try; false: there shall be none. */
static bool pause_after(const struct sl_sending *s, unsigned tried)
{
    unsigned ms = PAUSE_MS << (2 * (tried - 1));
    uint8_t jitter = 0;

    (void)s->in.os->random(s->in.os->self, &jitter, sizeof jitter);
    for (ms += ms * jitter / 512; ms > TICK_MS && !sl_sending_stopped(s); ms -= TICK_MS)
        s->in.os->sleep_ms(s->in.os->self, TICK_MS);
    return !sl_sending_stopped(s);
}

sl_rc sl_parcel_try(struct sl_sending *s, struct parcel *p, struct sl_err *err)
{
    struct lane *l = p->lane;

    for (unsigned tried = 1;; tried++) {
        if (!may_send(s, p))
            return sl_fail(err, SL_E_CANCELLED, _("stopped"));
        take_connection(s, l);
        __atomic_store_n(&l->busy_ns, s->in.os->monotonic_ns(s->in.os->self), __ATOMIC_RELAXED);
        sl_rc rc = sl_lane_reach(l, err);
        if (rc == SL_OK)
            rc = put(s, p, err);
        if (rc == SL_OK)
            see_where(s, l);
        __atomic_store_n(&l->busy_ns, 0, __ATOMIC_RELAXED);
        give_connection(s, l);
        if (rc != SL_OK && takes_turns(s, p))
            sl_turn_over(s, l);
        if (rc == SL_E_BROKEN)
            rc = SL_E_REFUSED; /* broken is what this machine's disk altered */
        if (rc != SL_E_RETRY || tried == TRIES || !pause_after(s, tried))
            return rc;
        sl_keeper_free(SL_TAKE(l->keeper));
    }
}

/* ---- what came of it ---- */

void sl_lane_gave_up(struct sl_sending *s, struct lane *l, sl_rc rc, const struct sl_err *why)
{
    sl_gate_lock(s->in.gate);
    if (rc != SL_E_BROKEN) { /* that is this disk's fault */
        l->now.state = SL_LANE_AWAY;
        l->away_ns = s->in.os->monotonic_ns(s->in.os->self);
    }
    if (rc != SL_E_CANCELLED) {
        sl_lane_trouble(l, why);
        l->now.refuses = sl_lane_is_refusal(rc);
    }
    sl_gate_wake(s->in.gate);
    sl_gate_unlock(s->in.gate);
}

bool sl_parcel_spool(struct sl_sending *s, struct sl_spool *spool, struct parcel *p)
{
    struct lane *l = p->lane;
    struct sl_err why = { 0 };

    sl_rc rc = sl_spool_put_of(spool, &p->group, &l->info->id, &p->name, p->pieces, p->count, &why);
    sl_gate_lock(s->in.gate);
    if (rc == SL_OK) {
        p->state = PARCEL_SPOOLED;
        p->load->spooled |= 1u << l->number;
        l->waits = MORE_WAITS;
        l->spilled++;
        sl_parcel_tell(s, p, SL_HELD_WAITS);
    } else {
        (void)snprintf(s->spool_trouble, sizeof s->spool_trouble, "%.*s",
                       (int)strcspn(why.text, "\n"), why.text);
        sl_lane_trouble(l, &why);
    }
    sl_gate_unlock(s->in.gate);
    return rc == SL_OK;
}

/* Formatting the card may empty it: it is none of the k+1 for whose sake the spool forgets. */
static bool is_on_card(const struct sl_sending *s, const struct lane *l)
{
    struct sl_disk_seat lies = { l->info, &l->now.where };

    return sl_disk_tie_to_any(&lies, s->in.cards, s->in.card_count) == SL_DISK_ON_CARD;
}

/* What it took without a word about it is kept until k+1 others have proved theirs. A home that
 * remembers what was proved must know first that its spool says nothing of this keeper any more. */
static sl_rc unspool(struct sl_sending *s, struct parcel *p, bool on_card, bool enough,
                     struct sl_err *err)
{
    const struct sl_id none = { { 0 } }, *keeper = &p->lane->info->id;
    struct sl_spool *spool = p->lane->spool;
    bool spooled = p->state == PARCEL_SPOOLED, taken = p->held == SL_HELD_TAKEN;

    if (p->load == NULL && p->held != SL_HELD_PROVED && s->in.vault->care_identity != NULL)
        SL_TRY(sl_proved_doubt(s->in.home, s->in.vault, keeper, err));
    if (taken && !enough)
        return (spooled ? sl_spool_took : sl_spool_put_answered)(spool, &p->group, keeper, &p->name,
                                                                 p->pieces, p->count, err);
    return spooled
               ? sl_spool_leave(spool, p->held, on_card ? &none : &p->group, keeper, &p->name, err)
               : SL_OK;
}

void sl_lane_took(struct sl_sending *s, struct lane *l, enum sl_object_kind kind)
{
    uint64_t bytes = sl_object_bytes(kind), *due = &l->now.due_bytes;

    sl_gate_lock(s->in.gate);
    *due -= *due < bytes ? *due : bytes;
    l->stuck = l->now.refuses = false;
    if (s->in.stays && !l->now.said) /* what the line did, and is over */
        l->now.trouble[0] = '\0';
    sl_gate_unlock(s->in.gate);
}

/* With the gate held. */
static void note_held(struct load *d, struct lane *l, enum sl_held held, bool counts, bool kept)
{
    uint32_t bit = 1u << l->number;

    l->now.given = sl_held_worse(l->now.given, held);
    d->spooled &= ~bit;
    d->proved |= counts ? bit : 0;
    d->answered |= kept ? bit : 0;
}

void sl_parcel_settle(struct sl_sending *s, struct parcel *p)
{
    struct lane *l = p->lane;
    struct load *d = p->load;
    struct sl_err why = { 0 };

    sl_gate_lock(s->in.gate);
    bool on_card = is_on_card(s, l), spooled = p->state == PARCEL_SPOOLED;
    bool enough = d != NULL && (unsigned)__builtin_popcount(d->proved) > s->in.vault->need;
    sl_gate_unlock(s->in.gate);
    sl_rc rc = unspool(s, p, on_card, enough, &why);
    if (rc != SL_OK && d == NULL) {
        sl_lane_gave_up(s, l, rc, &why);
        return;
    }
    sl_gate_lock(s->in.gate);
    if (rc != SL_OK)
        sl_lane_trouble(l, &why);
    if (d == NULL)
        l->now.weak |= p->held == SL_HELD_MEMORY;
    else
        note_held(d, l, p->held, p->held == SL_HELD_PROVED && !on_card,
                  p->held == SL_HELD_TAKEN && !enough && rc == SL_OK);
    if (rc == SL_OK && spooled && l->spilled > 0 && --l->spilled == 0 &&
        l->now.state == SL_LANE_BEHIND)
        l->now.state = SL_LANE_KEEPS_UP;
    s->sent.objects++;
    s->sent.bytes += p->came ? 0 : sl_object_bytes(p->name.kind);
    sl_gate_unlock(s->in.gate);
}

void sl_parcel_deliver(struct sl_sending *s, struct parcel *p)
{
    struct lane *l = p->lane;
    struct sl_err why = { 0 };
    sl_rc rc = sl_parcel_try(s, p, &why);

    sl_gate_lock(s->in.gate);
    while (p->state == PARCEL_SPILLING)
        sl_gate_wait(s->in.gate, 0);
    if (p->state == PARCEL_DUE)
        p->state = PARCEL_SETTLED;
    sl_gate_unlock(s->in.gate);
    if (rc == SL_OK) {
        sl_lane_took(s, l, p->name.kind);
        sl_parcel_settle(s, p);
        return;
    }
    sl_lane_gave_up(s, l, rc, &why);
    if (p->state != PARCEL_SPOOLED && !sl_parcel_spool(s, l->spool, p))
        p->held = SL_HELD_LACKS;
}
