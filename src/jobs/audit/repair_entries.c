/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies journal entries, and replaces the copies that are missing or damaged. As with shards,
 * nothing is copied until the other keepers' copies were compared or decrypted. No entry is read
 * twice in one run, which matters because the journal's listings do not show what this run has
 * stored.
 */
#include "audit/authenticate.h"
#include "audit/entry_round.h"
#include "audit/health_survey.h"
#include "audit/repair_run.h"
#include "journal/disk_sets.h"
#include "journal/remembered.h"

struct entry_scan {
    struct repair *r;
    struct sl_entry_round round;
    uint32_t writable; /* keepers that could be written to when the scan began */
    uint64_t done;     /* entries verified so far in the round */
};

static sl_rc replace_faulty_copies(struct repair *r, const struct sl_entry_copies *copies,
                                   uint32_t faulty, struct sl_err *err)
{
    struct sl_journal *j = r->audit.args->journal;
    const struct sl_journal_entry *e = &copies->entry;
    const struct sl_wrapped_key name_key = sl_journal_session_at(j, e->session).name_key;
    struct audit_worker *worker = &r->audit.workers[0];

    for (size_t i = 0; i < j->keeper_count; i++) {
        /* Leave the entry's first name free if the author's own copy may still arrive from a spool.
         * That copy has other bytes, and can use no other name. */
        const uint32_t attempt = sl_keeper_in_set(copies->unfilled | copies->misplaced, i) ? 0 : 1;
        const struct repair_object o = { &name_key, SL_OBJECT_ENTRY, .number = e->number,
                                         .first_attempt = attempt, .untrusted = !copies->trusted };
        enum sl_copy_state state = SL_COPY_MISSING;
        if (!sl_keeper_in_set(faulty & sl_repair_writable_mask(r), i))
            continue;
        const sl_rc rc = sl_journal_reencrypt_entry(j, e, worker->shard_buffer, err);
        if (rc == SL_E_BROKEN) { /* The good copy has disappeared since it was verified. */
            r->ret->waiting_entries += copies->trusted ? 1 : 0;
            return SL_OK;
        }
        SL_TRY(rc);
        SL_TRY(sl_journal_io_status(j, err));
        SL_TRY(sl_repair_store_object(r, worker, i, &o, &state, err));
        if (!sl_copy_matches(state))
            continue;
        r->ret->keepers[i].copied_entries++;
        sl_findings_set_damaged(r->findings, SL_FOUND_DAMAGED_ENTRY, i,
                                sl_survey_entry_item_id(j, e), false);
        sl_entry_copy_mark_stored(j, e->index, i);
    }
    return SL_OK;
}

/* No second copy confirms the entry, and a keeper that may disagree is unreachable (REPAIR-4). */
static sl_rc repair_from_single_copy(struct repair *r, const struct sl_entry_copies *copies,
                                     uint32_t faulty, struct sl_err *err)
{
    struct sl_journal *j = r->audit.args->journal;
    enum sl_authenticity found = SL_AUTHENTICITY_UNKNOWN;

    SL_TRY(sl_authenticate_entry(j, &copies->entry, &found, err));
    if (found == SL_AUTHENTIC)
        return replace_faulty_copies(r, copies, faulty, err);
    if (found == SL_FORGED)
        sl_findings_set_entry_disputed(r->findings, sl_survey_entry_item_id(j, &copies->entry),
                                       true);
    if (!copies->trusted)
        return SL_OK;
    *(found == SL_FORGED ? &r->ret->disputed_entries : &r->ret->waiting_entries) += 1;
    r->waiting |= found == SL_FORGED ? 0 : faulty;
    return SL_OK;
}

static sl_rc repair_entry(struct repair *r, const struct sl_entry_copies *copies,
                          struct sl_err *err)
{
    const uint32_t faulty = copies->damaged | copies->missing | copies->unfilled;
    const uint32_t counted = sl_table_get_number(&r->entry_needed, copies->entry.index);
    /* Only trusted entries count, so that a stolen key cannot make every repair fail. */
    const uint64_t trusted = copies->trusted ? 1 : 0;

    sl_table_set_number(&r->entry_read, copies->entry.index, 1);
    r->unreachable |= copies->unreachable;
    r->cached |= copies->cached;
    r->ret->verified_entries++;
    for (size_t i = 0; i < r->ret->keeper_count; i++)
        r->ret->keepers[i].damaged_entries += (faulty & ~counted) >> i & 1;
    if (copies->disputed)
        r->ret->disputed_entries += trusted;
    else if (copies->good == 0 && !sl_remembered_has_entry(r->audit.args->journal, &copies->entry))
        r->ret->lost_entries += trusted;
    else if (faulty != 0 && __builtin_popcount(copies->good) == 1 &&
             (copies->unreachable & r->active) != 0)
        return repair_from_single_copy(r, copies, faulty, err);
    else
        return replace_faulty_copies(r, copies, faulty, err);
    return SL_OK;
}

static sl_rc verify_selected_entries(struct entry_scan *s, struct sl_err *err)
{
    s->round.ctx = s;
    s->round.to = UINT64_MAX;
    const sl_rc rc = sl_entry_round_verify(&s->r->audit, &s->round, err);
    s->r->ret->read_bytes += s->round.bytes;
    return rc;
}

static bool is_entry_unread(void *ctx, const struct sl_journal_entry *e)
{
    return sl_table_get_number(&((struct entry_scan *)ctx)->r->entry_read, e->index) == 0;
}

/* ---- Copying entries that are known to be missing ---- */

static bool entry_needs_repair(void *ctx, const struct sl_journal_entry *e)
{
    const struct entry_scan *s = ctx;

    /* A dispute is examined again in every run, because `keeper lost` may have ended it. */
    return is_entry_unread(ctx, e) &&
           ((sl_table_get_number(&s->r->entry_needed, e->index) & s->writable) != 0 ||
            sl_findings_is_entry_disputed(s->r->findings,
                                          sl_survey_entry_item_id(s->r->audit.args->journal, e)));
}

static sl_rc repair_needed_entry(struct audit *audit, void *ctx,
                                 const struct sl_entry_copies *copies, struct sl_err *err)
{
    struct entry_scan *s = ctx;

    (void)audit;
    SL_TRY(repair_entry(s->r, copies, err));
    /* A keeper can no longer be written to. End this scan, and choose the entries again without
     * it. */
    if (sl_repair_writable_mask(s->r) != s->writable)
        s->round.budget = 0;
    sl_repair_save_progress_if_due(s->r);
    return SL_OK;
}

static void tally_keepers_needing_entry(struct repair *r, const struct sl_journal_entry *e)
{
    const uint32_t damaged = sl_findings_affected_keepers(
        r->findings, SL_FOUND_DAMAGED_ENTRY, sl_survey_entry_item_id(r->audit.args->journal, e));
    const struct sl_journal *j = r->audit.args->journal;
    const struct sl_session_summary session = sl_journal_session_at(j, e->session).summary;
    uint32_t needed =
        sl_repair_reachable_mask(r) & (~e->held_by | damaged | sl_entry_copy_misplaced_at(j, e));

    for (size_t i = 0; i < j->keeper_count; i++)
        needed &=
            sl_disk_sets_takes_entries(&j->vault->keepers[i], &session) ? UINT32_MAX : ~(1u << i);
    sl_table_set_number(&r->entry_needed, e->index, needed);
    r->entries++;
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        struct sl_repaired_keeper *k = &r->ret->keepers[i];
        if (!sl_keeper_in_set(needed, i))
            continue;
        /* A disk is not damaged because entries were written while its set was put away. */
        if (!sl_keeper_in_set(e->behind, i) ||
            sl_sets_newest(j->vault->keepers, j->keeper_count) == 1)
            *(sl_keeper_in_set(e->held_by | e->altered_by, i) ? &k->damaged_entries
                                                              : &k->missing_entries) += 1;
        if (r->dry_run &&
            ((e->held_by & ~needed) != 0 || sl_remembered_has_entry(r->audit.args->journal, e)))
            k->copied_entries += sl_repair_writable_mask(r) >> i & 1;
    }
}

sl_rc sl_repair_copy_missing_entries(struct repair *r, struct sl_err *err)
{
    const struct sl_journal *j = r->audit.args->journal;
    struct entry_scan s = {
        .r = r, .round = { .filter = entry_needs_repair, .on_entry = repair_needed_entry }
    };

    r->entry_read = sl_table_new_numbers(j->pager);
    r->entry_needed = sl_table_new_numbers(j->pager);
    SL_TRY(sl_table_grow_to_row_count(&r->entry_needed, j->entry_count, err));
    SL_TRY(sl_table_grow_to_row_count(&r->entry_read, j->entry_count, err));
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (sl_untrusted_work_excludes(&e))
            tally_keepers_needing_entry(r, &e);
    }
    while (!r->dry_run && !s.round.finished) {
        s.writable = sl_repair_writable_mask(r);
        s.round.budget = UINT64_MAX;
        SL_TRY(verify_selected_entries(&s, err));
    }
    return SL_OK;
}

/* ---- Verifying entries in a round ---- */

static sl_rc repair_entry_in_round(struct audit *audit, void *ctx,
                                   const struct sl_entry_copies *copies, struct sl_err *err)
{
    struct entry_scan *s = ctx;

    (void)audit;
    SL_TRY(repair_entry(s->r, copies, err));
    sl_repair_advance_entry_cursors(
        s->r, copies->position + (copies->position < UINT64_MAX ? 1 : 0), ++s->done);
    sl_repair_save_progress_if_due(s->r);
    return SL_OK;
}

sl_rc sl_repair_run_entry_phase(struct repair *r, struct sl_err *err)
{
    const uint32_t keepers = sl_repair_keepers_in_phase(r, PHASE_ENTRIES);
    struct entry_scan s = {
        .r = r,
        .round = { .from = UINT64_MAX,
                   .budget = r->budget,
                   .filter = is_entry_unread,
                   .on_entry = repair_entry_in_round },
    };

    if (keepers == 0 || r->budget == 0)
        return SL_OK;
    for (size_t i = 0; i < r->ret->keeper_count; i++) {
        const struct sl_verify_round *round = &r->cursors[i].round;
        if (sl_keeper_in_set(keepers, i) && round->next.number <= s.round.from) {
            s.round.from = round->next.number;
            s.done = round->done;
        }
    }
    SL_TRY(verify_selected_entries(&s, err));
    r->budget -= s.round.bytes < r->budget ? s.round.bytes : r->budget;
    if (s.round.finished)
        sl_repair_begin_pack_phase(r);
    return SL_OK;
}
