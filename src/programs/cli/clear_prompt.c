/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks whether a card may be overwritten with zeros, and prints the result.
 */
#include "cli/clear_prompt.h"

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

void sl_cli_print_card_overwrite_result(struct sl_cli_out *o, const struct sl_cleared *result)
{
    if (result->end == SL_CLEARED_REFUSED)
        sl_cli_print_wrapped(o, _("  not overwritten: %s\n"), result->text);
    if (result->end == SL_CLEARED_ALL)
        sl_cli_print_wrapped(
            o, "%s",
            _("  overwritten: no software can recover anything from this card, but a "
              "laboratory that takes it apart may find traces\n"
              "  format it in the camera now, and shoot something harmless\n"));
}

static void explain_card_overwrite(struct sl_cli_out *o, const struct sl_clear_about *about)
{
    const struct sl_cli_safe_text card = sl_cli_escape(about->card);

    if (about->roll == NULL)
        sl_cli_print_wrapped_stderr(
            o,
            _("\n"
              "no clip is left on card '%s', but footage can still be recovered from it\n"),
            card.text);
    else
        sl_cli_print_wrapped_stderr(
            o,
            about->offered ? _("\n"
                               "roll %s is safe; its card '%s' can now be overwritten with zeros, "
                               "so that nothing can be recovered from it\n")
                           : _("\n"
                               "as soon as roll %s is safe, its card '%s' will be overwritten with "
                               "zeros, so that nothing can be recovered from it\n"),
            about->roll, card.text);
    sl_cli_print_wrapped_stderr(
        o,
        _("  %s; clips %llu; clips deleted from it earlier will also be unrecoverable\n"
          "  all %s will be overwritten: about %u to %u minutes\n"),
        about->vendor, (unsigned long long)about->clips, sl_amount_format_bytes(about->bytes).text,
        about->min_minutes, about->max_minutes);
}

/* Without a terminal, --clear itself counts as the confirmation. A card without clips always needs
 * a typed one, because it is not offloaded first, and so nothing shows which deleted clips would be
 * destroyed. */
sl_rc sl_cli_confirm_card_overwrite(void *ctx, const struct sl_clear_about *about, bool *confirmed,
                                    struct sl_err *err)
{
    struct sl_cli *c = ctx;
    char typed[SL_CLI_ANSWER_BYTES];

    sl_cli_erase_progress(&c->out);
    explain_card_overwrite(&c->out, about);
    *confirmed = true;
    if (about->roll == NULL && !sl_cli_can_ask(&c->out))
        return sl_fail(err, SL_E_REFUSED,
                       _("overwriting this card must be confirmed at a terminal"));
    if (!about->offered)
        return sl_cli_require_full_yes_if_terminal(c, _("overwrite the card? (type yes) "),
                                                   _("nothing was done"), err);
    SL_TRY(sl_cli_ask(c, _("overwrite the card? Type yes, or press Enter to leave it unchanged"),
                      "-", NULL, NULL, typed, err));
    *confirmed = sl_cli_parse_yes(typed) == SL_CLI_ANSWER_YES;
    return SL_OK;
}
