/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A server that a script of tests/servers/ starts and stops, and what it leaves in its folder: the
 * address, labels and words of a keeper.
 */
#pragma once

#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "fake/folder.h"
#include "format/setup.h"
#include "keeper/credentials.h"

#define NOT_INSTALLED 77

struct served {
    const char *name;   /* as the cases say it */
    const char *script; /* tests/servers/<script>.sh */
    const char *how;    /* a word more for it, or NULL */
    const char *url;    /* the file that it leaves the address in */
    bool one_folder;    /* its words are good for the first folder only: `fresh` gets new ones */
};

/* ---- what its script left ---- */

struct running {
    char dir[FOLDER_TEXT];
    char url[SL_KEEPER_URL_MAX + 1], labels[SL_KEEPER_LABELS_MAX + 1];
    struct sl_secret *access;
};

static inline int call(const struct served *s, const char *verb, const char *dir)
{
    char script[SL_PATH_MAX];
    int status = 0;

    (void)snprintf(script, sizeof script, "%s/tests/servers/%s.sh", getenv("SL_SOURCE"), s->script);
    (void)fflush(stdout);
    pid_t child = fork();
    if (child == 0) {
        (void)dup2(STDERR_FILENO, STDOUT_FILENO); /* stdout is for TAP */
        (void)execl("/bin/sh", "sh", script, verb, dir, s->how, (char *)NULL);
        _exit(127);
    }
    if (child < 0 || waitpid(child, &status, 0) != child || !WIFEXITED(status))
        return -1;
    return WEXITSTATUS(status);
}

/* The first line of DIR/name; "" where there is none. */
static inline void read_line(const char *dir, const char *name, char *ret, size_t room)
{
    FILE *f = fopen(folder_path(dir, name), "re");

    ret[0] = '\0';
    if (f == NULL)
        return;
    if (fgets(ret, (int)room, f) != NULL)
        ret[strcspn(ret, "\n")] = '\0';
    (void)fclose(f);
}

static inline bool read_access(struct running *r)
{
    static char text[SL_CREDENTIALS_BYTES_MAX + SL_KEEPER_URL_MAX];
    char url[SL_KEEPER_URL_MAX + 1] = "";
    FILE *f = fopen(folder_path(r->dir, "keeper.access"), "re");
    struct sl_err err = { 0 };

    if (f == NULL)
        return true;
    size_t len = fread(text, 1, sizeof text, f);
    (void)fclose(f);
    if (sl_credentials_parse(sl_os_real(), (struct sl_view){ (const uint8_t *)text, len }, url,
                             sizeof url, &r->access, &err) != SL_OK)
        printf("# %s\n", err.text);
    if (url[0] != '\0')
        (void)snprintf(r->url, sizeof r->url, "%s", url);
    return err.rc == SL_OK;
}

/* 0 when it runs. */
static inline int start(const struct served *s, struct running *r)
{
    folder_new(NULL, r->dir);
    int status = call(s, "start", r->dir);
    if (status != 0)
        return status;
    read_line(r->dir, s->url, r->url, sizeof r->url);
    read_line(r->dir, "labels", r->labels, sizeof r->labels);
    return read_access(r) && r->url[0] != '\0' ? 0 : -1;
}

static inline void stop(const struct served *s, struct running *r)
{
    if (call(s, "stop", r->dir) != 0)
        printf("# %s does not stop\n", s->name);
    sl_secret_free(r->access);
    folder_remove(r->dir);
}
