/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How long a keeper is waited for, and that one which was silent is not waited for again.
 */
#include <arpa/inet.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/os.h"
#include "check.h"
#include "transfer/connector.h"

#define KEEPERS 4u

struct scene {
    struct sl_vault vault;
    struct sl_keeper_tracker *fleet;
    struct sl_connector way;
    atomic_uint asked[KEEPERS];
    size_t silent; /* this keeper answers when it is broken off */
};

static void scene_new(struct scene *s, enum sl_timeout_policy patience)
{
    *s = (struct scene){ .vault = { .need = 1, .keeper_count = KEEPERS }, .silent = KEEPERS };
    CHECK_EQ(sl_keeper_tracker_new(&s->fleet, NULL), SL_OK);
    s->vault.keeper_tracker = s->fleet;
    sl_connector_init(&s->way, sl_os_real(), &s->vault, patience);
}

static void scene_end(struct scene *s)
{
    sl_connector_clear(&s->way);
    sl_keeper_tracker_free(s->fleet);
}

/* ---- a server that takes connections and says nothing ---- */

static int listen_only(unsigned *port)
{
    struct sockaddr_in at = { .sin_family = AF_INET, .sin_addr = { htonl(INADDR_LOOPBACK) } };
    socklen_t len = sizeof at;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

    if (fd < 0 || bind(fd, (struct sockaddr *)&at, len) != 0 || listen(fd, 16) != 0 ||
        getsockname(fd, (struct sockaddr *)&at, &len) != 0)
        abort();
    *port = ntohs(at.sin_port);
    return fd;
}

/* That came since the last time. */
static unsigned connections(int fd)
{
    unsigned count = 0;

    for (int one; (one = accept(fd, NULL, NULL)) >= 0; count++)
        (void)close(one);
    return count;
}

static sl_rc note_nothing(void *who, const struct sl_object *name, uint64_t bytes,
                          struct sl_err *err)
{
    (void)who;
    (void)name;
    (void)bytes;
    (void)err;
    return SL_OK;
}

static sl_rc list(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct scene *s = who;
    SL_AUTO_FREE(keeper) *k = NULL;

    (void)hand;
    SL_TRY(sl_connector_open_keeper(&s->way, place, &k, err));
    return sl_keeper_list(k, SL_OBJECT_ENTRY, note_nothing, NULL, NULL, err);
}

static void silent_server__costs_one_patience_in_a_command(void)
{
    struct scene s;
    struct sl_connector_results a;
    unsigned port = 0;
    int fd = listen_only(&port);

    scene_new(&s, SL_TIMEOUT_INTERACTIVE);
    (void)snprintf(s.vault.keepers[0].url, sizeof s.vault.keepers[0].url, "dav://127.0.0.1:%u/x",
                   port);
    (void)snprintf(s.vault.keepers[0].labels, sizeof s.vault.keepers[0].labels, "tls=no");
    s.way.net.stall_ms = 300;
    const struct sl_connector_query all = { .keepers = 1,
                                            .workers_per_keeper = 1,
                                            .max_threads = KEEPERS,
                                            .query_keeper = list,
                                            .ctx = &s };
    for (unsigned journeys = 0; journeys < 3; journeys++) {
        sl_connector_query_keepers(&s.way, &all, &a);
        CHECK_EQ(a.rc[0], SL_E_RETRY);
        CHECK(a.cause[0].text[0] != '\0');
    }
    CHECK_EQ(connections(fd), 1);
    s.way.retry_unreachable = true; /* who only looks whether it is back does ask */
    sl_connector_query_keepers(&s.way, &all, &a);
    CHECK_EQ(connections(fd), 1);
    (void)close(fd);
    scene_end(&s);
}

/* ---- side by side ---- */

static sl_rc answer(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct scene *s = who;

    if (hand == 0)
        s->asked[place]++;
    while (place == s->silent && !s->way.net.is_cancelled(s->way.net.ctx))
        (void)usleep(1000);
    return place == s->silent ? sl_fail(err, SL_E_CANCELLED, "stopped") : SL_OK;
}

static void glance__does_not_wait_for_who_is_much_later(void)
{
    struct scene s;
    struct sl_connector_results a;

    scene_new(&s, SL_TIMEOUT_SKIP_SLOW);
    s.silent = 2;
    const struct sl_connector_query all = { .keepers = UINT32_MAX,
                                            .workers_per_keeper = 2,
                                            .max_threads = 2 * KEEPERS,
                                            .query_keeper = answer,
                                            .ctx = &s };
    sl_connector_query_keepers(&s.way, &all, &a);
    for (size_t i = 0; i < KEEPERS; i++) {
        CHECK_EQ(a.rc[i], i == s.silent ? SL_E_RETRY : SL_OK);
        CHECK_EQ(s.asked[i], 1);
    }
    CHECK(!s.way.cancelled); /* the next who goes this way is not broken off */
    scene_end(&s);
}

static void each__asks_in_order_and_only_whom_it_should(void)
{
    struct scene s;
    struct sl_connector_results a;

    scene_new(&s, SL_TIMEOUT_INTERACTIVE);
    const struct sl_connector_query all = { .keepers = 1u << 1 | 1u << 3,
                                            .workers_per_keeper = 1,
                                            .max_threads = 1,
                                            .query_keeper = answer,
                                            .ctx = &s };
    sl_connector_query_keepers(&s.way, &all, &a);
    for (size_t i = 0; i < KEEPERS; i++)
        CHECK_EQ(s.asked[i], i % 2);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(silent_server__costs_one_patience_in_a_command),
        CASE(glance__does_not_wait_for_who_is_much_later),
        CASE(each__asks_in_order_and_only_whom_it_should),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
