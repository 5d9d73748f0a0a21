/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight approve: a trustee approves a request, signs a text or votes for a motion. answer.c has
 * the implementation.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_approve_page(void)
{
    return _("say yes to a request, as a trustee\n"
             "\n"
             "usage: safelight approve ID [--watched DIR] [--now] [--yes] [--out FILE]\n"
             "       safelight approve ID --names DIR [--yes] [--out FILE]\n"
             "       safelight approve --in FILE --out FILE [--names DIR] [--vouch] [--yes]\n"
             "       safelight approve --in TEXT.txt --out TEXT.N.sig [--now] [--yes]\n"
             "\n"
             "Shows who asks for what, and why, then asks you at the terminal (where there is\n"
             "none, the command is the yes). A yes adds up with other yeses to the same\n"
             "locker and epoch, whoever asked and when, and cannot be taken back. The first\n"
             "six digits of an ID suffice.\n"
             "\n"
             "A text that is to be signed in the makers' name is shown whole, then signed with\n"
             "a key of yours for this production alone. By hand the answer is the signature: N\n"
             "is your number.\n"
             "\n"
             "Some texts wait until who asks has been silent for so many days. Before that\n"
             "day this refuses. Ask two people who would know before you say yes.\n"
             "\n"
             "      --watched DIR\n"
             "                   the folder with the film that you watched: nothing is signed\n"
             "                   unless the list has its files, and no others but the\n"
             "                   texts that `release make` lays beside every film\n"
             "      --names DIR  the sealed names under a joint letter: they are counted, and\n"
             "                   its locker gets a yes only if enough are there\n"
             "      --yes        you have read the request and mean yes: do not ask\n"
             "      --in FILE    a request that came by hand (- is standard input)\n"
             "      --out FILE   write the answer there, sealed to who asks, and reach no\n"
             "                   keeper (- is standard output)\n"
             "      --vouch      with --in: this home does not know who asks, but you have\n"
             "                   compared the six words aloud. Of a text: the maker took back\n"
             "                   the key of who asked before, and you know that it is theirs\n"
             "      --now        sign a text that waits for silence all the same: you know\n"
             "                   more than the journal does, of an arrest for example\n");
}

sl_rc sl_cli_approve(struct sl_cli *c, struct sl_err *err)
{
    return sl_cli_answer(c, true, err);
}
