/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs child processes with posix_spawn, either to completion with their output captured, or
 * concurrently with pipes. Used only by os_real.c.
 */
#include "base/os_programs.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

#define EXTRA_FD 3 /* the descriptor that a child may inherit besides stdin, stdout and stderr */

extern char **environ;

static int read_until_eof(int fd, struct sl_buf *out)
{
    uint8_t chunk[4096];
    ssize_t got = 0;
    int rc = 0;

    while ((got = TEMP_FAILURE_RETRY(read(fd, chunk, sizeof chunk))) > 0) {
        /* Reading continues after an error, so that the child can finish writing to the pipe. */
        if (rc == 0 && sl_buf_put(out, (struct sl_view){ chunk, (size_t)got }, NULL) != SL_OK)
            rc = -1;
    }
    explicit_bzero(chunk, sizeof chunk); /* The child's output may have been a passphrase. */
    return got < 0 ? -1 : rc;
}

/* ---- setup for every child process ---- */

/* Makes the child's descriptor `child_fd` a copy of `fd`, or /dev/null if `fd` is negative. */
static int redirect_child_fd(posix_spawn_file_actions_t *actions, int fd, int child_fd)
{
    return fd >= 0 ? posix_spawn_file_actions_adddup2(actions, fd, child_fd)
                   : posix_spawn_file_actions_addopen(actions, child_fd, "/dev/null",
                                                      child_fd == 0 ? O_RDONLY : O_WRONLY, 0);
}

/* Gives the child its own process group or session, and resets its signals. It would otherwise keep
 * ignoring or blocking the signals that this process does. */
static int isolate_child(posix_spawnattr_t *attributes, bool own_session)
{
    const int group = own_session ? POSIX_SPAWN_SETSID : POSIX_SPAWN_SETPGROUP;
    const short flags = (short)(group | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
    sigset_t none, all;

    (void)sigemptyset(&none);
    (void)sigfillset(&all);
    int rc = posix_spawnattr_setsigmask(attributes, &none);
    if (rc == 0)
        rc = posix_spawnattr_setsigdefault(attributes, &all);
    if (rc == 0)
        rc = posix_spawnattr_setpgroup(attributes, 0);
    return rc != 0 ? rc : posix_spawnattr_setflags(attributes, flags);
}

/* If `attributes` is NULL, the child inherits this process's group and signal settings. */
static int spawn_program(const char *const *argv, const posix_spawn_file_actions_t *actions,
                         const posix_spawnattr_t *attributes, bool no_environment, pid_t *pid)
{
    char *const *args = NULL, *const empty[] = { NULL };

    /* Dropping const is safe, because posix_spawnp() does not change the arguments. */
    __builtin_memcpy(&args, &argv, sizeof args);
    return posix_spawnp(pid, args[0], actions, attributes, args, no_environment ? empty : environ);
}

static int spawn_with_stdout(const char *const *argv, int out, pid_t *pid)
{
    posix_spawn_file_actions_t actions;

    int rc = posix_spawn_file_actions_init(&actions);
    if (rc != 0)
        return rc;
    rc = redirect_child_fd(&actions, -1, 0);
    if (rc == 0)
        rc = redirect_child_fd(&actions, out, 1);
    if (rc == 0)
        rc = spawn_program(argv, &actions, NULL, false, pid);
    (void)posix_spawn_file_actions_destroy(&actions);
    return rc;
}

static int wait_status_to_exit_code(int status)
{
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* ---- running a program to completion ---- */

int sl_os_programs_run(void *, const char *const *argv, struct sl_buf *out)
{
    int ends[2] = { -1, -1 }, status = 0, rc = 0;
    pid_t pid = 0;

    if (out != NULL && pipe2(ends, O_CLOEXEC) != 0)
        return -1;
    rc = spawn_with_stdout(argv, ends[1], &pid);
    if (ends[1] >= 0)
        (void)close(ends[1]);
    if (rc == 0 && out != NULL && read_until_eof(ends[0], out) != 0)
        rc = EIO;
    if (ends[0] >= 0)
        (void)close(ends[0]);
    while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    if (rc != 0) {
        errno = rc;
        return -1;
    }
    return wait_status_to_exit_code(status);
}

/* ---- running a program in the background ---- */

static void close_pipe(const int ends[2])
{
    for (int i = 0; i < 2; i++)
        if (ends[i] >= 0)
            (void)close(ends[i]);
}

/* The extra descriptor is first copied to a higher number. If it were already 3, it would keep its
 * close-on-exec flag. */
static int spawn_with_pipes(const struct sl_os_start_args *args, int in, int out, int errors,
                            pid_t *pid)
{
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    int extra_fd = args->has_extra_fd ? fcntl(args->extra_fd, F_DUPFD_CLOEXEC, EXTRA_FD + 1) : -1;

    if (args->has_extra_fd && extra_fd < 0)
        return errno;
    int rc = posix_spawn_file_actions_init(&actions);
    if (rc == 0 && (rc = posix_spawnattr_init(&attributes)) != 0)
        (void)posix_spawn_file_actions_destroy(&actions);
    if (rc == 0) {
        rc = isolate_child(&attributes, args->own_session);
        rc = rc == 0 ? redirect_child_fd(&actions, in, 0) : rc;
        rc = rc == 0 ? redirect_child_fd(&actions, out, 1) : rc;
        rc = rc == 0 && (args->discard_stderr || args->pipe_stderr)
                 ? redirect_child_fd(&actions, errors, 2)
                 : rc;
        rc = rc == 0 && extra_fd >= 0 ? redirect_child_fd(&actions, extra_fd, EXTRA_FD) : rc;
        /* Our parent process may have left a descriptor open, such as a file with a passphrase. */
        rc = rc == 0
                 ? posix_spawn_file_actions_addclosefrom_np(&actions, EXTRA_FD + (extra_fd >= 0))
                 : rc;
        rc = rc == 0 ? spawn_program(args->argv, &actions, &attributes, args->no_environment, pid)
                     : rc;
        (void)posix_spawnattr_destroy(&attributes);
        (void)posix_spawn_file_actions_destroy(&actions);
    }
    if (extra_fd >= 0)
        (void)close(extra_fd);
    return rc;
}

/* If our parent closed descriptor 0, 1 or 2, a new pipe could get that number and collide with the
 * child's redirections. So both ends are moved above EXTRA_FD. */
static int create_pipe_with_high_fds(int ends[2])
{
    int low[2] = { -1, -1 };

    if (pipe2(low, O_CLOEXEC) != 0)
        return -1;
    for (int i = 0; i < 2; i++)
        ends[i] = fcntl(low[i], F_DUPFD_CLOEXEC, EXTRA_FD + 1);
    int saved_errno = errno;
    close_pipe(low);
    errno = saved_errno;
    return ends[0] >= 0 && ends[1] >= 0 ? 0 : -1;
}

int sl_os_programs_start(void *, const struct sl_os_start_args *args, struct sl_os_child *ret)
{
    int in[2] = { -1, -1 }, out[2] = { -1, -1 }, errors[2] = { -1, -1 }, rc = 0;
    pid_t pid = 0;

    if ((args->pipe_stdin && create_pipe_with_high_fds(in) != 0) ||
        (args->pipe_stdout && create_pipe_with_high_fds(out) != 0) ||
        (args->pipe_stderr && create_pipe_with_high_fds(errors) != 0))
        rc = errno;
    if (rc == 0)
        rc = spawn_with_pipes(args, in[0], out[1], errors[1], &pid);
    if (rc != 0) {
        close_pipe(in);
        close_pipe(out);
        close_pipe(errors);
        errno = rc;
        return -1;
    }
    close_pipe((const int[2]){ in[0], out[1] });
    close_pipe((const int[2]){ errors[1], -1 });
    *ret = (struct sl_os_child){
        .id = pid, .stdin_fd = in[1], .stdout_fd = out[0], .stderr_fd = errors[0]
    };
    return 0;
}

int sl_os_programs_wait(void *, int child, unsigned ms)
{
    struct pollfd p = { .fd = pidfd_open(child, 0), .events = POLLIN };
    int status = 0, timeout = ms > INT_MAX ? -1 : (int)ms, ended = 1;

    /* Without a pidfd there is no timeout: waitpid() blocks until the child ends. */
    if (p.fd >= 0) {
        ended = (int)TEMP_FAILURE_RETRY(poll(&p, 1, timeout));
        (void)close(p.fd);
    }
    if (ended == 0) {
        errno = EAGAIN;
        return -1;
    }
    return TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) < 0 ? -1
                                                              : wait_status_to_exit_code(status);
}

int sl_os_programs_kill_process_group(void *, int child)
{
    return child > 1 ? kill(-child, SIGKILL) : -1;
}

int sl_os_programs_interrupt(void *, int child)
{
    return child > 1 ? kill(child, SIGINT) : -1;
}
