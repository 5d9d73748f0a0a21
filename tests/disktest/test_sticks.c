/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The disk test against a simulated USB stick, which is honest or has one fault.
 */
#include <fcntl.h>

#include "check.h"
#include "context/library_state.h"
#include "disktest/disktest.h"
#include "fake/plugged_disks.h"

#define STICK   "/media/CANARY-user/CANARY-label"
#define RENAMED "/media/CANARY-user/CANARY-label1"

enum fault {
    HONEST,
    OVERWRITES,
    RENAME_OVERWRITES,
    NO_LOCKS,
    FLUSH_FAILS,
    CORRUPTS,
    IGNORES_UNBUFFERED,
    NO_COUNT,
    BUSY,
    LOWER_CACHE,
    NAMELESS,
    LOSES_FILE,
    DAMAGES_FILE,
    NEVER_PULLED,
    ONLY_FAILS,
    NEVER_RETURNS,
    BUILT_IN,
    TWO_PARTITIONS,
    PARTITIONS_UNKNOWN,
    CONTAINER,
    HOLDS_WINDOWS,
    FULL,
    WRAPS_AROUND,
    LOSES_ONE_SECTOR,
    USER_REFUSES,
    USER_ADDS_KEY,
};

static struct world {
    enum fault fault;
    char top[FOLDER_TEXT], work[64];
    struct sl *sl;
    struct sl_disktest_disk disk;
    struct sl_disktest test;
    struct sl_err err;
    uint64_t now_ms, counted;
    unsigned questions, folders_made, flushes, pull_at, stop_at;
} world;

/* ---- the stick ---- */

static int fake_open(void *self, int dir, const char *path, int flags, mode_t mode,
                     uint64_t resolve)
{
    return sl_os_real()->open(self, dir, path, world.fault == OVERWRITES ? flags & ~O_EXCL : flags,
                              mode, resolve);
}

static int fake_mkdir(void *self, int dir, const char *path, mode_t mode)
{
    world.folders_made++;
    if (strcmp(path, "0000") != 0) /* The capacity test makes that one in the work folder. */
        (void)snprintf(world.work, sizeof world.work, "%s", path);
    return sl_os_real()->mkdirat(self, dir, path, mode);
}

static int fake_rename(void *self, int dir, const char *from, int to_dir, const char *to,
                       bool replace)
{
    return sl_os_real()->renameat(self, dir, from, to_dir, to,
                                  replace || world.fault == RENAME_OVERWRITES);
}

static int fake_lock(void *self, int fd)
{
    return world.fault == NO_LOCKS ? 0 : sl_os_real()->lock(self, fd);
}

/* Once the file `later` is written, its data also appears in the file `earlier`. */
static void share_memory(const char *later, const char *earlier, off_t offset)
{
    char path[FOLDER_TEXT * 2], sector[512];

    (void)snprintf(path, sizeof path, "%s" STICK "/%s", world.top, world.work);
    SL_AUTO_FD dir = { sl_os_real(), open(path, O_RDONLY | O_CLOEXEC) };
    SL_AUTO_FD from = { dir.os, openat(dir.fd, later, O_RDONLY | O_CLOEXEC) };
    SL_AUTO_FD to = { dir.os, openat(dir.fd, earlier, O_WRONLY | O_CLOEXEC) };
    if (from.fd >= 0 && pread(from.fd, sector, sizeof sector, offset) == sizeof sector)
        CHECK_EQ(pwrite(to.fd, sector, sizeof sector, offset), sizeof sector);
}

static int fake_fsync(void *self, int fd)
{
    (void)self, (void)fd;
    if (world.fault == WRAPS_AROUND)
        share_memory("0000/002", "0000/000", 0);
    if (world.fault == LOSES_ONE_SECTOR)
        share_memory("0000/004", "0000/003", (2 << 20) - 512);
    if (++world.flushes == world.stop_at)
        sl_stop(world.sl);
    if (world.flushes != world.pull_at && world.fault != FLUSH_FAILS)
        return 0;
    if (world.fault != ONLY_FAILS)
        plugged_none();
    errno = EIO;
    return -1;
}

static int fake_space(void *self, int fd, struct sl_os_space *ret)
{
    (void)self, (void)fd;
    *ret = (struct sl_os_space){ .free_bytes = world.fault == FULL ? 1u << 20 : 20u << 20,
                                 .windows = world.fault == HOLDS_WINDOWS,
                                 .removable = world.fault != BUILT_IN,
                                 .has_lower_cache = world.fault == LOWER_CACHE };
    (void)snprintf(ret->device, sizeof ret->device, "/dev/%s",
                   world.fault == CONTAINER ? "loop7" : "CANARY");
    return 0;
}

static int fake_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self, (void)fd;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "%s",
                   world.fault == NAMELESS ? "" : "CANARY-serial+net:CANARY-host");
    return 0;
}

static ssize_t fake_volumes(void *self, int fd, struct sl_os_volume *ret, size_t room)
{
    (void)self, (void)fd, (void)room;
    ret[0] = ret[1] = (struct sl_os_volume){ .name = "CANARY1" };
    if (world.fault == HOLDS_WINDOWS)
        return 0;
    return world.fault == PARTITIONS_UNKNOWN ? -1 : world.fault == TWO_PARTITIONS ? 2 : 1;
}

static int fake_medium(void *self, int fd, struct sl_os_medium *ret)
{
    (void)self, (void)fd;
    *ret = (struct sl_os_medium){ 0 };
    return 0;
}

static uint64_t fake_now(void *self)
{
    (void)self;
    return world.now_ms * 1000000u;
}

static void fake_sleep(void *self, unsigned ms)
{
    (void)self;
    world.now_ms += ms;
}

static ssize_t fake_unbuffered(const struct sl_os *os, int fd, void *to, size_t count, off_t at)
{
    if (world.fault != IGNORES_UNBUFFERED && at % 512 != 0) {
        errno = EINVAL;
        return -1;
    }
    world.counted += world.fault == IGNORES_UNBUFFERED ? 0 : count;
    return sl_os_pread_all(os, fd, to, count, world.fault == CORRUPTS ? 0 : at);
}

static bool fake_count(const struct sl_os *os, int fd, uint64_t *ret)
{
    (void)os, (void)fd;
    world.counted += world.fault == BUSY ? world.test.bytes : 0;
    *ret = world.counted;
    return world.fault != NO_COUNT;
}

static void fake_file_system(const struct sl_os *os, int fd, char ret[SL_DISK_PROBE_TEXT])
{
    (void)os, (void)fd;
    (void)snprintf(ret, SL_DISK_PROBE_TEXT, "fuse.CANARY");
}

/* ---- the user ---- */

static sl_rc answer(void *who, const char *folder, bool *ret, struct sl_err *err)
{
    (void)who, (void)folder, (void)err;
    world.questions++;
    if (world.fault == USER_ADDS_KEY)
        CHECK_EQ(folder_write(plugged_path(STICK "/key"), "k", 1), 0);
    *ret = world.fault != USER_REFUSES;
    return SL_OK;
}

static void obey(void *who, enum sl_disktest_step step)
{
    char path[FOLDER_TEXT * 2];

    (void)who;
    if (step == SL_DISK_PULL_NOW && world.fault != NEVER_PULLED)
        world.pull_at = world.flushes + 6; /* during the eleventh file */
    if (step == SL_DISK_PULL_NOW || world.fault == NEVER_RETURNS)
        return;
    (void)snprintf(path, sizeof path, "%s" STICK "/%s/000010", world.top, world.work);
    if (world.fault == LOSES_FILE)
        CHECK_EQ(unlink(path), 0);
    if (world.fault == DAMAGES_FILE)
        CHECK(truncate(path, 60000) == 0 && truncate(path, 65536) == 0);
    (void)snprintf(path, sizeof path, "%s" STICK, world.top);
    CHECK_EQ(rename(path, plugged_path(RENAMED)), 0);
    plugged_add(STICK, "vfat"); /* another stick has taken its name */
    plugged_add(RENAMED, "vfat");
}

static void begin(enum fault fault)
{
    static struct sl_os os;
    static struct sl_disktest_probes probes = { fake_unbuffered, fake_count, fake_file_system,
                                                NULL };

    world = (struct world){ .fault = fault, .disk.folder = STICK };
    world.test = (struct sl_disktest){ .probes = &probes,
                                       .disks = &world.disk,
                                       .count = 1,
                                       .bytes = 2u << 20,
                                       .may_pull = answer,
                                       .instruct = obey };
    probes.system_version = sl_disktest_probes_native()->system_version;
    os = *sl_os_real();
    os.open = fake_open;
    os.mkdirat = fake_mkdir;
    os.renameat = fake_rename;
    os.lock = fake_lock;
    os.fsync = fake_fsync;
    os.space = fake_space;
    os.disk_names = fake_disk;
    os.volumes = fake_volumes;
    os.medium = fake_medium;
    os.monotonic_ns = fake_now;
    os.sleep_ms = fake_sleep;
    folder_new("/var/tmp", world.top);
    plugged_begin(&os, world.top);
    plugged_add(STICK, "vfat");
    CHECK_EQ(sl_library_start_with_os(&os, &(struct sl_callbacks){ 0 }, &world.sl, NULL), SL_OK);
}

static sl_rc run(void)
{
    return sl_disktest_run(world.sl, &world.test, &world.err);
}

static void end(void)
{
    sl_end(world.sl);
    folder_remove(world.top);
}

/* ---- cases ---- */

static void honest_stick__passes_and_is_found_under_another_name(void)
{
    begin(HONEST);
    CHECK_EQ(run(), SL_OK);
    for (unsigned check = 0; check < SL_DISK_CHECK_COUNT; check++)
        CHECK_EQ(world.disk.facts.results[check],
                 check == SL_DISK_CAPACITY ? SL_DISK_SKIPPED : SL_DISK_PASSED);
    CHECK_EQ(world.disk.facts.flushed_files, 10);
    CHECK_EQ(sl_disktest_require_checks_passed(&world.test, NULL), SL_OK);
    CHECK_EQ(rmdir(plugged_path(RENAMED)), 0);
    end();
}

static void each_fault__is_found_and_never_passes(void)
{
    static const struct {
        enum fault fault;
        enum sl_disktest_check check;
        enum sl_disktest_result result;
    } rows[] = {
        { OVERWRITES, SL_DISK_CREATE, SL_DISK_FAILED },
        { RENAME_OVERWRITES, SL_DISK_RENAME, SL_DISK_FAILED },
        { NO_LOCKS, SL_DISK_LOCK, SL_DISK_FAILED },
        { FLUSH_FAILS, SL_DISK_FLUSH, SL_DISK_FAILED },
        { CORRUPTS, SL_DISK_READ_BACK, SL_DISK_FAILED },
        { IGNORES_UNBUFFERED, SL_DISK_UNALIGNED, SL_DISK_FAILED },
        { IGNORES_UNBUFFERED, SL_DISK_UNBUFFERED, SL_DISK_FAILED },
        { IGNORES_UNBUFFERED, SL_DISK_BUFFERED, SL_DISK_UNKNOWN },
        { NO_COUNT, SL_DISK_UNBUFFERED, SL_DISK_UNKNOWN },
        { BUSY, SL_DISK_UNBUFFERED, SL_DISK_UNKNOWN },
        { LOWER_CACHE, SL_DISK_UNBUFFERED, SL_DISK_UNKNOWN },
        { NAMELESS, SL_DISK_IDENTITY, SL_DISK_UNKNOWN },
        { LOSES_FILE, SL_DISK_PULL, SL_DISK_FAILED },
        { DAMAGES_FILE, SL_DISK_PULL, SL_DISK_FAILED },
        { NEVER_PULLED, SL_DISK_PULL, SL_DISK_UNKNOWN },
        { ONLY_FAILS, SL_DISK_PULL, SL_DISK_UNKNOWN },
        { NEVER_RETURNS, SL_DISK_PULL, SL_DISK_UNKNOWN },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        begin(rows[i].fault);
        CHECK_EQ(run(), SL_OK);
        CHECK_EQ(world.disk.facts.results[rows[i].check], rows[i].result);
        CHECK_EQ(sl_disktest_require_checks_passed(&world.test, NULL), SL_E_SYSTEM);
        end();
    }
}

static void capacity__passes_only_if_everything_comes_back_from_the_disk(void)
{
    static const struct {
        enum fault fault;
        enum sl_disktest_result result;
    } rows[] = {
        { HONEST, SL_DISK_PASSED },           { WRAPS_AROUND, SL_DISK_FAILED },
        { LOSES_ONE_SECTOR, SL_DISK_FAILED }, { IGNORES_UNBUFFERED, SL_DISK_UNKNOWN },
        { NO_COUNT, SL_DISK_UNKNOWN },        { LOWER_CACHE, SL_DISK_PASSED },
    };
    unsigned flushes[sizeof rows / sizeof *rows];

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        begin(rows[i].fault);
        world.test.capacity = true;
        CHECK_EQ(run(), SL_OK);
        CHECK_EQ(world.disk.facts.results[SL_DISK_READ_BACK], SL_DISK_PASSED);
        CHECK_EQ(world.disk.facts.results[SL_DISK_CAPACITY], rows[i].result);
        CHECK_EQ(sl_disktest_require_checks_passed(&world.test, NULL) == SL_OK,
                 rows[i].result == SL_DISK_PASSED);
        CHECK_EQ(rmdir(plugged_path(STICK)), 0);
        flushes[i] = world.flushes;
        end();
    }
    CHECK(flushes[1] < flushes[0]); /* The disk that wraps around was not filled to its end. */
}

static void capacity__never_fills_a_disk_that_may_hold_something(void)
{
    static const enum fault faults[] = { HONEST, TWO_PARTITIONS, PARTITIONS_UNKNOWN };

    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        begin(faults[i]);
        world.test.capacity = true;
        world.disk.folder = STICK "/empty";
        plugged_make(world.disk.folder);
        if (faults[i] == HONEST)
            CHECK_EQ(folder_write(plugged_path(STICK "/key"), "k", 1), 0);
        CHECK_EQ(run(), SL_E_USAGE);
        CHECK(strcmp(world.err.kind, "disk-not-empty") == 0);
        CHECK_EQ(world.folders_made, 0);
        end();
    }
}

static void pull__needs_a_yes_and_a_spare_stick(void)
{
    static const enum fault faults[] = { HOLDS_WINDOWS,      BUILT_IN,  TWO_PARTITIONS,
                                         PARTITIONS_UNKNOWN, CONTAINER, USER_REFUSES,
                                         USER_ADDS_KEY };

    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        begin(faults[i]);
        CHECK_EQ(run(), SL_OK);
        CHECK_EQ(world.questions, faults[i] >= USER_REFUSES);
        CHECK_EQ(world.disk.facts.flushed_files, 0);
        end();
    }
}

static void pull__is_not_offered_for_a_stick_with_any_file(void)
{
    static const char *const files[] = { STICK "/a/b/.key", STICK "/safelight.exe",
                                         STICK "/.Trash-1000/files/set.kit" };

    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        begin(HONEST);
        plugged_make(STICK "/a/b");
        plugged_make(STICK "/empty");
        plugged_make(STICK "/.Trash-1000/files");
        CHECK_EQ(folder_write(plugged_path(files[i]), "k", 1), 0);
        CHECK_EQ(run(), SL_OK);
        world.disk = (struct sl_disktest_disk){ .folder = STICK "/empty" };
        CHECK_EQ(run(), SL_OK);
        CHECK_EQ(world.questions, 0);
        CHECK_EQ(access(plugged_path(files[i]), F_OK), 0);
        end();
    }
}

static void card__is_only_read_whichever_folder_is_named(void)
{
    static const char *const clips[] = { STICK "/A001_01011200_C001.braw",
                                         STICK "/DCIM/100CANON/MVI_0001.MP4" };
    char report[SL_PATH_MAX];

    for (size_t i = 0; i < sizeof clips / sizeof *clips; i++) {
        begin(HONEST);
        world.disk.folder = i == 0 ? STICK "/empty" : STICK "/DCIM/100CANON";
        plugged_make(world.disk.folder);
        CHECK_EQ(folder_write(plugged_path(clips[i]), "c", 1), 0);
        CHECK_EQ(truncate(plugged_path(clips[i]), 1500000), 0);
        CHECK_EQ(run(), SL_OK);
        CHECK_EQ(world.folders_made + world.questions, 0);
        CHECK_EQ(world.disk.facts.results[SL_DISK_UNBUFFERED], SL_DISK_PASSED);
        CHECK_EQ(sl_disktest_choose_report_path(world.sl, world.disk.folder, report, NULL),
                 SL_E_USAGE);
        end();
    }
}

static void dry_run_and_full_disk__write_nothing(void)
{
    begin(FULL);
    CHECK_EQ(run(), SL_E_SYSTEM);
    CHECK(strcmp(world.err.kind, "disk-full") == 0);
    world.fault = HONEST;
    world.test.dry_run = true;
    CHECK_EQ(run(), SL_OK);
    CHECK_EQ(world.folders_made + world.questions, 0);
    end();
}

static void interruption__leaves_nothing_on_the_stick(void)
{
    for (unsigned flush = 1; flush < 26; flush += 3) {
        begin(HONEST);
        world.stop_at = flush;
        CHECK_EQ(run(), SL_E_CANCELLED);
        CHECK_EQ(rmdir(plugged_path(STICK)), 0);
        end();
    }
}

static void report__has_no_text_from_the_machine(void)
{
    char path[SL_PATH_MAX], text[4096] = "";

    begin(LOSES_FILE);
    CHECK_EQ(run(), SL_OK);
    CHECK_EQ(sl_disktest_choose_report_path(world.sl, world.top, path, NULL), SL_OK);
    CHECK_EQ(sl_disktest_write_report(world.sl, &world.test, path, NULL), SL_OK);
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    CHECK(read(fd, text, sizeof text - 1) > 0);
    close(fd);
    CHECK(strstr(text, "check pull: failed") != NULL && strstr(text, "damaged: 1\n") != NULL);
    CHECK(strcasestr(text, "canary") == NULL && strchr(text, '/') == NULL);
    CHECK(strstr(text, world.work) == NULL);
    end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(honest_stick__passes_and_is_found_under_another_name),
        CASE(each_fault__is_found_and_never_passes),
        CASE(capacity__passes_only_if_everything_comes_back_from_the_disk),
        CASE(capacity__never_fills_a_disk_that_may_hold_something),
        CASE(pull__needs_a_yes_and_a_spare_stick),
        CASE(pull__is_not_offered_for_a_stick_with_any_file),
        CASE(card__is_only_read_whichever_folder_is_named),
        CASE(dry_run_and_full_disk__write_nothing),
        CASE(interruption__leaves_nothing_on_the_stick),
        CASE(report__has_no_text_from_the_machine),
    };
    return check_run(cases, sizeof cases / sizeof *cases);
}
