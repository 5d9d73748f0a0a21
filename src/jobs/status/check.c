/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight check`: finds the rolls that the user named, and verifies each one at the keepers.
 * A check of all rolls first verifies the rest of the journal, because each verdict depends on it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/check_journal.h"
#include "base/message.h"
#include "home/state.h"
#include "journal/disk_sets.h"
#include "journal/missing_parts.h"
#include "journal/roll_name.h"
#include "keeper/keeper.h"
#include "keeper_changes/misplaced_files.h"
#include "lockers/quorum.h"
#include "members/home_copies.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/production.h"
#include "restore/holders.h"
#include "restore/restore.h"
#include "select/complete_roll.h"
#include "select/misread.h"
#include "status/roll_lookup.h"
#include "status/same_card.h"
#include "transfer/ledger_seen.h"
#include "transfer/spool.h"
#include "verdict/verdict.h"

/* A roll's path for messages, such as "camera/A001", without a suffix such as "~2". A roll in a
 * locked locker has only its placeholder name. */
struct roll_path {
    char text[2 * SL_ALIAS_MAX + 32];
};
static struct roll_path format_roll_path(const struct sl_journal *j, const struct sl_roll *roll)
{
    struct roll_path path;

    (void)snprintf(path.text, sizeof path.text, "%s%s%.*s",
                   roll->locker >= 0 ? j->vault->lockers[roll->locker].alias : "",
                   roll->locker >= 0 ? "/" : "", (int)strcspn(roll->name, "~"), roll->name);
    return path;
}

static bool has_roll_named(const struct sl_journal *j, const char *query)
{
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (sl_roll_name_matches(j, &roll, query))
            return true;
    }
    return false;
}

/* Finds the rolls of the card that has the roll number `query`. The result is empty if the query is
 * not a roll number. Any writer could name a roll after another roll's number, so an ambiguous
 * query fails instead of reporting the wrong roll as safe. */
static sl_rc find_rolls_by_number(const struct sl_audit_args *args, const char *query,
                                  struct sl_same_card *ret, struct sl_err *err)
{
    const struct sl_journal *j = args->journal;
    struct sl_roll matches[2];
    const struct sl_roll *roll = &matches[0], *other = &matches[1];
    const unsigned found = sl_journal_find_rolls_by_number(j, query, matches);

    if (found == 0)
        return SL_OK;
    if (has_roll_named(j, query))
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is the name of one roll and the number of another\n"
                         "  give the roll that you mean as LOCKER/ROLL"),
                       sl_printable(query).text);
    if (found == 1)
        return sl_same_card_find_rolls(args, roll, ret, err);
    return sl_fail(err, SL_E_USAGE,
                   _("two rolls have the number %s: '%s' by %s, and '%s' by %s\n"
                     "  find out which roll is meant, and give its name"),
                   roll->number, format_roll_path(j, roll).text,
                   sl_printable(sl_message_person(roll->author)).text,
                   format_roll_path(j, other).text,
                   sl_printable(sl_message_person(other->author)).text);
}

struct check_run {
    struct sl *sl;
    const struct sl_production *prod;
    struct sl_err journal_err; /* any error in the entries that belong to no roll */
    const struct sl_audit_args *args;
    bool use_known_results;
    const char *query;
    struct sl_same_card card; /* the card's rolls if the query is a roll number; otherwise empty */
    sl_check_each *callback;
    void *ctx;
    struct sl_checked *result;
    size_t found_count;
    size_t unsafe_count;
    size_t put_away_count; /* rolls that are left for the day when their set is connected */
    sl_rc worst;
    struct sl_err worst_err;
    char worst_path[160]; /* "locker/roll" of the roll with the worst result */
};

/* A damaged roll (SL_E_BROKEN) is worse than one that is only not yet safe (SL_E_UNSAFE). */
static bool is_worse_result(sl_rc a, sl_rc b)
{
    return b == SL_OK || (a == SL_E_BROKEN && b == SL_E_UNSAFE);
}

/* A spot check would seldom find a single missing shard again, so `status` relies on this
 * record. */
static void record_which_keepers_hold_roll(const struct check_run *run, const struct sl_roll *roll)
{
    struct sl_ledger_seen_roll seen = { 0 };

    memcpy(seen.last_part, roll->last_part_hash, sizeof seen.last_part);
    for (unsigned i = 0; i < run->result->keeper_count; i++) {
        const struct sl_check_keeper *k = &run->result->keepers[i];
        if (k->verified_shards + k->weak_shards == run->result->packs)
            seen.whole |= k->unreachable ? 0 : 1u << i;
        else if (k->missing_shards + k->unfilled > 0)
            seen.partial |= 1u << i;
    }
    sl_ledger_seen_save_rolls(run->args->home, run->args->vault, &seen, 1);
}

static void record_unsafe_roll(struct check_run *run, sl_rc rc)
{
    const struct sl_checked *result = run->result;

    run->unsafe_count++;
    if (!is_worse_result(rc, run->worst))
        return;
    run->worst = rc;
    (void)sl_verdict_fail(&run->worst_err, rc, &result->verdict);
    (void)snprintf(run->worst_path, sizeof run->worst_path, "%s%s%s",
                   result->readable ? result->locker : "", result->readable ? "/" : "",
                   result->roll);
}

static bool is_roll_requested(const struct check_run *run, const struct sl_roll *roll)
{
    return run->card.count > 0 ? sl_same_card_has_roll(&run->card, roll)
                               : sl_roll_name_matches(run->args->journal, roll, run->query);
}

/* Returns true if the card is safe to format, or if the roll is of a plain folder and is safely
 * stored. */
static bool is_safely_stored(const struct sl_checked *result)
{
    return result->verdict.safe || result->verdict.kept;
}

static void change_safe_verdict_to_unsafe(struct sl_checked *result, const char *kind,
                                          const struct sl_err *reason)
{
    if (!is_safely_stored(result))
        return;
    sl_verdict_override_as_unsafe(&result->verdict, kind, _("not yet safe"), reason);
    result->unplugged = (struct sl_unplugged){ 0 };
}

static bool is_left_out_of_film(const struct sl_roll *roll, const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (strcmp(v->reason_kinds[i], "set-full") == 0)
            return true;
    return roll->revoked && roll->complete;
}

/* An offload that began again leaves its first roll unfinished for ever. A card that was backed up
 * again with a new kit leaves its first roll unsafe. */
static sl_rc defer_to_complete_roll(struct check_run *run, const struct sl_roll *roll,
                                    struct sl_err *err)
{
    struct sl_journal *j = run->args->journal;
    struct sl_roll whole = *roll;

    if (is_left_out_of_film(roll, &run->result->verdict))
        SL_TRY(sl_complete_roll_find_repeat(run->sl, run->prod, j, roll, &whole, err));
    else if (sl_missing_parts_is_unfinished(roll) && !roll->revoked)
        SL_TRY(sl_complete_roll_find_for_partial_roll(run->sl, run->prod, j, roll, &whole, err));
    if (whole.index != roll->index && is_roll_requested(run, &whole))
        (void)snprintf(run->result->good_roll, sizeof run->result->good_roll, "%s/%s",
                       j->vault->lockers[whole.locker].alias, whole.name);
    return SL_OK;
}

/* Fills run->result. An unsafe or damaged roll is not a failure; being unable to reach a verdict
 * is. */
static sl_rc assess_roll(struct check_run *run, const struct sl_roll *roll, struct sl_err *err)
{
    struct sl_misread misread = { 0 };
    struct sl_err cause = { 0 };

    const sl_rc rc = (run->use_known_results ? sl_roll_lookup_known_verdict : sl_audit_check_roll)(
        run->args, roll, run->result, &cause);
    if (rc != SL_OK && rc != SL_E_UNSAFE && rc != SL_E_BROKEN)
        return sl_fail_from(err, rc, &cause);
    if (!run->use_known_results)
        record_which_keepers_hold_roll(run, roll);
    if (rc == SL_E_BROKEN && sl_missing_parts_is_damage_accepted(run->args->journal, roll)) {
        (void)sl_fail_as(&cause, rc, SL_TAG("roll-given-up"),
                         _("this roll was given up as lost; unless a later roll of the card is "
                           "safe, offload the card again"));
        sl_verdict_override_as_unsafe(&run->result->verdict, "given-up",
                                      _("damaged, and given up as lost"), &cause);
    }
    if (run->journal_err.rc != SL_OK) {
        (void)sl_fail_as(&cause, SL_E_UNSAFE, SL_TAG("journal-incomplete"),
                         _("other journal entries are damaged, and restoring this roll may need "
                           "them; run: safelight repair"));
        change_safe_verdict_to_unsafe(run->result, "journal", &cause);
    }
    /* The roll is safe, so its offload no longer needs to be resumed. */
    if (!run->use_known_results && is_safely_stored(run->result))
        (void)sl_state_delete_by_roll_id(run->args->home, run->args->vault, &roll->id, NULL);
    if (roll->misread || !run->use_known_results)
        SL_TRY(sl_misread_assess(run->sl, run->prod, run->args->journal, roll, &misread, err));
    /* The roll only looks misread and may come from another card, so it keeps its verdict. */
    if (misread.is_misread && !roll->misread)
        sl_misread_warn(run->sl, roll, &misread);
    if (roll->misread && misread.same_card) {
        const struct sl_roll good = sl_journal_roll_at(run->args->journal, misread.good_index);
        if (is_roll_requested(run, &good))
            (void)snprintf(run->result->good_roll, sizeof run->result->good_roll, "%s",
                           misread.good_path);
    }
    return roll->misread ? SL_OK : defer_to_complete_roll(run, roll, err);
}

static bool makes_card_unsafe(const struct sl_checked *result)
{
    return !is_safely_stored(result) && result->good_roll[0] == '\0';
}

static sl_rc report_roll_result(struct check_run *run, struct sl_err *err)
{
    SL_TRY(sl_journal_io_status(run->args->journal, err));
    run->found_count++;
    if (makes_card_unsafe(run->result))
        record_unsafe_roll(run, run->result->unbuilt + run->result->lost > 0 ? SL_E_BROKEN
                                                                             : SL_E_UNSAFE);
    run->result->shares_name = run->card.other_card_rolls > 0;
    return run->callback(run->ctx, run->result, err);
}

/* Marks the earlier rolls of the same card as unsafe, because the roll `later` is. `results` holds
 * the verdicts from roll `first` up to the one before `later`. */
static sl_rc mark_earlier_rolls_of_card_unsafe(struct check_run *run, struct sl_paged *results,
                                               size_t first, const struct sl_roll *later,
                                               struct sl_err *err)
{
    SL_AUTO_CLEAR(same_card) card = { 0 };
    struct sl_err reason = { 0 };

    (void)sl_fail_as(&reason, SL_E_UNSAFE, SL_TAG("card-has-other-roll", .roll = later->name),
                     _("the card was offloaded again, and its roll '%s' is not safe yet"),
                     later->name);
    SL_TRY(sl_same_card_find_rolls(run->args, later, &card, err));
    for (size_t i = 0; i < card.count; i++) {
        if (card.rolls[i] < first || card.rolls[i] >= later->index)
            continue;
        const size_t offset = (card.rolls[i] - first) * sizeof *run->result;
        sl_paged_read(results, offset, run->result, sizeof *run->result);
        change_safe_verdict_to_unsafe(run->result, "offered-again", &reason);
        sl_paged_write(results, offset, run->result, sizeof *run->result);
    }
    return SL_OK;
}

/* A card is not safe while a later offload of it is unsafe, so all rolls with one name are checked
 * before any is reported. */
static sl_rc audit_same_name_rolls(struct check_run *run, size_t first, size_t end,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(paged) results = { .pager = run->args->journal->pager };
    bool any_safe = false;

    for (size_t i = first; i < end; i++) {
        const struct sl_roll roll = sl_journal_roll_at(run->args->journal, i);
        SL_TRY(assess_roll(run, &roll, err));
        if (end - first == 1) /* A result is large, and the usual single one need not wait. */
            return report_roll_result(run, err);
        SL_TRY(sl_paged_append(&results, run->result, sizeof *run->result, err));
        any_safe |= run->result->verdict.safe && !run->result->verdict.kept;
        if (any_safe && makes_card_unsafe(run->result))
            SL_TRY(mark_earlier_rolls_of_card_unsafe(run, &results, first, &roll, err));
    }
    for (size_t offset = 0; offset < results.len; offset += sizeof *run->result) {
        sl_paged_read(&results, offset, run->result, sizeof *run->result);
        SL_TRY(report_roll_result(run, err));
    }
    return SL_OK;
}

static size_t find_end_of_same_name_rolls(const struct sl_journal *j, const struct sl_roll *roll)
{
    size_t end = roll->index + 1;

    for (; end < j->roll_count; end++) {
        const struct sl_roll next = sl_journal_roll_at(j, end);
        if (!sl_journal_same_roll_name(roll, &next))
            break;
    }
    return end;
}

/* A check of all rolls goes set by set (SHOOT-9). It never passes over a roll with too few verified
 * copies, whose card may not be formatted yet. */
static bool are_rolls_put_away(const struct check_run *run, uint32_t put_away, size_t first,
                               size_t end)
{
    const struct sl_vault *v = run->args->vault;

    for (size_t i = first; put_away != 0 && i < end; i++) {
        const struct sl_roll roll = sl_journal_roll_at(run->args->journal, i);
        const struct sl_holders at = sl_holders_recall(run->args->home, run->args->journal, &roll);
        if ((at.members & put_away) == 0 ||
            (unsigned)__builtin_popcount(at.verified & ~v->lost) <= v->need)
            return false;
    }
    return put_away != 0;
}

static sl_rc audit_requested_rolls(struct check_run *run, size_t count, struct sl_err *err)
{
    const uint32_t put_away = run->query == NULL ? sl_disk_sets_put_away(run->args->journal) : 0;

    for (size_t i = 0, end = 0; i < count; i = end) {
        const struct sl_roll roll = sl_journal_roll_at(run->args->journal, i);
        end = run->query == NULL ? find_end_of_same_name_rolls(run->args->journal, &roll) : i + 1;
        SL_TRY(sl_journal_io_status(run->args->journal, err));
        if (are_rolls_put_away(run, put_away, i, end)) {
            run->put_away_count += end - i;
        } else if (end > i + 1) {
            SL_TRY(audit_same_name_rolls(run, i, end, err));
        } else if (is_roll_requested(run, &roll)) {
            SL_TRY(assess_roll(run, &roll, err));
            SL_TRY(report_roll_result(run, err));
        }
    }
    return SL_OK;
}

static sl_rc audit_production(struct check_run *run, struct sl_checked_journal *journal_result,
                              struct sl_err *err)
{
    const struct sl_journal *j = run->args->journal;

    if (run->query == NULL && !run->use_known_results) {
        run->journal_err.rc = sl_audit_check_journal(run->args, journal_result, &run->journal_err);
        if (run->journal_err.rc != SL_OK && !journal_result->checked)
            return sl_fail_from(err, run->journal_err.rc, &run->journal_err);
    }
    /* Untrusted rolls are checked only if the user names them. Otherwise the thief of a kit could
     * make every check fail. */
    SL_TRY(audit_requested_rolls(
        run, run->query != NULL ? sl_journal_total_roll_count(j) : sl_journal_trusted_roll_count(j),
        err));
    if (run->put_away_count > 0)
        sl_warn(run->sl, SL_TAG("set-not-checked", .count = SL_NUMBER(run->put_away_count)),
                _("rolls that were not checked, because their set of disks is not connected: %zu"),
                run->put_away_count);
    if (run->journal_err.rc != SL_OK && run->worst != SL_E_BROKEN)
        return sl_fail_from(err, run->journal_err.rc, &run->journal_err);
    if (run->journal_err.rc != SL_OK)
        sl_reporter_warn(run->args->reporter, SL_CAUSE(&run->journal_err), "%s",
                         run->journal_err.text);
    if (run->found_count == 0 && run->query != NULL)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found", .code = "no-roll"),
                          _("this key folder knows of no roll '%s'\n"
                            "  to list the rolls: safelight status"),
                          sl_printable(run->query).text);
    /* A check of no rolls must fail, because success means "safe to format". */
    if (run->found_count == 0)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("no-rolls"),
                          _("there are no rolls to check yet"));
    /* The verdict says "this card", so add which of the cards is meant. */
    if (run->worst != SL_OK && run->found_count > 1)
        return sl_fail_as(err, run->worst, SL_CAUSE(&run->worst_err),
                          _("%s\n"
                            "  this is about the card of roll '%s'; rolls that are not safe to "
                            "format: %zu of %zu"),
                          run->worst_err.text, sl_printable(run->worst_path).text,
                          run->unsafe_count, run->found_count);
    if (run->worst != SL_OK)
        return sl_fail_from(err, run->worst, &run->worst_err);
    return SL_OK;
}

/* ---- Status on a capture machine, which cannot read the journal ---- */

/* Counts all objects in the spool, because the spool does not show which roll they belong to. */
static sl_rc collect_spool_facts(const struct sl_production *prod, struct sl_verdict_facts *facts,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    SL_TRY(sl_spool_open(prod->home, prod->vault, &spool, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        struct sl_keeper_facts *keeper = &facts->keepers[facts->keeper_count++];
        *keeper = (struct sl_keeper_facts){ .keeper.info = &prod->vault->keepers[i],
                                            .state = SL_COPY_UNREACHABLE,
                                            .reused_state = SL_COPY_VERIFIED };
        SL_TRY(sl_spool_count_waiting(spool, &keeper->keeper.info->id, &keeper->spooled, err));
    }
    return SL_OK;
}

/* The verdict here is never "safe": a capture machine forgets a roll once it is safe, and needs the
 * card to decrypt the state of an unfinished one. */
static sl_rc report_unsafe_from_local_state(const struct sl_production *prod, const char *query,
                                            sl_check_each *callback, void *ctx, struct sl_err *err)
{
    const char *slash = strrchr(query, '/'), *name = slash != NULL ? slash + 1 : query;
    struct sl_verdict_facts facts = { .basis = SL_BASIS_WRITE_ONLY,
                                      .kit = prod->is_kit,
                                      .need = prod->vault->need };
    struct sl_view roll = sl_view_of(name);
    struct sl_checked *result = NULL;
    unsigned unfinished = 0;

    SL_TRY(sl_alias_check(roll, _("roll"), err));
    SL_TRY(collect_spool_facts(prod, &facts, err));
    SL_TRY(sl_state_delete_by_roll_name(prod->home, prod->vault, name, true, &unfinished, err));
    sl_verdict_flag_unsafe_reason(&facts, unfinished > 0 ? SL_UNSAFE_UNFINISHED_HERE
                                                         : SL_UNSAFE_NO_LOCAL_RECORD);
    result = calloc(1, sizeof *result);
    SL_TRY(sl_check_alloc(result, err));
    (void)snprintf(result->roll, sizeof result->roll, "%s", name);
    result->unplugged = sl_verdict_decide(&facts, &result->verdict);
    sl_rc rc = callback(ctx, result, err);
    if (rc == SL_OK)
        rc = sl_verdict_fail(err, SL_E_UNSAFE, &result->verdict);
    free(result);
    return rc;
}

sl_rc sl_check_rolls(struct sl *sl, const struct sl_check *job, sl_check_each *callback, void *ctx,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct check_run run = {
        .query = job->roll, .use_known_results = job->recall, .callback = callback, .ctx = ctx
    };
    struct sl_checked_journal journal_result = { 0 };
    struct sl_err unlock_problem = { 0 };

    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    if (job->recall && job->roll != NULL && prod.vault->journal_identity == NULL)
        return report_unsafe_from_local_state(&prod, job->roll, callback, ctx, err);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    sl_quorum_format_too_few_accepted_warning(prod.vault, j, &unlock_problem);
    if (!job->recall)
        sl_misplaced_files_warn(sl, j);
    if (job->roll == NULL && j->revoked_count > 0)
        sl_warn(sl, SL_TAG("untrusted-rolls-skipped", .count = SL_NUMBER(j->revoked_count)),
                N_("%zu roll was written with a blocked key and is not checked\n"
                   "  for details: safelight status",
                   "%zu rolls were written with a blocked key and are not checked\n"
                   "  for details: safelight status",
                   j->revoked_count),
                j->revoked_count);
    struct sl_audit_args args = { .os = sl_context_os(sl),
                                  .unlock_problem = &unlock_problem,
                                  .only_key = sl_copies_is_only_key(prod.home, prod.vault),
                                  .reporter = &prod.reporter,
                                  .home = prod.home,
                                  .vault = prod.vault,
                                  .journal = j,
                                  .find_keepers_on_cards = sl_roll_lookup_keepers_on_cards,
                                  .one_thread = job->one_thread,
                                  .low_memory = job->at.low_memory };
    run.args = &args;
    run.sl = sl;
    run.prod = &prod;
    /* The struct is too large for the stack. */
    run.result = calloc(1, sizeof *run.result);
    SL_TRY(sl_check_alloc(run.result, err));
    sl_rc rc = run.query != NULL ? find_rolls_by_number(&args, run.query, &run.card, err) : SL_OK;
    if (rc == SL_OK)
        rc = audit_production(&run, &journal_result, err);
    if (job->journal != NULL)
        *job->journal = journal_result;
    sl_same_card_clear(&run.card);
    free(run.result);
    return sl_journal_final_status(j, rc, err);
}
