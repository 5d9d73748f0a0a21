/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves one reference of a cut to stored clips, independently of all other references.
 * clip_lookup.c finds the candidates, and clip_choice.c chooses among them, with the help of
 * clip_timecode.c and clip_spanned.c.
 */
#pragma once

#include "cut_match/card_hints.h"
#include "cut_match/clip_times.h"
#include "cut_match/cut_references.h"

struct sl_clip_candidate {
    struct sl_clip_index_entry file;
    size_t row, key_row; /* in the index: its own row, and the first with its key */
    unsigned rank;       /* how well it serves as the media; 0: not at all, as a thumbnail */
    struct sl_card_agreement agreement;
    bool is_beaten;       /* another candidate agrees better with the path and reel in the cut */
    bool same_extension;  /* it has the extension that the cut gives */
    bool by_proxy_name;   /* the cut gives the name of its camera's proxy clip */
    bool doubtful_card;   /* the cut's folder or reel looks like the name of another card */
    bool awaits_original; /* it is a proxy clip that fits, and its original is not stored */
    bool fits_timecode;   /* its clip may have one of the timecodes in the cut */
    size_t primary;       /* the position of its clip's main candidate, plus 1; 0: not chosen */
    uint64_t hash_sum;    /* in a clip's main candidate: the `hash_sum` of all the clip's files */
};

struct sl_clip_match { /* to start, set the first three fields and zero the rest; reusable */
    struct sl_clip_index *index;
    struct sl_clip_times *times;
    bool proxies; /* proxy clips are wanted instead of originals */
    enum sl_used_reason reason;
    enum { SL_BY_FILE_NAME, SL_BY_CLIP_NAME, SL_BY_REEL } found_by;
    struct sl_clip_candidate *candidates; /* by key, then by roll; the caller frees them */
    size_t count, capacity;
    bool card_known;       /* the cut says which card it means */
    bool names_sound_file; /* the cut gives a name such as T01.WAV */
    bool names_original;   /* the cut names the chosen clip itself, and not its proxy clip */
    bool repeated;         /* the same cuts have referred to this name before */
    size_t file_row;       /* in the index: the stored file for the cut's file, plus 1; or 0 */
    uint64_t origin;       /* hash of the folder or reel that the cut gives; 0: none */
    char hints[2 * SL_PATH_MAX]; /* see card_hints.h */
    size_t folder_bytes;         /* of `hints`, without the reel */
    struct sl_clip_keys keys;
};

sl_rc sl_clip_match_resolve_reference(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                      struct sl_err *err);
/* Sets `card_known`, and sets `primary` in the candidates that are to be restored. */
sl_rc sl_clip_match_choose_files(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                                 enum sl_used_reason *ret, struct sl_err *err);

/* ---- clip_timecode.c ---- */

/* Clears `is_beaten` in a chosen clip that has a timecode of the cut which the unbeaten clips lack.
 * Sets *is_contradicted if there is one, and for video also if there is none. */
sl_rc sl_clip_match_check_path_by_timecode(struct sl_clip_match *m,
                                           const struct sl_cut_reference *ref,
                                           bool *is_contradicted, struct sl_err *err);
/* Clears `primary` and `awaits_original` for the clips that the cut's timecodes rule out. Sets
 * *is_decided if each use of the reference fits exactly one clip. */
sl_rc sl_clip_match_break_tie(struct sl_clip_match *m, const struct sl_cut_reference *ref,
                              bool *is_decided, struct sl_err *err);

/* ---- clip_spanned.c; the numbers are positions in `candidates` ---- */

/* Returns whether this clip key is unlikely to be on two cards by chance. */
bool sl_clip_match_is_name_unique(const char *key);
bool sl_clip_match_is_other_part(const struct sl_clip_index_entry *primary,
                                 const struct sl_clip_index_entry *file);
/* Returns whether this is a proxy clip whose original is not stored. */
bool sl_clip_match_lacks_original(const struct sl_clip_match *m, size_t proxy);
/* Returns whether `other` is in another roll, and may be more of the same take, or its proxy. */
bool sl_clip_match_continues(const struct sl_clip_match *m, size_t primary, size_t other);
/* Chooses the rest of a take from other rolls. Returns SL_USED_CERTAIN, SL_USED_SEVERAL if two
 * cards offer the same part, or SL_USED_PART_MISSING. */
enum sl_used_reason sl_clip_match_add_rest_of_take(struct sl_clip_match *m, size_t primary);
