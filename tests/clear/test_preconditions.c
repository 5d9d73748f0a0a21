/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a card and its disk say against clearing it: each thing alone, on a card that otherwise may
 * be cleared.
 */
#include "fixture.h"

static void refused(enum sl_clear_refusal why)
{
    struct sl_clear_snapshot seen;

    CHECK_EQ(scene_look(&seen), SL_OK);
    CHECK_EQ(scene_judge(&seen), why);
    fat_end(&card);
}

static void look__finds_nothing_against_a_cameras_card(void)
{
    struct sl_clear_snapshot seen, again;

    scene_new();
    CHECK_EQ(scene_look(&seen), SL_OK);
    CHECK_EQ(seen.facts.files, 6);
    CHECK_EQ(seen.bytes, (FAT_CLUSTERS - 2ull) * FAT_CLUSTER);
    CHECK(strcmp(seen.camera.id, "sony-xavc") == 0 && seen.camera.clips == 2);
    CHECK_EQ(scene_look(&again), SL_OK);
    CHECK(sl_clear_is_same_card(&seen, &again));
    CHECK_EQ(card.writes, 0);
    again.medium = seen.medium = 0; /* nobody knows which card it is */
    CHECK(!sl_clear_is_same_card(&seen, &again));
    refused(SL_CLEAR_ALLOWED);
}

/* ---- the disk ---- */

static void look__refuses_by_where_it_is_mounted(void)
{
    static const struct {
        const char *mounts;
        enum sl_clear_refusal why;
    } rows[] = {
        { "36 35 8:17 / /boot/efi rw - vfat /dev/sda1 rw\n", SL_CLEAR_NOT_REMOVABLE },
        { "36 35 8:17 / " FAT_CARD " rw - vfat /dev/sdb1 rw\n"
          "37 35 8:17 / /run/live/medium rw - vfat /dev/sdb1 rw\n",
          SL_CLEAR_NOT_REMOVABLE },
        { "36 35 8:17 / " FAT_CARD " rw - vfat /dev/sdb1 rw\n"
          "37 35 8:17 / /mnt rw - vfat /dev/sdb1 rw\n",
          SL_CLEAR_NOT_REMOVABLE },
        { "", SL_CLEAR_NOT_REMOVABLE },
        { "36 35 8:17 / " FAT_CARD " ro - vfat /dev/sdb1 ro\n", SL_CLEAR_WRITE_PROTECTED },
        { "36 35 8:17 /DCIM " FAT_CARD " rw - vfat /dev/sdb1 rw\n", SL_CLEAR_NOT_WHOLE_CARD },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        scene_new();
        card.mounts = rows[i].mounts;
        refused(rows[i].why);
    }
}

static struct sl_os_medium medium;

static int other_medium(void *self, int fd, struct sl_os_medium *ret)
{
    (void)self;
    (void)fd;
    *ret = medium;
    return 0;
}

static ssize_t two_volumes(void *self, int fd, struct sl_os_volume *ret, size_t room)
{
    (void)fat_volumes(self, fd, ret, room);
    ret[1] = (struct sl_os_volume){ .name = "sdb2", .bytes = 1, .reserved = true };
    return 2;
}

static ssize_t no_volumes(void *self, int fd, struct sl_os_volume *ret, size_t room)
{
    (void)self;
    (void)fd;
    (void)ret;
    (void)room;
    return -1;
}

static void look__refuses_by_the_medium(void)
{
    static const struct {
        struct sl_os_medium is;
        enum sl_clear_refusal why;
    } rows[] = {
        { { SL_OS_FS_EXFAT, 7, true }, SL_CLEAR_ALLOWED },
        { { SL_OS_FS_OTHER, 7, true }, SL_CLEAR_NOT_FAT },
        { { SL_OS_FS_FAT, 0, true }, SL_CLEAR_NOT_REMOVABLE },
        { { SL_OS_FS_FAT, 7, false }, SL_CLEAR_NOT_REMOVABLE },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        scene_new();
        medium = rows[i].is;
        card.os.medium = other_medium;
        refused(rows[i].why);
    }
    scene_new();
    card.os.volumes = two_volumes; /* also one that belongs to nobody */
    refused(SL_CLEAR_NOT_WHOLE_CARD);
    scene_new();
    card.os.volumes = no_volumes;
    refused(SL_CLEAR_NOT_WHOLE_CARD);
}

static void look__refuses_a_folder_of_a_card(void)
{
    scene_new();
    named = FAT_CARD "/PRIVATE";
    refused(SL_CLEAR_NOT_WHOLE_CARD);
    named = FAT_CARD;
}

/* ---- what lies on it ---- */

static void put_text(const char *path, const char *text)
{
    fat_put(&card, path, 0, strlen(text));
    struct fat_node *n = &card.now->nodes[fat_look(&card, -1, path)];
    memcpy(card.now->at[n->first], text, strlen(text));
}

/* Whoever lost these lost the film: the card's roll holds a copy that only they open. */
static void look__refuses_where_a_key_or_a_keeper_lies(void)
{
    static const char *const texts[] = { "age-encryption.org/v1\n-> scrypt ",
                                         "-----BEGIN AGE ENCRYPTED FILE-----\n",
                                         "safelight-home 1\nalias film\n",
                                         "# created: today\nAGE-SECRET-KEY-1QQQQ",
                                         "-----BEGIN OPENSSH PRIVATE KEY-----\n" };

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        scene_new();
        put_text("PRIVATE/notes.txt", texts[i]); /* whatever it is called */
        refused(SL_CLEAR_KEY_OR_KEEPER);
    }
    scene_new();
    put_text("0123456789abcdef0123456789abcdef/f/00/x", "nothing");
    refused(SL_CLEAR_KEY_OR_KEEPER);
    scene_new();
    put_text("PRIVATE/notes.txt", "bring the age of the actors");
    refused(SL_CLEAR_ALLOWED);
}

static void look__refuses_what_no_camera_wrote(void)
{
    fat_start(&card);
    fat_put(&card, "letters/to Parisa.txt", 1, 9000);
    refused(SL_CLEAR_NOT_FROM_CAMERA);
    scene_new(); /* a disk that somebody carries about, and has clips on as well */
    fat_put(&card, "films/holiday.iso", 1, 9000);
    card.now->nodes[fat_look(&card, -1, "films/holiday.iso")].size = SL_CARD_CLIP_BYTES_MIN;
    refused(SL_CLEAR_NOT_FROM_CAMERA);
    scene_new(); /* what cameras put beside their clips has many names, and is small */
    fat_put(&card, "MISC/AUTPRINT.MRK", 1, 9000);
    refused(SL_CLEAR_ALLOWED);
}

/* Somebody may have formatted it too early: what is beneath can still be saved. */
static void look__refuses_an_empty_card_without_the_mark(void)
{
    fat_start(&card);
    refused(SL_CLEAR_EMPTY);
    fat_start(&card);
    fat_put(&card, "FILL0000.BIN", 1, 0);
    refused(SL_CLEAR_ALLOWED);
    fat_start(&card);
    fat_put(&card, "FILL0000.BIN", 1, 64); /* no mark of ours */
    refused(SL_CLEAR_NOT_FROM_CAMERA);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(look__finds_nothing_against_a_cameras_card),
        CASE(look__refuses_by_where_it_is_mounted),
        CASE(look__refuses_by_the_medium),
        CASE(look__refuses_a_folder_of_a_card),
        CASE(look__refuses_where_a_key_or_a_keeper_lies),
        CASE(look__refuses_what_no_camera_wrote),
        CASE(look__refuses_an_empty_card_without_the_mark),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
