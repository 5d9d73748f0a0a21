/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes the questions of `offload --unplug` to the windows, and their replies to the command. A
 * verdict depends on each reply, so a reply names its question: a late click or a second window
 * cannot answer the next one.
 */
#include <stdio.h>
#include <string.h>

#include "web/internal.h"

#define STEP_PREFIX        "{\"step\""
#define RETURN_CARD_PREFIX STEP_PREFIX ":\"return-card\""

static bool starts_with(struct sl_view line, const char *prefix)
{
    return line.len >= strlen(prefix) && memcmp(line.at, prefix, strlen(prefix)) == 0;
}

void web_step_store_if_question(struct web_run *run, struct sl_view line)
{
    if (!starts_with(line, STEP_PREFIX))
        return;
    run->step.len = 0;
    run->steps_asked++;
    /* The card counts as removed whenever the command asks for it, even if the last reply named
     * another card. */
    run->disk_removed |= starts_with(line, RETURN_CARD_PREFIX);
    if (sl_buf_put(&run->step, line, NULL) != SL_OK)
        /* The question could not be stored, so no window could ever answer it. */
        web_run_interrupt(run);
}

void web_step_write_json(struct sl_json_writer *writer, const struct web_run *run)
{
    if (run->step.len == 0)
        return;
    sl_json_put_view(writer, "step", sl_buf_view(&run->step));
    sl_json_put_u64(writer, "step_number", run->steps_asked);
    sl_json_put_bool(writer, "step_answered", run->steps_answered == run->steps_asked);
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
static unsigned reply_with_card_path(const struct web_request *request, struct web_run *run)
{
    char disk[SL_PATH_MAX + 1];

    if (!starts_with(sl_buf_view(&run->step), RETURN_CARD_PREFIX) ||
        !web_decode_base64_field(request->fields, "disk", disk) || strpbrk(disk, "\r\n") != NULL ||
        !web_is_connected_disk(request->server, disk))
        return 400;
    memcpy(run->disk, disk, sizeof disk);
    run->disk_removed = run->superseded = false;
    return send_reply_to_command(request->server, run, "at ", disk);
}

unsigned web_handle_step_reply(const struct web_request *request)
{
    static const char *const REPLIES[] = { "yes", "no", "folder", "stop" };
    struct web_run *run = web_run_find_requested(request);
    int64_t number = 0;

    if (run == NULL || run->ended || run->stop_requested)
        return 404;
    if (run->steps_answered == run->steps_asked ||
        sl_json_get_int(request->fields, "step_number", run->steps_asked, run->steps_asked, &number,
                        NULL) != SL_OK)
        return 409;
    if (sl_json_has_field(request->fields, "disk"))
        return reply_with_card_path(request, run);
    for (size_t i = 0; i < sizeof REPLIES / sizeof *REPLIES; i++)
        if (sl_view_is(request->input, REPLIES[i]))
            return send_reply_to_command(request->server, run, REPLIES[i], "");
    return 400;
}
