/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A server that lives as long as its standard input is held open: a script beneath tests/ that
 * prints "ready" and ends, server and all, when that input does. So no server outlives its test,
 * however the test ends.
 */
#pragma once

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define HELD_READY_MS 30000
#define HELD_SAID_MAX (1u << 20)
#define HELD_ABSENT   77 /* exit status: what it serves with is not installed */

struct held {
    pid_t pid;
    int in, out; /* our ends */
    size_t len;
    char said[HELD_SAID_MAX];
};

/* Read what it has printed, waiting at most `ms` for more. False: nothing more came. */
static inline bool held_listen(struct held *h, int ms)
{
    struct pollfd at = { .fd = h->out, .events = POLLIN };

    if (h->len + 1 >= sizeof h->said || poll(&at, 1, ms) != 1)
        return false;
    ssize_t some = read(h->out, h->said + h->len, sizeof h->said - 1 - h->len);
    if (some <= 0)
        return false;
    h->len += (size_t)some;
    h->said[h->len] = '\0';
    return true;
}

/* Let it end, and wait for that. Its exit status. */
static inline int held_stop(struct held *h)
{
    int status = 0;

    if (h->pid <= 0)
        return 0;
    (void)close(h->in);
    (void)waitpid(h->pid, &status, 0);
    (void)close(h->out);
    h->pid = 0;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

/* Start `script` (beneath the source folder, run by `with`: "/bin/sh") with up to two words. 0, or
 * its exit status where it did not become ready. */
static inline int held_start(struct held *h, const char *with, const char *script, const char *one,
                             const char *two)
{
    const char *source = getenv("SL_SOURCE");
    const char *words[] = { with, NULL, NULL, NULL, NULL, NULL };
    char path[4096];
    int in[2], out[2];
    size_t count = 2;

    h->pid = 0;
    h->len = 0;
    h->said[0] = '\0';
    (void)snprintf(path, sizeof path, "%s/%s", source != NULL ? source : ".", script);
    words[1] = path;
    if (strstr(script, "/servers/") != NULL)
        words[count++] = "run";
    words[count] = one;
    if (one != NULL)
        words[count + 1] = two;
    if (pipe2(in, O_CLOEXEC) != 0 || pipe2(out, O_CLOEXEC) != 0)
        return -1;
    h->pid = fork();
    if (h->pid == 0) {
        (void)dup2(in[0], STDIN_FILENO);
        (void)dup2(out[1], STDOUT_FILENO);
        (void)execv(with, (char *const *)(void *)words);
        _exit(127);
    }
    (void)close(in[0]);
    (void)close(out[1]);
    h->in = in[1];
    h->out = out[0];
    while (strstr(h->said, "ready\n") == NULL)
        if (!held_listen(h, HELD_READY_MS)) {
            int status = held_stop(h);
            return status != 0 ? status : -1;
        }
    return 0;
}
