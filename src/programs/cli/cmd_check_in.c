/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight check-in: records a check-in, for trustees who count the days since the last one.
 */
#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_check_in_help(void)
{
    return _("check in, so that the trustees know that you are active\n"
             "\n"
             "usage: safelight check-in [--dry-run]\n"
             "\n"
             "If a release waits for your silence (release make --if-silent), the trustees\n"
             "count the days since your key folder last wrote to the journal. Run this command\n"
             "regularly. Every other command that writes also counts as a check-in. Using a\n"
             "kit does not.\n"
             "\n"
             "Nothing happens automatically if you stop checking in: the trustees are asked to\n"
             "decide.\n"
             "\n"
             "      --dry-run  do not check in; show your check-ins, statements and requests\n"
             "                 for signatures so far\n");
}

static void show_own_entries(struct sl_cli *c, struct sl_json_writer *writer, const char *key,
                             const char *label, const struct sl_own_entries *own)
{
    sl_cli_print(&c->out, "%s: %u\n", label, own->count);
    if (own->count > 0)
        sl_cli_print(&c->out,
                     own->at_server ? _("  the newest, of %s, is at a server\n")
                                    : _("  the newest, of %s, was found at no server\n"),
                     sl_cli_format_utc_day(own->newest).text);
    sl_json_begin_object(writer, key);
    sl_json_put_u64(writer, "count", own->count);
    sl_json_put_i64(writer, "newest", own->newest);
    sl_json_put_bool(writer, "at_server", own->at_server);
    sl_json_end(writer);
}

static sl_rc show_activity(struct sl_cli *c, struct sl_err *err)
{
    struct sl_activity activity;

    SL_TRY(sl_read_activity(c->sl, &c->at, &activity, err));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);
    show_own_entries(c, writer, "check_ins", _("your check-ins"), &activity.check_ins);
    show_own_entries(c, writer, "statements", _("your statements"), &activity.statements);
    show_own_entries(c, writer, "texts", _("your requests for signatures"), &activity.texts);
    sl_json_put_string(writer, "signers", activity.signers);
    return SL_OK;
}

sl_rc sl_cmd_check_in(struct sl_cli *c, struct sl_err *err)
{
    bool dry_run = false;
    const struct sl_cli_option options[] = { { "dry-run", .flag = &dry_run, .is_dry_run = true },
                                             { 0 } };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    if (dry_run)
        return show_activity(c, err);
    SL_TRY(sl_check_in(c->sl, &c->at, err));
    sl_cli_print(&c->out, "%s", _("you have checked in\n"));
    (void)sl_cli_json_begin(&c->out, c->command);
    return SL_OK;
}
