/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a user's confirmation. An irreversible action needs the full word "yes"; where nothing can
 * be lost, its first letter is enough.
 */
#include <errno.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

#define ANSWER_BYTES 64u

/* Compares the answer with the first `len` bytes of `expected`, ignoring case and surrounding
 * spaces. */
static bool answer_matches(const char *typed, const char *expected, size_t len)
{
    size_t from = strspn(typed, " \t"), to = strlen(typed);

    while (to > from && strchr(" \t", typed[to - 1]) != NULL)
        to--;
    return to - from == len && strncasecmp(typed + from, expected, len) == 0;
}

static size_t first_char_length(const char *text)
{
    size_t len = 0;

    (void)sl_utf8_decode_char(sl_view_of(text), &len);
    return len;
}

enum sl_cli_answer sl_cli_parse_yes(const char *typed)
{
    const char *const spellings[] = { "yes", _("yes") };

    for (size_t i = 0; i < sizeof spellings / sizeof *spellings; i++)
        if (answer_matches(typed, spellings[i], strlen(spellings[i])))
            return SL_CLI_ANSWER_YES;
    for (size_t i = 0; i < sizeof spellings / sizeof *spellings; i++)
        if (answer_matches(typed, spellings[i], first_char_length(spellings[i])))
            return SL_CLI_ANSWER_SHORT_YES;
    return SL_CLI_ANSWER_OTHER;
}

sl_rc sl_cli_require_full_yes_if_terminal(struct sl_cli *c, const char *question,
                                          const char *cancel_message, struct sl_err *err)
{
    enum sl_cli_answer answer = SL_CLI_ANSWER_SHORT_YES;

    while (answer == SL_CLI_ANSWER_SHORT_YES) {
        char typed[ANSWER_BYTES] = "";
        ssize_t len = c->out.os->prompt_secret(c->out.os->self, question, typed, sizeof typed - 1);
        if (len < 0 && errno == EINTR)
            return sl_fail(err, SL_E_CANCELLED, _("interrupted: %s"), cancel_message);
        if (len < 0 && errno != EMSGSIZE)
            return SL_OK;
        answer = len < 0 ? SL_CLI_ANSWER_OTHER : sl_cli_parse_yes(typed);
        /* People type "y" out of habit, so it must not confirm an irreversible action. */
        if (answer == SL_CLI_ANSWER_SHORT_YES)
            sl_cli_print_wrapped_stderr(&c->out, _("Type the full word to confirm: %s\n"),
                                        _("yes"));
    }
    if (answer != SL_CLI_ANSWER_YES)
        return sl_fail(err, SL_E_CANCELLED, _("%s: you did not type yes"), cancel_message);
    return SL_OK;
}
