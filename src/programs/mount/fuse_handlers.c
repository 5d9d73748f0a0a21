/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handlers for the kernel's FUSE requests. Stored footage never changes, so the kernel may cache
 * each response indefinitely. They are called from several threads at once.
 */
#define FUSE_USE_VERSION 35

#include <errno.h>
#include <fuse_lowlevel.h>
#include <stdlib.h>
#include <string.h>

#include "mount/internal.h"

#define CACHE_TIMEOUT_S  86400.0
#define STAT_BLOCK_BYTES 512u

static int rc_to_errno(sl_rc rc)
{
    switch (rc) {
    case SL_E_MISSING: return ENOENT;
    case SL_E_USAGE: return EISDIR;
    case SL_E_REFUSED: return EACCES;
    case SL_E_CANCELLED: return EINTR;
    default: return EIO;
    }
}

static struct stat make_stat(fuse_req_t req, const struct sl_tree_item *info)
{
    const struct fuse_ctx *caller = fuse_req_ctx(req);

    return (struct stat){ .st_ino = info->id,
                          .st_mode = info->folder ? S_IFDIR | 0500 : S_IFREG | 0400,
                          .st_nlink = info->folder ? 2 : 1,
                          .st_uid = caller->uid,
                          .st_gid = caller->gid,
                          .st_size = (off_t)info->bytes,
                          .st_blocks =
                              (blkcnt_t)((info->bytes + STAT_BLOCK_BYTES - 1) / STAT_BLOCK_BYTES),
                          .st_blksize = 65536,
                          .st_atim = { info->mtime_s, info->mtime_ns },
                          .st_mtim = { info->mtime_s, info->mtime_ns },
                          .st_ctim = { info->mtime_s, info->mtime_ns } };
}

static struct fuse_entry_param make_entry_param(fuse_req_t req, const struct sl_tree_item *info)
{
    return (struct fuse_entry_param){ .ino = info->id,
                                      .attr = make_stat(req, info),
                                      .attr_timeout = CACHE_TIMEOUT_S,
                                      .entry_timeout = CACHE_TIMEOUT_S };
}

static void reply_to_lookup(fuse_req_t req, fuse_ino_t folder, const char *name)
{
    struct sl_tree_item info = { 0 };
    sl_rc rc = sl_tree_find_item(fuse_req_userdata(req), folder, name, &info, NULL);

    if (rc != SL_OK) {
        (void)fuse_reply_err(req, rc_to_errno(rc));
        return;
    }
    struct fuse_entry_param e = make_entry_param(req, &info);
    (void)fuse_reply_entry(req, &e);
}

static void reply_to_getattr(fuse_req_t req, fuse_ino_t id, struct fuse_file_info *fi)
{
    struct sl_tree_item info = { 0 };
    sl_rc rc = sl_tree_get_item(fuse_req_userdata(req), id, &info, NULL);

    (void)fi;
    if (rc != SL_OK) {
        (void)fuse_reply_err(req, rc_to_errno(rc));
        return;
    }
    struct stat st = make_stat(req, &info);
    (void)fuse_reply_attr(req, &st, CACHE_TIMEOUT_S);
}

/* ---- listing folders ---- */

/* Holds as many directory entries as fit in the size that the kernel asked for. */
struct readdir_reply {
    fuse_req_t req;
    char *at;
    size_t used, capacity;
    bool with_attributes; /* for READDIRPLUS */
};

static bool append_dir_entry(struct readdir_reply *reply, const char *name,
                             const struct sl_tree_item *info, uint64_t next)
{
    struct fuse_entry_param e = make_entry_param(reply->req, info);
    size_t left = reply->capacity - reply->used;
    size_t bytes = reply->with_attributes
                       ? fuse_add_direntry_plus(reply->req, reply->at + reply->used, left, name, &e,
                                                (off_t)next)
                       : fuse_add_direntry(reply->req, reply->at + reply->used, left, name, &e.attr,
                                           (off_t)next);

    if (bytes > left)
        return false;
    reply->used += bytes;
    return true;
}

static bool add_child_to_listing(void *ctx, uint64_t number, const struct sl_tree_item *info)
{
    return append_dir_entry(ctx, info->name, info, number + 3);
}

/* Offset 1 continues the listing after ".", and offset 2 after "..". The kernel resolves those two
 * names itself. */
static void reply_with_listing(fuse_req_t req, fuse_ino_t folder, size_t size, off_t off,
                               bool with_attributes)
{
    /* With inode number 0, the kernel does not cache these entries. */
    const struct sl_tree_item dot = { .folder = true };
    struct readdir_reply reply = {
        .req = req, .at = calloc(1, size), .capacity = size, .with_attributes = with_attributes
    };
    sl_rc rc = reply.at != NULL ? SL_OK : SL_E_SYSTEM;

    if (rc == SL_OK && off < 1)
        (void)append_dir_entry(&reply, ".", &dot, 1);
    if (rc == SL_OK && off < 2)
        (void)append_dir_entry(&reply, "..", &dot, 2);
    if (rc == SL_OK)
        rc = sl_tree_list_folder(fuse_req_userdata(req), folder, off > 2 ? (uint64_t)off - 2 : 0,
                                 add_child_to_listing, &reply, NULL);
    if (rc == SL_OK)
        (void)fuse_reply_buf(req, reply.at, reply.used);
    else
        (void)fuse_reply_err(req, rc_to_errno(rc));
    free(reply.at);
}

static void reply_to_readdir(fuse_req_t req, fuse_ino_t folder, size_t size, off_t off,
                             struct fuse_file_info *fi)
{
    (void)fi;
    reply_with_listing(req, folder, size, off, false);
}

static void reply_to_readdirplus(fuse_req_t req, fuse_ino_t folder, size_t size, off_t off,
                                 struct fuse_file_info *fi)
{
    (void)fi;
    reply_with_listing(req, folder, size, off, true);
}

static void open_folder_with_caching(fuse_req_t req, fuse_ino_t folder, struct fuse_file_info *fi)
{
    (void)folder;
    fi->cache_readdir = 1;
    fi->keep_cache = 1;
    (void)fuse_reply_open(req, fi);
}

/* ---- reading files ---- */

static struct sl_tree_read_ahead *read_ahead_state_of(const struct fuse_file_info *fi)
{
    return (struct sl_tree_read_ahead *)(uintptr_t)
        fi->fh; /* NOLINT: libfuse keeps it as a number */
}

static void open_file_read_only(fuse_req_t req, fuse_ino_t id, struct fuse_file_info *fi)
{
    struct sl_tree_read_ahead *read_ahead = NULL;

    (void)id;
    if ((fi->flags & O_ACCMODE) != O_RDONLY) {
        (void)fuse_reply_err(req, EROFS);
        return;
    }
    /* If this allocation fails, the file is read without read-ahead. */
    read_ahead = calloc(1, sizeof *read_ahead);
    fi->fh = (uintptr_t)read_ahead;
    fi->keep_cache = 1;
    /* ENOENT means that the open() call was interrupted, so no release request will free the
     * state. */
    if (fuse_reply_open(req, fi) == -ENOENT)
        free(read_ahead);
}

/* The kernel's default limit for one read. Buffers of this size are reused, because getting fresh
 * memory from the system would cost as much as decrypting its content. */
#define READ_BUFFER_BYTES 131072u
#define READ_BUFFERS      8u
static char *buffer_pool[READ_BUFFERS]; /* accessed atomically; every buffer in it has been wiped */

static char *acquire_read_buffer(size_t size)
{
    char *buffer = NULL;

    for (size_t i = 0; i < READ_BUFFERS && buffer == NULL && size <= READ_BUFFER_BYTES; i++)
        buffer = __atomic_exchange_n(&buffer_pool[i], NULL, __ATOMIC_ACQ_REL);
    return buffer != NULL ? buffer : malloc(size > READ_BUFFER_BYTES ? size : READ_BUFFER_BYTES);
}

static void recycle_buffer(char *buffer, size_t size)
{
    if (buffer != NULL)
        explicit_bzero(buffer, size);
    for (size_t i = 0; i < READ_BUFFERS && buffer != NULL && size <= READ_BUFFER_BYTES; i++)
        buffer = __atomic_exchange_n(&buffer_pool[i], buffer, __ATOMIC_ACQ_REL);
    free(buffer);
}

static void reply_with_file_data(fuse_req_t req, fuse_ino_t id, size_t size, off_t off,
                                 struct fuse_file_info *fi)
{
    char *to = acquire_read_buffer(size);
    size_t got = 0;
    sl_rc rc = to == NULL ? SL_E_SYSTEM
                          : sl_tree_read_file(fuse_req_userdata(req), id, read_ahead_state_of(fi),
                                              (uint64_t)off, size, to, &got, NULL);

    if (rc == SL_OK)
        (void)fuse_reply_buf(req, to, got);
    else
        (void)fuse_reply_err(req, rc_to_errno(rc));
    recycle_buffer(to, size);
}

static void free_read_ahead_on_close(fuse_req_t req, fuse_ino_t id, struct fuse_file_info *fi)
{
    (void)id;
    free(read_ahead_state_of(fi));
    (void)fuse_reply_err(req, 0);
}

static void reply_with_fixed_statfs(fuse_req_t req, fuse_ino_t id)
{
    const struct statvfs none = { .f_bsize = 65536, .f_frsize = 65536, .f_namemax = SL_NAME_MAX };

    (void)id;
    (void)fuse_reply_statfs(req, &none);
}

const struct fuse_lowlevel_ops sl_mount_fuse_ops = {
    .lookup = reply_to_lookup,
    .getattr = reply_to_getattr,
    .opendir = open_folder_with_caching,
    .readdir = reply_to_readdir,
    .readdirplus = reply_to_readdirplus,
    .open = open_file_read_only,
    .read = reply_with_file_data,
    .release = free_read_ahead_on_close,
    .statfs = reply_with_fixed_statfs,
};
