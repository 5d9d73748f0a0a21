/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies the file and folder renames of each generation to the MHL path index.
 */
#include <string.h>

#include "base/limits.h"
#include "mhl/index_internal.h"
#include "mhl/paths.h"

/* ---- files ---- */

struct rename {             /* put together beside the entries until the generation ends */
    struct sl_mhl_entry to; /* as its record has it */
    uint32_t previous, previous_bytes; /* the old name, in the book */
    struct sl_mhl_entry from;          /* what was known under the old name */
};

sl_rc sl_mhl_book_rename(struct sl_mhl_book *b, const struct sl_mhl_record *r, struct sl_err *err)
{
    struct rename one = { .to.path_bytes = (uint16_t)r->path.len,
                          .previous_bytes = (uint32_t)r->previous.len };

    SL_TRY(sl_mhl_book_put(b, r->path, &one.to.path, err));
    SL_TRY(sl_mhl_book_put(b, r->previous, &one.previous, err));
    SL_TRY(sl_mhl_words_merge(b, &one.to, r, err));
    if (b->renames.len + sizeof one > SL_MHL_BOOK_BYTES_MAX / 4)
        return sl_mhl_book_too_large(err);
    return sl_paged_put(&b->renames, &one, sizeof one, err);
}

static sl_rc leave_old_name(struct sl_mhl_book *b, struct rename *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = { 0 };
    struct sl_mhl_entry old;

    SL_TRY(sl_mhl_book_text(b, r->previous, r->previous_bytes, &name, err));
    SL_TRY(sl_mhl_book_gather(b, sl_buf_view(&name), err));
    if (sl_mhl_book_find(b, sl_buf_view(&name), &old) == NULL)
        return SL_OK;
    sl_rc rc = sl_mhl_words_leave(b, &old, &r->from, err);
    sl_mhl_book_keep(b, &old);
    return rc;
}

static sl_rc bring_along(struct sl_mhl_book *b, struct sl_mhl_entry *e, const struct rename *r,
                         struct sl_err *err)
{
    SL_TRY(sl_mhl_words_take_over(b, e, &r->from, err));
    SL_TRY(sl_mhl_words_take_over(b, e, &r->to, err));
    e->list = r->to.list;
    e->generation = r->to.generation;
    e->first = r->from.list != 0 ? r->from.first : r->to.first;
    return SL_OK;
}

static sl_rc take_new_name(struct sl_mhl_book *b, const struct rename *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) name = { 0 };
    struct sl_mhl_entry e;

    SL_TRY(sl_mhl_book_path(b, &r->to, &name, err));
    SL_TRY(sl_mhl_book_enter(b, sl_buf_view(&name), &e, err));
    sl_rc rc = bring_along(b, &e, r, err);
    sl_mhl_book_keep(b, &e);
    return rc == SL_OK ? sl_mhl_book_named(b, &e, err) : rc;
}

/* Everybody leaves the old names first, then takes the new ones: a and b may change places. */
sl_rc sl_mhl_book_generation_ends(struct sl_mhl_book *b, struct sl_err *err)
{
    struct rename r;

    for (size_t at = 0; at < b->renames.len; at += sizeof r) {
        sl_paged_read(&b->renames, at, &r, sizeof r);
        SL_TRY(leave_old_name(b, &r, err));
        sl_paged_write(&b->renames, at, &r, sizeof r);
    }
    for (size_t at = 0; at < b->renames.len; at += sizeof r) {
        sl_paged_read(&b->renames, at, &r, sizeof r);
        SL_TRY(take_new_name(b, &r, err));
    }
    sl_paged_clear(&b->renames);
    return SL_OK;
}

/* ---- folders ---- */

/* Hops from name to name, of a path and its folders; who wrote more is not followed. */
#define HOPS_MOST 64

sl_rc sl_mhl_book_rename_folder(struct sl_mhl_book *b, struct sl_view path, struct sl_view now,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) from = sl_buf_upto(path.len * SL_MHL_SPELLING_GROWS);
    SL_AUTO_CLEAR(buf) to = sl_buf_upto(now.len * SL_MHL_SPELLING_GROWS);
    struct sl_mhl_entry e;

    SL_TRY(sl_mhl_path_spell(path, &from, err));
    SL_TRY(sl_mhl_path_spell(now, &to, err));
    SL_TRY(sl_mhl_book_enter(b, sl_buf_view(&from), &e, err));
    SL_TRY(sl_mhl_book_put(b, sl_buf_view(&to), &e.spelled, err));
    e.spelled_bytes = (uint16_t)to.len;
    e.generation = b->generation;
    sl_mhl_book_keep(b, &e);
    return SL_OK;
}

/* The deepest folder of `path` that was renamed after `generation`. */
static bool renamed_since(struct sl_mhl_book *renamed, struct sl_view path, uint32_t generation,
                          struct sl_mhl_entry *ret)
{
    while (path.len > 0) {
        const uint8_t *slash = memrchr(path.at, '/', path.len);
        path.len = slash != NULL ? (size_t)(slash - path.at) : 0;
        if (sl_mhl_book_find(renamed, path, ret) != NULL && ret->generation > generation)
            return true;
    }
    return false;
}

/* Where `path`, in the one spelling and last named in `generation`, lies after all renames. */
static sl_rc follow_path(struct sl_mhl_book *renamed, uint32_t generation, struct sl_buf *path,
                         bool *moved, struct sl_err *err)
{
    struct sl_mhl_entry e;

    for (unsigned hops = 0; hops < HOPS_MOST; hops++) {
        SL_AUTO_CLEAR(buf) next = sl_buf_upto(path->limit);
        if (!renamed_since(renamed, sl_buf_view(path), generation, &e) ||
            path->len - e.path_bytes + e.spelled_bytes > path->limit)
            return SL_OK;
        SL_TRY(sl_paged_copy(&renamed->paths.bytes, e.spelled, e.spelled_bytes, &next, err));
        SL_TRY(sl_buf_put(
            &next, (struct sl_view){ path->at + e.path_bytes, path->len - e.path_bytes }, err));
        path->len = 0;
        SL_TRY(sl_buf_put(path, sl_buf_view(&next), err));
        generation = e.generation;
        *moved = true;
    }
    return SL_OK;
}

sl_rc sl_mhl_book_follow(struct sl_mhl_book *b, struct sl_mhl_book *renamed, struct sl_err *err)
{
    const uint32_t count = renamed->count > 0 ? b->count : 0;

    for (uint32_t number = 1; number <= count; number++) {
        SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)SL_PATH_MAX * SL_MHL_SPELLING_GROWS);
        SL_AUTO_CLEAR(buf) was = { 0 };
        const struct sl_mhl_entry e = sl_mhl_book_entry(b, number);
        bool moved = false;
        if (e.gone)
            continue;
        SL_TRY(sl_mhl_book_path(b, &e, &was, err));
        SL_TRY(sl_mhl_path_spell(sl_buf_view(&was), &path, err));
        SL_TRY(follow_path(renamed, e.generation, &path, &moved, err));
        if (moved && path.len <= SL_PATH_MAX)
            SL_TRY(sl_mhl_book_hand_over(b, number, sl_buf_view(&path), err));
    }
    return SL_OK;
}
