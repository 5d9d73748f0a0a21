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

#define PIECES_PER_WRITE 16u
#define COMPARE_BYTES    (64u << 10)
/* For smaller files, copying to the page cache costs less than waiting for a direct write. */
#define DIRECT_MIN       (1u << 20)

sl_rc sl_filestore_new(const struct sl_os *os, int dir, struct sl_filestore **ret,
                       struct sl_err *err)
{
    struct sl_filestore *store = calloc(1, sizeof *store);

    if (store == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), sizeof *store);
    store->os = os;
    store->dir = dir;
    store->temp_dir = -1;
    *ret = store;
    return SL_OK;
}

void sl_filestore_free(struct sl_filestore *store)
{
    if (store == NULL)
        return;
    if (store->temp_dir >= 0)
        (void)store->os->close(store->os->self, store->temp_dir);
    (void)store->os->close(store->os->self, store->dir);
    sl_durable_free_folder_cache(store);
    free(store->display_path);
    free(store);
}

void sl_filestore_set_display_path(struct sl_filestore *store, const char *path)
{
    free(store->display_path);
    /* If this allocation fails, errors just use the system's own message. */
    store->display_path = strdup(path);
}

void sl_filestore_set_write_meter(struct sl_filestore *store, struct sl_meter *meter)
{
    store->write_meter = meter;
}

sl_rc sl_filestore_fail_access_denied(struct sl_err *err, const char *path)
{
    if (sl_on_windows)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("no-permission"),
            _("Windows denies access to part of '%s'\n"
              "  right-click the folder, and allow your account in Properties, Security"),
            path);
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("no-permission"),
                      _("another user owns part of the folder; to fix this, run: %s '%s'"),
                      "sudo chown -R \"$USER\"", path);
}

sl_rc sl_durable_explain_eacces(const struct sl_filestore *store, sl_rc rc, struct sl_err *err)
{
    const int saved_errno = errno;

    if (saved_errno == EACCES && store->display_path != NULL)
        rc = sl_filestore_fail_access_denied(err, store->display_path);
    errno = saved_errno;
    return rc;
}

int sl_filestore_dir_fd(const struct sl_filestore *store)
{
    return store->dir;
}

int64_t sl_filestore_modified_at(const struct sl_filestore *store, const char *path)
{
    struct stat st;

    if (store->os->fstatat(store->os->self, store->dir, path, &st) != 0)
        return errno == ENOENT ? 0 : -1;
    return st.st_mtim.tv_sec > 0 ? (int64_t)st.st_mtim.tv_sec : 0;
}

/* Fills `ret` with the pieces, starting at offset `skip` of piece number `first`. Returns the
 * number of iovecs. */
static int build_iovecs(const struct sl_view *pieces, size_t count, size_t first, size_t skip,
                        struct iovec ret[PIECES_PER_WRITE])
{
    int used = 0;

    for (size_t i = first; i < count && used < (int)PIECES_PER_WRITE; i++, skip = 0) {
        const uint8_t *at = pieces[i].at + skip;
        /* iov_base is not const, so the pointer is copied to avoid a cast. */
        memcpy(&ret[used].iov_base, &at, sizeof at);
        ret[used++].iov_len = pieces[i].len - skip;
    }
    return used;
}

int sl_durable_write_pieces(const struct sl_os *os, int fd, const struct sl_view *pieces,
                            size_t count)
{
    size_t first = 0, skip = 0;
    off_t offset = 0;

    for (;;) {
        struct iovec out[PIECES_PER_WRITE];
        /* Skip the pieces that are empty or completely written. */
        while (first < count && skip == pieces[first].len) {
            first++;
            skip = 0;
        }
        if (first == count)
            return 0;
        ssize_t written =
            os->pwritev(os->self, fd, out, build_iovecs(pieces, count, first, skip, out), offset);
        if (written < 0)
            return -1;
        if (written == 0) {
            errno = EIO;
            return -1;
        }
        offset += written;
        for (size_t left = (size_t)written; left > 0;) {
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

static bool can_use_direct_io(const struct sl_filestore *store, const struct sl_view *pieces,
                              size_t count)
{
    bool aligned = !store->no_direct_io && sl_pieces_total_bytes(pieces, count) >= DIRECT_MIN;

    for (size_t i = 0; i < count && aligned; i++)
        aligned = ((uintptr_t)pieces[i].at | pieces[i].len) % SL_PAGE_BYTES == 0;
    return aligned;
}

/* Large files bypass the page cache: nothing reads them from there, and the copy would cost a third
 * of an offload's work. Returns false on any failure. The caller then uses a buffered write, which
 * reports any error that is not specific to direct I/O. */
static bool try_direct_write_to_temp(struct sl_filestore *store, const struct sl_view *pieces,
                                     size_t count, struct sl_durable_temp *ret)
{
    SL_AUTO_CLEAR(durable_temp) temp = { .fd = -1 };

    if (!can_use_direct_io(store, pieces, count))
        return false;
    if (sl_durable_temp_new(store, O_DIRECT, &temp, NULL) != SL_OK ||
        sl_durable_write_pieces(store->os, temp.fd, pieces, count) != 0) {
        store->no_direct_io = errno == EINVAL;
        return false;
    }
    *ret = temp;
    temp = (struct sl_durable_temp){ .fd = -1 };
    return true;
}

static sl_rc write_durable_temp_file(struct sl_filestore *store, const char *path,
                                     const struct sl_view *pieces, size_t count,
                                     struct sl_durable_temp *ret, struct sl_err *err)
{
    const size_t bytes = sl_pieces_total_bytes(pieces, count);
    const bool is_timed = store->write_meter != NULL && bytes >= SL_METER_BYTES_MIN;
    const uint64_t start_ns = is_timed ? store->os->monotonic_ns(store->os->self) : 0;

    if (!try_direct_write_to_temp(store, pieces, count, ret)) {
        SL_TRY(sl_durable_temp_new(store, 0, ret, err));
        if (sl_durable_write_pieces(store->os, ret->fd, pieces, count) != 0)
            return sl_fail_errno(err, _("cannot write '%s'"), path);
    }
    if (store->os->fsync(store->os->self, ret->fd) != 0)
        return sl_fail_errno(err, _("cannot flush '%s' to disk, so a power cut could lose it"),
                             path);
    if (is_timed)
        sl_meter_add(store->write_meter, bytes,
                     store->os->monotonic_ns(store->os->self) - start_ns);
    return SL_OK;
}

/* Checks that the file at `path` has exactly these bytes, and syncs it, because its writer may have
 * stopped before doing so. Returns SL_E_MISSING if there is no such file. */
static sl_rc adopt_existing_file(const struct sl_filestore *store,
                                 const struct sl_durable_parent *parent, const char *path,
                                 const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    SL_AUTO_FD f = { store->os, -1 };
    uint8_t buffer[COMPARE_BYTES];
    uint64_t bytes = 0;
    int same = 0;

    SL_TRY(sl_filestore_open_file(store, path, 0, &bytes, &f.fd, err));
    if (bytes == sl_pieces_total_bytes(pieces, count))
        same = sl_pieces_match_file(store->os, f.fd, pieces, count,
                                    (struct sl_aligned_memory){ buffer, sizeof buffer });
    if (same < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), path);
    if (same == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' already exists with different content, and was not overwritten"),
                       path);
    if (store->os->fsync(store->os->self, f.fd) != 0)
        return sl_fail_errno(err, _("cannot flush '%s' to disk, so a power cut could lose it"),
                             path);
    return sl_durable_parent_sync(parent, parent->name, err);
}

static bool is_unsupported_errno(int errnum)
{
    return errnum == EINVAL || errnum == ENOSYS || errnum == EOPNOTSUPP;
}

/* Gives a temporary file its final name, or returns -1 with EEXIST if that name exists. It needs
 * two methods: network and old FUSE file systems lack RENAME_NOREPLACE, while FAT and some FUSE
 * file systems lack hard links. */
static int rename_without_overwrite(struct sl_durable_temp *t,
                                    const struct sl_durable_parent *parent)
{
    const struct sl_os *os = t->store->os;
    int from = t->store->temp_dir, to = sl_durable_parent_fd(parent);

    if (os->renameat(os->self, from, t->name, to, parent->name, false) == 0) {
        t->name[0] = '\0';
        return 0;
    }
    if (!is_unsupported_errno(errno))
        return -1;
    int rc = os->linkat(os->self, from, t->name, to, parent->name);
    /* link(2) reports EPERM if the file system does not support hard links. */
    if (rc != 0 && errno == EPERM)
        errno = EOPNOTSUPP;
    return rc;
}

static sl_rc replace_file(struct sl_filestore *store, const struct sl_durable_parent *parent,
                          const char *path, const struct sl_view *pieces, size_t count,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_temp) temp = { .fd = -1 };
    const struct sl_os *os = store->os;

    SL_TRY(write_durable_temp_file(store, path, pieces, count, &temp, err));
    if (os->renameat(os->self, store->temp_dir, temp.name, sl_durable_parent_fd(parent),
                     parent->name, true) != 0)
        return sl_fail_errno(err, _("cannot replace '%s'"), path);
    temp.name[0] = '\0';
    return sl_durable_parent_sync(parent, parent->name, err);
}

static bool is_empty_file(const struct sl_filestore *store, const char *path)
{
    uint64_t bytes = 0;

    return sl_filestore_file_size(store, path, &bytes, NULL) == SL_OK && bytes == 0;
}

sl_rc sl_filestore_put_with_flags(struct sl_filestore *store, const char *path,
                                  const struct sl_view *pieces, size_t count, unsigned flags,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_parent) parent = { 0 };
    SL_AUTO_CLEAR(durable_temp) temp = { .fd = -1 };

    SL_TRY(sl_durable_parent_open(store, path, true, &parent, err));
    sl_rc rc = adopt_existing_file(store, &parent, path, pieces, count, err);
    if (rc == SL_E_REFUSED && (flags & SL_FILESTORE_FILL_EMPTY) != 0 &&
        is_empty_file(store, path)) {
        SL_TRY(replace_file(store, &parent, path, pieces, count, err));
        sl_durable_remove_swap_file(&parent);
        return SL_OK;
    }
    if (rc != SL_E_MISSING)
        return rc;
    SL_TRY(write_durable_temp_file(store, path, pieces, count, &temp, err));
    if (rename_without_overwrite(&temp, &parent) == 0)
        return (flags & SL_FILESTORE_DEFER_FOLDER_SYNC) != 0
                   ? SL_OK
                   : sl_durable_parent_sync(&parent, parent.name, err);
    if (errno == EEXIST) { /* Another writer has created the file in the meantime. */
        rc = adopt_existing_file(store, &parent, path, pieces, count, err);
        if (rc != SL_E_MISSING)
            return rc;
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("file-in-use"),
            _("the file '%s' disappeared while it was being stored: another program may "
              "be deleting files there"),
            path);
    }
    if (is_unsupported_errno(errno))
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("no-hard-links"),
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

sl_rc sl_filestore_put_if_absent(struct sl_filestore *store, const char *path,
                                 const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    return sl_filestore_put_with_flags(store, path, pieces, count, 0, err);
}

sl_rc sl_filestore_replace(struct sl_filestore *store, const char *path,
                           const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_parent) parent = { 0 };

    SL_TRY(sl_durable_parent_open(store, path, true, &parent, err));
    return replace_file(store, &parent, path, pieces, count, err);
}

/* On FAT and exFAT, syncfs() does not empty the disk's own write cache, but fsync() does. */
sl_rc sl_filestore_sync_all(struct sl_filestore *store, struct sl_err *err)
{
    const struct sl_os *os = store->os;

    if (os->syncfs(os->self, store->dir) != 0 || os->fsync(os->self, store->dir) != 0)
        return sl_fail_errno(err, _("cannot flush '%s' to disk, so a power cut could lose it"),
                             store->display_path != NULL ? store->display_path : ".");
    return SL_OK;
}

static sl_rc unlink_file(struct sl_filestore *store, const char *path,
                         struct sl_durable_parent *parent, struct sl_err *err)
{
    const struct sl_os *os = store->os;

    SL_TRY(sl_durable_parent_open(store, path, false, parent, err));
    if (os->unlinkat(os->self, sl_durable_parent_fd(parent), parent->name, 0) != 0)
        return sl_fail_errno(err, _("cannot remove '%s'"), path);
    return SL_OK;
}

sl_rc sl_filestore_remove(struct sl_filestore *store, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_parent) parent = { 0 };

    SL_TRY(unlink_file(store, path, &parent, err));
    return sl_durable_parent_sync(&parent, parent.name, err);
}

sl_rc sl_filestore_remove_without_sync(struct sl_filestore *store, const char *path,
                                       struct sl_err *err)
{
    SL_AUTO_CLEAR(durable_parent) parent = { 0 };

    return unlink_file(store, path, &parent, err);
}
