/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the shards that a keeper does not even claim to have, including those that a restore need
 * not fetch. Authentication tags and verification check separately whether it really holds the
 * others.
 */
#include <stdlib.h>

#include "restore/restore.h"
#include "transfer/fetch.h"

/* What one question costs, in names of a list. */
#define COST_NEAR 4u
#define COST_FAR  4096u /* a line of 20 Mbit/s, 150 ms each way */

struct shards { /* of a keeper: asked for one by one, until its list would have been cheaper */
    struct sl_keeper *keeper;
    uint64_t questions; /* that are left */
    const struct sl_inventory_room *room;
    struct sl_inventory *listed;
    struct sl_mac *names;        /* of the session at hand */
    struct sl_pack_runs *absent; /* receives the packs whose shard is not whole; may be NULL */
};

static void shards_clear(struct shards *s)
{
    sl_inventory_free(s->listed);
    sl_mac_free(s->names);
}

#define AUTO_SHARDS __attribute__((cleanup(shards_clear))) struct shards

/* A keeper has one of each pack. */
static uint64_t worth_asking(const struct sl_journal *j, size_t place)
{
    return j->packs / (sl_keeper_is_dialled(j->vault->keepers[place].url) ? COST_FAR : COST_NEAR);
}

static sl_rc ask(struct shards *s, const struct sl_object *o, enum sl_stock *ret,
                 struct sl_err *err)
{
    struct sl_err why = { 0 };
    bool whole = false;
    uint8_t byte = 0;

    s->questions--;
    SL_TRY(sl_keeper_holds(s->keeper, o, &whole, err));
    *ret = SL_STOCK_WHOLE;
    if (whole)
        return SL_OK;
    sl_rc rc = sl_keeper_get(s->keeper, o, 0, 1, &byte, &why);
    if (rc != SL_OK && rc != SL_E_BROKEN && rc != SL_E_MISSING && rc != SL_E_REFUSED)
        return sl_fail(err, rc, "%s", why.text);
    *ret = rc == SL_OK || rc == SL_E_BROKEN ? SL_STOCK_CUT : SL_STOCK_NONE; /* or it may not look */
    return SL_OK;
}

static sl_rc read_list(struct shards *s, struct sl_err *err)
{
    SL_TRY(sl_inventory_new(s->room, &s->listed, err));
    return sl_inventory_read(s->listed, s->keeper, SL_OBJECT_FULL, err);
}

static sl_rc look(struct shards *s, const struct sl_object *o, enum sl_stock *ret,
                  struct sl_err *err)
{
    if (s->questions > 0)
        return ask(s, o, ret, err);
    if (s->listed == NULL)
        SL_TRY(read_list(s, err));
    return sl_inventory_find(s->listed, o, ret, err);
}

/* The best of all attempts at one. */
static sl_rc find(struct shards *all, const struct sl_id *keeper, uint8_t shard, uint64_t pack,
                  enum sl_stock *ret, struct sl_err *err)
{
    *ret = SL_STOCK_NONE;
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && *ret != SL_STOCK_WHOLE; attempt++) {
        enum sl_stock one = SL_STOCK_NONE;
        struct sl_object o;
        sl_object_by(all->names, SL_OBJECT_FULL, keeper, pack, shard, attempt, &o);
        SL_TRY(look(all, &o, &one, err));
        *ret = one > *ret ? one : *ret;
    }
    return SL_OK;
}

static sl_rc note_absent(struct sl_table *runs, size_t session, uint64_t pack, struct sl_err *err)
{
    struct sl_pack_run last = { 0 };

    if (runs->count > 0)
        sl_table_get(runs, runs->count - 1, &last);
    if (last.count == 0 || last.session != session || last.first + last.count != pack)
        return sl_table_add(runs, &(struct sl_pack_run){ session, pack, 1 }, err);
    last.count++;
    sl_table_set(runs, runs->count - 1, &last);
    return SL_OK;
}

/* A keeper that was added later lacks nothing: it was never given what it has not. */
static sl_rc count_lacking(const struct sl_journal *j, struct shards *all,
                           const struct sl_keeper_info *keeper, const struct sl_roll *roll,
                           struct sl_gap *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };

    SL_TRY(sl_journal_packs(j, roll, &packs, err));
    *ret = (struct sl_gap){ .lacks = packs.lost };
    for (size_t i = 0; i < packs.at.count; i++) {
        const struct sl_pack_run r = sl_pack_run_at(&packs, i);
        const struct sl_journal_session s = sl_session_at(j, r.session);
        uint8_t shard = 0;
        bool given = false, has = sl_shard_of(&s.explained, keeper, &shard, &given);
        SL_TRY(sl_journal_sound(j, err));
        sl_mac_take_wrapped(all->names, &s.names);
        for (uint64_t p = 0; p < r.count; p++) {
            enum sl_stock there = SL_STOCK_NONE;
            if (has)
                SL_TRY(find(all, &keeper->id, shard, r.first + p, &there, err));
            if (there != SL_STOCK_WHOLE && all->absent != NULL)
                SL_TRY(note_absent(&all->absent->at, r.session, r.first + p, err));
            if (there == SL_STOCK_CUT)
                ret->cut++;
            else if (there == SL_STOCK_NONE)
                *(given ? &ret->lacks : &ret->unfilled) += 1;
        }
    }
    return SL_OK;
}

static sl_rc begin(const struct sl_journal *j, size_t place, struct shards *s, struct sl_err *err)
{
    s->keeper = j->keepers[place].handle;
    if (s->keeper == NULL) /* who was away is not waited for once more */
        return sl_fail(err, SL_E_RETRY, "%s", j->keepers[place].trouble);
    return sl_mac_new(&s->names, err);
}

sl_rc sl_restore_gap(const struct sl_journal *j, size_t place, const struct sl_inventory_room *room,
                     const struct sl_roll *roll, struct sl_gap *ret, struct sl_err *err)
{
    AUTO_SHARDS all = { .room = room, .questions = worth_asking(j, place) };

    SL_TRY(begin(j, place, &all, err));
    return count_lacking(j, &all, &j->vault->keepers[place], roll, ret, err);
}

static sl_rc count_in_rolls(const struct sl_journal *j, size_t place, struct shards *all,
                            struct sl_gaps *to, struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++) {
        const struct sl_roll roll = sl_roll_at(j, i);
        struct sl_gap one = { 0 };
        SL_TRY(count_lacking(j, all, &j->vault->keepers[place], &roll, &one, err));
        to->sum.lacks += one.lacks;
        to->sum.unfilled += one.unfilled;
        to->sum.cut += one.cut;
        if (one.lacks + one.unfilled + one.cut > 0)
            SL_TRY(sl_table_add_number(&to->rolls, i, err));
    }
    return SL_OK;
}

sl_rc sl_restore_gaps(const struct sl_journal *j, size_t place,
                      const struct sl_inventory_room *room, struct sl_gaps *ret, struct sl_err *err)
{
    AUTO_SHARDS all = { .room = room };

    SL_TRY(begin(j, place, &all, err));
    SL_TRY(read_list(&all, err));
    struct sl_gaps g = { .rolls = sl_table_of_numbers(j->pager),
                         .packs = sl_pack_runs_none(j),
                         .listed = sl_inventory_count(all.listed) };

    all.absent = &g.packs;
    sl_rc rc = count_in_rolls(j, place, &all, &g, err);
    if (rc == SL_OK)
        rc = sl_pack_runs_settle(&g.packs, err);
    if (rc == SL_OK)
        *ret = g;
    else
        sl_gaps_clear(&g);
    return rc;
}

void sl_gaps_clear(struct sl_gaps *g)
{
    sl_table_clear(&g->rolls);
    sl_pack_runs_clear(&g->packs);
}

sl_rc sl_restore_has_one(const struct sl_journal *j, size_t place, const struct sl_pack_runs *packs,
                         bool *ret, struct sl_err *err)
{
    const struct sl_keeper_info *keeper = &j->vault->keepers[place];
    struct sl_pack_run r = { 0 };
    uint64_t any = 0;
    uint8_t shard = 0;
    bool given = false;

    *ret = packs->packs == 0;
    if (*ret)
        return SL_OK;
    sl_random(&any, sizeof any);
    any %= packs->packs;
    for (size_t i = 0; i < packs->at.count && any >= r.count; i++) {
        any -= r.count;
        r = sl_pack_run_at(packs, i);
    }
    const struct sl_journal_session s = sl_session_at(j, r.session);
    SL_TRY(sl_journal_sound(j, err));
    (void)sl_shard_of(&s.explained, keeper, &shard, &given);
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && !*ret; attempt++) {
        struct sl_object o;
        sl_object_by_wrapped(&s.names, SL_OBJECT_FULL, &keeper->id, r.first + any, shard, attempt,
                             &o);
        SL_TRY(sl_keeper_holds(j->keepers[place].handle, &o, ret, err));
    }
    return SL_OK;
}
