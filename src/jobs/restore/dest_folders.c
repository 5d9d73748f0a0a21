/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the folders of a restore, at first fully accessible to their owner. Their modes and times
 * are set at the very end, deepest first, because adding files changes a folder's time and a
 * read-only folder accepts none.
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define OWNER_BITS 0700u

struct folder_note {                /* in r->folders, as far as the NUL of its path */
    uint8_t rank[sizeof(uint64_t)]; /* by its bytes the one that was made last comes first */
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
};
static_assert(sizeof(struct folder_note) <= SL_SORTED_ITEM_MAX, "it can be put aside");

static sl_rc cannot_make(const char *path, struct sl_err *err)
{
    char text[PATH_SHOWN];

    if (errno == ELOOP || errno == ENOTDIR)
        return sl_dest_in_the_way(path, err);
    return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_dest_shown(path, text));
}

/* One that an earlier run finished may be closed to its owner; it gets its mode at the end. */
int sl_open_to_owner(const struct restore *r, int fd)
{
    struct stat st;

    if (r->os->fstat(r->os->self, fd, &st) != 0)
        return -1;
    if ((st.st_mode & OWNER_BITS) == OWNER_BITS)
        return 0;
    return r->os->fchmod(r->os->self, fd, (st.st_mode & SL_RESTORE_MODES) | OWNER_BITS);
}

static sl_rc note(struct restore *r, const struct plan_line *l, const char *path,
                  struct sl_err *err)
{
    struct folder_note n = { .mode = l->mode, .mtime_ns = l->mtime_ns, .mtime_s = l->mtime_s };
    const size_t bytes = offsetof(struct folder_note, path) + strlen(path) + 1;

    if (bytes > FOLDERS_BYTES_MAX - r->folder_bytes)
        return sl_fail(err, SL_E_SYSTEM,
                       _("too many folders to restore their modification times: their names "
                         "together exceed %u MiB"),
                       FOLDERS_BYTES_MAX >> 20);
    for (size_t i = 0; i < sizeof n.rank; i++)
        n.rank[i] = (uint8_t) ~((uint64_t)r->folders.count >> 8 * (sizeof n.rank - 1 - i));
    (void)snprintf(n.path, sizeof n.path, "%s", path);
    r->folder_bytes += bytes;
    return sl_sorted_add(&r->folders, (struct sl_view){ (const uint8_t *)&n, bytes }, err);
}

sl_rc sl_dest_folder(struct restore *r, const struct plan_line *l, const char *path,
                     struct sl_err *err)
{
    const char *name = NULL;

    if (strcmp(path, ".") != 0) {
        int up = sl_dest_parent(r, path, true, &name);
        if (up >= 0 && sl_dest_is_other_case(r, up, name))
            return sl_dest_other_case(r, path, err);
        if (up < 0 || (r->os->mkdirat(r->os->self, up, name, OWNER_BITS) != 0 && errno != EEXIST))
            return cannot_make(path, err);
        SL_AUTO_FD dir = { r->os, sl_beneath_open(r, up, name, O_RDONLY | O_DIRECTORY) };
        if (dir.fd < 0 || sl_open_to_owner(r, dir.fd) != 0)
            return cannot_make(path, err);
    }
    return note(r, l, path, err);
}

static sl_rc settle(const struct restore *r, const struct folder_note *n, struct sl_err *err)
{
    const struct timespec times[2] = { { n->mtime_s, n->mtime_ns }, { n->mtime_s, n->mtime_ns } };
    SL_AUTO_FD dir = { r->os, sl_beneath_open(r, r->dest.fd, n->path, O_RDONLY | O_DIRECTORY) };
    char text[PATH_SHOWN];

    if (dir.fd < 0 || r->os->futimens(r->os->self, dir.fd, times) != 0 ||
        r->os->fchmod(r->os->self, dir.fd, n->mode & SL_RESTORE_MODES) != 0)
        return sl_fail_errno(err, _("cannot set the time and permissions of folder '%s'"),
                             sl_dest_shown(n->path, text));
    return SL_OK;
}

sl_rc sl_dest_folder_times(struct restore *r, struct sl_err *err)
{
    struct folder_note n;

    for (size_t left = r->folders.count; left > 0; left--) {
        struct sl_err why = { 0 };
        struct sl_view noted;
        SL_TRY(sl_sorted_next(&r->folders, &noted, err));
        memcpy(&n, noted.at, noted.len);
        if (settle(r, &n, &why) == SL_OK)
            continue;
        r->ret->failed_files++;
        sl_restore_said(r, &why);
    }
    return SL_OK;
}
