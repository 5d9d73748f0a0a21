/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The upload queues and their worker threads: hands each submitted object to its keeper's queue,
 * and tracks when its memory can be reused.
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "transfer/fetch.h"
#include "transfer/upload_queue.h"

#define PROBE_MS    10000u       /* between looks whether a keeper that failed is back */
#define LATER_MS    20000u       /* with `stays` that time doubles from SOON_MS, up to this */
#define GRACE_MS    5000u        /* for slips to be safe, when somebody said stop */
#define SCRATCH     (2u << 20)   /* that a lane reads back at once: half a shard, ... */
#define SCRATCH_LOW (256u << 10) /* ... or this, with --low-memory */
#define SCRATCH_ALL (10u << 20)  /* of all lanes together: with more keepers each reads less */

/* ---- parcels ---- */

void sl_parcel_queue(struct queue *q, struct parcel *p)
{
    p->next = NULL;
    if (q->head == NULL)
        q->tail = &q->head;
    *q->tail = p;
    q->tail = &p->next;
}

struct parcel *sl_parcel_next(struct queue *q)
{
    struct parcel *p = q->head;

    if (p != NULL)
        q->head = p->next;
    return p;
}

void sl_parcel_tell(struct sl_sending *s, struct parcel *p, enum sl_held held)
{
    if (held == SL_HELD_LACKS)
        p->lane->now.given = held;
    s->slips -= p->load->in.kind == SL_OBJECT_SLIP ? 1 : 0;
    s->in.told(s->in.who, &p->load->in, p->lane->number, &p->name, held);
    sl_gate_wake(s->in.gate);
}

static void give_back(struct sl_sending *s, struct parcel *p)
{
    struct load *d = p->load;

    if (!p->lent)
        return;
    p->lent = false;
    if (--d->lent > 0)
        return;
    s->packs -= d->in.kind == SL_OBJECT_FULL ? 1 : 0;
    s->in.freed(s->in.who, &d->in);
    sl_gate_wake(s->in.gate);
}

/* Where k+1 have proved, what the others took is not kept any longer; else, and while something
 * waits, the ledger learns who has. What is not noted is kept for longer. */
static void settle_group(struct sl_sending *s, struct sl_spool *spool, const struct load *d)
{
    const struct sl_id *proved[SL_KEEPERS_MAX];
    bool enough = (unsigned)__builtin_popcount(d->proved) > s->in.vault->need;
    size_t provers = 0;

    for (size_t i = 0; i < s->in.lane_count; i++) {
        const struct sl_id *keeper = &s->lanes[i].info->id;
        if (enough && (d->answered >> i & 1) != 0)
            (void)sl_spool_spare(spool, keeper, &d->parcels[i].name, NULL);
        if ((d->proved >> i & 1) != 0)
            proved[provers++] = keeper;
    }
    if (d->spooled != 0 || (d->answered != 0 && !enough))
        (void)sl_spool_proved(spool, &d->parcels[0].group, proved, provers, NULL);
}

void sl_parcel_over(struct sl_sending *s, struct sl_spool *spool, struct parcel *p)
{
    struct load *d = p->load, **at = &s->loads;

    give_back(s, p);
    if (--d->left > 0)
        return;
    while (*at != d)
        at = &(*at)->next;
    *at = d->next;
    sl_gate_unlock(s->in.gate);
    settle_group(s, spool, d);
    sl_gate_lock(s->in.gate);
    free(d);
}

/* ---- one lane ---- */

static uint8_t *take_room(struct sl_sending *s)
{
    return s->room_count > 0 ? s->rooms[--s->room_count] : NULL;
}

static void give_room(struct sl_sending *s, uint8_t *room)
{
    if (room != NULL)
        s->rooms[s->room_count++] = room;
    sl_gate_wake(s->in.gate);
}

static bool waits_for_room(const struct lane *l)
{
    return l->queue.head != NULL && l->queue.head->count == 0;
}

static bool has_parcel(const struct sl_sending *s, const struct lane *l)
{
    return l->queue.head != NULL && (!waits_for_room(l) || s->room_count > 0);
}

/* For what can wait. Of several the last one is for shards that have to be made. */
static bool has_spare_room(const struct sl_sending *s)
{
    bool spare = s->room_count > (s->in.make != NULL && s->in.rooms > 1 ? 1 : 0);

    for (size_t i = 0; spare && s->in.make != NULL && i < s->in.lane_count; i++)
        spare = !waits_for_room(&s->lanes[i]);
    return spare;
}

bool sl_parcel_make(struct sl_sending *s, struct parcel *p, uint8_t *room)
{
    struct sl_err why = { 0 };

    if (p->count > 0)
        return true;
    sl_gate_unlock(s->in.gate);
    sl_rc rc = s->in.make(s->in.who, &p->load->in, p->lane->number, room, &why);
    sl_gate_lock(s->in.gate);
    if (rc != SL_OK) {
        sl_sending_fail(s, &why);
        return false;
    }
    p->pieces[0] = (struct sl_view){ room, SL_FULL_BYTES };
    p->count = 1;
    return true;
}

bool sl_sending_lacks_room(const struct sl_sending *s)
{
    return (s->wanted & SL_WANTED_ROOM) != 0 && s->packs >= s->in.packs;
}

/* Copy a parcel, so that the memory of its load need not wait for this keeper. */
static void copy_out(struct sl_sending *s, struct parcel *p, uint8_t *room)
{
    size_t at = 0;

    sl_gate_unlock(s->in.gate);
    for (size_t i = 0; i < p->count; i++) {
        memcpy(room + at, p->pieces[i].at, p->pieces[i].len);
        at += p->pieces[i].len;
    }
    sl_gate_lock(s->in.gate);
    while (p->state == PARCEL_SPILLING) /* the spiller reads the pieces */
        sl_gate_wait(s->in.gate, 0);
    p->pieces[0] = (struct sl_view){ room, at };
    p->count = 1;
    give_back(s, p);
}

/* The gate is held, and given up while the parcel is under way. */
static void carry(struct sl_sending *s, struct lane *l, struct parcel *p)
{
    bool away = l->now.state == SL_LANE_AWAY, packed = p->load->in.kind == SL_OBJECT_FULL;
    bool copies = packed && !away && !s->in.one_thread && sl_sending_lacks_room(s);
    const bool makes = p->count == 0;
    uint8_t *room = makes || (copies && has_spare_room(s)) ? take_room(s) : NULL;

    if (!sl_parcel_make(s, p, room)) {
        sl_parcel_tell(s, p, SL_HELD_LACKS);
        give_room(s, room);
        sl_parcel_over(s, l->spool, p);
        return;
    }
    l->at = p;
    if (makes)
        give_back(s, p);
    else if (room != NULL)
        copy_out(s, p, room);
    if (away)
        p->state = PARCEL_SETTLED;
    sl_gate_unlock(s->in.gate);
    if (!away)
        sl_parcel_deliver(s, p);
    else if (!sl_parcel_spool(s, l->spool, p))
        p->held = SL_HELD_LACKS;
    sl_gate_lock(s->in.gate);
    l->at = NULL;
    if (p->state != PARCEL_SPOOLED)
        sl_parcel_tell(s, p, p->held);
    give_room(s, room);
    sl_parcel_over(s, l->spool, p);
    sl_gate_wake(s->in.gate);
}

static unsigned probe_ms(const struct sl_sending *s, const struct lane *l)
{
    unsigned ms = SOON_MS << (l->looked < 4 ? l->looked : 4);

    if (s->retries)
        return SOON_MS;
    return !s->in.stays ? PROBE_MS : ms < LATER_MS ? ms : LATER_MS;
}

/* A keeper that failed in the middle of a card may be back, or come for the first time. */
static void probe(struct sl_sending *s, struct lane *l)
{
    uint64_t now = s->in.os->monotonic_ns(s->in.os->self);
    bool ends = (s->wanted & SL_WANTED_END) != 0 && !s->in.stays && !s->retries;
    struct sl_keeper_place where;

    if (l->now.state != SL_LANE_AWAY || ends ||
        now - l->away_ns < probe_ms(s, l) * UINT64_C(1000000))
        return;
    sl_keeper_free(SL_TAKE(l->keeper));
    sl_gate_unlock(s->in.gate);
    bool back = sl_lane_glance(s, l, &where);
    sl_gate_lock(s->in.gate);
    l->away_ns = s->in.os->monotonic_ns(s->in.os->self);
    l->looked = back ? 0 : l->looked + 1;
    if (!back)
        return;
    l->now.state = SL_LANE_KEEPS_UP;
    l->now.where = where;
    l->placed = true;
    sl_spool_line_clear(&l->line); /* what was under way when it went is the oldest again */
}

struct lane_of {
    const struct sl_sending *s;
    const struct lane *l;
};

static bool needs_hand(const void *lane)
{
    const struct sl_sending *s = ((const struct lane_of *)lane)->s;
    const struct lane *l = ((const struct lane_of *)lane)->l;

    return s->quit || has_parcel(s, l) || l->now.state == SL_LANE_AWAY ||
           (l->waits != NOTHING_WAITS && has_spare_room(s));
}

static void lane_work(struct sl_sending *s, struct lane *l)
{
    while (!s->quit) {
        struct parcel *p = has_parcel(s, l) ? sl_parcel_next(&l->queue) : NULL;
        bool away = l->now.state == SL_LANE_AWAY;
        if (p != NULL) {
            carry(s, l, p);
        } else if (away) {
            sl_gate_wait(s->in.gate, probe_ms(s, l));
            probe(s, l);
        } else if (l->waits != NOTHING_WAITS && has_spare_room(s)) {
            uint8_t *room = take_room(s);
            sl_lane_push(s, l, room);
            give_room(s, room);
        } else {
            sl_gate_await(s->in.gate, needs_hand, &(struct lane_of){ s, l }, 0);
        }
    }
}

static void work(void *job, size_t number)
{
    struct sl_sending *s = job;

    sl_gate_lock(s->in.gate);
    if (number < s->in.lane_count)
        lane_work(s, &s->lanes[number]);
    else
        sl_sending_spill(s);
    sl_gate_unlock(s->in.gate);
}

/* ---- giving ---- */

static void address(struct load *d, const struct sl_id *group, struct lane *l, struct parcel *p)
{
    *p = (struct parcel){
        .lane = l, .load = d, .held = SL_HELD_WAITS, .group = *group, .lent = true
    };
    memcpy(p->pieces, d->in.to[l->number].pieces, sizeof p->pieces);
    p->count = p->pieces[1].len > 0 ? 2 : p->pieces[0].len > 0 ? 1 : 0;
    sl_object_of(d->in.names, d->in.kind, &l->info->id, d->in.number, d->in.to[l->number].shard, 0,
                 &p->name);
}

sl_rc sl_sending_give(struct sl_sending *s, const struct sl_load *in, struct sl_err *err)
{
    struct load *d = calloc(1, sizeof *d);
    size_t count = s->in.lane_count;
    struct sl_id group;

    SL_TRY(sl_have(d, err));
    d->in = *in;
    d->left = d->lent = (unsigned)count;
    sl_id_draw(&group);
    for (size_t i = 0; i < count; i++)
        address(d, &group, &s->lanes[i], &d->parcels[i]);
    sl_gate_lock(s->in.gate);
    d->next = s->loads;
    s->loads = d;
    s->packs += in->kind == SL_OBJECT_FULL ? 1 : 0;
    s->slips += in->kind == SL_OBJECT_SLIP ? count : 0;
    for (size_t i = 0; i < count; i++) { /* with the last one the load may be gone */
        struct lane *l = &s->lanes[i];
        l->now.due_bytes += sl_object_bytes(in->kind);
        if (s->in.one_thread)
            carry(s, l, &d->parcels[i]);
        else
            sl_parcel_queue(l->now.state == SL_LANE_BEHIND ? &s->to_spool : &l->queue,
                            &d->parcels[i]);
    }
    sl_gate_wake(s->in.gate);
    sl_gate_unlock(s->in.gate);
    return SL_OK;
}

bool sl_sending_stopped(const struct sl_sending *s)
{
    return __atomic_load_n(&s->quit, __ATOMIC_RELAXED) ||
           sl_reporter_go_on(s->in.voice, NULL) != SL_OK;
}

sl_rc sl_sending_settle(struct sl_sending *s, struct sl_err *err)
{
    sl_gate_lock(s->in.gate);
    s->wanted |= SL_WANTED_SLIPS;
    sl_gate_wake(s->in.gate);
    for (unsigned grace = GRACE_MS; s->slips > 0 && !s->quit && !s->failed && grace > 0;) {
        sl_gate_wait(s->in.gate, TICK_MS);
        grace -= sl_sending_stopped(s) ? TICK_MS : 0;
    }
    s->wanted &= ~(unsigned)SL_WANTED_SLIPS;
    sl_rc rc = sl_sending_failed(s, err);
    if (rc == SL_OK && s->slips > 0)
        rc = sl_fail(err, SL_E_CANCELLED, _("stopped"));
    sl_gate_unlock(s->in.gate);
    return rc;
}

sl_rc sl_sending_wait(struct sl_sending *s, enum sl_wanted wanted, struct sl_err *err)
{
    s->wanted |= wanted;
    sl_gate_wake(s->in.gate);
    sl_gate_wait(s->in.gate, TICK_MS);
    if (wanted != SL_WANTED_END)
        s->wanted &= ~(unsigned)wanted;
    SL_TRY(sl_sending_failed(s, err));
    return sl_reporter_go_on(s->in.voice, err);
}

void sl_sending_fail(struct sl_sending *s, const struct sl_err *why)
{
    if (!s->failed)
        s->first = *why;
    s->failed = true;
    sl_gate_wake(s->in.gate);
}

sl_rc sl_sending_failed(const struct sl_sending *s, struct sl_err *err)
{
    return s->failed ? sl_fail(err, s->first.rc, "%s", s->first.text) : SL_OK;
}

/* ---- what is known of a lane ---- */

const struct sl_lane *sl_sending_lane(const struct sl_sending *s, size_t lane)
{
    return &s->lanes[lane].now;
}

const char *sl_sending_spool_trouble(const struct sl_sending *s)
{
    return s->spool_trouble;
}

bool sl_lane_has_work(const struct lane *l)
{
    return l->at != NULL || l->queue.head != NULL || l->waits != NOTHING_WAITS;
}

void sl_lane_trouble(struct lane *l, const struct sl_err *why)
{
    sl_first_line(l->now.trouble, sizeof l->now.trouble, why->text);
}

/* ---- start and end ---- */

static void leave(void *job)
{
    struct sl_sending *s = job;

    sl_gate_lock(s->in.gate);
    __atomic_store_n(&s->quit, true, __ATOMIC_RELAXED);
    for (size_t i = 0; i < s->in.lane_count; i++)
        sl_way_hurry(&s->lanes[i].way, true);
    sl_way_hurry(&s->looks, true);
    sl_gate_wake(s->in.gate);
    sl_gate_unlock(s->in.gate);
}

/* One thread has one pair of hands. */
static bool has_hands(const struct sl_sending *s, const struct lane *l)
{
    return l->number == 0 || !s->in.one_thread;
}

static sl_rc make_lane(struct sl_sending *s, unsigned number, struct sl_err *err)
{
    struct lane *l = &s->lanes[number];

    *l = (struct lane){ .now = s->in.lanes[number],
                        .info = &s->in.vault->keepers[s->in.lanes[number].place],
                        .number = number,
                        .waits = MORE_WAITS,
                        .away_ns = s->start_ns };
    l->now.given = SL_HELD_PROVED; /* the worst of no results */
    sl_way_begin(&l->way, s->in.os, s->in.vault, SL_PATIENCE_WORK);
    l->way.voice = s->in.voice;
    l->way.net.moved_ns = &l->moved_ns;
    l->way.net.through_bytes = &l->through_bytes;
    l->way.net.quiet = NULL; /* upload_spill.c sees it, and says what follows */
    (void)sl_spool_bytes(s->spool, &l->info->id, &l->now.due_bytes, NULL); /* only shown */
    if (!has_hands(s, l)) {
        l->scratch = s->lanes[0].scratch;
        l->spool = s->lanes[0].spool;
        return SL_OK;
    }
    l->scratch.bytes = s->in.low_memory ? SCRATCH_LOW : SCRATCH;
    while (l->scratch.bytes > SCRATCH_LOW && s->in.lane_count * l->scratch.bytes > SCRATCH_ALL)
        l->scratch.bytes /= 2;
    l->scratch.at = sl_pages_new(l->scratch.bytes);
    SL_TRY(sl_have(l->scratch.at, err));
    SL_TRY(sl_spool_open(s->in.home, s->in.vault, &l->spool, err));
    sl_spool_of_roll(l->spool, s->in.begun_s);
    return SL_OK;
}

static sl_rc make_rooms(struct sl_sending *s, struct sl_err *err)
{
    while (s->room_count < s->in.rooms && s->room_count < SL_KEEPERS_MAX) {
        s->rooms[s->room_count] = sl_pages_new(SL_SPOOL_ROOM);
        if (s->rooms[s->room_count++] == NULL)
            return sl_fail(err, SL_E_SYSTEM, _("out of memory while transferring shards"));
    }
    if (s->in.make == NULL || s->in.one_thread)
        return SL_OK;
    s->spillers_room = sl_pages_new(SL_FULL_BYTES);
    return sl_have(s->spillers_room, err);
}

/* Everything that waits, lane after lane, by this thread. */
static sl_rc push_alone(struct sl_sending *s, struct sl_err *err)
{
    for (size_t i = 0; i < s->in.lane_count; i++) {
        struct lane *l = &s->lanes[i];
        sl_gate_lock(s->in.gate);
        while (l->waits != NOTHING_WAITS && l->now.state != SL_LANE_AWAY && !sl_sending_stopped(s))
            sl_lane_push(s, l, s->rooms[0]);
        sl_gate_unlock(s->in.gate);
        SL_TRY(sl_reporter_go_on(s->in.voice, err));
    }
    sl_sending_say(s);
    return SL_OK;
}

sl_rc sl_sending_new(const struct sl_sending_in *in, struct sl_sending **ret, struct sl_err *err)
{
    SL_AUTO_FREE(sending) *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    s->in = *in;
    s->start_ns = s->looked_ns = in->os->monotonic_ns(in->os->self);
    sl_way_begin(&s->looks, in->os, in->vault, SL_PATIENCE_ANSWER);
    s->looks.anew = true;
    s->width.now = in->told == NULL ? 1 : 0; /* a card shall not wait until a line is known */
    s->looks.voice = in->voice;
    SL_TRY(sl_spool_open(in->home, in->vault, &s->spool, err));
    SL_TRY(sl_spool_open(in->home, in->vault, &s->spillers, err));
    sl_spool_of_roll(s->spillers, in->begun_s);
    SL_TRY(make_rooms(s, err));
    for (unsigned i = 0; i < in->lane_count; i++)
        SL_TRY(make_lane(s, i, err));
    if (in->one_thread)
        SL_TRY(push_alone(s, err));
    else
        SL_TRY(sl_crew_start(in->lane_count + 1, work, leave, s, &s->crew, err));
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_sending_stop(struct sl_sending *s)
{
    if (s == NULL || s->crew == NULL)
        return;
    leave(s);
    sl_crew_join(SL_TAKE(s->crew));
}

void sl_sending_free(struct sl_sending *s)
{
    if (s == NULL)
        return;
    sl_sending_stop(s);
    while (s->loads != NULL) { /* of a run that failed */
        struct load *d = s->loads;
        s->loads = d->next;
        if (d->lent > 0)
            s->in.freed(s->in.who, &d->in);
        free(d);
    }
    for (size_t i = 0; i < s->in.lane_count; i++) {
        struct lane *l = &s->lanes[i];
        sl_keeper_free(l->keeper);
        sl_way_clear(&l->way);
        sl_spool_line_clear(&l->line);
        if (has_hands(s, l)) {
            sl_spool_free(l->spool);
            free(l->scratch.at);
        }
    }
    for (size_t i = 0; i < s->room_count; i++)
        free(s->rooms[i]);
    free(s->spillers_room);
    sl_spool_free(s->spool);
    sl_spool_free(s->spillers);
    sl_way_clear(&s->looks);
    free(s);
}
