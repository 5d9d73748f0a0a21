/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight signers: exports or imports the signers file (VOICE.txt), with which others verify
 * signed texts.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_signers_page(void)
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
             "`safelight voice` is another name for this command.\n"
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

static sl_rc confirm(void *who, const char *digits, struct sl_err *err)
{
    struct sl_cli *c = who;

    sl_cli_tell(&c->out,
                _("  fingerprint of this signers file, VOICE.txt: %s\n"
                  "Read it aloud to the administrator, in person or on a call where you recognise\n"
                  "their voice. A key folder keeps the first signers file that it sees,\n"
                  "so make sure that this one is genuine.\n"),
                digits);
    return sl_cli_want_yes(c,
                           _("Do they match? Compare the codes above with the other person. Type "
                             "yes, or anything else to cancel (typing is hidden): "),
                           _("the signers file was not stored"), err);
}

static void show_file(struct sl_cli *c, const struct sl_voice_get *job,
                      const struct sl_voice_got *got)
{
    struct sl_cli_shown path = sl_cli_show(got->path);

    if (job->in != NULL)
        sl_cli_print(&c->out, "%s",
                     got->known ? _("this key folder already had this signers file\n")
                                : _("the signers file is stored in this key folder\n"));
    else if (job->dry_run)
        sl_cli_print(&c->out, _("nothing was written; the file would be '%s'\n"), path.text);
    else
        sl_cli_print(&c->out, got->known ? _("'%s' already exists\n") : _("'%s' was written\n"),
                     path.text);
}

static void show(struct sl_cli *c, const struct sl_voice_get *job, const struct sl_voice_got *got,
                 bool whole)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, c->command);

    if (got->trustees > 0)
        sl_cli_print(&c->out,
                     _("%u of %u trustees must sign for the film-makers; %u have a key in the "
                       "signers file\n"),
                     got->need, got->trustees, got->keys);
    if (whole)
        show_file(c, job, got);
    if (got->before_need > 0)
        sl_cli_print(&c->out,
                     _("  trustees from before the replacement who have signed the new signers "
                       "file: %u; %u are needed\n"),
                     got->before_signers, got->before_need);
    if (got->digits[0] != '\0')
        sl_cli_print(&c->out, _("  fingerprint of the signers file VOICE.txt, to read aloud: %s\n"),
                     got->digits);
    if (got->page)
        sl_cli_print(&c->out,
                     _("  fingerprint of the verification page voice.html, to read aloud: %s\n"),
                     got->page_digits);
    if (whole && !got->page && job->in == NULL)
        sl_cli_sentence(
            &c->out, "%s",
            _("  This build lacks the page that verifies texts in a browser (voice.html).\n"
              "  Use `safelight release check` or `ssh-keygen -Y verify` instead.\n"));
    sl_json_bool(pen, "mine", job->mine);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_cli_pen_name(pen, "path", "path64", got->path);
    sl_json_word(pen, "digits", got->digits);
    sl_json_word(pen, "sha256", got->sha256);
    sl_json_bool(pen, "known", got->known);
    sl_json_bool(pen, "page", got->page);
    sl_json_word(pen, "page_digits", got->page_digits);
    sl_json_word(pen, "page_sha256", got->page_sha256);
    if (job->mine)
        return;
    sl_json_bool(pen, "made", got->made);
    sl_json_u64(pen, "need", got->need);
    sl_json_u64(pen, "trustees", got->trustees);
    sl_json_u64(pen, "keys", got->keys);
    sl_json_u64(pen, "before_signers", got->before_signers);
    sl_json_u64(pen, "before_need", got->before_need);
}

sl_rc sl_cli_signers(struct sl_cli *c, struct sl_err *err)
{
    struct sl_voice_got got = { 0 };
    struct sl_voice_get job = { .who = c };
    bool compared = false;
    const struct sl_cli_option own[] = {
        { "mine", .yes = &job.mine },
        { "out", .word = &job.out },
        { "dry-run", .yes = &job.dry_run },
        { "without", .list = &job.without, .count = &job.without_count },
        { "in", .word = &job.in },
        { "yes", .yes = &compared },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    job.at = c->at;
    job.confirm = compared ? NULL : confirm;
    sl_rc rc = sl_voice_fetch(c->sl, &job, &got, err);
    if (rc == SL_OK || rc == SL_E_RETRY)
        show(c, &job, &got, rc == SL_OK || got.before_need > 0); /* VOICE.txt is written then */
    return rc;
}
