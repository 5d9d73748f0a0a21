/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight signers: exports or imports the signers file (VOICE.txt), with which others verify
 * signed texts.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_signers_help(void)
{
    return _("export the public keys that verify your signatures\n"
             "\n"
             "usage: safelight signers --out DIR [--without NAME]... [--dry-run]\n"
             "       safelight signers --mine --out DIR [--dry-run]\n"
             "       safelight signers --in VOICE.txt [--yes]\n"
             "\n"
             "The signers file, VOICE.txt, lists the trustees' public keys and explains what\n"
             "their signatures mean. The administrator creates it once; after that, every\n"
             "member gets the same file. It names no film and no person. The page voice.html,\n"
             "written next to it, verifies texts against it in a browser, offline.\n"
             "\n"
             "Replacement trustees have a new signers file. Enough of them sign it first, and\n"
             "then the previous trustees do. Give it out with its .sig files, so that anyone\n"
             "who has the previous signers file can verify the new one. Exit 6 while\n"
             "signatures are missing.\n"
             "\n"
             "Give the file early to anyone who may one day need to verify a text: a newsroom,\n"
             "a festival, a friend abroad. They should telephone you, on a number that they\n"
             "found themselves, and compare the fingerprint that this command prints. The\n"
             "fingerprint is the beginning of the file's SHA-256, as any system shows it.\n"
             "\n"
             "      --out DIR       the folder to write to\n"
             "      --mine          your personal signers file, which belongs to no film\n"
             "      --without NAME  permanently leave out a trustee who has published no\n"
             "                      signing key\n"
             "      --in VOICE.txt  import a signers file that came as a file, if you cannot\n"
             "                      reach a keeper. A key folder keeps the first one that it\n"
             "                      sees\n"
             "      --yes           with --in: the fingerprint was already compared: do not\n"
             "                      ask\n"
             "      --dry-run       print the fingerprint; write nothing\n");
}

static sl_rc confirm_fingerprint(void *ctx, const char *fingerprint, struct sl_err *err)
{
    struct sl_cli *c = ctx;

    sl_cli_print_stderr(
        &c->out,
        _("  fingerprint of this signers file, VOICE.txt: %s\n"
          "Read it aloud to the administrator, in person or on a call where you recognise\n"
          "their voice. A key folder keeps the first signers file that it sees,\n"
          "so make sure that this one is genuine.\n"),
        fingerprint);
    return sl_cli_require_full_yes_if_terminal(
        c,
        _("Do they match? Compare the codes above with the other person. Type "
          "yes, or anything else to cancel (typing is hidden): "),
        _("the signers file was not stored"), err);
}

static void print_signers_file_status(struct sl_cli *c, const struct sl_signers_job *job,
                                      const struct sl_signers_result *result)
{
    struct sl_cli_safe_text path = sl_cli_escape(result->path);

    if (job->in != NULL)
        sl_cli_print(&c->out, "%s",
                     result->known ? _("this key folder already had this signers file\n")
                                   : _("the signers file is stored in this key folder\n"));
    else if (job->dry_run)
        sl_cli_print(&c->out, _("nothing was written; the file would be '%s'\n"), path.text);
    else
        sl_cli_print(&c->out, result->known ? _("'%s' already exists\n") : _("'%s' was written\n"),
                     path.text);
}

static void show_signers_result(struct sl_cli *c, const struct sl_signers_job *job,
                                const struct sl_signers_result *result, bool file_written)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);

    if (result->trustees > 0)
        sl_cli_print(&c->out,
                     _("%u of %u trustees must sign for the film-makers; %u have a key in the "
                       "signers file\n"),
                     result->need, result->trustees, result->keys);
    if (file_written)
        print_signers_file_status(c, job, result);
    if (result->before_need > 0)
        sl_cli_print(&c->out,
                     _("  trustees from before the replacement who have signed the new signers "
                       "file: %u; %u are needed\n"),
                     result->before_signers, result->before_need);
    if (result->fingerprint[0] != '\0')
        sl_cli_print(&c->out, _("  fingerprint of the signers file VOICE.txt, to read aloud: %s\n"),
                     result->fingerprint);
    if (result->page)
        sl_cli_print(&c->out,
                     _("  fingerprint of the verification page voice.html, to read aloud: %s\n"),
                     result->page_fingerprint);
    if (file_written && !result->page && job->in == NULL)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("  This build lacks the page that verifies texts in a browser (voice.html).\n"
              "  Use `safelight release check` or `ssh-keygen -Y verify` instead.\n"));
    sl_json_put_bool(writer, "mine", job->mine);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_cli_json_name(writer, "path", "path64", result->path);
    sl_json_put_string(writer, "digits", result->fingerprint);
    sl_json_put_string(writer, "sha256", result->sha256);
    sl_json_put_bool(writer, "known", result->known);
    sl_json_put_bool(writer, "page", result->page);
    sl_json_put_string(writer, "page_digits", result->page_fingerprint);
    sl_json_put_string(writer, "page_sha256", result->page_sha256);
    if (job->mine)
        return;
    sl_json_put_bool(writer, "made", result->made);
    sl_json_put_u64(writer, "need", result->need);
    sl_json_put_u64(writer, "trustees", result->trustees);
    sl_json_put_u64(writer, "keys", result->keys);
    sl_json_put_u64(writer, "before_signers", result->before_signers);
    sl_json_put_u64(writer, "before_need", result->before_need);
}

sl_rc sl_cmd_signers(struct sl_cli *c, struct sl_err *err)
{
    struct sl_signers_result result = { 0 };
    struct sl_signers_job job = { .ctx = c };
    bool already_compared = false;
    const struct sl_cli_option options[] = {
        { "mine", .flag = &job.mine },
        { "out", .text = &job.out, .is_path = true },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        { "without", .list = &job.without, .count = &job.without_count },
        { "in", .text = &job.in, .is_path = true },
        { "yes", .flag = &already_compared },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    job.at = c->at;
    job.confirm = already_compared ? NULL : confirm_fingerprint;
    sl_rc rc = sl_signers_export_or_import(c->sl, &job, &result, err);
    /* VOICE.txt is also written while it still waits for the previous trustees' signatures. */
    if (rc == SL_OK || rc == SL_E_RETRY)
        show_signers_result(c, &job, &result, rc == SL_OK || result.before_need > 0);
    return rc;
}
