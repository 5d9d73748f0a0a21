/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which set of disks an offload uses, and what the other disks get (SHOOT-4, SHOOT-7 to SHOOT-10).
 * Any one disk restores. Keepers 1 to 3 are the first set, and 4 to 6 a second, made in advance.
 */
#include <safelight.h>

#include "fake/world.h"
#include "keeper/room.h"

#define DISKS      6u
#define DISK_BYTES 1000000000u

static struct world w;
static struct world_os os;
static struct sl_verdict verdict;
static const char *connected = "123456", *full = "";
static uint64_t bytes_left = DISK_BYTES / 100;
static uint64_t laptop_free_bytes; /* 0: as it really is */

/* A full disk has only its reserve left, which would be enough for the card. */
static int report_space(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = world_os_space(self, fd, ret);
    const char *keeper = strstr(world_os_path(fd), "/keepers/");

    if (keeper != NULL && strchr(full, keeper[strlen("/keepers/")]) != NULL) {
        ret->total_bytes = DISK_BYTES;
        ret->free_bytes = bytes_left;
    }
    if (laptop_free_bytes != 0 && strstr(world_os_path(fd), "/on-set") != NULL) {
        ret->total_bytes = DISK_BYTES;
        ret->free_bytes = laptop_free_bytes;
    }
    return rc;
}

static void connect_only(const char *disks)
{
    for (unsigned i = 1; i <= DISKS; i++) {
        const bool away = strchr(disks, '0' + (int)i) == NULL;
        if (away != (strchr(connected, '0' + (int)i) == NULL))
            world_hide(&w, i, away);
    }
    connected = disks;
}

static void begin(const char *disks, const char *full_disks)
{
    connect_only("123456");
    world_thaw(&w);
    connect_only(disks);
    full = full_disks;
    laptop_free_bytes = 0;
    w.home = NULL;
    (void)world_os_start(&os);
    os.fault.os.space = report_space;
}

static sl_rc offload(const char *roll)
{
    struct sl_offload job = world_offload_job(&w);

    return world_offload_as(&w, &os.fault.os, &job, roll, &verdict);
}

static size_t shards_at(unsigned disk)
{
    return world_count_at(world_keeper(&w, disk), "f", false);
}

static size_t entries_at(unsigned disk)
{
    return world_count_at(world_keeper(&w, disk), "s", false);
}

static bool restores_from(const char *disks, const char *roll)
{
    connect_only(disks);
    folder_remove(world_path(&w, "back"));
    return world_restore(&w, NULL, roll, "back", NULL) == SL_OK && world_same(&w, "card", "back");
}

/* The copies are complete, but cannot be verified, so the roll can be resumed. */
static void leave_roll_unfinished(void)
{
    os.sticky = true;
    CHECK_EQ(offload("A001"), SL_E_UNSAFE);
    os.sticky = false;
}

static void production__has_two_sets(void)
{
    char specs[3][FOLDER_TEXT + 64];
    const char *const disks[] = { specs[0], specs[1], specs[2] };
    struct sl_set_report report;

    world_bare(&w, DISKS, 1);
    w.keepers = 3;
    CHECK_EQ(world_found(&w, NULL), SL_OK);
    for (unsigned i = 4; i <= DISKS; i++)
        (void)snprintf(specs[i - 4], sizeof specs[0], "k%u=%s,device=d%u", i, world_keeper(&w, i),
                       i);
    const struct sl_set_add job = {
        .kit.at = world_at(&w, "abroad"), .disks = disks, .disk_count = 3, .in_advance = true
    };
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(world_finish(&w, sl, sl_set_add(sl, &job, &report, &w.err)), SL_OK);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
    world_file(&w, "card/CLIP/a.bin", 1, 1100000);
    world_freeze(&w);
}

static void oldest_set__gets_the_shards_and_the_other_only_entries(void)
{
    begin("12345", "");
    const size_t first = entries_at(1), second = entries_at(4);
    CHECK(offload("A001") == SL_OK && verdict.keepers == 3);
    CHECK(shards_at(1) == 1 && shards_at(4) == 0);
    CHECK_EQ(entries_at(4) - second, entries_at(1) - first);
    CHECK(strstr(w.heard, "k6") == NULL && world_count(&w, "on-set", "s") == 0);
}

static void full_set__is_passed_over_and_keeps_its_reserve(void)
{
    begin("1245", "12");
    const size_t before = entries_at(1);
    CHECK(offload("A001") == SL_OK && shards_at(1) == 0 && entries_at(1) == before);
    CHECK_EQ(world_count(&w, "on-set", "f"), 0);
    connect_only("46");
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
    CHECK(restores_from("6", "camera/A001"));
}

static void full_disks__name_the_prepared_set_or_else_new_disks(void)
{
    begin("12", "1245");
    CHECK(offload("A001") == SL_E_SYSTEM && strcmp(w.err.kind, "disks-full") == 0);
    CHECK(world_said(&w, "'k4', 'k5', 'k6'"));
    connect_only("1245");
    CHECK(offload("A001") == SL_E_SYSTEM && strcmp(w.err.kind, "disks-full") == 0);
    CHECK(world_said(&w, "keeper add --new-set") && world_count(&w, "keepers", "f") == 0);
}

static void one_disk_of_each_set__is_refused_with_the_disks_to_plug_in(void)
{
    begin("14", "1");
    CHECK(offload("A001") == SL_E_RETRY && strcmp(w.err.kind, "too-few") == 0);
    CHECK(world_said(&w, "another set: 'k1'") && world_said(&w, "'k4', 'k5', 'k6'"));
}

static void resumed_roll__keeps_its_set(void)
{
    begin("45", "");
    leave_roll_unfinished();
    connect_only("1245");
    (void)offload("A001");
    CHECK(verdict.resumed_bytes > 0 && shards_at(1) == 0 && shards_at(4) == 1);
}

static void resumed_roll__starts_again_if_its_set_is_gone(void)
{
    begin("12", "");
    leave_roll_unfinished();
    connect_only("45");
    CHECK(offload("A001") == SL_OK && verdict.resumed_bytes == 0);
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK); /* Nothing waits for the first set. */
    CHECK(restores_from("4", "camera/A001"));
}

static void clips__are_reused_only_within_a_set(void)
{
    begin("12", "");
    w.home = "abroad";
    CHECK_EQ(offload("A001"), SL_OK);
    CHECK(offload("A002") == SL_OK && verdict.referred_files == 1);
    connect_only("13");
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
    CHECK(restores_from("3", "camera/A002"));
    connect_only("1245");
    full = "12";
    CHECK(offload("A003") == SL_OK && verdict.referred_files == 0);
    CHECK(restores_from("4", "camera/A003"));
}

static void spool__is_for_the_set_in_use_if_no_disk_is_connected(void)
{
    begin("456", "");
    CHECK_EQ(offload("A001"), SL_OK);
    connect_only("");
    CHECK_EQ(offload("A002"), SL_E_UNSAFE);
    connect_only("456");
    CHECK(world_send(&w, NULL, NULL) == SL_OK && shards_at(6) == 2);
}

static void reserve__takes_entries_but_no_shard_from_the_spool(void)
{
    begin("123", "3");
    bytes_left = DISK_BYTES / 200;
    CHECK(offload("A001") == SL_OK && verdict.verified == 2);
    CHECK(world_send(&w, &os.fault.os, NULL) != SL_OK && shards_at(3) == 0);
    const size_t before = entries_at(3);
    CHECK(world_revoke(&w, &os.fault.os) == SL_OK && entries_at(3) > before);
    CHECK_EQ(sl_room_reserve_bytes(UINT64_C(4000) * DISK_BYTES), 512u << 20);
    bytes_left = DISK_BYTES / 100;
}

static void reserve__lends_half_to_an_update(void)
{
    begin("12", "3");
    CHECK_EQ(offload("A001"), SL_OK);
    connect_only("13");
    CHECK(world_send(&w, &os.fault.os, NULL) == SL_OK && shards_at(3) == shards_at(1));
}

static void absent_disk__gets_no_copy_on_the_laptop(void)
{
    begin("12", "");
    CHECK(offload("A001") == SL_OK && verdict.keepers == 2);
    CHECK_EQ(world_count(&w, "on-set", "f"), 0);
    connect_only("23");
    CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
    CHECK(restores_from("3", "camera/A001"));
}

static size_t spooled_shards(void)
{
    return world_count(&w, "on-set", "f");
}

static void check_third_disk_is_updated(void)
{
    CHECK(spooled_shards() == 0 && world_send(&w, NULL, NULL) == SL_OK);
    connect_only("23");
    CHECK(world_send(&w, NULL, NULL) == SL_OK && restores_from("3", "camera/A001"));
}

/* SHOOT-15 */
static void spool_of_absent_disk__goes_once_two_disks_have_the_card(void)
{
    for (unsigned run = 0; run < 4; run++) {
        begin("1", "");
        w.home = run < 2 ? NULL : "abroad";
        CHECK(offload("A001") == SL_E_UNSAFE && offload("A001") == SL_E_UNSAFE);
        connect_only("12");
        CHECK_EQ(run % 2 == 0 ? world_send(&w, NULL, NULL) : offload("A001"), SL_OK);
        CHECK_EQ(world_count(&w, run < 2 ? "on-set" : "abroad", "f"), 0);
        check_third_disk_is_updated();
    }
}

static void pull_third_disk_after_one_shard(struct world_os *, int, const char *, int)
{
    if (os.full[0] != NULL || shards_at(3) == 0)
        return;
    connect_only("12");
    os.full[0] = "/keepers/away-3";
}

static void spool_of_pulled_disk__goes_before_the_verdict(void)
{
    begin("123", "");
    world_file(&w, "card/CLIP/b.bin", 2, 9000000);
    os.opening = pull_third_disk_after_one_shard;
    CHECK(offload("A001") == SL_OK && verdict.verified == 2 &&
          strstr(w.heard, "in the spool") == NULL);
    CHECK_EQ(world_count_at(world_path(&w, "keepers/away-3"), "f", false), 1);
    check_third_disk_is_updated();
    CHECK(unlink(world_path(&w, "card/CLIP/b.bin")) == 0);
}

static void send_until_killed(void *)
{
    (void)world_send(&w, &os.fault.os, NULL);
}

static void spool_of_absent_disk__goes_after_a_kill_too(void)
{
    int how = WORLD_KILLED;

    world_file(&w, "card/CLIP/b.bin", 2, 5000000);
    for (uint64_t at = 1; how == WORLD_KILLED; at++) {
        begin("1", "");
        CHECK_EQ(offload("A001"), SL_E_UNSAFE);
        connect_only("12");
        os.chosen = FAULT_BIT(CALL_RENAMEAT) | FAULT_BIT(CALL_UNLINKAT);
        os.dies_at = at;
        how = world_apart(send_until_killed, NULL);
        /* The third disk returns either before or after the next run. */
        connect_only(at % 2 == 0 ? "12" : "123");
        CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
        check_third_disk_is_updated();
    }
    CHECK_EQ(how, 0);
    CHECK(unlink(world_path(&w, "card/CLIP/b.bin")) == 0);
}

static void spool_of_absent_disk__stays_while_one_disk_has_the_card(void)
{
    begin("1", "");
    CHECK_EQ(offload("A001"), SL_E_UNSAFE);
    CHECK(world_send(&w, NULL, NULL) == SL_E_RETRY && spooled_shards() == 2);
}

/* The card's share is less than 5 MB, and the spool's reserve is a tenth of the disk. */
static void second_absent_disk__is_left_out_if_it_would_take_the_spools_reserve(void)
{
    begin("1", "");
    laptop_free_bytes = DISK_BYTES / 10 + 10000000;
    CHECK(offload("A001") == SL_E_UNSAFE && verdict.keepers == 3);
    laptop_free_bytes -= 2000000;
    CHECK(offload("A002") == SL_E_UNSAFE && verdict.keepers == 2);
}

static void absent_disk__stays_left_out_when_the_roll_resumes(void)
{
    begin("1", "");
    laptop_free_bytes = DISK_BYTES / 10;
    CHECK_EQ(offload("A001"), SL_E_UNSAFE);
    laptop_free_bytes = 0;
    CHECK(offload("A001") == SL_E_UNSAFE && verdict.keepers == 2);
}

static void absent_disk_that_the_card_needs__is_spooled_only_if_it_fits(void)
{
    begin("1", "");
    laptop_free_bytes = 4000000;
    CHECK(offload("A001") == SL_E_SYSTEM && strcmp(w.err.kind, "too-few") == 0);
    CHECK(shards_at(1) == 0 && world_count(&w, "on-set", "f") == 0);
    laptop_free_bytes = 5000000;
    CHECK(offload("A001") == SL_E_UNSAFE && verdict.keepers == 2 && shards_at(1) == 1);
}

/* PLIST-3 */
static void full_key_folder__warns_and_leaves_the_verdict_alone(void)
{
    begin("12", "");
    os.full[0] = "/packing";
    CHECK(offload("A001") == SL_OK && world_said(&w, "needs a member's key folder"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(production__has_two_sets),
        CASE(oldest_set__gets_the_shards_and_the_other_only_entries),
        CASE(full_set__is_passed_over_and_keeps_its_reserve),
        CASE(full_disks__name_the_prepared_set_or_else_new_disks),
        CASE(one_disk_of_each_set__is_refused_with_the_disks_to_plug_in),
        CASE(resumed_roll__keeps_its_set),
        CASE(resumed_roll__starts_again_if_its_set_is_gone),
        CASE(clips__are_reused_only_within_a_set),
        CASE(spool__is_for_the_set_in_use_if_no_disk_is_connected),
        CASE(reserve__takes_entries_but_no_shard_from_the_spool),
        CASE(reserve__lends_half_to_an_update),
        CASE(absent_disk__gets_no_copy_on_the_laptop),
        CASE(spool_of_absent_disk__goes_once_two_disks_have_the_card),
        CASE(spool_of_pulled_disk__goes_before_the_verdict),
        LONG_CASE(spool_of_absent_disk__goes_after_a_kill_too),
        CASE(spool_of_absent_disk__stays_while_one_disk_has_the_card),
        CASE(second_absent_disk__is_left_out_if_it_would_take_the_spools_reserve),
        CASE(absent_disk__stays_left_out_when_the_roll_resumes),
        CASE(absent_disk_that_the_card_needs__is_spooled_only_if_it_fits),
        CASE(full_key_folder__warns_and_leaves_the_verdict_alone),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    world_end(&w);
    return status;
}
