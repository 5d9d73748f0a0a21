/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the names in the received copies with the journal, and with the keepers that answer.
 */
#include "status/received_surplus.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/answered.h"
#include "keeper_changes/received.h"
#include "transfer/fetch.h"
#include "transfer/findings.h"

struct name_set {
    uint8_t (*at)[SL_NAME_BYTES];
    size_t count, capacity;
};

struct comparison {
    struct sl *sl;
    const struct sl_journal *journal;
    uint32_t answered, with_entries, with_shards; /* bit i: keeper i, or its received copy */
    struct name_set entries, shards;              /* of all received copies */
};

static void comparison_clear(struct comparison *c)
{
    free(c->entries.at);
    free(c->shards.at);
}

static int compare_names(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static sl_rc add_name(void *ctx, const struct sl_object *name, uint64_t, struct sl_err *err)
{
    struct name_set *set = ctx;

    SL_TRY(sl_array_grow((void **)&set->at, set->count, &set->capacity, sizeof *set->at, err));
    memcpy(set->at[set->count++], name->name, SL_NAME_BYTES);
    return SL_OK;
}

/* Two folders of received copies may hold the same object. */
static void sort_without_repeats(struct name_set *set)
{
    size_t kept = 1;

    if (set->count == 0)
        return;
    qsort(set->at, set->count, sizeof *set->at, compare_names);
    for (size_t i = 1; i < set->count; i++)
        if (compare_names(set->at[kept - 1], set->at[i]) != 0)
            memmove(set->at[kept++], set->at[i], SL_NAME_BYTES);
    set->count = kept;
}

static bool has_name(const struct name_set *set, const struct sl_object *name)
{
    return set->count > 0 &&
           bsearch(name->name, set->at, set->count, sizeof *set->at, compare_names) != NULL;
}

static sl_rc list_copies(struct comparison *c, const struct sl_production *prod, bool with_shards)
{
    for (size_t i = 0; i < c->journal->keeper_count; i++) {
        SL_AUTO_FREE(keeper) *copy = sl_received_open_copy(c->sl, prod, i);
        const size_t earlier_shards = c->shards.count;
        c->answered |= sl_journal_keeper_answered(&c->journal->keepers[i]) ? 1u << i : 0;
        if (copy == NULL)
            continue;
        SL_TRY(sl_keeper_list(copy, SL_OBJECT_ENTRY, add_name, &c->entries, NULL, NULL));
        if (with_shards)
            SL_TRY(sl_keeper_list(copy, SL_OBJECT_SHARD, add_name, &c->shards, NULL, NULL));
        c->with_entries |= 1u << i;
        c->with_shards |= c->shards.count > earlier_shards ? 1u << i : 0;
    }
    sort_without_repeats(&c->entries);
    sort_without_repeats(&c->shards);
    return SL_OK;
}

/* The journal may have been loaded without the copies, so an unknown entry is needed too. */
static bool has_needed_entry(const struct comparison *c)
{
    const struct sl_journal *j = c->journal;
    size_t unneeded = 0;

    for (size_t index = 0; index < j->entry_count; index++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, index);
        const struct sl_journal_session session = sl_journal_session_at(j, e.session);
        const uint32_t damaged =
            sl_findings_affected_keepers(j->findings, SL_FOUND_DAMAGED_ENTRY,
                                         sl_item_id_make(session.summary.session, e.number));
        if (e.trust == SL_TRUST_YES && (e.held_by & c->answered & ~damaged) == 0)
            continue;
        for (size_t i = 0; i < j->keeper_count; i++) {
            for (uint32_t n = 0; (c->with_entries >> i & 1) != 0 && n < SL_ATTEMPTS_MAX; n++) {
                struct sl_object name;
                sl_object_derive_name_wrapped(&session.name_key, SL_OBJECT_ENTRY,
                                              &j->vault->keepers[i].id, e.number, 0, n, &name);
                unneeded += has_name(&c->entries, &name);
            }
        }
    }
    return unneeded < c->entries.count;
}

/* Returns those of `keepers` that have their shard of a pack, or whose copy in `received` has. */
static uint32_t find_shards(const struct sl_journal *j, const struct sl_journal_session *session,
                            uint64_t pack, uint32_t keepers, const struct name_set *received)
{
    uint32_t found = 0;

    for (size_t i = 0; i < j->keeper_count; i++) {
        const struct sl_keeper_info *keeper = &j->vault->keepers[i];
        uint8_t shard = 0, unused = 0;
        bool assigned = false;
        if ((keepers >> i & 1) == 0 ||
            !sl_fetch_find_shard_number(&session->summary, keeper, &shard, &assigned))
            continue;
        for (uint32_t n = 0; n < SL_ATTEMPTS_MAX && (found >> i & 1) == 0; n++) {
            struct sl_object name;
            sl_object_derive_name_wrapped(&session->name_key, SL_OBJECT_SHARD, &keeper->id, pack,
                                          shard, n, &name);
            if (received != NULL
                    ? has_name(received, &name)
                    : sl_keeper_get(j->keepers[i].handle, &name, 0, 0, &unused, NULL) == SL_OK)
                found |= 1u << i;
        }
    }
    return found;
}

static bool completes_a_pack(const struct comparison *c, struct sl_pack_run run)
{
    const struct sl_journal *j = c->journal;
    const struct sl_journal_session session = sl_journal_session_at(j, run.session);
    const int need = (int)session.summary.need;

    for (uint64_t pack = run.first; pack - run.first < run.count; pack++) {
        const uint32_t received = find_shards(j, &session, pack, c->with_shards, &c->shards);
        if (received == 0)
            continue;
        const uint32_t damaged = sl_findings_affected_keepers(
            j->findings, SL_FOUND_DAMAGED_SHARD, sl_item_id_make(session.summary.session, pack));
        const uint32_t held = find_shards(j, &session, pack, c->answered & ~damaged, NULL);
        if (sl_check_cancelled(c->sl, NULL) != SL_OK ||
            (__builtin_popcount(held) < need && __builtin_popcount(held | received) >= need))
            return true;
    }
    return false;
}

bool sl_received_has_surplus(struct sl *sl, const struct sl_production *prod,
                             const struct sl_journal *j)
{
    __attribute__((cleanup(comparison_clear))) struct comparison c = { .sl = sl, .journal = j };

    if (list_copies(&c, prod, true) != SL_OK || has_needed_entry(&c))
        return true;
    for (size_t i = 0; c.with_shards != 0 && i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        SL_AUTO_CLEAR(pack_runs) runs = { 0 };
        if (sl_check_cancelled(sl, NULL) != SL_OK ||
            sl_journal_list_roll_packs(j, &roll, &runs, NULL) != SL_OK)
            return true;
        for (size_t k = 0; k < runs.at.count; k++)
            if (completes_a_pack(&c, sl_pack_run_at(&runs, k)))
                return true;
    }
    return sl_journal_io_status(j, NULL) != SL_OK;
}

void sl_received_warn_of_surplus(struct sl *sl, const struct sl_production *prod,
                                 const struct sl_journal *j)
{
    if (sl_received_is_any_copy_available(sl, prod) && sl_received_has_surplus(sl, prod, j))
        sl_warn(sl, SL_TAG("received-may-help"), "%s",
                _("the copy from parcels may have the data that the keepers lack\n"
                  "  before you give anything up, run this for each keeper: safelight keeper fill "
                  "NAME"));
}

void sl_received_advise_fill(struct sl *sl, const struct sl_production *prod,
                             const struct sl_journal *j)
{
    __attribute__((cleanup(comparison_clear))) struct comparison c = { .sl = sl, .journal = j };

    if (list_copies(&c, prod, false) == SL_OK && c.answered != 0 && has_needed_entry(&c))
        sl_warn(sl, SL_TAG("received-not-copied"), "%s",
                _("some of what came in parcels is not at the keepers yet\n"
                  "  to copy it there, run this for each keeper: safelight keeper fill NAME"));
}
