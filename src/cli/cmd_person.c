/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight person: keys, invitations, revocation and recovery for members of a production. This
 * file has the help page; people.c has the implementation.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_person_page(void)
{
    return _("become a person of a production, or take one's key back\n"
             "\n"
             "usage: safelight person new --name NAME --out CARD [--no-passphrase]\n"
             "       safelight person accept INVITATION [--production ALIAS]\n"
             "                                [--proxy PROXY] [--yes] [--way-back]\n"
             "       safelight person show CARD\n"
             "       safelight person revoke NAME [--again]\n"
             "       safelight person list\n"
             "       safelight person words [--way-back | --test [--words-fd N]]\n"
             "       safelight person restore --keeper PLACE [--proxy PROXY] [--card OLD-CARD]\n"
             "                                [--words-fd N] [--no-passphrase]\n"
             "       safelight person restore --out CARD [--name NAME] [--card OLD-CARD] ...\n"
             "\n"
             "new makes your keys in this home and writes your card, which is public. accept\n"
             "takes the invitation that was made for it: the production is in this home then,\n"
             "with the lockers that were granted to you. show prints what stands on anybody's\n"
             "card. Six words of a card and of an invitation are there to be compared aloud:\n"
             "at a terminal accept asks whether you did, and keeps and calls nothing before.\n"
             "\n"
             "revoke is the maker's, when a home was seized: what that person's key opens from\n"
             "then on is shown and not believed, and it asks for nothing more. It takes no\n"
             "locker from them: what they could read they can go on reading.\n"
             "\n"
             "list says who is in the production, and which lockers were granted to whom.\n"
             "\n"
             "words shows 24 words that are this home's person on every machine, to be written\n"
             "by hand; with --test it asks for them, shows none, and says whether they are\n"
             "right.\n"
             "restore asks for them on a machine that has nothing: a keeper's folder has your\n"
             "way back. Without one it writes your card again: send it to anybody who takes\n"
             "part in the film.\n"
             "\n"
             "      --name NAME         new, restore: your name as it stands on the card\n"
             "      --out CARD          new, restore: where the card is written\n"
             "      --production ALIAS  accept: what to call the production in this home\n"
             "      --proxy socks5h://ADDRESS:PORT\n"
             "                          accept, restore: reach every keeper through it,\n"
             "                          always; @FILE where it has a password\n"
             "      --yes               accept: its words were compared already: do not ask\n"
             "      --again             revoke: believe what was written since, by whomever\n"
             "      --way-back          accept, words: leave a way back at every keeper: your\n"
             "                          words and any one of them then bring you back\n"
             "      --keeper PLACE      restore: a keeper's folder, or what they lie in\n"
             "      --test              words: are those on your paper right?\n"
             "      --words-fd N        words, restore: read them there, not at the terminal\n"
             "      --card OLD-CARD     restore: finds a wrong word, one that you type as ?,\n"
             "                          or two that changed places\n"
             "      --no-passphrase     new, restore: keep the keys of this home without one\n");
}

sl_rc sl_cli_person(struct sl_cli *c, struct sl_err *err)
{
    return sl_cli_people(c, false, err);
}
