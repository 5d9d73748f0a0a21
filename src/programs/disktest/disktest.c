/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The disk test from start to finish: decides what may be done with each disk, and runs the checks.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/aligned_memory.h"
#include "base/amount.h"
#include "disktest/internal.h"

/* The small test files and the pull test (pull.c) need this much extra free space. */
#define MARGIN_BYTES (16u << 20)

static uint64_t get_test_file_size(const struct sl_disktest *test)
{
    return (test->bytes + SL_DISK_CHUNK - 1) / SL_DISK_CHUNK * SL_DISK_CHUNK;
}

/* A driver can give its file system any name, which might identify the user. So only these known
 * names appear in the report. */
static const char *reportable_file_system(const char *type)
{
    static const char *const known[] = { "exfat", "vfat",  "fat",  "fat32",  "ntfs",
                                         "refs",  "udf",   "ext2", "ext3",   "ext4",
                                         "xfs",   "btrfs", "f2fs", "hfsplus" };

    for (size_t i = 0; i < sizeof known / sizeof *known; i++)
        if (strcasecmp(type, known[i]) == 0)
            return known[i];
    return "unknown";
}

/* An empty container file or logical volume may be on a disk that is not empty. */
static bool is_virtual_device(const char *device)
{
    static const char *const prefixes[] = { "/dev/loop", "/dev/mapper/", "/dev/dm-", "/dev/md" };

    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (strncmp(device, prefixes[i], strlen(prefixes[i])) == 0)
            return true;
    return false;
}

static bool has_other_data_partition(const struct sl_os_volume *volumes, ssize_t count)
{
    for (ssize_t i = 0; i < count && i < (ssize_t)SL_OS_VOLUMES_MAX; i++)
        if (count > 1 && !volumes[i].holds_file && !volumes[i].reserved)
            return true;
    return count < 0;
}

/* Filling a counterfeit disk destroys whatever it holds, on any of its partitions. */
static sl_rc plan_capacity_test(struct sl_disktest_work *work, bool empty, uint64_t free_bytes,
                                struct sl_err *err)
{
    /* The file system needs some space for its own records of the files. */
    const uint64_t usable = free_bytes - free_bytes / 1000 - MARGIN_BYTES / 2;

    if (!empty || work->facts->read_only)
        return sl_fail_as(
            err, SL_E_USAGE, SL_CODE("disk-not-empty"),
            _("the capacity test needs an empty, writable disk with one partition, "
              "and '%s' is not one\n"
              "  filling a counterfeit disk destroys its files: test new disks before "
              "you use them, and first remove the files that they came with"),
            sl_printable(work->folder).text);
    work->disk->capacity_bytes = usable - usable % SL_DISK_CHUNK;
    return SL_OK;
}

/* Opens the disk and records its file system, partitions and contents. Nothing is written. */
static sl_rc inspect_disk(struct sl_disktest_work *work, struct sl_disktest_contents *contents,
                          struct sl_err *err)
{
    const struct sl_os *os = work->os;
    const uint64_t needed = get_test_file_size(work->test) + MARGIN_BYTES;
    struct sl_disktest_facts *f = work->facts;
    struct sl_os_volume volumes[SL_OS_VOLUMES_MAX];
    struct sl_os_space space = { 0 };
    struct sl_os_medium medium = { 0 };
    char type[SL_DISK_PROBE_TEXT], *devices = work->disk->devices;

    SL_TRY(sl_disktest_open_folder(os, work->folder, &work->parent, err));
    const int fd = work->parent.fd;
    SL_TRY(sl_disktest_scan_contents(work->sl, work->folder, fd, contents, err));
    if (os->space(os->self, fd, &space) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_printable(work->folder).text);
    if (os->disk_names(os->self, fd, devices) != 0)
        devices[0] = '\0';
    const ssize_t partitions = os->volumes(os->self, fd, volumes, SL_OS_VOLUMES_MAX);
    work->test->probes->file_system(os, fd, type);

    f->file_system = reportable_file_system(type);
    f->results[SL_DISK_IDENTITY] = devices[0] != '\0' ? SL_DISK_PASSED : SL_DISK_UNKNOWN;
    f->results[SL_DISK_PARTITIONS] = partitions >= 0 ? SL_DISK_PASSED : SL_DISK_UNKNOWN;
    f->partitions = partitions > 0 ? (unsigned)partitions : 0;
    f->removable = space.removable || (os->medium(os->self, fd, &medium) == 0 && medium.card);
    /* The partitions of a built-in disk are never listed, so this check does not apply. */
    if (partitions == 0 && !f->removable)
        f->results[SL_DISK_PARTITIONS] = SL_DISK_SKIPPED;
    f->lower_cache = space.has_lower_cache || space.in_memory;
    f->read_only = contents->has_footage || space.read_only;
    /* On Windows, the disk that holds the system lists no partitions even if it is removable. */
    const bool single_volume = partitions == 1 || (partitions == 0 && !space.windows);
    f->spare = f->removable && !f->read_only && !is_virtual_device(space.device) &&
               contents->is_root && contents->empty && single_volume;
    if (!f->read_only && space.free_bytes < needed)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disk-full", .code = "disk-full"),
                          _("'%s' has %s free, but the test needs %s\n"
                            "  free some space, or choose a smaller test file with --clip-mb"),
                          sl_printable(work->folder).text,
                          sl_amount_format_bytes(space.free_bytes).text,
                          sl_amount_format_bytes(needed).text);
    const bool empty =
        contents->plugged && contents->empty && !has_other_data_partition(volumes, partitions);
    return work->test->capacity ? plan_capacity_test(work, empty, space.free_bytes, err) : SL_OK;
}

static sl_rc test_cache_bypass_on_largest_file(struct sl_disktest_work *work,
                                               const struct sl_disktest_contents *contents,
                                               struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FD file = { work->os, -1 };
    const uint64_t wanted = get_test_file_size(work->test), size = contents->largest_bytes;

    SL_TRY(sl_card_open(work->os, contents->root, &card, err));
    if (size > 0)
        file.fd = sl_card_open_path(card, sl_view_of(contents->largest), 0);
    return sl_disktest_check_cache_bypass(work, file.fd, size < wanted ? size : wanted, err);
}

/* The disk is inspected again after the question, because the user may swap the USB stick or copy
 * files to it before answering. */
static sl_rc offer_unplug_test(struct sl_disktest_work *work, struct sl_err *err)
{
    struct sl_disktest_contents contents;
    bool agreed = false;

    sl_disktest_work_clear(work);
    SL_TRY(work->test->may_pull(work->test->ctx, work->folder, &agreed, err));
    if (!agreed)
        return SL_OK;
    work->facts->results[SL_DISK_PULL] = SL_DISK_UNKNOWN;
    SL_TRY(inspect_disk(work, &contents, err));
    if (!work->facts->spare || !sl_disktest_create_work_dir(work))
        return SL_OK;
    const sl_rc rc = work->os->fsync(work->os->self, work->parent.fd) == 0
                         ? sl_disktest_test_unplug_during_write(work, err)
                         : SL_OK;
    sl_disktest_remove_work_dir(work);
    return rc;
}

static sl_rc test_disk_by_writing(struct sl_disktest_work *work, struct sl_err *err)
{
    SL_AUTO_FD file = { work->os, -1 };

    SL_TRY(sl_disktest_test_file_operations(work, get_test_file_size(work->test), err));
    /* The capacity test counts the disk's reads itself. The check of direct reads would fail every
     * honest NTFS disk. */
    if (work->test->capacity) {
        /* If the file stays, the disk is full too early, and the result is unknown. */
        (void)work->os->unlinkat(work->os->self, work->dir.fd, SL_DISK_TEST_FILE, 0);
        return sl_disktest_test_capacity(work, get_test_file_size(work->test), err);
    }
    if (work->facts->results[SL_DISK_READ_BACK] == SL_DISK_PASSED)
        file.fd = work->os->open(work->os->self, work->dir.fd, SL_DISK_TEST_FILE, O_RDONLY, 0, 0);
    return sl_disktest_check_cache_bypass(work, file.fd, get_test_file_size(work->test), err);
}

/* `buffers` has space for two chunks of SL_DISK_CHUNK bytes. If it is NULL, the disk is only
 * inspected. */
static sl_rc examine_disk(struct sl *sl, const struct sl_disktest *test,
                          struct sl_disktest_disk *disk, uint8_t *buffers, struct sl_err *err)
{
    SL_AUTO_CLEAR(disktest_work) work = { .sl = sl,
                                          .os = sl->os,
                                          .test = test,
                                          .disk = disk,
                                          .folder = disk->folder,
                                          .facts = &disk->facts,
                                          .parent = { sl->os, -1 },
                                          .dir = { sl->os, -1 } };
    struct sl_disktest_contents contents = { 0 };

    SL_TRY(inspect_disk(&work, &contents, err));
    if (buffers == NULL)
        return SL_OK;
    work.pattern = buffers;
    work.buffer = buffers + SL_DISK_CHUNK;
    if (disk->facts.read_only)
        return test_cache_bypass_on_largest_file(&work, &contents, err);
    if (!sl_disktest_record_result(&work, SL_DISK_CREATE, sl_disktest_create_work_dir(&work)))
        return SL_OK;
    const sl_rc rc = test_disk_by_writing(&work, err);
    sl_disktest_remove_work_dir(&work);
    SL_TRY(rc);
    if (!disk->facts.spare || test->may_pull == NULL || test->capacity ||
        disk->facts.results[SL_DISK_REMOVE] != SL_DISK_PASSED)
        return SL_OK;
    return offer_unplug_test(&work, err);
}

/* Each argument is a list of device names, such as "sda+sdb". */
static bool have_common_device(const char *first, const char *second)
{
    for (struct sl_view first_rest = sl_view_of(first); first_rest.len > 0;) {
        const struct sl_view a = sl_view_until(&first_rest, '+');
        for (struct sl_view second_rest = sl_view_of(second); second_rest.len > 0;) {
            const struct sl_view b = sl_view_until(&second_rest, '+');
            if (a.len == b.len && memcmp(a.at, b.at, a.len) == 0)
                return true;
        }
    }
    return false;
}

static void assign_physical_disk_numbers(const struct sl_disktest *test)
{
    unsigned count = 0;

    for (struct sl_disktest_disk *d = test->disks; d < test->disks + test->count; d++) {
        const struct sl_disktest_disk *same = test->disks;
        while (same < d && !have_common_device(same->devices, d->devices))
            same++;
        if (d->devices[0] != '\0')
            d->facts.physical_disk = same < d ? same->facts.physical_disk : ++count;
    }
}

sl_rc sl_disktest_run(struct sl *sl, const struct sl_disktest *test, struct sl_err *err)
{
    for (size_t i = 0; i < test->count; i++)
        SL_TRY(examine_disk(sl, test, &test->disks[i], NULL, err));
    assign_physical_disk_numbers(test);
    if (test->dry_run)
        return SL_OK;
    uint8_t *buffers = sl_aligned_alloc_small_pages((size_t)2 * SL_DISK_CHUNK);
    sl_rc rc = sl_check_alloc(buffers, err);
    for (size_t i = 0; rc == SL_OK && i < test->count; i++)
        rc = examine_disk(sl, test, &test->disks[i], buffers, err);
    free(buffers);
    return rc;
}

static bool any_disk_check_has_result(const struct sl_disktest *test,
                                      enum sl_disktest_result result)
{
    for (size_t i = 0; i < test->count; i++)
        for (unsigned check = 0; check < SL_DISK_CHECK_COUNT; check++)
            if (test->disks[i].facts.results[check] == result)
                return true;
    return false;
}

sl_rc sl_disktest_require_checks_passed(const struct sl_disktest *test, struct sl_err *err)
{
    if (any_disk_check_has_result(test, SL_DISK_FAILED))
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("disk-test-failed", .code = "disk-failed"),
            _("the disk test did not pass: a check failed\n"
              "  close other programs and test again, or try another disk or reader"));
    if (any_disk_check_has_result(test, SL_DISK_UNKNOWN))
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disk-test-unknown", .code = "disk-unknown"),
                          _("the disk test did not pass: the result of a check is unknown\n"
                            "  this does not mean that the disk is faulty"));
    return SL_OK;
}
