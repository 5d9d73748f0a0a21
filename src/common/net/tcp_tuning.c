/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tunes TCP for connections with packet loss and temporary outages. TCP doubles its retransmission
 * interval, so after a 30-second outage it may idle for as long again. Reconnecting instead would
 * resend an entire object, and with frequent outages none would ever arrive. The connection is
 * therefore kept open and made to retransmit every few seconds.
 */
#include <linux/tcp.h>
#include <netinet/in.h>

#include "net/internal.h"

#define NS_PER_MS          UINT64_C(1000000)
#define OUTAGE_MIN_MS      1500u /* losses alone make no longer silence */
#define TIMEOUT_MARGIN_MS  2500u
#define DEFAULT_RTO_MAX_MS 120000u /* TCP_RTO_MAX */
#define OUTAGE_RTO_MAX_MS  1000u   /* the least that Linux takes */
#ifndef TCP_RTO_MAX_MS
#define TCP_RTO_MAX_MS 44 /* since Linux 6.15 */
#endif

/* Linux waits with its next try no longer than until a connection counts as dead. That end is kept
 * just ahead of the clock for as long as the silence lasts, and is the system's own otherwise (0).
 * Whoever does not come here for TIMEOUT_MARGIN_MS (the laptop slept) loses the connection, and
 * dials anew. Newer kernels also take a bound for the time between two tries. It holds in a silence
 * only: on a line whose answers need seconds it would send everything twice. */
void sl_net_tune_tcp_for_outage(const struct sl_net *net, int fd, uint64_t since_ns)
{
    uint64_t now = net->os->monotonic_ns(net->os->self);
    uint64_t stalled_ms = now > since_ns ? (now - since_ns) / NS_PER_MS : 0;
    unsigned user_timeout_ms =
        stalled_ms < OUTAGE_MIN_MS ? 0 : (unsigned)stalled_ms + TIMEOUT_MARGIN_MS;

    unsigned rto_max_ms = user_timeout_ms == 0 ? DEFAULT_RTO_MAX_MS : OUTAGE_RTO_MAX_MS;

    if (fd < 0)
        return; /* where neither can be set TCP does as it always did */
    (void)setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &user_timeout_ms, sizeof user_timeout_ms);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_RTO_MAX_MS, &rto_max_ms, sizeof rto_max_ms);
}

/* Debian's usual way, cubic, takes each lost packet for a full line, and fills less than half of
 * one that loses one in twenty. Anybody may ask for BBR once its module is loaded, which our
 * package sees to. Not before the connection stands: a route's own choice would replace it. */
void sl_net_use_bbr_congestion(int fd)
{
    static const char algorithm[] = "bbr";

    if (fd >= 0) /* where there is none it is only slower */
        (void)setsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, algorithm, sizeof algorithm - 1);
}

/* libcurl and libssh count what the system took, which may keep megabytes for a line that lets
 * nothing through. */
bool sl_net_get_acked_bytes(struct sl_net *net, int fd, uint64_t *ret)
{
    struct tcp_info info = { 0 };
    socklen_t len = sizeof info;

    if (fd < 0 || getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &len) != 0 ||
        len < offsetof(struct tcp_info, tcpi_bytes_acked) + sizeof info.tcpi_bytes_acked)
        return false;
    *ret = info.tcpi_bytes_acked;
    if (*ret > net->acked_bytes) {
        sl_net_record_progress(net);
        if (net->settings->acked_bytes != NULL)
            (void)__atomic_fetch_add(net->settings->acked_bytes, *ret - net->acked_bytes,
                                     __ATOMIC_RELAXED);
    }
    net->acked_bytes = *ret;
    return true;
}
