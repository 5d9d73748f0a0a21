/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs a job of the window's table (web/job_table.c), so that a screen works in the window and in
 * the app page alike. This file stands in for the parts of the server that the table calls.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "host.h"
#include "web/internal.h"

#define ARGUMENTS_BYTES (256u << 10)
#define REFUSED         (-1)
#define RUN_FOLDER      "/run"
#define DEFAULT_HOME    "/home/safelight"

/* A page reaches nothing but what its user has chosen, and its own memory. */
bool web_lies_on_a_disk(const struct web *, const char *path)
{
    return path[0] == '/' && web_path_descends(path);
}

bool web_is_plugged(const struct web *w, const char *folder)
{
    return web_lies_on_a_disk(w, folder);
}

void web_run_name(const struct web_run *, char ret[WEB_NAME_TEXT])
{
    (void)snprintf(ret, WEB_NAME_TEXT, "file");
}

sl_rc web_place_write(const struct web_place *p, const char *name, struct sl_view bytes,
                      struct sl_err *err)
{
    const struct sl_os *os = p->dir.os;
    SL_AUTO_FD file = { os, os->open(os->self, p->dir.fd, name, O_WRONLY | O_CREAT | O_TRUNC, 0600,
                                     0) };

    if (file.fd < 0 || sl_os_pwrite_all(os, file.fd, bytes.at, bytes.len, 0) != 0)
        return sl_fail_errno(err, "%s", name);
    return SL_OK;
}

static bool read_job(const char *text, struct sl_buf *arguments)
{
    static struct web web; /* too large for a stack */
    static struct web_run run;
    static struct web_wish wish;
    const struct sl_os *os = sl_os_real();
    SL_AUTO_FD folder = { os, os->open(os->self, SL_OS_CWD, RUN_FOLDER, O_DIRECTORY, 0, 0) };
    const struct web_place place = { .dir = folder, .path = RUN_FOLDER };
    const struct sl_web job = { .program = "safelight" };
    SL_AUTO_FREE(json) *fields = NULL;

    if (sl_json_read(sl_view_of(text), &fields, NULL) != SL_OK)
        return false;
    if (!web_field(fields, "own_home", wish.home))
        (void)snprintf(wish.home, sizeof wish.home, DEFAULT_HOME);
    web.os = os;
    web.job = &job;
    web.place = &place;
    return web_errand_read(&(struct web_asked){ .web = &web, .wish = &wish, .fields = fields },
                           &run, arguments);
}

/* `text` is the JSON that a window posts to /run. */
EXPORT(page_job) int page_job(const char *text)
{
    SL_AUTO_CLEAR(buf) arguments = sl_buf_upto(ARGUMENTS_BYTES);
    int count = 0;

    if (!read_job(text, &arguments))
        return REFUSED;
    for (size_t i = 0; i < arguments.len; i++)
        count += arguments.at[i] == '\0';
    return page_main((char *)arguments.at, count);
}
