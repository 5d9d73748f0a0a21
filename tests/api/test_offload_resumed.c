/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A resumed offload without unplugging counts no disk that has damaged what earlier runs stored
 * (SAFE-35). The production is any 1 of 4 disks, on the simulated desk.
 */
#define NEED 1u

#include "api/guided_offload_fixture.h"
#include "format/pack_header.h"

#define PACKS       9u
#define FIRST_ONE   0x1u
#define FIRST_TWO   0x3u
#define FIRST_THREE 0x7u

static unsigned stop_at; /* the number of shards on the first disk; 0: never */
static bool is_earlier_release;

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker chooses these names */
struct offload;
sl_rc __real_sl_unplug_mark_session_checksummed(struct offload *o, struct sl_err *err);
sl_rc __wrap_sl_unplug_mark_session_checksummed(struct offload *o, struct sl_err *err);

sl_rc __wrap_sl_unplug_mark_session_checksummed(struct offload *o, struct sl_err *err)
{
    return is_earlier_release ? SL_OK : __real_sl_unplug_mark_session_checksummed(o, err);
}
/* NOLINTEND(bugprone-reserved-identifier) */

static int stop_when_due(struct machine *, struct disk *, enum fault_call)
{
    if (stop_at != 0 && desk_shards(0) >= stop_at)
        sl_stop(desk.w.running);
    return 0;
}

static void begin(void)
{
    desk_reset();
    desk_system(false);
    desk_card(1, (size_t)(PACKS * sl_pack_content_bytes(NEED) - 1000000) / 8 * 8);
    desk.m.trouble = stop_when_due;
}

static void connect_only(uint32_t disks)
{
    desk_plug_all();
    for (unsigned i = 0; i < KEEPERS; i++)
        desk.m.disks[i].away = (disks >> i & 1) == 0;
}

static sl_rc offload(uint32_t disks, unsigned shards)
{
    static const char *const fourth[] = { "k4" };
    struct sl_offload job = world_offload_job(&desk.w);

    connect_only(disks);
    job.without = fourth;
    job.without_count = 1;
    stop_at = shards;
    const sl_rc rc = world_offload_as(&desk.w, &desk.m.os, &job, "A001", &desk.v);
    stop_at = 0;
    return rc;
}

/* `number` counts the disk's files of this size since the setup, from 0. */
static struct disk_node *find_file(unsigned keeper, size_t bytes, unsigned number)
{
    struct disk *d = &desk.m.disks[keeper];

    for (unsigned i = desk.founded[keeper].count; i < d->count; i++)
        if (d->nodes[i].kept != NULL && d->nodes[i].kept->len == bytes && number-- == 0)
            return &d->nodes[i];
    abort();
}

static void damage(unsigned keeper, size_t bytes, unsigned number)
{
    desk_flip(find_file(keeper, bytes, number), bytes / 2);
}

static void check_copied_again(uint32_t disks, unsigned damaged_disk)
{
    CHECK_EQ(offload(disks, 0), SL_OK);
    CHECK_EQ(desk.v.resumed_bytes, 0);
    connect_only(1u << damaged_disk);
    CHECK(desk_restores("camera/A001~2") || desk_restores("camera/A001"));
}

static void damaged_shard__of_the_first_of_two_runs_has_the_card_copied_again(void)
{
    begin();
    CHECK_EQ(offload(FIRST_TWO, 4), SL_E_CANCELLED);
    CHECK_EQ(offload(FIRST_TWO, 7), SL_E_CANCELLED);
    damage(1, SL_SHARD_BYTES, 1);
    check_copied_again(FIRST_TWO, 1);
}

static void damaged_entry__is_found_with_a_members_key_too(void)
{
    begin();
    desk.w.home = "abroad";
    desk.w.kit = NULL;
    CHECK_EQ(offload(FIRST_TWO, 3), SL_E_CANCELLED);
    damage(1, SL_STORED_ENTRY_BYTES, 0);
    check_copied_again(FIRST_TWO, 1);
}

static void disk_that_was_away__is_read_after_the_spool_has_reached_it(void)
{
    begin();
    CHECK_EQ(offload(FIRST_ONE, 3), SL_E_CANCELLED);
    connect_only(FIRST_THREE);
    CHECK_EQ(world_send(&desk.w, &desk.m.os, NULL), SL_OK);
    damage(2, SL_SHARD_BYTES, 0);
    check_copied_again(FIRST_THREE, 2);
}

static int overwrite_second_shard(struct machine *m, struct disk *, enum fault_call)
{
    if (desk_shards(0) < PACKS)
        return 0;
    struct disk_node *shard = find_file(0, SL_SHARD_BYTES, 1);
    disk_bytes_own(&shard->medium, SL_SHARD_BYTES);
    memset(shard->medium->at + SL_SHARD_BYTES / 4, 0, SL_SHARD_BYTES / 4);
    m->trouble = NULL;
    return 0;
}

/* SAFE-34 */
static void shard_that_is_overwritten_after_it_was_read__bars_the_disk(void)
{
    begin();
    CHECK_EQ(offload(FIRST_TWO, 5), SL_E_CANCELLED);
    desk.m.trouble = overwrite_second_shard;
    CHECK(offload(FIRST_TWO, 0) == SL_E_UNSAFE && desk_has_reason("counterfeit"));
}

static void earlier_releases_run__is_resumed_unless_damaged_or_guided(void)
{
    enum { SOUND, DAMAGED, GUIDED };

    for (unsigned how = SOUND; how <= GUIDED; how++) {
        begin();
        is_earlier_release = true;
        CHECK_EQ(offload(FIRST_TWO, 2), SL_E_CANCELLED);
        is_earlier_release = false;
        if (how == DAMAGED)
            damage(1, SL_SHARD_BYTES, 0);
        desk.user.stays_out = ~FIRST_TWO;
        CHECK_EQ(how == GUIDED ? desk_offload("A001") : offload(FIRST_TWO, 0), SL_OK);
        CHECK_EQ(desk.v.resumed_bytes > 0, how == SOUND);
    }
}

static void sound_disks__are_read_and_get_only_the_rest(void)
{
    begin();
    CHECK_EQ(offload(FIRST_TWO, 8), SL_E_CANCELLED);
    const unsigned before = desk_shards(1);
    desk.read_back[1] = 0;
    CHECK_EQ(offload(FIRST_TWO, 0), SL_OK);
    CHECK(desk_shards(1) - before <= 2);
    CHECK(desk.read_back[1] >= (uint64_t)PACKS * SL_SHARD_BYTES);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(damaged_shard__of_the_first_of_two_runs_has_the_card_copied_again),
        CASE(damaged_entry__is_found_with_a_members_key_too),
        CASE(disk_that_was_away__is_read_after_the_spool_has_reached_it),
        CASE(shard_that_is_overwritten_after_it_was_read__bars_the_disk),
        CASE(earlier_releases_run__is_resumed_unless_damaged_or_guided),
        CASE(sound_disks__are_read_and_get_only_the_rest),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    desk_end();
    return status;
}
