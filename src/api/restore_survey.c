/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the obstacle of each roll, without listing any shards. In doubt, a roll is tried.
 */
#include "api/restore_survey.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "journal/answered.h"
#include "journal/decisions.h"
#include "journal/disk_sets.h"
#include "journal/missing_parts.h"
#include "journal/roll_name.h"
#include "keeper_changes/received.h"
#include "receive/last_result.h"
#include "restore/holders.h"
#include "select/complete_roll.h"
#include "select/misread.h"
#include "select/plug_in.h"
#include "select/proxies.h"
#include "select/restored_rolls.h"
#include "select/selection.h"

struct roll_survey {
    struct sl *sl;
    const struct sl_production *prod;
    struct sl_journal *journal;
    const struct sl_restore_all *job;
    const struct sl_secret *restored;
    const struct sl_last_result *received;
    struct sl_restored_all *result;
    bool has_received_copy;
};

static uint32_t absent_keepers(const struct sl_restored *total)
{
    uint32_t absent = 0;

    for (unsigned i = 0; i < total->keeper_count; i++)
        absent |= total->keepers[i].unreachable ? 1u << i : 0;
    return absent;
}

void sl_restore_survey_find_keepers(const struct sl_production *prod, const struct sl_journal *j,
                                    const struct sl_roll *roll, const struct sl_restored *total,
                                    struct sl_roll_report *report)
{
    const struct sl_plug_in found = sl_plug_in_find(prod->home, j, roll, absent_keepers(total));

    report->plug_in = 0;
    report->plug_in_need = found.need;
    for (unsigned n = 0; n < found.count; n++)
        for (size_t i = 0; i < j->keeper_count; i++)
            report->plug_in |= found.names[n] == j->vault->keepers[i].alias ? 1u << i : 0;
}

/* The other disks may have been seized, so a roll is tried if any of its clips may be here. */
static bool is_only_elsewhere(const struct roll_survey *s, const struct sl_roll *roll,
                              struct sl_roll_report *report)
{
    sl_restore_survey_find_keepers(s->prod, s->journal, roll, &s->result->total, report);
    if (report->plug_in == 0 || report->plug_in_need == 0 || s->has_received_copy)
        return false;
    const struct sl_holders h = sl_holders_find(s->prod->home, s->journal, roll);
    const uint32_t here = h.members & (~h.lacking | h.partial) & ~absent_keepers(&s->result->total);
    return (unsigned)__builtin_popcount(here) < s->prod->vault->need;
}

static bool is_excepted(const struct sl_restore_all *job, const struct sl_roll_report *report)
{
    for (size_t i = 0; i < job->except_count; i++)
        for (struct sl_view rest = sl_view_of(job->except[i]); rest.len > 0;) {
            const struct sl_view one = sl_view_until(&rest, ',');
            if (sl_roll_name_is_number(one, report->number) || sl_view_is(one, report->version))
                return true;
        }
    return false;
}

static enum sl_roll_outcome locate_roll(const struct roll_survey *s, const struct sl_roll *roll,
                                        struct sl_roll_report *report)
{
    enum sl_arrival arrival = SL_ARRIVAL_ARRIVED;

    if (!s->result->from_parcels)
        return is_only_elsewhere(s, roll, report) ? SL_ROLL_ELSEWHERE : SL_ROLL_PENDING;
    (void)sl_last_result_find_roll(s->received, s->prod->vault, roll, &arrival);
    if (arrival == SL_ARRIVAL_ABSENT &&
        !(report->is_accepted && sl_missing_parts_is_damage_accepted(s->journal, roll)))
        return SL_ROLL_NOT_ARRIVED;
    return arrival == SL_ARRIVAL_PARTIAL || !roll->complete ? SL_ROLL_PARTLY_ARRIVED
                                                            : SL_ROLL_PENDING;
}

static sl_rc assess_readable_roll(const struct roll_survey *s, const struct sl_roll *roll,
                                  struct sl_roll_report *report, struct sl_err *err)
{
    struct sl_roll complete = *roll;
    struct sl_misread misread;

    SL_TRY(sl_misread_assess(s->sl, s->prod, s->journal, roll, &misread, err));
    if (!roll->revoked && (!roll->complete || sl_missing_parts_are_given_up(s->journal, roll)))
        SL_TRY(sl_complete_roll_find_for_partial_roll(s->sl, s->prod, s->journal, roll, &complete,
                                                      err));
    if (misread.is_misread)
        report->outcome = misread.same_card ? SL_ROLL_REPLACED : SL_ROLL_MISREAD;
    else if (complete.index != roll->index)
        report->outcome = SL_ROLL_REPLACED;
    else if (s->job->only_new && report->was_restored)
        report->outcome = SL_ROLL_SKIPPED;
    else
        report->outcome = locate_roll(s, roll, report);
    return SL_OK;
}

/* testimony/submit.c names the roll of a statement's recordings after the statement's ID. */
static bool is_testimony_roll(const char *name)
{
    const size_t prefix = strlen("told-");

    return strncmp(name, "told-", prefix) == 0 && strspn(name + prefix, "0123456789abcdef") >= 8;
}

static sl_rc assess_roll(const struct roll_survey *s, const struct sl_roll *roll,
                         struct sl_roll_report *report, struct sl_err *err)
{
    struct sl_roll_decision decision = { 0 };

    if (roll->revoked)
        SL_TRY(sl_decision_on_roll(s->journal, roll, &decision, err));
    if (is_excepted(s->job, report) || (roll->revoked && s->job->only_new && report->was_restored))
        report->outcome = SL_ROLL_SKIPPED;
    else if (decision.rejected || (roll->revoked && !s->job->revoked))
        report->outcome = decision.rejected ? SL_ROLL_REJECTED : SL_ROLL_UNTRUSTED;
    else if (roll->locker < 0)
        report->outcome = SL_ROLL_LOCKED;
    else if (is_testimony_roll(roll->name))
        report->outcome = SL_ROLL_TESTIMONY;
    else
        return assess_readable_roll(s, roll, report, err);
    return SL_OK;
}

static struct sl_roll_report describe_roll(const struct roll_survey *s, const struct sl_roll *roll)
{
    struct sl_roll_report report = { .bytes = roll->bytes,
                                     .claimed = roll->claimed_time,
                                     .was_restored = sl_restored_rolls_has(s->restored, roll) };

    report.is_accepted = sl_selection_accepts_unfinished(s->journal, roll);
    memcpy(report.number, roll->number, sizeof report.number);
    for (size_t i = 0; i < SL_RESTORED_ROLLS_VERSION_BYTES; i++)
        (void)snprintf(report.version + 2 * i, 3, "%02x", roll->last_part_hash[i]);
    if (roll->locker >= 0) {
        (void)snprintf(report.locker, sizeof report.locker, "%s",
                       s->prod->vault->lockers[roll->locker].alias);
        (void)snprintf(report.name, sizeof report.name, "%s", roll->name);
    }
    return report;
}

/* Parcels bring the proxy clips weeks before any entry of their original. */
static void add_unsent_originals(const struct sl_journal *j, struct sl_restored_all *result)
{
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_roll_report report = { .outcome = SL_ROLL_NOT_ARRIVED,
                                         .claimed = roll.claimed_time };
        struct sl_roll original;
        if (!sl_proxies_is_proxy_roll(roll.name) || strchr(roll.name, '~') != NULL)
            continue;
        sl_proxies_original_roll_name(roll.name, report.name);
        memcpy(report.locker, result->rolls[i].locker, sizeof report.locker);
        if (!sl_journal_find_roll(j, roll.locker, sl_view_of(report.name), &original))
            result->rolls[result->roll_count++] = report;
    }
}

static void describe_keepers(const struct sl_journal *j, struct sl_restored_all *result)
{
    const struct sl_vault *v = j->vault;

    result->from_parcels = sl_journal_is_only_from_parcels(j);
    result->total.keeper_count = (unsigned)j->keeper_count;
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_keeper_report *keeper = &result->total.keepers[i];
        (void)snprintf(keeper->alias, sizeof keeper->alias, "%s", v->keepers[i].alias);
        keeper->unreachable = j->keepers[i].unreachable;
        keeper->lost = (v->lost >> i & 1) != 0;
        SL_SET_FIRST_LINE(keeper->first_trouble, &j->keepers[i].first_error);
    }
    if (!result->from_parcels)
        result->unread = absent_keepers(&result->total) &
                         sl_sets_members(v->keepers, j->keeper_count, sl_disk_sets_read(j).current);
}

sl_rc sl_restore_survey_rolls(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                              const struct sl_restore_all *job, struct sl_restored_all *ret,
                              struct sl_err *err)
{
    SL_AUTO_FREE(secret) *restored = sl_restored_rolls_load(sl, prod);
    SL_AUTO_CLEAR(last_result) received = { 0 };
    const struct roll_survey s = { .sl = sl,
                                   .prod = prod,
                                   .journal = j,
                                   .job = job,
                                   .restored = restored,
                                   .received = &received,
                                   .result = ret,
                                   .has_received_copy =
                                       sl_received_is_any_copy_available(sl, prod) };
    const size_t count = sl_journal_total_roll_count(j);

    describe_keepers(j, ret);
    if (ret->from_parcels)
        sl_last_result_load(sl, prod, &received);
    ret->late = SL_TAKE(received.late);
    ret->late_count = received.late_count;
    ret->rolls = calloc(2 * count + 1, sizeof *ret->rolls);
    if (ret->rolls == NULL)
        return sl_fail_memory(err);
    for (size_t i = 0; i < count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        SL_TRY(sl_check_cancelled(sl, err));
        ret->rolls[ret->roll_count++] = describe_roll(&s, &roll);
        SL_TRY(assess_roll(&s, &roll, &ret->rolls[i], err));
    }
    if (ret->from_parcels)
        add_unsent_originals(j, ret);
    return sl_journal_io_status(j, err);
}
