/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes folder hashes from the file hashes, and compares them with the newest manifest of each
 * MHL history. Only files in that manifest are included, so a file added later causes no mismatch.
 * A finding about a file is not repeated for the folders above it.
 */
#include <string.h>

#include "mhl/internal.h"
#include "mhl/paths.h"

/* The nearest history with generations that `path` stands in; one that begins there is not. */
static struct sl_mhl_history *history_over(const struct sl_mhl_check *c, struct sl_view path,
                                           struct sl_view *rest)
{
    for (size_t i = c->count; i-- > 0;) {
        struct sl_mhl_history *h = c->open[i];
        if (h->newest > 0 && sl_mhl_history_has(h, path, rest) && !sl_mhl_is_here(*rest))
            return h;
    }
    return NULL;
}

/* ---- what goes into a folder's hash ---- */

enum part { TAKEN, PASSED_OVER, SPOILS /* the folder's hashes say nothing then */ };

static enum part part_of_file(const struct sl_mhl_history *h, const struct sl_mhl_entry *e,
                              enum sl_mhl_said said)
{
    if (said == SL_MHL_SAYS_ALTERED || said == SL_MHL_SAYS_REWRITTEN ||
        said == SL_MHL_SAYS_UNCOMPARED)
        return SPOILS;
    if (e == NULL) /* new, or left out; or only a history further up knows it */
        return said == SL_MHL_SAYS_NEW || said == SL_MHL_SAYS_NOTHING ? PASSED_OVER : SPOILS;
    if (said == SL_MHL_SAYS_NOTHING && e->have != 0) /* a Mac wrote it anew */
        return SPOILS;
    if (e->failed) /* it was another when a folder's hash was made, and is well again */
        return SPOILS;
    return e->generation == h->newest ? TAKEN : PASSED_OVER;
}

/* `name` as the list has it, since it is part of the folder's hash. */
static sl_rc add(struct sl_mhl_check *c, struct sl_view name, enum part part,
                 const struct sl_digests *content, const struct sl_digests *structure,
                 struct sl_err *err)
{
    static const struct sl_digests none;

    if (part == PASSED_OVER || c->folders.count == 0)
        return SL_OK;
    return sl_mhl_folders_child(&c->folders, name, part == TAKEN ? content : &none,
                                part == TAKEN ? structure : &none, err);
}

sl_rc sl_mhl_folders_file(struct sl_mhl_check *c, struct sl_view path, const struct sl_digests *d,
                          enum sl_mhl_said said, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = { 0 };
    struct sl_mhl_entry e;
    struct sl_view rest;
    struct sl_mhl_history *h = history_over(c, path, &rest);

    if (h == NULL)
        return SL_OK;
    const enum part part = part_of_file(h, sl_mhl_book_find(&h->book, rest, &e), said);
    SL_TRY(sl_mhl_book_name(&h->book, rest, &name, err));
    return add(c, sl_buf_view(&name), part, d, d, err);
}

static enum part part_of_folder(const struct sl_mhl_check *c, struct sl_view path, size_t children,
                                bool differs)
{
    const struct sl_mhl_history *deepest = c->open[c->count - 1];
    struct sl_view rest;
    struct sl_mhl_history *h = history_over(c, path, &rest);

    if (h == NULL ||
        (sl_mhl_ignores(&h->ignore, rest, true) && !sl_mhl_book_has(&h->contents, rest)))
        return PASSED_OVER;
    if (differs || (deepest->alone && deepest->root.len == path.len))
        return SPOILS;
    if (children > 0 || sl_mhl_book_has(&h->contents, rest))
        return TAKEN;
    /* Empty, or all in it is new: a list that names folders would name it. */
    return h->contents.count > 1 ? PASSED_OVER : SPOILS;
}

/* ---- folders open and close ---- */

/* Hold a closed folder against every history that names it, as far up as they grew together. */
static bool differs_from_any(struct sl_mhl_check *c, struct sl_view path,
                             const struct sl_mhl_roots *now)
{
    bool differs = false;

    for (size_t i = c->count; i-- > 0 && (i + 1 == c->count || !c->open[i + 1]->alone);) {
        struct sl_mhl_history *h = c->open[i];
        struct sl_mhl_entry content, structure;
        struct sl_view rest;
        if (!sl_mhl_history_has(h, path, &rest) ||
            sl_mhl_book_find(&h->contents, rest, &content) == NULL ||
            sl_mhl_book_find(&h->structures, rest, &structure) == NULL)
            continue;
        struct sl_mhl_compared one =
            sl_mhl_book_compare(&h->contents, &content, &now->content, NULL);
        struct sl_mhl_compared two =
            sl_mhl_book_compare(&h->structures, &structure, &now->structure, NULL);
        content.failed = one.differs || two.differs;
        content.agrees = !content.failed && (one.same || two.same);
        sl_mhl_book_keep(&h->contents, &content);
        differs = differs || content.failed;
    }
    return differs;
}

sl_rc sl_mhl_folders_closed(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    static const struct sl_digests none;
    struct sl_view rest;
    struct sl_mhl_history *h = history_over(c, path, &rest);
    bool named = h != NULL && sl_mhl_book_has(&h->contents, rest);

    return add(c, sl_mhl_name_of(path), named ? SPOILS : PASSED_OVER, &none, &none, err);
}

static sl_rc close_deepest(struct sl_mhl_check *c, struct sl_err *err)
{
    const struct sl_mhl_folder *f = &c->folders.open[c->folders.count - 1];
    struct sl_view path =
        f->path_bytes > 0 ? (struct sl_view){ c->path.at, f->path_bytes } : SL_MHL_HERE;
    size_t children = f->children;
    struct sl_mhl_roots roots;

    SL_TRY(sl_mhl_folders_close(&c->folders, &roots, err));
    if (c->count == 0)
        return SL_OK;
    bool differs = differs_from_any(c, path, &roots);
    struct sl_view rest;
    struct sl_mhl_history *h = history_over(c, path, &rest);
    if (h == NULL)
        return SL_OK;
    SL_AUTO_CLEAR(buf) name = { 0 };
    SL_TRY(sl_mhl_book_name(&h->contents, rest, &name, err));
    return add(c, sl_buf_view(&name), part_of_folder(c, path, children, differs), &roots.content,
               &roots.structure, err);
}

sl_rc sl_mhl_folders_come_to(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    while (c->folders.count > 0) {
        size_t bytes = c->folders.open[c->folders.count - 1].path_bytes;
        if (sl_mhl_is_beneath(path, (struct sl_view){ c->path.at, bytes }))
            return SL_OK;
        SL_TRY(close_deepest(c, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_folders_enter(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    struct sl_view rest;

    c->folders.hashes = 0;
    for (size_t i = 0; i < c->count; i++) {
        struct sl_mhl_history *h = c->open[i];
        struct sl_mhl_entry e;
        if (sl_mhl_history_has(h, path, &rest) &&
            sl_mhl_book_find(&h->contents, rest, &e) != NULL) {
            e.seen = true;
            sl_mhl_book_keep(&h->contents, &e);
        }
        c->folders.hashes |= h->folder_hashes;
    }
    c->path.len = 0;
    if (sl_mhl_is_here(path))
        path.len = 0;
    SL_TRY(sl_buf_put(&c->path, path, err));
    return sl_mhl_folders_open(&c->folders, path.len, 0, err);
}

/* ---- what is told in the end ---- */

void sl_mhl_folders_explain(struct sl_mhl_history *h, struct sl_view path)
{
    struct sl_view rest;

    if (!sl_mhl_history_has(h, path, &rest))
        return;
    for (;;) {
        const uint8_t *slash = memrchr(rest.at, '/', rest.len);
        rest = slash != NULL ? (struct sl_view){ rest.at, (size_t)(slash - rest.at) } : SL_MHL_HERE;
        struct sl_mhl_entry e;
        if (sl_mhl_book_find(&h->contents, rest, &e) != NULL) {
            e.explained = true;
            sl_mhl_book_keep(&h->contents, &e);
        }
        if (slash == NULL)
            return;
    }
}

sl_rc sl_mhl_folders_tell(struct sl_mhl_check *c, struct sl_mhl_history *h, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)3 * SL_PATH_MAX);
    struct sl_mhl_counts *n = &c->teller.counts;

    for (uint32_t number = 1; number <= h->contents.count; number++) {
        const struct sl_mhl_entry e = sl_mhl_book_entry(&h->contents, number);
        SL_AUTO_CLEAR(buf) rest = { 0 };
        if (e.gone) /* its spelling */
            continue;
        if (!e.failed || e.explained) {
            n->folders_agreed += e.agrees;
            n->folders_uncompared += !e.agrees;
            continue;
        }
        SL_TRY(sl_mhl_book_path(&h->contents, &e, &rest, err));
        SL_TRY(sl_mhl_history_path(h, sl_buf_view(&rest), &path, err));
        SL_TRY(sl_mhl_tell(&c->teller, SL_MHL_FOLDER_ALTERED, sl_buf_view(&path), "", err));
    }
    return SL_OK;
}
