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

#define TOKEN_BYTES   ((WEB_TOKEN_TEXT - 1) / 2)
#define TURN_MS       20u
#define TURN_TRIES    3000u
#define NAMES_AT_ONCE 8u

void web_token_draw(char ret[WEB_TOKEN_TEXT])
{
    uint8_t drawn[TOKEN_BYTES];

    sl_random(drawn, sizeof drawn);
    sl_hex_write((struct sl_view){ drawn, sizeof drawn }, ret);
    ret[WEB_TOKEN_TEXT - 1] = '\0';
}

bool web_token_is(struct sl_view shown, const char token[WEB_TOKEN_TEXT])
{
    return token[0] != '\0' && shown.len == WEB_TOKEN_TEXT - 1 &&
           sl_same(shown.at, token, shown.len);
}

/* ---- the folder ---- */

void sl_web_place_clear(struct web_place *p)
{
    if (p->dir.os != NULL)
        sl_fd_clear(&p->dir);
}

static int open_file(const struct web_place *p, const char *name, int flags)
{
    return p->dir.os->open(p->dir.os->self, p->dir.fd, name, flags,
                           (flags & O_CREAT) != 0 ? 0600 : 0, 0);
}

static sl_rc fail_to_write(const struct web_place *p, struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot write to the folder '%s'"), sl_show(p->path).text);
}

sl_rc web_place_write(const struct web_place *p, const char *name, struct sl_view bytes,
                      struct sl_err *err)
{
    SL_AUTO_FD f = { p->dir.os, open_file(p, name, O_WRONLY | O_CREAT | O_EXCL) };

    if (f.fd < 0 || sl_os_pwrite_all(f.os, f.fd, bytes.at, bytes.len, 0) != 0)
        return fail_to_write(p, err);
    return SL_OK;
}

static bool begins(const char *name, const char *with)
{
    return strncmp(name, with, strlen(with)) == 0;
}

/* A disk keeps the content of a deleted file. */
static void overwrite(const struct web_place *p, const char *name)
{
    static const uint8_t zeros[16384];
    SL_AUTO_FD f = { p->dir.os, open_file(p, name, O_WRONLY | O_NOFOLLOW) };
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

/* A mount is never walked: one that outlived its server is ended, and its folder is empty then. */
void web_place_remove(const struct web_place *p, const char *name)
{
    const struct sl_os *os = p->dir.os;
    char path[WEB_PATH_TEXT];

    if (begins(name, "window-")) {
        (void)sl_tree_wipe(os, p->dir.fd, name, false, NULL);
    } else if (!begins(name, "film-")) {
        if (p->on_disk)
            overwrite(p, name);
        (void)os->unlinkat(os->self, p->dir.fd, name, 0);
    } else if (os->unlinkat(os->self, p->dir.fd, name, AT_REMOVEDIR) != 0 && errno != ENOENT) {
        (void)snprintf(path, sizeof path, "%s/%.*s", p->path, (int)WEB_NAME_TEXT, name);
        (void)os->run(os->self, (const char *const[]){ "fusermount3", "-uqz", path, NULL }, NULL);
        (void)os->unlinkat(os->self, p->dir.fd, name, AT_REMOVEDIR);
    }
}

/* Whether `each` says yes to one of the names. */
static bool any_name(const struct web_place *p,
                     bool (*each)(const struct web_place *p, const char *name))
{
    SL_AUTO_FD dir = { p->dir.os, open_file(p, ".", O_RDONLY | O_DIRECTORY) };
    struct sl_os_entry names[NAMES_AT_ONCE];
    ssize_t got = 0;

    while (dir.fd >= 0 && (got = dir.os->list(dir.os->self, dir.fd, names, NAMES_AT_ONCE)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (each(p, names[i].name))
                return true;
    return false;
}

static bool sweep_one(const struct web_place *p, const char *name)
{
    SL_AUTO_FD window = { p->dir.os, begins(name, "window-") ? open_file(p, name, O_RDONLY) : -1 };
    bool in_use = window.fd >= 0 && window.os->lock(window.os->self, window.fd) != 0;

    if (strchr(name, '-') != NULL && !in_use)
        web_place_remove(p, name);
    return false;
}

void web_place_sweep(const struct web_place *p)
{
    (void)any_name(p, sweep_one);
}

/* ---- who serves ---- */

sl_rc web_place_turn(const struct web_place *p, struct sl_fd *ret, struct sl_err *err)
{
    const struct sl_os *os = p->dir.os;

    *ret = (struct sl_fd){ os, open_file(p, "turn", O_RDWR | O_CREAT) };
    if (ret->fd < 0)
        return fail_to_write(p, err);
    for (unsigned i = 0; os->lock(os->self, ret->fd) != 0; i++) {
        if (i == TURN_TRIES)
            return sl_fail(err, SL_E_RETRY,
                           _("another Safelight window (safelight web) is starting or stopping\n"
                             "  try again in a moment"));
        os->sleep_ms(os->self, TURN_MS);
    }
    return SL_OK;
}

sl_rc web_place_server(const struct web_place *p, struct sl_fd *ret, unsigned *port,
                       struct sl_err *err)
{
    const struct sl_os *os = p->dir.os;

    *ret = (struct sl_fd){ os, open_file(p, "serves", O_RDWR | O_CREAT) };
    *port = 0;
    if (ret->fd >= 0 && os->lock(os->self, ret->fd) == 0)
        return SL_OK;
    if (ret->fd < 0 || sl_os_pread_all(os, ret->fd, port, sizeof *port, 0) != sizeof *port)
        return fail_to_write(p, err);
    sl_fd_clear(ret);
    return SL_OK;
}

sl_rc web_place_say_port(const struct sl_fd *serves, unsigned port, struct sl_err *err)
{
    if (sl_os_pwrite_all(serves->os, serves->fd, &port, sizeof port, 0) != 0)
        return sl_fail_memory(err);
    return SL_OK;
}

/* ---- start tokens ---- */

sl_rc web_place_invite(const struct web_place *p, const char token[WEB_TOKEN_TEXT],
                       const struct web_wish *wish, struct sl_err *err)
{
    char name[WEB_NAME_TEXT];

    (void)snprintf(name, sizeof name, "enter-%s", token);
    return web_place_write(p, name, (struct sl_view){ (const uint8_t *)wish, sizeof *wish }, err);
}

/* Of two who come with one token, only one can remove its file. */
bool web_place_admit(const struct web_place *p, struct sl_view token, struct web_wish *ret)
{
    const struct sl_os *os = p->dir.os;
    uint8_t drawn[TOKEN_BYTES];
    char name[WEB_NAME_TEXT];
    struct stat st;

    if (!sl_hex_read(token, drawn, sizeof drawn))
        return false;
    (void)snprintf(name, sizeof name, "enter-%.*s", (int)token.len, (const char *)token.at);
    SL_AUTO_FD f = { os, open_file(p, name, O_RDONLY) };
    return f.fd >= 0 && os->unlinkat(os->self, p->dir.fd, name, 0) == 0 &&
           os->fstat(os->self, f.fd, &st) == 0 && st.st_size == sizeof *ret &&
           sl_os_pread_all(os, f.fd, ret, sizeof *ret, 0) == sizeof *ret;
}

static bool is_token(const struct web_place *, const char *name)
{
    return begins(name, "enter-");
}

bool web_place_expects(const struct web_place *p)
{
    return any_name(p, is_token);
}
