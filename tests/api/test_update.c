/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A write-only machine updates a disk that was away, and knows what each disk holds, whatever goes
 * wrong on the way. Keeper 1 is the disk that was away.
 */
#include <safelight.h>

#include <glob.h>
#include <limits.h>

#include "fake/world.h"
#include "sample.h"

#define LISTS       "on-set/productions/film/packing"
#define SUPPLEMENTS LISTS "/*/*.????????"
#define ENTRIES(k)  "keepers/" #k "/*/s/*/*"
#define SHARDS(k)   "keepers/" #k "/*/f/*/*"

static struct world w;
static struct world_os os;
static struct sl_updated updated;
static struct sl_rotation rotation;
static unsigned step;

static sl_rc run_send(const struct sl_os *system, bool dry_run)
{
    const struct sl_send job = {
        .at = world_on_set(&w), .dry_run = dry_run, .updated = &updated, .rotation = &rotation
    };
    struct sl *sl = world_start(&w, system);
    struct sl_sent sent;

    rotation = (struct sl_rotation){ 0 };
    return sl == NULL ? w.rc : world_finish(&w, sl, sl_send_waiting_data(sl, &job, &sent, &w.err));
}

static void offload_without_first(const char *roll)
{
    struct sl_offload job = world_offload_job(&w);
    struct sl_verdict verdict;

    job.without = (const char *[]){ "k1" };
    job.without_count = 1;
    CHECK_EQ(world_offload_as(&w, &os.fault.os, &job, roll, &verdict), SL_OK);
    (void)world_os_start(&os);
}

static void begin(unsigned keepers, unsigned need, bool several_parts)
{
    world_new(&w, keepers, need);
    world_file(&w, "card/a.bin", 1, 1000);
    (void)world_os_start(&os);
    os.jump_ns = several_parts ? WORLD_PART_NS : 0;
    offload_without_first("A001");
}

enum harm { NONE, FLIP, HALVE, REMOVE };

/* Harms every file that matches, and returns their number. A second FLIP undoes the first. */
static size_t harm_files(const char *pattern, enum harm harm)
{
    glob_t files = { 0 };

    (void)glob(world_path(&w, pattern), 0, NULL, &files);
    const size_t count = files.gl_pathc;
    CHECK(harm == NONE || count > 0);
    for (size_t i = 0; i < count && harm != NONE; i++) {
        const int fd = open(files.gl_pathv[i], O_RDWR | O_CLOEXEC);
        const off_t middle = lseek(fd, 0, SEEK_END) / 2;
        uint8_t byte = 0;
        CHECK_EQ(pread(fd, &byte, 1, middle), 1);
        byte ^= 1;
        CHECK(harm == FLIP    ? pwrite(fd, &byte, 1, middle) == 1
              : harm == HALVE ? ftruncate(fd, middle) == 0
                              : unlink(files.gl_pathv[i]) == 0);
        (void)close(fd);
    }
    globfree(&files);
    return count;
}

/* Restores the card from the first k disks alone. */
static void check_restores(void)
{
    for (unsigned k = w.need + 1; k <= w.keepers; k++)
        world_hide(&w, k, true);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same_bytes(world_path(&w, "card/a.bin"), world_path(&w, "back/a.bin")));
    folder_remove(world_path(&w, "back"));
    for (unsigned k = w.need + 1; k <= w.keepers; k++)
        world_hide(&w, k, false);
}

static void check_update_finishes(void)
{
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK(rotation.disks[0].verified == 1 && rotation.update == 0);
    CHECK_EQ(harm_files(SUPPLEMENTS, NONE), 0);
    check_restores();
}

/* SHOOT-1, SHOOT-2, PLIST-6 */
static void send__rebuilds_from_any_k_holders_once_they_are_connected(void)
{
    begin(4, 2, true);
    w.threads = true;
    world_hide(&w, 1, true);
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK(updated.count == 0 && rotation.disks[0].missing == 1 && rotation.at_risk.count == 1);
    CHECK(rotation.disks[1].verified == 1 && rotation.disks[1].verified_at == 0);
    world_hide(&w, 1, false);
    world_hide(&w, 2, true);
    world_hide(&w, 3, true);
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK(updated.count == 0 && rotation.blocked == 1);
    world_hide(&w, 3, false);
    CHECK_EQ(run_send(NULL, true), SL_OK);
    CHECK(updated.count == 1 && rotation.update == 1 && harm_files(SHARDS(1), NONE) == 0);
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK(updated.count == 1 && updated.disks[0].rolls == 1 && updated.disks[0].verified);
    world_hide(&w, 2, false);
    check_update_finishes();
    CHECK_EQ(updated.count, 0);
    world_end(&w);
}

/* PLIST-4 */
static void rotten_source__is_named_and_never_copied(void)
{
    begin(3, 1, false);
    (void)harm_files(SHARDS(2), FLIP);
    world_hide(&w, 3, true);
    CHECK_EQ(run_send(NULL, false), SL_E_BROKEN);
    CHECK(world_said(&w, "'k2'") && harm_files(SHARDS(1), NONE) == 0);
    CHECK(rotation.disks[0].missing == 1 && rotation.disks[1].verified == 0);
    world_hide(&w, 3, false);
    check_update_finishes();
    world_end(&w);
}

/* PLIST-6, PLIST-7 */
static void cached_copy__is_not_verified_and_is_replaced_if_damaged(void)
{
    begin(3, 1, false);
    const size_t supplements = harm_files(SUPPLEMENTS, NONE);
    os.sticky = true;
    CHECK_EQ(run_send(&os.fault.os, false), SL_OK);
    CHECK(updated.count == 1 && !updated.disks[0].verified && rotation.disks[0].copied == 1);
    CHECK_EQ(run_send(&os.fault.os, false), SL_OK);
    CHECK(updated.count == 0 && harm_files(SUPPLEMENTS, NONE) == supplements);
    world_freeze(&w);
    for (enum harm harm = FLIP; harm <= REMOVE; harm++) {
        const size_t shards = harm_files(SHARDS(1), harm);
        check_update_finishes();
        CHECK_EQ(harm_files("keepers/1/*/damaged/*", NONE), harm == REMOVE ? 0 : shards);
        world_thaw(&w);
        (void)harm_files("keepers/1/*/s/*/*", harm);
        CHECK_EQ(run_send(NULL, false), SL_OK);
        CHECK(updated.count == 1 && updated.disks[0].bytes == supplements * SL_STORED_ENTRY_BYTES);
        world_thaw(&w);
    }
    world_end(&w);
}

/* A shard would still fit, but only into the reserve. */
static int report_first_disk_as_full(void *self, int fd, struct sl_os_space *ret)
{
    const int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "/keepers/1/") != NULL) {
        ret->total_bytes = UINT64_C(1) << 40;
        ret->free_bytes = 100u << 20;
    }
    return rc;
}

/* SHOOT-10 */
static void full_target__is_an_error_but_a_full_key_folder_is_not(void)
{
    begin(3, 1, false);
    os.full[0] = "/keepers/1/";
    CHECK_EQ(run_send(&os.fault.os, false), SL_E_SYSTEM);
    CHECK(world_said(&w, "'k1'") && rotation.disks[0].missing == 1);
    os.full[0] = NULL;
    os.fault.os.space = report_first_disk_as_full;
    CHECK_EQ(run_send(&os.fault.os, false), SL_E_SYSTEM);
    CHECK(world_said(&w, "--replaces k1") && harm_files(SHARDS(1), NONE) == 0);
    (void)world_os_start(&os);
    os.full[0] = "/on-set/";
    CHECK_EQ(run_send(&os.fault.os, false), SL_OK);
    CHECK(world_said(&w, "cannot remember") && rotation.disks[0].missing == 0);
    check_update_finishes();
    world_end(&w);
}

/* PLIST-8 */
static void damaged_records__never_pass_for_an_update(void)
{
    static const char *const patterns[] = { SUPPLEMENTS, LISTS "/*/*.list" };

    begin(3, 1, false);
    world_freeze(&w);
    for (size_t i = 0; i < 4; i++) {
        (void)harm_files(patterns[i / 2], i % 2 == 0 ? FLIP : REMOVE);
        CHECK_EQ(run_send(NULL, false), SL_E_MISSING);
        CHECK(updated.count == 0 && rotation.fill == 1 && rotation.update == 0);
        world_thaw(&w);
    }
    (void)harm_files(LISTS "/index", FLIP);
    check_update_finishes();
    CHECK(rotation.disks[1].copied == 1 && !rotation.incomplete);
    (void)harm_files(LISTS "/index", REMOVE);
    (void)harm_files(LISTS "/*/*.list", FLIP);
    CHECK_EQ(run_send(NULL, true), SL_OK);
    CHECK(rotation.incomplete);
    world_end(&w);
}

static unsigned costly_opens;

static void count_lists_and_shard_folders(struct world_os *, int, const char *path, int)
{
    costly_opens += strstr(path, ".list") != NULL || strncmp(path, "f/", 2) == 0;
}

/* SHOOT-5, SHOOT-11 */
static void report__opens_no_list_and_notices_a_deleted_roll(void)
{
    begin(3, 1, false);
    os.opening = count_lists_and_shard_folders;
    CHECK_EQ(run_send(&os.fault.os, true), SL_OK);
    CHECK(costly_opens == 0 && rotation.disks[2].verified == 1);
    (void)harm_files(SHARDS(3), REMOVE);
    CHECK_EQ(run_send(&os.fault.os, false), SL_OK);
    CHECK(costly_opens > 0 && rotation.fill == 4);
    world_hide(&w, 3, true);
    CHECK_EQ(run_send(NULL, true), SL_OK);
    CHECK(rotation.disks[2].missing == 1 && rotation.at_risk.count == 1);
    world_end(&w);
}

static void spooled_roll__counts_once_it_is_delivered(void)
{
    world_new(&w, 3, 1);
    world_file(&w, "card/a.bin", 1, 1000);
    world_hide(&w, 1, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    world_hide(&w, 1, false);
    CHECK_EQ(run_send(NULL, true), SL_OK);
    CHECK_EQ(rotation.update, 1);
    check_update_finishes();
    world_end(&w);
}

static void repair_as_member(void)
{
    static struct sl_repaired repaired;
    const struct sl_repair job = { .at = world_at(&w, "abroad") };
    struct sl *sl = world_start(&w, NULL);

    CHECK_EQ(world_finish(&w, sl, sl_repair_run(sl, &job, &repaired, &w.err)), SL_OK);
}

/* SHOOT-1, SHOOT-3 */
static void member__may_do_the_update_for_a_kit_or_for_itself(void)
{
    begin(3, 1, false);
    repair_as_member();
    CHECK_EQ(run_send(NULL, true), SL_OK);
    CHECK(rotation.disks[0].copied == 1 && rotation.update == 0);
    check_update_finishes();
    CHECK(updated.disks[0].bytes == 0 && harm_files("keepers/1/*/damaged", NONE) == 0);
    w.home = "abroad";
    world_file(&w, "card/a.bin", 2, 2000);
    offload_without_first("A002");
    CHECK(harm_files("abroad/*/*/packing/*/*.????????", NONE) > 0);
    repair_as_member();
    CHECK_EQ(harm_files("abroad/*/*/packing/*/*.????????", NONE), 0);
    world_end(&w);
}

static void offload_and_send_meanwhile(void *)
{
    world_file(&w, "card/a.bin", 2, 2000);
    (void)world_os_start(&os);
    offload_without_first("A002");
    CHECK_EQ(run_send(NULL, false), SL_E_RETRY);
}

static void interrupt_first_shard(struct world_os *self, int, const char *path, int)
{
    if (strncmp(path, "f/", 2) != 0)
        return;
    self->opening = NULL;
    CHECK_EQ(world_apart(offload_and_send_meanwhile, NULL), 0);
}

static void update__lets_a_backup_run_and_keeps_its_record(void)
{
    begin(3, 1, false);
    os.opening = interrupt_first_shard;
    CHECK_EQ(run_send(&os.fault.os, false), SL_OK);
    CHECK(rotation.disks[0].verified == 1 && rotation.disks[0].missing == 1);
    CHECK_EQ(rotation.disks[1].verified, 2);
    world_end(&w);
}

static void check_report_is_true_and_update_resumes(void)
{
    CHECK_EQ(run_send(NULL, true), SL_OK);
    CHECK_EQ(rotation.rolls, 1);
    if (rotation.disks[0].missing == 0)
        check_restores();
    const size_t lacking = harm_files(SHARDS(2), NONE) - harm_files(SHARDS(1), NONE);
    check_update_finishes();
    CHECK_EQ(updated.count > 0 ? updated.disks[0].bytes / SL_SHARD_BYTES : 0, lacking);
    CHECK_EQ(rotation.disks[1].verified, 1);
    world_thaw(&w);
}

static void send_until_killed(void *)
{
    os.chosen = FAULT_WRITES & ~FAULT_BIT(CALL_OPEN);
    os.dies_at = step;
    CHECK_EQ(run_send(&os.fault.os, false), SL_OK);
}

static void update__resumes_after_a_kill_at_any_step(void)
{
    begin(3, 1, true);
    world_freeze(&w);
    for (step = sample_first(1, 13); world_apart(send_until_killed, NULL) == WORLD_KILLED;
         step += sample_step(1, 13))
        check_report_is_true_and_update_resumes();
    CHECK(step > 30 && harm_files(SHARDS(1), NONE) >= 2);
    world_end(&w);
}

static const char *pulled_disk;
static unsigned opens;

static int open_until_pulled(void *self, int dir, const char *path, int flags, mode_t mode,
                             uint64_t resolve)
{
    if ((strstr(path, pulled_disk) != NULL || strstr(world_os_path(dir), pulled_disk) != NULL) &&
        ++opens >= step) {
        errno = ENODEV;
        return -1;
    }
    return world_os_open(self, dir, path, flags, mode, resolve);
}

static void update__resumes_after_any_disk_is_pulled_at_any_step(void)
{
    static const char *const disks[] = { "/keepers/1", "/keepers/2", "/on-set" };

    begin(3, 1, true);
    world_freeze(&w);
    os.fault.os.open = open_until_pulled;
    for (size_t i = 0; i < 3; i++) {
        pulled_disk = disks[i];
        opens = UINT_MAX;
        for (step = sample_first(1, 29); opens >= step; step += sample_step(1, 29)) {
            opens = 0;
            (void)run_send(&os.fault.os, false);
            CHECK(strstr(w.heard, "damaged") == NULL);
            opens = opens >= step ? UINT_MAX : 0;
            check_report_is_true_and_update_resumes();
        }
    }
    world_end(&w);
}

/* ---- SHOOT-16 ---- */

static void offload_until_killed(void *)
{
    os.jump_ns = WORLD_PART_NS;
    os.chosen = FAULT_WRITES & ~FAULT_BIT(CALL_OPEN);
    os.dies_at = step;
    offload_without_first("A001");
}

static void begin_without_offload(unsigned keepers, unsigned need)
{
    world_new(&w, keepers, need);
    world_file(&w, "card/a.bin", 1, (size_t)need * SL_SHARD_BYTES);
    (void)world_os_start(&os);
    world_freeze(&w);
}

/* A kill can leave a disk that took part without an entry, which only a member can copy. */
static void follow_advice(void)
{
    static struct sl_filled filled;
    const struct sl_key_location at = world_at(&w, "abroad");

    for (unsigned k = 0; k < w.keepers; k++) {
        if ((rotation.fill >> k & 1) == 0)
            continue;
        struct sl *sl = world_start(&w, NULL);
        const char *name = rotation.disks[k].name;
        const struct sl_keeper_fill fill_job = { .at = at, .alias = name, .quick = true };
        CHECK_EQ(world_finish(&w, sl, sl_keeper_fill(sl, &fill_job, &filled, &w.err)), SL_OK);
    }
    CHECK_EQ(run_send(NULL, true), SL_OK);
    CHECK((rotation.update | rotation.fill | rotation.blocked) == 0 && !rotation.incomplete);
    CHECK_EQ(rotation.disks[0].missing, 0);
}

static void check_first_disk_lacks_nothing(void)
{
    static struct sl_status status;

    CHECK(harm_files(ENTRIES(1), NONE) >= harm_files(ENTRIES(2), NONE));
    CHECK_EQ(harm_files(ENTRIES(3), NONE), harm_files(ENTRIES(2), NONE));
    (void)world_status(&w, NULL, &status);
    CHECK(status.keepers[0].missing_shards == 0 && status.keepers[0].missing_entries == 0);
}

static void check_stopped_roll_is_copied(void)
{
    CHECK_EQ(run_send(NULL, true), SL_OK);
    if (harm_files(ENTRIES(1), NONE) < harm_files(ENTRIES(2), NONE))
        CHECK(rotation.disks[0].cards.behind > 0 && (rotation.update & 1) != 0);
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK_EQ(rotation.disks[0].missing, 0);
    const size_t first = harm_files(ENTRIES(1), NONE), second = harm_files(ENTRIES(2), NONE);
    /* A finished roll's update may bring a last entry that the kill kept from the other disks. */
    CHECK(first == second || (first > second && rotation.cards == 1 &&
                              rotation.disks[1].missing + rotation.disks[1].unknown > 0));
}

static void check_offload_resumes(void)
{
    CHECK_EQ(rotation.fill, 0);
    offload_without_first("A001");
    CHECK(strstr(w.heard, "starts again") == NULL);
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK(rotation.cards == 1 && rotation.disks[0].missing == 0);
    check_restores();
}

static void forget_offload(void)
{
    const struct sl_key_location at = world_on_set(&w);
    struct sl *sl = world_start(&w, NULL);
    unsigned dropped = 0;
    const struct sl_offload_forget forget = { .at = at, .roll = "A001" };

    (void)world_finish(&w, sl, sl_offload_forget(sl, &forget, &dropped, &w.err));
    CHECK(w.rc == SL_OK || w.rc == SL_E_MISSING);
}

static void killed_offload__is_copied_whether_it_is_resumed_or_forgotten(void)
{
    bool forgets = false;

    begin_without_offload(4, 2);
    for (step = sample_first(1, 59); world_apart(offload_until_killed, NULL) == WORLD_KILLED;
         step += sample_step(11, 59), forgets = !forgets) {
        if (forgets)
            forget_offload();
        check_stopped_roll_is_copied();
        if (forgets)
            follow_advice();
        else
            check_offload_resumes();
        check_first_disk_lacks_nothing();
        world_thaw(&w);
    }
    CHECK(step > 200);
    world_end(&w);
}

static void kill_after_first_part(struct world_os *, int, const char *, int)
{
    if (harm_files(LISTS "/*/*.list", NONE) > 0 && harm_files(SHARDS(3), NONE) > 2)
        _exit(WORLD_KILLED);
}

static void offload_first_part(void *)
{
    os.jump_ns = WORLD_PART_NS;
    os.opening = kill_after_first_part;
    offload_without_first("A001");
}

static void replaced_roll__is_copied_by_a_kit_or_else_by_a_member(void)
{
    begin_without_offload(3, 1);
    world_file(&w, "card/b.bin", 2, (size_t)3 * SL_SHARD_BYTES);
    CHECK_EQ(world_apart(offload_first_part, NULL), WORLD_KILLED);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_OK);
    CHECK(world_said(&w, "starts again"));
    world_freeze(&w);
    world_hide(&w, 2, true);
    world_hide(&w, 3, true);
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK(rotation.blocked == 1 && rotation.cards == 1);
    world_thaw(&w);
    check_stopped_roll_is_copied();
    CHECK(harm_files(SUPPLEMENTS, NONE) == 0 && rotation.rolls == 1);
    check_first_disk_lacks_nothing();
    world_thaw(&w);

    (void)harm_files(SUPPLEMENTS, REMOVE);
    CHECK_EQ(run_send(NULL, false), SL_OK);
    CHECK(rotation.fill == 1 && rotation.disks[0].missing == 1);
    follow_advice();
    check_first_disk_lacks_nothing();
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(send__rebuilds_from_any_k_holders_once_they_are_connected),
        CASE(rotten_source__is_named_and_never_copied),
        CASE(cached_copy__is_not_verified_and_is_replaced_if_damaged),
        CASE(full_target__is_an_error_but_a_full_key_folder_is_not),
        CASE(damaged_records__never_pass_for_an_update),
        CASE(report__opens_no_list_and_notices_a_deleted_roll),
        CASE(spooled_roll__counts_once_it_is_delivered),
        CASE(member__may_do_the_update_for_a_kit_or_for_itself),
        CASE(update__lets_a_backup_run_and_keeps_its_record),
        CASE(update__resumes_after_a_kill_at_any_step),
        CASE(update__resumes_after_any_disk_is_pulled_at_any_step),
        CASE(killed_offload__is_copied_whether_it_is_resumed_or_forgotten),
        CASE(replaced_roll__is_copied_by_a_kit_or_else_by_a_member),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
