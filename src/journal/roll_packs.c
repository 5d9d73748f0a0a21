/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which packs parts of rolls need: their own, and those of earlier parts in which files of theirs
 * lie (PART-14). An earlier part is known by the hash of its entry, so it counts whatever has
 * become of its author since: what it holds was compared when it was referred to.
 */
#include <stdlib.h>
#include <string.h>

#include "base/say.h"
#include "journal/inside.h"

/* ---- parts by the hash of their entry ---- */

static sl_rc hash_of(const void *who, uint32_t entry, uint8_t ret[SL_SHA256_BYTES],
                     struct sl_err *err)
{
    const struct sl_journal *j = who;

    return sl_journal_hash(j, &j->entries[entry], ret, err);
}

sl_rc sl_journal_sort_parts(struct sl_journal *j, struct sl_err *err)
{
    struct sl_hashes *h = &j->told->by_hash;

    sl_hashes_clear(h);
    *h = (struct sl_hashes){ .hash_of = hash_of, .who = j };
    for (uint32_t i = 0; i < j->entry_count; i++) {
        uint8_t hash[SL_SHA256_BYTES];
        if (j->entries[i].kind != SL_ENTRY_PART || j->entries[i].malformed)
            continue;
        SL_TRY(hash_of(j, i, hash, err));
        SL_TRY(sl_hashes_add(h, hash, i, err));
    }
    return sl_hashes_sort(h, err);
}

sl_rc sl_journal_part_of(const struct sl_journal *j, const uint8_t hash[SL_SHA256_BYTES],
                         const struct sl_journal_entry **ret, struct sl_err *err)
{
    size_t entry = SL_HASHES_NONE;

    SL_TRY(sl_hashes_find(&j->told->by_hash, hash, &entry, err));
    *ret = entry != SL_HASHES_NONE ? &j->entries[entry] : NULL;
    return SL_OK;
}

sl_rc sl_journal_each_earlier(const struct sl_journal *j, const struct sl_journal_entry *e,
                              sl_part_each *each, void *who, bool *lost, struct sl_err *err)
{
    struct sl_part_says says;

    if (e->kind != SL_ENTRY_PART || j->earlier_count == 0)
        return SL_OK;
    SL_TRY(sl_journal_part_says(j, e, &says, err));
    for (size_t i = 0; i < says.earlier_count; i++) {
        const struct sl_journal_entry *part = NULL;
        SL_TRY(sl_journal_part_of(j, j->earlier[says.first_earlier + i].entry, &part, err));
        if (part != NULL && each != NULL)
            SL_TRY(each(who, j, part, err));
        if (part == NULL && lost != NULL)
            *lost = true;
    }
    return SL_OK;
}

/* ---- packs ---- */

static int by_number(const void *a, const void *b)
{
    const struct sl_pack_run *x = a, *y = b;

    if (x->session != y->session)
        return x->session < y->session ? -1 : 1;
    return x->first < y->first ? -1 : x->first > y->first ? 1 : 0;
}

/* Several parts may refer to one pack: each stands there once. */
static void merge(struct sl_pack_runs *r)
{
    size_t kept = 0;

    qsort(r->at, r->count, sizeof *r->at, by_number);
    for (size_t i = 0; i < r->count; i++) {
        struct sl_pack_run *last = kept > 0 ? &r->at[kept - 1] : NULL;
        const struct sl_pack_run *x = &r->at[i];
        if (last == NULL || last->session != x->session || x->first > last->first + last->count) {
            r->at[kept++] = *x;
            continue;
        }
        uint64_t end = x->first + x->count;
        if (end > last->first + last->count)
            last->count = end - last->first;
    }
    r->count = kept;
    r->packs = 0;
    for (size_t i = 0; i < r->count; i++)
        r->packs += r->at[i].count;
}

/* Most go on where the one before ended: the parts of a roll take one place. */
static sl_rc add_run(struct sl_pack_runs *r, size_t *room, struct sl_pack_run run,
                     struct sl_err *err)
{
    struct sl_pack_run *last = r->count > 0 ? &r->at[r->count - 1] : NULL;
    void *at = r->at;

    if (last != NULL && last->session == run.session && last->first + last->count == run.first) {
        last->count += run.count;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, r->count, room, sizeof *r->at, err));
    r->at = at;
    r->at[r->count++] = run;
    return SL_OK;
}

/* The packs must be that part's own, or its entry is as good as gone. */
static sl_rc add_earlier(const struct sl_journal *j, const struct sl_part_earlier *x,
                         struct sl_pack_runs *r, size_t *room, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    struct sl_part_says says = { 0 };

    SL_TRY(sl_journal_part_of(j, x->entry, &e, err));
    if (e != NULL)
        SL_TRY(sl_journal_part_says(j, e, &says, err));
    if (e == NULL || x->first_pack < says.first_pack ||
        x->first_pack - says.first_pack > e->pack_count ||
        x->pack_count > e->pack_count - (x->first_pack - says.first_pack)) {
        r->lost += x->pack_count;
        return SL_OK;
    }
    return add_run(r, room, (struct sl_pack_run){ e->session, x->first_pack, x->pack_count }, err);
}

static sl_rc add_part(const struct sl_journal *j, const struct sl_journal_entry *e,
                      struct sl_pack_runs *r, size_t *room, struct sl_err *err)
{
    struct sl_part_says says;

    SL_TRY(sl_journal_part_says(j, e, &says, err));
    const struct sl_pack_run own = { e->session, says.first_pack, e->pack_count };
    if (own.count > 0)
        SL_TRY(add_run(r, room, own, err));
    for (size_t i = 0; i < says.earlier_count; i++)
        SL_TRY(add_earlier(j, &j->earlier[says.first_earlier + i], r, room, err));
    return SL_OK;
}

sl_rc sl_journal_packs(const struct sl_journal *j, const uint32_t *parts, size_t count,
                       struct sl_pack_runs *ret, struct sl_err *err)
{
    struct sl_pack_runs r = { 0 };
    size_t room = 0;
    sl_rc rc = SL_OK;

    for (size_t i = 0; rc == SL_OK && i < count; i++)
        rc = add_part(j, &j->entries[parts[i]], &r, &room, err);
    if (rc != SL_OK)
        sl_pack_runs_clear(&r);
    if (r.count > 0)
        merge(&r);
    *ret = r;
    return rc;
}

void sl_pack_runs_clear(struct sl_pack_runs *r)
{
    free(r->at);
    *r = (struct sl_pack_runs){ 0 };
}
