/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads files and lists folders in a durable file store. Anyone with access to the disk may have
 * planted symlinks, pipes or devices, so only regular files are opened, and never through a
 * symlink.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/internal.h"

#define ENTRIES_PER_READ 64u

uint64_t sl_pieces_total_bytes(const struct sl_view *pieces, size_t count)
{
    uint64_t sum = 0;

    for (size_t i = 0; i < count; i++)
        sum += pieces[i].len;
    return sum;
}

bool sl_pieces_match_at(const struct sl_view *pieces, size_t count, uint64_t offset,
                        struct sl_view bytes)
{
    for (size_t i = 0; i < count && bytes.len > 0; i++) {
        if (offset >= pieces[i].len) {
            offset -= pieces[i].len;
            continue;
        }
        size_t len = pieces[i].len - (size_t)offset;
        if (len > bytes.len)
            len = bytes.len;
        if (memcmp(pieces[i].at + offset, bytes.at, len) != 0)
            return false;
        bytes.at += len;
        bytes.len -= len;
        offset = 0;
    }
    return bytes.len == 0;
}

int sl_pieces_match_file(const struct sl_os *os, int fd, const struct sl_view *pieces, size_t count,
                         struct sl_aligned_memory buffer)
{
    uint64_t bytes = sl_pieces_total_bytes(pieces, count);

    for (uint64_t offset = 0; offset < bytes; offset += buffer.bytes) {
        size_t want = bytes - offset < buffer.bytes ? (size_t)(bytes - offset) : buffer.bytes;
        ssize_t got = sl_os_pread_all(os, fd, buffer.at, want, (off_t)offset);
        if (got < 0)
            return -1;
        if ((size_t)got != want ||
            !sl_pieces_match_at(pieces, count, offset, (struct sl_view){ buffer.at, want }))
            return 0;
    }
    return 1;
}

sl_rc sl_filestore_open_file(const struct sl_filestore *store, const char *path, int flags,
                             uint64_t *bytes, int *ret, struct sl_err *err)
{
    const struct sl_os *os = store->os;
    struct stat st;
    /* O_NONBLOCK keeps open() from blocking if the file is a named pipe. */
    int open_flags = O_RDONLY | O_NOFOLLOW | O_NONBLOCK | flags;
    SL_AUTO_FD f = { os,
                     os->open(os->self, store->dir, path, open_flags, 0, FILESTORE_RESOLVE_FLAGS) };

    if (f.fd < 0 && (errno == ELOOP || errno == ENOTDIR || errno == EXDEV || errno == ENXIO))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("wrong-file"), _("'%s' is not a regular file"),
                          path);
    if (f.fd < 0)
        return sl_durable_explain_eacces(store, sl_fail_errno(err, _("cannot open '%s'"), path),
                                         err);
    if (os->fstat(os->self, f.fd, &st) != 0)
        return sl_fail_errno(err, _("cannot get information about '%s'"), path);
    if (!S_ISREG(st.st_mode))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("wrong-file"), _("'%s' is not a regular file"),
                          path);
    *bytes = (uint64_t)st.st_size;
    *ret = f.fd;
    f.fd = -1;
    return SL_OK;
}

sl_rc sl_filestore_file_size(const struct sl_filestore *store, const char *path, uint64_t *ret,
                             struct sl_err *err)
{
    SL_AUTO_FD f = { store->os, -1 };

    return sl_filestore_open_file(store, path, 0, ret, &f.fd, err);
}

static sl_rc read_exactly(const struct sl_filestore *store, int fd, const char *path, uint8_t *to,
                          size_t count, struct sl_err *err)
{
    ssize_t got = sl_os_pread_all(store->os, fd, to, count, 0);

    if (got < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), path);
    if ((size_t)got != count)
        return sl_fail(err, SL_E_BROKEN, _("'%s' became shorter while it was read"), path);
    return SL_OK;
}

sl_rc sl_filestore_read_into(const struct sl_filestore *store, const char *path, uint8_t *to,
                             size_t count, struct sl_err *err)
{
    SL_AUTO_FD f = { store->os, -1 };
    uint64_t bytes = 0;

    SL_TRY(sl_filestore_open_file(store, path, 0, &bytes, &f.fd, err));
    if (bytes != count)
        return sl_fail(err, SL_E_BROKEN, _("the file '%s' has the wrong size: %llu bytes, not %zu"),
                       path, (unsigned long long)bytes, count);
    return read_exactly(store, f.fd, path, to, count, err);
}

sl_rc sl_filestore_read(const struct sl_filestore *store, const char *path, struct sl_buf *ret,
                        struct sl_err *err)
{
    SL_AUTO_FD f = { store->os, -1 };
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(ret->limit);
    uint64_t bytes = 0;

    SL_TRY(sl_filestore_open_file(store, path, 0, &bytes, &f.fd, err));
    if (bytes > ret->limit - ret->len)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"),
                          _("the file '%s' is too large: %llu bytes, more than the limit of %zu"),
                          path, (unsigned long long)bytes, ret->limit - ret->len);
    if (bytes == 0)
        return SL_OK;
    content.at = malloc((size_t)bytes);
    if (content.at == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), (size_t)bytes);
    content.cap = (size_t)bytes; /* sl_buf_clear() wipes `cap` bytes, so it must be set. */
    SL_TRY(read_exactly(store, f.fd, path, content.at, (size_t)bytes, err));
    return sl_buf_put(ret, (struct sl_view){ content.at, (size_t)bytes }, err);
}

sl_rc sl_filestore_list_with_fd(const struct sl_filestore *store, const char *path, int *dir,
                                sl_filestore_visit_fn visit, void *ctx, struct sl_err *err)
{
    const struct sl_os *os = store->os;
    struct sl_os_entry entries[ENTRIES_PER_READ];
    const char *folder = path[0] != '\0' ? path : ".";
    int flags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW;
    SL_AUTO_FD f = { os,
                     os->open(os->self, store->dir, folder, flags, 0, FILESTORE_RESOLVE_FLAGS) };
    ssize_t got = 0;

    if (f.fd < 0 && errno == ENOENT)
        return SL_OK;
    if (f.fd < 0 && (errno == ELOOP || errno == ENOTDIR || errno == EXDEV))
        return sl_fail(err, SL_E_REFUSED, _("'%s' is a link or a file, not a folder"), path);
    if (f.fd < 0)
        return sl_durable_explain_eacces(
            store, sl_fail_errno(err, _("cannot open folder '%s'"), path), err);
    *dir = f.fd;
    while ((got = os->list(os->self, f.fd, entries, ENTRIES_PER_READ)) > 0) {
        for (ssize_t i = 0; i < got; i++)
            SL_TRY(visit(ctx, &entries[i], err));
    }
    if (got < 0)
        return sl_fail_errno(err, _("cannot list folder '%s'"), path);
    return SL_OK;
}

sl_rc sl_filestore_list(const struct sl_filestore *store, const char *path,
                        sl_filestore_visit_fn visit, void *ctx, struct sl_err *err)
{
    int dir = -1;

    return sl_filestore_list_with_fd(store, path, &dir, visit, ctx, err);
}
