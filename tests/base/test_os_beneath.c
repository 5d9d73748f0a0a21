/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The way down from a volume to its disks, in trees as the kernel's /sys has them, made here: this
 * machine need not have a RAID.
 */
#include "base/os_storage.h"

#include "check.h"
#include "fake/folder.h"

static char sys[FOLDER_TEXT];

static void make(const char *path, const char *text)
{
    char at[FOLDER_TEXT * 4];

    (void)snprintf(at, sizeof at, "%s/%s", sys, path);
    for (char *slash = at + strlen(sys) + 1; (slash = strchr(slash, '/')) != NULL; slash++) {
        *slash = '\0';
        (void)mkdir(at, 0700);
        *slash = '/';
    }
    if (text == NULL)
        (void)mkdir(at, 0700);
    else
        CHECK(folder_write(at, text, strlen(text)) == 0);
}

/* A block device at devices/PATH, found by its number. */
static void device(const char *path, const char *number, bool partition)
{
    char at[FOLDER_TEXT], to[FOLDER_TEXT * 4], text[32];

    (void)snprintf(at, sizeof at, "devices/%s/dev", path);
    (void)snprintf(text, sizeof text, "%s\n", number);
    make(at, text);
    (void)snprintf(at, sizeof at, "devices/%s/%s", path, partition ? "partition" : "slaves");
    make(at, partition ? "1\n" : NULL);
    make("dev/block", NULL);
    (void)snprintf(to, sizeof to, "%s/devices/%s", sys, path);
    (void)snprintf(at, sizeof at, "%.200s/dev/block/%s", sys, number);
    CHECK_EQ(symlink(to, at), 0);
}

static void slave(const char *of, const char *path)
{
    char at[FOLDER_TEXT * 4], to[FOLDER_TEXT * 4];

    (void)snprintf(to, sizeof to, "%s/devices/%s", sys, path);
    (void)snprintf(at, sizeof at, "%s/devices/%s/slaves/%s", sys, of, strrchr(path, '/') + 1);
    CHECK_EQ(symlink(to, at), 0);
}

static const char *disks(unsigned major_number, unsigned minor_number)
{
    static struct sl_os_storage b;

    sl_os_storage_describe_device(sys, major_number, minor_number, &b);
    return b.disks;
}

/* Two disks with a partition each, a RAID over both, an encrypted volume on that. */
static void make_machine(void)
{
    folder_new(NULL, sys);
    device("a/sda", "8:0", false);
    device("a/sda/sda1", "8:1", true);
    device("a/sdb", "8:16", false);
    device("a/sdb/sdb1", "8:17", true);
    device("v/md0", "9:0", false);
    slave("v/md0", "a/sda/sda1");
    slave("v/md0", "a/sdb/sdb1");
    device("v/dm-0", "254:0", false);
    slave("v/dm-0", "v/md0");
}

static void beneath__a_partition_is_its_disk(void)
{
    make_machine();
    CHECK(strcmp(disks(8, 0), "sda") == 0);
    CHECK(strcmp(disks(8, 17), "sdb") == 0);
    CHECK(strcmp(disks(7, 7), "") == 0);
    folder_remove(sys);
}

/* What is lost with either disk has the names of both, however many layers lie between. */
static void beneath__a_volume_has_the_names_of_all_its_disks(void)
{
    make_machine();
    const char *both = disks(9, 0);
    CHECK(strcmp(both, "sda+sdb") == 0 || strcmp(both, "sdb+sda") == 0);
    both = disks(254, 0);
    CHECK(strcmp(both, "sda+sdb") == 0 || strcmp(both, "sdb+sda") == 0);
    folder_remove(sys);
}

static void beneath__one_disk_twice_is_one(void)
{
    make_machine();
    device("v/dm-1", "254:1", false);
    slave("v/dm-1", "a/sda");
    slave("v/dm-1", "a/sda/sda1");
    CHECK(strcmp(disks(254, 1), "sda") == 0);
    folder_remove(sys);
}

/* Half a name would make two keepers of one loss. */
static void beneath__a_part_that_nobody_knows_makes_the_whole_unknown(void)
{
    struct sl_os_storage b;

    make_machine();
    device("v/dm-1", "254:1", false);
    slave("v/dm-1", "a/sda");
    make("devices/x/gone", NULL);
    slave("v/dm-1", "x/gone");
    CHECK(strcmp(disks(254, 1), "") == 0);
    device("v/loop0", "7:0", false);
    make("devices/v/loop0/loop/backing_file", "/nowhere/image (deleted)\n");
    sl_os_storage_describe_device(sys, 7, 0, &b);
    CHECK(strcmp(b.disks, "") == 0 && b.has_lower_cache);
    folder_remove(sys);
}

static void beneath__a_circle_ends(void)
{
    make_machine();
    device("v/dm-1", "254:1", false);
    slave("v/dm-1", "v/dm-1");
    CHECK(strcmp(disks(254, 1), "") == 0);
    folder_remove(sys);
}

static void beneath__compressed_memory_is_memory(void)
{
    struct sl_os_storage b;

    make_machine();
    device("v/zram0", "253:0", false);
    sl_os_storage_describe_device(sys, 253, 0, &b);
    CHECK(b.in_memory);
    sl_os_storage_describe_device(sys, 8, 0, &b);
    CHECK(!b.in_memory && !b.has_lower_cache);
    folder_remove(sys);
}

/* A card reader on USB and a disk on Thunderbolt say removable=0, as the disk in the machine does:
 * where they hang tells. */
static void beneath__what_hangs_outside_can_be_unplugged(void)
{
    static const struct {
        const char *path, *number;
        bool unplugs;
    } rows[] = {
        { "pci0000:00/0000:00:17.0/ata1/host0/block/sda", "8:0", false },
        { "pci0000:00/0000:00:14.0/usb2/2-1/host6/block/sdb", "8:16", true },
        { "pci0000:00/0000:00:1d.0/mmc_host/mmc0/mmc0:0001/block/mmcblk0", "179:0", true },
        { "pci0000:00/0000:00:1c.4/0000:05:00.0/nvme/nvme1/nvme1n1", "259:1", true },
        { "pci0000:00/0000:00:1d.4/0000:04:00.0/nvme/nvme0/nvme0n1", "259:0", false },
    };
    struct sl_os_storage b;
    char at[FOLDER_TEXT];

    folder_new(NULL, sys);
    make("devices/pci0000:00/0000:00:1c.4/0000:05:00.0/removable", "removable\n");
    make("devices/pci0000:00/0000:00:1d.4/0000:04:00.0/removable", "fixed\n");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        unsigned ma = 0, mi = 0;
        (void)snprintf(at, sizeof at, "devices/%s/removable", rows[i].path);
        device(rows[i].path, rows[i].number, false);
        make(at, "0\n");
        CHECK_EQ(sscanf(rows[i].number, "%u:%u", &ma, &mi), 2); /* NOLINT(cert-err34-c) */
        sl_os_storage_describe_device(sys, ma, mi, &b);
        CHECK_EQ(b.removable, rows[i].unplugs);
    }
    device("v/dm-0", "254:0", false); /* an encrypted volume on the card */
    slave("v/dm-0", rows[1].path);
    sl_os_storage_describe_device(sys, 254, 0, &b);
    CHECK(b.removable);
    folder_remove(sys);
}

static void beneath__zfs_and_its_like_keep_what_they_read(void)
{
    CHECK(sl_os_storage_always_caches(0x2fc12fc1));  /* ZFS */
    CHECK(sl_os_storage_always_caches(0x01021997));  /* 9p */
    CHECK(!sl_os_storage_always_caches(0xef53));     /* ext4 */
    CHECK(!sl_os_storage_always_caches(0x58465342)); /* XFS */
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(beneath__a_partition_is_its_disk),
        CASE(beneath__a_volume_has_the_names_of_all_its_disks),
        CASE(beneath__one_disk_twice_is_one),
        CASE(beneath__a_part_that_nobody_knows_makes_the_whole_unknown),
        CASE(beneath__a_circle_ends),
        CASE(beneath__compressed_memory_is_memory),
        CASE(beneath__what_hangs_outside_can_be_unplugged),
        CASE(beneath__zfs_and_its_like_keep_what_they_read),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
