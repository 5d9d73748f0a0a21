/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stands in for the main process (with an argument) or a network process (without). It passes its
 * socket to the dialler on to the test, which then speaks for it.
 */
#include <errno.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sandbox/dialler_protocol.h"
#include "sandbox/programs.h"
#include "sandbox/sockets.h"

/* Standard input is the socket to the test. Returns 0 if the dialler does. */
static int start_dialler(void)
{
    struct sl_child dialler = { 0 };
    struct sl_fd control = { .fd = -1 };
    int status = 0;

    if (sl_helper_start(SL_DIALLER_PROGRAM, SOCK_SEQPACKET, &dialler, &control, NULL) != SL_OK ||
        !sl_packet_send(STDIN_FILENO, &dialler.is.id, sizeof dialler.is.id, &control.fd, 1))
        return 1;
    sl_fd_clear(&control);
    return waitpid(dialler.is.id, &status, 0) < 0 || status != 0;
}

/* Tries to open the files that the test names, and never ends by itself. */
static void act_as_network_process(void)
{
    const int pid = getpid(), dialler = SL_DIALLER_SOCKET;
    struct {
        int flags;
        char path[1024];
    } file;

    (void)sl_packet_send(SL_HELPER_SOCKET, &pid, sizeof pid, &dialler, 1);
    while (sl_packet_receive(SL_HELPER_SOCKET, &file, sizeof file, NULL, 0)) {
        SL_AUTO_FD opened = { sl_os_real(), open(file.path, file.flags, 0600) };
        const int error = opened.fd < 0 ? errno : 0;
        (void)sl_packet_send(SL_HELPER_SOCKET, &error, sizeof error, NULL, 0);
    }
    (void)pause();
}

int main(int argc, char **)
{
    if (argc > 1)
        return start_dialler();
    act_as_network_process();
    return 1;
}
