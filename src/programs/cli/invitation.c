/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints invitations and their verification codes for `init` and `invite`, and the one-sentence
 * description of the quorum for `init` and `status`.
 */
#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"

void sl_cli_print_quorum(struct sl_cli_out *o, unsigned quorum, unsigned trustees)
{
    if (quorum == 0 || quorum > trustees)
        return;
    sl_cli_sentence(o,
                    N_("any %u of the %u trustees can unlock a locker alone (%u arrest is enough); "
                       "refusals or lost shares that would block it: %u\n",
                       "any %u of the %u trustees can unlock a locker together (%u arrests are "
                       "enough); refusals or lost shares that would block it: %u\n",
                       quorum),
                    quorum, trustees, quorum, trustees - quorum + 1);
}

void sl_cli_print_invitation(struct sl_cli_out *o, const struct sl_cli_invitation *i)
{
    struct sl_cli_shown alias = sl_cli_show(i->alias), out = sl_cli_show(i->out);

    sl_cli_print(
        o, i->trustee ? _("invitation for trustee '%s': '%s'\n") : _("invitation for '%s': '%s'\n"),
        alias.text, out.text);
    sl_cli_print_words(o, _("verification code (contact file): "), i->card_words);
    sl_cli_print_words(o, _("verification code (invitation):   "), i->words);
    sl_cli_print_words(o, _("verification code (inviter):      "), i->maker_words);
}

void sl_cli_print_words(struct sl_cli_out *o, const char *what, const char *words)
{
    char numbers[SL_WORDS_TEXT];

    sl_words_numbers(words, numbers);
    sl_cli_print(o, _("  %s %s\n    in numbers: %s\n"), what, words, numbers);
}

void sl_cli_pen_words(struct sl_json_pen *p, const char *key, const char *words)
{
    char numbers[SL_WORDS_TEXT], beside[64];

    sl_words_numbers(words, numbers);
    (void)snprintf(beside, sizeof beside, "%s_numbers", key);
    sl_json_word(p, key, words);
    sl_json_word(p, beside, numbers);
}

void sl_cli_print_compare(struct sl_cli_out *o, const char *call)
{
    sl_cli_sentence(
        o, "%s\n%s", call,
        _("Before you rely on this, read the codes (words or numbers) aloud to each other.\n"
          "You should both see the same. If anything differs, someone is intercepting your\n"
          "messages: stop.\n"));
}

void sl_cli_invitation_json(struct sl_json_pen *p, const struct sl_cli_invitation *i)
{
    sl_cli_pen_name(p, "alias", "alias64", i->alias);
    sl_json_bool(p, "trustee", i->trustee);
    sl_cli_pen_name(p, "out", "out64", i->out);
    sl_cli_pen_words(p, "card_words", i->card_words);
    sl_cli_pen_words(p, "words", i->words);
    sl_cli_pen_words(p, "maker_words", i->maker_words);
}
