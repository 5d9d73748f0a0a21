/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The guided offload, rule by rule (PAGE-1 to PAGE-11), on the simulated desk of
 * guided_offload_fixture.h: four keepers, of which any two restore, so that three different disks
 * must be read back.
 */
#include "api/guided_offload_fixture.h"
#include "base/verdict_line.h"

#define LARGE 9000000u /* two packs */

static bool last_line_is(const char *text)
{
    struct sl_verdict_line line = { 0 };

    (desk.v.kept ? sl_verdict_line_add_folder : sl_verdict_line_add_card)(&line, "A001",
                                                                          desk.v.safe);
    sl_verdict_line_add_conditions(&line, desk.v.declared_disks, &desk.unplugged);
    const struct sl_verdict_line_text got = sl_verdict_line_build_text(&line, true);
    if (strcmp(got.text, text) != 0)
        printf("# the last line is: %s\n", got.text);
    return strcmp(got.text, text) == 0 && got.result != SL_VERDICT_LINE_SAFE;
}

static sl_rc take_roll(void *who, const struct sl_status *, const struct sl_status_rolls *rolls,
                       struct sl_err *err)
{
    SL_TRY(sl_status_roll_unplugged(rolls, 0, &desk.unplugged, err));
    return sl_status_roll_at(rolls, 0, who, err);
}

static struct sl_status_roll status_list(void)
{
    const struct sl_key_location at = world_at(&desk.w, "abroad");
    struct sl *sl = world_start(&desk.w, &desk.m.os);
    struct sl_status_roll roll = { 0 };

    desk.unplugged = (struct sl_unplugged){ 0 };
    CHECK_EQ(
        world_finish(&desk.w, sl,
                     sl_status_show(sl, &at, SL_STATUS_LIST_ALL, take_roll, &roll, &desk.w.err)),
        SL_OK);
    return roll;
}

/* PAGE-3, PAGE-6, PAGE-7, PAGE-9, PAGE-10 */
static void all_steps__give_a_verdict_with_its_if_which_check_and_status_repeat(void)
{
    static const char line[] =
        "safe to format: A001, if you pulled 4 disks and the card, and the card is one drive";

    desk_reset();
    CHECK_EQ(desk_offload("A001"), SL_OK);
    CHECK(last_line_is(line) && desk.v.may_be_lost == 2 && !desk.was_busy);
    CHECK(desk.asked_for[SL_UNPLUG_PULL_DISK] == KEEPERS && desk.asked_again == 0);
    CHECK(desk.read_back[CARD] >= 70800);
    for (unsigned i = 0; i < KEEPERS; i++) /* and ejected after the last entry */
        CHECK(desk.read_back[i] >= SL_SHARD_BYTES && desk.m.disks[i].away);
    for (unsigned recall = 2; recall > 0; recall--) {
        CHECK_EQ(desk_check("A001", false, recall == 2), SL_OK);
        CHECK(last_line_is(line) && desk.v.declared_disks == 4);
    }
    const struct sl_status_roll roll = status_list();
    CHECK(roll.safe_by_lists && desk.unplugged.card && roll.declared_disks == 4);
    desk.unplugged = (struct sl_unplugged){ 0 }; /* a caller that knows only the verdict */
    CHECK(last_line_is("safe to format: A001, if 4 disks are what you said"));
    desk.m.disks[0].away = desk.m.disks[1].away = true;
    CHECK(desk_restores("camera/A001"));
}

/* PAGE-1 */
static void browser__never_says_safe_without_an_if(void)
{
    desk_reset();
    CHECK_EQ(world_offload(&desk.w, &desk.m.os, "A001", &desk.v), SL_E_UNSAFE);
    CHECK(desk_has_reason("memory") && desk_has_reason("keeper-memory"));
    CHECK_EQ(desk_check("A001", false, false), SL_E_UNSAFE);
    desk_system(false);
    desk_card(2, 70000);
    CHECK_EQ(world_offload(&desk.w, &desk.m.os, "B001", &desk.v), SL_OK);
    CHECK(desk.v.declared_disks == 0);
    CHECK_EQ(desk_check("B001", true, false), SL_E_UNSAFE);
    CHECK_EQ(desk_check("B001", true, true), SL_E_UNSAFE);
}

static int card_file_fails(struct machine *m, struct disk *d, enum fault_call call)
{
    return d == &m->disks[CARD] && call == CALL_PREADV && desk.asked_for[SL_UNPLUG_RETURN_CARD] > 0
               ? EIO
               : 0;
}

/* PAGE-2 */
static void file_that_cannot_be_read__withholds_the_verdict(void)
{
    desk_reset();
    struct disk *card = &desk.m.disks[CARD];
    card->bad_node = (unsigned)disk_look(card, 0, "CLIP/a.bin");
    card->bad_until = 5000;
    CHECK_EQ(desk_offload("A001"), SL_E_UNSAFE);
    CHECK(desk_has_reason("left-out") && !desk.unplugged.copied);
    CHECK_EQ(desk.asked_for[SL_UNPLUG_PULL_CARD], 0);
    desk_reset();
    desk.m.trouble = card_file_fails;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("card-not-read"));
}

/* PAGE-3, PAGE-4, PAGE-9 */
static void user_who_says_pulled_without_pulling__is_asked_again_and_proves_nothing(void)
{
    desk_reset();
    desk.user.pretends = 1u << SL_UNPLUG_PULL_CARD;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("card-not-pulled"));
    CHECK(desk.asked_again == 2 && last_line_is("copied, not proved: do not format: A001"));
    CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("reading"));

    desk.user.pretends = 1u << SL_UNPLUG_PULL_DISK;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("not-pulled"));
    CHECK(desk.asked_again == 2 && desk.v.verified == 0 && desk.unplugged.copied);
    CHECK_EQ(desk_check("A001", false, false), SL_OK); /* Linux verifies the disks itself */
    CHECK(last_line_is("safe to format: A001, if you pulled the card, and the card is one drive"));
    CHECK(desk.v.declared_disks > 0);
}

static uint64_t flicker_ns;

/* The first keeper is missing for two seconds after each request to pull a disk. */
static int flickers(struct machine *m, struct disk *, enum fault_call)
{
    static unsigned seen;

    if (seen != desk.asked_for[SL_UNPLUG_PULL_DISK])
        flicker_ns = m->now_ns + UINT64_C(2000000000);
    seen = desk.asked_for[SL_UNPLUG_PULL_DISK];
    m->disks[0].away = seen > 0 && m->now_ns < flicker_ns;
    return 0;
}

/* PAGE-4 */
static void disk_that_is_missing_for_less_than_3_seconds__has_not_gone(void)
{
    desk_reset();
    desk.user.pretends = 1u << SL_UNPLUG_PULL_DISK;
    desk.m.trouble = flickers;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk.v.verified == 0 && flicker_ns > 0);
}

/* PAGE-5 */
static void keepers_on_one_disk__count_once_whatever_their_labels_say(void)
{
    desk_reset();
    desk.user.device[1] = 0;
    CHECK(desk_offload("A001") == SL_OK && desk.v.verified == 4);
    CHECK(desk.unplugged.disks == 3 && desk.v.may_be_lost == 1);
    desk_reset();
    desk.user.device[1] = 0;
    desk.user.device[3] = 2;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("too-few"));
    CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("too-few"));
    desk.user.device[3] = 3; /* Linux detects that two of them merely shared a USB hub */
    CHECK(desk_check("A001", false, false) == SL_OK && desk.v.may_be_lost == 1);
}

/* PAGE-5, PAGE-10 */
static void keeper_on_the_card__never_counts_even_in_a_later_check(void)
{
    desk_reset();
    desk.user.device[0] = desk.user.device[1] = CARD;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("too-few"));
    CHECK(desk.v.verified == 2 && desk.asked_for[SL_UNPLUG_PULL_DISK] == 2);
    CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk.checked.keepers[0].on_card);
}

/* PAGE-5 */
static void disk_that_never_goes__does_not_count(void)
{
    desk_reset();
    desk.user.built_in = 1;
    CHECK(desk_offload("A001") == SL_OK && desk.v.verified == 3 && desk.unplugged.disks == 3);
    desk_reset();
    desk.user.built_in = 3;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("not-pulled"));
}

/* Two keepers still list their folders, as a stale mount does, but store nothing. */
static int two_are_stale(struct machine *m, struct disk *d, enum fault_call call)
{
    return d - m->disks < 2 && call == CALL_PWRITEV && m->disks[3].away ? EIO : 0;
}

/* PAGE-5 */
static void keeper_that_cannot_write_while_a_disk_is_out__does_not_count(void)
{
    desk_reset();
    desk.m.trouble = two_are_stale;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("unresponsive"));
    CHECK_EQ(desk.v.verified, 2);
}

static struct {
    unsigned disk, calls_before;
    enum fault_call call;
    bool happened;
} failing;

/* From some call on, one kind of call fails on one disk, until the unplugging begins. */
static int fails_while_copying(struct machine *m, struct disk *d, enum fault_call call)
{
    if (d != &m->disks[failing.disk] || call != failing.call ||
        desk.asked_for[SL_UNPLUG_PULL_CARD] > 0)
        return 0;
    if (failing.calls_before > 0) {
        failing.calls_before--;
        return 0;
    }
    failing.happened = true;
    return EIO;
}

static bool offload_said(const char *text)
{
    bool found = strstr(desk.w.heard, text) != NULL;

    for (unsigned i = 0; i < desk.v.reason_count; i++)
        found |= strstr(desk.v.reasons[i], text) != NULL;
    for (unsigned i = 0; i < desk.v.remark_count; i++)
        found |= strstr(desk.v.remarks[i], text) != NULL;
    return found;
}

/* Returns false if the copy has ended before the failure was due. */
static bool offload_with_failure(unsigned disk, enum fault_call call, unsigned calls_before)
{
    failing = (typeof(failing)){ disk, calls_before, call, false };
    desk.m.trouble = fails_while_copying;
    (void)desk_offload("A001");
    desk.m.trouble = NULL;
    desk_plug_all();
    return failing.happened;
}

static void disk_that_failed_during_the_copy__is_not_called_a_ram_disk(void)
{
    desk_reset();
    for (unsigned calls = 0; offload_with_failure(1, CALL_PWRITEV, calls); calls++) {
        CHECK(!desk.v.safe && !offload_said("not unplugged") && !offload_said("RAM disk"));
        CHECK(desk_offload("A001") == SL_OK && desk.v.verified == 4);
        CHECK(!offload_said("RAM disk"));
        desk_reset();
    }
}

/* While the spool cannot be listed, data may be waiting in it for any keeper. */
static void disk_that_was_never_asked_for__is_not_blamed_on_the_user(void)
{
    bool explained = false;

    for (unsigned calls = 0; !explained; calls++) {
        desk_reset();
        CHECK(offload_with_failure(1, CALL_PWRITEV, 1));
        if (!offload_with_failure(HOME, CALL_LIST, calls))
            break;
        CHECK(!offload_said("not unplugged"));
        explained = offload_said("could not be written in time");
    }
    CHECK(explained && desk.v.verified < 4);
}

static void returns_elsewhere(unsigned disk)
{
    static const char mounts[] = "36 35 8:17 / /media/F rw - exfat /dev/sdf1 rw\n";
    struct disk *proc = &desk.m.disks[PROC];

    if (disk == CARD)
        desk.m.disks[CARD].path = "/media/G";
    if (disk != 2)
        return;
    desk.m.disks[2].path = "/media/F";
    disk_file(proc, "", "mountinfo", 0, 48);
    memcpy(proc->nodes[proc->count - 1].seen->at, mounts, sizeof mounts - 1);
    proc->nodes[proc->count - 1].seen->len = sizeof mounts - 1;
}

/* PAGE-6 */
static void disk_and_card_that_return_elsewhere__are_recognised(void)
{
    desk_reset();
    desk.user.returning = returns_elsewhere;
    desk.user.card_at = "/media/G";
    CHECK(desk_offload("A001") == SL_OK && desk.unplugged.disks == 4);
}

static void disk_that_does_not_return__does_not_count(void)
{
    desk_reset();
    desk.user.stays_out = 3;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("not-back"));
}

static void returns_as_before(unsigned disk)
{
    if (disk == 1)
        disk_copy(&desk.m.disks[1], &desk.founded[1]);
}

static void returns_with_a_bit_of_a_shard_changed(unsigned disk)
{
    if (disk == 1)
        desk_flip(desk_object(1, SL_SHARD_BYTES), SL_SHARD_BYTES - 1);
}

static void returns_with_a_bit_of_an_entry_changed(unsigned disk)
{
    if (disk == 1)
        desk_flip(desk_object(1, SL_STORED_ENTRY_BYTES), 0);
}

/* PAGE-3, PAGE-6, SAFE-14 */
static void disk_that_returns_damaged__withholds_the_verdict_until_the_card_is_sent_again(void)
{
    static const struct {
        void (*returning)(unsigned disk);
        const char *reason;
    } rows[] = { { returns_as_before, "keeper-lacks" },
                 { returns_with_a_bit_of_a_shard_changed, "keeper-lies" },
                 { returns_with_a_bit_of_an_entry_changed, "keeper-lies" } };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        desk_reset();
        desk.user.returning = rows[i].returning;
        CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason(rows[i].reason));
        CHECK(desk.v.verified == 3 && last_line_is("do not format: A001"));
    }
    desk.user.returning = NULL;
    CHECK(desk_offload("A001") == SL_OK && desk.v.resumed_bytes == 0 && desk.v.verified == 4);
}

static int disconnects_once(struct machine *m, struct disk *d, enum fault_call call)
{
    if (d == &m->disks[1] && call == CALL_PREADV && desk.read_back[1] >= SL_STORED_ENTRY_BYTES &&
        desk.asked_for[SL_UNPLUG_RETURN_CARD] > 0) {
        d->away = true;
        m->trouble = NULL;
    }
    return 0;
}

static void cable_pulled_during_the_read_back__is_asked_for_again(void)
{
    desk_reset();
    desk.m.trouble = disconnects_once;
    CHECK(desk_offload("A001") == SL_OK && desk.v.verified == 4);
    CHECK(desk.asked_for[SL_UNPLUG_RETURN_DISK] == KEEPERS + 1 &&
          desk.read_back[1] >= SL_SHARD_BYTES);
}

/* PAGE-6 */
static void files_of_earlier_rolls__are_sent_and_read_back_again(void)
{
    desk_reset();
    desk.w.kit = NULL;
    desk.w.home = "abroad";
    desk_card(1, 2u << 20);
    desk_system(false);
    CHECK_EQ(world_offload(&desk.w, &desk.m.os, "A001", &desk.v), SL_OK);
    CHECK(world_offload(&desk.w, &desk.m.os, "A002", &desk.v) == SL_OK &&
          desk.v.referred_files > 0);
    CHECK(desk_offload("A003") == SL_OK && desk.v.referred_files == 0);
    CHECK(desk_check("A003", false, true) == SL_OK && desk.unplugged.card);
}

static void another_card_returns(unsigned disk)
{
    if (disk == CARD)
        desk_card(7, 70000);
}

static void card_returns_with_one_bit_changed(unsigned disk)
{
    struct disk *card = &desk.m.disks[CARD];

    if (disk == CARD) /* between the samples by which a card is recognised */
        desk_flip(&card->nodes[disk_look(card, 0, "CLIP/a.bin")], 5000);
}

static void card_returns_with_a_new_clip(unsigned disk)
{
    if (disk == CARD)
        disk_file(&desk.m.disks[CARD], "CLIP", "new.bin", 3, 800);
}

/* PAGE-7 */
static void card_that_is_not_the_same__withholds_the_verdict_here_and_in_check(void)
{
    static const struct {
        void (*returning)(unsigned disk);
        const char *reason;
    } rows[] = { { another_card_returns, "card-not-read" },
                 { card_returns_with_a_new_clip, "card-not-read" },
                 { card_returns_with_one_bit_changed, "card-differs" } };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        desk_reset();
        desk.user.returning = rows[i].returning;
        CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason(rows[i].reason));
        CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("reading"));
    }
}

/* MISREAD-2, MISREAD-4 */
static void card_that_differs__marks_its_roll_until_a_later_reading_agrees(void)
{
    desk_reset();
    desk.user.returning = card_returns_with_one_bit_changed;
    CHECK_EQ(desk_offload("A001"), SL_E_UNSAFE);
    CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("card-differs"));
    card_returns_with_one_bit_changed(CARD);
    desk.user.returning = NULL;
    CHECK_EQ(desk_offload("A001"), SL_OK);
    CHECK_EQ(desk_check("A001~1", false, false), SL_OK);
}

/* The card has been read by the time that the last keeper is. */
static int camera_records_meanwhile(struct machine *m, struct disk *d, enum fault_call call)
{
    if (d == &m->disks[3] && call == CALL_PREADV && desk.asked_for[SL_UNPLUG_RETURN_CARD] > 0 &&
        desk.read_back[3] >= SL_STORED_ENTRY_BYTES) {
        card_returns_with_a_new_clip(CARD);
        m->trouble = NULL;
    }
    return 0;
}

/* PAGE-7, SAFE-4 */
static void card_that_changes_while_the_disks_are_read__withholds_the_verdict(void)
{
    desk_reset();
    desk.m.trouble = camera_records_meanwhile;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("card-not-read"));
    CHECK(desk.v.verified == 4);
    CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("reading"));
}

/* What macOS or Windows does to a card that is put in. */
static void card_returns_with_system_files_and_other_times(unsigned disk)
{
    struct disk *card = &desk.m.disks[CARD];

    for (unsigned i = 0; disk == CARD && i < card->count; i++)
        card->nodes[i].mtime.tv_sec += 3600;
    if (disk == CARD)
        disk_file(card, "", ".DS_Store", 3, 800);
}

static void card_that_only_the_system_touched__is_the_same(void)
{
    desk_reset();
    desk.user.returning = card_returns_with_system_files_and_other_times;
    CHECK_EQ(desk_offload("A001"), SL_OK);
}

/* PAGE-8 */
static void no_to_a_question_about_the_card__withholds_the_verdict_here_and_in_check(void)
{
    for (unsigned step = SL_UNPLUG_SOURCE; step <= SL_UNPLUG_ONE_DRIVE; step++) {
        desk_reset();
        desk.user.refuses = 1u << step;
        CHECK_EQ(desk_offload("A001"), SL_E_UNSAFE);
        CHECK(desk_has_reason(step == SL_UNPLUG_SOURCE ? "beside" : "partition"));
        CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("left-out"));
    }
    desk_reset();
    desk_system(false); /* what the system knows is not overruled by a "yes" */
    desk.m.disks[CARD].parted = true;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("partition"));
}

/* PAGE-8. A browser shows nothing above the chosen folder, as if it were a disk of its own. */
static void yes_for_a_folder_that_cameras_put_on_cards__is_not_accepted_in_a_browser(void)
{
    static const struct {
        const char *path;
        bool phone, accepted;
    } rows[] = { { "/media/DCIM", false, false },     { "/media/Private", false, false },
                 { "/media/100CANON", false, false }, { "/media/CLIP", false, false },
                 { "/media/VIDEO", false, true },     { "/media/DCIM", true, true } };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        desk_reset();
        desk.m.disks[CARD].path = rows[i].path;
        desk.user.folder = rows[i].phone;
        desk.user.refuses = 1u << SL_UNPLUG_BEGIN;
        CHECK_EQ(desk_offload("A001"), SL_E_CANCELLED);
        CHECK_EQ(desk.asked_again == 0, rows[i].accepted);
    }
    desk.user.folder = false;
    desk.user.refuses = 0;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("beside"));
}

/* PAGE-9 */
static void phone__is_kept_and_nothing_is_cleared(void)
{
    desk_reset();
    desk.user.folder = true;
    CHECK(desk_offload("A001") == SL_OK && desk.asked_for[SL_UNPLUG_ONE_DRIVE] == 0);
    CHECK(last_line_is("kept: A001, if everything was really unplugged"));
    CHECK(desk_check("A001", false, false) == SL_OK && desk.v.kept && desk.unplugged.card);
    struct sl_offload job = world_offload_job(&desk.w);
    job.unplug = desk_answer;
    job.clear = true;
    CHECK_EQ(world_offload_as(&desk.w, &desk.m.os, &job, "A002", NULL), SL_E_USAGE);
}

/* PAGE-16 */
static void folder_on_this_computer__is_read_twice_where_it_is_and_kept(void)
{
    static const enum sl_unplug_step steps[] = { SL_UNPLUG_SOURCE, SL_UNPLUG_PULL_CARD };

    for (unsigned i = 0; i < 2; i++) {
        desk_reset();
        desk.user.local_at = 1u << steps[i];
        CHECK(desk_offload("A001") == SL_OK && desk.v.kept && desk.read_back[CARD] >= 2ull * 70800);
        CHECK(desk.asked_for[SL_UNPLUG_PULL_CARD] == i && !desk.asked_for[SL_UNPLUG_RETURN_CARD]);
        CHECK_EQ(desk.asked_for[SL_UNPLUG_PULL_DISK], KEEPERS);
        CHECK(strcmp(desk.v.remark_meanings[0].kinds[0], "read-in-place") == 0);
        CHECK(desk_check("A001", false, false) == SL_OK && desk.v.kept);
        CHECK(desk_restores("camera/A001"));
    }
    desk_reset();
    desk.user.local_at = 1u << SL_UNPLUG_SOURCE;
    desk.user.refuses = 1u << SL_UNPLUG_PULL_DISK;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("not-pulled"));
}

static int changes_before_its_second_read(struct machine *m, struct disk *, enum fault_call)
{
    struct disk *card = &m->disks[CARD];

    if (desk.asked_for[SL_UNPLUG_PULL_CARD] > 0) {
        desk_flip(&card->nodes[disk_look(card, 0, "CLIP/a.bin")], 40000);
        m->trouble = NULL;
    }
    return 0;
}

/* PAGE-16 */
static void folder_on_this_computer__that_reads_differently_is_not_kept(void)
{
    desk_reset();
    desk.user.local_at = 1u << SL_UNPLUG_PULL_CARD;
    desk.m.trouble = changes_before_its_second_read;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("card-differs"));
}

/* PAGE-15 */
static void steps_without_an_answer__count_only_after_one_claim(void)
{
    desk_reset();
    CHECK(desk_offload("A001") == SL_OK && desk.asked_for[SL_UNPLUG_CLAIM] == 0);
    for (unsigned denies = 0; denies < 2; denies++) {
        desk_reset();
        desk.user.says_nothing = true;
        desk.user.denies = denies;
        CHECK(desk_offload("A001") == SL_OK && desk.unplugged.disks == KEEPERS);
        CHECK_EQ(desk.asked_for[SL_UNPLUG_CLAIM], denies + 1);
        CHECK_EQ(desk.asked_for[SL_UNPLUG_PULL_DISK], (denies + 1) * KEEPERS);
    }
    desk_reset();
    desk.user.says_nothing = true;
    desk.user.refuses = 1u << SL_UNPLUG_CLAIM;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk.v.verified == 0);
    CHECK_EQ(desk_check("A001", false, false), SL_E_UNSAFE);
}

/* PAGE-15 */
static void partitions_that_are_ejected_one_by_one__are_not_separate_disks(void)
{
    static const unsigned shares_with[] = { 0, CARD };

    for (unsigned i = 0; i < 2; i++) {
        desk_reset();
        desk.user.says_nothing = true;
        desk.user.device[1] = shares_with[i];
        desk.user.device[3] = 2;
        CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("too-few"));
    }
}

/* PAGE-10 */
static void disks_that_are_not_ejected_at_the_end__lose_only_the_last_entries(void)
{
    desk_reset();
    desk.user.refuses = 1u << SL_UNPLUG_EJECT;
    CHECK(desk_offload("A001") == SL_OK && world_said(&desk.w, "eject each one"));
    machine_boot(&desk.m, true);
    CHECK(desk_restores("camera/A001"));
    CHECK(desk_check("A001", false, false) == SL_E_UNSAFE && desk_has_reason("unsaid"));
}

/* PAGE-10, SAFE-16 */
static void revoked_kit__cannot_make_a_roll_safe_by_its_declarations(void)
{
    desk_reset();
    desk.user.refuses = 1u << SL_UNPLUG_PULL_CARD;
    CHECK_EQ(desk_offload("A001"), SL_E_UNSAFE);
    CHECK_EQ(world_revoke(&desk.w, &desk.m.os), SL_OK);
    desk.user.refuses = 0;
    CHECK(desk_offload("A001") == SL_E_UNSAFE && desk_has_reason("revoked"));
    for (unsigned recall = 0; recall < 2; recall++)
        CHECK(desk_check("A001", false, recall) == SL_E_UNSAFE && desk_has_reason("reading"));
    desk_card(2, 70000);
    CHECK_EQ(desk_offload("B001"), SL_E_UNSAFE);
    CHECK(desk_check("B001", false, false) != SL_OK && !desk.v.safe);
}

/* PAGE-11 */
static void kill_at_each_step__proves_nothing_and_the_next_run_reads_everything_again(void)
{
    desk_reset();
    CHECK_EQ(desk_offload("A001"), SL_OK);
    const unsigned questions = desk.asked;
    for (unsigned at = 1; at <= questions; at += CHECK_SPARSE) {
        desk_reset();
        desk.user.dies_at = at;
        (void)desk_offload("A001");
        if (at < questions) /* the last one is asked after the verdict's entry */
            CHECK(desk_check("A001", false, true) != SL_OK);
        desk_plug_all();
        desk.user.dies_at = 0;
        CHECK(desk_offload("A001") == SL_OK && desk.asked == questions);
        CHECK_EQ(desk_shards(0), 1);
        for (unsigned i = 0; i < KEEPERS; i++)
            CHECK(desk.read_back[i] >= SL_SHARD_BYTES);
    }
}

static void giving_up_at_any_step__ends_in_do_not_format(void)
{
    desk_reset();
    for (unsigned at = 1; desk.asked_for[SL_UNPLUG_RETURN_CARD] == 0 || at == 1; at++) {
        desk_plug_all();
        desk.user.stops_at = at;
        CHECK_EQ(desk_offload("A001"), at <= 3 ? SL_E_CANCELLED : SL_E_UNSAFE);
    }
}

static int dies_at_the_second_pack(struct machine *m, struct disk *, enum fault_call)
{
    m->dead |= desk_shards(0) == 2;
    return 0;
}

static void first_shard_returns_changed(unsigned disk)
{
    struct disk *d = &desk.m.disks[1];
    unsigned i = desk.founded[1].count;

    while (disk == 1 && (d->nodes[i].folder || d->nodes[i].kept->len != SL_SHARD_BYTES))
        i++;
    if (disk == 1)
        desk_flip(&d->nodes[i], 9);
}

/* PAGE-11 */
static void resumed_offload__also_reads_back_what_the_killed_run_sent(void)
{
    for (unsigned damaged = 0; damaged < 2; damaged++) {
        desk_reset();
        desk_card(1, LARGE);
        desk.m.jump_ns = WORLD_PART_NS; /* each pack ends a part */
        desk.m.trouble = dies_at_the_second_pack;
        CHECK(desk_offload("A001") != SL_OK);
        desk_plug_all();
        desk.m.trouble = NULL;
        desk.user.returning = damaged ? first_shard_returns_changed : NULL;
        CHECK(desk_offload("A001") == (damaged ? SL_E_UNSAFE : SL_OK) && desk.v.resumed_bytes > 0);
        desk_plug_all();
        CHECK(damaged ? desk_has_reason("keeper-lies") : desk_restores("camera/A001"));
    }
}

/* PAGE-3 */
static void run_without_unplugging__is_resumed_and_read_back(void)
{
    desk_reset();
    CHECK_EQ(world_offload(&desk.w, &desk.m.os, "A001", NULL), SL_E_UNSAFE);
    CHECK(desk_offload("A001") == SL_OK && desk.v.resumed_bytes > 0);
}

static void missing_keeper__is_asked_for_before_anything_is_written(void)
{
    desk_reset();
    desk.m.disks[0].away = desk.m.disks[1].away = desk.m.disks[2].away = true;
    desk.user.stays_out = 7;
    CHECK(desk_offload("A001") == SL_E_RETRY && strcmp(desk.w.err.kind, "too-few") == 0);
    CHECK_EQ(desk_shards(3), 0);
    desk.user.stays_out = 1;
    CHECK(desk_offload("A001") == SL_OK && desk.v.keepers == 3 && desk_shards(HOME) == 0);
}

static void full_disk__stops_the_offload_which_resumes_when_there_is_space(void)
{
    desk_reset();
    desk_card(1, LARGE);
    desk.m.disks[1].full = true;
    CHECK(desk_offload("A001") == SL_E_RETRY && strcmp(desk.w.err.kind, "keepers-away") == 0);
    CHECK_EQ(desk.asked_for[SL_UNPLUG_PULL_CARD], 0);
    desk.m.disks[1].full = false;
    CHECK(desk_offload("A001") == SL_OK && desk.v.verified == 4);
}

static void second_card__needs_all_steps_again(void)
{
    desk_reset();
    CHECK_EQ(desk_offload("A001"), SL_OK);
    desk_card(2, 70000);
    desk.user.pretends = 1u << SL_UNPLUG_PULL_DISK;
    CHECK(desk_offload("A002") == SL_E_UNSAFE && desk.asked_for[SL_UNPLUG_CONNECT] == 1);
    desk.user.pretends = 0;
    CHECK_EQ(desk_offload("A002"), SL_OK);
    CHECK(desk_check("A001", false, false) == SL_OK && desk_restores("camera/A002"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(all_steps__give_a_verdict_with_its_if_which_check_and_status_repeat),
        CASE(browser__never_says_safe_without_an_if),
        CASE(file_that_cannot_be_read__withholds_the_verdict),
        CASE(user_who_says_pulled_without_pulling__is_asked_again_and_proves_nothing),
        CASE(disk_that_is_missing_for_less_than_3_seconds__has_not_gone),
        CASE(keepers_on_one_disk__count_once_whatever_their_labels_say),
        CASE(keeper_on_the_card__never_counts_even_in_a_later_check),
        CASE(disk_that_never_goes__does_not_count),
        CASE(keeper_that_cannot_write_while_a_disk_is_out__does_not_count),
        CASE(disk_that_failed_during_the_copy__is_not_called_a_ram_disk),
        CASE(disk_that_was_never_asked_for__is_not_blamed_on_the_user),
        CASE(disk_and_card_that_return_elsewhere__are_recognised),
        CASE(disk_that_does_not_return__does_not_count),
        CASE(disk_that_returns_damaged__withholds_the_verdict_until_the_card_is_sent_again),
        CASE(cable_pulled_during_the_read_back__is_asked_for_again),
        CASE(files_of_earlier_rolls__are_sent_and_read_back_again),
        CASE(card_that_differs__marks_its_roll_until_a_later_reading_agrees),
        CASE(card_that_is_not_the_same__withholds_the_verdict_here_and_in_check),
        CASE(card_that_changes_while_the_disks_are_read__withholds_the_verdict),
        CASE(card_that_only_the_system_touched__is_the_same),
        CASE(no_to_a_question_about_the_card__withholds_the_verdict_here_and_in_check),
        CASE(yes_for_a_folder_that_cameras_put_on_cards__is_not_accepted_in_a_browser),
        CASE(phone__is_kept_and_nothing_is_cleared),
        CASE(folder_on_this_computer__is_read_twice_where_it_is_and_kept),
        CASE(folder_on_this_computer__that_reads_differently_is_not_kept),
        CASE(steps_without_an_answer__count_only_after_one_claim),
        CASE(partitions_that_are_ejected_one_by_one__are_not_separate_disks),
        CASE(disks_that_are_not_ejected_at_the_end__lose_only_the_last_entries),
        CASE(revoked_kit__cannot_make_a_roll_safe_by_its_declarations),
        CASE(kill_at_each_step__proves_nothing_and_the_next_run_reads_everything_again),
        CASE(giving_up_at_any_step__ends_in_do_not_format),
        CASE(resumed_offload__also_reads_back_what_the_killed_run_sent),
        CASE(run_without_unplugging__is_resumed_and_read_back),
        CASE(missing_keeper__is_asked_for_before_anything_is_written),
        CASE(full_disk__stops_the_offload_which_resumes_when_there_is_space),
        CASE(second_card__needs_all_steps_again),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    desk_end();
    return status;
}
