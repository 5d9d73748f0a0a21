/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a roll. For each pack it reads k whole shards, computes the others, and verifies each
 * keeper's shard against them. For each entry of the roll's sessions it reads every keeper's copy.
 * facts.c then gives the verdict. Nothing is written to any keeper.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/facts.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/disk_sets.h"
#include "journal/entry_copy.h"
#include "journal/roles.h"
#include "transfer/ledger_verified.h"

/* ---- Counting the results for packs ---- */

static void count_pack_results(struct audit *audit, const struct pack_check *check)
{
    audit->checked->unbuilt += check->too_few_shards ? 1 : 0;
    audit->checked->disputed += check->disputed ? 1 : 0;
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        struct sl_check_keeper *k = &audit->checked->keepers[i];
        const struct sl_shard_result *result = &check->fetched.results[i];
        /* This keeper has no result for the pack. The pack itself was counted above. */
        if (!result->finished)
            continue;
        k->verified_shards += result->state == SL_COPY_VERIFIED ? 1 : 0;
        k->weak_shards += result->state == SL_COPY_CACHED ? 1 : 0;
        k->lied_shards += result->state == SL_COPY_ALTERED ? 1 : 0;
        k->unreachable |= result->state == SL_COPY_UNREACHABLE;
        if (result->state == SL_COPY_MISSING)
            *(result->unfilled ? &k->unfilled : &k->missing_shards) += 1;
    }
}

/* ---- Verifying the roll's entries ---- */

/* The indices of the sessions and entries that a roll needs: all entries of the sessions with its
 * parts and its verdict, the earlier parts that it refers to, and the entries that authorise the
 * authors of all these. */
struct needed_entries {
    struct sl_table sessions, entries;
};

static sl_rc add_entry_that_authorises_author(const struct sl_journal *j, size_t session,
                                              struct needed_entries *needed, struct sl_err *err)
{
    const size_t authorising_entry = sl_journal_authorising_entry(j, session);
    const size_t first = sl_journal_entry_index(j, session, 0);

    /* A body in a session's first entry is a bundle, which includes the entry that authorises the
     * author. */
    if (first < j->entry_count && sl_journal_entry_at(j, first).has_body)
        return sl_table_add_number(&needed->entries, first, err);
    return authorising_entry < j->entry_count
               ? sl_table_add_number(&needed->entries, authorising_entry, err)
               : SL_OK;
}

static sl_rc add_session_entries(const struct sl_journal *j, size_t session,
                                 struct needed_entries *needed, struct sl_err *err)
{
    struct sl_journal_entry e;

    for (struct sl_journal_walk walk = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&walk, &e);)
        SL_TRY(sl_table_add_number(&needed->entries, e.index, err));
    return add_entry_that_authorises_author(j, session, needed, err);
}

static sl_rc add_part_to_needed_entries(void *ctx, const struct sl_journal *j,
                                        const struct sl_journal_entry *part, struct sl_err *err)
{
    struct needed_entries *needed = ctx;

    SL_TRY(sl_table_add_number(&needed->entries, part->index, err));
    return add_entry_that_authorises_author(j, part->session, needed, err);
}

static sl_rc list_needed_entries(const struct sl_journal *j, const struct sl_roll *roll,
                                 struct needed_entries *needed, struct sl_err *err)
{
    for (size_t i = 0; i < roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(j, roll, i);
        SL_TRY(sl_table_add_number(&needed->sessions, part.session, err));
        SL_TRY(sl_journal_each_referenced_part(j, &part, add_part_to_needed_entries, needed, NULL,
                                               err));
    }
    if (roll->has_verdict)
        SL_TRY(sl_table_add_number(&needed->sessions, sl_journal_entry_at(j, roll->verdict).session,
                                   err));
    SL_TRY(sl_table_sort_unique_numbers(&needed->sessions, err));
    for (size_t i = 0; i < needed->sessions.count; i++)
        SL_TRY(add_session_entries(j, sl_table_get_number(&needed->sessions, i), needed, err));
    return sl_table_sort_unique_numbers(&needed->entries, err);
}

/* Returns whether the session that wrote the entry stored its data at this keeper. */
static bool was_assigned_to_keeper(const struct audit *audit, const struct sl_journal_entry *e,
                                   size_t keeper_index)
{
    const struct sl_session_summary s =
        sl_journal_session_at(audit->args->journal, e->session).summary;
    uint8_t number = 0;
    bool assigned = false;

    (void)sl_fetch_find_shard_number(&s, &audit->args->vault->keepers[keeper_index], &number,
                                     &assigned);
    return assigned;
}

static void count_entry_result(struct audit *audit, size_t i, const struct sl_journal_entry *e,
                               size_t keeper_index, enum sl_copy_state state)
{
    struct sl_check_keeper *k = &audit->checked->keepers[keeper_index];

    if (sl_copy_matches(state) || sl_entry_copy_is_misplaced(audit->args->journal, e, keeper_index))
        sl_table_set_number(&audit->entry_found, i, true);
    switch (state) {
    case SL_COPY_VERIFIED: k->verified_entries++; break;
    case SL_COPY_CACHED: k->weak_entries++; break;
    case SL_COPY_ALTERED: k->lied_entries++; break;
    case SL_COPY_UNREACHABLE: k->unreachable = true; break;
    default:
        *(was_assigned_to_keeper(audit, e, keeper_index) ? &k->missing_entries : &k->unfilled) += 1;
        break;
    }
}

static sl_rc verify_needed_entries(struct audit *audit, const struct sl_table *entries,
                                   struct sl_err *err)
{
    audit->entry_found = sl_table_new_numbers(audit->args->journal->pager);
    sl_rc rc = sl_table_grow_to_row_count(&audit->entry_found, entries->count, err);
    if (rc == SL_OK && audit->uses_listings)
        sl_audit_visit_listed_copies(audit, entries, count_entry_result);
    else if (rc == SL_OK)
        rc = sl_audit_verify_entry_copies(audit, entries, count_entry_result, err);
    audit->checked->entries = entries->count;
    for (size_t i = 0; rc == SL_OK && i < entries->count; i++)
        audit->checked->lost += sl_table_get_number(&audit->entry_found, i) != 0 ? 0 : 1;
    sl_table_clear(&audit->entry_found);
    return rc;
}

/* ---- Checking a whole roll ---- */

static void init_check_result_from_roll(const struct audit *audit, const struct sl_roll *roll,
                                        struct sl_checked *ret)
{
    const struct sl_vault *v = audit->args->vault;

    ret->offloaded = roll->claimed_time;
    ret->files = roll->files;
    ret->bytes = roll->bytes;
    ret->readable = roll->locker >= 0;
    ret->whole = roll->complete;
    ret->misread = roll->misread;
    ret->packs = sl_audit_pack_count(audit);
    if (ret->readable)
        (void)snprintf(ret->locker, sizeof ret->locker, "%s", v->lockers[roll->locker].alias);
    (void)snprintf(ret->roll, sizeof ret->roll, "%s", roll->name);
    (void)snprintf(ret->author, sizeof ret->author, "%s", roll->author);
    ret->keeper_count = (unsigned)v->keeper_count;
    ret->other_sets = sl_sets_disks(v->keepers, v->keeper_count,
                                    ~(1u << sl_disk_sets_of_roll(audit->args->journal, roll))) &
                      ~(roll->verified_keepers | roll->read_back);
    for (size_t i = 0; i < v->keeper_count; i++) {
        (void)snprintf(ret->keepers[i].alias, sizeof ret->keepers[i].alias, "%s",
                       v->keepers[i].alias);
        ret->keepers[i].lost = sl_vault_keeper_is_lost(v, i);
        ret->keepers[i].cancelled = sl_vault_keeper_is_cancelled(v, i);
    }
}

/* A keeper is verified only if every shard and every entry of the roll was verified there. That
 * includes packs that could not be rebuilt, and so could not be compared. */
static void record_verified_keepers(struct audit *audit, const struct sl_roll *roll,
                                    struct sl_checked *ret)
{
    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        struct sl_check_keeper *k = &ret->keepers[i];
        if ((ret->other_sets >> i & 1) != 0) {
            *k = (struct sl_check_keeper){ .lost = k->lost, .cancelled = k->cancelled };
            memcpy(k->alias, audit->args->vault->keepers[i].alias, sizeof k->alias);
            continue;
        }
        k->remote = audit->locations[i].is_remote;
        k->unreachable |= audit->unreachable[i];
        k->on_card = (audit->on_card >> i & 1) != 0;
        k->verified = !k->on_card && k->verified_shards == sl_audit_pack_count(audit) &&
                      k->verified_entries == ret->entries;
        if (k->verified && ((audit->unlocated & ~roll->verified_keepers) >> i & 1) != 0) {
            /* The keeper became unreachable before we could rule out that it is on the card. */
            k->verified = false;
            k->unreachable = true;
        }
        SL_SET_FIRST_LINE(k->first_trouble, &audit->first_error[i]);
        if (k->verified && !audit->uses_past_results)
            sl_ledger_mark_keeper_verified(audit->args->home, audit->args->vault,
                                           &audit->args->vault->keepers[i].id);
    }
}

/* Data that a server refused to return is unverified, and not damaged. This holds only while too
 * few keepers are verified, so it cannot make a roll safe. */
static bool does_refusal_explain_unread_data(const struct sl_checked *checked, unsigned need)
{
    unsigned faultless = 0, verified = 0;
    bool refused = false;

    for (unsigned i = 0; i < checked->keeper_count; i++) {
        const struct sl_check_keeper *k = &checked->keepers[i];
        verified += k->verified ? 1 : 0;
        if (k->lost || (checked->other_sets >> i & 1) != 0 ||
            k->lied_shards + k->missing_shards + k->lied_entries + k->missing_entries +
                    k->unfilled >
                0)
            continue;
        faultless++;
        refused |= k->unreachable && sl_meaning_is_refusal(&k->first_trouble_meaning);
    }
    return refused && faultless >= need && verified < need;
}

/* Saves which keepers have all of the roll's packs, so that sl_audit_check_using_past_results() can
 * repeat the result later. */
static void save_roll_results_in_ledger(const struct audit *audit, const struct sl_roll *roll)
{
    struct sl_ledger_roll_record update = { 0 };

    for (size_t i = 0; i < audit->args->vault->keeper_count; i++) {
        const struct sl_check_keeper *k = &audit->checked->keepers[i];
        if ((audit->checked->other_sets >> i & 1) != 0)
            continue;
        if (k->verified_shards == sl_audit_pack_count(audit))
            update.verified |= 1u << i;
        else if (k->lied_shards + k->missing_shards + k->unfilled + audit->checked->disputed > 0)
            update.failed |= 1u << i;
    }
    sl_ledger_save_roll_keeper_states(audit->args->home, audit->args->vault, roll->last_part_hash,
                                      &update, true);
}

static sl_rc read_roll(struct audit *audit, const struct sl_roll *roll, struct sl_checked *ret,
                       struct sl_err *err)
{
    struct sl_pager *pager = audit->args->journal->pager;
    struct needed_entries needed = { sl_table_new_numbers(pager), sl_table_new_numbers(pager) };

    *ret = (struct sl_checked){ 0 };
    audit->checked = ret;
    audit->relies_on_offload = false;
    sl_pack_runs_clear(&audit->packs);
    SL_TRY(sl_journal_list_roll_packs(audit->args->journal, roll, &audit->packs, err));
    init_check_result_from_roll(audit, roll, ret);
    ret->has_findings = roll->has_verdict;
    ret->unbuilt = audit->packs.lost;

    /* Verify the roll's entries at every keeper. */
    sl_rc rc = list_needed_entries(audit->args->journal, roll, &needed, err);
    if (rc == SL_OK)
        rc = verify_needed_entries(audit, &needed.entries, err);
    sl_table_clear(&needed.sessions);
    sl_table_clear(&needed.entries);
    SL_TRY(rc);

    /* Verify the roll's packs, or count the results of earlier verifications. */
    if (audit->uses_past_results) {
        sl_audit_apply_past_verifications(audit, roll);
    } else {
        SL_TRY(sl_audit_run_workers_on_packs(audit, err));
        save_roll_results_in_ledger(audit, roll);
    }
    audit->on_card = sl_audit_keepers_located_on_card(audit, roll);
    record_verified_keepers(audit, roll, ret);
    return SL_OK;
}

sl_rc sl_audit_assess_roll(struct audit *audit, const struct sl_roll *roll, struct sl_checked *ret,
                           struct sl_err *err)
{
    SL_TRY(read_roll(audit, roll, ret, err));
    if (does_refusal_explain_unread_data(ret, audit->args->vault->need))
        ret->unbuilt = ret->lost = 0;
    sl_audit_detect_unsent_offloads(audit);
    sl_audit_decide_verdict(audit, roll, ret);
    if (sl_journal_io_status(audit->args->journal, err) != SL_OK) {
        ret->verdict = (struct sl_verdict){ 0 };
        ret->unplugged = (struct sl_unplugged){ 0 };
        return SL_E_SYSTEM;
    }
    memcpy(ret->verdict.number, roll->number, sizeof roll->number);
    if (ret->unbuilt + ret->lost > 0)
        return sl_verdict_fail(err, SL_E_BROKEN, &ret->verdict);
    if (!ret->verdict.safe && !ret->verdict.kept)
        return sl_verdict_fail(err, SL_E_UNSAFE, &ret->verdict);
    return SL_OK;
}

static sl_rc start_check(struct audit *audit, const struct sl_audit_args *args, struct sl_err *err)
{
    audit->task = "check";
    audit->process_pack = sl_audit_verify_pack;
    audit->on_pack_done = count_pack_results;
    return sl_audit_start(audit, args, err);
}

static sl_rc run_roll_audit(const struct sl_audit_args *args, const struct sl_roll *roll,
                            bool uses_past_results, struct sl_checked *ret, struct sl_err *err)
{
    struct audit *audit = calloc(1, sizeof *audit);

    SL_TRY(sl_check_alloc(audit, err));
    *ret = (struct sl_checked){ 0 };
    audit->uses_past_results = uses_past_results;
    sl_rc rc = start_check(audit, args, err);
    if (rc == SL_OK)
        rc = sl_audit_assess_roll(audit, roll, ret, err);
    sl_audit_finish(audit);
    free(audit);
    return rc;
}

sl_rc sl_audit_count_copies(const struct sl_audit_args *args, const struct sl_roll *roll,
                            const struct sl_unplugged_disks *unplugged, struct sl_roll_copies *ret,
                            struct sl_err *err)
{
    struct {
        struct audit audit;
        struct sl_checked checked;
    } *check = calloc(1, sizeof *check);

    SL_TRY(sl_check_alloc(check, err));
    sl_rc rc = start_check(&check->audit, args, err);
    if (rc == SL_OK)
        rc = read_roll(&check->audit, roll, &check->checked, err);
    if (rc == SL_OK)
        sl_audit_sum_up_copies(&check->audit, roll, unplugged, ret);
    sl_audit_finish(&check->audit);
    free(check);
    return sl_journal_final_status(args->journal, rc, err);
}

sl_rc sl_audit_check_roll(const struct sl_audit_args *args, const struct sl_roll *roll,
                          struct sl_checked *ret, struct sl_err *err)
{
    return run_roll_audit(args, roll, false, ret, err);
}

sl_rc sl_audit_check_using_past_results(const struct sl_audit_args *args,
                                        const struct sl_roll *roll, struct sl_checked *ret,
                                        struct sl_err *err)
{
    return run_roll_audit(args, roll, true, ret, err);
}
