/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Requests while the computer sleeps and wakes up. The test moves both clocks itself.
 */
#include "fake/simulated_clock.h"
#include "net/fixture.h"

#define SECOND UINT64_C(1000000000)
#define HOUR   (3600 * SECOND)

static struct server bad;
static uint64_t suspended_ns;
static struct sl_os os;
static struct sl_net_sleep_record record;
static struct sl_net_settings rules;

static uint64_t read_suspended(void *self)
{
    (void)self;
    return suspended_ns;
}

/* One try for each request, so that every further one is due to a sleep. */
static struct sl_net *begin(void)
{
    struct sl_net *net = NULL;

    os = still_world();
    os.suspended_ns = read_suspended;
    suspended_ns = HOUR; /* before this command began */
    sl_net_init_sleep_record(&os, &record);
    rules = (struct sl_net_settings){ .tries = 1, .sleep_record = &record };
    CHECK_EQ(sl_net_new(&os, &rules, NULL, &net, NULL), SL_OK);
    return net;
}

static sl_rc get(struct sl_net *net, const char *path, bool again, struct asked *got)
{
    char url[256];

    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u%s", server_port(&bad), path);
    return ask_with(net, (struct sl_net_request){ .url = url, .is_idempotent = again }, got);
}

static void request__is_repeated_until_the_network_is_back(void)
{
    SL_AUTO_FREE(net) *net = begin();
    struct asked got;

    CHECK_EQ(get(net, "/drop/12", true, &got), SL_E_RETRY);
    CHECK_EQ(slept_ms, 0);
    suspended_ns += SECOND;
    CHECK_EQ(get(net, "/drop/12", true, &got), SL_OK);
    CHECK(slept_ms > 0 && slept_ms <= UINT64_C(2000) * 11);
}

static void request__fails_a_minute_after_each_sleep(void)
{
    SL_AUTO_FREE(net) *net = begin();
    struct asked got;

    for (unsigned i = 0; i < 2; i++) {
        suspended_ns += HOUR;
        slept_ms = 0;
        CHECK_EQ(get(net, "/drop/1000", true, &got), SL_E_RETRY);
        CHECK(slept_ms >= SL_NET_WAKE_MS && slept_ms <= SL_NET_WAKE_MS + 2000);
    }
    slept_ms = 0;
    CHECK_EQ(get(net, "/drop/1000", true, &got), SL_E_RETRY);
    suspended_ns += HOUR;
    rules.optional = true;
    CHECK_EQ(get(net, "/drop/1000", true, &got), SL_E_RETRY);
    CHECK_EQ(slept_ms, 0);
}

static uint64_t moved_ns;
static unsigned waits_after_progress;

static void sleep_and_see_progress(void *self, unsigned ms)
{
    waits_after_progress += moved_ns != 0 ? 1 : 0;
    still_sleep_ms(self, ms);
}

/* Otherwise a server that accepts and hangs up would delay an offload that does not need it. */
static void tries__that_fail_after_a_sleep_are_no_progress(void)
{
    SL_AUTO_FREE(net) *net = begin();
    struct asked got;

    os.sleep_ms = sleep_and_see_progress;
    rules.progress_ns = &moved_ns;
    suspended_ns += HOUR;
    CHECK_EQ(get(net, "/busy/3", true, &got), SL_OK);
    CHECK(slept_ms > 0 && moved_ns != 0);
    CHECK_EQ(waits_after_progress, 0);
}

/* The process is stopped for an hour; after that, time passes in steps too short to be a sleep. */
static bool stop_for_an_hour(void *who)
{
    unsigned *calls = who;

    still_ns += ++*calls == 1 ? HOUR : 2 * SECOND;
    return false;
}

static void connection__that_died_in_a_stop_is_dropped_in_seconds(void)
{
    SL_AUTO_FREE(net) *net = begin();
    const uint64_t woke_ns = still_ns + HOUR;
    unsigned calls = 0;
    struct asked got;

    rules.is_cancelled = stop_for_an_hour;
    rules.ctx = &calls;
    CHECK_EQ(get(net, "/silence", false, &got), SL_E_RETRY);
    CHECK(strstr(got.err.text, "lost while this computer was asleep") != NULL);
    CHECK(still_ns >= woke_ns + 5 * SECOND && still_ns < woke_ns + 30 * SECOND);
    CHECK(sl_net_has_just_woken(&os, &rules));
}

static unsigned long connections(struct sl_net *net)
{
    struct asked got;

    CHECK_EQ(get(net, "/count", true, &got), SL_OK);
    return strtoul(got.text + strlen("connections "), NULL, 10);
}

static void connection__that_was_idle_in_a_sleep_is_not_used_again(void)
{
    SL_AUTO_FREE(net) *net = begin();
    const unsigned long before = connections(net);

    still_ns += HOUR; /* nobody waited: that is no sleep */
    CHECK_EQ(connections(net), before);
    suspended_ns += HOUR;
    CHECK_EQ(connections(net), before + 1);
    CHECK_EQ(connections(net), before + 1);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(request__is_repeated_until_the_network_is_back),
        CASE(request__fails_a_minute_after_each_sleep),
        CASE(tries__that_fail_after_a_sleep_are_no_progress),
        CASE(connection__that_died_in_a_stop_is_dropped_in_seconds),
        CASE(connection__that_was_idle_in_a_sleep_is_not_used_again),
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
