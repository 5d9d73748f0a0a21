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

#define TYPED_ROOM 64u

/* Blanks around it do not matter, nor capitals. */
static bool is_word(const char *typed, const char *word, size_t len)
{
    size_t from = strspn(typed, " \t"), to = strlen(typed);

    while (to > from && strchr(" \t", typed[to - 1]) != NULL)
        to--;
    return to - from == len && strncasecmp(typed + from, word, len) == 0;
}

static size_t first_letter(const char *word)
{
    size_t len = 0;

    (void)sl_utf8_point(sl_view_of(word), &len);
    return len;
}

enum sl_cli_yes sl_cli_yes_of(const char *typed)
{
    const char *const words[] = { "yes", _("yes") };

    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (is_word(typed, words[i], strlen(words[i])))
            return SL_CLI_YES;
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (is_word(typed, words[i], first_letter(words[i])))
            return SL_CLI_YES_SHORT;
    return SL_CLI_YES_NOT;
}

sl_rc sl_cli_want_yes(struct sl_cli *c, const char *question, const char *left, struct sl_err *err)
{
    enum sl_cli_yes said = SL_CLI_YES_SHORT;

    while (said == SL_CLI_YES_SHORT) {
        char typed[TYPED_ROOM] = "";
        ssize_t len = c->out.os->ask(c->out.os->self, question, typed, sizeof typed - 1);
        if (len < 0 && errno == EINTR)
            return sl_fail(err, SL_E_CANCELLED, _("interrupted: %s"), left);
        if (len < 0 && errno != EMSGSIZE)
            return SL_OK;
        said = len < 0 ? SL_CLI_YES_NOT : sl_cli_yes_of(typed);
        if (said == SL_CLI_YES_SHORT) /* a habit of the fingers decides nothing here */
            sl_cli_explain(&c->out, _("Type the full word to confirm: %s\n"), _("yes"));
    }
    if (said != SL_CLI_YES)
        return sl_fail(err, SL_E_CANCELLED, _("%s: you did not type yes"), left);
    return SL_OK;
}
