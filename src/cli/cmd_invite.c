/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight invite: writes an encrypted invitation for the owner of a contact file.
 */
#include <stdio.h>

#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_invite_page(void)
{
    return _("invite a person, and grant them lockers that are open here\n"
             "\n"
             "usage: safelight invite [ALIAS=]CARD [--grant LOCKER]... [--out FILE]\n"
             "       safelight invite --me --out FILE\n"
             "\n"
             "At the maker's; anybody who takes part can invite a person of the film who lost\n"
             "their home. Writes an invitation that only the holder of the card can open;\n"
             "they take it with `safelight person accept`. ALIAS is what the journal calls\n"
             "them, else the card's file name without its ending. The invitation is sealed and\n"
             "may go by mail; compare the six words aloud all the same.\n"
             "\n"
             "      --grant LOCKER  a locker they may read; it must be open on this machine\n"
             "      --out FILE      where the invitation goes (else beside the card)\n"
             "      --me            to yourself: all that this home has, also a trustee's\n"
             "                      share. A friend keeps it; your 24 words alone open it\n");
}

static void show(struct sl_cli *c, const struct sl_invited *got, bool me)
{
    struct sl_cli_invitation i = { .alias = got->alias,
                                   .out = got->out,
                                   .card_words = got->card_words,
                                   .words = got->words,
                                   .maker_words = got->maker_words };
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "invite");
    char call[512];

    sl_cli_invitation_json(pen, &i);
    sl_json_bool(pen, "handed_on", got->handed_on);
    if (me) {
        sl_cli_print(&c->out,
                     _("your way back is in '%s': all that this home has, for your 24 words alone\n"
                       "Give it to a friend to keep. The words are shown by: safelight person "
                       "words\n"),
                     sl_cli_show(got->out).text);
        return;
    }
    sl_cli_print_invitation(&c->out, &i);
    if (got->handed_on)
        sl_cli_sentence(
            &c->out,
            _("%s is a person of this film. This gives their key what all of you have: the "
              "keepers, "
              "and the key that reads the journal. No locker, no share.\n"
              "Call them on a number that you have, and compare six words. Ask what became of "
              "their "
              "old machine and their words. If somebody else may have them, stop: they need a new "
              "key.\n"),
            sl_cli_show(got->alias).text);
    (void)snprintf(call, sizeof call, _("Call '%s' by a voice you know, or meet."),
                   sl_cli_show(got->alias).text);
    sl_cli_print_compare(&c->out, call);
}

sl_rc sl_cli_invite(struct sl_cli *c, struct sl_err *err)
{
    struct sl_invite job = { 0 };
    struct sl_invited got = { 0 };
    const struct sl_cli_option own[] = {
        { "grant", .list = &job.grants, .count = &job.grant_count },
        { "out", .word = &job.out },
        { "me", .yes = &job.me },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, job.me ? 0 : 1, job.me ? 0 : 1, "CARD", &job.card, err));
    job.at = c->at;
    SL_TRY(sl_cli_take_stdout(&c->out, job.out, err));
    SL_TRY(sl_invite_person(c->sl, &job, &got, err));
    show(c, &got, job.me);
    return SL_OK;
}
