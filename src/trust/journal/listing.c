/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a keeper's listing of stored entries into a sorted table, indexes it by name prefix, and
 * tracks the state of each name.
 */
#include "journal/listing.h"

#include <endian.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define ROW_BYTES  offsetof(struct listed, row)
#define EACH_FRONT 4u   /* names, at most on the average */
#define AT_ONCE    128u /* rows: keepers list side by side, and take turns at the pager */

/* Its first bytes, which nearly always tell names apart. */
static uint64_t head_of(const uint8_t name[SL_NAME_BYTES])
{
    uint64_t head;

    memcpy(&head, name, sizeof head);
    return be64toh(head);
}

static int by_name(const void *a, const void *b, void *nobody)
{
    const uint64_t x = head_of(a), y = head_of(b);

    (void)nobody;
    return x != y ? (x > y) - (x < y) : memcmp(a, b, SL_NAME_BYTES);
}

static size_t front_of(const struct listing *l, const uint8_t name[SL_NAME_BYTES])
{
    return (size_t)(head_of(name) >> 32 >> (32 - l->bits));
}

/* ---- read ---- */

struct reading {
    struct listing *l;
    uint8_t rows[AT_ONCE][ROW_BYTES];
    size_t count;
};

static sl_rc note_slip(void *who, const struct sl_object *name, bool whole, struct sl_err *err)
{
    struct listed at = { .odd_size = !whole };
    struct reading *r = who;

    memcpy(at.name, name->name, sizeof at.name);
    memcpy(r->rows[r->count++], &at, ROW_BYTES);
    if (r->count < AT_ONCE)
        return SL_OK;
    r->count = 0;
    return sl_table_add_rows(&r->l->rows, r->rows, AT_ONCE, err);
}

sl_rc sl_listing_read(struct sl_keeper *k, struct sl_pager *pager, struct listing **ret,
                      struct sl_err *err)
{
    struct reading r = { .l = calloc(1, sizeof *r.l) };

    SL_TRY(sl_have(r.l, err));
    r.l->rows = sl_table_new(pager, ROW_BYTES);
    r.l->fronts = sl_table_of_numbers(pager);
    r.l->usual = sl_table_new(pager, 1);
    sl_rc rc = sl_names_each(k, SL_OBJECT_SLIP, note_slip, &r, err);
    if (rc == SL_OK)
        rc = sl_table_add_rows(&r.l->rows, r.rows, r.count, err);
    if (rc == SL_OK)
        rc = sl_table_sort(&r.l->rows, by_name, NULL, err);
    r.l->listed = r.l->unknown = r.l->rows.count;
    if (rc == SL_OK)
        *ret = r.l;
    else
        sl_listing_free(r.l);
    return rc;
}

sl_rc sl_listing_order(struct listing *l, struct sl_err *err)
{
    struct listed before = { 0 };

    sl_table_clear(&l->fronts);
    for (l->bits = 0; l->rows.count >> l->bits > EACH_FRONT;)
        l->bits++;
    for (size_t i = 0; i < l->rows.count; i++) {
        struct listed at = sl_listing_at(l, i);
        while (l->fronts.count <= front_of(l, at.name))
            SL_TRY(sl_table_add_number(&l->fronts, i, err));
        if (i == 0 || by_name(&before, &at, NULL) != 0) {
            before = at;
        } else if (at.odd_size && !before.odd_size) { /* listed twice: the first is found */
            before.odd_size = true;
            sl_listing_keep(l, &before);
        }
    }
    while (l->fronts.count <= (size_t)1 << l->bits)
        SL_TRY(sl_table_add_number(&l->fronts, l->rows.count, err));
    return SL_OK;
}

void sl_listing_free(struct listing *l)
{
    if (l == NULL)
        return;
    sl_table_clear(&l->rows);
    sl_table_clear(&l->fronts);
    sl_table_clear(&l->usual);
    free(l);
}

/* ---- looked in ---- */

struct listed sl_listing_at(const struct listing *l, size_t row)
{
    struct listed at;

    sl_table_get(&l->rows, row, &at);
    at.row = (uint32_t)row;
    return at;
}

bool sl_listing_find(const struct listing *l, const uint8_t name[SL_NAME_BYTES], struct listed *ret)
{
    uint8_t some[4 * EACH_FRONT][ROW_BYTES];
    uint32_t span[2];

    if (l == NULL)
        return false;
    sl_table_get_rows(&l->fronts, front_of(l, name), 2, span);
    while (span[1] - span[0] > sizeof some / sizeof *some) { /* names that were made up */
        const struct listed middle = sl_listing_at(l, span[0] + (span[1] - span[0]) / 2);
        span[by_name(&middle, name, NULL) < 0 ? 0 : 1] = middle.row + 1;
    }
    sl_table_get_rows(&l->rows, span[0], span[1] - span[0], some);
    for (uint32_t i = 0; i < span[1] - span[0]; i++) {
        if (memcmp(some[i], name, SL_NAME_BYTES) != 0)
            continue;
        memcpy(ret, some[i], ROW_BYTES);
        ret->row = span[0] + i;
        return true;
    }
    return false;
}

bool sl_listing_find_first(struct listing *l, size_t entry, const uint8_t name[SL_NAME_BYTES],
                           struct listed *ret)
{
    uint8_t usual = LISTED_UNKNOWN;

    if (l != NULL && l->thin)
        sl_table_get(&l->usual, entry, &usual);
    if (usual != LISTED_UNKNOWN) {
        *ret = (struct listed){ .stands_in = true, .state = usual & 7u };
        memcpy(ret->name, name, sizeof ret->name);
        sl_listed_is(ret, entry);
        return true;
    }
    if (!sl_listing_find(l, name, ret))
        return false;
    if (!l->thin && !ret->first) {
        ret->first = true;
        sl_listing_keep(l, ret);
    }
    return true;
}

enum listed_state sl_listing_state(const struct listing *l, const struct listed *at)
{
    uint8_t usual = 0;

    if (!at->stands_in)
        return sl_listing_at(l, at->row).state;
    sl_table_get(&l->usual, at->entry - 1u, &usual);
    return usual;
}

void sl_listed_is(struct listed *at, size_t index)
{
    at->entry = (index < LISTED_ENTRY_MAX ? index + 1 : 0) & LISTED_ENTRY_MAX;
}

bool sl_listed_may_be_right(const struct listed *at)
{
    return at->state != LISTED_WRONG && !at->odd_size;
}

/* ---- changed ---- */

void sl_listing_keep(struct listing *l, const struct listed *at)
{
    l->unknown -= sl_listing_state(l, at) == LISTED_UNKNOWN ? 1 : 0;
    sl_table_set(&l->rows, at->row, at);
    if (at->state != LISTED_UNKNOWN)
        return;
    l->unknown++;
    l->none_below = at->row < l->none_below ? at->row : l->none_below;
}

void sl_listing_mark(struct listing *l, const struct listed *at, enum listed_state state)
{
    if (at->stands_in) {
        sl_table_set(&l->usual, at->entry - 1u, &(uint8_t){ (uint8_t)state });
        return;
    }
    struct listed now = sl_listing_at(l, at->row);
    now.state = state & 7;
    sl_listing_keep(l, &now);
}

sl_rc sl_listing_thin(struct listing *l, size_t entries, struct sl_err *err)
{
    size_t kept = 0;

    SL_TRY(sl_table_grow(&l->usual, entries, err));
    for (size_t i = 0; i < l->rows.count; i++) {
        const struct listed at = sl_listing_at(l, i);
        if (at.state == LISTED_OPENED && at.first && at.entry > 0 && !at.doubted)
            sl_table_set(&l->usual, at.entry - 1u, &(uint8_t){ LISTED_OPENED });
        else
            sl_table_set(&l->rows, kept++, &at);
    }
    sl_table_cut(&l->rows, kept);
    l->thin = true;
    return sl_listing_order(l, err);
}
