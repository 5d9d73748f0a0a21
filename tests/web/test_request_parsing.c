/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the server of the window reads: a Range, whose a connection is, and where a path leads.
 */
#include "check.h"
#include "web/internal.h"

static void range__is_read_at_every_edge(void)
{
    static const struct {
        const char *text;
        uint64_t from, count;
    } good[] = {
        { "bytes=0-", 0, 100 },   { "bytes=0-0", 0, 1 },    { "bytes=99-", 99, 1 },
        { "bytes=99-99", 99, 1 }, { "bytes=5-100", 5, 95 }, { "bytes=-1", 99, 1 },
        { "bytes=-100", 0, 100 }, { "bytes=-101", 0, 100 }, { "bytes=10-19", 10, 10 },
    };

    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        uint64_t from = 7, count = 7;
        CHECK(sl_web_parse_http_range(sl_view_of(good[i].text), 100, &from, &count));
        CHECK_EQ(from, good[i].from);
        CHECK_EQ(count, good[i].count);
    }
}

static void range__refuses_all_else(void)
{
    static const char *const bad[] = {
        "",           "bytes=",    "bytes=-",   "bytes=-0",
        "bytes=100-", "bytes=5-4", "bytes=55",  "bytes=0-1,3-4",
        "bytes=a-",   "bits=0-1",  "bytes=--1", "bytes=0-99999999999999999999999"
    };
    uint64_t from = 7, count = 7;

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK(!sl_web_parse_http_range(sl_view_of(bad[i]), 100, &from, &count));
    CHECK(!sl_web_parse_http_range(sl_view_of("bytes=-1"), 0, &from, &count));
    CHECK(from == 7 && count == 7);
}

/* Both ends stand there, and one that was closed is root's. */
static void owner__is_that_of_the_calling_end_while_it_is_open(void)
{
    const struct sl_view table = sl_view_of(
        "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid\n"
        "   0: 0100007F:0050 0100007F:C000 01 00000000:00000000 00:00000000 00000000  1000  0 9\n"
        "   1: 0100007F:C000 0100007F:0050 01 00000000:00000000 00:00000000 00000000  1001  0 8\n"
        "   2: 0100007F:C001 0100007F:0050 05 00000000:00000000 00:00000000 00000000     0  0 0\n"
        "   3: 0200007F:C002 0100007F:0050 01 00000000:00000000 00:00000000 00000000  1000  0 7\n");

    CHECK_EQ(sl_httpd_find_uid_in_tcp_table(table, 0xc000, 80), 1001);
    CHECK(sl_httpd_find_uid_in_tcp_table(table, 0xc001, 80) == UINT64_MAX);
    CHECK(sl_httpd_find_uid_in_tcp_table(table, 0xc002, 80) == UINT64_MAX);
    CHECK(!sl_httpd_is_same_user(sl_os_real(), 0, 0));
}

static void path__descends_unless_a_part_leads_up(void)
{
    CHECK(web_path_has_no_dotdot("camera/A001/..a/b../C0001.MP4"));
    CHECK(!web_path_has_no_dotdot(".."));
    CHECK(!web_path_has_no_dotdot("camera/../../serves"));
    CHECK(!web_path_has_no_dotdot("camera/.."));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(range__is_read_at_every_edge),
        CASE(range__refuses_all_else),
        CASE(owner__is_that_of_the_calling_end_while_it_is_open),
        CASE(path__descends_unless_a_part_leads_up),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
