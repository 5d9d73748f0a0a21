/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks the open windows and the user's activity. After a period without activity, the session
 * ends: its windows forget their passphrases and screens, mounts end, tickets expire, and earlier
 * results can be seen only after the passphrase is entered again.
 */
#include <string.h>

#include "crypto/secret.h"
#include "web/internal.h"

#define SECOND_NS  UINT64_C(1000000000)
#define UNHEARD_NS (600 * SECOND_NS) /* a browser lets a hidden page speak once a minute */

int64_t web_now_s(const struct web *w)
{
    struct timespec now = { 0 };

    (void)w->os->clock(w->os->self, &now);
    return now.tv_sec;
}

/* ---- the session ---- */

static void touch(struct web *w)
{
    w->touched = true;
    w->touched_ns = w->os->monotonic_ns(w->os->self);
    w->touched_s = web_now_s(w);
}

static void end_if_alone(struct web *w)
{
    unsigned alone_s = w->job->alone_s > 0 ? w->job->alone_s : SL_WEB_ALONE_S;

    for (const struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        if (r->id != 0 && !r->ended && (r->errand->is & WEB_CARD) != 0 &&
            r->steps_answered == r->steps) /* a question may wait all night */
            touch(w);
    if (!w->touched || (w->os->monotonic_ns(w->os->self) - w->touched_ns < alone_s * SECOND_NS &&
                        web_now_s(w) - w->touched_s <= alone_s))
        return;
    w->touched = false;
    w->session++;
    sl_wipe(w->tickets, sizeof w->tickets);
    for (struct web_window *v = w->windows; v < w->windows + WEB_WINDOWS_MAX; v++)
        web_warnings_clear(&v->warnings);
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        if (r->id != 0 && r->ended && r->superseded)
            web_run_clear(w, r);
        else if (r->id != 0)
            web_run_orphan(r);
}

/* ---- windows ---- */

struct web_window *web_window_admit(struct web *w, struct sl_view token)
{
    struct web_window *v = w->windows;

    while (v < w->windows + WEB_WINDOWS_MAX && v->key[0] != '\0')
        v++;
    if (v == w->windows + WEB_WINDOWS_MAX || !web_place_admit(w->place, token, &v->wish))
        return NULL;
    web_token_draw(v->key);
    end_if_alone(w);
    touch(w);
    v->heard_ns = w->touched_ns;
    return v;
}

struct web_window *web_window_of(struct web *w, struct sl_view key)
{
    for (struct web_window *v = w->windows; v < w->windows + WEB_WINDOWS_MAX; v++)
        if (web_token_is(key, v->key)) {
            v->heard_ns = w->os->monotonic_ns(w->os->self);
            return v;
        }
    return NULL;
}

static void close_window(struct web *w, struct web_window *v)
{
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        if (r->id != 0 && r->window == v)
            web_run_orphan(r);
    web_warnings_clear(&v->warnings);
    sl_buf_clear(&v->upload);
    sl_wipe(v, sizeof *v);
}

unsigned web_leave(const struct web_asked *a)
{
    close_window(a->web, a->window);
    return 200;
}

static unsigned count_windows(struct web *w)
{
    uint64_t now = w->os->monotonic_ns(w->os->self);
    unsigned count = 0;
    struct stat st;

    for (struct web_window *v = w->windows; v < w->windows + WEB_WINDOWS_MAX; v++) {
        if (v->key[0] == '\0')
            continue;
        if (v->wish.folder[0] != '\0'
                ? w->os->fstatat(w->os->self, w->place->dir.fd, v->wish.folder, &st) != 0
                : now - v->heard_ns > UNHEARD_NS)
            close_window(w, v);
        else
            count++;
    }
    return count;
}

/* ---- all of it ---- */

bool web_tick(struct web *w)
{
    sl_latch_take(w->os, &w->latch);
    web_look_at_disks(w);
    end_if_alone(w);
    bool needed = count_windows(w) > 0;
    for (struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++) {
        if (r->id == 0)
            continue;
        web_run_hear(w, r);
        bool shared = (r->errand->is & WEB_SHARED) != 0;
        needed |= !r->ended || (shared && !r->shown && !r->superseded);
        if (r->ended && !shared && r->window == NULL)
            web_run_clear(w, r);
    }
    sl_latch_drop(&w->latch);
    return needed;
}

static void write_run(struct sl_json_pen *pen, const struct web_run *r)
{
    sl_json_object(pen, NULL);
    sl_json_u64(pen, "run", r->id);
    sl_json_word(pen, "errand", r->errand->name);
    sl_json_name(pen, "name", "name64", sl_view_of(r->name));
    sl_json_name(pen, "disk", "disk64", sl_view_of(r->disk));
    sl_json_bool(pen, "ended", r->ended);
    sl_json_i64(pen, "ended_s", r->ended_s);
    sl_json_bool(pen, "stopped", r->stopped);
    sl_json_bool(pen, "pulled", r->pulled);
    sl_json_bool(pen, "superseded", r->superseded);
    sl_json_name(pen, "progress", "progress64",
                 r->progress.len > 0 ? sl_buf_view(&r->progress) : sl_view_of(""));
    web_step_write(pen, r);
    web_warnings_write(pen, &r->warnings);
    sl_json_end(pen);
}

/* The click that wakes a laptop comes too late for the session that it had. */
unsigned web_state(const struct web_asked *a)
{
    struct web *w = a->web;
    bool touched = false;

    end_if_alone(w);
    if (sl_json_get_bool(a->fields, "touched", &touched, NULL) == SL_OK && touched)
        touch(w);
    sl_json_u64(a->pen, "session", w->session);
    sl_json_bool(a->pen, "guided", w->os->proves_nothing);
    sl_json_bool(a->pen, "no_mount", !web_system_features().mount);
    sl_json_bool(a->pen, "no_remote_keepers", !web_system_features().remote_keepers);
    sl_json_u64(a->pen, "plugs", w->plugs);
    sl_json_u64(a->pen, "volume_changes", w->volume_changes);
    sl_json_u64(a->pen, "windows", count_windows(w));
    web_warnings_write(a->pen, &a->window->warnings);
    web_warnings_clear(&a->window->warnings);
    sl_json_array(a->pen, "runs");
    for (const struct web_run *r = w->runs; r < w->runs + WEB_RUNS_MAX; r++)
        if (web_run_is_seen(w, r, NULL) && (r->errand->is & WEB_SHARED) != 0)
            write_run(a->pen, r);
    sl_json_end(a->pen);
    return 200;
}
