/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans a fill from this home's records, and from the keeper's list or a lookup of each shard
 * (AWAY-6). No shard is read.
 */
#include "audit/fill_plan.h"

#include "audit/roll_coverage.h"
#include "keeper/sets.h"
#include "transfer/findings.h"
#include "transfer/inventory.h"

bool sl_fill_plan_is_shard_listed(const struct audit *audit, const struct audit_worker *worker,
                                  const struct sl_pack_ref *pack, uint8_t shard, uint32_t attempt,
                                  struct sl_object *name)
{
    enum sl_inventory_presence presence = SL_INVENTORY_ABSENT;
    bool present = false;

    sl_object_derive_name_wrapped(&pack->name_key, SL_OBJECT_SHARD,
                                  &audit->args->vault->keepers[audit->fill_index].id, pack->number,
                                  shard, attempt, name);
    if (audit->inventory == NULL)
        return sl_keeper_has_object(worker->keepers[audit->fill_index], name, &present, NULL) ==
                   SL_OK &&
               present;
    return sl_inventory_find(audit->inventory, name, &presence, NULL) == SL_OK &&
           presence == SL_INVENTORY_PRESENT;
}

static bool is_shard_damaged(const struct audit *audit, const struct sl_journal_session *s,
                             uint64_t pack)
{
    const uint32_t damaged =
        sl_findings_affected_keepers(audit->args->journal->findings, SL_FOUND_DAMAGED_SHARD,
                                     sl_item_id_make(s->summary.session, pack));

    return (damaged >> audit->fill_index & 1) != 0;
}

static bool is_shard_present(const struct audit *audit, const struct sl_journal_session *s,
                             uint64_t number)
{
    const struct sl_pack_ref pack = sl_journal_make_pack_ref(s, number);
    struct sl_object name;
    uint8_t shard = 0;
    bool assigned = false;

    return sl_fetch_find_shard_number(
               &pack.session, &audit->args->vault->keepers[audit->fill_index], &shard, &assigned) &&
           sl_fill_plan_is_shard_listed(audit, &audit->workers[0], &pack, shard, 0, &name);
}

/* If two copies of the keeper's folder are connected, its list does not show which of them has a
 * shard, so no shard may be skipped. */
bool sl_fill_plan_trusts_records(const struct audit *audit)
{
    const uint32_t doubtful = audit->args->vault->lost | sl_findings_keepers_with_dropped_findings(
                                                             audit->args->journal->findings);

    return audit->args->quick && (doubtful >> audit->fill_index & 1) == 0 &&
           audit->workers[0].keepers[audit->fill_index]->duplicate_path[0] == '\0';
}

/* Lists the packs of each roll that was read back from the keeper that is being filled. */
static sl_rc list_verified_packs(const struct audit *audit, struct sl_pack_runs *ret,
                                 struct sl_err *err)
{
    const struct sl_journal *j = audit->args->journal;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const uint32_t verified =
            sl_roll_coverage_get(audit->args->home, audit->args->vault, &roll).read |
            sl_roll_coverage_get_cached(audit->args->home, audit->args->vault, &roll);
        if ((verified >> audit->fill_index & 1) == 0)
            continue;
        for (size_t n = 0; n < roll.part_count; n++) {
            const struct sl_journal_entry part = sl_journal_roll_part(j, &roll, n);
            SL_TRY(sl_pack_runs_add_part(ret, j, &part, err));
        }
    }
    return sl_pack_runs_normalise(ret, err);
}

/* The caller must ask for packs in ascending order, with the same *cursor, because the search never
 * goes back. */
static bool runs_contain_pack(const struct sl_pack_runs *sorted, size_t *cursor,
                              struct sl_pack_run pack)
{
    for (; *cursor < sorted->at.count; ++*cursor) {
        const struct sl_pack_run r = sl_pack_run_at(sorted, *cursor);
        if (r.session != pack.session ? r.session > pack.session : r.first + r.count > pack.first)
            return r.session == pack.session && r.first <= pack.first;
    }
    return false;
}

sl_rc sl_fill_plan_queue_missing_first(struct audit *audit, uint64_t *skipped, struct sl_err *err)
{
    const struct sl_journal *j = audit->args->journal;
    SL_AUTO_CLEAR(pack_runs) all = audit->packs;
    SL_AUTO_CLEAR(pack_runs) verified = sl_pack_runs_new(j);
    SL_AUTO_CLEAR(pack_runs) later = sl_pack_runs_new(j);
    size_t cursor = 0;

    *skipped = 0;
    audit->packs = sl_pack_runs_new(j);
    if (sl_fill_plan_trusts_records(audit))
        SL_TRY(list_verified_packs(audit, &verified, err));
    for (size_t i = 0; i < all.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&all, i);
        const struct sl_journal_session session = sl_journal_session_at(j, run.session);
        SL_TRY(sl_journal_io_status(j, err));
        SL_TRY(sl_reporter_check_cancelled(audit->args->reporter, err));
        if (!sl_sets_share_session(&j->vault->keepers[audit->fill_index], &session.summary)) {
            all.packs -= run.count;
            continue;
        }
        for (uint64_t n = 0; n < run.count; n++) {
            const struct sl_pack_run single = { run.session, run.first + n, 1 };
            const bool intact = !is_shard_damaged(audit, &session, single.first) &&
                                is_shard_present(audit, &session, single.first);
            if (intact && runs_contain_pack(&verified, &cursor, single))
                ++*skipped;
            else
                SL_TRY(sl_pack_runs_append(intact ? &later : &audit->packs, single, err));
        }
    }
    for (size_t i = 0; i < later.at.count; i++)
        SL_TRY(sl_pack_runs_append(&audit->packs, sl_pack_run_at(&later, i), err));
    audit->packs.packs = all.packs - *skipped;
    audit->packs.lost = all.lost;
    return sl_journal_io_status(j, err);
}
