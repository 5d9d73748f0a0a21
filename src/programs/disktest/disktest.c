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

#define MARGIN_BYTES (16u << 20) /* free space for the small files and the pull test */

static uint64_t file_bytes(const struct sl_disk_test *test)
{
    return (test->bytes + SL_DISK_PIECE - 1) / SL_DISK_PIECE * SL_DISK_PIECE;
}

/* A driver can call its file system anything, so only these names reach the report. */
static const char *known_file_system(const char *type)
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
static bool is_container(const char *device)
{
    static const char *const prefixes[] = { "/dev/loop", "/dev/mapper/", "/dev/dm-", "/dev/md" };

    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (strncmp(device, prefixes[i], strlen(prefixes[i])) == 0)
            return true;
    return false;
}

/* Opens the disk and describes it, without writing. */
static sl_rc inspect(struct sl_disk_work *w, char devices[SL_OS_DISK_TEXT],
                     struct sl_disk_contents *contents, struct sl_err *err)
{
    const struct sl_os *os = w->os;
    const uint64_t needed = file_bytes(w->test) + MARGIN_BYTES;
    struct sl_disk_facts *f = w->facts;
    struct sl_os_volume volumes[SL_OS_VOLUMES_MAX];
    struct sl_os_space space = { 0 };
    struct sl_os_medium medium = { 0 };
    char type[SL_DISK_PROBE_TEXT];

    SL_TRY(sl_disk_open(os, w->folder, &w->parent, err));
    const int fd = w->parent.fd;
    SL_TRY(sl_disk_contents(w->sl, w->folder, fd, contents, err));
    if (os->space(os->self, fd, &space) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_show(w->folder).text);
    if (os->disk(os->self, fd, devices) != 0)
        devices[0] = '\0';
    const ssize_t partitions = os->volumes(os->self, fd, volumes, SL_OS_VOLUMES_MAX);
    w->test->probes->file_system(os, fd, type);

    f->file_system = known_file_system(type);
    f->results[SL_DISK_IDENTITY] = devices[0] != '\0' ? SL_DISK_PASSED : SL_DISK_UNKNOWN;
    f->results[SL_DISK_PARTITIONS] = partitions >= 0 ? SL_DISK_PASSED : SL_DISK_UNKNOWN;
    f->partitions = partitions > 0 ? (unsigned)partitions : 0;
    f->removable = space.unplugs || (os->medium(os->self, fd, &medium) == 0 && medium.card);
    if (partitions == 0 && !f->removable) /* those of a built-in disk are never listed */
        f->results[SL_DISK_PARTITIONS] = SL_DISK_SKIPPED;
    f->lower_cache = space.cached_below || space.in_memory;
    f->only_read = contents->footage || space.read_only;
    /* On Windows, the disk that holds the system lists no partitions even if it is removable. */
    const bool alone = partitions == 1 || (partitions == 0 && !space.windows);
    f->spare = f->removable && !f->only_read && !is_container(space.device) && contents->is_root &&
               contents->empty && alone;
    if (!f->only_read && space.free_bytes < needed)
        return SL_FAIL_AS("disk-full", err, SL_E_SYSTEM,
                          _("'%s' has %s free, but the test needs %s\n"
                            "  free some space, or choose a smaller test file with --clip-mb"),
                          sl_show(w->folder).text, sl_amount_of(space.free_bytes).text,
                          sl_amount_of(needed).text);
    return SL_OK;
}

static sl_rc test_by_reading(struct sl_disk_work *w, const struct sl_disk_contents *contents,
                             struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FD file = { w->os, -1 };
    const uint64_t wanted = file_bytes(w->test), size = contents->largest_bytes;

    SL_TRY(sl_card_open(w->os, contents->top, &card, err));
    if (size > 0)
        file.fd = sl_card_reach(card, sl_view_of(contents->largest), 0);
    return sl_disk_try_cache(w, file.fd, size < wanted ? size : wanted, err);
}

/* The user can take long to answer, and may change the stick or copy files to it meanwhile. */
static sl_rc offer_pull(struct sl_disk_work *w, char devices[SL_OS_DISK_TEXT], struct sl_err *err)
{
    struct sl_disk_contents contents;
    bool agreed = false;

    sl_disk_work_clear(w);
    SL_TRY(w->test->may_pull(w->test->who, w->folder, &agreed, err));
    if (!agreed)
        return SL_OK;
    w->facts->results[SL_DISK_PULL] = SL_DISK_UNKNOWN;
    SL_TRY(inspect(w, devices, &contents, err));
    if (!w->facts->spare || !sl_disk_work_create(w))
        return SL_OK;
    const sl_rc rc =
        w->os->fsync(w->os->self, w->parent.fd) == 0 ? sl_disk_try_pull(w, err) : SL_OK;
    sl_disk_work_remove(w);
    return rc;
}

static sl_rc test_by_writing(struct sl_disk_work *w, struct sl_err *err)
{
    SL_AUTO_FD file = { w->os, -1 };

    SL_TRY(sl_disk_try_calls(w, file_bytes(w->test), err));
    if (w->facts->results[SL_DISK_READ_BACK] == SL_DISK_PASSED)
        file.fd = w->os->open(w->os->self, w->dir.fd, SL_DISK_TEST_FILE, O_RDONLY, 0, 0);
    return sl_disk_try_cache(w, file.fd, file_bytes(w->test), err);
}

/* `memory` holds two pieces. If it is NULL, the disk is only inspected. */
static sl_rc test_disk(struct sl *sl, const struct sl_disk_test *test, struct sl_tested_disk *disk,
                       uint8_t *memory, struct sl_err *err)
{
    SL_AUTO_CLEAR(disk_work) w = { .sl = sl,
                                   .os = sl->os,
                                   .test = test,
                                   .folder = disk->folder,
                                   .facts = &disk->facts,
                                   .parent = { sl->os, -1 },
                                   .dir = { sl->os, -1 } };
    struct sl_disk_contents contents = { 0 };

    SL_TRY(inspect(&w, disk->devices, &contents, err));
    if (memory == NULL)
        return SL_OK;
    w.pattern = memory;
    w.buffer = memory + SL_DISK_PIECE;
    if (disk->facts.only_read)
        return test_by_reading(&w, &contents, err);
    if (!sl_disk_record(&w, SL_DISK_CREATE, sl_disk_work_create(&w)))
        return SL_OK;
    const sl_rc rc = test_by_writing(&w, err);
    sl_disk_work_remove(&w);
    SL_TRY(rc);
    if (!disk->facts.spare || test->may_pull == NULL ||
        disk->facts.results[SL_DISK_REMOVE] != SL_DISK_PASSED)
        return SL_OK;
    return offer_pull(&w, disk->devices, err);
}

/* Each text is a list such as "sda+sdb". */
static bool share_device(const char *one, const char *other)
{
    for (struct sl_view ones = sl_view_of(one); ones.len > 0;) {
        const struct sl_view a = sl_view_until(&ones, '+');
        for (struct sl_view others = sl_view_of(other); others.len > 0;) {
            const struct sl_view b = sl_view_until(&others, '+');
            if (a.len == b.len && memcmp(a.at, b.at, a.len) == 0)
                return true;
        }
    }
    return false;
}

static void number_physical_disks(const struct sl_disk_test *test)
{
    unsigned count = 0;

    for (struct sl_tested_disk *d = test->disks; d < test->disks + test->count; d++) {
        const struct sl_tested_disk *same = test->disks;
        while (same < d && !share_device(same->devices, d->devices))
            same++;
        if (d->devices[0] != '\0')
            d->facts.physical_disk = same < d ? same->facts.physical_disk : ++count;
    }
}

sl_rc sl_disk_test_run(struct sl *sl, const struct sl_disk_test *test, struct sl_err *err)
{
    for (size_t i = 0; i < test->count; i++)
        SL_TRY(test_disk(sl, test, &test->disks[i], NULL, err));
    number_physical_disks(test);
    if (test->dry_run)
        return SL_OK;
    uint8_t *memory = sl_pages_new_small((size_t)2 * SL_DISK_PIECE);
    sl_rc rc = sl_have(memory, err);
    for (size_t i = 0; rc == SL_OK && i < test->count; i++)
        rc = test_disk(sl, test, &test->disks[i], memory, err);
    free(memory);
    return rc;
}

static bool has_result(const struct sl_disk_test *test, enum sl_disk_result result)
{
    for (size_t i = 0; i < test->count; i++)
        for (unsigned check = 0; check < SL_DISK_CHECKS; check++)
            if (test->disks[i].facts.results[check] == result)
                return true;
    return false;
}

sl_rc sl_disk_test_outcome(const struct sl_disk_test *test, struct sl_err *err)
{
    if (has_result(test, SL_DISK_FAILED))
        return SL_FAIL_AS(
            "disk-failed", err, SL_E_SYSTEM,
            _("the disk test did not pass: a check failed\n"
              "  close other programs and test again, or try another disk or reader"));
    if (has_result(test, SL_DISK_UNKNOWN))
        return SL_FAIL_AS("disk-unknown", err, SL_E_SYSTEM,
                          _("the disk test did not pass: the result of a check is unknown\n"
                            "  this does not mean that the disk is faulty"));
    return SL_OK;
}
