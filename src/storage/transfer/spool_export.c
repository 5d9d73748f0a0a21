/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies a keeper's waiting objects to a disk that somebody carries to the keeper. The keeper's
 * owner copies one folder from it and needs no credentials. The objects stay in the spool until
 * they are verified at the keeper. They move to the end of the queue, and the keeper is checked for
 * each one before it is sent.
 */
#include <safelight/plugged.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "transfer/internal.h"
#include "transfer/spool.h"

#define ROOM_LEFT (UINT64_C(8) << 20) /* of the disk, for its folders */
#define COPY      ".copy"             /* what is copied is no keeper's folder itself */
#define DATE      315619200           /* 2 January 1980: the files say nothing of the day */

struct loading {
    const struct sl_os *os;
    const struct sl_keeper_info *keeper;
    struct sl_spool *spool;
    struct sl_shelf *shelf; /* the folder on the disk */
    uint8_t *room;
    struct sl_pages read; /* back */
    int64_t begun_s;
};

static void loading_clear(struct loading *l)
{
    sl_shelf_free(l->shelf);
    free(l->room);
    free(l->read.at);
}
#define AUTO_LOADING __attribute__((cleanup(loading_clear))) struct loading

/* Whoever takes such a disk has more of the film in hand than one keeper has. */
static void warn_of_others(const struct loading *l, const struct sl_reporter *voice, int disk)
{
    const struct sl_vault *v = l->spool->vault;
    char id[SL_FOLDER_TEXT], folder[SL_FOLDER_TEXT + sizeof COPY], text[300];
    struct stat st;

    for (size_t i = 0; i < v->keeper_count; i++) {
        sl_id_text(&v->keepers[i].id, id);
        (void)snprintf(folder, sizeof folder, "%s" COPY, id);
        if (sl_id_same(&v->keepers[i].id, &l->keeper->id) ||
            l->os->fstatat(l->os->self, disk, folder, &st) != 0)
            continue;
        (void)snprintf(text, sizeof text,
                       _("this disk also holds shards for keeper '%s': anyone who takes it gets "
                         "the shards of two keepers; use a separate disk for each"),
                       v->keepers[i].alias);
        voice->say(voice->who, SL_SAY_WARNING, text);
    }
}

/* The folder is named after the keeper's own, so that nobody copies it into another's. */
static sl_rc make_folder(struct loading *l, const struct sl_reporter *voice, const char *to,
                         struct sl_disk_loaded *ret, struct sl_err *err)
{
    char id[SL_FOLDER_TEXT];
    SL_AUTO_FD disk = { l->os, -1 };
    SL_AUTO_FD folder = { l->os, -1 };

    sl_id_text(&l->keeper->id, id);
    bool here = l->keeper->url[0] == '/'; /* else a keeper's daemon is the likeliest */
    (void)snprintf(ret->keepers, sizeof ret->keepers, "%s/%s/",
                   here ? l->keeper->url : "~/keeper/invited/*", id);
    int len = snprintf(ret->folder, sizeof ret->folder, "%s/%s" COPY, to, id);
    if (len < 0 || (size_t)len >= sizeof ret->folder)
        return sl_fail(err, SL_E_USAGE, _("the path of the disk is too long"));
    disk.fd = l->os->open(l->os->self, SL_OS_CWD, to, O_RDONLY | O_DIRECTORY, 0, 0);
    if (disk.fd < 0)
        return sl_fail_errno(err, _("the disk cannot be opened"));
    warn_of_others(l, voice, disk.fd);
    if (l->os->mkdirat(l->os->self, disk.fd, ret->folder + strlen(to) + 1, 0700) != 0 &&
        errno != EEXIST)
        return sl_fail_errno(err, _("the disk cannot be written to"));
    folder.fd = l->os->open(l->os->self, SL_OS_CWD, ret->folder, O_RDONLY | O_DIRECTORY, 0, 0);
    if (folder.fd < 0)
        return sl_fail_errno(err, _("the disk cannot be opened"));
    SL_TRY(sl_shelf_new(l->os, folder.fd, &l->shelf, err));
    folder.fd = -1; /* the shelf's */
    return SL_OK;
}

static bool has_room(const struct loading *l, const struct sl_object *name)
{
    struct sl_os_space space;

    return l->os->space(l->os->self, sl_shelf_dir(l->shelf), &space) != 0 ||
           space.free_bytes > sl_object_bytes(name->kind) + ROOM_LEFT;
}

/* From the disk itself, as far as it lets us. */
static sl_rc read_back(const struct loading *l, const char *path, const struct sl_view *bytes,
                       struct sl_err *err)
{
    const struct timespec old[2] = { { .tv_sec = DATE }, { .tv_sec = DATE } };
    SL_AUTO_FD file = { l->os, -1 };
    uint64_t len = 0;

    SL_TRY(sl_shelf_open(l->shelf, path, 0, &len, &file.fd, err));
    (void)l->os->futimens(l->os->self, file.fd, old);
    (void)sl_os_forget_whole(l->os, file.fd, (size_t)len);
    if (len == bytes->len && sl_pieces_stand(l->os, file.fd, bytes, 1, l->read) == 1)
        return SL_OK;
    return sl_fail(
        err, SL_E_BROKEN,
        _("this disk does not return the data that was written to it: use another disk"));
}

static sl_rc load_one(struct loading *l, const struct sl_object *name, struct sl_disk_loaded *ret,
                      struct sl_err *err)
{
    char path[SL_OBJECT_TEXT];
    struct sl_view bytes;
    struct sl_id group;
    struct sl_err why = { 0 };

    sl_rc rc = sl_spool_get(l->spool, &l->keeper->id, false, name, l->room, &bytes, &group, &why);
    if (rc == SL_E_MISSING) /* another run has sent it */
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    sl_object_text(name, path);
    rc = sl_shelf_put(l->shelf, path, &bytes, 1, &why);
    if (rc == SL_E_SYSTEM && !has_room(l, name)) { /* it was nearly full, or others write there */
        ret->full = true;
        return SL_OK;
    }
    if (rc == SL_OK)
        rc = read_back(l, path, &bytes, &why);
    if (rc != SL_OK)
        return sl_fail(err, rc,
                       _("%s\n"
                         "  nothing is lost: all data still waits on this computer; plug in this "
                         "disk or another one, and run the same command again"),
                       why.text);
    (void)sl_spool_date(l->spool, &l->keeper->id, name, l->begun_s, NULL); /* or it goes first */
    ret->objects++;
    ret->bytes += bytes.len;
    return SL_OK;
}

static sl_rc load_all(struct loading *l, const struct sl_reporter *voice,
                      struct sl_disk_loaded *ret, struct sl_err *err)
{
    struct sl_progress shown = { .task = "send" };
    struct sl_spool_line line = { 0 };
    struct sl_object name;
    sl_rc rc = SL_OK;

    SL_TRY(sl_spool_bytes(l->spool, &l->keeper->id, &shown.all_bytes, err));
    shown.all_files = ret->waiting;
    /* What is on the disk is the last in line again: each is taken once. */
    for (uint64_t i = 0; i < ret->waiting && rc == SL_OK; i++) {
        rc = sl_spool_next(l->spool, &l->keeper->id, &line, &name, err);
        ret->full = rc == SL_OK && !has_room(l, &name);
        if (rc == SL_OK && !ret->full)
            rc = load_one(l, &name, ret, err);
        if (ret->full)
            break;
        if (rc == SL_OK)
            rc = sl_reporter_go_on(voice, err);
        shown.done_bytes = ret->bytes;
        shown.done_files = ret->objects;
        if (rc == SL_OK && voice->progress != NULL)
            voice->progress(voice->who, &shown);
    }
    sl_spool_line_clear(&line);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

/* Whoever runs a store of buckets copies no folder into one. */
static sl_rc must_have_folders(const struct sl_keeper_info *keeper, struct sl_err *err)
{
    return strncmp(keeper->url, "s3:", 3) != 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("keeper '%s' is an S3 bucket, so its data cannot be carried there on a "
                           "disk: it must be sent over the network"),
                         keeper->alias);
}

sl_rc sl_spool_carry(struct sl_spool *spool, const struct sl_reporter *voice,
                     const struct sl_keeper_info *keeper, const char *disk,
                     struct sl_disk_loaded *ret, struct sl_err *err)
{
    AUTO_LOADING l = {
        .os = spool->os, .keeper = keeper, .spool = spool, .read.bytes = SL_SLIP_BYTES
    };

    struct timespec now = { 0 };

    (void)spool->os->clock(spool->os->self, &now);
    l.begun_s = now.tv_sec;
    l.room = malloc(SL_SPOOL_ROOM);
    l.read.at = sl_pages_new(l.read.bytes);
    SL_TRY(sl_have(l.room, err));
    SL_TRY(sl_have(l.read.at, err));
    SL_TRY(sl_spool_count(spool, &keeper->id, &ret->waiting, err));
    if (ret->waiting == 0)
        return SL_OK;
    SL_TRY(must_have_folders(keeper, err));
    SL_TRY(make_folder(&l, voice, disk, ret, err));
    SL_TRY(sl_spool_by_hand(spool, &keeper->id, true, err));
    return load_all(&l, voice, ret, err);
}
