/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight report` for a day or a set of rolls: selects the rolls, and fetches each one's verdict
 * and stored report. A roll that cannot be read is named in the report, and the command then fails.
 */
#include <safelight/report_set.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "members/identity.h"
#include "report/set.h"
#include "reporting/report.h"
#include "reporting/report_day.h"
#include "restore/restore.h"
#include "select/find.h"
#include "select/proxies.h"
#include "select/restore_setup.h"
#include "status/roll_lookup.h"

#define PATH_BYTES (SL_ALIAS_MAX + 1 + SL_ROLL_NAME_TEXT)

struct reporting {
    struct sl *sl;
    const struct sl_report_rolls *job;
    struct sl_report_rolls_got *ret;
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_table rolls; /* indices in the journal */
    struct sl_err *locked; /* for each name: set if it refers to a locked locker */
    bool open_ended;       /* a roll that the journal lacks might belong to the selection */
    struct sl_report_set *set;
    struct sl_report_heading heading;
    struct sl_care_in care;
    struct sl_report_recalled recalled;
    char doubt[SL_VAULT_DOUBT], selection[1024], warning[512];
};

/* ---- which rolls ---- */

static sl_rc select_roll(struct reporting *r, const struct sl_roll *roll, struct sl_err *err)
{
    if (r->job->day != NULL && strcmp(sl_local_time_of(roll->claimed).day, r->ret->day) != 0)
        return SL_OK;
    return sl_table_add_number(&r->rolls, roll->index, err);
}

static bool matches(const struct reporting *r, const struct sl_roll *roll, const char *name)
{
    if (sl_vault_means(r->journal, roll, name))
        return true;
    /* A locked roll's name and locker are unknown, so any pattern that names no locker may fit. */
    if (roll->locker < 0)
        return strcspn(name, "*?[") < strcspn(name, "/");
    return sl_find_means(r->open.vault, roll, name, true);
}

static sl_rc select_name(struct reporting *r, const char *name, struct sl_err *locked,
                         struct sl_err *err)
{
    struct sl_vault_path path;
    struct sl_err why = { 0 };
    char whole_locker[SL_ALIAS_MAX + 3];
    int locker = -1;
    bool found = false;

    sl_rc rc = sl_vault_path_read(&r->open, r->journal, name, &path, &why);
    if (rc == SL_OK && (path.locker < 0 || path.rest.len > 0))
        return sl_fail(err, SL_E_USAGE,
                       _("a report needs a locker and a roll, such as camera/A001"));
    const size_t exact = rc == SL_OK && path.roll != NULL ? path.roll->index : SIZE_MAX;
    if (rc == SL_OK && path.roll == NULL) { /* LOCKER-10: the pattern covers its replacements */
        locker = path.locker;
        (void)snprintf(whole_locker, sizeof whole_locker, "%s/*",
                       r->open.vault->lockers[locker].alias);
        name = whole_locker;
        rc = sl_vault_path_read(&r->open, r->journal, name, &path, &why);
    }
    *locked = rc == SL_E_REFUSED ? why : (struct sl_err){ 0 };
    r->open_ended |= sl_find_is_pattern(name);
    for (size_t i = 0; i < sl_journal_all_rolls(r->journal); i++) {
        const struct sl_roll roll = sl_roll_at(r->journal, i);
        if (i != exact && (locker < 0 || roll.locker != locker) && !matches(r, &roll, name))
            continue;
        found = true;
        SL_TRY(select_roll(r, &roll, err));
    }
    if (found || locker >= 0 || rc == SL_E_REFUSED)
        return SL_OK;
    return SL_FAIL_AS("no-roll", err, rc, "%s", why.text);
}

static int by_time(const void *a, const void *b, void *journal)
{
    uint32_t first = 0, second = 0;

    memcpy(&first, a, sizeof first);
    memcpy(&second, b, sizeof second);
    const int64_t x = sl_roll_at(journal, first).claimed, y = sl_roll_at(journal, second).claimed;
    return x != y ? (x > y) - (x < y) : (first > second) - (first < second);
}

static void forget_journal(struct reporting *r)
{
    sl_table_clear(&r->rolls);
    r->rolls = (struct sl_table){ 0 }; /* its pager is the journal's */
    sl_journal_free(SL_TAKE(r->journal));
}

static sl_rc select_rolls(struct reporting *r, bool thorough, struct sl_err *err)
{
    if (r->journal == NULL)
        SL_TRY(sl_vault_journal(r->sl, &r->open, thorough, &r->journal, err));
    r->rolls = sl_table_of_numbers(r->journal->pager);
    r->open_ended = r->job->name_count == 0;
    for (size_t i = 0; r->job->name_count == 0 && i < sl_journal_all_rolls(r->journal); i++) {
        const struct sl_roll roll = sl_roll_at(r->journal, i);
        SL_TRY(select_roll(r, &roll, err));
    }
    for (size_t i = 0; i < r->job->name_count; i++)
        SL_TRY(select_name(r, r->job->names[i], &r->locked[i], err));
    SL_TRY(sl_table_settle_numbers(&r->rolls, err));
    return sl_table_sort(&r->rolls, by_time, r->journal, err);
}

static sl_rc refuse_empty(const struct reporting *r, struct sl_err *err)
{
    for (size_t i = 0; i < r->job->name_count; i++)
        if (r->locked[i].rc != SL_OK)
            return sl_fail(err, r->locked[i].rc, "%s", r->locked[i].text);
    if (r->job->day == NULL)
        return SL_FAIL_AS("no-roll", err, SL_E_MISSING,
                          _("this locker has no roll that this key folder can read"));
    return SL_FAIL_AS("no-roll", err, SL_E_MISSING,
                      _("found no roll that was stored on %s (time zone %s)\n"
                        "  to list the rolls: safelight ls"),
                      r->ret->day, r->ret->zone);
}

/* ---- the heading ---- */

/* A roll can be absent from the journal, and the report then cannot even name it. */
static void warn_of_absent_rolls(struct reporting *r)
{
    const struct sl_vault *v = r->open.vault;
    unsigned away = 0;

    for (size_t i = 0; i < r->journal->keeper_count; i++)
        away += r->journal->keepers[i].away && (v->lost >> i & 1u) == 0;
    if (!r->open_ended || (away == 0 && r->journal->missing == 0))
        return;
    if (away > 0)
        (void)snprintf(
            r->warning, sizeof r->warning,
            _("unreachable keepers: %u; a roll that only they hold is not in the report"), away);
    else
        (void)snprintf(r->warning, sizeof r->warning, "%s",
                       _("the journal lacks entries, so rolls may be missing from the report"));
    sl_tell(r->sl, SL_SAY_WARNING, "%s", r->warning);
    r->heading.complete = away < v->need && r->journal->missing == 0;
}

static void make_heading(struct reporting *r)
{
    const int64_t first = r->rolls.count > 0
                              ? sl_roll_at(r->journal, sl_table_number(&r->rolls, 0)).claimed
                              : sl_people_now(r->sl);
    const struct sl_local_time local = sl_local_time_of(first);
    size_t len = 0;

    memcpy(r->ret->zone, local.zone, sizeof local.zone);
    for (size_t i = 0; i < r->job->name_count; i++) {
        char name[PATH_BYTES];
        const bool fits = len + 2 * sizeof name < sizeof r->selection;
        (void)sl_plain(sl_view_of(fits ? r->job->names[i] : "..."), name, sizeof name);
        len += (size_t)snprintf(r->selection + len, sizeof r->selection - len, "%s%s",
                                i > 0 ? ", " : "", name);
        if (!fits)
            break;
    }
    r->heading = (struct sl_report_heading){ .day = r->ret->day,
                                             .zone = r->ret->zone,
                                             .selection = r->selection,
                                             .warning = r->warning,
                                             .complete = true };
    warn_of_absent_rolls(r);
}

/* ---- one roll ---- */

static sl_rc put_stored(void *who, struct sl_view path, struct sl_view bytes, struct sl_err *err)
{
    const unsigned kind = sl_report_kind_of(path);

    return kind < SL_REPORT_KINDS ? sl_report_set_put(who, kind, bytes, err) : SL_OK;
}

static sl_rc end_stored(void *, struct sl_view, struct sl_err *)
{
    return SL_OK;
}

static sl_rc add_member(struct reporting *r, const struct sl_report_member *m, struct sl_err *err)
{
    SL_TRY(sl_journal_sound(r->journal, err));
    SL_TRY(sl_report_set_add(r->set, m, err));
    if (r->job->each != NULL)
        r->job->each(r->job->who, &m->roll);
    return SL_OK;
}

static sl_rc add_unread(struct reporting *r, struct sl_report_member m, const char *problem,
                        const char *why, struct sl_err *err)
{
    m.roll.problem = problem;
    m.roll.why = why;
    r->heading.complete = false;
    sl_tell(r->sl, SL_SAY_WARNING, _("the report lacks the files of '%s': %s"), m.roll.path, why);
    return add_member(r, &m, err);
}

static sl_rc add_with_files(struct reporting *r, const struct sl_roll *roll,
                            struct sl_report_member m, struct sl_err *err)
{
    const struct sl_restore_reader reader = { r->set, put_stored, end_stored };
    struct sl_restore_in in = sl_restore_of(r->sl, &r->open, r->journal, roll);

    in.one_thread = r->job->get.one_thread;
    const sl_rc rc = sl_restore_read(&in, SL_MANIFEST_REPORT, &reader, err);
    m.roll.proxies = rc == SL_E_MISSING && sl_proxies_are(roll->name); /* they have no report */
    return rc == SL_OK || m.roll.proxies ? add_member(r, &m, err) : rc;
}

static sl_rc add_roll(struct reporting *r, const struct sl_roll *roll, struct sl_err *err)
{
    const struct sl_local_time time = sl_local_time_of(roll->claimed);
    struct sl_report_verdict *said = &r->recalled.said;
    struct sl_err why = { 0 };
    char path[PATH_BYTES];
    struct sl_report_member m = { .roll = { .path = path, .stored_s = roll->claimed },
                                  .time = time.text };

    (void)snprintf(path, sizeof path, "%s%s%s",
                   roll->locker >= 0 ? r->open.vault->lockers[roll->locker].alias : "",
                   roll->locker >= 0 ? "/" : "", roll->name);
    const struct sl_report_member without_verdict = m;
    sl_rc rc = sl_report_recall(&r->care, roll, &r->recalled, &why);
    if (rc == SL_OK) {
        said->roll = path;
        m.said = said;
        m.roll.verdict = said->verdict;
        m.roll.unplugged = said->unplugged;
        if (roll->revoked)
            return add_unread(r, m, "revoked", _("the roll was written with a revoked key"), err);
        if (roll->locker < 0)
            return add_unread(r, m, "locked", _("the roll is in a locker that is locked here"),
                              err);
        if (!roll->whole)
            return add_unread(r, m, "incomplete",
                              _("the offload has not finished, or has not reached the keepers"),
                              err);
        rc = add_with_files(r, roll, m, &why);
    }
    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM || rc == SL_E_USAGE)
        return sl_fail(err, rc, "%s", why.text);
    /* P4: the verdict rests on earlier checks, and reading has just failed. */
    if (m.said != NULL && m.roll.verdict->safe)
        m = without_verdict;
    return add_unread(r, m, "unreadable", why.text, err);
}

/* ---- the whole report ---- */

static sl_rc write_rolls(void *who, const struct sl_report_taker *to, struct sl_err *err)
{
    struct reporting *r = who;

    for (size_t i = 0; i < r->rolls.count; i++) {
        const struct sl_roll roll = sl_roll_at(r->journal, sl_table_number(&r->rolls, i));
        SL_TRY(sl_journal_sound(r->journal, err));
        SL_TRY(add_roll(r, &roll, err));
    }
    for (size_t i = 0; i < r->job->name_count; i++) {
        char name[PATH_BYTES];
        const struct sl_report_member m = {
            .roll.path = sl_plain(sl_view_of(r->job->names[i]), name, sizeof name), .time = ""
        };
        if (r->locked[i].rc != SL_OK)
            SL_TRY(add_unread(r, m, "locked", r->locked[i].text, err));
    }
    return sl_report_set_write(r->set, &r->heading, to, &r->ret->totals, err);
}

/* A lone name gives the report of one roll, unless it is a locker or a pattern. A roll's own name
 * may look like a pattern, so it is looked up first. */
static sl_rc report_if_one_roll(struct reporting *r, struct sl_err *err)
{
    const char *name = r->job->names[0];
    struct sl_vault_path path;
    struct sl_err why = { 0 };

    const sl_rc rc = sl_vault_find(r->sl, &r->open, name, &r->journal, &path, &why);
    if ((rc == SL_E_MISSING || rc == SL_E_REFUSED) && r->journal != NULL &&
        sl_find_is_pattern(name))
        return SL_OK;
    if (rc != SL_OK)
        return SL_FAIL_AS(why.kind, err, rc, "%s", why.text);
    if (path.roll == NULL)
        return SL_OK;
    r->ret->single = true;
    return sl_report_of_path(r->sl, &r->open, r->journal, &r->job->get, &path, &r->ret->got, err);
}

static sl_rc report_rolls(struct reporting *r, struct sl_err *err)
{
    const struct sl_report_rolls *job = r->job;
    bool wanted[SL_REPORT_KINDS], same = true;

    SL_TRY(sl_report_check_options(r->sl, &job->get, wanted, err));
    if (job->day != NULL)
        SL_TRY(sl_day_parse(job->day, sl_people_now(r->sl), r->ret->day, err));
    SL_TRY(sl_vault_open(r->sl, &job->get.at, &r->open, err));
    if (job->day == NULL && job->name_count == 1) {
        SL_TRY(report_if_one_roll(r, err));
        if (r->ret->single)
            return SL_OK;
    }
    SL_TRY(select_rolls(r, false, err));
    SL_TRY(sl_journal_anew_rolls(r->journal, &r->rolls, &r->open.voice, &same, err));
    if (!same) { /* a keeper returned an altered entry */
        forget_journal(r);
        SL_TRY(select_rolls(r, true, err));
    }
    make_heading(r);
    if (r->rolls.count == 0)
        return refuse_empty(r, err);
    r->care = sl_report_care(r->sl, &r->open, r->journal, &job->get, r->doubt);
    SL_TRY(sl_report_set_new(r->journal->pager, wanted, job->get.pictures, &r->set, err));
    SL_TRY(sl_report_export(r->sl, &job->get, job->day != NULL ? r->ret->day : "rolls", write_rolls,
                            r, &r->ret->got, err));
    r->ret->written = true;
    if (r->heading.complete)
        return SL_OK;
    return SL_FAIL_AS("report-partial", err, SL_E_MISSING,
                      _("the report was written, but is incomplete: it says what is missing"));
}

sl_rc sl_report_fetch_rolls(struct sl *sl, const struct sl_report_rolls *job,
                            struct sl_report_rolls_got *ret, struct sl_err *err)
{
    struct reporting *r = calloc(1, sizeof *r);

    *ret = (struct sl_report_rolls_got){ 0 };
    SL_TRY(sl_have(r, err));
    r->sl = sl;
    r->job = job;
    r->ret = ret;
    r->locked = calloc(job->name_count + 1, sizeof *r->locked);
    const sl_rc rc = r->locked != NULL ? report_rolls(r, err) : sl_fail_memory(err);
    sl_report_set_free(r->set);
    forget_journal(r);
    sl_vault_open_clear(&r->open);
    free(r->locked);
    free(r);
    return rc;
}
