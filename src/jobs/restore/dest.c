/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates files at the destination. Each is written under a temporary name (O_EXCL) in a locked
 * folder of this run, and finally renamed without replacing anything. dest_paths.c resolves paths,
 * dest_folders.c creates folders, and dest_rename.c decides when a file may be renamed.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define PIECE       (1u << 20)
#define TEMPS_TRIES 8u

/* ---- leftovers of killed runs ---- */

static void empty_temps(const struct sl_os *os, int dir)
{
    struct sl_os_entry e[32];
    ssize_t count = 0;

    while ((count = os->list(os->self, dir, e, 32)) > 0)
        for (ssize_t i = 0; i < count; i++)
            (void)os->unlinkat(os->self, dir, e[i].name, 0);
}

static void clear_leftovers(struct restore *r)
{
    struct sl_os_entry e;
    const struct sl_os *os = r->os;

    SL_AUTO_FD list = { os, sl_beneath_open(r, r->dest.fd, ".", O_RDONLY | O_DIRECTORY) };
    while (list.fd >= 0 && os->list(os->self, list.fd, &e, 1) == 1) {
        if (strncmp(e.name, SL_RESTORE_TEMPS, strlen(SL_RESTORE_TEMPS)) != 0)
            continue;
        SL_AUTO_FD dir = { os, sl_beneath_open(r, r->dest.fd, e.name, O_RDONLY | O_DIRECTORY) };
        if (dir.fd < 0 || os->lock(os->self, dir.fd) != 0)
            continue; /* another run is at work there */
        empty_temps(os, dir.fd);
        (void)os->unlinkat(os->self, r->dest.fd, e.name, AT_REMOVEDIR);
    }
}

/* A folder of our own, locked. Another run may take it for a leftover before the lock is ours: then
 * it is gone, or will be, and another is made. */
static bool try_temps(struct restore *r)
{
    const struct sl_os *os = r->os;
    struct sl_id draw;
    char hex[SL_FOLDER_TEXT];
    struct stat ours, named;

    sl_id_draw(&draw);
    sl_id_text(&draw, hex);
    (void)snprintf(r->temps_name, sizeof r->temps_name, SL_RESTORE_TEMPS "%.16s", hex);
    if (os->mkdirat(os->self, r->dest.fd, r->temps_name, 0700) != 0)
        return false;
    r->temps =
        (struct sl_fd){ os, sl_beneath_open(r, r->dest.fd, r->temps_name, O_RDONLY | O_DIRECTORY) };
    if (r->temps.fd >= 0 && os->lock(os->self, r->temps.fd) == 0 &&
        os->fstat(os->self, r->temps.fd, &ours) == 0 &&
        os->fstatat(os->self, r->dest.fd, r->temps_name, &named) == 0 &&
        ours.st_ino == named.st_ino)
        return true;
    int why = errno;
    sl_fd_clear(&r->temps);
    (void)os->unlinkat(os->self, r->dest.fd, r->temps_name, AT_REMOVEDIR);
    errno = why;
    return false;
}

sl_rc sl_dest_open(struct restore *r, struct sl_err *err)
{
    const struct sl_os *os = r->os;
    char name[PATH_SHOWN];

    if (os->mkdirat(os->self, SL_OS_CWD, r->in->dest, 0777) != 0 && errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"),
                             sl_dest_shown(r->in->dest, name));
    r->dest = (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, r->in->dest, O_RDONLY | O_DIRECTORY,
                                           0, 0) };
    if (r->dest.fd < 0)
        return sl_fail_errno(err, _("cannot open the folder '%s'"),
                             sl_dest_shown(r->in->dest, name));
    if (sl_plan_is_all(r) && r->in->under == NULL) /* it gets its mode again at the end */
        (void)sl_open_to_owner(r, r->dest.fd);     /* not ours to change: it may do as it is */
    clear_leftovers(r);
    SL_TRY(sl_names_begin(r, err));
    for (unsigned i = 0; i < TEMPS_TRIES; i++)
        if (try_temps(r)) {
            sl_dest_learn_case(r);
            return sl_dest_learn_names(r, err);
        }
    return sl_fail_errno(err, _("cannot write to '%s'"), sl_dest_shown(r->in->dest, name));
}

void sl_dest_drop_temps(struct restore *r)
{
    if (r->temps.fd < 0)
        return;
    SL_AUTO_FD dir = { r->os,
                       sl_beneath_open(r, r->dest.fd, r->temps_name, O_RDONLY | O_DIRECTORY) };
    if (dir.fd >= 0)
        empty_temps(r->os, dir.fd);
    sl_fd_clear(&r->temps);
    if (r->os->unlinkat(r->os->self, r->dest.fd, r->temps_name, AT_REMOVEDIR) == 0)
        return;
    struct sl_err why; /* no failure: every file is there, and the next run clears it */
    (void)sl_fail_errno(&why, _("cannot remove the temporary folder '%s'"), r->temps_name);
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, why.text);
}

void sl_dest_close(struct restore *r)
{
    sl_dest_drop_temps(r);
    free(r->names);
    sl_buf_clear(&r->twins);
    free(r->allowed_names);
    sl_dest_forget_spelling(r);
    sl_fd_clear(&r->existing_fd);
    sl_fd_clear(&r->parent);
    sl_fd_clear(&r->dest);
}

/* ---- files ---- */

/* Chromium reads a whole file again when a rename changes its extension, so there a temporary file
 * has the final one. Elsewhere it has none, so that no program takes it for a clip. */
sl_rc sl_dest_temp(struct restore *r, const struct plan_line *l, char name[TEMP_NAME_TEXT], int *fd,
                   struct sl_err *err)
{
    struct sl_id draw;
    char hex[SL_FOLDER_TEXT], path[SL_PATH_MAX + SL_ALIAS_MAX + 32] = "";

    if (r->in_browser)
        SL_TRY(sl_dest_path(r, sl_plan_path(r->plan, l), path, sizeof path, err));
    sl_id_draw(&draw);
    sl_id_text(&draw, hex);
    (void)snprintf(name, TEMP_NAME_TEXT, "%s%.*s", hex, (int)EXTENSION_MAX,
                   sl_name_extension(path));
    *fd = sl_beneath_open(r, r->temps.fd, name, O_RDWR | O_CREAT | O_EXCL);
    return *fd >= 0 ? SL_OK : sl_fail_errno(err, _("cannot write to the destination"));
}

void sl_dest_drop(struct restore *r, const char *temp)
{
    (void)r->os->unlinkat(r->os->self, r->temps.fd, temp, 0);
}

/* exFAT by FUSE has neither a rename that spares nor links. To take the name with an empty file
 * first would leave that under a right name after a power cut. */
static int look_and_name(struct restore *r, const char *temp, int up, const char *name)
{
    struct stat st;

    if (r->os->fstatat(r->os->self, up, name, &st) == 0) {
        errno = EEXIST;
        return -1;
    }
    return errno == ENOENT ? r->os->renameat(r->os->self, r->temps.fd, temp, up, name, true) : -1;
}

static int name_it(struct restore *r, const char *temp, int up, const char *name, bool over)
{
    if (r->os->renameat(r->os->self, r->temps.fd, temp, up, name, over) == 0)
        return 0;
    if (over || (errno != EINVAL && errno != ENOSYS))
        return -1;
    if (r->os->linkat(r->os->self, r->temps.fd, temp, up, name) == 0) {
        sl_dest_drop(r, temp);
        return 0;
    }
    return errno == EPERM || errno == EOPNOTSUPP || errno == ENOSYS
               ? look_and_name(r, temp, up, name)
               : -1;
}

/* Mix the first `bytes` of a file into `hash`, or all of it; false where that cannot be done. */
static bool hash_front(struct restore *r, int up, const char *name, uint64_t bytes,
                       struct sl_sha256 *hash)
{
    SL_AUTO_FD fd = { r->os, r->os->open(r->os->self, up, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK,
                                         0, 0) };
    uint8_t piece[64u << 10];
    ssize_t got = fd.fd >= 0 ? 1 : -1;

    for (uint64_t at = 0; got > 0 && at<bytes; at += got> 0 ? (uint64_t)got : 0) {
        size_t want = bytes - at < sizeof piece ? (size_t)(bytes - at) : sizeof piece;
        got = sl_os_pread_all(r->os, fd.fd, piece, want, (off_t)at);
        if (got > 0)
            sl_sha256_put(hash, (struct sl_view){ piece, (size_t)got });
    }
    return got >= 0;
}

/* Whether the card's own file stands there, which this one replaces: an earlier run brought it when
 * the roll was not whole yet. */
static bool is_replaced(struct restore *r, const struct plan_line *l, int up, const char *name)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    uint8_t is[SL_SHA256_BYTES];

    const struct plan_mark *m = sl_plan_mark(r->plan, l);
    if (!m->replaces || sl_sha256_new(&hash, NULL) != SL_OK ||
        !hash_front(r, up, name, UINT64_MAX, hash))
        return false;
    sl_sha256_now(hash, is);
    return memcmp(is, m->instead_of, sizeof is) == 0;
}

/* Whether the roll's own MHL chain stands there, made longer since by `mhl verify --write`: all of
 * ours but its last line, then more links. */
static bool is_longer_chain(struct restore *r, const struct plan_line *l, int up, const char *name,
                            uint64_t bytes)
{
    static const char end[] = "</ascmhldirectory>\n"; /* as mhl/chain.c writes it */
    const size_t len = sizeof end - 1;
    SL_AUTO_FREE(sha256) *hash = NULL;
    uint8_t is[SL_SHA256_BYTES];

    if (strcmp(sl_plan_mark(r->plan, l)->made, "mhl") != 0 || l->from > 0 || l->until < l->size ||
        l->size < len || bytes <= l->size || sl_sha256_new(&hash, NULL) != SL_OK ||
        !hash_front(r, up, name, l->size - len, hash))
        return false;
    sl_sha256_put(hash, (struct sl_view){ (const uint8_t *)end, len });
    sl_sha256_now(hash, is);
    return memcmp(is, l->sha256, sizeof is) == 0;
}

sl_rc sl_dest_name(struct restore *r, const struct plan_line *l, const char *temp,
                   struct sl_err *err)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32], text[PATH_SHOWN];
    const char *name = NULL;

    SL_TRY(sl_dest_path(r, sl_plan_path(r->plan, l), path, sizeof path, err));
    int up = sl_dest_parent(r, path, true, &name);
    if (up >= 0 && sl_dest_is_other_case(r, up, name))
        return sl_dest_other_case(r, path, err);
    if (up < 0 || name_it(r, temp, up, name, is_replaced(r, l, up, name)) != 0)
        return sl_fail_errno(err, _("cannot write '%s'"), sl_dest_shown(path, text));
    return SL_OK;
}

/* ---- what is there already ---- */

sl_rc sl_dest_in_the_way(const char *path, struct sl_err *err)
{
    char text[PATH_SHOWN];

    return sl_fail(err, SL_E_SYSTEM,
                   _("'%s': a different file or folder is in the way; nothing is overwritten\n"
                     "  move it away, or restore to another folder"),
                   sl_dest_shown(path, text));
}

static sl_rc hash_on(struct restore *r, uint64_t until, struct sl_err *err)
{
    uint8_t *piece = malloc(PIECE);
    sl_rc rc = sl_have(piece, err);

    while (rc == SL_OK && r->existing_done < until) {
        size_t want = until - r->existing_done < PIECE ? (size_t)(until - r->existing_done) : PIECE;
        ssize_t got =
            sl_os_pread_all(r->os, r->existing_fd.fd, piece, want, (off_t)r->existing_done);
        if (got < 0)
            rc = sl_fail_errno(err, _("cannot read a file at the destination"));
        else if (got == 0)
            rc = sl_fail(err, SL_E_SYSTEM,
                         _("a restored file became shorter while it was being checked: another "
                           "program may be changing it"));
        else
            sl_sha256_put(r->existing, (struct sl_view){ piece, (size_t)got });
        r->existing_done += got > 0 ? (uint64_t)got : 0;
        if (rc == SL_OK)
            rc = sl_reporter_go_on(r->in->voice, err);
    }
    free(piece);
    return rc;
}

bool sl_dest_has(struct restore *r, const char *path, uint64_t bytes)
{
    const char *name = NULL;
    struct stat st;
    int up = sl_dest_parent(r, path, false, &name);

    return up >= 0 && r->os->fstatat(r->os->self, up, name, &st) == 0 && S_ISREG(st.st_mode) &&
           (uint64_t)st.st_size == bytes;
}

sl_rc sl_dest_existing(struct restore *r, const struct plan_line *l, const char *path, bool *ret,
                       struct sl_err *err)
{
    const char *name = NULL;
    char text[PATH_SHOWN];
    uint8_t is[SL_SHA256_BYTES];
    struct stat st;

    *ret = false;
    bool goes_on = l->from > 0 && strcmp(path, r->existing_path) == 0 && r->existing_fd.fd >= 0;
    if (!goes_on) {
        sl_fd_clear(&r->existing_fd);
        int up = sl_dest_parent(r, path, false, &name);
        if (up < 0 && (errno == ELOOP || errno == ENOTDIR))
            return sl_dest_in_the_way(path, err);
        if (up < 0 && errno != ENOENT)
            return sl_fail_errno(err, _("cannot examine '%s'"), sl_dest_shown(path, text));
        if (up < 0 || r->os->fstatat(r->os->self, up, name, &st) != 0)
            return SL_OK;
        if (sl_dest_is_other_case(r, up, name))
            return sl_dest_other_case(r, path, err);
        if (is_replaced(r, l, up, name))
            return SL_OK;
        *ret = is_longer_chain(r, l, up, name, (uint64_t)st.st_size);
        if (*ret)
            return SL_OK;
        if (!S_ISREG(st.st_mode) || (uint64_t)st.st_size != l->size)
            return sl_dest_in_the_way(path, err);
        r->existing_fd = (struct sl_fd){ r->os, r->os->open(r->os->self, up, name,
                                                            O_RDONLY | O_NOFOLLOW, 0, 0) };
        if (r->existing_fd.fd < 0 && errno == EBUSY)
            return sl_fail(err, SL_E_SYSTEM,
                           _("another program has this file open\n"
                             "  close that program, then run the same command again"));
        if (r->existing_fd.fd < 0)
            return sl_dest_in_the_way(path, err);
        r->existing_done = 0;
        (void)snprintf(r->existing_path, sizeof r->existing_path, "%s", path);
        if (r->existing == NULL)
            SL_TRY(sl_sha256_new(&r->existing, err));
        sl_sha256_restart(r->existing);
    }
    SL_TRY(hash_on(r, l->until, err));
    sl_sha256_now(r->existing, is);
    if (memcmp(is, l->sha256, sizeof is) != 0)
        return sl_dest_in_the_way(path, err);
    *ret = true;
    return SL_OK;
}
