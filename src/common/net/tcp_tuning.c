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
#define OUTAGE_MIN_MS      1500u /* Packet loss alone causes only shorter stalls. */
#define TIMEOUT_MARGIN_MS  2500u
#define DEFAULT_RTO_MAX_MS 120000u /* Linux's longest retransmission timeout, TCP_RTO_MAX */
#define OUTAGE_RTO_MAX_MS  1000u   /* the smallest value that Linux accepts */
#ifndef TCP_RTO_MAX_MS
#define TCP_RTO_MAX_MS 44 /* This socket option exists since Linux 6.15. */
#endif

/* Linux never delays a retransmission beyond TCP_USER_TIMEOUT. During a stall, that timeout is kept
 * slightly in the future, which forces frequent retransmissions. At other times it is 0, the
 * system's default. If this function is not called for TIMEOUT_MARGIN_MS during a stall, as when
 * the laptop sleeps, the connection is lost and the caller reconnects.
 *
 * Newer kernels also accept a maximum retransmission timeout. It is lowered only during a stall,
 * because a connection with a round trip of seconds would otherwise send everything twice. */
void sl_net_retransmit_faster_if_stalled(const struct sl_net *net, int fd,
                                         uint64_t last_progress_ns)
{
    uint64_t now = net->os->monotonic_ns(net->os->self);
    uint64_t stalled_ms = now > last_progress_ns ? (now - last_progress_ns) / NS_PER_MS : 0;
    unsigned user_timeout_ms =
        stalled_ms < OUTAGE_MIN_MS ? 0 : (unsigned)stalled_ms + TIMEOUT_MARGIN_MS;

    unsigned rto_max_ms = user_timeout_ms == 0 ? DEFAULT_RTO_MAX_MS : OUTAGE_RTO_MAX_MS;

    if (fd < 0)
        return; /* The tuning is optional: without it, TCP keeps its default behaviour. */
    (void)setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &user_timeout_ms, sizeof user_timeout_ms);
    (void)setsockopt(fd, IPPROTO_TCP, TCP_RTO_MAX_MS, &rto_max_ms, sizeof rto_max_ms);
}

/* Debian's default congestion control, CUBIC, treats each lost packet as congestion, and uses less
 * than half of a link that loses 5% of its packets. Any user may choose BBR once its kernel module
 * is loaded, which our package ensures. Call this after connecting, because a route's own setting
 * would replace an earlier choice. */
void sl_net_use_bbr_congestion(int fd)
{
    static const char algorithm[] = "bbr";

    if (fd >= 0) /* If BBR is unavailable, the connection is only slower. */
        (void)setsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, algorithm, sizeof algorithm - 1);
}

/* libcurl and libssh count the bytes that the kernel accepted, but the kernel may buffer megabytes
 * for a connection that delivers nothing. */
bool sl_net_poll_acked_bytes(struct sl_net *net, int fd, uint64_t *ret)
{
    struct tcp_info info = { 0 };
    socklen_t len = sizeof info;

    if (fd < 0 || getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &len) != 0 ||
        len < offsetof(struct tcp_info, tcpi_bytes_acked) + sizeof info.tcpi_bytes_acked)
        return false;
    *ret = info.tcpi_bytes_acked;
    if (*ret > net->acked_bytes) {
        sl_net_record_progress_time(net);
        if (net->settings->acked_bytes != NULL)
            (void)__atomic_fetch_add(net->settings->acked_bytes, *ret - net->acked_bytes,
                                     __ATOMIC_RELAXED);
    }
    net->acked_bytes = *ret;
    return true;
}
