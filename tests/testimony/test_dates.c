/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Days as people write them, in two calendars.
 */
#include <safelight.h>

#include "base/meaning.h"
#include "check.h"

static void is(const char *typed, const char *first, const char *last)
{
    char from[SL_DAY_TEXT] = "", to[SL_DAY_TEXT] = "";
    struct sl_err err = { 0 };

    if (sl_parse_date_range(typed, from, to, &err) != SL_OK || strcmp(from, first) != 0 ||
        strcmp(to, last) != 0) {
        printf("# '%s' is %s to %s: %s\n", typed, from, to, err.text);
        check_that(0, typed, __FILE__, __LINE__);
    }
}

static void days__are_read_as_people_write_them(void)
{
    static const char *const same[] = { "2026-05-14", "2026/5/14", "2026.05.14", "1405-02-24",
                                        "1405/2/24",  "۱۴۰۵/۲/۲۴", "١٤٠٥-٠٢-٢٤", "1405 2 24" };

    for (size_t i = 0; i < sizeof same / sizeof *same; i++)
        is(same[i], "2026-05-14", "2026-05-14");
    is("2026-05", "2026-05-01", "2026-05-31");
    is("2026", "2026-01-01", "2026-12-31");
    is("2024-02", "2024-02-01", "2024-02-29");
    is("1405-02", "2026-04-21", "2026-05-21");
    is("1405", "2026-03-21", "2027-03-20");
}

static void days__may_have_marks_spaces_and_persian_separators(void)
{
    static const char *const same[] = { "\u200f۱۴۰۵\u200e/۲\u200e/۲۴\u200f",
                                        "\u2067۱۴۰۵.۲.۲۴\u2069",
                                        " 1405 / 2 / 24 ",
                                        "۱۴۰۵٫۲٫۲۴",
                                        "١٤٠٥\u061c/٢/٢٤",
                                        "1405\u00a02\u200c/24",
                                        "1405–02–24" };

    for (size_t i = 0; i < sizeof same / sizeof *same; i++)
        is(same[i], "2026-05-14", "2026-05-14");
}

static void day_without_a_year_first__is_called_ambiguous(void)
{
    static const char *const ambiguous[] = { "۲۴/۲/۱۴۰۵", "2/3/2026", "05/02/03", "5/2026" };
    char from[SL_DAY_TEXT], to[SL_DAY_TEXT];

    for (size_t i = 0; i < sizeof ambiguous / sizeof *ambiguous; i++) {
        struct sl_err err = { 0 };
        CHECK(sl_parse_date_range(ambiguous[i], from, to, &err) == SL_E_USAGE);
        CHECK(sl_meaning_has_kind(&err.meaning, "date-ambiguous"));
    }
}

/* Days that are in every table: new years, leap days, a revolution. */
static void both_calendars__agree(void)
{
    static const char *const pairs[][2] = {
        { "1357-11-22", "1979-02-11" }, { "1399-12-30", "2021-03-20" },
        { "1400-01-01", "2021-03-21" }, { "1403-12-30", "2025-03-20" },
        { "1404-01-01", "2025-03-21" }, { "1401-06-25", "2022-09-16" },
        { "1300-01-01", "1921-03-21" }, { "1348-10-11", "1970-01-01" },
    };
    char solar[SL_DAY_TEXT];

    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        is(pairs[i][0], pairs[i][1], pairs[i][1]);
        sl_day_to_solar_hijri(pairs[i][1], solar);
        check_that(strcmp(solar, pairs[i][0]) == 0, solar, __FILE__, __LINE__);
    }
    sl_day_to_solar_hijri("", solar);
    CHECK(solar[0] == '\0');
}

static void what_is_no_day__is_refused(void)
{
    static const char *const bad[] = {
        "",           "yesterday",  "14.5.2026",   "2026-13",  "2026-02-30",
        "1404-12-30", "1405-00-01", "2026-5-14-1", "26-05-14", "2026-05-",
        "1200-01-01", "2026--5",    "2026-05-144", "\xff"
    };
    char from[SL_DAY_TEXT], to[SL_DAY_TEXT];
    struct sl_err err = { 0 };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        if (sl_parse_date_range(bad[i], from, to, &err) != SL_E_USAGE)
            check_that(0, bad[i], __FILE__, __LINE__);
    CHECK(strstr(err.text, "year, month and day") != NULL);
}

static void acts__have_a_word_each(void)
{
    struct sl_abuse_type a, b;
    size_t count = 0;

    for (; sl_abuse_type_at(count, &a); count++) {
        CHECK(a.id[0] != '\0' && a.description[0] != '\0');
        for (size_t i = 0; i < count; i++)
            CHECK(sl_abuse_type_at(i, &b) && strcmp(a.id, b.id) != 0);
    }
    CHECK(count > 20 && !sl_abuse_type_at(count + 1, &a));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(days__are_read_as_people_write_them),
        CASE(days__may_have_marks_spaces_and_persian_separators),
        CASE(day_without_a_year_first__is_called_ambiguous),
        CASE(both_calendars__agree),
        CASE(what_is_no_day__is_refused),
        CASE(acts__have_a_word_each),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
