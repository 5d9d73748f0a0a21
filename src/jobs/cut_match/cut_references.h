/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads cut files into a sorted list of the distinct media that they reference.
 */
#pragma once

#include <safelight.h>

#include "cut/cut.h"
#include "cut_match/clip_index.h"

/* How a reference was found. References are resolved in this order, because those from a later
 * source may merely repeat earlier ones. */
enum sl_cut_reference_source {
    SL_FROM_PARSER,
    SL_FROM_SCAN_WITH_HINTS, /* of a file that has no parser; with folders or a reel */
    SL_FROM_SCAN,
    SL_FROM_EXTRA_SCAN, /* of a file that was parsed too */
};

struct sl_cut_reference { /* must not be moved */
    enum sl_cut_reference_source source;
    enum sl_used_kind kind;
    uint64_t cuts;         /* a bit for each cut that has it */
    bool sound_track_only; /* it is used only on sound tracks of EDLs */
    bool is_sound_reel;    /* it was made by sound_reels.c: a camera's roll does not fit */
    bool seeks_take;       /* sound_reels.c only tries whether a recorder's file has this name */
    /* Each time that a cut has it is one use, with a row in the list. */
    const struct sl_name_index *list;
    size_t first_row, use_count;
    const char *path, *reel, *name;
    char text[SL_NAME_INDEX_NAME_MAX + 1];
};
#define SL_LATER_CUTS (UINT64_C(1) << 63) /* the bit that all cuts after the 63rd share */

/* Fails for a file that is absent or too large, without reading any. */
sl_rc sl_cut_references_check_readable(struct sl *sl, const struct sl_restore *job,
                                       struct sl_err *err);
/* Parses and scans the job's cuts, and describes each in `files`. The caller clears *ret, even
 * after a failure. */
sl_rc sl_cut_references_read(struct sl *sl, const struct sl_restore *job,
                             const struct sl_clip_index *index, struct sl_used_file *files,
                             struct sl_name_index *ret, struct sl_err *err);
/* Reads the reference at *row, and advances *row past its repeats. Returns false at the end. */
bool sl_cut_references_next(const struct sl_name_index *list, size_t *row,
                            struct sl_cut_reference *ret);
/* `use` is less than `use_count`. */
struct sl_cut_time sl_cut_references_time_of_use(const struct sl_cut_reference *ref, size_t use);
