/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks questions at a terminal, repeats them until the answer is valid, and parses typed numbers.
 */
#include "cli/question.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/confusables.h"
#include "base/message.h"
#include "base/utf8.h"
#include "cli/format_text.h"
#include "cli/signals.h"
#include "cli/wrap.h"

#define COLUMNS_MAX     80u /* Longer lines are hard to read. */
#define EXPLANATION_MAX (64u << 10)
/* A signal that arrives just before a wait for input is noticed after at most this delay. */
#define STOP_POLL_MS    200u

bool sl_cli_can_ask(struct sl_cli_out *o)
{
    sl_cli_update_terminal_size(o);
    return !o->json && o->stderr_is_tty && isatty(0) == 1;
}

void sl_cli_print_wrapped_stderr(struct sl_cli_out *o, const char *fmt, ...)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(EXPLANATION_MAX);
    const struct sl_cli_wrap_layout layout = { o->columns < COLUMNS_MAX ? o->columns : COLUMNS_MAX,
                                               0 };
    char *text = NULL;
    va_list ap;

    va_start(ap, fmt);
    int len = sl_cli_vasprintf_converting_paths(&text, fmt, ap);
    va_end(ap);
    if (len < 0)
        return;
    (void)sl_cli_wrap_text(text, &layout, &lines, NULL);
    sl_cli_erase_progress(o);
    sl_cli_write_stderr(o, (const char *)lines.at, lines.len);
    free(text);
}

/* ---- reading answers ---- */

/* Reads one line from standard input. A terminal delivers it only after the user presses Enter. */
static sl_rc read_stdin_line(struct sl_cli *c, char ret[SL_CLI_ANSWER_BYTES], struct sl_err *err)
{
    const struct sl_os *os = c->out.os;
    size_t len = 0;

    for (;;) {
        char byte = 0;
        int ready = os->wait_ready(os->self, 0, false, STOP_POLL_MS);
        if (sl_cli_signals_stop_requested())
            return sl_fail(err, SL_E_CANCELLED, _("interrupted: nothing was done"));
        if (ready == 0)
            continue;
        if (ready < 0 || os->read(os->self, 0, &byte, 1) <= 0)
            return sl_fail(err, SL_E_CANCELLED, _("no answer was typed: nothing was done"));
        if (byte == '\n')
            break;
        /* No valid answer is this long, so the rest of the line is discarded. */
        if (len < SL_CLI_ANSWER_BYTES)
            ret[len++] = byte;
    }
    /* An overlong answer is truncated, not emptied: an empty one would accept the default. */
    ret[len < SL_CLI_ANSWER_BYTES ? len : SL_CLI_ANSWER_BYTES - 1] = '\0';
    return SL_OK;
}

static void trim_spaces(char *text)
{
    size_t from = strspn(text, " \t\r"), len = strlen(text);

    while (len > from && strchr(" \t\r", text[len - 1]) != NULL)
        len--;
    memmove(text, text + from, len - from);
    text[len - from] = '\0';
}

sl_rc sl_cli_read_line(struct sl_cli *c, char ret[SL_CLI_ANSWER_BYTES], struct sl_err *err)
{
    SL_TRY(read_stdin_line(c, ret, err));
    trim_spaces(ret);
    return SL_OK;
}

sl_rc sl_cli_ask(struct sl_cli *c, const char *question, const char *default_answer,
                 sl_cli_validator *validate, void *ctx, char ret[SL_CLI_ANSWER_BYTES],
                 struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];
    struct sl_err problem = { 0 };

    for (;;) {
        if (default_answer != NULL)
            sl_cli_print_wrapped_stderr(&c->out, "%s [%s]:", question, default_answer);
        else
            sl_cli_print_wrapped_stderr(&c->out, "%s:", question);
        sl_cli_print_stderr(&c->out, " ");
        SL_TRY(sl_cli_read_line(c, typed, err));
        if (typed[0] == '\0' && default_answer != NULL)
            (void)snprintf(typed, sizeof typed, "%s", default_answer);
        if (validate == NULL || validate(ctx, typed, &problem) == SL_OK)
            break;
        sl_cli_print_wrapped_stderr(&c->out, "  %s\n", problem.text);
    }
    memcpy(ret, typed, sizeof typed);
    return SL_OK;
}

static sl_rc validate_text_length(void *ctx, const char *typed, struct sl_err *err)
{
    const size_t *max = ctx;

    if (typed[0] == '\0')
        return sl_fail(err, SL_E_USAGE, _("an answer is required; press Ctrl-C to cancel"));
    return sl_utf8_check_length(sl_view_of(typed), *max, _("the answer"), err);
}

sl_rc sl_cli_ask_text(struct sl_cli *c, const char *question, size_t max,
                      char ret[SL_CLI_ANSWER_BYTES], struct sl_err *err)
{
    return sl_cli_ask(c, question, NULL, validate_text_length, &max, ret, err);
}

sl_rc sl_cli_require_short_yes(struct sl_cli *c, const char *question, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];

    SL_TRY(sl_cli_ask(c, question, NULL, NULL, NULL, typed, err));
    if (sl_cli_parse_yes(typed) != SL_CLI_ANSWER_OTHER)
        return SL_OK;
    return sl_fail(err, SL_E_CANCELLED, _("nothing was written: you did not type yes"));
}

struct number_parser {
    unsigned *values, min, current;
    size_t count, capacity;
    bool in_number; /* the last character was a digit */
};

/* Stores the number that has just ended, if any. Returns false if it is a duplicate, is too small,
 * or does not fit into the array. */
static bool store_pending_number(struct number_parser *parser)
{
    if (!parser->in_number)
        return true;
    for (size_t i = 0; i < parser->count; i++)
        if (parser->values[i] == parser->current)
            return false;
    if (parser->current < parser->min || parser->count == parser->capacity)
        return false;
    parser->values[parser->count++] = parser->current;
    parser->current = 0;
    parser->in_number = false;
    return true;
}

size_t sl_cli_parse_number_list(const char *typed, unsigned min, unsigned max, unsigned *ret,
                                size_t capacity)
{
    struct sl_view rest = sl_view_of(typed);
    struct number_parser parser = { .values = ret, .min = min, .capacity = capacity };

    while (rest.len > 0) {
        size_t len = 0;
        uint32_t code_point = sl_utf8_decode_char(rest, &len);
        unsigned digit = sl_confusables_digit_value(code_point);
        /* U+060C is the Arabic comma. */
        bool is_separator = code_point == ' ' || code_point == ',' || code_point == 0x60c;
        if (len == 0 || (digit > 9 && !is_separator) ||
            (is_separator && !store_pending_number(&parser)))
            return 0;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
        if (is_separator)
            continue;
        parser.current = parser.current * 10 + digit;
        parser.in_number = true;
        if (parser.current > max)
            return 0;
    }
    return store_pending_number(&parser) ? parser.count : 0;
}
