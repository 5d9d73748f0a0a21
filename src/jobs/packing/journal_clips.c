/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Follows the extents of the selected files to their packs, which may be those of an earlier roll.
 */
#include "packing/journal_clips.h"

#include "packing/journal_packs.h"

struct extent_walk {
    const struct sl_journal *journal;
    sl_clip_pack_fn *each;
    void *ctx;
};

/* A part that no keeper returns makes the roll one with gaps, which the plan reports. */
static sl_rc visit_packs_of_line(void *ctx, const struct sl_manifest_line *line, struct sl_err *err)
{
    const struct extent_walk *walk = ctx;

    for (size_t i = 0; i < line->extent_count; i++) {
        const struct sl_extent *extent = &line->extents[i];
        struct sl_journal_entry part;
        bool found = false;
        SL_TRY(sl_journal_find_part_by_hash(walk->journal, extent->entry, &part, &found, err));
        if (found)
            SL_TRY(walk->each(walk->ctx, &part, extent->pack, false, err));
    }
    return SL_OK;
}

sl_rc sl_journal_clips_each_manifest_pack(struct sl_journal *j, const struct sl_roll *roll,
                                          sl_clip_pack_fn *each, void *ctx, struct sl_err *err)
{
    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        struct sl_part_fields fields;
        if (part.pack_count == 0 || !sl_journal_packs_hold_manifest(j, &part))
            continue;
        SL_TRY(sl_journal_part_fields(j, &part, &fields, err));
        SL_TRY(each(ctx, &part, fields.first_pack + part.pack_count - 1, true, err));
    }
    return SL_OK;
}

/* A restore searches every part of the roll, so it needs all the manifests. */
sl_rc sl_journal_clips_each_pack(const struct sl_restore_args *args, sl_clip_pack_fn *each,
                                 void *ctx, struct sl_err *err)
{
    struct extent_walk walk = { args->journal, each, ctx };

    SL_TRY(sl_journal_clips_each_manifest_pack(args->journal, args->roll, each, ctx, err));
    return sl_restore_list_lines_with_extents(args, visit_packs_of_line, &walk, err);
}

static sl_rc append_pack(void *runs, const struct sl_journal_entry *part, uint64_t pack, bool,
                         struct sl_err *err)
{
    return sl_pack_runs_append(runs, (struct sl_pack_run){ part->session, pack, 1 }, err);
}

/* Runs that overlap compare as equal. */
static int compare_runs(const void *a, const void *b, void *)
{
    const struct sl_pack_run *x = a, *y = b;

    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    return (x->first >= y->first + y->count) - (y->first >= x->first + x->count);
}

static bool includes_pack(const struct sl_pack_runs *runs, const struct sl_journal_pack *pack)
{
    const struct sl_pack_run key = { pack->session, pack->number, 1 };
    const size_t at = sl_table_lower_bound(&runs->at, &key, compare_runs, NULL);

    if (at == runs->at.count)
        return false;
    const struct sl_pack_run run = sl_pack_run_at(runs, at);
    return compare_runs(&run, &key, NULL) == 0;
}

sl_rc sl_journal_clips_mark_packs(const struct sl_restore_args *args, bool *wanted,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) runs = sl_pack_runs_new(args->journal);
    SL_AUTO_CLEAR(table) packs = { 0 };

    SL_TRY(sl_journal_packs_list(args->journal, args->roll, &packs, err));
    const sl_rc listed = sl_journal_clips_each_pack(args, append_pack, &runs, err);
    SL_TRY(sl_pack_runs_normalise(&runs, err));
    for (size_t i = 0; i < packs.count; i++) {
        struct sl_journal_pack pack;
        sl_table_get(&packs, i, &pack);
        wanted[i] |= includes_pack(&runs, &pack);
    }
    return sl_journal_final_status(args->journal, listed, err);
}
