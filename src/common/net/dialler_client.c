/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gets connections from the dialler, a helper process that opens sockets, because a sandboxed
 * process cannot open its own.
 */
#include <errno.h>

#include "net/internal.h"
#include "sandbox/dialler_protocol.h"
#include "sandbox/sockets.h"

#define TICK_MS 250u

/* Returns a descriptor, or -1 with net->attempt.dial_error set. The dialler process enforces the
 * timeout. */
static int request_socket_from_dialler(struct sl_net *net, enum sl_dial_request_type type)
{
    const struct sl_dial_request request = { type, sl_net_connect_timeout_ms(net) };
    const uint64_t start_ns = net->os->monotonic_ns(net->os->self);
    const int dialler = net->settings->sandbox->dialler;
    struct sl_dial_answer answer;
    int fd = -1;

    net->attempt.dial_error = EPIPE;
    if (!sl_socket_send_packet(dialler, &request, sizeof request, NULL, 0))
        return -1;
    while (net->os->wait_ready(net->os->self, dialler, false, TICK_MS) == 0) {
        (void)sl_net_refresh_last_wake_ns(net);
        sl_net_report_stall_if_due(net, start_ns);
        /* The main process is gone, so no later request can receive the dialler's unread reply. */
        if (sl_net_is_cancelled(net->settings))
            return -1;
    }
    if (sl_socket_receive_packet(dialler, &answer, sizeof answer, &fd, 1))
        net->attempt.dial_error = answer.error;
    return fd;
}

int sl_net_connect_ssh_agent(struct sl_net *net)
{
    return net->settings->sandbox != NULL ? request_socket_from_dialler(net, SL_DIAL_AGENT) : -1;
}

static curl_socket_t open_socket_through_dialler(void *ctx, curlsocktype, struct curl_sockaddr *)
{
    struct sl_net *net = ctx;

    net->acked_bytes = 0;
    net->socket = request_socket_from_dialler(net, SL_DIAL_CONNECTION);
    return net->socket;
}

static int report_already_connected(void *, curl_socket_t, curlsocktype)
{
    return CURL_SOCKOPT_ALREADY_CONNECTED;
}

/* libcurl gets a dummy address, so that it makes no DNS lookup. With a proxy, only the proxy's
 * address is a dummy, because the proxy needs the server's real name. */
bool sl_net_use_dialler(struct sl_net *net, CURL *curl)
{
    static char any_host[] = "::127.0.0.1:";
    static struct curl_slist dummy = { any_host, NULL };

    return SET(CURLOPT_OPENSOCKETFUNCTION, open_socket_through_dialler) &&
           SET(CURLOPT_SOCKOPTFUNCTION, report_already_connected) &&
           (net->proxied ? SET(CURLOPT_PROXY, "127.0.0.1") : SET(CURLOPT_CONNECT_TO, &dummy));
}
