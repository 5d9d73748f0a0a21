/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Guided offloads while a disk is elsewhere (SHOOT-1, SHOOT-2, SHOOT-4), on the simulated desk of
 * guided_offload_fixture.h: four disks, of which any two restore.
 */
#include <safelight.h>

#include "api/evening_fixture.h"
#include "sample.h"

#define TWO_PACKS 9000000u

static struct sl_rotation rotation;

static void connect_all_but(uint32_t away)
{
    desk_plug_all();
    desk.user.stays_out = away;
    for (unsigned i = 0; i < KEEPERS; i++)
        if ((away >> i & 1) != 0)
            desk_pull(i);
}

static sl_rc offload(const char *roll)
{
    struct sl_offload job = world_offload_job(&desk.w);

    job.unplug = desk_answer;
    job.rotation = &rotation;
    job.unplugged = &desk.unplugged;
    memset(desk.asked_for, 0, sizeof desk.asked_for);
    return world_offload_as(&desk.w, &desk.m.os, &job, roll, &desk.v);
}

static void update_with_all_but(uint32_t away)
{
    connect_all_but(away);
    CHECK_EQ(world_send(&desk.w, &desk.m.os, NULL), SL_OK);
}

/* Disk 0 has a slice of the payload, and disk 3 has parity. */
static void disk_that_is_elsewhere__is_not_asked_for_and_restores_after_its_update(void)
{
    for (unsigned disk = 0; disk < KEEPERS; disk += 3) {
        desk_reset();
        desk_card(1, TWO_PACKS);
        connect_all_but(1u << disk);
        CHECK(offload("A001") == SL_OK && desk.asked_for[SL_UNPLUG_CONNECT] == 0);
        CHECK(strstr(desk.w.heard, "keeper '") == NULL && desk_shards(HOME) == 0);
        CHECK(rotation.disks[disk].missing == 1 && rotation.disks[1].verified == 1);
        update_with_all_but(1u << 1);
        connect_all_but(~(1u << disk | 1u << 1));
        CHECK(desk_restores("camera/A001"));
    }
}

static void next_unplugging__verifies_an_update_and_keeps_its_own_verdict(void)
{
    for (unsigned damaged = 0; damaged < 2; damaged++) {
        desk_reset();
        connect_all_but(1u << 3);
        CHECK_EQ(offload("A001"), SL_OK);
        update_with_all_but(1u << 0);
        desk_pull(3);
        if (damaged != 0)
            desk_flip(desk_object(3, SL_SHARD_BYTES), 70000);
        desk_plug(3);
        desk_card(2, 70000);
        CHECK(offload("A002") == SL_OK && desk.v.verified == 3);
        CHECK_EQ(rotation.disks[3].verified, 2 - damaged);
        CHECK_EQ(rotation.disks[3].missing, damaged);
    }
}

static void complete_roll__is_finished_with_other_disks(void)
{
    desk_reset();
    connect_all_but(1u << 3);
    desk.user.refuses = 1u << SL_UNPLUG_PULL_CARD;
    CHECK_EQ(offload("A001"), SL_E_UNSAFE);
    CHECK(rotation.disks[0].copied == 1 && rotation.disks[0].verified == 0);
    desk.user.refuses = 0;
    connect_all_but(1u << 0);
    CHECK(offload("A001") == SL_OK && desk.v.verified == 3 && rotation.cards == 1);
    update_with_all_but(1u << 0); /* Nothing waits in the spool for that disk. */
    connect_all_but(1u << 1 | 1u << 2);
    CHECK(desk_restores("camera/A001") && !desk_restores("camera/A001~2"));
}

static ssize_t fail_disk_after_its_first_shard(struct machine *m, const struct machine_file *f,
                                               off_t at, size_t)
{
    if (f->disk == &m->disks[CARD] && at > (off_t)TWO_PACKS && desk_shards(3) > 0)
        m->disks[3].full = true;
    return -1;
}

static void disk_that_fails_midway__gets_the_rest_by_an_update(void)
{
    desk_reset();
    desk_card(1, (size_t)2 * TWO_PACKS);
    desk.m.jump_ns = WORLD_PART_NS; /* Each pack ends a part. */
    desk.m.reads = fail_disk_after_its_first_shard;
    CHECK_EQ(offload("A001"), SL_E_RETRY);
    desk.m.reads = desk_count_read;
    desk.m.disks[3].full = false;
    desk.m.jump_ns = 0;
    connect_all_but(1u << 3);
    CHECK(offload("A001") == SL_OK && desk.v.resumed_bytes > 0);
    CHECK_EQ(rotation.disks[3].missing, 1);
    update_with_all_but(1u << 0);
    connect_all_but(1u << 1 | 1u << 2);
    CHECK(desk_restores("camera/A001"));
}

static bool is_only_copied(void)
{
    return !desk.v.safe && desk.unplugged.copied && desk.asked_for[SL_UNPLUG_PULL_CARD] == 0 &&
           strcmp(desk.v.reason_kinds[0], "too-few") == 0 &&
           sl_meaning_has_kind(&desk.v.reason_meanings[0], "too-few-copies");
}

/* SHOOT-13. The first two disks need no parity. */
static void k_disks__get_a_copy_that_is_not_safe(void)
{
    for (uint32_t away = 3; away <= 12; away += 9) {
        desk_reset();
        desk_card(1, TWO_PACKS);
        connect_all_but(away);
        CHECK(offload("A001") == SL_E_UNSAFE && is_only_copied() && desk_shards(HOME) == 0);
        for (unsigned i = 0; i < KEEPERS; i++)
            CHECK_EQ((away >> i & 1) != 0 ? rotation.disks[i].missing : rotation.disks[i].copied,
                     1);
        CHECK(rotation.cards == 1 && rotation.cards_at_risk.count == 1);
        CHECK(desk_restores("camera/A001"));
        CHECK_EQ(desk_check("A001", false, false), SL_E_UNSAFE);
    }
}

static void mark_lost(const char *keeper)
{
    const struct sl_key_location at = world_offload_job(&desk.w).at;
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    const struct sl_keeper_loss loss = { .at = at, .name = keeper };

    CHECK_EQ(
        world_finish(&desk.w, sl,
                     sl_keeper_mark_lost(sl, &loss, &(struct sl_keeper_doubt){ 0 }, &desk.w.err)),
        SL_OK);
}

static void disks_that_are_lost__are_not_asked_for(void)
{
    desk_reset();
    connect_all_but(12);
    mark_lost("k3");
    CHECK(offload("A001") == SL_E_UNSAFE && is_only_copied());
    CHECK_EQ(desk.asked_for[SL_UNPLUG_CONNECT], 1);
    mark_lost("k4");
    CHECK(offload("A001") == SL_E_UNSAFE && is_only_copied());
    CHECK_EQ(desk.asked_for[SL_UNPLUG_CONNECT], 0);
}

/* SHOOT-6: one of the two absent disks would have to come. */
static void connect_step__says_when_no_copy_would_stay_away(void)
{
    desk_reset();
    connect_all_but(12);
    CHECK(offload("A001") == SL_E_UNSAFE && world_said(&desk.w, "no copy of the film"));
}

static void copy_to_first_two_disks(void)
{
    desk_reset();
    connect_all_but(12);
    CHECK(offload("A001") == SL_E_UNSAFE && is_only_copied());
}

/* SHOOT-14. Disk 2 has the spare seat, and disk 3 has none. */
static void further_disk__finishes_the_same_roll(void)
{
    for (unsigned i = 0; i < 4; i++) {
        const unsigned disk = 2 + i % 2, other = 5 - disk;
        copy_to_first_two_disks();
        if (i >= 2)
            update_with_all_but(1u << other);
        connect_all_but(1u << other);
        CHECK(offload("A001") == SL_OK && desk.v.verified == 3 && desk.v.resumed_bytes > 0);
        CHECK(desk_shards(0) == 1 && desk_shards(disk) == 1 && desk_shards(HOME) == 0);
        CHECK(desk.read_back[disk] >= SL_SHARD_BYTES &&
              desk.read_back[disk] < 2ull * SL_SHARD_BYTES);
        CHECK(rotation.cards == 1 && rotation.disks[disk].verified == 1);
        CHECK_EQ(rotation.disks[other].missing, 1);
        CHECK(desk_check("A001", false, false) == SL_OK && desk.unplugged.disks == 3);
        update_with_all_but(1u << 0);
        connect_all_but(3);
        CHECK(desk_restores("camera/A001"));
    }
}

static void last_shard_returns_changed(unsigned disk)
{
    if (disk == 3 && desk.asked_for[SL_UNPLUG_RETURN_DISK] > 0)
        desk_flip(desk_object(3, SL_SHARD_BYTES), 70000);
}

static void damaged_update__is_not_safe_and_the_card_is_copied_again(void)
{
    copy_to_first_two_disks();
    connect_all_but(1u << 2);
    desk.user.returning = last_shard_returns_changed;
    CHECK(offload("A001") == SL_E_UNSAFE && desk_has_reason("keeper-lies"));
    desk.user.returning = NULL;
    connect_all_but(1u << 2);
    CHECK(offload("A001") == SL_OK && desk.v.resumed_bytes == 0);
}

static void too_few_sources__make_the_offload_start_again(void)
{
    copy_to_first_two_disks();
    connect_all_but(1u << 0);
    CHECK(offload("A001") == SL_OK && desk.v.resumed_bytes == 0);
}

/* PAGE-12: the steps were skipped, so nothing has read the updated disk. */
static void ordinary_offload__reads_an_updated_disk_before_it_counts(void)
{
    copy_to_first_two_disks();
    connect_all_but(0);
    desk.user.refuses = 1u << SL_UNPLUG_PULL_CARD;
    CHECK(offload("A001") == SL_E_UNSAFE && desk.v.resumed_bytes > 0);
    desk_pull(3);
    desk_flip(desk_object(3, SL_SHARD_BYTES), 70000);
    desk_plug_all();
    desk_system(false);
    CHECK(world_offload(&desk.w, &desk.m.os, "A001", &desk.v) == SL_OK &&
          desk.v.resumed_bytes == 0);
}

static unsigned first_new_node; /* of disk 3; 0: nothing is damaged */

static void entry_of_first_part_returns_changed(unsigned disk)
{
    struct disk *d = &desk.m.disks[3];

    for (unsigned i = first_new_node; disk == 3 && first_new_node > 0 && i < d->count; i++)
        if (d->nodes[i].kept != NULL && d->nodes[i].kept->len == SL_SHARD_BYTES) {
            while (d->nodes[i].kept == NULL || d->nodes[i].kept->len != SL_STORED_ENTRY_BYTES)
                i++;
            desk_flip(&d->nodes[i], 7000);
            first_new_node = 0;
        }
}

/* The first card returns last. The other card's verdict is followed by a read-back of all updates,
 * which must not hide the damage. */
static void two_cards__are_finished_in_one_evening(void)
{
    for (unsigned damaged = 0; damaged < 2; damaged++) {
        evening_reset();
        connect_all_but(12);
        CHECK(evening_offload(1) == SL_E_UNSAFE && evening_offload(2) == SL_E_UNSAFE);
        connect_all_but(1u << 2);
        first_new_node = damaged * desk.m.disks[3].count;
        desk.user.returning = entry_of_first_part_returns_changed;
        (void)evening_offload(3);
        CHECK(evening.safe == 3 - damaged && desk_shards(0) == 2 && desk_shards(3) == 2);
    }
}

static uint64_t dies_at;

static int kill_at_call(struct machine *m, struct disk *, enum fault_call)
{
    m->dead |= m->calls == dies_at;
    return 0;
}

static void killed_run__is_finished_without_a_second_roll(void)
{
    for (dies_at = sample_first(1, 300);; dies_at += sample_step(7, 300)) {
        copy_to_first_two_disks();
        connect_all_but(1u << 2);
        desk.m.trouble = kill_at_call;
        if (offload("A001") == SL_OK || !desk.m.dead)
            break;
        desk.m.trouble = NULL;
        const bool had_verdict = desk.v.safe;
        connect_all_but(1u << 2);
        CHECK(offload("A001") == SL_OK && (had_verdict || rotation.cards == 1));
    }
    CHECK(sample_injected(dies_at, 1, 300));
}

static void kit_that_finds_no_disk__says_that_it_may_be_old(void)
{
    desk_reset();
    connect_all_but(UINT32_MAX);
    desk.user.pretends = 1u << SL_UNPLUG_CONNECT;
    CHECK(offload("A001") == SL_E_RETRY && world_said(&desk.w, "use the new kit"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(disk_that_is_elsewhere__is_not_asked_for_and_restores_after_its_update),
        CASE(next_unplugging__verifies_an_update_and_keeps_its_own_verdict),
        CASE(complete_roll__is_finished_with_other_disks),
        CASE(disk_that_fails_midway__gets_the_rest_by_an_update),
        CASE(k_disks__get_a_copy_that_is_not_safe),
        CASE(disks_that_are_lost__are_not_asked_for),
        CASE(connect_step__says_when_no_copy_would_stay_away),
        CASE(further_disk__finishes_the_same_roll),
        CASE(damaged_update__is_not_safe_and_the_card_is_copied_again),
        CASE(too_few_sources__make_the_offload_start_again),
        CASE(ordinary_offload__reads_an_updated_disk_before_it_counts),
        CASE(two_cards__are_finished_in_one_evening),
        CASE(killed_run__is_finished_without_a_second_roll),
        CASE(kit_that_finds_no_disk__says_that_it_may_be_old),
        CASE(evening_end),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
