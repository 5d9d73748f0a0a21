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

#define COLUMNS_MOST 80u /* longer lines are hard to read */
#define PAGE_MAX     (64u << 10)
#define LOOK_UP_MS   200u /* a signal that came just before a wait is noticed so late */

bool sl_cli_can_ask(struct sl_cli_out *o)
{
    sl_cli_measure(o);
    return !o->json && o->terminal && isatty(0) == 1;
}

void sl_cli_explain(struct sl_cli_out *o, const char *fmt, ...)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(PAGE_MAX);
    const struct sl_cli_wrap to = { o->columns < COLUMNS_MOST ? o->columns : COLUMNS_MOST, 0 };
    char *plain = NULL;
    va_list ap;

    va_start(ap, fmt);
    int len = sl_cli_format(&plain, fmt, ap);
    va_end(ap);
    if (len < 0)
        return;
    (void)sl_cli_wrap(plain, &to, &lines, NULL);
    sl_cli_bar_off(o);
    sl_cli_to_stderr(o, (const char *)lines.at, lines.len);
    free(plain);
}

/* ---- answers ---- */

/* One line from standard input. The terminal sends it when it is whole. */
static sl_rc hear(struct sl_cli *c, char ret[SL_CLI_TYPED], struct sl_err *err)
{
    const struct sl_os *os = c->out.os;
    size_t len = 0;

    for (;;) {
        char byte = 0;
        int ready = os->ready(os->self, 0, false, LOOK_UP_MS);
        if (sl_cli_is_stopping())
            return sl_fail(err, SL_E_CANCELLED, _("interrupted: nothing was done"));
        if (ready == 0)
            continue;
        if (ready < 0 || os->read(os->self, 0, &byte, 1) <= 0)
            return sl_fail(err, SL_E_CANCELLED, _("no answer was typed: nothing was done"));
        if (byte == '\n')
            break;
        if (len < SL_CLI_TYPED) /* a longer one is no answer to anything */
            ret[len++] = byte;
    }
    ret[len < SL_CLI_TYPED ? len : SL_CLI_TYPED - 1] = '\0'; /* "" would take what is proposed */
    return SL_OK;
}

static void drop_blanks(char *text)
{
    size_t from = strspn(text, " \t\r"), len = strlen(text);

    while (len > from && strchr(" \t\r", text[len - 1]) != NULL)
        len--;
    memmove(text, text + from, len - from);
    text[len - from] = '\0';
}

sl_rc sl_cli_read_line(struct sl_cli *c, char ret[SL_CLI_TYPED], struct sl_err *err)
{
    SL_TRY(hear(c, ret, err));
    drop_blanks(ret);
    return SL_OK;
}

sl_rc sl_cli_question(struct sl_cli *c, const char *question, const char *proposed,
                      sl_cli_judge *judge, void *who, char ret[SL_CLI_TYPED], struct sl_err *err)
{
    char typed[SL_CLI_TYPED];
    struct sl_err wrong = { 0 };

    for (;;) {
        if (proposed != NULL)
            sl_cli_explain(&c->out, "%s [%s]:", question, proposed);
        else
            sl_cli_explain(&c->out, "%s:", question);
        sl_cli_tell(&c->out, " ");
        SL_TRY(sl_cli_read_line(c, typed, err));
        if (typed[0] == '\0' && proposed != NULL)
            (void)snprintf(typed, sizeof typed, "%s", proposed);
        if (judge == NULL || judge(who, typed, &wrong) == SL_OK)
            break;
        sl_cli_explain(&c->out, "  %s\n", wrong.text);
    }
    memcpy(ret, typed, sizeof typed);
    return SL_OK;
}

static sl_rc is_text(void *who, const char *typed, struct sl_err *err)
{
    const size_t *most = who;

    if (typed[0] == '\0')
        return sl_fail(err, SL_E_USAGE, _("an answer is required; press Ctrl-C to cancel"));
    return sl_utf8_fits(sl_view_of(typed), *most, _("the answer"), err);
}

sl_rc sl_cli_ask_text(struct sl_cli *c, const char *question, size_t most, char ret[SL_CLI_TYPED],
                      struct sl_err *err)
{
    return sl_cli_question(c, question, NULL, is_text, &most, ret, err);
}

sl_rc sl_cli_last_yes(struct sl_cli *c, const char *question, struct sl_err *err)
{
    char typed[SL_CLI_TYPED];

    SL_TRY(sl_cli_question(c, question, NULL, NULL, NULL, typed, err));
    if (sl_cli_yes_of(typed) != SL_CLI_YES_NOT)
        return SL_OK;
    return sl_fail(err, SL_E_CANCELLED, _("nothing was written: you did not type yes"));
}

struct numbers {
    unsigned *at, least, now;
    size_t count, room;
    bool open; /* a digit was the last sign */
};

/* The number that has just ended, if one has. */
static bool take_number(struct numbers *n)
{
    if (!n->open)
        return true;
    for (size_t i = 0; i < n->count; i++)
        if (n->at[i] == n->now)
            return false;
    if (n->now < n->least || n->count == n->room)
        return false;
    n->at[n->count++] = n->now;
    n->now = 0;
    n->open = false;
    return true;
}

size_t sl_cli_numbers(const char *typed, unsigned least, unsigned most, unsigned *ret, size_t room)
{
    struct sl_view rest = sl_view_of(typed);
    struct numbers n = { .at = ret, .least = least, .room = room };

    while (rest.len > 0) {
        size_t len = 0;
        uint32_t point = sl_utf8_point(rest, &len);
        unsigned digit = sl_digit(point);
        bool parts = point == ' ' || point == ',' || point == 0x60c; /* an Arabic comma */
        if (len == 0 || (digit > 9 && !parts) || (parts && !take_number(&n)))
            return 0;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
        if (parts)
            continue;
        n.now = n.now * 10 + digit;
        n.open = true;
        if (n.now > most)
            return 0;
    }
    return take_number(&n) ? n.count : 0;
}
