/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight entry: lists journal entries, exports one as a self-contained text, and verifies such a
 * text.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_entry_help(void)
{
    return _("list, export and verify single journal entries\n"
             "\n"
             "usage: safelight entry list\n"
             "       safelight entry show ID [--out FILE] [--care | --bare]\n"
             "       safelight entry verify FILE [--card CONTACT] [--body FILE]\n"
             "\n"
             "show writes one entry as a self-contained text. It includes the salt and the\n"
             "body if this key folder can decrypt them, and reveals nothing about other\n"
             "entries. verify checks such a text, and needs no key folder and no keeper. The\n"
             "first six characters of an ID are enough.\n"
             "\n"
             "      --out FILE   show: write to FILE (default: standard output)\n"
             "      --care       show: also disclose the part that all members can read\n"
             "      --bare       show: do not disclose any body\n"
             "      --card CONTACT\n"
             "                   verify: the author must match this contact file\n"
             "      --body FILE  verify: write the body to FILE (- is standard output)\n");
}

enum { SUB_LIST, SUB_SHOW, SUB_VERIFY };
static const char *const SUBCOMMANDS[] = { "list", "show", "verify", NULL };

static const char *trust_status_text(enum sl_entry_trust trust)
{
    switch (trust) {
    case SL_ENTRY_TRUST_YES: return "";
    case SL_ENTRY_TRUST_UNKNOWN_AUTHOR:
        return _("  untrusted: the administrator did not add its author to the production");
    case SL_ENTRY_TRUST_REVOKED: return _("  untrusted: its author's key was revoked");
    case SL_ENTRY_TRUST_NOT_ALLOWED:
        return _("  untrusted: its author may not write this kind of entry");
    case SL_ENTRY_TRUST_CONVICTED:
        return _(
            "  untrusted: its author signed two conflicting journal entries with the same number");
    case SL_ENTRY_TRUST_MALFORMED: return _("  untrusted: it is malformed");
    case SL_ENTRY_TRUST_UNKNOWN_KIND: return _("  from a newer Safelight");
    }
    return "";
}

static void write_entry_json(struct sl_json_writer *writer, const struct sl_entry_line *entry)
{
    static const char *const trust_names[] = {
        [SL_ENTRY_TRUST_YES] = "believed",
        [SL_ENTRY_TRUST_UNKNOWN_AUTHOR] = "unknown-author",
        [SL_ENTRY_TRUST_REVOKED] = "revoked",
        [SL_ENTRY_TRUST_NOT_ALLOWED] = "not-allowed",
        [SL_ENTRY_TRUST_CONVICTED] = "convicted",
        [SL_ENTRY_TRUST_MALFORMED] = "malformed",
        [SL_ENTRY_TRUST_UNKNOWN_KIND] = "unknown-kind",
    };

    sl_json_begin_object(writer, NULL);
    sl_json_put_string(writer, "entry", entry->id);
    sl_json_put_u64(writer, "kind", entry->kind);
    sl_json_put_string(writer, "kind_word", entry->kind_name);
    sl_cli_json_name(writer, "author", "author64", entry->author);
    sl_json_put_hex(writer, "session", (struct sl_view){ entry->session, sizeof entry->session });
    sl_json_put_u64(writer, "number", entry->number);
    sl_json_put_i64(writer, "claimed", entry->claimed);
    sl_json_put_u64(writer, "keepers", entry->keepers);
    sl_json_put_string(writer, "belief", trust_names[entry->trust]);
    sl_json_end(writer);
}

static sl_rc show_listed_entry(void *ctx, const struct sl_entry_line *entry, struct sl_err *err)
{
    struct sl_cli_safe_text author = sl_cli_person(entry->author);
    struct sl_cli_rows *rows = ctx;

    rows->count++;
    sl_cli_print(rows->out, _("%.12s  %s  %-10s  %s%s\n"), entry->id,
                 sl_cli_format_local_time(entry->claimed).text, entry->kind_name,
                 author.text[0] == '\0' ? "?" : author.text, trust_status_text(entry->trust));
    write_entry_json(rows->writer, entry);
    return sl_cli_flush_if_full(rows->out, err);
}

static sl_rc run_entry_list(struct sl_cli *c, struct sl_err *err)
{
    struct sl_cli_rows rows = { .out = &c->out, .writer = sl_cli_json_begin(&c->out, "entry") };

    sl_json_begin_array(rows.writer, "entries");
    sl_rc rc = sl_entry_list(c->sl, &c->at, show_listed_entry, &rows, err);
    sl_json_end(rows.writer);
    if (rc == SL_OK && rows.count == 0)
        sl_cli_print(&c->out, "%s", _("the journal has no entries\n"));
    return rc;
}

static sl_rc export_journal_entry(struct sl_cli *c, const struct sl_entry_export *job,
                                  struct sl_err *err)
{
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job->out == NULL ? "-" : job->out, err));
    SL_TRY(sl_entry_export(c->sl, job, err));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "entry");
    sl_cli_json_name(writer, "out", "out64", job->out);
    return SL_OK;
}

/* The options of all subcommands. `contact` and `body` are only for `entry verify`. */
struct entry_args {
    struct sl_entry_export show;
    const char *contact, *body;
};

static sl_rc run_entry_verify(struct sl_cli *c, const char *file, const struct entry_args *args,
                              struct sl_err *err)
{
    struct sl_entry_verified verified = { 0 };

    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, args->body, err));
    SL_TRY(sl_entry_verify(c->sl, file, args->contact, args->body, &verified, err));
    sl_cli_print_verified_entry(&c->out, &verified, args->contact);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "entry");
    sl_cli_verified_entry_json(writer, &verified, args->contact);
    return SL_OK;
}

static sl_rc parse_entry_options(struct sl_cli *c, struct entry_args *args, unsigned *subcommand,
                                 struct sl_err *err)
{
    const struct sl_cli_option options[] = {
        { "out", .text = &args->show.out, .is_path = true },
        { "care", .flag = &args->show.journal_body },
        { "bare", .flag = &args->show.bare },
        { "card", .text = &args->contact, .is_path = true },
        { "body", .text = &args->body, .is_path = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    args->show.at = c->at;
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, subcommand, err));
    bool is_show = *subcommand == SUB_SHOW, is_verify = *subcommand == SUB_VERIFY;
    SL_TRY(sl_cli_check_option_allowed(args->show.out != NULL, is_show, "--out",
                                       SUBCOMMANDS[*subcommand], err));
    SL_TRY(sl_cli_check_option_allowed(args->show.journal_body, is_show, "--care",
                                       SUBCOMMANDS[*subcommand], err));
    SL_TRY(sl_cli_check_option_allowed(args->show.bare, is_show, "--bare", SUBCOMMANDS[*subcommand],
                                       err));
    SL_TRY(sl_cli_check_option_allowed(args->contact != NULL, is_verify, "--card",
                                       SUBCOMMANDS[*subcommand], err));
    SL_TRY(sl_cli_check_option_allowed(args->body != NULL, is_verify, "--body",
                                       SUBCOMMANDS[*subcommand], err));
    if (args->show.journal_body && args->show.bare)
        return sl_fail(err, SL_E_USAGE,
                       _("--care and --bare cannot be used together: --care shows more of the "
                         "journal entry's content, and --bare shows none of it"));
    return SL_OK;
}

sl_rc sl_cmd_entry(struct sl_cli *c, struct sl_err *err)
{
    struct entry_args args = { 0 };
    unsigned subcommand = SUB_LIST;
    const char *operand = NULL;

    SL_TRY(parse_entry_options(c, &args, &subcommand, err));
    if (subcommand == SUB_LIST) {
        SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
        return run_entry_list(c, err);
    }
    SL_TRY(sl_cli_get_args(c, 1, 1, subcommand == SUB_SHOW ? "ID" : "FILE", &operand, err));
    args.show.id = operand;
    return subcommand == SUB_SHOW ? export_journal_entry(c, &args.show, err)
                                  : run_entry_verify(c, operand, &args, err);
}
