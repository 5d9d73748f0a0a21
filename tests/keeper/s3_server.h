/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * For the tests of the S3 kind: scripts that are run (tests/servers/ceph.sh, s3_fake.py), files
 * they leave, and a keeper reached with what stands in them.
 */
#pragma once

#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "keeper/credentials.h"
#include "keeper/objects.h"
#include "net/net.h"

static const struct sl_net_settings S3_NET = { .tries = 1, .stall_ms = 20000 };

/* Run argv to its end; its output goes beside the TAP. */
static inline int s3_run(const char *const *argv)
{
    int status = 0;

    (void)fflush(stdout);
    pid_t child = fork();
    if (child == 0) {
        (void)dup2(STDERR_FILENO, STDOUT_FILENO);
        (void)execvp(argv[0], (char *const *)(uintptr_t)argv);
        _exit(127);
    }
    return child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status)
               ? WEXITSTATUS(status)
               : -1;
}

/* A whole small file as text; "" where there is none. */
static inline const char *s3_file(const char *dir, const char *name)
{
    static char ring[8][4096];
    static unsigned next;
    char *at = ring[next++ % 8];
    FILE *f = fopen(folder_path(dir, name), "re");

    size_t len = f != NULL ? fread(at, 1, sizeof ring[0] - 1, f) : 0;
    at[len] = '\0';
    if (f != NULL)
        (void)fclose(f);
    return at;
}

static inline const char *s3_line(const char *dir, const char *name)
{
    char *at = (char *)(uintptr_t)s3_file(dir, name);

    at[strcspn(at, "\n")] = '\0';
    return at;
}

/* A store that misbehaves as its buckets say (s3_fake.py); DIR/port is where. False: it does not
 * start. */
static inline bool s3_fake_start(const char *dir, pid_t *child)
{
    char script[SL_PATH_MAX];

    (void)snprintf(script, sizeof script, "%s/tests/keeper/s3_fake.py", getenv("SL_SOURCE"));
    *child = fork();
    if (*child == 0) {
        (void)execl("/usr/bin/python3", "python3", script, dir, (char *)NULL);
        _exit(127);
    }
    for (unsigned i = 0; i < 600 && *s3_line(dir, "port") == '\0'; i++)
        (void)usleep(50000);
    return *s3_line(dir, "port") != '\0';
}

/* Words as a person writes them; the caller frees. */
static inline struct sl_secret *s3_words(const char *text)
{
    struct sl_secret *access = NULL;
    struct sl_err err = { 0 };
    char url[64] = "";

    if (sl_credentials_parse(sl_os_real(), (struct sl_view){ (const uint8_t *)text, strlen(text) },
                             url, sizeof url, &access, &err) != SL_OK) {
        printf("# %s\n", err.text);
        exit(EXIT_FAILURE);
    }
    return access;
}

static inline sl_rc s3_open_on(const struct sl_os *os, const char *url, const char *labels,
                               const struct sl_secret *access, const struct sl_id *folder,
                               bool create, struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_config at = { .os = os,
                                   .net = &S3_NET,
                                   .url = url,
                                   .labels = labels,
                                   .credentials = access,
                                   .folder = folder,
                                   .create = create };

    return sl_keeper_open(&at, ret, err);
}

static inline struct sl_keeper *s3_reach(const char *url, const char *labels,
                                         const struct sl_secret *access, const struct sl_id *folder)
{
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    if (s3_open_on(sl_os_real(), url, labels, access, folder, false, &k, &err) != SL_OK) {
        printf("# %s\n", err.text);
        exit(EXIT_FAILURE);
    }
    return k;
}

/* Is this how it went, and do the words say so? */
#define SAYS(rc, want, err, words) says((rc), (want), &(err), (words), __LINE__)
static inline void says(sl_rc rc, sl_rc want, const struct sl_err *err, const char *words, int line)
{
    bool good = rc == want && strstr(err->text, words) != NULL;

    if (!good)
        printf("# line %d: %d, not %d with '%s': %s\n", line, (int)rc, (int)want, words, err->text);
    check_failures += !good;
}
