/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight setup: a checklist that leads from nothing to a production with its people and keepers.
 */
#include <limits.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/setup_output.h"

const char *sl_cmd_setup_help(void)
{
    return _("set up a production step by step, with a checklist\n"
             "\n"
             "usage: safelight setup start NAME --situation alone|abroad|trustees\n"
             "       safelight setup show\n"
             "       safelight setup set [--need K] [--quorum T] [--lockers A,B]\n"
             "       safelight setup person NAME --role trustee|editor|crew [--language L]\n"
             "       safelight setup keeper NAME[=PLACE] [--access FILE] [--labels LABELS]\n"
             "       safelight setup remove NAME\n"
             "       safelight setup message NAME [--out FILE]\n"
             "       safelight setup sent NAME\n"
             "       safelight setup take FILE [--for NAME] [--replace]\n"
             "       safelight setup create [--proxy URL]\n"
             "       safelight setup confirm NAME [--code CODE]\n"
             "       safelight setup differ NAME\n"
             "       safelight setup restart\n"
             "       safelight setup close\n"
             "\n"
             "The checklist stays in the key folder, encrypted, and says what is missing from\n"
             "whom. Name the people and keepers. message writes what to send to each of them,\n"
             "and take accepts whatever comes back, also as a saved mail. After create, call\n"
             "each person once, and compare the code of the invitation: confirm if it is the\n"
             "same; otherwise differ, then restart. No kit can be made until enough trustees\n"
             "are confirmed and have accepted. The window has the same checklist.\n"
             "\n"
             "      --situation S  who can unlock: you, one person abroad, or trustees\n"
             "      --no-passphrase  start: store a new key without a passphrase\n"
             "      --need K       keepers that restore the film; 0: automatic\n"
             "      --quorum T     trustees who unlock a locker; 0: more than half\n"
             "      --lockers A,B  the lockers' names; default: camera\n"
             "      --role ROLE    what the person does\n"
             "      --language L   of the messages to this row: en, fa, ar or fr\n"
             "      --access FILE  the keeper's credentials; - is standard input\n"
             "      --labels L     for example country=NL,operator=ana\n"
             "      --out FILE     also write the file that goes with the message\n"
             "      --for NAME     who sent the file, if its content does not show that\n"
             "      --replace      use this key instead of the person's earlier one\n"
             "      --proxy URL    network proxy, as for init\n"
             "      --code CODE    the six numbers that you heard, to be checked\n");
}

/* The names of the subcommands, in the order of enum sl_checklist_action. */
static const char *const ACTIONS[] = { "show",    "start",  "set",     "person",  "keeper",
                                       "remove",  "take",   "create",  "message", "sent",
                                       "confirm", "differ", "restart", "close",   NULL };

static sl_rc check_setup_options_allowed(const struct sl_checklist_job *job, struct sl_err *err)
{
    const enum sl_checklist_action action = job->action;
    const struct {
        const char *name;
        bool given, allowed;
    } options[] = {
        { "--situation", job->situation != NULL, action == SL_CHECKLIST_START },
        { "--need", job->need != NULL, action == SL_CHECKLIST_SET },
        { "--quorum", job->quorum != NULL, action == SL_CHECKLIST_SET },
        { "--lockers", job->lockers != NULL, action == SL_CHECKLIST_SET },
        { "--role", job->role != NULL, action == SL_CHECKLIST_PERSON },
        { "--language", job->language != NULL,
          action == SL_CHECKLIST_PERSON || action == SL_CHECKLIST_KEEPER },
        { "--access", job->access != NULL, action == SL_CHECKLIST_KEEPER },
        { "--labels", job->labels != NULL, action == SL_CHECKLIST_KEEPER },
        { "--out", job->out != NULL, action == SL_CHECKLIST_MESSAGE },
        { "--for", job->owner != NULL, action == SL_CHECKLIST_TAKE },
        { "--replace", job->replace, action == SL_CHECKLIST_TAKE },
        { "--proxy", job->proxy != NULL, action == SL_CHECKLIST_CREATE },
        { "--code", job->code != NULL, action == SL_CHECKLIST_CONFIRM },
        { "--no-passphrase", job->at.no_passphrase, action == SL_CHECKLIST_START },
    };

    for (size_t i = 0; i < sizeof options / sizeof *options; i++)
        SL_TRY(sl_cli_check_option_allowed(options[i].given, options[i].allowed, options[i].name,
                                           ACTIONS[action], err));
    return SL_OK;
}

static sl_rc parse_setup_args(struct sl_cli *c, struct sl_checklist_job *job, struct sl_err *err)
{
    unsigned action = SL_CHECKLIST_SHOW;

    if (optind < c->argc)
        SL_TRY(sl_cli_parse_subcommand(c, ACTIONS, &action, err));
    job->action = action;
    if (action == SL_CHECKLIST_SHOW || action == SL_CHECKLIST_SET ||
        action == SL_CHECKLIST_CREATE || action == SL_CHECKLIST_RESTART ||
        action == SL_CHECKLIST_CLOSE)
        return sl_cli_get_args(c, 0, 0, "", NULL, err);
    return sl_cli_get_args(c, 1, 1,
                           action == SL_CHECKLIST_TAKE     ? "FILE"
                           : action == SL_CHECKLIST_KEEPER ? "NAME[=PLACE]"
                                                           : "NAME",
                           &job->subject, err);
}

sl_rc sl_cmd_setup(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_FREE(checklist_report) *report = NULL;
    struct sl_checklist_job job = { 0 };
    unsigned need = UINT_MAX, quorum = UINT_MAX;
    const struct sl_cli_option options[] = {
        { "situation", .text = &job.situation },
        { "need", .number = &need, .max = SL_NEED_MAX },
        { "quorum", .number = &quorum, .max = SL_TRUSTEES_MAX },
        { "lockers", .text = &job.lockers },
        { "role", .text = &job.role },
        { "language", .text = &job.language },
        { "access", .text = &job.access, .is_path = true },
        { "labels", .text = &job.labels },
        { "out", .text = &job.out, .is_path = true },
        { "for", .text = &job.owner, .is_path = true },
        { "replace", .flag = &job.replace },
        { "proxy", .text = &job.proxy },
        { "code", .text = &job.code },
        { "no-passphrase", .flag = &c->at.no_passphrase },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    job.at = c->at;
    job.need = need != UINT_MAX ? &need : NULL;
    job.quorum = quorum != UINT_MAX ? &quorum : NULL;
    SL_TRY(parse_setup_args(c, &job, err));
    SL_TRY(check_setup_options_allowed(&job, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out, err));

    struct sl_json_writer *writer =
        sl_cli_json_begin_subcommand(&c->out, "setup", ACTIONS[job.action]);
    const sl_rc rc = sl_checklist_run(c->sl, &job, &report, err);
    if (report != NULL && job.action == SL_CHECKLIST_TAKE)
        sl_cli_setup_show_imported_files(&c->out, writer, report);
    SL_TRY(rc);
    sl_cli_setup_checklist_json(writer, report);
    if (job.action == SL_CHECKLIST_MESSAGE)
        sl_cli_print(&c->out, "%s\n", report->message);
    else if (job.action == SL_CHECKLIST_CLOSE)
        sl_cli_print(&c->out, "%s", _("the checklist was deleted\n"));
    else
        sl_cli_setup_print_checklist(&c->out, report);
    return SL_OK;
}
