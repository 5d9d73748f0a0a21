/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Manages the private runtime folder of `safelight web`: its locks, start tokens and
 * temporary files.
 */
#include "web/runtime_dir.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/context.h"
#include "crypto/secret.h"
#include "rehearse/folder_tree.h"

#define TOKEN_BYTES    ((WEB_TOKEN_TEXT - 1) / 2)
#define LOCK_RETRY_MS  20u
#define LOCK_TRIES     3000u
#define NAMES_PER_READ 8u

void web_token_generate(char ret[WEB_TOKEN_TEXT])
{
    uint8_t bytes[TOKEN_BYTES];

    sl_random_bytes(bytes, sizeof bytes);
    sl_hex_encode((struct sl_view){ bytes, sizeof bytes }, ret);
    ret[WEB_TOKEN_TEXT - 1] = '\0';
}

bool web_token_matches(struct sl_view candidate, const char token[WEB_TOKEN_TEXT])
{
    return token[0] != '\0' && candidate.len == WEB_TOKEN_TEXT - 1 &&
           sl_constant_time_equal(candidate.at, token, candidate.len);
}

/* ---- writing and deleting files in the runtime folder ---- */

void sl_web_runtime_clear(struct web_runtime *runtime)
{
    if (runtime->dir.os != NULL)
        sl_fd_clear(&runtime->dir);
}

static int open_runtime_file(const struct web_runtime *runtime, const char *name, int flags)
{
    return runtime->dir.os->open(runtime->dir.os->self, runtime->dir.fd, name, flags,
                                 (flags & O_CREAT) != 0 ? 0600 : 0, 0);
}

static sl_rc fail_to_write(const struct web_runtime *runtime, struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot write to the folder '%s'"),
                         sl_printable(runtime->path).text);
}

sl_rc web_runtime_write_file(const struct web_runtime *runtime, const char *name,
                             struct sl_view bytes, struct sl_err *err)
{
    SL_AUTO_FD f = { runtime->dir.os,
                     open_runtime_file(runtime, name, O_WRONLY | O_CREAT | O_EXCL) };

    if (f.fd < 0 || sl_os_pwrite_all(f.os, f.fd, bytes.at, bytes.len, 0) != 0)
        return fail_to_write(runtime, err);
    return SL_OK;
}

static bool starts_with(const char *name, const char *prefix)
{
    return strncmp(name, prefix, strlen(prefix)) == 0;
}

/* Deleting a file is not enough, because its content would remain on the disk. */
static void overwrite_with_zeros(const struct web_runtime *runtime, const char *name)
{
    static const uint8_t zeros[16384];
    SL_AUTO_FD f = { runtime->dir.os, open_runtime_file(runtime, name, O_WRONLY | O_NOFOLLOW) };
    struct stat st;

    if (f.fd < 0 || f.os->fstat(f.os->self, f.fd, &st) != 0)
        return;
    for (off_t at = 0; at < st.st_size; at += (off_t)sizeof zeros) {
        const size_t left = (size_t)(st.st_size - at);
        if (sl_os_pwrite_all(f.os, f.fd, zeros, left < sizeof zeros ? left : sizeof zeros, at) != 0)
            break;
    }
    (void)f.os->fsync(f.os->self, f.fd);
}

/* Never deletes inside a mount. A mount that outlived its server is unmounted, which leaves an
 * empty folder to remove. */
void web_runtime_remove_item(const struct web_runtime *runtime, const char *name)
{
    const struct sl_os *os = runtime->dir.os;
    char path[WEB_PATH_TEXT];

    if (starts_with(name, "window-")) {
        (void)sl_tree_remove(os, runtime->dir.fd, name, false, NULL);
    } else if (!starts_with(name, "film-")) {
        if (runtime->on_disk)
            overwrite_with_zeros(runtime, name);
        (void)os->unlinkat(os->self, runtime->dir.fd, name, 0);
    } else if (os->unlinkat(os->self, runtime->dir.fd, name, AT_REMOVEDIR) != 0 &&
               errno != ENOENT) {
        (void)snprintf(path, sizeof path, "%s/%.*s", runtime->path, (int)WEB_NAME_TEXT, name);
        (void)os->run(os->self, (const char *const[]){ "fusermount3", "-uqz", path, NULL }, NULL);
        (void)os->unlinkat(os->self, runtime->dir.fd, name, AT_REMOVEDIR);
    }
}

/* Calls `predicate` for each name in the runtime folder, and stops at the first name for which it
 * returns true. */
static bool any_file_matches(const struct web_runtime *runtime,
                             bool (*predicate)(const struct web_runtime *runtime, const char *name))
{
    SL_AUTO_FD dir = { runtime->dir.os, open_runtime_file(runtime, ".", O_RDONLY | O_DIRECTORY) };
    struct sl_os_entry names[NAMES_PER_READ];
    ssize_t got = 0;

    while (dir.fd >= 0 && (got = dir.os->list(dir.os->self, dir.fd, names, NAMES_PER_READ)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (predicate(runtime, names[i].name))
                return true;
    return false;
}

/* Always returns false, so that any_file_matches() visits every name. */
static bool remove_if_leftover(const struct web_runtime *runtime, const char *name)
{
    bool in_use = starts_with(name, "window-") && web_runtime_is_window_locked(runtime, name);

    if (strchr(name, '-') != NULL && !in_use)
        web_runtime_remove_item(runtime, name);
    return false;
}

void web_runtime_remove_leftovers(const struct web_runtime *runtime)
{
    (void)any_file_matches(runtime, remove_if_leftover);
}

/* ---- deciding which process is the server ---- */

sl_rc web_runtime_acquire_start_stop_lock(const struct web_runtime *runtime, struct sl_fd *ret,
                                          struct sl_err *err)
{
    const struct sl_os *os = runtime->dir.os;

    *ret = (struct sl_fd){ os, open_runtime_file(runtime, "turn", O_RDWR | O_CREAT) };
    if (ret->fd < 0)
        return fail_to_write(runtime, err);
    for (unsigned i = 0; os->lock(os->self, ret->fd) != 0; i++) {
        if (i == LOCK_TRIES)
            return sl_fail(err, SL_E_RETRY,
                           _("another Safelight window (safelight web) is starting or stopping\n"
                             "  try again in a moment"));
        os->sleep_ms(os->self, LOCK_RETRY_MS);
    }
    return SL_OK;
}

sl_rc web_runtime_find_or_claim_server(const struct web_runtime *runtime, struct sl_fd *ret,
                                       unsigned *port, struct sl_err *err)
{
    const struct sl_os *os = runtime->dir.os;

    *ret = (struct sl_fd){ os, open_runtime_file(runtime, "serves", O_RDWR | O_CREAT) };
    *port = 0;
    if (ret->fd >= 0 && os->lock(os->self, ret->fd) == 0)
        return SL_OK;
    if (ret->fd < 0 || sl_os_pread_all(os, ret->fd, port, sizeof *port, 0) != sizeof *port)
        return fail_to_write(runtime, err);
    sl_fd_clear(ret);
    return SL_OK;
}

sl_rc web_runtime_publish_port(const struct web_runtime *runtime, const struct sl_fd *server_lock,
                               unsigned port, struct sl_err *err)
{
    if (sl_os_pwrite_all(server_lock->os, server_lock->fd, &port, sizeof port, 0) != 0)
        return fail_to_write(runtime, err);
    return SL_OK;
}

/* ---- storing and consuming the one-time tokens that open a window ---- */

sl_rc web_runtime_store_token(const struct web_runtime *runtime, const char token[WEB_TOKEN_TEXT],
                              const struct web_settings *settings, struct sl_err *err)
{
    char name[WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "enter-%s", token);
    return web_runtime_write_file(
        runtime, name, (struct sl_view){ (const uint8_t *)settings, sizeof *settings }, err);
}

/* If two requests present the same token, only the one that removes its file succeeds. */
bool web_runtime_consume_token(const struct web_runtime *runtime, struct sl_view token,
                               struct web_settings *ret)
{
    const struct sl_os *os = runtime->dir.os;
    uint8_t bytes[TOKEN_BYTES];
    char name[WEB_NAME_TEXT];
    struct stat st;

    if (!sl_hex_decode(token, bytes, sizeof bytes))
        return false;
    (void)snprintf(name, sizeof name, "enter-%.*s", (int)token.len, (const char *)token.at);
    SL_AUTO_FD f = { os, open_runtime_file(runtime, name, O_RDONLY) };
    return f.fd >= 0 && os->unlinkat(os->self, runtime->dir.fd, name, 0) == 0 &&
           os->fstat(os->self, f.fd, &st) == 0 && st.st_size == sizeof *ret &&
           sl_os_pread_all(os, f.fd, ret, sizeof *ret, 0) == sizeof *ret;
}

static bool is_token_file(const struct web_runtime *, const char *name)
{
    return starts_with(name, "enter-");
}

bool web_runtime_has_unused_token(const struct web_runtime *runtime)
{
    return any_file_matches(runtime, is_token_file);
}

/* Any other error may pass, and must not close a window. */
static bool is_missing(const struct web_runtime *runtime, const char *name)
{
    struct stat st;

    return runtime->dir.os->fstatat(runtime->dir.os->self, runtime->dir.fd, name, &st) != 0 &&
           errno == ENOENT;
}

bool web_runtime_has_token(const struct web_runtime *runtime, const char *token)
{
    char name[WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "enter-%s", token);
    return !is_missing(runtime, name);
}

/* ---- sharing a window's state between the server and the process that opened it ---- */

bool web_runtime_is_window_locked(const struct web_runtime *runtime, const char *folder)
{
    SL_AUTO_FD f = { runtime->dir.os, open_runtime_file(runtime, folder, O_RDONLY) };

    return f.fd >= 0 && f.os->lock(f.os->self, f.fd) != 0;
}

bool web_runtime_is_window_open(const struct web_runtime *runtime, const char *folder)
{
    char name[2 * WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "%s/" WEB_OPEN_MARKER, folder);
    return !is_missing(runtime, name);
}

void web_runtime_mark_window_closed(const struct web_runtime *runtime, const char *folder)
{
    char name[2 * WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "%s/" WEB_OPEN_MARKER, folder);
    (void)runtime->dir.os->unlinkat(runtime->dir.os->self, runtime->dir.fd, name, 0);
}
