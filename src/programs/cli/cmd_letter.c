/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight letter: creates a joint letter. letter_names.c counts and reviews the names of the
 * people who signed it.
 */
#include "base/message.h"
#include "cli/letter.h"

const char *sl_cmd_letter_help(void)
{
    return _("collect names for a letter, published only if enough sign\n"
             "\n"
             "usage: safelight letter make TEXT.txt --at NUMBER --out DIR [--dry-run]\n"
             "       safelight letter names DIR [--letter FILE] [--voice FILE]\n"
             "       safelight letter names DIR [--letter FILE] [--list] [--keep ID]...\n"
             "                              [--another ID]... [--strike ID]... [--strike-rest]\n"
             "                              [--out NAMES.txt]\n"
             "\n"
             "A joint letter is a separate production, with trustees and one locker.\n"
             "\n"
             "make writes LETTER.txt and asks the trustees to sign it. Run it again after they\n"
             "have signed (exit 6 until then), and it writes letter.html. People sign on that\n"
             "page, with a phone or any computer, and send their encrypted name to the person\n"
             "who collects the names.\n"
             "\n"
             "names counts the encrypted names in DIR, which may hold files, saved emails and\n"
             "exported chats. Counting needs no key folder and decrypts no name. Exit 6 means\n"
             "that there are too few. When there are enough, ask the trustees with\n"
             "`safelight unlock LOCKER`. Each trustee counts a copy of DIR with\n"
             "`safelight approve ID --names DIR`.\n"
             "\n"
             "When the locker is unlocked, ask each person to confirm, and keep or strike\n"
             "(remove) their name. The answers are saved in your key folder, so you can take\n"
             "days over this. --out writes the list once every name is decided. With fewer\n"
             "names than were promised, it writes nothing (exit 5). Then have the list signed:\n"
             "`safelight sign NAMES.txt`.\n"
             "\n"
             "To give a letter up, each trustee deletes its invitation, and productions/NAME\n"
             "in their key folder. Another NAME may be a film, so check first that\n"
             "`safelight ls --production NAME` shows only the letter's locker.\n"
             "\n"
             "      --at NUMBER    make: publish only with at least this many names (2 to\n"
             "                     1000)\n"
             "      --out DIR      make: write the letter, signers file and page to DIR\n"
             "      --dry-run      make: check the text; ask nobody, write nothing\n"
             "      --letter FILE  names: the path of LETTER.txt, if it is not in DIR\n"
             "      --voice FILE   names: verify the letter with a signers file (VOICE.txt)\n"
             "                     that you received earlier, not the one next to it\n"
             "      --list         names: show each name, its ID, and how to reach the person\n"
             "      --keep ID      names: the person was asked again, and confirmed\n"
             "      --another ID   names: the same, and this is a different person from the\n"
             "                     one with a similar name\n"
             "      --strike ID    names: the name is false, a duplicate or unknown, or the\n"
             "                     person said no\n"
             "      --strike-rest  names: strike everyone who has not answered\n"
             "      --out FILE     names: write the list; at a terminal, ask about each\n"
             "                     undecided name\n"
             "\n"
             "The first four characters of an ID are enough.\n");
}

enum { SUB_MAKE, SUB_NAMES };
static const char *const SUBCOMMANDS[] = { "make", "names", NULL };

static void print_created_letter(struct sl_cli_out *o, const struct sl_joint_make *job,
                                 const struct sl_joint_made *result)
{
    if (job->dry_run)
        sl_cli_print(o, _("'%s' can be signed; nothing was written, because this is a dry run\n"),
                     sl_cli_escape(job->text).text);
    else
        sl_cli_print(o, _("the letter '%s' will be published only with %u names or more\n"),
                     sl_cli_escape(result->letter.text).text, job->names);
}

static void print_signing_page_advice(struct sl_cli_out *o, const struct sl_joint_made *result)
{
    sl_cli_print_wrapped(
        o,
        _("People sign the letter on the page '%s'.\n"
          "  its fingerprint, to read aloud: %s\n"
          "Hand the page over in person. Anyone who altered it on the way could read the names.\n"
          "Give a newsroom voice.html or the signers file VOICE.txt from the same folder in "
          "advance, to verify the letter with.\n"
          "  fingerprint of VOICE.txt: %s\n"),
        sl_cli_escape(result->page).text, result->page_fingerprint, result->signers_fingerprint);
}

static sl_rc create_joint_letter(struct sl_cli *c, struct sl_joint_make *job, struct sl_err *err)
{
    struct sl_joint_made result;

    SL_TRY(sl_cli_get_args(c, 1, 1, "TEXT", &job->text, err));
    if (job->names == 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("--at NUMBER is missing: the number of names needed to publish the joint letter"));
    job->at = c->at;
    sl_rc rc = sl_make_joint_letter(c->sl, job, &result, err);
    if (result.letter.trustees == 0)
        return rc;
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "letter", "make");
    print_created_letter(&c->out, job, &result);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_cli_json_name(writer, "text", "text64", result.letter.text);
    sl_json_put_string(writer, "sha256", result.letter.sha256);
    sl_json_put_u64(writer, "promised", job->names);
    sl_cli_json_name(writer, "locker", "locker64", result.locker);
    sl_json_put_string(writer, "voice_digits", result.signers_fingerprint);
    sl_cli_show_which_trustees_signed(c, &result.letter, writer);
    sl_cli_json_name(writer, "page", "page64", result.page);
    sl_json_put_string(writer, "page_digits", result.page_fingerprint);
    sl_json_put_string(writer, "page_sha256", result.page_sha256);
    if (result.page[0] != '\0')
        print_signing_page_advice(&c->out, &result);
    return rc;
}

sl_rc sl_cmd_letter(struct sl_cli *c, struct sl_err *err)
{
    struct sl_joint_make make_job = { 0 };
    struct sl_cli_letter_names_args names = { 0 };
    struct sl_joint_names *names_job = &names.job;
    unsigned subcommand = SUB_MAKE;
    const struct sl_cli_option options[] = {
        { "at", .number = &make_job.names, .max = SL_JOINT_NAMES_MAX },
        { "out", .text = &make_job.out, .is_path = true },
        { "dry-run", .flag = &make_job.dry_run, .is_dry_run = true },
        { "letter", .text = &names_job->letter, .is_path = true },
        { "voice", .text = &names.signers_file, .is_path = true },
        { "list", .flag = &names.list },
        { "keep", .list = &names_job->keep.at, .count = &names_job->keep.count },
        { "another", .list = &names_job->another.at, .count = &names_job->another.count },
        { "strike", .list = &names_job->strike.at, .count = &names_job->strike.count },
        { "strike-rest", .flag = &names_job->strike_rest },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, &subcommand, err));
    const struct {
        const char *option;
        unsigned subcommand;
        bool given;
    } rules[] = {
        { "--at", SUB_MAKE, make_job.names > 0 },
        { "--dry-run", SUB_MAKE, make_job.dry_run },
        { "--letter", SUB_NAMES, names_job->letter != NULL },
        { "--voice", SUB_NAMES, names.signers_file != NULL },
        { "--list", SUB_NAMES, names.list },
        { "--keep", SUB_NAMES, names_job->keep.count > 0 },
        { "--another", SUB_NAMES, names_job->another.count > 0 },
        { "--strike", SUB_NAMES, names_job->strike.count > 0 },
        { "--strike-rest", SUB_NAMES, names_job->strike_rest },
    };
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        SL_TRY(sl_cli_check_option_allowed(rules[i].given, rules[i].subcommand == subcommand,
                                           rules[i].option, SUBCOMMANDS[subcommand], err));
    names_job->out = make_job.out;
    return subcommand == SUB_MAKE ? create_joint_letter(c, &make_job, err)
                                  : sl_cli_letter_names(c, &names, err);
}
