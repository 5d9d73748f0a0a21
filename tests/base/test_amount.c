/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sizes, counts and dates, at their edges.
 */
#include "base/amount.h"

#include "check.h"

static void amount__is_cut_and_never_rounded_up(void)
{
    static const struct {
        uint64_t bytes;
        const char *text;
    } want[] = {
        { 0, "0 B" },
        { 999, "999 B" },
        { 1000, "1.0 kB" },
        { 999999, "999.9 kB" },
        { 1000000, "1.0 MB" },
        { 1999999999, "1.9 GB" },
        { UINT64_MAX, "18.4 EB" },
    };

    for (size_t i = 0; i < sizeof want / sizeof *want; i++)
        CHECK(strcmp(sl_amount_format_bytes(want[i].bytes).text, want[i].text) == 0);
}

static void count__names_only_what_there_is(void)
{
    CHECK(strcmp(sl_amount_format_objects(0, 0).text, "nothing") == 0);
    CHECK(strcmp(sl_amount_format_objects(1, 0).text, "1 shard") == 0);
    CHECK(strcmp(sl_amount_format_objects(0, 1).text, "1 entry") == 0);
    CHECK(strcmp(sl_amount_format_objects(2, 3).text, "2 shards and 3 entries") == 0);
    CHECK(strcmp(sl_amount_format_items(1, 1).text, "1 pack and 1 entry") == 0);
    CHECK(strcmp(sl_amount_format_items(2, 0).text, "2 packs") == 0);
}

static void utc__has_years_of_four_digits_only(void)
{
    struct sl_utc t = { .year = 77 };

    CHECK(!sl_utc_from_unix(-62135596801, &t) && !sl_utc_from_unix(253402300800, &t));
    CHECK(!sl_utc_from_unix(INT64_MIN, &t) && !sl_utc_from_unix(INT64_MAX, &t));
    CHECK_EQ(t.year, 77);
    CHECK(sl_utc_from_unix(-62135596800, &t) && t.year == 1 && t.month == 1 && t.day == 1);
    CHECK(sl_utc_from_unix(253402300799, &t) && t.year == 9999 && t.month == 12 && t.day == 31);
    CHECK(t.hour == 23 && t.minute == 59 && t.second == 59);
    CHECK(sl_utc_from_unix(951782400, &t) && t.year == 2000 && t.month == 2 && t.day == 29);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(amount__is_cut_and_never_rounded_up),
        CASE(count__names_only_what_there_is),
        CASE(utc__has_years_of_four_digits_only),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
