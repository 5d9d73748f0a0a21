/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One clip to a person: it opens with their key, byte for byte; nothing of it is ever written as it
 * is, and no file has its name before it is whole, whatever lies or fails.
 */
#include <safelight.h>

#include "api/hostile_author.h"
#include "sample.h"

#define BIG "CLIP/C0002.MXF"

static struct world scene(void)
{
    struct world w;
    struct sl_contact_shown card;

    world_new(&w, 3, 2);
    out_card(&w);
    struct sl_person_new job = { .at = world_at(&w, "reza"),
                                 .name = "Reza",
                                 .out = world_path(&w, "reza.card") };
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_finish(&w, sl, sl_contact_make_file(sl, &job, &card, &w.err)), SL_OK);
    return w;
}

static sl_rc hand_over_as(struct world *w, const struct sl_os *os, const struct sl_hand_over *as,
                          struct sl_handed_over *ret)
{
    struct sl *sl = world_start(w, os);
    struct sl_hand_over job = *as;

    job.at = world_at(w, "abroad");
    job.to = world_path(w, "reza.card");
    job.out = world_path(w, "out.age");
    job.one_thread = !w->threads;
    return sl == NULL ? w->rc
                      : world_finish(w, sl,
                                     sl_hand_over_files(sl, &job, ret, &(struct sl_cut_report){ 0 },
                                                        &w->err));
}

static sl_rc hand_over(struct world *w, const struct sl_os *os, const char *what)
{
    static struct sl_handed_over ret;

    return hand_over_as(w, os, &(struct sl_hand_over){ WORLD_ONE_PATH(what) }, &ret);
}

/* Open out.age with the person's key: it is that file of the card. */
static bool opens(struct world *w, const char *name)
{
    const char *const keys[] = { world_path(w, "reza/identity.txt") };
    struct sl_decrypt job = { .identity_files = keys,
                              .identity_file_count = 1,
                              .from.fd = -1,
                              .in = world_path(w, "out.age"),
                              .out = world_path(w, "opened") };
    struct sl *sl = world_start(w, NULL);
    char card[300];

    CHECK_EQ(world_finish(w, sl, sl_decrypt_file(sl, &job, &w->err)), SL_OK);
    (void)snprintf(card, sizeof card, "card/%s", name);
    bool same = world_same_bytes(world_path(w, card), world_path(w, "opened"));
    (void)unlink(world_path(w, "opened"));
    return same;
}

static void drop(const struct world *w)
{
    CHECK_EQ(unlink(world_path(w, "out.age")), 0);
    CHECK(!world_is_there(w, "out.age.part"));
}

/* Neither the file nor a piece of it. */
static bool left_nothing(const struct world *w)
{
    return !world_is_there(w, "out.age") && !world_is_there(w, "out.age.part");
}

static void comes_whole(struct world *w, const char *roll, const char *name)
{
    char what[300];

    (void)snprintf(what, sizeof what, "%s/%s", roll, name);
    CHECK_EQ(hand_over(w, NULL, what), SL_OK);
    CHECK(opens(w, name));
    drop(w);
}

/* ---- what comes out ---- */

static void hand_over__opens_with_the_persons_key(void)
{
    static const char *const names[] = { "CLIP/C0001.MXF", BIG,          "CLIP/C0003.XML",
                                         "odd\nname",      "EMPTY/zero", "not-utf8-\xff\xfe" };
    struct world w = scene();

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    for (size_t i = 0; i < 2 * sizeof names / sizeof *names; i++) {
        w.threads = i % 2 == 0;
        w.low_memory = i % 3 == 0;
        comes_whole(&w, i % 4 < 2 ? "camera/A001" : "A001", names[i / 2]);
    }
    out_end(&w);
}

static void hand_over__joins_what_parts_cut_and_earlier_rolls_hold(void)
{
    static struct world_os os;
    struct sl_verdict v;
    struct world w = scene();
    const struct sl_os *with = world_os_start(&os);

    w.home = "abroad"; /* which can read what it offloaded */
    os.jump_ns = WORLD_PART_NS;
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_OK);
    CHECK(v.parts >= 4);
    CHECK_EQ(world_offload(&w, NULL, "A002", &v), SL_OK);
    CHECK(v.referred_files > 0);
    for (unsigned threads = 0; threads < 2; threads++) {
        w.threads = threads != 0;
        comes_whole(&w, "camera/A001", "CLIP/C0001.MXF");
        comes_whole(&w, "camera/A001", BIG);
        comes_whole(&w, "camera/A002", BIG);
    }
    out_end(&w);
}

/* ---- what never lies on a disk ---- */

static struct {
    struct world_os below;
    struct sl_os os;
    const uint8_t *clip;
    size_t bytes;
    uint64_t written, clear;
} watch;

static void look_at(const void *from, size_t count)
{
    watch.written += count;
    for (size_t at = 0; at + 16 <= watch.bytes; at += 50000)
        watch.clear += memmem(from, count, watch.clip + at, 16) != NULL ? 1 : 0;
}

static ssize_t watched_write(void *self, int fd, const void *from, size_t count)
{
    look_at(from, count);
    return watch.below.fault.os.write(self, fd, from, count);
}

static ssize_t watched_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    for (int i = 0; i < count; i++)
        look_at(from[i].iov_base, from[i].iov_len);
    return watch.below.fault.os.pwritev(self, fd, from, count, at);
}

static void hand_over__writes_nothing_of_it_as_it_is(void)
{
    struct world w = scene();
    static uint8_t clip[9000000];

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    FILE *f = fopen(world_path(&w, "card/CLIP/C0001.MXF"), "re");
    world_must(f != NULL && fread(clip, 1, sizeof clip, f) == sizeof clip && fclose(f) == 0,
               "clip");
    watch.os = *world_os_start(&watch.below);
    watch.os.write = watched_write;
    watch.os.pwritev = watched_pwritev;
    watch.clip = clip;
    watch.bytes = sizeof clip;
    CHECK_EQ(hand_over(&w, &watch.os, "camera/A001/CLIP/C0001.MXF"), SL_OK);
    CHECK(watch.written > sizeof clip);
    CHECK_EQ(watch.clear, 0);
    struct sl *sl = world_start(&w, &watch.os); /* a restore is seen to write it */
    struct sl_restore job = { .at = world_at(&w, "abroad"),
                              WORLD_ONE_PATH("camera/A001/CLIP/C0001.MXF"),
                              .dest = world_path(&w, "back"),
                              .one_thread = true };
    struct sl_restored r;
    CHECK_EQ(world_finish(&w, sl, world_restore_job(sl, &job, &r, &w.err)), SL_OK);
    CHECK(watch.clear > 0);
    out_end(&w);
}

/* ---- trouble ---- */

/* What this keeper holds becomes zeroes of the same length. */
static void forget_shards(const struct world *w, unsigned keeper)
{
    const char *const zero[] = { "find",  world_keeper(w, keeper),
                                 "-path", "*/f/*",
                                 "-type", "f",
                                 "-exec", "truncate",
                                 "-s",    "0",
                                 "{}",    ";",
                                 "-exec", "truncate",
                                 "-s",    "4198400",
                                 "{}",    ";",
                                 NULL };

    out_run(zero);
}

static void hand_over__says_who_lied_and_leaves_nothing_where_too_many_did(void)
{
    static struct sl_handed_over ret;
    struct sl_hand_over job = { WORLD_ONE_PATH("camera/A001/" BIG) };
    struct world w = scene();

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    for (unsigned liars = 1; liars <= 2; liars++) {
        forget_shards(&w, liars);
        sl_rc rc = hand_over_as(&w, NULL, &job, &ret);
        CHECK_EQ(rc, liars == 1 ? SL_OK : SL_E_BROKEN);
        CHECK(world_said(&w, "keeper 'k1' lied"));
        if (rc != SL_OK)
            continue;
        CHECK(opens(&w, BIG));
        drop(&w);
    }
    CHECK(left_nothing(&w));
    out_end(&w);
}

static void hand_over__says_to_try_again_where_keepers_are_away(void)
{
    struct world w = scene();

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    world_hide(&w, 1, true);
    comes_whole(&w, "camera/A001", BIG);
    world_hide(&w, 2, true);
    CHECK_EQ(hand_over(&w, NULL, "camera/A001/" BIG), SL_E_RETRY);
    CHECK(world_said(&w, "try again later"));
    CHECK(left_nothing(&w));
    world_hide(&w, 2, false);
    comes_whole(&w, "camera/A001", BIG);
    out_end(&w);
}

/* What has its name is whole; what has none hinders no later run. */
static void look_at_what_is_left(struct world *w)
{
    if (!world_is_there(w, "out.age"))
        return;
    CHECK(opens(w, BIG));
    CHECK_EQ(unlink(world_path(w, "out.age")), 0);
}

static void hand_over__gives_no_name_to_half_a_file(void)
{
    static const uint64_t calls = FAULT_BIT(CALL_WRITE) | FAULT_BIT(CALL_FSYNC) |
                                  FAULT_BIT(CALL_RENAMEAT) | FAULT_BIT(CALL_FTRUNCATE);
    static struct world_os os;
    struct world w = scene();
    uint64_t n = 0;

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    do {
        n = n == 0 ? sample_first(1, 5) : n + sample_size(1, 5);
        const struct sl_os *with = world_os_trouble(&os, calls, FAULT_ERRNO, n, EIO);
        (void)hand_over(&w, with, "camera/A001/" BIG);
        look_at_what_is_left(&w);
    } while (os_fault_hit(&os.fault));
    CHECK(n > 13); /* one a write of a MiB, at least */
    CHECK(left_nothing(&w));
    out_end(&w);
}

struct doomed {
    struct world *w;
    uint64_t at;
};

static void run_doomed(void *who)
{
    struct doomed *d = who;
    static struct world_os os;
    const struct sl_os *with = world_os_start(&os);

    os.dies_at = d->at;
    os.chosen = FAULT_BIT(CALL_FSYNC) | FAULT_BIT(CALL_RENAMEAT) | FAULT_BIT(CALL_LOCK);
    CHECK_EQ(hand_over(d->w, with, "camera/A001/" BIG), SL_OK);
}

static void hand_over__may_be_killed(void)
{
    struct world w = scene();
    struct doomed d = { .w = &w };
    int end = WORLD_KILLED;

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    while (end == WORLD_KILLED) {
        d.at++;
        end = world_apart(run_doomed, &d);
        look_at_what_is_left(&w);
    }
    CHECK_EQ(end, 0);
    CHECK(d.at > 3);
    CHECK(left_nothing(&w));
    out_end(&w);
}

static int no_space(void *self, int fd, struct sl_os_space *ret)
{
    (void)self;
    (void)fd;
    *ret = (struct sl_os_space){ .free_bytes = 9000000, .free_files = 1000 };
    return 0;
}

static void hand_over__looks_for_room_first(void)
{
    static struct world_os os;
    struct world w = scene();

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    struct sl_os small = *world_os_start(&os);
    small.space = no_space;
    CHECK_EQ(hand_over(&w, &small, "camera/A001/CLIP/C0001.MXF"), SL_E_SYSTEM); /* by its header */
    CHECK(world_said(&w, "only 9.0 MB is free"));
    CHECK(left_nothing(&w));
    CHECK_EQ(hand_over(&w, &small, "camera/A001/CLIP/C0003.XML"), SL_OK);
    out_end(&w);
}

static void hand_over__takes_no_more_than_a_roll(void)
{
    struct world w = scene();

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK_EQ(hand_over(&w, NULL, "camera"), SL_E_USAGE);
    CHECK(world_said(&w, "more than one roll"));
    CHECK_EQ(hand_over(&w, NULL, "camera/A001/CLIP/C0002"), SL_E_MISSING);
    CHECK_EQ(hand_over(&w, NULL, "camera/A001/CLIP/C0002.MXF/x"), SL_E_MISSING);
    CHECK(left_nothing(&w));
    world_file(&w, "out.age", 1, 5);
    CHECK_EQ(hand_over(&w, NULL, "camera/A001/" BIG), SL_E_USAGE);
    CHECK(world_said(&w, "will not be overwritten"));
    out_end(&w);
}

/* ---- a folder ---- */

/* Each of so many files opens, and is a tar of its own; unpacked in one place they are the card. */
static void unpack(struct world *w, unsigned tars)
{
    const char *const keys[] = { world_path(w, "reza/identity.txt") };
    const char *const into[] = { "mkdir", "-p", world_path(w, "unpacked"), NULL };
    const char *const tar[] = {
        "tar", "-xpf", world_path(w, "opened"), "-C", world_path(w, "unpacked"), NULL
    };

    out_run(into);
    for (unsigned i = 0; i < tars; i++) {
        char name[300];
        sl_hand_over_file_name(world_path(w, "out.age"), i, name, sizeof name);
        struct sl_decrypt job = { .identity_files = keys,
                                  .identity_file_count = 1,
                                  .from.fd = -1,
                                  .in = name,
                                  .out = world_path(w, "opened") };
        struct sl *sl = world_start(w, NULL);
        CHECK_EQ(world_finish(w, sl, sl_decrypt_file(sl, &job, &w->err)), SL_OK);
        out_run(tar);
        CHECK_EQ(unlink(world_path(w, "opened")), 0);
        CHECK_EQ(unlink(name), 0);
    }
}

static void hand_over__cuts_a_roll_between_its_files(void)
{
    static const char *const names[] = { "CLIP/C0001.MXF", BIG, "CLIP/C0003.XML", "odd\nname",
                                         "EMPTY/zero" };
    static struct sl_handed_over ret;
    struct sl_hand_over job = { WORLD_ONE_PATH("camera/A001"), .dry_run = true };
    struct world w = scene();
    uint64_t largest = 0;
    struct stat st;

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    for (size_t i = 0; i < 2; i++) {
        CHECK_EQ(stat(world_path(&w, i == 0 ? "card/" BIG : "card/CLIP/C0001.MXF"), &st), 0);
        largest = (uint64_t)st.st_size > largest ? (uint64_t)st.st_size : largest;
    }
    CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_OK);
    CHECK_EQ(ret.tars, 1);
    CHECK(left_nothing(&w));
    job.max_bytes = largest; /* and its header */
    CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_E_USAGE);
    CHECK(world_said(&w, "the browser page can decrypt at most"));
    job.max_bytes = largest + 4096;
    job.dry_run = false;
    for (unsigned threads = 0; threads < 2; threads++) {
        w.threads = threads == 1;
        CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_OK);
        CHECK(ret.tars > 1);
        unpack(&w, ret.tars);
        for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
            char card[300], back[300];
            (void)snprintf(card, sizeof card, "card/%s", names[i]);
            (void)snprintf(back, sizeof back, "unpacked/A001/%s", names[i]);
            CHECK(world_same_bytes(world_path(&w, card), world_path(&w, back)));
        }
        out_remove(world_path(&w, "unpacked"));
    }
    /* Two rolls, so that a tar ends inside a roll and a roll ends inside a tar. */
    CHECK_EQ(world_offload(&w, NULL, "A002", NULL), SL_OK);
    job.paths = (const char *const[]){ "camera/A00?" };
    CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_OK);
    unpack(&w, ret.tars);
    for (size_t i = 0; i < 2 * (sizeof names / sizeof *names); i++) {
        char card[300], back[300];
        (void)snprintf(card, sizeof card, "card/%s", names[i / 2]);
        (void)snprintf(back, sizeof back, "unpacked/A00%zu/%s", i % 2 + 1, names[i / 2]);
        CHECK(world_same_bytes(world_path(&w, card), world_path(&w, back)));
    }
    out_end(&w);
}

/* The second of them cannot be written: the first is whole, and has no name either. */
static void hand_over__leaves_all_of_a_roll_or_nothing(void)
{
    static struct sl_handed_over ret;
    struct sl_hand_over job = { WORLD_ONE_PATH("camera/A001") };
    struct world w = scene();
    struct stat st;

    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK_EQ(stat(world_path(&w, "card/" BIG), &st), 0);
    job.max_bytes = (uint64_t)st.st_size + 4096;
    world_file(&w, "out-2.age", 1, 5);
    CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_E_USAGE);
    CHECK(world_said(&w, "will not be overwritten"));
    CHECK(left_nothing(&w));
    CHECK_EQ(unlink(world_path(&w, "out-2.age")), 0);
    forget_shards(&w, 1);
    forget_shards(&w, 2);
    CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_E_BROKEN);
    CHECK(left_nothing(&w) && !world_is_there(&w, "out-2.age.part"));
    out_end(&w);
}

/* ---- what a page can open ---- */

static void hand_over__says_what_is_too_large_for_a_page(void)
{
    static const uint8_t begins[] = "a clip of which the first bytes lie here";
    static struct sl_handed_over ret;
    static const char *const other[] = { "camera/B001/clip" };
    struct sl_hand_over job = { WORLD_ONE_PATH("camera/A001/clip"), .dry_run = true };
    struct world w = scene();

    for (unsigned more = 0; more < 2; more++) {
        struct hostile h;
        uint64_t size = SL_PAGE_CLIP_MAX + more;
        hostile_begin(&h, &w, 0);
        hostile_pack(&h, begins, sizeof begins);
        hostile_text(&h,
                     "{\"path\":\"clip\",\"type\":\"file\"," HOSTILE_META
                     ",\"size\":%ju,\"until\":%zu,\"sha256_before\":\"%s\""
                     ",\"extents\":[[0,0,%zu]]}\n",
                     (uintmax_t)size, sizeof begins, hostile_hash(begins, sizeof begins),
                     sizeof begins);
        hostile_part(&h, more == 0 ? "A001" : "B001", 0, false, false);
        hostile_end(&h);
        job.paths = more == 0 ? job.paths : other;
        CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_E_BROKEN); /* its end is nowhere */
        CHECK_EQ(ret.bytes, size);
        CHECK_EQ(ret.page_decrypts, more == 0);
        CHECK(left_nothing(&w));
        job.dry_run = false;
        CHECK_EQ(hand_over_as(&w, NULL, &job, &ret), SL_E_BROKEN);
        CHECK(left_nothing(&w));
        job.dry_run = true;
    }
    out_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(hand_over__opens_with_the_persons_key),
        CASE(hand_over__joins_what_parts_cut_and_earlier_rolls_hold),
        CASE(hand_over__writes_nothing_of_it_as_it_is),
        CASE(hand_over__says_who_lied_and_leaves_nothing_where_too_many_did),
        CASE(hand_over__says_to_try_again_where_keepers_are_away),
        CASE(hand_over__gives_no_name_to_half_a_file),
        CASE(hand_over__may_be_killed),
        CASE(hand_over__looks_for_room_first),
        CASE(hand_over__takes_no_more_than_a_roll),
        CASE(hand_over__cuts_a_roll_between_its_files),
        CASE(hand_over__leaves_all_of_a_roll_or_nothing),
        CASE(hand_over__says_what_is_too_large_for_a_page),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
