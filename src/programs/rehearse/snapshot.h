/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A snapshot of a card, recorded before the raid and compared with the restored files afterwards.
 * It covers every path, type, mode (except setuid and setgid, which restore never sets), time to
 * the nanosecond, size and SHA-256, and extra files are detected. The snapshot is a file in walk
 * order, so memory use does not grow with the card.
 */
#pragma once

#include "base/limits.h"
#include "base/os.h"

#define SL_SNAPSHOT_MESSAGES_MAX 8u /* differences that are described; the rest are only counted */

/* Called after every piece that is read. A failure stops the work. */
typedef sl_rc sl_snapshot_progress_fn(void *ctx, uint64_t bytes, const char *path,
                                      struct sl_err *err);

struct sl_snapshot_job {
    const struct sl_os *os;
    int dir;                              /* folder of the snapshot file */
    const char *file;                     /* its name there */
    sl_snapshot_progress_fn *on_progress; /* may be NULL */
    void *ctx;
};

struct sl_snapshot_totals { /* totals of a walk */
    uint64_t files, folders, bytes;
    /* links and special files: reported, never followed, not expected to be restored */
    uint64_t left_out;
};

/* Walk the card at `path`, read every file, and write the snapshot file, which must not exist. */
sl_rc sl_snapshot_create(const struct sl_snapshot_job *job, const char *path,
                         struct sl_snapshot_totals *ret, struct sl_err *err);

struct sl_snapshot_diff {
    struct sl_snapshot_totals same; /* restored exactly */
    uint64_t missing;               /* in the snapshot, but not restored */
    uint64_t extra;                 /* restored, but not in the snapshot */
    uint64_t different;             /* in both, but different */
    unsigned message_count;
    /* "'A001/x.mxf' has different content"; escaped */
    char messages[SL_SNAPSHOT_MESSAGES_MAX][256];
};
/* Compare the files at `path` with the snapshot. SL_OK means only that the comparison was made;
 * sl_snapshot_matches() says whether everything matches. */
sl_rc sl_snapshot_compare(const struct sl_snapshot_job *job, const char *path,
                          struct sl_snapshot_diff *ret, struct sl_err *err);
bool sl_snapshot_matches(const struct sl_snapshot_diff *diff);
