/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks whether a card may be overwritten with zeros, and prints the result.
 */
#include "cli/clear_prompt.h"

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

void sl_cli_clear_print_result(struct sl_cli_out *o, const struct sl_cleared *c)
{
    if (c->end == SL_CLEARED_REFUSED)
        sl_cli_sentence(o, _("  not overwritten: %s\n"), c->text);
    if (c->end == SL_CLEARED_ALL)
        sl_cli_sentence(o, "%s",
                        _("  overwritten: no software can recover anything from this card, but a "
                          "laboratory that takes it apart may find traces\n"
                          "  format it in the camera now, and shoot something harmless\n"));
}

static void explain_clear(struct sl_cli_out *o, const struct sl_clear_about *a)
{
    const struct sl_cli_shown card = sl_cli_show(a->card);

    if (a->roll == NULL)
        sl_cli_explain(
            o,
            _("\n"
              "no clip is left on card '%s', but footage can still be recovered from it\n"),
            card.text);
    else
        sl_cli_explain(o,
                       a->offered
                           ? _("\n"
                               "roll %s is safe; its card '%s' can now be overwritten with zeros, "
                               "so that nothing can be recovered from it\n")
                           : _("\n"
                               "as soon as roll %s is safe, its card '%s' will be overwritten with "
                               "zeros, so that nothing can be recovered from it\n"),
                       a->roll, card.text);
    sl_cli_explain(o,
                   _("  %s; clips %llu; clips deleted from it earlier will also be unrecoverable\n"
                     "  all %s will be overwritten: about %u to %u minutes\n"),
                   a->maker, (unsigned long long)a->clips, sl_amount_of(a->bytes).text,
                   a->least_min, a->most_min);
}

/* Whoever typed --clear and cannot be asked has said yes. Not so of a card without clips: no
 * offload tells what was deleted there. */
sl_rc sl_cli_clear_ask(void *who, const struct sl_clear_about *a, bool *yes, struct sl_err *err)
{
    struct sl_cli *c = who;
    char typed[SL_CLI_TYPED];

    sl_cli_bar_off(&c->out);
    explain_clear(&c->out, a);
    *yes = true;
    if (a->roll == NULL && !sl_cli_can_ask(&c->out))
        return sl_fail(err, SL_E_REFUSED,
                       _("overwriting this card must be confirmed at a terminal"));
    if (!a->offered)
        return sl_cli_want_yes(c, _("overwrite the card? (type yes) "), _("nothing was done"), err);
    SL_TRY(sl_cli_question(c,
                           _("overwrite the card? Type yes, or press Enter to leave it unchanged"),
                           "-", NULL, NULL, typed, err));
    *yes = sl_cli_yes_of(typed) == SL_CLI_YES;
    return SL_OK;
}
