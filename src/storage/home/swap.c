/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects unencrypted swap from /proc/swaps (proc_swaps(5)) and from what /sys reports about the
 * devices listed there.
 */
#include "home/swap.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#define SWAPS_MAX  8192u /* bytes of /proc/swaps; the kernel takes 29 areas at most */
#define VALUE_SIZE 256u
#define PATH_SIZE  512u

/* The beginning of a file, as text; false where there is none. */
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

/* What /sys/class/block/NAME/`attribute` says; empty where it does not. */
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

/* zram lies in memory, unless it was given a disk to write back to. */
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

/* One line: path, type, size, used, priority, apart by blanks and tabs. A path's own blanks are
 * written as \040. /dev/mapper/NAME is a link; the kernel writes the device itself, /dev/dm-N. */
static bool is_unencrypted_swap_line(const struct sl_os *os, const char *line, size_t len)
{
    static const char dev[] = "/dev/";
    char name[VALUE_SIZE];
    size_t end = strcspn(line, " \t"), skip = sizeof dev - 1;

    if (end > len || end <= skip || strncmp(line, dev, skip) != 0 || end - skip >= sizeof name)
        return true; /* a file; or nothing that is known to be sound */
    memcpy(name, line + skip, end - skip);
    name[end - skip] = '\0';
    return !is_memory_only_zram(os, name) && !is_dm_crypt_device(os, name);
}

bool sl_swap_may_be_unencrypted(const struct sl_os *os)
{
    char text[SWAPS_MAX];

    if (!read_text_file(os, "/proc/swaps", text, sizeof text))
        return false;
    const char *line = strchr(text, '\n'); /* the first line says what the columns are */
    while (line != NULL && line[1] != '\0') {
        size_t len = strcspn(++line, "\n");
        if (len > 0 && is_unencrypted_swap_line(os, line, len))
            return true;
        line = strchr(line, '\n');
    }
    return false;
}
