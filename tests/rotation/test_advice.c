/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Follows the advice about disks for many days, with every plan of up to nine disks (SHOOT-5,
 * SHOOT-6), and checks the statements about room and full sets (SHOOT-9, SHOOT-10).
 */
#include "rotation/rotation.h"

#include <stdio.h>

#include "check.h"

#define DAYS 30u

static struct sl_keeper_info keepers[SL_KEEPERS_MAX];
static struct sl_copies_row rolls[DAYS];
static struct sl_copy_table table;

static unsigned count(uint32_t disks)
{
    return (unsigned)__builtin_popcount(disks);
}

static void set_up(unsigned need, unsigned disks_in_set, unsigned sets)
{
    table = (struct sl_copy_table){ .keepers = keepers, .need = need, .copies.rows = rolls };
    for (unsigned i = 0; i < disks_in_set * sets; i++) {
        keepers[table.keeper_count++] = (struct sl_keeper_info){ .url = "/disk" };
        (void)snprintf(keepers[i].labels, sizeof keepers[i].labels, "set=%u", i / disks_in_set + 1);
        table.free_bytes[i] = UINT64_MAX;
    }
}

static struct sl_rotation look(uint32_t connected)
{
    struct sl_rotation r;

    struct sl_whereabouts *at = &table.copies.keepers;
    at->here = at->answering = connected & ~at->gone;
    at->away = ((1u << table.keeper_count) - 1) & ~(connected | at->gone);
    CHECK_EQ(sl_copy_table_evaluate(&table, NULL), SL_OK);
    sl_rotation_evaluate(&table, &r);
    return r;
}

static void back_up(uint32_t disks)
{
    const uint32_t absent = sl_sets_members(keepers, table.keeper_count, 1) & ~disks;

    rolls[table.copies.row_count++] = (struct sl_copies_row){
        .verified = disks, .lacking = absent, .updatable = absent, .set = 1, .bytes_each = 100
    };
}

static void update(uint32_t targets, uint32_t present)
{
    for (size_t i = 0; i < table.copies.row_count; i++)
        if (count(rolls[i].verified & present) >= table.need) {
            rolls[i].verified |= targets & present;
            rolls[i].lacking &= ~rolls[i].verified;
        }
}

static unsigned count_lost_in_raid(uint32_t on_set)
{
    unsigned lost = 0;

    for (size_t i = 0; i < table.copies.row_count; i++)
        lost += count(rolls[i].verified & ~on_set) < table.need ? 1 : 0;
    return lost;
}

/* Each bit of `forgetful` is a day on which the disks are swapped, but none is updated. */
static void shoot(unsigned need, unsigned disks, uint32_t forgetful)
{
    const uint32_t all = (1u << disks) - 1;
    uint32_t on_set = all;

    set_up(need, disks, 1);
    for (unsigned day = 0; day < DAYS; day++) {
        const uint32_t obeys = (forgetful >> day & 1) != 0 ? 0 : all;
        CHECK(count(on_set) > need);
        back_up(on_set);
        update(look(on_set).update & obeys, on_set);
        const struct sl_rotation r = look(on_set);
        CHECK_EQ(r.at_risk.count, count_lost_in_raid(on_set));
        CHECK(!r.brings_all);
        CHECK_EQ((r.take & ~on_set) | (r.bring & on_set) | (r.take & r.update), 0);
        on_set &= ~r.take;
        CHECK(on_set != 0);
        update(r.update_there & obeys, all & ~on_set);
        on_set |= r.bring;
        if (obeys != 0)
            CHECK_EQ(count_lost_in_raid(on_set), 0);
    }
}

static void advice__keeps_every_earlier_day_out_of_a_raid(void)
{
    for (unsigned need = 1; need <= 4; need++)
        for (unsigned disks = 2 * need + 1; disks <= 9; disks++)
            shoot(need, disks, 0);
}

static void advice__recovers_from_forgotten_updates(void)
{
    for (uint32_t days = 1; days < 256; days++) {
        shoot(1, 3, days);
        shoot(1, 4, days);
        shoot(2, 5, days);
    }
}

/* Returns whether these disks alone can give a roll to one of `targets`. */
static bool can_update(uint32_t targets, uint32_t present)
{
    for (size_t i = 0; i < table.copies.row_count; i++)
        if (count(rolls[i].verified & present) >= table.need &&
            (rolls[i].lacking & targets & present) != 0)
            return true;
    return false;
}

/* At worst, every disk that is away is at the safe place. Returns the disks that meet there. */
static uint32_t check_meeting(const struct sl_rotation_trip *trip, uint32_t set, uint32_t on_set)
{
    const uint32_t met = set & (trip->take | ~on_set) & ~trip->keep_apart;

    CHECK_EQ(trip->needs_all, (trip->take | trip->update_there) != 0 && met == set);
    CHECK_EQ((trip->update_there & ~met) | (trip->take & trip->store), 0);
    for (uint32_t disk = 1; disk <= set && trip->needs_all; disk <<= 1)
        CHECK(can_update(trip->update_there, set) && !can_update(trip->update_there, set & ~disk));
    return met;
}

/* Follows the advice for the first set until there is none. Returns the disks that stay on set. */
static uint32_t follow_advice(uint32_t set, uint32_t on_set, uint32_t next_set_on_set)
{
    unsigned trips = 0;

    for (; trips < 6; trips++) {
        update(look(on_set | next_set_on_set).update, on_set);
        const struct sl_rotation r = look(on_set | next_set_on_set);
        const struct sl_rotation_trip trip = { r.take, r.store, r.update_there, r.keep_apart,
                                               r.needs_all };
        if (next_set_on_set == 0)
            (void)check_meeting(&r.if_full, set, on_set);
        if ((r.take | r.store | r.update_there | r.bring) == 0)
            break;
        CHECK_EQ(((r.take | r.store) & ~on_set) | (r.bring & (on_set | r.keep_apart)), 0);
        const uint32_t met = check_meeting(&trip, set, on_set);
        CHECK(r.update_there == 0 || can_update(r.update_there, met));
        update(r.update_there, met);
        on_set = (on_set & ~(r.take | r.store)) | r.bring;
        CHECK(on_set != set);
    }
    CHECK(trips < 6);
    return on_set;
}

static void play_world(unsigned need, unsigned disks, const uint32_t holders[3], uint32_t on_set)
{
    const uint32_t set = (1u << disks) - 1;

    for (unsigned sets = 1; sets <= 2; sets++) {
        set_up(need, disks, sets);
        table.closed_sets = sets == 2 ? 1u << 1 : 0;
        for (unsigned i = 0; i < 3; i++)
            back_up(holders[i]);
        const uint32_t left = follow_advice(set, on_set, sets == 2 ? set << disks : 0);
        CHECK_EQ(count_lost_in_raid(left), 0);
        CHECK(sets == 1 || (left == 0 && !can_update(set, set)));
    }
}

/* Plays every way in which the disks can hold three rolls (five disks: two), and can be on set or
 * away. */
static void advice__gathers_every_disk_only_if_it_must_and_says_so(void)
{
    for (unsigned need = 1; need <= 2; need++)
        for (unsigned disks = need + 1; disks <= 5; disks++)
            for (uint32_t world = 0; world < 1u << 4 * disks; world++) {
                const uint32_t set = (1u << disks) - 1;
                const uint32_t h[] = { world & set, world >> disks & set,
                                       world >> 2 * disks & set };
                if (h[0] <= h[1] && h[1] <= h[2] && count(h[0]) >= need && count(h[1]) >= need &&
                    count(h[2]) >= need && (disks < 5 || h[1] == h[2]))
                    play_world(need, disks, h, world >> 3 * disks);
            }
}

static void advice__fetches_one_disk_to_a_disk_that_is_alone(void)
{
    set_up(1, 3, 1);
    back_up(3);
    back_up(2);
    const struct sl_rotation r = look(2);
    CHECK(r.bring == 4 && (r.take | r.update_there | r.keep_apart) == 0 && !r.brings_all);
}

static void advice__says_when_too_few_disks_remain(void)
{
    set_up(2, 3, 1);
    back_up(7);
    CHECK_EQ(count(look(7).take), 2);
    CHECK_EQ(look(7).disks_short, 2);
    CHECK_EQ(count(look(3).take), 1);
    CHECK_EQ(look(3).bring, 0);
}

static void advice__says_when_the_next_backup_brings_every_copy(void)
{
    set_up(1, 3, 1);
    back_up(7);
    CHECK(!look(1).brings_all && !look(0).brings_all);
    table.copies.keepers.gone = 2;
    CHECK(look(1).brings_all && look(5).brings_all);
    rolls[0].abroad = SL_ABROAD_VERIFIED;
    CHECK(!look(1).brings_all);
    set_up(1, 4, 1);
    back_up(15);
    table.copies.keepers.gone = 2;
    CHECK(!look(1).brings_all);
}

static void advice__keeps_a_doubtful_disk_on_set(void)
{
    set_up(1, 3, 1);
    back_up(3);
    for (rolls[0].verified = 1; rolls[0].verified <= 2; rolls[0].verified++)
        CHECK_EQ(look(3).take, rolls[0].verified);
}

static void advice__does_not_wait_for_an_update_that_cannot_fit(void)
{
    set_up(1, 3, 1);
    back_up(5);
    back_up(6);
    back_up(3);
    CHECK_EQ(look(3).take, 0);
    table.free_bytes[0] = table.free_bytes[1] = 50;
    const struct sl_rotation r = look(3);
    CHECK_EQ(count_lost_in_raid((3 & ~r.take) | r.bring), 0);
}

static void survival__needs_a_verified_copy_on_a_disk_that_is_not_lost(void)
{
    set_up(1, 3, 1);
    back_up(7);
    CHECK_EQ(look(3).at_risk.count + look(3).uncertain.count + look(3).take, 0);
    rolls[0].verified = 3;
    CHECK_EQ(look(3).uncertain.count, 1);
    CHECK_EQ(look(3).disks[2].unknown, 1);
    rolls[0].copied = 4;
    CHECK_EQ(look(3).uncertain.count, 1);
    table.copies.keepers.gone = 4;
    CHECK_EQ(look(3).at_risk.count, 1);
    CHECK_EQ(look(3).bring, 0);
}

static void add_row(const char *number, const char *card, uint32_t verified, uint32_t copied)
{
    struct sl_copies_row *row = &rolls[table.copies.row_count++];

    *row = (struct sl_copies_row){ .set = 1,
                                   .is_proxy = card != NULL,
                                   .verified = verified,
                                   .copied = copied,
                                   .lacking = 7 & ~(verified | copied) };
    (void)snprintf(row->number, sizeof row->number, "%s", number);
    (void)snprintf(row->card, sizeof row->card, "%s", card != NULL ? card : "");
}

/* AWAY-8 */
static void proxy_clips__are_no_card_but_keep_a_disk_behind(void)
{
    set_up(1, 3, 1);
    add_row("p1", "a", 0, 3);
    add_row("a", NULL, 7, 0);
    add_row("p2", "a", 0, 3);
    add_row("p3", "nobody", 0, 7);
    const struct sl_rotation r = look(3);
    CHECK(r.rolls == 4 && r.at_risk.count == 2 && r.uncertain.count == 1);
    CHECK(r.cards == 1 && r.cards_at_risk.count + r.cards_uncertain.count == 0);
    CHECK(r.disks[2].cards.verified == 1 && r.disks[2].cards.behind == 1);
    CHECK(r.disks[0].cards.copied == 0 && r.disks[0].cards.behind == 0);
    CHECK(rolls[1].next_proxy == 0 && rolls[0].next_proxy == 2);
    CHECK(rolls[2].next_proxy == SL_COPIES_NO_ROW && rolls[3].card[0] == '\0');
    CHECK_EQ(table.copies.after_raid, SL_REMAINS_AWAY);
}

/* Disks 1 and 2 are here, and disk 4 is away. */
static void losses__follow_from_the_cells(void)
{
    enum { NO = SL_REMAINS_NOWHERE, MAYBE, ABROAD, AWAY, HERE };
    static const struct {
        uint32_t verified, copied, gone, one_disk;
        enum sl_abroad abroad;
        int now, after_raid, after_dead_disk;
    } rows[] = {
        { 7, 0, 0, 0, SL_ABROAD_MISSING, HERE, AWAY, HERE },
        { 3, 0, 0, 0, SL_ABROAD_MISSING, HERE, NO, HERE },
        { 3, 0, 0, 3, SL_ABROAD_MISSING, HERE, NO, NO },
        { 5, 0, 0, 0, SL_ABROAD_MISSING, HERE, AWAY, AWAY },
        { 1, 4, 0, 0, SL_ABROAD_MISSING, HERE, MAYBE, MAYBE },
        { 5, 0, 4, 0, SL_ABROAD_UNKNOWN, HERE, NO, NO },
        { 4, 0, 0, 0, SL_ABROAD_MISSING, AWAY, AWAY, NO },
        { 3, 0, 0, 0, SL_ABROAD_COPIED, HERE, MAYBE, HERE },
        { 4, 0, 4, 0, SL_ABROAD_VERIFIED, ABROAD, ABROAD, ABROAD },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        set_up(1, 3, 1);
        add_row("a", NULL, rows[i].verified, rows[i].copied);
        rolls[0].abroad = rows[i].abroad;
        table.copies.keepers.gone = rows[i].gone;
        table.same_disk[0] = table.same_disk[1] = rows[i].one_disk;
        CHECK_EQ(look(3).cards_at_risk.count, rows[i].after_raid == NO);
        CHECK_EQ(rolls[0].now, rows[i].now);
        CHECK_EQ(table.copies.after_raid, rows[i].after_raid);
        CHECK_EQ(table.copies.after_dead_disk, rows[i].after_dead_disk);
        CHECK_EQ(rolls[0].lacking & rows[i].gone, rows[i].gone);
    }
}

static void older_kit__takes_a_complete_disk_to_the_one_that_is_behind(void)
{
    set_up(1, 3, 1);
    back_up(3);
    CHECK(look(3).if_full.take == 1 && look(3).if_full.store == 2);
    CHECK(look(0).if_full.take == 1 && look(0).if_full.update_there == 4);
    update(4, 7);
    CHECK(look(3).if_full.take == 0 && look(3).if_full.store == 3);
}

static void room__counts_the_fullest_disk_after_its_update(void)
{
    set_up(1, 3, 1);
    back_up(3);
    CHECK_EQ(look(5).cards_left, -1);
    table.free_bytes[0] = 520;
    table.free_bytes[2] = 550;
    CHECK_EQ(look(5).cards_left, 4);
}

/* SHOOT-10 */
static void room__allows_for_one_kill_but_counts_a_last_card_that_fits(void)
{
    static const struct {
        uint64_t card_gb, free_gb;
        int64_t cards;
    } rows[] = { { 64, 274, 4 }, { 64, 272, 3 }, { 64, 64, 1 }, { 64, 63, 0 }, { 2, 9, 3 } };

    set_up(1, 3, 1);
    back_up(7);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        rolls[0].bytes_each = rows[i].card_gb * 1000000000;
        table.free_bytes[0] = rows[i].free_gb * 1000000000;
        CHECK_EQ(look(7).cards_left, rows[i].cards);
    }
}

static void full_set__is_updated_and_stored_before_the_next_begins(void)
{
    set_up(1, 3, 2);
    back_up(3);
    table.free_bytes[0] = table.free_bytes[1] = 50;
    const struct sl_rotation r = look(3);
    CHECK_EQ(r.take | r.store, 3);
    CHECK_EQ(r.update_there, 4);
    CHECK_EQ(count(r.bring & 070), 2);
    CHECK_EQ(r.disks[3].location, SL_DISK_SPARE);
    CHECK_EQ(look(r.bring).set, 2);
    CHECK_EQ(look(r.bring).disks[0].location, SL_DISK_STORED);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(advice__keeps_every_earlier_day_out_of_a_raid),
        CASE(advice__recovers_from_forgotten_updates),
        CASE(advice__gathers_every_disk_only_if_it_must_and_says_so),
        CASE(advice__fetches_one_disk_to_a_disk_that_is_alone),
        CASE(advice__says_when_too_few_disks_remain),
        CASE(advice__says_when_the_next_backup_brings_every_copy),
        CASE(advice__keeps_a_doubtful_disk_on_set),
        CASE(advice__does_not_wait_for_an_update_that_cannot_fit),
        CASE(survival__needs_a_verified_copy_on_a_disk_that_is_not_lost),
        CASE(proxy_clips__are_no_card_but_keep_a_disk_behind),
        CASE(losses__follow_from_the_cells),
        CASE(older_kit__takes_a_complete_disk_to_the_one_that_is_behind),
        CASE(room__counts_the_fullest_disk_after_its_update),
        CASE(room__allows_for_one_kill_but_counts_a_last_card_that_fits),
        CASE(full_set__is_updated_and_stored_before_the_next_begins),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
