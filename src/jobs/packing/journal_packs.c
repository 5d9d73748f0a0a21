/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Orders the packs of a roll for parcels. sl_journal_list_roll_packs() sorts by a session's index,
 * which depends on the order of reading, so it could put the end of a resumed roll first.
 */
#include "packing/journal_packs.h"

#include <string.h>

#include "format/field_writer.h"

/* The fixed fields of a part's body, and of each pack in it (docs/format/part.md). */
#define PART_FIXED_BYTES 168u
#define PACK_FIXED_BYTES 26u

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

/* ---- listing the packs of one part of a roll ---- */

struct part_context {
    const struct sl_journal *journal;
    size_t session;
};

static int64_t session_start_time(const struct sl_journal *j, size_t session)
{
    struct sl_journal_walk walk = sl_journal_begin_session_walk(j, session);
    struct sl_journal_entry first;

    return sl_journal_walk_next(&walk, &first) ? first.claimed_time : 0;
}

/* Reused packs come first, oldest first: a card that was offloaded before begins with its old
 * clips. */
static int compare_pack_runs_by_age(const void *a, const void *b, void *ctx)
{
    const struct part_context *part = ctx;
    const struct sl_journal *j = part->journal;
    const struct sl_pack_run *x = a, *y = b;

    if (x->session == y->session)
        return compare_numbers(x->first, y->first);
    if (x->session == part->session || y->session == part->session)
        return x->session == part->session ? 1 : -1;
    const int64_t x_time = session_start_time(j, x->session);
    const int64_t y_time = session_start_time(j, y->session);
    if (x_time != y_time)
        return x_time < y_time ? -1 : 1;
    return memcmp(sl_journal_session_at(j, x->session).block_hash,
                  sl_journal_session_at(j, y->session).block_hash, SL_SHA256_BYTES);
}

static sl_rc append_packs_of_part(const struct sl_journal *j, const struct sl_journal_entry *part,
                                  size_t number, struct sl_table *packs, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) runs = sl_pack_runs_new(j);
    struct part_context context = { j, part->session };

    SL_TRY(sl_pack_runs_add_part(&runs, j, part, err));
    SL_TRY(sl_table_sort(&runs.at, compare_pack_runs_by_age, &context, err));
    for (size_t i = 0; i < runs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&runs, i);
        for (uint64_t n = 0; n < run.count; n++) {
            const struct sl_journal_pack pack = { run.session, run.first + n, packs->count,
                                                  number };
            SL_TRY(sl_table_add(packs, &pack, err));
        }
    }
    return SL_OK;
}

/* The length of a part's encrypted body shows, without the locker's key, whether the manifest can
 * be in it. Every age header in the body is as long as its own, and a manifest that lists a file is
 * longer than any roll's name. The length does not show the version: a long part has one header,
 * and a short part one for each pack. */
static bool is_too_short_for_manifest(struct sl_view body, size_t packs)
{
    size_t header = 0;

    if (packs == 0)
        return false;
    if (sl_age_header_length(body, &header, NULL) != SL_OK)
        return true;
    const size_t encryption = header + SL_AGE_NONCE_BYTES + SL_AGE_TAG_BYTES + SL_SALT_BYTES;
    const size_t fixed = encryption + PART_FIXED_BYTES, pack_bytes = PACK_FIXED_BYTES + header;
    const size_t short_part = fixed + packs * pack_bytes;
    return body.len <= fixed + pack_bytes + SL_ALIAS_MAX ||
           (packs <= SL_PART_SHORT_PACKS_MAX + 1 && body.len > short_part &&
            body.len <= short_part + SL_ALIAS_MAX);
}

bool sl_journal_packs_hold_manifest(struct sl_journal *j, const struct sl_journal_entry *part)
{
    SL_AUTO_FREE(secret) *storage = NULL;
    struct sl_stored_entry stored;
    struct sl_entry_record record;
    struct sl_session session;
    struct sl_err cause = { 0 };

    if (sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &storage, &cause) != SL_OK)
        return true;
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(storage), SL_STORED_ENTRY_BYTES);
    const sl_rc rc =
        sl_journal_fetch_full_entry(j, part, &plain, &stored, &record, &session, &cause);
    sl_wipe(&session, sizeof session);
    return rc != SL_OK || is_too_short_for_manifest(stored.body, part->pack_count);
}

/* ---- listing and counting the packs of a whole roll ---- */

static int compare_packs(const void *a, const void *b, void *)
{
    const struct sl_journal_pack *x = a, *y = b;

    return x->session != y->session ? compare_numbers(x->session, y->session)
                                    : compare_numbers(x->number, y->number);
}

static int compare_positions(const void *a, const void *b, void *)
{
    const struct sl_journal_pack *x = a, *y = b;

    return compare_numbers(x->position, y->position);
}

static int compare_packs_then_positions(const void *a, const void *b, void *)
{
    const int cmp = compare_packs(a, b, NULL);

    return cmp != 0 ? cmp : compare_positions(a, b, NULL);
}

/* Several parts may refer to one pack. It travels with the first of them. */
static sl_rc remove_repeated_packs(struct sl_table *packs, struct sl_err *err)
{
    SL_TRY(sl_table_sort(packs, compare_packs_then_positions, NULL, err));
    sl_table_remove_duplicates(packs, compare_packs, NULL);
    return sl_table_sort(packs, compare_positions, NULL, err);
}

sl_rc sl_journal_packs_list(const struct sl_journal *j, const struct sl_roll *roll,
                            struct sl_table *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) distinct = { 0 };

    sl_table_clear(ret);
    *ret = sl_table_new(j->pager, sizeof(struct sl_journal_pack));
    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        SL_TRY(append_packs_of_part(j, &part, i, ret, err));
    }
    SL_TRY(sl_journal_list_roll_packs(j, roll, &distinct, err));
    if (ret->count > distinct.packs)
        SL_TRY(remove_repeated_packs(ret, err));
    return sl_journal_io_status(j, err);
}

static bool session_lacks_entries(const struct sl_journal *j, size_t session)
{
    struct sl_journal_walk walk = sl_journal_begin_session_walk(j, session);
    struct sl_journal_entry entry;
    uint64_t count = 0;

    while (sl_journal_walk_next(&walk, &entry))
        count++;
    return count < sl_journal_session_at(j, session).entry_count;
}

sl_rc sl_journal_packs_count(const struct sl_journal *j, const struct sl_roll *roll,
                             uint64_t *count, bool *has_gaps, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) distinct = { 0 };
    size_t previous = SIZE_MAX;

    SL_TRY(sl_journal_list_roll_packs(j, roll, &distinct, err));
    *count = distinct.packs;
    *has_gaps = distinct.lost > 0 || roll->lacks_parts;
    /* A roll that lacks a part looks unfinished, apart from the gap in its session. */
    for (size_t i = 0; i < roll->part_count && !roll->complete; i++) {
        const size_t session = sl_journal_roll_part(j, roll, i).session;
        *has_gaps |= session != previous && session_lacks_entries(j, session);
        previous = session;
    }
    return sl_journal_io_status(j, err);
}

/* A missing part moves the later ones forward, so the search goes back from the part's number. */
sl_rc sl_journal_packs_find_part(const struct sl_journal *j, const struct sl_roll *roll,
                                 size_t number, struct sl_journal_part_place *ret,
                                 struct sl_err *err)
{
    *ret = (struct sl_journal_part_place){ 0 };
    for (size_t i = number < roll->part_count ? number + 1 : roll->part_count; i-- > 0;) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        struct sl_part_fields fields;
        SL_TRY(sl_journal_part_fields(j, &part, &fields, err));
        if (part.readable && fields.body.number > number)
            continue;
        if (part.readable ? fields.body.number == number : i == number && !roll->lacks_parts)
            *ret = (struct sl_journal_part_place){ i, part.session, fields.first_pack,
                                                   part.pack_count };
        break;
    }
    return SL_OK;
}
