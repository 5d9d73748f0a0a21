/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Combines several parts into one restore plan. At the end of a plan, cores and connections go idle
 * while everything waits for the disk, and footage has a part for every 64 packs. A plan therefore
 * absorbs the following parts while it stays small. Their packs are found like those of earlier
 * parts (plan_pack_order.c), and a file split between two parts becomes one line.
 *
 * Any unusual part is left for a plan of its own, which reports what is wrong.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define JOINED_RAW_MAX (1u << 20) /* bytes of all their manifests, unpacked */
#define OTHERS_MAX     64u        /* parts that are joined or referred to: each has a body open */

/* MANIFEST-17: only these can be cut. NULL: it has no file. */
static struct plan_line *first_file(const struct plan *p)
{
    for (size_t i = 0; i < p->count; i++)
        if (p->lines[i].type == SL_MANIFEST_FILE)
            return &p->lines[i];
    return NULL;
}

static struct plan_line *last_file(const struct plan *p)
{
    for (size_t i = p->count; i > 0; i--)
        if (p->lines[i - 1].type == SL_MANIFEST_FILE)
            return &p->lines[i - 1];
    return NULL;
}

static bool is_cut(const struct plan_line *l)
{
    return l != NULL && l->until < l->size;
}

/* Whether `next` begins with the rest of the file that `p` ends with, or neither is cut. */
static bool fits(const struct plan *p, const struct plan *next)
{
    const struct plan_line *end = last_file(p), *rest = first_file(next);

    if (!is_cut(end))
        return rest == NULL || rest->from == 0;
    if (rest == NULL || end->extent_count == 0 || p->extents[p->extent_count - 1].cut > 0)
        return false;
    const struct sl_view path = sl_plan_path(p, end), other = sl_plan_path(next, rest);
    return path.len == other.len && memcmp(path.at, other.at, path.len) == 0 &&
           rest->from == end->until && rest->size == end->size && rest->mark == 0 && end->mark == 0;
}

/* `own`: where `next` stands among the other parts of `p`. */
static sl_rc take_extents(struct plan *p, const struct plan *next, size_t own, struct sl_err *err)
{
    for (size_t i = 0; i < next->extent_count; i++) {
        struct plan_extent x = next->extents[i];
        if (x.earlier > 0)
            SL_TRY(sl_plan_add_part(p, next->earlier[x.earlier - 1].entry, &x.earlier, err));
        else
            x.earlier = own;
        SL_TRY(sl_plan_add_extent(p, &x, err));
    }
    return SL_OK;
}

/* What the file's last line says counts. The hash at the cut is still compared, by
 * verify_files.c. */
static void go_on(struct plan *p, struct plan_line *end, const struct plan_line *rest, size_t own)
{
    struct plan_line whole = *rest;

    p->extents[p->extent_count - 1].cut = (uint32_t)own;
    memcpy(p->earlier[own - 1].before, end->sha256, sizeof end->sha256);
    whole.path_at = end->path_at;
    whole.from = end->from;
    whole.first_extent = end->first_extent;
    whole.extent_count += end->extent_count;
    *end = whole;
}

static sl_rc take_lines(struct plan *p, const struct plan *next, size_t own, struct sl_err *err)
{
    struct plan_line *end = last_file(p);
    const struct plan_line *rest = is_cut(end) ? first_file(next) : NULL;

    if (rest != NULL)
        go_on(p, end, rest, own);
    for (size_t i = 0; i < next->count; i++) {
        struct plan_line l = next->lines[i];
        if (&next->lines[i] == rest)
            continue;
        l.first_extent += p->extent_count;
        if (l.mark > 0)
            SL_TRY(sl_plan_add_mark(p, &next->marks[l.mark - 1], &l.mark, err));
        SL_TRY(sl_plan_add_line(p, &l, sl_plan_path(next, &next->lines[i]), err));
    }
    return take_extents(p, next, own, err);
}

/* *raw: bytes of the manifests so far. */
static sl_rc join(struct restore *r, const struct sl_journal_entry *e, uint64_t *raw, bool *ret,
                  struct sl_err *err)
{
    struct plan *p = r->plan;
    AUTO_PLAN *next = NULL;
    uint8_t hash[SL_SHA256_BYTES];
    size_t own = 0;

    *ret = *raw < JOINED_RAW_MAX && p->earlier_count < OTHERS_MAX &&
           sl_plan_open(r, e, &next, NULL) == SL_OK && next->part.inline_manifest.len > 0 &&
           next->part.manifest_raw <= JOINED_RAW_MAX - *raw &&
           sl_plan_read(r, next, NULL) == SL_OK && fits(p, next);
    if (!*ret)
        return SL_OK;
    *raw += next->part.manifest_raw;
    SL_TRY(sl_journal_hash(r->in->journal, e, hash, err));
    SL_TRY(sl_plan_add_part(p, hash, &own, err));
    SL_TRY(take_lines(p, next, own, err));
    p->earlier[own - 1].opened = true;
    p->earlier[own - 1].plan = SL_TAKE(next);
    return SL_OK;
}

sl_rc sl_plan_join(struct restore *r, size_t *part, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;
    uint64_t raw = r->plan->part.manifest_raw;
    bool joined = true;

    while (joined && *part + 1 < roll->part_count) {
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        const struct sl_journal_entry next = sl_roll_part(r->in->journal, roll, *part + 1);
        SL_TRY(join(r, &next, &raw, &joined, err));
        *part += joined ? 1 : 0;
    }
    return SL_OK;
}
