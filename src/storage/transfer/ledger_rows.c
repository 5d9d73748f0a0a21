/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hash table of ledger rows. Tags are already keyed hashes, so their first bytes select the slot.
 */
#include "transfer/ledger_rows.h"

#include <string.h>

struct rows sl_ledger_rows_new(struct sl_pager *pager)
{
    return (struct rows){ sl_table_new(pager, sizeof(struct row)), sl_table_of_numbers(pager) };
}

void sl_ledger_rows_clear(struct rows *r)
{
    sl_table_clear(&r->all);
    sl_table_clear(&r->slots);
}

struct row sl_ledger_row_at(const struct rows *r, size_t index)
{
    struct row row;

    sl_table_get(&r->all, index, &row);
    return row;
}

static size_t slot_of(const struct rows *r, const uint8_t tag[TAG_BYTES])
{
    uint64_t word = 0;

    memcpy(&word, tag, sizeof word);
    return (size_t)word & (r->slots.count - 1);
}

static void index_row(struct rows *r, size_t index)
{
    const struct row row = sl_ledger_row_at(r, index);
    size_t at = slot_of(r, row.tag);

    while (sl_table_number(&r->slots, at) != 0)
        at = (at + 1) & (r->slots.count - 1);
    sl_table_set_number(&r->slots, at, index + 1);
}

static sl_rc make_slots(struct rows *r, struct sl_err *err)
{
    const size_t count = r->slots.count > 0 ? r->slots.count * 2 : 64;

    if (r->all.count * 2 < r->slots.count)
        return SL_OK;
    sl_table_clear(&r->slots);
    SL_TRY(sl_table_grow(&r->slots, count, err));
    for (size_t i = 0; i < r->all.count; i++)
        index_row(r, i);
    return SL_OK;
}

/* The next row of that tag behind slot *at, which begins as slot_of() says. False: none. */
static bool next_row(const struct rows *r, const uint8_t tag[TAG_BYTES], size_t *at,
                     struct row *ret)
{
    for (uint32_t index; r->slots.count > 0 && (index = sl_table_number(&r->slots, *at)) != 0;) {
        *ret = sl_ledger_row_at(r, index - 1);
        *at = (*at + 1) & (r->slots.count - 1);
        if (memcmp(ret->tag, tag, TAG_BYTES) == 0)
            return true;
    }
    return false;
}

struct row sl_ledger_newest(const struct rows *r, const uint8_t tag[TAG_BYTES])
{
    struct row best = { 0 }, one;

    for (size_t at = slot_of(r, tag); next_row(r, tag, &at, &one);)
        best = one.number > best.number ? one : best;
    return best;
}

sl_rc sl_ledger_rows_add(struct rows *r, const struct row *row, struct sl_err *err)
{
    struct row one;

    for (size_t at = slot_of(r, row->tag); next_row(r, row->tag, &at, &one);)
        if (one.number == row->number)
            return SL_OK;
    SL_TRY(make_slots(r, err));
    SL_TRY(sl_table_add(&r->all, row, err));
    index_row(r, r->all.count - 1);
    return SL_OK;
}
