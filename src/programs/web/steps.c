/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes the questions of `offload --unplug` to the windows, and their replies to the command. A
 * verdict depends on each reply, so a reply names its question: a late click or a second window
 * cannot answer the next one.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "web/internal.h"

#define STEP_PREFIX        "{\"step\""
#define RETURN_CARD_PREFIX STEP_PREFIX ":\"return-card\""
#define NEXT_CARD_PREFIX   STEP_PREFIX ":\"next-card\""
#define RETURN_DISK_PREFIX STEP_PREFIX ":\"return-disk\""
#define EJECT_PREFIX       STEP_PREFIX ":\"eject\""

static bool starts_with(struct sl_view line, const char *prefix)
{
    return line.len >= strlen(prefix) && memcmp(line.at, prefix, strlen(prefix)) == 0;
}

/* Appends a CardEvent (page/ui/shoot/evening.ts). Only a verdict needs the line of progress. */
static sl_rc append_card_event(struct web_run *run, struct sl_view line, int64_t now_s)
{
    struct sl_buf *events = &run->card_events;
    unsigned warnings = 0;
    char head[80];

    for (struct sl_view rest = sl_buf_view(&run->warnings.lines); rest.len > 0; warnings++)
        (void)sl_view_until(&rest, '\n');
    (void)snprintf(head, sizeof head, "{\"time_s\":%" PRId64 ",\"warnings\":%u,\"line\":", now_s,
                   warnings);
    SL_TRY(sl_buf_put(events, sl_view_of(head), NULL));
    SL_TRY(sl_buf_put(events, line, NULL));
    if (starts_with(line, WEB_VERDICT_PREFIX) && run->progress.len > 0) {
        SL_TRY(sl_buf_put(events, sl_view_of(",\"progress\":"), NULL));
        SL_TRY(sl_buf_put(events, sl_buf_view(&run->progress), NULL));
    }
    return sl_buf_put(events, sl_view_of("}\n"), NULL);
}

static sl_rc store_question(struct web_run *run, struct sl_view line, int64_t now_s)
{
    run->step.len = 0;
    run->steps_asked++;
    /* The card counts as removed whenever the command asks for one, even if the last reply named
     * another card. */
    run->disk_removed |=
        starts_with(line, RETURN_CARD_PREFIX) || starts_with(line, NEXT_CARD_PREFIX);
    if (!starts_with(line, EJECT_PREFIX)) /* The following progress is that of another card. */
        run->verdict.len = run->later_progress.len = 0;
    if (!starts_with(line, RETURN_DISK_PREFIX)) /* This one repeats until the disk is back. */
        SL_TRY(append_card_event(run, line, now_s));
    return sl_buf_put(&run->step, line, NULL);
}

void web_step_store_line(struct web_run *run, struct sl_view line, int64_t now_s)
{
    sl_rc rc = SL_OK;

    if (starts_with(line, STEP_PREFIX))
        rc = store_question(run, line, now_s);
    else if (run->steps_asked > 0 && starts_with(line, WEB_VERDICT_PREFIX))
        rc = append_card_event(run, line, now_s);
    if (rc != SL_OK) /* No window could answer the question, or show the verdict. */
        web_run_interrupt(run);
}

void web_step_write_json(struct sl_json_writer *writer, const struct web_run *run)
{
    if (run->steps_asked == 0)
        return;
    sl_json_put_view(writer, "step", sl_buf_view(&run->step));
    sl_json_put_u64(writer, "step_number", run->steps_asked);
    sl_json_put_bool(writer, "step_answered", run->steps_answered == run->steps_asked);
    sl_json_begin_array(writer, "card_events");
    for (struct sl_view rest = sl_buf_view(&run->card_events); rest.len > 0;)
        sl_json_put_view(writer, NULL, sl_view_until(&rest, '\n'));
    sl_json_end(writer);
}

static unsigned send_reply_to_command(const struct web_server *server, struct web_run *run,
                                      const char *reply, const char *path)
{
    char line[WEB_INPUT_MAX];
    const int len = snprintf(line, sizeof line, "%s%s\n", reply, path);

    if (len < 0 || (size_t)len >= sizeof line)
        return 400;
    run->steps_answered = run->steps_asked;
    return sl_os_write_all(server->os, run->child.process.stdin_fd, line, (size_t)len) == 0 ? 200
                                                                                            : 410;
}

/* The card may have another drive letter now. The command checks that it is the same card, and
 * asks again if it is not. */
static unsigned reply_with_card_path(const struct web_request *request, struct web_run *run,
                                     const char *reply)
{
    char disk[SL_PATH_MAX + 1];

    if (!web_decode_base64_field(request->fields, "disk", disk) || strpbrk(disk, "\r\n") != NULL ||
        !web_is_connected_disk(request->server, disk))
        return 400;
    memcpy(run->disk, disk, sizeof disk);
    run->disk_removed = run->superseded = false;
    return send_reply_to_command(request->server, run, reply, disk);
}

/* The command checks the name. Here it must only remain one argument of one reply. */
static bool decode_name(const struct sl_json *fields, const char *key, char ret[SL_PATH_MAX + 1])
{
    return web_decode_base64_field(fields, key, ret) && strpbrk(ret, " \t\r\n") == NULL;
}

/* Without a locker, the card goes where the previous one went. */
static unsigned reply_with_next_card(const struct web_request *request, struct web_run *run)
{
    char roll[SL_PATH_MAX + 1], locker[SL_PATH_MAX + 1] = "", reply[3 * SL_PATH_MAX];
    const bool has_locker = sl_json_has_field(request->fields, "locker");

    if (!decode_name(request->fields, "roll", roll) ||
        (has_locker && !decode_name(request->fields, "locker", locker)))
        return 400;
    (void)snprintf(reply, sizeof reply, "roll %s%s%s %s%s at ", roll, has_locker ? " to " : "",
                   locker, sl_json_has_field(request->fields, "shrink") ? "shrink" : "no-shrink",
                   sl_json_has_field(request->fields, "unneeded") ? " not-needed" : "");
    const unsigned status = reply_with_card_path(request, run, reply);
    run->has_more_cards |= status == 200;
    return status;
}

unsigned web_handle_step_reply(const struct web_request *request)
{
    static const char *const REPLIES[] = { "yes", "no", "folder", "local", "more", "stop" };
    struct web_run *run = web_run_find_requested(request);
    int64_t number = 0;

    if (run == NULL || run->ended || run->stop_requested)
        return 404;
    if (run->steps_answered == run->steps_asked ||
        sl_json_get_int(request->fields, "step_number", run->steps_asked, run->steps_asked, &number,
                        NULL) != SL_OK)
        return 409;
    if (sl_json_has_field(request->fields, "disk")) {
        const struct sl_view step = sl_buf_view(&run->step);
        if (starts_with(step, NEXT_CARD_PREFIX))
            return reply_with_next_card(request, run);
        return starts_with(step, RETURN_CARD_PREFIX) ? reply_with_card_path(request, run, "at ")
                                                     : 400;
    }
    for (size_t i = 0; i < sizeof REPLIES / sizeof *REPLIES; i++)
        if (sl_view_is(request->input, REPLIES[i]))
            return send_reply_to_command(request->server, run, REPLIES[i], "");
    return 400;
}
