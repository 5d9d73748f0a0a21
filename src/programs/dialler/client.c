/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which requests of a network process are granted, and answers them.
 */
#include "dialler/client.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "dialler/children.h"
#include "dialler/connect.h"
#include "sandbox/sockets.h"

enum { REPORTS, NETWORK, CONNECTOR }; /* indexes of events */

struct sl_dial_client {
    struct sl_dial_target target;
    struct sl_fd reports;
    struct sl_dial_report last_report;
    struct sl_dial_child network, connector;
};

static bool is_valid(const struct sl_dial_target *target)
{
    return memchr(target->host, '\0', sizeof target->host) != NULL &&
           memchr(target->agent, '\0', sizeof target->agent) != NULL &&
           memchr(target->user, '\0', sizeof target->user) != NULL && target->port <= UINT16_MAX;
}

int sl_dial_client_start(const struct sl_helper_command *program,
                         const struct sl_dial_target *target, int calls, struct sl_fd *reports,
                         struct sl_dial_client **ret)
{
    if (!is_valid(target))
        return EINVAL;
    struct sl_dial_client *client = calloc(1, sizeof *client);
    if (client == NULL)
        return ENOMEM;
    const int error = sl_dial_program_start(program, calls, &client->network);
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
    (void)sl_dial_child_stop(&client->connector);
    sl_fd_clear(&client->reports);
    free(client);
}

/* `fd` is sent only if `error` is 0. */
static bool send_answer(int to, int error, int fd)
{
    const struct sl_dial_answer answer = { error };

    return sl_packet_send(to, &answer, sizeof answer, &fd, error == 0 ? 1 : 0);
}

static void connect_in_worker(const struct sl_dial_target *target, int)
{
    struct sl_dial_addresses addresses;
    int connection = -1;

    int error = sl_dial_resolve(target->host, target->port, &addresses);
    if (error == 0)
        error = sl_dial_connect(&addresses, &connection);
    (void)send_answer(SL_DIALLER_SOCKET, error, connection);
}

static bool start_connecting(struct sl_dial_client *client, unsigned ms)
{
    int error = EPERM;

    if (ms == 0 || ms > SL_DIAL_MS_MAX)
        ms = SL_DIAL_MS_MAX;
    if (client->target.host[0] != '\0')
        error =
            sl_dial_worker_start(connect_in_worker, &client->target, -1, ms, &client->connector);
    return error == 0 || send_answer(client->network.socket.fd, error, -1);
}

/* The main process counts independent copies by address, so it must learn of every address. */
static int report_connection(struct sl_dial_client *client, int connection)
{
    struct sl_dial_report report;

    if (!sl_dial_describe(connection, &report))
        return ECONNRESET;
    if (memcmp(&report, &client->last_report, sizeof report) != 0 &&
        !sl_packet_send(client->reports.fd, &report, sizeof report, NULL, 0))
        return ENOBUFS;
    client->last_report = report;
    return 0;
}

static bool finish_connecting(struct sl_dial_client *client)
{
    SL_AUTO_FD connection = { sl_os_real(), -1 };
    struct sl_dial_answer result;

    const bool answered =
        sl_packet_receive(client->connector.socket.fd, &result, sizeof result, &connection.fd, 1);
    const bool timed_out = sl_dial_child_stop(&client->connector);
    if (!answered)
        result.error = timed_out ? ETIMEDOUT : ECONNABORTED;
    if (result.error == 0)
        result.error = report_connection(client, connection.fd);
    return send_answer(client->network.socket.fd, result.error, connection.fd);
}

static bool serve_request(struct sl_dial_client *client)
{
    struct sl_dial_request request;

    if (!sl_packet_receive(client->network.socket.fd, &request, sizeof request, NULL, 0) ||
        client->connector.pid != 0)
        return false;
    if (request.want == SL_DIAL_CONNECTION)
        return start_connecting(client, request.timeout_ms);
    return request.want == SL_DIAL_AGENT && send_answer(client->network.socket.fd, EPERM, -1);
}

static struct pollfd watch_child(const struct sl_dial_child *child)
{
    return (struct pollfd){ .fd = child->pid != 0 ? child->socket.fd : -1, .events = POLLIN };
}

void sl_dial_client_watch(const struct sl_dial_client *client,
                          struct pollfd events[SL_DIAL_CLIENT_EVENTS])
{
    events[REPORTS] = (struct pollfd){ .fd = client->reports.fd, .events = POLLRDHUP };
    events[NETWORK] = watch_child(&client->network);
    events[CONNECTOR] = watch_child(&client->connector);
}

bool sl_dial_client_serve(struct sl_dial_client *client,
                          const struct pollfd events[SL_DIAL_CLIENT_EVENTS])
{
    if (events[REPORTS].revents != 0)
        return false;
    if (events[NETWORK].revents != 0)
        return serve_request(client);
    return events[CONNECTOR].revents == 0 || finish_connecting(client);
}
