/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lanes from within: what counts as waiting for a keeper, and what it is known to lack.
 */
#include <stdatomic.h>

#include "home/fixture.h"
#include "transfer/upload_queue.h"

#define SECOND  UINT64_C(1000000000)
#define LOOK_NS (UINT64_C(4000000) * TICK_MS) /* the most that one look counts for */

static uint8_t bytes[SL_FULL_BYTES];
static uint64_t clock_ns;
static atomic_uint looks;

struct scene { /* two lanes; the second has a shard in hand */
    struct sl_os os;
    struct sl_sending s;
    struct load load;
    unsigned told;
};

static uint64_t read_clock(void *self)
{
    (void)self;
    atomic_fetch_add(&looks, 1);
    return clock_ns;
}

static void note_told(void *who, const struct sl_load *l, size_t lane, const struct sl_object *name,
                      enum sl_held held)
{
    struct scene *c = who;

    (void)l;
    (void)lane;
    (void)name;
    (void)held;
    c->told++;
}

static void scene_new(struct scene *c)
{
    struct parcel *p = &c->load.parcels[1];

    *c = (struct scene){ .os = *sl_os_real(), .load.in.kind = SL_OBJECT_FULL };
    c->os.monotonic_ns = read_clock;
    clock_ns = 1;
    c->s = (struct sl_sending){ .in = { .os = &c->os,
                                        .home = home,
                                        .vault = vault,
                                        .lane_count = 2,
                                        .packs = 1,
                                        .who = c,
                                        .told = note_told },
                                .packs = 1 };
    CHECK_EQ(sl_gate_new(&c->s.in.gate, NULL), SL_OK);
    CHECK_EQ(sl_spool_open(home, vault, &c->s.spillers, NULL), SL_OK);
    for (unsigned i = 0; i < 2; i++) {
        c->s.lanes[i].info = &vault->keepers[i];
        c->s.lanes[i].number = i;
    }
    *p = (struct parcel){ .lane = &c->s.lanes[1],
                          .load = &c->load,
                          .name.kind = SL_OBJECT_FULL,
                          .pieces = { { bytes, sizeof bytes } },
                          .count = 1 };
    sl_random(p->name.name, SL_NAME_BYTES);
}

static void scene_end(struct scene *c)
{
    sl_spool_free(c->s.spillers);
    sl_gate_free(c->s.in.gate);
}

static void spill(void *job, size_t number)
{
    struct sl_sending *s = job;

    (void)number;
    sl_gate_lock(s->in.gate);
    sl_sending_spill(s);
    sl_gate_unlock(s->in.gate);
}

static void leave(void *job)
{
    struct sl_sending *s = job;

    sl_gate_lock(s->in.gate);
    s->quit = true;
    sl_gate_wake(s->in.gate);
    sl_gate_unlock(s->in.gate);
}

/* With the gate held: until the spiller has looked, and waits again. */
static void let_look(struct sl_sending *s, unsigned wanted)
{
    unsigned before = atomic_load(&looks);

    s->wanted = wanted;
    sl_gate_wake(s->in.gate);
    while (atomic_load(&looks) == before)
        sl_gate_wait(s->in.gate, 1);
}

/* A reader that waits for a moment, time and again, is held up by nobody. */
static void spiller__counts_only_while_somebody_waits(void)
{
    static struct scene c;
    struct sl_crew *crew = NULL;

    scene_new(&c);
    c.s.lanes[1].at = &c.load.parcels[1];
    CHECK_EQ(sl_crew_start(1, spill, leave, &c.s, &crew, NULL), SL_OK);
    sl_gate_lock(c.s.in.gate);
    let_look(&c.s, 0);
    for (unsigned i = 0; i < 20; i++) {
        clock_ns += LOOK_NS;
        let_look(&c.s, SL_WANTED_ROOM);
        let_look(&c.s, 0);
    }
    CHECK_EQ(c.told, 0);
    CHECK_EQ(c.s.lanes[1].now.state, SL_LANE_KEEPS_UP);
    for (unsigned i = 0; i < 20 && c.told == 0; i++) { /* and now somebody does */
        clock_ns += LOOK_NS;
        let_look(&c.s, SL_WANTED_ROOM);
    }
    CHECK_EQ(c.told, 1);
    CHECK_EQ(c.s.lanes[1].now.state, SL_LANE_BEHIND);
    sl_gate_unlock(c.s.in.gate);
    leave(&c.s);
    sl_crew_join(crew);
    scene_end(&c);
}

/* What its keeper took in an earlier run, and proves by now, was not due any more. */
static void lane__owes_no_less_for_a_late_proof(void)
{
    static struct scene c;

    scene_new(&c);
    struct lane *l = &c.s.lanes[1];
    struct parcel p = c.load.parcels[1];
    p.load = NULL;
    p.state = PARCEL_SPOOLED;
    p.held = SL_HELD_PROVED;
    l->spool = c.s.spillers;
    l->now.due_bytes = 2 * sizeof bytes;
    sl_id_draw(&p.group);
    CHECK_EQ(sl_spool_put_answered(l->spool, &p.group, &l->info->id, &p.name, p.pieces, 1, NULL),
             SL_OK);
    CHECK(sl_spool_has(l->spool, &l->info->id, true, &p.name));
    sl_parcel_settle(&c.s, &p);
    CHECK(!sl_spool_has(l->spool, &l->info->id, true, &p.name));
    CHECK_EQ(l->now.due_bytes, 2 * sizeof bytes);
    sl_lane_took(&c.s, l, SL_OBJECT_FULL);
    CHECK_EQ(l->now.due_bytes, sizeof bytes);
    scene_end(&c);
}

static char heard[512];

static void hear(void *who, enum sl_level level, const char *text)
{
    (void)who;
    (void)level;
    (void)snprintf(heard, sizeof heard, "%s", text);
}

/* A line that lets small requests pass and swallows a shard: its keeper answers, and takes nothing.
 * Ten seconds are ten seconds of the clock, and none of the test's. */
static void lane__that_takes_nothing_is_named_and_not_waited_for(void)
{
    static const struct sl_reporter voice = { .say = hear };
    static const uint64_t second = UINT64_C(1000000000);
    static struct scene c;
    struct sl_keeper_info before = vault->keepers[1];
    struct sl_crew *crew = NULL;

    scene_new(&c);
    struct lane *l = &c.s.lanes[1];
    (void)snprintf(vault->keepers[1].url, sizeof before.url, "davs://far.example/film");
    c.s.in.voice = &voice;
    c.s.spool = c.s.spillers;
    l->at = &c.load.parcels[1];
    l->busy_ns = clock_ns;
    CHECK_EQ(sl_crew_start(1, spill, leave, &c.s, &crew, NULL), SL_OK);
    sl_gate_lock(c.s.in.gate);
    clock_ns += 9 * second;
    __atomic_store_n(&l->moved_ns, clock_ns, __ATOMIC_RELAXED); /* something gets through */
    clock_ns += 9 * second;
    let_look(&c.s, 0);
    let_look(&c.s, 0);
    CHECK(!l->stuck && c.told == 0);
    clock_ns += 2 * second;
    for (unsigned i = 0; i < 20 && c.told == 0; i++)
        let_look(&c.s, 0);
    CHECK(l->stuck);
    CHECK_EQ(c.told, 1); /* in the spool */
    sl_gate_unlock(c.s.in.gate);
    leave(&c.s);
    sl_crew_join(crew);
    c.s.quit = false;
    CHECK_EQ(sl_sending_finish(&c.s, NULL), SL_OK); /* although it has that in hand */
    CHECK(strstr(heard, "no data has reached the keeper for 10 s") != NULL);
    sl_lane_took(&c.s, l, SL_OBJECT_FULL);
    CHECK(!l->stuck);
    vault->keepers[1] = before;
    scene_end(&c);
}

/* The second lane has had a shard on its way to a server since the clock's first tick. */
static struct lane *remote_lane(struct scene *c)
{
    static struct sl_keeper_info remote;
    struct lane *l = &c->s.lanes[1];

    remote = vault->keepers[1];
    (void)snprintf(remote.url, sizeof remote.url, "davs://far.example/film");
    l->info = &remote;
    l->at = &c->load.parcels[1];
    l->busy_ns = clock_ns;
    return l;
}

static void lane__is_not_stalled_by_time_asleep(void)
{
    static struct scene c;
    struct sl_net_sleep record;
    struct sl_crew *crew = NULL;

    scene_new(&c);
    struct lane *l = remote_lane(&c);
    sl_net_sleep_begin(&c.os, &record);
    vault->net.sleep = &record;
    CHECK_EQ(sl_crew_start(1, spill, leave, &c.s, &crew, NULL), SL_OK);
    sl_gate_lock(c.s.in.gate);
    let_look(&c.s, 0);
    for (unsigned sleeps = 0; sleeps < 2; sleeps++) {
        clock_ns += 3600 * SECOND;
        let_look(&c.s, 0);
        for (unsigned i = 0; i < 4; i++) {
            clock_ns += 2 * SECOND;
            let_look(&c.s, 0);
        }
        CHECK(!l->stuck);
    }
    clock_ns += 2 * SECOND;
    while (c.told == 0)
        let_look(&c.s, 0);
    CHECK(l->stuck);
    sl_gate_unlock(c.s.in.gate);
    leave(&c.s);
    sl_crew_join(crew);
    vault->net.sleep = NULL;
    scene_end(&c);
}

static bool is_needed(void *who)
{
    return *(bool *)who;
}

static void pass_a_while(void *who, enum sl_level level, const char *text)
{
    struct lane *l = who;

    (void)level;
    (void)text;
    clock_ns += 20 * SECOND;
    l->now.said = false; /* so that the next wait comes here again */
}

static void lane__that_is_stalled_is_awaited_only_if_needed_and_not_for_ever(void)
{
    static struct scene c;
    bool needed = false;

    scene_new(&c);
    struct lane *l = remote_lane(&c);
    const struct sl_reporter voice = { .who = l, .say = pass_a_while };
    c.s.in.voice = &voice;
    c.s.in.needs_more = is_needed;
    c.s.in.who = &needed;
    c.s.spool = c.s.spillers;
    l->stuck = true;
    l->stuck_ns = clock_ns;
    (void)snprintf(l->now.trouble, sizeof l->now.trouble, "stalled");
    CHECK_EQ(sl_sending_finish(&c.s, NULL), SL_OK);
    CHECK_EQ(clock_ns / SECOND, 20); /* only the last report */
    needed = true;
    l->stuck_ns = clock_ns = 1;
    CHECK_EQ(sl_sending_finish(&c.s, NULL), SL_OK);
    CHECK_EQ(clock_ns / SECOND, 80);
    scene_end(&c);
}

/* It may have come back during the hours that the other lanes took. */
static void lane__that_is_away_is_probed_once_more(void)
{
    static struct scene c;

    scene_new(&c);
    struct lane *l = remote_lane(&c);
    c.s.in.needs_more = is_needed;
    l->now.state = SL_LANE_AWAY;
    l->away_ns = clock_ns;
    c.s.retry_ns = clock_ns += 3600 * SECOND;
    CHECK_EQ(sl_lanes_to_retry(&c.s), 2);
    l->away_ns = clock_ns;
    CHECK_EQ(sl_lanes_to_retry(&c.s), 0);
    scene_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(spiller__counts_only_while_somebody_waits),
        CASE(lane__owes_no_less_for_a_late_proof),
        CASE(lane__that_takes_nothing_is_named_and_not_waited_for),
        CASE(lane__is_not_stalled_by_time_asleep),
        CASE(lane__that_is_stalled_is_awaited_only_if_needed_and_not_for_ever),
        CASE(lane__that_is_away_is_probed_once_more),
    };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
