/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gets connections from the dialler, because a sandboxed process cannot make its own.
 */
#include <errno.h>

#include "net/internal.h"
#include "sandbox/dialler_protocol.h"
#include "sandbox/sockets.h"

#define TICK_MS 250u

/* Returns a descriptor, or -1 with n->trip.dial_error set. The dialler keeps the timeout. */
static int ask_dialler(struct sl_net *n, enum sl_dial_want want)
{
    const struct sl_dial_request request = { want, sl_net_connect_ms(n) };
    const uint64_t began = n->os->monotonic_ns(n->os->self);
    const int dialler = n->rules->sandbox->dialler;
    struct sl_dial_answer answer;
    int fd = -1;

    n->trip.dial_error = EPIPE;
    if (!sl_packet_send(dialler, &request, sizeof request, NULL, 0))
        return -1;
    while (n->os->ready(n->os->self, dialler, false, TICK_MS) == 0) {
        (void)sl_net_watch(n);
        sl_net_note_quiet(n, began);
        if (sl_net_stopped(n->rules)) /* the main process is gone, so no request will follow */
            return -1;
    }
    if (sl_packet_receive(dialler, &answer, sizeof answer, &fd, 1))
        n->trip.dial_error = answer.error;
    return fd;
}

int sl_net_agent(struct sl_net *n)
{
    return n->rules->sandbox != NULL ? ask_dialler(n, SL_DIAL_AGENT) : -1;
}

static curl_socket_t get_connection(void *context, curlsocktype, struct curl_sockaddr *)
{
    struct sl_net *n = context;

    n->through = 0;
    n->socket = ask_dialler(n, SL_DIAL_CONNECTION);
    return n->socket;
}

static int is_connected(void *, curl_socket_t, curlsocktype)
{
    return CURL_SOCKOPT_ALREADY_CONNECTED;
}

/* libcurl gets a dummy address, so that it looks up no name. A proxy must get the real name. */
bool sl_net_use_dialler(struct sl_net *n, CURL *curl)
{
    static char any_host[] = "::127.0.0.1:";
    static struct curl_slist dummy = { any_host, NULL };

    return SET(CURLOPT_OPENSOCKETFUNCTION, get_connection) &&
           SET(CURLOPT_SOCKOPTFUNCTION, is_connected) &&
           (n->proxied ? SET(CURLOPT_PROXY, "127.0.0.1") : SET(CURLOPT_CONNECT_TO, &dummy));
}
