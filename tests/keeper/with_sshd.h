/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Debian's sshd for the cases of one test (tests/servers/sshd.sh): started, told things, and the
 * address, labels and words of its keeper.
 */
#pragma once

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "fake/folder.h"
#include "format/setup.h"
#include "keeper/credentials.h"

static char dir[FOLDER_TEXT], url[SL_KEEPER_URL_MAX + 1], labels[SL_KEEPER_LABELS_MAX + 1];
static struct sl_secret *words;
static const char *why_not; /* there is no server */

static inline int run(const char *const *argv)
{
    char *args[16] = { 0 };
    int status = 0;

    for (size_t i = 0; argv[i] != NULL && i < 15; i++)
        memcpy(&args[i], &argv[i], sizeof args[i]);
    (void)fflush(stdout);
    pid_t child = fork();
    if (child == 0) {
        (void)dup2(STDERR_FILENO, STDOUT_FILENO); /* stdout is for TAP */
        (void)execvp(args[0], args);
        _exit(127);
    }
    return child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status)
               ? WEXITSTATUS(status)
               : -1;
}

static inline int server_told(const char *verb, const char *more)
{
    char script[SL_PATH_MAX];

    (void)snprintf(script, sizeof script, "%s/tests/servers/sshd.sh", getenv("SL_SOURCE"));
    return run((const char *const[]){ "sh", script, verb, dir, more, NULL });
}

static inline int server(const char *verb)
{
    return server_told(verb, NULL);
}

static inline size_t read_file(const char *path, char *ret, size_t room)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t got = fd >= 0 ? read(fd, ret, room - 1) : 0;

    if (fd >= 0)
        (void)close(fd);
    ret[got > 0 ? got : 0] = '\0';
    return strcspn(ret, "\n");
}

static inline struct sl_secret *words_of(const char *text)
{
    struct sl_secret *ret = NULL;
    struct sl_err err = { 0 };
    char none[8];

    if (sl_credentials_parse(sl_os_real(), (struct sl_view){ (const uint8_t *)text, strlen(text) },
                             none, sizeof none, &ret, &err) != SL_OK)
        printf("# %s\n", err.text);
    return ret;
}

static inline void start(void)
{
    char text[SL_CREDENTIALS_BYTES_MAX];

    folder_new(NULL, dir);
    int status = server("start");
    if (status == 77 && getenv("CI") == NULL)
        why_not = "sshd is not installed";
    else if (status != 0)
        exit(EXIT_FAILURE);
    if (status != 0)
        return;
    url[read_file(folder_path(dir, "url"), url, sizeof url)] = '\0';
    labels[read_file(folder_path(dir, "labels"), labels, sizeof labels)] = '\0';
    (void)read_file(folder_path(dir, "keeper.access"), text, sizeof text);
    words = words_of(text);
}
