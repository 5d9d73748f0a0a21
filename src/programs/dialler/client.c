/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which requests of a network process are granted, and answers them.
 */
#include "dialler/client.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "dialler/agent_relay.h"
#include "dialler/children.h"
#include "dialler/connect.h"
#include "sandbox/sockets.h"

enum { REPORTS, NETWORK, WORKER }; /* Indexes into a client's array of poll() events. */

struct sl_dial_client {
    struct sl_dial_target target;
    struct sl_fd reports;
    struct sl_dial_report last_report;
    struct sl_dial_child network, worker;
    enum { IDLE, CONNECTING, CONNECTING_TO_AGENT, RELAYING } state; /* what the worker is doing */
    /* Until this time, the network process may ask for the SSH agent once. */
    uint64_t login_end_ms;
};

static bool is_valid_target(const struct sl_dial_target *target)
{
    return memchr(target->host, '\0', sizeof target->host) != NULL &&
           memchr(target->agent, '\0', sizeof target->agent) != NULL &&
           memchr(target->user, '\0', sizeof target->user) != NULL && target->port <= UINT16_MAX;
}

int sl_dial_client_start_network_process(const struct sl_program_command *program,
                                         const struct sl_dial_target *target, int calls_fd,
                                         struct sl_fd *reports, struct sl_dial_client **ret)
{
    if (!is_valid_target(target))
        return EINVAL;
    struct sl_dial_client *client = calloc(1, sizeof *client);
    if (client == NULL)
        return ENOMEM;
    const int error = sl_dial_child_start_program(program, calls_fd, &client->network);
    if (error != 0) {
        free(client);
        return error;
    }
    client->target = *target;
    client->reports = *reports;
    reports->fd = -1;
    *ret = client;
    return 0;
}

void sl_dial_client_free(struct sl_dial_client *client)
{
    (void)sl_dial_child_stop(&client->network);
    (void)sl_dial_child_stop(&client->worker);
    sl_fd_clear(&client->reports);
    free(client);
}

/* Sends the result of a request. The descriptor `fd` is attached only if `error` is 0. */
static bool send_result(int to, int error, int fd)
{
    const struct sl_dial_answer answer = { error };

    return sl_socket_send_packet(to, &answer, sizeof answer, &fd, error == 0 ? 1 : 0);
}

static void connect_in_worker(const struct sl_dial_target *target)
{
    struct sl_dial_addresses addresses;
    int connection = -1;

    int error = sl_dial_resolve(target->host, target->port, &addresses);
    if (error == 0)
        error = sl_dial_connect_to_fastest_address(&addresses, &connection);
    (void)send_result(SL_DIALLER_SOCKET, error, connection);
}

static void relay_agent_in_worker(const struct sl_dial_target *target)
{
    SL_AUTO_FD agent = { .fd = -1 };
    SL_AUTO_FD ours = { .fd = -1 };
    SL_AUTO_FD theirs = { .fd = -1 };

    int error = sl_agent_connect(target->agent, &agent);
    if (error == 0 && !sl_socket_pair(SOCK_STREAM, &ours, &theirs))
        error = errno;
    if (!send_result(SL_DIALLER_SOCKET, error, theirs.fd) || error != 0)
        return;
    sl_fd_clear(&theirs);
    sl_agent_relay_allowed_requests(ours.fd, agent.fd, target->user);
}

static uint64_t now_ms(void)
{
    const struct sl_os *os = sl_os_real();

    return os->monotonic_ns(os->self) / 1000000;
}

/* Returns true if the worker's time had run out. */
static bool stop_worker(struct sl_dial_client *client)
{
    client->state = IDLE;
    return sl_dial_child_stop(&client->worker);
}

static int start_connect_worker(struct sl_dial_client *client, unsigned ms)
{
    if (client->target.host[0] == '\0')
        return EPERM;
    if (ms == 0 || ms > SL_DIAL_MS_MAX)
        ms = SL_DIAL_MS_MAX;
    (void)stop_worker(client); /* A new connection ends the agent relay of the previous login. */
    client->login_end_ms = 0;
    const int error =
        sl_dial_child_start_worker(connect_in_worker, &client->target, ms, &client->worker);
    if (error == 0)
        client->state = CONNECTING;
    return error;
}

static int start_agent_relay(struct sl_dial_client *client)
{
    const uint64_t now = now_ms();

    if (client->target.agent[0] == '\0' || now >= client->login_end_ms)
        return EPERM;
    const unsigned ms = (unsigned)(client->login_end_ms - now);
    client->login_end_ms = 0;
    const int error =
        sl_dial_child_start_worker(relay_agent_in_worker, &client->target, ms, &client->worker);
    if (error == 0)
        client->state = CONNECTING_TO_AGENT;
    return error;
}

/* Sends the server's address to the main process. That process counts keepers at one address as a
 * single copy, so it must learn of every address. */
static int send_server_address(struct sl_dial_client *client, int connection)
{
    struct sl_dial_report report;

    if (!sl_dial_get_peer_address(connection, &report))
        return ECONNRESET;
    if (memcmp(&report, &client->last_report, sizeof report) != 0 &&
        !sl_socket_send_packet(client->reports.fd, &report, sizeof report, NULL, 0))
        return ENOBUFS;
    client->last_report = report;
    return 0;
}

static bool forward_worker_answer(struct sl_dial_client *client)
{
    SL_AUTO_FD stream = { sl_os_real(), -1 };
    struct sl_dial_answer answer;

    if (!sl_socket_receive_packet(client->worker.socket.fd, &answer, sizeof answer, &stream.fd,
                                  1)) {
        answer.error = stop_worker(client) ? ETIMEDOUT : ECONNABORTED;
    } else if (answer.error != 0) {
        (void)stop_worker(client);
    } else if (client->state == CONNECTING_TO_AGENT) {
        client->state = RELAYING;
    } else {
        (void)stop_worker(client);
        answer.error = send_server_address(client, stream.fd);
        if (answer.error == 0)
            client->login_end_ms = now_ms() + SL_DIAL_LOGIN_MS;
    }
    return send_result(client->network.socket.fd, answer.error, stream.fd);
}

static bool serve_request(struct sl_dial_client *client)
{
    struct sl_dial_request request;

    if (client->state == CONNECTING || client->state == CONNECTING_TO_AGENT ||
        !sl_socket_receive_packet(client->network.socket.fd, &request, sizeof request, NULL, 0) ||
        (request.type != SL_DIAL_CONNECTION && request.type != SL_DIAL_AGENT))
        return false;
    const int error = request.type == SL_DIAL_AGENT
                          ? start_agent_relay(client)
                          : start_connect_worker(client, request.timeout_ms);
    return error == 0 || send_result(client->network.socket.fd, error, -1);
}

static struct pollfd pollfd_for_child(const struct sl_dial_child *child)
{
    return (struct pollfd){ .fd = child->pid != 0 ? child->socket.fd : -1, .events = POLLIN };
}

void sl_dial_client_prepare_poll(const struct sl_dial_client *client,
                                 struct pollfd events[SL_DIAL_CLIENT_EVENTS])
{
    events[REPORTS] = (struct pollfd){ .fd = client->reports.fd, .events = POLLRDHUP };
    events[NETWORK] = pollfd_for_child(&client->network);
    events[WORKER] = pollfd_for_child(&client->worker);
}

bool sl_dial_client_dispatch_poll_events(struct sl_dial_client *client,
                                         const struct pollfd events[SL_DIAL_CLIENT_EVENTS])
{
    if (events[REPORTS].revents != 0)
        return false;
    if (events[NETWORK].revents != 0)
        return serve_request(client);
    if (events[WORKER].revents == 0)
        return true;
    if (client->state != RELAYING)
        return forward_worker_answer(client);
    (void)stop_worker(client);
    return true;
}
