/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the shards that a keeper does not even claim to have, including those that a restore need
 * not fetch. Authentication tags and verification check separately whether it really holds the
 * others.
 */
#include <stdlib.h>

#include "journal/disk_sets.h"
#include "keeper/other_copies.h"
#include "restore/restore.h"
#include "transfer/fetch.h"

/* A query for one shard takes about as long as reading this many names of a keeper's listing. */
#define QUERY_COST_LOCAL  4u
/* The cost for a remote keeper assumes a connection of 20 Mbit/s, with a delay of 150 ms in each
 * direction. */
#define QUERY_COST_REMOTE 4096u

/* Finds out which shards a keeper has. It queries them one by one until that has cost as much as
 * the full listing, and then reads the listing. */
struct shard_lookup {
    struct sl_keeper *keeper;
    uint64_t queries_left;
    const struct sl_inventory_args *storage;
    struct sl_inventory *listing;
    struct sl_mac *name_mac; /* derives object names with the current session's key */
    /* receives the packs whose shard is missing or has the wrong length; may be NULL */
    struct sl_pack_runs *absent;
};

static void shard_lookup_clear(struct shard_lookup *lookup)
{
    sl_inventory_free(lookup->listing);
    sl_mac_free(lookup->name_mac);
}

#define AUTO_SHARD_LOOKUP __attribute__((cleanup(shard_lookup_clear))) struct shard_lookup

/* A keeper has one shard of each pack, so the number of packs estimates the length of its
 * listing. */
static uint64_t max_queries_before_listing(const struct sl_journal *j, size_t keeper_index)
{
    return j->packs / (sl_keeper_is_server_url(j->vault->keepers[keeper_index].url)
                           ? QUERY_COST_REMOTE
                           : QUERY_COST_LOCAL);
}

static sl_rc query_object_presence(struct shard_lookup *lookup, const struct sl_object *o,
                                   enum sl_inventory_presence *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    bool complete = false;
    uint8_t byte = 0;

    lookup->queries_left--;
    SL_TRY(sl_keeper_has_object(lookup->keeper, o, &complete, err));
    *ret = complete ? SL_INVENTORY_PRESENT : SL_INVENTORY_ABSENT;
    if (complete || sl_keeper_is_misplaced(lookup->keeper, o))
        return SL_OK;
    sl_rc rc = sl_keeper_get(lookup->keeper, o, 0, 1, &byte, &cause);
    if (rc != SL_OK && rc != SL_E_BROKEN && rc != SL_E_MISSING && rc != SL_E_REFUSED)
        return sl_fail_from(err, rc, &cause);
    /* The object also counts as absent if the keeper refuses to read it. */
    *ret = rc == SL_OK || rc == SL_E_BROKEN ? SL_INVENTORY_WRONG_SIZE : SL_INVENTORY_ABSENT;
    return SL_OK;
}

static sl_rc read_keeper_listing(struct shard_lookup *lookup, struct sl_err *err)
{
    SL_TRY(sl_inventory_new(lookup->storage, &lookup->listing, err));
    return sl_inventory_fill_from_keeper(lookup->listing, lookup->keeper, SL_OBJECT_SHARD, err);
}

static sl_rc get_object_presence(struct shard_lookup *lookup, const struct sl_object *o,
                                 enum sl_inventory_presence *ret, struct sl_err *err)
{
    if (lookup->queries_left > 0)
        return query_object_presence(lookup, o, ret, err);
    if (lookup->listing == NULL)
        SL_TRY(read_keeper_listing(lookup, err));
    return sl_inventory_find(lookup->listing, o, ret, err);
}

/* A shard has a different object name for each upload attempt. Returns the best state found under
 * any of those names. */
static sl_rc get_shard_presence(struct shard_lookup *lookup, const struct sl_id *keeper,
                                uint8_t shard, uint64_t pack, enum sl_inventory_presence *ret,
                                struct sl_err *err)
{
    *ret = SL_INVENTORY_ABSENT;
    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX && *ret != SL_INVENTORY_PRESENT;
         attempt++) {
        enum sl_inventory_presence presence = SL_INVENTORY_ABSENT;
        struct sl_object o;
        sl_object_derive_name_with_mac(lookup->name_mac, SL_OBJECT_SHARD, keeper, pack, shard,
                                       attempt, &o);
        SL_TRY(get_object_presence(lookup, &o, &presence, err));
        *ret = presence > *ret ? presence : *ret;
    }
    return SL_OK;
}

static sl_rc record_absent_pack(struct sl_table *runs, size_t session, uint64_t pack,
                                struct sl_err *err)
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

/* Shards that were never assigned to the keeper, because it was added after the offload, are
 * counted as `unfilled` and not as missing. */
static sl_rc add_missing_shards_in_run(const struct sl_journal *j, struct shard_lookup *lookup,
                                       const struct sl_keeper_info *keeper, struct sl_pack_run r,
                                       struct sl_restore_missing *ret, struct sl_err *err)
{
    const struct sl_journal_session s = sl_journal_session_at(j, r.session);
    uint8_t shard = 0;
    bool assigned = false,
         has_shard = sl_fetch_find_shard_number(&s.summary, keeper, &shard, &assigned);
    SL_TRY(sl_journal_io_status(j, err));
    sl_keyring_unwrap_as_mac_key(lookup->name_mac, &s.name_key);
    for (uint64_t p = 0; p < r.count; p++) {
        enum sl_inventory_presence presence = SL_INVENTORY_ABSENT;
        if (has_shard)
            SL_TRY(get_shard_presence(lookup, &keeper->id, shard, r.first + p, &presence, err));
        if (presence != SL_INVENTORY_PRESENT && lookup->absent != NULL)
            SL_TRY(record_absent_pack(&lookup->absent->at, r.session, r.first + p, err));
        if (presence == SL_INVENTORY_WRONG_SIZE)
            ret->wrong_length++;
        else if (presence == SL_INVENTORY_ABSENT)
            *(assigned ? &ret->missing : &ret->unfilled) += 1;
    }
    return SL_OK;
}

static sl_rc count_missing_shards_in_roll(const struct sl_journal *j, struct shard_lookup *lookup,
                                          const struct sl_keeper_info *keeper,
                                          const struct sl_roll *roll,
                                          struct sl_restore_missing *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };

    SL_TRY(sl_journal_list_roll_packs(j, roll, &packs, err));
    *ret = (struct sl_restore_missing){ .missing = packs.lost };
    for (size_t i = 0; i < packs.at.count; i++)
        SL_TRY(add_missing_shards_in_run(j, lookup, keeper, sl_pack_run_at(&packs, i), ret, err));
    return SL_OK;
}

static sl_rc shard_lookup_init(const struct sl_journal *j, size_t keeper_index,
                               struct shard_lookup *lookup, struct sl_err *err)
{
    lookup->keeper = j->keepers[keeper_index].handle;
    /* The keeper was unreachable when the journal was loaded, so do not wait for it again. */
    if (lookup->keeper == NULL)
        return sl_fail_from(err, SL_E_RETRY, &j->keepers[keeper_index].first_error);
    return sl_mac_new(&lookup->name_mac, err);
}

sl_rc sl_restore_count_missing_shards_of_roll(const struct sl_journal *j, size_t keeper_index,
                                              const struct sl_inventory_args *storage,
                                              const struct sl_roll *roll,
                                              struct sl_restore_missing *ret, struct sl_err *err)
{
    AUTO_SHARD_LOOKUP lookup = { .storage = storage,
                                 .queries_left = max_queries_before_listing(j, keeper_index) };

    SL_TRY(shard_lookup_init(j, keeper_index, &lookup, err));
    return count_missing_shards_in_roll(j, &lookup, &j->vault->keepers[keeper_index], roll, ret,
                                        err);
}

sl_rc sl_restore_count_missing_shard_of_pack(const struct sl_journal *j, size_t keeper_index,
                                             size_t session, uint64_t pack,
                                             struct sl_restore_missing *ret, struct sl_err *err)
{
    AUTO_SHARD_LOOKUP lookup = { .queries_left = SL_ATTEMPTS_MAX };

    SL_TRY(shard_lookup_init(j, keeper_index, &lookup, err));
    *ret = (struct sl_restore_missing){ 0 };
    return add_missing_shards_in_run(j, &lookup, &j->vault->keepers[keeper_index],
                                     (struct sl_pack_run){ session, pack, 1 }, ret, err);
}

static sl_rc count_missing_in_all_rolls(const struct sl_journal *j, size_t keeper_index,
                                        struct shard_lookup *lookup,
                                        struct sl_restore_missing_all *to, struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_restore_missing in_roll = { 0 };
        if ((sl_sets_members(j->vault->keepers, j->keeper_count, sl_disk_sets_of_roll(j, &roll)) >>
                 keeper_index &
             1) == 0)
            continue;
        SL_TRY(count_missing_shards_in_roll(j, lookup, &j->vault->keepers[keeper_index], &roll,
                                            &in_roll, err));
        to->sum.missing += in_roll.missing;
        to->sum.unfilled += in_roll.unfilled;
        to->sum.wrong_length += in_roll.wrong_length;
        if (in_roll.missing + in_roll.unfilled + in_roll.wrong_length > 0)
            SL_TRY(sl_table_add_number(&to->rolls, i, err));
    }
    return SL_OK;
}

sl_rc sl_restore_find_missing_shards_of_all_rolls(const struct sl_journal *j, size_t keeper_index,
                                                  const struct sl_inventory_args *storage,
                                                  struct sl_restore_missing_all *ret,
                                                  struct sl_err *err)
{
    AUTO_SHARD_LOOKUP lookup = { .storage = storage };

    SL_TRY(shard_lookup_init(j, keeper_index, &lookup, err));
    SL_TRY(read_keeper_listing(&lookup, err));
    struct sl_restore_missing_all missing = { .rolls = sl_table_new_numbers(j->pager),
                                              .packs = sl_pack_runs_new(j),
                                              .listed = sl_inventory_count(lookup.listing) };

    lookup.absent = &missing.packs;
    sl_rc rc = count_missing_in_all_rolls(j, keeper_index, &lookup, &missing, err);
    if (rc == SL_OK)
        rc = sl_pack_runs_normalise(&missing.packs, err);
    if (rc == SL_OK)
        *ret = missing;
    else
        sl_restore_missing_all_clear(&missing);
    return rc;
}

void sl_restore_missing_all_clear(struct sl_restore_missing_all *missing)
{
    sl_table_clear(&missing->rolls);
    sl_pack_runs_clear(&missing->packs);
}
