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

#define INSIDE     (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)
#define PIECE      ((size_t)1 << 20)
#define CARRY      ((size_t)SL_TELL_MOST) /* of the piece before: a word may lie across two */
#define DEPTH_MAX  64u
#define DAY        86400
#define PROBE      ((size_t)4096)
#define NAMES_ONCE 64u

/* ---- the folder ---- */

sl_rc sl_package_open(struct sl *sl, const char *path, const char *task, struct sl_package *ret,
                      struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);

    *ret = (struct sl_package){ .sl = sl, .fd = -1, .progress = { .task = task } };
    int len = snprintf(ret->path, sizeof ret->path, "%s", path);
    if (len <= 0 || (size_t)len >= sizeof ret->path)
        return sl_fail(err, SL_E_USAGE,
                       _("name the folder that contains the finished film's files"));
    ret->fd = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0);
    if (ret->fd < 0 && errno == ENOTDIR)
        return sl_fail(err, SL_E_USAGE, _("'%s' is not a folder"), sl_show(path).text);
    if (ret->fd < 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_show(path).text);
    ret->room = malloc(CARRY + PIECE);
    SL_TRY(sl_have(ret->room, err));
    return sl_sha256_new(&ret->hash, err);
}

void sl_package_clear(struct sl_package *p)
{
    const struct sl_os *os = p->sl != NULL ? sl_os_of(p->sl) : NULL;

    if (os != NULL && p->fd >= 0)
        (void)os->close(os->self, p->fd);
    sl_sha256_free(p->hash);
    free(p->room);
    *p = (struct sl_package){ .fd = -1 };
}

sl_rc sl_package_at(const struct sl_package *p, const char *name, char ret[SL_PATH_MAX + 1],
                    struct sl_err *err)
{
    int len = snprintf(ret, SL_PATH_MAX + 1, "%s/%s", p->path, name);

    return len > 0 && (size_t)len <= SL_PATH_MAX
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("the path of this folder is too long"));
}

/* ---- a disk that goes away ---- */

/* Whether the disk still answers: of one that was pulled, some systems find no file instead of an
 * error (FAT passes over what it cannot read). Memory would answer for it, hence O_DIRECT; where
 * the file system has none, it counts as there. */
static bool answers(const struct sl_package *p)
{
    const struct sl_os *os = sl_os_of(p->sl);
    SL_AUTO_FD file = { os, os->open(os->self, p->fd, SL_PACKAGE_LIST, O_RDONLY | O_DIRECT, 0,
                                     INSIDE) };

    if (file.fd < 0)
        return errno == EINVAL || (errno == ENOENT && !p->listed);
    void *piece = aligned_alloc(PROBE, PROBE);
    ssize_t got = piece != NULL ? sl_os_pread_all(os, file.fd, piece, PROBE, 0) : 0;
    free(piece);
    return got >= 0 || errno == EINVAL;
}

/* What was listed, and does not open: it is gone, or the whole disk is. */
static sl_rc unread(const struct sl_package *p, const char *path, struct sl_err *err)
{
    int why = errno;

    if (!answers(p))
        return sl_fail(err, SL_E_RETRY,
                       _("'%s' disappeared while it was being read: is its disk connected?"),
                       sl_show(p->path).text);
    errno = why;
    return sl_fail_errno(err, _("cannot read '%s'"), sl_show(path).text);
}

/* ---- what lies in it ---- */

static bool find_file(const struct sl_package *p, const char *path, struct stat *ret)
{
    const struct sl_os *os = sl_os_of(p->sl);

    return os->fstatat(os->self, p->fd, path, ret) == 0 && S_ISREG(ret->st_mode);
}

bool sl_package_has(const struct sl_package *p, const char *name)
{
    struct stat st;

    return find_file(p, name, &st);
}

uint64_t sl_package_bytes(const struct sl_package *p, const char *path)
{
    struct stat st;

    return find_file(p, path, &st) ? (uint64_t)st.st_size : 0;
}

struct walk {
    struct sl_package *p;
    sl_package_each *each;
    void *who;
    char path[SL_PATH_MAX + 1];
    unsigned depth;
};

static sl_rc walk_folder(struct walk *w, const struct stat *st, struct sl_err *err);

static sl_rc walk_one(struct walk *w, int dir, const char *name, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(w->p->sl);
    size_t before = strlen(w->path);
    struct stat st;

    int len =
        snprintf(w->path + before, sizeof w->path - before, "%s%s", before > 0 ? "/" : "", name);
    if (len < 0 || (size_t)len >= sizeof w->path - before)
        return sl_fail(err, SL_E_USAGE, _("'%s' has a path that is too long"), sl_show(name).text);
    if (os->fstatat(os->self, dir, name, &st) != 0)
        return unread(w->p, w->path, err);
    sl_rc rc = S_ISDIR(st.st_mode) ? walk_folder(w, &st, err) : w->each(w->who, w->path, &st, err);
    w->path[before] = '\0';
    return rc;
}

static sl_rc walk_names(struct walk *w, int dir, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(w->p->sl);
    struct sl_os_entry *names = calloc(NAMES_ONCE, sizeof *names);
    sl_rc rc = sl_have(names, err);
    ssize_t got = 1;

    while (rc == SL_OK && got > 0) {
        got = os->list(os->self, dir, names, NAMES_ONCE);
        if (got < 0)
            rc = sl_fail_errno(err, _("folder '%s' cannot be read"), sl_show(w->path).text);
        for (ssize_t i = 0; i < got && rc == SL_OK; i++) {
            rc = sl_go_on(w->p->sl, err);
            if (rc == SL_OK)
                rc = walk_one(w, dir, names[i].name, err);
        }
    }
    free(names);
    return rc;
}

/* One that we may not read, such as lost+found, is shown as one thing. `st`: NULL at the top. */
static sl_rc walk_folder(struct walk *w, const struct stat *st, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(w->p->sl);
    const char *path = w->path[0] != '\0' ? w->path : ".";

    if (w->depth == DEPTH_MAX)
        return sl_fail(err, SL_E_USAGE, _("'%s' is nested more than %u folders deep"),
                       sl_show(path).text, DEPTH_MAX);
    SL_AUTO_FD dir = { os, os->open(os->self, w->p->fd, path, O_RDONLY | O_DIRECTORY, 0, INSIDE) };
    if (dir.fd < 0 && errno == EACCES && st != NULL)
        return w->each(w->who, path, st, err);
    if (dir.fd < 0)
        return unread(w->p, path, err);
    w->depth++;
    sl_rc rc = walk_names(w, dir.fd, err);
    w->depth--;
    return rc;
}

sl_rc sl_package_walk(struct sl_package *p, sl_package_each *each, void *who, struct sl_err *err)
{
    struct walk w = { .p = p, .each = each, .who = who };

    return walk_folder(&w, NULL, err);
}

/* ---- one file ---- */

static sl_rc missing(const struct sl_package *p, const char *path, struct sl_err *err)
{
    bool none = errno == ENOENT || errno == ENOTDIR || errno == ELOOP || errno == ENXIO;

    sl_rc rc = unread(p, path, err);
    return none && rc != SL_E_RETRY
               ? sl_fail(err, SL_E_MISSING, _("there is no file '%s'"), sl_show(path).text)
               : rc;
}

/* O_NONBLOCK: a pipe of that name would wait for ever. */
static sl_rc open_file(const struct sl_package *p, const char *path, int *fd, struct stat *st,
                       struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(p->sl);

    *fd = os->open(os->self, p->fd, path, O_RDONLY | O_NOCTTY | O_NONBLOCK, 0, INSIDE);
    if (*fd < 0)
        return missing(p, path, err);
    if (os->fstat(os->self, *fd, st) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_show(path).text);
    return S_ISREG(st->st_mode)
               ? SL_OK
               : sl_fail(err, SL_E_MISSING, _("there is no file '%s'"), sl_show(path).text);
}

static void look(struct sl_package_search *s, struct sl_view in, uint64_t from)
{
    size_t at = 0;

    if (s == NULL || s->found != NULL)
        return;
    s->found = sl_tells_find(s->tells, in, &at);
    s->at = from + at;
}

static sl_rc read_all(struct sl_package *p, int fd, const char *path,
                      struct sl_package_search *search, uint64_t *bytes, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(p->sl);
    size_t carried = 0;

    for (*bytes = 0;;) {
        SL_TRY(sl_go_on(p->sl, err));
        ssize_t got = sl_os_pread_all(os, fd, p->room + carried, PIECE, (off_t)*bytes);
        if (got < 0)
            return sl_fail_errno(err, _("'%s' cannot be read to its end"), sl_show(path).text);
        if (got == 0)
            return SL_OK;
        size_t have = carried + (size_t)got;
        sl_sha256_put(p->hash, (struct sl_view){ p->room + carried, (size_t)got });
        look(search, (struct sl_view){ p->room, have }, *bytes - carried);
        *bytes += (uint64_t)got;
        p->progress.done_bytes += (uint64_t)got;
        sl_tell_progress(p->sl, &p->progress);
        carried = search == NULL ? 0 : have < CARRY ? have : CARRY;
        memmove(p->room, p->room + have - carried, carried);
    }
}

static bool same_time(const struct timespec *a, const struct timespec *b)
{
    return a->tv_sec == b->tv_sec && a->tv_nsec == b->tv_nsec;
}

static sl_rc hash_open(struct sl_package *p, int fd, const char *path, const struct stat *before,
                       struct sl_package_search *search, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(p->sl);
    struct stat after;
    uint64_t bytes = 0;

    sl_sha256_restart(p->hash);
    SL_TRY(read_all(p, fd, path, search, &bytes, err));
    if (os->fstat(os->self, fd, &after) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_show(path).text);
    if (bytes == (uint64_t)before->st_size && after.st_size == before->st_size &&
        same_time(&after.st_mtim, &before->st_mtim))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("'%s' changed while it was being read: wait until it is completely written"),
                   sl_show(path).text);
}

sl_rc sl_package_hash(struct sl_package *p, const char *path, struct sl_package_search *search,
                      uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FD file = { sl_os_of(p->sl), -1 };
    struct stat st;

    p->progress.name = path;
    SL_TRY(open_file(p, path, &file.fd, &st, err));
    SL_TRY(hash_open(p, file.fd, path, &st, search, err));
    sl_sha256_now(p->hash, ret);
    p->progress.done_files++;
    sl_tell_progress(p->sl, &p->progress);
    return SL_OK;
}

/* ---- its time ---- */

static bool is_midnight(const struct timespec *t)
{
    return t->tv_sec % DAY == 0 && t->tv_nsec == 0;
}

bool sl_package_is_dated(const struct sl_package *p, const char *path)
{
    struct stat st;

    return find_file(p, path, &st) && is_midnight(&st.st_mtim);
}

sl_rc sl_package_date(struct sl_package *p, const char *path, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(p->sl);
    SL_AUTO_FD file = { os, -1 };
    struct stat st;

    SL_TRY(open_file(p, path, &file.fd, &st, err));
    if (is_midnight(&st.st_mtim))
        return SL_OK;
    int64_t day = st.st_mtim.tv_sec / DAY - (st.st_mtim.tv_sec % DAY < 0 ? 1 : 0);
    const struct timespec midnight = { .tv_sec = day * DAY }, times[] = { midnight, midnight };
    if (os->futimens(os->self, file.fd, times) != 0)
        return sl_fail_errno(err, _("the timestamp of '%s' cannot be changed"), sl_show(path).text);
    return SL_OK;
}
