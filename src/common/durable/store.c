/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates, replaces and removes files durably. A write goes to a temporary name, followed by fsync,
 * a rename to the final name, and fsync of the folder.
 */
#include "durable/store.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "base/user_paths.h"
#include "durable/internal.h"

#define PIECES_ONCE   16u
#define COMPARE_BYTES (64u << 10)
#define DIRECT_MIN    (1u << 20) /* below it a copy costs less than waiting for the disk */

sl_rc sl_shelf_new(const struct sl_os *os, int dir, struct sl_shelf **ret, struct sl_err *err)
{
    struct sl_shelf *s = calloc(1, sizeof *s);

    if (s == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"), sizeof *s);
    s->os = os;
    s->dir = dir;
    s->temp = -1;
    *ret = s;
    return SL_OK;
}

void sl_shelf_free(struct sl_shelf *s)
{
    if (s == NULL)
        return;
    if (s->temp >= 0)
        (void)s->os->close(s->os->self, s->temp);
    (void)s->os->close(s->os->self, s->dir);
    sl_place_forget(s);
    free(s->lies_at);
    free(s);
}

void sl_shelf_lies_at(struct sl_shelf *s, const char *path)
{
    free(s->lies_at);
    s->lies_at = strdup(path); /* without memory the failure is told as the system words it */
}

sl_rc sl_shelf_is_shut(struct sl_err *err, const char *path)
{
    if (sl_on_windows)
        return sl_fail(
            err, SL_E_SYSTEM,
            _("Windows denies access to part of '%s'\n"
              "  right-click the folder, and allow your account in Properties, Security"),
            path);
    return sl_fail(err, SL_E_SYSTEM,
                   _("another user owns part of the folder; to fix this, run: %s '%s'"),
                   "sudo chown -R \"$USER\"", path);
}

sl_rc sl_shelf_shut(const struct sl_shelf *s, sl_rc rc, struct sl_err *err)
{
    const int why = errno;

    if (why == EACCES && s->lies_at != NULL)
        rc = sl_shelf_is_shut(err, s->lies_at);
    errno = why;
    return rc;
}

int sl_shelf_dir(const struct sl_shelf *s)
{
    return s->dir;
}

/* Point `ret` at the pieces from offset `skip` of piece `first` on; returns how many it used. */
static int aim(const struct sl_view *pieces, size_t count, size_t first, size_t skip,
               struct iovec ret[PIECES_ONCE])
{
    int used = 0;

    for (size_t i = first; i < count && used < (int)PIECES_ONCE; i++, skip = 0) {
        const uint8_t *at = pieces[i].at + skip;
        memcpy(&ret[used].iov_base, &at, sizeof at); /* iovec has no const */
        ret[used++].iov_len = pieces[i].len - skip;
    }
    return used;
}

/* Write all pieces from the file's start. 0, or -1 with errno. */
static int write_pieces(const struct sl_os *os, int fd, const struct sl_view *pieces, size_t count)
{
    size_t first = 0, skip = 0;
    off_t at = 0;

    for (;;) {
        struct iovec out[PIECES_ONCE];
        while (first < count && skip == pieces[first].len) { /* empty pieces too */
            first++;
            skip = 0;
        }
        if (first == count)
            return 0;
        ssize_t put = os->pwritev(os->self, fd, out, aim(pieces, count, first, skip, out), at);
        if (put < 0)
            return -1;
        if (put == 0) {
            errno = EIO;
            return -1;
        }
        at += put;
        for (size_t left = (size_t)put; left > 0;) {
            size_t step = pieces[first].len - skip < left ? pieces[first].len - skip : left;
            skip += step;
            left -= step;
            if (skip == pieces[first].len && left > 0) {
                first++;
                skip = 0;
            }
        }
    }
}

static bool can_go_direct(const struct sl_shelf *s, const struct sl_view *pieces, size_t count)
{
    bool aligned = !s->buffered && sl_pieces_bytes(pieces, count) >= DIRECT_MIN;

    for (size_t i = 0; i < count && aligned; i++)
        aligned = ((uintptr_t)pieces[i].at | pieces[i].len) % SL_PAGE_BYTES == 0;
    return aligned;
}

/* What is large is written past the page cache: nobody reads it from there, and copying it there
 * costs a third of all that an offload does. False where that did not come about: the ordinary way
 * is left, and meets every trouble that is not only this one's. */
static bool fill_directly(struct sl_shelf *s, const struct sl_view *pieces, size_t count,
                          struct sl_temp *ret)
{
    SL_AUTO_CLEAR(temp) temp = { .fd = -1 };

    if (!can_go_direct(s, pieces, count))
        return false;
    if (sl_temp_new(s, O_DIRECT, &temp, NULL) != SL_OK ||
        write_pieces(s->os, temp.fd, pieces, count) != 0) {
        s->buffered = errno == EINVAL;
        return false;
    }
    *ret = temp;
    temp = (struct sl_temp){ .fd = -1 };
    return true;
}

static sl_rc fill_temp(struct sl_shelf *s, const char *path, const struct sl_view *pieces,
                       size_t count, struct sl_temp *ret, struct sl_err *err)
{
    if (!fill_directly(s, pieces, count, ret)) {
        SL_TRY(sl_temp_new(s, 0, ret, err));
        if (write_pieces(s->os, ret->fd, pieces, count) != 0)
            return sl_fail_errno(err, _("cannot write '%s'"), path);
    }
    if (s->os->fsync(s->os->self, ret->fd) != 0)
        return sl_fail_errno(err, _("cannot flush '%s' to disk, so a power cut could lose it"),
                             path);
    return SL_OK;
}

/* Make sure that what stands under `path` has these bytes and is durable. SL_E_MISSING when
 * nothing stands there. It is synced again because whoever wrote it may not have come to that. */
static sl_rc settle(const struct sl_shelf *s, const struct sl_place *place, const char *path,
                    const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    SL_AUTO_FD f = { s->os, -1 };
    uint8_t part[COMPARE_BYTES];
    uint64_t bytes = 0;
    int same = 0;

    SL_TRY(sl_shelf_open(s, path, 0, &bytes, &f.fd, err));
    if (bytes == sl_pieces_bytes(pieces, count))
        same = sl_pieces_stand(s->os, f.fd, pieces, count, (struct sl_pages){ part, sizeof part });
    if (same < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), path);
    if (same == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' already exists with different content, and was not overwritten"),
                       path);
    if (s->os->fsync(s->os->self, f.fd) != 0)
        return sl_fail_errno(err, _("cannot flush '%s' to disk, so a power cut could lose it"),
                             path);
    return sl_place_sync(place, place->leaf, err);
}

static bool not_offered(int why)
{
    return why == EINVAL || why == ENOSYS || why == EOPNOTSUPP;
}

/* Give a finished temporary file its name unless something stands there (-1, EEXIST). Network
 * and old FUSE file systems lack the rename that never replaces, FAT and some FUSE lack links. */
static int name_once(struct sl_temp *t, const struct sl_place *place)
{
    const struct sl_os *os = t->shelf->os;
    int from = t->shelf->temp, to = sl_place_dir(place);

    if (os->renameat(os->self, from, t->name, to, place->leaf, false) == 0) {
        t->name[0] = '\0';
        return 0;
    }
    if (!not_offered(errno))
        return -1;
    int rc = os->linkat(os->self, from, t->name, to, place->leaf);
    if (rc != 0 && errno == EPERM)
        errno = EOPNOTSUPP; /* link(2): "the file system does not support hard links" */
    return rc;
}

sl_rc sl_shelf_put(struct sl_shelf *s, const char *path, const struct sl_view *pieces, size_t count,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(place) place = { 0 };
    SL_AUTO_CLEAR(temp) temp = { .fd = -1 };

    SL_TRY(sl_place_find(s, path, true, &place, err));
    sl_rc rc = settle(s, &place, path, pieces, count, err);
    if (rc != SL_E_MISSING)
        return rc;
    SL_TRY(fill_temp(s, path, pieces, count, &temp, err));
    if (name_once(&temp, &place) == 0)
        return sl_place_sync(&place, place.leaf, err);
    if (errno == EEXIST) { /* another writer was faster */
        rc = settle(s, &place, path, pieces, count, err);
        if (rc != SL_E_MISSING)
            return rc;
        return sl_fail(err, SL_E_RETRY,
                       _("the file '%s' disappeared while it was being stored: another program may "
                         "be deleting files there"),
                       path);
    }
    if (not_offered(errno))
        return sl_fail(
            err, SL_E_SYSTEM,
            sl_on_windows
                ? _("this file system cannot store files safely\n"
                    "  use a disk formatted as exFAT or NTFS")
                : _("this file system cannot store files safely: it has no hard links, and "
                    "cannot rename without overwriting\n"
                    "  for an exFAT disk: remove the package exfat-fuse and plug the disk in "
                    "again (the kernel's driver works better)\n"
                    "  for any other disk: use one formatted as exFAT, ext4, xfs or btrfs"));
    return sl_fail_errno(
        err, _("cannot give '%s' its final name after writing it as a temporary file"), path);
}

sl_rc sl_shelf_replace(struct sl_shelf *s, const char *path, const struct sl_view *pieces,
                       size_t count, struct sl_err *err)
{
    SL_AUTO_CLEAR(place) place = { 0 };
    SL_AUTO_CLEAR(temp) temp = { .fd = -1 };
    const struct sl_os *os = s->os;

    SL_TRY(sl_place_find(s, path, true, &place, err));
    SL_TRY(fill_temp(s, path, pieces, count, &temp, err));
    if (os->renameat(os->self, s->temp, temp.name, sl_place_dir(&place), place.leaf, true) != 0)
        return sl_fail_errno(err, _("cannot replace '%s'"), path);
    temp.name[0] = '\0';
    return sl_place_sync(&place, place.leaf, err);
}

static sl_rc take_off(struct sl_shelf *s, const char *path, struct sl_place *place,
                      struct sl_err *err)
{
    const struct sl_os *os = s->os;

    SL_TRY(sl_place_find(s, path, false, place, err));
    if (os->unlinkat(os->self, sl_place_dir(place), place->leaf, 0) != 0)
        return sl_fail_errno(err, _("cannot remove '%s'"), path);
    return SL_OK;
}

sl_rc sl_shelf_remove(struct sl_shelf *s, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(place) place = { 0 };

    SL_TRY(take_off(s, path, &place, err));
    return sl_place_sync(&place, place.leaf, err);
}

sl_rc sl_shelf_drop(struct sl_shelf *s, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(place) place = { 0 };

    return take_off(s, path, &place, err);
}
