/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills a folder with numbered files, and reads them back. Each sector has its own number and is
 * otherwise zero: random bytes would look like hidden footage. A counterfeit disk has less memory
 * than it claims, so it drops writes or overwrites earlier ones.
 */
#pragma once

#include <safelight.h>

#include "base/os.h"
#include "base/own.h"

/* The caller sets the members up to `all_bytes`, and zeroes the rest. */
struct sl_fill {
    struct sl *sl;
    int dir;             /* borrowed; the caller may replace it between calls */
    const char *name;    /* for progress */
    uint64_t file_bytes; /* a multiple of 1 MiB */
    int read_flags;      /* 0 or O_DIRECT */
    /* Reads past the cache. If it is NULL, or fails with ENOTSUP, the read is an ordinary one. */
    ssize_t (*read)(const struct sl_os *os, int fd, void *to, size_t count, off_t at);
    uint64_t all_bytes; /* what is expected to fit; 0: unknown */

    uint64_t bytes;      /* in all files */
    uint64_t kept_bytes; /* in those of an earlier run */
    struct sl_buf sizes; /* a uint64_t for each file */
    uint8_t *buffers;
    int errnum;    /* of the call that failed, or 0 */
    bool has_lost; /* the disk has lost or changed data */
};
void sl_fill_clear(struct sl_fill *fill);

/* Both ways of writing also read samples, because a counterfeit may claim days of writing. */

/* Writes `all_bytes`. */
sl_rc sl_fill_write_all(struct sl_fill *fill, struct sl_err *err);
/* Writes until not even one sector fits. The caller must check that the disk is still there. */
sl_rc sl_fill_write_until_full(struct sl_fill *fill, struct sl_err *err);
sl_rc sl_fill_verify(struct sl_fill *fill, struct sl_err *err);

/* Keeps the complete files of an interrupted run, and removes its others. */
sl_rc sl_fill_resume(struct sl_fill *fill, struct sl_err *err);
sl_rc sl_fill_remove(struct sl_fill *fill, struct sl_err *err);

/* Whether a path below the folder is one of these files, or a browser's swap file of one. */
bool sl_fill_is_own_path(const char *path);
/* Whether a write may have failed with this errno because the disk is full. */
bool sl_fill_may_be_full(const struct sl_fill *fill, int errnum);
