/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps of clearing a card. medium.c checks and remounts the card; overwrite.c writes the
 * zeros.
 *
 *   remount   shows that remounting works and no clip is open, before anything is deleted
 *   marker    an empty file in the root records that the card is being cleared
 *   delete    each clip, only if it is still the one that was read; then the folders
 *   remount   a clip that was opened meanwhile would keep its data on the card
 *   fill      free space and the root's directory slots; then delete the fillers, marker last
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/amount.h"
#include "base/message.h"
#include "clear/internal.h"

#define LIST_BYTES ((size_t)1 << 30) /* of all names on a card */

/* ---- the list of what is to go ---- */

struct file { /* in c->files, with its path and a NUL behind it */
    struct sl_card_stamp stamp;
    uint32_t path_bytes;
    bool filler; /* zeros of an earlier run */
};

static sl_rc note(struct clearing *c, const struct sl_card_item *item, struct sl_err *err)
{
    struct file f = { .stamp = item->stamp,
                      .path_bytes = (uint32_t)item->path_bytes,
                      .filler = item->type == SL_CARD_FILLER };
    struct sl_view path = { (const uint8_t *)item->path, item->path_bytes + 1 };

    if (item->type == SL_CARD_FOLDER)
        return strcmp(item->path, ".") != 0 ? sl_buf_put(&c->folders, path, err) : SL_OK;
    SL_TRY(sl_buf_put(&c->files, (struct sl_view){ (const uint8_t *)&f, sizeof f }, err));
    return sl_buf_put(&c->files, path, err);
}

/* The file that stands at *at, and its path; *at goes on behind it. */
static const char *next_file(const struct clearing *c, size_t *at, struct file *ret)
{
    if (*at == c->files.len)
        return NULL;
    memcpy(ret, c->files.at + *at, sizeof *ret);
    const char *path = (const char *)c->files.at + *at + sizeof *ret;
    *at += sizeof *ret + ret->path_bytes + 1;
    return path;
}

/* CLEAR-8: exactly what was judged. */
static sl_rc list_all(struct clearing *c, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(c->card, &walk, err));
    for (;;) {
        SL_TRY(sl_card_next(walk, &item, &more, err));
        if (!more)
            break;
        SL_TRY(note(c, &item, err));
    }
    sl_card_walk_now(walk, hash, NULL);
    return memcmp(hash, c->judged->walk, sizeof hash) == 0 ? SL_OK : sl_clear_changed(err);
}

/* ---- clips ---- */

/* CLEAR-12: what is not as it was read stays, and ends it. */
static sl_rc remove_file(struct clearing *c, const char *path, const struct file *f,
                         struct sl_err *err)
{
    struct stat st = { 0 };

    if (c->os->fstatat(c->os->self, c->top, path, &st) != 0)
        return errno == ENOENT ? sl_clear_changed(err) : sl_clear_broke(err);
    if (!S_ISREG(st.st_mode) || (!f->filler && ((uint64_t)st.st_size != f->stamp.size ||
                                                st.st_mtim.tv_sec != f->stamp.mtime_s ||
                                                st.st_mtim.tv_nsec != (long)f->stamp.mtime_ns)))
        return sl_clear_changed(err);
    *c->begun = true;
    return sl_clear_remove(c, path, 0, err);
}

static sl_rc remove_files(struct clearing *c, struct sl_err *err)
{
    char mark[SL_FILLER_NAME];
    const char *path = NULL;
    struct file f;

    sl_filler_name(SL_FILLER_MARK, mark);
    for (size_t at = c->gone; (path = next_file(c, &at, &f)) != NULL;)
        if (!f.filler || strcasecmp(path, mark) != 0)
            SL_TRY(remove_file(c, path, &f, err));
    return sl_clear_settle(c, err);
}

/* The last of the list comes first: a folder stands in it before what it holds. */
static sl_rc remove_folders(struct clearing *c, struct sl_err *err)
{
    const char *from = (const char *)c->folders.at;

    for (size_t end = c->folders.len; end > 0;) {
        const char *before = end > 1 ? memrchr(from, '\0', end - 1) : NULL;
        end = before != NULL ? (size_t)(before - from) + 1 : 0;
        SL_TRY(sl_clear_remove(c, from + end, AT_REMOVEDIR, err));
    }
    return sl_clear_settle(c, err);
}

/* ---- the mark ---- */

static bool put_mark(struct clearing *c)
{
    int flags = O_CREAT | O_WRONLY | (c->judged->facts.marked ? 0 : O_EXCL);
    char name[SL_FILLER_NAME];

    sl_filler_name(SL_FILLER_MARK, name);
    SL_AUTO_FD mark = { c->os, c->os->open(c->os->self, c->top, name, flags, 0600, CLEAR_INSIDE) };
    return mark.fd >= 0;
}

/* CLEAR-11: before the last clip goes. A card that is full, and so is its top folder, has no place
 * for a name more: then the first one makes room, and the others still speak. */
static sl_rc mark_card(struct clearing *c, struct sl_err *err)
{
    struct file f = { 0 };

    SL_TRY(sl_clear_still_there(c, err));
    bool marked = put_mark(c);
    if (!marked && errno == ENOSPC && c->judged->facts.files > 1) {
        const char *path = next_file(c, &c->gone, &f);
        if (path == NULL)
            return sl_clear_changed(err);
        SL_TRY(remove_file(c, path, &f, err));
        marked = put_mark(c);
    }
    if (!marked)
        return sl_clear_broke(err);
    *c->begun = true;
    return sl_clear_settle(c, err);
}

/* ---- all of it ---- */

/* What is in use belongs to the mark and its folder. Film may lie in the rest, and be reached by
 * nobody who fills free space: so it is with a card that was pulled out while it was written to. */
static sl_rc see_bare(struct clearing *c, struct sl_err *err)
{
    struct sl_card_totals totals;
    struct sl_os_space space;
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_card_walk_whole(c->card, hash, &totals, err));
    if (totals.fillers != 1 || totals.names != 2) /* and the folder */
        return sl_clear_changed(err);
    if (c->os->space(c->os->self, c->top, &space) != 0)
        return sl_clear_broke(err);
    uint64_t astray = sl_clear_astray(&space, &totals);
    if (astray == 0 && space.cluster_bytes > 0)
        return SL_OK;
    (void)sl_fail(
        err, SL_E_SYSTEM,
        _("%s of data on the card belongs to no file and may be footage: format the card on this "
          "computer, create an empty file FILL0000.BIN on it, and run the same command again"),
        sl_amount_of(astray).text);
    return sl_fail_kind(err, SL_E_SYSTEM, "astray");
}

static sl_rc clear_all(struct clearing *c, struct sl_err *err)
{
    *c->begun = c->judged->facts.marked;
    SL_TRY(sl_clear_mount_again(c, err));
    SL_TRY(list_all(c, err));
    SL_TRY(mark_card(c, err));
    SL_TRY(remove_files(c, err));
    SL_TRY(remove_folders(c, err));
    SL_TRY(sl_clear_mount_again(c, err)); /* CLEAR-13 */
    SL_TRY(see_bare(c, err));
    return sl_clear_fill(c, err);
}

sl_rc sl_clear_run(const struct sl_clear_in *in, const struct sl_clear_seen *judged, bool *begun,
                   struct sl_err *err)
{
    struct clearing c = { .in = in,
                          .os = in->os,
                          .judged = judged,
                          .begun = begun,
                          .files = sl_buf_upto(LIST_BYTES),
                          .folders = sl_buf_upto(LIST_BYTES),
                          .zeros = sl_pages_new(CLEAR_PIECE) };

    *begun = false;
    SL_TRY(sl_have(c.zeros, err));
    memset(c.zeros, 0, CLEAR_PIECE);
    sl_rc rc = clear_all(&c, err);
    sl_card_free(c.card);
    free(c.zeros);
    sl_buf_clear(&c.files);
    sl_buf_clear(&c.folders);
    return rc;
}
