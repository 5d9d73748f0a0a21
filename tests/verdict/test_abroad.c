/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Is the whole film abroad? Each condition of docs/reference/parcels.md is taken away alone, and in
 * every mixture (WRAP-5).
 */
#include "verdict/abroad.h"

#include "check.h"

#define DAY (INT64_C(24) * 60 * 60)

static const enum sl_wrap_answer ANSWERS[] = {
    SL_WRAP_NOT_WHOLE,   SL_WRAP_CARDS_MISSING,  SL_WRAP_CARDS_MISSING, SL_WRAP_CARDS_MISSING,
    SL_WRAP_ONE_COPY,    SL_WRAP_ONE_COPY,       SL_WRAP_NO_KEY,        SL_WRAP_STALE,
    SL_WRAP_STALE,       SL_WRAP_OWN_CARDS_ONLY, SL_WRAP_NO_DISK,       SL_WRAP_JOURNAL_INCOMPLETE,
    SL_WRAP_ONE_COPY,    SL_WRAP_STALE,          SL_WRAP_KIT_SPOOL,     SL_WRAP_NO_RECOVERY_RECORD,
    SL_WRAP_PARCELS_ONLY
};

static enum sl_wrap_answer decide_without(unsigned lacking)
{
#define HAS(condition) ((lacking >> (condition)&1) == 0)
    const struct sl_wrap_report_facts good = { .has_code = true, .spare = 1 };
    const struct sl_wrap_report_facts other_set = { .has_code = HAS(12),
                                                    .spare = HAS(4) ? 1 : 0,
                                                    .lacks_key = !HAS(6),
                                                    .is_doubted = !HAS(13),
                                                    .age = !HAS(7)   ? 7 * DAY + 1
                                                           : !HAS(8) ? -DAY - 1
                                                                     : 7 * DAY };
    const struct sl_wrap_roll_facts rolls[] = {
        { .is_card = true,
          .is_finished = true,
          .is_trusted = true,
          .has_code = true,
          .report = good },
        { .is_card = false },
        { .is_card = true, .is_given_up = true },
        { .is_card = true,
          .has_code = HAS(1),
          .is_finished = HAS(2),
          .is_trusted = HAS(3),
          .report = other_set },
    };
    const struct sl_wrap_facts facts = { .is_message_whole = HAS(0),
                                         .rolls = rolls,
                                         .roll_count = sizeof rolls / sizeof *rolls,
                                         .read_abroad = HAS(5) ? 6 : 3,
                                         .reads_journal = HAS(9),
                                         .compared_disks = HAS(10) ? 1 : 0,
                                         .may_hide_roll = !HAS(11),
                                         .has_kit_spool = !HAS(14),
                                         .lacks_recovery_record = !HAS(15),
                                         .is_report = HAS(16) };
#undef HAS
    return sl_verdict_decide_abroad(&facts);
}

static void abroad__needs_every_condition(void)
{
    const unsigned count = sizeof ANSWERS / sizeof *ANSWERS;

    for (unsigned i = 0; i < count; i++)
        CHECK(decide_without(1u << i) == ANSWERS[i]);
    for (unsigned lacking = 0; lacking < 1u << count; lacking++)
        CHECK((decide_without(lacking) == SL_WRAP_ALL_ABROAD) == (lacking == 0));
}

static void abroad__is_not_said_of_disks_without_a_card(void)
{
    const struct sl_wrap_facts facts = {
        .is_message_whole = true, .is_report = true, .reads_journal = true, .compared_disks = 1
    };

    CHECK(sl_verdict_decide_abroad(&facts) == SL_WRAP_NO_DISK);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(abroad__needs_every_condition),
        CASE(abroad__is_not_said_of_disks_without_a_card),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
