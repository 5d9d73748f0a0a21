/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The disk test's probes on Linux: O_DIRECT, and the kernel's statistics for each block device.
 */
#include "disktest/probes.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/sysmacros.h>

#include "base/file_system.h"

#define LINE_BYTES   256u
/* The kernel's statistics count in units of 512 bytes, whatever the disk's sector size is. */
#define SECTOR_BYTES 512u

static ssize_t read_unbuffered(const struct sl_os *os, int fd, void *to, size_t count, off_t offset)
{
    const struct iovec iov = { to, count };
    char path[40];

    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    int direct = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECT | O_NOATIME, 0, 0);
    if (direct < 0 && errno == EPERM) /* Only the file's owner may use O_NOATIME. */
        direct = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECT, 0, 0);
    if (direct < 0) {
        errno = ENOTSUP;
        return -1;
    }
    const ssize_t got = os->preadv(os->self, direct, &iov, 1, offset);
    const int saved_errno = errno;
    (void)os->close(os->self, direct);
    errno = saved_errno;
    return got;
}

static bool read_short_text_file(const struct sl_os *os, const char *path, char ret[LINE_BYTES])
{
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
    const ssize_t got = file.fd < 0 ? -1 : os->read(os->self, file.fd, ret, LINE_BYTES - 1);

    ret[got > 0 ? got : 0] = '\0';
    return got > 0;
}

static bool get_device_bytes_read(const struct sl_os *os, int fd, uint64_t *ret)
{
    struct sl_os_space space = { 0 };
    struct stat st;
    char path[64], line[LINE_BYTES];

    if (os->fstat(os->self, fd, &st) != 0)
        return false;
    dev_t device = st.st_dev;
    /* On Btrfs, st_dev is not a real block device, so look up the device that is mounted. */
    if (major(device) == 0 && os->space(os->self, fd, &space) == 0 &&
        os->fstatat(os->self, SL_OS_CWD, space.device, &st) == 0 && S_ISBLK(st.st_mode))
        device = st.st_rdev;
    (void)snprintf(path, sizeof path, "/sys/dev/block/%u:%u/stat", major(device), minor(device));
    if (!read_short_text_file(os, path, line))
        return false;
    struct sl_view rest = sl_view_of(line);
    for (unsigned column = 0; rest.len > 0;) {
        const struct sl_view number = sl_view_until(&rest, ' ');
        if (number.len > 0 && ++column == 3) { /* The third column is the number of sectors read. */
            *ret = sl_view_number(number) * SECTOR_BYTES;
            return true;
        }
    }
    return false;
}

static void get_file_system_type(const struct sl_os *os, int fd, char ret[SL_DISK_PROBE_TEXT])
{
    struct sl_os_space space = { 0 };
    struct sl_file_system found = { 0 };

    if (os->space(os->self, fd, &space) == 0)
        sl_file_system_identify(os, space.device, &found);
    (void)snprintf(ret, SL_DISK_PROBE_TEXT, "%s", found.type);
}

/* Only the version number is reported. The person who builds a kernel can append any name to it,
 * which might identify the user. */
static void get_system_version(const struct sl_os *os, char ret[SL_DISK_PROBE_TEXT])
{
    char line[LINE_BYTES];

    (void)read_short_text_file(os, "/proc/sys/kernel/osrelease", line);
    line[strspn(line, "0123456789.")] = '\0';
    (void)snprintf(ret, SL_DISK_PROBE_TEXT, "Linux %.20s", line);
}

const struct sl_disktest_probes *sl_disktest_probes_native(void)
{
    static const struct sl_disktest_probes probes = { read_unbuffered, get_device_bytes_read,
                                                      get_file_system_type, get_system_version };

    return &probes;
}
