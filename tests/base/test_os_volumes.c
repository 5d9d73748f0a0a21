/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The partitions of a card, in a tree as the kernel's /sys has it, and their kinds: by udev's word,
 * or by the table itself. And which medium it is.
 */
#include "base/os_volumes.h"

#include "check.h"
#include "fake/folder.h"

static char root[FOLDER_TEXT];

static void make(const char *path, const char *text)
{
    char at[FOLDER_TEXT * 4];

    (void)snprintf(at, sizeof at, "%s/%s", root, path);
    for (char *slash = at + strlen(root) + 1; (slash = strchr(slash, '/')) != NULL; slash++) {
        *slash = '\0';
        (void)mkdir(at, 0700);
        *slash = '/';
    }
    CHECK(folder_write(at, text, strlen(text)) == 0);
}

static void partition(const char *name, const char *number, const char *sectors, const char *kind)
{
    char path[100], text[200];

    (void)snprintf(path, sizeof path, "sdx/%s/partition", name);
    make(path, "1\n");
    (void)snprintf(path, sizeof path, "sdx/%s/size", name);
    make(path, sectors);
    (void)snprintf(path, sizeof path, "sdx/%s/dev", name);
    make(path, number);
    if (kind == NULL)
        return;
    (void)snprintf(path, sizeof path, "udev/b%s", number);
    (void)snprintf(text, sizeof text, "E:ID_FS_TYPE=vfat\nE:ID_PART_ENTRY_TYPE=%s\n", kind);
    make(path, text);
}

static ssize_t look(const char *mine, struct sl_os_volume ret[4])
{
    struct sl_os_storage_removable of = { 0 };
    char udev[FOLDER_TEXT + 8];

    (void)snprintf(of.disk, sizeof of.disk, "%s/sdx", root);
    (void)snprintf(of.volume, sizeof of.volume, "%s", mine);
    (void)snprintf(udev, sizeof udev, "%s/udev", root);
    return sl_os_volumes_list_disk_partitions(&of, udev, ret, 4);
}

static void volumes__of_a_card_are_told_with_length_and_kind(void)
{
    struct sl_os_volume v[4];
    unsigned seen = 0;

    folder_new(NULL, root);
    make("sdx/size", "400000\n");
    make("sdx/queue/rotational", "0\n"); /* a folder that is no partition */
    partition("sdx1", "8:17", "409600", "C12A7328-F81F-11D2-BA4B-00A0C93EC93B");
    partition("sdx2", "8:18", "60000000", "ebd0a0a2-b9e5-4433-87c0-68b6b72699c7");
    partition("sdx3", "8:19", "2", NULL);
    CHECK_EQ(look("sdx2", v), 3);
    for (size_t i = 0; i < 3; i++) {
        seen |= 1u << (v[i].name[3] - '0');
        CHECK_EQ(v[i].reserved, strcmp(v[i].name, "sdx1") == 0);
        CHECK_EQ(v[i].holds_file, strcmp(v[i].name, "sdx2") == 0);
        CHECK(strcmp(v[i].name, "sdx2") != 0 || v[i].bytes == UINT64_C(60000000) * 512);
    }
    CHECK_EQ(seen, 14);
    folder_remove(root);
}

/* Formatted as a whole, with the names of an old table still there. */
static void volumes__under_a_file_system_over_the_whole_disk_are_none(void)
{
    struct sl_os_volume v[4];

    folder_new(NULL, root);
    partition("sdx1", "8:17", "409600", NULL);
    CHECK_EQ(look("sdx", v), 0);
    folder_remove(root);
}

static const uint8_t EFI[16] = { 0x28, 0x73, 0x2a, 0xc1, 0x1f, 0xf8, 0xd2, 0x11,
                                 0xba, 0x4b, 0x00, 0xa0, 0xc9, 0x3e, 0xc9, 0x3b };

static bool is_reserved(const uint8_t *table, size_t bytes, uint64_t at)
{
    char kind[40];

    sl_os_volumes_find_partition_type((struct sl_view){ table, bytes }, at, kind);
    return sl_os_volumes_is_reserved_type(kind);
}

static void table__says_which_partition_is_efis(void)
{
    static const uint8_t sign[8] = { 'E', 'F', 'I', ' ', 'P', 'A', 'R', 'T' };
    static uint8_t mbr[512], gpt[SL_PARTITION_TABLE_BYTES];

    mbr[510] = gpt[510] = 0x55;
    mbr[511] = gpt[511] = 0xaa;
    mbr[446 + 4] = 0x07;
    mbr[446 + 9] = 8; /* begins at sector 2048 */
    mbr[462 + 4] = 0xef;
    mbr[462 + 10] = 1; /* at 65536 */
    CHECK(!is_reserved(mbr, sizeof mbr, UINT64_C(2048) * 512));
    CHECK(is_reserved(mbr, sizeof mbr, UINT64_C(65536) * 512));
    CHECK(!is_reserved(mbr, 100, UINT64_C(65536) * 512)); /* cut */
    for (size_t sector = 512; sector <= 4096; sector += 3584) {
        memset(gpt + 512, 0, sizeof gpt - 512);
        gpt[446 + 4] = 0xee;
        memcpy(gpt + sector, sign, sizeof sign);
        gpt[sector + 72] = 2; /* its rows */
        gpt[sector + 80] = 128;
        gpt[sector + 84] = 128;
        memcpy(gpt + 2 * sector + 128, EFI, sizeof EFI);
        gpt[2 * sector + 128 + 32] = 40;
        CHECK(is_reserved(gpt, sizeof gpt, 40 * sector));
        CHECK(!is_reserved(gpt, sizeof gpt, 41 * sector));
        CHECK(!is_reserved(gpt, 2 * sector + 130, 40 * sector));
    }
}

/* ---- the medium ---- */

static void medium__is_a_card_only_where_it_was_made_to_be_taken_out(void)
{
    static const struct {
        const char *disk, *type;
        bool card;
    } rows[] = {
        { "pci0/usb2/2-1/host6/block/sdb", "0", true },
        { "pci0/mmc_host/mmc0/mmc0:0001/block/mmcblk0", "SD", true },
        { "pci0/mmc_host/mmc1/mmc1:0001/block/mmcblk1", "MMC", false }, /* a laptop's own disk */
        { "pci0/mmc_host/mmc2/mmc2:0001/block/mmcblk2", NULL, false },
        { "pci0/ata1/host0/block/sda", "0", false },
        { "virtual/block/loop0", NULL, false },
    };

    folder_new(NULL, root);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_os_storage_removable of = { 0 };
        struct sl_os_medium m;
        char path[FOLDER_TEXT];
        (void)snprintf(path, sizeof path, "%.200s/diskseq", rows[i].disk);
        make(path, i == 0 ? "17\n" : "no number\n");
        (void)snprintf(path, sizeof path, "%.200s/device/type", rows[i].disk);
        if (rows[i].type != NULL)
            make(path, rows[i].type);
        (void)snprintf(of.disk, sizeof of.disk, "%s/%s", root, rows[i].disk);
        sl_os_volumes_identify_medium(&of, &m);
        CHECK_EQ(m.card, rows[i].card);
        CHECK_EQ(m.number, i == 0 ? 17 : 0);
    }
    struct sl_os_medium none = { .number = 1, .card = true };
    sl_os_volumes_identify_medium(&(struct sl_os_storage_removable){ 0 }, &none);
    CHECK(none.number == 0 && !none.card); /* it was pulled out */
    folder_remove(root);
}

/* A block device at devices/PATH, which is also found by its name and by its number. */
static void block_device(const char *path, const char *number, const char *sectors)
{
    const char *name = strrchr(path, '/') + 1;
    char at[FOLDER_TEXT * 2], to[FOLDER_TEXT * 2];

    (void)snprintf(at, sizeof at, "devices/%s/dev", path);
    make(at, number);
    (void)snprintf(at, sizeof at, "devices/%s/size", path);
    make(at, sectors);
    (void)snprintf(at, sizeof at, "devices/%s/partition", path);
    if (strlen(name) > strlen("sda"))
        make(at, "1\n");
    (void)snprintf(to, sizeof to, "%s/devices/%s", root, path);
    (void)snprintf(at, sizeof at, "%s/class/block/%s", root, name);
    CHECK_EQ(symlink(to, at), 0);
    (void)snprintf(at, sizeof at, "%s/dev/block/%s", root, number);
    CHECK_EQ(symlink(to, at), 0);
}

static void removable__lists_the_volumes_that_could_be_mounted(void)
{
    struct sl_os_removable v[4];
    char udev[FOLDER_TEXT + 8];

    folder_new(NULL, root);
    make("class/block/.keep", "");
    make("dev/block/.keep", "");
    block_device("ata1/sda", "8:0", "900000"); /* built in */
    block_device("usb1/sdb", "8:16", "900000");
    block_device("usb1/sdb/sdb1", "8:17", "200000");
    make("udev/b8:17", "E:ID_PART_ENTRY_TYPE=0xef\n");
    block_device("usb1/sdb/sdb2", "8:18", "300000");
    block_device("usb1/sdb/sdb3", "8:19", "300000");
    make("devices/usb1/sdb/sdb3/holders/dm-0", ""); /* unlocked LUKS */
    block_device("usb2/sdc", "8:32", "0");          /* an empty card reader */
    block_device("usb3/sdd", "8:48", "500000");     /* without a partition table */
    (void)snprintf(udev, sizeof udev, "%s/udev", root);
    CHECK_EQ(sl_os_volumes_list_removable(root, udev, v, 4), 2);
    CHECK(strcmp(v[0].device, "/dev/sdb2") == 0 && strcmp(v[0].disk, "/dev/sdb") == 0);
    CHECK_EQ(v[0].bytes, UINT64_C(300000) * 512);
    CHECK(strcmp(v[1].device, "/dev/sdd") == 0 && !v[1].loop);
    folder_remove(root);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(volumes__of_a_card_are_told_with_length_and_kind),
        CASE(volumes__under_a_file_system_over_the_whole_disk_are_none),
        CASE(table__says_which_partition_is_efis),
        CASE(medium__is_a_card_only_where_it_was_made_to_be_taken_out),
        CASE(removable__lists_the_volumes_that_could_be_mounted),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
