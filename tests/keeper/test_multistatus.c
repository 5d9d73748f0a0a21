/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What WebDAV servers say of their things, in the forms in which Apache, nginx and Nextcloud say
 * it, and in some that no server should.
 */
#include "client/dav_multistatus.h"

#include "check.h"
#include "net/net.h"

#define HEAD "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n"

struct told {
    struct sl_dav_resource things[8];
    unsigned count;
};

static sl_rc note(void *who, const struct sl_dav_resource *thing, struct sl_err *err)
{
    struct told *t = who;

    (void)err;
    if (t->count < 8)
        t->things[t->count++] = *thing;
    return SL_OK;
}

static struct told told;

static sl_rc read_text(const char *text)
{
    struct sl_view in = { (const uint8_t *)text, strlen(text) };

    told = (struct told){ 0 };
    return sl_dav_multistatus_parse(in, note, &told, NULL);
}

static struct sl_view view_of(const char *text)
{
    return (struct sl_view){ (const uint8_t *)text, strlen(text) };
}

static void multistatus__reads_any_prefix_and_keeps_only_what_is_there(void)
{
    static const char text[] = HEAD
        "<D:multistatus xmlns:D=\"DAV:\" xmlns:o=\"http://example.org/\">"
        "<D:response xmlns:lp1=\"DAV:\"><D:href> /a/b%20c/ </D:href>"
        "<D:propstat><D:prop><lp1:resourcetype><D:collection/></lp1:resourcetype>"
        "<lp1:getlastmodified>Sat, 28 Nov 2026 05:23:33 GMT</lp1:getlastmodified>"
        "<quota-available-bytes xmlns=\"DAV:\">123</quota-available-bytes></D:prop>"
        "<D:status>HTTP/1.1 200 OK</D:status></D:propstat>"
        "<D:propstat><D:status>HTTP/1.1 404 Not Found</D:status><D:prop><D:getcontentlength>5"
        "</D:getcontentlength></D:prop></D:propstat></D:response>"
        "<D:response><D:href>/a/x</D:href><D:propstat><D:prop><D:getcontentlength>65536"
        "</D:getcontentlength><o:resourcetype><o:collection/></o:resourcetype><D:resourcetype/>"
        "</D:prop><D:status>HTTP/1.1 200 OK</D:status></D:propstat></D:response>"
        "<D:response><D:href>/a/gone</D:href><D:status>HTTP/1.1 404 Not Found</D:status>"
        "</D:response><o:response><D:href>/a/foreign</D:href></o:response></D:multistatus>";

    CHECK_EQ(read_text(text), SL_OK);
    CHECK_EQ(told.count, 2);
    CHECK(strcmp(told.things[0].href, "/a/b%20c/") == 0 && told.things[0].is_folder);
    CHECK_EQ(told.things[0].bytes, UINT64_MAX);
    CHECK_EQ(told.things[0].free_bytes, 123);
    CHECK_EQ(told.things[0].modified_s, 1795843413);
    CHECK(strcmp(told.things[1].href, "/a/x") == 0 && !told.things[1].is_folder);
    CHECK_EQ(told.things[1].bytes, 65536);
    CHECK_EQ(told.things[1].free_bytes, UINT64_MAX);
    CHECK_EQ(told.things[1].modified_s, -1);
}

static void multistatus__refuses_what_is_none(void)
{
    static const char *const texts[] = {
        "",
        "<html><body>welcome</body></html>",
        HEAD "<multistatus/>",
        HEAD "<D:multistatus xmlns:D=\"http://example.org/\"/>",
        HEAD "<D:multistatus xmlns:D=\"DAV:\"><D:response><D:href>/a</D:href>",
        HEAD "<!DOCTYPE x><D:multistatus xmlns:D=\"DAV:\"/>",
        HEAD "<D:multistatus xmlns:D=\"DAV:\"/><D:multistatus xmlns:D=\"DAV:\"/>",
    };

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        sl_rc rc = read_text(texts[i]);
        CHECK_EQ(rc, SL_E_BROKEN);
        if (rc != SL_E_BROKEN)
            printf("# %s\n", texts[i]);
    }
    CHECK_EQ(read_text(HEAD "<D:multistatus xmlns:D=\"DAV:\"/>"), SL_OK);
    CHECK_EQ(told.count, 0);
}

static void multistatus__takes_no_number_that_is_none(void)
{
    static const char *const numbers[] = { "-1", "1e3", "18446744073709551616", "", "0x10", "1 2" };
    char text[512];

    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        (void)snprintf(text, sizeof text,
                       "<multistatus xmlns=\"DAV:\"><response><href>/a</href><propstat><prop>"
                       "<getcontentlength>%s</getcontentlength></prop><status>HTTP/1.1 200 OK"
                       "</status></propstat></response></multistatus>",
                       numbers[i]);
        CHECK_EQ(read_text(text), SL_OK);
        CHECK_EQ(told.count, 1);
        CHECK_EQ(told.things[0].bytes, UINT64_MAX);
    }
}

static void date__is_read_or_refused(void)
{
    CHECK_EQ(sl_net_parse_date(view_of("Thu, 01 Jan 1970 00:00:00 GMT")), 0);
    CHECK_EQ(sl_net_parse_date(view_of("Tue, 29 Feb 2028 23:59:59 GMT")), 1835481599);
    CHECK_EQ(sl_net_parse_date(view_of("Wed, 01 Mar 2028 00:00:00 GMT")), 1835481600);
    CHECK_EQ(sl_net_parse_date(view_of("Sun, 31 Dec 2000 23:59:60 GMT")), 978307200);
    CHECK_EQ(sl_net_parse_date(view_of("Thu, 01 Foo 1970 00:00:00 GMT")), -1);
    CHECK_EQ(sl_net_parse_date(view_of("Thu, 01 Jan 1970 02:00:00 CET")), 3600);
    CHECK_EQ(sl_net_parse_date(view_of("Thu, 01 Jan 1969 00:00:00 GMT")), -1);
    CHECK_EQ(sl_net_parse_date(view_of("Thu, 0x Jan 1970 00:00:00 GMT")), -1);
    CHECK_EQ(sl_net_parse_date(view_of("")), -1);
}

static void name__is_one_step_beneath_the_folder_at_the_same_host(void)
{
    static const struct {
        const char *href, *name; /* NULL: none of ours */
    } hrefs[] = {
        { "/a%20b/f/", "" },
        { "/a%20b/f", "" },
        { "/a%20b/f/ab/", "ab" },
        { "/a b/f/ab", "ab" },
        { "http://box.example/a%20b/f/ab/", "ab" },
        { "HTTPS://BOX.example:8443/a%20b/f/ab", "ab" },
        { "/%61%20b/f/%61b", "ab" },
        { "http://other.example/a%20b/f/ab/", NULL },
        { "http://box.example.org/a%20b/f/ab/", NULL },
        { "http://me@box.example/a%20b/f/ab/", NULL },
        { "ftp://box.example/a%20b/f/ab/", NULL },
        { "//box.example/a%20b/f/ab/", NULL },
        { "/a%20b/f/ab/cd", NULL },
        { "/a%20b/f/ab%2Fcd", NULL },
        { "/a%20b/f/../f/ab", NULL },
        { "/a%20b/fab", NULL },
        { "/a%20b/f/%00", NULL },
        { "/a%20b/f/%4", NULL },
        { "/a%20b/f/%", NULL },
        { "/a%20b/f/0123456789abcdefg", NULL }, /* no room */
        { "ab", NULL },
        { "", NULL },
    };

    for (size_t i = 0; i < sizeof hrefs / sizeof *hrefs; i++) {
        char name[17] = "?";
        bool ours =
            sl_dav_child_name_from_href(hrefs[i].href, "box.example", "/a b/f/", name, sizeof name);
        CHECK_EQ(ours, hrefs[i].name != NULL);
        if (ours != (hrefs[i].name != NULL) || (ours && strcmp(name, hrefs[i].name) != 0)) {
            printf("# '%s' is '%s'\n", hrefs[i].href, name);
            check_failures++;
        }
    }
    char name[8];
    CHECK(sl_dav_child_name_from_href("http://[::1]:80/f/ab", "::1", "/f/", name, sizeof name));
    CHECK(!sl_dav_child_name_from_href("http://[::1/f/ab", "::1", "/f/", name, sizeof name));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(multistatus__reads_any_prefix_and_keeps_only_what_is_there),
        CASE(multistatus__refuses_what_is_none),
        CASE(multistatus__takes_no_number_that_is_none),
        CASE(date__is_read_or_refused),
        CASE(name__is_one_step_beneath_the_folder_at_the_same_host),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
