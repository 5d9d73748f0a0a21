/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Startup and shutdown of `safelight web`. Each process opens one window. The first one serves them
 * all, for as long as a window is open, a card is being read, or a verdict has not been seen.
 */
#include <safelight/web.h>

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "web/browser.h"
#include "web/internal.h"

#define TICK_MS 100u

struct opening { /* one run of the verb */
    struct web web;
    struct web_place place;
    struct web_browser browser;
    struct web_wish wish;
    struct sl_fd serves;
    struct sl_httpd *server; /* NULL: another run's does */
    char token[WEB_TOKEN_TEXT], address[SL_HTTPD_LISTEN_TEXT + WEB_TOKEN_TEXT];
};

/* ---- what the window is opened with: the server may be another process, in another folder ---- */

/* A card needs no word: the window shows every one that is in. */
static sl_rc wish_given(struct sl *sl, const char *given, struct web_wish *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, given, O_PATH, 0, 0) };
    struct stat st;

    if (f.fd < 0 || os->fstat(os->self, f.fd, &st) != 0)
        return sl_fail_errno(err, _("'%s' is neither a kit nor a card"), sl_show(given).text);
    return S_ISDIR(st.st_mode) ? SL_OK
                               : sl_file_absolute(sl, given, ret->kit, sizeof ret->kit, err);
}

static sl_rc wish_for(struct sl *sl, const struct sl_web *job, struct web_wish *ret,
                      struct sl_err *err)
{
    const struct sl_home_at *at = &job->at;
    const struct {
        const char *option;
        uint64_t value;
    } limits[] = { { "limit-up", at->up_bytes_s },
                   { "limit-down", at->down_bytes_s },
                   { "connections", at->connections } };
    char file[SL_PATH_MAX + 1];

    if (at->home == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("no key folder (home) was given: use --home DIR or set SAFELIGHT_HOME"));
    SL_TRY(sl_file_absolute(sl, at->home, ret->home, sizeof ret->home, err));
    if (job->given != NULL)
        SL_TRY(wish_given(sl, job->given, ret, err));
    if (at->production != NULL) {
        SL_TRY(sl_alias_check(sl_view_of(at->production), _("production"), err));
        (void)snprintf(ret->production, sizeof ret->production, "%s", at->production);
    }
    if (at->from.file != NULL) {
        SL_TRY(sl_file_absolute(sl, at->from.file, file, sizeof file, err));
        (void)snprintf(ret->passphrase, sizeof ret->passphrase, "--passphrase-file=%s", file);
    } else if (at->from.fd >= 0 ||
               (at->from.command != NULL && strlen(at->from.command) > SL_PATH_MAX)) {
        return sl_fail(
            err, SL_E_USAGE,
            _("the window needs the passphrase again for every card, and cannot reuse it in the "
              "form that you gave\n"
              "  type it in the window, or use --passphrase-file or a short --passphrase-command"));
    } else if (at->from.command != NULL) {
        (void)snprintf(ret->passphrase, sizeof ret->passphrase, "--passphrase-command=%s",
                       at->from.command);
    }
    for (size_t i = 0; i < sizeof limits / sizeof *limits; i++)
        if (limits[i].value > 0)
            (void)snprintf(ret->more[i], sizeof ret->more[i], "--%s=%" PRIu64, limits[i].option,
                           limits[i].value);
    if (at->low_memory)
        (void)snprintf(ret->more[WEB_MORE_MAX - 1], sizeof ret->more[0], "--low-memory");
    return SL_OK;
}

/* ---- the beginning ---- */

static sl_rc serve(struct opening *o, struct sl_err *err)
{
    const struct sl_httpd_handler handler = web_handler(&o->web);
    char where[SL_HTTPD_LISTEN_TEXT];

    web_place_sweep(&o->place);
    SL_TRY(web_system_prepare(o->web.os, err));
    (void)web_tick(&o->web);
    (void)snprintf(where, sizeof where, "127.0.0.1:%u", o->web.job->port);
    sl_rc rc = sl_httpd_new(o->web.os, where, (struct sl_view){ 0 }, &handler, &o->server, err);
    if (rc != SL_OK && o->web.job->port != 0)
        return sl_fail(err, rc,
                       _("port %u is in use, or you are not allowed to use it\n"
                         "  omit --port to use a free port"),
                       o->web.job->port);
    SL_TRY(rc);
    sl_httpd_where(o->server, where);
    o->web.port = (unsigned)sl_view_number(sl_view_of(strchr(where, ':') + 1));
    return web_place_say_port(&o->serves, o->web.port, err);
}

/* In one turn, so that no server ends between our finding it and our token. */
static sl_rc open_window(struct opening *o, struct sl_err *err)
{
    SL_AUTO_FD turn = { o->web.os, -1 };
    const struct sl_web *job = o->web.job;
    unsigned port = 0;

    SL_TRY(web_place_turn(&o->place, &turn, err));
    SL_TRY(web_place_server(&o->place, &o->serves, &port, err));
    o->web.port = port;
    if (port == 0)
        SL_TRY(serve(o, err));
    else if (job->port != 0 || job->alone_s != 0)
        sl_tell(o->web.sl, SL_SAY_WARNING,
                _("safelight web is already running on port %u: --port and --alone are ignored"),
                port);
    web_token_draw(o->token);
    (void)snprintf(o->address, sizeof o->address, "http://127.0.0.1:%u/#%s", (unsigned)o->web.port,
                   o->token);
    if (job->print != NULL) {
        SL_TRY(web_place_invite(&o->place, o->token, &o->wish, err));
        return job->print(job->who, o->address, err);
    }
    SL_TRY(web_browser_prepare(&o->browser, &o->place, o->web.port, o->address, err));
    memcpy(o->wish.folder, o->browser.folder, sizeof o->wish.folder);
    SL_TRY(web_place_invite(&o->place, o->token, &o->wish, err));
    return web_browser_start(&o->browser, o->web.port, err);
}

/* ---- the end ---- */

/* False: it never came with its token. */
static bool close_browser(struct opening *o)
{
    bool came = !web_place_admit(&o->place, sl_view_of(o->token), &o->wish);

    sl_web_browser_clear(&o->browser);
    return came;
}

/* Where the answer is yes, *turn is kept: nobody joins a server that is ending. */
static bool may_end(struct opening *o, struct sl_fd *turn)
{
    sl_httpd_tick(o->server);
    if (web_tick(&o->web) || web_place_expects(&o->place))
        return false;
    if (web_place_turn(&o->place, turn, NULL) == SL_OK && !web_place_expects(&o->place) &&
        !web_tick(&o->web))
        return true;
    sl_fd_clear(turn);
    return false;
}

/* Every run is asked to stop, and says what is kept; then no player waits for a mount any more. */
static void stop_serving(struct opening *o, struct sl_fd *turn)
{
    struct web *w = &o->web;

    for (bool runs = true; runs; w->os->sleep_ms(w->os->self, runs ? TICK_MS : 0)) {
        sl_latch_take(w->os, &w->latch);
        w->ending = true;
        runs = false;
        for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++) {
            if (r->id == 0)
                continue;
            web_run_interrupt(r);
            web_run_hear(w, r);
            runs |= !r->ended;
        }
        sl_latch_drop(&w->latch);
    }
    if (turn->fd < 0)
        (void)web_place_turn(&o->place, turn, NULL);
    sl_httpd_free(o->server);
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        if (r->id != 0)
            web_run_clear(w, r);
    web_place_sweep(&o->place);
}

static sl_rc stay(struct opening *o, struct sl_fd *turn, struct sl_err *err)
{
    const struct sl_os *os = o->web.os;
    bool came = true;

    while (sl_go_on(o->web.sl, NULL) == SL_OK) {
        bool open = web_browser_runs(&o->browser);
        if (!open && o->browser.folder[0] != '\0')
            came = close_browser(o);
        if (o->server != NULL ? may_end(o, turn) : !open)
            break;
        os->sleep_ms(os->self, TICK_MS);
    }
    if (came)
        return SL_OK;
    return sl_fail(
        err, SL_E_SYSTEM,
        _("the browser '%s' exited before it showed the window\n"
          "  check that it starts by itself; to use another browser: safelight web --print"),
        o->browser.program);
}

static sl_rc begin(struct opening *o, struct sl_err *err)
{
    const struct web *w = &o->web;

    SL_TRY(wish_for(w->sl, w->job, &o->wish, err));
    if (w->job->print == NULL)
        SL_TRY(web_browser_find(w->os, w->job, &o->browser, err));
    SL_TRY(web_place_open(w->os, w->job->runtime, &o->place, err));
    return open_window(o, err);
}

sl_rc sl_web_open(struct sl *sl, const struct sl_web *job, struct sl_web_done *ret,
                  struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    struct opening *o = calloc(1, sizeof *o); /* a megabyte of paths */
    SL_AUTO_FD turn = { os, -1 };

    SL_TRY(sl_have(o, err));
    o->web.sl = sl;
    o->web.os = os;
    o->web.job = job;
    o->web.place = &o->place;
    o->web.session = 1;
    o->serves = (struct sl_fd){ os, -1 };
    atomic_flag_clear(&o->web.latch.taken);
    sl_rc rc = begin(o, err);
    if (rc == SL_OK)
        rc = stay(o, &turn, err);
    if (rc == SL_OK)
        *ret = (struct sl_web_done){ o->web.port, o->server != NULL };
    if (o->browser.folder[0] != '\0')
        (void)close_browser(o);
    if (o->server != NULL)
        stop_serving(o, &turn);
    sl_fd_clear(&o->serves);
    sl_buf_clear(&o->web.plugged);
    sl_buf_clear(&o->web.volumes);
    for (unsigned i = 0; i < WEB_WINDOWS_MAX; i++)
        web_warnings_clear(&o->web.windows[i].warnings);
    sl_web_place_clear(&o->place);
    free(o);
    return rc;
}
