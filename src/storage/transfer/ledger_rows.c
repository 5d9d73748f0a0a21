/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hash table of ledger rows. Tags are already keyed hashes, so their first bytes select the slot.
 */
#include "transfer/ledger_rows.h"

#include <string.h>

struct ledger_rows sl_ledger_rows_new(struct sl_pager *pager)
{
    return (struct ledger_rows){ sl_table_new(pager, sizeof(struct ledger_row)),
                                 sl_table_new_numbers(pager) };
}

void sl_ledger_rows_clear(struct ledger_rows *r)
{
    sl_table_clear(&r->all);
    sl_table_clear(&r->slots);
}

struct ledger_row sl_ledger_rows_get(const struct ledger_rows *r, size_t index)
{
    struct ledger_row row;

    sl_table_get(&r->all, index, &row);
    return row;
}

static size_t first_slot_for_tag(const struct ledger_rows *r, const uint8_t tag[TAG_BYTES])
{
    uint64_t hash = 0;

    memcpy(&hash, tag, sizeof hash);
    return (size_t)hash & (r->slots.count - 1);
}

static void add_row_to_index(struct ledger_rows *r, size_t index)
{
    const struct ledger_row row = sl_ledger_rows_get(r, index);
    size_t slot = first_slot_for_tag(r, row.tag);

    while (sl_table_get_number(&r->slots, slot) != 0)
        slot = (slot + 1) & (r->slots.count - 1);
    sl_table_set_number(&r->slots, slot, index + 1);
}

static sl_rc grow_index_if_needed(struct ledger_rows *r, struct sl_err *err)
{
    const size_t count = r->slots.count > 0 ? r->slots.count * 2 : 64;

    if (r->all.count * 2 < r->slots.count)
        return SL_OK;
    sl_table_clear(&r->slots);
    SL_TRY(sl_table_grow_to_row_count(&r->slots, count, err));
    for (size_t i = 0; i < r->all.count; i++)
        add_row_to_index(r, i);
    return SL_OK;
}

/* Finds the next row with this tag by linear probing. *slot must start at first_slot_for_tag().
 * Returns false if there are no more. */
static bool next_row_with_tag(const struct ledger_rows *r, const uint8_t tag[TAG_BYTES],
                              size_t *slot, struct ledger_row *ret)
{
    for (uint32_t index;
         r->slots.count > 0 && (index = sl_table_get_number(&r->slots, *slot)) != 0;) {
        *ret = sl_ledger_rows_get(r, index - 1);
        *slot = (*slot + 1) & (r->slots.count - 1);
        if (memcmp(ret->tag, tag, TAG_BYTES) == 0)
            return true;
    }
    return false;
}

struct ledger_row sl_ledger_rows_find_newest(const struct ledger_rows *r,
                                             const uint8_t tag[TAG_BYTES])
{
    struct ledger_row best = { 0 }, candidate;

    for (size_t slot = first_slot_for_tag(r, tag); next_row_with_tag(r, tag, &slot, &candidate);)
        best = candidate.number > best.number ? candidate : best;
    return best;
}

sl_rc sl_ledger_rows_add_if_new(struct ledger_rows *r, const struct ledger_row *row,
                                struct sl_err *err)
{
    struct ledger_row candidate;

    for (size_t slot = first_slot_for_tag(r, row->tag);
         next_row_with_tag(r, row->tag, &slot, &candidate);)
        if (candidate.number == row->number)
            return SL_OK;
    SL_TRY(grow_index_if_needed(r, err));
    SL_TRY(sl_table_add(&r->all, row, err));
    add_row_to_index(r, r->all.count - 1);
    return SL_OK;
}
