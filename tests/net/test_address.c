/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Addresses of keepers and proxies: what is taken, what is refused, and that nothing secret is
 * repeated.
 */
#include "check.h"
#include "net/net.h"

static void address__takes_good_ones_apart(void)
{
    static const struct {
        const char *text, *scheme, *user, *host, *path;
        unsigned port;
    } good[] = {
        { "s3://Host.Example/bucket", "s3", "", "host.example", "/bucket", 0 },
        { "sftp://anna@nas.local:2222/films/x", "sftp", "anna", "nas.local", "/films/x", 2222 },
        { "https://[2001:DB8::1]:8443", "https", "", "2001:db8::1", "", 8443 },
        { "https://[::1]/", "https", "", "::1", "/", 0 },
        { "keep://127.0.0.1:1", "keep", "", "127.0.0.1", "", 1 },
        { "dav://a%40b@h/with%20blank/%c3%a9", "dav", "a@b", "h", "/with blank/\xc3\xa9", 0 },
        { "s3://h/a@b", "s3", "", "h", "/a@b", 0 },
        { "s3://h:65535/../x", "s3", "", "h", "/../x", 65535 },
    };

    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        struct sl_net_url u;
        struct sl_err err = { 0 };
        CHECK_EQ(sl_net_url_parse(good[i].text, &u, &err), SL_OK);
        if (err.rc != SL_OK) {
            printf("# %s: %s\n", good[i].text, err.text);
            continue;
        }
        CHECK(strcmp(u.scheme, good[i].scheme) == 0);
        CHECK(strcmp(u.user, good[i].user) == 0);
        CHECK(strcmp(u.host, good[i].host) == 0);
        CHECK(strcmp(u.path, good[i].path) == 0);
        CHECK_EQ(u.port, good[i].port);
    }
}

static void address__refuses_bad_ones_and_shows_no_secret(void)
{
    static const char *const bad[] = {
        "",
        "host/path",
        "://h",
        "s3://",
        "s3:///x",
        "s3://h:0/",
        "s3://h:65536",
        "s3://h:123456",
        "s3://h:/",
        "s3://h:+1/",
        "s3://h:1x",
        "s3://[::1",
        "s3://[x]/",
        "s3://h h/",
        "s3://-h/",
        "s3://.h/",
        "s3://h?q",
        "s3://h/%00",
        "s3://h/%zz",
        "s3://h/%4",
        "s3://h/?x",
        "s3://h/#x",
        "s3://@h/",
        "s3://u:geheim@h/",
        "s3://h/\n",
        "s3://[::1]x/",
        "s3://h%2fx/",
        "longscheme://h",
        "s3://\xc3\xa9/",
        "s3://:geheim@h/",
    };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct sl_net_url u = { .port = 77 };
        struct sl_err err = { 0 };
        sl_rc rc = sl_net_url_parse(bad[i], &u, &err);
        if (rc != SL_E_USAGE)
            printf("# taken: %s\n", bad[i]);
        CHECK_EQ(rc, SL_E_USAGE);
        CHECK_EQ(u.port, 77);
        CHECK(err.text[0] != '\0' && strstr(err.text, "geheim") == NULL);
    }
}

static void address__refuses_what_is_too_long(void)
{
    char text[SL_NET_URL_MAX + 64];
    struct sl_net_url u;

    for (size_t len = 1; len <= SL_NET_URL_MAX + 8; len += 1 + len / 3) {
        snprintf(text, sizeof text, "s3://h/");
        memset(text + 7, 'a', len);
        text[7 + len] = '\0';
        CHECK_EQ(sl_net_url_parse(text, &u, NULL), len + 1 < sizeof u.path ? SL_OK : SL_E_USAGE);
        memset(text + 5, 'a', len);
        text[5 + len] = '\0';
        CHECK_EQ(sl_net_url_parse(text, &u, NULL), len < sizeof u.host ? SL_OK : SL_E_USAGE);
    }
}

static void address__knows_this_machine(void)
{
    static const struct {
        const char *host;
        bool here;
    } hosts[] = {
        { "127.0.0.1", true },         { "127.255.1.2", true },
        { "localhost", true },         { "::1", true },
        { "128.0.0.1", false },        { "127.0.0.1.evil.org", false },
        { "localhost.evil", false },   { "::2", false },
        { "0.0.0.0", false },          { "127.1", false },
        { "::ffff:192.0.2.1", false },
    };

    for (size_t i = 0; i < sizeof hosts / sizeof *hosts; i++) {
        struct sl_net_url u = { 0 };
        snprintf(u.host, sizeof u.host, "%s", hosts[i].host);
        CHECK_EQ(sl_net_url_is_loopback(&u), hosts[i].here);
    }
}

static void address__is_private_where_no_hoster_is(void)
{
    static const char *const own[] = { "10.1.2.3",    "172.31.0.1", "192.168.1.5", "169.254.9.9",
                                       "100.127.0.1", "fd00::5",    "fe80::1" };
    static const char *const open[] = { "172.32.0.1", "100.128.0.1", "192.0.2.1", "2001:db8::1",
                                        "fec0::1",    "nas.local",   "" };

    for (size_t i = 0; i < sizeof own / sizeof *own; i++)
        CHECK(sl_net_is_private_address(own[i]));
    for (size_t i = 0; i < sizeof open / sizeof *open; i++)
        CHECK(!sl_net_is_private_address(open[i]));
}

static void escape__leaves_what_is_unreserved(void)
{
    char to[64];
    struct sl_view in = { (const uint8_t *)"a/b c~\xc3\xa9.+", 10 };

    CHECK(sl_net_url_percent_encode(in, true, to, sizeof to));
    CHECK(strcmp(to, "a/b%20c~%C3%A9.%2B") == 0);
    CHECK(sl_net_url_percent_encode(in, false, to, sizeof to));
    CHECK(strcmp(to, "a%2Fb%20c~%C3%A9.%2B") == 0);
    for (size_t room = 1; room <= 18; room++) { /* 18 characters and a NUL do not fit */
        memset(to, 'x', sizeof to);
        CHECK(!sl_net_url_percent_encode(in, true, to, room));
        CHECK(memchr(to, '\0', room) != NULL && to[room] == 'x');
    }
    CHECK(sl_net_url_percent_encode(in, true, to, 19));
}

static void proxy__is_socks5h_at_an_address(void)
{
    static const char *const good[] = {
        "socks5h://127.0.0.1:9050",         "socks5h://[::1]:1",
        "socks5h://localhost:9050/",        "socks5h://u:p@127.0.0.1:1",
        "socks5h://u%3ax:p%40q@10.0.0.1:9", "socks5h://only@127.0.0.1:1",
    };
    static const char *const bad[] = {
        "",
        "127.0.0.1:9050",
        "socks5://127.0.0.1:9050",
        "socks4a://127.0.0.1:9050",
        "http://127.0.0.1:9050",
        "SOCKS5H://127.0.0.1:9050",
        "socks5h://127.0.0.1",
        "socks5h://:9050",
        "socks5h://tor.example:9050",
        "socks5h://127.0.0.1:9050/x",
        "socks5h://127.0.0.1:9050?x",
        "socks5h://127.0.0.1:9050#x",
        "socks5h://127.0.0.1:9050-",
        "socks5h://127.0.0.1:9050!",
        "socks5h://127.1:9050",
        "socks5h://127.0.0.1:0",
        "socks5h://127.0.0.1:70000",
        "socks5h://[127.0.0.1]:1",
        "socks5h://:geheim@127.0.0.1:1",
        "socks5h://u:geheim%@127.0.0.1:1",
        "socks5h://u:geheim@nohost",
        "socks5h://u:geheim@127.0.0.1:1 ",
        "socks5h://[fe80::1%25eth0]:1",
    };
    char text[SL_NET_PROXY_MAX + 2];

    for (size_t i = 0; i < sizeof good / sizeof *good; i++)
        CHECK_EQ(sl_net_check_proxy_url(good[i], NULL), SL_OK);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct sl_err err = { 0 };
        sl_rc rc = sl_net_check_proxy_url(bad[i], &err);
        if (rc != SL_E_USAGE)
            printf("# taken: %s\n", bad[i]);
        CHECK_EQ(rc, SL_E_USAGE);
        CHECK(err.text[0] != '\0' && strstr(err.text, "geheim") == NULL);
    }
    memset(text, 'a', sizeof text - 1);
    memcpy(text, "socks5h://", 10);
    text[sizeof text - 1] = '\0';
    CHECK_EQ(sl_net_check_proxy_url(text, NULL), SL_E_USAGE);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(address__takes_good_ones_apart),
        CASE(address__refuses_bad_ones_and_shows_no_secret),
        CASE(address__refuses_what_is_too_long),
        CASE(address__knows_this_machine),
        CASE(address__is_private_where_no_hoster_is),
        CASE(escape__leaves_what_is_unreserved),
        CASE(proxy__is_socks5h_at_an_address),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
