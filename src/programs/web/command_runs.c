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

#define ARGS_MAX             65u
#define ARGS_BYTES           (256u << 10)
#define RESULT_MAX           (256u << 20) /* enough for a listing of about 700,000 files */
/* A result can be a recovery phrase. This much is allocated at the start, so that no reallocation
 * copies it. */
#define RESULT_INITIAL_BYTES 16384u
#define STDERR_LINE_MAX      65536u
#define CARD_EVENTS_MAX      (1u << 20)
#define REQUEST_MAX          128u
#define PROGRESS_PREFIX      "{\"task\""
#define JOURNAL_PREFIX       "{\"task\":\"journal\""

void web_run_temp_file_name(const struct web_run *run, char ret[WEB_NAME_TEXT])
{
    bool mount = run->job != NULL && (run->job->flags & WEB_MOUNT) != 0;

    (void)snprintf(ret, WEB_NAME_TEXT, "%s-%u", mount ? "film" : "file", run->id);
}

void web_run_clear(struct web_server *server, struct web_run *run)
{
    char name[WEB_NAME_TEXT];

    sl_child_clear(&run->child);
    web_run_temp_file_name(run, name);
    web_runtime_remove_item(server->runtime, name);
    web_upload_remove(server, run);
    if (run->result.len > 0)
        sl_wipe(run->result.at, run->result.len);
    sl_buf_clear(&run->result);
    sl_buf_clear(&run->stderr_line);
    sl_buf_clear(&run->progress);
    sl_buf_clear(&run->verdict);
    sl_buf_clear(&run->later_progress);
    sl_buf_clear(&run->journal_progress);
    sl_buf_clear(&run->step);
    sl_buf_clear(&run->card_events);
    web_warnings_clear(&run->warnings);
    for (struct web_ticket *t = server->tickets; t < server->tickets + WEB_TICKETS_MAX; t++)
        if (t->run_id == run->id)
            sl_wipe(t, sizeof *t);
    sl_wipe(run, sizeof *run);
}

/* Interrupts only once: a second signal would end the command before it reports what it has
 * stored. */
void web_run_interrupt(struct web_run *run)
{
    if (!run->ended && !run->stop_requested) {
        (void)run->child.os->interrupt(run->child.os->self, run->child.process.id);
        run->moved_ns = run->child.os->monotonic_ns(run->child.os->self);
        /* The command may be waiting for a line on standard input. */
        if ((run->job->flags & (WEB_GUIDED | WEB_STREAM)) != 0)
            sl_child_close_stdin(&run->child);
    }
    run->stop_requested = true;
}

void web_run_detach_window(struct web_run *run)
{
    run->window = NULL;
    if ((run->job->flags & (WEB_MOUNT | WEB_STREAM)) != 0)
        web_run_interrupt(run);
}

/* ---- collecting a run's output ---- */

static bool store_line_with_prefix(const struct sl_buf *line, const char *prefix,
                                   struct sl_buf *newest)
{
    if (line->len <= strlen(prefix) || memcmp(line->at, prefix, strlen(prefix)) != 0)
        return false;
    newest->len = 0;
    (void)sl_buf_put(newest, sl_buf_view(line), NULL);
    return true;
}

/* A waiting command may repeat its counters. The speed, which follows them, changes even then. */
static bool shows_progress(const struct sl_buf *line, const struct sl_buf *previous)
{
    static const char speed[] = "\"bytes_s\"";

    for (size_t i = 0; i + strlen(speed) <= line->len; i++)
        if (memcmp(line->at + i, speed, strlen(speed)) == 0)
            return previous->len <= i || memcmp(line->at, previous->at, i) != 0;
    return false;
}

static void parse_stderr_lines(struct web_run *run, struct sl_view data, int64_t now_s)
{
    while (data.len > 0) {
        bool line_complete = memchr(data.at, '\n', data.len) != NULL;
        (void)sl_buf_put(&run->stderr_line, sl_view_until(&data, '\n'), NULL);
        if (!line_complete)
            return;
        if (shows_progress(&run->stderr_line, &run->progress))
            run->moved_ns = run->child.os->monotonic_ns(run->child.os->self);
        store_line_with_prefix(&run->stderr_line, WEB_VERDICT_PREFIX, &run->verdict);
        if (!store_line_with_prefix(&run->stderr_line, JOURNAL_PREFIX, &run->journal_progress))
            store_line_with_prefix(&run->stderr_line, PROGRESS_PREFIX,
                                   run->verdict.len > 0 ? &run->later_progress : &run->progress);
        web_warnings_store_if_warning(run, sl_buf_view(&run->stderr_line));
        web_step_store_line(run, sl_buf_view(&run->stderr_line), now_s);
        run->stderr_line.len = 0;
    }
}

static void append_to_result(struct web_run *run, struct sl_view data)
{
    while (data.len > 0)
        if (sl_buf_put(&run->result, web_derived_keys_filter_output(run, &data), NULL) != SL_OK)
            /* Nothing is appended after lost data, so an incomplete result can never be valid
             * JSON. */
            run->result.limit = run->result.len;
}

static void read_child_output(const struct web_server *server, struct web_run *run, int fd)
{
    const struct sl_os *os = server->os;
    uint8_t buffer[RESULT_INITIAL_BYTES];
    ssize_t got = 0;

    while (os->wait_ready(os->self, fd, false, 0) == 1 &&
           (got = os->read(os->self, fd, buffer, sizeof buffer)) > 0) {
        const struct sl_view data = { buffer, (size_t)got };
        if (fd == run->child.process.stderr_fd)
            parse_stderr_lines(run, data, web_now_s(server));
        else
            append_to_result(run, data);
        sl_wipe(buffer, data.len);
    }
}

void web_run_poll(struct web_server *server, struct web_run *run)
{
    if (run->ended)
        return;
    web_upload_feed_stdin(server, run);
    run->exit_status = sl_child_wait(&run->child, 0);
    run->ended = run->exit_status >= 0 || errno != EAGAIN;
    read_child_output(server, run, run->child.process.stdout_fd);
    read_child_output(server, run, run->child.process.stderr_fd);
    if (run->verdict.len > 0 && run->verdict_s == 0)
        run->verdict_s = web_now_s(server);
    if (!run->ended)
        return;
    run->ended_s = web_now_s(server);
    sl_buf_clear(&run->piped_upload);
    sl_child_clear(&run->child);
    if ((run->job->flags & WEB_UNLOCKS) != 0 && run->exit_status == 0 && run->window != NULL)
        web_runs_unlock(server, run->key_path);
}

/* ---- handling the windows' requests ---- */

static bool start_child_process(struct web_server *server, struct web_run *run, struct sl_view args,
                                struct sl_view input)
{
    static const uint8_t zeros[RESULT_INITIAL_BYTES];
    const char *argv[ARGS_MAX + 1] = { NULL };

    for (unsigned i = 0; args.len > 0 && i < ARGS_MAX; i++)
        argv[i] = (const char *)sl_view_until(&args, '\0').at;
    if (args.len > 0) /* Without its last arguments, the command would do something else. */
        return false;
    run->result = sl_buf_upto(RESULT_MAX);
    run->stderr_line = run->progress = run->step = sl_buf_upto(STDERR_LINE_MAX);
    run->card_events = sl_buf_upto(CARD_EVENTS_MAX);
    run->verdict = run->later_progress = run->journal_progress = sl_buf_upto(STDERR_LINE_MAX);
    if (sl_buf_put(&run->result, (struct sl_view){ zeros, sizeof zeros }, NULL) != SL_OK)
        return false;
    run->result.len = 0;
    const struct sl_os_start_args start_args = {
        .argv = argv, .pipe_stdin = true, .pipe_stdout = true, .pipe_stderr = true
    };
    if (sl_child_start(server->os, &start_args, &run->child) != 0)
        return false;
    /* A write error is ignored: if the command has already exited, its result gives the reason. */
    web_derived_keys_send(server->os, run);
    if (input.len > 0)
        (void)sl_os_write_all(server->os, run->child.process.stdin_fd, input.at, input.len);
    web_upload_feed_stdin(server, run);
    return true;
}

/* Removes the runs that the new run replaces. A card has one run and one verdict at a time. A
 * window has one mount, and one page of each kind. A job without a subject, such as `send`, keeps
 * only its last result. Returns false if another window has already started a conflicting run. */
static bool try_clear_conflicting_runs(struct web_server *server, const struct web_run *new_run)
{
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++) {
        if (run->id == 0 || run == new_run ||
            (run->job != new_run->job && (run->job->flags & new_run->job->flags & WEB_CARD) == 0))
            continue;
        if ((run->job->flags & (WEB_MOUNT | WEB_PAGE)) != 0 && run->window == new_run->window)
            web_run_detach_window(run);
        if ((run->job->flags & WEB_SHARED) != 0 && run->name[0] == '\0' && run->ended) {
            web_run_clear(server, run);
            continue;
        }
        /* `offload --unplug` runs alone, because it makes the user unplug the disks. */
        if (((run->job->flags | new_run->job->flags) & WEB_GUIDED) != 0 && !run->ended)
            return false;
        if ((run->job->flags & WEB_CARD) == 0 || run->disk_removed ||
            strcmp(run->disk, new_run->disk) != 0)
            continue;
        if (!run->ended)
            return false;
        web_run_clear(server, run);
    }
    return true;
}

/* Returns a free slot. If there is none, reuses that of the oldest finished run whose card has been
 * replaced, or returns NULL. */
static struct web_run *allocate_run_slot(struct web_server *server)
{
    struct web_run *oldest = NULL;

    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++) {
        if (run->id == 0)
            return run;
        if (run->ended && run->superseded && (oldest == NULL || run->id < oldest->id))
            oldest = run;
    }
    if (oldest != NULL)
        web_run_clear(server, oldest);
    return oldest;
}

unsigned web_handle_start_run(const struct web_request *request)
{
    SL_AUTO_CLEAR(buf) args = sl_buf_upto(ARGS_BYTES);
    struct web_server *server = request->server;
    int64_t session = 0;
    unsigned status = 200;

    if (sl_json_get_int(request->fields, "session", server->session, server->session, &session,
                        NULL) != SL_OK)
        return 410;
    struct web_run *run = server->shutting_down ? NULL : allocate_run_slot(server);
    if (run == NULL)
        return 503;
    run->id = ++server->runs_started;
    run->moved_ns = server->os->monotonic_ns(server->os->self);
    run->session = server->session;
    if (request->input.len > WEB_INPUT_MAX || !web_job_build_command(request, run, &args) ||
        !web_upload_move_to_run(request, run))
        status = 400;
    else
        run->window = (run->job->flags & WEB_SHARED) != 0 ? NULL : request->window;
    if (status == 200 && !try_clear_conflicting_runs(server, run))
        status = 409;
    if (status == 200 && !start_child_process(server, run, sl_buf_view(&args), request->input))
        status = 503;
    sl_json_put_u64(request->writer, "run", run->id);
    if (status != 200)
        web_run_clear(server, run);
    return status;
}

bool web_run_is_visible(const struct web_server *server, const struct web_run *run,
                        const struct web_window *window)
{
    return run->id != 0 && run->session == server->session &&
           (run->window == window || (run->job->flags & WEB_SHARED) != 0);
}

struct web_run *web_run_find_requested(const struct web_request *request)
{
    int64_t id = 0;

    if (sl_json_get_int(request->fields, "run", 1, UINT32_MAX, &id, NULL) != SL_OK)
        return NULL;
    for (struct web_run *run = request->server->runs; run < request->server->runs + WEB_RUNS_MAX;
         run++)
        if (run->id == id && web_run_is_visible(request->server, run, request->window))
            return run;
    return NULL;
}

/* Replies with the command's standard output as the whole body. If the command was killed, the body
 * is empty or truncated. */
unsigned web_handle_run_result(const struct web_request *request)
{
    struct web_run *run = web_run_find_requested(request);

    if (run == NULL)
        return 404;
    web_run_poll(request->server, run);
    if (!run->ended)
        return 202;
    request->reply->body = sl_buf_upto(RESULT_MAX);
    if (sl_buf_put(&request->reply->body, sl_buf_view(&run->result), NULL) != SL_OK)
        return 503;
    run->result_fetched = true;
    if ((run->job->flags & (WEB_SHARED | WEB_PAGE)) == 0)
        web_run_clear(request->server, run);
    return 200;
}

/* Only one short request may be unanswered, so writing to the pipe never blocks. */
unsigned web_handle_exchange(const struct web_request *request)
{
    struct web_run *run = web_run_find_requested(request);
    const struct sl_view input = request->input;

    if (run == NULL || (run->job->flags & WEB_STREAM) == 0 || run->stop_requested)
        return 404;
    if (input.len > REQUEST_MAX || (input.len > 0 && run->awaits_reply))
        return 400;
    if (input.len > 0 && !run->ended) {
        run->awaits_reply = true;
        (void)sl_os_write_all(request->server->os, run->child.process.stdin_fd, input.at,
                              input.len);
    }
    web_run_poll(request->server, run);
    if (run->result.len == 0)
        return run->ended ? 410 : 202;
    run->awaits_reply = run->result.at[run->result.len - 1] != '\n';
    request->reply->body = run->result;
    run->result = sl_buf_upto(RESULT_MAX);
    return 200;
}

unsigned web_handle_stop_run(const struct web_request *request)
{
    struct web_run *run = web_run_find_requested(request);

    if (run == NULL)
        return 404;
    web_run_interrupt(run);
    return 200;
}

unsigned web_handle_forget_run(const struct web_request *request)
{
    struct web_run *run = web_run_find_requested(request);

    if (run == NULL || !run->ended)
        return 404;
    web_run_clear(request->server, run);
    return 200;
}
