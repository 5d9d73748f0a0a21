/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A table is what an array would be, and sorts as qsort() does, in however many runs and however
 * few pages of memory.
 */
#include "base/table.h"

#include "base/own.h"
#include "fake/spill.h"

struct row { /* its length is no part of a page's */
    uint32_t key, came;
    uint8_t rest[292];
};

static int by_key(const void *a, const void *b, void *nobody)
{
    const struct row *x = a, *y = b;

    (void)nobody;
    return (x->key > y->key) - (x->key < y->key);
}

/* Each key below a half of `count` about twice. */
static void fill(struct sl_table *t, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        const struct row r = { .key = (uint32_t)((uint64_t)i * 7919 % count / 2),
                               .came = i,
                               .rest[291] = (uint8_t)i };
        CHECK(sl_table_add(t, &r, NULL) == SL_OK);
    }
}

/* None, one run, two, as many as are merged at once, and more. */
static void rows__are_sorted_found_and_made_unique(void)
{
    static const uint32_t counts[] = { 0, 1, 2, 436, 437, 31 * 436, 31 * 436 + 1, 40000 };

    for (size_t n = 0; n < sizeof counts / sizeof *counts; n++) {
        SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 4 };
        SL_AUTO_CLEAR(table) t = sl_table_new(&pager, sizeof(struct row));
        const uint32_t count = counts[n];
        uint64_t came = 0;
        struct row r;
        unsigned wrong = 0;
        fill(&t, count);
        CHECK_EQ(sl_table_sort(&t, by_key, NULL, NULL), SL_OK);
        for (size_t i = 0; i < t.count; i++) {
            sl_table_get(&t, i, &r);
            wrong += r.key != i / 2 || r.rest[291] != (uint8_t)r.came;
            wrong += i % 97 == 0 && sl_table_lower_bound(&t, &r, by_key, NULL) != i / 2 * 2;
            came += r.came;
        }
        CHECK(t.count == count && wrong == 0 && 2 * came + count == (uint64_t)count * count);
        CHECK_EQ(sl_table_lower_bound(&t, &(struct row){ .key = count + 1 }, by_key, NULL), count);
        sl_table_remove_duplicates(&t, by_key, NULL);
        for (size_t i = 0; i < t.count; i++) {
            sl_table_get(&t, i, &r);
            wrong += r.key != i;
        }
        CHECK(t.count == (count + 1) / 2 && wrong == 0 && pager.frame_count <= 4);
    }
}

static void sorting__fails_where_a_page_is_lost(void)
{
    for (unsigned at = 1; at < 400; at += 37) {
        SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 4 };
        SL_AUTO_CLEAR(table) t = sl_table_new(&pager, sizeof(struct row));
        spill_disk = (struct spill_disk){ 0 };
        fill(&t, 3000);
        spill_disk.fails_at = spill_disk.reads + at;
        CHECK_EQ(sl_table_sort(&t, by_key, NULL, NULL), SL_E_SYSTEM);
    }
}

static void numbers__are_settled_and_zero_where_they_grow_again(void)
{
    SL_AUTO_CLEAR(pager) pager = { 0 };
    SL_AUTO_CLEAR(table) t = sl_table_new_numbers(&pager);

    for (size_t i = 0; i < 5000; i++)
        CHECK(sl_table_add_number(&t, 1 + (5000 - i) % 3, NULL) == SL_OK);
    CHECK(sl_table_sort_unique_numbers(&t, NULL) == SL_OK && t.count == 3);
    CHECK(sl_table_get_number(&t, 0) == 1 && sl_table_get_number(&t, 2) == 3);
    CHECK_EQ(sl_table_grow_to_row_count(&t, 5000, NULL), SL_OK);
    CHECK(sl_table_get_number(&t, 3) == 0 && sl_table_get_number(&t, 4999) == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(rows__are_sorted_found_and_made_unique),
        CASE(sorting__fails_where_a_page_is_lost),
        CASE(numbers__are_settled_and_zero_where_they_grow_again),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
