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

#include "card/camera_patterns.h"

#define STARS      3u
#define USUAL_PATH 128u /* bytes, at most */

struct seen_file {
    char *path;
    uint64_t bytes;
    size_t stem; /* of the path, before its ending */
    bool is_clip, is_sound;
};

struct sl_clips_seen {
    struct seen_file *files;
    size_t count, room;
    bool with_sound;
    size_t most, path_bytes;
    uint64_t beyond;
    struct sl_err why; /* the first failure */
};

struct caught { /* by the stars of a pattern */
    struct sl_view at[STARS];
    size_t count;
};

/* ---- the walk ---- */

/* What a camera may have a small copy of; some of them nobody but their maker can decode. */
static const char *const CLIPS[] = { "MP4", "MOV", "MXF", "MTS",  "M2TS", "M2T", "AVI",
                                     "M4V", "MKV", "MPG", "INSV", "360",  "R3D", "BRAW",
                                     "CRM", "NEV", "3GP", "WEBM", "CINE" };
static const char *const COPIES[] = { "LRV", "LRF" };
static const char *const SOUNDS[] = { "WAV", "BWF" };

static bool is_one_of(const char *ending, const char *const *all, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (strcasecmp(ending, all[i]) == 0)
            return true;
    return false;
}

void sl_clips_see(void *seen, const struct sl_card_item *item)
{
    struct sl_clips_seen *s = seen;
    const char *slash = strrchr(item->path, '/'), *name = slash != NULL ? slash + 1 : item->path;
    const char *dot = strrchr(name, '.');

    if (item->type != SL_CARD_FILE || item->of_system || dot == NULL || dot == name ||
        item->stamp.size == 0 || s->why.rc != SL_OK)
        return;
    bool clip = is_one_of(dot + 1, CLIPS, sizeof CLIPS / sizeof *CLIPS);
    bool sound = s->with_sound && is_one_of(dot + 1, SOUNDS, sizeof SOUNDS / sizeof *SOUNDS);
    if (!clip && !sound && !is_one_of(dot + 1, COPIES, sizeof COPIES / sizeof *COPIES))
        return;
    if (s->with_sound && (s->count >= s->most || s->path_bytes >= s->most * USUAL_PATH)) {
        s->beyond += clip || sound ? 1 : 0;
        return;
    }
    s->path_bytes += item->path_bytes;
    void *at = s->files;
    if (sl_grow(&at, s->count, &s->room, sizeof *s->files, &s->why) != SL_OK)
        return;
    s->files = at;
    struct seen_file f = { strdup(item->path), item->stamp.size, (size_t)(dot - item->path), clip,
                           sound };
    if (sl_have(f.path, &s->why) == SL_OK)
        s->files[s->count++] = f;
}

sl_rc sl_clips_seen_new(struct sl_clips_seen **ret, struct sl_err *err)
{
    SL_AUTO_FREE(clips_seen) *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_clips_with_sound(struct sl_clips_seen *s, size_t most)
{
    s->with_sound = true;
    s->most = most;
}

void sl_clips_seen_free(struct sl_clips_seen *s)
{
    if (s == NULL)
        return;
    for (size_t i = 0; i < s->count; i++)
        free(s->files[i].path);
    free(s->files);
    free(s);
}

/* ---- patterns ---- */

static bool fits(const char *p, const char *at, struct caught c, struct caught *ret)
{
    for (; *p != '\0' && *p != '*'; p++, at++)
        if (*at == '\0' ||
            (*p == '!' ? *at < '0' || *at > '9' : sl_maker_fold((uint8_t)*at) != (uint8_t)*p))
            return false;
    if (*p == '\0') {
        if (*at == '\0')
            *ret = c;
        return *at == '\0';
    }
    c.at[c.count++] = (struct sl_view){ (const uint8_t *)at, 0 };
    for (;; at++, c.at[c.count - 1].len++) {
        if (fits(p + 1, at, c, ret))
            return true;
        if (*at == '\0' || *at == '/')
            return false;
    }
}

/* Where the last components of the path begin, as many as the pattern has; NULL: it has fewer. */
static const char *end_for(const char *pattern, const char *path)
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

/* What stands before the copy's end, and the clip's with what was caught: its path. */
static bool write_clip(const char *pattern, struct sl_view before, const struct caught *c,
                       char ret[SL_PATH_MAX + 1])
{
    size_t len = before.len, star = 0;

    memcpy(ret, before.at, before.len);
    for (const char *p = pattern; *p != '\0'; p++) {
        struct sl_view one = { (const uint8_t *)p, 1 };
        if (*p == '*')
            one = c->at[star++];
        if (len + one.len > SL_PATH_MAX)
            return false;
        if (one.len > 0)
            memcpy(ret + len, one.at, one.len);
        len += one.len;
    }
    ret[len] = '\0';
    return true;
}

/* ---- pairs ---- */

static int by_stem(const void *a, const void *b)
{
    const struct seen_file *x = *(const struct seen_file *const *)a;
    const struct seen_file *y = *(const struct seen_file *const *)b;
    int order = strncasecmp(x->path, y->path, x->stem < y->stem ? x->stem : y->stem);

    if (order != 0 || x->stem != y->stem)
        return order != 0 ? order : x->stem < y->stem ? -1 : 1;
    return strcmp(x->path, y->path);
}

struct pairing {
    const struct seen_file **sorted; /* by their paths without ending, in any case of letters */
    size_t count;
    const struct seen_file **copy; /* of each in that order; NULL: it has none */
};

/* The clip of that path, `whole` or without its ending; `count`: there is none. */
static size_t find_clip(const struct pairing *p, const char *path, bool whole,
                        const struct seen_file *copy)
{
    const char *dot = whole ? strrchr(path, '.') : NULL;
    size_t stem = dot != NULL ? (size_t)(dot - path) : strlen(path), from = 0, to = p->count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        const struct seen_file *m = p->sorted[middle];
        int order = strncasecmp(m->path, path, m->stem < stem ? m->stem : stem);
        if (order < 0 || (order == 0 && m->stem < stem))
            from = middle + 1;
        else
            to = middle;
    }
    for (; from < p->count; from++) {
        const struct seen_file *f = p->sorted[from];
        if (f->stem != stem || strncasecmp(f->path, path, stem) != 0)
            break;
        if (f->is_clip && f != copy && p->copy[from] == NULL &&
            (dot == NULL || strcasecmp(f->path + stem, dot) == 0))
            return from;
    }
    return p->count;
}

static bool pair_by(struct pairing *p, const struct sl_maker_copy *rule, const struct seen_file *f)
{
    char path[SL_PATH_MAX + 1];
    struct caught c = { 0 };
    const char *end = end_for(rule->copy, f->path);

    if (end == NULL || !fits(rule->copy, end, (struct caught){ 0 }, &c))
        return false;
    struct sl_view before = { (const uint8_t *)f->path, (size_t)(end - f->path) };
    if (!write_clip(rule->clip, before, &c, path))
        return false;
    size_t found = find_clip(p, path, strchr(rule->clip, '.') != NULL, f);
    if (found < p->count)
        p->copy[found] = f;
    return found < p->count;
}

static bool pair(struct pairing *p, const struct seen_file *f)
{
    for (size_t row = 0; row < sl_maker_count; row++) {
        const struct sl_maker_copy *rules = sl_makers[row].copy;
        for (size_t i = 0; i < sizeof sl_makers->copy / sizeof *rules && rules[i].copy != NULL; i++)
            if (pair_by(p, &rules[i], f))
                return true;
    }
    return false;
}

bool sl_clips_is_proxy(const char *path)
{
    struct caught unused;

    for (size_t row = 0; row < sl_maker_count; row++) {
        const struct sl_maker_copy *rules = sl_makers[row].copy;
        for (size_t i = 0; i < sizeof sl_makers->copy / sizeof *rules && rules[i].copy != NULL;
             i++) {
            const char *end = end_for(rules[i].copy, path);
            /* Nikon's "*.MP4" is a proxy only next to an original with the given extension. */
            if (end != NULL && strchr(rules[i].clip, '.') == NULL &&
                fits(rules[i].copy, end, (struct caught){ 0 }, &unused))
                return true;
        }
    }
    return false;
}

bool sl_clips_is_sound(const char *path)
{
    static const char *const others[] = { "RF64", "W64", "AIF", "AIFF", "FLAC", "MP3",
                                          "M4A",  "AAC", "OGG", "OPUS", "WMA",  "CAF" };
    const char *dot = strrchr(path, '.');

    return dot != NULL && (is_one_of(dot + 1, SOUNDS, sizeof SOUNDS / sizeof *SOUNDS) ||
                           is_one_of(dot + 1, others, sizeof others / sizeof *others));
}

/* ---- what they are called ---- */

/* Kdenlive takes a file for another's small copy by its whole name, others by what stands before
 * its ending. Whatever the camera calls it, inside it is a MOV or MP4. */
static const char *ending_of(const struct seen_file *clip, const struct seen_file *copy)
{
    const char *own = clip->path + clip->stem, *its = copy != NULL ? copy->path + copy->stem : "";

    if (strcasecmp(its, ".MXF") == 0)
        return its;
    if (strcasecmp(own, ".MP4") == 0 || strcasecmp(own, ".MOV") == 0)
        return own;
    return strcasecmp(its, ".MOV") == 0 ? its : ".MP4";
}

static char *name_copy(const struct seen_file *clip, const struct seen_file *copy)
{
    const char *slash = strrchr(clip->path, '/'), *name = slash != NULL ? slash + 1 : clip->path;
    size_t above = (size_t)(name - clip->path), room = strlen(clip->path) + 16;
    char *ret = room <= SL_PATH_MAX ? malloc(room) : NULL;

    if (ret != NULL)
        (void)snprintf(ret, room, "%.*s" SL_CLIPS_FOLDER "/%.*s%s", (int)above, clip->path,
                       (int)(clip->stem - above), name, ending_of(clip, copy));
    return ret;
}

/* Files of two endings and one name stand together here; the first keeps the name. */
static void part_names(struct sl_clips *all)
{
    for (size_t i = 1, last = 0; i < all->count; i++) {
        if (all->at[i].as != NULL && all->at[last].as != NULL &&
            strcasecmp(all->at[i].as, all->at[last].as) == 0) {
            free(SL_TAKE(all->at[i].as));
            continue;
        }
        last = i;
    }
}

static int by_path(const void *a, const void *b)
{
    return strcmp(((const struct sl_clip *)a)->path, ((const struct sl_clip *)b)->path);
}

static sl_rc list(const struct pairing *p, const bool *copies, struct sl_clips *ret,
                  struct sl_err *err)
{
    for (size_t i = 0; i < p->count; i++) {
        const struct seen_file *f = p->sorted[i], *copy = p->copy[i];
        if ((!f->is_clip && !f->is_sound) || copies[i])
            continue;
        struct sl_clip *c = &ret->at[ret->count++];
        *c = (struct sl_clip){ .path = strdup(f->path),
                               .bytes = f->bytes,
                               .copy = copy != NULL ? strdup(copy->path) : NULL,
                               .copy_bytes = copy != NULL ? copy->bytes : 0,
                               .as = name_copy(f, copy) };
        if (c->path == NULL || (copy != NULL && c->copy == NULL))
            return sl_fail_memory(err);
    }
    part_names(ret);
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, by_path);
    return SL_OK;
}

sl_rc sl_clips_find(const struct sl_clips_seen *s, struct sl_clips *ret, struct sl_err *err)
{
    struct pairing p = { .sorted = calloc(s->count + 1, sizeof(void *)),
                         .count = s->count,
                         .copy = calloc(s->count + 1, sizeof(void *)) };
    bool *copies = calloc(s->count + 1, sizeof *copies);
    sl_rc rc = s->why.rc;

    *ret = (struct sl_clips){ .at = calloc(s->count + 1, sizeof *ret->at), .beyond = s->beyond };
    if (rc != SL_OK)
        rc = sl_fail(err, rc, "%s", s->why.text);
    else if (p.sorted == NULL || p.copy == NULL || copies == NULL || ret->at == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; rc == SL_OK && i < s->count; i++)
        p.sorted[i] = &s->files[i];
    if (rc == SL_OK && s->count > 0)
        qsort(p.sorted, s->count, sizeof(void *), by_stem);
    for (size_t i = 0; rc == SL_OK && i < s->count; i++)
        copies[i] = pair(&p, p.sorted[i]);
    if (rc == SL_OK)
        rc = list(&p, copies, ret, err);
    free(p.sorted);
    free(p.copy);
    free(copies);
    return rc;
}

void sl_clips_clear(struct sl_clips *c)
{
    for (size_t i = 0; i < c->count; i++) {
        free(c->at[i].path);
        free(c->at[i].copy);
        free(c->at[i].as);
    }
    free(c->at);
    *c = (struct sl_clips){ 0 };
}
