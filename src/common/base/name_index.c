/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A sorted index of names in paged memory. Each sort key consists of the group, the name, a NUL,
 * the insertion number and the value, so that byte order equals row order.
 */
#include "base/name_index.h"

#include <assert.h>
#include <string.h>

#define GROUP_BYTES  4u
#define NUMBER_BYTES 8u

#define ITEM_MAX (GROUP_BYTES + SL_NAME_INDEX_NAME_MAX + 1 + NUMBER_BYTES + SL_NAME_INDEX_VALUE_MAX)

static_assert(ITEM_MAX <= SL_EXTERNAL_SORT_ITEM_MAX, "an item fits the external sort");

/* In `rows`, each row is followed by its value. */
struct row {
    uint64_t name_offset;
    uint32_t group;
    uint16_t name_bytes;
    bool deleted;
};

struct sl_name_index sl_name_index_new(struct sl_pager *pager, size_t value_bytes)
{
    assert(value_bytes <= SL_NAME_INDEX_VALUE_MAX);
    return (struct sl_name_index){ .pending.spill = pager->spill,
                                   .rows.pager = pager,
                                   .names.pager = pager,
                                   .value_bytes = value_bytes };
}

void sl_name_index_clear(struct sl_name_index *index)
{
    sl_external_sort_clear(&index->pending);
    sl_paged_clear(&index->rows);
    sl_paged_clear(&index->names);
    index->count = 0;
}

sl_rc sl_name_index_check_io_error(const struct sl_name_index *index, struct sl_err *err)
{
    return sl_pager_status(index->rows.pager, err);
}

/* ---- adding names ---- */

static uint8_t *write_big_endian(uint8_t *to, uint64_t number, unsigned bytes)
{
    while (bytes-- > 0)
        *to++ = (uint8_t)(number >> 8 * bytes);
    return to;
}

sl_rc sl_name_index_add(struct sl_name_index *index, uint32_t group, struct sl_view name,
                        const void *value, struct sl_err *err)
{
    uint8_t item[ITEM_MAX], *at = write_big_endian(item, group, GROUP_BYTES);

    assert(name.len <= SL_NAME_INDEX_NAME_MAX);
    if (name.len > 0)
        memcpy(at, name.at, name.len);
    at[name.len] = '\0';
    at = write_big_endian(at + name.len + 1, index->pending.count, NUMBER_BYTES);
    if (index->value_bytes > 0)
        memcpy(at, value, index->value_bytes);
    const size_t len = (size_t)(at - item) + index->value_bytes;
    sl_rc rc = sl_external_sort_add(&index->pending, (struct sl_view){ item, len }, err);
    explicit_bzero(item, len);
    return rc;
}

static sl_rc append_row_from_sort_key(struct sl_name_index *index, struct sl_view item,
                                      struct sl_err *err)
{
    const size_t value_offset = item.len - index->value_bytes;
    struct row row = { .name_offset = index->names.len,
                       .name_bytes = (uint16_t)(value_offset - NUMBER_BYTES - 1 - GROUP_BYTES) };

    for (unsigned i = 0; i < GROUP_BYTES; i++)
        row.group = row.group << 8 | item.at[i];
    SL_TRY(sl_paged_append(&index->names, item.at + GROUP_BYTES, row.name_bytes, err));
    SL_TRY(sl_paged_append(&index->rows, &row, sizeof row, err));
    SL_TRY(sl_paged_append(&index->rows, item.at + value_offset, index->value_bytes, err));
    index->count++;
    return SL_OK;
}

sl_rc sl_name_index_build(struct sl_name_index *index, struct sl_err *err)
{
    assert(index->count == 0);
    while (index->count < index->pending.count) {
        struct sl_view item;
        SL_TRY(sl_external_sort_next(&index->pending, &item, err));
        SL_TRY(append_row_from_sort_key(index, item, err));
    }
    sl_external_sort_clear(&index->pending);
    return SL_OK;
}

/* ---- looking up names ---- */

static size_t row_offset(const struct sl_name_index *index, size_t row)
{
    return row * (sizeof(struct row) + index->value_bytes);
}

static struct row read_row(const struct sl_name_index *index, size_t row)
{
    struct row ret;

    sl_paged_read(&index->rows, row_offset(index, row), &ret, sizeof ret);
    return ret;
}

/* Returns a negative number if the row sorts before this group and name, as memcmp() does. */
static int compare_row_with_name(const struct sl_name_index *index, size_t at, uint32_t group,
                                 struct sl_view name)
{
    const struct row row = read_row(index, at);

    if (row.group != group)
        return row.group < group ? -1 : 1;
    const struct sl_view prefix = { name.at,
                                    row.name_bytes < name.len ? row.name_bytes : name.len };
    const int cmp = sl_paged_compare(&index->names, row.name_offset, prefix);
    return cmp != 0 ? cmp : (row.name_bytes > name.len) - (row.name_bytes < name.len);
}

size_t sl_name_index_lower_bound(const struct sl_name_index *index, uint32_t group,
                                 struct sl_view name)
{
    size_t low = 0, high = index->count;

    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (compare_row_with_name(index, middle, group, name) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

bool sl_name_index_row_matches(const struct sl_name_index *index, size_t row, uint32_t group,
                               struct sl_view name)
{
    return row < index->count && compare_row_with_name(index, row, group, name) == 0;
}

bool sl_name_index_has(const struct sl_name_index *index, uint32_t group, struct sl_view name)
{
    for (size_t row = sl_name_index_lower_bound(index, group, name);
         sl_name_index_row_matches(index, row, group, name); row++)
        if (!read_row(index, row).deleted)
            return true;
    return false;
}

size_t sl_name_index_get_name(const struct sl_name_index *index, size_t row,
                              char ret[SL_NAME_INDEX_NAME_MAX + 1])
{
    const struct row stored = read_row(index, row);

    sl_paged_read(&index->names, stored.name_offset, ret, stored.name_bytes);
    ret[stored.name_bytes] = '\0';
    return stored.name_bytes;
}

bool sl_name_index_get_value(const struct sl_name_index *index, size_t row, void *ret)
{
    sl_paged_read(&index->rows, row_offset(index, row) + sizeof(struct row), ret,
                  index->value_bytes);
    return !read_row(index, row).deleted;
}

void sl_name_index_set_value(struct sl_name_index *index, size_t row, const void *value)
{
    sl_paged_write(&index->rows, row_offset(index, row) + sizeof(struct row), value,
                   index->value_bytes);
}

void sl_name_index_mark_deleted(struct sl_name_index *index, size_t row)
{
    struct row stored = read_row(index, row);

    stored.deleted = true;
    sl_paged_write(&index->rows, row_offset(index, row), &stored, sizeof stored);
}
