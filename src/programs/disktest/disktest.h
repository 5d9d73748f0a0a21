/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `rehearse --disks`: tests whether the user's own disks behave as an offload assumes. The results
 * are only shown and written to a report. No verdict depends on them.
 */
#pragma once

#include <safelight.h>

#include "base/limits.h"
#include "disktest/probes.h"

#define SL_DISK_TEST_MAX   32u          /* disks in one run */
#define SL_DISK_TEST_BYTES (256u << 20) /* default size of the test file */

enum sl_disktest_check {
    SL_DISK_IDENTITY,
    SL_DISK_PARTITIONS,
    SL_DISK_CREATE,
    SL_DISK_FLUSH,
    SL_DISK_RENAME,
    SL_DISK_LOCK,
    SL_DISK_READ_BACK,
    SL_DISK_UNALIGNED,
    SL_DISK_UNBUFFERED,
    SL_DISK_BUFFERED,
    SL_DISK_CAPACITY,
    SL_DISK_PULL,
    SL_DISK_REMOVE,
    SL_DISK_CHECK_COUNT,
};
enum sl_disktest_result { SL_DISK_SKIPPED, SL_DISK_PASSED, SL_DISK_FAILED, SL_DISK_UNKNOWN };

/* Everything that the report may contain. No member can hold a text from the user's machine. */
struct sl_disktest_facts {
    const char *file_system; /* one of our own constants */
    unsigned physical_disk;  /* from 1, equal for folders that share a disk; 0: unknown */
    unsigned partitions;     /* of a removable disk; 0: no table, built in, or unknown */
    bool removable;
    bool read_only;   /* it holds footage, or is write-protected */
    bool lower_cache; /* there is a cache below the device that counts the reads */
    bool spare;       /* an empty removable disk, which may be pulled */
    enum sl_disktest_result results[SL_DISK_CHECK_COUNT];
    int errors[SL_DISK_CHECK_COUNT]; /* errno of the call that failed, or 0 */
    /* The size of each read in the cache test, and how far the device's counter of bytes read rose
     * meanwhile. */
    uint64_t probe_bytes, buffered_bytes, unbuffered_bytes[2];
    unsigned flushed_files, lost_files; /* in the pull test */
};

struct sl_disktest_disk {
    const char *folder; /* set by the caller, who zeroes the rest */
    char devices[SL_OS_DISK_TEXT];
    uint64_t capacity_bytes; /* what the capacity test writes */
    struct sl_disktest_facts facts;
};

enum sl_disktest_step { SL_DISK_PULL_NOW, SL_DISK_PLUG_IN };

struct sl_disktest {
    const struct sl_disktest_probes *probes;
    struct sl_disktest_disk *disks;
    size_t count;
    uint64_t bytes; /* size of the test file, rounded up to whole MiB */
    bool dry_run;
    bool capacity; /* also fill each disk, which must be empty */
    /* Asks whether this spare stick may be pulled. NULL: nobody can answer, so none is pulled. */
    sl_rc (*may_pull)(void *ctx, const char *folder, bool *ret, struct sl_err *err);
    void (*instruct)(void *ctx, enum sl_disktest_step step);
    void *ctx;
};

/* Tests each disk and fills in its facts. A failed check is a result, not an error. A missing
 * folder, a full disk, or a disk that must not be filled is refused before anything is written. */
sl_rc sl_disktest_run(struct sl *sl, const struct sl_disktest *test, struct sl_err *err);
/* Returns SL_OK only if no check failed and none is unknown. */
sl_rc sl_disktest_require_checks_passed(const struct sl_disktest *test, struct sl_err *err);

/* Stable names, for JSON and the report. */
const char *sl_disktest_check_name(enum sl_disktest_check check);
const char *sl_disktest_result_name(enum sl_disktest_result result);

/* Chooses an unused path for the report in `folder`. Refuses a folder on a camera card. */
sl_rc sl_disktest_choose_report_path(struct sl *sl, const char *folder, char ret[SL_PATH_MAX],
                                     struct sl_err *err);
/* Writes the report, in English, to a new file. */
sl_rc sl_disktest_write_report(struct sl *sl, const struct sl_disktest *test, const char *path,
                               struct sl_err *err);
