/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Combines several parts into one restore plan. At the end of a plan, cores and connections go idle
 * while everything waits for the disk, and a short part has only 64 packs. A plan therefore
 * absorbs the following parts while it stays small. Their packs are found like those of earlier
 * parts (plan_pack_order.c), and a file split between two parts becomes one line.
 *
 * Any unusual part is left for a plan of its own, which reports what is wrong.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

/* This limits the total uncompressed size of the joined manifests. */
#define JOINED_RAW_MAX     (1u << 20)
/* This limits the parts that are joined or referred to, because each keeps its entry's body in
 * memory. */
#define OTHER_PARTS_MAX    64u
/* This limits the pieces of files, of which a long part has thousands in a tiny manifest. */
#define JOINED_EXTENTS_MAX 16384u

/* Only a part's first and last files can be split between parts (MANIFEST-17). These two functions
 * return NULL if the plan has no file. */
static struct plan_line *first_file_line(const struct plan *p)
{
    for (size_t i = 0; i < p->count; i++)
        if (p->lines[i].type == SL_MANIFEST_FILE)
            return &p->lines[i];
    return NULL;
}

static struct plan_line *last_file_line(const struct plan *p)
{
    for (size_t i = p->count; i > 0; i--)
        if (p->lines[i - 1].type == SL_MANIFEST_FILE)
            return &p->lines[i - 1];
    return NULL;
}

static bool continues_in_next_part(const struct plan_line *l)
{
    return l != NULL && l->until < l->size;
}

/* Returns true if `next` begins with the rest of the file that `p` ends with, or if no file is
 * split between them. */
static bool can_join_plans(const struct plan *p, const struct plan *next)
{
    const struct plan_line *last = last_file_line(p), *continuation = first_file_line(next);

    if (!continues_in_next_part(last))
        return continuation == NULL || continuation->from == 0;
    if (continuation == NULL || last->extent_count == 0 ||
        p->extents[p->extent_count - 1].continues_in > 0)
        return false;
    const struct sl_view path = sl_restore_line_path(p, last),
                         other = sl_restore_line_path(next, continuation);
    return path.len == other.len && memcmp(path.at, other.at, path.len) == 0 &&
           continuation->from == last->until && continuation->size == last->size &&
           continuation->extra == 0 && last->extra == 0;
}

/* `next_index` is the 1-based index of `next` in p->other_parts. */
static sl_rc append_plan_extents(struct plan *p, const struct plan *next, size_t next_index,
                                 struct sl_err *err)
{
    for (size_t i = 0; i < next->extent_count; i++) {
        struct plan_extent x = next->extents[i];
        if (x.other_part > 0)
            SL_TRY(sl_restore_plan_find_or_add_part(p, next->other_parts[x.other_part - 1].entry,
                                                    &x.other_part, err));
        else
            x.other_part = next_index;
        SL_TRY(sl_restore_plan_add_extent(p, &x, err));
    }
    return SL_OK;
}

/* The merged line gets the hash and metadata of the continuation. The hash at the boundary between
 * the parts is saved, so that verify_files.c can still check it. */
static void merge_split_file_lines(struct plan *p, struct plan_line *last,
                                   const struct plan_line *continuation, size_t next_index)
{
    struct plan_line merged = *continuation;

    p->extents[p->extent_count - 1].continues_in = (uint32_t)next_index;
    memcpy(p->other_parts[next_index - 1].boundary_hash, last->sha256, sizeof last->sha256);
    merged.path_offset = last->path_offset;
    merged.from = last->from;
    merged.lacks_start = last->lacks_start;
    merged.first_extent = last->first_extent;
    merged.extent_count += last->extent_count;
    *last = merged;
}

static sl_rc append_plan_lines(struct plan *p, const struct plan *next, size_t next_index,
                               struct sl_err *err)
{
    struct plan_line *last = last_file_line(p);
    const struct plan_line *continuation =
        continues_in_next_part(last) ? first_file_line(next) : NULL;

    if (continuation != NULL)
        merge_split_file_lines(p, last, continuation, next_index);
    for (size_t i = 0; i < next->count; i++) {
        struct plan_line l = next->lines[i];
        if (&next->lines[i] == continuation)
            continue;
        l.first_extent += p->extent_count;
        if (l.extra > 0)
            SL_TRY(
                sl_restore_plan_add_generated_info(p, &next->extras[l.extra - 1], &l.extra, err));
        SL_TRY(sl_restore_plan_add_line(p, &l, sl_restore_line_path(next, &next->lines[i]), err));
    }
    return append_plan_extents(p, next, next_index, err);
}

/* Appends the part of entry `e` to the plan if possible, and sets *ret if it did. *manifest_bytes
 * is the running total of the uncompressed manifests. */
static sl_rc try_append_part_to_plan(struct restore *r, const struct sl_journal_entry *e,
                                     uint64_t *manifest_bytes, bool *ret, struct sl_err *err)
{
    struct plan *p = r->plan;
    AUTO_PLAN *next = NULL;
    uint8_t hash[SL_SHA256_BYTES];
    size_t next_index = 0;

    *ret = *manifest_bytes < JOINED_RAW_MAX && p->other_count < OTHER_PARTS_MAX &&
           p->extent_count < JOINED_EXTENTS_MAX &&
           sl_restore_plan_from_entry(r, e, &next, NULL) == SL_OK &&
           next->part.inline_manifest.len > 0 &&
           next->part.manifest_raw_bytes <= JOINED_RAW_MAX - *manifest_bytes &&
           sl_restore_plan_read_manifest(r, next, NULL) == SL_OK && can_join_plans(p, next);
    if (!*ret)
        return SL_OK;
    *manifest_bytes += next->part.manifest_raw_bytes;
    SL_TRY(sl_journal_entry_hash(r->args->journal, e, hash, err));
    SL_TRY(sl_restore_plan_find_or_add_part(p, hash, &next_index, err));
    SL_TRY(append_plan_lines(p, next, next_index, err));
    p->other_parts[next_index - 1].load_attempted = true;
    p->other_parts[next_index - 1].plan = SL_TAKE(next);
    return SL_OK;
}

sl_rc sl_restore_plan_join_parts(struct restore *r, size_t *part, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;
    uint64_t manifest_bytes = r->plan->part.manifest_raw_bytes;
    bool joined = true;

    while (joined && *part + 1 < roll->part_count) {
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        const struct sl_journal_entry next =
            sl_journal_roll_part(r->args->journal, roll, *part + 1);
        SL_TRY(try_append_part_to_plan(r, &next, &manifest_bytes, &joined, err));
        *part += joined ? 1 : 0;
    }
    return SL_OK;
}
