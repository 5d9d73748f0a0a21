/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight person: keys, invitations, revocation and recovery for members of a production. This
 * file has the help page; person_trustee.c has the implementation.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_person_help(void)
{
    return _("join a production, recover your keys, or revoke a person\n"
             "\n"
             "usage: safelight person new --name NAME --out CONTACT [--no-passphrase]\n"
             "       safelight person accept INVITATION [--production ALIAS]\n"
             "                                [--proxy PROXY] [--yes] [--way-back]\n"
             "                                [--mail FILE] [--dry-run]\n"
             "       safelight person show CONTACT\n"
             "       safelight person revoke NAME [--again]\n"
             "       safelight person list\n"
             "       safelight person words [--way-back | --test [--words-fd N]]\n"
             "       safelight person restore --keeper PLACE [--proxy PROXY] [--card CONTACT]\n"
             "                                [--words-fd N] [--no-passphrase]\n"
             "       safelight person restore --out CONTACT [--name NAME] [--card CONTACT] ...\n"
             "\n"
             "new creates your keys in this key folder and writes your contact file,\n"
             "which is public. accept imports an invitation made for that contact file: it\n"
             "adds the production to this key folder, with the lockers granted to you. show\n"
             "prints anyone's contact file. Contact files and invitations have a verification\n"
             "code, which you must compare aloud. At a terminal, accept asks whether you have\n"
             "done so, and stores nothing and contacts no keeper until you confirm.\n"
             "\n"
             "revoke is for the administrator. Anything that the person's key writes\n"
             "afterwards is listed, but marked as untrusted, and the key can make no more\n"
             "requests. It removes no access: they can still read the same lockers, even\n"
             "future cards. If a key folder was seized, run this instead: safelight seized\n"
             "\n"
             "list shows the members of the production, and the lockers granted to each.\n"
             "\n"
             "words shows your recovery phrase: 24 words that recreate your personal keys on\n"
             "any machine. Write it down by hand. With --test, it asks for the phrase instead\n"
             "of showing it, and says whether it is correct.\n"
             "\n"
             "restore asks for the recovery phrase on a new machine, and reads your recovery\n"
             "record from a keeper's folder. Without a recovery record, it writes your contact\n"
             "file again: send that to any member of the production.\n"
             "\n"
             "      --name NAME         new, restore: your name in the contact file\n"
             "      --out CONTACT       new, restore: where to write the contact file\n"
             "      --production ALIAS  accept: the production's name in this key folder\n"
             "      --proxy socks5h://ADDRESS:PORT\n"
             "                          accept, restore: always reach every keeper through\n"
             "                          this network proxy; use @FILE if it has a password\n"
             "      --yes               accept: the verification codes were already compared:\n"
             "                          do not ask\n"
             "      --mail FILE         accept: check the invitation against this journal file\n"
             "                          from the inviter, and open it (see: safelight mail);\n"
             "                          or check it against a folder of parcels\n"
             "      --dry-run           accept: show the verification codes; store nothing\n"
             "      --again             revoke: trust what was written since the revocation,\n"
             "                          no matter who wrote it\n"
             "      --way-back          accept, words: store a recovery record at every\n"
             "                          keeper; your recovery phrase and any one keeper then\n"
             "                          restore your access\n"
             "      --keeper PLACE      restore: a keeper's folder, the folder above it, or a\n"
             "                          folder of parcels\n"
             "      --test              words: check the recovery phrase on your paper\n"
             "      --words-fd N        words, restore: read the recovery phrase from file\n"
             "                          descriptor N, not from the terminal\n"
             "      --card CONTACT      restore: your old contact file; it helps to find one\n"
             "                          wrong word, one that you type as ?, or two swapped\n"
             "                          words\n"
             "      --no-passphrase     new, restore: store the keys without a passphrase\n");
}

sl_rc sl_cmd_person(struct sl_cli *c, struct sl_err *err)
{
    return sl_cli_run_person_command(c, false, err);
}
