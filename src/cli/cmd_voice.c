/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight voice: exports or imports the signers file (VOICE.txt), with which others verify signed
 * texts.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_voice_page(void)
{
    return _("write the file by which others know your word\n"
             "\n"
             "usage: safelight voice --out DIR [--without NAME]... [--dry-run]\n"
             "       safelight voice --mine --out DIR [--dry-run]\n"
             "       safelight voice --in VOICE.txt [--yes]\n"
             "\n"
             "VOICE.txt names the trustees' keys, and says in plain words what their\n"
             "signatures mean. The maker makes it, once; then every member gets the same. It\n"
             "names no film and no person. voice.html, beside it, judges texts by it in a\n"
             "browser, without the internet.\n"
             "\n"
             "Trustees in the place of others have a voice of their own. Enough of them sign\n"
             "it first, then those before them. Give it away with its .sig files: these tell\n"
             "whoever has the voice before whose it is. Exit 6 while signatures are missing.\n"
             "\n"
             "Give it to those who may one day doubt a text: a newsroom, a festival, a friend\n"
             "abroad. Do it early. They telephone you, by a number that they found themselves,\n"
             "and compare the digits that this prints: the beginning of the file's SHA-256, as\n"
             "every system shows it.\n"
             "\n"
             "      --out DIR       the folder where it is written\n"
             "      --mine          your own voice, which speaks for no film\n"
             "      --without NAME  a trustee who announced no key is left out, for good\n"
             "      --in VOICE.txt  for who reaches no keeper: take the one that came by hand.\n"
             "                      The first that a home has seen stays\n"
             "      --yes           with --in: its digits were compared already: do not ask\n"
             "      --dry-run       print the digits, write nothing\n");
}

static sl_rc confirm(void *who, const char *digits, struct sl_err *err)
{
    struct sl_cli *c = who;

    sl_cli_tell(&c->out,
                _("  digits of this VOICE.txt: %s\n"
                  "Read them aloud to the maker, face to face or by a voice you know. The first\n"
                  "voice that a home has seen stays.\n"),
                digits);
    return sl_cli_want_yes(c,
                           _("Are they the same? Type yes, or anything else to leave it (what is "
                             "typed is not shown): "),
                           _("nothing was kept"), err);
}

static void show_file(struct sl_cli *c, const struct sl_voice_get *job,
                      const struct sl_voice_got *got)
{
    struct sl_cli_shown path = sl_cli_show(got->path);

    if (job->in != NULL)
        sl_cli_print(&c->out, "%s",
                     got->known ? _("this home had it already\n") : _("this home keeps it\n"));
    else if (job->dry_run)
        sl_cli_print(&c->out, _("nothing was written; it would be '%s'\n"), path.text);
    else
        sl_cli_print(&c->out, got->known ? _("'%s' lay there already\n") : _("'%s' is written\n"),
                     path.text);
}

static void show(struct sl_cli *c, const struct sl_voice_get *job, const struct sl_voice_got *got,
                 bool whole)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "voice");

    if (got->trustees > 0)
        sl_cli_print(&c->out, _("%u of %u trustees speak for the makers; %u have a key in it\n"),
                     got->need, got->trustees, got->keys);
    if (whole)
        show_file(c, job, got);
    if (got->before_need > 0)
        sl_cli_print(&c->out, _("  past trustees who have signed it: %u; %u are needed\n"),
                     got->before_signers, got->before_need);
    if (got->digits[0] != '\0')
        sl_cli_print(&c->out, _("  digits of VOICE.txt, to be read aloud: %s\n"), got->digits);
    if (got->page)
        sl_cli_print(&c->out, _("  digits of voice.html, to be read aloud: %s\n"),
                     got->page_digits);
    if (whole && !got->page && job->in == NULL)
        sl_cli_sentence(
            &c->out, "%s",
            _("  This build has no page that judges texts in a browser (voice.html). Until\n"
              "  it has, `safelight release check` and `ssh-keygen -Y verify` do.\n"));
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

sl_rc sl_cli_voice(struct sl_cli *c, struct sl_err *err)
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
