/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A restore that is killed, or meets a failing call, anywhere: nothing half written has a name, a
 * clean run completes it and leaves whole files as they are, and clears what the killed one left.
 * The same when the power goes with it, and takes whatever was not synced.
 */
#include <ftw.h>
#include <pthread.h>

#include "api/restore_fixture.h"
#include "sample.h"

static struct world scene(void)
{
    struct world w;

    world_new(&w, 2, 1);
    world_file(&w, "card/CLIP/big", 1, 9000000); /* in three packs */
    world_file(&w, "card/CLIP/small", 2, 100);
    world_file(&w, "card/last", 3, 70000);
    world_file(&w, "card/EMPTY/zero", 4, 0);
    out_touch(&w, "card/CLIP/small", 0444, -5, 6);
    out_touch(&w, "card/EMPTY", 0555, 7, 8);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    return w;
}

static const char *const FILES[] = { "CLIP/big", "CLIP/small", "last", "EMPTY/zero" };

/* Inodes of the files that have their names by now (0: not there); all of them are right. */
static void look(const struct world *w, ino_t ret[4])
{
    for (size_t i = 0; i < 4; i++) {
        char back[64], card[64];
        struct stat st;
        (void)snprintf(back, sizeof back, "back/%s", FILES[i]);
        (void)snprintf(card, sizeof card, "card/%s", FILES[i]);
        ret[i] = 0;
        if (lstat(world_path(w, back), &st) != 0)
            continue;
        ret[i] = st.st_ino;
        CHECK(world_same(w, card, back)); /* mode and time stand before the name does */
    }
}

/* A clean run after trouble. */
static void complete(struct world *w, const char *what, uint64_t step)
{
    ino_t before[4], after[4];
    struct sl_restored r = { 0 };
    int failures = check_failures;
    uint64_t kept = 0;

    look(w, before);
    CHECK_EQ(world_restore(w, NULL, "camera/A001", "back", &r), SL_OK);
    CHECK(world_same(w, "card", "back")); /* no leftovers either */
    look(w, after);
    for (size_t i = 0; i < 4; i++) {
        CHECK(before[i] == 0 || before[i] == after[i]);
        kept += before[i] != 0 ? 1 : 0;
    }
    CHECK_EQ(r.kept_files, kept);
    if (check_failures > failures)
        printf("# after %s at call %ju: %s\n", what, (uintmax_t)step, w->err.text);
    out_drop(w, "back");
}

/* ---- killed ---- */

struct doomed {
    struct world *w;
    uint64_t chosen, at;
};

static void run_doomed(void *who)
{
    struct doomed *d = who;
    struct world_os os;

    (void)world_os_start(&os);
    os.dies_at = d->at;
    os.chosen = d->chosen;
    CHECK_EQ(world_restore(d->w, &os.fault.os, "camera/A001", "back", NULL), SL_OK);
}

/* Kill at every `step`-th of the chosen calls, until the journey has fewer. */
static void kill_everywhere(uint64_t chosen, uint64_t step, unsigned short_stride, uint64_t least)
{
    struct world w = scene();
    uint64_t at = sample_first(1, short_stride);

    for (;; at += sample_step(step, short_stride)) {
        struct doomed d = { &w, chosen, at };
        w.threads = at % 3 == 0;
        int end = world_apart(run_doomed, &d);
        if (end == 0)
            break;
        CHECK_EQ(end, WORLD_KILLED);
        if (end != WORLD_KILLED)
            break;
        if (!world_is_there(&w, "back"))
            continue;
        complete(&w, "a kill", at);
    }
    CHECK(at > least && at > sample_first(1, short_stride)); /* it really went through them */
    printf("# %ju calls\n", (uintmax_t)at);
    out_end(&w);
}

static void restore__goes_on_after_a_kill_at_every_write(void)
{
    kill_everywhere(FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_MKDIRAT) | FAULT_BIT(CALL_RENAMEAT) |
                        FAULT_BIT(CALL_UNLINKAT) | FAULT_BIT(CALL_RANDOM) | FAULT_BIT(CALL_LOCK),
                    1, 7, 15);
}

static void restore__goes_on_after_a_kill_at_any_call(void)
{
    kill_everywhere(0, 5, 101, 100);
}

/* ---- the power goes ---- */

#define UNSYNCED_MAX 64u

static struct { /* of the child that is about to die; its disk keeps names and loses bytes */
    struct sl_os os;
    const struct sl_os *below;
    pthread_mutex_t one;
    uint64_t calls, at;
    ino_t unsynced[UNSYNCED_MAX];
    size_t count;
    char back[1024];
} cut;

static int forget_bytes(const char *path, const struct stat *st, int type, struct FTW *ftw)
{
    (void)ftw;
    for (size_t i = 0; type == FTW_F && i < cut.count; i++)
        if (cut.unsynced[i] == st->st_ino && chmod(path, 0600) == 0 && truncate(path, 0) != 0)
            abort();
    return 0;
}

/* At the chosen call the process dies, and what no sync came after is gone. */
static void cut_step(void)
{
    (void)pthread_mutex_lock(&cut.one);
    if (++cut.calls == cut.at) {
        (void)nftw(cut.back, forget_bytes, 16, FTW_PHYS);
        _exit(WORLD_KILLED);
    }
}

static int cut_done(int rc)
{
    (void)pthread_mutex_unlock(&cut.one);
    return rc;
}

static ssize_t cut_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    struct stat st = { 0 };

    cut_step();
    CHECK(cut.count < UNSYNCED_MAX && fstat(fd, &st) == 0);
    cut.unsynced[cut.count] = st.st_ino;
    cut.count += cut.count + 1 < UNSYNCED_MAX;
    (void)cut_done(0);
    return cut.below->pwritev(self, fd, from, count, at);
}

static int cut_fsync(void *self, int fd)
{
    struct stat st = { 0 };

    cut_step();
    CHECK_EQ(fstat(fd, &st), 0);
    for (size_t i = 0; i < cut.count; i++)
        if (cut.unsynced[i] == st.st_ino)
            cut.unsynced[i] = 0;
    (void)self;
    return cut_done(0);
}

static int cut_syncfs(void *self, int fd)
{
    (void)self;
    (void)fd;
    cut_step();
    cut.count = 0;
    return cut_done(0);
}

static int cut_renameat(void *self, int from_dir, const char *from, int to_dir, const char *to,
                        bool replace)
{
    cut_step();
    return cut_done(cut.below->renameat(self, from_dir, from, to_dir, to, replace));
}

static void run_until_cut(void *who)
{
    struct doomed *d = who;

    cut.below = sl_os_real();
    cut.os = *cut.below;
    cut.os.pwritev = cut_pwritev;
    cut.os.fsync = cut_fsync;
    cut.os.syncfs = cut_syncfs;
    cut.os.renameat = cut_renameat;
    cut.at = d->at;
    (void)snprintf(cut.back, sizeof cut.back, "%s", world_path(d->w, "back"));
    (void)pthread_mutex_init(&cut.one, NULL);
    CHECK_EQ(world_restore(d->w, &cut.os, "camera/A001", "back", NULL), SL_OK);
}

/* ---- the disk does not rest until the sync ---- */

static uint64_t begun_bytes;

static void count_begun(void *self, int fd, off_t at, size_t count)
{
    struct stat st = { 0 };

    (void)self;
    CHECK(fstat(fd, &st) == 0 && st.st_size == at + (off_t)count); /* all that is written */
    begun_bytes += count;
}

static void restore__has_the_disk_begin_on_a_large_file_piece_by_piece(void)
{
    struct world w = scene();
    struct sl_os os = *sl_os_real();

    os.write_back = count_begun;
    CHECK_EQ(world_restore(&w, &os, "camera/A001/CLIP/big", "back", NULL), SL_OK);
    CHECK_EQ(begun_bytes, 9000000);
    out_end(&w);
}

static void restore__leaves_no_short_file_under_a_right_name_when_the_power_goes(void)
{
    struct world w = scene();
    uint64_t at = sample_first(1, 3), named = 0;

    for (;; at += sample_step(1, 3)) {
        struct doomed d = { &w, 0, at };
        ino_t there[4];
        w.threads = at % 3 == 0;
        int end = world_apart(run_until_cut, &d);
        if (end == 0)
            break;
        CHECK_EQ(end, WORLD_KILLED);
        if (end != WORLD_KILLED)
            break;
        if (!world_is_there(&w, "back"))
            continue;
        look(&w, there);
        named += there[0] != 0 ? 1 : 0;
        complete(&w, "a power cut", at);
    }
    CHECK(at > 15 && named > 0);
    printf("# %ju calls, the large file named after %ju\n", (uintmax_t)at, (uintmax_t)named);
    out_end(&w);
}

/* ---- a call that fails ---- */

/* Every call that touches the destination fails once, one after the other: the run says so or does
 * without, never writes anything wrong, and the next one completes it. */
static void fail_everywhere(uint64_t chosen, enum fault_how how, int why, uint64_t least,
                            unsigned short_stride)
{
    struct world w = scene();
    static struct world_os os;
    uint64_t at = sample_first(1, short_stride);

    for (;; at += sample_step(1, short_stride)) {
        (void)world_os_trouble(&os, chosen, how, at, why);
        sl_rc rc = world_restore(&w, &os.fault.os, "camera/A001", "back", NULL);
        bool hit = os_fault_hit(&os.fault);
        if (rc == SL_OK && strstr(w.heard, "cannot remove the temporary folder") == NULL)
            CHECK(world_same(&w, "card", "back"));
        if (!hit)
            break;
        if (world_is_there(&w, "back"))
            complete(&w, "trouble", at);
        if (check_failures > 0)
            break;
    }
    CHECK(at > least && at > sample_first(1, short_stride));
    printf("# %ju calls\n", (uintmax_t)at);
    out_end(&w);
}

static void restore__survives_every_write_that_fails(void)
{
    fail_everywhere(FAULT_BIT(CALL_PWRITEV), FAULT_ERRNO, ENOSPC, 3, 5);
    fail_everywhere(FAULT_BIT(CALL_PWRITEV), FAULT_EVER, ENOSPC, 3, 5);
    fail_everywhere(FAULT_BIT(CALL_PWRITEV), FAULT_SHORT, 0, 3, 5);
    fail_everywhere(FAULT_BIT(CALL_SYNCFS), FAULT_ERRNO, EIO, 1, 1);
}

static void restore__survives_every_name_that_fails(void)
{
    fail_everywhere(FAULT_BIT(CALL_MKDIRAT), FAULT_ERRNO, ENOSPC, 3, 5);
    fail_everywhere(FAULT_BIT(CALL_RENAMEAT), FAULT_ERRNO, EIO, 3, 5);
    fail_everywhere(FAULT_BIT(CALL_RENAMEAT), FAULT_ERRNO, EINVAL, 3, 5); /* no RENAME_NOREPLACE */
    fail_everywhere(FAULT_BIT(CALL_RENAMEAT), FAULT_EVER, EINVAL, 3, 5);
    fail_everywhere(FAULT_BIT(CALL_UNLINKAT), FAULT_ERRNO, EIO, 0, 1);
    fail_everywhere(FAULT_BIT(CALL_FCHMOD) | FAULT_BIT(CALL_FUTIMENS), FAULT_ERRNO, EPERM, 7, 7);
}

static void restore__survives_every_open_and_read_that_fails(void)
{
    fail_everywhere(FAULT_BIT(CALL_OPEN), FAULT_ERRNO, EIO, 20, 37);
    fail_everywhere(FAULT_BIT(CALL_PREADV), FAULT_ERRNO, EIO, 5, 11);
    fail_everywhere(FAULT_BIT(CALL_FSTAT) | FAULT_BIT(CALL_FSTATAT), FAULT_ERRNO, EIO, 5, 37);
    fail_everywhere(FAULT_BIT(CALL_LIST) | FAULT_BIT(CALL_LOCK) | FAULT_BIT(CALL_SPACE),
                    FAULT_ERRNO, EIO, 3, 11);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(restore__goes_on_after_a_kill_at_every_write),
        CASE(restore__goes_on_after_a_kill_at_any_call),
        CASE(restore__has_the_disk_begin_on_a_large_file_piece_by_piece),
        CASE(restore__leaves_no_short_file_under_a_right_name_when_the_power_goes),
        CASE(restore__survives_every_write_that_fails),
        CASE(restore__survives_every_name_that_fails),
        CASE(restore__survives_every_open_and_read_that_fails),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
