/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A guided offload stores the camera's proxy clips as a separate roll, which changes neither its
 * steps nor any verdict on the card. guided_offload_fixture.h has the simulated desk.
 */
#include <safelight.h>

#include "api/guided_offload_fixture.h"

static void insert_card_with_proxy(void)
{
    struct disk *card = &desk.m.disks[CARD];

    desk_reset();
    const unsigned root = disk_node_new(card, true, 0755), clip = disk_node_new(card, true, 0755),
                   sub = disk_node_new(card, true, 0755);
    disk_add(&card->nodes[0], "M4ROOT", root);
    disk_add(&card->nodes[root], "CLIP", clip);
    disk_add(&card->nodes[root], "SUB", sub);
    disk_file(card, "M4ROOT/CLIP", "C0001.MP4", 3, 80000);
    disk_file(card, "M4ROOT/SUB", "C0001S03.MP4", 4, 8000);
    disk_sync_all(card);
}

static sl_rc take_verdict(void *, const struct sl_queued *, const struct sl_verdict *verdict,
                          const struct sl_err *, struct sl_err *)
{
    desk.v = *verdict;
    return SL_OK;
}

static sl_rc offload(void)
{
    const struct sl_queued card = { PATHS[CARD], "A001" };
    struct sl_offload job = world_offload_job(&desk.w);
    struct sl *sl = world_start(&desk.w, &desk.m.os);

    job.unplug = desk_answer;
    job.unplugged = &desk.unplugged;
    desk.asked = 0;
    memset(desk.asked_for, 0, sizeof desk.asked_for);
    return world_finish(&desk.w, sl,
                        sl_offload_cards(sl, &job, &card, 1, take_verdict, NULL, &desk.w.err));
}

static sl_rc take_health(void *health, const struct sl_status *,
                         const struct sl_status_rolls *rolls, struct sl_err *)
{
    *(struct sl_health *)health = *sl_status_health(rolls);
    return SL_OK;
}

static unsigned count_spare_keepers(void)
{
    const struct sl_key_location at = world_at(&desk.w, "abroad");
    struct sl_health health = { 0 };

    desk_plug_all();
    desk_system(false);
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    const sl_rc rc = sl_status_show(sl, &at, SL_STATUS_LIST_ALL, take_health, &health, &desk.w.err);
    CHECK_EQ(world_finish(&desk.w, sl, rc), SL_OK);
    desk_system(true);
    return health.may_be_lost;
}

static void proxy_roll__adds_no_step_and_does_not_fail_a_check_of_the_film(void)
{
    for (unsigned on_windows = 0; on_windows < 2; on_windows++) {
        desk.windows = on_windows == 1;
        insert_card_with_proxy();
        CHECK(offload() == SL_OK && desk.v.safe && desk.v.verified == KEEPERS && !desk.was_busy);
        CHECK(desk.asked_for[SL_UNPLUG_BEGIN] == 1 && desk.asked_for[SL_UNPLUG_PULL_CARD] == 1);
        CHECK(desk_shards(0) == 2 && desk_shards(HOME) == 0);
        CHECK(count_spare_keepers() > 0);
        CHECK_EQ(desk_check(NULL, false, false), SL_OK);
        CHECK(strcmp(desk.checked.roll, "A001-proxies") == 0 && desk.v.kept && !desk.v.safe);
    }
    desk.windows = false;
    windows_boot(&desk.m, false);
}

static void proxy_roll__waits_for_the_user_and_skips_a_disk_that_is_left_out(void)
{
    insert_card_with_proxy();
    desk.user.refuses = 1u << SL_UNPLUG_BEGIN;
    CHECK(offload() == SL_E_CANCELLED && desk_shards(1) == 0);
    desk.m.disks[0].away = true;
    desk.user.stays_out = 1;
    desk.user.refuses = 1u << SL_UNPLUG_PULL_CARD;
    CHECK_EQ(offload(), SL_E_UNSAFE);
    desk.user.refuses = 0;
    CHECK(offload() == SL_OK && desk_shards(1) == 2 && desk_shards(HOME) == 0);
}

/* SHOOT-13 */
static void proxy_roll__is_stored_on_only_k_disks(void)
{
    insert_card_with_proxy();
    desk.m.disks[0].away = desk.m.disks[1].away = true;
    desk.user.stays_out = 3;
    CHECK(offload() == SL_E_UNSAFE && desk_shards(2) == 2 && desk_shards(HOME) == 0);
    desk.user.stays_out = 1;
    CHECK(offload() == SL_OK && desk_shards(2) == 2 && desk_shards(1) == 1);
}

static int space_for_one_pack(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = machine_space(self, fd, ret);

    if (machine_file(self, fd)->disk == &desk.m.disks[1])
        ret->free_bytes = SL_SHARD_BYTES * 3 / 2;
    return rc;
}

static void proxy_roll__never_takes_the_space_that_the_card_needs(void)
{
    insert_card_with_proxy();
    desk.m.os.space = space_for_one_pack;
    CHECK(offload() == SL_OK && desk_shards(1) == 1);
}

static void full_disk__stops_both_rolls_until_there_is_space(void)
{
    insert_card_with_proxy();
    disk_file(&desk.m.disks[CARD], "M4ROOT/CLIP", "C0002.MP4", 5, 80000);
    disk_file(&desk.m.disks[CARD], "M4ROOT/SUB", "C0002S03.MP4", 6, 9000000); /* two packs */
    disk_sync_all(&desk.m.disks[CARD]);
    desk.m.disks[1].full = true;
    CHECK(offload() == SL_E_RETRY && desk.asked_for[SL_UNPLUG_PULL_CARD] == 0);
    desk.m.disks[1].full = false;
    CHECK_EQ(offload(), SL_OK);
    CHECK(desk_check(NULL, false, false) == SL_OK && desk.v.kept);
}

static void proxy_returns_changed(unsigned disk)
{
    struct disk *card = &desk.m.disks[CARD];

    if (disk == CARD)
        desk_flip(&card->nodes[disk_look(card, 0, "M4ROOT/SUB/C0001S03.MP4")], 100);
}

static void misread_card__has_its_proxy_clips_stored_again(void)
{
    insert_card_with_proxy();
    desk.user.returning = proxy_returns_changed;
    CHECK_EQ(offload(), SL_E_UNSAFE);
    desk.user.returning = NULL;
    CHECK(offload() == SL_OK && desk_shards(0) == 4);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(proxy_roll__adds_no_step_and_does_not_fail_a_check_of_the_film),
        CASE(proxy_roll__waits_for_the_user_and_skips_a_disk_that_is_left_out),
        CASE(proxy_roll__is_stored_on_only_k_disks),
        CASE(proxy_roll__never_takes_the_space_that_the_card_needs),
        CASE(full_disk__stops_both_rolls_until_there_is_space),
        CASE(misread_card__has_its_proxy_clips_stored_again),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    desk_end();
    return status;
}
