/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A library for LD_PRELOAD, which gives folders the capacity of small disks without needing root.
 * The folder $SMALL_DISKS/NAME holds as many bytes as the sparse file NAME.size beside it has.
 * It reports that as the free part of a larger disk, because the reserve of a tiny one holds too
 * few entries.
 */
#include <dlfcn.h>
#include <errno.h>
#include <ftw.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <unistd.h>

#define REPORTED_BYTES (800u << 20)

static _Thread_local off_t used;

static int add_file_size(const char *, const struct stat *status, int type)
{
    used += type == FTW_F ? status->st_size : 0;
    return 0;
}

/* Returns false if the file is not on a small disk. */
static bool measure_disk(int fd, size_t *ret_free)
{
    const char *top = getenv("SMALL_DISKS");
    char name[PATH_MAX + 8], disk[PATH_MAX] = "";
    struct stat size;

    (void)snprintf(name, sizeof name, "/proc/self/fd/%d", fd);
    if (top == NULL || readlink(name, disk, sizeof disk - 1) <= (ssize_t)strlen(top) ||
        strncmp(disk, top, strlen(top)) != 0)
        return false;
    *strchrnul(disk + strlen(top) + 1, '/') = '\0';
    (void)snprintf(name, sizeof name, "%s.size", disk);
    if (stat(name, &size) != 0)
        return false;
    used = 0;
    if (ftw(disk, add_file_size, 8) != 0)
        abort();
    *ret_free = used < size.st_size ? (size_t)(size.st_size - used) : 0;
    return true;
}

int fstatvfs64(int fd, struct statvfs64 *buf)
{
    __typeof__(fstatvfs64) *real = dlsym(RTLD_NEXT, __func__);
    const int result = real(fd, buf);
    size_t space;

    if (result == 0 && measure_disk(fd, &space)) {
        buf->f_blocks = REPORTED_BYTES / buf->f_frsize;
        buf->f_bfree = buf->f_bavail = space / buf->f_frsize;
    }
    return result;
}

ssize_t pwritev64(int fd, const struct iovec *iovec, int count, off64_t offset)
{
    __typeof__(pwritev64) *real = dlsym(RTLD_NEXT, __func__);
    size_t space, bytes = 0;

    for (int i = 0; i < count; i++)
        bytes += iovec[i].iov_len;
    if (measure_disk(fd, &space) && bytes > space) {
        errno = ENOSPC;
        return -1;
    }
    return real(fd, iovec, count, offset);
}
