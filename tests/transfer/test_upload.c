/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lanes from within: what counts as waiting for a keeper, and what it is known to lack.
 */
#include <stdatomic.h>

#include "home/fixture.h"
#include "transfer/upload_queue.h"

#define SECOND  UINT64_C(1000000000)
#define LOOK_NS (UINT64_C(4000000) * TICK_MS) /* the most that one look counts for */

static uint8_t bytes[SL_SHARD_BYTES];
static uint64_t clock_ns;
static atomic_uint looks;

struct scene { /* two lanes; the second has a shard in hand */
    struct sl_os os;
    struct sl_uploader s;
    struct submission load;
    unsigned told;
};

static uint64_t read_clock(void *self)
{
    (void)self;
    atomic_fetch_add(&looks, 1);
    return clock_ns;
}

static void note_told(void *who, const struct sl_upload_request *l, size_t queue,
                      const struct sl_object *name, enum sl_copy_state held)
{
    struct scene *c = who;

    (void)l;
    (void)queue;
    (void)name;
    (void)held;
    c->told++;
}

static void scene_new(struct scene *c)
{
    struct upload_item *p = &c->load.items[1];

    *c = (struct scene){ .os = *sl_os_real(), .load.request.kind = SL_OBJECT_SHARD };
    c->os.monotonic_ns = read_clock;
    clock_ns = 1;
    c->s = (struct sl_uploader){ .args = { .os = &c->os,
                                           .home = home,
                                           .vault = vault,
                                           .queue_count = 2,
                                           .max_packs = 1,
                                           .ctx = c,
                                           .on_result = note_told },
                                 .packs = 1 };
    CHECK_EQ(sl_mutex_new(&c->s.args.mutex, NULL), SL_OK);
    CHECK_EQ(sl_spool_open(home, vault, &c->s.spill_spool, NULL), SL_OK);
    for (unsigned i = 0; i < 2; i++) {
        c->s.queues[i].info = &vault->keepers[i];
        c->s.queues[i].index = i;
    }
    *p = (struct upload_item){ .queue = &c->s.queues[1],
                               .submission = &c->load,
                               .name.kind = SL_OBJECT_SHARD,
                               .pieces = { { bytes, sizeof bytes } },
                               .piece_count = 1 };
    sl_random_bytes(p->name.name, SL_NAME_BYTES);
}

static void scene_end(struct scene *c)
{
    sl_spool_free(c->s.spill_spool);
    sl_mutex_free(c->s.args.mutex);
}

static void spill(void *job, size_t number)
{
    struct sl_uploader *s = job;

    (void)number;
    sl_mutex_lock(s->args.mutex);
    sl_uploader_run_spill_thread(s);
    sl_mutex_unlock(s->args.mutex);
}

static void leave(void *job)
{
    struct sl_uploader *s = job;

    sl_mutex_lock(s->args.mutex);
    s->quit = true;
    sl_mutex_wake_all(s->args.mutex);
    sl_mutex_unlock(s->args.mutex);
}

/* With the gate held: until the spiller has looked, and waits again. */
static void let_look(struct sl_uploader *s, unsigned wanted)
{
    unsigned before = atomic_load(&looks);

    s->waiting_for = wanted;
    sl_mutex_wake_all(s->args.mutex);
    while (atomic_load(&looks) == before)
        sl_mutex_wait(s->args.mutex, 1);
}

/* A reader that waits for a moment, time and again, is held up by nobody. */
static void spiller__counts_only_while_somebody_waits(void)
{
    static struct scene c;
    struct sl_threads *threads = NULL;

    scene_new(&c);
    c.s.queues[1].current = &c.load.items[1];
    CHECK_EQ(sl_threads_start(1, spill, leave, &c.s, &threads, NULL), SL_OK);
    sl_mutex_lock(c.s.args.mutex);
    let_look(&c.s, 0);
    for (unsigned i = 0; i < 20; i++) {
        clock_ns += LOOK_NS;
        let_look(&c.s, SL_WAIT_FOR_MEMORY);
        let_look(&c.s, 0);
    }
    CHECK_EQ(c.told, 0);
    CHECK_EQ(c.s.queues[1].status.state, SL_UPLOAD_DIRECT);
    for (unsigned i = 0; i < 20 && c.told == 0; i++) { /* and now somebody does */
        clock_ns += LOOK_NS;
        let_look(&c.s, SL_WAIT_FOR_MEMORY);
    }
    CHECK_EQ(c.told, 1);
    CHECK_EQ(c.s.queues[1].status.state, SL_UPLOAD_BEHIND);
    sl_mutex_unlock(c.s.args.mutex);
    leave(&c.s);
    sl_threads_join(threads);
    scene_end(&c);
}

/* What its keeper took in an earlier run, and proves by now, was not due any more. */
static void queue__owes_no_less_for_a_late_proof(void)
{
    static struct scene c;

    scene_new(&c);
    struct upload_queue *l = &c.s.queues[1];
    struct upload_item p = c.load.items[1];
    p.submission = NULL;
    p.state = ITEM_SPOOLED;
    p.result = SL_COPY_VERIFIED;
    l->spool = c.s.spill_spool;
    l->status.pending_bytes = 2 * sizeof bytes;
    sl_id_generate(&p.group);
    CHECK_EQ(sl_spool_put_unverified(l->spool, &p.group, &l->info->id, &p.name, p.pieces, 1, NULL),
             SL_OK);
    CHECK(sl_spool_has(l->spool, &l->info->id, true, &p.name));
    sl_upload_item_record_delivery(&c.s, &p);
    CHECK(!sl_spool_has(l->spool, &l->info->id, true, &p.name));
    CHECK_EQ(l->status.pending_bytes, 2 * sizeof bytes);
    sl_upload_queue_count_sent_clear_stall(&c.s, l, SL_OBJECT_SHARD);
    CHECK_EQ(l->status.pending_bytes, sizeof bytes);
    scene_end(&c);
}

static char heard[512];

static void hear(void *who, enum sl_level level, const char *text, const struct sl_meaning *)
{
    (void)who;
    (void)level;
    (void)snprintf(heard, sizeof heard, "%s", text);
}

/* A line that lets small requests pass and swallows a shard: its keeper answers, and takes nothing.
 * Ten seconds are ten seconds of the clock, and none of the test's. */
static void queue__that_takes_nothing_is_named_and_not_waited_for(void)
{
    static const struct sl_reporter voice = { .report = hear };
    static const uint64_t second = UINT64_C(1000000000);
    static struct scene c;
    struct sl_keeper_info before = vault->keepers[1];
    struct sl_threads *threads = NULL;

    scene_new(&c);
    struct upload_queue *l = &c.s.queues[1];
    (void)snprintf(vault->keepers[1].url, sizeof before.url, "davs://far.example/film");
    c.s.args.reporter = &voice;
    c.s.spool = c.s.spill_spool;
    l->current = &c.load.items[1];
    l->busy_since_ns = clock_ns;
    CHECK_EQ(sl_threads_start(1, spill, leave, &c.s, &threads, NULL), SL_OK);
    sl_mutex_lock(c.s.args.mutex);
    clock_ns += 9 * second;
    __atomic_store_n(&l->last_transfer_ns, clock_ns, __ATOMIC_RELAXED); /* something gets through */
    clock_ns += 9 * second;
    let_look(&c.s, 0);
    let_look(&c.s, 0);
    CHECK(!l->stalled && c.told == 0);
    clock_ns += 2 * second;
    for (unsigned i = 0; i < 20 && c.told == 0; i++)
        let_look(&c.s, 0);
    CHECK(l->stalled);
    CHECK_EQ(c.told, 1); /* in the spool */
    sl_mutex_unlock(c.s.args.mutex);
    leave(&c.s);
    sl_threads_join(threads);
    c.s.quit = false;
    CHECK_EQ(sl_uploader_wait_for_uploads(&c.s, NULL), SL_OK); /* although it has that in hand */
    CHECK(strstr(heard, "no data has reached the keeper for 10 s") != NULL);
    sl_upload_queue_count_sent_clear_stall(&c.s, l, SL_OBJECT_SHARD);
    CHECK(!l->stalled);
    vault->keepers[1] = before;
    scene_end(&c);
}

/* The second lane has had a shard on its way to a server since the clock's first tick. */
static struct upload_queue *remote_keeper_queue(struct scene *c)
{
    static struct sl_keeper_info remote;
    struct upload_queue *l = &c->s.queues[1];

    remote = vault->keepers[1];
    (void)snprintf(remote.url, sizeof remote.url, "davs://far.example/film");
    l->info = &remote;
    l->current = &c->load.items[1];
    l->busy_since_ns = clock_ns;
    return l;
}

static void queue__is_not_stalled_by_time_asleep(void)
{
    static struct scene c;
    struct sl_net_sleep_record record;
    struct sl_threads *threads = NULL;

    scene_new(&c);
    struct upload_queue *l = remote_keeper_queue(&c);
    sl_net_init_sleep_record(&c.os, &record);
    vault->net.sleep_record = &record;
    CHECK_EQ(sl_threads_start(1, spill, leave, &c.s, &threads, NULL), SL_OK);
    sl_mutex_lock(c.s.args.mutex);
    let_look(&c.s, 0);
    for (unsigned sleeps = 0; sleeps < 2; sleeps++) {
        clock_ns += 3600 * SECOND;
        let_look(&c.s, 0);
        for (unsigned i = 0; i < 4; i++) {
            clock_ns += 2 * SECOND;
            let_look(&c.s, 0);
        }
        CHECK(!l->stalled);
    }
    clock_ns += 2 * SECOND;
    while (c.told == 0)
        let_look(&c.s, 0);
    CHECK(l->stalled);
    sl_mutex_unlock(c.s.args.mutex);
    leave(&c.s);
    sl_threads_join(threads);
    vault->net.sleep_record = NULL;
    scene_end(&c);
}

static bool is_needed(void *who)
{
    return *(bool *)who;
}

static void pass_a_while(void *who, enum sl_level level, const char *text,
                         const struct sl_meaning *)
{
    struct upload_queue *l = who;

    (void)level;
    (void)text;
    clock_ns += 20 * SECOND;
    l->status.error_reported = false; /* so that the next wait comes here again */
}

static void queue__that_is_stalled_is_awaited_only_if_needed_and_not_for_ever(void)
{
    static struct scene c;
    bool needed = false;

    scene_new(&c);
    struct upload_queue *l = remote_keeper_queue(&c);
    const struct sl_reporter voice = { .ctx = l, .report = pass_a_while };
    c.s.args.reporter = &voice;
    c.s.args.needs_more_keepers = is_needed;
    c.s.args.ctx = &needed;
    c.s.spool = c.s.spill_spool;
    l->stalled = true;
    l->stalled_ns = clock_ns;
    (void)sl_fail(&l->status.first_error, SL_E_RETRY, "stalled");
    CHECK_EQ(sl_uploader_wait_for_uploads(&c.s, NULL), SL_OK);
    CHECK_EQ(clock_ns / SECOND, 20); /* only the last report */
    needed = true;
    l->stalled_ns = clock_ns = 1;
    CHECK_EQ(sl_uploader_wait_for_uploads(&c.s, NULL), SL_OK);
    CHECK_EQ(clock_ns / SECOND, 80);
    scene_end(&c);
}

/* It may have come back during the hours that the other lanes took. */
static void queue__that_is_away_is_probed_once_more(void)
{
    static struct scene c;

    scene_new(&c);
    struct upload_queue *l = remote_keeper_queue(&c);
    c.s.args.needs_more_keepers = is_needed;
    l->status.state = SL_UPLOAD_UNREACHABLE;
    l->unreachable_ns = clock_ns;
    c.s.retry_ns = clock_ns += 3600 * SECOND;
    CHECK_EQ(sl_upload_queues_to_retry(&c.s), 2);
    l->unreachable_ns = clock_ns;
    CHECK_EQ(sl_upload_queues_to_retry(&c.s), 0);
    scene_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(spiller__counts_only_while_somebody_waits),
        CASE(queue__owes_no_less_for_a_late_proof),
        CASE(queue__that_takes_nothing_is_named_and_not_waited_for),
        CASE(queue__is_not_stalled_by_time_asleep),
        CASE(queue__that_is_stalled_is_awaited_only_if_needed_and_not_for_ever),
        CASE(queue__that_is_away_is_probed_once_more),
    };

    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
