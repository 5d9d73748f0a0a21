/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Items come out in their order, each once, wherever they lay meanwhile; and few lie in memory.
 */
#include "base/external_sort.h"

#include "fake/spill.h"

/* Two items have each number, and one of them is the beginning of the other. A few are long. */
static struct sl_view item_of(uint32_t place, uint8_t ret[SL_EXTERNAL_SORT_ITEM_MAX])
{
    const uint32_t number = place / 2;
    const size_t len = place % 2 == 0       ? 3
                       : number % 1000 == 7 ? SL_EXTERNAL_SORT_ITEM_MAX
                                            : 3 + number % 9;

    memset(ret, (int)(number % 251), len);
    for (unsigned i = 0; i < 3; i++)
        ret[i] = (uint8_t)(number >> (16 - 8 * i));
    return (struct sl_view){ ret, len };
}

/* The most bytes that it held. */
static size_t add_all(struct sl_external_sort *s, uint32_t count)
{
    static uint8_t item[SL_EXTERNAL_SORT_ITEM_MAX];
    size_t max = 0;
    bool added = true;

    for (uint64_t i = 0; i < count; i++) { /* a prime: each comes once */
        added &=
            sl_external_sort_add(s, item_of((uint32_t)(i * 1000003 % count), item), NULL) == SL_OK;
        max = s->buffer.cap > max ? s->buffer.cap : max;
    }
    CHECK(added && s->count == count);
    return max;
}

/* How many came, and were the right ones. */
static uint32_t take_all(struct sl_external_sort *s, uint32_t count)
{
    static uint8_t item[SL_EXTERNAL_SORT_ITEM_MAX];
    struct sl_view got;
    uint32_t i = 0;

    for (; i < count && sl_external_sort_next(s, &got, NULL) == SL_OK; i++) {
        const struct sl_view want = item_of(i, item);
        if (got.len != want.len || memcmp(got.at, want.at, want.len) != 0)
            return 0;
    }
    return i;
}

static void sorted__come_in_order_from_memory_and_from_runs(void)
{
    static const uint32_t counts[] = { 0, 1, 2, 1000, 60000, 500000 };

    spill_disk.room = 0;
    for (size_t i = 0; i < 2 * sizeof counts / sizeof *counts; i++) {
        struct sl_external_sort s = { .spill = i % 2 == 0 ? &SPILL : NULL };
        const size_t max = add_all(&s, counts[i / 2]);
        CHECK(s.spill == NULL || max <= SL_EXTERNAL_SORT_BUFFER_BYTES);
        CHECK_EQ(take_all(&s, counts[i / 2]), counts[i / 2]);
        sl_external_sort_clear(&s);
        CHECK_EQ(spill_disk.open, 0);
    }
}

static void sorted__wait_as_long_as_their_place_says(void)
{
    struct sl_spill late = SPILL;

    spill_disk.room = 0;
    late.run_bytes = 4 * (size_t)SL_EXTERNAL_SORT_BUFFER_BYTES;
    for (uint32_t count = 100000; count <= 500000; count += 400000) {
        struct sl_external_sort s = { .spill = &late };
        const size_t max = add_all(&s, count);
        CHECK(max > SL_EXTERNAL_SORT_BUFFER_BYTES && max <= late.run_bytes);
        CHECK_EQ(spill_disk.open, count > 100000);
        CHECK_EQ(take_all(&s, count), count);
        sl_external_sort_clear(&s);
    }
}

static void sorted__stay_in_memory_from_where_there_is_no_room(void)
{
    for (spill_disk.room = 100; spill_disk.room < 4 * (size_t)SL_EXTERNAL_SORT_BUFFER_BYTES;
         spill_disk.room += 700000) {
        struct sl_external_sort s = { .spill = &SPILL };
        CHECK(add_all(&s, 300000) > SL_EXTERNAL_SORT_BUFFER_BYTES);
        CHECK_EQ(take_all(&s, 300000), 300000);
        sl_external_sort_clear(&s);
    }
}

static void sorted__end_where_they_cannot_be_read_back(void)
{
    spill_disk.room = 0;
    for (spill_disk.fails_at = 1; spill_disk.fails_at < 100; spill_disk.fails_at += 33) {
        struct sl_external_sort s = { .spill = &SPILL };
        struct sl_view got;
        spill_disk.reads = 0;
        (void)add_all(&s, 200000);
        CHECK(take_all(&s, 200000) < 200000 && spill_disk.reads == spill_disk.fails_at);
        CHECK_EQ(sl_external_sort_next(&s, &got, NULL), SL_E_SYSTEM);
        sl_external_sort_clear(&s);
        CHECK_EQ(spill_disk.open, 0);
    }
    spill_disk.fails_at = 0;
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(sorted__come_in_order_from_memory_and_from_runs),
        CASE(sorted__wait_as_long_as_their_place_says),
        CASE(sorted__stay_in_memory_from_where_there_is_no_room),
        CASE(sorted__end_where_they_cannot_be_read_back),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
