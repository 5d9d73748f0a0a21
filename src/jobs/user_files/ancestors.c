/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Climbs through "..", so that no link in a path can hide the disk that the path leads to.
 */
#include "user_files/ancestors.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/limits.h"
#include "base/message.h"
#include "base/mounts.h"
#include "base/path_probe.h"
#include "context/context.h"

#define PATH_FLAGS (O_PATH | O_DIRECTORY)
#define DEPTH_MAX  256u

bool sl_ancestors_is_same_file(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

/* Returns -1 with errno if there is none, or if an error hides it. */
static int open_nearest_folder(const struct sl_os *os, int dir, const char *path, unsigned *depth)
{
    char folder[SL_PATH_MAX + 1];
    const size_t whole = strlen(path);

    for (size_t len = whole;; len--) {
        if (len > 0 && len < whole && path[len - 1] != '/')
            continue;
        (void)snprintf(folder, sizeof folder, "%.*s", (int)len, path);
        const int fd = os->open(os->self, dir, len > 0 ? folder : ".", PATH_FLAGS, 0, 0);
        *depth = len < whole;
        if (fd >= 0 || len == 0 || (len == 1 && path[0] == '/') ||
            (errno != EACCES && !sl_errno_means_absent(errno)))
            return fd;
    }
}

struct walk {
    const struct sl_os *os;
    int start; /* the folder in which the path begins */
    struct sl_mounts mounts;
    struct sl_ancestor at;
    bool is_mount_point;
};

static sl_rc note_if_mount_point(void *ctx, const char *mount, struct sl_err *)
{
    struct walk *walk = ctx;
    struct stat st;

    if (walk->os->fstatat(walk->os->self, SL_OS_CWD, mount, &st) != 0 ||
        !sl_ancestors_is_same_file(&st, &walk->at.st))
        return SL_OK;
    const struct sl_disk_kind kind = sl_disk_kind_of(walk->os, walk->at.fd);
    walk->is_mount_point = true;
    walk->at.is_portable =
        sl_mounts_is_folder_or_image(&walk->mounts, mount) || !(kind.built_in || kind.no_disk);
    return SL_OK;
}

static int open_user_folder(const struct sl_os *os)
{
    const char *user = getenv("HOME");

    return user != NULL ? os->open(os->self, SL_OS_CWD, user, PATH_FLAGS, 0, 0) : -1;
}

static bool contains_user_folder(const struct sl_os *os, const struct stat *folder)
{
    SL_AUTO_FD at = { os, open_user_folder(os) };
    struct stat st, below = { 0 };

    while (at.fd >= 0 && os->fstat(os->self, at.fd, &st) == 0 &&
           !sl_ancestors_is_same_file(&st, &below)) {
        if (sl_ancestors_is_same_file(&st, folder))
            return true;
        const int up = os->open(os->self, at.fd, "..", PATH_FLAGS, 0, 0);
        sl_fd_clear(&at);
        at.fd = up;
        below = st;
    }
    return false;
}

static bool is_downloads_folder(const struct sl_os *os, const struct stat *folder)
{
    SL_AUTO_FD at = { os, open_user_folder(os) };
    struct stat st;

    return at.fd >= 0 && os->fstatat(os->self, at.fd, "Downloads", &st) == 0 &&
           sl_ancestors_is_same_file(&st, folder);
}

static sl_rc fail_to_examine(const char *path, struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot examine '%s'"), sl_printable(path).text);
}

static sl_rc climb(struct walk *walk, const char *path, sl_ancestors_visit_fn *visit, void *ctx,
                   struct sl_err *err)
{
    const struct sl_os *os = walk->os;
    struct sl_ancestor *at = &walk->at;
    SL_AUTO_FD held = { os, open_nearest_folder(os, walk->start, path, &at->depth) };
    struct stat above;

    if (held.fd < 0)
        return errno == EIO ? fail_to_examine(path, err) : SL_OK;
    for (; at->depth < DEPTH_MAX; at->depth++) {
        at->fd = held.fd;
        if (os->fstat(os->self, at->fd, &at->st) != 0)
            return fail_to_examine(path, err);
        if (os->fstatat(os->self, at->fd, SL_ANCESTORS_REHEARSAL_MARK, &above) == 0)
            break;
        SL_TRY(sl_mounts_each_removable(&walk->mounts, note_if_mount_point, walk, err));
        at->has_user = at->has_user || contains_user_folder(os, &at->st);
        at->is_portable = at->is_portable && !at->has_user;
        at->is_downloads = is_downloads_folder(os, &at->st);
        SL_TRY(visit(ctx, at, err));
        if (walk->is_mount_point)
            break;
        const int up = os->open(os->self, at->fd, "..", PATH_FLAGS, 0, 0);
        if (up < 0)
            return errno == EACCES || sl_errno_means_absent(errno) ? SL_OK
                                                                   : fail_to_examine(path, err);
        sl_fd_clear(&held);
        held.fd = up;
        if (os->fstat(os->self, up, &above) != 0)
            return fail_to_examine(path, err);
        if (above.st_dev != at->st.st_dev || above.st_ino == at->st.st_ino)
            break;
        at->child = at->st;
    }
    return SL_OK;
}

static sl_rc visit_ancestors(const struct sl_os *os, int start, const char *path,
                             sl_ancestors_visit_fn *visit, void *ctx, struct sl_err *err)
{
    struct walk walk = { .os = os, .start = start };

    SL_TRY(sl_mounts_read(os, &walk.mounts, err));
    const sl_rc rc = climb(&walk, path, visit, ctx, err);
    sl_mounts_clear(&walk.mounts);
    return rc;
}

sl_rc sl_ancestors_each(const struct sl_os *os, const char *path, sl_ancestors_visit_fn *visit,
                        void *ctx, struct sl_err *err)
{
    return visit_ancestors(os, SL_OS_CWD, path, visit, ctx, err);
}

sl_rc sl_ancestors_each_from(const struct sl_os *os, int folder, sl_ancestors_visit_fn *visit,
                             void *ctx, struct sl_err *err)
{
    return visit_ancestors(os, folder, ".", visit, ctx, err);
}
