/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Implements the commands `trustee` and `person`, which share `new`, `accept` and `show`. Only a
 * trustee holds a share and can verify it, and only a person can be revoked.
 */
#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/recovery_phrase.h"
#include "cli/work_question.h"

/* Indexes into the two tables below. From the fourth on, `trustee` and `person` have different
 * subcommands. */
enum subcommand {
    SUB_NEW,
    SUB_ACCEPT,
    SUB_SHOW,
    SUB_VERIFY_OR_REVOKE,
    SUB_SIGNING_KEY_OR_LIST,
    SUB_PAGE,
    SUB_PHRASE = SUB_PAGE,
    SUB_RESTORE,
};
static const char *const TRUSTEE_SUBCOMMANDS[] = { "new",   "accept", "show", "verify",
                                                   "voice", "page",   NULL };
static const char *const PERSON_SUBCOMMANDS[] = { "new",  "accept", "show",    "revoke",
                                                  "list", "words",  "restore", NULL };

struct person_args {
    const char *command;
    bool is_trustee, codes_compared, again, dry_run;
    const char *name, *out, *proxy, *keeper, *mail;
    struct sl_cli_recovery_args recovery;
    struct sl_cli_work_options work;
    struct sl_json_writer *writer;
};

static const char *const *subcommand_names(const struct person_args *args)
{
    return args->is_trustee ? TRUSTEE_SUBCOMMANDS : PERSON_SUBCOMMANDS;
}

static void report_contact(struct sl_cli *c, const struct person_args *args, const char *file,
                           const struct sl_contact_shown *contact)
{
    const struct sl_person_shown *person = &contact->person;
    struct sl_cli_safe_text name = sl_cli_escape(person->name), shown = sl_cli_escape(file);

    sl_cli_print(&c->out, _("contact file of '%s': '%s'\n"), name.text, shown.text);
    sl_cli_print_verification_code(&c->out, _("verification code:"), person->code);
    sl_cli_print(&c->out, _("  public encryption key (age recipient): %s\n"), person->recipient);
    if (!args->is_trustee)
        sl_cli_print_verification_code(&c->out,
                                       _("only for a vote on a new administrator, the key's code:"),
                                       contact->key_code);
    sl_cli_json_name(args->writer, "name", "name64", person->name);
    sl_cli_json_verification_code(args->writer, "words", person->code);
    sl_cli_json_verification_code(args->writer, "key_words", contact->key_code);
    sl_json_put_string(args->writer, "recipient", person->recipient);
}

static sl_rc run_new_contact(struct sl_cli *c, const struct person_args *args, struct sl_err *err)
{
    struct sl_person_new job = { .at = c->at, .name = args->name, .out = args->out };
    struct sl_contact_shown contact = { 0 };

    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    if (args->name == NULL || args->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("%s new needs --name NAME and --out FILE"),
                       args->command);
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, args->out, err));
    SL_TRY(sl_contact_make_file(c->sl, &job, &contact, err));
    report_contact(c, args, args->out, &contact);
    if (contact.person.found)
        sl_cli_print(&c->out, "%s",
                     _("This key folder already had keys, so the contact file uses those.\n"));
    sl_cli_print_wrapped(
        &c->out, "%s",
        _("The contact file is public. Give it to the person who sets up the production, and "
          "compare its verification code aloud. Your private keys stay in this key folder.\n"));
    sl_json_put_bool(args->writer, "found", contact.person.found);
    sl_cli_json_name(args->writer, "out", "out64", args->out);
    return SL_OK;
}

static sl_rc run_show_contact(struct sl_cli *c, const struct person_args *args, struct sl_err *err)
{
    struct sl_contact_shown contact = { 0 };
    const char *file = NULL;

    SL_TRY(sl_cli_get_args(c, 1, 1, "CONTACT", &file, err));
    SL_TRY(sl_contact_read_file(c->sl, file, &contact, err));
    report_contact(c, args, file, &contact);
    return SL_OK;
}

static void report_trustee_share(struct sl_cli *c, const struct person_args *args,
                                 const struct sl_accepted *result)
{
    struct sl_cli_safe_text production = sl_cli_escape(result->production);

    sl_cli_print(&c->out, _("production '%s': share %u of %u is valid\n"), production.text,
                 result->number, result->trustees);
    sl_cli_print_quorum(&c->out, result->need, result->trustees);
    sl_cli_json_name(args->writer, "production", "production64", result->production);
    sl_json_put_u64(args->writer, "number", result->number);
    sl_json_put_u64(args->writer, "quorum", result->need);
    sl_json_put_u64(args->writer, "trustees", result->trustees);
}

static void report_membership(struct sl_cli *c, const struct person_args *args,
                              const struct sl_accepted *result)
{
    struct sl_cli_safe_text production = sl_cli_escape(result->production);

    sl_cli_print(&c->out, _("production '%s' is in this key folder (lockers: %u, granted: %u)\n"),
                 production.text, result->lockers, result->granted);
    sl_cli_json_name(args->writer, "production", "production64", result->production);
    sl_json_put_u64(args->writer, "lockers", result->lockers);
    sl_json_put_u64(args->writer, "granted", result->granted);
}

static void print_acknowledgement_status(struct sl_cli *c, const struct person_args *args,
                                         bool delivered)
{
    if (!args->is_trustee)
        return;
    if (args->out == NULL)
        sl_cli_print_wrapped(&c->out, "%s",
                             delivered
                                 ? _("You accepted the invitation, and your acknowledgement is "
                                     "recorded in the journal.\n")
                                 : _("Your acknowledgement (proof that you accepted) has not been "
                                     "delivered yet: keep the invitation.\n"));
    else
        sl_cli_print_wrapped(
            &c->out,
            _("The acknowledgement is in '%s': send it to the administrator, who imports it with\n"
              "`safelight acks`.\n"),
            sl_cli_escape(args->out).text);
}

/* The inviter may have been arrested since the trustee compared the codes in the page. */
static const char *key_file_advice(void)
{
    return _("If this file is the key file that you saved in safelight.html, you have already\n"
             "compared these codes. Do not call again.\n");
}

/* The user must compare the codes first, because anyone who has their contact file can send them an
 * invitation that names an attacker's keepers. */
static sl_rc confirm_invitation_codes(void *ctx, const struct sl_accepted *result,
                                      struct sl_err *err)
{
    struct sl_cli *c = ctx;
    char numbers[SL_CODE_TEXT], inviter_numbers[SL_CODE_TEXT];

    sl_code_as_numbers(result->code, numbers);
    sl_code_as_numbers(result->admin_code, inviter_numbers);
    sl_cli_print_stderr(
        &c->out,
        result->handed_on
            ? _("  verification code (invitation):  %s\n"
                "    in numbers: %s\n"
                "  verification code (inviter):     %s\n"
                "    in numbers: %s\n"
                "Meet the inviter, or call and make sure that you recognise their voice. Their\n"
                "machine should show the same codes. Nothing is stored, and no keeper is\n"
                "contacted, until you confirm that they match.\n")
            : _("  verification code (invitation):  %s\n"
                "    in numbers: %s\n"
                "  verification code (inviter):     %s\n"
                "    in numbers: %s\n"
                "Meet the administrator, or call and make sure that you recognise their voice.\n"
                "Their machine should show the same codes. Nothing is stored, and no keeper is\n"
                "contacted, until you confirm that they match.\n"),
        result->code, numbers, result->admin_code, inviter_numbers);
    if (result->number > 0)
        sl_cli_print_stderr(&c->out, "%s", key_file_advice());
    return sl_cli_require_full_yes_if_terminal(
        c,
        _("Do they match? Compare the codes above with the other person. Type "
          "yes, or anything else to cancel (typing is hidden): "),
        _("nothing was accepted"), err);
}

/* Reports the acceptance of a share that the previous trustees passed on. There is no invitation,
 * and so no code to print. */
static sl_rc report_inherited_share_ack(struct sl_cli *c, const struct person_args *args,
                                        const struct sl_accepted *result, sl_rc rc)
{
    if (result->number > 0)
        print_acknowledgement_status(c, args, rc == SL_OK);
    sl_json_put_bool(args->writer, "again", result->again);
    return rc;
}

/* For --dry-run: cancels the acceptance of an invitation at the point where the user would be asked
 * to confirm it. */
static sl_rc cancel_acceptance_for_dry_run(void *ctx, const struct sl_accepted *result,
                                           struct sl_err *err)
{
    (void)result;
    *(bool *)ctx = true;
    return sl_fail(err, SL_E_CANCELLED, "%s", _("nothing was accepted"));
}

static sl_rc preview_invitation(struct sl_cli *c, const struct person_args *args,
                                struct sl_accept job, struct sl_err *err)
{
    struct sl_accepted result = { 0 };
    bool checked = false;

    if (job.invitation == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the invitation file to accept"));
    job.confirm = cancel_acceptance_for_dry_run;
    job.ctx = &checked;
    sl_rc rc = sl_accept_invitation(c->sl, &job, NULL, &result, err);
    if (!checked)
        return rc;
    sl_cli_print_verification_code(&c->out, _("verification code (invitation):   "), result.code);
    sl_cli_print_verification_code(&c->out, _("verification code (inviter):      "),
                                   result.admin_code);
    sl_cli_print(&c->out, "%s\n", _("nothing was accepted"));
    sl_cli_json_verification_code(args->writer, "words", result.code);
    sl_cli_json_verification_code(args->writer, "maker_words", result.admin_code);
    sl_json_put_bool(args->writer, "again", result.again);
    sl_json_put_bool(args->writer, "needs_journal", result.handed_on);
    sl_json_put_bool(args->writer, "has_share", result.number > 0);
    return SL_OK;
}

static sl_rc run_accept_invitation(struct sl_cli *c, const struct person_args *args,
                                   struct sl_err *err)
{
    struct sl_accept job = {
        .at = c->at, .trustee = args->is_trustee, .out = args->out, .proxy = args->proxy
    };
    struct sl_accepted result = { 0 };

    job.confirm = args->codes_compared ? NULL : confirm_invitation_codes;
    job.ctx = c;
    /* The passphrase is needed again if a recovery record is stored afterwards. */
    sl_remember_passphrase(c->sl);
    SL_TRY(sl_cli_get_args(c, args->is_trustee ? 0 : 1, 1, "INVITATION", &job.invitation, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, args->out, err));
    if (args->dry_run)
        return preview_invitation(c, args, job, err);
    sl_rc rc = sl_accept_invitation(c->sl, &job, args->mail, &result, err);
    bool delivered = rc == SL_OK;
    if (!delivered && (rc != SL_E_RETRY || result.production[0] == '\0'))
        return rc;
    if (result.number > 0)
        report_trustee_share(c, args, &result);
    else
        report_membership(c, args, &result);
    if (result.handed_on)
        sl_cli_recovery_show_restored_access(c, args->writer, &result);
    if (job.invitation == NULL)
        return report_inherited_share_ack(c, args, &result, rc);
    sl_cli_print_verification_code(&c->out, _("verification code (invitation):   "), result.code);
    sl_cli_print_verification_code(&c->out, _("verification code (inviter):      "),
                                   result.admin_code);
    if (result.again)
        sl_cli_print(&c->out, "%s", _("This key folder has already accepted this invitation.\n"));
    if (result.number > 0)
        print_acknowledgement_status(c, args, delivered);
    sl_cli_advise_comparing_codes_aloud(
        &c->out,
        _("Meet the administrator, or call and make sure that you recognise their voice."));
    if (result.number > 0)
        sl_cli_print_wrapped(&c->out, "%s", key_file_advice());
    if (delivered && !result.by_motion && (result.number > 0 || result.granted > 0))
        sl_cli_print_wrapped(
            &c->out, "%s",
            result.number > 0
                ? _("Then delete every copy of the invitation, including those in email. Anyone "
                    "who\n"
                    "gets both the invitation and your private key has your trustee's share.\n")
                : _("Then delete every copy of the invitation, including "
                    "those in email. Anyone who\n"
                    "gets it and your key can unlock the granted lockers, "
                    "even after you lock them.\n"));
    sl_cli_json_verification_code(args->writer, "words", result.code);
    sl_cli_json_verification_code(args->writer, "maker_words", result.admin_code);
    sl_json_put_bool(args->writer, "again", result.again);
    sl_cli_json_name(args->writer, "out", "out64", args->out);
    if (rc != SL_OK || args->out != NULL || args->mail != NULL)
        return rc;
    c->at.production = result.production;
    return sl_cli_recovery_store_record_if_wanted(c, args->recovery.store_record,
                                                  !args->codes_compared, args->writer, err);
}

static sl_rc run_verify_share(struct sl_cli *c, const struct person_args *args, struct sl_err *err)
{
    struct sl_accepted result = { 0 };

    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_share_verify(c->sl, &c->at, &result, err));
    report_trustee_share(c, args, &result);
    return SL_OK;
}

static sl_rc run_export_signing_key(struct sl_cli *c, const struct person_args *args,
                                    struct sl_err *err)
{
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, args->out, err));
    SL_TRY(sl_export_signing_key(c->sl, &c->at, args->out, err));
    sl_cli_print_wrapped(
        &c->out,
        _("Your public signing key is in '%s': send it to the administrator, who imports it\n"
          "with `safelight acks`.\n"),
        sl_cli_escape(args->out).text);
    sl_cli_json_name(args->writer, "out", "out64", args->out);
    return SL_OK;
}

static sl_rc run_write_trustee_page(struct sl_cli *c, const struct person_args *args,
                                    struct sl_err *err)
{
    struct sl_trustee_page page;

    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, args->out, err));
    SL_TRY(sl_trustee_page_write(c->sl, args->out, &page, err));
    sl_cli_print_wrapped(
        &c->out,
        _("The page for trustees is in '%s'. It works in a browser, offline.\n"
          "  its fingerprint, to read aloud: %s\n"
          "Hand it over in person. Anyone who altered it on the way could read the "
          "trustee's key.\n"),
        sl_cli_escape(args->out).text, page.fingerprint);
    sl_cli_json_name(args->writer, "out", "out64", args->out);
    sl_json_put_string(args->writer, "digits", page.fingerprint);
    sl_json_put_string(args->writer, "sha256", page.sha256);
    return SL_OK;
}

static sl_rc run_list_members(struct sl_cli *c, const struct person_args *args, struct sl_err *err)
{
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    return sl_cli_list_key_holders(c, args->writer, false, err);
}

static sl_rc run_revoke_member(struct sl_cli *c, const struct person_args *args, struct sl_err *err)
{
    struct sl_cli_work_question q = {
        .c = c, .writer = args->writer, .options = args->work, .dry_run = args->dry_run
    };
    SL_AUTO_CLEAR(seized_done) replaced = { 0 };
    struct sl_key_revoke job = { .again = args->again, .replaced = &replaced };
    struct sl_member_revoked result;

    SL_TRY(sl_cli_get_args(c, 1, 1, "NAME", &job.name, err));
    SL_TRY(sl_cli_work_revoke_key(&q, job, &result, err));
    if (!args->dry_run)
        sl_cli_work_print_blocked(&q, job.name, false);
    sl_cli_show_replaced_lockers(c, args->writer, &replaced);
    sl_json_begin_array(args->writer, "lockers");
    for (unsigned i = 0; i < result.locker_count; i++) {
        sl_json_begin_object(args->writer, NULL);
        sl_cli_json_name(args->writer, "locker", "locker64", result.lockers[i]);
        sl_json_end(args->writer);
    }
    sl_json_end(args->writer);
    return SL_OK;
}

/* Fails if an option was given that the subcommand does not accept. */
static sl_rc check_subcommand_options(const struct sl_cli *c, const struct person_args *args,
                                      unsigned subcommand, struct sl_err *err)
{
    bool is_phrase = subcommand == SUB_PHRASE && !args->is_trustee,
         is_restore = subcommand == SUB_RESTORE;
    bool creates_keys = subcommand == SUB_NEW || is_restore, is_accept = subcommand == SUB_ACCEPT;
    bool is_revoke = subcommand == SUB_VERIFY_OR_REVOKE && !args->is_trustee;
    bool accepts_out =
        creates_keys || (args->is_trustee && (is_accept || subcommand >= SUB_SIGNING_KEY_OR_LIST));
    const struct {
        const char *name;
        bool given, allowed;
    } options[] = {
        { "--proxy", args->proxy != NULL, is_accept || is_restore },
        { "--again", args->again, is_revoke },
        { "--yes", args->codes_compared, is_accept },
        { "--dry-run", args->dry_run, is_accept || is_revoke },
        { "--mail", args->mail != NULL, is_accept },
        { "--name", args->name != NULL, creates_keys },
        { "--out", args->out != NULL, accepts_out },
        { "--no-passphrase", c->at.no_passphrase, creates_keys },
        { "--test", args->recovery.test, is_phrase },
        { "--words-fd", args->recovery.fd >= 0, is_restore || (is_phrase && args->recovery.test) },
        { "--card", args->recovery.contact_file != NULL, is_restore },
        { "--keeper", args->keeper != NULL, is_restore },
        { "--way-back", args->recovery.store_record,
          is_phrase || (is_accept && args->out == NULL && !args->mail) },
    };

    for (size_t i = 0; i < sizeof options / sizeof *options; i++)
        SL_TRY(sl_cli_check_option_allowed(options[i].given, options[i].allowed, options[i].name,
                                           subcommand_names(args)[subcommand], err));
    return sl_cli_work_check_options(&args->work, is_revoke, subcommand_names(args)[subcommand],
                                     err);
}

static sl_rc parse_person_args(struct sl_cli *c, struct person_args *args, unsigned *subcommand,
                               struct sl_err *err)
{
    bool no_passphrase = false;
    const struct sl_cli_option options[] = {
        { "name", .text = &args->name },
        { "out", .text = &args->out, .is_path = true },
        { "no-passphrase", .flag = &no_passphrase },
        { "proxy", .text = &args->proxy },
        { "yes", .flag = &args->codes_compared },
        { "dry-run", .flag = &args->dry_run, .is_dry_run = true },
        { "mail", .text = &args->mail, .is_path = true },
        { "again", .flag = &args->again },
        SL_CLI_WORK_OPTIONS(&args->work),
        { "test", .flag = &args->recovery.test },
        { "words-fd", .fd = &args->recovery.fd },
        { "card", .text = &args->recovery.contact_file, .is_path = true },
        { "keeper", .text = &args->keeper, .is_path = true },
        { "way-back", .flag = &args->recovery.store_record },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_parse_subcommand(c, subcommand_names(args), subcommand, err));
    c->at.no_passphrase = no_passphrase;
    return check_subcommand_options(c, args, *subcommand, err);
}

sl_rc sl_cli_run_person_command(struct sl_cli *c, bool trustee, struct sl_err *err)
{
    static sl_rc (*const handlers[])(struct sl_cli *, const struct person_args *,
                                     struct sl_err *) = { run_new_contact, run_accept_invitation,
                                                          run_show_contact };
    struct person_args args = { .is_trustee = trustee, .recovery.fd = -1 };
    unsigned subcommand = SUB_NEW;

    args.command = trustee ? "trustee" : "person";
    SL_TRY(parse_person_args(c, &args, &subcommand, err));
    args.writer =
        sl_cli_json_begin_subcommand(&c->out, args.command, subcommand_names(&args)[subcommand]);
    if (subcommand == SUB_RESTORE) {
        const struct sl_person_restore job = { .at = c->at,
                                               .phrase = { .fd = args.recovery.fd,
                                                           .contact = args.recovery.contact_file },
                                               .name = args.name,
                                               .out = args.out,
                                               .keeper = args.keeper,
                                               .proxy = args.proxy };
        return sl_cli_recovery_restore_person(c, &job, args.writer, err);
    }
    if (subcommand == SUB_PAGE)
        return trustee ? run_write_trustee_page(c, &args, err)
                       : sl_cli_recovery_run_phrase_command(c, &args.recovery, args.writer, err);
    if (subcommand == SUB_SIGNING_KEY_OR_LIST)
        return trustee ? run_export_signing_key(c, &args, err) : run_list_members(c, &args, err);
    if (subcommand == SUB_VERIFY_OR_REVOKE)
        return trustee ? run_verify_share(c, &args, err) : run_revoke_member(c, &args, err);
    return handlers[subcommand](c, &args, err);
}
