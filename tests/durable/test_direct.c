/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Large files are written past the page cache where the file system lets us, and all the same
 * where it does not.
 */
#include "durable/fixture.h"

#include "check.h"

#define LARGE (2u << 20)

static struct {
    unsigned direct, buffered; /* files opened for writing */
    bool refuses_open, refuses_write;
    int direct_fd;
} disk;

static int picky_open(void *self, int dir, const char *path, int flags, mode_t mode,
                      uint64_t resolve)
{
    bool direct = (flags & O_DIRECT) != 0;
    int fd = -1;

    if ((flags & O_CREAT) == 0)
        return sl_os_real()->open(self, dir, path, flags, mode, resolve);
    *(direct ? &disk.direct : &disk.buffered) += 1;
    /* The test's own disk may be one that refuses: here it takes everything. */
    fd = sl_os_real()->open(self, dir, path, flags & ~O_DIRECT, mode, resolve);
    if (direct && disk.refuses_open && fd >= 0) { /* as Linux does: the file is there */
        (void)close(fd);
        errno = EINVAL;
        return -1;
    }
    disk.direct_fd = direct ? fd : -1;
    return fd;
}

static ssize_t picky_pwritev(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    if (fd == disk.direct_fd && disk.refuses_write) {
        errno = EINVAL;
        return -1;
    }
    return sl_os_real()->pwritev(self, fd, from, count, at);
}

static uint8_t *large_bytes(void)
{
    uint8_t *bytes = aligned_alloc(4096, LARGE + 4096);

    if (bytes == NULL)
        exit(EXIT_FAILURE);
    for (size_t i = 0; i < LARGE + 4096; i++)
        bytes[i] = (uint8_t)(i * 7 + i / 4096);
    return bytes;
}

static bool holds(const char *folder, const char *path, const uint8_t *bytes, size_t count)
{
    uint8_t *have = malloc(count + 1);
    int fd = open(folder_path(folder, path), O_RDONLY | O_CLOEXEC);
    ssize_t got =
        have != NULL && fd >= 0 ? sl_os_pread_all(sl_os_real(), fd, have, count + 1, 0) : -1;
    bool same = got == (ssize_t)count && memcmp(have, bytes, count) == 0;

    if (fd >= 0)
        (void)close(fd);
    free(have);
    return same;
}

/* Put two files of head and slice, as shards are. */
static void put_two(unsigned direct, unsigned buffered)
{
    struct a_filestore a = filestore_set_up();
    struct sl_os picky = *sl_os_real();
    uint8_t *bytes = large_bytes();
    struct sl_view shard[] = { { bytes, 4096 }, { bytes + 4096, LARGE } };

    disk.direct = disk.buffered = 0;
    picky.open = picky_open;
    picky.pwritev = picky_pwritev;
    struct sl_filestore *s = filestore_in(&picky, a.folder);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/one", shard, 2, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/two", shard, 2, NULL), SL_OK);
    CHECK_EQ(disk.direct, direct);
    CHECK_EQ(disk.buffered, buffered);
    CHECK(holds(a.folder, "f/one", bytes, LARGE + 4096));
    CHECK(holds(a.folder, "f/two", bytes, LARGE + 4096));
    CHECK_EQ(folder_names(folder_path(a.folder, "t")), 0);
    sl_filestore_free(s);
    free(bytes);
    filestore_take_down(&a);
}

static void put__writes_large_files_past_the_page_cache(void)
{
    disk.refuses_open = disk.refuses_write = false;
    put_two(2, 0);
}

static void put__tries_direct_writes_once_where_they_are_refused(void)
{
    disk.refuses_open = true;
    put_two(1, 2);
    disk.refuses_open = false;
    disk.refuses_write = true;
    put_two(1, 2);
    disk.refuses_write = false;
}

static void put__writes_small_or_crooked_pieces_as_ever(void)
{
    struct a_filestore a = filestore_set_up();
    struct sl_os picky = *sl_os_real();
    uint8_t *bytes = large_bytes();
    struct sl_view small = { bytes, 65536 }, crooked = { bytes + 1, LARGE };
    struct sl_view odd[] = { { bytes, LARGE }, { bytes, 5 } };

    disk.direct = disk.buffered = 0;
    picky.open = picky_open;
    struct sl_filestore *s = filestore_in(&picky, a.folder);
    CHECK_EQ(sl_filestore_put_if_absent(s, "s/small", &small, 1, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/crooked", &crooked, 1, NULL), SL_OK);
    CHECK_EQ(sl_filestore_put_if_absent(s, "f/odd", odd, 2, NULL), SL_OK);
    CHECK_EQ(disk.direct, 0);
    CHECK_EQ(disk.buffered, 3);
    CHECK(holds(a.folder, "f/crooked", bytes + 1, LARGE));
    sl_filestore_free(s);
    free(bytes);
    filestore_take_down(&a);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(put__writes_large_files_past_the_page_cache),
        CASE(put__tries_direct_writes_once_where_they_are_refused),
        CASE(put__writes_small_or_crooked_pieces_as_ever),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
