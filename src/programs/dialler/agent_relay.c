/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies allowed requests to the SSH agent, one at a time, and its replies back.
 */
#include "dialler/agent_relay.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "dialler/agent_filter.h"
#include "sandbox/sockets.h"

/* A login normally needs one request for the list of keys, and one for a signature. */
#define REQUESTS_MAX      8u
#define REQUEST_BYTES_MAX (32u << 10)  /* A request to sign may contain a certificate twice. */
#define REPLY_BYTES_MAX   (256u << 10) /* OpenSSH and libssh have the same limit. */

int sl_agent_connect(const char *path, struct sl_fd *agent)
{
    struct sockaddr_un address = { .sun_family = AF_UNIX };

    (void)snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
    *agent = (struct sl_fd){ sl_os_real(), socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0) };
    if (agent->fd < 0 || connect(agent->fd, (struct sockaddr *)&address, sizeof address) != 0)
        return errno;
    return 0;
}

/* Receives one message of the agent protocol. *ret includes the header, and is valid until the next
 * call. */
static bool receive_ssh_agent_message(int from, size_t limit, struct sl_view *ret)
{
    static uint8_t buffer[SL_AGENT_HEADER_BYTES + REPLY_BYTES_MAX];

    if (!sl_socket_receive_all(from, buffer, SL_AGENT_HEADER_BYTES))
        return false;
    const size_t length = sl_agent_message_length(buffer);
    if (length > limit || !sl_socket_receive_all(from, buffer + SL_AGENT_HEADER_BYTES, length))
        return false;
    *ret = (struct sl_view){ buffer, SL_AGENT_HEADER_BYTES + length };
    return true;
}

/* Returns true when the agent replies, and false if `stream` closes first. The agent may be asking
 * the user for confirmation, and the login may be abandoned meanwhile. */
static bool wait_for_reply(int stream, int agent)
{
    struct pollfd events[] = { { .fd = stream, .events = POLLRDHUP },
                               { .fd = agent, .events = POLLIN } };

    return TEMP_FAILURE_RETRY(poll(events, 2, -1)) > 0 && events[0].revents == 0;
}

void sl_agent_relay_allowed_requests(int stream, int agent, const char *user)
{
    static const uint8_t SSH_AGENT_FAILURE[] = { 0, 0, 0, 1, 5 };

    for (unsigned i = 0; i < REQUESTS_MAX; i++) {
        struct sl_view request, reply = { SSH_AGENT_FAILURE, sizeof SSH_AGENT_FAILURE };
        if (!receive_ssh_agent_message(stream, REQUEST_BYTES_MAX, &request))
            return;
        const struct sl_view body = { request.at + SL_AGENT_HEADER_BYTES,
                                      request.len - SL_AGENT_HEADER_BYTES };
        if (sl_agent_request_is_allowed(body, user) &&
            !(sl_socket_send_all(agent, request) && wait_for_reply(stream, agent) &&
              receive_ssh_agent_message(agent, REPLY_BYTES_MAX, &reply)))
            return;
        if (!sl_socket_send_all(stream, reply))
            return;
    }
}
