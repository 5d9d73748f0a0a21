/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The core of the MHL path index: looks up entries by path, and merges different spellings of one
 * file. Sizes and digests are in index_values.c, and renames are in index_renames.c.
 */
#include <string.h>

#include "base/message.h"
#include "mhl/index_internal.h"
#include "mhl/paths.h"

#define ENTRIES_MOST (1u << 20)
/* Of paths and digests; a path has its length and its entry's number with it. */
#define BYTES_MOST   (SL_MHL_BOOK_BYTES_MAX / 2 + 2 * sizeof(uint32_t) * ENTRIES_MOST)

struct sl_mhl_book sl_mhl_book_new(struct sl_pager *pager, const uint8_t key[SL_SHORT_KEY_BYTES])
{
    return (struct sl_mhl_book){ .paths = sl_mhl_map_new(pager, key),
                                 .entries.pager = pager,
                                 .renames.pager = pager };
}

void sl_mhl_book_clear(struct sl_mhl_book *b)
{
    sl_mhl_map_clear(&b->paths);
    sl_paged_clear(&b->entries);
    sl_paged_clear(&b->renames);
    *b = sl_mhl_book_new(b->entries.pager, b->paths.key);
}

/* ---- texts ---- */

sl_rc sl_mhl_book_too_large(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("the checksum manifest lists too many files to compare at once\n"
                     "  the limit is %zu MiB of names and hashes: check its folders one at a time"),
                   SL_MHL_BOOK_BYTES_MAX >> 20);
}

sl_rc sl_mhl_book_put(struct sl_mhl_book *b, struct sl_view in, uint32_t *at, struct sl_err *err)
{
    if (b->paths.bytes.len + in.len > BYTES_MOST)
        return sl_mhl_book_too_large(err);
    *at = (uint32_t)b->paths.bytes.len;
    return sl_paged_put(&b->paths.bytes, in.at, in.len, err);
}

sl_rc sl_mhl_book_text(const struct sl_mhl_book *b, uint32_t at, size_t bytes, struct sl_buf *ret,
                       struct sl_err *err)
{
    sl_buf_clear(ret);
    *ret = sl_buf_upto(bytes);
    return sl_paged_copy(&b->paths.bytes, at, bytes, ret, err);
}

sl_rc sl_mhl_book_path(const struct sl_mhl_book *b, const struct sl_mhl_entry *e,
                       struct sl_buf *ret, struct sl_err *err)
{
    return sl_mhl_book_text(b, e->path, e->path_bytes, ret, err);
}

/* ---- entries ---- */

struct sl_mhl_entry sl_mhl_book_entry(const struct sl_mhl_book *b, uint32_t number)
{
    struct sl_mhl_entry e;

    sl_paged_read(&b->entries, (number - 1) * sizeof e, &e, sizeof e);
    return e;
}

void sl_mhl_book_keep(struct sl_mhl_book *b, const struct sl_mhl_entry *e)
{
    sl_paged_write(&b->entries, (e->number - 1) * sizeof *e, e, sizeof *e);
}

static bool find_any(struct sl_mhl_book *b, struct sl_view path, struct sl_mhl_entry *ret)
{
    uint32_t number = 0;

    if (sl_mhl_map_get(&b->paths, path, &number, sizeof number) == 0)
        return false;
    *ret = sl_mhl_book_entry(b, number);
    return true;
}

struct sl_mhl_entry *sl_mhl_book_find(struct sl_mhl_book *b, struct sl_view path,
                                      struct sl_mhl_entry *to)
{
    return find_any(b, path, to) && !to->gone ? to : NULL;
}

bool sl_mhl_book_has(struct sl_mhl_book *b, struct sl_view path)
{
    struct sl_mhl_entry e;

    return sl_mhl_book_find(b, path, &e) != NULL;
}

bool sl_mhl_book_knew(struct sl_mhl_book *b, struct sl_view path)
{
    return sl_mhl_map_get(&b->paths, path, NULL, 0) != 0;
}

static sl_rc find_or_put(struct sl_mhl_book *b, struct sl_view path, struct sl_mhl_entry *ret,
                         struct sl_err *err)
{
    if (find_any(b, path, ret))
        return SL_OK;
    *ret = (struct sl_mhl_entry){ .number = b->count + 1, .path_bytes = (uint16_t)path.len };
    if (b->count == ENTRIES_MOST || b->paths.bytes.len + path.len > BYTES_MOST)
        return sl_mhl_book_too_large(err);
    SL_TRY(sl_mhl_map_set(&b->paths, path, &ret->number, sizeof ret->number, &ret->path, err));
    SL_TRY(sl_paged_put(&b->entries, ret, sizeof *ret, err));
    b->count++;
    return SL_OK;
}

/* ---- spellings ---- */

/* Spellings of one path that are not the one spelling meet at an entry that is no file's: a NUL and
 * the one spelling are its path, and it is `gone` from the start. `key` gets that path. */
static sl_rc meeting_path(struct sl_view path, struct sl_buf *key, struct sl_err *err)
{
    static const struct sl_view nul = { (const uint8_t *)"", 1 };
    SL_AUTO_CLEAR(buf) one = sl_buf_upto(path.len * SL_MHL_SPELLING_GROWS);

    *key = sl_buf_upto(path.len * SL_MHL_SPELLING_GROWS + 1);
    if (!sl_mhl_path_is_plain(path)) {
        SL_TRY(sl_mhl_path_spell(path, &one, err));
        path = sl_buf_view(&one);
    }
    SL_TRY(sl_buf_put(key, nul, err));
    return sl_buf_put(key, path, err);
}

/* A new entry joins the others of its path, unless its spelling is the one. */
static sl_rc join(struct sl_mhl_book *b, struct sl_mhl_entry *e, struct sl_view path,
                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) key = { 0 };
    struct sl_mhl_entry place, plain;

    SL_TRY(meeting_path(path, &key, err));
    struct sl_view one = { key.at + 1, key.len - 1 };
    if (sl_mhl_is_equal(one, path))
        return SL_OK;
    SL_TRY(find_or_put(b, sl_buf_view(&key), &place, err));
    if (!place.gone && sl_mhl_book_find(b, one, &plain) != NULL) {
        place.list = plain.list;
        place.named = plain.number;
    }
    place.gone = true;
    e->alike = place.alike;
    place.alike = e->number;
    sl_mhl_book_keep(b, &place);
    sl_mhl_book_keep(b, e);
    b->odd++;
    return SL_OK;
}

sl_rc sl_mhl_book_enter(struct sl_mhl_book *b, struct sl_view path, struct sl_mhl_entry *ret,
                        struct sl_err *err)
{
    const uint32_t before = b->count;

    SL_TRY(find_or_put(b, path, ret, err));
    if (ret->gone)
        *ret = (struct sl_mhl_entry){ .number = ret->number,
                                      .path = ret->path,
                                      .path_bytes = ret->path_bytes,
                                      .alike = ret->alike };
    return b->count == before || sl_mhl_path_is_plain(path) ? SL_OK : join(b, ret, path, err);
}

sl_rc sl_mhl_book_named(struct sl_mhl_book *b, const struct sl_mhl_entry *e, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = { 0 };
    SL_AUTO_CLEAR(buf) key = { 0 };
    struct sl_mhl_entry place;

    if (b->odd == 0)
        return SL_OK;
    SL_TRY(sl_mhl_book_path(b, e, &path, err));
    SL_TRY(meeting_path(sl_buf_view(&path), &key, err));
    if (!find_any(b, sl_buf_view(&key), &place))
        return SL_OK;
    place.apart |= place.named != 0 && place.named != e->number && place.list == b->list;
    place.list = b->list;
    place.named = e->number;
    sl_mhl_book_keep(b, &place);
    return SL_OK;
}

/* ---- records ---- */

sl_rc sl_mhl_book_list_begins(struct sl_mhl_book *b, struct sl_view name, uint32_t generation,
                              struct sl_err *err)
{
    static const struct sl_view nul = { (const uint8_t *)"", 1 };
    uint32_t at = 0, ignored = 0;

    SL_TRY(sl_mhl_book_put(b, nul, &ignored, err)); /* no name stands at 0, which means none */
    SL_TRY(sl_mhl_book_put(b, name, &at, err));
    SL_TRY(sl_mhl_book_put(b, nul, &ignored, err));
    b->list = at;
    b->generation = generation;
    sl_paged_clear(&b->renames); /* of a list that broke off */
    return SL_OK;
}

sl_rc sl_mhl_book_learn(struct sl_mhl_book *b, const struct sl_mhl_record *r, struct sl_err *err)
{
    struct sl_mhl_entry e;

    if (r->previous.len > 0)
        return sl_mhl_book_rename(b, r, err);
    SL_TRY(sl_mhl_book_enter(b, r->path, &e, err));
    sl_rc rc = sl_mhl_words_merge(b, &e, r, err);
    sl_mhl_book_keep(b, &e);
    return rc == SL_OK ? sl_mhl_book_named(b, &e, err) : rc;
}

/* ---- one file, however it is spelled ---- */

static sl_rc inherit(struct sl_mhl_book *b, struct sl_mhl_entry *e, const struct sl_mhl_entry *from,
                     struct sl_err *err)
{
    const bool fresh = e->list == 0 && e->said == 0 && !e->failed && !e->unread;

    SL_TRY(sl_mhl_words_take_over(b, e, from, err));
    if (fresh || from->first < e->first)
        e->first = from->first;
    e->seen |= from->seen;
    if (!fresh && from->generation <= e->generation)
        return SL_OK;
    e->list = from->list;
    e->hashed = from->hashed;
    e->generation = from->generation;
    e->spelled = from->spelled_bytes > 0 ? from->spelled : from->path;
    e->spelled_bytes = from->spelled_bytes > 0 ? from->spelled_bytes : from->path_bytes;
    return SL_OK;
}

/* The new name is entered before the old one is left, so that a book which is full loses nothing;
 * and once more after that, since a folder may have got its own name back. */
sl_rc sl_mhl_book_hand_over(struct sl_mhl_book *b, uint32_t number, struct sl_view path,
                            struct sl_err *err)
{
    struct sl_mhl_entry from = sl_mhl_book_entry(b, number), e;

    SL_TRY(sl_mhl_book_enter(b, path, &e, err));
    from.gone = true;
    sl_mhl_book_keep(b, &from);
    if (e.number == number)
        SL_TRY(sl_mhl_book_enter(b, path, &e, err));
    sl_rc rc = inherit(b, &e, &from, err);
    sl_mhl_book_keep(b, &e);
    return rc;
}

sl_rc sl_mhl_book_gather(struct sl_mhl_book *b, struct sl_view path, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) key = { 0 };
    struct sl_mhl_entry place = { 0 }, e;

    if (b->count == 0 || (b->odd == 0 && sl_mhl_path_is_plain(path)))
        return SL_OK;
    SL_TRY(meeting_path(path, &key, err));
    if (find_any(b, sl_buf_view(&key), &place) && place.apart)
        return SL_OK;
    struct sl_view one = { key.at + 1, key.len - 1 };
    if (!sl_mhl_is_equal(one, path) && sl_mhl_book_find(b, one, &e) != NULL)
        SL_TRY(sl_mhl_book_hand_over(b, e.number, path, err));
    for (uint32_t next = place.alike; next != 0; next = e.alike) {
        e = sl_mhl_book_entry(b, next);
        if (!e.gone &&
            (e.path_bytes != path.len || sl_paged_compare(&b->paths.bytes, e.path, path) != 0))
            SL_TRY(sl_mhl_book_hand_over(b, next, path, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_book_name(struct sl_mhl_book *b, struct sl_view path, struct sl_buf *ret,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) spelled = { 0 };
    struct sl_view name = sl_mhl_name_of(path);
    struct sl_mhl_entry e;

    if (sl_mhl_book_find(b, path, &e) != NULL && e.spelled_bytes > 0) {
        SL_TRY(sl_mhl_book_text(b, e.spelled, e.spelled_bytes, &spelled, err));
        name = sl_mhl_last_part(sl_buf_view(&spelled));
    }
    sl_buf_clear(ret);
    *ret = sl_buf_upto(name.len);
    return sl_buf_put(ret, name, err);
}
