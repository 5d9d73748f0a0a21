/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Several cards in one guided offload: the disks are unplugged once, and what happens to one card
 * neither costs nor gives another its verdict.
 */
#include "api/evening_fixture.h"
#include "sample.h"

static bool restores(unsigned card)
{
    char what[32];

    evening_select(card);
    (void)snprintf(what, sizeof what, "camera/%s", ROLLS[card]);
    return desk_restores(what);
}

static void four_cards__need_each_disk_unplugged_once(void)
{
    evening_reset();
    CHECK_EQ(evening_offload(0xf), SL_OK);
    CHECK_EQ(evening.safe, 0xf);
    CHECK_EQ(desk.asked_for[SL_UNPLUG_PULL_DISK], KEEPERS);
    CHECK_EQ(desk.asked_for[SL_UNPLUG_EJECT], 1);
    CHECK_EQ(desk.asked_for[SL_UNPLUG_ONE_DRIVE], CARDS);
    CHECK_EQ(desk.asked_for[SL_UNPLUG_RETURN_CARD], CARDS);
    CHECK(!desk.was_busy);
    for (unsigned i = 0; i < CARDS; i++)
        CHECK(restores(i));
}

static void damage_first_roll(unsigned disk)
{
    if (disk == 1)
        desk_flip(evening_shard(disk, 0), SL_SHARD_BYTES / 3);
}

/* PAGE-6 */
static void a_damaged_roll__fails_only_its_card(void)
{
    evening_reset();
    desk.user.returning = damage_first_roll;
    CHECK_EQ(evening_offload(0x3), SL_E_UNSAFE);
    CHECK_EQ(evening.safe, 0x2);
    desk.v = evening.cards[0].verdict;
    CHECK(desk_has_reason("keeper-lies"));
}

static unsigned bring_only_second_card(const struct sl_unplug_request *, unsigned)
{
    return 1;
}

/* PAGE-7, PAGE-13 */
static void another_card__neither_proves_a_roll_nor_marks_it_as_misread(void)
{
    evening_reset();
    evening.takes = bring_only_second_card;
    CHECK_EQ(evening_offload(0x7), SL_E_UNSAFE);
    CHECK(evening.added == 0x3 && evening.safe == 0x2);
    CHECK(restores(0) && desk_has_reason("card-not-read"));
}

/* PAGE-14, PAGE-15 */
static void a_keeper_on_one_card__counts_for_no_card(void)
{
    for (unsigned i = 0; i < 4; i++) {
        evening_reset();
        desk.user.says_nothing = i >= 2;
        desk.user.device[3] = evening.cards[i % 2].device;
        CHECK_EQ(evening_offload(0x3), SL_OK);
        CHECK_EQ(evening.cards[0].verdict.may_be_lost, KEEPERS - 1 - NEED);
        CHECK_EQ(evening.cards[1].verdict.may_be_lost, KEEPERS - 1 - NEED);
    }
}

static unsigned fill_disk_for_second_card(const struct sl_unplug_request *r, unsigned right)
{
    desk.m.disks[0].full = r->step == SL_UNPLUG_NEXT_CARD && evening.names_asked == 1;
    return right;
}

static void a_card_that_does_not_fit__leaves_the_others_their_verdicts(void)
{
    evening_reset();
    evening.takes = fill_disk_for_second_card;
    const sl_rc rc = evening_offload(0x7);
    CHECK(rc != SL_OK && rc == evening.cards[1].rc);
    CHECK(evening.added == 0x7 && evening.safe == 0x5);
}

/* The second card fails. Its name is then given to the third card, and then to itself again. */
static unsigned retry_second_card(const struct sl_unplug_request *r, unsigned right)
{
    (void)fill_disk_for_second_card(r, right);
    if (r->step != SL_UNPLUG_NEXT_CARD)
        return right;
    CHECK_EQ(r->problem != NULL, evening.names_asked == 3);
    evening.to_copy = evening.names_asked < 3 ? 0x2 : 0;
    return evening.names_asked == 2 ? 2 : right;
}

/* PAGE-13 */
static void a_failed_card__keeps_its_name_for_another_attempt(void)
{
    evening_reset();
    evening.takes = retry_second_card;
    CHECK_EQ(evening_offload(0x3), SL_OK);
    CHECK(evening.names_asked == 3 && evening.safe == 0x3 && restores(1));
}

/* PAGE-11. With two cards, question 4 pulls the first, and question 18 asks for the last. */
static void an_interrupted_evening__is_proved_again_but_not_copied_again(void)
{
    for (unsigned question = 18; question >= sample_size(4, 18); question--)
        for (unsigned killed = 0; killed < 2; killed++) {
            evening_reset();
            *(killed ? &desk.user.dies_at : &desk.user.stops_at) = question;
            (void)evening_offload(0x3);
            const uint32_t unsafe = 0x3 & ~evening.safe;
            CHECK(unsafe != 0);
            desk.user.dies_at = desk.user.stops_at = 0;
            desk_plug_all();
            CHECK_EQ(evening_offload(unsafe), SL_OK);
            CHECK_EQ(desk.asked_for[SL_UNPLUG_PULL_DISK], KEEPERS);
            CHECK_EQ(desk_shards(0), 2);
        }
}

static bool is_unfinished(unsigned card)
{
    const struct sl_key_location at = world_on_set(&desk.w);
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    unsigned count = 0;
    const struct sl_offload_forget forget = { .at = at, .roll = ROLLS[card], .dry_run = true };

    (void)world_finish(&desk.w, sl, sl_offload_forget(sl, &forget, &count, &desk.w.err));
    return count > 0;
}

static void a_kill__leaves_only_the_waiting_card_unfinished(void)
{
    evening_reset();
    desk.user.dies_at = 18;
    (void)evening_offload(0x3);
    desk_plug_all();
    CHECK(evening.safe == 0x2 && is_unfinished(0) && !is_unfinished(1));
    desk.user.dies_at = 0;
    CHECK_EQ(evening_offload(0x3), SL_OK);
    CHECK_EQ(desk_shards(0), 2);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(four_cards__need_each_disk_unplugged_once),
        CASE(a_damaged_roll__fails_only_its_card),
        CASE(another_card__neither_proves_a_roll_nor_marks_it_as_misread),
        CASE(a_keeper_on_one_card__counts_for_no_card),
        CASE(a_card_that_does_not_fit__leaves_the_others_their_verdicts),
        CASE(a_failed_card__keeps_its_name_for_another_attempt),
        CASE(an_interrupted_evening__is_proved_again_but_not_copied_again),
        CASE(a_kill__leaves_only_the_waiting_card_unfinished),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    evening_end();
    return status;
}
