/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sorted names, in memory or sealed in small chunks; and beside them a row for each. See listing.h.
 */
#include "journal/listing.h"

#include <stdlib.h>
#include <string.h>

#define TOGETHER 32u /* names that are sealed as one: to find one, all of these are opened */

/* ---- read ---- */

struct reading {
    struct listing *l;
    struct sl_names odd; /* of another length than a slip's */
};

static sl_rc note_slip(void *who, const struct sl_object *name, bool whole, struct sl_err *err)
{
    struct reading *r = who;

    if (!whole)
        SL_TRY(sl_names_add(&r->odd, name->name, err));
    return sl_names_add(&r->l->names, name->name, err);
}

static sl_rc read_all(struct reading *r, struct sl_keeper *k, struct sl_err *err)
{
    struct listing *l = r->l;

    SL_TRY(sl_names_each(k, SL_OBJECT_SLIP, note_slip, r, err));
    sl_names_sort(&l->names);
    sl_names_sort(&r->odd);
    l->at = calloc(l->names.count + 1, sizeof *l->at);
    SL_TRY(sl_have(l->at, err));
    l->count = l->listed = l->names.count;
    for (size_t i = 0; r->odd.count > 0 && i < l->count; i++)
        l->at[i].odd_size = sl_names_have(&r->odd, l->names.at[i]);
    return SL_OK;
}

sl_rc sl_listing_read(struct sl_keeper *k, struct listing **ret, struct sl_err *err)
{
    struct reading r = { .l = calloc(1, sizeof *r.l) };

    SL_TRY(sl_have(r.l, err));
    sl_rc rc = read_all(&r, k, err);
    sl_names_clear(&r.odd);
    if (rc == SL_OK)
        *ret = r.l;
    else
        sl_listing_free(r.l);
    return rc;
}

void sl_listing_free(struct listing *l)
{
    if (l == NULL)
        return;
    free(l->at);
    free(l->usual);
    sl_names_clear(&l->names);
    sl_scratch_free(l->aside);
    free(l);
}

size_t sl_listing_memory(const struct listing *l)
{
    return l->count * sizeof *l->at + l->names.count * SL_NAME_BYTES;
}

/* ---- aside ---- */

static sl_rc seal_all(const struct listing *l, struct sl_scratch *to, struct sl_names *firsts)
{
    for (size_t i = 0; i < l->count; i += TOGETHER)
        SL_TRY(sl_names_add(firsts, l->names.at[i], NULL));
    return sl_scratch_put(to, (struct sl_view){ l->names.at[0], l->count * SL_NAME_BYTES }, NULL);
}

void sl_listing_put_aside(struct listing *l, struct sl_home *home, const struct sl_vault *v)
{
    SL_AUTO_FREE(scratch) *aside = NULL;
    struct sl_names firsts = { 0 };

    if (l->count == 0 ||
        sl_scratch_new_for_rows(home, v, (size_t)TOGETHER * SL_NAME_BYTES, &aside, NULL) != SL_OK ||
        seal_all(l, aside, &firsts) != SL_OK) {
        sl_names_clear(&firsts);
        return;
    }
    sl_names_clear(&l->names);
    l->names = firsts;
    l->aside = SL_TAKE(aside);
}

/* How many of them are not behind this one. */
static size_t count_until(const struct sl_names *sorted, const uint8_t name[SL_NAME_BYTES])
{
    size_t from = 0, to = sorted->count;

    while (from < to) {
        size_t middle = from + (to - from) / 2;
        if (memcmp(sorted->at[middle], name, SL_NAME_BYTES) <= 0)
            from = middle + 1;
        else
            to = middle;
    }
    return from;
}

static struct listed *find_aside(struct listing *l, const uint8_t name[SL_NAME_BYTES])
{
    uint8_t together[TOGETHER][SL_NAME_BYTES];
    const size_t chunks = count_until(&l->names, name);

    if (chunks == 0 || l->failed.rc != SL_OK)
        return NULL;
    const size_t first = (chunks - 1) * TOGETHER, left = l->count - first;
    const struct sl_names some = { .at = together, .count = left < TOGETHER ? left : TOGETHER };
    if (sl_scratch_read(l->aside, (uint64_t)first * SL_NAME_BYTES, (uint8_t *)together,
                        some.count * SL_NAME_BYTES, &l->failed) != SL_OK)
        return NULL;
    const size_t place = sl_names_place(&some, name);
    return place < some.count ? &l->at[first + place] : NULL;
}

/* ---- looked in ---- */

struct listed *sl_listing_find(struct listing *l, const uint8_t name[SL_NAME_BYTES])
{
    if (l == NULL)
        return NULL;
    if (l->aside != NULL)
        return find_aside(l, name);
    const size_t place = sl_names_place(&l->names, name);
    return place < l->count ? &l->at[place] : NULL;
}

void sl_listing_foresee(const struct listing *l, const uint8_t name[SL_NAME_BYTES])
{
    sl_fronts_foresee(&l->names.fronts, l->names.at, SL_NAME_BYTES, name);
}

sl_rc sl_listing_name(const struct listing *l, size_t row, uint8_t ret[SL_NAME_BYTES],
                      struct sl_err *err)
{
    if (l->aside != NULL)
        return sl_scratch_read(l->aside, (uint64_t)row * SL_NAME_BYTES, ret, SL_NAME_BYTES, err);
    memcpy(ret, l->names.at[row], SL_NAME_BYTES);
    return SL_OK;
}

void sl_listed_is(struct listed *at, size_t index)
{
    at->entry = (index < LISTED_ENTRY_MAX ? index + 1 : 0) & LISTED_ENTRY_MAX;
}

bool sl_listed_may_be_right(const struct listed *at)
{
    return at != NULL && at->state != LISTED_WRONG && !at->odd_size;
}

/* ---- thin ---- */

/* Their rows move to the front. */
static sl_rc keep_unusual(struct listing *l, struct sl_names *kept, struct sl_err *err)
{
    for (size_t i = 0; i < l->count; i++) {
        const struct listed at = l->at[i];
        uint8_t name[SL_NAME_BYTES];
        if (at.state == LISTED_OPENED && at.first && at.entry > 0 && !at.doubted) {
            l->usual[at.entry - 1] = LISTED_OPENED;
            continue;
        }
        l->at[kept->count] = at;
        SL_TRY(sl_listing_name(l, i, name, err));
        SL_TRY(sl_names_add(kept, name, err));
    }
    return SL_OK;
}

sl_rc sl_listing_thin(struct listing *l, size_t entries, struct sl_err *err)
{
    struct sl_names kept = { 0 };

    l->usual = calloc(entries + 1, sizeof *l->usual);
    SL_TRY(sl_have(l->usual, err));
    sl_rc rc = keep_unusual(l, &kept, err);
    sl_scratch_free(SL_TAKE(l->aside));
    sl_names_clear(&l->names);
    l->names = kept;
    l->count = kept.count;
    sl_fronts_of_sorted(&l->names.fronts, kept.at, kept.count, SL_NAME_BYTES);
    void *fitting = realloc(l->at, (l->count + 1) * sizeof *l->at);
    l->at = fitting != NULL ? fitting : l->at;
    return rc;
}
