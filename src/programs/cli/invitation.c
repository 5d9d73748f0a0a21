/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints invitations and their verification codes for `init` and `invite`, the version that
 * invitations and kits need, and the description of the quorum for `init` and `status`.
 */
#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"

/* The oldest version that reads both a new kit or invitation and the rolls of its production.
 * Raise this with each new format of either (docs/reference/compatibility.md). */
#define NEEDED_VERSION "0.3.0"

void sl_cli_needed_version_json(struct sl_json_writer *writer)
{
    sl_json_put_string(writer, "needs_version", NEEDED_VERSION);
}

void sl_cli_print_quorum(struct sl_cli_out *o, unsigned quorum, unsigned trustees)
{
    if (quorum == 0 || quorum > trustees)
        return;
    sl_cli_print_wrapped(
        o,
        N_("any %u of the %u trustees can unlock a locker alone (%u arrest is enough); "
           "refusals or lost shares that would block it: %u\n",
           "any %u of the %u trustees can unlock a locker together (%u arrests are "
           "enough); refusals or lost shares that would block it: %u\n",
           quorum),
        quorum, trustees, quorum, trustees - quorum + 1);
}

void sl_cli_print_invitation(struct sl_cli_out *o, const struct sl_cli_invitation *invitation)
{
    struct sl_cli_safe_text alias = sl_cli_escape(invitation->alias),
                            out = sl_cli_escape(invitation->out);

    sl_cli_print(o,
                 invitation->trustee ? _("invitation for trustee '%s': '%s'\n")
                                     : _("invitation for '%s': '%s'\n"),
                 alias.text, out.text);
    sl_cli_print_verification_code(o, _("verification code (contact file): "),
                                   invitation->contact_code);
    sl_cli_print_verification_code(o, _("verification code (invitation):   "),
                                   invitation->invitation_code);
    sl_cli_print_verification_code(o, _("verification code (inviter):      "),
                                   invitation->inviter_code);
}

void sl_cli_print_verification_code(struct sl_cli_out *o, const char *label, const char *code)
{
    char numbers[SL_CODE_TEXT];

    sl_code_as_numbers(code, numbers);
    sl_cli_print(o, _("  %s %s\n    in numbers: %s\n"), label, code, numbers);
}

void sl_cli_json_verification_code(struct sl_json_writer *writer, const char *key, const char *code)
{
    char numbers[SL_CODE_TEXT], numbers_key[64];

    sl_code_as_numbers(code, numbers);
    (void)snprintf(numbers_key, sizeof numbers_key, "%s_numbers", key);
    sl_json_put_string(writer, key, code);
    sl_json_put_string(writer, numbers_key, numbers);
}

void sl_cli_advise_comparing_codes_aloud(struct sl_cli_out *o, const char *call_advice)
{
    sl_cli_print_wrapped(
        o, "%s\n%s", call_advice,
        _("Before you rely on this, read the codes (words or numbers) aloud to each other.\n"
          "You should both see the same. If anything differs, someone is intercepting your\n"
          "messages: stop.\n"));
}

void sl_cli_invitation_json(struct sl_json_writer *writer,
                            const struct sl_cli_invitation *invitation)
{
    sl_cli_json_name(writer, "alias", "alias64", invitation->alias);
    sl_json_put_bool(writer, "trustee", invitation->trustee);
    sl_cli_json_name(writer, "out", "out64", invitation->out);
    sl_cli_needed_version_json(writer);
    sl_cli_json_verification_code(writer, "card_words", invitation->contact_code);
    sl_cli_json_verification_code(writer, "words", invitation->invitation_code);
    sl_cli_json_verification_code(writer, "maker_words", invitation->inviter_code);
}
