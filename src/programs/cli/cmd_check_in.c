/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight check-in: records a check-in, for trustees who count the days since the last one.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_check_in_help(void)
{
    return _("check in, so that the trustees know that you are active\n"
             "\n"
             "usage: safelight check-in\n"
             "\n"
             "If a release waits for your silence (release make --if-silent), the trustees\n"
             "count the days since your key folder last wrote to the journal. Run this command\n"
             "regularly. Every other command that writes also counts as a check-in. Using a\n"
             "kit does not.\n"
             "\n"
             "Nothing happens automatically if you stop checking in: the trustees are asked to\n"
             "decide.\n"
             "\n"
             "`safelight alive` is another name for this command.\n");
}

sl_rc sl_cmd_check_in(struct sl_cli *c, struct sl_err *err)
{
    SL_TRY(sl_cli_parse_options(c, NULL, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_say_alive(c->sl, &c->at, err));
    sl_cli_print(&c->out, "%s", _("you have checked in\n"));
    (void)sl_cli_json_begin(&c->out, c->command);
    return SL_OK;
}
