/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The update that follows a guided offload, and what later evenings do with a forgotten offload.
 * No cache can be bypassed here, so only a read-back verifies a copy.
 */
#include <safelight.h>

#include "api/evening_fixture.h"

#define AWAY      3u
#define PULL_CARD 4u /* the number of that question */

static struct sl_offload_update update;

static sl_rc offload_and_update(unsigned card, unsigned absent)
{
    desk_plug_all();
    if (absent < KEEPERS)
        desk_pull(absent);
    evening.update = &update;
    const sl_rc rc = evening_offload(1u << card);
    free(SL_TAKE(update.unfinished_times));
    return rc;
}

static struct sl_rotation_disk report_on_disk(unsigned disk)
{
    static struct sl_rotation rotation;
    const struct sl_send job = { .at = world_offload_job(&desk.w).at,
                                 .dry_run = true,
                                 .rotation = &rotation };
    struct sl_sent sent;

    desk_plug_all();
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    (void)world_finish(&desk.w, sl, sl_send_waiting_data(sl, &job, &sent, &desk.w.err));
    return rotation.disks[disk];
}

/* Forgets the oldest unfinished offload if `forgets`. Returns their number before that. */
static unsigned count_unfinished(bool forgets)
{
    const struct sl_key_location at = world_offload_job(&desk.w).at;
    struct sl_status status;

    desk_plug_all();
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    sl_rc rc = world_get_status(sl, &at, SL_STATUS_SPOT_CHECK, &status, &desk.w.err);
    const unsigned count = status.unfinished;
    const struct sl_offload_forget oldest = { .at = at, .time = &world_shown.oldest_unfinished };
    if (forgets && count > 0)
        rc = sl_offload_forget(sl, &oldest, &(unsigned){ 0 }, &desk.w.err);
    CHECK_EQ(world_finish(&desk.w, sl, rc), SL_OK);
    return count;
}

static void leave_a_disk_behind(void)
{
    evening_reset();
    CHECK_EQ(offload_and_update(0, AWAY), SL_OK);
    CHECK(update.attempted && update.updated.count == 0);
}

static void check_that_nothing_is_ejected_or_updated(void)
{
    CHECK(desk.asked_for[SL_UNPLUG_EJECT] == 0 && desk_shards(AWAY) == 1);
}

static void update__comes_between_the_verdict_and_the_ejection(void)
{
    leave_a_disk_behind();
    evening.after_verdict = check_that_nothing_is_ejected_or_updated;
    CHECK_EQ(offload_and_update(1, KEEPERS), SL_OK);
    CHECK(update.outcome.rc == SL_OK && update.updated.count == 1);
    CHECK(update.has_unfinished_times && update.unfinished == 0);
    CHECK(desk.asked_for[SL_UNPLUG_EJECT] == 1 && !desk.was_busy && desk_shards(AWAY) == 2);
}

static void fill_returned_disk(void)
{
    desk.m.disks[AWAY].full = true;
}

static void failed_update__changes_no_verdict(void)
{
    leave_a_disk_behind();
    evening.after_verdict = fill_returned_disk;
    CHECK_EQ(offload_and_update(1, KEEPERS), SL_OK);
    CHECK(evening.safe == 0x2 && update.outcome.rc == SL_E_SYSTEM);
}

static void dead_battery_after_the_verdict__leaves_nothing_unfinished(void)
{
    leave_a_disk_behind();
    CHECK_EQ(offload_and_update(1, KEEPERS), SL_OK);
    desk.user.dies_at = desk.asked;
    (void)offload_and_update(2, KEEPERS);
    CHECK(evening.safe == 0x4 && desk.asked_for[SL_UNPLUG_EJECT] == 1);
    CHECK_EQ(count_unfinished(false), 0);
}

static void giving_up__starts_no_update(void)
{
    leave_a_disk_behind();
    desk.user.stops_at = PULL_CARD;
    CHECK(offload_and_update(1, KEEPERS) != SL_OK);
    CHECK(!update.attempted && update.unfinished == 1);
}

static void interrupt_and_forget(bool dies)
{
    evening_reset();
    *(dies ? &desk.user.dies_at : &desk.user.stops_at) = PULL_CARD;
    CHECK(offload_and_update(0, AWAY) != SL_OK);
    CHECK_EQ(desk.asked_for[SL_UNPLUG_PULL_CARD], 1);
    desk.user.dies_at = desk.user.stops_at = 0;
    CHECK_EQ(count_unfinished(true), 1);
    CHECK_EQ(count_unfinished(false), 0);
}

/* PLIST-15 */
static void forgotten_roll__is_verified_by_the_next_unplugging(void)
{
    for (unsigned dies = 0; dies < 2; dies++) {
        interrupt_and_forget(dies);
        CHECK_EQ(report_on_disk(0).verified, 0);
        CHECK_EQ(offload_and_update(1, KEEPERS), SL_OK);
        CHECK(report_on_disk(0).verified == 2 && report_on_disk(AWAY).verified == 1);
        CHECK_EQ(offload_and_update(2, KEEPERS), SL_OK);
        CHECK_EQ(report_on_disk(AWAY).verified, 3);
    }
}

static void forgotten_roll__is_not_verified_with_a_damaged_entry_or_shard(void)
{
    interrupt_and_forget(true);
    desk_pull(0);
    desk_pull(1);
    desk_flip(desk_object(0, SL_STORED_ENTRY_BYTES), 1000);
    desk_flip(evening_shard(1, 0), SL_SHARD_BYTES / 3);
    CHECK_EQ(offload_and_update(1, KEEPERS), SL_OK);
    CHECK(report_on_disk(0).verified == 1 && report_on_disk(1).verified == 1);
    CHECK_EQ(report_on_disk(2).verified, 2);
}

/* ---- SHOOT-16 ---- */

static unsigned count_entries(unsigned keeper)
{
    const struct disk *d = &desk.m.disks[keeper];
    unsigned count = 0;

    for (unsigned i = desk.founded[keeper].count; i < d->count; i++)
        count += !d->nodes[i].folder && d->nodes[i].seen->len == SL_STORED_ENTRY_BYTES ? 1 : 0;
    return count;
}

static void check_next_evening_updates_the_disk(void)
{
    CHECK(count_entries(AWAY) < count_entries(0) && report_on_disk(AWAY).missing > 0);
    CHECK_EQ(offload_and_update(1, KEEPERS), SL_OK);
    CHECK(update.outcome.rc == SL_OK && report_on_disk(AWAY).missing == 0);
    CHECK(count_entries(AWAY) == count_entries(0) && desk_shards(AWAY) == desk_shards(0));
}

static ssize_t misread_once(struct machine *m, const struct machine_file *f, off_t at, size_t got)
{
    const bool strikes =
        desk.asked_for[SL_UNPLUG_BEGIN] > 0 && f->disk == &m->disks[CARD] && got > 60000;

    m->reads = strikes ? desk_count_read : misread_once;
    return strikes ? 5000 : desk_count_read(m, f, at, got);
}

static void misread_roll__reaches_the_returning_disk_after_it_was_replaced(void)
{
    evening_reset();
    desk.m.reads = misread_once;
    CHECK_EQ(offload_and_update(0, AWAY), SL_E_UNSAFE);
    CHECK_EQ(offload_and_update(0, AWAY), SL_OK);
    CHECK_EQ(desk_shards(0), 2);
    check_next_evening_updates_the_disk();
    CHECK_EQ(offload_and_update(2, KEEPERS), SL_OK);
    CHECK(report_on_disk(AWAY).verified == 3 && report_on_disk(AWAY).cards.behind == 0);
}

static void killed_session__reaches_a_disk_that_already_has_the_roll(void)
{
    evening_reset();
    desk.user.stops_at = PULL_CARD;
    CHECK(offload_and_update(0, KEEPERS) != SL_OK);
    desk.user.stops_at = 0;
    desk.user.dies_at = PULL_CARD;
    CHECK(offload_and_update(0, AWAY) != SL_OK);
    desk.user.dies_at = 0;
    check_next_evening_updates_the_disk();
    CHECK_EQ(offload_and_update(0, KEEPERS), SL_OK);
    CHECK_EQ(desk_shards(0), 2);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(update__comes_between_the_verdict_and_the_ejection),
        CASE(failed_update__changes_no_verdict),
        CASE(dead_battery_after_the_verdict__leaves_nothing_unfinished),
        CASE(giving_up__starts_no_update),
        CASE(forgotten_roll__is_verified_by_the_next_unplugging),
        CASE(forgotten_roll__is_not_verified_with_a_damaged_entry_or_shard),
        CASE(misread_roll__reaches_the_returning_disk_after_it_was_replaced),
        CASE(killed_session__reaches_a_disk_that_already_has_the_roll),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    evening_end();
    return status;
}
