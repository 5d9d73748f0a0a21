/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight mail: journal files and reply files, for a trustee or member who reaches no keeper.
 */
#include <safelight.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_mail_help(void)
{
    return _("take part by mail, without reaching a keeper\n"
             "\n"
             "usage: safelight mail\n"
             "       safelight mail make --out FILE\n"
             "       safelight mail open FILE [--yes] [--dry-run] [--incomplete]\n"
             "       safelight mail reply --out FILE\n"
             "       safelight mail carry FILE\n"
             "       safelight mail forget\n"
             "\n"
             "Somebody who has the keepers, or a copy from parcels, runs make, and sends the\n"
             "journal file. The trustee or member runs open, and then uses requests, approve,\n"
             "refuse, motion and unlock as usual. Their answers wait in the key folder, and\n"
             "those commands exit with 6. reply writes the answers to a reply file, and\n"
             "anybody in the production stores it at the keepers, or in that copy, with carry.\n"
             "Both files are encrypted and signed, and show no names.\n"
             "\n"
             "A journal file cannot show what happened after it was made. Compare its\n"
             "verification code with the sender, and check the day of its newest entry.\n"
             "\n"
             "With no arguments, mail says where this key folder gets the journal, and whether\n"
             "a reply is due. forget deletes the journal that came by mail.\n"
             "\n"
             "      --out FILE    make, reply: the new file\n"
             "      --yes         open: the verification code was already compared: do not ask\n"
             "      --dry-run     open: check and describe the file; store nothing\n"
             "      --incomplete  open: accept the file although entries are missing from it\n");
}

enum subcommand { SUB_MAKE, SUB_OPEN, SUB_REPLY, SUB_CARRY, SUB_FORGET };
static const char *const SUBCOMMANDS[] = { "make", "open", "reply", "carry", "forget", NULL };

struct mail_args {
    const char *out, *in;
    bool code_compared, dry_run, incomplete;
    struct sl_json_writer *writer;
};

static void write_mail_report_json(const struct mail_args *args, enum subcommand subcommand,
                                   const struct sl_mail_report *r)
{
    sl_cli_json_verification_code(args->writer, "words", r->code);
    sl_json_put_i64(args->writer, "made", r->made);
    sl_json_put_u64(args->writer, "entries", r->entries);
    if (subcommand == SUB_MAKE || subcommand == SUB_REPLY) {
        sl_cli_json_name(args->writer, "out", "out64", args->out);
        sl_json_put_u64(args->writer, "bytes", r->bytes);
    } else {
        sl_cli_json_name(args->writer, "sender", "sender64", r->sender);
        sl_json_put_u64(args->writer, "added", r->added);
    }
    if (subcommand == SUB_MAKE || subcommand == SUB_OPEN) {
        sl_json_put_i64(args->writer, "newest", r->newest);
        sl_json_put_u64(args->writer, "missing", r->missing);
    }
    if (subcommand == SUB_MAKE) {
        sl_json_put_u64(args->writer, "keepers", r->keepers);
        sl_json_put_u64(args->writer, "answered", r->answered);
    }
}

static sl_rc create_journal_file(struct sl_cli *c, const struct mail_args *args, struct sl_err *err)
{
    struct sl_mail_report made;

    SL_TRY(sl_mail_make(c->sl, &c->at, args->out, &made, err));
    sl_cli_print(&c->out, _("journal file '%s' (%s); its newest entry is from %s\n"),
                 sl_cli_escape(args->out).text, sl_amount_format_bytes(made.bytes).text,
                 sl_cli_format_local_time(made.newest).text);
    sl_cli_print_verification_code(&c->out, _("verification code:"), made.code);
    sl_cli_print_wrapped(
        &c->out, "%s",
        _("Send the file, and read its verification code aloud to each recipient. They "
          "open it with `safelight mail open`.\n"));
    write_mail_report_json(args, SUB_MAKE, &made);
    return SL_OK;
}

static void describe_journal_file(struct sl_cli_out *out, const struct sl_mail_report *r,
                                  void (*print)(struct sl_cli_out *, const char *, ...))
{
    char numbers[SL_CODE_TEXT];

    sl_code_as_numbers(r->code, numbers);
    print(out,
          _("journal file from '%s', made on %s (their claim)\n"
            "  the newest entry by somebody else is from %s\n"
            "  verification code: %s\n"
            "    in numbers: %s\n"),
          sl_cli_person(r->sender).text, sl_cli_format_local_time(r->made).text,
          sl_cli_format_local_time(r->newest).text, r->code, numbers);
    if (r->added == 0)
        print(out, "%s", _("  it contains nothing new\n"));
}

static sl_rc confirm_verification_code(void *ctx, const struct sl_mail_report *report,
                                       struct sl_err *err)
{
    struct sl_cli *c = ctx;

    describe_journal_file(&c->out, report, sl_cli_print_stderr);
    return sl_cli_require_full_yes_if_terminal(
        c,
        _("Do they match? Compare the codes above with the other person. Type "
          "yes, or anything else to cancel (typing is hidden): "),
        _("nothing was accepted"), err);
}

static sl_rc import_journal_file(struct sl_cli *c, const struct mail_args *args, struct sl_err *err)
{
    const struct sl_mail_open job = { .at = c->at,
                                      .in = args->in,
                                      .incomplete = args->incomplete,
                                      .dry_run = args->dry_run,
                                      .confirm =
                                          args->code_compared ? NULL : confirm_verification_code,
                                      .ctx = c };
    struct sl_mail_report opened = { 0 };

    sl_rc rc = sl_mail_open(c->sl, &job, &opened, err);
    if (opened.code[0] != '\0')
        write_mail_report_json(args, SUB_OPEN, &opened);
    SL_TRY(rc);
    if (args->code_compared || args->dry_run)
        describe_journal_file(&c->out, &opened, sl_cli_print);
    if (!args->dry_run)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("Commands now use this journal whenever no keeper is reachable.\n"));
    return SL_OK;
}

static sl_rc create_reply_file(struct sl_cli *c, const struct mail_args *args, struct sl_err *err)
{
    struct sl_mail_report made;

    SL_TRY(sl_mail_reply(c->sl, &c->at, args->out, &made, err));
    sl_cli_print_wrapped(
        &c->out,
        _("Your reply is in '%s'. Send it to anybody in the production who reaches the "
          "keepers. They run `safelight mail carry`.\n"),
        sl_cli_escape(args->out).text);
    write_mail_report_json(args, SUB_REPLY, &made);
    return SL_OK;
}

static sl_rc store_reply_file_at_keepers(struct sl_cli *c, const struct mail_args *args,
                                         struct sl_err *err)
{
    struct sl_mail_report carried;

    SL_TRY(sl_mail_carry(c->sl, &c->at, args->in, &carried, err));
    sl_cli_print(&c->out,
                 carried.added > 0 ? _("the reply from '%s' is now in the journal\n")
                                   : _("the reply from '%s' was already in the journal\n"),
                 sl_cli_person(carried.sender).text);
    write_mail_report_json(args, SUB_CARRY, &carried);
    return SL_OK;
}

static sl_rc delete_mailed_journal(struct sl_cli *c, const struct mail_args *args,
                                   struct sl_err *err)
{
    bool existed = false;

    SL_TRY(sl_mail_forget(c->sl, &c->at, &existed, err));
    sl_cli_print(&c->out, "%s",
                 existed ? _("the journal that came by mail was deleted\n")
                         : _("this key folder has no journal that came by mail\n"));
    sl_json_put_bool(args->writer, "had", existed);
    return SL_OK;
}

static sl_rc show_whether_mail_files_are_needed(struct sl_cli *c, struct sl_err *err)
{
    static const char *const sources[] = { "none", "outdated", "mail", "keepers", "parcels" };
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "mail");
    struct sl_mail_state s;

    SL_TRY(sl_mail_state(c->sl, &c->at, &s, err));
    if (s.source == SL_MAIL_FROM_KEEPERS)
        sl_cli_print(&c->out, "%s", _("a keeper is reachable, so no mail file is needed\n"));
    else if (s.source == SL_MAIL_FROM_PARCELS)
        sl_cli_print(
            &c->out, "%s",
            _("no keeper is reachable, so the copy from parcels is used\n"
              "  to reach the others, send them a journal file: safelight mail make --out FILE\n"));
    else if (s.source == SL_MAIL_FROM_COPY)
        sl_cli_print(&c->out, _("working by mail; the newest entry by somebody else is from %s\n"),
                     sl_cli_format_local_time(s.newest).text);
    else
        sl_cli_print(&c->out, "%s",
                     _("no keeper is reachable, and this key folder has no current journal file\n"
                       "  ask for one, and run: safelight mail open FILE\n"));
    if (s.waiting > 0)
        sl_cli_print(&c->out, "%s",
                     _("no journal file shows yet that your answers have arrived\n"
                       "  if you have not sent them, run: safelight mail reply --out FILE\n"));
    sl_json_put_string(writer, "source", sources[s.source]);
    sl_json_put_string(writer, "role", s.role);
    sl_json_put_i64(writer, "newest", s.newest);
    sl_json_put_u64(writer, "waiting", s.waiting);
    sl_json_put_u64(writer, "disks_needed", s.disks_needed);
    sl_cli_json_verification_code(writer, "key_words", s.key_code);
    sl_json_put_u64(writer, "quorum", s.quorum);
    sl_json_begin_array(writer, "trustees");
    for (unsigned i = 0; i < s.trustee_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", s.trustees[i]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return SL_OK;
}

/* Refuses the options that this subcommand does not take, and requires --out if it writes a
 * file. */
static sl_rc check_mail_options_allowed(const struct mail_args *args, const char *subcommand,
                                        bool writes_file, bool is_open_command, struct sl_err *err)
{
    SL_TRY(sl_cli_check_option_allowed(args->out != NULL, writes_file, "--out", subcommand, err));
    SL_TRY(sl_cli_check_option_allowed(args->code_compared, is_open_command, "--yes", subcommand,
                                       err));
    SL_TRY(
        sl_cli_check_option_allowed(args->dry_run, is_open_command, "--dry-run", subcommand, err));
    SL_TRY(sl_cli_check_option_allowed(args->incomplete, is_open_command, "--incomplete",
                                       subcommand, err));
    if (writes_file && args->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("mail %s needs --out FILE"), subcommand);
    return SL_OK;
}

sl_rc sl_cmd_mail(struct sl_cli *c, struct sl_err *err)
{
    static sl_rc (*const handlers[])(struct sl_cli *, const struct mail_args *, struct sl_err *) = {
        create_journal_file,         import_journal_file,   create_reply_file,
        store_reply_file_at_keepers, delete_mailed_journal,
    };
    struct mail_args args = { 0 };
    const struct sl_cli_option options[] = {
        { "out", .text = &args.out, .is_path = true },
        { "yes", .flag = &args.code_compared },
        { "dry-run", .flag = &args.dry_run, .is_dry_run = true },
        { "incomplete", .flag = &args.incomplete },
        { 0 },
    };
    unsigned subcommand = SUB_MAKE;

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (optind == c->argc) {
        SL_TRY(check_mail_options_allowed(&args, "mail", false, false, err));
        return show_whether_mail_files_are_needed(c, err);
    }
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, &subcommand, err));
    SL_TRY(check_mail_options_allowed(&args, SUBCOMMANDS[subcommand],
                                      subcommand == SUB_MAKE || subcommand == SUB_REPLY,
                                      subcommand == SUB_OPEN, err));
    const unsigned file_count = subcommand == SUB_OPEN || subcommand == SUB_CARRY ? 1 : 0;
    SL_TRY(sl_cli_get_args(c, file_count, file_count, file_count > 0 ? "FILE" : "", &args.in, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, args.out, err));
    args.writer = sl_cli_json_begin_subcommand(&c->out, "mail", SUBCOMMANDS[subcommand]);
    return handlers[subcommand](c, &args, err);
}
