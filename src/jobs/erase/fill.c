/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes, verifies and removes the files that fill a disk.
 */
#include "erase/fill.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "base/system_files.h"
#include "context/context.h"
#include "context/library_state.h"

#define SECTOR_BYTES   512u
#define CHUNK_BYTES    (2u << 20)
#define SAMPLE_BYTES   (64u << 10)
#define SAMPLES_A_FILE 16u
/* Without a flush now and then, a slow stick would need minutes to react to Ctrl-C. */
#define FLUSH_BYTES    (32u << 20)
/* A full FAT32 folder gives the error of a full disk, and a large one is slow. */
#define FILES_A_FOLDER 1000u
#define NAMES_PER_CALL 8u
#define MAC_ROUNDS_MAX 8u

struct file_path {
    char text[48];
};

static struct file_path folder_of(size_t file)
{
    struct file_path path;

    (void)snprintf(path.text, sizeof path.text, "%04zu", file / FILES_A_FOLDER);
    return path;
}

static struct file_path path_of(size_t file)
{
    struct file_path path;

    (void)snprintf(path.text, sizeof path.text, "%04zu/%03zu", file / FILES_A_FOLDER,
                   file % FILES_A_FOLDER);
    return path;
}

static bool is_own_name(const char *name)
{
    return fnmatch("[0-9][0-9][0-9]", name, 0) == 0 ||
           fnmatch("[0-9][0-9][0-9].*crswap", name, FNM_PATHNAME) == 0;
}

bool sl_fill_is_own_path(const char *path)
{
    return strspn(path, "0123456789") == 4 && path[4] == '/' && is_own_name(path + 5);
}

static size_t count_files(const struct sl_fill *fill)
{
    return fill->sizes.len / sizeof(uint64_t);
}

static uint64_t size_of(const struct sl_fill *fill, size_t file)
{
    uint64_t size = 0;

    memcpy(&size, fill->sizes.at + file * sizeof size, sizeof size);
    return size;
}

static sl_rc add_file(struct sl_fill *fill, uint64_t size, struct sl_err *err)
{
    fill->bytes += size;
    return sl_buf_put(&fill->sizes, (struct sl_view){ (const uint8_t *)&size, sizeof size }, err);
}

static sl_rc allocate(struct sl_fill *fill, struct sl_err *err)
{
    if (fill->buffers != NULL)
        return SL_OK;
    fill->sizes = sl_buf_upto((size_t)10000 * FILES_A_FOLDER * sizeof(uint64_t));
    fill->buffers = sl_aligned_alloc_small_pages((size_t)2 * CHUNK_BYTES);
    SL_TRY(sl_check_alloc(fill->buffers, err));
    memset(fill->buffers, 0, CHUNK_BYTES);
    return SL_OK;
}

void sl_fill_clear(struct sl_fill *fill)
{
    sl_buf_clear(&fill->sizes);
    free(fill->buffers);
    fill->buffers = NULL;
}

/* The first sector has the number 1, because a disk that drops a write returns zeros. */
static const uint8_t *make_pattern(const struct sl_fill *fill, size_t file, uint64_t at,
                                   size_t count)
{
    uint64_t number = (file * fill->file_bytes + at) / SECTOR_BYTES;

    for (size_t offset = 0; offset < count; offset += SECTOR_BYTES) {
        number++;
        memcpy(fill->buffers + offset, &number, sizeof number);
    }
    return fill->buffers;
}

static sl_rc report(const struct sl_fill *fill, const char *task, uint64_t done, uint64_t all,
                    struct sl_err *err)
{
    const struct sl_progress progress = {
        .task = task, .done_bytes = done, .all_bytes = all, .name = fill->name
    };

    sl_log_progress(fill->sl, &progress);
    return sl_check_cancelled(fill->sl, err);
}

/* ---- Reading ---- */

static sl_rc fail_reading(struct sl_fill *fill, int errnum, struct sl_err *err)
{
    fill->errnum = errno = errnum;
    fill->has_lost = errnum == 0 || errnum == ENOENT;
    if (fill->has_lost)
        return sl_fail(err, SL_E_BROKEN, _("'%s' does not return what was written"),
                       sl_printable(fill->name).text);
    return sl_fail_errno(err, _("cannot read '%s'"), sl_printable(fill->name).text);
}

/* Compares up to `count` bytes. With `done`, it reports progress. */
static sl_rc compare(struct sl_fill *fill, size_t file, uint64_t at, uint64_t count, uint64_t *done,
                     struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(fill->sl);
    const uint64_t size = size_of(fill, file), end = at + count < size ? at + count : size;
    uint8_t *found = fill->buffers + CHUNK_BYTES;
    SL_AUTO_FD fd = { os, os->open(os->self, fill->dir, path_of(file).text,
                                   O_RDONLY | fill->read_flags, 0, 0) };

    if (fd.fd < 0)
        return fail_reading(fill, errno, err);
    for (; at < end; at += CHUNK_BYTES) {
        const size_t part = end - at < CHUNK_BYTES ? (size_t)(end - at) : CHUNK_BYTES;
        /* A direct read asks for whole blocks, also at the end of a file. */
        const size_t asked = part < SAMPLE_BYTES ? SAMPLE_BYTES : part;
        ssize_t got = fill->read != NULL ? fill->read(os, fd.fd, found, asked, (off_t)at) : -1;
        if (got < 0 && (fill->read == NULL || errno == ENOTSUP))
            got = fill->read_flags != 0
                      ? os->preadv(os->self, fd.fd, &(struct iovec){ found, asked }, 1, (off_t)at)
                      : sl_os_pread_all(os, fd.fd, found, part, (off_t)at);
        if (got != (ssize_t)part || memcmp(found, make_pattern(fill, file, at, part), part) != 0)
            return fail_reading(fill, got < 0 ? errno : 0, err);
        if (done != NULL)
            SL_TRY(report(fill, "read-back", *done += part, fill->bytes, err));
    }
    return SL_OK;
}

/* Where the cache cannot be bypassed, only old data that was never read comes from the disk. */
static sl_rc compare_samples(struct sl_fill *fill, size_t newest, struct sl_err *err)
{
    const uint64_t step = fill->file_bytes / SAMPLES_A_FILE;

    SL_TRY(compare(fill, 0, 0, SAMPLE_BYTES, NULL, err));
    SL_TRY(compare(fill, newest / SAMPLES_A_FILE, newest % SAMPLES_A_FILE * step, SAMPLE_BYTES,
                   NULL, err));
    SL_TRY(
        compare(fill, newest / 2, newest % 2 * step * SAMPLES_A_FILE / 2, SAMPLE_BYTES, NULL, err));
    return compare(fill, newest, 0, SAMPLE_BYTES, NULL, err);
}

sl_rc sl_fill_verify(struct sl_fill *fill, struct sl_err *err)
{
    uint64_t done = 0;

    for (size_t file = 0; file < count_files(fill); file++)
        SL_TRY(compare(fill, file, 0, fill->file_bytes, &done, err));
    return SL_OK;
}

/* ---- Removing ---- */

static sl_rc fail_writing(struct sl_fill *fill, struct sl_err *err)
{
    fill->errnum = errno;
    return sl_fail_errno(err, _("cannot write to '%s'"), sl_printable(fill->name).text);
}

/* Leaves only the counted files in the folder that begins with the file `first`. */
static sl_rc tidy_folder(struct sl_fill *fill, int dir, size_t first, bool *removed,
                         struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(fill->sl);
    struct sl_os_entry names[NAMES_PER_CALL];
    ssize_t count = 0;

    while ((count = os->list(os->self, dir, names, NAMES_PER_CALL)) > 0)
        for (ssize_t i = 0; i < count; i++) {
            const char *name = names[i].name;
            const bool is_spare =
                is_own_name(name) ? name[3] != '\0' || first + sl_view_number(sl_view_of(name)) >=
                                                           count_files(fill)
                                  : sl_system_files_match_name(name);
            /* A Mac removes a file's "._" file with it. */
            if (is_spare && os->unlinkat(os->self, dir, name, 0) != 0 && errno != ENOENT)
                return fail_writing(fill, err);
            *removed |= is_spare;
        }
    return count == 0 ? SL_OK : fail_writing(fill, err);
}

static sl_rc tidy_folders(struct sl_fill *fill, bool *removed, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(fill->sl);
    size_t end = 0;
    struct stat st;

    while (os->fstatat(os->self, fill->dir, folder_of(end).text, &st) == 0)
        end += FILES_A_FOLDER;
    /* The last folder goes first, so that an interruption leaves no gap. */
    while (end > 0) {
        end -= FILES_A_FOLDER;
        const struct file_path folder = folder_of(end);
        SL_AUTO_FD dir = { os, os->open(os->self, fill->dir, folder.text,
                                        O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0) };
        SL_TRY(dir.fd >= 0 ? tidy_folder(fill, dir.fd, end, removed, err)
                           : fail_writing(fill, err));
        sl_fd_clear(&dir);
        if (end >= count_files(fill) &&
            os->unlinkat(os->self, fill->dir, folder.text, AT_REMOVEDIR) != 0)
            return fail_writing(fill, err);
    }
    return SL_OK;
}

sl_rc sl_fill_remove(struct sl_fill *fill, struct sl_err *err)
{
    fill->sizes.len = 0;
    fill->has_lost = false;
    fill->bytes = fill->kept_bytes = 0;
    return tidy_folders(fill, &(bool){ false }, err);
}

sl_rc sl_fill_resume(struct sl_fill *fill, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(fill->sl);
    struct stat st;

    SL_TRY(allocate(fill, err));
    while (os->fstatat(os->self, fill->dir, path_of(count_files(fill)).text, &st) == 0 &&
           S_ISREG(st.st_mode) && (uint64_t)st.st_size == fill->file_bytes)
        SL_TRY(add_file(fill, fill->file_bytes, err));
    fill->kept_bytes = fill->bytes;
    return tidy_folders(fill, &(bool){ false }, err);
}

/* ---- Writing ---- */

static bool is_in_browser(const struct sl_fill *fill)
{
    const struct sl_os *os = sl_context_os(fill->sl);
    struct sl_os_space space = { 0 };

    return os->space(os->self, fill->dir, &space) == 0 && space.in_browser;
}

/* A browser has several names for a full disk. */
bool sl_fill_may_be_full(const struct sl_fill *fill, int errnum)
{
    return errnum == ENOSPC || (errnum == EIO && is_in_browser(fill));
}

/* It leaves no gap and never truncates, because exFAT would then not touch the medium. */
static sl_rc write_content(struct sl_fill *fill, int fd, uint64_t size, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(fill->sl);
    const bool can_flush = !is_in_browser(fill); /* There, it would copy the file. */

    for (uint64_t at = 0; at < size;) {
        const size_t part = size - at < CHUNK_BYTES ? (size_t)(size - at) : CHUNK_BYTES;
        if (sl_os_pwrite_all(os, fd, make_pattern(fill, count_files(fill), at, part), part,
                             (off_t)at) != 0)
            return fail_writing(fill, err);
        at += part;
        if ((at == size || (can_flush && at % FLUSH_BYTES == 0)) && os->fsync(os->self, fd) != 0)
            return fail_writing(fill, err);
        SL_TRY(report(fill, "write", fill->bytes + at, fill->all_bytes, err));
    }
    (void)os->drop_cache(os->self, fd, 0, (size_t)size); /* This only helps the samples. */
    return SL_OK;
}

static sl_rc write_file(struct sl_fill *fill, uint64_t size, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(fill->sl);
    const size_t file = count_files(fill);

    fill->errnum = 0;
    if (file % FILES_A_FOLDER == 0 &&
        os->mkdirat(os->self, fill->dir, folder_of(file).text, 0700) != 0 && errno != EEXIST)
        return fail_writing(fill, err);
    SL_AUTO_FD fd = { os, os->open(os->self, fill->dir, path_of(file).text,
                                   O_RDWR | O_CREAT | O_EXCL, 0600, 0) };
    SL_TRY(fd.fd >= 0 ? write_content(fill, fd.fd, size, err) : fail_writing(fill, err));
    return add_file(fill, size, err);
}

sl_rc sl_fill_write_all(struct sl_fill *fill, struct sl_err *err)
{
    SL_TRY(allocate(fill, err));
    while (fill->bytes < fill->all_bytes) {
        const uint64_t left = fill->all_bytes - fill->bytes;
        SL_TRY(write_file(fill, left < fill->file_bytes ? left : fill->file_bytes, err));
        SL_TRY(compare_samples(fill, count_files(fill) - 1, err));
    }
    return SL_OK;
}

/* A browser discards a file that does not fit, so ever smaller ones fill the rest. Each size is
 * repeated until it fails, so no file ends inside a cluster. */
static sl_rc write_ever_smaller_files(struct sl_fill *fill, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(fill->sl);

    for (uint64_t size = fill->file_bytes; size >= SECTOR_BYTES;) {
        const sl_rc rc = write_file(fill, size, err);
        if (rc == SL_OK) {
            SL_TRY(compare_samples(fill, count_files(fill) - 1, err));
            continue;
        }
        if (!sl_fill_may_be_full(fill, fill->errnum))
            return rc;
        if (os->unlinkat(os->self, fill->dir, path_of(count_files(fill)).text, 0) != 0 &&
            errno != ENOENT)
            return fail_writing(fill, err);
        size /= 2;
    }
    return SL_OK;
}

/* A Mac adds a "._" file to each file, and writes only the start of its cluster. */
sl_rc sl_fill_write_until_full(struct sl_fill *fill, struct sl_err *err)
{
    bool removed = true;

    SL_TRY(allocate(fill, err));
    SL_TRY(write_ever_smaller_files(fill, err));
    for (unsigned round = 0; removed && round < MAC_ROUNDS_MAX; round++) {
        removed = false;
        SL_TRY(tidy_folders(fill, &removed, err));
        SL_TRY(removed ? write_ever_smaller_files(fill, err) : SL_OK);
    }
    return SL_OK;
}
