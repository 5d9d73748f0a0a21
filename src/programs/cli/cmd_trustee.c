/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight trustee: keys, share and offline page for a trustee. This file has the help page;
 * person_trustee.c has the implementation.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_trustee_help(void)
{
    return _("become a trustee, who holds a share of the key\n"
             "\n"
             "usage: safelight trustee new --name NAME --out CONTACT [--no-passphrase]\n"
             "       safelight trustee accept [INVITATION] [--production ALIAS] [--out FILE]\n"
             "                                 [--proxy PROXY] [--yes] [--way-back]\n"
             "                                 [--mail FILE] [--dry-run]\n"
             "       safelight trustee verify\n"
             "       safelight trustee show CONTACT\n"
             "       safelight trustee voice --out FILE\n"
             "       safelight trustee page --out FILE\n"
             "\n"
             "new creates your keys in this key folder and writes your contact file,\n"
             "which is public. show prints anyone's contact file.\n"
             "\n"
             "accept checks the share in an invitation, stores it, approves the test locker\n"
             "and records this in the journal. A replacement trustee gets the share from the\n"
             "old trustees: accept without an invitation checks whether they have passed it\n"
             "on. Contact files and invitations have a verification code, which you must\n"
             "compare aloud. At a terminal, accept asks whether you have done so, and stores\n"
             "nothing and contacts no keeper until you confirm.\n"
             "\n"
             "verify checks your share again against the production's setup, and reveals\n"
             "nothing.\n"
             "\n"
             "`voice` writes the public key with which you sign texts for the film-makers, for\n"
             "`safelight acks`. You do not need it if you can reach a keeper: the key is then\n"
             "sent with your next journal entry.\n"
             "\n"
             "page writes safelight.html, a single file for trustees without Linux. It does\n"
             "the same tasks in a browser, offline.\n"
             "\n"
             "      --name NAME         new: your name in the contact file\n"
             "      --out FILE          new: where to write the contact file; accept: write\n"
             "                          the acknowledgement to FILE and contact no keeper;\n"
             "                          `voice`, page: where to write the key or the page\n"
             "      --production ALIAS  accept: the production's name in this key folder\n"
             "      --proxy socks5h://ADDRESS:PORT\n"
             "                          accept: always reach every keeper through this network\n"
             "                          proxy; use @FILE if it has a password\n"
             "      --yes               accept: the verification codes were already compared:\n"
             "                          do not ask\n"
             "      --mail FILE         accept: check the invitation against this journal file\n"
             "                          from the inviter, and open it (see: safelight mail)\n"
             "      --dry-run           accept: show the verification codes; store nothing\n"
             "      --way-back          accept: store a recovery record at every keeper; your\n"
             "                          recovery phrase and such a keeper then restore your\n"
             "                          access, and also your share if a vote made you a\n"
             "                          trustee (see: safelight person words)\n"
             "      --no-passphrase     new: store the keys without a passphrase\n");
}

sl_rc sl_cmd_trustee(struct sl_cli *c, struct sl_err *err)
{
    return sl_cli_run_person_command(c, true, err);
}
