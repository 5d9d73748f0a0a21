/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects at an SFTP keeper: first f/ or s/, then the existing subfolders, many in
 * parallel. The results for a group of folders are collected first and reported when no request is
 * outstanding. A lost connection therefore reports nothing twice, and the callback may use the
 * keeper.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/client.h"
#include "client/sftp.h"

struct found {
    struct sl_object name;
    uint64_t bytes;
};

struct walk {
    enum sl_object_kind kind;
    bool there[256]; /* folders */
    uint64_t odd_now, odd;
    size_t next; /* folder that the group begins with */
    uint8_t group[SL_SSH_FOLDERS_MAX];
    size_t group_count;
    void *found; /* struct found[] */
    size_t found_count, found_room;
};

/* A link or a file where one of our folders should be is odd, and holds nothing of ours. */
static sl_rc see_folder(void *who, const struct sl_ssh_name *n, struct sl_err *err)
{
    struct walk *w = who;
    struct sl_view pair = sl_view_of(n->name);
    uint8_t folder = 0;

    (void)err;
    if (n->stat.sort == SL_SSH_FOLDER && sl_hex_read(pair, &folder, 1))
        w->there[folder] = true;
    else
        w->odd_now++;
    return SL_OK;
}

static sl_rc see_file(void *who, const struct sl_ssh_name *n, struct sl_err *err)
{
    struct walk *w = who;
    struct sl_object name;

    if (n->stat.sort != SL_SSH_FILE ||
        !sl_keeper_listed(w->kind, w->group[n->folder], n->name, &name)) {
        w->odd_now++;
        return SL_OK;
    }
    SL_TRY(sl_grow(&w->found, w->found_count, &w->found_room, sizeof(struct found), err));
    ((struct found *)w->found)[w->found_count++] = (struct found){ name, n->stat.bytes };
    return SL_OK;
}

static sl_rc list_top(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct walk *w = what;
    char top[2] = { (char)w->kind, '\0' }, path[SFTP_PATH];
    const char *paths[] = { path };

    memset(w->there, 0, sizeof w->there);
    w->odd_now = 0;
    sl_sftp_path(k, top, path);
    return sl_ssh_list(k->ssh, paths, 1, see_folder, w, err);
}

static sl_rc list_group(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct walk *w = what;
    const char *paths[SL_SSH_FOLDERS_MAX];
    char(*text)[SFTP_PATH] = calloc(SL_SSH_FOLDERS_MAX, sizeof *text);

    if (text == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for the names of folders"));
    for (size_t i = 0; i < w->group_count; i++) {
        char rest[8];
        (void)snprintf(rest, sizeof rest, "%c/%02x", (char)w->kind, w->group[i]);
        sl_sftp_path(k, rest, text[i]);
        paths[i] = text[i];
    }
    w->odd_now = 0;
    w->found_count = 0;
    sl_rc rc = sl_ssh_list(k->ssh, paths, w->group_count, see_file, w, err);
    free(text);
    return rc;
}

static void next_group(struct walk *w)
{
    for (w->group_count = 0; w->next < 256 && w->group_count < SL_SSH_FOLDERS_MAX; w->next++) {
        if (w->there[w->next])
            w->group[w->group_count++] = (uint8_t)w->next;
    }
}

static sl_rc walk(struct sftp_keeper *k, struct walk *w, sl_keeper_each each, void *who,
                  struct sl_err *err)
{
    SL_TRY(sl_sftp_do(k, SFTP_READER, list_top, w, err));
    w->odd += w->odd_now;
    for (next_group(w); w->group_count > 0; next_group(w)) {
        SL_TRY(sl_sftp_do(k, SFTP_READER, list_group, w, err));
        w->odd += w->odd_now;
        for (size_t i = 0; i < w->found_count; i++) {
            const struct found *f = (const struct found *)w->found + i;
            SL_TRY(each(who, &f->name, f->bytes, err));
        }
    }
    return SL_OK;
}

sl_rc sl_keeper_sftp_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                          void *who, uint64_t *odd, struct sl_err *err)
{
    struct sftp_keeper *s = (struct sftp_keeper *)k;
    struct walk w = { .kind = kind };

    sl_rc rc = walk(s, &w, each, who, err);
    free(w.found);
    if (rc != SL_OK)
        return rc;
    *odd = w.odd;
    return SL_OK;
}
