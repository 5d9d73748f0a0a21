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

#define ROW_BYTES        offsetof(struct listing_row, row)
/* The prefix index is sized for at most this many names per prefix, on average. */
#define NAMES_PER_PREFIX 4u
/* Rows are added in batches, because keepers are listed in parallel and share the pager's lock. */
#define ROW_BATCH        128u

/* Returns the first 8 bytes of a name as a number. They are nearly always enough to distinguish two
 * names. */
static uint64_t name_prefix_u64(const uint8_t name[SL_NAME_BYTES])
{
    uint64_t prefix;

    memcpy(&prefix, name, sizeof prefix);
    return be64toh(prefix);
}

static int compare_by_name(const void *a, const void *b, void *unused)
{
    const uint64_t x = name_prefix_u64(a), y = name_prefix_u64(b);

    (void)unused;
    return x != y ? (x > y) - (x < y) : memcmp(a, b, SL_NAME_BYTES);
}

static size_t prefix_index_slot(const struct entry_listing *l, const uint8_t name[SL_NAME_BYTES])
{
    return (size_t)(name_prefix_u64(name) >> 32 >> (32 - l->prefix_bits));
}

/* ---- reading and indexing a listing ---- */

struct listing_reader {
    struct entry_listing *listing;
    const struct sl_reporter *reporter;
    uint8_t rows[ROW_BATCH][ROW_BYTES];
    size_t count;
};

static sl_rc append_name_to_listing(void *ctx, const struct sl_object *name, bool has_right_size,
                                    struct sl_err *err)
{
    struct listing_row listed = { .wrong_size = !has_right_size };
    struct listing_reader *r = ctx;

    if (r->reporter != NULL)
        SL_TRY(sl_reporter_check_cancelled(r->reporter, err));
    memcpy(listed.name, name->name, sizeof listed.name);
    memcpy(r->rows[r->count++], &listed, ROW_BYTES);
    if (r->count < ROW_BATCH)
        return SL_OK;
    r->count = 0;
    return sl_table_add_rows(&r->listing->rows, r->rows, ROW_BATCH, err);
}

sl_rc sl_listing_read(struct sl_keeper *k, struct sl_pager *pager,
                      const struct sl_reporter *reporter, struct entry_listing **ret,
                      struct sl_err *err)
{
    struct listing_reader r = { .listing = calloc(1, sizeof *r.listing), .reporter = reporter };

    SL_TRY(sl_check_alloc(r.listing, err));
    r.listing->rows = sl_table_new(pager, ROW_BYTES);
    r.listing->prefix_index = sl_table_new_numbers(pager);
    r.listing->compact_states = sl_table_new(pager, 1);
    sl_rc rc = sl_object_names_list_checked(k, SL_OBJECT_ENTRY, append_name_to_listing, &r, err);
    if (rc == SL_OK)
        rc = sl_table_add_rows(&r.listing->rows, r.rows, r.count, err);
    if (rc == SL_OK)
        rc = sl_table_sort(&r.listing->rows, compare_by_name, NULL, err);
    r.listing->original_count = r.listing->unknown_count = r.listing->rows.count;
    if (rc == SL_OK)
        *ret = r.listing;
    else
        sl_listing_free(r.listing);
    return rc;
}

sl_rc sl_listing_build_index(struct entry_listing *l, struct sl_err *err)
{
    struct listing_row previous = { 0 };

    sl_table_clear(&l->prefix_index);
    for (l->prefix_bits = 0; l->rows.count >> l->prefix_bits > NAMES_PER_PREFIX;)
        l->prefix_bits++;
    for (size_t i = 0; i < l->rows.count; i++) {
        struct listing_row listed = sl_listing_row_at(l, i);
        while (l->prefix_index.count <= prefix_index_slot(l, listed.name))
            SL_TRY(sl_table_add_number(&l->prefix_index, i, err));
        if (i == 0 || compare_by_name(&previous, &listed, NULL) != 0) {
            previous = listed;
        } else if (listed.wrong_size && !previous.wrong_size) {
            /* The name is listed twice. Lookups find only the first row, so that row gets the
             * flag. */
            previous.wrong_size = true;
            sl_listing_update_row(l, &previous);
        }
    }
    while (l->prefix_index.count <= (size_t)1 << l->prefix_bits)
        SL_TRY(sl_table_add_number(&l->prefix_index, l->rows.count, err));
    return SL_OK;
}

void sl_listing_free(struct entry_listing *l)
{
    if (l == NULL)
        return;
    sl_table_clear(&l->rows);
    sl_table_clear(&l->prefix_index);
    sl_table_clear(&l->compact_states);
    free(l);
}

/* ---- looking up names ---- */

struct listing_row sl_listing_row_at(const struct entry_listing *l, size_t row)
{
    struct listing_row listed;

    sl_table_get(&l->rows, row, &listed);
    listed.row = (uint32_t)row;
    return listed;
}

bool sl_listing_find(const struct entry_listing *l, const uint8_t name[SL_NAME_BYTES],
                     struct listing_row *ret)
{
    uint8_t candidates[4 * NAMES_PER_PREFIX][ROW_BYTES];
    uint32_t span[2];

    if (l == NULL)
        return false;
    sl_table_get_rows(&l->prefix_index, prefix_index_slot(l, name), 2, span);
    /* A keeper can invent many names with one prefix, so narrow the range by binary search. */
    while (span[1] - span[0] > sizeof candidates / sizeof *candidates) {
        const struct listing_row middle = sl_listing_row_at(l, span[0] + (span[1] - span[0]) / 2);
        span[compare_by_name(&middle, name, NULL) < 0 ? 0 : 1] = middle.row + 1;
    }
    sl_table_get_rows(&l->rows, span[0], span[1] - span[0], candidates);
    for (uint32_t i = 0; i < span[1] - span[0]; i++) {
        if (memcmp(candidates[i], name, SL_NAME_BYTES) != 0)
            continue;
        memcpy(ret, candidates[i], ROW_BYTES);
        ret->row = span[0] + i;
        return true;
    }
    return false;
}

bool sl_listing_find_first_attempt(struct entry_listing *l, size_t entry,
                                   const uint8_t name[SL_NAME_BYTES], struct listing_row *ret)
{
    uint8_t state = LISTED_UNKNOWN;

    if (l != NULL && l->compacted)
        sl_table_get(&l->compact_states, entry, &state);
    if (state != LISTED_UNKNOWN) {
        *ret = (struct listing_row){ .synthetic = true, .state = state & 7u };
        memcpy(ret->name, name, sizeof ret->name);
        sl_listing_row_set_entry(ret, entry);
        return true;
    }
    if (!sl_listing_find(l, name, ret))
        return false;
    if (!l->compacted && !ret->first_attempt) {
        ret->first_attempt = true;
        sl_listing_update_row(l, ret);
    }
    return true;
}

enum listed_state sl_listing_get_state(const struct entry_listing *l,
                                       const struct listing_row *listed)
{
    uint8_t state = 0;

    if (!listed->synthetic)
        return sl_listing_row_at(l, listed->row).state;
    sl_table_get(&l->compact_states, listed->entry - 1u, &state);
    return state;
}

void sl_listing_row_set_entry(struct listing_row *listed, size_t index)
{
    listed->entry = (index < LISTED_ENTRY_MAX ? index + 1 : 0) & LISTED_ENTRY_MAX;
}

bool sl_listing_row_may_be_valid(const struct listing_row *listed)
{
    return listed->state != LISTED_WRONG && !listed->wrong_size;
}

/* ---- modifying rows ---- */

void sl_listing_update_row(struct entry_listing *l, const struct listing_row *listed)
{
    l->unknown_count -= sl_listing_get_state(l, listed) == LISTED_UNKNOWN ? 1 : 0;
    sl_table_set(&l->rows, listed->row, listed);
    if (listed->state != LISTED_UNKNOWN)
        return;
    l->unknown_count++;
    l->unknown_from = listed->row < l->unknown_from ? listed->row : l->unknown_from;
}

void sl_listing_set_state(struct entry_listing *l, const struct listing_row *listed,
                          enum listed_state state)
{
    if (listed->synthetic) {
        sl_table_set(&l->compact_states, listed->entry - 1u, &(uint8_t){ (uint8_t)state });
        return;
    }
    struct listing_row current = sl_listing_row_at(l, listed->row);
    current.state = state & 7;
    sl_listing_update_row(l, &current);
}

sl_rc sl_listing_compact_verified_rows(struct entry_listing *l, size_t entries, struct sl_err *err)
{
    size_t kept = 0;

    SL_TRY(sl_table_grow_to_row_count(&l->compact_states, entries, err));
    for (size_t i = 0; i < l->rows.count; i++) {
        const struct listing_row listed = sl_listing_row_at(l, i);
        if (listed.state == LISTED_VERIFIED && listed.first_attempt && listed.entry > 0 &&
            !listed.suspect)
            sl_table_set(&l->compact_states, listed.entry - 1u, &(uint8_t){ LISTED_VERIFIED });
        else
            sl_table_set(&l->rows, kept++, &listed);
    }
    sl_table_truncate(&l->rows, kept);
    l->compacted = true;
    return sl_listing_build_index(l, err);
}
