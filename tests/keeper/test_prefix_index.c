/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names sorted by their fronts: as qsort has them, and each is found, however a keeper chose them.
 */
#include "keeper/prefix_index.h"

#include "check.h"

struct row {
    uint8_t name[SL_NAME_BYTES];
    uint32_t more; /* goes with its name */
};

static int by_name(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static uint64_t first_seed;

/* All begin with `same` bytes of `with`. The last byte of each is even. */
static void draw(struct row *rows, size_t count, size_t same, uint8_t with)
{
    uint64_t seed = first_seed + count + same;

    for (size_t i = 0; i < count; i++) {
        for (size_t at = 0; at < SL_NAME_BYTES; at++) {
            seed = seed * UINT64_C(6364136223846793005) + 1;
            rows[i].name[at] = at < same ? with : (uint8_t)(seed >> 56);
        }
        rows[i].name[SL_NAME_BYTES - 1] &= 0xfe;
        memcpy(&rows[i].more, rows[i].name + 10, sizeof rows[i].more);
    }
}

static void holds(struct sl_prefix_index *f, size_t count, size_t same, uint8_t with)
{
    static struct row rows[20000], want[20000];
    size_t wrong = 0;

    draw(rows, count, same, with);
    memcpy(want, rows, count * sizeof *rows);
    qsort(want, count, sizeof *want, by_name);
    sl_prefix_index_sort(f, rows, count, sizeof *rows);
    CHECK(memcmp(rows, want, count * sizeof *rows) == 0);
    if (count % 2 == 0) /* the same comes of rows that are in order */
        sl_prefix_index_build(f, rows, count, sizeof *rows);
    for (size_t i = 0; i < count; i++) {
        sl_prefix_index_prefetch(f, rows, sizeof *rows, want[i].name);
        const struct row *found = sl_prefix_index_find(f, rows, count, sizeof *rows, want[i].name);
        wrong += found == NULL || memcmp(found, &want[i], sizeof *found) != 0;
        want[i].name[SL_NAME_BYTES - 1] |= 1;
        wrong += sl_prefix_index_find(f, rows, count, sizeof *rows, want[i].name) != NULL;
    }
    CHECK_EQ(wrong, 0);
}

static void fronts__sort_and_find_any_number_of_names(void)
{
    struct sl_prefix_index f = { 0 };

    holds(&f, 20000, 0, 0);
    for (size_t count = 0; count < 70; count++)
        holds(&f, count, 0, 0);
    sl_prefix_index_clear(&f);
}

static void fronts__take_names_that_begin_alike_or_are_the_same(void)
{
    struct sl_prefix_index f = { 0 };

    for (size_t same = 1; same <= SL_NAME_BYTES; same *= 2) {
        holds(&f, 5000, same, 0);
        holds(&f, 5000, same, 0xff);
    }
    sl_prefix_index_clear(&f);
}

static void fronts__find_nothing_where_nothing_was_listed(void)
{
    static const uint8_t name[SL_NAME_BYTES];
    struct sl_prefix_index f = { 0 };

    CHECK(sl_prefix_index_find(&f, NULL, 0, sizeof name, name) == NULL);
    sl_prefix_index_sort(&f, NULL, 0, sizeof name);
    CHECK(sl_prefix_index_find(&f, NULL, 0, sizeof name, name) == NULL);
    sl_prefix_index_clear(&f);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(fronts__sort_and_find_any_number_of_names),
        CASE(fronts__take_names_that_begin_alike_or_are_the_same),
        CASE(fronts__find_nothing_where_nothing_was_listed),
    };

    first_seed = check_seed(1) - 1;
    return check_run(cases, sizeof cases / sizeof *cases);
}
