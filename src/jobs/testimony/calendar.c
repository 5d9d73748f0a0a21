/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses and converts dates in the Gregorian and Solar Hijri calendars. Days are counted from
 * 1970-01-01. Solar Hijri leap years follow the 33-year rule, which matches the official calendar
 * from 1300 to 1499.
 */
#include <safelight/record.h>

#include <stdio.h>
#include <string.h>

#include "base/confusables.h"
#include "base/message.h"
#include "context/library_state.h"

#define SOLAR_EPOCH 719528 /* days from the beginning of the count in solar() to 1970-01-01 */
#define PIECES      3u     /* year, month, day */
#define DAY_S       86400L
#define EAST_MOST_S (14 * 3600L) /* no time zone is further ahead of UTC */

/* ---- to the number of a day ---- */

static long civil(int year, int month, int day)
{
    static const int before[] = { 0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334 };
    const long past = year - 1; /* whole years */
    const bool leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;

    return 365 * past + past / 4 - past / 100 + past / 400 + before[month - 1] +
           (leap && month > 2 ? 1 : 0) + day - 1 - 719162;
}

static long solar(int year, int month, int day)
{
    const long y = year + 1595;

    return -355668 + 365 * y + y / 33 * 8 + (y % 33 + 3) / 4 + day +
           (month < 7 ? (month - 1) * 31L : (month - 7) * 30L + 186) - SOLAR_EPOCH;
}

typedef long count_days(int year, int month, int day);

static long next_month(count_days *count, int year, int month)
{
    return month == 12 ? count(year + 1, 1, 1) : count(year, month + 1, 1);
}

/* ---- and back ---- */

static void day_text(count_days *count, int year, long number, char ret[SL_RECORD_DAY])
{
    int month = 1;

    while (count(year, 1, 1) > number)
        year--;
    while (count(year + 1, 1, 1) <= number)
        year++;
    while (next_month(count, year, month) <= number)
        month++;
    (void)snprintf(ret, SL_RECORD_DAY, "%04u-%02u-%02u", (unsigned)year % 10000u, (unsigned)month,
                   (unsigned)(number - count(year, month, 1) + 1) % 100u);
}

/* ---- what was typed ---- */

/* Up to three numbers, parted by one sign each; a month and a day have two digits at most. */
static bool read_pieces(const char *typed, int ret[PIECES], size_t *count)
{
    struct sl_view rest = sl_view_of(typed);
    unsigned digits = 0;

    *count = 0;
    while (rest.len > 0) {
        size_t len = 0;
        uint32_t point = sl_utf8_point(rest, &len);
        unsigned digit = sl_digit(point);
        if (len == 0 || (digit > 9 && (digits == 0 || strchr("-/. ", (int)(point & 0x7f)) == NULL ||
                                       point > 0x7f)))
            return false;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
        if (digit > 9) {
            digits = 0;
            continue;
        }
        if (digits == 0 && (*count)++ == PIECES)
            return false;
        if (++digits > (*count == 1 ? 4u : 2u))
            return false;
        ret[*count - 1] = ret[*count - 1] * 10 + (int)digit;
    }
    return digits > 0;
}

static sl_rc is_none(const char *typed, struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("'%.40s' is not a valid date\n"
                     "  give year, month and day, as in 2026-05-14 or 1405/2/24; or 2026-05 if you "
                     "do not know the day"),
                   typed);
}

sl_rc sl_record_days(const char *typed, char first[SL_RECORD_DAY], char last[SL_RECORD_DAY],
                     struct sl_err *err)
{
    int piece[PIECES] = { 0 };
    size_t count = 0;

    if (!read_pieces(typed, piece, &count))
        return is_none(typed, err);
    const int year = piece[0], month = piece[1], day = piece[2];
    const bool hijri = year >= 1300 && year <= 1499;
    count_days *to = hijri ? solar : civil;
    if ((!hijri && (year < 1900 || year > 2199)) || (count > 1 && (month < 1 || month > 12)))
        return is_none(typed, err);
    long from = to(year, count > 1 ? month : 1, 1);
    long end = count > 1 ? next_month(to, year, month) : to(year + 1, 1, 1);
    if (count > 2) {
        if (day < 1 || from + day - 1 >= end)
            return is_none(typed, err);
        from += day - 1;
        end = from + 1;
    }
    day_text(civil, hijri ? year + 621 : year, from, first);
    day_text(civil, hijri ? year + 621 : year, end - 1, last);
    return SL_OK;
}

/* The number of a day that is written as 2026-05-14. */
static bool read_civil(const char *day, int *year, long *ret)
{
    int piece[PIECES] = { 0 };
    size_t count = 0;

    if (!read_pieces(day, piece, &count) || count != PIECES || piece[0] < 1900 || piece[1] < 1 ||
        piece[1] > 12)
        return false;
    *year = piece[0];
    *ret = civil(piece[0], piece[1], piece[2]);
    return true;
}

sl_rc sl_record_days_ahead(struct sl *sl, const char *day, long *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    struct timespec now;
    long number = 0;
    int year = 0;

    if (!read_civil(day, &year, &number))
        return is_none(day, err);
    if (os->clock(os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read the clock"));
    *ret = number - (now.tv_sec + EAST_MOST_S) / DAY_S;
    return SL_OK;
}

void sl_record_solar(const char *day, char ret[SL_RECORD_DAY])
{
    long number = 0;
    int year = 0;

    ret[0] = '\0';
    if (read_civil(day, &year, &number))
        day_text(solar, year - 621, number, ret);
}
