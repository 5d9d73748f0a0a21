/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An SFTP session that dies while the computer sleeps. The test moves both clocks itself.
 */
#include <signal.h>

#include "fake/same_thread_transport.h"
#include "fake/simulated_clock.h"
#include "keeper/objects.h"
#include "keeper/with_sshd.h"
#include "net/net.h"

static uint64_t suspended_ns;

static uint64_t read_suspended(void *self)
{
    (void)self;
    return suspended_ns;
}

static void start_server_late(void *self, unsigned ms)
{
    bool early = slept_ms < 20000;

    still_sleep_ms(self, ms);
    if (early && slept_ms >= 20000)
        CHECK_EQ(server("start"), 0);
}

static void put__goes_on_when_the_network_is_back_after_a_sleep(void)
{
    struct sl_os os = still_world();
    struct sl_net_sleep_record record = { 0 };
    struct sl_net_settings rules = { .tries = 1, .sleep_record = &record };
    struct sl_keeper_config at = { .os = &os,
                                   .net = &rules,
                                   .url = url,
                                   .labels = labels,
                                   .credentials = words,
                                   .folder = &OBJECTS_FOLDER,
                                   .create = true };
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 9);
    SL_AUTO_FREE(keeper) *k = NULL; /* freed before `os` and `rules` end */

    os.suspended_ns = read_suspended;
    os.sleep_ms = start_server_late;
    CHECK_EQ(sl_keeper_open(&at, &k, NULL), SL_OK);
    if (k == NULL)
        return;
    CHECK_EQ(server("stop"), 0);
    suspended_ns += 3600000000000ull;
    CHECK_EQ(object_put(k, &o, 0, NULL), SL_OK);
    CHECK_EQ(object_get(k, &o, 0), SL_OK);
    CHECK(slept_ms >= 20000);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(put__goes_on_when_the_network_is_back_after_a_sleep),
    };

    (void)signal(SIGPIPE, SIG_IGN);
    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    start();
    if (why_not != NULL) {
        printf("1..0 # SKIP %s\n", why_not);
        folder_remove(dir);
        return EXIT_SUCCESS;
    }
    int bad = check_run(cases, sizeof cases / sizeof *cases);
    bad |= server("stop");
    sl_secret_free(words);
    folder_remove(dir);
    return bad;
}
