/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What is said of a line that is minded for days: what is abroad, and how long the rest takes.
 */
#include "check.h"
#include "transfer/upload_estimate.h"

#define GB UINT64_C(1000000000)

static void outlook__says_when_a_film_can_be_read_abroad(void)
{
    struct sl_upload_estimate o = { .need = 3, .count = 5, .bytes_per_s = 100000 };
    char text[SL_ESTIMATE_TEXT];

    for (unsigned i = 0; i < 5; i++) {
        o.backlog[i].proxy_bytes = GB;
        o.backlog[i].total_bytes = 11 * GB;
    }
    CHECK(!sl_estimate_format_proxy_time_left(&o, false, text));
    CHECK(strstr(text, "can be restored from remote keepers in 9 hours") != NULL); /* 3 GB */
    sl_estimate_format_originals_time_left(&o, text);
    CHECK(strstr(text, "3 remote keepers will have them in 5 days, and all 5 in 7 days") != NULL);
    for (unsigned i = 0; i < 3; i++) {
        o.backlog[i].total_bytes -= o.backlog[i].proxy_bytes;
        o.backlog[i].proxy_bytes = 0;
    }
    CHECK(sl_estimate_format_proxy_time_left(&o, true, text));
    CHECK(strstr(text, "uploaded to 3 of 5 remote keepers") != NULL);
}

static void outlook__says_nothing_of_what_nobody_knows(void)
{
    struct sl_upload_estimate o = { .need = 2, .count = 2, .backlog = { { 0, GB }, { 0, GB } } };
    char text[SL_ESTIMATE_TEXT];

    CHECK(!sl_estimate_format_proxy_time_left(&o, false, text));
    CHECK(text[0] == '\0'); /* there are none */
    sl_estimate_format_originals_time_left(&o, text);
    CHECK(text[0] == '\0'); /* the pace is not known */
}

static void span__is_rounded_up(void)
{
    CHECK(strcmp(sl_estimate_format_duration(0).text, "1 minute") == 0);
    CHECK(strcmp(sl_estimate_format_duration(7199).text, "120 minutes") == 0);
    CHECK(strcmp(sl_estimate_format_duration(7201).text, "3 hours") == 0);
    CHECK(strcmp(sl_estimate_format_duration(777600).text, "9 days") == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(outlook__says_when_a_film_can_be_read_abroad),
        CASE(outlook__says_nothing_of_what_nobody_knows),
        CASE(span__is_rounded_up),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
