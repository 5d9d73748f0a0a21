/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Pairs clips with their proxy clips. Each file is matched against the manufacturers' proxy
 * patterns; a match gives the original's path without its extension, which is looked up among all
 * files.
 */
#include "card/proxy_pairs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/extensions.h"
#include "card/camera_patterns.h"
#include "card/clip_kind.h"

#define STARS_MAX        3u
#define AVERAGE_PATH_MAX 128u /* bytes allowed for each path, on average */

struct media_file {
    char *path;
    uint64_t bytes;
    size_t stem_len; /* length of the path without its extension */
    bool is_clip, is_audio;
    int64_t mtime_s;
};

struct sl_proxy_scan {
    struct media_file *files;
    size_t count, capacity;
    bool with_audio, for_proxy_roll;
    size_t max_files, path_bytes;
    uint64_t omitted;
    struct sl_err cause; /* the first failure */
};

/* the text that each '*' of a pattern matched */
struct captures {
    struct sl_view at[STARS_MAX];
    size_t count;
};

/* ---- collecting media files during the walk ---- */

bool sl_proxy_pairs_is_recording(const char *path)
{
    const enum sl_clip_kind kind = sl_clip_kind_of(path);

    return kind == SL_CLIP_KIND_VIDEO || kind == SL_CLIP_KIND_SOUND;
}

static bool is_in_proxy_folder(const char *path, const char *name)
{
    const size_t len = strlen(SL_PROXY_FOLDER "/"), folder_len = (size_t)(name - path);

    return (folder_len == len || (folder_len > len && path[folder_len - len - 1] == '/')) &&
           strncasecmp(name - len, SL_PROXY_FOLDER, len - 1) == 0;
}

void sl_proxy_scan_add_if_media(void *ctx, const struct sl_card_item *item)
{
    struct sl_proxy_scan *scan = ctx;
    const char *slash = strrchr(item->path, '/'), *name = slash != NULL ? slash + 1 : item->path;
    const char *dot = strrchr(name, '.');

    if (item->type != SL_CARD_FILE || item->is_os_file || dot == NULL || dot == name ||
        item->stamp.size == 0 || scan->cause.rc != SL_OK)
        return;
    const enum sl_clip_kind kind = sl_clip_kind_of(item->path);
    bool clip = kind == SL_CLIP_KIND_VIDEO;
    /* Of sound files, only these have a recorder's timecode for the report. */
    bool audio = scan->with_audio && sl_extensions_include("wav|bwf|rf64", dot + 1);
    /* Sound in a folder of proxies could take the path of another file's proxy. */
    audio |= scan->for_proxy_roll && sl_proxy_pairs_is_audio(name) &&
             !is_in_proxy_folder(item->path, name);
    if (!clip && !audio && kind != SL_CLIP_KIND_PROXY)
        return;
    if ((scan->with_audio || scan->max_files > 0) &&
        (scan->count >= scan->max_files ||
         scan->path_bytes >= scan->max_files * AVERAGE_PATH_MAX)) {
        scan->omitted += clip || audio ? 1 : 0;
        return;
    }
    scan->path_bytes += item->path_bytes;
    void *at = scan->files;
    if (sl_array_grow(&at, scan->count, &scan->capacity, sizeof *scan->files, &scan->cause) !=
        SL_OK)
        return;
    scan->files = at;
    struct media_file f = {
        strdup(item->path), item->stamp.size, (size_t)(dot - item->path), clip, audio,
        item->stamp.mtime_s
    };
    if (sl_check_alloc(f.path, &scan->cause) == SL_OK)
        scan->files[scan->count++] = f;
}

sl_rc sl_proxy_scan_new(struct sl_proxy_scan **ret, struct sl_err *err)
{
    SL_AUTO_FREE(proxy_scan) *scan = calloc(1, sizeof *scan);

    SL_TRY(sl_check_alloc(scan, err));
    *ret = SL_TAKE(scan);
    return SL_OK;
}

void sl_proxy_scan_include_audio(struct sl_proxy_scan *scan, size_t max_files)
{
    scan->with_audio = true;
    scan->max_files = max_files;
}

void sl_proxy_scan_for_proxy_roll(struct sl_proxy_scan *scan, size_t max_files)
{
    scan->max_files = max_files;
    scan->for_proxy_roll = true;
}

void sl_proxy_scan_free(struct sl_proxy_scan *scan)
{
    if (scan == NULL)
        return;
    for (size_t i = 0; i < scan->count; i++)
        free(scan->files[i].path);
    free(scan->files);
    free(scan);
}

/* ---- matching a path against a manufacturer's proxy pattern ---- */

static bool match_proxy_pattern(const char *p, const char *at, struct captures c,
                                struct captures *ret)
{
    for (; *p != '\0' && *p != '*'; p++, at++)
        if (*at == '\0' || (*p == '!' ? *at < '0' || *at > '9'
                                      : sl_camera_ascii_to_upper((uint8_t)*at) != (uint8_t)*p))
            return false;
    if (*p == '\0') {
        if (*at == '\0')
            *ret = c;
        return *at == '\0';
    }
    c.at[c.count++] = (struct sl_view){ (const uint8_t *)at, 0 };
    for (;; at++, c.at[c.count - 1].len++) {
        if (match_proxy_pattern(p + 1, at, c, ret))
            return true;
        if (*at == '\0' || *at == '/')
            return false;
    }
}

/* Returns the suffix of `path` that has as many components as `pattern`, or NULL if the path has
 * fewer. */
static const char *path_suffix_for_pattern(const char *pattern, const char *path)
{
    const char *at = path + strlen(path);
    size_t slashes = 0;

    for (const char *p = pattern; *p != '\0'; p++)
        slashes += *p == '/' ? 1 : 0;
    for (; at > path; at--)
        if (at[-1] == '/' && slashes-- == 0)
            return at;
    return slashes == 0 ? path : NULL;
}

/* Builds the original clip's path: `prefix`, followed by `pattern` with each '*' replaced by its
 * capture. Returns false if the path is too long. */
static bool expand_clip_pattern(const char *pattern, struct sl_view prefix,
                                const struct captures *c, char ret[SL_PATH_MAX + 1])
{
    size_t len = prefix.len, star = 0;

    memcpy(ret, prefix.at, prefix.len);
    for (const char *p = pattern; *p != '\0'; p++) {
        struct sl_view piece = { (const uint8_t *)p, 1 };
        if (*p == '*')
            piece = c->at[star++];
        if (len + piece.len > SL_PATH_MAX)
            return false;
        if (piece.len > 0)
            memcpy(ret + len, piece.at, piece.len);
        len += piece.len;
    }
    ret[len] = '\0';
    return true;
}

/* ---- pairing proxies with clips ---- */

static int compare_by_stem(const void *a, const void *b)
{
    const struct media_file *x = *(const struct media_file *const *)a;
    const struct media_file *y = *(const struct media_file *const *)b;
    int cmp = strncasecmp(x->path, y->path, x->stem_len < y->stem_len ? x->stem_len : y->stem_len);

    if (cmp != 0 || x->stem_len != y->stem_len)
        return cmp != 0 ? cmp : x->stem_len < y->stem_len ? -1 : 1;
    return strcmp(x->path, y->path);
}

struct pairing {
    const struct media_file **sorted; /* sorted by path without extension, ignoring case */
    size_t count;
    const struct media_file **proxy; /* the proxy of each file in `sorted`, or NULL */
    bool for_proxy_roll;
};

/* Returns the index of a clip with this path that has no proxy yet, or p->count if there is none.
 * Without `has_extension`, any extension matches. */
static size_t find_unpaired_clip(const struct pairing *p, const char *path, bool has_extension,
                                 const struct media_file *proxy)
{
    const char *dot = has_extension ? strrchr(path, '.') : NULL;
    size_t stem_len = dot != NULL ? (size_t)(dot - path) : strlen(path), from = 0, to = p->count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        const struct media_file *m = p->sorted[middle];
        int cmp = strncasecmp(m->path, path, m->stem_len < stem_len ? m->stem_len : stem_len);
        if (cmp < 0 || (cmp == 0 && m->stem_len < stem_len))
            from = middle + 1;
        else
            to = middle;
    }
    for (; from < p->count; from++) {
        const struct media_file *f = p->sorted[from];
        if (f->stem_len != stem_len || strncasecmp(f->path, path, stem_len) != 0)
            break;
        if (f->is_clip && f != proxy && p->proxy[from] == NULL &&
            (dot == NULL || strcasecmp(f->path + stem_len, dot) == 0))
            return from;
    }
    return p->count;
}

static bool pair_proxy_by_rule(struct pairing *p, const struct sl_camera_proxy_rule *rule,
                               const struct media_file *f)
{
    char path[SL_PATH_MAX + 1];
    struct captures c = { 0 };
    const char *end = path_suffix_for_pattern(rule->proxy, f->path);

    if (end == NULL || !match_proxy_pattern(rule->proxy, end, (struct captures){ 0 }, &c))
        return false;
    struct sl_view prefix = { (const uint8_t *)f->path, (size_t)(end - f->path) };
    if (!expand_clip_pattern(rule->clip, prefix, &c, path))
        return false;
    size_t found = find_unpaired_clip(p, path, strchr(rule->clip, '.') != NULL, f);
    if (found < p->count)
        p->proxy[found] = f;
    return found < p->count;
}

static bool pair_proxy_with_clip(struct pairing *p, const struct media_file *f)
{
    for (size_t row = 0; row < sl_camera_vendor_count; row++) {
        const struct sl_camera_proxy_rule *rules = sl_camera_vendors[row].proxy_rules;
        for (size_t i = 0;
             i < sizeof sl_camera_vendors->proxy_rules / sizeof *rules && rules[i].proxy != NULL;
             i++)
            if (pair_proxy_by_rule(p, &rules[i], f))
                return true;
    }
    return false;
}

bool sl_proxy_pairs_is_proxy(const char *path)
{
    struct captures unused;

    for (size_t row = 0; row < sl_camera_vendor_count; row++) {
        const struct sl_camera_proxy_rule *rules = sl_camera_vendors[row].proxy_rules;
        for (size_t i = 0;
             i < sizeof sl_camera_vendors->proxy_rules / sizeof *rules && rules[i].proxy != NULL;
             i++) {
            const char *end = path_suffix_for_pattern(rules[i].proxy, path);
            /* Nikon's "*.MP4" is a proxy only next to an original with the given extension. */
            if (end != NULL && strchr(rules[i].clip, '.') == NULL &&
                match_proxy_pattern(rules[i].proxy, end, (struct captures){ 0 }, &unused))
                return true;
        }
    }
    return false;
}

bool sl_proxy_pairs_is_audio(const char *path)
{
    return sl_clip_kind_of(path) == SL_CLIP_KIND_SOUND;
}

/* ---- choosing each proxy clip's path in the proxy roll ---- */

/* Prefers the clip's own extension, because Kdenlive finds a proxy by its full name; other editors
 * ignore the extension. Unless it is MXF, a proxy is a MOV or MP4 file, whatever extension the
 * camera gave it. */
static const char *choose_proxy_extension(const struct media_file *clip,
                                          const struct media_file *proxy)
{
    const char *clip_ext = clip->path + clip->stem_len,
               *proxy_ext = proxy != NULL ? proxy->path + proxy->stem_len : "";

    if (clip->is_audio)
        return ".m4a";
    if (strcasecmp(proxy_ext, ".MXF") == 0)
        return proxy_ext;
    if (strcasecmp(clip_ext, ".MP4") == 0 || strcasecmp(clip_ext, ".MOV") == 0)
        return clip_ext;
    return strcasecmp(proxy_ext, ".MOV") == 0 ? proxy_ext : ".MP4";
}

static char *make_proxy_path(const struct media_file *clip, const struct media_file *proxy)
{
    const char *slash = strrchr(clip->path, '/'), *name = slash != NULL ? slash + 1 : clip->path;
    size_t folder_len = (size_t)(name - clip->path), capacity = strlen(clip->path) + 16;
    char *ret = capacity <= SL_PATH_MAX ? malloc(capacity) : NULL;

    if (ret != NULL)
        (void)snprintf(ret, capacity, "%.*s" SL_PROXY_FOLDER "/%.*s%s", (int)folder_len, clip->path,
                       (int)(clip->stem_len - folder_len), name,
                       choose_proxy_extension(clip, proxy));
    return ret;
}

static void drop_path_if_taken(char **path, const struct sl_proxy_pair *other)
{
    if (*path != NULL && ((other->roll_path != NULL && strcasecmp(*path, other->roll_path) == 0) ||
                          (other->small_path != NULL && strcasecmp(*path, other->small_path) == 0)))
        free(SL_TAKE(*path));
}

/* Clips that differ only in extension can get the same proxy path. They are adjacent in the list,
 * and only the first keeps the path. */
static void drop_duplicate_proxy_paths(struct sl_proxy_pairs *pairs, size_t stem_len)
{
    struct sl_proxy_pair *last = &pairs->at[pairs->count - 1];

    for (size_t i = pairs->count - 1;
         i > 0 && strncasecmp(pairs->at[i - 1].path, last->path, stem_len + 1) == 0; i--) {
        drop_path_if_taken(&last->roll_path, &pairs->at[i - 1]);
        drop_path_if_taken(&last->small_path, &pairs->at[i - 1]);
    }
}

static int compare_by_path(const void *a, const void *b)
{
    return strcmp(((const struct sl_proxy_pair *)a)->path, ((const struct sl_proxy_pair *)b)->path);
}

static sl_rc list_clips_with_their_proxies(const struct pairing *p, const bool *is_proxy,
                                           struct sl_proxy_pairs *ret, struct sl_err *err)
{
    for (size_t i = 0; i < p->count; i++) {
        const struct media_file *f = p->sorted[i], *proxy = p->proxy[i];
        if ((!f->is_clip && !f->is_audio) || is_proxy[i])
            continue;
        struct sl_proxy_pair *pair = &ret->at[ret->count++];
        *pair = (struct sl_proxy_pair){ .path = strdup(f->path),
                                        .bytes = f->bytes,
                                        .proxy = proxy != NULL ? strdup(proxy->path) : NULL,
                                        .proxy_bytes = proxy != NULL ? proxy->bytes : 0,
                                        .mtime_s = proxy != NULL ? proxy->mtime_s : f->mtime_s,
                                        .is_sound = p->for_proxy_roll && f->is_audio };
        pair->roll_path = pair->is_sound ? strdup(f->path) : make_proxy_path(f, proxy);
        pair->small_path = p->for_proxy_roll ? make_proxy_path(f, NULL) : NULL;
        if (pair->path == NULL || (proxy != NULL && pair->proxy == NULL))
            return sl_fail_memory(err);
        drop_duplicate_proxy_paths(ret, f->stem_len);
    }
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, compare_by_path);
    return SL_OK;
}

sl_rc sl_proxy_pairs_find(const struct sl_proxy_scan *scan, struct sl_proxy_pairs *ret,
                          struct sl_err *err)
{
    struct pairing p = { .sorted = calloc(scan->count + 1, sizeof(void *)),
                         .count = scan->count,
                         .for_proxy_roll = scan->for_proxy_roll,
                         .proxy = calloc(scan->count + 1, sizeof(void *)) };
    bool *is_proxy = calloc(scan->count + 1, sizeof *is_proxy);
    sl_rc rc = scan->cause.rc;

    *ret = (struct sl_proxy_pairs){ .at = calloc(scan->count + 1, sizeof *ret->at),
                                    .omitted = scan->omitted };
    if (rc != SL_OK)
        rc = sl_fail_from(err, rc, &scan->cause);
    else if (p.sorted == NULL || p.proxy == NULL || is_proxy == NULL || ret->at == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; rc == SL_OK && i < scan->count; i++)
        p.sorted[i] = &scan->files[i];
    if (rc == SL_OK && scan->count > 0)
        qsort(p.sorted, scan->count, sizeof(void *), compare_by_stem);
    for (size_t i = 0; rc == SL_OK && i < scan->count; i++)
        is_proxy[i] = !p.sorted[i]->is_audio && pair_proxy_with_clip(&p, p.sorted[i]);
    if (rc == SL_OK)
        rc = list_clips_with_their_proxies(&p, is_proxy, ret, err);
    free(p.sorted);
    free(p.proxy);
    free(is_proxy);
    return rc;
}

void sl_proxy_pairs_clear(struct sl_proxy_pairs *pairs)
{
    for (size_t i = 0; i < pairs->count; i++) {
        free(pairs->at[i].path);
        free(pairs->at[i].proxy);
        free(pairs->at[i].roll_path);
        free(pairs->at[i].small_path);
    }
    free(pairs->at);
    *pairs = (struct sl_proxy_pairs){ 0 };
}
