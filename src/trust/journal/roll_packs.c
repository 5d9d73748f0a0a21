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

/* ---- parts by the hash of their entry ---- */

sl_rc sl_journal_sort_parts(struct sl_journal *j, struct sl_err *err)
{
    sl_places_clear(&j->told->part_places);
    j->packs = 0;
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        uint8_t hash[SL_SHA256_BYTES];
        j->packs += e.pack_count;
        if (e.kind != SL_ENTRY_PART || e.malformed ||
            (j->told->contested && sl_session_at(j, e.session).outranked))
            continue;
        SL_TRY(sl_journal_hash(j, &e, hash, err));
        SL_TRY(sl_places_add(&j->told->part_places, sl_places_key_of(hash), i, err));
    }
    return SL_OK;
}

sl_rc sl_journal_part_of(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                         struct sl_journal_entry *ret, bool *found, struct sl_err *err)
{
    struct sl_places_look look = sl_places_look(&j->told->part_places, sl_places_key_of(hash));
    size_t at = 0;

    for (*found = false; !*found && sl_places_next(&look, &at);)
        SL_TRY(sl_journal_has_hash(j, at, hash, found, err));
    if (*found)
        *ret = sl_entry_at(j, at);
    return sl_journal_sound(j, err);
}

struct sl_part_earlier sl_part_refers_to(const struct sl_journal *j,
                                         const struct sl_part_says *part, size_t number)
{
    struct sl_part_earlier x;

    sl_table_get(&j->told->earlier, part->first_earlier + number, &x);
    return x;
}

sl_rc sl_journal_each_earlier(const struct sl_journal *j, const struct sl_journal_entry *e,
                              sl_part_each *each, void *who, bool *lost, struct sl_err *err)
{
    struct sl_part_says says;

    if (e->kind != SL_ENTRY_PART || j->told->earlier.count == 0)
        return SL_OK;
    SL_TRY(sl_journal_part_says(j, e, &says, err));
    for (size_t i = 0; i < says.earlier_count; i++) {
        struct sl_journal_entry part;
        bool found = false;
        SL_TRY(sl_journal_part_of(j, sl_part_refers_to(j, &says, i).entry, &part, &found, err));
        if (found && each != NULL)
            SL_TRY(each(who, j, &part, err));
        if (!found && lost != NULL)
            *lost = true;
    }
    return SL_OK;
}

/* ---- packs ---- */

struct sl_pack_at sl_session_pack(const struct sl_journal_session *s, uint64_t number)
{
    return (struct sl_pack_at){
        .session = s->explained, .names = s->names, .tags = s->tags, .number = number
    };
}

struct sl_pack_runs sl_pack_runs_none(const struct sl_journal *j)
{
    return (struct sl_pack_runs){ .at = sl_table_new(j->pager, sizeof(struct sl_pack_run)) };
}

struct sl_pack_run sl_pack_run_at(const struct sl_pack_runs *r, size_t number)
{
    struct sl_pack_run run;

    sl_table_get(&r->at, number, &run);
    return run;
}

static int by_number(const void *a, const void *b, void *nobody)
{
    const struct sl_pack_run *x = a, *y = b;

    (void)nobody;
    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    return x->first < y->first ? -1 : x->first > y->first ? 1 : 0;
}

/* Several parts may refer to one pack: each stands there once. */
sl_rc sl_pack_runs_settle(struct sl_pack_runs *r, struct sl_err *err)
{
    struct sl_pack_run last = { 0 };
    size_t kept = 0;

    SL_TRY(sl_table_sort(&r->at, by_number, NULL, err));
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
    sl_table_cut(&r->at, kept);
    return sl_pager_sound(r->at.bytes.pager, err);
}

/* Most go on where the one before ended: the parts of a roll take one place. */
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

/* The packs must be that part's own, or its entry is as good as gone. */
static sl_rc add_earlier(struct sl_pack_runs *r, const struct sl_journal *j,
                         struct sl_part_earlier x, struct sl_err *err)
{
    struct sl_journal_entry e = { 0 };
    struct sl_part_says says = { 0 };
    bool found = false;

    SL_TRY(sl_journal_part_of(j, x.entry, &e, &found, err));
    if (found)
        SL_TRY(sl_journal_part_says(j, &e, &says, err));
    if (!found || x.first_pack < says.first_pack || x.first_pack - says.first_pack > e.pack_count ||
        x.pack_count > e.pack_count - (x.first_pack - says.first_pack)) {
        r->lost += x.pack_count;
        return SL_OK;
    }
    return sl_pack_runs_append(r, (struct sl_pack_run){ e.session, x.first_pack, x.pack_count },
                               err);
}

sl_rc sl_pack_runs_add(struct sl_pack_runs *r, const struct sl_journal *j,
                       const struct sl_journal_entry *part, struct sl_err *err)
{
    struct sl_part_says says;

    SL_TRY(sl_journal_part_says(j, part, &says, err));
    SL_TRY(sl_pack_runs_append(
        r, (struct sl_pack_run){ part->session, says.first_pack, part->pack_count }, err));
    for (size_t i = 0; i < says.earlier_count; i++)
        SL_TRY(add_earlier(r, j, sl_part_refers_to(j, &says, i), err));
    return SL_OK;
}

sl_rc sl_journal_packs(const struct sl_journal *j, const struct sl_roll *roll,
                       struct sl_pack_runs *ret, struct sl_err *err)
{
    *ret = sl_pack_runs_none(j);
    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_roll_part(j, roll, i);
        SL_TRY(sl_pack_runs_add(ret, j, &part, err));
    }
    return sl_pack_runs_settle(ret, err);
}

void sl_pack_runs_clear(struct sl_pack_runs *r)
{
    sl_table_clear(&r->at);
    r->packs = r->lost = 0;
}
