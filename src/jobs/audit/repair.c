/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One run of repair (REPAIR-1). Data that is known to be missing is rebuilt first, because it needs
 * no search and is closest to being lost. The budget of bytes to read is then spent on looking for
 * new damage.
 */
#include "audit/repair.h"

#include <stdio.h>
#include <stdlib.h>

#include "audit/copy_untrusted.h"
#include "audit/repair_run.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/disk_sets.h"
#include "journal/second_copy.h"
#include "journal/unknown_files.h"
#include "transfer/samples.h"

static void mark_unusable_keepers(struct repair *r)
{
    const struct sl_audit_args *args = r->audit.args;

    r->ret->keeper_count = (unsigned)args->vault->keeper_count;
    r->ret->other_sets = sl_disk_sets_put_away(args->journal);
    for (size_t i = 0; i < args->vault->keeper_count; i++) {
        const struct sl_journal_keeper *from = &args->journal->keepers[i];
        struct sl_repaired_keeper *k = &r->ret->keepers[i];
        (void)snprintf(k->alias, sizeof k->alias, "%s", args->vault->keepers[i].alias);
        k->lost = sl_vault_keeper_is_lost(args->vault, i);
        k->cancelled = sl_vault_keeper_is_cancelled(args->vault, i);
        if (k->lost || sl_keeper_in_set(r->ret->other_sets, i))
            continue;
        r->active |= 1u << i;
        if (from->unreachable || from->handle == NULL || r->audit.unreachable[i]) {
            r->unreachable |= 1u << i;
            sl_keep_first_error(&r->audit.first_error[i], &from->first_error);
        } else if (sl_journal_keeper_has_duplicate_folder(args->journal, i) ||
                   sl_keeper_in_set(sl_samples_counterfeit_disks(args->vault), i)) {
            r->blocked |= 1u << i;
        } else if (from->handle->read_only) {
            r->blocked |= 1u << i;
            k->obstacle = SL_OBSTACLE_CREDENTIALS;
        }
    }
}

/* A dry run reads nothing, so it estimates how many entries and packs the budget would verify. */
static void estimate_dry_run_verified_counts(struct repair *r)
{
    const uint64_t keepers = (uint64_t)__builtin_popcount(sl_repair_reachable_mask(r));
    const bool from_start = sl_repair_keepers_in_phase(r, PHASE_ENTRIES) != 0;
    const uint64_t entries = from_start ? r->entries : 0;
    uint64_t packs = from_start ? r->map.rows.count : 0;
    struct sl_repaired *ret = r->ret;

    for (size_t i = 0; i < ret->keeper_count; i++)
        if (sl_keeper_in_set(sl_repair_keepers_in_phase(r, PHASE_PACKS), i) &&
            r->cursors[i].left > packs)
            packs = r->cursors[i].left;
    uint64_t readable = 0;
    for (size_t i = 0; i < r->map.rows.count; i++)
        readable += sl_repair_map_row(&r->map, i).read ? 0 : 1;
    packs = packs < readable ? packs : readable;
    for (; ret->verified_entries < entries && ret->read_bytes < r->budget; ret->verified_entries++)
        ret->read_bytes += keepers * SL_STORED_ENTRY_BYTES;
    for (; ret->verified_packs < packs && ret->read_bytes < r->budget; ret->verified_packs++)
        ret->read_bytes += keepers * SL_SHARD_BYTES;
    ret->finished = ret->verified_entries == entries && ret->verified_packs == packs;
}

static sl_rc filter_verified_keepers(const struct repair *r, const struct sl_roll *roll,
                                     uint32_t *keepers, struct sl_err *err)
{
    const struct sl_journal *j = r->audit.args->journal;
    struct sl_pack_runs packs = { 0 };

    const sl_rc rc = sl_journal_list_roll_packs(j, roll, &packs, err);
    if (packs.lost > 0 || packs.packs == 0)
        *keepers = 0;
    for (size_t i = 0; rc == SL_OK && *keepers != 0 && i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        const struct sl_journal_session s = sl_journal_session_at(j, run.session);
        const size_t first =
            sl_repair_map_find_row(&r->map, sl_item_id_make(s.summary.session, run.first));
        for (size_t row = first; row < first + run.count && *keepers != 0; row++)
            *keepers &= row < r->map.rows.count ? sl_repair_map_row(&r->map, row).verified : 0;
    }
    sl_pack_runs_clear(&packs);
    return rc == SL_OK ? sl_journal_io_status(j, err) : rc;
}

/* Records the rolls that this run verified. Otherwise `status` would still report an earlier failed
 * check of a keeper that has been repaired. */
static sl_rc record_verified_rolls(const struct repair *r, struct sl_err *err)
{
    const struct sl_audit_args *args = r->audit.args;

    for (size_t i = 0; i < sl_journal_trusted_roll_count(args->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(args->journal, i);
        const struct sl_ledger_roll_record known =
            sl_ledger_get_roll_keeper_states_cached(args->home, args->vault, roll.last_part_hash);
        struct sl_ledger_roll_record update = {
            .verified = r->active & ~(known.verified | (roll.verified_keepers & ~known.failed))
        };
        if (update.verified != 0)
            SL_TRY(filter_verified_keepers(r, &roll, &update.verified, err));
        if (update.verified != 0)
            sl_ledger_save_roll_keeper_states(args->home, args->vault, roll.last_part_hash, &update,
                                              true);
    }
    return SL_OK;
}

/* Records the time for each fully verified keeper, which `status` shows as its last
 * verification. */
static void record_verified_keepers(const struct repair *r)
{
    const struct sl_audit_args *args = r->audit.args;
    const uint32_t complete =
        sl_repair_writable_mask(r) & ~(r->in_round | r->cached | r->out_of_names);
    const struct sl_repaired *ret = r->ret;

    if (r->dry_run || ret->unbuilt_packs + ret->waiting_packs + ret->disputed_packs +
                              ret->lost_entries + ret->waiting_entries + ret->disputed_entries >
                          0)
        return;
    for (size_t i = 0; i < ret->keeper_count; i++)
        if (sl_keeper_in_set(complete, i))
            sl_ledger_mark_keeper_verified(args->home, args->vault, &args->vault->keepers[i].id);
}

static void fill_repair_result_totals(const struct repair *r)
{
    struct sl_repaired *ret = r->ret;

    ret->revoked_rolls = r->audit.args->journal->revoked_count;
    ret->unbuilt_packs = r->map.lost;
    for (size_t i = 0; i < r->map.rows.count; i++) {
        const struct pack_row row = sl_repair_map_row(&r->map, i);
        const enum pack_state state =
            row.put_away && row.state == PACK_TOO_FEW_SHARDS ? PACK_OK : row.state;
        ret->unbuilt_packs += state == PACK_TOO_FEW_SHARDS ? 1 : 0;
        ret->waiting_packs += state == PACK_UNCONFIRMED ? 1 : 0;
        ret->disputed_packs += state == PACK_DISPUTED ? 1 : 0;
    }
    for (size_t i = 0; i < ret->keeper_count; i++) {
        struct sl_repaired_keeper *k = &ret->keepers[i];
        const uint64_t faults =
            k->missing_shards + k->damaged_shards + k->missing_entries + k->damaged_entries;
        const bool has_second_copy =
            sl_journal_keeper_has_duplicate_folder(r->audit.args->journal, i);
        k->unreachable = sl_keeper_in_set(r->unreachable & r->active, i) && !has_second_copy;
        k->cached = sl_keeper_in_set(r->cached, i) && !has_second_copy;
        k->reached = r->cursors[i].round.reached;
        if (k->unreachable && k->trouble[0] == '\0')
            SL_SET_FIRST_LINE(k->trouble, &r->audit.first_error[i]);
        if (sl_keeper_in_set(r->out_of_names, i))
            k->obstacle = SL_OBSTACLE_NAMES;
        if (faults == 0)
            k->obstacle = SL_OBSTACLE_NONE;
        ret->written_bytes +=
            k->rebuilt_shards * SL_SHARD_BYTES + k->copied_entries * SL_STORED_ENTRY_BYTES;
    }
}

/* The unreachable keeper may have to stay away for years, so the advice does not need it. */
static void warn_of_unconfirmed_data(const struct repair *r)
{
    uint32_t waiting = r->waiting;

    for (size_t i = 0; i < r->map.rows.count; i++) {
        const struct pack_row row = sl_repair_map_row(&r->map, i);
        waiting |= row.state == PACK_UNCONFIRMED ? row.needed : 0;
    }
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        const char *alias = r->ret->keepers[i].alias;
        if (sl_keeper_in_set(waiting & sl_repair_writable_mask(r), i))
            sl_reporter_warn(
                r->audit.args->reporter, SL_TAG("keeper-needs-update", .keeper = alias),
                _("keeper '%s' is not repaired yet: while another keeper is away, this key cannot "
                  "check the remaining copies for a forgery\n"
                  "  to copy them without that check, run: safelight keeper fill %s"),
                alias, sl_shell_quoted(alias).text);
    }
}

static sl_rc run_repair(struct repair *r, struct sl_err *err)
{
    mark_unusable_keepers(r);
    SL_TRY(sl_repair_build_pack_map(r, err));
    sl_repair_ensure_rounds(r);

    r->audit.task = "rebuild";
    SL_TRY(sl_repair_copy_missing_entries(r, err));
    SL_TRY(sl_repair_rebuild_known_faulty_shards(r, err));

    r->audit.task = "verify";
    if (r->dry_run) {
        estimate_dry_run_verified_counts(r);
    } else {
        SL_TRY(sl_repair_run_entry_phase(r, err));
        const sl_rc rc = sl_repair_run_pack_phase(r, err);
        if (rc == SL_OK)
            r->unreachable |= sl_samples_reread(r->audit.args->vault, r->active, SL_SAMPLES_ALL,
                                                true, r->audit.args->reporter);
        /* Record the verified rolls even if the run was interrupted. */
        SL_TRY(sl_repair_record_rolls_read_back(r, err));
        SL_TRY(rc);
        SL_TRY(record_verified_rolls(r, err));
        r->ret->finished = (r->in_round & sl_repair_reachable_mask(r)) == 0;
    }
    fill_repair_result_totals(r);
    record_verified_keepers(r);
    warn_of_unconfirmed_data(r);
    return sl_journal_io_status(r->audit.args->journal, err);
}

static void warn_of_unknown_files(const struct sl_audit_args *args)
{
    for (size_t i = 0; i < args->vault->keeper_count; i++) {
        const uint64_t count = sl_unknown_files_count(args->journal, i);
        struct sl_err warning;
        if (count == 0 || sl_vault_keeper_is_lost(args->vault, i))
            continue;
        (void)sl_fail_as(
            &warning, SL_E_BROKEN,
            SL_TAG("keeper-unknown-files", .keeper = args->vault->keepers[i].alias),
            _("keeper '%s' has journal files that cannot be decrypted, and that no "
              "connected keeper can replace: %llu\n"
              "  they are damaged, or not this production's; if a keeper is away, repair "
              "again with it"),
            args->vault->keepers[i].alias, (unsigned long long)count);
        sl_reporter_warn(args->reporter, SL_CAUSE(&warning), "%s", warning.text);
    }
}

static sl_rc copy_untrusted_work(const struct repair *r, const struct sl_audit_args *args,
                                 bool verifies, struct sl_err *err)
{
    struct sl_untrusted_copy job = { .keepers = sl_repair_writable_mask(r),
                                     .dry_run = r->dry_run,
                                     .verifies = verifies,
                                     .awaited = r->active };

    SL_TRY(sl_audit_copy_untrusted(args, &job, err));
    if (job.failure.rc != SL_OK) /* It does not end the run (REPAIR-9). */
        sl_reporter_warn(args->reporter, SL_CAUSE(&job.failure), "%s", job.failure.text);
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct sl_repaired_keeper *k = &r->ret->keepers[i];
        k->missing_entries += job.entries[i];
        k->copied_entries += job.entries[i];
        k->missing_shards += job.shards[i];
        k->rebuilt_shards += job.shards[i];
        r->ret->written_bytes +=
            job.entries[i] * SL_STORED_ENTRY_BYTES + job.shards[i] * SL_SHARD_BYTES;
    }
    return SL_OK;
}

sl_rc sl_audit_repair(const struct sl_audit_args *args, const struct sl_repair *request,
                      struct sl_repaired *ret, struct sl_err *err)
{
    struct repair *r = calloc(1, sizeof *r);

    SL_TRY(sl_check_alloc(r, err));
    r->ret = ret;
    r->findings = args->journal->findings;
    r->dry_run = request->dry_run;
    r->budget = request->limited ? request->budget : UINT64_MAX;
    r->audit.uncached = true;
    warn_of_unknown_files(args);
    sl_rc rc = sl_audit_start(&r->audit, args, err);
    if (rc == SL_OK)
        rc = run_repair(r, err);
    sl_repair_save_progress(r); /* Save the progress even if the run was interrupted. */
    sl_audit_finish(&r->audit);
    sl_table_clear(&r->map.spans);
    sl_table_clear(&r->map.rows);
    sl_table_clear(&r->entry_read);
    sl_table_clear(&r->entry_needed);
    if (rc == SL_OK)
        rc = copy_untrusted_work(r, args, !request->limited, err);
    free(r);
    return rc;
}
