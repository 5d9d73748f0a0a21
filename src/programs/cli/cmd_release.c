/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight release: releases or withdraws a film with the trustees' signatures, and verifies a
 * signed film or text. Verifying needs no home and no keeper.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/signing.h"

#define SILENT_DAYS_MAX 3650u

const char *sl_cmd_release_help(void)
{
    return _(
        "release a film, or verify a signed film or text\n"
        "\n"
        "usage: safelight release make DIR --film TITLE --cut TEXT [--contact TEXT]...\n"
        "                              [--not-before DAY] [--if-silent DAYS] [--although]\n"
        "                              [--dry-run]\n"
        "       safelight release check DIR [--voice FILE]\n"
        "       safelight release check TEXT.txt [--voice FILE]\n"
        "       safelight release withdraw DIR --reason TEXT [--dry-run]\n"
        "       safelight release object DIR [--dry-run]\n"
        "\n"
        "At a terminal, you are asked for TITLE, TEXT and the reason if you omit them.\n"
        "This keeps them out of the shell's history.\n"
        "\n"
        "make lists every file of DIR in RELEASE.txt and asks the trustees to sign that\n"
        "list. No footage is copied or sent. Any member can run it again to collect the\n"
        "signatures: exit 6 while there are too few, 0 when DIR is ready to send. It\n"
        "reports any file that has changed since the list was made.\n"
        "\n"
        "      --film TITLE      the film's title; up to 200 bytes, in any script\n"
        "      --cut TEXT        the version of the film: \"festival, 168 min\"\n"
        "      --contact TEXT    a public contact for questions; up to three\n"
        "      --not-before DAY  earliest date, such as 2027-05-14; not enforced\n"
        "      --if-silent DAYS  ask for signatures only after you have not checked in\n"
        "                        for DAYS days. Signing and publishing are still done by\n"
        "                        people\n"
        "      --although        continue even if a file's name or contents reveal the\n"
        "                        name of a person, a keeper, the production or this\n"
        "                        machine, or if a file has a location tag (GPS)\n"
        "      --dry-run         read and check everything; write nothing, ask nobody\n"
        "      --expect SHA256   refuse unless the list is the one that a dry run showed\n"
        "\n"
        "make and withdraw also take:\n"
        "\n"
        "      --details FILE    read the lines \"# film: \", \"# cut: \" and \"# contact: \",\n"
        "                        or \"# reason: \", from FILE (- is standard input)\n"
        "      --collect         only collect signatures; ask nobody\n"
        "      --signature FILE  add the signatures in FILE, which may be a saved mail\n"
        "\n"
        "check needs no key folder. FILE is the signers file (VOICE.txt) that you\n"
        "received earlier from someone you know. The contents of a text or a list are not\n"
        "shown or trusted until it has enough valid signatures. The signatures are next\n"
        "to it: TEXT.1.sig, TEXT.2.sig, and so on. If email changed the line endings,\n"
        "check undoes that and tells you.\n"
        "\n"
        "Exit 0: signed by the film-makers, and intact. 4: a file differs from what they\n"
        "signed; get a new copy. 5: not signed by the film-makers. 7: the film has been\n"
        "withdrawn; or the trustees have been replaced, and you must telephone first; or\n"
        "you gave no signers file, so the one that came with it was used, which proves\n"
        "nothing about the sender.\n"
        "\n"
        "      --voice FILE      the signers file to verify against\n"
        "\n"
        "withdraw asks the trustees to withdraw a released film, and collects their\n"
        "signatures as make does. It needs as many signatures as the release, plus one\n"
        "for every trustee who objects. Send WITHDRAWAL.txt and its signatures to\n"
        "everyone who has the film.\n"
        "\n"
        "object signs one trustee's permanent objection to any withdrawal of this film.\n"
        "Send OBJECTION.txt and your signature with the film, or later. A trustee who has\n"
        "objected cannot be forced to withdraw the film, because their signature would\n"
        "not count. With fewer than five trustees, one objection prevents every\n"
        "withdrawal permanently, even if it is made with a seized key.\n"
        "\n"
        "      --reason TEXT     the reason for the withdrawal; it is public\n");
}

static void print_signature_results(struct sl_cli *c, const struct sl_letter_checked *result,
                                    struct sl_json_writer *writer)
{
    sl_json_begin_array(writer, "signatures");
    for (unsigned i = 0; i < sizeof result->signatures / sizeof *result->signatures; i++) {
        const char *state = result->signatures[i].is;
        if (strcmp(state, "none") == 0)
            continue;
        if (strcmp(state, "other-text") == 0)
            sl_cli_print(&c->out, _("  signature %u is for a different text\n"), i + 1);
        else if (strcmp(state, "strange-key") == 0)
            sl_cli_print(&c->out,
                         _("  signature %u was made with a key that is not in this signers file\n"),
                         i + 1);
        else if (strcmp(state, "damaged") == 0)
            sl_cli_print(&c->out, _("  signature %u is damaged: get a new copy\n"), i + 1);
        sl_json_begin_object(writer, NULL);
        sl_json_put_u64(writer, "number", i + 1);
        sl_json_put_string(writer, "is", state);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void show_text_verification(struct sl_cli *c, const struct sl_letter_checked *result)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "release");

    sl_cli_print_wrapped(&c->out, "%s\n", result->sentence);
    sl_cli_mark_verdict_printed(&c->out, result->sentence);
    if (result->undone)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("  Email had changed the line endings. They were restored for this check.\n"));
    if (result->original[0] != '\0')
        sl_cli_print(&c->out,
                     _("  This text claims to be a translation of the text with this SHA-256:\n"
                       "  %s\n"),
                     result->original);
    print_signature_results(c, result, writer);
    sl_json_put_string(writer, "sentence", result->sentence);
    sl_json_put_bool(writer, "filed", result->filed);
    sl_json_put_bool(writer, "person", result->person);
    sl_json_put_bool(writer, "undone", result->undone);
    sl_json_put_u64(writer, "need", result->need);
    sl_json_put_u64(writer, "keys", result->keys);
    sl_json_put_u64(writer, "signers", result->signers);
    sl_json_put_string(writer, "digits", result->fingerprint);
    sl_json_put_string(writer, "next_digits", result->next_fingerprint);
    sl_json_put_string(writer, "original", result->original);
}

static sl_rc verify_film_or_text(struct sl_cli *c, const char *path, const char *signers_file,
                                 struct sl_err *err)
{
    const struct sl_release_check film = { .folder = path, .signers_file = signers_file };
    const struct sl_letter_check letter = { .text = path, .signers_file = signers_file };
    struct sl_letter_checked result = { 0 };

    if (sl_is_release(c->sl, path))
        return sl_cli_release_check(c, &film, err);
    sl_rc rc = sl_check_letter(c->sl, &letter, &result, err);
    if (result.sentence[0] != '\0')
        show_text_verification(c, &result);
    return rc;
}

enum { SUB_MAKE, SUB_CHECK, SUB_WITHDRAW, SUB_OBJECT };

struct release_args {
    struct sl_release_make make;
    const char *signers_file, *reason, *if_silent;
    struct sl_cli_signing signing;
};

static sl_rc check_signing_options(const struct release_args *args, unsigned subcommand,
                                   const char *name, struct sl_err *err)
{
    const struct sl_sign_options *options = &args->signing.options;
    const struct sl_release_make *job = &args->make;
    bool asks = subcommand == SUB_MAKE || subcommand == SUB_WITHDRAW;

    if (options->details != NULL &&
        (job->film != NULL || job->cut != NULL || job->contact_count > 0 || args->reason != NULL))
        return sl_fail(err, SL_E_USAGE,
                       _("--details cannot be used with --film, --cut, --contact or --reason"));
    SL_TRY(sl_cli_check_option_allowed(options->details != NULL, asks, "--details", name, err));
    SL_TRY(sl_cli_check_option_allowed(options->collect, asks, "--collect", name, err));
    SL_TRY(sl_cli_check_option_allowed(options->signature != NULL, asks, "--signature", name, err));
    return sl_cli_check_option_allowed(options->expect != NULL, subcommand == SUB_MAKE, "--expect",
                                       name, err);
}

static sl_rc check_subcommand_options(const struct release_args *args, unsigned subcommand,
                                      const char *name, struct sl_err *err)
{
    const struct sl_release_make *job = &args->make;
    bool is_make = subcommand == SUB_MAKE;

    SL_TRY(sl_cli_check_option_allowed(args->signers_file != NULL, subcommand == SUB_CHECK,
                                       "--voice", name, err));
    SL_TRY(sl_cli_check_option_allowed(args->reason != NULL, subcommand == SUB_WITHDRAW, "--reason",
                                       name, err));
    SL_TRY(sl_cli_check_option_allowed(job->film != NULL, is_make, "--film", name, err));
    SL_TRY(sl_cli_check_option_allowed(job->cut != NULL, is_make, "--cut", name, err));
    SL_TRY(
        sl_cli_check_option_allowed(job->not_before != NULL, is_make, "--not-before", name, err));
    SL_TRY(sl_cli_check_option_allowed(job->contact_count > 0, is_make, "--contact", name, err));
    SL_TRY(sl_cli_check_option_allowed(args->if_silent != NULL, is_make, "--if-silent", name, err));
    SL_TRY(sl_cli_check_option_allowed(job->although, is_make, "--although", name, err));
    return sl_cli_check_option_allowed(job->dry_run, subcommand != SUB_CHECK, "--dry-run", name,
                                       err);
}

static sl_rc parse_if_silent_option(struct release_args *args, struct sl_err *err)
{
    if (args->if_silent == NULL)
        return SL_OK;
    SL_TRY(sl_cli_parse_number(args->if_silent, SILENT_DAYS_MAX, "--if-silent",
                               &args->make.if_silent, err));
    return args->make.if_silent > 0
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("--if-silent must be at least one day"));
}

static sl_rc parse_release_options(struct sl_cli *c, struct release_args *args, struct sl_err *err)
{
    struct sl_release_make *job = &args->make;
    const struct sl_cli_option options[] = {
        { "voice", .text = &args->signers_file, .is_path = true },
        { "film", .text = &job->film },
        { "cut", .text = &job->cut },
        { "not-before", .text = &job->not_before },
        { "contact", .list = &job->contacts, .count = &job->contact_count },
        { "although", .flag = &job->although },
        { "dry-run", .flag = &job->dry_run, .is_dry_run = true },
        { "reason", .text = &args->reason },
        { "if-silent", .text = &args->if_silent },
        { "details", .text = &args->signing.options.details },
        { "expect", .text = &args->signing.options.expect },
        { "collect", .flag = &args->signing.options.collect },
        { "signature", .text = &args->signing.options.signature },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    job->at = c->at;
    return SL_OK;
}

sl_rc sl_cmd_release(struct sl_cli *c, struct sl_err *err)
{
    static const char *const subcommands[] = { [SUB_MAKE] = "make",
                                               [SUB_CHECK] = "check",
                                               [SUB_WITHDRAW] = "withdraw",
                                               [SUB_OBJECT] = "object",
                                               NULL };
    struct release_args args = { 0 };
    const char *path = NULL;
    unsigned subcommand = 0;

    SL_TRY(parse_release_options(c, &args, err));
    SL_TRY(sl_cli_parse_subcommand(c, subcommands, &subcommand, err));
    SL_TRY(check_subcommand_options(&args, subcommand, subcommands[subcommand], err));
    SL_TRY(check_signing_options(&args, subcommand, subcommands[subcommand], err));
    SL_TRY(sl_cli_get_args(c, 1, 1, subcommand == SUB_CHECK ? "DIR or TEXT" : "DIR", &path, err));
    args.make.folder = path;
    if (subcommand == SUB_MAKE) {
        SL_TRY(parse_if_silent_option(&args, err));
        return sl_cli_release_make(c, &args.make, &args.signing, err);
    }
    if (subcommand == SUB_CHECK)
        return verify_film_or_text(c, path, args.signers_file, err);
    const struct sl_release_against job = {
        .at = c->at, .folder = path, .reason = args.reason, .dry_run = args.make.dry_run
    };
    return sl_cli_release_withdraw_or_object(c, &job, &args.signing, subcommand == SUB_OBJECT, err);
}
