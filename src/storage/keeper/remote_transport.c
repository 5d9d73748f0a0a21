/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Starts the dialler (the helper program that makes all connections) when the first remote keeper
 * is opened, and has it start network processes.
 */
#include "keeper/remote_transport.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/message.h"
#include "base/spinlock.h"
#include "sandbox/hello.h"
#include "sandbox/sockets.h"

#define TICK_MS  100u
#define START_MS 30000u /* The dialler may have to load from a slow USB stick. */
#define EXIT_MS  2000u

struct sl_transport {
    struct sl_fd calls, reports;
};

static struct {
    struct sl_spinlock lock;
    /* The process that started the dialler, or 0. A forked child must not use its parent's
     * dialler. */
    pid_t parent;
    struct sl_child process;
    struct sl_fd socket;
} dialler = { .socket.fd = -1 };

/* Waiting for the dialler leaves no process behind, and adds the helpers' processor time to
 * ours. */
__attribute__((destructor)) static void stop_dialler(void)
{
    if (dialler.parent == getpid()) {
        (void)shutdown(dialler.socket.fd, SHUT_RDWR);
        (void)sl_child_wait(&dialler.process, EXIT_MS);
        sl_child_clear(&dialler.process);
    }
    sl_fd_clear(&dialler.socket);
    dialler.parent = 0;
}

static bool poll_socket(const struct sl_fd *socket, bool to_write, unsigned timeout_ms)
{
    return socket->os->wait_ready(socket->os->self, socket->fd, to_write, timeout_ms) != 0;
}

static sl_rc wait_for_dialler(const struct sl_net_settings *settings, bool to_write,
                              struct sl_err *err)
{
    for (unsigned waited = 0; waited < START_MS; waited += TICK_MS) {
        if (poll_socket(&dialler.socket, to_write, TICK_MS))
            return SL_OK;
        if (sl_net_is_cancelled(settings))
            return sl_fail(err, SL_E_CANCELLED, _("stopped"));
    }
    return sl_program_fail_not_started(SL_DIALLER_PROGRAM, ETIMEDOUT, err);
}

static sl_rc start_dialler(const struct sl_net_settings *settings, struct sl_err *err)
{
    struct sl_hello hello;

    SL_TRY(sl_program_start_helper(SL_DIALLER_PROGRAM, SOCK_SEQPACKET, &dialler.process,
                                   &dialler.socket, err));
    dialler.parent = getpid();
    SL_TRY(wait_for_dialler(settings, false, err));
    if (!sl_socket_receive_packet(dialler.socket.fd, &hello, sizeof hello, NULL, 0))
        return sl_program_fail_not_started(SL_DIALLER_PROGRAM, EPROTO, err);
    return sl_hello_check(&hello, SL_DIALLER_PROGRAM, err);
}

/* Starts the dialler if necessary. The caller must hold dialler.lock. */
static sl_rc request_network_process(const struct sl_net_settings *settings,
                                     const struct sl_dial_target *target, const int sockets[2],
                                     struct sl_err *err)
{
    /* The dialler sends nothing after its first message, so a readable socket means that it has
     * exited. */
    if (dialler.parent != getpid() || poll_socket(&dialler.socket, false, 0)) {
        stop_dialler();
        sl_rc rc = start_dialler(settings, err);
        if (rc != SL_OK) {
            stop_dialler();
            return rc;
        }
    }
    SL_TRY(wait_for_dialler(settings, true, err));
    return sl_socket_send_packet(dialler.socket.fd, target, sizeof *target, sockets, 2)
               ? SL_OK
               : sl_program_fail_not_started(SL_NETWORK_PROGRAM, errno, err);
}

static sl_rc choose_dial_target(const struct sl_net_settings *settings,
                                const struct sl_endpoint *to, struct sl_dial_target *ret,
                                struct sl_err *err)
{
    const char *agent = to->uses_agent ? getenv("SSH_AUTH_SOCK") : NULL;
    const bool proxied = settings->proxy[0] != '\0' && to->host[0] != '\0';
    struct sl_net_url proxy = { 0 };
    char absolute[PATH_MAX];

    if (proxied)
        SL_TRY(sl_net_get_proxy_address(settings->proxy, &proxy, err));
    (void)snprintf(ret->host, sizeof ret->host, "%s", proxied ? proxy.host : to->host);
    ret->port = proxied ? proxy.port : to->url.port;
    /* The agent's path must be absolute, because the dialler has a different working folder. */
    if (agent != NULL && agent[0] != '/')
        agent = realpath(agent, absolute);
    if (agent != NULL && strlen(agent) < sizeof ret->agent) {
        memcpy(ret->agent, agent, strlen(agent) + 1);
        (void)snprintf(ret->user, sizeof ret->user, "%s", to->url.user);
    }
    return SL_OK;
}

sl_rc sl_transport_start_network_process(const struct sl_os *os,
                                         const struct sl_net_settings *settings,
                                         const struct sl_endpoint *to, struct sl_transport **ret,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(transport) *t = malloc(sizeof *t);
    SL_AUTO_FD calls = { .fd = -1 };
    SL_AUTO_FD reports = { .fd = -1 };
    struct sl_dial_target target = { 0 };

    if (t == NULL)
        return sl_fail_memory(err);
    *t = (struct sl_transport){ .calls.fd = -1, .reports.fd = -1 };
    SL_TRY(choose_dial_target(settings, to, &target, err));
    if (!sl_socket_pair(SOCK_STREAM, &t->calls, &calls) ||
        !sl_socket_pair(SOCK_SEQPACKET, &t->reports, &reports))
        return sl_program_fail_not_started(SL_NETWORK_PROGRAM, errno, err);
    sl_spinlock_lock(os, &dialler.lock);
    sl_rc rc =
        request_network_process(settings, &target, (const int[2]){ calls.fd, reports.fd }, err);
    sl_spinlock_unlock(&dialler.lock);
    SL_TRY(rc);
    *ret = SL_TAKE(t);
    return SL_OK;
}

void sl_transport_free(struct sl_transport *t)
{
    if (t == NULL)
        return;
    sl_fd_clear(&t->reports);
    sl_fd_clear(&t->calls);
    free(t);
}

ssize_t sl_transport_send(struct sl_transport *t, struct sl_view bytes, unsigned timeout_ms)
{
    return sl_socket_send(t->calls.fd, bytes, timeout_ms);
}

ssize_t sl_transport_receive(struct sl_transport *t, uint8_t *to, size_t count, unsigned timeout_ms)
{
    return sl_socket_receive(t->calls.fd, to, count, timeout_ms);
}

ssize_t sl_transport_receive_dialler_report(struct sl_transport *t, struct sl_dial_report *ret,
                                            unsigned timeout_ms)
{
    if (!poll_socket(&t->reports, false, timeout_ms))
        return 0;
    return sl_socket_receive_packet(t->reports.fd, ret, sizeof *ret, NULL, 0) ? 1 : -1;
}
