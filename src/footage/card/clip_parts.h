/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks the numbered parts or frames of the clips on a card, to find clips that lack some.
 */
#pragma once

#include "card/camera_patterns.h"

#define SL_CLIP_PARTS_CLIPS_MAX 16384u

struct sl_clip_parts_range {
    uint64_t key;
    struct sl_camera_match name;
    uint32_t first, last, count; /* the range of numbers that it should have, and its files */
};

struct sl_clip_parts {                 /* starts as zeros; takes at most about 1 MiB */
    struct sl_clip_parts_range *clips; /* in the order of their first files */
    uint16_t *slots;                   /* hash table: index in `clips` plus 1, or 0 */
    size_t count;
    bool overflow; /* some clips are not tracked */
};

/* Counts the file if it is a part or frame. Files may come in any order. */
void sl_clip_parts_add_file(struct sl_clip_parts *parts, struct sl_view path);
bool sl_clip_parts_are_missing(const struct sl_clip_parts_range *clip);
void sl_clip_parts_clear(struct sl_clip_parts *parts);

/* Returns whether the file is one frame of a clip, and not a photo. */
bool sl_clip_parts_is_frame(struct sl_view path);
