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
    if (!roll->is_trusted)
        return SL_WRAP_ROLL_UNCONFIRMED;
    return roll->is_finished ? SL_WRAP_ROLL_NOT_REPORTED : SL_WRAP_ROLL_UNFINISHED;
}

void sl_verdict_count_roll_abroad(const struct sl_wrap_roll_facts *roll,
                                  struct sl_wrap_count *count)
{
    const enum sl_wrap_state state = sl_verdict_classify_roll_abroad(roll);

    count->cards += state != SL_WRAP_ROLL_NO_CARD && state != SL_WRAP_ROLL_GIVEN_UP;
    count->arrived += state == SL_WRAP_ROLL_ABROAD;
}

enum sl_wrap_answer sl_verdict_decide_abroad(const struct sl_wrap_facts *f)
{
    struct sl_wrap_count count = { 0 };

    for (size_t i = 0; i < f->roll_count; i++)
        sl_verdict_count_roll_abroad(&f->rolls[i], &count);
    if (!f->is_message_whole)
        return SL_WRAP_NOT_WHOLE;
    if (count.arrived < count.cards)
        return SL_WRAP_CARDS_MISSING;
    if (f->spare == 0 || (f->read_abroad & f->compared_disks) != 0)
        return SL_WRAP_ONE_COPY;
    if (f->lacks_key)
        return SL_WRAP_NO_KEY;
    if (f->message_age > MESSAGE_AGE_MAX || f->message_age < -SL_WRAP_CLOCK_ERROR_MAX)
        return SL_WRAP_STALE;
    if (!f->reads_journal)
        return SL_WRAP_OWN_CARDS_ONLY;
    if (f->compared_disks == 0 || count.cards == 0)
        return SL_WRAP_NO_DISK;
    return f->may_hide_roll ? SL_WRAP_JOURNAL_INCOMPLETE : SL_WRAP_ALL_ABROAD;
}
