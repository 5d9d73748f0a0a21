/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names are found with their notes, in their group and in no other, wherever they lay meanwhile.
 */
#include "base/name_index.h"

#include "base/own.h"
#include "fake/spill.h"

static bool row_is(const struct sl_name_index *r, size_t row, const char *name, uint32_t note)
{
    static char has[SL_NAME_INDEX_NAME_MAX + 1];
    uint32_t noted = 0;

    return sl_name_index_get_value(r, row, &noted) && noted == note &&
           sl_name_index_get_name(r, row, has) == strlen(name) && strcmp(has, name) == 0;
}

static void name_index__stands_by_group_and_name_and_as_they_came(void)
{
    static char longest[SL_NAME_INDEX_NAME_MAX + 1];
    const char *const names[] = { "a/b", "a", "\xff", "a", "a\x01", "", longest };
    static const uint32_t order[] = { 5, 1, 3, 4, 0, 6, 2 };
    const size_t count = sizeof order / sizeof *order;
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 1 };
    SL_AUTO_CLEAR(name_index) r = sl_name_index_new(&pager, sizeof(uint32_t));
    const uint32_t other = 99;

    memset(longest, 'z', SL_NAME_INDEX_NAME_MAX);
    CHECK_EQ(sl_name_index_add(&r, 256, sl_view_of("0"), &other, NULL), SL_OK);
    for (uint32_t i = 0; i < count; i++)
        CHECK_EQ(sl_name_index_add(&r, 1, sl_view_of(names[i]), &i, NULL), SL_OK);
    CHECK_EQ(sl_name_index_build(&r, NULL), SL_OK);
    for (size_t row = 0; row < count; row++)
        CHECK(row_is(&r, row, names[order[row]], order[row]));
    CHECK(row_is(&r, count, "0", other));
    CHECK_EQ(sl_name_index_lower_bound(&r, 1, sl_view_of("a")), 1);
    CHECK_EQ(sl_name_index_lower_bound(&r, 2, sl_view_of("")), count);
    CHECK_EQ(sl_name_index_lower_bound(&r, 256, sl_view_of("1")), r.count);
    CHECK(!sl_name_index_has(&r, 1, sl_view_of("0")) &&
          !sl_name_index_has(&r, 1, sl_view_of("a/")));

    sl_name_index_set_value(&r, 2, &other);
    sl_name_index_mark_deleted(&r, 1);
    CHECK(sl_name_index_has(&r, 1, sl_view_of("a")) && row_is(&r, 2, "a", other));
    sl_name_index_mark_deleted(&r, 2);
    CHECK(!sl_name_index_has(&r, 1, sl_view_of("a")) &&
          sl_name_index_row_matches(&r, 2, 1, sl_view_of("a")));
}

static struct sl_view frame(uint32_t number)
{
    static char name[40];

    (void)snprintf(name, sizeof name, "A001/A001_C001_%07u.dpx", number);
    return sl_view_of(name);
}

static void name_index__of_many_holds_few_and_tells_of_a_lost_page(void)
{
    const uint32_t count = 60000;
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 64 };
    SL_AUTO_CLEAR(name_index) r = sl_name_index_new(&pager, 0);
    uint32_t right = 0;

    spill_disk = (struct spill_disk){ 0 };
    for (uint64_t i = 0; i < count; i++) /* a prime: each even number comes once */
        right += sl_name_index_add(&r, 0, frame((uint32_t)(i * 1000003 % count) * 2), NULL, NULL) ==
                 SL_OK;
    CHECK_EQ(sl_name_index_build(&r, NULL), SL_OK);
    for (uint32_t i = 0; i < 2 * count; i++)
        right += sl_name_index_has(&r, 0, frame(i)) == (i % 2 == 0);
    CHECK_EQ(right, 3 * count);
    CHECK_EQ(pager.frame_count, 64);
    CHECK(spill_disk.reads < count / 10); /* who asks in order finds its pages in memory */

    spill_disk.fails_at = spill_disk.reads + 1;
    CHECK_EQ(sl_name_index_check_io_error(&r, NULL), SL_OK);
    CHECK(!sl_name_index_has(&r, 0, frame(2)));
    CHECK_EQ(sl_name_index_check_io_error(&r, NULL), SL_E_SYSTEM);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(name_index__stands_by_group_and_name_and_as_they_came),
        CASE(name_index__of_many_holds_few_and_tells_of_a_lost_page),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
