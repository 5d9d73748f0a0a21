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

#define PASSED 3 /* the descriptor that a program is given besides its first three */

extern char **environ;

static int drain(int from, struct sl_buf *out)
{
    uint8_t piece[4096];
    ssize_t got = 0;
    int rc = 0;

    while ((got = TEMP_FAILURE_RETRY(read(from, piece, sizeof piece))) > 0) {
        if (rc == 0 && sl_buf_put(out, (struct sl_view){ piece, (size_t)got }, NULL) != SL_OK)
            rc = -1; /* keep reading, so that the child is not killed by a full pipe */
    }
    explicit_bzero(piece, sizeof piece); /* it may have been a passphrase */
    return got < 0 ? -1 : rc;
}

/* ---- what every child is given ---- */

/* In a child: descriptor `to` is `fd`, or where there is none /dev/null. */
static int give(posix_spawn_file_actions_t *files, int fd, int to)
{
    return fd >= 0 ? posix_spawn_file_actions_adddup2(files, fd, to)
                   : posix_spawn_file_actions_addopen(files, to, "/dev/null",
                                                      to == 0 ? O_RDONLY : O_WRONLY, 0);
}

/* What we ignore or hold back it would ignore for ever. */
static int lead(posix_spawnattr_t *how, bool own_session)
{
    const int group = own_session ? POSIX_SPAWN_SETSID : POSIX_SPAWN_SETPGROUP;
    const short flags = (short)(group | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
    sigset_t none, all;

    (void)sigemptyset(&none);
    (void)sigfillset(&all);
    int rc = posix_spawnattr_setsigmask(how, &none);
    if (rc == 0)
        rc = posix_spawnattr_setsigdefault(how, &all);
    if (rc == 0)
        rc = posix_spawnattr_setpgroup(how, 0);
    return rc != 0 ? rc : posix_spawnattr_setflags(how, flags);
}

/* `how` NULL: as we are. */
static int spawn(const char *const *argv, const posix_spawn_file_actions_t *files,
                 const posix_spawnattr_t *how, bool no_environment, pid_t *pid)
{
    char *const *args = NULL, *const empty[] = { NULL };

    __builtin_memcpy(&args, &argv, sizeof args); /* posix_spawnp changes none of them */
    return posix_spawnp(pid, args[0], files, how, args, no_environment ? empty : environ);
}

static int spawn_with(const char *const *argv, int out, pid_t *pid)
{
    posix_spawn_file_actions_t files;

    int rc = posix_spawn_file_actions_init(&files);
    if (rc != 0)
        return rc;
    rc = give(&files, -1, 0);
    if (rc == 0)
        rc = give(&files, out, 1);
    if (rc == 0)
        rc = spawn(argv, &files, NULL, false, pid);
    (void)posix_spawn_file_actions_destroy(&files);
    return rc;
}

static int status_of(int status)
{
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* ---- one that is waited for ---- */

int sl_programs_run(void *, const char *const *argv, struct sl_buf *out)
{
    int ends[2] = { -1, -1 }, status = 0, rc = 0;
    pid_t pid = 0;

    if (out != NULL && pipe2(ends, O_CLOEXEC) != 0)
        return -1;
    rc = spawn_with(argv, ends[1], &pid);
    if (ends[1] >= 0)
        (void)close(ends[1]);
    if (rc == 0 && out != NULL && drain(ends[0], out) != 0)
        rc = EIO;
    if (ends[0] >= 0)
        (void)close(ends[0]);
    while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR) {
    }
    if (rc != 0) {
        errno = rc;
        return -1;
    }
    return status_of(status);
}

/* ---- one that goes on beside us ---- */

static void close_both(const int ends[2])
{
    for (int i = 0; i < 2; i++)
        if (ends[i] >= 0)
            (void)close(ends[i]);
}

/* A descriptor that is 3 already would stay marked to be closed: it goes by way of another. */
static int start_with(const struct sl_os_start *how, int in, int out, int said, pid_t *pid)
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    int pass = how->passes ? fcntl(how->pass, F_DUPFD_CLOEXEC, PASSED + 1) : -1;

    if (how->passes && pass < 0)
        return errno;
    int rc = posix_spawn_file_actions_init(&files);
    if (rc == 0 && (rc = posix_spawnattr_init(&attributes)) != 0)
        (void)posix_spawn_file_actions_destroy(&files);
    if (rc == 0) {
        rc = lead(&attributes, how->own_session);
        rc = rc == 0 ? give(&files, in, 0) : rc;
        rc = rc == 0 ? give(&files, out, 1) : rc;
        rc = rc == 0 && (how->quiet || how->says) ? give(&files, said, 2) : rc;
        rc = rc == 0 && pass >= 0 ? give(&files, pass, PASSED) : rc;
        /* Whoever started us may have left something open, such as a file with a passphrase. */
        rc = rc == 0 ? posix_spawn_file_actions_addclosefrom_np(&files, PASSED + (pass >= 0)) : rc;
        rc = rc == 0 ? spawn(how->argv, &files, &attributes, how->no_environment, pid) : rc;
        (void)posix_spawnattr_destroy(&attributes);
        (void)posix_spawn_file_actions_destroy(&files);
    }
    if (pass >= 0)
        (void)close(pass);
    return rc;
}

/* Ends that are 0, 1 or 2 (whoever started us had closed those) would be in each other's way. */
static int pipe_above(int ends[2])
{
    int low[2] = { -1, -1 };

    if (pipe2(low, O_CLOEXEC) != 0)
        return -1;
    for (int i = 0; i < 2; i++)
        ends[i] = fcntl(low[i], F_DUPFD_CLOEXEC, PASSED + 1);
    int why = errno;
    close_both(low);
    errno = why;
    return ends[0] >= 0 && ends[1] >= 0 ? 0 : -1;
}

int sl_programs_start(void *, const struct sl_os_start *how, struct sl_os_child *ret)
{
    int in[2] = { -1, -1 }, out[2] = { -1, -1 }, said[2] = { -1, -1 }, rc = 0;
    pid_t pid = 0;

    if ((how->in && pipe_above(in) != 0) || (how->out && pipe_above(out) != 0) ||
        (how->says && pipe_above(said) != 0))
        rc = errno;
    if (rc == 0)
        rc = start_with(how, in[0], out[1], said[1], &pid);
    if (rc != 0) {
        close_both(in);
        close_both(out);
        close_both(said);
        errno = rc;
        return -1;
    }
    close_both((const int[2]){ in[0], out[1] });
    close_both((const int[2]){ said[1], -1 });
    *ret = (struct sl_os_child){ .id = pid, .in = in[1], .out = out[0], .said = said[0] };
    return 0;
}

int sl_programs_wait(void *, int child, unsigned ms)
{
    struct pollfd p = { .fd = pidfd_open(child, 0), .events = POLLIN };
    int status = 0, timeout = ms > INT_MAX ? -1 : (int)ms, ended = 1;

    if (p.fd >= 0) { /* else it is waited for, however long it takes */
        ended = (int)TEMP_FAILURE_RETRY(poll(&p, 1, timeout));
        (void)close(p.fd);
    }
    if (ended == 0) {
        errno = EAGAIN;
        return -1;
    }
    return TEMP_FAILURE_RETRY(waitpid(child, &status, 0)) < 0 ? -1 : status_of(status);
}

int sl_programs_kill(void *, int child)
{
    return child > 1 ? kill(-child, SIGKILL) : -1;
}

int sl_programs_interrupt(void *, int child)
{
    return child > 1 ? kill(child, SIGINT) : -1;
}
