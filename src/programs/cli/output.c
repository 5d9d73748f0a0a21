/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Buffered standard output, the JSON result object, and exit codes. Output goes through the OS
 * abstraction, so a full disk behind standard output is detected and reflected in the exit code.
 */
#include "cli/output.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/message.h"
#include "base/user_paths.h"
#include "base/utf8.h"
#include "cli/format_text.h"
#include "cli/message_json.h"
#include "cli/wrap.h"

/* The buffer is flushed long before it reaches this size. */
#define STDOUT_BUFFER_MAX    (4u << 20)
#define FLUSH_THRESHOLD      (64u << 10)
/* Warnings beyond this many bytes are not remembered, so they may be printed repeatedly. */
#define PRINTED_WARNINGS_MAX (256u << 10)
#define WARNING_MEANINGS_MAX (8u << 20)
#define DEFAULT_COLUMNS      80u
#define DEFAULT_ROWS         24u

void sl_cli_out_init(struct sl_cli_out *o, const struct sl_os *os, bool colour)
{
    const char *term = getenv("TERM");

    *o = (struct sl_cli_out){ .os = os, .columns = DEFAULT_COLUMNS, .rows = DEFAULT_ROWS };
    o->stdout_buffer = sl_buf_upto(STDOUT_BUFFER_MAX);
    o->printed_warnings = sl_buf_upto(PRINTED_WARNINGS_MAX);
    o->warning_meanings = sl_buf_upto(WARNING_MEANINGS_MAX);
    o->stderr_is_tty = isatty(2) == 1;
    o->dumb_terminal = term == NULL || term[0] == '\0' || strcmp(term, "dumb") == 0;
    o->stdout_is_tty = isatty(1) == 1;
    o->both_are_ttys = o->stderr_is_tty && o->stdout_is_tty;
    o->colours = colour && !o->dumb_terminal;
    o->stderr_colours = o->stderr_is_tty && o->colours;
    sl_cli_update_terminal_size(o);
}

void sl_cli_update_terminal_size(struct sl_cli_out *o)
{
    struct winsize size = { 0 };

    if (ioctl(2, TIOCGWINSZ, &size) != 0)
        return;
    o->columns = size.ws_col > 0 ? size.ws_col : o->columns;
    o->rows = size.ws_row > 0 ? size.ws_row : o->rows;
}

unsigned sl_cli_terminal_width(const struct sl_cli_out *o, int fd)
{
    const bool is_terminal = fd == 1 ? o->stdout_is_tty : o->stderr_is_tty;
    struct winsize size = { 0 };

    return is_terminal && ioctl(fd, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

void sl_cli_out_clear(struct sl_cli_out *o)
{
    sl_buf_clear(&o->stdout_buffer);
    sl_buf_clear(&o->printed_warnings);
    sl_buf_clear(&o->warning_meanings);
}

/* ---- writing results to standard output ---- */

sl_rc sl_cli_flush(struct sl_cli_out *o, struct sl_err *err)
{
    size_t len = o->stdout_buffer.len;

    o->stdout_buffer.len = 0;
    if (o->stdout_error.rc == SL_OK && len > 0 &&
        sl_os_write_all(o->os, 1, o->stdout_buffer.at, len) != 0)
        (void)sl_fail_errno(&o->stdout_error, _("cannot write to standard output"));
    if (o->stdout_error.rc != SL_OK && err != NULL)
        *err = o->stdout_error;
    return o->stdout_error.rc;
}

void sl_cli_write_stdout(struct sl_cli_out *o, struct sl_view bytes)
{
    struct sl_err err = { 0 };

    if (sl_buf_put(&o->stdout_buffer, bytes, &err) != SL_OK && o->stdout_error.rc == SL_OK)
        o->stdout_error = err;
    (void)sl_cli_flush_if_full(o, NULL);
}

sl_rc sl_cli_flush_if_full(struct sl_cli_out *o, struct sl_err *err)
{
    if (o->json && o->writer.rc != SL_OK) {
        if (err != NULL)
            *err = o->writer_err;
        return o->writer.rc;
    }
    if (o->stdout_buffer.len >= FLUSH_THRESHOLD || o->stdout_error.rc != SL_OK)
        return sl_cli_flush(o, err);
    return SL_OK;
}

SL_PRINTF(3, 0)
static void print_wrapped(struct sl_cli_out *o, bool wrap_sentences, const char *fmt, va_list ap)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(STDOUT_BUFFER_MAX);
    const struct sl_cli_wrap_layout text_layout = { o->columns, SL_CLI_WRAP_INDENT };
    const struct sl_cli_wrap_layout code_layout = {
        sl_cli_terminal_width(o, o->stdout_reserved ? 2 : 1), SL_CLI_WRAP_INDENT
    };
    bool on_screen = o->stdout_reserved ? o->stderr_is_tty : o->both_are_ttys;
    char *text = NULL;

    if (o->json)
        return;
    int len = sl_cli_vasprintf_converting_paths(&text, fmt, ap);
    if (len < 0) {
        if (o->stdout_error.rc == SL_OK)
            (void)sl_fail_memory(&o->stdout_error);
        return;
    }
    struct sl_view output = { (const uint8_t *)text, (size_t)len };
    const bool wrapped =
        wrap_sentences && on_screen
            ? sl_cli_wrap_text(text, &text_layout, &lines, NULL) == SL_OK
            : code_layout.columns > 0 && strlen(text) == output.len &&
                  sl_cli_wrap_only_verification_codes(text, &code_layout, &lines, NULL) == SL_OK;
    if (wrapped)
        output = sl_buf_view(&lines);
    if (o->stdout_reserved)
        sl_cli_write_stderr(o, (const char *)output.at, output.len);
    else
        sl_cli_write_stdout(o, output);
    free(text);
}

void sl_cli_print(struct sl_cli_out *o, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    print_wrapped(o, false, fmt, ap);
    va_end(ap);
}

void sl_cli_print_wrapped(struct sl_cli_out *o, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    print_wrapped(o, true, fmt, ap);
    va_end(ap);
}

void sl_cli_mark_verdict_printed(struct sl_cli_out *o, const char *verdict)
{
    if (!o->json)
        (void)snprintf(o->printed_verdict, sizeof o->printed_verdict, "%s", verdict);
}

sl_rc sl_cli_reserve_stdout_if_dash(struct sl_cli_out *o, const char *out_path, struct sl_err *err)
{
    if (out_path == NULL || strcmp(out_path, "-") != 0)
        return SL_OK;
    if (o->json)
        return sl_fail(err, SL_E_USAGE,
                       _("the JSON output and the file cannot both go to standard output\n"
                         "  name a file to write"));
    o->stdout_reserved = true;
    return SL_OK;
}

/* Keeps a long JSON list from overflowing the buffer. A write error is reported at the end of the
 * run. */
static void flush_between_json_values(void *out)
{
    (void)sl_cli_flush_if_full(out, NULL);
}

struct sl_json_writer *sl_cli_json_begin(struct sl_cli_out *o, const char *command)
{
    if (!o->json_started) {
        o->json_started = true;
        o->writer = sl_json_writer_new(&o->stdout_buffer, &o->writer_err);
        o->writer.between_items = flush_between_json_values;
        o->writer.ctx = o;
        /* Without --json the writer starts in the failed state, in which it writes nothing. */
        o->writer.rc = o->json ? SL_OK : SL_E_REFUSED;
        sl_json_begin_object(&o->writer, NULL);
        sl_json_put_string(&o->writer, "verb", command);
    }
    return &o->writer;
}

struct sl_json_writer *sl_cli_json_begin_subcommand(struct sl_cli_out *o, const char *command,
                                                    const char *subcommand)
{
    struct sl_json_writer *writer = sl_cli_json_begin(o, command);

    sl_json_put_string(writer, "what", subcommand);
    return writer;
}

void sl_cli_json_message(struct sl_json_writer *writer, const char *key, const char *message)
{
    char *shown = strdup(message);

    if (shown != NULL)
        sl_user_paths_convert_message(shown);
    sl_json_put_view(writer, key, sl_utf8_trim_partial_char(shown != NULL ? shown : message));
    free(shown);
}

static bool is_json_key_for_path(const char *key)
{
    static const char *const keys[] = { "card",   "dest",      "dir",  "disk", "file",
                                        "folder", "kit",       "out",  "page", "path",
                                        "place",  "signature", "text", "there" };

    for (size_t i = 0; key != NULL && i < sizeof keys / sizeof *keys; i++)
        if (strcmp(key, keys[i]) == 0)
            return true;
    return false;
}

void sl_cli_json_name(struct sl_json_writer *writer, const char *key, const char *key64,
                      const char *name)
{
    char path[SL_PATH_MAX + 1];

    if (name == NULL)
        return;
    if (is_json_key_for_path(key) && strlen(name) < sizeof path) {
        name = memcpy(path, name, strlen(name) + 1);
        sl_user_path_for_json(path);
    }
    sl_json_put_name(writer, key, key64, sl_view_of(name));
}

void sl_cli_json_finish(struct sl_cli_out *o, sl_rc rc, const struct sl_err *err)
{
    if (!o->json_started || !o->json)
        return;
    if (o->progress == SL_CLI_PROGRESS_JSON && o->printed_warnings.len > 0)
        sl_cli_message_put_list(&o->writer, "warning_messages", sl_buf_view(&o->printed_warnings),
                                '\0', (const struct sl_meaning *)o->warning_meanings.at);
    sl_json_put_i64(&o->writer, "exit", sl_cli_exit_code(rc));
    sl_json_put_string(&o->writer, "code", sl_cli_rc_name(rc));
    if (rc != SL_OK && err->text[0] != '\0') {
        sl_cli_json_message(&o->writer, "error", err->text);
        sl_cli_message_put(&o->writer, "error_message", err->text, &err->meaning);
    }
    if (rc != SL_OK && err->kind[0] != '\0')
        sl_json_put_string(&o->writer, "error_kind", err->kind);
    sl_json_end(&o->writer);
    if (sl_json_finish(&o->writer) != SL_OK && o->stdout_error.rc == SL_OK)
        o->stdout_error = o->writer_err;
}

/* ---- exit codes ---- */

static const struct {
    int exit;
    const char *name;
} EXIT_CODES[] = {
    [SL_OK] = { 0, "ok" },
    [SL_E_SYSTEM] = { 1, "failed" },
    [SL_E_USAGE] = { 2, "usage" },
    [SL_E_MISSING] = { 3, "missing" },
    [SL_E_BROKEN] = { 4, "broken" },
    [SL_E_REFUSED] = { 5, "refused" },
    [SL_E_RETRY] = { 6, "retry" },
    [SL_E_UNSAFE] = { 7, "unsafe" },
    [SL_E_CANCELLED] = { 130, "cancelled" },
};

int sl_cli_exit_code(sl_rc rc)
{
    return EXIT_CODES[rc].exit;
}

const char *sl_cli_rc_name(sl_rc rc)
{
    return EXIT_CODES[rc].name;
}
