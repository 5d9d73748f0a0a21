/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and writes files, pipes and terminals for the encrypt and decrypt commands. The code
 * favours safety over speed: a file never gets its name before it is complete, and an existing file
 * is never lost by accident.
 */
#include "user_files/stream.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "base/windows_paths.h"

/* maximum delay in noticing a cancellation while waiting for a pipe */
#define POLL_INTERVAL_MS 200u
/* A pipe that is ready for writing accepts this many bytes without blocking (POSIX). */
#define PIPE_CHUNK_BYTES 4096u

bool sl_stream_is_stdio_path(const char *path)
{
    return path == NULL || strcmp(path, "-") == 0;
}

int sl_stream_open_parent_dir(const struct sl_os *os, const char *path)
{
    const char *slash = strrchr(path, '/');
    char folder[SL_PATH_MAX + 1] = ".";

    if (slash != NULL)
        (void)snprintf(folder, sizeof folder, "%.*s", (int)(slash - path) + 1, path);
    return os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0);
}

/* ---- Reading from a file, a pipe or memory ---- */

sl_rc sl_stream_in_open(const struct sl *sl, const char *path, struct sl_stream_in *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .os = sl->os, .fd = 0 };
    const struct sl_memory_file *memory_file = sl_memory_files_find(sl, path);
    struct stat st;

    if (memory_file != NULL) {
        *ret = (struct sl_stream_in){ .os = sl->os,
                                      .fd = -1,
                                      .memory = memory_file->bytes,
                                      .bytes = memory_file->bytes.len,
                                      .display_name = sl_printable(path) };
        return SL_OK;
    }
    if (sl_stream_is_stdio_path(path)) {
        (void)snprintf(in.display_name.text, sizeof in.display_name.text, "%s",
                       _("standard input"));
    } else {
        in.display_name = sl_printable(path);
        in.fd = in.os->open(in.os->self, SL_OS_CWD, path, O_RDONLY | O_NOCTTY, 0, 0);
        in.owns_fd = true;
    }
    if (in.fd < 0)
        return sl_fail_errno(err, _("cannot open '%s'"), in.display_name.text);
    if (in.os->fstat(in.os->self, in.fd, &st) != 0)
        return sl_fail_errno(err, _("cannot examine '%s'"), in.display_name.text);
    if (S_ISDIR(st.st_mode))
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("wrong-file"),
                          _("'%s' is a folder, not a file\n"
                            "  give a file; `safelight encrypt --pieces` takes folders"),
                          in.display_name.text);
    in.may_block = !S_ISREG(st.st_mode);
    in.bytes = S_ISREG(st.st_mode) ? (uint64_t)st.st_size : 0;
    in.dev = st.st_dev;
    in.ino = st.st_ino;
    *ret = in;
    in.owns_fd = false;
    return SL_OK;
}

sl_rc sl_stream_in_read(const struct sl *sl, struct sl_stream_in *in, void *to, size_t capacity,
                        size_t *got, struct sl_err *err)
{
    int ready = 0;

    if (in->memory.at != NULL) {
        *got = capacity < in->memory.len ? capacity : in->memory.len;
        memcpy(to, in->memory.at, *got);
        in->memory = (struct sl_view){ in->memory.at + *got, in->memory.len - *got };
        return SL_OK;
    }
    do {
        SL_TRY(sl_check_cancelled(sl, err));
        ready =
            in->may_block ? in->os->wait_ready(in->os->self, in->fd, false, POLL_INTERVAL_MS) : 1;
    } while (ready == 0);
    ssize_t count = ready < 0 ? -1 : in->os->read(in->os->self, in->fd, to, capacity);
    if (count < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), in->display_name.text);
    *got = (size_t)count;
    return SL_OK;
}

void sl_stream_in_clear(struct sl_stream_in *in)
{
    if (in->owns_fd && in->fd >= 0)
        (void)in->os->close(in->os->self, in->fd);
    in->owns_fd = false;
    in->fd = -1;
}

/* ---- Writing to a pipe, or to a .part file that is renamed when complete ---- */

/* Returns SL_OK with *found false if nothing exists at the output path. Symbolic links are
 * followed, so that a path such as /dev/stdout is treated like its target. */
static sl_rc stat_output_path(const struct sl_os *os, const struct sl_stream_out *out, bool *found,
                              struct stat *st, struct sl_err *err)
{
    SL_AUTO_FD fd = { .os = os, .fd = os->open(os->self, SL_OS_CWD, out->path, O_PATH, 0, 0) };

    *found = fd.fd >= 0;
    if (fd.fd < 0)
        return errno == ENOENT
                   ? SL_OK
                   : sl_fail_errno(err, _("cannot examine '%s'"), out->display_name.text);
    if (os->fstat(os->self, fd.fd, st) != 0)
        return sl_fail_errno(err, _("cannot examine '%s'"), out->display_name.text);
    return SL_OK;
}

static sl_rc check_may_overwrite(const struct sl_stream_out *out, const struct stat *st,
                                 struct sl_err *err)
{
    if (S_ISDIR(st->st_mode))
        return sl_fail(err, SL_E_USAGE, _("'%s' is a folder: give a file name"),
                       out->display_name.text);
    if (!out->force)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-exists", .file = out->display_name.text),
                          _("'%s' already exists and will not be overwritten\n"
                            "  choose another name, or move that file away"),
                          out->display_name.text);
    return SL_OK;
}

sl_rc sl_stream_out_check_not_input(const struct sl_stream_out *out, const struct sl_stream_in *in,
                                    struct sl_err *err)
{
    if (out->exists && out->dev == in->dev && out->ino == in->ino)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' cannot be both the input and the output\n"
                         "  choose another output file with -o"),
                       out->display_name.text);
    return SL_OK;
}

sl_rc sl_stream_out_prepare(const struct sl *sl, const char *path, bool force,
                            struct sl_stream_out *ret, struct sl_err *err)
{
    struct stat st;
    bool found = false;

    *ret = (struct sl_stream_out){ .os = sl->os, .fd = -1, .force = force };
    if (sl_stream_is_stdio_path(path)) {
        ret->fd = 1;
        (void)snprintf(ret->display_name.text, sizeof ret->display_name.text, "%s",
                       _("standard output"));
        return SL_OK;
    }
    ret->display_name = sl_printable(path);
    if (path[0] == '\0' || strlen(path) > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("the output path must be 1 to %u bytes long"),
                       SL_PATH_MAX);
    SL_TRY(sl_windows_check_path(sl->os, path, err));
    (void)snprintf(ret->path, sizeof ret->path, "%s", path);
    (void)snprintf(ret->part_path, sizeof ret->part_path, "%s.part", path);
    SL_TRY(stat_output_path(sl->os, ret, &found, &st, err));
    ret->uses_part_file =
        !found || S_ISREG(st.st_mode) || S_ISDIR(st.st_mode) || S_ISBLK(st.st_mode);
    if (found && S_ISREG(st.st_mode)) {
        ret->exists = true;
        ret->dev = st.st_dev;
        ret->ino = st.st_ino;
    }
    if (found && ret->uses_part_file)
        SL_TRY(check_may_overwrite(ret, &st, err));
    /* The user gave --force for a block device, so write directly to the device. */
    if (found && S_ISBLK(st.st_mode))
        ret->uses_part_file = false;
    return SL_OK;
}

/* The .part file is opened without O_EXCL, because a killed process leaves one behind. The lock
 * shows whether another process is still writing it. */
static sl_rc claim_part_file(const struct sl *sl, struct sl_stream_out *out, struct sl_err *err)
{
    const struct sl_os *os = out->os;
    struct stat st, current = { 0 };

    out->fd = os->open(os->self, SL_OS_CWD, out->part_path,
                       O_WRONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK, out->private ? 0600 : 0666, 0);
    if (out->fd < 0)
        return sl_fail_errno(err, _("cannot write '%s.part'"), out->display_name.text);
    out->owns_fd = true;
    /* Do not remove the .part file before we hold its lock, because another process may own it. */
    out->keep_part_file = true;
    if (os->fstat(os->self, out->fd, &st) != 0)
        return sl_fail_errno(err, _("cannot examine '%s'"), out->display_name.text);
    if (!S_ISREG(st.st_mode))
        return sl_fail(err, SL_E_USAGE,
                       _("the temporary file '%s.part' already exists and is not a regular file\n"
                         "  move it away, or choose another output file"),
                       out->display_name.text);
    /* The process that held the lock before us may have renamed the file that we opened. */
    if (os->lock(os->self, out->fd) == 0)
        SL_TRY(sl_path_stat(os, SL_OS_CWD, out->part_path, &current, err));
    if (!S_ISREG(current.st_mode) || current.st_dev != st.st_dev || current.st_ino != st.st_ino)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy"),
                          _("another command is writing '%s.part'\n"
                            "  wait until that command ends, or choose another output file"),
                          out->display_name.text);
    if (st.st_size > 0)
        sl_log(sl, SL_LEVEL_INFO,
               _("replacing the unfinished output '%s.part', left by an earlier run"),
               out->display_name.text);
    if (os->ftruncate(os->self, out->fd, 0) != 0)
        return sl_fail_errno(err, _("cannot empty the temporary output file '%s.part'"),
                             out->display_name.text);
    out->keep_part_file = false;
    return SL_OK;
}

sl_rc sl_stream_out_open(const struct sl *sl, struct sl_stream_out *out, struct sl_err *err)
{
    if (out->fd >= 0)
        return SL_OK;
    if (out->uses_part_file)
        return claim_part_file(sl, out, err);
    out->fd = out->os->open(out->os->self, SL_OS_CWD, out->path, O_WRONLY | O_NOCTTY, 0, 0);
    if (out->fd < 0)
        return sl_fail_errno(err, _("cannot write '%s'"), out->display_name.text);
    out->owns_fd = true;
    return SL_OK;
}

sl_rc sl_stream_out_write(const struct sl *sl, struct sl_stream_out *out, struct sl_view in,
                          struct sl_err *err)
{
    const struct sl_os *os = out->os;

    while (in.len > 0) {
        size_t chunk = in.len;
        SL_TRY(sl_check_cancelled(sl, err));
        /* Poll and write in small chunks, so that a stalled reader of the pipe cannot block
         * cancellation. */
        if (!out->uses_part_file) {
            if (os->wait_ready(os->self, out->fd, true, POLL_INTERVAL_MS) == 0)
                continue;
            chunk = chunk < PIPE_CHUNK_BYTES ? chunk : PIPE_CHUNK_BYTES;
        }
        if (sl_os_write_all(os, out->fd, in.at, chunk) != 0)
            return sl_fail_errno(err, _("cannot write '%s'"), out->display_name.text);
        in.at += chunk;
        in.len -= chunk;
    }
    return SL_OK;
}

/* Makes the file's new name survive a power cut. A file system that cannot sync a folder returns
 * EINVAL, which is ignored because there is no alternative. */
static sl_rc sync_parent_folder(const struct sl_stream_out *out, struct sl_err *err)
{
    SL_AUTO_FD fd = { out->os, sl_stream_open_parent_dir(out->os, out->path) };

    /* A folder that is writable but not readable cannot be opened for syncing. */
    if (fd.fd < 0 && errno == EACCES)
        return SL_OK;
    if (fd.fd < 0 || (out->os->fsync(out->os->self, fd.fd) != 0 && errno != EINVAL))
        return sl_fail_errno(err,
                             _("cannot flush the file name '%s' to disk, so the file could "
                               "disappear if the power fails"),
                             out->display_name.text);
    return SL_OK;
}

static int rename_to_final_path(const struct sl_stream_out *out)
{
    const struct sl_os *os = out->os;
    struct stat st;

    int rc = os->renameat(os->self, SL_OS_CWD, out->part_path, SL_OS_CWD, out->path, out->force);
    if (rc == 0 || out->force || errno != EINVAL)
        return rc;
    /* This file system (NFS, for example) lacks RENAME_NOREPLACE. Check that the name is free, then
     * rename. */
    if (os->fstatat(os->self, SL_OS_CWD, out->path, &st) == 0) {
        errno = EEXIST;
        return -1;
    }
    if (errno != ENOENT)
        return -1;
    return os->renameat(os->self, SL_OS_CWD, out->part_path, SL_OS_CWD, out->path, true);
}

sl_rc sl_stream_out_commit(struct sl_stream_out *out, struct sl_err *err)
{
    if (!out->uses_part_file)
        return SL_OK;
    if (out->os->fsync(out->os->self, out->fd) != 0)
        return sl_fail_errno(err, _("cannot write '%s'"), out->display_name.text);
    if (rename_to_final_path(out) != 0) {
        /* Keep the .part file: its content is complete, and only the rename failed. */
        out->keep_part_file = true;
        return sl_fail_errno(
            err, _("the complete output is in '%s.part', but that file cannot be renamed"),
            out->display_name.text);
    }
    out->keep_part_file = true;
    return sync_parent_folder(out, err);
}

void sl_stream_out_clear(struct sl_stream_out *out)
{
    if (!out->owns_fd || out->fd < 0)
        return;
    /* Remove the .part file while we still hold its lock, so that we never remove another process's
     * file. */
    if (out->uses_part_file && !out->keep_part_file)
        (void)out->os->unlinkat(out->os->self, SL_OS_CWD, out->part_path, 0);
    (void)out->os->close(out->os->self, out->fd);
    out->fd = -1;
    out->owns_fd = false;
}
