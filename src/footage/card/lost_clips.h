/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the signs of a take that may be on the card, but in no file that can be read: an empty
 * clip, or a camera's description file without its clip (SAFE-36). It uses only names and sizes.
 */
#pragma once

#include "card/card.h"

/* Starts zeroed. It observes the caller's walk, so that a healthy card needs no further one. */
struct sl_lost_clips_scan {
    uint64_t last_video; /* a hash of its name */
    bool needs_search;
};
void sl_lost_clips_observe(struct sl_lost_clips_scan *scan, const struct sl_card_item *item);

/* Calls `found` for each empty clip, and for each description file that has no clip. */
sl_rc sl_lost_clips_search(struct sl_card *card, const struct sl_card_observer *found,
                           struct sl_err *err);

/* Returns whether sl_card_find_unread_data() would notice a lost take by the space that it uses. */
bool sl_lost_clips_are_measured(const struct sl_card *card);

/* Returns whether the item is a description file, as opposed to an empty clip. */
bool sl_lost_clips_is_description(const struct sl_card_item *item);

/* Returns whether `typed` means the file `path` of the card in the folder `card`. It may be the
 * file's name, its path, or a folder above it. A path may begin with `card`. */
bool sl_lost_clips_match_typed_path(const char *typed, const char *card, const char *path);
