/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the clips on a card and pairs them with the proxy clips that the camera wrote, using the
 * table of manufacturers. It reads only names and sizes.
 */
#pragma once

#include "base/own.h"
#include "card/card.h"

#define SL_CLIPS_FOLDER "Proxy" /* subfolder in which editing programs look for proxy clips */

struct sl_clip {
    char *path; /* path on the card */
    uint64_t bytes;
    char *copy; /* path of its proxy clip on the card; NULL if it has none */
    uint64_t copy_bytes;
    /* The path of its proxy in the proxy roll, such as "CLIP/Proxy/C0001.MP4". NULL if another clip
     * in the folder already takes that name. */
    char *as;
};

struct sl_clips {
    struct sl_clip *at; /* sorted by path */
    size_t count;
    uint64_t beyond; /* clips omitted because of a limit */
};
void sl_clips_clear(struct sl_clips *c);

/* Whether the path alone shows a camera's proxy clip, or a sound recording. */
bool sl_clips_is_proxy(const char *path);
bool sl_clips_is_sound(const char *path);

/* An observer that collects the clips during one walk. The caller owns *ret. */
struct sl_clips_seen;
sl_rc sl_clips_seen_new(struct sl_clips_seen **ret, struct sl_err *err);
void sl_clips_seen_free(struct sl_clips_seen *s);
SL_OWNED(clips_seen)
/* Makes audio recordings count as clips too, and keeps only the first `most` files (fewer if their
 * paths are very long). Call this before the walk. */
void sl_clips_with_sound(struct sl_clips_seen *s, size_t most);
/* The callback for struct sl_card_seer. It returns no error; sl_clips_find() reports any
 * failure. */
void sl_clips_see(void *seen, const struct sl_card_item *item);
/* Returns the clips that were seen. The caller clears *ret. */
sl_rc sl_clips_find(const struct sl_clips_seen *s, struct sl_clips *ret, struct sl_err *err);
