/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes the questions of `offload --unplug` to the windows, and their replies to the command. A
 * verdict depends on each reply, so a reply names its question: a late click or a second window
 * cannot answer the next one.
 */
#include <stdio.h>
#include <string.h>

#include "web/internal.h"

#define STEP        "{\"step\""
#define RETURN_CARD STEP ":\"return-card\""

static bool starts_with(struct sl_view line, const char *text)
{
    return line.len >= strlen(text) && memcmp(line.at, text, strlen(text)) == 0;
}

void web_step_note(struct web_run *r, struct sl_view line)
{
    if (!starts_with(line, STEP))
        return;
    r->step.len = 0;
    r->steps++;
    r->pulled |= starts_with(line, RETURN_CARD); /* also if the last reply named another card */
    if (sl_buf_put(&r->step, line, NULL) != SL_OK)
        web_run_interrupt(r); /* nobody could answer it */
}

void web_step_write(struct sl_json_pen *pen, const struct web_run *r)
{
    if (r->step.len == 0)
        return;
    sl_json_text(pen, "step", sl_buf_view(&r->step));
    sl_json_u64(pen, "step_number", r->steps);
    sl_json_bool(pen, "step_answered", r->steps_answered == r->steps);
}

static unsigned send_reply(const struct web *w, struct web_run *r, const char *reply,
                           const char *path)
{
    char line[WEB_INPUT_MAX];
    const int len = snprintf(line, sizeof line, "%s%s\n", reply, path);

    if (len < 0 || (size_t)len >= sizeof line)
        return 400;
    r->steps_answered = r->steps;
    return sl_os_write_all(w->os, r->child.is.in, line, (size_t)len) == 0 ? 200 : 410;
}

/* The card may have another drive letter now. The command checks that it is the same card, and
 * asks again if it is not. */
static unsigned return_card(const struct web_asked *a, struct web_run *r)
{
    char disk[SL_PATH_MAX + 1];

    if (!starts_with(sl_buf_view(&r->step), RETURN_CARD) || !web_field(a->fields, "disk", disk) ||
        strpbrk(disk, "\r\n") != NULL || !web_is_plugged(a->web, disk))
        return 400;
    memcpy(r->disk, disk, sizeof disk);
    r->pulled = r->superseded = false;
    return send_reply(a->web, r, "at ", disk);
}

unsigned web_step_reply(const struct web_asked *a)
{
    static const char *const REPLIES[] = { "yes", "no", "folder", "stop" };
    struct web_run *r = web_run_of(a);
    int64_t number = 0;

    if (r == NULL || r->ended || r->stopped)
        return 404;
    if (r->steps_answered == r->steps ||
        sl_json_get_int(a->fields, "step_number", r->steps, r->steps, &number, NULL) != SL_OK)
        return 409;
    if (sl_json_has(a->fields, "disk"))
        return return_card(a, r);
    for (size_t i = 0; i < sizeof REPLIES / sizeof *REPLIES; i++)
        if (sl_view_is(a->input, REPLIES[i]))
            return send_reply(a->web, r, REPLIES[i], "");
    return 400;
}
