/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs `safelight` for the windows, one process per run: stopping a run sends it Ctrl-C, and a
 * crash affects only that run. The server keeps a run's result until a window has fetched it, its
 * newest progress line, and its warnings (warnings.c).
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "crypto/secret.h"
#include "web/internal.h"

#define WORDS_MAX    64u
#define WORDS_BYTES  (256u << 10)
#define ANSWER_MAX   (256u << 20) /* a list of some 700,000 files */
#define ANSWER_FIRST 16384u       /* room that is never moved: 24 words are an answer, too */
#define SAID_MAX     65536u
#define PROGRESS     "{\"task\""

void web_run_name(const struct web_run *r, char ret[WEB_NAME_TEXT])
{
    bool mount = r->errand != NULL && (r->errand->is & WEB_MOUNT) != 0;

    (void)snprintf(ret, WEB_NAME_TEXT, "%s-%u", mount ? "film" : "file", r->id);
}

void web_run_clear(struct web *w, struct web_run *r)
{
    char name[WEB_NAME_TEXT];

    sl_child_clear(&r->child);
    web_run_name(r, name);
    web_place_remove(w->place, name);
    web_upload_remove(w, r);
    if (r->answer.len > 0)
        sl_wipe(r->answer.at, r->answer.len);
    sl_buf_clear(&r->answer);
    sl_buf_clear(&r->line);
    sl_buf_clear(&r->progress);
    sl_buf_clear(&r->step);
    web_warnings_clear(&r->warnings);
    for (struct web_ticket *t = w->tickets; t < w->tickets + WEB_TICKETS_MAX; t++)
        if (t->run == r->id)
            sl_wipe(t, sizeof *t);
    sl_wipe(r, sizeof *r);
}

/* Once: a second time would end it before it has said what is kept. */
void web_run_interrupt(struct web_run *r)
{
    if (!r->ended && !r->stopped) {
        (void)r->child.os->interrupt(r->child.os->self, r->child.is.id);
        if ((r->errand->is & WEB_GUIDED) != 0) /* it may be waiting for a reply */
            sl_child_close_in(&r->child);
    }
    r->stopped = true;
}

void web_run_orphan(struct web_run *r)
{
    r->window = NULL;
    if ((r->errand->is & WEB_MOUNT) != 0)
        web_run_interrupt(r);
}

/* ---- while it runs ---- */

static void note_said(struct web_run *r, struct sl_view said)
{
    while (said.len > 0) {
        bool whole = memchr(said.at, '\n', said.len) != NULL;
        (void)sl_buf_put(&r->line, sl_view_until(&said, '\n'), NULL);
        if (!whole)
            return;
        if (r->line.len > strlen(PROGRESS) && memcmp(r->line.at, PROGRESS, strlen(PROGRESS)) == 0) {
            r->progress.len = 0;
            (void)sl_buf_put(&r->progress, sl_buf_view(&r->line), NULL);
        }
        web_warnings_note(r, sl_buf_view(&r->line));
        web_step_note(r, sl_buf_view(&r->line));
        r->line.len = 0;
    }
}

static void drain(const struct sl_os *os, struct web_run *r, int from)
{
    uint8_t some[ANSWER_FIRST];
    ssize_t got = 0;

    while (os->ready(os->self, from, false, 0) == 1 &&
           (got = os->read(os->self, from, some, sizeof some)) > 0) {
        const struct sl_view heard = { some, (size_t)got };
        if (from == r->child.is.said)
            note_said(r, heard);
        else if (sl_buf_put(&r->answer, heard, NULL) != SL_OK)
            r->answer.limit = r->answer.len; /* no piece behind a gap: it stays no JSON */
        sl_wipe(some, heard.len);
    }
}

/* Who has shown the passphrase sees again what was done with that key. */
static void unlock(struct web *w, const struct web_run *by)
{
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        if (r->id != 0 && (r->errand->is & WEB_SHARED) != 0 && strcmp(r->key, by->key) == 0)
            r->session = w->session;
}

void web_run_hear(struct web *w, struct web_run *r)
{
    if (r->ended)
        return;
    web_upload_feed(w, r);
    r->status = sl_child_wait(&r->child, 0);
    r->ended = r->status >= 0 || errno != EAGAIN;
    drain(w->os, r, r->child.is.out);
    drain(w->os, r, r->child.is.said);
    if (!r->ended)
        return;
    r->ended_s = web_now_s(w);
    sl_buf_clear(&r->piped);
    sl_child_clear(&r->child);
    if ((r->errand->is & WEB_UNLOCKS) != 0 && r->status == 0 && r->window != NULL)
        unlock(w, r);
}

/* ---- what a window asks for ---- */

static bool start(struct web *w, struct web_run *r, struct sl_view words, struct sl_view input)
{
    static const uint8_t room[ANSWER_FIRST];
    const char *argv[WORDS_MAX + 1] = { NULL };

    for (unsigned i = 0; words.len > 0 && i < WORDS_MAX; i++)
        argv[i] = (const char *)sl_view_until(&words, '\0').at;
    r->answer = sl_buf_upto(ANSWER_MAX);
    r->line = r->progress = r->step = sl_buf_upto(SAID_MAX);
    if (sl_buf_put(&r->answer, (struct sl_view){ room, sizeof room }, NULL) != SL_OK)
        return false;
    r->answer.len = 0;
    const struct sl_os_start how = { .argv = argv, .in = true, .out = true, .says = true };
    if (sl_child_start(w->os, &how, &r->child) != 0)
        return false;
    if (input.len > 0) /* who has ended by now says why */
        (void)sl_os_write_all(w->os, r->child.is.in, input.at, input.len);
    web_upload_feed(w, r);
    return true;
}

/* Of a card there is one run at a time, and one verdict; of a window one mount, and one of each
 * page; of sending, the last answer. False: another window was faster. */
static bool take_over(struct web *w, const struct web_run *newest)
{
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++) {
        if (r->id == 0 || r == newest || r->errand != newest->errand)
            continue;
        if ((r->errand->is & (WEB_MOUNT | WEB_PAGE)) != 0 && r->window == newest->window)
            web_run_orphan(r);
        if ((r->errand->is & WEB_SHARED) != 0 && r->name[0] == '\0' && r->ended) {
            web_run_clear(w, r);
            continue;
        }
        if ((r->errand->is & WEB_GUIDED) != 0 && !r->ended) /* it has the disks unplugged */
            return false;
        if ((r->errand->is & WEB_CARD) == 0 || r->pulled || strcmp(r->disk, newest->disk) != 0)
            continue;
        if (!r->ended)
            return false;
        web_run_clear(w, r);
    }
    return true;
}

/* A free place; else that of the oldest verdict on a card that is long gone. */
static struct web_run *find_room(struct web *w)
{
    struct web_run *oldest = NULL;

    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++) {
        if (r->id == 0)
            return r;
        if (r->ended && r->superseded && (oldest == NULL || r->id < oldest->id))
            oldest = r;
    }
    if (oldest != NULL)
        web_run_clear(w, oldest);
    return oldest;
}

unsigned web_run_begin(const struct web_asked *a)
{
    SL_AUTO_CLEAR(buf) words = sl_buf_upto(WORDS_BYTES);
    struct web *w = a->web;
    int64_t session = 0;
    unsigned status = 200;

    if (sl_json_get_int(a->fields, "session", w->session, w->session, &session, NULL) != SL_OK)
        return 410;
    struct web_run *r = w->ending ? NULL : find_room(w);
    if (r == NULL)
        return 503;
    r->id = ++w->runs_begun;
    r->session = w->session;
    if (a->input.len > WEB_INPUT_MAX || !web_errand_read(a, r, &words) || !web_upload_take(a, r))
        status = 400;
    else
        r->window = (r->errand->is & WEB_SHARED) != 0 ? NULL : a->window;
    if (status == 200 && !take_over(w, r))
        status = 409;
    if (status == 200 && !start(w, r, sl_buf_view(&words), a->input))
        status = 503;
    sl_json_u64(a->pen, "run", r->id);
    if (status != 200)
        web_run_clear(w, r);
    return status;
}

bool web_run_is_seen(const struct web *w, const struct web_run *r, const struct web_window *by)
{
    return r->id != 0 && r->session == w->session &&
           (r->window == by || (r->errand->is & WEB_SHARED) != 0);
}

struct web_run *web_run_of(const struct web_asked *a)
{
    int64_t id = 0;

    if (sl_json_get_int(a->fields, "run", 1, UINT32_MAX, &id, NULL) != SL_OK)
        return NULL;
    for (struct web_run *r = a->web->runs; r < a->web->runs + WEB_RUNS_MAX; r++)
        if (r->id == id && web_run_is_seen(a->web, r, a->window))
            return r;
    return NULL;
}

/* Its line is the whole body; that of a run which was killed is empty, or breaks off. */
unsigned web_run_answer(const struct web_asked *a)
{
    struct web_run *r = web_run_of(a);

    if (r == NULL)
        return 404;
    web_run_hear(a->web, r);
    if (!r->ended)
        return 202;
    a->reply->body = sl_buf_upto(ANSWER_MAX);
    if (sl_buf_put(&a->reply->body, sl_buf_view(&r->answer), NULL) != SL_OK)
        return 503;
    r->shown = true;
    if ((r->errand->is & (WEB_SHARED | WEB_PAGE)) == 0)
        web_run_clear(a->web, r);
    return 200;
}

unsigned web_run_stop(const struct web_asked *a)
{
    struct web_run *r = web_run_of(a);

    if (r == NULL)
        return 404;
    web_run_interrupt(r);
    return 200;
}

unsigned web_run_forget(const struct web_asked *a)
{
    struct web_run *r = web_run_of(a);

    if (r == NULL || !r->ended)
        return 404;
    web_run_clear(a->web, r);
    return 200;
}
