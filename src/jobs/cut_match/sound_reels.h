/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Follows the reels on an EDL's sound tracks. For synchronised sound, Avid gives the sound roll as
 * the reel and a camera clip as the source file, so one reference means two pieces of media.
 */
#pragma once

#include "cut_match/clip_match.h"

struct sl_sound_reels { /* to start, set the first three fields and zero the rest */
    struct sl_clip_match *match;
    /* Receives each piece of media, while `match` has its result. */
    sl_rc (*report)(void *ctx, const struct sl_cut_reference *ref, struct sl_err *err);
    void *ctx;
    struct sl_name_index reels;
};

/* Notes on which kind of track the cuts use each reel. Call this first. */
sl_rc sl_sound_reels_collect(struct sl_sound_reels *s, const struct sl_name_index *references,
                             struct sl_err *err);
void sl_sound_reels_clear(struct sl_sound_reels *s);

/* Returns whether the reel of `ref`, which `match` has just resolved, may be other media. */
bool sl_sound_reels_is_separate(const struct sl_sound_reels *s, const struct sl_cut_reference *ref);
/* For such a reference, reports the take or else its sound roll, and then the camera clip. */
sl_rc sl_sound_reels_report_media(struct sl_sound_reels *s, struct sl_cut_reference *ref,
                                  struct sl_err *err);
