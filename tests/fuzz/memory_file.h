/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A struct sl_os in which every path and descriptor is one file in memory. The file may be longer
 * than its given start; the rest reads as zeros.
 */
#pragma once

#include <string.h>

#include "base/bytes.h"
#include "base/os.h"

struct memory_file {
    struct sl_view start;
    size_t bytes;
};

static inline int open_file(void *, int, const char *, int, mode_t, uint64_t)
{
    return 0;
}

static inline int close_file(void *, int)
{
    return 0;
}

static inline int stat_file(void *self, int, struct stat *ret)
{
    const struct memory_file *file = self;

    *ret = (struct stat){ .st_mode = S_IFREG, .st_size = (off_t)file->bytes };
    return 0;
}

static inline int stat_path(void *self, int dir, const char *, struct stat *ret)
{
    return stat_file(self, dir, ret);
}

static inline size_t bytes_within(size_t size, size_t offset, size_t count)
{
    const size_t left = offset < size ? size - offset : 0;

    return count < left ? count : left;
}

static inline ssize_t read_file(void *self, int, const struct iovec *to, int, off_t at)
{
    const struct memory_file *file = self;
    const size_t count = bytes_within(file->bytes, (size_t)at, to->iov_len);
    const size_t given = bytes_within(file->start.len, (size_t)at, count);

    memset(to->iov_base, 0, count);
    if (given > 0)
        memcpy(to->iov_base, file->start.at + at, given);
    return (ssize_t)count;
}

static inline struct sl_os memory_file_os(struct memory_file *file)
{
    return (struct sl_os){ .self = file,
                           .open = open_file,
                           .close = close_file,
                           .fstat = stat_file,
                           .fstatat = stat_path,
                           .preadv = read_file };
}
