/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Visits the folders that contain a path, up to the top of its disk.
 */
#pragma once

#include "base/err.h"
#include "base/os.h"

/* A folder with an entry of this name stands for a whole computer, and its subfolders for disks. */
#define SL_ANCESTORS_REHEARSAL_MARK ".safelight-rehearsal"

struct sl_ancestor {
    int fd;            /* it may be open only as a path */
    struct stat st;    /* of this folder */
    struct stat child; /* of the folder that was visited before it, or zeros */
    unsigned depth;    /* 0: the path itself; 1: the nearest folder above it */
    bool is_portable;  /* it is the top of a disk that can be unplugged and carried away */
    bool has_user;     /* it is the user's home folder, or contains it */
    bool is_downloads; /* it is the folder Downloads in the user's home folder */
};

typedef sl_rc sl_ancestors_visit_fn(void *ctx, const struct sl_ancestor *at, struct sl_err *err);

/* Begins with `path` if that is a folder, and otherwise with the nearest folder above it. Visits
 * nothing if its drive is missing. A failure of `visit` ends the walk, and is returned. */
sl_rc sl_ancestors_each(const struct sl_os *os, const char *path, sl_ancestors_visit_fn *visit,
                        void *ctx, struct sl_err *err);
/* Does the same from an open folder. */
sl_rc sl_ancestors_each_from(const struct sl_os *os, int folder, sl_ancestors_visit_fn *visit,
                             void *ctx, struct sl_err *err);

bool sl_ancestors_is_same_file(const struct stat *a, const struct stat *b);
