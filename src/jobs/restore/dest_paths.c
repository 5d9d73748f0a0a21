/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Confines paths to the destination. The kernel resolves each one below one open folder without
 * following links (openat2), in several steps if it is too long for one call. A manifest is
 * untrusted even when it is signed. Used by dest.c (files) and dest_folders.c.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define CONFINED_RESOLVE (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)
/* This is the longest path passed to one system call. The kernel accepts 4095 bytes. */
#define SEGMENT_BYTES    3000u

bool sl_restore_dest_path_with_original_names(const struct restore *r, struct sl_view path,
                                              char *ret, size_t capacity)
{
    bool is_root = path.len == 1 && path.at[0] == '.';
    const char *subfolder = r->args->subfolder != NULL ? r->args->subfolder : "";
    const char *slash = subfolder[0] != '\0' && !is_root ? "/" : "";
    int len = snprintf(ret, capacity, "%s%s%.*s", subfolder, slash, is_root ? 0 : (int)path.len,
                       (const char *)path.at);

    if (len == 0)
        (void)snprintf(ret, capacity, ".");
    return len >= 0 && (size_t)len < capacity;
}

sl_rc sl_restore_dest_path(const struct restore *r, struct sl_view path, char *ret, size_t capacity,
                           struct sl_err *err)
{
    if (!sl_restore_dest_path_with_original_names(r, path, ret, capacity) ||
        !sl_restore_make_path_storable(r, ret, capacity))
        return sl_fail(err, SL_E_USAGE, _("a path is too long for the destination"));
    if (strncmp(ret, SL_RESTORE_TEMP_PREFIX, strlen(SL_RESTORE_TEMP_PREFIX)) == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this file cannot be restored: names that begin with '%s' are reserved "
                         "for temporary files"),
                       SL_RESTORE_TEMP_PREFIX);
    return SL_OK;
}

const char *sl_restore_display_path(const char *path, char to[DISPLAY_PATH_TEXT])
{
    return sl_message_escape(sl_view_of(path), to, DISPLAY_PATH_TEXT);
}

/* Returns the last '/' within the first SEGMENT_BYTES of the path, or NULL if one call can open the
 * whole path. */
static const char *find_path_segment_end(const char *path)
{
    if (strlen(path) <= SEGMENT_BYTES)
        return NULL;
    return memrchr(path, '/', SEGMENT_BYTES);
}

int sl_restore_open_beneath(const struct restore *r, int dir, const char *path, int flags)
{
    const struct sl_os *os = r->os;
    SL_AUTO_FD current = { os, -1 };

    for (const char *end; (end = find_path_segment_end(path)) != NULL; path = end + 1) {
        char segment[SEGMENT_BYTES + 1];
        (void)snprintf(segment, sizeof segment, "%.*s", (int)(end - path), path);
        int next = os->open(os->self, current.fd >= 0 ? current.fd : dir, segment,
                            O_RDONLY | O_DIRECTORY, 0, CONFINED_RESOLVE);
        if (next < 0)
            return -1;
        sl_fd_clear(&current);
        current.fd = next;
    }
    return os->open(os->self, current.fd >= 0 ? current.fd : dir, path, flags,
                    (flags & O_CREAT) != 0 ? 0600 : 0, CONFINED_RESOLVE);
}

/* Creates each missing folder of `path`, like `mkdir -p`. Returns a descriptor of the last one, or
 * -1 with errno. */
static int ensure_folders(const struct restore *r, const char *path)
{
    const struct sl_os *os = r->os;
    SL_AUTO_FD current = { os, -1 };

    for (const char *end; *path != '\0'; path = *end == '/' ? end + 1 : end) {
        char name[SL_NAME_READ_MAX + 1];
        end = strchrnul(path, '/');
        if ((size_t)(end - path) >= sizeof name) {
            errno = ENAMETOOLONG;
            return -1;
        }
        (void)snprintf(name, sizeof name, "%.*s", (int)(end - path), path);
        int parent_fd = current.fd >= 0 ? current.fd : r->dest.fd;
        if (os->mkdirat(os->self, parent_fd, name, 0777) != 0 && errno != EEXIST)
            return -1;
        int next = os->open(os->self, parent_fd, name, O_RDONLY | O_DIRECTORY, 0, CONFINED_RESOLVE);
        if (next < 0)
            return -1;
        sl_fd_clear(&current);
        current.fd = next;
    }
    int last = current.fd;
    current.fd = -1;
    return last;
}

int sl_restore_open_parent(struct restore *r, const char *path, bool create, const char **name)
{
    char parent[sizeof r->parent_path];
    const char *slash = strrchr(path, '/');

    *name = slash != NULL ? slash + 1 : path;
    if (slash != NULL)
        (void)snprintf(parent, sizeof parent, "%.*s", (int)(slash - path), path);
    else
        (void)snprintf(parent, sizeof parent, ".");
    if (r->parent.fd >= 0 && strcmp(parent, r->parent_path) == 0)
        return r->parent.fd;
    sl_fd_clear(&r->parent);
    r->parent = (struct sl_fd){ r->os, sl_restore_open_beneath(r, r->dest.fd, parent,
                                                               O_RDONLY | O_DIRECTORY) };
    if (r->parent.fd < 0 && errno == ENOENT && create)
        r->parent.fd = ensure_folders(r, parent);
    (void)snprintf(r->parent_path, sizeof r->parent_path, "%s", parent);
    return r->parent.fd;
}
