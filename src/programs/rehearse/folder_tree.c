/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies, erases and walks folder trees inside the rehearsal's own folder, through the OS
 * abstraction. The raids and the comparison use it.
 */
#include "rehearse/folder_tree.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define RESOLVE_FLAGS (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS)
#define FOLDER_FLAGS  (O_RDONLY | O_DIRECTORY | O_NOFOLLOW)
#define LIST_BATCH    16u
/* A long path is opened in segments of about this size, because one system call accepts at most
 * 4095 bytes. */
#define SEGMENT_BYTES 2000u

sl_rc sl_tree_open_folder(const struct sl_os *os, int dir, const char *path, int *ret,
                          struct sl_err *err)
{
    SL_AUTO_FD current = { os, -1 };
    char segment[SEGMENT_BYTES + SL_NAME_MAX + 1];

    for (;;) {
        size_t len = strlen(path);
        if (len > SEGMENT_BYTES) { /* End the segment at a slash, so that no name is cut in two. */
            const char *end = strchr(path + SEGMENT_BYTES, '/');
            len = end != NULL ? (size_t)(end - path) : len;
        }
        if (len >= sizeof segment)
            return sl_fail(
                err, SL_E_SYSTEM,
                _("in the rehearsal's folder, a file or folder name is longer than %u bytes"),
                SL_NAME_MAX);
        memcpy(segment, path, len);
        segment[len] = '\0';
        int next = os->open(os->self, current.fd >= 0 ? current.fd : dir, segment, FOLDER_FLAGS, 0,
                            RESOLVE_FLAGS);
        if (next < 0)
            return sl_fail_errno(err, _("the rehearsal's folder '%s' cannot be opened"), segment);
        sl_fd_clear(&current);
        current.fd = next;
        path += len;
        if (*path == '\0')
            break;
        path++;
    }
    *ret = current.fd;
    current.fd = -1;
    return SL_OK;
}

sl_rc sl_tree_create_folder(const struct sl_os *os, int dir, const char *name, struct sl_err *err)
{
    if (os->mkdirat(os->self, dir, name, 0700) != 0)
        return sl_fail_errno(err, _("the rehearsal's folder '%s' cannot be created"), name);
    return SL_OK;
}

/* ---- removing a tree ---- */

/* Removes the files in `folder` until it meets a subfolder, whose name it stores in `subfolder`.
 * That name is "" if the folder is now empty. */
static sl_rc remove_files_until_subfolder(const struct sl_os *os, int folder,
                                          char subfolder[SL_NAME_MAX + 1], struct sl_err *err)
{
    struct sl_os_entry names[LIST_BATCH];
    ssize_t count = 0;

    subfolder[0] = '\0';
    while ((count = os->list(os->self, folder, names, LIST_BATCH)) > 0) {
        for (ssize_t i = 0; i < count; i++) {
            if (os->unlinkat(os->self, folder, names[i].name, 0) == 0)
                continue;
            if (errno != EISDIR && errno != EPERM)
                return sl_fail_errno(err, _("the rehearsal cannot delete its file '%s'"),
                                     names[i].name);
            memcpy(subfolder, names[i].name, SL_NAME_MAX + 1);
            return SL_OK;
        }
    }
    if (count < 0)
        return sl_fail_errno(err, _("a folder of the rehearsal cannot be listed"));
    return SL_OK;
}

/* Removes the empty folder `path`, and shortens `path` to its parent. */
static sl_rc pop_empty_folder(const struct sl_os *os, int dir, char *path, struct sl_err *err)
{
    SL_AUTO_FD parent = { os, -1 };
    char *slash = strrchr(path, '/');

    assert(slash != NULL);
    *slash = '\0';
    SL_TRY(sl_tree_open_folder(os, dir, path, &parent.fd, err));
    if (os->unlinkat(os->self, parent.fd, slash + 1, AT_REMOVEDIR) != 0)
        return sl_fail_errno(err, _("the folder '%s' cannot be deleted"), slash + 1);
    return SL_OK;
}

sl_rc sl_tree_remove(const struct sl_os *os, int dir, const char *name, bool keep_root,
                     struct sl_err *err)
{
    /* The buffer must hold the longest path on a card, below the rehearsal's own folders. */
    static const size_t capacity = (size_t)SL_PATH_MAX * 2;
    char path[SL_PATH_MAX * 2], subfolder[SL_NAME_MAX + 1];
    size_t root_len = strlen(name);
    struct stat st;

    assert(root_len > 0 && root_len < SL_PATH_MAX);
    if (os->fstatat(os->self, dir, name, &st) != 0 && errno == ENOENT)
        return SL_OK;
    memcpy(path, name, root_len + 1);
    for (;;) {
        SL_AUTO_FD folder = { os, -1 };
        SL_TRY(sl_tree_open_folder(os, dir, path, &folder.fd, err));
        /* If the folder cannot be made writable, removing its files reports the error. */
        (void)os->fchmod(os->self, folder.fd, 0700);
        SL_TRY(remove_files_until_subfolder(os, folder.fd, subfolder, err));
        size_t len = strlen(path);
        if (subfolder[0] != '\0') {
            if (len + 1 + strlen(subfolder) >= capacity)
                return sl_fail(
                    err, SL_E_SYSTEM,
                    _("the rehearsal cannot delete '%s': its folders are nested too deeply"),
                    subfolder);
            (void)snprintf(path + len, capacity - len, "/%s", subfolder);
        } else if (len == root_len) {
            break;
        } else {
            SL_TRY(pop_empty_folder(os, dir, path, err));
        }
    }
    if (!keep_root && os->unlinkat(os->self, dir, name, AT_REMOVEDIR) != 0)
        return sl_fail_errno(err, _("the folder '%s' cannot be deleted"), name);
    return SL_OK;
}

/* ---- copying a tree ---- */

sl_rc sl_tree_copy_file_contents(const struct sl_os *os, int from, int to, struct sl_err *err)
{
    uint8_t *chunk = malloc(SL_TREE_CHUNK_BYTES);
    ssize_t got = chunk != NULL ? 1 : -1;
    int rc = (int)got;

    for (off_t offset = 0; got > 0 && rc >= 0; offset += got) {
        got = sl_os_pread_all(os, from, chunk, SL_TREE_CHUNK_BYTES, offset);
        rc = got > 0 ? sl_os_pwrite_all(os, to, chunk, (size_t)got, offset) : (int)got;
    }
    free(chunk);
    return rc < 0
               ? sl_fail_errno(err, _("the rehearsal cannot write a copy of one of its own files"))
               : SL_OK;
}

static sl_rc copy_file(const struct sl_os *os, int from_dir, int to_dir, const char *name,
                       bool use_hard_links, struct sl_err *err)
{
    SL_AUTO_FD from = { os, -1 };
    SL_AUTO_FD to = { os, -1 };

    if (use_hard_links && os->linkat(os->self, from_dir, name, to_dir, name) == 0)
        return SL_OK;
    from.fd = os->open(os->self, from_dir, name, O_RDONLY | O_NOFOLLOW, 0, RESOLVE_FLAGS);
    if (from.fd < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), name);
    to.fd = os->open(os->self, to_dir, name, O_RDWR | O_CREAT | O_EXCL, 0600, RESOLVE_FLAGS);
    if (to.fd < 0)
        return sl_fail_errno(err, _("the rehearsal cannot copy '%s'"), name);
    return sl_tree_copy_file_contents(os, from.fd, to.fd, err);
}

/* Recursively copies the folder `from` in `from_dir` to a new folder `to` in `to_dir`. */
static sl_rc copy_folder(const struct sl_os *os, int from_dir, const char *from, int to_dir,
                         const char *to, bool use_hard_links, unsigned depth, struct sl_err *err)
{
    SL_AUTO_FD in = { os, -1 };
    SL_AUTO_FD out = { os, -1 };
    struct sl_os_entry names[LIST_BATCH];
    ssize_t count = 0;

    if (depth > SL_TREE_DEPTH_MAX)
        return sl_fail(err, SL_E_SYSTEM, _("folders are nested more than %u deep"),
                       SL_TREE_DEPTH_MAX);
    SL_TRY(sl_tree_create_folder(os, to_dir, to, err));
    SL_TRY(sl_tree_open_folder(os, from_dir, from, &in.fd, err));
    SL_TRY(sl_tree_open_folder(os, to_dir, to, &out.fd, err));
    while ((count = os->list(os->self, in.fd, names, LIST_BATCH)) > 0) {
        for (ssize_t i = 0; i < count; i++) {
            const char *name = names[i].name;
            struct stat st;
            if (os->fstatat(os->self, in.fd, name, &st) != 0)
                return sl_fail_errno(err, _("cannot read '%s'"), name);
            if (S_ISDIR(st.st_mode))
                SL_TRY(copy_folder(os, in.fd, name, out.fd, name, use_hard_links, depth + 1, err));
            else
                SL_TRY(copy_file(os, in.fd, out.fd, name, use_hard_links, err));
        }
    }
    return count < 0 ? sl_fail_errno(err, _("a folder cannot be listed")) : SL_OK;
}

sl_rc sl_tree_copy(const struct sl_os *os, int dir, const char *from, const char *to,
                   bool use_hard_links, struct sl_err *err)
{
    return copy_folder(os, dir, from, dir, to, use_hard_links, 0, err);
}

/* ---- walking a tree ---- */

struct walk {
    const struct sl_os *os;
    sl_tree_file_fn *on_file;
    void *ctx;
    char path[SL_PATH_MAX];
};

static sl_rc walk_folder(struct walk *w, int dir, const char *name, unsigned depth,
                         struct sl_err *err);

static sl_rc visit_entry(struct walk *w, int folder, const char *name, unsigned depth,
                         struct sl_err *err)
{
    size_t len = strlen(w->path);
    struct stat st;

    if (w->os->fstatat(w->os->self, folder, name, &st) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), name);
    if (len + 2 + strlen(name) > sizeof w->path)
        return sl_fail(err, SL_E_SYSTEM, _("the path of '%s' is too long"), name);
    (void)snprintf(w->path + len, sizeof w->path - len, "%s%s", len > 0 ? "/" : "", name);
    sl_rc rc = SL_OK;
    struct sl_tree_file file = { folder, name, w->path, (uint64_t)st.st_size };
    if (S_ISDIR(st.st_mode))
        rc = walk_folder(w, folder, name, depth + 1, err);
    else if (S_ISREG(st.st_mode))
        rc = w->on_file(w->ctx, &file, err);
    w->path[len] = '\0';
    return rc;
}

static sl_rc walk_folder(struct walk *w, int dir, const char *name, unsigned depth,
                         struct sl_err *err)
{
    SL_AUTO_FD folder = { w->os, -1 };
    struct sl_os_entry names[LIST_BATCH];
    ssize_t count = 0;

    if (depth > SL_TREE_DEPTH_MAX)
        return sl_fail(err, SL_E_SYSTEM, _("folders are nested more than %u deep"),
                       SL_TREE_DEPTH_MAX);
    SL_TRY(sl_tree_open_folder(w->os, dir, name, &folder.fd, err));
    while ((count = w->os->list(w->os->self, folder.fd, names, LIST_BATCH)) > 0) {
        for (ssize_t i = 0; i < count; i++)
            SL_TRY(visit_entry(w, folder.fd, names[i].name, depth, err));
    }
    return count < 0 ? sl_fail_errno(err, _("a folder cannot be listed")) : SL_OK;
}

sl_rc sl_tree_walk(const struct sl_os *os, int dir, const char *name, sl_tree_file_fn *on_file,
                   void *ctx, struct sl_err *err)
{
    struct walk w = { .os = os, .on_file = on_file, .ctx = ctx };

    return walk_folder(&w, dir, name, 0, err);
}
