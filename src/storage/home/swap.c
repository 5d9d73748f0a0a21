/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects unencrypted swap from /proc/swaps (proc_swaps(5)) and from what /sys reports about the
 * devices listed there.
 */
#include "home/swap.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

/* This is enough for /proc/swaps, because the kernel allows at most 29 swap areas. */
#define SWAPS_MAX  8192u
#define VALUE_SIZE 256u
#define PATH_SIZE  512u

/* Reads as much of a file as fits, and terminates it with NUL. Returns false if the file cannot be
 * read. */
static bool read_text_file(const struct sl_os *os, const char *path, char *ret, size_t capacity)
{
    SL_AUTO_FD file = { .os = os, .fd = os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
    size_t len = 0;
    ssize_t got = 1;

    while (file.fd >= 0 && got > 0 && len < capacity - 1) {
        got = os->read(os->self, file.fd, ret + len, capacity - 1 - len);
        len += got > 0 ? (size_t)got : 0;
    }
    ret[len] = '\0';
    return file.fd >= 0 && got >= 0;
}

/* Reads the first line of /sys/class/block/NAME/ATTRIBUTE. The result is empty if the file cannot
 * be read. */
static void read_sysfs_attribute(const struct sl_os *os, const char *name, const char *attribute,
                                 char ret[VALUE_SIZE])
{
    char path[PATH_SIZE];

    ret[0] = '\0';
    int len = snprintf(path, sizeof path, "/sys/class/block/%s/%s", name, attribute);
    if (len > 0 && (size_t)len < sizeof path && !read_text_file(os, path, ret, VALUE_SIZE))
        ret[0] = '\0';
    ret[strcspn(ret, "\n")] = '\0';
}

static bool is_all_digits(const char *text)
{
    return text[0] != '\0' && text[strspn(text, "0123456789")] == '\0';
}

/* A zram device keeps its data in memory, unless it has a backing disk to write to. */
static bool is_memory_only_zram(const struct sl_os *os, const char *name)
{
    char backing_device[VALUE_SIZE];

    if (strncmp(name, "zram", 4) != 0 || !is_all_digits(name + 4))
        return false;
    read_sysfs_attribute(os, name, "backing_dev", backing_device);
    return backing_device[0] == '\0' || strcmp(backing_device, "none") == 0;
}

static bool is_dm_crypt_device(const struct sl_os *os, const char *name)
{
    char uuid[VALUE_SIZE];

    if (strncmp(name, "dm-", 3) != 0 || !is_all_digits(name + 3))
        return false;
    read_sysfs_attribute(os, name, "dm/uuid", uuid);
    return strncmp(uuid, "CRYPT-", 6) == 0;
}

/* A line of /proc/swaps has path, type, size, used and priority, separated by spaces and tabs.
 * Spaces in a path are written as \040. The kernel lists the device /dev/dm-N, and not its link
 * /dev/mapper/NAME. */
static bool is_unencrypted_swap_line(const struct sl_os *os, const char *line, size_t len)
{
    static const char dev[] = "/dev/";
    char name[VALUE_SIZE];
    size_t end = strcspn(line, " \t"), skip = sizeof dev - 1;

    /* A swap file, or anything else that is not recognised, counts as unencrypted. */
    if (end > len || end <= skip || strncmp(line, dev, skip) != 0 || end - skip >= sizeof name)
        return true;
    memcpy(name, line + skip, end - skip);
    name[end - skip] = '\0';
    return !is_memory_only_zram(os, name) && !is_dm_crypt_device(os, name);
}

bool sl_swap_may_be_unencrypted(const struct sl_os *os)
{
    char text[SWAPS_MAX];

    if (!read_text_file(os, "/proc/swaps", text, sizeof text))
        return false;
    /* The first line has the column headings, and is skipped. */
    const char *line = strchr(text, '\n');
    while (line != NULL && line[1] != '\0') {
        size_t len = strcspn(++line, "\n");
        if (len > 0 && is_unencrypted_swap_line(os, line, len))
            return true;
        line = strchr(line, '\n');
    }
    return false;
}
