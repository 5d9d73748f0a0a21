/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The thread that diverts ("spills") a slow keeper's objects to the spool. If the submitter is
 * waiting, all memory is queued and at least one lane is idle, the longest lanes are the
 * bottleneck. After a short delay their objects are written to the spool, and those lanes count as
 * behind until they catch up.
 *
 * Some networks pass small requests but drop large ones, so that a keeper responds but accepts
 * nothing. Such a keeper is reported and its objects are spooled. upload_retry.c decides whether
 * the command waits for it at the end.
 */
#include "base/message.h"
#include "transfer/upload_queue.h"

#define PATIENCE_MS 1000u  /* that all others wait for one keeper, at a stretch ... */
#define PATIENCE    32u    /* ... or one part in so many of the run's time, together */
#define END_MS      5000u  /* the same when only the end of what was given is waited for */
#define STUCK_MS    10000u /* without a byte that got through */
#define WATCH_MS    1000u  /* between looks while nobody waits */

/* Its parcels that are neither at the keeper nor in the spool. */
static unsigned lag(const struct lane *l)
{
    unsigned count = l->at != NULL && l->at->state == PARCEL_DUE ? 1 : 0;

    for (const struct parcel *p = l->queue.head; p != NULL; p = p->next)
        count++;
    return count;
}

static void no_room(struct sl_sending *s, struct lane *l)
{
    s->no_room = true;
    if (l->now.state == SL_LANE_BEHIND)
        l->now.state = SL_LANE_KEEPS_UP;
}

static void spill(struct sl_sending *s, struct parcel *p)
{
    struct lane *l = p->lane;
    const size_t pieces = p->count;

    s->spilling = true;
    const bool there = sl_parcel_make(s, p, s->spillers_room);
    sl_gate_unlock(s->in.gate);
    bool kept = there && sl_parcel_spool(s, s->spillers, p);
    sl_gate_lock(s->in.gate);
    s->spilling = false;
    p->count = pieces;                                    /* that room is the next one's */
    if (!kept && there && l->now.state != SL_LANE_AWAY) { /* no room: so all wait for the keeper */
        no_room(s, l);
        sl_parcel_queue(&l->queue, p);
        sl_gate_wake(s->in.gate);
        return;
    }
    if (!kept)
        sl_parcel_tell(s, p, SL_HELD_LACKS);
    sl_parcel_over(s, s->spillers, p);
}

/* The lane goes on with it all the same; it will find that it is in the spool. */
static void spill_in_hand(struct sl_sending *s, struct parcel *p)
{
    p->state = PARCEL_SPILLING;
    sl_gate_unlock(s->in.gate);
    bool kept = sl_parcel_spool(s, s->spillers, p);
    sl_gate_lock(s->in.gate);
    if (!kept) {
        p->state = PARCEL_DUE;
        no_room(s, p->lane);
    }
    sl_gate_wake(s->in.gate);
}

static void spill_lane(struct sl_sending *s, struct lane *l)
{
    if (l->now.state == SL_LANE_KEEPS_UP)
        l->now.state = SL_LANE_BEHIND;
    for (struct parcel *p; (p = sl_parcel_next(&l->queue)) != NULL;)
        sl_parcel_queue(&s->to_spool, p);
    if (l->at != NULL && l->at->state == PARCEL_DUE)
        spill_in_hand(s, l->at);
}

/* ---- who takes nothing ---- */

/* A folder moves no bytes that could be counted: its disk may just be slow. */
static bool takes_nothing(const struct lane *l, uint64_t woke, uint64_t now)
{
    uint64_t since = __atomic_load_n(&l->busy_ns, __ATOMIC_RELAXED);
    uint64_t moved = __atomic_load_n(&l->moved_ns, __ATOMIC_RELAXED);

    if (since == 0 || l->now.state == SL_LANE_AWAY || !sl_keeper_is_dialled(l->info->url))
        return false;
    since = moved > since ? moved : since;
    since = woke > since ? woke : since;
    return now > since && now - since >= STUCK_MS * UINT64_C(1000000);
}

/* True: something was done. */
static bool see_stuck(struct sl_sending *s, uint64_t now)
{
    uint64_t woke = sl_net_woke_ns(s->in.os, &s->in.vault->net);
    bool done = false;

    for (size_t i = 0; i < s->in.lane_count; i++) {
        struct lane *l = &s->lanes[i];
        struct sl_err why = { 0 };
        if (!l->stuck && (!takes_nothing(l, woke, now) || sl_line_is_silent(s)))
            continue;
        if (!l->stuck) {
            (void)sl_fail(&why, SL_E_RETRY,
                          _("no data has reached the keeper for %u s; the network may be dropping "
                            "large requests; unsent data waits on this computer"),
                          STUCK_MS / 1000);
            sl_lane_trouble(l, &why);
            l->stuck = done = true;
            l->stuck_ns = now;
        }
        if (lag(l) > 0 && !s->no_room) {
            spill_lane(s, l);
            done = true;
        }
    }
    return done;
}

/* ---- who holds the others up ---- */

/* Somebody waits for lanes, and not all of them are at work. */
static bool are_held_up(struct sl_sending *s, unsigned *most)
{
    bool idle = false;

    *most = 0;
    for (size_t i = 0; i < s->in.lane_count; i++) {
        unsigned parcels = lag(&s->lanes[i]);
        idle |= parcels == 0;
        *most = parcels > *most ? parcels : *most;
    }
    return idle && *most > 0 &&
           (sl_sending_lacks_room(s) || (s->wanted & ~(unsigned)SL_WANTED_ROOM) != 0) &&
           !s->no_room && s->to_spool.head == NULL;
}

/* Look once; true: something was done. */
static bool look(struct sl_sending *s, uint64_t passed_ns)
{
    uint64_t now = s->in.os->monotonic_ns(s->in.os->self), most_ns = END_MS * UINT64_C(1000000);
    unsigned most = 0;

    if (!are_held_up(s, &most)) {
        s->held_up_ns = 0;
        return false;
    }
    if ((s->wanted & (SL_WANTED_ROOM | SL_WANTED_SLIPS)) != 0)
        most_ns = PATIENCE_MS * UINT64_C(1000000);
    s->held_up_ns += passed_ns;
    s->held_up_all_ns += (s->wanted & SL_WANTED_ROOM) != 0 ? passed_ns : 0;
    if (s->held_up_ns < most_ns &&
        s->held_up_all_ns < PATIENCE_MS * UINT64_C(1000000) + (now - s->start_ns) / PATIENCE)
        return false;
    for (size_t i = 0; i < s->in.lane_count; i++)
        if (lag(&s->lanes[i]) == most)
            spill_lane(s, &s->lanes[i]);
    s->held_up_ns = 0;
    return true;
}

void sl_sending_spill(struct sl_sending *s)
{
    uint64_t last = 0, waited_from = 0; /* the latter is 0 unless a timed wait just ended */

    while (!s->quit) {
        struct parcel *p = sl_parcel_next(&s->to_spool);
        if (p != NULL) {
            spill(s, p);
            waited_from = 0;
            continue;
        }
        uint64_t now = s->in.os->monotonic_ns(s->in.os->self), passed = last > 0 ? now - last : 0;
        uint64_t most = UINT64_C(4000000) * TICK_MS; /* a look that came late was no waiting */
        last = now;
        if (waited_from != 0)
            sl_net_note_gap(&s->in.vault->net, waited_from, now);
        waited_from = 0;
        if (now - s->looked_ns >= WATCH_MS * UINT64_C(1000000)) {
            sl_turns_look(s, now - s->looked_ns);
            s->looked_ns = now;
        }
        if (see_stuck(s, now))
            continue;
        if (look(s, passed < most ? passed : most))
            continue;
        bool ticks = s->wanted != 0;
        bool works = false;
        for (size_t i = 0; i < s->in.lane_count; i++)
            works |= sl_lane_has_work(&s->lanes[i]);
        waited_from = ticks || works ? now : 0;
        sl_gate_wait(s->in.gate, ticks ? TICK_MS : works ? WATCH_MS : 0);
        if (!ticks) /* nobody waited until then */
            last = 0;
    }
}
