/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks the open windows and the user's activity. After a period without activity, the session
 * ends: its windows forget their passphrases and screens, mounts end, tickets expire, and earlier
 * results can be seen only after the passphrase is entered again.
 */
#include <string.h>

#include "crypto/secret.h"
#include "web/internal.h"

#define SECOND_NS         UINT64_C(1000000000)
/* The timeout is long because a browser lets a hidden page poll only once a minute. */
#define WINDOW_TIMEOUT_NS (600 * SECOND_NS)
/* After so long without progress, a command counts as waiting. One pack from a slow server can take
 * minutes. */
#define WAITING_S         300u

int64_t web_now_s(const struct web_server *server)
{
    struct timespec now = { 0 };

    (void)server->os->clock(server->os->self, &now);
    return now.tv_sec;
}

/* ---- ending the session when the user is idle ---- */

static void reset_idle_timer(struct web_server *server)
{
    server->has_activity = true;
    server->activity_ns = server->os->monotonic_ns(server->os->self);
    server->activity_s = web_now_s(server);
}

static void end_session(struct web_server *server)
{
    server->has_activity = false;
    server->session++;
    sl_wipe(server->tickets, sizeof server->tickets);
    for (struct web_window *window = server->windows; window < server->windows + WEB_WINDOWS_MAX;
         window++) {
        web_warnings_clear(&window->warnings);
        web_derived_keys_wipe(server, window);
    }
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (run->id != 0)
            web_run_lock(server, run);
}

static unsigned get_idle_limit_s(const struct web_server *server)
{
    return server->options->alone_s > 0 ? server->options->alone_s : SL_WEB_ALONE_S;
}

static void end_session_if_idle(struct web_server *server)
{
    const unsigned idle_limit_s = get_idle_limit_s(server);

    if (!server->has_activity || (server->os->monotonic_ns(server->os->self) - server->activity_ns <
                                      idle_limit_s * SECOND_NS &&
                                  web_now_s(server) - server->activity_s <= idle_limit_s))
        return;
    end_session(server);
}

/* "Lock now" locks all windows. Shared runs continue, unless they have a key and the request says
 * "stop". */
unsigned web_handle_lock(const struct web_request *request)
{
    struct web_server *server = request->server;
    bool stop = false;

    end_session(server);
    if (sl_json_get_bool(request->fields, "stop", &stop, NULL) == SL_OK && stop)
        for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
            web_run_stop_if_waiting(server, run, 0);
    return 200;
}

/* ---- opening and closing windows ---- */

struct web_window *web_window_create_for_token(struct web_server *server, struct sl_view token)
{
    struct web_window *window = server->windows;

    while (window < server->windows + WEB_WINDOWS_MAX && window->key[0] != '\0')
        window++;
    if (window == server->windows + WEB_WINDOWS_MAX ||
        !web_runtime_consume_token(server->runtime, token, &window->settings))
        return NULL;
    web_token_generate(window->key);
    end_session_if_idle(server);
    reset_idle_timer(server);
    window->last_request_ns = server->activity_ns;
    return window;
}

struct web_window *web_window_use(struct web_server *server, struct sl_view key)
{
    for (struct web_window *window = server->windows; window < server->windows + WEB_WINDOWS_MAX;
         window++)
        if (web_token_matches(key, window->key)) {
            window->last_request_ns = server->os->monotonic_ns(server->os->self);
            return window;
        }
    return NULL;
}

static void close_window(struct web_server *server, struct web_window *window)
{
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (run->id != 0 && run->window == window)
            web_run_detach_window(run);
    web_warnings_clear(&window->warnings);
    sl_buf_clear(&window->upload);
    web_derived_keys_wipe(server, window);
    if (window->settings.profile[0] != '\0')
        web_runtime_mark_window_closed(server->runtime, window->settings.profile);
    sl_wipe(window, sizeof *window);
}

unsigned web_handle_close_window(const struct web_request *request)
{
    close_window(request->server, request->window);
    return 200;
}

/* Silence counts only if no process watches the window's browser. */
static bool is_window_gone(const struct web_server *server, const struct web_window *window)
{
    const char *folder = window->settings.profile;
    const bool silent =
        server->os->monotonic_ns(server->os->self) - window->last_request_ns > WINDOW_TIMEOUT_NS;

    if (folder[0] == '\0')
        return silent;
    return !web_runtime_is_window_open(server->runtime, folder) ||
           (silent && !web_runtime_is_window_locked(server->runtime, folder));
}

static unsigned sweep_windows(struct web_server *server)
{
    unsigned count = 0;

    for (struct web_window *window = server->windows; window < server->windows + WEB_WINDOWS_MAX;
         window++) {
        if (window->key[0] == '\0')
            continue;
        if (is_window_gone(server, window))
            close_window(server, window);
        else
            count++;
    }
    return count;
}

/* ---- polling the runs, and reporting their state to the windows ---- */

bool web_poll_server(struct web_server *server)
{
    const unsigned idle_limit_s = get_idle_limit_s(server);

    sl_spinlock_lock(server->os, &server->spinlock);
    web_detect_disk_changes(server);
    end_session_if_idle(server);
    bool needed = sweep_windows(server) > 0;
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++) {
        if (run->id == 0)
            continue;
        web_run_poll(server, run);
        web_run_stop_if_waiting(server, run, idle_limit_s < WAITING_S ? idle_limit_s : WAITING_S);
        bool shared = (run->job->flags & WEB_SHARED) != 0;
        needed |= !run->ended || (shared && !run->result_fetched && !run->superseded);
        if (run->ended && !shared && run->window == NULL)
            web_run_clear(server, run);
    }
    sl_spinlock_unlock(&server->spinlock);
    return needed;
}

static void write_run_json(struct sl_json_writer *writer, const struct web_run *run)
{
    sl_json_begin_object(writer, NULL);
    sl_json_put_u64(writer, "run", run->id);
    sl_json_put_string(writer, "errand", run->job->name);
    sl_json_put_name(writer, "name", "name64", sl_view_of(run->name));
    sl_json_put_name(writer, "disk", "disk64", sl_view_of(run->disk));
    sl_json_put_bool(writer, "ended", run->ended);
    sl_json_put_i64(writer, "ended_s", run->ended_s);
    sl_json_put_bool(writer, "stopped", run->stop_requested);
    sl_json_put_bool(writer, "stopped_by_lock", run->stopped_by_lock);
    sl_json_put_bool(writer, "behind_lock", run->behind_lock);
    sl_json_put_bool(writer, "pulled", run->disk_removed);
    sl_json_put_bool(writer, "superseded", run->superseded);
    sl_json_put_name(writer, "progress", "progress64",
                     run->progress.len > 0 ? sl_buf_view(&run->progress) : sl_view_of(""));
    if (run->verdict.len > 0) {
        sl_json_put_name(writer, "verdict", "verdict64", sl_buf_view(&run->verdict));
        sl_json_put_i64(writer, "verdict_s", run->verdict_s);
    }
    if (run->later_progress.len > 0)
        sl_json_put_name(writer, "later_progress", "later_progress64",
                         sl_buf_view(&run->later_progress));
    web_step_write_json(writer, run);
    web_warnings_write_json(writer, &run->warnings);
    sl_json_end(writer);
}

/* Also counts the runs that a lock hides, so that the lock screen can say that work continues. */
static bool is_shared_run_active(const struct web_server *server)
{
    for (const struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (run->id != 0 && !run->ended && (run->job->flags & WEB_SHARED) != 0)
            return true;
    return false;
}

static void write_hidden_work(struct sl_json_writer *writer, const struct web_server *server)
{
    bool has_key = false, stopped = false;

    for (const struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++) {
        if (!run->behind_lock || (run->job->flags & WEB_SHARED) == 0)
            continue;
        has_key |= web_run_has_key_behind_lock(run);
        stopped |= run->stopped_by_lock;
    }
    sl_json_put_string(writer, "hidden_work", has_key ? "has-key" : stopped ? "stopped" : "");
}

/* Of a job for whose answer this window waits. */
static void write_journal_progress(const struct web_request *request)
{
    const struct web_server *server = request->server;
    struct sl_view line = sl_view_of("");

    for (const struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (web_run_is_visible(server, run, request->window) && !run->ended &&
            !run->stop_requested && (run->job->flags & WEB_SHARED) == 0 &&
            run->journal_progress.len > 0)
            line = sl_buf_view(&run->journal_progress);
    sl_json_put_name(request->writer, "journal_progress", "journal_progress64", line);
}

/* Checks the idle timeout before it records activity, so that the click that wakes a laptop cannot
 * extend an expired session. */
unsigned web_reply_with_session_state(const struct web_request *request)
{
    struct web_server *server = request->server;
    bool user_active = false;

    end_session_if_idle(server);
    if (sl_json_get_bool(request->fields, "touched", &user_active, NULL) == SL_OK && user_active)
        reset_idle_timer(server);
    sl_json_put_u64(request->writer, "session", server->session);
    sl_json_put_bool(request->writer, "working", is_shared_run_active(server));
    write_hidden_work(request->writer, server);
    write_journal_progress(request);
    sl_json_put_bool(request->writer, "guided", server->os->cannot_bypass_cache);
    sl_json_put_bool(request->writer, "practice", web_has_practice());
    sl_json_put_bool(request->writer, "no_mount", !web_system_get_features().mount);
    sl_json_put_bool(request->writer, "no_remote_keepers",
                     !web_system_get_features().remote_keepers);
    sl_json_put_u64(request->writer, "plugs", server->mount_changes);
    sl_json_put_u64(request->writer, "volume_changes", server->volume_changes);
    sl_json_put_u64(request->writer, "windows", sweep_windows(server));
    web_warnings_write_json(request->writer, &request->window->warnings);
    web_warnings_clear(&request->window->warnings);
    sl_json_begin_array(request->writer, "runs");
    for (const struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (web_run_is_visible(server, run, NULL) && (run->job->flags & WEB_SHARED) != 0)
            write_run_json(request->writer, run);
    sl_json_end(request->writer);
    return 200;
}
