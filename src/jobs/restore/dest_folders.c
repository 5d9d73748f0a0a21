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

/* An item of r->folders. It is stored only up to the NUL of its path. */
struct folder_metadata {
    /* an inverted big-endian counter, so that the folder created last sorts first */
    uint8_t sort_key[sizeof(uint64_t)];
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
};
static_assert(sizeof(struct folder_metadata) <= SL_EXTERNAL_SORT_ITEM_MAX,
              "an item fits the external sort");

sl_rc sl_restore_fail_create_folder(const char *path, struct sl_err *err)
{
    char text[DISPLAY_PATH_TEXT];

    if (errno == ELOOP || errno == ENOTDIR)
        return sl_restore_fail_path_occupied(path, err);
    return sl_fail_errno(err, _("cannot create the folder '%s'"),
                         sl_restore_display_path(path, text));
}

/* A folder that an earlier run finished may deny access to its owner. Its stored mode is set again
 * at the end of the restore. */
int sl_restore_give_owner_access(const struct restore *r, int fd)
{
    struct stat st;

    if (r->os->fstat(r->os->self, fd, &st) != 0)
        return -1;
    if ((st.st_mode & OWNER_BITS) == OWNER_BITS)
        return 0;
    return r->os->fchmod(r->os->self, fd, (st.st_mode & SL_RESTORE_MODE_MASK) | OWNER_BITS);
}

static sl_rc remember_folder_metadata(struct restore *r, const struct plan_line *l,
                                      const char *path, struct sl_err *err)
{
    struct folder_metadata folder = { .mode = l->mode,
                                      .mtime_ns = l->mtime_ns,
                                      .mtime_s = l->mtime_s };
    const size_t bytes = offsetof(struct folder_metadata, path) + strlen(path) + 1;

    if (bytes > FOLDERS_BYTES_MAX - r->folder_bytes)
        return sl_fail(err, SL_E_SYSTEM,
                       _("too many folders to restore their modification times: their names "
                         "together exceed %u MiB"),
                       FOLDERS_BYTES_MAX >> 20);
    for (size_t i = 0; i < sizeof folder.sort_key; i++)
        folder.sort_key[i] =
            (uint8_t) ~((uint64_t)r->folders.count >> 8 * (sizeof folder.sort_key - 1 - i));
    (void)snprintf(folder.path, sizeof folder.path, "%s", path);
    r->folder_bytes += bytes;
    return sl_external_sort_add(&r->folders, (struct sl_view){ (const uint8_t *)&folder, bytes },
                                err);
}

bool sl_restore_is_in_new_folder(const struct restore *r, const char *path)
{
    const size_t len = strlen(r->new_folder);

    return r->in_browser && len > 0 &&
           (strcmp(r->new_folder, ".") == 0 ||
            (strncmp(path, r->new_folder, len) == 0 && path[len] == '/'));
}

sl_rc sl_restore_create_folder(struct restore *r, const struct plan_line *l, const char *path,
                               struct sl_err *err)
{
    const char *name = NULL;

    if (strcmp(path, ".") != 0) {
        int parent_fd = sl_restore_open_parent(r, path, true, &name);
        if (parent_fd >= 0 && sl_restore_exists_in_other_case(r, parent_fd, name))
            return sl_restore_fail_case_collision(r, path, err);
        const bool is_new =
            parent_fd >= 0 && r->os->mkdirat(r->os->self, parent_fd, name, OWNER_BITS) == 0;
        if (parent_fd < 0 || (!is_new && errno != EEXIST))
            return sl_restore_fail_create_folder(path, err);
        if (!is_new || !sl_restore_is_in_new_folder(r, path))
            (void)snprintf(r->new_folder, sizeof r->new_folder, "%s", is_new ? path : "");
        SL_AUTO_FD dir = { r->os,
                           sl_restore_open_beneath(r, parent_fd, name, O_RDONLY | O_DIRECTORY) };
        if (dir.fd < 0 || sl_restore_give_owner_access(r, dir.fd) != 0)
            return sl_restore_fail_create_folder(path, err);
    }
    return remember_folder_metadata(r, l, path, err);
}

static sl_rc apply_folder_metadata(const struct restore *r, const struct folder_metadata *folder,
                                   struct sl_err *err)
{
    const struct timespec times[2] = { { folder->mtime_s, folder->mtime_ns },
                                       { folder->mtime_s, folder->mtime_ns } };
    SL_AUTO_FD dir = { r->os, sl_restore_open_beneath(r, r->dest.fd, folder->path,
                                                      O_RDONLY | O_DIRECTORY) };
    char text[DISPLAY_PATH_TEXT];

    if (dir.fd < 0 || r->os->futimens(r->os->self, dir.fd, times) != 0 ||
        r->os->fchmod(r->os->self, dir.fd, folder->mode & SL_RESTORE_MODE_MASK) != 0)
        return sl_fail_errno(err, _("cannot set the time and permissions of folder '%s'"),
                             sl_restore_display_path(folder->path, text));
    return SL_OK;
}

sl_rc sl_restore_apply_folder_metadata(struct restore *r, struct sl_err *err)
{
    struct folder_metadata folder;

    for (size_t left = r->folders.count; left > 0; left--) {
        struct sl_err cause = { 0 };
        struct sl_view item;
        SL_TRY(sl_external_sort_next(&r->folders, &item, err));
        memcpy(&folder, item.at, item.len);
        if (apply_folder_metadata(r, &folder, &cause) == SL_OK)
            continue;
        r->result->failed_files++;
        sl_restore_report_failure(r, &cause);
    }
    return SL_OK;
}
