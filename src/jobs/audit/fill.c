/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills a newly added keeper. It receives its shard of every pack, computed from k others and the
 * session's tag key, and a freshly encrypted copy of every trusted entry. No pack or
 * entry body is decrypted. The other keepers' copies are compared first, and a pack or entry about
 * which they disagree is refused (REPAIR-4). Valid objects that it already holds are not sent
 * again, so a killed run resumes.
 */
#include <stdlib.h>

#include "audit/copy_untrusted.h"
#include "audit/entry_round.h"
#include "audit/fill_plan.h"
#include "audit/given_up.h"
#include "audit/health_survey.h"
#include "audit/repair_run.h"
#include "audit/roll_coverage.h"
#include "base/amount.h"
#include "base/message.h"
#include "journal/answered.h"
#include "journal/disk_sets.h"
#include "journal/entry_copy.h"
#include "transfer/findings.h"
#include "transfer/inventory.h"
#include "transfer/ledger_seen.h"
#include "transfer/ledger_verified.h"
#include "transfer/put.h"
#include "transfer/samples.h"

/* ---- Rebuilding shards and storing them at the new keeper ---- */

/* Asking the new keeper first costs one read, while rebuilding the shard would cost k reads. */
static bool keeper_has_valid_shard(struct audit *audit, struct audit_worker *worker,
                                   const struct pack_check *check, uint8_t number)
{
    struct sl_shard_id id = { &worker->tag_key, check->pack.number, number };

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object name;
        if (!sl_fill_plan_is_shard_listed(audit, worker, &check->pack, number, attempt, &name))
            continue;
        if (sl_keeper_get(worker->keepers[audit->fill_index], &name, 0, SL_SHARD_BYTES,
                          worker->shard_buffer, NULL) == SL_OK &&
            sl_shard_verify(worker->aead, &id,
                            (struct sl_view){ worker->shard_buffer, SL_SHARD_BYTES }, NULL,
                            NULL) == SL_OK)
            return true;
    }
    return false;
}

/* REPAIR-6. The remembered obstacle keeps `status` from advising a repair. */
static sl_rc fail_as_worn_out(const struct audit *audit, struct sl_err *err)
{
    const char *alias = audit->args->vault->keepers[audit->fill_index].alias;

    sl_findings_set_obstacle(audit->args->journal->findings, audit->fill_index, SL_OBSTACLE_NAMES);
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("keeper-worn-out", .keeper = alias),
                      _("keeper '%s' has damaged the same file four times, and cannot be repaired\n"
                        "  the administrator replaces it with another disk or server:\n"
                        "    safelight keeper add NAME=PLACE --replaces %s"),
                      alias, sl_shell_quoted(alias).text);
}

static bool holds_damaged_file(struct sl_keeper *k, const struct sl_object *name,
                               const struct sl_put_args *p)
{
    enum sl_copy_state state = SL_COPY_UNKNOWN;
    const sl_rc rc = sl_fetch_verify_object(k, name, *p->pieces, p->scratch, &state, NULL);

    return rc == SL_E_BROKEN || rc == SL_E_SYSTEM;
}

/* Stores the object in worker->shard_buffer at the new keeper, under a name derived from its
 * session's name key. If all its names hold damaged files, *ret is SL_COPY_ALTERED. */
static sl_rc store_at_new_keeper(struct audit *audit, struct audit_worker *worker,
                                 const struct sl_wrapped_key *name_key, enum sl_object_kind kind,
                                 uint64_t number, uint8_t shard, enum sl_copy_state *ret,
                                 struct sl_err *err)
{
    const struct sl_keeper_info *info = &audit->args->vault->keepers[audit->fill_index];
    const struct sl_view object = { worker->shard_buffer, sl_object_bytes(kind) };
    struct sl_keeper *keeper = worker->keepers[audit->fill_index];
    struct sl_put_args p = { .pieces = &object,
                             .count = 1,
                             .scratch = { worker->shard_buffer +
                                              audit->buffers_per_worker * SL_SHARD_BYTES,
                                          SL_KEEPER_SCRATCH_BYTES },
                             .name_key = &worker->name_key,
                             .keeper = &info->id,
                             .number = number,
                             .shard = shard };

    SL_TRY(sl_keyring_unwrap_to_secret(name_key, &worker->name_key.bytes, err));
    sl_object_derive_name(p.name_key, kind, &info->id, number, shard, 0, &p.name);
    const struct sl_object first_name = p.name;
    *ret = SL_COPY_ACCEPTED;
    sl_rc rc = sl_put_sampled(audit->args->vault, audit->fill_index, keeper, &p, ret, err);
    const sl_rc put_rc = rc;
    const enum sl_repair_obstacle obstacle =
        rc == SL_E_REFUSED ? SL_OBSTACLE_CREDENTIALS : SL_OBSTACLE_STORAGE;
    /* The upload was refused or is not verified yet, but reading the object back may still verify
     * the keeper's copy. */
    if (rc == SL_E_REFUSED || (rc == SL_OK && *ret == SL_COPY_ACCEPTED)) {
        *ret = sl_audit_verify_object(audit, worker, audit->fill_index, &p.name, object, err);
        rc = sl_copy_matches(*ret) ? SL_OK : *ret == SL_COPY_UNREACHABLE ? SL_E_RETRY : SL_E_BROKEN;
    }
    /* A damaged file in the way would stop every later run too. After a refusal, only the last name
     * shows whether the names are used up, or this home may not write. */
    if ((rc == SL_E_SYSTEM || rc == SL_E_BROKEN) &&
        holds_damaged_file(keeper, put_rc == SL_E_REFUSED ? &p.name : &first_name, &p)) {
        const struct repair_object o = {
            .name_key = name_key, .kind = kind, .number = number, .shard = shard
        };
        rc = sl_repair_store_under_free_name(audit, worker, audit->fill_index, &o, ret, err);
        /* The rest is still sent, unless the keeper damages what it has just received. */
        if (rc == SL_E_BROKEN) {
            *ret = SL_COPY_ALTERED;
            return put_rc == SL_E_REFUSED || put_rc == SL_E_SYSTEM ? SL_OK
                                                                   : fail_as_worn_out(audit, err);
        }
    }
    /* Remember a failure, so that `status` does not advise the same step again. */
    if (rc != SL_E_RETRY && rc != SL_E_CANCELLED)
        sl_findings_set_obstacle(audit->args->journal->findings, audit->fill_index,
                                 rc == SL_OK ? SL_OBSTACLE_NONE : obstacle);
    return sl_note(err, rc, _("storing and verifying data at keeper '%s'"), info->alias);
}

static sl_rc ensure_shard_at_new_keeper(struct audit *audit, struct audit_worker *worker,
                                        struct pack_check *check, struct sl_err *err)
{
    const struct sl_keeper_info *info = &audit->args->vault->keepers[audit->fill_index];
    struct sl_shard_result *result = &check->fetched.results[audit->fill_index];
    const uint8_t *bytes[SL_KEEPERS_MAX] = { NULL };
    uint8_t number = 0;
    bool assigned = false;

    if (!sl_fetch_find_shard_number(&check->pack.session, info, &number, &assigned))
        return sl_fail(
            err, SL_E_USAGE,
            _("an older roll cannot be copied to keeper '%s': this keeper is meant to hold shard "
              "number %u of each pack, but that roll already stores that shard at another keeper"),
            info->alias, info->shard);
    SL_TRY(sl_audit_connect_worker_to_keeper(audit, worker, audit->fill_index, err));
    check->sent = !keeper_has_valid_shard(audit, worker, check, number);
    if (audit->dry_run)
        return SL_OK;
    if (check->sent) {
        check->pack.skip = 1u << audit->fill_index;
        SL_TRY(sl_audit_verify_pack(audit, worker, check, err));
        if (check->too_few_shards || check->disputed)
            return SL_OK;
        SL_TRY(sl_audit_rebuild_shard(worker, check, number, worker->shard_buffer, err));
        SL_TRY(store_at_new_keeper(audit, worker, &check->pack.name_key, SL_OBJECT_SHARD,
                                   check->pack.number, number, &result->state, err));
        result->finished |= result->state == SL_COPY_ALTERED; /* so the damage is remembered */
        if (sl_copy_matches(result->state))
            sl_findings_set_damaged(
                audit->args->journal->findings, SL_FOUND_DAMAGED_SHARD, audit->fill_index,
                sl_item_id_make(check->pack.session.session, check->pack.number), false);
        return SL_OK;
    }
    bytes[audit->fill_index] = worker->shard_buffer;
    SL_TRY(
        sl_fetcher_verify_shards(audit->fetcher, &check->pack, bytes, check->fetched.results, err));
    if (sl_shard_result_is_valid(result))
        return SL_OK;
    return sl_fail_as(err, result->state == SL_COPY_UNREACHABLE ? SL_E_RETRY : SL_E_BROKEN,
                      SL_TAG("keeper-failed", .keeper = info->alias, .cause = &result->first_error),
                      _("the existing copy at keeper '%s' cannot be verified: %s"), info->alias,
                      result->first_error.text);
}

static void add_pack_to_keeper_fill_totals(struct audit *audit, const struct pack_check *check)
{
    const struct sl_pack_run pack = { check->session, check->pack.number, 1 };
    const bool out_of_names = check->fetched.results[audit->fill_index].state == SL_COPY_ALTERED;

    audit->worn_out |= out_of_names;
    if ((check->too_few_shards || check->disputed || out_of_names) && audit->rc == SL_OK)
        audit->rc = sl_pack_runs_append(&audit->not_rebuilt, pack, &audit->cause);
    /* A roll that the user gave up as lost does not make the fill fail (REPAIR-12). */
    if (check->too_few_shards && sl_survey_runs_overlap(&audit->given_up, pack)) {
        audit->given_up_unbuilt++;
        return;
    }
    audit->filled->unbuilt += check->too_few_shards ? 1 : 0;
    audit->filled->disputed += check->disputed ? 1 : 0;
    if (check->too_few_shards || check->disputed || out_of_names)
        return;
    if (check->sent && !audit->dry_run &&
        sl_audit_count_agreeing_shards(audit, check) <= check->pack.session.need)
        audit->unconfirmed++;
    audit->filled->weak +=
        check->fetched.results[audit->fill_index].state == SL_COPY_CACHED ? 1 : 0;
    audit->filled->shards += check->sent ? 1 : 0;
    audit->filled->had_shards += check->sent ? 0 : 1;
    audit->filled->bytes += check->sent ? SL_SHARD_BYTES : 0;
}

/* ---- Copying journal entries to the new keeper ---- */

static bool is_of_keepers_set(const struct audit *audit, size_t session)
{
    const struct sl_session_summary s =
        sl_journal_session_at(audit->args->journal, session).summary;

    return sl_sets_share_session(&audit->args->vault->keepers[audit->fill_index], &s);
}

static bool is_entry_due(const struct audit *audit, const struct sl_journal_entry *e)
{
    const struct sl_journal *j = audit->args->journal;
    const struct sl_session_summary s = sl_journal_session_at(j, e->session).summary;

    if (!sl_untrusted_work_excludes(e) ||
        !sl_disk_sets_takes_entries(&j->vault->keepers[audit->fill_index], &s))
        return false;
    return !audit->args->entries_only || !is_of_keepers_set(audit, e->session) ||
           !sl_disk_sets_session_has_roll(j, e->session);
}

static bool was_entry_found_damaged(const struct audit *audit, const struct sl_journal_entry *e)
{
    const struct sl_journal *j = audit->args->journal;
    const uint32_t damaged = sl_findings_affected_keepers(j->findings, SL_FOUND_DAMAGED_ENTRY,
                                                          sl_survey_entry_item_id(j, e));

    return sl_keeper_in_set(damaged, audit->fill_index);
}

/* A quick fill does not read the parts that the keeper lists: there are hundreds for each card. */
static bool can_skip_listed_entry(const struct audit *audit, const struct sl_journal_entry *e)
{
    return e->kind == SL_ENTRY_PART && sl_fill_plan_trusts_records(audit) &&
           sl_keeper_in_set(e->held_by, audit->fill_index) && !was_entry_found_damaged(audit, e) &&
           !sl_entry_copy_is_misplaced(audit->args->journal, e, audit->fill_index);
}

static sl_rc put_entry_at_new_keeper(struct audit *audit, const struct sl_journal_entry *e,
                                     enum sl_copy_state *ret, struct sl_err *err)
{
    struct audit_worker *worker = &audit->workers[0];

    SL_TRY(sl_audit_connect_worker_to_keeper(audit, worker, audit->fill_index, err));
    const struct sl_wrapped_key name_key =
        sl_journal_session_at(audit->args->journal, e->session).name_key;
    SL_TRY(sl_journal_io_status(audit->args->journal, err));
    /* The author's own copy may still arrive from a spool, and can use only the first name. */
    const struct repair_object second_name = { &name_key, SL_OBJECT_ENTRY, .number = e->number,
                                               .first_attempt = 1 };
    if (audit->args->entries_only && is_of_keepers_set(audit, e->session)) {
        const sl_rc rc = sl_repair_store_under_free_name(audit, worker, audit->fill_index,
                                                         &second_name, ret, err);
        return rc == SL_E_BROKEN ? fail_as_worn_out(audit, err) : rc;
    }
    SL_TRY(store_at_new_keeper(audit, worker, &name_key, SL_OBJECT_ENTRY, e->number, 0, ret, err));
    audit->filled->weak += *ret == SL_COPY_CACHED ? 1 : 0;
    return SL_OK;
}

static sl_rc mark_entry_if_new_keeper_lacks_it(struct audit *audit,
                                               const struct sl_journal_entry *e, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    struct sl_object name;
    struct sl_view bytes;
    struct sl_journal *j = audit->args->journal;

    SL_TRY(sl_reporter_check_cancelled(audit->args->reporter, err));
    sl_rc lookup_rc = can_skip_listed_entry(audit, e)
                          ? SL_OK
                          : sl_journal_fetch_from_keeper(j, audit->fill_index, e, &j->buffers,
                                                         &name, &bytes, &cause);
    /* The keeper may already have the entry, so sending it now could store it twice. */
    if (lookup_rc == SL_E_RETRY || lookup_rc == SL_E_SYSTEM)
        return sl_fail_as(err, lookup_rc,
                          SL_TAG("keeper-failed",
                                 .keeper = audit->args->vault->keepers[audit->fill_index].alias,
                                 .cause = &cause),
                          _("cannot find out what keeper '%s' already has: %s"),
                          audit->args->vault->keepers[audit->fill_index].alias, cause.text);
    if (lookup_rc == SL_OK) {
        audit->filled->had_entries++;
        /* Another key folder may have repaired it. Only a proof ends the damage (REPAIR-7). */
        if (!audit->dry_run && was_entry_found_damaged(audit, e))
            (void)sl_audit_verify_entry_copy(audit, e, audit->fill_index, &j->buffers,
                                             &(struct sl_entry_copy){ 0 });
    } else if (audit->dry_run) {
        audit->filled->entries++;
        audit->filled->bytes += SL_STORED_ENTRY_BYTES;
    } else {
        sl_table_set_number(&audit->entry_missing, e->index, 1);
    }
    return SL_OK;
}

static bool is_entry_marked_missing(void *ctx, const struct sl_journal_entry *e)
{
    return sl_table_get_number(ctx, e->index) != 0;
}

static sl_rc copy_entry_to_keeper(struct audit *audit, void *ctx,
                                  const struct sl_entry_copies *copies, struct sl_err *err)
{
    const struct sl_journal *j = audit->args->journal;
    enum sl_copy_state state = SL_COPY_CACHED;

    (void)ctx;
    /* Only trusted entries count, so that a stolen key cannot make every fill fail. */
    if (copies->disputed) {
        audit->filled->disputed_entries += copies->trusted ? 1 : 0;
        return SL_OK;
    }
    const sl_rc rc = sl_journal_reencrypt_entry(audit->args->journal, &copies->entry,
                                                audit->workers[0].shard_buffer, err);
    if (rc == SL_E_BROKEN) { /* No keeper returns the entry any more. */
        audit->filled->lost++;
        return SL_OK;
    }
    SL_TRY(rc);
    SL_TRY(put_entry_at_new_keeper(audit, &copies->entry, &state, err));
    sl_findings_set_damaged(j->findings, SL_FOUND_DAMAGED_ENTRY, audit->fill_index,
                            sl_survey_entry_item_id(j, &copies->entry), state == SL_COPY_ALTERED);
    if (state == SL_COPY_ALTERED) {
        audit->worn_out = true;
        return SL_OK;
    }
    if (!audit->args->entries_only)
        sl_entry_copy_mark_stored(audit->args->journal, copies->entry.index, audit->fill_index);
    audit->filled->entries++;
    audit->filled->bytes += SL_STORED_ENTRY_BYTES;
    return SL_OK;
}

static sl_rc copy_missing_entries(struct audit *audit, struct sl_err *err)
{
    const struct sl_journal *j = audit->args->journal;
    struct sl_entry_round round = { .to = UINT64_MAX,
                                    .budget = UINT64_MAX,
                                    .filter = is_entry_marked_missing,
                                    .on_entry = copy_entry_to_keeper,
                                    .ctx = &audit->entry_missing };

    audit->entry_missing = sl_table_new_numbers(j->pager);
    SL_TRY(sl_table_grow_to_row_count(&audit->entry_missing, j->entry_count, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (is_entry_due(audit, &e))
            SL_TRY(mark_entry_if_new_keeper_lacks_it(audit, &e, err));
    }
    SL_TRY(sl_entry_round_verify(audit, &round, err));
    return sl_journal_io_status(j, err);
}

/* ---- Filling the whole keeper ---- */

/* Parcels never have spare shards, so no later repair could confirm theirs. */
static void warn_unconfirmed_shards(const struct audit *audit)
{
    if (audit->unconfirmed == 0 || audit->args->reporter->report == NULL ||
        sl_journal_has_received_copy(audit->args->journal))
        return;
    sl_reporter_warn(
        audit->args->reporter,
        SL_TAG("keeper-unverified", .keeper = audit->args->vault->keepers[audit->fill_index].alias),
        _("keeper '%s' received %s that no spare keeper could confirm: the data was "
          "rebuilt from other keepers, and a forged shard would not have been noticed\n"
          "  when more keepers are reachable, run: safelight repair"),
        audit->args->vault->keepers[audit->fill_index].alias,
        sl_amount_format_objects(audit->unconfirmed, 0).text);
}

/* Each shard at the keeper has been read back, now or earlier, unless its pack was not rebuilt. */
static sl_rc record_roll_if_whole(const struct audit *audit, const struct sl_roll *roll,
                                  struct sl_err *err)
{
    const struct sl_audit_args *args = audit->args;
    const struct sl_roll_coverage added = { .read = 1u << audit->fill_index };
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };

    SL_TRY(sl_journal_list_roll_packs(args->journal, roll, &packs, err));
    bool whole = packs.lost == 0;
    for (size_t i = 0; whole && i < packs.at.count; i++) {
        const struct sl_pack_run run = sl_pack_run_at(&packs, i);
        whole = is_of_keepers_set(audit, run.session) &&
                !sl_survey_runs_overlap(&audit->not_rebuilt, run);
    }
    SL_TRY(sl_journal_io_status(args->journal, err));
    if (whole && !audit->worn_out && audit->filled->lost + audit->filled->disputed_entries == 0)
        sl_ledger_seen_save_whole(args->home, args->vault, roll->last_part_hash, added.read);
    /* A quick fill has skipped what an earlier one read from a cache. */
    const bool is_cached =
        audit->filled->weak > 0 ||
        (args->quick &&
         (sl_roll_coverage_get_cached(args->home, args->vault, roll) & added.read) != 0);
    if (whole && is_cached)
        sl_roll_coverage_add_cached(args->home, args->vault, roll, added.read);
    else if (whole)
        sl_roll_coverage_add(args->home, args->vault, roll, added);
    return SL_OK;
}

static sl_rc record_rolls_read_at_new_keeper(struct audit *audit, struct sl_err *err)
{
    SL_TRY(sl_pack_runs_normalise(&audit->not_rebuilt, err));
    for (size_t i = 0; !audit->dry_run && i < sl_journal_trusted_roll_count(audit->args->journal);
         i++) {
        const struct sl_roll roll = sl_journal_roll_at(audit->args->journal, i);
        SL_TRY(record_roll_if_whole(audit, &roll, err));
    }
    return SL_OK;
}

static void warn_given_up_rolls(const struct audit *audit)
{
    if (audit->given_up_unbuilt > 0 && audit->args->reporter->report != NULL)
        sl_reporter_warn(audit->args->reporter, SL_TAG("roll-given-up"),
                         _("rolls that were given up as lost could not be copied in full"));
}

static sl_rc fail_if_not_all_copied(const struct audit *audit, struct sl_err *err)
{
    const struct sl_filled *f = audit->filled;

    if (f->disputed + f->disputed_entries > 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("copy-forged"),
                          _("the keepers disagree about %s, so a copy is forged; only the rest was "
                            "sent\n"
                            "  to find the roll and the next step, run: safelight repair"),
                          sl_amount_format_items(f->disputed, f->disputed_entries).text);
    if (audit->worn_out)
        return fail_as_worn_out(audit, err);
    for (size_t i = 0; f->unbuilt + f->lost > 0 && i < audit->args->vault->keeper_count; i++)
        if (sl_meaning_is_refusal(&audit->first_error[i].meaning) &&
            (audit->args->vault->lost >> i & 1) == 0)
            return sl_fail_as(
                err, SL_E_RETRY,
                SL_TAG("keeper-unreachable", .keeper = audit->args->vault->keepers[i].alias,
                       .cause = &audit->first_error[i]),
                _("keeper '%s' is unreachable: %s\n"
                  "  when it allows reading again, run: safelight keeper fill %s"),
                audit->args->vault->keepers[i].alias, audit->first_error[i].text,
                sl_shell_quoted(audit->args->vault->keepers[audit->fill_index].alias).text);
    if (f->unbuilt + f->lost > 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
                          _("%s cannot be rebuilt from the reachable keepers; the rest was sent\n"
                            "  run the command again when more keepers are reachable\n"
                            "  if no keeper has the data, see the next step in: safelight status"),
                          sl_amount_format_items(f->unbuilt, f->lost).text);
    return SL_OK;
}

/* One unreadable file or folder ends the listing of a disk, but must not keep an update from
 * copying the newest rolls. That disk is asked for each shard instead. */
static sl_rc list_shards_at_keeper(struct audit *audit, struct sl_err *err)
{
    struct sl_keeper *keeper = audit->workers[0].keepers[audit->fill_index];
    struct sl_err cause = { 0 };
    const sl_rc rc =
        sl_inventory_fill_from_keeper(audit->inventory, keeper, SL_OBJECT_SHARD, &cause);

    if (rc != SL_E_CANCELLED && (rc != SL_OK || keeper->list_error.rc != SL_OK) &&
        sl_fill_plan_trusts_records(audit) && !audit->locations[audit->fill_index].is_remote) {
        audit->inventory = NULL;
        return SL_OK;
    }
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}

static sl_rc copy_all_data_to_new_keeper(struct audit *audit, struct sl_err *err)
{
    struct sl_filled *f = audit->filled;
    struct audit_worker *worker = &audit->workers[0];
    uint64_t skipped = 0;

    SL_TRY(sl_audit_connect_worker_to_keeper(audit, worker, audit->fill_index, err));
    SL_TRY(copy_missing_entries(audit, err));
    if (audit->args->entries_only)
        return fail_if_not_all_copied(audit, err);
    SL_TRY(sl_samples_refuse_counterfeit(audit->args->vault, 1u << audit->fill_index, err));
    SL_TRY(list_shards_at_keeper(audit, err));
    SL_TRY(sl_audit_queue_all_trusted_packs(audit, err));
    SL_TRY(sl_given_up_list_packs(audit->args->journal, &audit->given_up, err));
    audit->given_up_unbuilt = audit->given_up.lost;
    f->unbuilt += audit->given_up.lost == 0 ? audit->packs.lost : 0;
    SL_TRY(sl_fill_plan_queue_missing_first(audit, &skipped, err));
    f->had_shards += skipped;
    SL_TRY(sl_audit_run_workers_on_packs(audit, err));
    SL_TRY(
        sl_samples_verify(audit->args->vault, 1u << audit->fill_index, audit->args->reporter, err));
    SL_TRY(record_rolls_read_at_new_keeper(audit, err));
    warn_given_up_rolls(audit);
    warn_unconfirmed_shards(audit);
    SL_TRY(fail_if_not_all_copied(audit, err));
    /* On Windows no read bypasses the cache, so another run would not help. Only warn. */
    if (f->weak > 0 && audit->args->os->cannot_bypass_cache) {
        sl_reporter_warn(
            audit->args->reporter,
            SL_TAG("keeper-cached", .keeper = audit->args->vault->keepers[audit->fill_index].alias),
            _("Windows may have read the data of keeper '%s' from its cache, so the copy on its "
              "disk is not proved: to prove it, run 'safelight check' on Linux"),
            audit->args->vault->keepers[audit->fill_index].alias);
        return SL_OK;
    }
    if (f->weak > 0 && audit->locations[audit->fill_index].needs_unplugging)
        return sl_fail_as(
            err, SL_E_UNSAFE, SL_TAG("copy-cached"),
            _("everything was sent, but Safelight cannot confirm that it is on a disk, "
              "because the keeper is on NTFS, or mounted through FUSE\n"
              "  to read the copy from the disk itself, eject it, plug it in again, and "
              "run: safelight repair"));
    if (f->weak > 0)
        return sl_fail_as(
            err, SL_E_UNSAFE, SL_TAG("copy-cached"),
            _("everything was sent, but Safelight cannot confirm that it is on a disk, "
              "because the keeper is on a RAM disk or its cache cannot be bypassed; "
              "stored files not verified: %llu"),
            (unsigned long long)f->weak);
    if (!audit->dry_run && skipped == 0)
        sl_ledger_mark_keeper_verified(audit->args->home, audit->args->vault,
                                       &audit->args->vault->keepers[audit->fill_index].id);
    return SL_OK;
}

static sl_rc copy_untrusted_work(const struct sl_audit_args *args, size_t keeper_index,
                                 bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    struct sl_untrusted_copy job = { .keepers = 1u << keeper_index &
                                                ~sl_samples_counterfeit_disks(args->vault),
                                     .dry_run = dry_run,
                                     .verifies = !args->quick };

    SL_TRY(sl_audit_copy_untrusted(args, &job, err));
    ret->entries += job.entries[keeper_index];
    ret->shards += job.shards[keeper_index];
    ret->bytes += job.entries[keeper_index] * SL_STORED_ENTRY_BYTES +
                  job.shards[keeper_index] * SL_SHARD_BYTES;
    return job.failure.rc == SL_OK ? SL_OK : sl_fail_from(err, job.failure.rc, &job.failure);
}

sl_rc sl_audit_fill_keeper(const struct sl_audit_args *args, size_t keeper_index, bool dry_run,
                           struct sl_filled *ret, struct sl_err *err)
{
    const struct sl_inventory_args inventory_args = { .home = args->home,
                                                      .vault = args->vault,
                                                      .reporter = args->reporter };
    SL_AUTO_FREE(inventory) *inventory = NULL;

    SL_TRY(sl_inventory_new(&inventory_args, &inventory, err));
    struct audit *audit = calloc(1, sizeof *audit);
    SL_TRY(sl_check_alloc(audit, err));
    audit->task = "fill";
    audit->process_pack = ensure_shard_at_new_keeper;
    audit->uncached = true;
    audit->on_pack_done = add_pack_to_keeper_fill_totals;
    audit->fill_index = keeper_index;
    audit->dry_run = dry_run;
    audit->filled = ret;
    audit->inventory = inventory;
    audit->not_rebuilt = sl_pack_runs_new(args->journal);
    sl_rc rc = sl_audit_start(audit, args, err);
    if (rc == SL_OK)
        rc = copy_all_data_to_new_keeper(audit, err);
    sl_table_clear(&audit->entry_missing);
    sl_pack_runs_clear(&audit->given_up);
    sl_pack_runs_clear(&audit->not_rebuilt);
    sl_audit_finish(audit);
    free(audit);
    if (rc != SL_OK && rc != SL_E_UNSAFE && rc != SL_E_BROKEN)
        return rc;
    struct sl_err cause = { 0 };
    const sl_rc untrusted_rc = copy_untrusted_work(args, keeper_index, dry_run, ret, &cause);
    return untrusted_rc == SL_OK ? rc : sl_fail_from(err, untrusted_rc, &cause);
}
