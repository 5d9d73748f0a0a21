/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight report` for a day or a set of rolls: selects the rolls, and fetches each one's verdict
 * and stored report. A roll that cannot be read is named in the report, and the command then fails.
 */
#include <safelight.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/roll_name.h"
#include "keeper_changes/received.h"
#include "lockers/later_lockers.h"
#include "members/identity.h"
#include "open_production/open.h"
#include "open_production/production_path.h"
#include "open_production/sync_journal.h"
#include "report/set.h"
#include "reporting/report.h"
#include "reporting/report_day.h"
#include "restore/restore.h"
#include "select/find.h"
#include "select/hidden_rolls.h"
#include "select/proxies.h"
#include "select/restore_setup.h"

#define PATH_BYTES (SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT)

struct set_report {
    struct sl *sl;
    const struct sl_report_rolls *job;
    struct sl_report_result *result;
    struct sl_production prod;
    struct sl_journal *journal;
    struct sl_table rolls; /* the selected rolls, as indices in the journal */
    /* one error for each requested name, set if the name refers to a locked locker */
    struct sl_err *locked;
    bool may_miss_rolls; /* The selection could include a roll that is missing from the journal. */
    struct sl_report_set *set;
    struct sl_report_set_heading heading;
    struct sl_audit_args audit_args;
    struct sl_report_roll_status status;
    struct sl_err unlock_problem;
    char selection[1024], warning[512];
};

/* ---- Selecting the rolls ---- */

static sl_rc select_roll_if_day_matches(struct set_report *r, const struct sl_roll *roll,
                                        struct sl_err *err)
{
    if (r->job->day != NULL &&
        strcmp(sl_report_day_format_time(roll->claimed_time).day, r->result->day) != 0)
        return SL_OK;
    return sl_table_add_number(&r->rolls, roll->index, err);
}

static bool roll_matches_name(const struct set_report *r, const struct sl_roll *roll,
                              const char *name)
{
    if (sl_roll_name_matches(r->journal, roll, name))
        return true;
    /* A locked roll's name and locker are unknown, so any pattern that names no locker may fit. */
    if (roll->locker < 0)
        return strcspn(name, "*?[") < strcspn(name, "/");
    return sl_find_pattern_matches_roll(r->prod.vault, roll, name, true);
}

static sl_rc select_rolls_by_name(struct set_report *r, const char *name, struct sl_err *locked,
                                  struct sl_err *err)
{
    struct sl_production_path path;
    struct sl_err cause = { 0 };
    char locker_pattern[SL_ALIAS_MAX + 3];
    int locker = -1;
    bool found = false;

    sl_rc rc = sl_production_resolve_path(&r->prod, r->journal, name, &path, &cause);
    if (rc == SL_OK && (path.locker < 0 || path.subpath.len > 0))
        return sl_fail(err, SL_E_USAGE,
                       _("a report needs a locker and a roll, such as camera/A001"));
    const size_t exact = rc == SL_OK && path.roll != NULL ? path.roll->index : SIZE_MAX;
    /* Turn a locker's name into a pattern, which also matches the lockers that replace it. */
    if (rc == SL_OK && path.roll == NULL) {
        locker = path.locker;
        (void)snprintf(locker_pattern, sizeof locker_pattern, "%s/*",
                       r->prod.vault->lockers[locker].alias);
        name = locker_pattern;
        rc = sl_production_resolve_path(&r->prod, r->journal, name, &path, &cause);
    }
    *locked = rc == SL_E_REFUSED ? cause : (struct sl_err){ 0 };
    /* Without a locker, a pattern gives each locked roll a row of its own. */
    if (rc != SL_E_REFUSED && strcspn(name, "*?[") > strcspn(name, "/") &&
        sl_later_lockers_warn_locked(r->sl, r->journal, name))
        (void)sl_later_lockers_fail_locked(locked);
    r->may_miss_rolls |= sl_find_has_wildcards(name);
    for (size_t i = 0; i < sl_journal_total_roll_count(r->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(r->journal, i);
        if (i != exact && (locker < 0 || roll.locker != locker) &&
            !roll_matches_name(r, &roll, name))
            continue;
        found = true;
        SL_TRY(select_roll_if_day_matches(r, &roll, err));
    }
    /* A locked roll that was found by its number has its own row. */
    if (found && sl_session_parse_roll_number(name, (char[SL_ROLL_NUMBER_TEXT]){ 0 }))
        *locked = (struct sl_err){ 0 };
    if (found || locker >= 0 || rc == SL_E_REFUSED)
        return SL_OK;
    return sl_fail_as(err, rc, SL_CAUSE(&cause, .code = "no-roll"), "%s", cause.text);
}

static int compare_rolls_by_time(const void *a, const void *b, void *journal)
{
    uint32_t first = 0, second = 0;

    memcpy(&first, a, sizeof first);
    memcpy(&second, b, sizeof second);
    const int64_t x = sl_journal_roll_at(journal, first).claimed_time,
                  y = sl_journal_roll_at(journal, second).claimed_time;
    return x != y ? (x > y) - (x < y) : (first > second) - (first < second);
}

static void drop_selection(struct set_report *r)
{
    sl_table_clear(&r->rolls);
    /* Reset the table, because it points to the journal's pager, which is freed next. */
    r->rolls = (struct sl_table){ 0 };
    sl_journal_free(SL_TAKE(r->journal));
}

static sl_rc select_rolls(struct set_report *r, bool thorough, struct sl_err *err)
{
    if (r->journal == NULL)
        SL_TRY(sl_production_sync_journal(r->sl, &r->prod, thorough, &r->journal, err));
    r->rolls = sl_table_new_numbers(r->journal->pager);
    r->may_miss_rolls = r->job->name_count == 0;
    for (size_t i = 0; r->job->name_count == 0 && i < sl_journal_total_roll_count(r->journal);
         i++) {
        const struct sl_roll roll = sl_journal_roll_at(r->journal, i);
        SL_TRY(select_roll_if_day_matches(r, &roll, err));
    }
    for (size_t i = 0; i < r->job->name_count; i++)
        SL_TRY(select_rolls_by_name(r, r->job->names[i], &r->locked[i], err));
    SL_TRY(sl_table_sort_unique_numbers(&r->rolls, err));
    return sl_table_sort(&r->rolls, compare_rolls_by_time, r->journal, err);
}

static sl_rc fail_empty_selection(const struct set_report *r, struct sl_err *err)
{
    for (size_t i = 0; i < r->job->name_count; i++)
        if (r->locked[i].rc != SL_OK)
            return sl_fail_from(err, r->locked[i].rc, &r->locked[i]);
    if (r->job->day == NULL)
        return sl_fail_as(err, SL_E_MISSING, SL_CODE("no-roll"),
                          _("this locker has no roll that this key folder can read"));
    return sl_fail_as(err, SL_E_MISSING, SL_CODE("no-roll"),
                      _("found no roll that was stored on %s (time zone %s)\n"
                        "  to list the rolls: safelight ls"),
                      r->result->day, r->result->zone);
}

/* ---- The report's heading ---- */

/* A roll can be absent from the journal, and the report then cannot even name it. */
static void warn_if_rolls_might_be_missing(struct set_report *r)
{
    const struct sl_hidden_rolls hidden =
        sl_hidden_rolls_find(&r->prod, r->journal, SL_HIDING_SETS_IN_USE);

    if (!r->may_miss_rolls || (!sl_hidden_rolls_are_possible(hidden) && r->journal->missing == 0))
        return;
    r->heading.complete = false;
    sl_hidden_rolls_warn(r->sl, r->prod.vault, hidden);
    if (hidden.keepers != 0) {
        (void)snprintf(
            r->warning, sizeof r->warning,
            _("unreachable keepers: %u; a roll that only they hold is not in the report"),
            (unsigned)__builtin_popcount(hidden.keepers));
        return;
    }
    (void)snprintf(r->warning, sizeof r->warning, "%s",
                   _("the journal lacks entries, so rolls may be missing from the report"));
    sl_warn(r->sl, NULL, "%s", r->warning);
}

static void make_heading(struct set_report *r)
{
    const int64_t first =
        r->rolls.count > 0
            ? sl_journal_roll_at(r->journal, sl_table_get_number(&r->rolls, 0)).claimed_time
            : sl_members_unix_time(r->sl);
    const struct sl_report_day_time local = sl_report_day_format_time(first);
    size_t len = 0;

    memcpy(r->result->zone, local.zone, sizeof local.zone);
    for (size_t i = 0; i < r->job->name_count; i++) {
        char name[PATH_BYTES];
        const bool fits = len + 2 * sizeof name < sizeof r->selection;
        (void)sl_message_escape(sl_view_of(fits ? r->job->names[i] : "..."), name, sizeof name);
        len += (size_t)snprintf(r->selection + len, sizeof r->selection - len, "%s%s",
                                i > 0 ? ", " : "", name);
        if (!fits)
            break;
    }
    r->heading = (struct sl_report_set_heading){ .day = r->result->day,
                                                 .zone = r->result->zone,
                                                 .selection = r->selection,
                                                 .warning = r->warning,
                                                 .complete = true };
    warn_if_rolls_might_be_missing(r);
}

/* ---- Adding one roll to the report ---- */

static sl_rc add_stored_report_to_set(void *ctx, struct sl_view path, struct sl_view bytes,
                                      struct sl_err *err)
{
    const unsigned kind = sl_report_format_from_path(path);

    return kind < SL_REPORT_FORMATS ? sl_report_set_buffer_roll_report(ctx, kind, bytes, err)
                                    : SL_OK;
}

static sl_rc ignore_stored_report_end(void *, struct sl_view, struct sl_err *)
{
    return SL_OK;
}

static sl_rc append_to_report_set(struct set_report *r, const struct sl_report_set_member *member,
                                  struct sl_err *err)
{
    SL_TRY(sl_journal_io_status(r->journal, err));
    SL_TRY(sl_report_set_add_roll(r->set, member, err));
    if (r->job->each != NULL)
        r->job->each(r->job->ctx, &member->roll);
    return SL_OK;
}

static sl_rc add_unreadable_roll(struct set_report *r, struct sl_report_set_member member,
                                 const char *problem, const char *reason, struct sl_err *err)
{
    member.roll.problem = problem;
    member.roll.why = reason;
    r->heading.complete = false;
    sl_warn(r->sl, NULL, _("the report lacks the files of '%s': %s"), member.roll.path, reason);
    return append_to_report_set(r, &member, err);
}

static sl_rc add_roll_with_files(struct set_report *r, const struct sl_roll *roll,
                                 struct sl_report_set_member member, struct sl_err *err)
{
    const struct sl_restore_generated_sink reader = { r->set, add_stored_report_to_set,
                                                      ignore_stored_report_end };
    struct sl_restore_args args = sl_restore_setup_args(r->sl, &r->prod, r->journal, roll);

    args.one_thread = r->job->get.one_thread;
    const sl_rc rc = sl_restore_stream_generated(&args, SL_MANIFEST_REPORT, &reader, err);
    /* A roll of proxy clips has no stored report. */
    member.roll.proxies = rc == SL_E_MISSING && sl_proxies_is_proxy_roll(roll->name);
    return rc == SL_OK || member.roll.proxies ? append_to_report_set(r, &member, err) : rc;
}

static sl_rc add_roll_to_report(struct set_report *r, const struct sl_roll *roll,
                                struct sl_err *err)
{
    const struct sl_report_day_time time = sl_report_day_format_time(roll->claimed_time);
    struct sl_report_verdict *verdict = &r->status.verdict;
    struct sl_err cause = { 0 };
    char path[PATH_BYTES];
    struct sl_report_set_member member = { .roll = { .path = path, .stored_s = roll->claimed_time },
                                           .time = time.text };

    (void)snprintf(path, sizeof path, "%s%s%s",
                   roll->locker >= 0 ? r->prod.vault->lockers[roll->locker].alias : "",
                   roll->locker >= 0 ? "/" : "", roll->name);
    const struct sl_report_set_member without_verdict = member;
    sl_rc rc = sl_report_get_roll_verdict(&r->audit_args, roll, &r->status, &cause);
    if (rc == SL_OK) {
        verdict->roll = path;
        member.verdict_info = verdict;
        member.roll.verdict = verdict->verdict;
        member.roll.unplugged = verdict->unplugged;
        if (roll->revoked)
            return add_unreadable_roll(r, member, "revoked",
                                       _("the roll is unconfirmed or blocked"), err);
        if (roll->locker < 0)
            return add_unreadable_roll(r, member, "locked",
                                       _("the roll is in a locker that is locked here"), err);
        if (!roll->complete)
            return add_unreadable_roll(
                r, member, "incomplete",
                _("the offload has not finished, or has not reached the keepers"), err);
        rc = add_roll_with_files(r, roll, member, &cause);
    }
    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM || rc == SL_E_USAGE)
        return sl_fail_from(err, rc, &cause);
    /* Omit a safe verdict: it is based on earlier checks, and reading the roll has just failed
     * (P4). */
    if (member.verdict_info != NULL && member.roll.verdict->safe)
        member = without_verdict;
    return add_unreadable_roll(r, member, "unreadable", cause.text, err);
}

/* ---- Writing the whole report ---- */

static sl_rc write_set_report(void *ctx, const struct sl_report_receiver *sink, struct sl_err *err)
{
    struct set_report *r = ctx;

    for (size_t i = 0; i < r->rolls.count; i++) {
        const struct sl_roll roll =
            sl_journal_roll_at(r->journal, sl_table_get_number(&r->rolls, i));
        SL_TRY(sl_journal_io_status(r->journal, err));
        SL_TRY(add_roll_to_report(r, &roll, err));
    }
    for (size_t i = 0; i < r->job->name_count; i++) {
        char name[PATH_BYTES];
        const struct sl_report_set_member member = {
            .roll.path = sl_message_escape(sl_view_of(r->job->names[i]), name, sizeof name),
            .time = ""
        };
        if (r->locked[i].rc != SL_OK)
            SL_TRY(add_unreadable_roll(r, member, "locked", r->locked[i].text, err));
    }
    return sl_report_set_write(r->set, &r->heading, sink, &r->result->totals, err);
}

/* A lone name gives the report of one roll, unless it is a locker or a pattern. A roll's own name
 * may look like a pattern, so it is looked up first. */
static sl_rc report_if_one_roll(struct set_report *r, struct sl_err *err)
{
    const char *name = r->job->names[0];
    struct sl_production_path path;
    struct sl_err cause = { 0 };

    const sl_rc rc =
        sl_production_sync_journal_for_path(r->sl, &r->prod, name, &r->journal, &path, &cause);
    if ((rc == SL_E_MISSING || rc == SL_E_REFUSED) && r->journal != NULL &&
        sl_find_has_wildcards(name))
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    if (path.roll == NULL)
        return SL_OK;
    r->result->single = true;
    return sl_report_fetch_resolved(r->sl, &r->prod, r->journal, &r->job->get, &path,
                                    &r->result->got, err);
}

static sl_rc run_set_report(struct set_report *r, struct sl_err *err)
{
    const struct sl_report_rolls *job = r->job;
    bool wanted[SL_REPORT_FORMATS], unchanged = true;

    SL_TRY(sl_report_resolve_options(r->sl, &job->get, wanted, err));
    if (job->day != NULL)
        SL_TRY(sl_report_day_parse(job->day, sl_members_unix_time(r->sl), r->result->day, err));
    SL_TRY(sl_production_open(r->sl, &job->get.at, &r->prod, err));
    sl_received_allow_reading_copies(r->sl, &r->prod, SL_RECEIVED_IF_AWAY);
    if (job->day == NULL && job->name_count == 1) {
        SL_TRY(report_if_one_roll(r, err));
        if (r->result->single)
            return SL_OK;
    }
    SL_TRY(select_rolls(r, false, err));
    SL_TRY(sl_journal_reverify_rolls(r->journal, &r->rolls, &r->prod.reporter, &unchanged, err));
    /* A keeper returned an altered entry, so load the journal again and compare all copies. */
    if (!unchanged) {
        drop_selection(r);
        SL_TRY(select_rolls(r, true, err));
    }
    make_heading(r);
    if (r->rolls.count == 0)
        return fail_empty_selection(r, err);
    r->audit_args =
        sl_report_make_audit_args(r->sl, &r->prod, r->journal, &job->get, &r->unlock_problem);
    SL_TRY(sl_report_set_new(r->journal->pager, wanted, job->get.pictures, &r->set, err));
    SL_TRY(sl_report_write_outputs(r->sl, &job->get, job->day != NULL ? r->result->day : "rolls",
                                   write_set_report, r, &r->result->got, err));
    r->result->written = true;
    if (r->heading.complete)
        return SL_OK;
    return sl_fail_as(err, SL_E_MISSING, SL_CODE("report-partial"),
                      _("the report was written, but is incomplete: it says what is missing"));
}

sl_rc sl_write_report(struct sl *sl, const struct sl_report_rolls *job,
                      struct sl_report_result *ret, struct sl_err *err)
{
    struct set_report *r = calloc(1, sizeof *r);

    *ret = (struct sl_report_result){ 0 };
    SL_TRY(sl_check_alloc(r, err));
    r->sl = sl;
    r->job = job;
    r->result = ret;
    r->locked = calloc(job->name_count + 1, sizeof *r->locked);
    const sl_rc rc = r->locked != NULL ? run_set_report(r, err) : sl_fail_memory(err);
    sl_report_set_free(r->set);
    drop_selection(r);
    sl_production_clear(&r->prod);
    free(r->locked);
    free(r);
    return rc;
}
