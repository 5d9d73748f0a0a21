/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Output on standard error: messages, errors, the text of questions, and the progress display.
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/format_text.h"
#include "cli/output.h"
#include "cli/progress_panel.h"
#include "cli/signals.h"
#include "cli/wrap.h"

#define LINE_MAX_BYTES (4u << 20) /* of JSON, for one message */
#define BAR_EVERY_MS   100u
#define LINE_EVERY_NS  UINT64_C(60000000000)

/* A message nobody can read is not worth failing for: standard error may be closed. */
void sl_cli_to_stderr(struct sl_cli_out *o, const char *text, size_t len)
{
    (void)sl_os_write_all(o->os, 2, text, len);
}

void sl_cli_tell(struct sl_cli_out *o, const char *fmt, ...)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(LINE_MAX_BYTES);
    const struct sl_cli_wrap to = { sl_cli_terminal_width(o, 2), SL_CLI_FURTHER };
    char *text = NULL;
    va_list ap;

    sl_cli_bar_off(o);
    va_start(ap, fmt);
    int len = sl_cli_format(&text, fmt, ap);
    va_end(ap);
    if (len < 0)
        return;
    if (to.columns > 0 && sl_cli_wrap_codes(text, &to, &lines, NULL) == SL_OK)
        sl_cli_to_stderr(o, (const char *)lines.at, lines.len);
    else
        sl_cli_to_stderr(o, text, (size_t)len);
    free(text);
}

static void say_json(struct sl_cli_out *o, const char *level, const char *text)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(LINE_MAX_BYTES);
    struct sl_err err = { 0 };
    struct sl_json_pen pen = sl_json_to(&line, &err);

    sl_json_object(&pen, NULL);
    sl_json_word(&pen, "say", level);
    sl_cli_pen_say(&pen, "text", text);
    sl_json_end(&pen);
    if (sl_json_finish(&pen) == SL_OK)
        sl_cli_to_stderr(o, (const char *)line.at, line.len);
}

static void say_text(struct sl_cli_out *o, const char *before, const char *text, const char *after)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(LINE_MAX_BYTES);
    const struct sl_cli_wrap to = { o->terminal ? o->columns : 0, SL_CLI_FURTHER };
    char *line = NULL;

    sl_cli_bar_off(o);
    if (asprintf(&line, "safelight: %s", text) < 0)
        return;
    sl_paths_for_user(line);
    (void)sl_buf_put(&lines, sl_view_of(before), NULL);
    (void)sl_cli_wrap(line, &to, &lines, NULL);
    (void)sl_buf_put(&lines, sl_view_of(after), NULL);
    (void)sl_buf_put(&lines, sl_view_of("\n"), NULL);
    sl_cli_to_stderr(o, (const char *)lines.at, lines.len);
    free(line);
}

/* A journey through many rolls finds the same keeper away at each of them. */
static bool was_said(struct sl_cli_out *o, const char *text)
{
    struct sl_view one = { (const uint8_t *)text, strlen(text) + 1 };

    for (struct sl_view rest = sl_buf_view(&o->warned); rest.len > 0;) {
        size_t len = strlen((const char *)rest.at) + 1;
        if (len == one.len && memcmp(rest.at, one.at, len) == 0)
            return true;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
    }
    (void)sl_buf_put(&o->warned, one, NULL);
    return false;
}

void sl_cli_say(struct sl_cli_out *o, enum sl_level level, const char *text)
{
    static const char *const word[] = { "detail", "info", "warning" };
    bool strong = o->bold && level == SL_SAY_WARNING;

    if ((level == SL_SAY_DETAIL && !o->verbose) || (level != SL_SAY_WARNING && o->quiet))
        return;
    if (level == SL_SAY_WARNING && was_said(o, text))
        return;
    if (o->progress == SL_CLI_PROGRESS_JSON)
        say_json(o, word[level], text);
    else
        say_text(o, strong ? "\033[33m" : "", text, strong ? "\033[0m" : "");
}

void sl_cli_warn(struct sl_cli_out *o, const char *fmt, ...)
{
    char text[1024];
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    sl_cli_say(o, SL_SAY_WARNING, text);
}

void sl_cli_say_error(struct sl_cli_out *o, const struct sl_err *err)
{
    if (o->progress == SL_CLI_PROGRESS_JSON)
        say_json(o, "error", err->text);
    else
        say_text(o, o->bold ? "\033[31m" : "", err->text, o->bold ? "\033[0m" : "");
}

void sl_cli_say_outcome(struct sl_cli_out *o, const struct sl_err *err)
{
    bool was_read = o->screen && strcmp(err->text, o->verdict) == 0;

    if (err->text[0] != '\0' && (!was_read || o->progress == SL_CLI_PROGRESS_JSON))
        sl_cli_say_error(o, err);
}

/* ---- how far it is ---- */

void sl_cli_bar_off(struct sl_cli_out *o)
{
    char blank[SL_CLI_BAR_COLUMNS + 2];

    if (o->drawn == SL_CLI_DRAWN_PANEL)
        sl_cli_to_stderr(o, SL_CLI_PANEL_OFF, strlen(SL_CLI_PANEL_OFF));
    memset(blank, ' ', sizeof blank);
    blank[0] = blank[o->drawn_columns + 1] = '\r';
    if (o->drawn == SL_CLI_DRAWN_LINE)
        sl_cli_to_stderr(o, blank, o->drawn_columns + 2);
    o->drawn = SL_CLI_DRAWN_NONE;
}

/* Over the one before, without a code that a file or a dumb terminal would show. */
static void draw_line(struct sl_cli_out *o, const struct sl_progress *p, uint64_t now)
{
    struct sl_cli_line line = { .columns = o->columns > 1 ? o->columns - 1 : 1 };
    char text[SL_CLI_LINE_MAX + SL_CLI_BAR_COLUMNS + 2];

    if (line.columns > SL_CLI_BAR_COLUMNS)
        line.columns = SL_CLI_BAR_COLUMNS;
    sl_cli_bar_text(&o->bar, p, now, &line);
    unsigned blanks = o->drawn_columns > line.used ? o->drawn_columns - line.used : 0;
    int len = snprintf(text, sizeof text, "\r%s%*s", line.text, (int)blanks, "");
    sl_cli_to_stderr(o, text, (size_t)len);
    o->drawn = SL_CLI_DRAWN_LINE;
    o->drawn_columns = line.used + blanks;
}

static void draw_panel(struct sl_cli_out *o, const struct sl_progress *p, uint64_t now)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_PANEL_BYTES);

    sl_cli_measure(o);
    if (sl_cli_panel(&o->bar, p, now, o->columns, o->rows, &text, NULL) != SL_OK)
        return;
    sl_cli_to_stderr(o, (const char *)text.at, text.len);
    o->drawn = SL_CLI_DRAWN_PANEL;
}

/* Where nothing can be drawn over, one line now and then; none of a journey that is soon over. */
static void add_line(struct sl_cli_out *o, const struct sl_progress *p, uint64_t now)
{
    struct sl_cli_line line = { .columns = SL_CLI_BAR_COLUMNS };

    if (o->line_ns == 0)
        o->line_ns = now + LINE_EVERY_NS;
    if (now < o->line_ns)
        return;
    o->line_ns = now + LINE_EVERY_NS;
    sl_cli_bar_words(&o->bar, p, now, &line);
    say_text(o, "", line.text, "");
}

static void say_json_progress(struct sl_cli_out *o, const struct sl_progress *p, uint64_t now)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(LINE_MAX_BYTES);

    if (sl_cli_bar_json(&o->bar, p, now, &line, NULL) == SL_OK)
        sl_cli_to_stderr(o, (const char *)line.at, line.len);
}

/* Either signal may be the last that is heard of the program, and a warning may come between them:
 * both end with the order. */
void sl_cli_ready_to_stop(struct sl_cli_out *o, const char *off)
{
    struct sl_cli_order_shown order = { "" };
    char text[SL_CLI_READY_BYTES];

    if (o->progress == SL_CLI_PROGRESS_JSON)
        return;
    if (o->ordering && !o->json)
        order = sl_cli_order_shown(o, false, true);
    const char *end = order.text[0] != '\0' ? "\n" : "";
    (void)snprintf(text, sizeof text,
                   _("%ssafelight: stopping; interrupt again to quit at once\n"
                     "%s%s"),
                   off, order.text, end);
    sl_cli_ready(SL_CLI_READY_STOPPING, sl_view_of(o->quiet ? "" : text));
    (void)snprintf(text, sizeof text, "%s%s", order.text, end);
    sl_cli_ready(SL_CLI_READY_LAST, sl_view_of(text));
}

/* What signals will write, should one come before the next time. */
static void make_ready(struct sl_cli_out *o, const struct sl_progress *p, uint64_t now, bool panel)
{
    SL_AUTO_CLEAR(buf) json = sl_buf_upto(LINE_MAX_BYTES);
    struct sl_cli_line line = { .columns = SL_CLI_BAR_COLUMNS };
    struct sl_progress bare = *p; /* neither names nor keepers: it has to be short */
    const char *off = panel ? SL_CLI_PANEL_OFF : o->drawn == SL_CLI_DRAWN_LINE ? "\n" : "";
    char text[SL_CLI_READY_BYTES];

    sl_cli_ready(SL_CLI_READY_PAUSE, sl_view_of(panel ? off : ""));
    if (o->progress == SL_CLI_PROGRESS_JSON) {
        bare.name = NULL;
        bare.keeper_count = 0;
        if (sl_cli_bar_json(&o->bar, &bare, now, &json, NULL) == SL_OK)
            sl_cli_ready(SL_CLI_READY_WHERE, sl_buf_view(&json));
        return;
    }
    sl_cli_bar_words(&o->bar, p, now, &line);
    (void)snprintf(text, sizeof text, "%ssafelight: %s\n", off, line.text);
    sl_cli_ready(SL_CLI_READY_WHERE, sl_view_of(text));
    sl_cli_ready_to_stop(o, off);
}

void sl_cli_say_progress(struct sl_cli_out *o, const struct sl_progress *p)
{
    uint64_t now = o->os->monotonic_ns(o->os->self);
    bool asked = o->progress == SL_CLI_PROGRESS_BAR;
    bool own = o->progress == SL_CLI_PROGRESS_AUTO && !o->quiet, back = o->terminal && !o->dumb;

    if (!sl_cli_bar_due(&o->bar, p, now, BAR_EVERY_MS))
        return;
    make_ready(o, p, now, back && (asked || own));
    if (o->progress == SL_CLI_PROGRESS_JSON)
        say_json_progress(o, p, now);
    else if (sl_cli_is_stopping())
        return; /* a second signal ends the program at once, and leaves nothing drawn */
    else if (back && (asked || own))
        draw_panel(o, p, now);
    else if (asked)
        draw_line(o, p, now);
    else if (own)
        add_line(o, p, now);
}
