/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers in parallel: one that is slow, stuck or away delays nobody else; what it should hold
 * waits in the spool, and reaches it later, in the same run or with send. With threads, as in the
 * field.
 */
#include <unistd.h>

#include "api/reasons.h"
#include "base/limits.h"
#include "fake/world.h"
#include "sample.h"

struct slow { /* a disk beneath one keeper */
    struct world_os os;
    const char *path;             /* writes beneath it take their time */
    unsigned ms;                  /* each large one */
    atomic_bool hold;             /* none comes back */
    atomic_uint writes;           /* large ones so far */
    unsigned most;                /* hold from this one on; 0: never */
    bool reads;                   /* what is said of writes holds for reads */
    atomic_uint at_once, at_most; /* large reads under way: now, and at most so far */
};

static size_t bytes_of(const struct iovec *at, int count)
{
    size_t bytes = 0;

    for (int i = 0; i < count; i++)
        bytes += at[i].iov_len;
    return bytes;
}

static ssize_t slow_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    struct slow *s = self;

    if (!s->reads && bytes_of(from, count) > SL_STORED_ENTRY_BYTES + 64 &&
        strstr(world_os_path(fd), s->path) != NULL) {
        unsigned number = atomic_fetch_add(&s->writes, 1) + 1;
        while (atomic_load(&s->hold) && number > s->most)
            (void)usleep(5000);
        (void)usleep(s->ms * 1000);
    }
    return world_os_pwritev(self, fd, from, count, at);
}

static ssize_t slow_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    struct slow *s = self;
    bool large = s->reads && bytes_of(to, count) > SL_STORED_ENTRY_BYTES + 64;

    if (!large)
        return world_os_preadv(self, fd, to, count, at);
    unsigned now = atomic_fetch_add(&s->at_once, 1) + 1;
    if (now > atomic_load(&s->at_most))
        atomic_store(&s->at_most, now);
    if (strstr(world_os_path(fd), s->path) != NULL) {
        while (atomic_load(&s->hold))
            (void)usleep(5000);
        (void)usleep(s->ms * 1000);
    }
    ssize_t got = world_os_preadv(self, fd, to, count, at);
    atomic_fetch_sub(&s->at_once, 1);
    return got;
}

static const struct sl_os *slow_start(struct slow *s, const char *path, unsigned ms)
{
    *s = (struct slow){ .path = path, .ms = ms };
    (void)world_os_start(&s->os);
    s->os.fault.os.pwritev = slow_pwritev;
    s->os.fault.os.preadv = slow_preadv;
    return &s->os.fault.os;
}

/* The short form has a quarter of the packs, rounded up. */
static void card_of(struct world *w, unsigned packs)
{
    packs = sample_size(packs, (packs + 3) / 4);
    world_file(w, "card/CLIP/a.bin", 1, (size_t)packs * 2 * SL_SLICE_BYTES - 3000);
    world_file(w, "card/b", 2, 3);
}

static void same_again(struct world *w)
{
    struct sl_restored r;

    folder_remove(world_path(w, "back"));
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", &r), SL_OK);
    CHECK(world_same(w, "card", "back"));
    for (unsigned i = 0; i < r.keeper_count; i++) {
        CHECK_EQ(r.keepers[i].missing_shards, 0);
        CHECK_EQ(r.keepers[i].missing_entries, 0);
    }
}

/* ---- fast ones ---- */

static atomic_bool spool_seen;

static void look_for_spool(struct world_os *w, int dir, const char *path, int flags)
{
    (void)w;
    (void)path;
    if ((flags & O_CREAT) != 0 && strstr(world_os_path(dir), "/spool") != NULL)
        atomic_store(&spool_seen, true);
}

static void offload__of_fast_keepers_leaves_the_spool_alone(void)
{
    static struct slow s;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 5, 2);
    w.threads = true;
    card_of(&w, 12);
    const struct sl_os *os = slow_start(&s, "keepers/none", 0);
    s.os.opening = look_for_spool;
    atomic_store(&spool_seen, false);
    CHECK_EQ(world_offload(&w, os, "A001", &v), SL_OK);
    CHECK(!atomic_load(&spool_seen));
    CHECK_EQ(v.verified, 5);
    CHECK_EQ(v.may_be_lost, 3);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    same_again(&w);
    world_end(&w);
}

/* ---- a slow one ---- */

struct watch { /* stops a run once the card is read, and until then holds one keeper */
    struct sl *sl;
    struct world *w;
    struct slow *slow;
    unsigned shards;   /* that the others hold by then */
    bool seen, shoots; /* shoots: a clip more, in place of stopping */
};

/* On a busy machine a quick keeper may still be at its last shard when the card is read. */
static bool one_is_behind(const struct sl_progress *p)
{
    unsigned behind = 0;

    for (unsigned i = 0; i < p->keeper_count; i++)
        behind += p->keepers[i].waiting_bytes > 0 ? 1 : 0;
    return behind == 1;
}

static void stop_when_pushing(void *who, const struct sl_progress *p)
{
    struct watch *watch = who;

    if (strcmp(p->task, "send") != 0 || watch->seen || !one_is_behind(p))
        return;
    watch->seen = true;
    watch->shards = (unsigned)world_count(watch->w, "keepers/2", "f");
    if (watch->shoots)
        world_file(watch->w, "card/CLIP/one-more", 7, 5000);
    else
        sl_stop(watch->sl);
    atomic_store(&watch->slow->hold, false);
}

static void watch_hear(void *who, enum sl_level level, const char *text)
{
    struct watch *watch = who;

    world_hear(watch->w, level, text);
}

static sl_rc offload_until_pushing(struct world *w, struct slow *s, struct watch *watch,
                                   struct sl_verdict *v)
{
    struct sl_offload job = world_offload_job(w);
    struct sl_callbacks talk = { .ctx = watch,
                                 .message = watch_hear,
                                 .progress = stop_when_pushing };

    *watch = (struct watch){ .w = w, .slow = s, .shoots = watch->shoots };
    atomic_store(&s->hold, true); /* however fast this machine is */
    w->heard[0] = '\0';
    w->err = (struct sl_err){ 0 };
    CHECK_EQ(sl_library_start_with_os(&s->os.fault.os, &talk, &watch->sl, &w->err), SL_OK);
    w->rc = world_offload_card(watch->sl, &job, world_card(w, "A001"), v, &w->err);
    sl_end(watch->sl);
    for (unsigned i = 0; i < v->remark_count; i++)
        world_hear(w, SL_LEVEL_INFO, v->remarks[i]);
    return w->rc;
}

/* The run ends, safe by the others, while the slow one is far behind; send brings it up. */
static void offload__is_not_held_back_by_a_slow_keeper(void)
{
    static struct slow s;
    struct sl_verdict v = { 0 };
    struct sl_sent sent;
    struct watch watch = { 0 };
    struct world w;

    world_new(&w, 5, 2);
    w.threads = true;
    card_of(&w, 24);
    (void)slow_start(&s, "keepers/3", 1500);
    CHECK_EQ(offload_until_pushing(&w, &s, &watch, &v), SL_OK);
    CHECK(watch.seen);
    CHECK_EQ(watch.shards, v.packs); /* everybody else had everything by then */
    CHECK(atomic_load(&s.writes) < sample_size(24, 6));
    CHECK(v.safe);
    CHECK_EQ(v.verified, 4);
    CHECK_EQ(v.may_be_lost, 2);
    CHECK(world_said(&w, "at keeper 'k3' are verified"));
    CHECK(world_said(&w, "to send it, run 'safelight send'"));
    CHECK(world_count(&w, "on-set", "spool") > 0);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
    CHECK_EQ(sent.waiting, 0);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    same_again(&w);
    world_end(&w);
}

/* Where that one was needed, the verdict is spoken as it stands, and the run counts as stopped. */
static void offload__stopped_while_it_pushes_speaks_its_verdict(void)
{
    static struct slow s;
    struct sl_verdict v = { 0 };
    struct watch watch = { 0 };
    struct world w;

    world_new(&w, 3, 2);
    w.threads = true;
    card_of(&w, 12);
    (void)slow_start(&s, "keepers/3", 1500);
    CHECK_EQ(offload_until_pushing(&w, &s, &watch, &v), SL_E_CANCELLED);
    CHECK(watch.seen && !v.safe);
    CHECK_EQ(v.verified, 2);
    CHECK(world_said(&w, "verified at 2 of 3 keepers, not yet safe"));
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK_EQ(v.verified, 3);
    same_again(&w);
    world_end(&w);
}

/* Feeding a slow keeper may take hours: somebody may take the card out meanwhile and shoot on. */
static void offload__looks_at_the_card_again_after_pushing(void)
{
    static struct slow s;
    struct sl_verdict v = { 0 };
    struct watch watch = { .shoots = true };
    struct world w;

    world_new(&w, 3, 1);
    w.threads = true;
    card_of(&w, 12);
    (void)slow_start(&s, "keepers/3", 0);
    CHECK_EQ(offload_until_pushing(&w, &s, &watch, &v), SL_E_BROKEN);
    CHECK(watch.seen && !v.safe);
    CHECK(strstr(w.err.text, "changed during the offload") != NULL);
    world_end(&w);
}

/* Left alone, the same run waits for a keeper that moves, and the spool is empty at its end. */
static void offload__brings_a_slow_keeper_up_at_the_end(void)
{
    static struct slow s;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 4, 2);
    w.threads = true;
    card_of(&w, 12);
    CHECK_EQ(world_offload(&w, slow_start(&s, "keepers/1", 400), "A001", &v), SL_OK);
    CHECK_EQ(v.verified, 4);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    CHECK_EQ(world_count(&w, "keepers/1", "f"), world_count(&w, "keepers/2", "f"));
    same_again(&w);
    world_end(&w);
}

/* ---- one that comes back, one that is gone ---- */

static void send__goes_on_after_every_interruption(void)
{
    static struct world_os disk;
    struct sl_sent sent;
    struct world w;
    unsigned rounds = 0;

    world_new(&w, 3, 1);
    w.threads = true;
    card_of(&w, 8);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    world_hide(&w, 3, false);
    for (uint64_t at = 5; rounds < 60; at += 17, rounds++) {
        const struct sl_os *os = world_os_trouble(&disk, FAULT_WRITES, FAULT_EVER, at, EIO);
        if (world_send(&w, os, &sent) == SL_OK)
            break;
    }
    CHECK(rounds > 1 && rounds < 60);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    same_again(&w);
    world_end(&w);
}

static void let_go_when_pushing(void *who, const struct sl_progress *p)
{
    if (strcmp(p->task, "send") == 0)
        atomic_store(&((struct slow *)who)->hold, false);
}

static void hear_nothing(void *who, enum sl_level level, const char *text)
{
    (void)who;
    (void)level;
    (void)text;
}

/* Stuck from its third shard on until all others have everything: the same run brings it up. */
static void offload__takes_a_keeper_back_that_was_stuck(void)
{
    static struct slow s;
    struct sl_callbacks talk = { .ctx = &s,
                                 .message = hear_nothing,
                                 .progress = let_go_when_pushing };
    struct sl_verdict v = { 0 };
    struct sl *sl = NULL;
    struct world w;

    world_new(&w, 4, 2);
    w.threads = true;
    card_of(&w, 14);
    const struct sl_os *os = slow_start(&s, "keepers/2", 0);
    struct sl_offload job = world_offload_job(&w);
    s.most = 2;
    atomic_store(&s.hold, true);
    CHECK_EQ(sl_library_start_with_os(os, &talk, &sl, &w.err), SL_OK);
    CHECK_EQ(world_offload_card(sl, &job, world_card(&w, "A001"), &v, &w.err), SL_OK);
    sl_end(sl);
    CHECK(!atomic_load(&s.hold));
    CHECK_EQ(v.verified, 4);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    same_again(&w);
    world_end(&w);
}

/* ---- one that was away when the offload began ---- */

static struct world *late_world;
static atomic_int opened;

static void come_late(struct world_os *w, int dir, const char *path, int flags)
{
    (void)w;
    (void)dir;
    (void)path;
    (void)flags;
    if (late_world != NULL && atomic_fetch_add(&opened, 1) == 60)
        world_hide(late_world, 2, false);
}

static atomic_bool one_disk;

static int disk_of_keeper(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    const char *keeper = strstr(world_os_path(fd), "/keepers/");

    (void)self;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "sd%c",
                   keeper == NULL           ? 'a'
                   : atomic_load(&one_disk) ? 'b'
                                            : 'b' + (keeper[9] - '1'));
    return 0;
}

/* Two folders of one disk are one loss, whenever the second came; on two disks they are two. */
static void offload__asks_a_late_keeper_for_its_disk(void)
{
    for (int same = 0; same < 2; same++) {
        static struct slow s;
        struct sl_verdict v = { 0 };
        struct world w;

        world_bare(&w, 2, 1);
        w.labels[0] = w.labels[1] = "";
        CHECK_EQ(world_found(&w, NULL), SL_OK);
        CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
        w.threads = true;
        card_of(&w, 14);
        world_hide(&w, 2, true);
        (void)slow_start(&s, "keepers/1", 20);
        s.os.opening = come_late;
        s.os.jump_ns = UINT64_C(11000000000); /* more than PROBE_MS of a lane */
        s.os.fault.os.disk_names = disk_of_keeper;
        atomic_store(&one_disk, same != 0);
        atomic_store(&opened, 0);
        late_world = &w;
        CHECK_EQ(world_offload(&w, &s.os.fault.os, "A001", &v), same ? SL_E_UNSAFE : SL_OK);
        late_world = NULL;
        CHECK_EQ(v.verified, 2);
        CHECK_EQ(v.may_be_lost, same ? 0 : 1);
        CHECK(same == 0 || has_reason(&v, "too-few", "only 1 disk"));
        world_end(&w);
    }
}

/* ---- the way back ---- */

struct came { /* what a restore had written when the last of it was told of */
    struct slow *slow;
    struct world *w;
    bool whole;
};

static void look_when_done(void *who, const struct sl_progress *p)
{
    struct came *c = who;

    if (p->done_files < 2 || !atomic_load(&c->slow->hold))
        return;
    /* a file has its name only once its hash was right */
    c->whole = world_is_there(c->w, "back/CLIP/a.bin") && world_is_there(c->w, "back/b");
    atomic_store(&c->slow->hold, false);
}

static sl_rc restore_slowly(struct world *w, const struct sl_os *os, struct came *c,
                            unsigned connections)
{
    struct sl_callbacks talk = { .ctx = c, .message = hear_nothing, .progress = look_when_done };
    struct sl_restore job = { .at = world_at(w, "abroad"),
                              WORLD_ONE_PATH("camera/A001"),
                              .dest = world_path(w, "back") };
    struct sl_restored r = { 0 };
    struct sl *sl = NULL;

    job.at.connections = connections;
    CHECK_EQ(sl_library_start_with_os(os, &talk, &sl, &w->err), SL_OK);
    sl_rc rc = world_restore_job(sl, &job, &r, &w->err);
    sl_end(sl);
    return rc;
}

/* A roll of ten packs, and a disk that is slow to read. */
static const struct sl_os *roll_to_restore(struct world *w, struct slow *s, const char *path,
                                           unsigned ms)
{
    world_new(w, 4, 2);
    w->threads = true;
    card_of(w, 10);
    CHECK_EQ(world_offload(w, NULL, "A001", NULL), SL_OK);
    const struct sl_os *os = slow_start(s, path, ms);
    s->reads = true;
    return os;
}

/* A keeper that never answers is not waited for: every file is there while it still holds its
 * tongue. */
static void restore__does_not_wait_for_a_stuck_keeper(void)
{
    static struct slow s;
    struct world w;
    struct came c = { &s, &w, false };

    const struct sl_os *os = roll_to_restore(&w, &s, "keepers/2", 0);
    atomic_store(&s.hold, true);
    CHECK_EQ(restore_slowly(&w, os, &c, 0), SL_OK);
    CHECK(c.whole);
    CHECK(world_same(&w, "card", "back"));
    CHECK(atomic_load(&s.at_most) > 2);
    world_end(&w);
}

static void restore__keeps_to_the_number_of_connections(void)
{
    static struct slow s;
    struct world w;
    struct came c = { &s, &w, false };

    const struct sl_os *os = roll_to_restore(&w, &s, "keepers/", 20);
    CHECK_EQ(restore_slowly(&w, os, &c, 2), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    CHECK_EQ(atomic_load(&s.at_most), 2);
    world_end(&w);
}

struct run {
    struct world *w;
    uint64_t dies_at;
    bool send;
};

static void journey(void *who)
{
    static struct slow s;
    struct run *r = who;
    const struct sl_os *os = slow_start(&s, "keepers/2", 30);

    s.os.dies_at = r->dies_at;
    s.os.chosen = FAULT_WRITES;
    (void)world_offload(r->w, os, "A001", NULL);
}

/* Killed anywhere: the same offload goes on, and nothing is missing or left behind. */
static void offload__in_lanes_outlives_a_kill(void)
{
    struct world w;

    world_new(&w, 3, 1);
    w.threads = true;
    card_of(&w, 6);
    world_freeze(&w);
    for (uint64_t at = sample_first(3, 199); at < 400; at += sample_step(29, 199)) {
        struct run r = { .w = &w, .dies_at = at };
        struct sl_verdict v;
        world_thaw(&w);
        int before = check_failures, how = world_apart(journey, &r);
        CHECK(how == WORLD_KILLED || how == 0);
        CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
        CHECK_EQ(v.verified, 3);
        CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
        CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
        CHECK(world_same(&w, "card", "back"));
        if (check_failures != before)
            printf("# that was killed at write %llu: %s\n", (unsigned long long)at, w.err.text);
        if (how == 0)
            break;
    }
    world_end(&w);
}

/* No room in the spool while a slow keeper holds back: the run waits for the keeper instead. */
static void offload__with_a_full_spool_still_ends_right(void)
{
    static struct slow s;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 1);
    w.threads = true;
    card_of(&w, 16);
    const struct sl_os *os = slow_start(&s, "keepers/2", 300);
    s.os.full[0] = "/spool/";
    CHECK_EQ(world_offload(&w, os, "A001", &v), SL_OK);
    CHECK_EQ(v.verified, 3);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

/* ---- more keepers than there is room for their shards ---- */

static void world_of_many(struct world *w)
{
    world_new(w, 8, 2);
    w->threads = w->low_memory = true;
    card_of(w, 4);
}

/* From shards that were made as they left, alone. */
static void same_from_the_last_two(struct world *w)
{
    same_again(w);
    folder_remove(world_path(w, "back"));
    for (unsigned i = 1; i <= 6; i++)
        world_hide(w, i, true);
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(w, "card", "back"));
}

/* It sits on the one room in which shards are made. */
static void lean_offload__is_not_held_back_by_a_stuck_keeper(void)
{
    static struct slow s;
    struct sl_callbacks talk = { .ctx = &s,
                                 .message = hear_nothing,
                                 .progress = let_go_when_pushing };
    struct sl_verdict v = { 0 };
    struct sl *sl = NULL;
    struct world w;

    world_of_many(&w);
    const struct sl_os *os = slow_start(&s, "keepers/8", 0);
    struct sl_offload job = world_offload_job(&w);
    atomic_store(&s.hold, true);
    CHECK_EQ(sl_library_start_with_os(os, &talk, &sl, &w.err), SL_OK);
    CHECK_EQ(world_offload_card(sl, &job, world_card(&w, "A001"), &v, &w.err), SL_OK);
    sl_end(sl);
    CHECK_EQ(v.verified, 8);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    same_from_the_last_two(&w);
    world_end(&w);
}

static void lean_offload__lets_send_update_a_disk_that_was_away(void)
{
    for (unsigned threads = 0; threads < 2; threads++) {
        struct sl_verdict v = { 0 };
        struct sl_sent sent;
        struct world w;
        world_of_many(&w);
        w.threads = threads == 1;
        world_hide(&w, 8, true);
        CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
        CHECK_EQ(v.verified, 7);
        world_hide(&w, 8, false);
        CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
        same_from_the_last_two(&w);
        world_end(&w);
    }
}

static void lean_offload__with_a_full_spool_still_ends_right(void)
{
    static struct slow s;
    struct sl_verdict v = { 0 };
    struct world w;

    world_of_many(&w);
    const struct sl_os *os = slow_start(&s, "keepers/7", 300);
    s.os.full[0] = "/spool/";
    CHECK_EQ(world_offload(&w, os, "A001", &v), SL_OK);
    CHECK_EQ(v.verified, 8);
    same_from_the_last_two(&w);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        LONG_CASE(offload__of_fast_keepers_leaves_the_spool_alone),
        CASE(offload__is_not_held_back_by_a_slow_keeper),
        CASE(offload__stopped_while_it_pushes_speaks_its_verdict),
        CASE(offload__looks_at_the_card_again_after_pushing),
        LONG_CASE(offload__brings_a_slow_keeper_up_at_the_end),
        CASE(send__goes_on_after_every_interruption),
        CASE(offload__takes_a_keeper_back_that_was_stuck),
        LONG_CASE(offload__asks_a_late_keeper_for_its_disk),
        CASE(restore__does_not_wait_for_a_stuck_keeper),
        CASE(restore__keeps_to_the_number_of_connections),
        CASE(offload__in_lanes_outlives_a_kill),
        CASE(offload__with_a_full_spool_still_ends_right),
        CASE(lean_offload__is_not_held_back_by_a_stuck_keeper),
        LONG_CASE(lean_offload__lets_send_update_a_disk_that_was_away),
        LONG_CASE(lean_offload__with_a_full_spool_still_ends_right),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
