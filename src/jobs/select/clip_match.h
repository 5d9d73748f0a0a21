/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves one reference of a cut to stored clips, independently of all other references.
 * clip_lookup.c finds the candidates, and clip_choice.c chooses among them.
 */
#pragma once

#include "select/cut_references.h"

struct sl_candidate {
    struct sl_indexed file;
    size_t row, key_row; /* in the index: its own row, and the first with its key */
    unsigned rank;       /* how well it serves as the media; 0: not at all, as a thumbnail */
    unsigned card_score, folder_score;
    bool exact;   /* it has the extension that the cut gives */
    size_t lead;  /* the position of its clip's main candidate, plus 1; 0: not chosen */
    uint64_t sum; /* of a main candidate: that of all files of the clip */
};

struct sl_clip_match { /* to start, set the first two fields and zero the rest; reusable */
    struct sl_clip_index *index;
    bool proxies; /* proxy clips are wanted instead of originals */
    enum sl_used_reason reason;
    struct sl_candidate *candidates; /* by key, then by roll; the caller frees them */
    size_t count, capacity;
    bool placed;                 /* the cut says which card it means */
    bool repeated;               /* the same cuts have referred to this name before */
    uint64_t origin;             /* hash of the folder or reel that the cut gives; 0: none */
    char hints[2 * SL_PATH_MAX]; /* see card_hints.h */
    struct sl_clip_keys keys;
};

sl_rc sl_clip_lookup(struct sl_clip_match *m, const struct sl_reference *ref, struct sl_err *err);
/* Sets `lead` in the candidates that are to be restored, and `placed`. */
enum sl_used_reason sl_clip_choose(struct sl_clip_match *m, enum sl_used_kind kind);
