/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counterfeit disks (SAFE-34), on the simulated desk. One keeper restores, so two must count.
 */
#define NEED 1u

#include "api/guided_offload_fixture.h"
#include "api/simulator_events.h"
#include "fake/counterfeit.h"

#define PACK_BYTES 4000000u
#define REASON     "counterfeit"

enum system { PLAIN, GUIDED_ON_LINUX, BROWSER, WINDOWS, SYSTEMS };

static enum system current;

/* Only the first two disks are connected. */
static void begin(enum system system)
{
    windows_boot(&desk.m, false);
    browser_boot(&desk.m, false);
    current = system;
    desk.windows = system == WINDOWS;
    desk_reset();
    desk_system(system >= BROWSER);
    desk.user.stays_out = 0xc;
}

static void use_administrators_key(void)
{
    desk.w.home = "abroad";
    desk.w.kit = NULL;
}

static sl_rc offload(const char *roll, unsigned packs)
{
    struct sl_offload job = world_offload_job(&desk.w);

    desk_plug_all();
    for (unsigned i = 0; i < KEEPERS; i++)
        desk.m.disks[i].away = (desk.user.stays_out >> i & 1) != 0;
    desk_card((uint64_t)roll[0], (size_t)packs * PACK_BYTES);
    return current == PLAIN ? world_offload_as(&desk.w, &desk.m.os, &job, roll, &desk.v)
                            : desk_offload(roll);
}

static bool is_refusal(sl_rc rc)
{
    return rc == SL_E_UNSAFE && strcmp(desk.w.err.kind, REASON) == 0;
}

static sl_rc repair(void)
{
    static struct sl_repaired result;
    const struct sl_repair job = { .at = world_at(&desk.w, "abroad"), .one_thread = true };
    struct sl *sl = world_start(&desk.w, &desk.m.os);

    return world_finish(&desk.w, sl, sl_repair_run(sl, &job, &result, &desk.w.err));
}

static sl_rc fill(void)
{
    const struct sl_key_location at = world_at(&desk.w, "abroad");
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    struct sl_filled filled;
    const struct sl_keeper_fill fill_job = { .at = at, .alias = "k3" };

    return world_finish(&desk.w, sl, sl_keeper_fill(sl, &fill_job, &filled, &desk.w.err));
}

static sl_rc update(void)
{
    return world_send(&desk.w, &desk.m.os, NULL);
}

static void disk_that_overwrites_this_roll__never_counts_and_gets_no_more_footage(void)
{
    begin(PLAIN);
    counterfeit_make(&desk.m, 0, 4, 6);
    CHECK(offload("A001", 3) == SL_E_UNSAFE && desk_has_reason(REASON));
    CHECK(offload("A001", 3) == SL_E_UNSAFE && desk_has_reason(REASON));
    CHECK(offload("B001", 1) == SL_E_UNSAFE && desk_has_reason(REASON));
    CHECK_EQ(desk_check("A001", false, true), SL_E_UNSAFE);
    desk_system(false);
    desk.user.stays_out = 0;
    CHECK(offload("A001", 3) == SL_OK && desk.v.verified == 3);
    CHECK_EQ(desk_shards(0), 3);
}

static void disk_that_overwrites_an_earlier_roll__withholds_the_verdict_on_every_system(void)
{
    for (enum system system = PLAIN; system < SYSTEMS; system++) {
        begin(system);
        counterfeit_make(&desk.m, 1, 0, 5);
        CHECK_EQ(offload("A001", 1), SL_OK);
        CHECK(offload("B001", 1) == SL_E_UNSAFE && desk_has_reason(REASON));
        CHECK(offload("B001", 1) != SL_OK);
    }
}

static void roll_of_another_key__is_sampled_too_and_no_check_counts_the_disk(void)
{
    begin(PLAIN);
    counterfeit_make(&desk.m, 1, 0, 5);
    CHECK_EQ(offload("A001", 1), SL_OK);
    use_administrators_key();
    CHECK(offload("B001", 1) == SL_E_UNSAFE && desk_has_reason(REASON));
    CHECK(desk_check("B001", false, false) == SL_E_UNSAFE && desk_has_reason(REASON));
    CHECK(desk_check("A001", false, true) == SL_E_UNSAFE && desk_has_reason(REASON));
}

static void update_fill_and_repair__fail_at_a_counterfeit_disk(void)
{
    sl_rc (*const commands[])(void) = { update, fill, repair };

    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        begin(PLAIN);
        CHECK_EQ(offload("A001", 2), SL_OK);
        desk_plug_all();
        counterfeit_make(&desk.m, 2, 0, 6);
        CHECK(is_refusal(commands[i]()));
        CHECK(is_refusal(commands[i]()));
        CHECK_EQ(desk_shards(2), 2);
    }
}

static void old_damage_and_rolls_that_a_disk_never_had__bar_no_honest_disk(void)
{
    begin(PLAIN);
    CHECK_EQ(offload("A001", 1), SL_OK);
    struct disk_node *shard = desk_object(0, SL_SHARD_BYTES);
    disk_bytes_own(&shard->medium, SL_SHARD_BYTES);
    memset(shard->medium->at, 0, SL_SHARD_BYTES);
    desk.user.stays_out = 0;
    CHECK(offload("B001", 1) == SL_OK && desk.v.verified == KEEPERS);
    CHECK_EQ(repair(), SL_OK);
}

static ssize_t die_at_first_sample(struct machine *m, const struct machine_file *f, off_t at,
                                   size_t got)
{
    m->dead |= f->disk == &m->disks[0] && at == COUNTERFEIT_PAGE && got == COUNTERFEIT_PAGE;
    return -1;
}

static void offload_killed_before_its_samples__is_not_safe_when_it_resumes(void)
{
    begin(PLAIN);
    counterfeit_make(&desk.m, 0, 4, 6);
    desk.m.reads = die_at_first_sample;
    CHECK(offload("A001", 3) != SL_OK && desk.m.dead);
    desk.m.reads = NULL;
    CHECK(offload("A001", 3) == SL_E_UNSAFE && desk_has_reason(REASON));
}

/* A loss of less than one shard can be between two samples of an earlier roll. */
static void random_disks__count_until_they_lose_data(void)
{
    const uint64_t first = hunt_first_seed(), runs = hunt_runs("RUNS", 60, 4);

    for (uint64_t seed = first; seed < first + runs && check_failures == 0; seed++) {
        const uint64_t random = fault_mix(seed);
        sl_rc rc = SL_OK;
        printf("# seed %ju\n", (uintmax_t)seed);
        begin((enum system)(seed % SYSTEMS));
        counterfeit_make(&desk.m, 0, random % 3 * 5, (random >> 8) % 5 * 5);
        for (char roll[] = "A001"; rc == SL_OK && check_failures == 0; roll[0]++) {
            const size_t before = counterfeits[0].lost;
            rc = offload(roll, 1 + (unsigned)(fault_mix(random + (uint64_t)roll[0]) % 3));
            const size_t lost = (counterfeits[0].lost - before) * COUNTERFEIT_PAGE;
            CHECK(rc == SL_OK ? lost < SL_SHARD_BYTES + (1u << 20) : lost > 0);
        }
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(disk_that_overwrites_this_roll__never_counts_and_gets_no_more_footage),
        CASE(disk_that_overwrites_an_earlier_roll__withholds_the_verdict_on_every_system),
        CASE(roll_of_another_key__is_sampled_too_and_no_check_counts_the_disk),
        CASE(update_fill_and_repair__fail_at_a_counterfeit_disk),
        CASE(old_damage_and_rolls_that_a_disk_never_had__bar_no_honest_disk),
        CASE(offload_killed_before_its_samples__is_not_safe_when_it_resumes),
        CASE(random_disks__count_until_they_lose_data),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    desk_end();
    return status;
}
