/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Determines the packs that parts of rolls need: their own, and those of earlier parts that hold
 * some of their files (PART-14). An earlier part is identified by the hash of its entry, so it
 * counts even if its author was revoked later: its content was compared when the reference was
 * made.
 */
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "transfer/fetch.h"

/* ---- finding parts by the hash of their entry ---- */

sl_rc sl_journal_index_parts(struct sl_journal *j, struct sl_err *err)
{
    sl_hash_index_clear(&j->tables->part_index);
    j->packs = 0;
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        uint8_t hash[SL_SHA256_BYTES];
        j->packs += e.pack_count;
        if (e.kind != SL_ENTRY_PART || e.malformed ||
            (j->tables->has_shared_keys && sl_journal_session_at(j, e.session).outranked))
            continue;
        SL_TRY(sl_journal_entry_hash(j, &e, hash, err));
        SL_TRY(sl_hash_index_add(&j->tables->part_index, sl_hash_index_make_key(hash), i, err));
    }
    return SL_OK;
}

sl_rc sl_journal_find_part_by_hash(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                                   struct sl_journal_entry *ret, bool *found, struct sl_err *err)
{
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&j->tables->part_index, sl_hash_index_make_key(hash));
    size_t at = 0;

    for (*found = false; !*found && sl_hash_index_next_candidate(&lookup, &at);)
        SL_TRY(sl_journal_entry_has_hash(j, at, hash, found, err));
    if (*found)
        *ret = sl_journal_entry_at(j, at);
    return sl_journal_io_status(j, err);
}

struct sl_part_pack_range sl_journal_part_reference_at(const struct sl_journal *j,
                                                       const struct sl_part_fields *part,
                                                       size_t number)
{
    struct sl_part_pack_range reference;

    sl_table_get(&j->tables->pack_references, part->first_earlier + number, &reference);
    return reference;
}

sl_rc sl_journal_each_referenced_part(const struct sl_journal *j, const struct sl_journal_entry *e,
                                      sl_journal_part_fn *each, void *ctx, bool *lost,
                                      struct sl_err *err)
{
    struct sl_part_fields fields;

    if (e->kind != SL_ENTRY_PART || j->tables->pack_references.count == 0)
        return SL_OK;
    SL_TRY(sl_journal_part_fields(j, e, &fields, err));
    for (size_t i = 0; i < fields.earlier_count; i++) {
        struct sl_journal_entry part;
        bool found = false;
        SL_TRY(sl_journal_find_part_by_hash(j, sl_journal_part_reference_at(j, &fields, i).entry,
                                            &part, &found, err));
        if (found && each != NULL)
            SL_TRY(each(ctx, j, &part, err));
        if (!found && lost != NULL)
            *lost = true;
    }
    return SL_OK;
}

/* ---- runs of consecutive packs ---- */

struct sl_pack_ref sl_journal_make_pack_ref(const struct sl_journal_session *s, uint64_t number)
{
    return (struct sl_pack_ref){
        .session = s->summary, .name_key = s->name_key, .tag_key = s->tag_key, .number = number
    };
}

struct sl_pack_runs sl_pack_runs_new(const struct sl_journal *j)
{
    return (struct sl_pack_runs){ .at = sl_table_new(j->pager, sizeof(struct sl_pack_run)) };
}

struct sl_pack_run sl_pack_run_at(const struct sl_pack_runs *r, size_t number)
{
    struct sl_pack_run run;

    sl_table_get(&r->at, number, &run);
    return run;
}

static int compare_by_session_then_first_pack(const void *a, const void *b, void *unused)
{
    const struct sl_pack_run *x = a, *y = b;

    (void)unused;
    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    return x->first < y->first ? -1 : x->first > y->first ? 1 : 0;
}

/* Several parts may refer to the same pack. Overlapping runs are merged, so that each pack is
 * listed once. */
sl_rc sl_pack_runs_normalise(struct sl_pack_runs *r, struct sl_err *err)
{
    struct sl_pack_run last = { 0 };
    size_t kept = 0;

    SL_TRY(sl_table_sort(&r->at, compare_by_session_then_first_pack, NULL, err));
    r->packs = 0;
    for (size_t i = 0; i < r->at.count; i++) {
        const struct sl_pack_run x = sl_pack_run_at(r, i);
        if (kept == 0 || last.session != x.session || x.first > last.first + last.count) {
            last = (struct sl_pack_run){ x.session, x.first, 0 };
            kept++;
        }
        if (x.first + x.count <= last.first + last.count)
            continue;
        r->packs += x.first + x.count - last.first - last.count;
        last.count = x.first + x.count - last.first;
        sl_table_set(&r->at, kept - 1, &last);
    }
    sl_table_truncate(&r->at, kept);
    return sl_pager_status(r->at.bytes.pager, err);
}

/* A run that continues the previous one extends it, so all parts of a roll usually need only one
 * row. */
sl_rc sl_pack_runs_append(struct sl_pack_runs *r, struct sl_pack_run run, struct sl_err *err)
{
    if (run.count == 0)
        return SL_OK;
    if (r->at.count == 0)
        return sl_table_add(&r->at, &run, err);
    struct sl_pack_run last = sl_pack_run_at(r, r->at.count - 1);
    if (last.session != run.session || last.first + last.count != run.first)
        return sl_table_add(&r->at, &run, err);
    last.count += run.count;
    sl_table_set(&r->at, r->at.count - 1, &last);
    return SL_OK;
}

/* Adds the packs that a part reuses from an earlier part. They count as lost if that part is
 * missing, or if they are not among its own packs. */
static sl_rc add_referenced_packs(struct sl_pack_runs *r, const struct sl_journal *j,
                                  struct sl_part_pack_range reference, struct sl_err *err)
{
    struct sl_journal_entry e = { 0 };
    struct sl_part_fields fields = { 0 };
    bool found = false;

    SL_TRY(sl_journal_find_part_by_hash(j, reference.entry, &e, &found, err));
    if (found)
        SL_TRY(sl_journal_part_fields(j, &e, &fields, err));
    if (!found || reference.first_pack < fields.first_pack ||
        reference.first_pack - fields.first_pack > e.pack_count ||
        reference.pack_count > e.pack_count - (reference.first_pack - fields.first_pack)) {
        r->lost += reference.pack_count;
        return SL_OK;
    }
    return sl_pack_runs_append(
        r, (struct sl_pack_run){ e.session, reference.first_pack, reference.pack_count }, err);
}

sl_rc sl_pack_runs_add_part(struct sl_pack_runs *r, const struct sl_journal *j,
                            const struct sl_journal_entry *part, struct sl_err *err)
{
    struct sl_part_fields fields;

    SL_TRY(sl_journal_part_fields(j, part, &fields, err));
    SL_TRY(sl_pack_runs_append(
        r, (struct sl_pack_run){ part->session, fields.first_pack, part->pack_count }, err));
    for (size_t i = 0; i < fields.earlier_count; i++)
        SL_TRY(add_referenced_packs(r, j, sl_journal_part_reference_at(j, &fields, i), err));
    return SL_OK;
}

sl_rc sl_journal_list_roll_packs(const struct sl_journal *j, const struct sl_roll *roll,
                                 struct sl_pack_runs *ret, struct sl_err *err)
{
    *ret = sl_pack_runs_new(j);
    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        SL_TRY(sl_pack_runs_add_part(ret, j, &part, err));
    }
    return sl_pack_runs_normalise(ret, err);
}

void sl_pack_runs_clear(struct sl_pack_runs *r)
{
    sl_table_clear(&r->at);
    r->packs = r->lost = 0;
}
