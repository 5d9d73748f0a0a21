/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * With a proxy nothing goes around it: names go there unresolved, and where it is not, nothing is
 * reached, not even what stands on this machine. (That no packet leaves is the story 90-proxy's.)
 */
#include "net/fixture.h"

static struct server bad; /* the target */

static bool start_proxy(struct server *s, const char *one, const char *two, const char *three)
{
    const char *words[] = { "tests/net/socks_server.py", one, two, three, NULL };

    return server_start(s, words);
}

static void set_proxy(struct sl_net_settings *rules, const char *login, const char *host,
                      unsigned port)
{
    *rules = (struct sl_net_settings){ .tries = 1 };
    snprintf(rules->proxy, sizeof rules->proxy, "socks5h://%s%s:%u", login, host, port);
}

static sl_rc get(const struct sl_net_settings *rules, const char *host, struct asked *got)
{
    struct sl_net *net = new_net(rules, NULL);
    char url[128];

    snprintf(url, sizeof url, "http://%s:%u/echo", host, server_port(&bad));
    sl_rc rc = ask_with(net, (struct sl_net_request){ .url = url }, got);
    sl_net_free(net);
    return rc;
}

static unsigned reached(void) /* connections that the target saw, this one included */
{
    struct sl_net *net = new_net(NULL, NULL);
    struct asked got;
    char url[64];

    snprintf(url, sizeof url, "http://127.0.0.1:%u/count", server_port(&bad));
    (void)ask_with(net, (struct sl_net_request){ .url = url }, &got);
    sl_net_free(net);
    return (unsigned)strtoul(got.text + strlen("connections "), NULL, 10);
}

static void proxy__is_given_names(void)
{
    struct server proxy;
    struct sl_net_settings rules;
    struct asked got;
    int fd = -1;

    CHECK(start_proxy(&proxy, "keeper.example=127.0.0.1", "abc.onion=127.0.0.1", NULL));
    set_proxy(&rules, "", "localhost", server_port(&proxy));
    CHECK_EQ(get(&rules, "keeper.example", &got), SL_OK);
    CHECK_EQ(got.a.status, 200);
    CHECK_EQ(server_lines(&proxy, "asked name keeper.example "), 1);
    CHECK_EQ(get(&rules, "abc.onion", &got), SL_OK);
    CHECK_EQ(server_lines(&proxy, "asked name abc.onion "), 1);
    CHECK_EQ(get(&rules, "127.0.0.1", &got), SL_OK); /* this machine's, from there */
    CHECK_EQ(server_lines(&proxy, "connected"), 3);
    struct sl_net *net = new_net(&rules, NULL);
    CHECK_EQ(sl_net_connect(net, "keeper.example", server_port(&bad), &fd, NULL), SL_OK);
    CHECK(fd >= 0);
    CHECK_EQ(server_lines(&proxy, "asked name keeper.example "), 2);
    sl_net_free(net);
    CHECK_EQ(get(&rules, "localhost", &got), SL_E_RETRY); /* not known there: not known */
    CHECK_EQ(get(&rules, "unknown.example", &got), SL_E_RETRY);
    tell("unknown", &got);
    server_stop(&proxy);
}

static void proxy__down_is_the_end(void)
{
    struct server proxy;
    struct sl_net_settings rules;
    struct asked got;
    int fd = -1;
    unsigned before = reached();

    CHECK(start_proxy(&proxy, NULL, NULL, NULL));
    set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
    server_stop(&proxy);
    CHECK_EQ(get(&rules, "127.0.0.1", &got), SL_E_RETRY);
    tell("down", &got);
    CHECK_EQ(get(&rules, "localhost", &got), SL_E_RETRY);
    struct sl_net *net = new_net(&rules, NULL);
    CHECK_EQ(sl_net_connect(net, "127.0.0.1", server_port(&bad), &fd, NULL), SL_E_RETRY);
    CHECK_EQ(fd, -1);
    sl_net_free(net);
    CHECK_EQ(reached() - before, 1); /* that one itself */
}

static void proxy__asks_for_a_login(void)
{
    struct server proxy;
    struct sl_net_settings rules;
    struct asked got;

    CHECK(start_proxy(&proxy, "--login", "a@b:p/q:r", NULL));
    set_proxy(&rules, "a%40b:p%2fq:r@", "127.0.0.1", server_port(&proxy));
    CHECK_EQ(get(&rules, "127.0.0.1", &got), SL_OK);
    set_proxy(&rules, "a%40b:geheim@", "127.0.0.1", server_port(&proxy));
    CHECK_EQ(get(&rules, "127.0.0.1", &got), SL_E_REFUSED);
    CHECK(strstr(got.err.text, "geheim") == NULL);
    tell("wrong login", &got);
    set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
    CHECK_EQ(get(&rules, "127.0.0.1", &got), SL_E_REFUSED);
    tell("no login", &got);
    server_stop(&proxy);
}

static void proxy__that_refuses_or_is_none(void)
{
    static const struct {
        const char *code;
        sl_rc rc;
    } cases[] = { { "1", SL_E_RETRY },
                  { "2", SL_E_REFUSED },
                  { "4", SL_E_RETRY },
                  { "5", SL_E_RETRY },
                  { "6", SL_E_RETRY } };
    struct server proxy;
    struct sl_net_settings rules;
    struct asked got;
    unsigned before = reached();

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        CHECK(start_proxy(&proxy, "--refuse", cases[i].code, NULL));
        set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
        CHECK_EQ(get(&rules, "127.0.0.1", &got), cases[i].rc);
        server_stop(&proxy);
    }
    CHECK(start_proxy(&proxy, "--garbage", NULL, NULL));
    set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
    CHECK_EQ(get(&rules, "127.0.0.1", &got), SL_E_REFUSED);
    tell("garbage", &got);
    server_stop(&proxy);
    CHECK_EQ(reached() - before, 1);
}

static void proxy__hears_what_libcurl_would_look_up_itself(void)
{
    struct server proxy;
    struct sl_net_settings rules;
    struct asked got;
    char url[512] = "http://";

    CHECK(start_proxy(&proxy, NULL, NULL, NULL));
    set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
    struct sl_net *net = new_net(&rules, NULL);
    for (int i = 0; i < 26; i++)
        strcat(url, "aaaaaaaaaa");
    strcat(url, "/"); /* 260 bytes of name: more than SOCKS carries */
    CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = url }, &got), SL_E_USAGE);
    sl_net_free(net);
    server_stop(&proxy);
}

static void proxy__of_the_environment_has_no_say(void)
{
    struct server proxy;
    struct sl_net_settings rules, none = { .tries = 1 };
    struct asked got;
    char url[64];

    CHECK(start_proxy(&proxy, NULL, NULL, NULL));
    snprintf(url, sizeof url, "socks5h://127.0.0.1:%u", server_port(&proxy));
    setenv("http_proxy", url, 1);
    setenv("ALL_PROXY", url, 1);
    CHECK_EQ(get(&none, "127.0.0.1", &got), SL_OK);
    CHECK_EQ(server_lines(&proxy, "connected"), 0);
    unsetenv("http_proxy");
    unsetenv("ALL_PROXY");
    setenv("NO_PROXY", "*", 1); /* nor what it says to leave out */
    setenv("no_proxy", "*", 1);
    set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
    CHECK_EQ(get(&rules, "127.0.0.1", &got), SL_OK);
    CHECK_EQ(server_lines(&proxy, "connected"), 1);
    unsetenv("NO_PROXY");
    unsetenv("no_proxy");
    server_stop(&proxy);
}

/* The last word is the socket's: rules that changed under a handle lead nowhere else. */
static void proxy__is_judged_again_at_the_socket(void)
{
    struct server proxy, elsewhere;
    struct sl_net_settings rules, moved;
    struct sl_err err = { 0 };
    int fd = -1;
    unsigned before = reached();

    CHECK(start_proxy(&proxy, NULL, NULL, NULL));
    CHECK(start_proxy(&elsewhere, NULL, NULL, NULL));
    set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
    set_proxy(&moved, "", "127.0.0.1", server_port(&elsewhere));
    struct sl_net *net = new_net(&rules, NULL);
    memcpy(rules.proxy, moved.proxy, sizeof rules.proxy);
    CHECK_EQ(sl_net_connect(net, "127.0.0.1", server_port(&bad), &fd, &err), SL_E_REFUSED);
    CHECK(strstr(err.text, "would bypass the network proxy") != NULL);
    rules.proxy[0] = '\0';
    CHECK(sl_net_connect(net, "127.0.0.1", server_port(&bad), &fd, NULL) != SL_OK);
    CHECK_EQ(fd, -1);
    CHECK_EQ(server_lines(&elsewhere, "connected"), 0);
    CHECK_EQ(reached() - before, 1);
    sl_net_free(net);
    server_stop(&proxy);
    server_stop(&elsewhere);
}

/* Beyond a proxy 127.0.0.1 is another machine. */
static void password__in_the_clear_stays_here(void)
{
    SL_AUTO_FREE(secret) *user = secret_of("anna"), *password = secret_of("geheim");
    static const char *const hosts[] = { "keeper.example", "127.0.0.1" };
    struct server proxy;
    struct sl_net_settings rules;
    struct asked got;
    char url[128];

    CHECK(start_proxy(&proxy, "keeper.example=127.0.0.1", NULL, NULL));
    set_proxy(&rules, "", "127.0.0.1", server_port(&proxy));
    struct sl_net *net = new_net(&rules, NULL);
    for (size_t i = 0; i < 2; i++) {
        struct sl_net_request q = { .url = url, .user = user, .password = password };
        snprintf(url, sizeof url, "http://%s:%u/basic", hosts[i], server_port(&bad));
        CHECK_EQ(ask_with(net, q, &got), SL_E_REFUSED);
        CHECK(strstr(got.err.text, "without encryption") != NULL);
        CHECK(strstr(got.err.text, "geheim") == NULL && strstr(got.err.text, "anna") == NULL);
        snprintf(url, sizeof url, "http://%s:%u/digest", hosts[i], server_port(&bad));
        CHECK_EQ(ask_with(net, q, &got), SL_OK);
        CHECK_EQ(got.a.status, 200);
    }
    sl_net_free(net);
    server_stop(&proxy);
}

static void proxy__of_garbage_gives_no_handle(void)
{
    static const char *const bad_ones[] = { "socks5://127.0.0.1:1", "socks5h://tor:9050", "x" };

    for (size_t i = 0; i < sizeof bad_ones / sizeof *bad_ones; i++) {
        struct sl_net_settings rules = { 0 };
        struct sl_net *net = NULL;
        snprintf(rules.proxy, sizeof rules.proxy, "%s", bad_ones[i]);
        CHECK_EQ(sl_net_new(sl_os_real(), &rules, NULL, &net, NULL), SL_E_USAGE);
        CHECK(net == NULL);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(proxy__is_given_names),
        CASE(proxy__down_is_the_end),
        CASE(proxy__asks_for_a_login),
        CASE(proxy__that_refuses_or_is_none),
        CASE(proxy__hears_what_libcurl_would_look_up_itself),
        CASE(proxy__of_the_environment_has_no_say),
        CASE(proxy__is_judged_again_at_the_socket),
        CASE(password__in_the_clear_stays_here),
        CASE(proxy__of_garbage_gives_no_handle),
    };
    static const char *const words[] = { "tests/net/bad_server.py", NULL };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK || !server_start(&bad, words)) {
        printf("Bail out! no server\n");
        return EXIT_FAILURE;
    }
    int status = check_run(cases, sizeof cases / sizeof *cases);
    server_stop(&bad);
    return status;
}
