/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans the sequence of packs for a part's files: its own packs, and those of the earlier parts,
 * from any session, that it refers to (MANIFEST-21). A pack's nonce and header are in the part that
 * names it, and its name key, tag key and k are in that part's session, so an earlier part is
 * loaded as a plan without lines. Lines are sorted by pack, so that each pack is fetched only once.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

/* ---- earlier parts that a manifest refers to ---- */

/* Fetches and validates the part's entry on first use. A failure is kept in other->cause, and is
 * not retried. */
static void load_referenced_part(struct restore *r, struct plan_other_part *other)
{
    struct sl_journal_entry entry;
    bool found = false;

    if (other->load_attempted)
        return;
    other->load_attempted = true;
    if (sl_journal_find_part_by_hash(r->args->journal, other->entry, &entry, &found,
                                     &other->cause) != SL_OK)
        return;
    if (!found) {
        (void)sl_fail_as(
            &other->cause, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
            _("this footage was stored with an earlier roll, but no keeper returns that "
              "roll's journal entry, so the footage cannot be located"));
        return;
    }
    if (sl_restore_plan_from_entry(r, &entry, &other->plan, &other->cause) != SL_OK)
        return;
    /* A manifest may refer only to parts in its own locker (MANIFEST-21). */
    if (!sl_id_equal(&other->plan->part.locker, &r->plan->part.locker))
        (void)sl_fail(&other->cause, SL_E_BROKEN,
                      _("the roll's file list is invalid: it refers to data in another locker"));
    else if (other->plan->need > r->need_max)
        /* The entry's journal body lists every pack that the part refers to (PART-15), and
         * `need_max` was computed from that list. A larger k therefore means an unlisted pack. */
        (void)sl_fail(&other->cause, SL_E_BROKEN,
                      _("the roll's file list is invalid: it refers to earlier data that its "
                        "journal entry does not list"));
}

/* Returns how many bytes of a pack may hold files. If the pack ends with the part's manifest, those
 * bytes are excluded. */
static uint64_t file_bytes_in_pack(const struct plan *p, size_t pack_index)
{
    bool holds_manifest = p->part.inline_manifest.len == 0 && pack_index + 1 == p->part.pack_count;

    return holds_manifest ? p->part.manifest_offset : sl_pack_content_bytes(p->need);
}

sl_rc sl_restore_find_extent_pack(struct restore *r, const struct plan_extent *x,
                                  struct plan_step *ret, struct sl_err *err)
{
    struct plan_other_part *other =
        x->other_part > 0 ? &r->plan->other_parts[x->other_part - 1] : NULL;
    struct plan_step step = { .owner = r->plan };

    if (other != NULL) {
        load_referenced_part(r, other);
        if (other->cause.rc != SL_OK)
            return sl_fail_from(err, other->cause.rc, &other->cause);
        step.owner = other->plan;
    }
    const struct sl_part *part = &step.owner->part;
    step.pack_index = sl_part_find_pack(part, x->pack);
    uint64_t usable_bytes =
        step.pack_index < part->pack_count ? file_bytes_in_pack(step.owner, step.pack_index) : 0;
    /* An extent must be within the file data of a pack that the part lists (MANIFEST-15,
     * MANIFEST-21). */
    if (x->offset > usable_bytes || x->bytes > usable_bytes - x->offset)
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    step.wanted = (struct span){ x->offset, x->offset + x->bytes };
    *ret = step;
    return SL_OK;
}

/* ---- sorting the manifest lines ---- */

/* A split file is hashed continuously across parts. So a file that began in the previous part comes
 * first (0), and one that continues in the next comes last (3). Between them are the files in the
 * part's own packs, in manifest order (1), then those in other parts' packs, sorted by pack (2). */
static unsigned line_sort_group(const struct plan *p, const struct plan_line *l)
{
    if (l->from > 0)
        return 0;
    if (l->until < l->size)
        return 3;
    return l->extent_count > 0 && p->extents[l->first_extent].other_part > 0 ? 2 : 1;
}

static int compare_u64(uint64_t a, uint64_t b)
{
    return a < b ? -1 : a > b ? 1 : 0;
}

static int compare_lines_by_pack(const void *a, const void *b, void *ctx)
{
    const struct plan *p = ctx;
    const struct plan_line *x = a, *y = b;
    unsigned group = line_sort_group(p, x);
    int cmp = compare_u64(group, line_sort_group(p, y));

    if (cmp == 0 && group == 2) {
        const struct plan_extent *at = &p->extents[x->first_extent];
        const struct plan_extent *other = &p->extents[y->first_extent];
        cmp = compare_u64(at->other_part, other->other_part);
        cmp = cmp != 0 ? cmp : compare_u64(at->pack, other->pack);
        cmp = cmp != 0 ? cmp : compare_u64(at->offset, other->offset);
    }
    return cmp != 0 ? cmp : compare_u64(x->path_offset, y->path_offset);
}

/* ---- the sequence of packs to fetch ---- */

static sl_rc plan_pack_fetch(struct plan *p, const struct plan_step *step, struct sl_err *err)
{
    struct plan_step *last = p->step_count > 0 ? &p->steps[p->step_count - 1] : NULL;
    void *at = p->steps;

    if (last != NULL && last->owner == step->owner && last->pack_index == step->pack_index) {
        struct span *w = &last->wanted;
        w->from = step->wanted.from < w->from ? step->wanted.from : w->from;
        w->until = step->wanted.until > w->until ? step->wanted.until : w->until;
        return SL_OK;
    }
    SL_TRY(sl_array_grow(&at, p->step_count, &p->step_capacity, sizeof *step, err));
    p->steps = at;
    p->steps[p->step_count++] = *step;
    return SL_OK;
}

/* If one of the file's packs cannot be located, only this file fails, and the restore continues. */
static sl_rc add_fetch_steps_for_file(struct restore *r, struct plan_line *l, struct sl_err *err)
{
    struct plan *p = r->plan;
    size_t old_step_count = p->step_count;

    for (size_t i = 0; i < l->extent_count; i++) {
        struct plan_extent *x = &p->extents[l->first_extent + i];
        struct plan_step step = { 0 };
        struct sl_err cause = { 0 };
        sl_rc rc = sl_restore_find_extent_pack(r, x, &step, &cause);
        if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
            return sl_fail_from(err, rc, &cause);
        if (rc != SL_OK) {
            sl_restore_report_failed_file(r, l, &cause);
            l->wanted = false;
            p->step_count = old_step_count;
            return SL_OK;
        }
        SL_TRY(plan_pack_fetch(p, &step, err));
        /* The index fits in 32 bits, because a plan has fewer steps than its manifest has bytes. */
        x->step = (uint32_t)(p->step_count - 1);
    }
    return SL_OK;
}

sl_rc sl_restore_plan_pack_order(struct restore *r, struct sl_err *err)
{
    struct plan *p = r->plan;

    if (p->other_count > 0)
        qsort_r(p->lines, p->count, sizeof *p->lines, compare_lines_by_pack, p);
    for (size_t i = 0; i < p->count; i++)
        if (p->lines[i].wanted)
            SL_TRY(add_fetch_steps_for_file(r, &p->lines[i], err));
    return SL_OK;
}
