/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the clips on a card and pairs them with the proxy clips that the camera wrote, using the
 * table of manufacturers. It reads only names and sizes.
 */
#pragma once

#include "base/own.h"
#include "card/card.h"

#define SL_PROXY_FOLDER "Proxy" /* subfolder in which editing programs look for proxy clips */

struct sl_proxy_pair {
    char *path; /* path on the card */
    uint64_t bytes;
    char *proxy; /* path of its proxy clip on the card; NULL if it has none */
    uint64_t proxy_bytes;
    int64_t mtime_s; /* of the camera's proxy clip, or else of the clip */
    /* The path of its proxy in the proxy roll, such as "CLIP/Proxy/C0001.MP4". NULL if another clip
     * in the folder already takes that name. */
    char *roll_path;
    /* These are set only after sl_proxy_scan_for_proxy_roll(). */
    char *small_path; /* like `roll_path`, for a generated proxy, which may have another format */
    bool is_sound;    /* `roll_path` is its own path, because it serves as its own proxy */
    bool is_unsupported; /* the estimate has found that its format cannot be converted */
};

struct sl_proxy_pairs {
    struct sl_proxy_pair *at; /* sorted by path */
    size_t count;
    uint64_t omitted; /* clips omitted because of a limit */
};
void sl_proxy_pairs_clear(struct sl_proxy_pairs *pairs);

/* Whether the path alone shows a camera's proxy clip, or a sound recording. */
bool sl_proxy_pairs_is_proxy(const char *path);
bool sl_proxy_pairs_is_audio(const char *path);
/* Whether the extension is that of a clip or of a sound recording. */
bool sl_proxy_pairs_is_recording(const char *path);

/* An observer that collects the clips during one walk. The caller owns *ret. */
struct sl_proxy_scan;
sl_rc sl_proxy_scan_new(struct sl_proxy_scan **ret, struct sl_err *err);
void sl_proxy_scan_free(struct sl_proxy_scan *scan);
SL_OWNED(proxy_scan)
/* Makes audio recordings count as clips too, and keeps only the first `max_files` files (fewer if
 * their paths are very long). Call this before the walk. */
void sl_proxy_scan_include_audio(struct sl_proxy_scan *scan, size_t max_files);
/* The same for sound in any format. If `max_files` is 0, there is no limit. */
void sl_proxy_scan_for_proxy_roll(struct sl_proxy_scan *scan, size_t max_files);
/* The callback for struct sl_card_observer. It returns no error; sl_proxy_pairs_find() reports any
 * failure. */
void sl_proxy_scan_add_if_media(void *ctx, const struct sl_card_item *item);
/* Returns the clips that were seen. The caller clears *ret. */
sl_rc sl_proxy_pairs_find(const struct sl_proxy_scan *scan, struct sl_proxy_pairs *ret,
                          struct sl_err *err);
