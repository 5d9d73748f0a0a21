/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The verdict, names and open files on the simulated Windows of fake/windows.h.
 */
#include <safelight.h>

#include "api/guided_offload_fixture.h"
#include "base/verdict_line.h"
#include "base/windows_paths.h"
#include "home/scratch.h"
#include "open_production/open.h"
#include "production/production.h"
#include "user_files/files.h"

#define SYSTEM_FOLDER "System Volume Information"

static struct sl *sl;
#define RUN(call, ...)                                                                             \
    (sl = world_start(&desk.w, &desk.m.os),                                                        \
     world_finish(&desk.w, sl, call(sl, __VA_ARGS__, &desk.w.err)))

static sl_rc plain_offload(const char *roll)
{
    struct sl_offload job = world_offload_job(&desk.w);

    job.unplugged = &desk.unplugged;
    return world_offload_as(&desk.w, &desk.m.os, &job, roll, &desk.v);
}

static void offload_on_linux(const char *roll)
{
    disk_sync_all(&desk.m.disks[CARD]);
    desk_system(false);
    CHECK_EQ(plain_offload(roll), SL_OK);
    desk_system(true);
}

static sl_rc report(const char *roll, struct sl_report_files *got)
{
    const struct sl_report_output job = {
        .at = world_at(&desk.w, "abroad"), .kind = "csv", .out = "/back", .one_thread = true
    };

    return RUN(world_fetch_report, &job, roll, got);
}

/* ---- the verdict ---- */

/* SAFE-25, SAFE-26. Every keeper has a device= label. */
static void plain_offload__is_not_proved_and_unplugging_sends_nothing_again(void)
{
    struct sl_verdict_line line = { 0 };

    desk_reset();
    CHECK(plain_offload("A001") == SL_E_UNSAFE && desk_has_reason("no-proof"));
    sl_verdict_line_add_card(&line, "A001", desk.v.safe);
    sl_verdict_line_add_conditions(&line, desk.v.declared_disks, &desk.unplugged);
    CHECK(strcmp(sl_verdict_line_build_text(&line, false).text,
                 "copied, not proved: do not format: A001") == 0);
    CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("reading"));
    const unsigned shards = desk_shards(0);
    CHECK(desk_offload("A001") == SL_OK && desk_shards(0) == shards && !desk.was_busy);
    CHECK(desk.read_back[0] >= SL_SHARD_BYTES);
    CHECK(desk_check("A001", true, false) == SL_E_UNSAFE && desk_has_reason("no-proof"));
    CHECK(desk_check("A001", true, true) == SL_E_UNSAFE && desk_has_reason("no-proof"));
    CHECK(desk_check("A001", false, false) == SL_OK && desk.unplugged.card);
}

/* PAGE-12 */
static void repeated_plain_offload__reads_only_shards_that_a_guided_one_left_unread(void)
{
    for (unsigned guided = 0; guided < 2; guided++) {
        desk_reset();
        desk.user.refuses = 1u << SL_UNPLUG_PULL_CARD;
        CHECK_EQ(guided ? desk_offload("A001") : plain_offload("A001"), SL_E_UNSAFE);
        desk.read_back[0] = 0;
        CHECK(plain_offload("A001") == SL_E_UNSAFE && desk_has_reason("no-proof"));
        CHECK_EQ(desk.read_back[0] >= SL_SHARD_BYTES, guided == 1);
    }
}

static void plain_offload_to_too_few__is_not_called_copied(void)
{
    desk_reset();
    desk.m.disks[0].away = desk.m.disks[1].away = true;
    CHECK(plain_offload("A001") == SL_E_UNSAFE && desk_has_reason("too-few"));
    CHECK(!desk.unplugged.copied);
}

/* SAFE-25 */
static void roll_that_linux_proved__is_not_called_safe(void)
{
    static struct sl_report_files got;

    desk_reset();
    offload_on_linux("A001");
    CHECK_EQ(desk_check("A001", false, false), SL_OK);
    CHECK(desk_check("A001", true, true) == SL_E_UNSAFE && desk_has_reason("no-proof"));
    (void)report("camera/A001", &got);
    CHECK(got.count == 1 && !got.verdict.safe);
    CHECK(desk_check("A001", true, false) == SL_E_UNSAFE && desk.v.verified == 0);
}

/* SAFE-27 */
static void second_partition__withholds_the_verdict(void)
{
    desk_reset();
    desk.m.os.volumes = machine_volumes;
    desk.m.disks[CARD].parted = true;
    CHECK(plain_offload("A001") == SL_E_UNSAFE && !desk.unplugged.copied);
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("partition"));
}

static void keeper_on_the_disk_of_the_home__is_warned_of(void)
{
    desk_reset();
    memcpy(desk.m.disks[1].device, desk.m.disks[HOME].device, sizeof desk.m.disks[1].device);
    desk.user.built_in = 1u << 1;
    (void)desk_offload("A001");
    CHECK(world_said(&desk.w, "do not unplug the disk of keeper 'k2'") && desk.v.verified == 3);
}

static void add_drive_letters(void)
{
    static const char mounts[] = "36 35 8:17 / /media/F rw - exfat F rw\n"
                                 "37 35 8:33 / /media/G rw - exfat G rw\n";
    struct disk *proc = &desk.m.disks[PROC];

    disk_file(proc, "", "mountinfo", 0, 80);
    memcpy(proc->nodes[proc->count - 1].seen->at, mounts, sizeof mounts - 1);
    proc->nodes[proc->count - 1].seen->len = sizeof mounts - 1;
}

static void swap_letters(unsigned disk)
{
    if (disk == CARD || disk == 2)
        desk.m.disks[disk].path = disk == CARD ? "/media/G" : "/media/F";
}

/* SAFE-28 */
static void card_under_another_letter__is_found_but_a_copy_is_not_taken_for_it(void)
{
    desk_reset();
    add_drive_letters();
    desk.m.disks[CARD].path = "/media/F";
    desk.user.returning = swap_letters;
    CHECK(desk_offload("A001") == SL_OK && desk.unplugged.disks == 4 && desk.asked_again == 0);
    desk_reset();
    add_drive_letters();
    disk_copy(&desk.m.disks[BACK], &desk.m.disks[CARD]);
    desk.m.disks[BACK].path = "/media/G";
    desk.user.pretends = 1u << SL_UNPLUG_RETURN_CARD;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("card-not-read"));
}

static unsigned lists_left;
static const char *appearing;

static int folder_appears(struct machine *m, struct disk *d, enum fault_call call)
{
    if (d != &m->disks[CARD] || call != CALL_LIST || lists_left == 0 || --lists_left > 0)
        return 0;
    disk_add(&d->nodes[0], appearing, disk_node_new(d, true, 0755));
    disk_file(d, appearing, "IndexerVolumeGuid", 5, 80);
    d->nodes[0].mtime.tv_sec++;
    disk_sync_all(d);
    return 0;
}

/* SAFE-29 */
static void system_folder_that_appears_at_any_time__does_not_block(void)
{
    for (unsigned at = 1; lists_left == 0 && check_failures == 0; at += 2)
        for (unsigned ntfs = 0; ntfs < 2; ntfs++) {
            desk_reset();
            windows.ntfs = ntfs == 1;
            lists_left = at;
            appearing = SYSTEM_FOLDER;
            desk.m.trouble = folder_appears;
            CHECK(desk_offload("A001") == SL_OK || world_said(&desk.w, "safe to format"));
            desk_plug_all();
            CHECK(desk_restores("camera/A001"));
        }
    desk_reset();
    lists_left = 9;
    appearing = "PRIVATE";
    desk.m.trouble = folder_appears;
    CHECK_EQ(desk_offload("A001"), SL_E_BROKEN);
}

/* SAFE-30 */
static void repair_new_keeper_and_new_locker__work_and_say_what_is_unproved(void)
{
    static struct sl_repaired repaired;
    struct sl_locker_made made;
    struct sl_filled filled;

    desk_reset();
    offload_on_linux("A001");
    desk_flip(desk_object(0, SL_SHARD_BYTES), 9000);
    const struct sl_key_location at = world_at(&desk.w, "abroad");
    const struct sl_repair repair = { .at = at, .one_thread = true };
    CHECK(RUN(sl_repair_run, &repair, &repaired) == SL_OK || world_said(&desk.w, "repaired"));
    CHECK(repaired.keepers[0].rebuilt_shards == 1 && repaired.keepers[0].cached);
    const struct sl_keeper_add add = { .at = at, .keeper = "k5=/back" };
    CHECK_EQ(RUN(sl_keeper_add, &add, &filled, &(struct sl_absent_disks){ 0 }), SL_OK);
    CHECK(filled.weak > 0 && world_said(&desk.w, "is not proved"));
    const struct sl_locker_new locker = { .at = at, .name = "interviews" };
    CHECK_EQ(RUN(sl_new_locker, &locker, &made), SL_OK);
    CHECK(made.ready && world_said(&desk.w, "from its cache"));
    machine_boot(&desk.m, true);
    CHECK(desk_check("A001", false, false) == SL_OK && desk.v.verified == 5);
}

/* ---- names ---- */

/* The name of the restored file of this size, or "" unless there is exactly one. */
static const char *restored(size_t bytes)
{
    const struct disk *d = &desk.m.disks[BACK];
    const char *name = "";
    unsigned count = 0;

    for (const struct disk_node *n = d->nodes; n < d->nodes + d->count; n++)
        for (unsigned i = 0; i < n->names.count; i++) {
            const struct disk_node *file = &d->nodes[n->names.at[i].node];
            if (!file->folder && file->seen->len == bytes && count++ == 0)
                name = n->names.at[i].text;
        }
    return count == 1 ? name : "";
}

static void names_that_windows_cannot_hold__are_changed_and_no_file_is_lost(void)
{
    static const char *const names[] = {
        "Take.mov", "É.mov",       "auxiliary.wav", "com10",    "فیلم.mov", /* these stay */
        "take.mov", "é.mov",       "..\\up",        "a:b",      "a*b",      "a?b",    "a\"b",
        "a<b",      "a>b",         "a|b",           "a\tb",     "dot.",     "space ", "aux.wav",
        "NUL",      "com1.tar.gz", "lpt².txt",      "con .txt", "bad\xff"
    };
    const size_t count = sizeof names / sizeof *names, staying = 5;
    struct disk *card = &desk.m.disks[CARD];

    desk_reset();
    desk_system(false);
    for (size_t i = 0; i < count; i++)
        disk_file(card, "", names[i], i, 8 * (i + 1));
    disk_add(&card->nodes[0], "clip", disk_node_new(card, true, 0755));
    disk_file(card, "clip", "a.bin", 7, 808);
    offload_on_linux("A001");
    for (unsigned run = 0; run < 2; run++) {
        CHECK_EQ(world_restore(&desk.w, &desk.m.os, "camera/A001", "back", NULL), SL_OK);
        CHECK(world_said(&desk.w, "it is restored as 'aux~"));
        for (size_t i = 0; i < count; i++) {
            const char *name = restored(8 * (i + 1));
            CHECK(sl_windows_is_valid_name(sl_view_of(name)) &&
                  (strcmp(name, names[i]) == 0) == (i < staying));
        }
        CHECK(strcmp(restored(808), "a.bin") == 0 && strcmp(restored(70000), "a.bin") == 0);
    }
}

static void rolls_with_such_names__get_their_own_folders_and_reports(void)
{
    static const char *const rolls[] = { "A001", "a001", "day:1", "aux" };
    static struct sl_report_files got;

    desk_reset();
    for (size_t i = 0; i < 4; i++) {
        desk_card(i, 8 * (i + 1));
        offload_on_linux(rolls[i]);
    }
    for (unsigned run = 0; run < 2; run++)
        CHECK_EQ(world_restore(&desk.w, &desk.m.os, "camera", "back", NULL), SL_OK);
    for (size_t i = 0; i < 4; i++)
        CHECK(strcmp(restored(8 * (i + 1)), "a.bin") == 0);
    (void)report("camera/day:1", &got);
    CHECK(strcmp(got.files[0], "/back/day%3A1.csv") == 0 && world_said(&desk.w, "instead"));
    const struct sl_contact_file person = { .alias = "aux", .ignore_file_name = true };
    CHECK_EQ(RUN(sl_file_path_from_contact, &person, "/back", ".invite", got.files[0], 99), SL_OK);
    CHECK(strcmp(got.files[0], "/back/%61ux.invite") == 0);
}

static bool is_refused(sl_rc rc, const char *kind)
{
    return rc != SL_OK && (strcmp(desk.w.err.kind, kind) == 0 || world_said(&desk.w, kind)) &&
           desk.m.disks[BACK].count == 1;
}

static void typed_names_and_cloud_folders__are_refused_before_writing(void)
{
    static struct sl_report_files got;
    struct sl_split_done done;

    desk_reset();
    offload_on_linux("A001");
    CHECK_EQ(sl_windows_check_path(&desk.m.os, "E:\\film\\..\\day 1\\", NULL), SL_OK);
    CHECK(is_refused(RUN(sl_file_write_new, "/back/con.kit", sl_view_of("x")), "windows-name"));
    CHECK(
        is_refused(world_restore(&desk.w, &desk.m.os, "camera", "back/a.", NULL), "windows-name"));
    windows.synced = &desk.m.disks[BACK];
    CHECK(is_refused(world_restore(&desk.w, &desk.m.os, "camera", "back/a", NULL), "cloud-folder"));
    CHECK(is_refused(world_home(&desk.w, &desk.m.os, SL_KEY_FOLDER_ABROAD, "back/a/b"),
                     "cloud-folder"));
    CHECK(is_refused(report("camera/A001", &got), "cloud-folder"));
    const struct sl_split split = { world_at(&desk.w, "abroad"), "camera/A001/b", 100, 1,
                                    .out = "/back/b" };
    CHECK(is_refused(RUN(sl_split_piece, &split, &done), "cloud-folder"));
    const struct sl_decrypt decrypt = { .from.fd = -1, .in = "/card/b", .out = "/back/b" };
    CHECK(is_refused(RUN(sl_decrypt_file, &decrypt), "cloud-folder"));
}

/* ---- open files ---- */

static sl_rc open_scratch_files(struct sl *with, const struct sl_key_location *at,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(production) open = { 0 };
    SL_AUTO_FD one = { &desk.m.os, -1 }, two = one;

    SL_TRY(sl_production_open(with, at, &open, err));
    SL_TRY(sl_scratch_create_unnamed_file(open.home, open.vault, &one.fd, err));
    return sl_scratch_create_unnamed_file(open.home, open.vault, &two.fd, err);
}

static void two_scratch_files__can_be_open_at_once(void)
{
    desk_reset();
    const struct sl_key_location at = world_at(&desk.w, "abroad");
    CHECK_EQ(RUN(open_scratch_files, &at), SL_OK);
}

static void duplicate_of_a_keeper__can_be_left_out(void)
{
    unsigned others = 0;

    desk_reset();
    add_drive_letters();
    disk_copy(&desk.m.disks[BACK], &desk.m.disks[0]);
    desk.m.disks[BACK].path = "/media/G";
    const struct sl_key_location at = world_at(&desk.w, "abroad");
    CHECK(RUN(sl_keeper_choose_disk, &at, "k1", PATHS[0], &others) == SL_OK && others == 1);
}

static void no_command_above__was_blocked_by_its_own_open_files(void)
{
    CHECK_EQ(windows.self_blocked, 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(plain_offload__is_not_proved_and_unplugging_sends_nothing_again),
        CASE(repeated_plain_offload__reads_only_shards_that_a_guided_one_left_unread),
        CASE(plain_offload_to_too_few__is_not_called_copied),
        CASE(roll_that_linux_proved__is_not_called_safe),
        CASE(second_partition__withholds_the_verdict),
        CASE(keeper_on_the_disk_of_the_home__is_warned_of),
        CASE(card_under_another_letter__is_found_but_a_copy_is_not_taken_for_it),
        CASE(system_folder_that_appears_at_any_time__does_not_block),
        CASE(repair_new_keeper_and_new_locker__work_and_say_what_is_unproved),
        CASE(names_that_windows_cannot_hold__are_changed_and_no_file_is_lost),
        CASE(rolls_with_such_names__get_their_own_folders_and_reports),
        CASE(typed_names_and_cloud_folders__are_refused_before_writing),
        CASE(two_scratch_files__can_be_open_at_once),
        CASE(duplicate_of_a_keeper__can_be_left_out),
        CASE(no_command_above__was_blocked_by_its_own_open_files),
    };

    desk.windows = true;
    const int status = check_run(cases, sizeof cases / sizeof *cases);
    desk_end();
    return status;
}
