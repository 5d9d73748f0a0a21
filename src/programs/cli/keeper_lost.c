/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight keeper lost: marks a keeper as lost, and asks the question of ARREST-7.
 */
#include "cli/keeper_lost.h"

#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

static bool ask_whether_team_was_asked(void *c)
{
    return sl_cli_require_short_yes(
               c, _("type yes if you have asked who was arrested, and who withdrew consent"),
               NULL) == SL_OK;
}

static void print_mark(struct sl_cli *c, const char *name)
{
    char command[SL_CLI_COMMAND_BYTES];

    sl_cli_format_suggested_command(c, "keeper fill ", sl_shell_quoted(name).text, command);
    sl_cli_print_wrapped(
        &c->out,
        _("keeper '%s' is marked as lost in this key folder: no more data is queued for it\n"
          "  existing kits still queue data for it: replace each one (safelight kit)\n"
          "  if it is found again: %s\n"),
        sl_cli_escape(name).text, command);
}

sl_rc sl_cli_mark_keeper_lost(struct sl_cli *c, bool asked, struct sl_err *err)
{
    struct sl_keeper_loss job = { .at = c->at,
                                  .asked = asked,
                                  .ask =
                                      sl_cli_can_ask(&c->out) ? ask_whether_team_was_asked : NULL,
                                  .ctx = c };
    struct sl_keeper_doubt doubt;

    SL_TRY(sl_cli_get_args(c, asked ? 0 : 1, 1, "NAME", &job.name, err));
    SL_TRY(sl_keeper_mark_lost(c->sl, &job, &doubt, err));
    if (doubt.until_seen)
        sl_cli_print_wrapped(&c->out,
                             _("disk '%s' is not counted by this key, until it is seen again\n"
                               "  tell the administrator, who replaces the disk and the kit\n"),
                             sl_cli_escape(job.name).text);
    else if (job.name != NULL)
        print_mark(c, job.name);
    if (doubt.confirmed)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("recorded in this key folder: you asked who was arrested, and who "
                               "withdrew consent\n"));
    else if (asked)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("nothing needs to be confirmed in this key folder\n"));
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "keeper", "lost");
    sl_cli_json_name(writer, "name", "name64", job.name);
    sl_json_begin_array(writer, "unread");
    for (unsigned i = 0; i < doubt.unread_count; i++)
        sl_cli_json_message(writer, NULL, doubt.unread[i]);
    sl_json_end(writer);
    sl_json_put_bool(writer, "must_ask", doubt.must_ask);
    return SL_OK;
}

sl_rc sl_cli_undo_keeper_loss(struct sl_cli *c, struct sl_err *err)
{
    const char *name = NULL;

    SL_TRY(sl_cli_get_args(c, 1, 1, "NAME", &name, err));
    SL_TRY(sl_keeper_undo_loss(c->sl, &c->at, name, err));
    sl_cli_print(&c->out, _("keeper '%s' is counted again\n"), sl_cli_escape(name).text);
    sl_cli_json_name(sl_cli_json_begin_subcommand(&c->out, "keeper", "lost"), "name", "name64",
                     name);
    return SL_OK;
}
