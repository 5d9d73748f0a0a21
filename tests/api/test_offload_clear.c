/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An offload that clears its card: with the film safe, and only then. The card is a folder here, of
 * which the seam says what would be true of FAT in a reader, and which is full as soon as something
 * is written there; what remains on a raw medium is tests/clear/ to see.
 */
#include <dirent.h>
#include <sys/sysmacros.h>

#include "api/reasons.h"
#include "api/reuse.h"
#include "base/mounts.h"
#include "mhl/fixture.h"

static struct world world;
static struct world_os os;
static struct sl_verdict v;
static uint64_t number;     /* of the medium */
static uint64_t steps_left; /* that write on the card, before it fails; 0: it does not */
static char mounts[FOLDER_TEXT];
static struct sl *running; /* somebody stops it as soon as the first clip goes; NULL: nobody */
static bool was_busy;      /* something on it was open when it was to be unmounted */
static bool one_disk;      /* keepers are apart by labels alone */
static unsigned asked;
static bool has_twin;           /* another card with the same clips has taken the path "card" */
static void (*meanwhile)(void); /* somebody thinks about it, and this happens */
static void (*unmounted)(void); /* and this while the card is mounted anew */

static bool is_card(const char *path)
{
    return strstr(path, "/card") != NULL;
}

/* The card can take no more from here on. */
static bool card_fails(void)
{
    if (steps_left == 0 || --steps_left > 0)
        return false;
    steps_left = 1;
    errno = EIO;
    return true;
}

/* On a full card nobody finds a place for a name but the mark's, and those beside it. */
static int card_open(void *self, int dir, const char *path, int flags, mode_t mode,
                     uint64_t resolve)
{
    if (strcmp(path, SL_MOUNTS_TABLE_PATH) == 0)
        path = mounts;
    if ((flags & O_CREAT) != 0 && is_card(world_os_path(dir))) {
        if (card_fails())
            return -1;
        if (strncmp(path, "FILL", 4) != 0) {
            errno = ENOSPC;
            return -1;
        }
    }
    return world_os_open(self, dir, path, flags, mode, resolve);
}

static int card_unlinkat(void *self, int dir, const char *path, int flags)
{
    if (running != NULL && is_card(world_os_path(dir)))
        sl_stop(running);
    return is_card(world_os_path(dir)) && card_fails() ? -1
                                                       : fault_unlinkat(self, dir, path, flags);
}

static int card_fstat(void *self, int fd, struct stat *ret)
{
    int rc = world_os_fstat(self, fd, ret);

    ret->st_dev += is_card(world_os_path(fd)) ? 1 : 0;
    return rc;
}

static int card_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (!is_card(world_os_path(fd)))
        return rc;
    ret->cluster_bytes = 1;
    ret->used_bytes = 0;
    ret->free_bytes = 0;
    return rc;
}

static int card_medium(void *self, int fd, struct sl_os_medium *ret)
{
    (void)self;
    *ret = (struct sl_os_medium){ .fs_type = SL_OS_FS_FAT, .number = number, .card = true };
    ret->number += has_twin && strstr(world_os_path(fd), "/card-moved") == NULL ? 1 : 0;
    return 0;
}

static int keepers_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    const char *at = strstr(world_os_path(fd), "/keepers/");

    (void)self;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "sd%c", at == NULL || one_disk ? 'x' : at[9]);
    return 0;
}

static ssize_t card_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    if (!is_card(world_os_path(fd)))
        return world_os_pwritev(self, fd, from, count, at);
    errno = ENOSPC;
    return -1;
}

/* As the kernel does: no card is unmounted as long as anything on it is open. */
static int card_run(void *self, const char *const *argv, struct sl_buf *out)
{
    DIR *all = opendir("/proc/self/fd");
    struct dirent *e = NULL;

    (void)self;
    (void)out;
    CHECK(strcmp(argv[0], "udisksctl") == 0 && strcmp(argv[3], "/dev/sdb1") == 0);
    while (all != NULL && (e = readdir(all)) != NULL)
        was_busy |= is_card(world_os_path(atoi(e->d_name))); /* NOLINT(cert-err34-c) */
    world_must(all != NULL && closedir(all) == 0, "/proc/self/fd");
    if (unmounted != NULL)
        unmounted();
    unmounted = NULL;
    return was_busy || card_fails() ? 1 : 0;
}

static void begin(void)
{
    struct stat st;
    char line[200];

    again_new(&world, 3, 2); /* a home that reads, and two clips */
    world_copy(world_path(&world, "card"), world_path(&world, "copy"));
    world_must(stat(world_path(&world, "card"), &st) == 0, "card");
    (void)snprintf(line, sizeof line, "36 35 %u:%u / /media/ana/CARD rw - vfat /dev/sdb1 rw\n",
                   major(st.st_dev + 1), minor(st.st_dev + 1));
    (void)snprintf(mounts, sizeof mounts, "%s", world_path(&world, "mounts"));
    world_must(folder_write(mounts, line, strlen(line)) == 0, mounts);
    (void)world_os_start(&os);
    os.fault.os.open = card_open;
    os.fault.os.fstat = card_fstat;
    os.fault.os.space = card_space;
    os.fault.os.medium = card_medium;
    os.fault.os.disk_names = keepers_disk;
    os.fault.os.pwritev = card_pwritev;
    os.fault.os.unlinkat = card_unlinkat;
    os.fault.os.run = card_run;
    number = 7;
    steps_left = asked = 0;
    one_disk = was_busy = has_twin = false;
    meanwhile = NULL;
}

static sl_rc says_yes(void *who, const struct sl_clear_about *a, bool *yes, struct sl_err *err)
{
    (void)err;
    asked++;
    *yes = who == NULL;
    CHECK(a->clips == 2 && strcmp(a->vendor, "Sony XDCAM (XDROOT)") == 0);
    CHECK(a->min_minutes >= 1 && a->min_minutes <= a->max_minutes);
    if (meanwhile != NULL)
        meanwhile();
    return SL_OK;
}

static sl_rc offload_to(const char *roll, bool clear, sl_clear_ask *ask)
{
    struct sl_offload job = world_offload_job(&world);

    job.clear = clear;
    job.clear_ask = ask;
    return world_offload_as(&world, &os.fault.os, &job, roll, &v);
}

static bool is_untouched(void)
{
    return world_same(&world, "copy", "card");
}

static bool is_bare(void)
{
    return folder_names(world_path(&world, "card")) == 0;
}

/* ---- as it should be ---- */

static void offload__clears_a_card_whose_film_is_safe(void)
{
    for (unsigned offered = 0; offered < 2; offered++) {
        begin();
        world.threads = offered != 0;
        CHECK_EQ(offload_to("A001", offered == 0, offered != 0 ? says_yes : NULL), SL_OK);
        CHECK_EQ(v.cleared.end, SL_CLEARED_ALL);
        CHECK_EQ(asked, offered);
        CHECK(is_bare() && !was_busy);
        again_comes_back(&world, "camera/A001", "copy");
        world_end(&world);
    }
}

static void offload__leaves_a_card_that_nobody_wants_cleared(void)
{
    begin();
    CHECK_EQ(offload_to("A001", false, NULL), SL_OK);
    CHECK_EQ(v.cleared.end, SL_CLEARED_NOT);
    struct sl_offload job = world_offload_job(&world);
    job.clear_ask = says_yes;
    job.clear_ctx = &world; /* who says no */
    CHECK_EQ(world_offload_as(&world, &os.fault.os, &job, "A002", &v), SL_OK);
    CHECK(asked == 1 && v.cleared.end == SL_CLEARED_NOT);
    job.clear = true; /* and no again, before anything begins */
    CHECK_EQ(world_offload_as(&world, &os.fault.os, &job, "A003", &v), SL_E_CANCELLED);
    CHECK(asked == 2 && is_untouched());
    world_end(&world);
}

/* ---- refused ---- */

/* CLEAR-2: with device= alone they are on three disks. */
static void offload__clears_nothing_on_a_persons_word(void)
{
    begin();
    one_disk = true;
    CHECK_EQ(offload_to("A001", true, NULL), SL_OK);
    CHECK(v.safe && v.declared_disks == 3);
    CHECK_EQ(v.cleared.end, SL_CLEARED_REFUSED);
    CHECK(strcmp(v.cleared.kind, "your-word") == 0);
    CHECK(is_untouched());
    world_end(&world);
}

/* The card has a list of hashes. */
static void make_history(void)
{
    struct sl_mhl_chain chain = { 0 };
    struct sl_err err = { 0 };

    (void)snprintf(scene_root, sizeof scene_root, "%s", world_path(&world, "card"));
    CHECK_EQ(scene_write(&chain, SL_HASH_BIT(SL_HASH_MD5), SL_MHL_ORIGINAL, &err), SL_OK);
    sl_mhl_chain_clear(&chain);
}

/* CLEAR-2: a clip that the list names is gone, and a person says that it was deleted. */
static void offload__clears_nothing_where_a_clip_is_missed(void)
{
    static const char *const gone[] = { "CLIP/C0002.MXF" };

    begin();
    make_history();
    world_must(unlink(world_path(&world, "card/CLIP/C0002.MXF")) == 0, "C0002");
    struct sl_offload job = world_offload_job(&world);
    job.clear = true;
    job.deleted = gone;
    job.deleted_count = 1;
    CHECK_EQ(world_offload_as(&world, &os.fault.os, &job, "A001", &v), SL_OK);
    CHECK(v.cleared.end == SL_CLEARED_REFUSED && strcmp(v.cleared.kind, "your-word") == 0);
    CHECK(world_is_there(&world, "card/CLIP/C0001.MXF"));
    world_end(&world);
}

/* SAFE-36: on FAT, the used space shows that no take is behind an empty clip. */
static void offload__only_remarks_on_an_empty_clip_where_space_is_measured(void)
{
    begin();
    world_file(&world, "card/CLIP/C0003.MXF", 3, 0);
    CHECK_EQ(offload_to("A001", false, NULL), SL_OK);
    bool named = false;
    for (unsigned i = 0; i < v.remark_count; i++)
        named |= strcmp(v.remark_meanings[i].kinds[0], "file-empty") == 0;
    CHECK(v.safe && named);
    world_end(&world);
}

static void make_kit(void)
{
    static const char *const lockers[] = { "camera" };
    struct sl *sl = world_start(&world, NULL);
    const struct sl_kit_make job = { .at = world_at(&world, "abroad"),
                                     .lockers = lockers,
                                     .locker_count = 1,
                                     .out = world_path(&world, "kit"),
                                     .new_from.fd = -1,
                                     .new_no_passphrase = true };
    struct sl_kit_made made;

    CHECK_EQ(world_finish(&world, sl, sl_kit_make(sl, &job, &made, &world.err)), SL_OK);
}

/* CLEAR-7: with the card some would lose the film, or all that opens it. */
static void offload__clears_no_card_with_a_keeper_or_a_home(void)
{
    static const char *const ours[] = { "on-set", "abroad", "keepers/1", "kit" };

    for (size_t i = 0; i < sizeof ours / sizeof *ours; i++) {
        begin();
        if (strcmp(ours[i], "kit") == 0)
            make_kit();
        world_copy(world_path(&world, ours[i]), world_path(&world, "card/CLIP/x"));
        CHECK_EQ(offload_to("A001", true, NULL), SL_OK);
        if (v.cleared.end != SL_CLEARED_REFUSED || strcmp(v.cleared.kind, "ours") != 0)
            printf("# with '%s' on it: %s\n", ours[i], v.cleared.kind);
        CHECK_EQ(v.cleared.end, SL_CLEARED_REFUSED);
        CHECK(strcmp(v.cleared.kind, "ours") == 0);
        CHECK(world_is_there(&world, "card/CLIP/C0001.MXF"));
        world_end(&world);
    }
}

/* CLEAR-1 */
static void offload__clears_nothing_that_is_not_safe(void)
{
    begin();
    for (unsigned i = 1; i <= 2; i++) {
        folder_remove(world_keeper(&world, i));
        world_must(folder_write(world_keeper(&world, i), "", 0) == 0, "no folder any more");
    }
    CHECK_EQ(offload_to("A001", true, NULL), SL_E_UNSAFE);
    CHECK_EQ(v.cleared.end, SL_CLEARED_REFUSED);
    CHECK(strcmp(v.cleared.kind, "not-safe") == 0);
    CHECK(is_untouched());
    world_end(&world);
}

static void lose_shards(void)
{
    folder_remove(world_keeper(&world, 3));
    world_must(mkdir(world_keeper(&world, 3), 0755) == 0, "keeper");
}

static void shoot_on(void)
{
    world_file(&world, "card/CLIP/C0003.MXF", 9, 3000);
}

static void swap_cards(void)
{
    number = 8;
}

/* CLEAR-3, CLEAR-8: somebody thinks about it for an hour. What shows then counts for "safe to
 * format" as well. */
static void offload__looks_again_after_the_yes(void)
{
    static const struct {
        void (*happens)(void);
        const char *kind;
    } rows[] = {
        { lose_shards, "too-few" },
        { shoot_on, "card-changed" },
        { swap_cards, "card-changed" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        begin();
        meanwhile = rows[i].happens;
        CHECK_EQ(offload_to("A001", false, says_yes), SL_E_UNSAFE);
        CHECK_EQ(v.cleared.end, SL_CLEARED_REFUSED);
        CHECK(strcmp(v.cleared.kind, rows[i].kind) == 0);
        CHECK(world_is_there(&world, "card/CLIP/C0001.MXF"));
        CHECK(i == 1 || is_untouched());
        world_end(&world);
    }
}

/* Yes was said to another card, or to fewer clips. What was read is safe all the same. */
static void offload__clears_only_the_card_that_was_asked_for(void)
{
    void (*const happens[])(void) = { shoot_on, swap_cards };

    for (size_t i = 0; i < 2; i++) {
        begin();
        meanwhile = happens[i];
        CHECK_EQ(offload_to("A001", true, says_yes), SL_OK);
        CHECK_EQ(asked, 1);
        CHECK(v.safe && v.cleared.end == SL_CLEARED_REFUSED);
        CHECK(strcmp(v.cleared.kind, "card-changed") == 0);
        CHECK(world_is_there(&world, "card/CLIP/C0001.MXF"));
        world_end(&world);
    }
}

/* Nothing was removed, and what came last is in no roll. */
static void offload__takes_its_word_back_when_the_card_changed_last(void)
{
    begin();
    unmounted = shoot_on;
    CHECK_EQ(offload_to("A001", true, NULL), SL_E_UNSAFE);
    CHECK(!v.safe && v.cleared.end == SL_CLEARED_REFUSED);
    CHECK(strcmp(v.cleared.kind, "card-changed") == 0);
    CHECK(world_is_there(&world, "card/CLIP/C0001.MXF"));
    CHECK(world_is_there(&world, "card/CLIP/C0003.MXF"));
    world_end(&world);
}

/* ---- broken off ---- */

/* Each next run reads what is left, and judges it anew; that a list of hashes misses the rest is no
 * damage. */
static void offload__goes_on_with_a_card_that_was_cleared_by_half(void)
{
    struct sl_cleared cleared;
    char card[FOLDER_TEXT];

    for (uint64_t n = 1; n < 22; n += 3) {
        begin();
        make_history();
        steps_left = n;
        sl_rc broke = offload_to("A001", true, NULL);
        bool gone = world_is_there(&world, "card/FILL0000.BIN") ||
                    world_is_there(&world, "card/FILL0001.BIN"); /* for a moment in its place */
        CHECK_EQ(broke != SL_OK, gone);                          /* before that it is a refusal */
        CHECK_EQ(v.cleared.end, gone ? SL_CLEARED_HALF : SL_CLEARED_REFUSED);
        CHECK_EQ(v.safe, !gone);
        CHECK_EQ(strstr(v.sentence, "do not format") != NULL, gone);
        CHECK_EQ(reason_is(&v, 0, "half-cleared", ""), gone);
        steps_left = 0;
        struct sl *sl = world_start(&world, &os.fault.os);
        (void)snprintf(card, sizeof card, "%s", world_path(&world, "card"));
        sl_rc rc = sl_clear_resume(sl, card, NULL, NULL, &cleared, &world.err);
        sl_end(sl);
        CHECK(rc == SL_OK || rc == SL_E_USAGE);
        if (rc == SL_E_USAGE) { /* clips are left */
            CHECK_EQ(offload_to("A002", true, NULL), SL_OK);
            cleared = v.cleared;
        }
        if (cleared.end != SL_CLEARED_ALL)
            printf("# broken off at step %ju: %s\n", (uintmax_t)n, cleared.text);
        CHECK_EQ(cleared.end, SL_CLEARED_ALL);
        CHECK(is_bare());
        CHECK_EQ(world_restore(&world, NULL, "camera/A001", "back", NULL), SL_OK);
        CHECK(world_same(&world, "copy/CLIP", "back/CLIP"));
        world_end(&world);
    }
}

static void offload__says_what_is_left_when_it_is_stopped(void)
{
    begin();
    struct sl_offload job = world_offload_job(&world);
    job.clear = true;
    CHECK_EQ(
        sl_library_start_with_os(&os.fault.os, &(struct sl_callbacks){ 0 }, &running, &world.err),
        SL_OK);
    CHECK_EQ(world_offload_card(running, &job, world_card(&world, "A001"), &v, &world.err),
             SL_E_CANCELLED);
    sl_end(SL_TAKE(running));
    CHECK(strcmp(world.err.text, "stopped") == 0); /* and not what is lost of the offload */
    CHECK(v.cleared.end == SL_CLEARED_HALF && !v.safe && v.reason_count == 1);
    CHECK(reason_is(&v, 0, "half-cleared", ""));
    world_end(&world);
}

static void mount_device_at(const char *folder)
{
    char line[FOLDER_TEXT + 100];

    (void)snprintf(line, sizeof line, "36 35 8:17 / %s rw - vfat /dev/sdb1 rw\n",
                   world_path(&world, folder));
    world_must(unlink(mounts) == 0 && folder_write(mounts, line, strlen(line)) == 0, mounts);
}

static void card_moves(void)
{
    world_must(rename(world_path(&world, "card"), world_path(&world, "card-moved")) == 0, "card");
    mount_device_at("card-moved");
}

static void twin_takes_the_path(void)
{
    card_moves();
    world_copy(world_path(&world, "copy"), world_path(&world, "card"));
    has_twin = true;
}

static void twin_takes_the_reader(void)
{
    twin_takes_the_path();
    mount_device_at("card");
}

static void offload__follows_the_card_to_its_new_path_and_clears_no_other(void)
{
    static void (*const events[])(void) = { card_moves, twin_takes_the_path,
                                            twin_takes_the_reader };

    for (size_t i = 0; i < sizeof events / sizeof *events; i++) {
        const bool is_in_reader = events[i] != twin_takes_the_reader;
        begin();
        unmounted = events[i];
        CHECK_EQ(offload_to("A001", true, NULL) == SL_OK, is_in_reader);
        CHECK_EQ(v.cleared.end == SL_CLEARED_ALL, is_in_reader);
        CHECK_EQ(folder_names(world_path(&world, "card-moved")) == 0, is_in_reader);
        CHECK(!has_twin || is_untouched());
        world_end(&world);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__clears_a_card_whose_film_is_safe),
        CASE(offload__follows_the_card_to_its_new_path_and_clears_no_other),
        CASE(offload__leaves_a_card_that_nobody_wants_cleared),
        CASE(offload__clears_nothing_on_a_persons_word),
        CASE(offload__clears_nothing_where_a_clip_is_missed),
        CASE(offload__only_remarks_on_an_empty_clip_where_space_is_measured),
        CASE(offload__clears_no_card_with_a_keeper_or_a_home),
        CASE(offload__clears_nothing_that_is_not_safe),
        CASE(offload__looks_again_after_the_yes),
        CASE(offload__clears_only_the_card_that_was_asked_for),
        CASE(offload__takes_its_word_back_when_the_card_changed_last),
        CASE(offload__goes_on_with_a_card_that_was_cleared_by_half),
        CASE(offload__says_what_is_left_when_it_is_stopped),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
