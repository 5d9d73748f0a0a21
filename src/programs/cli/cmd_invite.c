/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight invite: writes an encrypted invitation for the owner of a contact file.
 */
#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_invite_help(void)
{
    return _("invite a person, and grant them lockers\n"
             "\n"
             "usage: safelight invite [ALIAS=]CONTACT [--grant LOCKER]... [--out FILE]\n"
             "       safelight invite --me --out FILE\n"
             "\n"
             "For the administrator. Any other member can invite an existing member who has\n"
             "lost their key folder.\n"
             "\n"
             "Writes an invitation that only the owner of the contact file can decrypt.\n"
             "They accept it with `safelight person accept`. ALIAS is their name in the\n"
             "journal (default: the contact file's name without its extension). The invitation\n"
             "is encrypted, so you can send it by email, but you must still compare the\n"
             "verification codes aloud.\n"
             "\n"
             "      --grant LOCKER  a locker that they may read; it must be unlocked on this\n"
             "                      machine\n"
             "      --out FILE      where to write the invitation (default: next to the\n"
             "                      contact file)\n"
             "      --me            invite yourself: a backup of all that this key folder has,\n"
             "                      including a trustee's share. Give it to a friend; only\n"
             "                      your recovery phrase can decrypt it\n");
}

static void show_invitation(struct sl_cli *c, const struct sl_invited *result, bool is_own_backup)
{
    struct sl_cli_invitation invitation = { .alias = result->alias,
                                            .out = result->out,
                                            .contact_code = result->contact_code,
                                            .invitation_code = result->code,
                                            .inviter_code = result->admin_code };
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "invite");
    char call_advice[512];

    sl_cli_invitation_json(writer, &invitation);
    sl_json_put_bool(writer, "handed_on", result->handed_on);
    if (is_own_backup) {
        sl_cli_print(
            &c->out,
            _("your backup is in '%s': it has all that this key folder has, and only your recovery "
              "phrase can decrypt it\n"
              "Give it to a friend to keep. To see the recovery phrase: safelight person words\n"),
            sl_cli_escape(result->out).text);
        return;
    }
    sl_cli_print_invitation(&c->out, &invitation);
    if (result->handed_on)
        sl_cli_print_wrapped(
            &c->out,
            _("%s is a member of this production. This invitation gives their key what all members "
              "have: access to the keepers and the journal key. It includes no locker and no "
              "share, so it cannot decrypt footage.\n"
              "Call them on a number that you already have, and compare the verification codes. "
              "Ask what happened to their old machine and their recovery phrase. If someone else "
              "may have either, stop: they need a new key.\n"),
            sl_cli_escape(result->alias).text);
    (void)snprintf(call_advice, sizeof call_advice,
                   _("Meet '%s', or call and make sure that you recognise their voice."),
                   sl_cli_escape(result->alias).text);
    sl_cli_advise_comparing_codes_aloud(&c->out, call_advice);
}

sl_rc sl_cmd_invite(struct sl_cli *c, struct sl_err *err)
{
    struct sl_invite job = { 0 };
    struct sl_invited result = { 0 };
    const struct sl_cli_option options[] = {
        { "grant", .list = &job.grants, .count = &job.grant_count },
        { "out", .text = &job.out, .is_path = true },
        { "me", .flag = &job.me },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, job.me ? 0 : 1, job.me ? 0 : 1, "CONTACT", &job.contact, err));
    job.at = c->at;
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out, err));
    SL_TRY(sl_invite_person(c->sl, &job, &result, err));
    show_invitation(c, &result, job.me);
    return SL_OK;
}
