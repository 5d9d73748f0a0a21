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

    if (sl_program_start_helper(SL_DIALLER_PROGRAM, SOCK_SEQPACKET, &dialler, &control, NULL) !=
            SL_OK ||
        !sl_socket_send_packet(STDIN_FILENO, &dialler.process.id, sizeof dialler.process.id,
                               &control.fd, 1))
        return 1;
    sl_fd_clear(&control);
    return waitpid(dialler.process.id, &status, 0) < 0 || status != 0;
}

/* Tries to open the files that the test names, and never ends by itself. */
static void act_as_network_process(void)
{
    const int pid = getpid(), dialler = SL_DIALLER_SOCKET;
    struct {
        int flags;
        char path[1024];
    } file;

    (void)sl_socket_send_packet(SL_HELPER_SOCKET, &pid, sizeof pid, &dialler, 1);
    while (sl_socket_receive_packet(SL_HELPER_SOCKET, &file, sizeof file, NULL, 0)) {
        SL_AUTO_FD opened = { sl_os_real(), open(file.path, file.flags, 0600) };
        const int error = opened.fd < 0 ? errno : 0;
        (void)sl_socket_send_packet(SL_HELPER_SOCKET, &error, sizeof error, NULL, 0);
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
