/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names are found with their notes, in their group and in no other, wherever they lay meanwhile.
 */
#include "base/name_index.h"

#include "base/own.h"
#include "fake/spill.h"

static bool row_is(const struct sl_roster *r, size_t row, const char *name, uint32_t note)
{
    static char has[SL_ROSTER_NAME_MAX + 1];
    uint32_t noted = 0;

    return sl_roster_note(r, row, &noted) && noted == note &&
           sl_roster_name(r, row, has) == strlen(name) && strcmp(has, name) == 0;
}

static void roster__stands_by_group_and_name_and_as_they_came(void)
{
    static char longest[SL_ROSTER_NAME_MAX + 1];
    const char *const names[] = { "a/b", "a", "\xff", "a", "a\x01", "", longest };
    static const uint32_t order[] = { 5, 1, 3, 4, 0, 6, 2 };
    const size_t count = sizeof order / sizeof *order;
    SL_AUTO_CLEAR(pager) pager = { .aside = &ASIDE, .held_most = 1 };
    SL_AUTO_CLEAR(roster) r = sl_roster_new(&pager, sizeof(uint32_t));
    const uint32_t other = 99;

    memset(longest, 'z', SL_ROSTER_NAME_MAX);
    CHECK_EQ(sl_roster_add(&r, 256, sl_view_of("0"), &other, NULL), SL_OK);
    for (uint32_t i = 0; i < count; i++)
        CHECK_EQ(sl_roster_add(&r, 1, sl_view_of(names[i]), &i, NULL), SL_OK);
    CHECK_EQ(sl_roster_settle(&r, NULL), SL_OK);
    for (size_t row = 0; row < count; row++)
        CHECK(row_is(&r, row, names[order[row]], order[row]));
    CHECK(row_is(&r, count, "0", other));
    CHECK_EQ(sl_roster_seek(&r, 1, sl_view_of("a")), 1);
    CHECK_EQ(sl_roster_seek(&r, 2, sl_view_of("")), count);
    CHECK_EQ(sl_roster_seek(&r, 256, sl_view_of("1")), r.count);
    CHECK(!sl_roster_has(&r, 1, sl_view_of("0")) && !sl_roster_has(&r, 1, sl_view_of("a/")));

    sl_roster_note_anew(&r, 2, &other);
    sl_roster_strike(&r, 1);
    CHECK(sl_roster_has(&r, 1, sl_view_of("a")) && row_is(&r, 2, "a", other));
    sl_roster_strike(&r, 2);
    CHECK(!sl_roster_has(&r, 1, sl_view_of("a")) && sl_roster_is(&r, 2, 1, sl_view_of("a")));
}

static struct sl_view frame(uint32_t number)
{
    static char name[40];

    (void)snprintf(name, sizeof name, "A001/A001_C001_%07u.dpx", number);
    return sl_view_of(name);
}

static void roster__of_many_holds_few_and_tells_of_a_lost_page(void)
{
    const uint32_t count = 60000;
    SL_AUTO_CLEAR(pager) pager = { .aside = &ASIDE, .held_most = 64 };
    SL_AUTO_CLEAR(roster) r = sl_roster_new(&pager, 0);
    uint32_t right = 0;

    aside_disk = (struct aside_disk){ 0 };
    for (uint64_t i = 0; i < count; i++) /* a prime: each even number comes once */
        right +=
            sl_roster_add(&r, 0, frame((uint32_t)(i * 1000003 % count) * 2), NULL, NULL) == SL_OK;
    CHECK_EQ(sl_roster_settle(&r, NULL), SL_OK);
    for (uint32_t i = 0; i < 2 * count; i++)
        right += sl_roster_has(&r, 0, frame(i)) == (i % 2 == 0);
    CHECK_EQ(right, 3 * count);
    CHECK_EQ(pager.frame_count, 64);
    CHECK(aside_disk.reads < count / 10); /* who asks in order finds its pages in memory */

    aside_disk.fails_at = aside_disk.reads + 1;
    CHECK_EQ(sl_roster_sound(&r, NULL), SL_OK);
    CHECK(!sl_roster_has(&r, 0, frame(2)));
    CHECK_EQ(sl_roster_sound(&r, NULL), SL_E_SYSTEM);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(roster__stands_by_group_and_name_and_as_they_came),
        CASE(roster__of_many_holds_few_and_tells_of_a_lost_page),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
