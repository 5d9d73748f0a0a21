/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies a card's files and folders into the rehearsal's folder. A folder gets its mode and time
 * only when the walk leaves it, because later writes would change the time, and the mode might
 * forbid them.
 */
#include "rehearse/card_copy.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/card.h"
#include "card/read_first.h"
#include "rehearse/folder_tree.h"

/* The deepest possible path consists of one-byte names, each followed by a slash. */
#define DEPTH_MAX   (SL_PATH_MAX / 2u + 1u)
#define CHUNK_BYTES (1u << 20)

/* A folder that the walk has entered and not yet left. */
struct open_folder {
    size_t path_bytes;
    uint32_t mode, mtime_ns;
    int64_t mtime_s;
};

struct copier {
    const struct sl_os *os;
    struct sl_card *card;
    int dir;
    sl_snapshot_progress_fn *on_progress;
    void *ctx;
    struct sl_snapshot_totals totals;
    size_t depth;
    struct open_folder stack[DEPTH_MAX];
    char path[SL_PATH_MAX + 1]; /* The path of the current folder, stack[depth - 1]. */
    struct sl_card_item item;
    uint8_t chunk[CHUNK_BYTES];
};

static sl_rc finish_folder_copy(struct copier *c, struct sl_err *err)
{
    SL_AUTO_FD fd = { c->os, -1 };
    const struct open_folder *f = &c->stack[c->depth - 1];
    struct timespec t = { (time_t)f->mtime_s, (long)f->mtime_ns };

    c->path[f->path_bytes] = '\0';
    SL_TRY(sl_tree_open_folder(c->os, c->dir, c->depth > 1 ? c->path : ".", &fd.fd, err));
    if (c->os->fchmod(c->os->self, fd.fd, (mode_t)f->mode) != 0 ||
        c->os->futimens(c->os->self, fd.fd, (struct timespec[2]){ t, t }) != 0)
        return sl_fail_errno(err, _("cannot set the permissions and time of a copied folder"));
    c->depth--;
    return SL_OK;
}

static bool is_item_in_current_folder(const struct copier *c)
{
    const struct open_folder *f = &c->stack[c->depth - 1];

    if (c->depth == 1) /* The root folder contains every item. */
        return true;
    return c->item.path_bytes > f->path_bytes && c->item.path[f->path_bytes] == '/' &&
           memcmp(c->item.path, c->path, f->path_bytes) == 0;
}

/* Opens the folder of the copy that will contain the current item, and sets *name to the last
 * component of the item's path. */
static sl_rc open_parent_folder(struct copier *c, int *ret, const char **name, struct sl_err *err)
{
    char parent[SL_PATH_MAX + 1];
    const char *slash = strrchr(c->item.path, '/');
    size_t len = slash != NULL ? (size_t)(slash - c->item.path) : 1;

    memcpy(parent, slash != NULL ? c->item.path : ".", len);
    parent[len] = '\0';
    *name = slash != NULL ? slash + 1 : c->item.path;
    return sl_tree_open_folder(c->os, c->dir, parent, ret, err);
}

static sl_rc begin_folder_copy(struct copier *c, struct sl_err *err)
{
    const struct sl_card_item *item = &c->item;
    SL_AUTO_FD parent = { c->os, -1 };
    const char *name = NULL;

    if (c->depth == DEPTH_MAX)
        return sl_fail(err, SL_E_SYSTEM, _("folders are nested more than %u deep"), DEPTH_MAX);
    if (c->depth > 0) {
        SL_TRY(open_parent_folder(c, &parent.fd, &name, err));
        SL_TRY(sl_tree_create_folder(c->os, parent.fd, name, err));
    }
    c->stack[c->depth++] = (struct open_folder){ item->path_bytes, item->mode, item->stamp.mtime_ns,
                                                 item->stamp.mtime_s };
    memcpy(c->path, item->path, item->path_bytes + 1);
    c->totals.folders++;
    return SL_OK;
}

static sl_rc copy_file_contents(struct copier *c, int to, struct sl_err *err)
{
    SL_AUTO_FREE(first_read) *reader = NULL;
    struct iovec chunk = { c->chunk, sizeof c->chunk };
    size_t got = 0;
    off_t offset = 0;

    SL_TRY(sl_first_read_open(c->card, sl_card_item_path(&c->item), &c->item.stamp, &reader, err));
    do {
        SL_TRY(sl_first_read_next(reader, &chunk, 1, &got, err));
        if (sl_os_pwrite_all(c->os, to, c->chunk, got, offset) != 0)
            return sl_fail_errno(err, _("the copy of the card cannot be written"));
        offset += (off_t)got;
        if (c->on_progress != NULL)
            SL_TRY(c->on_progress(c->ctx, got, c->item.path, err));
    } while (got > 0);
    return SL_OK;
}

static sl_rc copy_file_with_metadata(struct copier *c, struct sl_err *err)
{
    SL_AUTO_FD parent = { c->os, -1 };
    SL_AUTO_FD to = { c->os, -1 };
    struct timespec t = { (time_t)c->item.stamp.mtime_s, (long)c->item.stamp.mtime_ns };
    const char *name = NULL;

    SL_TRY(open_parent_folder(c, &parent.fd, &name, err));
    to.fd = c->os->open(c->os->self, parent.fd, name, O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    if (to.fd < 0)
        return sl_fail_errno(err, _("the copy of the card cannot be written"));
    SL_TRY(copy_file_contents(c, to.fd, err));
    if (c->os->fchmod(c->os->self, to.fd, (mode_t)c->item.mode) != 0 ||
        c->os->futimens(c->os->self, to.fd, (struct timespec[2]){ t, t }) != 0)
        return sl_fail_errno(err, _("cannot set the permissions and time of a copied file"));
    c->totals.files++;
    c->totals.bytes += c->item.stamp.size;
    return SL_OK;
}

static sl_rc copy_card_tree(struct copier *c, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    bool more = true;

    SL_TRY(sl_card_walk_new(c->card, &walk, err));
    for (;;) {
        SL_TRY(sl_card_walk_next(walk, &c->item, &more, err));
        if (!more)
            break;
        while (c->depth > 0 && !is_item_in_current_folder(c))
            SL_TRY(finish_folder_copy(c, err));
        if (c->item.type == SL_CARD_FOLDER)
            SL_TRY(begin_folder_copy(c, err));
        else if (c->item.type == SL_CARD_FILE)
            SL_TRY(copy_file_with_metadata(c, err));
        else
            c->totals.left_out++;
    }
    while (c->depth > 0)
        SL_TRY(finish_folder_copy(c, err));
    return SL_OK;
}

sl_rc sl_card_copy(const struct sl_os *os, struct sl_card *card, int dir,
                   sl_snapshot_progress_fn *on_progress, void *ctx, struct sl_snapshot_totals *ret,
                   struct sl_err *err)
{
    struct copier *c = calloc(1, sizeof *c);

    if (c == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("not enough memory for the rehearsal"));
    c->os = os;
    c->card = card;
    c->dir = dir;
    c->on_progress = on_progress;
    c->ctx = ctx;
    sl_rc rc = copy_card_tree(c, err);
    if (rc == SL_OK)
        *ret = c->totals;
    free(c);
    return rc;
}
