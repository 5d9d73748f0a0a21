/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * May the key be destroyed? Each condition of docs/reference/entrust.md is taken away alone, and in
 * every mixture.
 */
#include "verdict/destroy_key.h"

#include "check.h"

static const enum sl_destroy_key_answer ANSWERS[] = {
    SL_KEEP_KEY_SPARE,   SL_KEEP_KEY_OTHER_FILMS, SL_KEEP_KEY_CALLS,     SL_KEEP_KEY_CALLS,
    SL_KEEP_KEY_CALLS,   SL_KEEP_KEY_CALLS,       SL_KEEP_KEY_CALLS,     SL_KEEP_KEY_NOT_DEPOSITED,
    SL_KEEP_KEY_RECEIPT, SL_KEEP_KEY_NOT_SAVED,   SL_KEEP_KEY_NO_KEEPER, SL_KEEP_KEY_BACKUP,
    SL_KEEP_KEY_DEPUTY,  SL_KEEP_KEY_DAILY,       SL_KEEP_KEY_SPOOL,     SL_KEEP_KEY_STICK
};

static struct sl_destroy_key_facts facts_without(unsigned lacking)
{
#define HAS(condition) ((lacking >> (condition)&1) == 0)
    return (struct sl_destroy_key_facts){ .is_original = HAS(0),
                                          .is_only_film = HAS(1),
                                          .codes_agreed = HAS(2),
                                          .trustees = 3,
                                          .threshold = HAS(3) ? 2 : 3,
                                          .called = HAS(4) ? 3 : 2,
                                          .accepted = HAS(5) ? 3 : 2,
                                          .deputy_was_called = HAS(6),
                                          .deposit_is_own_key = HAS(7),
                                          .receipt_matches = HAS(8),
                                          .trustees_saved_file = HAS(9),
                                          .film_was_read = HAS(10),
                                          .backup_has_every_locker = HAS(11),
                                          .deputy_is_member = HAS(12),
                                          .daily_key_works = HAS(13),
                                          .spool_is_empty = HAS(14),
                                          .is_alone_on_stick = HAS(15) };
}

static void destroy_key__needs_every_condition(void)
{
    for (unsigned lacking = 0; lacking < 1u << sizeof ANSWERS / sizeof *ANSWERS; lacking++) {
        const struct sl_destroy_key_facts facts = facts_without(lacking);
        CHECK(sl_verdict_decide_destroy_key(&facts) ==
              (lacking == 0 ? SL_DESTROY_KEY : ANSWERS[__builtin_ctz(lacking)]));
    }
}

static void destroy_key__never_rests_on_one_trustee(void)
{
    struct sl_destroy_key_facts facts = facts_without(0);

    facts.threshold = 1;
    CHECK(sl_verdict_decide_destroy_key(&facts) == SL_KEEP_KEY_CALLS);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(destroy_key__needs_every_condition),
        CASE(destroy_key__never_rests_on_one_trustee),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
