/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight trustee: keys, share and offline page for a trustee. This file has the help page;
 * people.c has the implementation.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_trustee_page(void)
{
    return _("become a trustee: a card, then a share\n"
             "\n"
             "usage: safelight trustee new --name NAME --out CARD [--no-passphrase]\n"
             "       safelight trustee accept [INVITATION] [--production ALIAS] [--out FILE]\n"
             "                                 [--proxy PROXY] [--yes] [--way-back]\n"
             "       safelight trustee verify\n"
             "       safelight trustee show CARD\n"
             "       safelight trustee voice --out FILE\n"
             "       safelight trustee page --out FILE\n"
             "\n"
             "new makes your keys in this home and writes your card, which is public. accept\n"
             "checks the share in an invitation, keeps it, answers for the test locker and\n"
             "says so in the journal. Whom the trustees ordered in their place gets the share\n"
             "from them: accept without an invitation looks whether they have dealt. verify\n"
             "holds the share once more against what was founded and reveals nothing. show\n"
             "prints what stands on anybody's card. voice writes the key by which you sign\n"
             "texts for the makers, for `safelight acks`: who reaches a keeper need not, as\n"
             "it goes out with the next thing you say. page writes safelight.html, one file\n"
             "for trustees without Linux: in a browser, without the internet, it does the\n"
             "same. Six words of a card and of an invitation are there to be compared aloud:\n"
             "at a terminal accept asks whether you did, and keeps and calls nothing before.\n"
             "\n"
             "      --name NAME         new: your name as it stands on the card\n"
             "      --out FILE          new: where the card is written; accept: write the\n"
             "                          acknowledgement there and reach no keeper; voice,\n"
             "                          page: where the key or the page is written\n"
             "      --production ALIAS  accept: what to call the production in this home\n"
             "      --proxy socks5h://ADDRESS:PORT\n"
             "                          accept: reach every keeper through it, always; @FILE\n"
             "                          where it has a password\n"
             "      --yes               accept: its words were compared already: do not ask\n"
             "      --way-back          accept: leave a way back at every keeper: your 24\n"
             "                          words and any one of them then bring you back, but\n"
             "                          not the share (see: safelight person words)\n"
             "      --no-passphrase     new: keep the keys of this home without one\n");
}

sl_rc sl_cli_trustee(struct sl_cli *c, struct sl_err *err)
{
    return sl_cli_people(c, true, err);
}
