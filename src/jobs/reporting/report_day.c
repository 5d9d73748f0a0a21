/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Calendar days in local time. Days are compared as dates and not as ranges of seconds, so a day on
 * which the clocks change needs no special case.
 */
#include "reporting/report_day.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/confusables.h"
#include "base/message.h"
#include "production/production.h"

#define HOUR_S 3600

struct sl_report_day_time sl_report_day_format_time(int64_t seconds)
{
    const time_t t = (time_t)seconds;
    struct sl_report_day_time local = { 0 };
    char clock[16] = "";
    struct tm tm;

    if (localtime_r(&t, &tm) == NULL || strftime(clock, sizeof clock, "%H:%M %z", &tm) == 0 ||
        strftime(local.day, sizeof local.day, "%Y-%m-%d", &tm) == 0)
        return (struct sl_report_day_time){ 0 };
    const char *offset = clock + strlen("00:00 ");
    (void)snprintf(local.zone, sizeof local.zone, "UTC%.3s:%.2s", offset, offset + 3);
    const struct sl_report_day_time parts = local;
    (void)snprintf(local.text, sizeof local.text, "%s %.5s %s", parts.day, clock, parts.zone);
    return local;
}

/* Accepts Arabic and Persian digits too. Returns 0 unless the text has one to four digits. */
static unsigned parse_date_number(struct sl_view text)
{
    unsigned number = 0;

    while (text.len > 0) {
        size_t len = 0;
        const unsigned digit = sl_confusables_digit_value(sl_utf8_decode_char(text, &len));
        if (len == 0 || digit > 9 || number > 999)
            return 0;
        number = number * 10 + digit;
        text = (struct sl_view){ text.at + len, text.len - len };
    }
    return number;
}

static bool parse_date(const char *text, char ret[16])
{
    const uint8_t separator = strchr(text, '/') != NULL ? '/' : '-';
    struct sl_view rest = sl_view_of(text);
    const unsigned year = parse_date_number(sl_view_until(&rest, separator));
    const unsigned month = parse_date_number(sl_view_until(&rest, separator));
    const unsigned day = parse_date_number(rest);
    struct tm date = { .tm_year = (int)year - 1900, .tm_mon = (int)month - 1, .tm_mday = (int)day };

    /* timegm() moves a day that does not exist into another month. */
    if (timegm(&date) < 0 || date.tm_mon != (int)month - 1 || date.tm_mday != (int)day)
        return false;
    return snprintf(ret, 16, "%04u-%02u-%02u", year, month, day) > 0;
}

sl_rc sl_report_day_parse(const char *text, int64_t now_s, char ret[16], struct sl_err *err)
{
    const struct sl_report_day_time today = sl_report_day_format_time(now_s);
    const bool yesterday = strcasecmp(text, "yesterday") == 0;
    struct sl_report_day_time target = today;

    if (parse_date(text, ret))
        return SL_OK;
    if ((!yesterday && strcasecmp(text, "today") != 0) || today.day[0] == '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("--day needs today, yesterday or a date such as %s, not '%s'"), today.day,
                       sl_printable(text).text);
    for (int64_t time_s = now_s; yesterday && strcmp(target.day, today.day) == 0; time_s -= HOUR_S)
        target = sl_report_day_format_time(time_s);
    memcpy(ret, target.day, sizeof target.day);
    return SL_OK;
}
