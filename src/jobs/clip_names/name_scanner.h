/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts possible clip names from a text. The caller, which knows the clips, decides whether each
 * one is a match.
 */
#pragma once

#include "base/bytes.h"

#define SL_SCANNED_NAME_WORDS 16u   /* maximum words in a name */
#define SL_SCANNED_NAME_BYTES 4096u /* maximum bytes of a name, and of the folders before it */

struct sl_scanned_name {
    const char *name;    /* lower case, one space between words */
    const char *written; /* the same in its original case */
    /* the folders before it, and the reels of its event: "/volumes/cut/a001/" */
    const char *folders, *reels;
    bool is_whole_value; /* it is an entire value, or the entire last component of a path */
    bool labelled;       /* whole, and labelled as a clip's name: "CLIP NAME: " */
    bool is_reel;        /* a reel in an edit list, where it has at most 8 letters */
    /* a reel that starts a new event; everything until the next event belongs to it */
    bool starts_event;
    bool is_markup; /* a keyword of the format, unless it is a file name */
};
/* The callback sets *matched if the name matches a clip. Shorter candidates that end at the same
 * word are then skipped. */
typedef sl_rc sl_scanned_name_fn(void *ctx, const struct sl_scanned_name *scanned, bool *matched,
                                 struct sl_err *err);
/* Calls `callback` for every candidate of up to `max_words` words. Fails if it fails or memory runs
 * out. */
sl_rc sl_name_scanner_find_clip_names(struct sl_view file, size_t max_words,
                                      sl_scanned_name_fn *callback, void *ctx, struct sl_err *err);
