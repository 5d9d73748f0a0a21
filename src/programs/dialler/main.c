/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight-dial starts the network processes, and connects each to the one host that the main
 * process named for it. sandbox/dialler_protocol.h has the messages. Whatever can take long runs in
 * a forked worker, so this loop never waits for the network.
 */
#include <errno.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#include "dialler/client.h"
#include "dialler/file_access.h"
#include "sandbox/hello.h"
#include "sandbox/sockets.h"

#define CLIENTS_MAX 1024u

struct dialler {
    struct sl_program_command network_program;
    size_t count;
    struct sl_dial_client *clients[CLIENTS_MAX];
    /* Element 0 is the socket to the main process. */
    struct pollfd events[1 + CLIENTS_MAX * SL_DIAL_CLIENT_EVENTS];
};

/* Returns how many clients the limit on descriptors allows. poll() obeys that limit too. */
static size_t maximise_client_limit(void)
{
    const rlim_t spare = 16;
    struct rlimit limit;

    if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return 0;
    if (setrlimit(RLIMIT_NOFILE, &(struct rlimit){ limit.rlim_max, limit.rlim_max }) == 0)
        limit.rlim_cur = limit.rlim_max;
    rlim_t clients = limit.rlim_cur > spare ? (limit.rlim_cur - spare) / SL_DIAL_CLIENT_EVENTS : 0;
    return clients < CLIENTS_MAX ? clients : CLIENTS_MAX;
}

static void accept_client(struct dialler *d, size_t capacity)
{
    struct sl_dial_target target;
    int fds[2];

    if (!sl_socket_receive_packet(SL_HELPER_SOCKET, &target, sizeof target, fds, 2))
        return;
    SL_AUTO_FD calls = { sl_os_real(), fds[0] };
    SL_AUTO_FD reports = { sl_os_real(), fds[1] };
    if (reports.fd < 0)
        return;
    struct sl_dial_report first = { .error = EMFILE };
    if (d->count < capacity)
        first.error = sl_dial_client_start_network_process(&d->network_program, &target, calls.fd,
                                                           &reports, &d->clients[d->count]);
    if (first.error == 0)
        d->count++;
    sl_fd_clear(&calls);
    /* The result is ignored: sending fails only if the socket was closed, which the next poll()
     * shows. */
    (void)sl_socket_send_packet(fds[1], &first, sizeof first, NULL, 0);
}

/* Returns true when the main process has closed its socket, and false on a failure. */
static bool run_event_loop(struct dialler *d, size_t capacity)
{
    for (;;) {
        d->events[0] = (struct pollfd){ .fd = SL_HELPER_SOCKET, .events = POLLIN | POLLRDHUP };
        for (size_t i = 0; i < d->count; i++)
            sl_dial_client_prepare_poll(d->clients[i], &d->events[1 + i * SL_DIAL_CLIENT_EVENTS]);
        if (TEMP_FAILURE_RETRY(poll(d->events, 1 + d->count * SL_DIAL_CLIENT_EVENTS, -1)) < 0)
            return false;
        if ((d->events[0].revents & ~POLLIN) != 0)
            return true;
        for (size_t i = d->count; i-- > 0;) {
            if (!sl_dial_client_dispatch_poll_events(d->clients[i],
                                                     &d->events[1 + i * SL_DIAL_CLIENT_EVENTS])) {
                sl_dial_client_free(d->clients[i]);
                d->clients[i] = d->clients[--d->count];
            }
        }
        if (d->events[0].revents != 0)
            accept_client(d, capacity);
    }
}

int main(void)
{
    static struct dialler d;
    const struct sl_os *os = sl_os_real();

    sl_program_build_command(SL_NETWORK_PROGRAM, &d.network_program);
    /* Leave the working folder, which may be on a card and would prevent ejecting it. */
    const bool confined = chdir("/") == 0 && os->disable_dumps(os->self) == 0 &&
                          sl_dial_restrict_files(&d.network_program);
    const struct sl_hello hello = sl_hello_create(confined);
    if (!sl_socket_send_packet(SL_HELPER_SOCKET, &hello, sizeof hello, NULL, 0) || !confined)
        return EXIT_FAILURE;
    const bool finished = run_event_loop(&d, maximise_client_limit());
    while (d.count > 0)
        sl_dial_client_free(d.clients[--d.count]);
    return finished ? EXIT_SUCCESS : EXIT_FAILURE;
}
