/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What takes too long, in tests' short times: silence, drips, a stop, limits of bytes per second,
 * back-off. Real time is checked against lower bounds only.
 */
#include "fake/simulated_clock.h"
#include "net/fixture.h"

#define HANG_MS (SL_NET_STALL_MS * 3 / 4) /* so that the default timeout passes no case */

static struct server bad;

static const char *at(const char *path)
{
    static char urls[8][256]; /* the last eight are good at once */
    static unsigned turn;
    char *url = urls[turn++ % 8];

    snprintf(url, sizeof urls[0], "http://127.0.0.1:%u%s", server_port(&bad), path);
    return url;
}

static sl_rc get(const struct sl_net_settings *rules, const char *path, struct asked *got)
{
    struct sl_net *net = new_net(rules, NULL);
    sl_rc rc = ask_with(net, (struct sl_net_request){ .url = at(path) }, got);

    sl_net_free(net);
    return rc;
}

static bool stop_after(void *who)
{
    return now_ms() >= *(uint64_t *)who;
}

/* A byte now and then is no answer either. How long a drip is borne is not looked at: a server that
 * stalls under load is silent as well. */
static void silence_and_drips__are_dropped(void)
{
    static const char *const paths[] = { "/silence", "/silence-body", "/drip-line/100",
                                         "/drip-head/100", "/drip-body/100" };
    uint64_t late = 0; /* an end also where nothing drops it */
    struct sl_net_settings rules = {
        .tries = 1, .stall_ms = 1000, .is_cancelled = stop_after, .ctx = &late
    };

    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        struct asked got;
        uint64_t began = now_ms();
        late = began + HANG_MS;
        CHECK_EQ(get(&rules, paths[i], &got), SL_E_RETRY);
        CHECK(now_ms() - began >= 1000);
        tell(paths[i], &got);
    }
}

static struct sl_net *net_in(const struct sl_os *os, const struct sl_net_settings *rules)
{
    struct sl_net *net = NULL;

    CHECK_EQ(sl_net_new(os, rules, NULL, &net, NULL), SL_OK);
    return net;
}

static bool stop_once_waiting(void *who)
{
    return slept_ms > 0 || stop_after(who);
}

/* The clock moves only in a sleep, so no timeout can end these requests. */
static void stop__ends_a_wait(void)
{
    static const char *const paths[] = { "/silence", "/busy/9/60", "/drip-body/100" };

    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        uint64_t when = now_ms() + 300;
        struct sl_net_settings rules = { .is_cancelled = stop_once_waiting, .ctx = &when };
        const struct sl_os os = still_world();
        struct sl_net *net = net_in(&os, &rules);
        struct asked got;
        (void)ask_with(net, (struct sl_net_request){ .url = at(paths[i]), .is_idempotent = true },
                       &got);
        CHECK_EQ(got.rc, SL_E_CANCELLED);
        CHECK(stop_once_waiting(&when));
        CHECK(slept_ms <= 1000); /* of the 60 s in Retry-After */
        sl_net_free(net);
    }
}

/* ---- who waits hears of it ---- */

#define FASTER 20u /* minutes are seconds there */

static uint64_t fast_ns(void *self)
{
    (void)self;
    return sl_os_real()->monotonic_ns(sl_os_real()->self) * FASTER;
}

static struct {
    unsigned times, first_s;
    char where[64];
} heard;

static void hear(void *who, const char *where, unsigned seconds)
{
    CHECK(who == &heard);
    if (heard.times++ == 0)
        heard.first_s = seconds;
    (void)snprintf(heard.where, sizeof heard.where, "%s", where);
}

static bool was_told(void *who)
{
    (void)who;
    return heard.times > 0;
}

/* Small requests get through; the server reads nothing of a large one. It is told long before the
 * patience ends, and not of what ends sooner. */
static void quiet__is_told_while_it_lasts(void)
{
    static uint8_t body[8u << 20];
    struct sl_view piece = { body, sizeof body };
    struct sl_os os = *sl_os_real();
    struct sl_net_settings rules = { .tries = 1,
                                     .stall_ms = 1200000, /* whoever is told stops it before */
                                     .is_cancelled = was_told,
                                     .on_stall = hear,
                                     .stall_ctx = &heard };
    struct asked got;

    const struct sl_os still = still_world(); /* the machine may be busy */
    struct sl_net *net = net_in(&still, &rules);
    CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = at("/ok/1000") }, &got), SL_OK);
    CHECK_EQ(heard.times, 0);
    sl_net_free(net);
    os.monotonic_ns = fast_ns;
    net = net_in(&os, &rules);
    struct sl_net_request q = {
        .method = "PUT", .url = at("/silence"), .body = &piece, .body_count = 1
    };
    CHECK_EQ(ask_with(net, q, &got), SL_E_CANCELLED);
    CHECK(heard.times >= 1 && heard.first_s >= 10);
    CHECK(strncmp(heard.where, "127.0.0.1:", 10) == 0);
    sl_net_free(net);
}

/* Two handles, one after the other, share what the first used up. A quarter of a second is what an
 * idle line may make up for. */
static void limit__holds_down_and_up(void)
{
    static uint8_t body[300000];
    struct sl_os os = still_world();
    struct sl_net_rate_limiter pace = { 0 };
    struct sl_net_settings rules = { .down_bytes_s = 200000,
                                     .up_bytes_s = 150000,
                                     .rate_limiter = &pace };
    struct sl_net *net = net_in(&os, &rules), *other = net_in(&os, &rules);
    struct sl_view piece = { body, sizeof body };
    struct asked got;

    CHECK_EQ(ask_with(net, (struct sl_net_request){ .url = at("/ok/200000") }, &got), SL_OK);
    CHECK_EQ(ask_with(other, (struct sl_net_request){ .url = at("/ok/200000") }, &got), SL_OK);
    CHECK(slept_ms >= 1700 && slept_ms <= 2000);
    CHECK_EQ(got.len, 200000);
    slept_ms = 0;
    struct sl_net_request q = {
        .method = "PUT", .url = at("/echo"), .body = &piece, .body_count = 1
    };
    CHECK_EQ(ask_with(net, q, &got), SL_OK);
    CHECK(slept_ms >= 1700 && slept_ms <= 2000);
    CHECK(strstr(got.text, " 300000") != NULL);
    sl_net_free(net);
    sl_net_free(other);
    CHECK_EQ(
        sl_net_new(sl_os_real(), &(struct sl_net_settings){ .up_bytes_s = 1 }, NULL, &net, NULL),
        SL_E_USAGE);
}

/* What we hold back ourselves is no silence and no slowness of the server. */
static void limit__is_no_silence(void)
{
    struct sl_net_rate_limiter pace = { 0 };
    struct sl_net_settings rules = {
        .tries = 1, .stall_ms = 3000, .down_bytes_s = 3000, .rate_limiter = &pace
    };
    struct asked got;

    CHECK_EQ(get(&rules, "/ok/40000", &got), SL_OK);
    tell("held back", &got);
    CHECK_EQ(got.len, 40000);
}

static uint64_t dice;

static int fake_random(void *self, void *to, size_t count)
{
    (void)self;
    memset(to, (int)dice, count);
    return 0;
}

static bool stop_now(void *who)
{
    (void)who;
    return true;
}

static void back_off__grows_and_ends_at_a_minute(void)
{
    static const unsigned most_ms[] = { 1000, 2000, 4000, 8000, 16000, 32000, 60000, 60000 };
    struct sl_os os = still_world();

    os.random = fake_random;
    for (unsigned i = 0; i < 2 * sizeof most_ms / sizeof *most_ms; i++) {
        slept_ms = 0;
        dice = i * 37;
        CHECK_EQ(sl_net_back_off(&os, NULL, i / 2 + 1, NULL), SL_OK);
        CHECK(slept_ms >= most_ms[i / 2] / 2 && slept_ms <= most_ms[i / 2]);
    }
    slept_ms = 0;
    CHECK_EQ(sl_net_back_off(&os, NULL, 4000000000u, NULL), SL_OK);
    CHECK(slept_ms <= 60000);
    struct sl_net_settings rules = { .is_cancelled = stop_now };
    slept_ms = 0;
    CHECK_EQ(sl_net_back_off(&os, &rules, 9, NULL), SL_E_CANCELLED);
    CHECK_EQ(slept_ms, 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(silence_and_drips__are_dropped), CASE(stop__ends_a_wait),
        CASE(quiet__is_told_while_it_lasts),  CASE(limit__holds_down_and_up),
        CASE(limit__is_no_silence),           CASE(back_off__grows_and_ends_at_a_minute),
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
