/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores an object at an SFTP keeper: write to a random name in t/, sync, check the length, rename,
 * sync the folder. The server has no locks, so a file in t/ counts as abandoned once it is an hour
 * old by the server's clock. A live writer is disconnected after minutes of silence.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/client.h"
#include "client/sftp.h"
#include "durable/store.h"

#define OLD_S        3600u
#define TEMP_OLD_MAX 256u /* removed at one time; more go next time */

void sl_sftp_path(const struct sftp_keeper *k, const char *rest, char ret[SFTP_PATH])
{
    (void)snprintf(ret, SFTP_PATH, "%s/%s", k->base, rest);
}

/* ---- t/ ---- */

struct old {
    uint32_t now;
    size_t count;
    char names[TEMP_OLD_MAX][SL_KEEPER_TEMP];
};

static sl_rc see_temp(void *who, const struct sl_ssh_name *n, struct sl_err *err)
{
    struct old *o = who;

    (void)err;
    if (o->count < TEMP_OLD_MAX && n->stat.sort == SL_SSH_FILE &&
        strlen(n->name) == SL_FOLDER_TEXT - 1 &&
        strspn(n->name, "0123456789abcdef") == SL_FOLDER_TEXT - 1 && o->now > OLD_S &&
        n->stat.mtime < o->now - OLD_S)
        (void)snprintf(o->names[o->count++], SL_KEEPER_TEMP, "t/%.32s", n->name);
    return SL_OK;
}

/* What cannot be removed stays: it is only in the way, never wrong. */
static void empty_temp(struct sftp_keeper *k, uint32_t now)
{
    char folder[SFTP_PATH], path[SFTP_PATH];
    const char *paths[] = { folder };
    struct old *o = calloc(1, sizeof *o);

    k->emptied = true;
    if (o == NULL)
        return;
    o->now = now;
    sl_sftp_path(k, "t", folder);
    if (sl_ssh_list(k->ssh, paths, 1, see_temp, o, NULL) == SL_OK) {
        for (size_t i = 0; i < o->count; i++) {
            sl_sftp_path(k, o->names[i], path);
            (void)sl_ssh_remove(k->ssh, path, NULL);
        }
    }
    free(o);
}

/* Make a folder, unless it is there. */
static sl_rc make_folder(struct sftp_keeper *k, const char *rest, struct sl_err *err)
{
    char path[SFTP_PATH];

    sl_sftp_path(k, rest, path);
    sl_rc rc = sl_ssh_mkdir(k->ssh, path, err);
    if (rc == SL_E_MISSING)
        return sl_fail(
            err, SL_E_RETRY,
            _("the keeper's folder has disappeared: is the server's disk still plugged in?"));
    return rc == SL_E_REFUSED ? SL_OK : rc;
}

sl_rc sl_sftp_write_temp(struct sftp_keeper *k, const char *temp, const struct sl_view *pieces,
                         size_t count, struct sl_err *err)
{
    char path[SFTP_PATH];
    uint32_t now = 0;

    sl_sftp_path(k, temp, path);
    sl_rc rc = sl_ssh_write_new(k->ssh, path, pieces, count, &now, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(make_folder(k, "t", err));
        rc = sl_ssh_write_new(k->ssh, path, pieces, count, &now, err);
    }
    if (rc == SL_OK && !k->emptied)
        empty_temp(k, now);
    return rc;
}

/* ---- objects ---- */

/* SL_E_MISSING, SL_E_BROKEN for another length, SL_E_REFUSED for no plain file. */
static sl_rc read_to(struct sftp_keeper *k, const char *rest, uint64_t length, uint64_t from,
                     size_t count, struct sl_ssh_taker to, struct sl_err *err)
{
    char path[SFTP_PATH];
    uint64_t bytes = 0;

    sl_sftp_path(k, rest, path);
    SL_TRY(sl_ssh_read(k->ssh, path, length, from, count, to, &bytes, err));
    if (bytes != length)
        return sl_fail(err, SL_E_BROKEN,
                       _("the stored file %s has %llu bytes at the keeper instead of %llu"), rest,
                       (unsigned long long)bytes, (unsigned long long)length);
    return SL_OK;
}

static void copy_block(void *to, size_t at, struct sl_view bytes)
{
    memcpy((uint8_t *)to + at, bytes.at, bytes.len);
}

sl_rc sl_sftp_read(struct sftp_keeper *k, const char *rest, uint64_t length, uint64_t from,
                   size_t count, uint8_t *to, struct sl_err *err)
{
    return read_to(k, rest, length, from, count, (struct sl_ssh_taker){ copy_block, to }, err);
}

struct comparing { /* as it comes: a hand that held all of it would take 4 MiB */
    const struct sftp_store *with;
    size_t same; /* bytes */
};

static void compare_block(void *who, size_t at, struct sl_view bytes)
{
    struct comparing *c = who;

    c->same += sl_pieces_have(c->with->pieces, c->with->count, at, bytes) ? bytes.len : 0;
}

static sl_rc compare(struct sftp_keeper *k, struct sftp_store *o, struct sl_err *err)
{
    struct comparing c = { .with = o };
    size_t bytes = sl_object_bytes(o->kind);

    sl_rc rc =
        read_to(k, o->name, bytes, 0, bytes, (struct sl_ssh_taker){ compare_block, &c }, err);
    if (rc == SL_OK && c.same != bytes)
        rc = sl_fail(err, SL_E_BROKEN,
                     _("the keeper's file %s differs from the data that was sent"), o->name);
    o->forbidden = rc == SL_E_SYSTEM && sl_ssh_forbade(k->ssh);
    return rc;
}

/* To an account that may write and not read its length must do: no proof is made of it. */
static sl_rc judge_length(struct sftp_keeper *k, const struct sftp_store *o, struct sl_err *err)
{
    char path[SFTP_PATH];
    struct sl_ssh_stat st;

    sl_sftp_path(k, o->name, path);
    SL_TRY(sl_ssh_stat(k->ssh, path, &st, err));
    return st.sort == SL_SSH_FILE && st.bytes == sl_object_bytes(o->kind)
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the keeper's file %s has the wrong size or is not a regular file"),
                         o->name);
}

/* Something stands under our name: fine if it is the same. */
static sl_rc judge_standing(struct sftp_keeper *k, struct sftp_store *o, struct sl_err *err)
{
    sl_rc rc = compare(k, o, err);

    if (o->forbidden)
        rc = judge_length(k, o, err);
    if (rc == SL_E_BROKEN && !sl_ssh_is_lost(k->ssh))
        return sl_fail(err, SL_E_REFUSED,
                       _("the file %s already exists at the keeper with different content"),
                       o->name);
    return rc;
}

/* Make the name durable, and the folders that lead to it where nobody here knows that they are. */
static sl_rc settle(struct sftp_keeper *k, const struct sftp_store *o, struct sl_err *err)
{
    bool *settled = &k->settled[o->kind == SL_OBJECT_SLIP][o->folder], synced = false;
    char folder[SFTP_PATH], top[SFTP_PATH], text[8];
    const char *paths[] = { folder, top, k->base };

    (void)snprintf(text, sizeof text, "%.4s", o->name);
    sl_sftp_path(k, text, folder);
    text[1] = '\0';
    sl_sftp_path(k, text, top);
    SL_TRY(sl_ssh_sync_folders(k->ssh, paths, *settled ? 1 : 3, &synced, err));
    *settled = *settled || synced;
    k->no_folder_sync = k->no_folder_sync || !synced;
    return SL_OK;
}

static sl_rc give_name(struct sftp_keeper *k, const char *temp, const struct sftp_store *o,
                       struct sl_err *err)
{
    char from[SFTP_PATH], to[SFTP_PATH], folder[8];

    sl_sftp_path(k, temp, from);
    sl_sftp_path(k, o->name, to);
    sl_rc rc = sl_ssh_rename(k->ssh, from, to, err);
    if (rc == SL_E_MISSING) {
        (void)snprintf(folder, sizeof folder, "%.1s", o->name);
        SL_TRY(make_folder(k, folder, err));
        (void)snprintf(folder, sizeof folder, "%.4s", o->name);
        SL_TRY(make_folder(k, folder, err));
        rc = sl_ssh_rename(k->ssh, from, to, err);
    }
    if (rc == SL_E_MISSING)
        rc = sl_fail(err, SL_E_RETRY,
                     _("an upload disappeared from the server before it could be renamed from its "
                       "temporary name to its final name"));
    if (rc != SL_OK && !sl_ssh_is_lost(k->ssh))
        (void)sl_ssh_remove(k->ssh, from, NULL);
    return rc;
}

sl_rc sl_sftp_put(struct sftp_keeper *k, void *store, struct sl_err *err)
{
    struct sftp_store *o = store;
    char temp[SL_KEEPER_TEMP], path[SFTP_PATH];
    struct sl_ssh_stat st;

    sl_sftp_path(k, o->name, path);
    sl_rc rc = sl_ssh_stat(k->ssh, path, &st, err);
    if (rc == SL_E_MISSING) {
        sl_keeper_draw_temp(temp);
        SL_TRY(sl_sftp_write_temp(k, temp, o->pieces, o->count, err));
        rc = give_name(k, temp, o, err);
        if (rc == SL_E_REFUSED && !sl_ssh_is_lost(k->ssh)) /* another writer was there first */
            rc = judge_standing(k, o, err);
    } else if (rc == SL_OK) {
        rc = judge_standing(k, o, err);
    }
    SL_TRY(rc);
    return settle(k, o, err);
}
