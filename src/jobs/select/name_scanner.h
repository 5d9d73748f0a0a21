/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts possible clip names from a text. The caller, which knows the clips, decides whether each
 * one is a match.
 */
#pragma once

#include "base/bytes.h"

#define SL_MENTION_WORDS 16u   /* maximum words in a name */
#define SL_MENTION_BYTES 4096u /* maximum bytes of a name, and of the folders before it */

struct sl_mention {
    const char *name;    /* lower case, one space between words */
    const char *written; /* the same in its original case */
    /* the folders before it, and the reels of its event: "/volumes/cut/a001/" */
    const char *place, *reels;
    bool whole;    /* it is an entire value, or the entire last component of a path */
    bool labelled; /* whole, and labelled as a clip's name: "CLIP NAME: " */
    bool reel;     /* a reel in an edit list, where it has at most 8 letters */
    bool event;  /* a reel that starts a new event; everything until the next event belongs to it */
    bool markup; /* a keyword of the format, unless it is a file name */
};
/* Set *taken if the name matches a clip. Shorter candidates that end at the same place are then
 * skipped. */
typedef sl_rc sl_mention_each(void *who, const struct sl_mention *m, bool *taken,
                              struct sl_err *err);
/* Call `each` for every candidate of up to `most` words. Fails if `each` fails or memory runs
 * out. */
sl_rc sl_mentions_read(struct sl_view file, size_t most, sl_mention_each *each, void *who,
                       struct sl_err *err);
