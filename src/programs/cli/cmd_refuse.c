/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight refuse: a trustee refuses a request. approve_refuse.c has the implementation.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_refuse_help(void)
{
    return _("refuse a request, as a trustee\n"
             "\n"
             "usage: safelight refuse ID [--out FILE]\n"
             "       safelight refuse --in FILE --out FILE\n"
             "\n"
             "A refusal reveals nothing, and does not stop other trustees from approving. The\n"
             "first six characters of an ID are enough.\n"
             "\n"
             "      --in FILE    a request that came as a file (- is standard input)\n"
             "      --out FILE   write the answer to FILE, encrypted to the requester, and\n"
             "                   contact no keeper (- is standard output)\n");
}

sl_rc sl_cmd_refuse(struct sl_cli *c, struct sl_err *err)
{
    return sl_cli_run_answer_command(c, false, err);
}
