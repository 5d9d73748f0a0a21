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
#include "base/utf8.h"
#include "cli/format_text.h"
#include "cli/message_json.h"
#include "cli/output.h"
#include "cli/progress_panel.h"
#include "cli/signals.h"
#include "cli/wrap.h"

#define LINE_MAX_BYTES     (4u << 20) /* size limit of one formatted message */
#define REDRAW_INTERVAL_MS 100u
#define LOG_INTERVAL_NS    UINT64_C(60000000000)

/* Write errors are ignored: a closed standard error must not make the command fail. */
void sl_cli_write_stderr(struct sl_cli_out *o, const char *text, size_t len)
{
    (void)sl_os_write_all(o->os, 2, text, len);
}

void sl_cli_print_stderr(struct sl_cli_out *o, const char *fmt, ...)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(LINE_MAX_BYTES);
    const struct sl_cli_wrap_layout layout = { sl_cli_terminal_width(o, 2), SL_CLI_WRAP_INDENT };
    char *text = NULL;
    va_list ap;

    sl_cli_erase_progress(o);
    va_start(ap, fmt);
    int len = sl_cli_vasprintf_converting_paths(&text, fmt, ap);
    va_end(ap);
    if (len < 0)
        return;
    if (layout.columns > 0 &&
        sl_cli_wrap_only_verification_codes(text, &layout, &lines, NULL) == SL_OK)
        sl_cli_write_stderr(o, (const char *)lines.at, lines.len);
    else
        sl_cli_write_stderr(o, text, (size_t)len);
    free(text);
}

static void print_json_message_to_stderr(struct sl_cli_out *o, const char *level, const char *text,
                                         const struct sl_meaning *meaning)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(LINE_MAX_BYTES);
    struct sl_err err = { 0 };
    struct sl_json_writer writer = sl_json_writer_new(&line, &err);

    sl_json_begin_object(&writer, NULL);
    sl_json_put_string(&writer, "say", level);
    sl_cli_message_put_fields(&writer, sl_utf8_trim_partial_char(text), meaning);
    sl_json_end(&writer);
    if (sl_json_finish(&writer) == SL_OK)
        sl_cli_write_stderr(o, (const char *)line.at, line.len);
}

static void print_wrapped_message_to_stderr(struct sl_cli_out *o, const char *prefix,
                                            const char *text, const char *suffix)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(LINE_MAX_BYTES);
    const struct sl_cli_wrap_layout layout = { o->stderr_is_tty ? o->columns : 0,
                                               SL_CLI_WRAP_INDENT };
    char *line = NULL;

    sl_cli_erase_progress(o);
    if (asprintf(&line, "safelight: %s", text) < 0)
        return;
    sl_user_paths_convert_message(line);
    (void)sl_buf_put(&lines, sl_view_of(prefix), NULL);
    (void)sl_cli_wrap_text(line, &layout, &lines, NULL);
    (void)sl_buf_put(&lines, sl_view_of(suffix), NULL);
    (void)sl_buf_put(&lines, sl_view_of("\n"), NULL);
    sl_cli_write_stderr(o, (const char *)lines.at, lines.len);
    free(line);
}

/* Returns whether this warning was already printed, and remembers it if not. Without this, a run
 * over many rolls would warn about the same unreachable keeper for each roll. */
static bool track_repeated_warning(struct sl_cli_out *o, const char *text,
                                   const struct sl_meaning *meaning)
{
    struct sl_view warning = { (const uint8_t *)text, strlen(text) + 1 };

    for (struct sl_view rest = sl_buf_view(&o->printed_warnings); rest.len > 0;) {
        size_t len = strlen((const char *)rest.at) + 1;
        if (len == warning.len && memcmp(rest.at, warning.at, len) == 0)
            return true;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
    }
    const struct sl_view stored = { (const uint8_t *)meaning, sizeof *meaning };
    if (sl_buf_put(&o->printed_warnings, warning, NULL) == SL_OK &&
        sl_buf_put(&o->warning_meanings, stored, NULL) != SL_OK)
        o->printed_warnings.len -= warning.len;
    return false;
}

void sl_cli_report_message(struct sl_cli_out *o, enum sl_level level, const char *text,
                           const struct sl_meaning *meaning)
{
    static const char *const level_names[] = { "detail", "info", "warning" };
    bool highlight = o->stderr_colours && level == SL_LEVEL_WARNING;

    if ((level == SL_LEVEL_DETAIL && !o->verbose) || (level != SL_LEVEL_WARNING && o->quiet))
        return;
    const bool is_for_people = !o->json && o->progress != SL_CLI_PROGRESS_JSON;
    if (is_for_people && !o->verbose && o->is_routine != NULL && o->is_routine(level, meaning))
        return;
    /* A command that writes several sessions would name an unplugged disk for each. */
    const bool is_note_for_people = !o->json && strcmp(meaning->kinds[0], "keeper-spooled") == 0;
    if ((level == SL_LEVEL_WARNING || is_note_for_people) &&
        track_repeated_warning(o, text, meaning))
        return;
    if (o->progress == SL_CLI_PROGRESS_JSON)
        print_json_message_to_stderr(o, level_names[level], text, meaning);
    else
        print_wrapped_message_to_stderr(o, highlight ? "\033[33m" : "", text,
                                        highlight ? "\033[0m" : "");
}

void sl_cli_warn(struct sl_cli_out *o, const struct sl_tag *tag, const char *fmt, ...)
{
    const struct sl_meaning meaning = sl_meaning_of(tag);
    char text[1024];
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    sl_cli_report_message(o, SL_LEVEL_WARNING, text, &meaning);
}

void sl_cli_report_error(struct sl_cli_out *o, const struct sl_err *err)
{
    if (o->progress == SL_CLI_PROGRESS_JSON)
        print_json_message_to_stderr(o, "error", err->text, &err->meaning);
    else
        print_wrapped_message_to_stderr(o, o->stderr_colours ? "\033[31m" : "", err->text,
                                        o->stderr_colours ? "\033[0m" : "");
}

void sl_cli_report_final_error(struct sl_cli_out *o, const struct sl_err *err)
{
    bool already_shown = o->both_are_ttys && strcmp(err->text, o->printed_verdict) == 0;

    if (err->text[0] != '\0' && (!already_shown || o->progress == SL_CLI_PROGRESS_JSON))
        sl_cli_report_error(o, err);
}

/* ---- drawing and erasing the progress display ---- */

void sl_cli_erase_progress(struct sl_cli_out *o)
{
    char spaces[SL_CLI_BAR_COLUMNS + 2];

    if (o->display == SL_CLI_DISPLAY_PANEL)
        sl_cli_write_stderr(o, SL_CLI_PANEL_ERASE, strlen(SL_CLI_PANEL_ERASE));
    memset(spaces, ' ', sizeof spaces);
    spaces[0] = spaces[o->display_columns + 1] = '\r';
    if (o->display == SL_CLI_DISPLAY_LINE)
        sl_cli_write_stderr(o, spaces, o->display_columns + 2);
    o->display = SL_CLI_DISPLAY_NONE;
}

/* Overwrites the previous progress line. Uses no escape codes, because they would be visible in a
 * file or on a dumb terminal. */
static void draw_progress_line(struct sl_cli_out *o, const struct sl_progress *progress,
                               uint64_t now)
{
    struct sl_cli_line line = { .columns = o->columns > 1 ? o->columns - 1 : 1 };
    char text[SL_CLI_LINE_MAX + SL_CLI_BAR_COLUMNS + 2];

    if (line.columns > SL_CLI_BAR_COLUMNS)
        line.columns = SL_CLI_BAR_COLUMNS;
    sl_cli_bar_format(&o->bar, progress, now, &line);
    unsigned padding = o->display_columns > line.used ? o->display_columns - line.used : 0;
    int len = snprintf(text, sizeof text, "\r%s%*s", line.text, (int)padding, "");
    sl_cli_write_stderr(o, text, (size_t)len);
    o->display = SL_CLI_DISPLAY_LINE;
    o->display_columns = line.used + padding;
}

static void draw_progress_panel(struct sl_cli_out *o, const struct sl_progress *progress,
                                uint64_t now)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_PANEL_BYTES);

    sl_cli_update_terminal_size(o);
    if (sl_cli_panel_render(&o->bar, progress, now, o->columns, o->rows, &text, NULL) != SL_OK)
        return;
    sl_cli_write_stderr(o, (const char *)text.at, text.len);
    o->display = SL_CLI_DISPLAY_PANEL;
}

/* Prints one line a minute where the display cannot be redrawn. A task that takes less than a
 * minute prints none. */
static void log_progress_if_due(struct sl_cli_out *o, const struct sl_progress *progress,
                                uint64_t now)
{
    struct sl_cli_line line = { .columns = SL_CLI_BAR_COLUMNS };

    if (o->next_line_ns == 0)
        o->next_line_ns = now + LOG_INTERVAL_NS;
    if (now < o->next_line_ns)
        return;
    o->next_line_ns = now + LOG_INTERVAL_NS;
    sl_cli_bar_format_for_log(&o->bar, progress, now, &line);
    print_wrapped_message_to_stderr(o, "", line.text, "");
}

static void print_json_progress(struct sl_cli_out *o, const struct sl_progress *progress,
                                uint64_t now)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(LINE_MAX_BYTES);

    if (sl_cli_bar_json(&o->bar, progress, now, &line, NULL) == SL_OK)
        sl_cli_write_stderr(o, (const char *)line.at, line.len);
}

/* The messages for the first and the second stop signal both end with the verdict: either may be
 * the program's last output, and a warning may come between them. */
void sl_cli_set_texts_for_stop_signals(struct sl_cli_out *o, const char *erase_sequence)
{
    struct sl_cli_verdict_text verdict = { "" };
    char text[SL_CLI_SIGNAL_TEXT_BYTES];

    if (o->progress == SL_CLI_PROGRESS_JSON)
        return;
    if (o->ends_with_verdict && !o->json)
        verdict = sl_cli_format_verdict_line(o, false, true);
    const char *end = verdict.text[0] != '\0' ? "\n" : "";
    (void)snprintf(text, sizeof text,
                   _("%ssafelight: stopping; interrupt again to quit at once\n"
                     "%s%s"),
                   erase_sequence, verdict.text, end);
    sl_cli_signals_set_text(SL_CLI_SIGNAL_TEXT_STOPPING, sl_view_of(o->quiet ? "" : text));
    (void)snprintf(text, sizeof text, "%s%s", verdict.text, end);
    sl_cli_signals_set_text(SL_CLI_SIGNAL_TEXT_LAST, sl_view_of(text));
}

/* Prepares the text that the handlers print if a signal arrives before the next progress update. */
static void set_texts_for_signal_handlers(struct sl_cli_out *o, const struct sl_progress *progress,
                                          uint64_t now, bool panel)
{
    SL_AUTO_CLEAR(buf) json = sl_buf_upto(LINE_MAX_BYTES);
    struct sl_cli_line line = { .columns = SL_CLI_BAR_COLUMNS };
    /* The text must be short, so this copy omits the file name and the keepers. */
    struct sl_progress summary = *progress;
    const char *erase = panel ? SL_CLI_PANEL_ERASE : o->display == SL_CLI_DISPLAY_LINE ? "\n" : "";
    char text[SL_CLI_SIGNAL_TEXT_BYTES];

    sl_cli_signals_set_text(SL_CLI_SIGNAL_TEXT_PAUSE, sl_view_of(panel ? erase : ""));
    if (o->progress == SL_CLI_PROGRESS_JSON) {
        summary.name = NULL;
        summary.keeper_count = 0;
        if (sl_cli_bar_json(&o->bar, &summary, now, &json, NULL) == SL_OK)
            sl_cli_signals_set_text(SL_CLI_SIGNAL_TEXT_PROGRESS, sl_buf_view(&json));
        return;
    }
    sl_cli_bar_format_for_log(&o->bar, progress, now, &line);
    (void)snprintf(text, sizeof text, "%ssafelight: %s\n", erase, line.text);
    sl_cli_signals_set_text(SL_CLI_SIGNAL_TEXT_PROGRESS, sl_view_of(text));
    sl_cli_set_texts_for_stop_signals(o, erase);
}

void sl_cli_report_progress(struct sl_cli_out *o, const struct sl_progress *progress)
{
    uint64_t now = o->os->monotonic_ns(o->os->self);
    bool bar_requested = o->progress == SL_CLI_PROGRESS_BAR;
    bool automatic = o->progress == SL_CLI_PROGRESS_AUTO && !o->quiet,
         can_move_cursor = o->stderr_is_tty && !o->dumb_terminal;

    if (!sl_cli_bar_update_if_redraw_due(&o->bar, progress, now, REDRAW_INTERVAL_MS))
        return;
    set_texts_for_signal_handlers(o, progress, now,
                                  can_move_cursor && (bar_requested || automatic));
    if (o->progress == SL_CLI_PROGRESS_JSON)
        print_json_progress(o, progress, now);
    else if (sl_cli_signals_stop_requested())
        /* A second signal ends the program at once, and must not leave a progress display on
         * screen. */
        return;
    else if (can_move_cursor && (bar_requested || automatic))
        draw_progress_panel(o, progress, now);
    else if (bar_requested)
        draw_progress_line(o, progress, now);
    else if (automatic)
        log_progress_if_due(o, progress, now);
    /* Any command may read the journal, and most of them expect no display before their output. */
    if (strcmp(o->bar.task, "journal") == 0 && progress->done_bytes >= progress->all_bytes)
        sl_cli_erase_progress(o);
}
