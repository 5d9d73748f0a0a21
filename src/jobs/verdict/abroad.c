/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The conditions of "every card is abroad" (WRAP-5).
 */
#include "verdict/abroad.h"

#define MESSAGE_AGE_MAX (INT64_C(7) * 24 * 60 * 60)

enum sl_wrap_state sl_verdict_classify_roll_abroad(const struct sl_wrap_roll_facts *roll)
{
    if (!roll->is_card)
        return SL_WRAP_ROLL_NO_CARD;
    if (roll->has_code && roll->is_finished && roll->is_trusted)
        return SL_WRAP_ROLL_ABROAD;
    if (roll->is_given_up)
        return SL_WRAP_ROLL_GIVEN_UP;
    if (roll->is_in_spool)
        return SL_WRAP_ROLL_IN_SPOOL;
    if (!roll->is_trusted)
        return SL_WRAP_ROLL_UNCONFIRMED;
    return roll->is_finished ? SL_WRAP_ROLL_NOT_REPORTED : SL_WRAP_ROLL_UNFINISHED;
}

void sl_verdict_count_roll_abroad(const struct sl_wrap_roll_facts *roll,
                                  struct sl_wrap_count *count)
{
    const enum sl_wrap_state state = sl_verdict_classify_roll_abroad(roll);

    count->cards += state != SL_WRAP_ROLL_NO_CARD && state != SL_WRAP_ROLL_GIVEN_UP;
    if (state != SL_WRAP_ROLL_ABROAD)
        return;
    const unsigned spare = roll->report.has_code ? roll->report.spare : 0;
    if (count->arrived++ == 0 || spare < count->spare)
        count->spare = spare;
}

enum sl_wrap_answer sl_verdict_judge_report(const struct sl_wrap_report_facts *report)
{
    if (!report->has_code || report->spare == 0)
        return SL_WRAP_ONE_COPY;
    if (report->lacks_key)
        return SL_WRAP_NO_KEY;
    if (report->is_doubted || report->age > MESSAGE_AGE_MAX ||
        report->age < -SL_WRAP_CLOCK_ERROR_MAX)
        return SL_WRAP_STALE;
    return SL_WRAP_ALL_ABROAD;
}

static enum sl_wrap_answer judge_worst_report(const struct sl_wrap_facts *f)
{
    enum sl_wrap_answer worst = SL_WRAP_ALL_ABROAD;

    for (size_t i = 0; i < f->roll_count; i++) {
        const enum sl_wrap_answer answer = sl_verdict_judge_report(&f->rolls[i].report);
        if (sl_verdict_classify_roll_abroad(&f->rolls[i]) == SL_WRAP_ROLL_ABROAD && answer < worst)
            worst = answer;
    }
    return worst;
}

enum sl_wrap_answer sl_verdict_decide_abroad(const struct sl_wrap_facts *f)
{
    struct sl_wrap_count count = { 0 };
    const enum sl_wrap_answer reported = judge_worst_report(f);

    for (size_t i = 0; i < f->roll_count; i++)
        sl_verdict_count_roll_abroad(&f->rolls[i], &count);
    if (!f->is_message_whole)
        return SL_WRAP_NOT_WHOLE;
    if (count.arrived < count.cards)
        return SL_WRAP_CARDS_MISSING;
    if ((f->read_abroad & f->compared_disks) != 0)
        return SL_WRAP_ONE_COPY;
    if (reported != SL_WRAP_ALL_ABROAD)
        return reported;
    if (!f->reads_journal)
        return SL_WRAP_OWN_CARDS_ONLY;
    if (f->compared_disks == 0 || count.cards == 0)
        return SL_WRAP_NO_DISK;
    if (f->may_hide_roll)
        return SL_WRAP_JOURNAL_INCOMPLETE;
    if (f->has_kit_spool)
        return SL_WRAP_KIT_SPOOL;
    if (f->lacks_recovery_record)
        return SL_WRAP_NO_RECOVERY_RECORD;
    return f->is_report ? SL_WRAP_ALL_ABROAD : SL_WRAP_PARCELS_ONLY;
}
