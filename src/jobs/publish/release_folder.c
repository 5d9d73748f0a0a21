/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Walks the folder of a release, hashes and searches its files, detects a disconnected disk, and
 * rounds timestamps to the day.
 */
#include "publish/release_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"

#define RESOLVE_INSIDE  (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)
#define CHUNK_BYTES     ((size_t)1 << 20)
/* This many bytes of the previous chunk are searched again, because a name may span two chunks. */
#define OVERLAP_BYTES   ((size_t)SL_NAME_SEARCH_LEN_MAX)
#define DEPTH_MAX       64u
#define SECONDS_PER_DAY 86400
#define PROBE_BYTES     ((size_t)4096)
#define DIR_BATCH_SIZE  64u

/* ---- opening the folder ---- */

sl_rc sl_release_folder_open(struct sl *sl, const char *path, const char *task,
                             struct sl_release_folder *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);

    *ret = (struct sl_release_folder){ .sl = sl, .fd = -1, .progress = { .task = task } };
    int len = snprintf(ret->path, sizeof ret->path, "%s", path);
    if (len <= 0 || (size_t)len >= sizeof ret->path)
        return sl_fail(err, SL_E_USAGE,
                       _("name the folder that contains the finished film's files"));
    ret->fd = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0);
    if (ret->fd < 0 && errno == ENOTDIR)
        return sl_fail(err, SL_E_USAGE, _("'%s' is not a folder"), sl_printable(path).text);
    if (ret->fd < 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_printable(path).text);
    ret->buffer = malloc(OVERLAP_BYTES + CHUNK_BYTES);
    SL_TRY(sl_check_alloc(ret->buffer, err));
    return sl_sha256_new(&ret->hash, err);
}

void sl_release_folder_clear(struct sl_release_folder *folder)
{
    const struct sl_os *os = folder->sl != NULL ? sl_context_os(folder->sl) : NULL;

    if (os != NULL && folder->fd >= 0)
        (void)os->close(os->self, folder->fd);
    sl_sha256_free(folder->hash);
    free(folder->buffer);
    *folder = (struct sl_release_folder){ .fd = -1 };
}

sl_rc sl_release_folder_path(const struct sl_release_folder *folder, const char *name,
                             char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    int len = snprintf(ret, SL_PATH_MAX + 1, "%s/%s", folder->path, name);

    return len > 0 && (size_t)len <= SL_PATH_MAX
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("the path of this folder is too long"));
}

/* ---- detecting a disconnected disk ---- */

/* Tests the disk by reading RELEASE.txt. After a disk is unplugged, some systems report missing
 * files instead of an error (FAT skips what it cannot read). O_DIRECT bypasses the cache. If the
 * file system does not support it, the disk is assumed to be connected. */
static bool is_disk_connected(const struct sl_release_folder *folder)
{
    const struct sl_os *os = sl_context_os(folder->sl);
    SL_AUTO_FD file = { os, os->open(os->self, folder->fd, SL_RELEASE_LIST_FILE,
                                     O_RDONLY | O_DIRECT, 0, RESOLVE_INSIDE) };

    if (file.fd < 0)
        return errno == EINVAL || (errno == ENOENT && !folder->list_was_read);
    void *block = aligned_alloc(PROBE_BYTES, PROBE_BYTES);
    ssize_t got = block != NULL ? sl_os_pread_all(os, file.fd, block, PROBE_BYTES, 0) : 0;
    free(block);
    return got >= 0 || errno == EINVAL;
}

/* Reports a listed file or folder that cannot be opened. Returns SL_E_RETRY if the whole disk is
 * gone. */
static sl_rc fail_unreadable(const struct sl_release_folder *folder, const char *path,
                             struct sl_err *err)
{
    int saved_errno = errno;

    if (!is_disk_connected(folder))
        return sl_fail(err, SL_E_RETRY,
                       _("'%s' disappeared while it was being read: is its disk connected?"),
                       sl_printable(folder->path).text);
    errno = saved_errno;
    return sl_fail_errno(err, _("cannot read '%s'"), sl_printable(path).text);
}

/* ---- listing the contents ---- */

static bool stat_regular_file(const struct sl_release_folder *folder, const char *path,
                              struct stat *ret)
{
    const struct sl_os *os = sl_context_os(folder->sl);

    return os->fstatat(os->self, folder->fd, path, ret) == 0 && S_ISREG(ret->st_mode);
}

sl_rc sl_release_folder_has_file(const struct sl_release_folder *folder, const char *name,
                                 bool *ret, struct sl_err *err)
{
    struct stat st;

    SL_TRY(sl_path_stat(sl_context_os(folder->sl), folder->fd, name, &st, err));
    *ret = S_ISREG(st.st_mode);
    return SL_OK;
}

uint64_t sl_release_folder_file_size(const struct sl_release_folder *folder, const char *path)
{
    struct stat st;

    return stat_regular_file(folder, path, &st) ? (uint64_t)st.st_size : 0;
}

struct folder_walk {
    struct sl_release_folder *folder;
    sl_release_folder_each *each;
    void *ctx;
    char path[SL_PATH_MAX + 1];
    unsigned depth;
};

static sl_rc walk_folder(struct folder_walk *w, const struct stat *st, struct sl_err *err);

static sl_rc visit_dir_entry(struct folder_walk *w, int dir, const char *name, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(w->folder->sl);
    size_t parent_len = strlen(w->path);
    struct stat st;

    int len = snprintf(w->path + parent_len, sizeof w->path - parent_len, "%s%s",
                       parent_len > 0 ? "/" : "", name);
    if (len < 0 || (size_t)len >= sizeof w->path - parent_len)
        return sl_fail(err, SL_E_USAGE, _("'%s' has a path that is too long"),
                       sl_printable(name).text);
    if (os->fstatat(os->self, dir, name, &st) != 0)
        return fail_unreadable(w->folder, w->path, err);
    sl_rc rc = S_ISDIR(st.st_mode) ? walk_folder(w, &st, err) : w->each(w->ctx, w->path, &st, err);
    w->path[parent_len] = '\0';
    return rc;
}

static sl_rc visit_dir_entries(struct folder_walk *w, int dir, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(w->folder->sl);
    struct sl_os_entry *names = calloc(DIR_BATCH_SIZE, sizeof *names);
    sl_rc rc = sl_check_alloc(names, err);
    ssize_t got = 1;

    while (rc == SL_OK && got > 0) {
        got = os->list(os->self, dir, names, DIR_BATCH_SIZE);
        if (got < 0)
            rc = sl_fail_errno(err, _("folder '%s' cannot be read"), sl_printable(w->path).text);
        for (ssize_t i = 0; i < got && rc == SL_OK; i++) {
            rc = sl_check_cancelled(w->folder->sl, err);
            if (rc == SL_OK)
                rc = visit_dir_entry(w, dir, names[i].name, err);
        }
    }
    free(names);
    return rc;
}

/* A subfolder that we have no permission to read, such as lost+found, is passed to the callback as
 * a single item. `st` is NULL for the top folder. */
static sl_rc walk_folder(struct folder_walk *w, const struct stat *st, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(w->folder->sl);
    const char *path = w->path[0] != '\0' ? w->path : ".";

    if (w->depth == DEPTH_MAX)
        return sl_fail(err, SL_E_USAGE, _("'%s' is nested more than %u folders deep"),
                       sl_printable(path).text, DEPTH_MAX);
    SL_AUTO_FD dir = { os, os->open(os->self, w->folder->fd, path, O_RDONLY | O_DIRECTORY, 0,
                                    RESOLVE_INSIDE) };
    if (dir.fd < 0 && errno == EACCES && st != NULL)
        return w->each(w->ctx, path, st, err);
    if (dir.fd < 0)
        return fail_unreadable(w->folder, path, err);
    w->depth++;
    sl_rc rc = visit_dir_entries(w, dir.fd, err);
    w->depth--;
    return rc;
}

sl_rc sl_release_folder_walk(struct sl_release_folder *folder, sl_release_folder_each *each,
                             void *ctx, struct sl_err *err)
{
    struct folder_walk w = { .folder = folder, .each = each, .ctx = ctx };

    return walk_folder(&w, NULL, err);
}

/* ---- hashing one file ---- */

static sl_rc fail_open_error(const struct sl_release_folder *folder, const char *path,
                             struct sl_err *err)
{
    bool is_absent = errno == ENOENT || errno == ENOTDIR || errno == ELOOP || errno == ENXIO;

    sl_rc rc = fail_unreadable(folder, path, err);
    return is_absent && rc != SL_E_RETRY
               ? sl_fail(err, SL_E_MISSING, _("there is no file '%s'"), sl_printable(path).text)
               : rc;
}

/* Without O_NONBLOCK, opening a named pipe would block for ever. */
static sl_rc open_regular_file(const struct sl_release_folder *folder, const char *path, int *fd,
                               struct stat *st, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(folder->sl);

    *fd = os->open(os->self, folder->fd, path, O_RDONLY | O_NOCTTY | O_NONBLOCK, 0, RESOLVE_INSIDE);
    if (*fd < 0)
        return fail_open_error(folder, path, err);
    if (os->fstat(os->self, *fd, st) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_printable(path).text);
    return S_ISREG(st->st_mode)
               ? SL_OK
               : sl_fail(err, SL_E_MISSING, _("there is no file '%s'"), sl_printable(path).text);
}

static void search_chunk_for_names(struct sl_release_folder_search *search, struct sl_view chunk,
                                   uint64_t chunk_offset)
{
    size_t offset = 0;

    if (search == NULL || search->found != NULL)
        return;
    search->found = sl_name_search_find(search->private_names, chunk, &offset);
    search->offset = chunk_offset + offset;
}

static sl_rc scan_file(struct sl_release_folder *folder, int fd, const char *path,
                       struct sl_release_folder_search *search, uint64_t *bytes, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(folder->sl);
    struct sl_location_search *location = search != NULL ? search->location : NULL;
    size_t overlap = 0;

    if (location != NULL)
        sl_location_search_start(location, os, fd);
    for (*bytes = 0;;) {
        SL_TRY(sl_check_cancelled(folder->sl, err));
        ssize_t got = sl_os_pread_all(os, fd, folder->buffer + overlap, CHUNK_BYTES, (off_t)*bytes);
        if (got < 0)
            return sl_fail_errno(err, _("'%s' cannot be read to its end"), sl_printable(path).text);
        if (got == 0)
            return SL_OK;
        size_t buffered = overlap + (size_t)got;
        sl_sha256_update(folder->hash, (struct sl_view){ folder->buffer + overlap, (size_t)got });
        const struct sl_view chunk = { folder->buffer, buffered };
        search_chunk_for_names(search, chunk, *bytes - overlap);
        if (location != NULL && !sl_location_search_chunk(location, chunk, *bytes - overlap))
            return sl_fail_errno(err, _("'%s' cannot be read to its end"), sl_printable(path).text);
        *bytes += (uint64_t)got;
        folder->progress.done_bytes += (uint64_t)got;
        sl_log_progress(folder->sl, &folder->progress);
        overlap = search == NULL ? 0 : buffered < OVERLAP_BYTES ? buffered : OVERLAP_BYTES;
        memmove(folder->buffer, folder->buffer + buffered - overlap, overlap);
    }
}

static bool is_same_time(const struct timespec *a, const struct timespec *b)
{
    return a->tv_sec == b->tv_sec && a->tv_nsec == b->tv_nsec;
}

static sl_rc hash_file_if_unchanged(struct sl_release_folder *folder, int fd, const char *path,
                                    const struct stat *before,
                                    struct sl_release_folder_search *search, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(folder->sl);
    struct stat after;
    uint64_t bytes = 0;

    sl_sha256_restart(folder->hash);
    SL_TRY(scan_file(folder, fd, path, search, &bytes, err));
    if (os->fstat(os->self, fd, &after) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_printable(path).text);
    if (bytes == (uint64_t)before->st_size && after.st_size == before->st_size &&
        is_same_time(&after.st_mtim, &before->st_mtim))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("'%s' changed while it was being read: wait until it is completely written"),
                   sl_printable(path).text);
}

sl_rc sl_release_folder_scan_file(struct sl_release_folder *folder, const char *path,
                                  struct sl_release_folder_search *search,
                                  uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FD file = { sl_context_os(folder->sl), -1 };
    struct stat st;

    folder->progress.name = path;
    SL_TRY(open_regular_file(folder, path, &file.fd, &st, err));
    SL_TRY(hash_file_if_unchanged(folder, file.fd, path, &st, search, err));
    sl_sha256_get_digest(folder->hash, ret);
    folder->progress.done_files++;
    sl_log_progress(folder->sl, &folder->progress);
    return SL_OK;
}

/* ---- rounding modification times down to midnight ---- */

static bool is_midnight(const struct timespec *t)
{
    return t->tv_sec % SECONDS_PER_DAY == 0 && t->tv_nsec == 0;
}

bool sl_release_folder_file_seems_unchanged(const struct sl_release_folder *folder,
                                            const char *path)
{
    struct stat st, list;

    if (!stat_regular_file(folder, path, &st))
        return false;
    /* A browser cannot round a file's time. */
    return is_midnight(&st.st_mtim) ||
           (stat_regular_file(folder, SL_RELEASE_LIST_FILE, &list) &&
            st.st_mtim.tv_sec < list.st_mtim.tv_sec && st.st_ctim.tv_sec < list.st_mtim.tv_sec);
}

sl_rc sl_release_folder_round_mtime_to_day(struct sl_release_folder *folder, const char *path,
                                           struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(folder->sl);
    SL_AUTO_FD file = { os, -1 };
    struct stat st;

    SL_TRY(open_regular_file(folder, path, &file.fd, &st, err));
    if (is_midnight(&st.st_mtim))
        return SL_OK;
    int64_t day =
        st.st_mtim.tv_sec / SECONDS_PER_DAY - (st.st_mtim.tv_sec % SECONDS_PER_DAY < 0 ? 1 : 0);
    const struct timespec midnight = { .tv_sec = day * SECONDS_PER_DAY },
                          times[] = { midnight, midnight };
    if (os->futimens(os->self, file.fd, times) != 0)
        return sl_fail_errno(err, _("the timestamp of '%s' cannot be changed"),
                             sl_printable(path).text);
    return SL_OK;
}
