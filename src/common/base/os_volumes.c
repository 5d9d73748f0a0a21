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

#define SECTOR        512u /* in which /sys counts, whatever the disk's own are */
#define MBR_ROWS      446u
#define MBR_MARK      510u
#define GPT_KIND      0xeeu
#define GPT_MARK      "EFI PART"
#define GPT_ROW_BYTES 128u
#define GPT_ROWS_MAX  128u
#define VOLUME_LEAST  (16u << 20) /* smaller partitions hold boot loaders and the like */

/* ---- kinds ---- */

bool sl_volume_kind_is_reserved(const char *kind)
{
    static const char *const kinds[] = {
        "0xef",
        "c12a7328-f81f-11d2-ba4b-00a0c93ec93b", /* EFI's own */
        "e3c9e316-0b5c-4db8-817d-f92df00215ae", /* Microsoft's reserved */
        "8da63339-0007-60c0-c436-083ac8230908", /* Linux's reserved */
        "21686148-6449-6e6f-744e-656564454649", /* a BIOS's */
    };

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (strcasecmp(kind, kinds[i]) == 0)
            return true;
    return false;
}

/* ---- the table ---- */

static struct sl_cur at_byte(struct sl_view table, uint64_t at)
{
    struct sl_cur c = sl_cur_over(table);

    (void)sl_cur_take(&c, at < table.len ? (size_t)at : table.len);
    return c;
}

static void write_guid(struct sl_cur *c, char ret[40])
{
    uint8_t rest[8];
    uint32_t first = sl_cur_u32(c);
    uint16_t second = sl_cur_u16(c), third = sl_cur_u16(c);

    sl_cur_copy(c, rest, sizeof rest);
    (void)snprintf(ret, 40, "%08" PRIx32 "-%04x-%04x-%02x%02x-%02x%02x%02x%02x%02x%02x", first,
                   second, third, rest[0], rest[1], rest[2], rest[3], rest[4], rest[5], rest[6],
                   rest[7]);
}

/* Its header stands in the second sector, and names its rows' first. */
static void look_in_gpt(struct sl_view table, uint32_t sector, uint64_t at, char ret[40])
{
    struct sl_cur head = at_byte(table, sector);

    if (!sl_view_is(sl_cur_take(&head, 8), GPT_MARK))
        return;
    (void)sl_cur_take(&head, 64);
    uint64_t rows = sl_cur_u64(&head);
    uint32_t count = sl_cur_u32(&head), bytes = sl_cur_u32(&head);
    if (head.spoilt || bytes != GPT_ROW_BYTES || rows > SL_TABLE_BYTES / sector)
        return;
    for (uint32_t i = 0; i < count && i < GPT_ROWS_MAX; i++) {
        struct sl_cur row = at_byte(table, rows * sector + (uint64_t)i * GPT_ROW_BYTES);
        char kind[40];
        write_guid(&row, kind);
        (void)sl_cur_take(&row, 16);
        uint64_t first = sl_cur_u64(&row);
        if (row.spoilt)
            return;
        if (first == at / sector && at % sector == 0)
            memcpy(ret, kind, sizeof kind);
    }
}

void sl_volume_kind_in(struct sl_view table, uint64_t at, char ret[40])
{
    struct sl_cur mark = at_byte(table, MBR_MARK), row = at_byte(table, MBR_ROWS);

    ret[0] = '\0';
    if (sl_cur_u16(&mark) != 0xaa55u)
        return;
    for (unsigned i = 0; i < 4; i++) {
        (void)sl_cur_take(&row, 4);
        unsigned kind = sl_cur_u8(&row);
        (void)sl_cur_take(&row, 3);
        uint64_t first = sl_cur_u32(&row);
        (void)sl_cur_take(&row, 4);
        if (kind == GPT_KIND) {
            look_in_gpt(table, SECTOR, at, ret);
            look_in_gpt(table, 4096, at, ret);
            return;
        }
        if (kind != 0 && first * SECTOR == at)
            (void)snprintf(ret, 40, "0x%x", kind);
    }
}

/* ---- one partition ---- */

static bool read_text(const char *folder, const char *file, char *to, size_t room)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/%s", folder, file);
    FILE *f = fopen(path, "re");
    if (f == NULL)
        return false;
    bool read = fgets(to, (int)room, f) != NULL;
    (void)fclose(f);
    to[read ? strcspn(to, "\n") : 0] = '\0';
    return read;
}

static uint64_t read_number(const char *folder, const char *file)
{
    char text[32];

    return read_text(folder, file, text, sizeof text) ? sl_view_number(sl_view_of(text)) : 0;
}

/* False: it does not say. */
static bool ask_udev(const char *udev, const char *number, char ret[40])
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

static void ask_table(const char *disk, uint64_t at, char ret[40])
{
    char path[PATH_MAX];
    uint8_t *table = calloc(1, SL_TABLE_BYTES);

    (void)snprintf(path, sizeof path, "/dev/%s", strrchr(disk, '/') + 1);
    int fd = table != NULL ? open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;
    ssize_t got = fd >= 0 ? pread(fd, table, SL_TABLE_BYTES, 0) : 0;
    if (got > 0)
        sl_volume_kind_in((struct sl_view){ table, (size_t)got }, at, ret);
    if (fd >= 0)
        (void)close(fd);
    free(table);
}

static void know(const struct sl_beneath_plugged *of, const char *udev, const char *folder,
                 struct sl_os_volume *ret)
{
    char number[32] = "", kind[40] = "";

    ret->bytes = read_number(folder, "size") * SECTOR;
    ret->mine = strcmp(ret->name, of->volume) == 0;
    (void)read_text(folder, "dev", number, sizeof number);
    if (!ask_udev(udev, number, kind))
        ask_table(of->disk, read_number(folder, "start") * SECTOR, kind);
    ret->reserved = sl_volume_kind_is_reserved(kind);
}

/* ---- all of them ---- */

ssize_t sl_volumes_of(const struct sl_beneath_plugged *of, const char *udev,
                      struct sl_os_volume *ret, size_t room)
{
    char folder[PATH_MAX], text[16];
    struct dirent *d = NULL;
    size_t count = 0;

    /* A file system over the whole disk has taken whatever an old table still names. */
    if (of->disk[0] == '\0' || strcmp(strrchr(of->disk, '/') + 1, of->volume) == 0)
        return 0;
    DIR *dir = opendir(of->disk);
    if (dir == NULL)
        return -1;
    while (count < room && (d = readdir(dir)) != NULL) {
        (void)snprintf(folder, sizeof folder, "%s/%s", of->disk, d->d_name);
        if (d->d_name[0] == '.' || strlen(d->d_name) >= sizeof ret->name ||
            !read_text(folder, "partition", text, sizeof text))
            continue;
        ret[count] = (struct sl_os_volume){ 0 };
        (void)snprintf(ret[count].name, sizeof ret->name, "%s", d->d_name);
        know(of, udev, folder, &ret[count++]);
    }
    (void)closedir(dir);
    return (ssize_t)count;
}

/* ---- those of every removable disk ---- */

/* Does a name in `folder` begin with `prefix`? */
static bool has_entry(const char *folder, const char *prefix)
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

static bool describe_removable(const char *sys, const char *udev, const char *name,
                               struct sl_os_removable *ret)
{
    char folder[1024], holders[sizeof folder + 16], number[32], kind[40] = "";
    struct sl_beneath_plugged on;

    (void)snprintf(folder, sizeof folder, "%s/class/block/%s", sys, name);
    (void)snprintf(holders, sizeof holders, "%s/holders", folder);
    const uint64_t bytes = read_number(folder, "size") * SECTOR;
    if (bytes < VOLUME_LEAST || !read_text(folder, "dev", number, sizeof number) ||
        has_entry(holders, "") || has_entry(folder, name)) /* sdb has its partition sdb1 */
        return false;
    struct sl_view rest = sl_view_of(number);
    const unsigned major_number = (unsigned)sl_view_number(sl_view_until(&rest, ':'));
    const unsigned minor_number = (unsigned)sl_view_number(rest);
    sl_beneath_plugged_device(sys, major_number, minor_number, &on);
    if (on.disk[0] == '\0' || (ask_udev(udev, number, kind) && sl_volume_kind_is_reserved(kind)))
        return false;
    const char *disk = strrchr(on.disk, '/') + 1;
    *ret = (struct sl_os_removable){ .number = makedev(major_number, minor_number),
                                     .bytes = bytes,
                                     .loop = strncmp(disk, "loop", 4) == 0 };
    (void)snprintf(ret->device, sizeof ret->device, "/dev/%.32s", name);
    (void)snprintf(ret->disk, sizeof ret->disk, "/dev/%.32s", disk);
    return true;
}

static int by_device(const void *a, const void *b)
{
    return strcmp(((const struct sl_os_removable *)a)->device,
                  ((const struct sl_os_removable *)b)->device);
}

size_t sl_removable_volumes(const char *sys, const char *udev, struct sl_os_removable *ret,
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
        if (d->d_name[0] != '.' && describe_removable(sys, udev, d->d_name, &ret[count]))
            count++;
    (void)closedir(dir);
    qsort(ret, count, sizeof *ret, by_device);
    return count;
}

/* ---- the medium ---- */

/* Laptops have disks on the bus of cards: only "SD" is one that comes out. A disk on the USB bus is
 * on a cable, or a card in a reader that may itself be built in. */
static bool is_made_to_move(const char *disk)
{
    static const char *const plugs[] = { "/usb", "/memstick", "/pcmcia", "/fw" };
    char type[32];

    if (strstr(disk, "/mmc") != NULL)
        return read_text(disk, "device/type", type, sizeof type) && strcmp(type, "SD") == 0;
    for (size_t i = 0; i < sizeof plugs / sizeof *plugs; i++)
        if (strstr(disk, plugs[i]) != NULL)
            return true;
    return false;
}

void sl_medium_of(const struct sl_beneath_plugged *of, struct sl_os_medium *ret)
{
    uint64_t number = of->disk[0] != '\0' ? read_number(of->disk, "diskseq") : 0;

    ret->number = number != UINT64_MAX ? number : 0;
    ret->card = of->disk[0] != '\0' && is_made_to_move(of->disk);
}
