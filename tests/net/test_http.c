/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asking over HTTP, of a server that behaves as badly as it is told to (bad_server.py): what is
 * sent, what is taken, what is tried again, and what leaves this machine of a login.
 */
#include "net/fixture.h"

static struct server bad;
static struct sl_net *net;                           /* tries as often as it likes */
static struct sl_net_settings once = { .tries = 1 }; /* for what fails */
static struct sl_net *net_once;

static const char *at(const char *path)
{
    static char urls[8][256]; /* the last eight are good at once */
    static unsigned turn;
    char *url = urls[turn++ % 8];

    snprintf(url, sizeof urls[0], "http://127.0.0.1:%u%s", server_port(&bad), path);
    return url;
}

#define POURED_MIB_MAX 128u /* more than the socket buffers hold of an answer that nobody reads */

static unsigned counted(const char *path)
{
    struct asked got;
    char line[256];

    (void)ask_with(net, (struct sl_net_request){ .url = at("/count"), .is_idempotent = true },
                   &got);
    snprintf(line, sizeof line, "\n%s ", path);
    const char *found = strstr(got.text, line);
    return found != NULL ? (unsigned)strtoul(found + strlen(line), NULL, 10) : 0;
}

static void body__comes_whole_and_bounded(void)
{
    uint8_t to[1000];
    struct asked got;
    struct sl_net_request q = { .url = at("/ok/1000"), .buffer = to, .capacity = sizeof to };

    CHECK_EQ(ask_with(net, q, &got), SL_OK);
    CHECK_EQ(got.a.status, 200);
    CHECK_EQ(got.a.bytes, 1000);
    CHECK_EQ(got.a.length, 1000);
    for (size_t i = 0; i < sizeof to; i++)
        CHECK(to[i] == i % 251);
    q.capacity = 999;
    to[999] = 77;
    got.a.status = 5;
    CHECK_EQ(ask_with(net, q, &got), SL_E_BROKEN);
    CHECK_EQ(to[999], 77);
    CHECK_EQ(got.a.status, 0); /* untouched */
    q.capacity = 1000;
    q.url = at("/ok/10");
    CHECK_EQ(ask_with(net, q, &got), SL_OK);
    CHECK_EQ(got.a.bytes, 10);
}

static void body__too_long_is_left_at_once(void)
{
    static const char *const paths[] = { "/endless", "/endless-chunked", "/huge", "/ok/1048577" };

    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        struct asked got;
        unsigned before = counted("poured");
        CHECK_EQ(ask_with(net_once, (struct sl_net_request){ .url = at(paths[i]) }, &got),
                 SL_E_BROKEN);
        CHECK(counted("poured") - before < POURED_MIB_MAX);
        if (got.rc != SL_E_BROKEN)
            tell(paths[i], &got);
    }
}

static void body__that_nobody_wants_is_cut_and_the_answer_stands(void)
{
    uint8_t small[4] = { 0 };
    struct asked got;
    struct sl_net_request q = { .url = at("/huge/404"), .buffer = small, .capacity = sizeof small };
    struct sl_net_response a;

    CHECK_EQ(ask_with(net_once, q, &got), SL_OK);
    CHECK_EQ(got.a.status, 404);
    q.url = at("/status/403"); /* its line is longer than 4 bytes */
    CHECK_EQ(ask_with(net_once, q, &got), SL_OK);
    CHECK_EQ(got.a.status, 403);
    CHECK_EQ(got.a.bytes, 4);
    CHECK(memcmp(small, "a li", 4) == 0);
    struct sl_net_request none = { .method = "GET", .url = at("/ok/5000") };
    CHECK_EQ(sl_net_send_http_with_retries(net_once, &none, &a, NULL), SL_OK);
    CHECK_EQ(a.bytes, 0);
    none.url = at("/endless");
    CHECK_EQ(sl_net_send_http_with_retries(net_once, &none, &a, NULL), SL_E_BROKEN);
}

static void methods__are_sent_as_they_are_and_paths_too(void)
{
    static const char *const methods[] = { "GET", "MKCOL", "PROPFIND", "DELETE", "OPTIONS" };
    static const char *const headers[] = { "X-One: 1", "If-None-Match: *" };
    struct sl_view pieces[] = { { (const uint8_t *)"hel", 3 },
                                { NULL, 0 },
                                { (const uint8_t *)"lo", 2 } };
    struct asked got;

    for (size_t i = 0; i < sizeof methods / sizeof *methods; i++) {
        char line[64];
        struct sl_net_request q = { .method = methods[i],
                                    .url = at("/echo/a/../b//c%2f?x=1"),
                                    .headers = headers,
                                    .header_count = 2 };
        CHECK_EQ(ask_with(net, q, &got), SL_OK);
        snprintf(line, sizeof line, "%s /echo/a/../b//c%%2f?x=1 HTTP/1.1\n", methods[i]);
        CHECK(strncmp(got.text, line, strlen(line)) == 0);
        CHECK(strstr(got.text, "\nX-One: 1\n") != NULL);
        CHECK(strstr(got.text, "\nIf-None-Match: *\n") != NULL);
        CHECK(strstr(got.text, "Expect") == NULL && strstr(got.text, "User-Agent") == NULL);
        q.body = pieces;
        q.body_count = 3;
        CHECK_EQ(ask_with(net, q, &got), SL_OK);
        CHECK(strncmp(got.text, line, strlen(line)) == 0);
        CHECK(strstr(got.text,
                     "2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824 5") != NULL);
    }
    struct sl_net_request q = { .method = "HEAD", .url = at("/ok/123456") };
    CHECK_EQ(ask_with(net, q, &got), SL_OK);
    CHECK_EQ(got.a.length, 123456);
    CHECK_EQ(got.len, 0);
    q.method = "PUT"; /* of nothing */
    q.url = at("/echo");
    CHECK_EQ(ask_with(net, q, &got), SL_OK);
    CHECK(strstr(got.text, "Content-Length: 0\n") != NULL);
    CHECK(strcmp(got.a.etag, "\"e\"") == 0);
}

static void connection__is_kept(void)
{
    struct sl_net *fresh = new_net(NULL, NULL);
    struct asked got, again;

    (void)ask_with(fresh, (struct sl_net_request){ .url = at("/count") }, &got);
    for (int i = 0; i < 5; i++)
        (void)ask_with(fresh, (struct sl_net_request){ .url = at("/ok/9") }, &again);
    (void)ask_with(fresh, (struct sl_net_request){ .url = at("/count") }, &again);
    CHECK(strncmp(got.text, again.text, strcspn(got.text, "\n")) == 0);
    sl_net_free(fresh);
}

static void redirect__is_an_answer(void)
{
    struct asked got;

    CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = at("/redirect/file") }, &got), SL_OK);
    CHECK_EQ(got.a.status, 302);
    CHECK(strcmp(got.a.location, "file:///etc/passwd") == 0);
    CHECK(strcmp(got.text, "there") == 0);
    CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = at("/redirect/other") }, &got), SL_OK);
    CHECK_EQ(got.a.status, 302);
}

static void nonsense__is_broken_and_cuts_may_pass(void)
{
    static const struct {
        const char *path;
        sl_rc rc;
    } cases[] = {
        { "/garbage", SL_E_BROKEN }, { "/http09", SL_E_BROKEN },  { "/no-status", SL_E_BROKEN },
        { "/flood", SL_E_BROKEN },   { "/interim", SL_E_BROKEN }, { "/long-header", SL_E_BROKEN },
        { "/cut", SL_E_RETRY },      { "/reset", SL_E_RETRY },    { "/drop/9", SL_E_RETRY },
    };

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct asked got;
        sl_rc rc = ask_with(net_once, (struct sl_net_request){ .url = at(cases[i].path) }, &got);
        CHECK_EQ(rc, cases[i].rc);
        tell(cases[i].path, &got);
        CHECK(strstr(got.err.text, "127.0.0.1") != NULL);
    }
}

static void requests__that_cannot_be_are_refused(void)
{
    static const char *const urls[] = { "ftp://127.0.0.1/", "file:///etc/passwd",
                                        "nonsense",         "http://u:geheim@127.0.0.1/",
                                        "http:///x",        "" };
    static const char *const split[] = { "X: geheim\r\nY: 1" };
    struct asked got;

    for (size_t i = 0; i < sizeof urls / sizeof *urls; i++) {
        CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = urls[i] }, &got), SL_E_USAGE);
        CHECK(strstr(got.err.text, "geheim") == NULL);
    }
    struct sl_net_request q = { .url = at("/echo"), .headers = split, .header_count = 1 };
    CHECK_EQ(ask_with(net, q, &got), SL_E_USAGE);
    CHECK(strstr(got.err.text, "geheim") == NULL);
    q = (struct sl_net_request){ .url = at("/echo"), .method = "GET /x" };
    CHECK_EQ(ask_with(net, q, &got), SL_E_USAGE);
}

static void messages__hide_what_a_url_hides(void)
{
    static const char *const secret[] = { "Authorization: geheim" };
    struct asked got;
    struct sl_net_request q = { .url = at("/cut?signature=geheim"),
                                .headers = secret,
                                .header_count = 1 };

    CHECK_EQ(ask_with(net_once, q, &got), SL_E_RETRY);
    CHECK(strstr(got.err.text, "geheim") == NULL && strstr(got.err.text, "signature") == NULL);
    q.url = "http://127.0.0.1:1/?signature=geheim";
    CHECK_EQ(ask_with(net_once, q, &got), SL_E_RETRY);
    CHECK(strstr(got.err.text, "geheim") == NULL && strstr(got.err.text, "127.0.0.1:1") != NULL);
}

static void again__brings_an_upload_whole(void)
{
    static uint8_t big[3000000];
    struct sl_view pieces[] = { { big, 1000001 }, { big + 1000001, sizeof big - 1000001 } };
    struct asked got;
    struct sl_net_request q = { .method = "PUT",
                                .url = at("/busy/1/1"),
                                .body = pieces,
                                .body_count = 2,
                                .is_idempotent = true };
    uint8_t sum[SL_SHA256_BYTES];
    char hex[2 * sizeof sum + 16];

    for (size_t i = 0; i < sizeof big; i++)
        big[i] = (uint8_t)(i * 7 + i / 1000);
    sl_sha256_of((struct sl_view){ big, sizeof big }, sum);
    for (size_t i = 0; i < sizeof sum; i++)
        snprintf(hex + 2 * i, 3, "%02x", sum[i]);
    snprintf(hex + 2 * sizeof sum, 16, " %zu", sizeof big);
    uint64_t began = now_ms();
    CHECK_EQ(ask_with(net, q, &got), SL_OK);
    CHECK_EQ(got.a.status, 200);
    CHECK(now_ms() - began >= 1000); /* Retry-After */
    CHECK(strstr(got.text, hex) != NULL);
    CHECK_EQ(counted("/busy/1/1"), 2);
    q.url = at("/drop/1");
    CHECK_EQ(ask_with(net, q, &got), SL_OK);
    CHECK(strstr(got.text, hex) != NULL);
}

static void again__is_only_where_it_helps(void)
{
    static const unsigned answers[] = { 400, 401, 403, 404, 409, 412, 416 };
    static const unsigned passing[] = { 408, 429, 500, 502, 503 };
    struct sl_net_settings two = { .tries = 2 };
    struct sl_net *twice = new_net(&two, NULL);
    struct asked got;
    char path[64];

    for (size_t i = 0; i < sizeof answers / sizeof *answers; i++) {
        snprintf(path, sizeof path, "/status/%u?again", answers[i]);
        CHECK_EQ(ask_with(twice, (struct sl_net_request){ .url = at(path), .is_idempotent = true },
                          &got),
                 SL_OK);
        CHECK_EQ(got.a.status, answers[i]);
        CHECK_EQ(counted(path), 1);
    }
    for (size_t i = 0; i < sizeof passing / sizeof *passing; i++) {
        snprintf(path, sizeof path, "/status/%u?again", passing[i]);
        CHECK_EQ(ask_with(twice, (struct sl_net_request){ .url = at(path), .is_idempotent = true },
                          &got),
                 SL_OK);
        CHECK_EQ(got.a.status, passing[i]); /* an answer still, in the end */
        CHECK_EQ(counted(path), 2);
        CHECK_EQ(got.len, strlen("a line of text\n")); /* not twice */
    }
    snprintf(path, sizeof path, "/status/503?not-again");
    CHECK_EQ(ask_with(twice, (struct sl_net_request){ .url = at(path) }, &got), SL_OK);
    CHECK_EQ(counted(path), 1);
    sl_net_free(twice);
}

/* libcurl likes to repeat by itself what it sent over a connection that turned out dead. */
static void again__is_never_libcurls_choice(void)
{
    struct asked got;

    CHECK_EQ(ask_with(net_once, (struct sl_net_request){ .url = at("/ok/1") }, &got), SL_OK);
    CHECK_EQ(ask_with(net_once, (struct sl_net_request){ .url = at("/drop/9?once") }, &got),
             SL_E_RETRY);
    CHECK_EQ(counted("/drop/9?once"), 1);
    CHECK_EQ(ask_with(net_once, (struct sl_net_request){ .url = at("/leave") }, &got), SL_OK);
    CHECK_EQ(ask_with(net_once,
                      (struct sl_net_request){ .url = at("/ok/1"), .is_idempotent = true }, &got),
             SL_OK);
}

static void login__by_basic_or_digest(void)
{
    SL_AUTO_FREE(secret) *user = secret_of("anna");
    SL_AUTO_FREE(secret) *good = secret_of("geheim"), *wrong = secret_of("falsch");
    static const char *const paths[] = { "/basic", "/digest" };
    struct sl_view body = { (const uint8_t *)"hello", 5 };

    for (size_t i = 0; i < 2; i++) {
        struct sl_net *fresh = new_net(NULL, NULL);
        struct asked got;
        struct sl_net_request q = { .method = "PUT",
                                    .url = at(paths[i]),
                                    .body = &body,
                                    .body_count = 1,
                                    .user = user,
                                    .password = good };
        CHECK_EQ(ask_with(fresh, q, &got), SL_OK);
        CHECK_EQ(got.a.status, 200);
        CHECK(strstr(got.text, "9824 5") != NULL); /* the body arrived, though asked twice */
        unsigned before = counted(paths[i]);
        CHECK_EQ(ask_with(fresh, q, &got), SL_OK);
        CHECK_EQ(got.a.status, 200);
        CHECK_EQ(counted(paths[i]) - before, 1); /* known by now */
        q.password = wrong;
        CHECK_EQ(ask_with(fresh, q, &got), SL_OK);
        CHECK_EQ(got.a.status, 401);
        q.user = NULL; /* and the handle forgot it */
        CHECK_EQ(ask_with(fresh, q, &got), SL_OK);
        CHECK_EQ(got.a.status, 401);
        sl_net_free(fresh);
    }
    struct asked got;
    struct sl_net_request q = { .url = at("/basic-big"), .user = user, .password = wrong };
    unsigned before = counted("poured");
    CHECK(ask_with(net_once, q, &got) == SL_E_BROKEN || got.a.status == 401);
    CHECK(counted("poured") - before < POURED_MIB_MAX);
}

static void login__of_impossible_words_is_refused(void)
{
    SL_AUTO_FREE(secret) *colon = secret_of("an:na"), *good = secret_of("geheim");
    struct asked got;

    CHECK_EQ(
        ask_with(net,
                 (struct sl_net_request){ .url = at("/basic"), .user = colon, .password = good },
                 &got),
        SL_E_USAGE);
    CHECK(strstr(got.err.text, "an:na") == NULL);
}

static void trouble__has_words(void)
{
    struct asked got;

    CHECK_EQ(ask_with(net_once, (struct sl_net_request){ .url = "http://127.0.0.1:1/" }, &got),
             SL_E_RETRY);
    CHECK(strstr(got.err.text, "refused") != NULL);
    CHECK_EQ(ask_with(net_once, (struct sl_net_request){ .url = "http://x.invalid/" }, &got),
             SL_E_RETRY);
    CHECK(strstr(got.err.text, "name") != NULL);
    tell("name", &got);
}

static void stream__is_connected_and_bare(void)
{
    struct sl_err err = { 0 };
    char text[64] = "";
    int fd = -1;

    CHECK_EQ(sl_net_connect(net, "127.0.0.1", server_port(&bad), &fd, &err), SL_OK);
    CHECK(fd >= 0 && (fcntl(fd, F_GETFL) & O_NONBLOCK) != 0);
    CHECK((fcntl(fd, F_GETFD) & FD_CLOEXEC) != 0);
    CHECK(write(fd, "GET /ok/3 HTTP/1.1\r\n\r\n", 22) == 22);
    struct pollfd wait = { .fd = fd, .events = POLLIN };
    CHECK_EQ(poll(&wait, 1, 10000), 1);
    CHECK(read(fd, text, sizeof text - 1) > 0 && strncmp(text, "HTTP/1.1 200", 12) == 0);
    CHECK_EQ(sl_net_connect(net_once, "127.0.0.1", 1, &fd, &err), SL_E_RETRY);
    CHECK_EQ(sl_net_connect(net_once, "h/x", 80, &fd, &err), SL_E_USAGE);
    CHECK_EQ(sl_net_connect(net_once, "u@h", 80, &fd, &err), SL_E_USAGE);
    CHECK_EQ(sl_net_connect(net_once, "127.0.0.1", 0, &fd, &err), SL_E_USAGE);
    CHECK_EQ(sl_net_connect(net_once, "127.0.0.1", 65536, &fd, &err), SL_E_USAGE);
}

/* With fewer connections than keepers none outlives its request. A stream is what SSH lives on. */
static void stream__stays_where_connections_are_brief(void)
{
    static const struct sl_net_settings brief = { .tries = 1, .no_keep_alive = true };
    struct sl_net *few = new_net(&brief, NULL);
    struct sl_err err = { 0 };
    int fd = -1;

    for (int i = 0; i < 2; i++) {
        CHECK_EQ(sl_net_connect(few, "127.0.0.1", server_port(&bad), &fd, &err), SL_OK);
        CHECK(write(fd, "GET /ok/3 HTTP/1.1\r\n\r\n", 22) == 22);
        struct pollfd wait = { .fd = fd, .events = POLLIN };
        CHECK(poll(&wait, 1, 10000) == 1 && wait.revents == POLLIN);
    }
    sl_net_free(few);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(body__comes_whole_and_bounded),
        CASE(body__too_long_is_left_at_once),
        CASE(body__that_nobody_wants_is_cut_and_the_answer_stands),
        CASE(methods__are_sent_as_they_are_and_paths_too),
        CASE(connection__is_kept),
        CASE(redirect__is_an_answer),
        CASE(nonsense__is_broken_and_cuts_may_pass),
        CASE(requests__that_cannot_be_are_refused),
        CASE(messages__hide_what_a_url_hides),
        CASE(again__brings_an_upload_whole),
        CASE(again__is_only_where_it_helps),
        CASE(again__is_never_libcurls_choice),
        CASE(login__by_basic_or_digest),
        CASE(login__of_impossible_words_is_refused),
        CASE(trouble__has_words),
        CASE(stream__is_connected_and_bare),
        CASE(stream__stays_where_connections_are_brief),
    };
    static const char *const words[] = { "tests/net/bad_server.py", NULL };

    signal(SIGPIPE, SIG_DFL); /* libcurl must not bring one */
    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK || !server_start(&bad, words)) {
        printf("Bail out! no server\n");
        return EXIT_FAILURE;
    }
    net = new_net(NULL, NULL);
    net_once = new_net(&once, NULL);
    int status = check_run(cases, sizeof cases / sizeof *cases);
    sl_net_free(net);
    sl_net_free(net_once);
    server_stop(&bad);
    return status;
}
