/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight entrust: gives the key of a film without trustees to trustees, and gets it back.
 */
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/setup_output.h"
#include "entrust/deputy.h"
#include "entrust/give.h"

const char *sl_cmd_entrust_help(void)
{
    return _("give a film's only key to trustees, or get it back\n"
             "\n"
             "usage: safelight entrust start [--dry-run]\n"
             "       safelight entrust daily --out DIR\n"
             "       safelight entrust deposit\n"
             "       safelight entrust receipt [FILE]\n"
             "       safelight entrust check [--code CODE] [--saved]\n"
             "       safelight entrust open --out DIR\n"
             "\n"
             "For an administrator who expects arrest. start begins a checklist, which you\n"
             "continue with `safelight setup`: name three or more trustees, and one person\n"
             "abroad as its editor. daily makes a key that repairs, but cannot read footage.\n"
             "deposit encrypts your key to the trustees; the checklist then has a file for\n"
             "everybody. Your person abroad gives it to receipt, and reads you six numbers.\n"
             "check says whether you may destroy your key. Safelight deletes none. First tell\n"
             "every trustee who your person abroad is: a request does not show that.\n"
             "\n"
             "A forgotten copy of your key still opens every card. Without your key, nobody at\n"
             "home can add a disk or revoke a kit, so prepare spare disks and a spare kit.\n"
             "\n"
             "Later, your person abroad asks the trustees to unlock film-key, in the\n"
             "production entrusted-key. open then makes your key folder again.\n"
             "\n"
             "      --dry-run    start: only check that this key can be given\n"
             "      --out DIR    the new key folder; with open, it gets this one's passphrase\n"
             "      --code CODE  check: the six numbers that you heard\n"
             "      --saved      check: two trustees saved the file outside their messenger\n"
             "      --new-passphrase-file FILE  daily: read the new passphrase from FILE\n"
             "      --new-passphrase-fd N  daily: read it from this file descriptor\n"
             "      --new-passphrase-command CMD  daily: run CMD to get it\n"
             "      --new-no-passphrase  daily: store the new key without a passphrase\n");
}

enum subcommand { START, DAILY, DEPOSIT, CHECK, RECEIPT, OPEN };
static const char *const SUBCOMMANDS[] = { "start",   "daily", "deposit", "check",
                                           "receipt", "open",  NULL };

static void show_what_to_destroy(struct sl_cli_out *o, struct sl_json_writer *writer,
                                 const struct sl_checklist_trust_report *trust)
{
    sl_json_put_bool(writer, "destroy", trust->may_destroy);
    if (!trust->may_destroy)
        return;
    sl_cli_print_wrapped(o, "%s",
                         _("The trustees can give this key back. Now destroy:\n"
                           "  the USB stick or disk with this key; deleting is not enough\n"
                           "  the papers with its recovery phrase and its passphrase\n"
                           "  every spare key in the country\n"
                           "This does not permit you to erase a card or a keeper's disk.\n"));
    sl_json_begin_array(writer, "readers");
    for (struct sl_view rest = sl_buf_view(&trust->readers); rest.len > 0;) {
        const char *name = (const char *)sl_view_until(&rest, '\0').at;
        sl_cli_print_wrapped(o,
                             _("'%s' can still read footage: that key must be abroad, or be "
                               "destroyed too\n"),
                             sl_cli_escape(name).text);
        sl_json_put_string(writer, NULL, name);
    }
    sl_json_end(writer);
}

static sl_rc run_checklist_step(struct sl_cli *c, struct sl_json_writer *writer,
                                const struct sl_checklist_job *job, struct sl_err *err)
{
    SL_AUTO_FREE(checklist_report) *report = NULL;
    const sl_rc rc = sl_checklist_run(c->sl, job, &report, err);

    if (job->action == SL_CHECKLIST_CHECK_DEPOSIT && report != NULL) {
        show_what_to_destroy(&c->out, writer, &report->trust);
        return rc;
    }
    SL_TRY(rc);
    if (job->action == SL_CHECKLIST_START_TRUST)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("A forgotten copy of your key will still open every card. Without "
                               "your key, nobody at home can add a disk or revoke a kit. So first "
                               "prepare spare disks (keeper add --new-set --in-advance) and a "
                               "spare kit.\n"));
    sl_cli_setup_checklist_json(writer, report);
    sl_cli_setup_print_checklist(&c->out, report);
    return SL_OK;
}

static sl_rc try_start(struct sl_cli *c, struct sl_json_writer *writer, struct sl_err *err)
{
    char film[SL_ALIAS_MAX + 1];

    SL_TRY(sl_giving_check_start(c->sl, &c->at, film, err));
    sl_json_put_bool(writer, "dry_run", true);
    sl_cli_print(&c->out, _("the key of '%s' can be given to trustees\n"),
                 sl_cli_escape(film).text);
    return SL_OK;
}

static sl_rc show_receipt(struct sl_cli *c, struct sl_json_writer *writer, const char *file,
                          struct sl_err *err)
{
    struct sl_deputy_receipt receipt;
    const sl_rc rc = sl_deputy_make_receipt(c->sl, &c->at, file, &receipt, err);

    sl_json_put_string(writer, "production", receipt.trust);
    SL_TRY(rc);
    sl_cli_json_verification_code(writer, "words", receipt.code);
    if (receipt.code[0] != '\0')
        sl_cli_print_verification_code(&c->out, _("read this receipt to the administrator:"),
                                       receipt.code);
    else
        sl_cli_print_wrapped(&c->out, "%s",
                             _("the file is stored; only the person abroad gets a receipt\n"));
    return SL_OK;
}

static sl_rc open_film(struct sl_cli *c, struct sl_json_writer *writer, const char *out,
                       struct sl_err *err)
{
    struct sl_accepted opened;

    SL_TRY(sl_deputy_open_film(c->sl, &c->at, out, &opened, err));
    sl_json_put_string(writer, "production", opened.production);
    sl_cli_json_name(writer, "out", "out64", out);
    sl_cli_print_wrapped(&c->out,
                         _("'%s' is now the administrator's key folder, and reads the whole film\n"
                           "  revoke every key and kit that was taken, "
                           "also 'daily-key'\n"),
                         sl_cli_escape(out).text);
    return SL_OK;
}

static sl_rc check_options(enum subcommand sub, const struct sl_checklist_job *job,
                           struct sl_err *err)
{
    const struct sl_key_folder_make *made = job->daily_key;
    const struct sl_passphrase_from *from = &made->new_from;
    const bool needs_out = sub == DAILY || sub == OPEN;
    const char *name = SUBCOMMANDS[sub];

    SL_TRY(sl_cli_check_option_allowed(job->code != NULL, sub == CHECK, "--code", name, err));
    SL_TRY(sl_cli_check_option_allowed(job->saved, sub == CHECK, "--saved", name, err));
    SL_TRY(sl_cli_check_option_allowed(made->out != NULL, needs_out, "--out", name, err));
    SL_TRY(sl_cli_check_option_allowed(from->file != NULL || from->fd >= 0 ||
                                           from->command != NULL || made->new_no_passphrase,
                                       sub == DAILY, "--new-passphrase", name, err));
    if (needs_out && made->out == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("--out DIR is missing: where to create the new key folder"));
    return sl_cli_check_new_passphrase_args(from, made->new_no_passphrase, err);
}

sl_rc sl_cmd_entrust(struct sl_cli *c, struct sl_err *err)
{
    static const enum sl_checklist_action ACTIONS[] = { [START] = SL_CHECKLIST_START_TRUST,
                                                        [DAILY] = SL_CHECKLIST_DAILY_KEY,
                                                        [DEPOSIT] = SL_CHECKLIST_DEPOSIT,
                                                        [CHECK] = SL_CHECKLIST_CHECK_DEPOSIT };
    struct sl_key_folder_make folder = { .new_from.fd = -1 };
    struct sl_checklist_job job = { .daily_key = &folder };
    bool is_dry_run = false;
    const struct sl_cli_option options[] = {
        { "out", .text = &folder.out, .is_path = true },
        { "code", .text = &job.code },
        { "saved", .flag = &job.saved },
        { "dry-run", .flag = &is_dry_run },
        SL_CLI_NEW_PASSPHRASE_OPTIONS(&folder),
        { 0 },
    };
    const char *file = NULL;
    unsigned sub = START;

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, &sub, err));
    SL_TRY(
        sl_cli_get_args(c, 0, sub == RECEIPT ? 1 : 0, sub == RECEIPT ? "[FILE]" : "", &file, err));
    SL_TRY(
        sl_cli_check_option_allowed(is_dry_run, sub == START, "--dry-run", SUBCOMMANDS[sub], err));
    SL_TRY(check_options(sub, &job, err));

    struct sl_json_writer *writer =
        sl_cli_json_begin_subcommand(&c->out, "entrust", SUBCOMMANDS[sub]);
    if (is_dry_run)
        return try_start(c, writer, err);
    if (sub == RECEIPT)
        return show_receipt(c, writer, file, err);
    if (sub == OPEN)
        return open_film(c, writer, folder.out, err);
    job.at = c->at;
    job.action = ACTIONS[sub];
    return run_checklist_step(c, writer, &job, err);
}
