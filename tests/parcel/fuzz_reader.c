/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a file that is read as a parcel. Each input is also read with zeros after it, so
 * that a short input can contain a whole object.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "parcel/reader.h"

struct memory_file {
    struct sl_view start;
    size_t bytes;
};

static int open_file(void *, int, const char *, int, mode_t, uint64_t)
{
    return 0;
}

static int close_file(void *, int)
{
    return 0;
}

static int stat_file(void *self, int, struct stat *ret)
{
    const struct memory_file *file = self;

    *ret = (struct stat){ .st_mode = S_IFREG, .st_size = (off_t)file->bytes };
    return 0;
}

static int stat_path(void *self, int dir, const char *, struct stat *ret)
{
    return stat_file(self, dir, ret);
}

static size_t bytes_within(size_t size, size_t offset, size_t count)
{
    const size_t left = offset < size ? size - offset : 0;

    return count < left ? count : left;
}

static ssize_t read_file(void *self, int, const struct iovec *to, int, off_t at)
{
    const struct memory_file *file = self;
    const size_t count = bytes_within(file->bytes, (size_t)at, to->iov_len);
    const size_t given = bytes_within(file->start.len, (size_t)at, count);

    memset(to->iov_base, 0, count);
    if (given > 0)
        memcpy(to->iov_base, file->start.at + at, given);
    return (ssize_t)count;
}

/* Returns the position of the next parcel in a tar file, or 0. */
static uint64_t read_parcel_at(struct memory_file file, uint64_t position)
{
    static uint8_t content[SL_SHARD_BYTES];
    const struct sl_os os = { .self = &file,
                              .open = open_file,
                              .close = close_file,
                              .fstat = stat_file,
                              .fstatat = stat_path,
                              .preadv = read_file };
    SL_AUTO_CLEAR(parcel_reader) reader = { 0 };

    if (sl_parcel_reader_open_at(&os, SL_OS_CWD, "input", position, &reader, NULL) != SL_OK ||
        reader.whole_count > reader.label.object_count)
        abort();
    if (reader.type == SL_PARCEL_FILE_PARCEL && !reader.label_damaged &&
        !sl_parcel_head_is_valid(&reader.label.head))
        abort();
    for (size_t i = 0; i < reader.label.object_count; i++)
        if (sl_parcel_reader_read_object(&reader, i, content, NULL) == SL_OK &&
            i >= reader.whole_count)
            abort();
    return reader.next_position;
}

static void read_as_parcel(struct memory_file file)
{
    for (uint64_t at = 0, next = 0; (next = read_parcel_at(file, at)) != 0; at = next)
        if (next <= at)
            abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    read_as_parcel((struct memory_file){ { data, size }, size });
    read_as_parcel((struct memory_file){ { data, size }, size + SL_STORED_ENTRY_BYTES });
    return 0;
}
