/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The clips of a card, and which of them have a small copy that the camera wrote, by the table of
 * makers. Reads names and sizes only.
 */
#pragma once

#include "base/own.h"
#include "card/card.h"

#define SL_CLIPS_FOLDER "Proxy" /* where editing programs look for small copies, beside clips */

struct sl_clip {
    char *path; /* on the card */
    uint64_t bytes;
    char *copy; /* likewise, of its small copy; NULL: it has none */
    uint64_t copy_bytes;
    /* What its small copy is called in a roll of such: "CLIP/Proxy/C0001.MP4". NULL: no name is
     * left for one, since another clip there is called alike. */
    char *as;
};

struct sl_clips {
    struct sl_clip *at; /* in the order of their paths */
    size_t count;
    uint64_t beyond; /* further ones, where there is a limit */
};
void sl_clips_clear(struct sl_clips *c);

/* An observer of one walk. The caller owns *ret. */
struct sl_clips_seen;
sl_rc sl_clips_seen_new(struct sl_clips_seen **ret, struct sl_err *err);
void sl_clips_seen_free(struct sl_clips_seen *s);
SL_OWNED(clips_seen)
/* Before the walk: a recorder's files count as clips, too; and only the first `most` files are
 * remembered, fewer where their paths are very long. */
void sl_clips_with_sound(struct sl_clips_seen *s, size_t most);
/* Fits struct sl_card_seer. Never fails; sl_clips_find() tells of it. */
void sl_clips_see(void *seen, const struct sl_card_item *item);
/* The caller clears *ret. */
sl_rc sl_clips_find(const struct sl_clips_seen *s, struct sl_clips *ret, struct sl_err *err);
