/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds empty clips, and pairs Sony's and P2's description files with their clips.
 */
#include "card/lost_clips.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/extensions.h"
#include "card/camera_patterns.h"
#include "card/clip_kind.h"
#include "card/internal.h"
#include "card/notices.h"
#include "card/proxy_pairs.h"

#define SONY_SUFFIX_BYTES 3u /* "M01" of a description file, or "S03" of a proxy clip */
/* Recordings that are not counted as clips elsewhere, and cameras' files for an unfinished take. */
#define OTHER_RECORDINGS  "3ga|braw2|ds2|dsf|dss|krw|mdt|rmf|rsv"

static bool matches(const char *pattern, const struct sl_card_item *item)
{
    struct sl_camera_match unused;

    return sl_camera_match_pattern(pattern, sl_card_item_path(item), false, &unused);
}

/* Hashes the file's name, without its extension and the `suffix_bytes` before that. */
static uint64_t hash_clip_name(const struct sl_card_item *item, size_t suffix_bytes)
{
    const char *slash = strrchr(item->path, '/'), *name = slash != NULL ? slash + 1 : item->path;
    const size_t len = (size_t)(strrchr(name, '.') - name) - suffix_bytes;

    return sl_camera_hash_folded_path((struct sl_view){ (const uint8_t *)name, len }, (locale_t)0);
}

static bool is_live_file(const struct sl_card_item *item)
{
    return item->type == SL_CARD_FILE && !item->is_os_file && !matches("._*", item) &&
           !sl_notices_is_in_trash(item->path);
}

static bool is_empty_clip(const struct sl_card_item *item)
{
    const char *dot = strrchr(item->path, '.');

    if (item->stamp.size > 0 || !is_live_file(item))
        return false;
    return sl_proxy_pairs_is_recording(item->path) ||
           sl_clip_kind_of(item->path) == SL_CLIP_KIND_FRAME ||
           (dot != NULL && sl_extensions_include(OTHER_RECORDINGS, dot + 1));
}

static bool is_p2_description(const struct sl_card_item *item)
{
    return matches("CONTENTS/CLIP/*.XML", item);
}

/* Sony's edit lists and takes also have an M01.XML, but no video, and are in other folders. */
bool sl_lost_clips_is_description(const struct sl_card_item *item)
{
    return (is_p2_description(item) || matches("CLIP/*M01.XML", item) ||
            matches("CLIP/*/*M01.XML", item) || matches("CLPR/*/*M01.XML", item)) &&
           is_live_file(item);
}

static uint64_t hash_described_name(const struct sl_card_item *item)
{
    return hash_clip_name(item, is_p2_description(item) ? 0 : SONY_SUFFIX_BYTES);
}

/* A clip that is unreadable or left out counts too, because the verdict already names it. */
static bool is_video(const struct sl_card_item *item)
{
    const enum sl_clip_kind kind = sl_clip_kind_of(item->path);

    return item->type != SL_CARD_FOLDER &&
           (kind == SL_CLIP_KIND_VIDEO || kind == SL_CLIP_KIND_PROXY);
}

/* A walk lists C0001.MP4 directly before C0001M01.XML. */
void sl_lost_clips_observe(struct sl_lost_clips_scan *scan, const struct sl_card_item *item)
{
    if (is_video(item))
        scan->last_video = hash_clip_name(item, 0);
    if (is_empty_clip(item) ||
        (sl_lost_clips_is_description(item) && hash_described_name(item) != scan->last_video))
        scan->needs_search = true;
}

/* ---- searching the whole card ---- */

struct search {
    const struct sl_card_observer *found;
    struct sl_buf *videos, *sony_proxies; /* hashes of the clips' names */
    bool has_originals;
};

static sl_rc add_hash(struct sl_buf *hashes, uint64_t hash, struct sl_err *err)
{
    return sl_buf_put(hashes, (struct sl_view){ (const uint8_t *)&hash, sizeof hash }, err);
}

static int compare_hashes(const void *a, const void *b)
{
    const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    return (x > y) - (x < y);
}

static void sort_hashes(struct sl_buf *hashes)
{
    if (hashes->len > 0)
        qsort(hashes->at, hashes->len / sizeof(uint64_t), sizeof(uint64_t), compare_hashes);
}

static bool has_hash(const struct sl_buf *hashes, uint64_t hash)
{
    return hashes->len > 0 && bsearch(&hash, hashes->at, hashes->len / sizeof hash, sizeof hash,
                                      compare_hashes) != NULL;
}

static sl_rc collect_video(struct search *s, const struct sl_card_item *item, struct sl_err *err)
{
    if (!is_video(item))
        return SL_OK;
    if (matches("*S!!.MP4", item) || matches("*S!!.MXF", item))
        SL_TRY(add_hash(s->sony_proxies, hash_clip_name(item, SONY_SUFFIX_BYTES), err));
    else
        s->has_originals |= is_live_file(item);
    return add_hash(s->videos, hash_clip_name(item, 0), err);
}

/* A Sony camera can record only its proxy clips onto a second card. Among originals, however,
 * C0003S03.MP4 is one more sign that C0003.MP4 should be there. */
static bool has_described_clip(const struct search *s, const struct sl_card_item *item)
{
    const uint64_t name = hash_described_name(item);

    return has_hash(s->videos, name) || (!s->has_originals && has_hash(s->sony_proxies, name));
}

static sl_rc report_if_lost(struct search *s, const struct sl_card_item *item, struct sl_err *err)
{
    (void)err;
    if (is_empty_clip(item) || (sl_lost_clips_is_description(item) && !has_described_clip(s, item)))
        s->found->on_item(s->found->ctx, item);
    return SL_OK;
}

typedef sl_rc item_visitor(struct search *s, const struct sl_card_item *item, struct sl_err *err);

static sl_rc visit_items(struct sl_card *card, item_visitor *visit, struct search *s,
                         struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    bool more = false;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_skip_denied(walk);
    SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    while (more) {
        SL_TRY(visit(s, &item, err));
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
    }
    return SL_OK;
}

sl_rc sl_lost_clips_search(struct sl_card *card, const struct sl_card_observer *found,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) videos = sl_buf_upto(SIZE_MAX / 2);
    SL_AUTO_CLEAR(buf) sony_proxies = sl_buf_upto(SIZE_MAX / 2);
    struct search s = { .found = found, .videos = &videos, .sony_proxies = &sony_proxies };

    SL_TRY(visit_items(card, collect_video, &s, err));
    sort_hashes(&videos);
    sort_hashes(&sony_proxies);
    return visit_items(card, report_if_lost, &s, err);
}

bool sl_lost_clips_are_measured(const struct sl_card *card)
{
    struct sl_os_space space = { 0 };

    return card->os->space(card->os->self, card->root.fd, &space) == 0 && space.cluster_bytes > 0;
}

/* ---- the paths that a user types ---- */

/* If `path` is `folder` or is inside it, returns the rest of `path`. Otherwise returns NULL. */
static const char *skip_folder(const char *path, const char *folder)
{
    size_t len = strlen(folder);

    while (len > 0 && folder[len - 1] == '/')
        len--;
    if (len == 0 || strncasecmp(path, folder, len) != 0 || (path[len] != '\0' && path[len] != '/'))
        return NULL;
    return path + len + strspn(path + len, "/");
}

/* Returns whether `typed` begins with `top`, and continues with `path` or a folder above it. */
static bool matches_below(const char *typed, const char *top, const char *path)
{
    const char *rest = skip_folder(typed, top);

    return rest != NULL && (rest[0] == '\0' || skip_folder(path, rest) != NULL);
}

bool sl_lost_clips_match_typed_path(const char *typed, const char *card, const char *path)
{
    const char *slash = strrchr(path, '/');

    return skip_folder(path, typed) != NULL ||
           (slash != NULL && strcasecmp(slash + 1, typed) == 0) ||
           matches_below(typed, card, path) || matches_below(typed, ".", path);
}
