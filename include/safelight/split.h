/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores a large clip in pieces, and verifies pieces that were saved earlier.
 */
#ifndef SAFELIGHT_SPLIT_H
#define SAFELIGHT_SPLIT_H

#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_split {
    struct sl_key_location at;
    const char *what; /* a file's whole path: "camera/A001/CLIP/C0001.MP4" */
    /* for sl_split_piece() */
    uint64_t piece_bytes; /* of every piece but the last */
    uint64_t piece;       /* counted from 1 */
    const char *out;      /* must not exist; "-": standard output */
    /* for sl_split_verify(): the pieces in their order, or the joined file */
    const char *const *files;
    size_t file_count;
};

struct sl_split_done {
    uint64_t clip_bytes;
    uint64_t bytes;  /* written, or verified */
    uint64_t pieces; /* how many the clip has; 0 after sl_split_verify() */
};

/* Writes one piece. Every byte is authenticated, and `out` appears only when it is complete.
 * SL_E_MISSING: no such file in the production. SL_E_USAGE: the clip has no such piece. */
sl_rc sl_split_piece(struct sl *sl, const struct sl_split *job, struct sl_split_done *ret,
                     struct sl_err *err);
/* Compares the size and SHA-256 of the files, one after another, with those of the original.
 * SL_E_BROKEN: they differ. */
sl_rc sl_split_verify(struct sl *sl, const struct sl_split *job, struct sl_split_done *ret,
                      struct sl_err *err);

#endif
