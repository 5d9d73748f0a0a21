/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight alive: records a check-in, for trustees who count the days since the last one.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_alive_page(void)
{
    return _("let the trustees know that you are there\n"
             "\n"
             "usage: safelight alive\n"
             "\n"
             "Where a film waits for your silence (release make --if-silent), trustees count\n"
             "the days since your home last wrote anything. Type this now and then. Every\n"
             "other command that writes counts, too. Kits do not.\n"
             "\n"
             "Nothing happens by itself when you are silent: people are asked.\n");
}

sl_rc sl_cli_alive(struct sl_cli *c, struct sl_err *err)
{
    SL_TRY(sl_cli_read(c, NULL, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    SL_TRY(sl_say_alive(c->sl, &c->at, err));
    sl_cli_print(&c->out, "%s", _("the others know that you are there\n"));
    (void)sl_cli_pen(&c->out, "alive");
    return SL_OK;
}
