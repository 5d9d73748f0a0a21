/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Calendar days in this machine's time zone, for `safelight report --day`.
 */
#pragma once

#include "base/bytes.h"

struct sl_report_day_time { /* empty texts if the time is out of range */
    char day[16];           /* "2027-01-31" */
    char zone[16];          /* "UTC+03:30" */
    char text[48];          /* "2027-01-31 18:05 UTC+03:30" */
};
struct sl_report_day_time sl_report_day_format_time(int64_t seconds);

/* Turns a date, "today" or "yesterday" into a `day` as above. SL_E_USAGE: there is no such day. */
sl_rc sl_report_day_parse(const char *text, int64_t now_s, char ret[16], struct sl_err *err);
