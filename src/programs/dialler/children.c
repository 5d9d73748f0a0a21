/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Forks network processes and workers. posix_spawn() cannot tie a child's life to its parent's.
 */
#include "dialler/children.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sandbox/sockets.h"

#define EXEC_ERROR_SOCKET (SL_DIALLER_SOCKET + 1)
/* A child inherits SL_HELPER_SOCKET, SL_DIALLER_SOCKET and EXEC_ERROR_SOCKET. */
#define INHERITED_FDS     3

/* Moves `fds` to SL_HELPER_SOCKET and the numbers after it, and closes all later descriptors. */
static bool keep_only_fds(const int fds[INHERITED_FDS])
{
    const int end = SL_HELPER_SOCKET + INHERITED_FDS;
    int copies[INHERITED_FDS];

    for (int i = 0; i < INHERITED_FDS; i++)
        copies[i] = fds[i] < 0 ? -1 : fcntl(fds[i], F_DUPFD, end);
    for (int i = 0; i < INHERITED_FDS; i++) {
        if (fds[i] < 0)
            (void)close(SL_HELPER_SOCKET + i);
        else if (dup2(copies[i], SL_HELPER_SOCKET + i) < 0)
            return false;
    }
    closefrom(end);
    return true;
}

/* Forks a child that dies with the dialler and has a socket to it. Returns what fork() returns. */
static pid_t fork_child_with_socket(int helper_fd, int exec_error_fd, struct sl_dial_child *ret)
{
    SL_AUTO_FD ours = { .fd = -1 };
    SL_AUTO_FD theirs = { .fd = -1 };
    const pid_t parent = getpid();
    /* The send buffer is minimal, because descriptors in unread answers count against a limit that
     * all the user's processes share. */
    const int min_buffer = 1;

    if (!sl_socket_pair(SOCK_SEQPACKET, &ours, &theirs) ||
        setsockopt(ours.fd, SOL_SOCKET, SO_SNDBUF, &min_buffer, sizeof min_buffer) != 0)
        return -1;
    const pid_t pid = fork();
    if (pid == 0) {
        if (prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0) != 0 || getppid() != parent ||
            !keep_only_fds((const int[]){ helper_fd, theirs.fd, exec_error_fd }))
            _exit(EXIT_FAILURE);
        ours.fd = theirs.fd = -1;
    } else if (pid > 0) {
        *ret = (struct sl_dial_child){ pid, ours };
        ours.fd = -1;
    }
    return pid;
}

int sl_dial_child_start_program(const struct sl_program_command *program, int helper_fd,
                                struct sl_dial_child *ret)
{
    SL_AUTO_FD error_in = { .fd = -1 };
    SL_AUTO_FD error_out = { .fd = -1 };
    int error = 0;

    /* The portable build starts programs through its own dynamic loader, so execve() would succeed
     * even if the program were missing. */
    if (access(program->path, F_OK) != 0 || !sl_socket_pair(SOCK_SEQPACKET, &error_in, &error_out))
        return errno;
    const pid_t pid = fork_child_with_socket(helper_fd, error_out.fd, ret);
    if (pid < 0)
        return errno;
    if (pid == 0) {
        if (fcntl(EXEC_ERROR_SOCKET, F_SETFD, FD_CLOEXEC) == 0)
            (void)execve(program->argv[0], (char *const *)(uintptr_t)program->argv,
                         (char *const[]){ NULL });
        error = errno;
        (void)sl_socket_send_packet(EXEC_ERROR_SOCKET, &error, sizeof error, NULL, 0);
        _exit(EXIT_FAILURE);
    }
    sl_fd_clear(&error_out);
    if (sl_socket_receive_packet(error_in.fd, &error, sizeof error, NULL, 0))
        (void)sl_dial_child_stop(ret);
    return error;
}

int sl_dial_child_start_worker(sl_dial_task *task, const struct sl_dial_target *target,
                               unsigned timeout_ms, struct sl_dial_child *ret)
{
    const struct itimerval limit = { .it_value = { timeout_ms / 1000,
                                                   (suseconds_t)(timeout_ms % 1000) * 1000 } };
    const pid_t pid = fork_child_with_socket(-1, -1, ret);

    if (pid != 0)
        return pid < 0 ? errno : 0;
    /* SIGALRM ends the worker. Nothing else can interrupt getaddrinfo(). */
    if (setitimer(ITIMER_REAL, &limit, NULL) == 0)
        task(target);
    _exit(EXIT_SUCCESS);
}

bool sl_dial_child_stop(struct sl_dial_child *child)
{
    int status = 0;

    if (child->pid == 0)
        return false;
    (void)kill(child->pid, SIGKILL);
    (void)TEMP_FAILURE_RETRY(waitpid(child->pid, &status, 0));
    sl_fd_clear(&child->socket);
    child->pid = 0;
    return WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM;
}
