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

#define REMEMBER_S 86400.0
#define BLOCK      512u

static int errno_of(sl_rc rc)
{
    switch (rc) {
    case SL_E_MISSING: return ENOENT;
    case SL_E_USAGE: return EISDIR;
    case SL_E_REFUSED: return EACCES;
    case SL_E_CANCELLED: return EINTR;
    default: return EIO;
    }
}

static struct stat stat_of(fuse_req_t req, const struct sl_look_thing *t)
{
    const struct fuse_ctx *who = fuse_req_ctx(req);

    return (struct stat){ .st_ino = t->id,
                          .st_mode = t->folder ? S_IFDIR | 0500 : S_IFREG | 0400,
                          .st_nlink = t->folder ? 2 : 1,
                          .st_uid = who->uid,
                          .st_gid = who->gid,
                          .st_size = (off_t)t->bytes,
                          .st_blocks = (blkcnt_t)((t->bytes + BLOCK - 1) / BLOCK),
                          .st_blksize = 65536,
                          .st_atim = { t->mtime_s, t->mtime_ns },
                          .st_mtim = { t->mtime_s, t->mtime_ns },
                          .st_ctim = { t->mtime_s, t->mtime_ns } };
}

static struct fuse_entry_param entry_of(fuse_req_t req, const struct sl_look_thing *t)
{
    return (struct fuse_entry_param){ .ino = t->id,
                                      .attr = stat_of(req, t),
                                      .attr_timeout = REMEMBER_S,
                                      .entry_timeout = REMEMBER_S };
}

static void look_up(fuse_req_t req, fuse_ino_t folder, const char *name)
{
    struct sl_look_thing thing = { 0 };
    sl_rc rc = sl_look_find(fuse_req_userdata(req), folder, name, &thing, NULL);

    if (rc != SL_OK) {
        (void)fuse_reply_err(req, errno_of(rc));
        return;
    }
    struct fuse_entry_param e = entry_of(req, &thing);
    (void)fuse_reply_entry(req, &e);
}

static void get_attributes(fuse_req_t req, fuse_ino_t id, struct fuse_file_info *fi)
{
    struct sl_look_thing thing = { 0 };
    sl_rc rc = sl_look_at(fuse_req_userdata(req), id, &thing, NULL);

    (void)fi;
    if (rc != SL_OK) {
        (void)fuse_reply_err(req, errno_of(rc));
        return;
    }
    struct stat st = stat_of(req, &thing);
    (void)fuse_reply_attr(req, &st, REMEMBER_S);
}

/* ---- folders ---- */

struct page { /* of names, as long as the kernel has room */
    fuse_req_t req;
    char *at;
    size_t used, room;
    bool plus; /* each with its attributes */
};

static bool add(struct page *p, const char *name, const struct sl_look_thing *t, uint64_t next)
{
    struct fuse_entry_param e = entry_of(p->req, t);
    size_t left = p->room - p->used;
    size_t bytes =
        p->plus ? fuse_add_direntry_plus(p->req, p->at + p->used, left, name, &e, (off_t)next)
                : fuse_add_direntry(p->req, p->at + p->used, left, name, &e.attr, (off_t)next);

    if (bytes > left)
        return false;
    p->used += bytes;
    return true;
}

static bool add_one(void *who, uint64_t number, const struct sl_look_thing *t)
{
    return add(who, t->name, t, number + 3);
}

/* Offsets 1 and 2 stand behind "." and "..", which the kernel knows for itself. */
static void list(fuse_req_t req, fuse_ino_t folder, size_t size, off_t off, bool plus)
{
    const struct sl_look_thing dot = { .folder = true }; /* without a number nobody remembers it */
    struct page p = { .req = req, .at = calloc(1, size), .room = size, .plus = plus };
    sl_rc rc = p.at != NULL ? SL_OK : SL_E_SYSTEM;

    if (rc == SL_OK && off < 1)
        (void)add(&p, ".", &dot, 1);
    if (rc == SL_OK && off < 2)
        (void)add(&p, "..", &dot, 2);
    if (rc == SL_OK)
        rc = sl_look_names(fuse_req_userdata(req), folder, off > 2 ? (uint64_t)off - 2 : 0, add_one,
                           &p, NULL);
    if (rc == SL_OK)
        (void)fuse_reply_buf(req, p.at, p.used);
    else
        (void)fuse_reply_err(req, errno_of(rc));
    free(p.at);
}

static void list_names(fuse_req_t req, fuse_ino_t folder, size_t size, off_t off,
                       struct fuse_file_info *fi)
{
    (void)fi;
    list(req, folder, size, off, false);
}

static void list_all(fuse_req_t req, fuse_ino_t folder, size_t size, off_t off,
                     struct fuse_file_info *fi)
{
    (void)fi;
    list(req, folder, size, off, true);
}

static void open_folder(fuse_req_t req, fuse_ino_t folder, struct fuse_file_info *fi)
{
    (void)folder;
    fi->cache_readdir = 1;
    fi->keep_cache = 1;
    (void)fuse_reply_open(req, fi);
}

/* ---- files ---- */

static struct sl_look_pace *pace_of(const struct fuse_file_info *fi)
{
    return (struct sl_look_pace *)(uintptr_t)fi->fh; /* NOLINT: libfuse keeps it as a number */
}

static void open_file(fuse_req_t req, fuse_ino_t id, struct fuse_file_info *fi)
{
    struct sl_look_pace *pace = NULL;

    (void)id;
    if ((fi->flags & O_ACCMODE) != O_RDONLY) {
        (void)fuse_reply_err(req, EROFS);
        return;
    }
    pace = calloc(1, sizeof *pace); /* without one nothing is read ahead */
    fi->fh = (uintptr_t)pace;
    fi->keep_cache = 1;
    if (fuse_reply_open(req, fi) == -ENOENT) /* whoever opened it was interrupted */
        free(pace);
}

/* What the kernel asks for at most, unless it is told to ask for more. Such memory is kept: given
 * back to the system and asked for again it would cost as much as opening what stands in it. */
#define ROOM_BYTES 131072u
#define ROOMS      8u
static char *rooms[ROOMS]; /* atomic; each wiped */

static char *take_room(size_t size)
{
    char *room = NULL;

    for (size_t i = 0; i < ROOMS && room == NULL && size <= ROOM_BYTES; i++)
        room = __atomic_exchange_n(&rooms[i], NULL, __ATOMIC_ACQ_REL);
    return room != NULL ? room : malloc(size > ROOM_BYTES ? size : ROOM_BYTES);
}

static void give_room(char *room, size_t size)
{
    if (room != NULL)
        explicit_bzero(room, size);
    for (size_t i = 0; i < ROOMS && room != NULL && size <= ROOM_BYTES; i++)
        room = __atomic_exchange_n(&rooms[i], room, __ATOMIC_ACQ_REL);
    free(room);
}

static void read_file(fuse_req_t req, fuse_ino_t id, size_t size, off_t off,
                      struct fuse_file_info *fi)
{
    char *to = take_room(size);
    size_t got = 0;
    sl_rc rc = to == NULL ? SL_E_SYSTEM
                          : sl_look_read(fuse_req_userdata(req), id, pace_of(fi), (uint64_t)off,
                                         size, to, &got, NULL);

    if (rc == SL_OK)
        (void)fuse_reply_buf(req, to, got);
    else
        (void)fuse_reply_err(req, errno_of(rc));
    give_room(to, size);
}

static void close_file(fuse_req_t req, fuse_ino_t id, struct fuse_file_info *fi)
{
    (void)id;
    free(pace_of(fi));
    (void)fuse_reply_err(req, 0);
}

static void say_space(fuse_req_t req, fuse_ino_t id)
{
    const struct statvfs none = { .f_bsize = 65536, .f_frsize = 65536, .f_namemax = SL_NAME_MAX };

    (void)id;
    (void)fuse_reply_statfs(req, &none);
}

const struct fuse_lowlevel_ops sl_mount_answers = {
    .lookup = look_up,
    .getattr = get_attributes,
    .opendir = open_folder,
    .readdir = list_names,
    .readdirplus = list_all,
    .open = open_file,
    .read = read_file,
    .release = close_file,
    .statfs = say_space,
};
