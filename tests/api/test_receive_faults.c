/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A kill or a full disk at each write of `receive` loses nothing: the same command finishes the
 * work. A run with nothing new reads no shard.
 */
#include <safelight.h>

#include "fake/world.h"
#include "sample.h"

#define SHORT_STRIDE 29u
#define WRITES                                                                                     \
    (FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_WRITE) | FAULT_BIT(CALL_RENAMEAT) |                  \
     FAULT_BIT(CALL_MKDIRAT) | FAULT_BIT(CALL_FSYNC))

static struct world world;
static struct world_os faulty;
static bool revoked_halfway;

static void begin(size_t clip_bytes)
{
    world_new(&world, 2, 1);
    world_file(&world, "card/clip", 1, clip_bytes);
}

static void send_and_lose_keepers(void)
{
    SL_AUTO_CLEAR(parcels_sent) sent = { 0 };

    CHECK_EQ(world_offload(&world, NULL, "A001", NULL), revoked_halfway ? SL_E_UNSAFE : SL_OK);
    const struct sl_parcels_send job = { .at = world_on_set(&world),
                                         .folder = world_path(&world, "parcels") };
    struct sl *sl = world_start(&world, NULL);
    CHECK_EQ(world_finish(&world, sl, sl_write_parcels(sl, &job, &sent, &world.err)), SL_OK);
    folder_remove(world_path(&world, "keepers"));
    world_folder(&world, "keepers");
}

static sl_rc receive(const struct sl_os *os, bool read_all)
{
    const struct sl_parcels_receive job = { .at = world_at(&world, "abroad"),
                                            .from = world_path(&world, "parcels"),
                                            .to = world_path(&world, "received"),
                                            .read_all = read_all };
    SL_AUTO_CLEAR(parcels_received) result = { 0 };
    struct sl *sl = world_start(&world, os);

    if (world_finish(&world, sl, sl_parcels_receive(sl, &job, &result, &world.err)) == SL_OK)
        CHECK(revoked_halfway
                  ? result.roll_count == 2 && result.rolls[1].state == SL_ARRIVAL_UNTRUSTED
                  : result.roll_count == 1 && result.rolls[0].state == SL_ARRIVAL_ARRIVED);
    CHECK_EQ(result.lost_objects, 0);
    return world.rc;
}

static void receive_until_killed(void *at)
{
    (void)world_os_start(&faulty);
    faulty.chosen = WRITES;
    faulty.dies_at = *(const uint64_t *)at;
    (void)receive(&faulty.fault.os, false);
}

static void restore_and_start_over(void)
{
    CHECK_EQ(world_restore(&world, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&world, "card", "back"));
    folder_remove(world_path(&world, "back"));
    folder_remove(world_path(&world, "received"));
    world_thaw(&world);
}

static void receive__continues_after_a_fault_at_any_write(void)
{
    uint64_t at = sample_first(1, SHORT_STRIDE);

    begin(100000);
    send_and_lose_keepers();
    world_freeze(&world);
    for (int ended = WORLD_KILLED; ended == WORLD_KILLED && check_failures == 0;
         at += sample_step(1, SHORT_STRIDE)) {
        ended = world_apart(receive_until_killed, &at);
        CHECK(ended == WORLD_KILLED || ended == 0);
        CHECK_EQ(receive(NULL, false), SL_OK);
        restore_and_start_over();

        if (receive(world_os_trouble(&faulty, WRITES, FAULT_EVER, at, ENOSPC), false) != SL_OK) {
            CHECK(world_said(&world, "space") || world_said(&world, "full"));
            CHECK_EQ(receive(NULL, false), SL_OK);
        }
        restore_and_start_over();
    }
    printf("# ended before write %ju\n", (uintmax_t)at);
    CHECK(at > 20 && sample_injected(at, 1, SHORT_STRIDE));
    world_end(&world);
}

static unsigned shards_read;

static ssize_t count_shard_reads(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    if (to->iov_len == SL_SHARD_BYTES)
        shards_read++;
    return world_os_preadv(self, fd, to, count, at);
}

static void receive__reads_a_shard_again_only_on_request(void)
{
    const struct sl_os *os = world_os_start(&faulty);

    begin(100000);
    send_and_lose_keepers();
    faulty.fault.os.preadv = count_shard_reads;
    CHECK_EQ(receive(os, false), SL_OK);
    CHECK_EQ(receive(os, false), SL_OK);
    CHECK_EQ(shards_read, 1);
    CHECK_EQ(receive(os, true), SL_OK);
    CHECK_EQ(shards_read, 2);
    world_end(&world);
}

static int die_at_second_pack(void *self, int dir, const char *from, int to_dir, const char *to,
                              bool replace)
{
    static unsigned shards;

    if (strstr(world_os_path(to_dir), "/f/") != NULL && ++shards > world.keepers)
        _exit(WORLD_KILLED);
    return world_os_renameat(self, dir, from, to_dir, to, replace);
}

static void offload_until_killed(void *)
{
    const struct sl_os *os = world_os_start(&faulty);

    faulty.jump_ns = WORLD_PART_NS; /* each pack ends a part */
    faulty.fault.os.renameat = die_at_second_pack;
    (void)world_offload(&world, os, "A001", NULL);
}

static void receive__completes_a_roll_that_was_resumed_after_a_kill(void)
{
    for (unsigned revoked = 0; revoked < 2; revoked++) {
        revoked_halfway = revoked == 1;
        begin(5000000);
        CHECK_EQ(world_apart(offload_until_killed, NULL), WORLD_KILLED);
        if (revoked_halfway)
            CHECK_EQ(world_revoke(&world, NULL), SL_OK);
        send_and_lose_keepers();
        CHECK_EQ(receive(NULL, false), SL_OK);
        if (!revoked_halfway) {
            CHECK_EQ(world_restore(&world, NULL, "camera/A001", "back", NULL), SL_OK);
            CHECK(world_same(&world, "card", "back"));
        }
        world_end(&world);
    }
    revoked_halfway = false;
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(receive__continues_after_a_fault_at_any_write),
        CASE(receive__reads_a_shard_again_only_on_request),
        CASE(receive__completes_a_roll_that_was_resumed_after_a_kill),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
