/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A line that dies for a while, on a clock that the test turns: the connection lives on, and is
 * made to try again soon.
 */
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include "fake/simulated_clock.h"
#include "net/fixture.h"
#include "net/internal.h"

#define SECOND UINT64_C(1000000000)

/* How long Linux gives this connection, and with that the longest time until its next try. */
static unsigned given_ms(int fd)
{
    unsigned ms = 0;
    socklen_t len = sizeof ms;

    CHECK_EQ(getsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &ms, &len), 0);
    return ms;
}

static void connection__outlasts_an_hour_without_a_line(void)
{
    struct sl_os os = still_world();
    struct sl_net *net = NULL;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    uint64_t since = still_ns;
    bool lives = true, soon = true;

    CHECK_EQ(sl_net_new(&os, NULL, NULL, &net, NULL), SL_OK);
    sl_net_retransmit_faster_if_stalled(net, fd, since);
    CHECK_EQ(given_ms(fd), 0); /* as the system likes */
    for (unsigned s = 2; s < 3600; s++) {
        still_ns = since + s * SECOND;
        sl_net_retransmit_faster_if_stalled(net, fd, since);
        lives = lives && given_ms(fd) > (s + 1) * 1000; /* until it is called again */
        soon = soon && given_ms(fd) <= (s + 3) * 1000;
    }
    CHECK(lives);
    CHECK(soon);
    sl_net_retransmit_faster_if_stalled(net, fd, still_ns); /* something moves again */
    CHECK_EQ(given_ms(fd), 0);
    sl_net_free(net);
    (void)close(fd);
}

static bool takes(int fd, const char *way)
{
    return setsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, way, (socklen_t)strlen(way)) == 0;
}

static void connection__takes_bbr_whatever_the_system_gave_it(void)
{
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    bool there = takes(fd, "bbr");
    char way[16] = "";
    socklen_t len = sizeof way;

    CHECK(takes(fd, "reno"));
    sl_net_use_bbr_congestion(fd);
    CHECK_EQ(getsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, way, &len), 0);
    CHECK(strcmp(way, there ? "bbr" : "reno") == 0);
    (void)close(fd);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(connection__outlasts_an_hour_without_a_line),
        CASE(connection__takes_bbr_whatever_the_system_gave_it),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
