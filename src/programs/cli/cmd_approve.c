/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight approve: a trustee approves a request, signs a text or votes for a motion.
 * approve_refuse.c has the implementation.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_approve_help(void)
{
    return _("approve a request, as a trustee\n"
             "\n"
             "usage: safelight approve ID [--watched DIR] [--now] [--yes] [--out FILE]\n"
             "       safelight approve ID --names DIR [--yes] [--out FILE]\n"
             "       safelight approve [ID] --in FILE --out FILE [--names DIR] [--vouch]\n"
             "       safelight approve --in TEXT.txt --out TEXT.N.sig [--now] [--yes]\n"
             "\n"
             "Shows who is asking, for what, and why. Then it asks you to confirm at the\n"
             "terminal; without a terminal, running the command is your approval. All\n"
             "approvals for the same locker and epoch (key version) add up, no matter who\n"
             "asked or when. An approval cannot be revoked. The first six characters of an ID\n"
             "are enough.\n"
             "\n"
             "A text to be signed in the film-makers' name is shown in full, and then signed\n"
             "with your signing key for this production. If the text came as a file, the\n"
             "answer is the signature file, and N is your trustee number.\n"
             "\n"
             "Some texts may be signed only after the requester has not checked in for a given\n"
             "number of days. Until then, this command refuses. Before you approve, ask two\n"
             "people who would know what happened.\n"
             "\n"
             "      --watched DIR\n"
             "                   the folder with the film that you watched. Nothing is signed\n"
             "                   unless the release lists exactly these files, plus the texts\n"
             "                   that `release make` adds to every film\n"
             "      --names DIR  the encrypted names for a joint letter. They are counted, and\n"
             "                   its locker is approved only if there are enough\n"
             "      --yes        you have read the request and approve it: do not ask\n"
             "      --dry-run    check and show what you would approve; give no answer\n"
             "      --in FILE    a request that came as a file (- is standard input)\n"
             "      --out FILE   write the answer to FILE, encrypted to the requester, and\n"
             "                   contact no keeper (- is standard output)\n"
             "      --vouch      approve despite a doubt about the requester's or author's\n"
             "                   key. First run the command without it: it names each doubt,\n"
             "                   and whom to call\n"
             "      --now        sign without waiting for the days without a check-in: you\n"
             "                   know more than the journal does, for example of an arrest\n");
}

sl_rc sl_cmd_approve(struct sl_cli *c, struct sl_err *err)
{
    return sl_cli_run_answer_command(c, true, err);
}
