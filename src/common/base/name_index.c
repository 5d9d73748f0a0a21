/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A sorted index of names in paged memory. Each sort key consists of the group, the name, a NUL,
 * the insertion number and the note, so that byte order equals row order.
 */
#include "base/name_index.h"

#include <assert.h>
#include <string.h>

#define GROUP_BYTES  4u
#define NUMBER_BYTES 8u
#define ITEM_MAX     (GROUP_BYTES + SL_ROSTER_NAME_MAX + 1 + NUMBER_BYTES + SL_ROSTER_NOTE_MAX)
static_assert(ITEM_MAX <= SL_SORTED_ITEM_MAX, "it can be put aside");

struct row { /* its note stands behind it */
    uint64_t name_at;
    uint32_t group;
    uint16_t name_bytes;
    bool struck;
};

struct sl_roster sl_roster_new(struct sl_pager *pager, size_t note_bytes)
{
    assert(note_bytes <= SL_ROSTER_NOTE_MAX);
    return (struct sl_roster){ .coming.aside = pager->aside,
                               .rows.pager = pager,
                               .names.pager = pager,
                               .note_bytes = note_bytes };
}

void sl_roster_clear(struct sl_roster *r)
{
    sl_sorted_clear(&r->coming);
    sl_paged_clear(&r->rows);
    sl_paged_clear(&r->names);
    r->count = 0;
}

sl_rc sl_roster_sound(const struct sl_roster *r, struct sl_err *err)
{
    return sl_pager_sound(r->rows.pager, err);
}

/* ---- names come ---- */

static uint8_t *put_number(uint8_t *to, uint64_t number, unsigned bytes)
{
    while (bytes-- > 0)
        *to++ = (uint8_t)(number >> 8 * bytes);
    return to;
}

sl_rc sl_roster_add(struct sl_roster *r, uint32_t group, struct sl_view name, const void *note,
                    struct sl_err *err)
{
    uint8_t item[ITEM_MAX], *at = put_number(item, group, GROUP_BYTES);

    assert(name.len <= SL_ROSTER_NAME_MAX);
    if (name.len > 0)
        memcpy(at, name.at, name.len);
    at[name.len] = '\0';
    at = put_number(at + name.len + 1, r->coming.count, NUMBER_BYTES);
    if (r->note_bytes > 0)
        memcpy(at, note, r->note_bytes);
    const size_t len = (size_t)(at - item) + r->note_bytes;
    sl_rc rc = sl_sorted_add(&r->coming, (struct sl_view){ item, len }, err);
    explicit_bzero(item, len);
    return rc;
}

static sl_rc add_row(struct sl_roster *r, struct sl_view item, struct sl_err *err)
{
    const size_t note_at = item.len - r->note_bytes;
    struct row row = { .name_at = r->names.len,
                       .name_bytes = (uint16_t)(note_at - NUMBER_BYTES - 1 - GROUP_BYTES) };

    for (unsigned i = 0; i < GROUP_BYTES; i++)
        row.group = row.group << 8 | item.at[i];
    SL_TRY(sl_paged_put(&r->names, item.at + GROUP_BYTES, row.name_bytes, err));
    SL_TRY(sl_paged_put(&r->rows, &row, sizeof row, err));
    SL_TRY(sl_paged_put(&r->rows, item.at + note_at, r->note_bytes, err));
    r->count++;
    return SL_OK;
}

sl_rc sl_roster_settle(struct sl_roster *r, struct sl_err *err)
{
    assert(r->count == 0);
    while (r->count < r->coming.count) {
        struct sl_view item;
        SL_TRY(sl_sorted_next(&r->coming, &item, err));
        SL_TRY(add_row(r, item, err));
    }
    sl_sorted_clear(&r->coming);
    return SL_OK;
}

/* ---- and are looked up ---- */

static size_t place_of(const struct sl_roster *r, size_t row)
{
    return row * (sizeof(struct row) + r->note_bytes);
}

static struct row row_at(const struct sl_roster *r, size_t row)
{
    struct row ret;

    sl_paged_read(&r->rows, place_of(r, row), &ret, sizeof ret);
    return ret;
}

/* Below 0: the row stands before that name. */
static int compare(const struct sl_roster *r, size_t at, uint32_t group, struct sl_view name)
{
    const struct row row = row_at(r, at);

    if (row.group != group)
        return row.group < group ? -1 : 1;
    const struct sl_view same = { name.at, row.name_bytes < name.len ? row.name_bytes : name.len };
    const int order = sl_paged_compare(&r->names, row.name_at, same);
    return order != 0 ? order : (row.name_bytes > name.len) - (row.name_bytes < name.len);
}

size_t sl_roster_seek(const struct sl_roster *r, uint32_t group, struct sl_view name)
{
    size_t from = 0, until = r->count;

    while (from < until) {
        const size_t middle = from + (until - from) / 2;
        if (compare(r, middle, group, name) < 0)
            from = middle + 1;
        else
            until = middle;
    }
    return from;
}

bool sl_roster_is(const struct sl_roster *r, size_t row, uint32_t group, struct sl_view name)
{
    return row < r->count && compare(r, row, group, name) == 0;
}

bool sl_roster_has(const struct sl_roster *r, uint32_t group, struct sl_view name)
{
    for (size_t row = sl_roster_seek(r, group, name); sl_roster_is(r, row, group, name); row++)
        if (!row_at(r, row).struck)
            return true;
    return false;
}

size_t sl_roster_name(const struct sl_roster *r, size_t row, char ret[SL_ROSTER_NAME_MAX + 1])
{
    const struct row is = row_at(r, row);

    sl_paged_read(&r->names, is.name_at, ret, is.name_bytes);
    ret[is.name_bytes] = '\0';
    return is.name_bytes;
}

bool sl_roster_note(const struct sl_roster *r, size_t row, void *ret)
{
    sl_paged_read(&r->rows, place_of(r, row) + sizeof(struct row), ret, r->note_bytes);
    return !row_at(r, row).struck;
}

void sl_roster_note_anew(struct sl_roster *r, size_t row, const void *note)
{
    sl_paged_write(&r->rows, place_of(r, row) + sizeof(struct row), note, r->note_bytes);
}

void sl_roster_strike(struct sl_roster *r, size_t row)
{
    struct row is = row_at(r, row);

    is.struck = true;
    sl_paged_write(&r->rows, place_of(r, row), &is, sizeof is);
}
