/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the partitions of a disk, because formatting a card erases all of them.
 *
 * Any user can get a partition's type from udev. Without udev (a live system, a container), the
 * type comes from the partition table, which requires read access to the disk.
 */
#include "base/os_volumes.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/sysmacros.h>
#include <unistd.h>

/* /sys counts in this unit, whatever the disk's real sector size is. */
#define SECTOR_BYTES         512u
#define MBR_ENTRIES_OFFSET   446u
#define MBR_SIGNATURE_OFFSET 510u
#define MBR_TYPE_GPT         0xeeu
#define GPT_SIGNATURE        "EFI PART"
#define GPT_ENTRY_BYTES      128u
#define GPT_ENTRIES_MAX      128u
/* Smaller partitions hold only system data such as boot loaders. */
#define VOLUME_BYTES_MIN     (16u << 20)

/* ---- recognising partition types that are reserved for the system ---- */

bool sl_os_volumes_is_reserved_type(const char *type)
{
    static const char *const types[] = {
        "0xef",
        "c12a7328-f81f-11d2-ba4b-00a0c93ec93b", /* EFI system partition */
        "e3c9e316-0b5c-4db8-817d-f92df00215ae", /* Microsoft reserved partition */
        "8da63339-0007-60c0-c436-083ac8230908", /* Linux reserved partition */
        "21686148-6449-6e6f-744e-656564454649", /* BIOS boot partition */
    };

    for (size_t i = 0; i < sizeof types / sizeof *types; i++)
        if (strcasecmp(type, types[i]) == 0)
            return true;
    return false;
}

/* ---- parsing the partition table ---- */

static struct sl_cur cursor_at_offset(struct sl_view table, uint64_t offset)
{
    struct sl_cur c = sl_cur_over(table);

    (void)sl_cur_take(&c, offset < table.len ? (size_t)offset : table.len);
    return c;
}

static void read_guid_as_text(struct sl_cur *c, char ret[40])
{
    uint8_t rest[8];
    uint32_t first = sl_cur_u32(c);
    uint16_t second = sl_cur_u16(c), third = sl_cur_u16(c);

    sl_cur_copy(c, rest, sizeof rest);
    (void)snprintf(ret, 40, "%08" PRIx32 "-%04x-%04x-%02x%02x-%02x%02x%02x%02x%02x%02x", first,
                   second, third, rest[0], rest[1], rest[2], rest[3], rest[4], rest[5], rest[6],
                   rest[7]);
}

/* The GPT header is in the second sector, and gives the sector where the partition entries
 * start. */
static void find_gpt_partition_type(struct sl_view table, uint32_t sector_bytes, uint64_t offset,
                                    char ret[40])
{
    struct sl_cur header = cursor_at_offset(table, sector_bytes);

    if (!sl_view_is(sl_cur_take(&header, 8), GPT_SIGNATURE))
        return;
    (void)sl_cur_take(&header, 64);
    uint64_t entries_sector = sl_cur_u64(&header);
    uint32_t count = sl_cur_u32(&header), bytes = sl_cur_u32(&header);
    if (header.failed || bytes != GPT_ENTRY_BYTES ||
        entries_sector > SL_PARTITION_TABLE_BYTES / sector_bytes)
        return;
    for (uint32_t i = 0; i < count && i < GPT_ENTRIES_MAX; i++) {
        struct sl_cur entry =
            cursor_at_offset(table, entries_sector * sector_bytes + (uint64_t)i * GPT_ENTRY_BYTES);
        char type[40];
        read_guid_as_text(&entry, type);
        (void)sl_cur_take(&entry, 16);
        uint64_t first = sl_cur_u64(&entry);
        if (entry.failed)
            return;
        if (first == offset / sector_bytes && offset % sector_bytes == 0)
            memcpy(ret, type, sizeof type);
    }
}

void sl_os_volumes_find_partition_type(struct sl_view table, uint64_t offset, char ret[40])
{
    struct sl_cur signature = cursor_at_offset(table, MBR_SIGNATURE_OFFSET),
                  entry = cursor_at_offset(table, MBR_ENTRIES_OFFSET);

    ret[0] = '\0';
    if (sl_cur_u16(&signature) != 0xaa55u)
        return;
    for (unsigned i = 0; i < 4; i++) {
        (void)sl_cur_take(&entry, 4);
        unsigned type = sl_cur_u8(&entry);
        (void)sl_cur_take(&entry, 3);
        uint64_t first = sl_cur_u32(&entry);
        (void)sl_cur_take(&entry, 4);
        if (type == MBR_TYPE_GPT) {
            find_gpt_partition_type(table, SECTOR_BYTES, offset, ret);
            find_gpt_partition_type(table, 4096, offset, ret);
            return;
        }
        if (type != 0 && first * SECTOR_BYTES == offset)
            (void)snprintf(ret, 40, "0x%x", type);
    }
}

/* ---- describing one partition ---- */

static bool read_sysfs_line(const char *folder, const char *file, char *to, size_t capacity)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/%s", folder, file);
    FILE *f = fopen(path, "re");
    if (f == NULL)
        return false;
    bool read = fgets(to, (int)capacity, f) != NULL;
    (void)fclose(f);
    to[read ? strcspn(to, "\n") : 0] = '\0';
    return read;
}

static uint64_t read_sysfs_number(const char *folder, const char *file)
{
    char text[32];

    return read_sysfs_line(folder, file, text, sizeof text) ? sl_view_number(sl_view_of(text)) : 0;
}

/* Returns false if udev has no partition type for this device number. */
static bool read_partition_type_from_udev(const char *udev, const char *number, char ret[40])
{
    static const char key[] = "E:ID_PART_ENTRY_TYPE=";
    char path[PATH_MAX], line[512];
    bool found = false;

    (void)snprintf(path, sizeof path, "%s/b%s", udev, number);
    FILE *f = fopen(path, "re");
    while (f != NULL && !found && fgets(line, sizeof line, f) != NULL) {
        found = strncmp(line, key, sizeof key - 1) == 0;
        if (found)
            (void)snprintf(ret, 40, "%.*s", (int)strcspn(line + sizeof key - 1, "\n"),
                           line + sizeof key - 1);
    }
    if (f != NULL)
        (void)fclose(f);
    return found;
}

static void read_partition_type_from_disk(const char *disk, uint64_t offset, char ret[40])
{
    char path[PATH_MAX];
    uint8_t *table = calloc(1, SL_PARTITION_TABLE_BYTES);

    (void)snprintf(path, sizeof path, "/dev/%s", strrchr(disk, '/') + 1);
    int fd = table != NULL ? open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;
    ssize_t got = fd >= 0 ? pread(fd, table, SL_PARTITION_TABLE_BYTES, 0) : 0;
    if (got > 0)
        sl_os_volumes_find_partition_type((struct sl_view){ table, (size_t)got }, offset, ret);
    if (fd >= 0)
        (void)close(fd);
    free(table);
}

static void describe_partition(const struct sl_os_storage_removable *removable, const char *udev,
                               const char *folder, struct sl_os_volume *ret)
{
    char number[32] = "", type[40] = "";

    ret->bytes = read_sysfs_number(folder, "size") * SECTOR_BYTES;
    ret->holds_file = strcmp(ret->name, removable->volume) == 0;
    (void)read_sysfs_line(folder, "dev", number, sizeof number);
    if (!read_partition_type_from_udev(udev, number, type))
        read_partition_type_from_disk(removable->disk,
                                      read_sysfs_number(folder, "start") * SECTOR_BYTES, type);
    ret->reserved = sl_os_volumes_is_reserved_type(type);
}

/* ---- listing the partitions of one disk ---- */

ssize_t sl_os_volumes_list_disk_partitions(const struct sl_os_storage_removable *removable,
                                           const char *udev, struct sl_os_volume *ret,
                                           size_t capacity)
{
    char folder[PATH_MAX], text[16];
    struct dirent *d = NULL;
    size_t count = 0;

    /* If a file system fills the entire disk, any partitions in an old table are obsolete. */
    if (removable->disk[0] == '\0' ||
        strcmp(strrchr(removable->disk, '/') + 1, removable->volume) == 0)
        return 0;
    DIR *dir = opendir(removable->disk);
    if (dir == NULL)
        return -1;
    while (count < capacity && (d = readdir(dir)) != NULL) {
        (void)snprintf(folder, sizeof folder, "%s/%s", removable->disk, d->d_name);
        if (d->d_name[0] == '.' || strlen(d->d_name) >= sizeof ret->name ||
            !read_sysfs_line(folder, "partition", text, sizeof text))
            continue;
        ret[count] = (struct sl_os_volume){ 0 };
        (void)snprintf(ret[count].name, sizeof ret->name, "%.31s", d->d_name);
        describe_partition(removable, udev, folder, &ret[count++]);
    }
    (void)closedir(dir);
    return (ssize_t)count;
}

/* ---- listing the volumes of all removable disks ---- */

static bool folder_has_name_with_prefix(const char *folder, const char *prefix)
{
    struct dirent *d = NULL;
    bool found = false;
    DIR *dir = opendir(folder);

    while (dir != NULL && !found && (d = readdir(dir)) != NULL)
        found = d->d_name[0] != '.' && strncmp(d->d_name, prefix, strlen(prefix)) == 0;
    if (dir != NULL)
        (void)closedir(dir);
    return found;
}

static bool describe_volume_if_removable(const char *sys, const char *udev, const char *name,
                                         struct sl_os_removable *ret)
{
    char folder[1024], holders[sizeof folder + 16], number[32], type[40] = "";
    struct sl_os_storage_removable removable;

    (void)snprintf(folder, sizeof folder, "%s/class/block/%s", sys, name);
    (void)snprintf(holders, sizeof holders, "%s/holders", folder);
    const uint64_t bytes = read_sysfs_number(folder, "size") * SECTOR_BYTES;
    /* A disk with partitions is skipped: the folder of sdb then contains sdb1. */
    if (bytes < VOLUME_BYTES_MIN || !read_sysfs_line(folder, "dev", number, sizeof number) ||
        folder_has_name_with_prefix(holders, "") || folder_has_name_with_prefix(folder, name))
        return false;
    struct sl_view rest = sl_view_of(number);
    const unsigned major_number = (unsigned)sl_view_number(sl_view_until(&rest, ':'));
    const unsigned minor_number = (unsigned)sl_view_number(rest);
    sl_os_storage_find_removable_by_device(sys, major_number, minor_number, &removable);
    if (removable.disk[0] == '\0' ||
        (read_partition_type_from_udev(udev, number, type) && sl_os_volumes_is_reserved_type(type)))
        return false;
    const char *disk = strrchr(removable.disk, '/') + 1;
    *ret = (struct sl_os_removable){ .number = makedev(major_number, minor_number),
                                     .bytes = bytes,
                                     .loop = strncmp(disk, "loop", 4) == 0 };
    (void)snprintf(ret->device, sizeof ret->device, "/dev/%.32s", name);
    (void)snprintf(ret->disk, sizeof ret->disk, "/dev/%.32s", disk);
    return true;
}

static int compare_device_names(const void *a, const void *b)
{
    return strcmp(((const struct sl_os_removable *)a)->device,
                  ((const struct sl_os_removable *)b)->device);
}

size_t sl_os_volumes_list_removable(const char *sys, const char *udev, struct sl_os_removable *ret,
                                    size_t max)
{
    char folder[PATH_MAX];
    struct dirent *d = NULL;
    size_t count = 0;

    (void)snprintf(folder, sizeof folder, "%s/class/block", sys);
    DIR *dir = opendir(folder);
    if (dir == NULL)
        return 0;
    while (count < max && (d = readdir(dir)) != NULL)
        if (d->d_name[0] != '.' && describe_volume_if_removable(sys, udev, d->d_name, &ret[count]))
            count++;
    (void)closedir(dir);
    qsort(ret, count, sizeof *ret, compare_device_names);
    return count;
}

/* ---- identifying the medium in a drive ---- */

/* Some laptops have built-in disks on the MMC bus, so only the type "SD" is removable there. A USB
 * disk is either on a cable, or a card in a reader that may itself be built in. */
static bool is_removable_disk(const char *disk)
{
    static const char *const buses[] = { "/usb", "/memstick", "/pcmcia", "/fw" };
    char type[32];

    if (strstr(disk, "/mmc") != NULL)
        return read_sysfs_line(disk, "device/type", type, sizeof type) && strcmp(type, "SD") == 0;
    for (size_t i = 0; i < sizeof buses / sizeof *buses; i++)
        if (strstr(disk, buses[i]) != NULL)
            return true;
    return false;
}

void sl_os_volumes_identify_medium(const struct sl_os_storage_removable *removable,
                                   struct sl_os_medium *ret)
{
    uint64_t number =
        removable->disk[0] != '\0' ? read_sysfs_number(removable->disk, "diskseq") : 0;

    ret->number = number != UINT64_MAX ? number : 0;
    ret->card = removable->disk[0] != '\0' && is_removable_disk(removable->disk);
}
