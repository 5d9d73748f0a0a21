/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rows of the ledger, with a hash index by their tags.
 */
#include "transfer/ledger_rows.h"

#include <string.h>

struct ledger_rows sl_ledger_rows_new(struct sl_pager *pager)
{
    return (struct ledger_rows){ sl_table_new(pager, sizeof(struct ledger_row)),
                                 sl_hash_index_new(pager) };
}

void sl_ledger_rows_clear(struct ledger_rows *r)
{
    sl_table_clear(&r->all);
    sl_hash_index_clear(&r->by_tag);
}

struct ledger_row sl_ledger_rows_get(const struct ledger_rows *r, size_t index)
{
    struct ledger_row row;

    sl_table_get(&r->all, index, &row);
    return row;
}

struct ledger_row sl_ledger_rows_find_newest(const struct ledger_rows *r,
                                             const uint8_t tag[TAG_BYTES])
{
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&r->by_tag, sl_hash_index_make_key(tag));
    struct ledger_row best = { 0 };

    for (size_t index = 0; sl_hash_index_next_candidate(&lookup, &index);) {
        const struct ledger_row row = sl_ledger_rows_get(r, index);
        if (memcmp(row.tag, tag, TAG_BYTES) == 0 && row.number > best.number)
            best = row;
    }
    return best;
}

sl_rc sl_ledger_rows_add_if_new(struct ledger_rows *r, const struct ledger_row *row,
                                struct sl_err *err)
{
    const struct sl_hash_index_key key = sl_hash_index_make_key(row->tag);
    struct sl_hash_index_lookup lookup = sl_hash_index_begin_lookup(&r->by_tag, key);

    for (size_t index = 0; sl_hash_index_next_candidate(&lookup, &index);) {
        const struct ledger_row known = sl_ledger_rows_get(r, index);
        if (memcmp(known.tag, row->tag, TAG_BYTES) == 0 && known.number == row->number)
            return SL_OK;
    }
    SL_TRY(sl_table_add(&r->all, row, err));
    return sl_hash_index_add(&r->by_tag, key, r->all.count - 1, err);
}
