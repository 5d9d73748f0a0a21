/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses and converts dates in the Gregorian and Solar Hijri calendars. Days are counted from
 * 1970-01-01. Solar Hijri leap years follow the 33-year rule, which matches the official calendar
 * from 1300 to 1499.
 */
#include <safelight.h>

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/confusables.h"
#include "base/message.h"
#include "context/library_state.h"
#include "text/text.h"

/* days from the origin of the Solar Hijri formula below to 1970-01-01 */
#define SOLAR_EPOCH           719528
#define DATE_FIELDS           3u /* A date has a year, a month and a day. */
#define TYPED_BYTES_MAX       256u
#define ZERO_WIDTH_NON_JOINER 0x200cu
#define DAY_S                 86400L
#define UTC_OFFSET_MAX_S      (14 * 3600L) /* No time zone is further ahead of UTC. */

/* ---- Converting a date to a day number ---- */

static long gregorian_to_day_number(int year, int month, int day)
{
    struct tm date = { .tm_year = year - 1900, .tm_mon = month - 1, .tm_mday = day };

    return (long)(timegm(&date) / DAY_S);
}

static long solar_hijri_to_day_number(int year, int month, int day)
{
    const long y = year + 1595;

    return -355668 + 365 * y + y / 33 * 8 + (y % 33 + 3) / 4 + day +
           (month < 7 ? (month - 1) * 31L : (month - 7) * 30L + 186) - SOLAR_EPOCH;
}

typedef long day_number_fn(int year, int month, int day);

static long first_day_of_next_month(day_number_fn *to_days, int year, int month)
{
    return month == 12 ? to_days(year + 1, 1, 1) : to_days(year, month + 1, 1);
}

/* ---- Converting a day number to a date ---- */

static void format_day_number(day_number_fn *to_days, int year, long day_number,
                              char ret[SL_DAY_TEXT])
{
    int month = 1;

    while (to_days(year, 1, 1) > day_number)
        year--;
    while (to_days(year + 1, 1, 1) <= day_number)
        year++;
    while (first_day_of_next_month(to_days, year, month) <= day_number)
        month++;
    (void)snprintf(ret, SL_DAY_TEXT, "%04u-%02u-%02u", (unsigned)year % 10000u, (unsigned)month,
                   (unsigned)(day_number - to_days(year, month, 1) + 1) % 100u);
}

/* ---- Parsing dates ---- */

/* A Persian keyboard also has the Arabic date and decimal separators, and editors make dashes. */
static bool is_date_separator(uint32_t point)
{
    return point == '-' || point == '/' || point == '.' || point == 0x060d || point == 0x066b ||
           (point >= 0x2010 && point <= 0x2014) || point == 0x2212;
}

/* Parses up to three numbers of at most four digits. Spaces, or one separator, divide them. */
static bool parse_date_fields(struct sl_view rest, int ret[DATE_FIELDS], size_t *count)
{
    unsigned digits = 0;
    bool needs_number = true;

    *count = 0;
    while (rest.len > 0) {
        size_t len = 0;
        const uint32_t point = sl_utf8_decode_char(rest, &len);
        const unsigned digit = sl_confusables_digit_value(point);
        if (len == 0)
            return false;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
        if (digit <= 9) {
            if ((digits == 0 && (*count)++ == DATE_FIELDS) || ++digits > 4)
                return false;
            ret[*count - 1] = ret[*count - 1] * 10 + (int)digit;
            needs_number = false;
            continue;
        }
        digits = 0;
        if (point == ' ' || point == '\n' || point == ZERO_WIDTH_NON_JOINER)
            continue;
        if (needs_number || !is_date_separator(point))
            return false;
        needs_number = true;
    }
    return !needs_number;
}

static sl_rc fail_invalid_date(const char *text, struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("bad-date"),
        _("'%.40s' is not a valid date\n"
          "  give year, month and day, as in 2026-05-14 or 1405/2/24; or 2026-05 if you "
          "do not know the day"),
        text);
}

/* Phones put invisible direction marks into a date. Only a year at the start fixes the order of
 * the numbers: 02/03/1405 is read differently in each country, and so is 05/02/03. */
static sl_rc parse_typed_date(const char *text, int ret[DATE_FIELDS], size_t *count,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(TYPED_BYTES_MAX);

    if (sl_text_normalise(sl_view_of(text), &plain, NULL) != SL_OK ||
        !parse_date_fields(sl_buf_view(&plain), ret, count))
        return fail_invalid_date(text, err);
    if (*count > 1 && ret[0] < 100)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("date-ambiguous"),
                          _("'%.40s' does not begin with a year of four digits, so its day and "
                            "month could be confused\n"
                            "  give year, month and day, as in 2026-05-14 or 1405/2/24"),
                          text);
    return SL_OK;
}

/* Parses a day, a month or a year in either calendar, and returns its first and last day as
 * Gregorian dates. */
sl_rc sl_parse_date_range(const char *text, char first[SL_DAY_TEXT], char last[SL_DAY_TEXT],
                          struct sl_err *err)
{
    int fields[DATE_FIELDS] = { 0 };
    size_t count = 0;

    SL_TRY(parse_typed_date(text, fields, &count, err));
    const int year = fields[0], month = fields[1], day = fields[2];
    const bool hijri = year >= 1300 && year <= 1499;
    day_number_fn *to_days = hijri ? solar_hijri_to_day_number : gregorian_to_day_number;
    if ((!hijri && (year < 1900 || year > 2199)) || (count > 1 && (month < 1 || month > 12)))
        return fail_invalid_date(text, err);
    long start = to_days(year, count > 1 ? month : 1, 1);
    long end = count > 1 ? first_day_of_next_month(to_days, year, month) : to_days(year + 1, 1, 1);
    if (count > 2) {
        if (day < 1 || start + day - 1 >= end)
            return fail_invalid_date(text, err);
        start += day - 1;
        end = start + 1;
    }
    format_day_number(gregorian_to_day_number, hijri ? year + 621 : year, start, first);
    format_day_number(gregorian_to_day_number, hijri ? year + 621 : year, end - 1, last);
    return SL_OK;
}

/* Converts a date such as 2026-05-14 to the number of days since 1970-01-01. */
static bool parse_gregorian_date(const char *day, int *year, long *ret)
{
    int fields[DATE_FIELDS] = { 0 };
    size_t count = 0;

    if (!parse_date_fields(sl_view_of(day), fields, &count) || count != DATE_FIELDS ||
        fields[0] < 1900 || fields[1] < 1 || fields[1] > 12 || fields[2] > 31)
        return false;
    *year = fields[0];
    *ret = gregorian_to_day_number(fields[0], fields[1], fields[2]);
    return true;
}

sl_rc sl_days_until(struct sl *sl, const char *day, long *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    struct timespec now;
    long day_number = 0;
    int year = 0;

    if (!parse_gregorian_date(day, &year, &day_number))
        return fail_invalid_date(day, err);
    if (os->clock(os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read the clock"));
    *ret = day_number - (now.tv_sec + UTC_OFFSET_MAX_S) / DAY_S;
    return SL_OK;
}

/* Converts a Gregorian date to the Solar Hijri calendar. */
void sl_day_to_solar_hijri(const char *day, char ret[SL_DAY_TEXT])
{
    long day_number = 0;
    int year = 0;

    ret[0] = '\0';
    if (parse_gregorian_date(day, &year, &day_number))
        format_day_number(solar_hijri_to_day_number, year - 621, day_number, ret);
}
