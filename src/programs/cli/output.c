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
#include "cli/wrap.h"

#define WAITING_MAX  (4u << 20) /* flushed long before */
#define FLUSH_AT     (64u << 10)
#define WARNED_MAX   (256u << 10) /* what comes after that is said each time */
#define COLUMNS_ELSE 80u
#define ROWS_ELSE    24u

void sl_cli_out_init(struct sl_cli_out *o, const struct sl_os *os, bool colour)
{
    const char *term = getenv("TERM");

    *o = (struct sl_cli_out){ .os = os, .columns = COLUMNS_ELSE, .rows = ROWS_ELSE };
    o->waiting = sl_buf_upto(WAITING_MAX);
    o->warned = sl_buf_upto(WARNED_MAX);
    o->terminal = isatty(2) == 1;
    o->dumb = term == NULL || term[0] == '\0' || strcmp(term, "dumb") == 0;
    o->seen = isatty(1) == 1;
    o->screen = o->terminal && o->seen;
    o->colours = colour && !o->dumb;
    o->bold = o->terminal && o->colours;
    sl_cli_measure(o);
}

void sl_cli_measure(struct sl_cli_out *o)
{
    struct winsize size = { 0 };

    if (ioctl(2, TIOCGWINSZ, &size) != 0)
        return;
    o->columns = size.ws_col > 0 ? size.ws_col : o->columns;
    o->rows = size.ws_row > 0 ? size.ws_row : o->rows;
}

unsigned sl_cli_terminal_width(const struct sl_cli_out *o, int fd)
{
    const bool is_terminal = fd == 1 ? o->seen : o->terminal;
    struct winsize size = { 0 };

    return is_terminal && ioctl(fd, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

void sl_cli_out_clear(struct sl_cli_out *o)
{
    sl_buf_clear(&o->waiting);
    sl_buf_clear(&o->warned);
}

/* ---- results ---- */

sl_rc sl_cli_flush(struct sl_cli_out *o, struct sl_err *err)
{
    size_t len = o->waiting.len;

    o->waiting.len = 0;
    if (o->broken.rc == SL_OK && len > 0 && sl_os_write_all(o->os, 1, o->waiting.at, len) != 0)
        (void)sl_fail_errno(&o->broken, _("cannot write to standard output"));
    if (o->broken.rc != SL_OK && err != NULL)
        *err = o->broken;
    return o->broken.rc;
}

void sl_cli_raw(struct sl_cli_out *o, struct sl_view bytes)
{
    struct sl_err err = { 0 };

    if (sl_buf_put(&o->waiting, bytes, &err) != SL_OK && o->broken.rc == SL_OK)
        o->broken = err;
    (void)sl_cli_drain(o, NULL);
}

sl_rc sl_cli_drain(struct sl_cli_out *o, struct sl_err *err)
{
    if (o->json && o->pen.rc != SL_OK) {
        if (err != NULL)
            *err = o->pen_err;
        return o->pen.rc;
    }
    if (o->waiting.len >= FLUSH_AT || o->broken.rc != SL_OK)
        return sl_cli_flush(o, err);
    return SL_OK;
}

SL_PRINTF(3, 0)
static void print(struct sl_cli_out *o, bool sentences, const char *fmt, va_list ap)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(WAITING_MAX);
    const struct sl_cli_wrap to = { o->columns, SL_CLI_FURTHER };
    const struct sl_cli_wrap codes = { sl_cli_terminal_width(o, o->taken ? 2 : 1), SL_CLI_FURTHER };
    bool on_screen = o->taken ? o->terminal : o->screen;
    char *text = NULL;

    if (o->json)
        return;
    int len = sl_cli_format(&text, fmt, ap);
    if (len < 0) {
        if (o->broken.rc == SL_OK)
            (void)sl_fail_memory(&o->broken);
        return;
    }
    struct sl_view all = { (const uint8_t *)text, (size_t)len };
    const bool wrapped = sentences && on_screen
                             ? sl_cli_wrap(text, &to, &lines, NULL) == SL_OK
                             : codes.columns > 0 && strlen(text) == all.len &&
                                   sl_cli_wrap_codes(text, &codes, &lines, NULL) == SL_OK;
    if (wrapped)
        all = sl_buf_view(&lines);
    if (o->taken)
        sl_cli_to_stderr(o, (const char *)all.at, all.len);
    else
        sl_cli_raw(o, all);
    free(text);
}

void sl_cli_print(struct sl_cli_out *o, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    print(o, false, fmt, ap);
    va_end(ap);
}

void sl_cli_sentence(struct sl_cli_out *o, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    print(o, true, fmt, ap);
    va_end(ap);
}

void sl_cli_printed(struct sl_cli_out *o, const char *verdict)
{
    if (!o->json)
        (void)snprintf(o->verdict, sizeof o->verdict, "%s", verdict);
}

sl_rc sl_cli_take_stdout(struct sl_cli_out *o, const char *out, struct sl_err *err)
{
    if (out == NULL || strcmp(out, "-") != 0)
        return SL_OK;
    if (o->json)
        return sl_fail(err, SL_E_USAGE,
                       _("the JSON output and the file cannot both go to standard output\n"
                         "  name a file to write"));
    o->taken = true;
    return SL_OK;
}

/* So no list is too long to wait. What fails is said at the end. */
static void drain(void *out)
{
    (void)sl_cli_drain(out, NULL);
}

struct sl_json_pen *sl_cli_pen(struct sl_cli_out *o, const char *verb)
{
    if (!o->begun) {
        o->begun = true;
        o->pen = sl_json_to(&o->waiting, &o->pen_err);
        o->pen.between = drain;
        o->pen.who = o;
        o->pen.rc = o->json ? SL_OK : SL_E_REFUSED; /* a pen that has failed writes nothing */
        sl_json_object(&o->pen, NULL);
        sl_json_word(&o->pen, "verb", verb);
    }
    return &o->pen;
}

struct sl_json_pen *sl_cli_pen_what(struct sl_cli_out *o, const char *verb, const char *what)
{
    struct sl_json_pen *pen = sl_cli_pen(o, verb);

    sl_json_word(pen, "what", what);
    return pen;
}

void sl_cli_pen_say(struct sl_json_pen *p, const char *key, const char *sentence)
{
    char *shown = strdup(sentence);

    if (shown != NULL)
        sl_paths_for_user(shown);
    sl_json_text(p, key, sl_utf8_sentence(shown != NULL ? shown : sentence));
    free(shown);
}

static bool is_path_key(const char *key)
{
    static const char *const keys[] = { "card",   "dest",      "dir",  "disk", "file",
                                        "folder", "kit",       "out",  "page", "path",
                                        "place",  "signature", "text", "there" };

    for (size_t i = 0; key != NULL && i < sizeof keys / sizeof *keys; i++)
        if (strcmp(key, keys[i]) == 0)
            return true;
    return false;
}

void sl_cli_pen_name(struct sl_json_pen *p, const char *key, const char *key64, const char *name)
{
    char path[SL_PATH_MAX + 1];

    if (name == NULL)
        return;
    if (is_path_key(key) && strlen(name) < sizeof path) {
        name = memcpy(path, name, strlen(name) + 1);
        sl_path_for_json(path);
    }
    sl_json_name(p, key, key64, sl_view_of(name));
}

void sl_cli_pen_close(struct sl_cli_out *o, sl_rc rc, const struct sl_err *err)
{
    if (!o->begun || !o->json)
        return;
    sl_json_i64(&o->pen, "exit", sl_cli_exit_code(rc));
    sl_json_word(&o->pen, "code", sl_cli_code_word(rc));
    if (rc != SL_OK && err->text[0] != '\0')
        sl_cli_pen_say(&o->pen, "error", err->text);
    if (rc != SL_OK && err->kind[0] != '\0')
        sl_json_word(&o->pen, "error_kind", err->kind);
    sl_json_end(&o->pen);
    if (sl_json_finish(&o->pen) != SL_OK && o->broken.rc == SL_OK)
        o->broken = o->pen_err;
}

/* ---- the outcome ---- */

static const struct {
    int exit;
    const char *word;
} OUTCOME[] = {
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
    return OUTCOME[rc].exit;
}

const char *sl_cli_code_word(sl_rc rc)
{
    return OUTCOME[rc].word;
}
