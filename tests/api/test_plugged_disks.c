/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is plugged in: cards with their maker, clips and size, disks of keepers, other disks.
 */
#include <safelight.h>

#include "check.h"
#include "context/library_state.h"
#include "fake/os_fault.h"
#include "fake/plugged_disks.h"

#define SHOWN_MAX 8u

static struct sl_os os;
static char top[FOLDER_TEXT];

static struct shown { /* the last listing */
    struct sl_plugged is[SHOWN_MAX];
    char folder[SHOWN_MAX][64];
    unsigned count;
} shown;

static sl_rc keep(void *who, const struct sl_plugged *one, struct sl_err *err)
{
    (void)who;
    (void)err;
    CHECK(shown.count < SHOWN_MAX);
    (void)snprintf(shown.folder[shown.count], sizeof shown.folder[0], "%s", one->folder);
    shown.is[shown.count++] = *one;
    return SL_OK;
}

static sl_rc list(void)
{
    struct sl_callbacks talk = { 0 };
    struct sl *sl = NULL;

    shown.count = 0;
    CHECK_EQ(sl_library_start_with_os(&os, &talk, &sl, NULL), SL_OK);
    sl_rc rc = sl_plugged_list(sl, keep, NULL, NULL);
    sl_end(sl);
    return rc;
}

static bool in_memory, ntfs, read_only;

/* Wherever this machine has its temporary files. */
static int space_of_disk(void *self, int fd, struct sl_os_space *ret)
{
    int rc = sl_os_real()->space(self, fd, ret);

    ret->in_memory = in_memory;
    ret->ntfs = ntfs;
    ret->read_only = read_only;
    return rc;
}

static void begin(void)
{
    folder_new(NULL, top);
    os = *sl_os_real();
    os.space = space_of_disk;
    in_memory = ntfs = read_only = false;
    plugged_begin(&os, top);
}

/* A file of 1000 bytes of the 8th of March 2026, about noon wherever this runs. */
static void put(const char *folder, const char *name)
{
    const struct timespec noon = { .tv_sec = 1772971200 }, times[2] = { noon, noon };
    static const char bytes[1000];
    char path[FOLDER_TEXT];

    plugged_make(folder);
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    CHECK_EQ(folder_write(plugged_path(path), bytes, sizeof bytes), 0);
    CHECK_EQ(utimensat(AT_FDCWD, plugged_path(path), times, 0), 0);
}

static void plugged__is_nothing_where_nothing_is(void)
{
    begin();
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 0);
    folder_remove(top);
}

static void plugged__a_card_has_maker_clips_size_and_reel(void)
{
    begin();
    plugged_add("/media/ana/Untitled", "exfat");
    put("/media/ana/Untitled/XDROOT/Clip", "A004C001_260308AB.MXF");
    put("/media/ana/Untitled/XDROOT/Clip", "A004C002_260308AB.MXF");
    put("/media/ana/Untitled/XDROOT/Clip", "A004C002_260308ABM01.XML");
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 1);
    CHECK(strcmp(shown.folder[0], "/media/ana/Untitled") == 0);
    CHECK(shown.is[0].card);
    CHECK(strcmp(shown.is[0].card_type, "sony-xdcam") == 0);
    CHECK(strcmp(shown.is[0].vendor, "Sony XDCAM (XDROOT)") == 0);
    CHECK_EQ(shown.is[0].clips, 2);
    CHECK_EQ(shown.is[0].files, 3);
    CHECK_EQ(shown.is[0].bytes, 3000);
    CHECK(strcmp(shown.is[0].roll, "A004") == 0);
    folder_remove(top);
}

/* "2026-03-08-1200", by the clock of wherever this runs. */
static bool is_of_that_noon(const char *roll)
{
    return strncmp(roll, "2026-03-08-", 11) == 0 && strspn(roll + 11, "0123456789") == 4;
}

static void plugged__a_card_without_a_reel_has_the_minute_of_its_newest_clip(void)
{
    begin();
    plugged_add("/run/media/ana/EOS", "vfat");
    put("/run/media/ana/EOS/DCIM/100CANON", "MVI_0001.MP4");
    put("/run/media/ana/EOS/DCIM/100CANON", ".DS_Store");
    plugged_make("/run/media/ana/EOS/MISC"); /* what the camera writes at other times */
    CHECK_EQ(folder_write(plugged_path("/run/media/ana/EOS/MISC/AUTPRINT.MRK"), "x", 1), 0);
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 1);
    CHECK(strcmp(shown.is[0].card_type, "canon") == 0);
    CHECK(is_of_that_noon(shown.is[0].roll) && strlen(shown.is[0].roll) == 15);
    folder_remove(top);
}

/* Clearing one was interrupted with clips on it, the other one's without any. */
static void plugged__a_card_that_was_half_cleared_says_so(void)
{
    begin();
    plugged_add("/media/ana/A", "vfat");
    put("/media/ana/A/DCIM/100CANON", "MVI_0001.MP4");
    plugged_add("/media/ana/B", "vfat");
    plugged_add("/media/ana/C", "vfat");
    CHECK_EQ(folder_write(plugged_path("/media/ana/A/FILL0000.BIN"), "", 0), 0);
    CHECK_EQ(folder_write(plugged_path("/media/ana/B/FILL0000.BIN"), "", 0), 0);
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 3);
    CHECK(shown.is[0].half_cleared && shown.is[0].card && shown.is[0].clips == 1);
    CHECK(shown.is[1].half_cleared && !shown.is[1].card);
    CHECK(!shown.is[2].half_cleared);
    folder_remove(top);
}

/* Two cameras that ended in one minute, and two that both began with reel A004. */
static void plugged__no_two_cards_are_proposed_one_name(void)
{
    begin();
    for (unsigned i = 0; i < 4; i++) {
        char folder[64];
        (void)snprintf(folder, sizeof folder, "/media/ana/CARD%u", i);
        plugged_add(folder, "exfat");
        (void)snprintf(folder, sizeof folder, "/media/ana/CARD%u/%s", i,
                       i % 2 == 0 ? "DCIM/100CANON" : "XDROOT/Clip");
        put(folder, i % 2 == 0 ? "MVI_0001.MP4" : "A004C001_260308AB.MXF");
    }
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 4);
    CHECK(is_of_that_noon(shown.is[0].roll) && shown.is[0].roll[15] == '\0');
    CHECK(strcmp(shown.is[1].roll, "A004") == 0);
    CHECK(is_of_that_noon(shown.is[2].roll) && strcmp(shown.is[2].roll + 15, "-2") == 0);
    CHECK(strcmp(shown.is[3].roll, "A004-2") == 0);
    folder_remove(top);
}

static void plugged__a_card_without_clips_is_still_a_card(void)
{
    begin();
    plugged_add("/media/ana/NEW", "exfat");
    plugged_make("/media/ana/NEW/XDROOT/Clip");
    CHECK_EQ(list(), SL_OK);
    CHECK(shown.count == 1 && shown.is[0].card);
    CHECK_EQ(shown.is[0].clips, 0);
    CHECK(strcmp(shown.is[0].roll, "") == 0);
    folder_remove(top);
}

/* With copies of clips beside it, too: a keeper's disk is never offered to be offloaded. */
static void plugged__a_disk_of_a_keeper_is_no_card(void)
{
    begin();
    plugged_add("/media/ana/RED", "ext4");
    plugged_make("/media/ana/RED/film/00112233445566778899aabbccddeeff/f");
    put("/media/ana/RED/old/DCIM/100CANON", "MVI_0001.MP4");
    plugged_add("/media/ana/BLUE", "ext4");
    put("/media/ana/BLUE/letters", "to-ana.txt");
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 2);
    CHECK(!shown.is[0].card && shown.is[0].keepers == 1);
    CHECK(!shown.is[1].card && shown.is[1].keepers == 0);
    CHECK(shown.is[1].free_bytes > 0);
    folder_remove(top);
}

static void plugged__names_like_md5_sums_make_no_keeper(void)
{
    begin();
    plugged_add("/media/ana/SD", "exfat");
    put("/media/ana/SD/DCIM/100CANON", "MVI_0001.MP4");
    put("/media/ana/SD/.cache", "00112233445566778899aabbccddeeff");
    put("/media/ana/SD/.cache/10112233445566778899aabbccddeeff", "f");
    plugged_make("/media/ana/SD/20112233445566778899aabbccddeeff");
    plugged_make("/media/ana/SD/30112233445566778899aabbccddeeff/files");
    plugged_add("/media/ana/RED", "ext4");
    plugged_make("/media/ana/RED/00112233445566778899aabbccddeeff/s (1)");
    CHECK_EQ(list(), SL_OK);
    CHECK(shown.is[0].card && shown.is[0].keepers == 0);
    CHECK_EQ(shown.is[1].keepers, 1);
    folder_remove(top);
}

/* As the kernel's NTFS drivers report it. A card is never a keeper, so it gets no warning. */
static void plugged__warns_of_a_disk_that_is_ntfs_or_read_only(void)
{
    begin();
    plugged_add("/media/ana/RED", "ntfs3");
    plugged_add("/media/ana/CARD", "ntfs3");
    put("/media/ana/CARD/DCIM/100CANON", "MVI_0001.MP4");
    CHECK_EQ(list(), SL_OK);
    CHECK(strcmp(shown.is[0].warning_kind, "") == 0);
    read_only = true;
    CHECK_EQ(list(), SL_OK);
    CHECK(strcmp(shown.is[0].warning_kind, "read-only") == 0);
    ntfs = true;
    CHECK_EQ(list(), SL_OK);
    CHECK(strcmp(shown.is[0].warning_kind, "read-only") == 0);
    read_only = false;
    CHECK_EQ(list(), SL_OK);
    CHECK(strcmp(shown.is[0].warning_kind, "ntfs") == 0);
    CHECK(strstr(shown.is[0].warning, "formatted as exFAT") != NULL);
    CHECK(strcmp(shown.is[1].warning_kind, "") == 0);
    folder_remove(top);
}

static void plugged__shows_once_what_is_mounted_twice_and_says_what_is_shut(void)
{
    begin();
    plugged_add("/media/ana/RED", "ext4");
    plugged_list("/media/ana/RED", "ext4");
    plugged_list("/media/ana/GONE", "ext4");
    put("/media/ana", "SHUT");
    plugged_list("/media/ana/SHUT", "ext4");
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 2);
    CHECK(strcmp(shown.folder[1], "/media/ana/SHUT") == 0);
    CHECK(shown.is[1].trouble[0] != '\0' && shown.is[0].trouble[0] == '\0');
    folder_remove(top);
}

static void plugged__memory_is_no_disk(void)
{
    begin();
    plugged_add("/media/ana/RED", "tmpfs");
    in_memory = true;
    CHECK_EQ(list(), SL_OK);
    CHECK_EQ(shown.count, 0);
    folder_remove(top);
}

static struct os_fault fault;

static int failing_space_of_disk(void *self, int fd, struct sl_os_space *ret)
{
    return fault_step(self, CALL_SPACE, fd) < 0 ? -1 : space_of_disk(NULL, fd, ret);
}

static void fail_call(uint64_t number)
{
    os_fault_start(&fault,
                   FAULT_BIT(CALL_OPEN) | FAULT_BIT(CALL_READ) | FAULT_BIT(CALL_LIST) |
                       FAULT_BIT(CALL_FSTATAT) | FAULT_BIT(CALL_SPACE),
                   FAULT_ERRNO, number, EIO);
    os = fault.os;
    os.space = failing_space_of_disk;
    plugged_begin(&os, top);
}

/* Setup would offer a disk without keepers for the key. */
static void plugged__a_read_error_hides_no_disk_or_keeper(void)
{
    uint64_t number = 0;

    begin();
    plugged_add("/media/ana/RED", "ext4");
    plugged_make("/media/ana/RED/film/0123456789abcdef0123456789abcdef/f");
    do {
        fail_call(++number);
        CHECK(list() != SL_OK ||
              (shown.count == 1 && (shown.is[0].keepers == 1 || shown.is[0].trouble[0] != '\0')));
    } while (os_fault_hit(&fault));
    CHECK(number > 10 && shown.is[0].keepers == 1);
    folder_remove(top);
}

static void note_message(void *said, enum sl_level, const char *)
{
    *(bool *)said = true;
}

static void check_that_no_error_selects_the_other_kit(sl_rc undisturbed)
{
    const struct sl_key_location at = { .key_folder = "/mnt/home" };
    uint64_t number = 0;
    sl_rc rc = SL_OK;

    plugged_add("/media/ana/STICK", "vfat");
    put("/media/ana/STICK", "stranger.kit");
    do {
        bool said = false;
        struct sl_callbacks talk = { .ctx = &said, .message = note_message };
        struct sl *sl = NULL;
        char kit[SL_KIT_PATH_BYTES] = "";
        fail_call(++number);
        CHECK_EQ(sl_library_start_with_os(&os, &talk, &sl, NULL), SL_OK);
        rc = sl_kit_find(sl, &at, NULL, kit, NULL);
        sl_end(sl);
        CHECK(kit[0] == '\0' || (said && undisturbed != SL_OK));
    } while (os_fault_hit(&fault));
    CHECK_EQ(rc, undisturbed);
}

static void default_kit__never_replaces_an_unreadable_production(void)
{
    begin();
    put("/mnt/home/productions/film", "vault.age");
    check_that_no_error_selects_the_other_kit(SL_OK);
    folder_remove(top);
}

static void default_kit__does_not_silently_replace_an_unreadable_kit(void)
{
    begin();
    put("/mnt/home", "film.kit");
    check_that_no_error_selects_the_other_kit(SL_E_USAGE);
    folder_remove(top);
}

static void several_kits__are_each_named_in_full_or_counted(void)
{
    const struct sl_key_location at = { .key_folder = "/mnt/home" };
    struct sl_callbacks talk = { 0 };
    struct sl_err err = { 0 };
    struct sl *sl = NULL;
    char kit[SL_KIT_PATH_BYTES], name[32], rest[32];
    unsigned named = 0;

    begin();
    for (unsigned set = 1; set <= 12; set++) {
        (void)snprintf(name, sizeof name, "camera-set%u.kit", set);
        put("/mnt/home", name);
    }
    CHECK_EQ(sl_library_start_with_os(&os, &talk, &sl, NULL), SL_OK);
    CHECK_EQ(sl_kit_find(sl, &at, NULL, kit, &err), SL_E_USAGE);
    for (const char *line = err.text; (line = strstr(line + 1, "--kit ")) != NULL; named++)
        CHECK(strncmp(line + strcspn(line, "\n") - 4, ".kit", 4) == 0);
    (void)snprintf(rest, sizeof rest, ".kit\n  and %u more", 12 - named);
    CHECK(named > 0 && strstr(err.text, rest) != NULL);
    sl_end(sl);
    folder_remove(top);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(plugged__is_nothing_where_nothing_is),
        CASE(plugged__a_card_has_maker_clips_size_and_reel),
        CASE(plugged__a_card_without_a_reel_has_the_minute_of_its_newest_clip),
        CASE(plugged__a_card_that_was_half_cleared_says_so),
        CASE(plugged__no_two_cards_are_proposed_one_name),
        CASE(plugged__a_card_without_clips_is_still_a_card),
        CASE(plugged__a_disk_of_a_keeper_is_no_card),
        CASE(plugged__names_like_md5_sums_make_no_keeper),
        CASE(plugged__warns_of_a_disk_that_is_ntfs_or_read_only),
        CASE(plugged__shows_once_what_is_mounted_twice_and_says_what_is_shut),
        CASE(plugged__memory_is_no_disk),
        CASE(plugged__a_read_error_hides_no_disk_or_keeper),
        CASE(default_kit__never_replaces_an_unreadable_production),
        CASE(default_kit__does_not_silently_replace_an_unreadable_kit),
        CASE(several_kits__are_each_named_in_full_or_counted),
    };
    return check_run(cases, sizeof cases / sizeof *cases);
}
