/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An index of the selected rolls' files by clip key (clip_names/clip_name.h). It is paged: check
 * the selection with sl_selection_io_status() before acting on anything read.
 */
#pragma once

#include "clip_names/clip_name.h"
#include "media/time_span.h"
#include "select/selection.h"

struct sl_clip_index_span { /* bytes in the index's `data` */
    size_t at, bytes;
};

/* One row: a file, or consecutive frames, so a lookup costs the same for any number of them. */
struct sl_clip_index_entry {
    struct sl_clip_traits traits;
    /* normalised; for a proxy roll, the name of its originals' roll */
    struct sl_clip_index_span roll_name;
    struct sl_clip_index_span card;   /* `roll_name` without a suffix such as "~2" */
    struct sl_clip_index_span folder; /* normalised: "/private/m4root/clip/" */
    struct sl_clip_index_span files;
    /* hashes of `card` and `folder`; Panasonic P2's folders count as one */
    uint64_t card_id, folder_id;
    uint64_t hash_sum; /* sum of the first 8 bytes of each file's SHA-256 */
    size_t roll;       /* its position in the selection */
    bool in_proxy_roll, is_p2;
    bool several_names;      /* files with different names in the cuts have led to it */
    uint32_t clip;           /* once selected: its clip's index in the report, plus 1 */
    uint64_t referring_cuts; /* a bit for each cut that has referred to it */
    /* hashes of the latest of those names, and of its two suffixes (sl_clip_suffix); or 0 */
    uint64_t name_in_cut, copy_suffix, proxy_suffix;
    bool span_was_read; /* see clip_times.h */
    struct sl_time_span span;
};

struct sl_clip_index {
    struct sl_name_index rows;    /* of sl_clip_index_entry: by key, then by roll */
    struct sl_name_index cards;   /* normalised names of all rolls, selected or not */
    struct sl_name_index folders; /* normalised names of the selected rolls' folders */
    /* By the mark of a name (restore/name_mark.h): the span of a file's key, or of a folder's or
     * roll's normalised name. */
    struct sl_name_index marks;
    struct sl_paged data;
    size_t max_words; /* the largest number of words in a file's name */
    /* a roll that was uploaded is unreadable, or may be at unreachable keepers */
    bool may_be_incomplete;
};

/* The caller clears *ret, even after a failure. */
sl_rc sl_clip_index_build(struct sl *sl, const struct sl_production *prod,
                          const struct sl_selection *selection, struct sl_clip_index *ret,
                          struct sl_err *err);
void sl_clip_index_clear(struct sl_clip_index *index);

struct sl_clip_index_entry sl_clip_index_get(const struct sl_clip_index *index, size_t row);
/* Copies a text to `ret`, and returns `ret`. */
const char *sl_clip_index_copy_text(const struct sl_clip_index *index,
                                    struct sl_clip_index_span text, char ret[SL_PATH_MAX + 1]);
/* Takes the first file off a copy of a row's `files`. Returns false at the end. */
bool sl_clip_index_next_file(const struct sl_clip_index *index, struct sl_clip_index_span *files,
                             char path[SL_PATH_MAX + 1], uint64_t *size);
/* If `key` ends with the mark that a restore gives to a stored file's name, writes that file's key
 * and returns true. */
bool sl_clip_index_find_marked_key(const struct sl_clip_index *index, const char *key,
                                   char ret[SL_PATH_MAX + 1]);
/* In normalised folders, replaces each name that has such a mark by the stored one. */
void sl_clip_index_unmark_folders(const struct sl_clip_index *index, char folders[SL_PATH_MAX + 1]);
/* Returns a short hash of a text, to test for equality. It is never 0. */
uint64_t sl_clip_index_hash_name(const char *text);
