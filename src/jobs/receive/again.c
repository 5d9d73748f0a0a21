/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Works out which parcels to ask for again. A number is needed unless the destination has its
 * content, from whichever parcel. For a parcel that never came, the other labels must show that.
 */
#include "receive/again.h"

#include <stdlib.h>

enum {                    /* what is known about one number of a series */
       COMPLETE = 1,      /* nothing that one of its labels lists is needed */
       LACKING = 2,       /* one of its labels lists a known entry or pack that is not here */
       ONCE_COMPLETE = 4, /* an earlier run had all its content */
       TWIN_COMPLETE = 8, /* the other copy of its entries has come */
       /* the parcel comes after its run's parcels of entries, so it holds only shards */
       ONLY_SHARDS = 16,
       IN_SOURCE = 32, /* a file with this number was read in this run */
       UNREAD = 64,    /* the receiver can get it without the sender */
};

/* summary of the states of one parcel's objects */
struct content {
    bool all_verified, any_needed, any_known_needed, has_shards, has_unusable;
};

static struct content summarise_parcel_object_states(const struct sl_catalogue *c,
                                                     const struct sl_catalogue_parcel *p)
{
    struct content content = { .all_verified = p->object_count > 0 && !p->label_damaged };

    for (size_t i = 0; i < p->object_count; i++) {
        const struct sl_catalogue_object *o = &c->objects[p->objects[i]];
        const bool verified = o->state == SL_CATALOGUE_VERIFIED || o->covered;
        /* A kit cannot recognise a stray file among the entries, and would only pack it again. */
        const bool stray = o->unusable && !o->identified;
        const bool waiting = o->in_source || o->state == SL_CATALOGUE_UNCHECKED;
        const bool needed = !verified && !stray && !waiting;
        content.all_verified &= verified;
        content.any_needed |= needed;
        content.any_known_needed |= needed && o->identified;
        content.has_shards |= o->name.kind == SL_OBJECT_SHARD;
        content.has_unusable |= stray;
    }
    return content;
}

struct series {
    const struct sl_catalogue *catalogue;
    const struct sl_catalogue_parcel *parcels;
    size_t parcel_count;
    uint32_t count, since;
    uint8_t *facts; /* flags such as COMPLETE, for each parcel number up to `count` */
};

/* The count comes from the highest parcel, so a wrong one is corrected by any later parcel. */
static void find_parcel_number_range(struct series *s)
{
    uint32_t highest = 0;

    for (size_t i = 0; i < s->parcel_count; i++) {
        const struct sl_catalogue_parcel *p = &s->parcels[i];
        if (!p->ours || p->head.number == highest)
            continue;
        highest = p->head.number;
        if (!p->label_damaged)
            s->count = p->head.count;
        else if (highest > s->count)
            s->count = highest;
        if (!p->label_damaged && p->head.since > s->since)
            s->since = p->head.since;
    }
    if (s->parcels[0].head.number > SL_PARCEL_COURIER_BASE && s->since <= SL_PARCEL_COURIER_BASE)
        s->since = SL_PARCEL_COURIER_BASE + 1;
}

static void flag_completeness_of_each_parcel(struct series *s)
{
    uint32_t next_unmarked = 0;

    for (size_t i = 0; i < s->parcel_count; i++) {
        const struct sl_catalogue_parcel *p = &s->parcels[i];
        if (!p->ours)
            continue;
        const struct content content = summarise_parcel_object_states(s->catalogue, p);
        const bool complete = !p->label_damaged && !content.any_needed;
        const uint32_t number = p->head.number, end = p->label_damaged ? number : p->head.count;

        s->facts[number] |= (complete ? COMPLETE : 0) | (content.any_known_needed ? LACKING : 0) |
                            (p->was_complete ? ONCE_COMPLETE : 0) |
                            (p->path != NULL ? IN_SOURCE : 0);
        if (complete && !content.has_unusable && p->head.twin <= s->count)
            s->facts[p->head.twin] |= TWIN_COMPLETE;
        /* Entries may follow a parcel that calls itself the first of its run. */
        if (!content.has_shards || p->head.first == number)
            continue;
        if (next_unmarked < number)
            next_unmarked = number;
        for (; next_unmarked <= end && next_unmarked <= s->count; next_unmarked++)
            s->facts[next_unmarked] |= ONLY_SHARDS;
    }
}

static bool must_resend_parcel(const struct series *s, uint32_t number, bool all_packs_here)
{
    const uint8_t facts = s->facts[number];

    /* A courier repeats the earlier parcels, but not those that were reported as arrived. */
    if (number < s->since && (facts & ONCE_COMPLETE) == 0)
        return false;
    if ((facts & LACKING) != 0)
        return true;
    if ((facts & (COMPLETE | TWIN_COMPLETE)) != 0)
        return false;
    /* Another sender may have sent the same packs. */
    return (facts & ONLY_SHARDS) == 0 || !all_packs_here;
}

/* An archive was extracted already if its parcel is beside it, however damaged. */
static void match_unread_files(struct series *s)
{
    for (size_t i = 0; i < s->catalogue->unread_count; i++) {
        struct sl_catalogue_unread *u = &s->catalogue->unread[i];
        if (u->first == 0 || !sl_parcel_series_equal(&u->series, &s->parcels[0].head.series))
            continue;
        u->is_superfluous = u->first <= s->count;
        for (uint32_t number = u->first; number <= u->last && number <= s->count; number++) {
            const uint8_t facts = s->facts[number];
            if (!must_resend_parcel(s, number, false) &&
                (u->first < u->last || (facts & (COMPLETE | TWIN_COMPLETE | IN_SOURCE)) != 0))
                continue;
            u->is_superfluous = false;
            if (u->kind != SL_UNREAD_ARCHIVE || (facts & IN_SOURCE) == 0)
                s->facts[number] |= UNREAD;
        }
    }
}

static sl_rc list_parcel_ranges_to_resend(const struct series *s, bool all_packs_here,
                                          struct sl_received_series *ret, struct sl_err *err)
{
    size_t capacity = 0;

    for (uint32_t number = 1; number <= s->count; number++) {
        /* While an earlier parcel is missing, there may be rolls that nobody here knows of. */
        if ((s->facts[number] & UNREAD) != 0 ||
            !must_resend_parcel(s, number, all_packs_here && ret->again_count == 0))
            continue;
        if (ret->again_count == 0 || ret->again[ret->again_count - 1].last + 1 != number) {
            void *ranges = ret->again;
            SL_TRY(sl_array_grow(&ranges, ret->again_count, &capacity, sizeof *ret->again, err));
            ret->again = ranges;
            ret->again[ret->again_count++].first = number;
        }
        ret->again[ret->again_count - 1].last = number;
    }
    return SL_OK;
}

static bool are_all_packs_here(const struct sl_parcels_received *result)
{
    bool all = result->roll_count > 0 && result->waiting == 0;

    for (size_t i = 0; i < result->roll_count; i++)
        all &= result->rolls[i].arrived_packs == result->rolls[i].packs &&
               !result->rolls[i].lacks_entries;
    return all;
}

static sl_rc add_series_with_resend_ranges(struct series *s, struct sl_parcels_received *result,
                                           size_t *capacity, struct sl_err *err)
{
    void *all = result->series;

    SL_TRY(sl_array_grow(&all, result->series_count, capacity, sizeof *result->series, err));
    result->series = all;
    struct sl_received_series *added = &result->series[result->series_count++];
    *added = (struct sl_received_series){ .count = s->count };
    sl_parcel_series_text(&s->parcels[0].head.series, added->name);

    s->facts = calloc((size_t)s->count + 1, sizeof *s->facts);
    if (s->facts == NULL)
        return sl_fail_memory(err);
    flag_completeness_of_each_parcel(s);
    match_unread_files(s);
    const sl_rc rc = list_parcel_ranges_to_resend(s, are_all_packs_here(result), added, err);
    free(s->facts);
    return rc;
}

sl_rc sl_again_list_parcels_to_resend(struct sl_catalogue *c, struct sl_parcels_received *result,
                                      struct sl_err *err)
{
    size_t capacity = 0;

    for (size_t i = 0; i < c->parcel_count; i++)
        c->parcels[i].was_complete |=
            summarise_parcel_object_states(c, &c->parcels[i]).all_verified;
    sl_catalogue_sort_parcels(c);
    for (size_t first = 0, end = 0; first < c->parcel_count; first = end) {
        end = sl_catalogue_end_of_series(c, first);
        struct series s = { .catalogue = c,
                            .parcels = &c->parcels[first],
                            .parcel_count = end - first };
        find_parcel_number_range(&s);
        if (s.count > 0)
            SL_TRY(add_series_with_resend_ranges(&s, result, &capacity, err));
    }
    return SL_OK;
}

bool sl_again_is_any_asked_for(const struct sl_parcels_received *result)
{
    for (size_t i = 0; i < result->series_count; i++)
        if (result->series[i].again_count > 0)
            return true;
    return false;
}
