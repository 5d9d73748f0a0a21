/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight sign: signs a text, in the film-makers' name or in one person's, so that others can
 * verify who it is from.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_sign_page(void)
{
    return _("sign a text, so that anyone can verify who it is from\n"
             "\n"
             "usage: safelight sign TEXT.txt [--mine] [--out FILE] [--original FILE]\n"
             "                               [--dry-run]\n"
             "\n"
             "By default, this asks the trustees to sign in the film-makers' name. Each\n"
             "trustee sees the full text (`safelight requests`) and signs it separately, with\n"
             "their own key. Run the command again to collect the signatures; exit 6 means\n"
             "that there are too few. Any member can collect them.\n"
             "\n"
             "The signatures are stored next to the text, as TEXT.1.sig, TEXT.3.sig. Put any\n"
             "signature that came as a file there too. Anyone with the signers file VOICE.txt\n"
             "(`safelight signers`) can verify them with `safelight release check`, or with\n"
             "`ssh-keygen -Y verify`, which most systems have. A signature is permanent: it\n"
             "cannot be revoked.\n"
             "\n"
             "`safelight say` is another name for this command.\n"
             "\n"
             "      --mine           sign at once in your own name, not for a film, with a key\n"
             "                       that belongs to no production\n"
             "      --out FILE       write the text to FILE exactly as it is signed, with\n"
             "                       standard line endings\n"
             "      --original FILE  the text is a translation of FILE, and states this in a\n"
             "                       separate line\n"
             "      --dry-run        check the text; ask nobody, sign nothing\n");
}

static void show_makers(struct sl_cli *c, const struct sl_say *job,
                        const struct sl_said_letter *got, struct sl_json_pen *pen)
{
    if (got->signers >= got->need)
        sl_cli_print(&c->out,
                     _("'%s' is signed in the film-makers' name: %u of %u trustees signed it\n"),
                     sl_cli_show(got->text).text, got->signers, got->trustees);
    else if (got->asked)
        sl_cli_print(
            &c->out,
            job->dry_run
                ? _("'%s' can be signed; %u of the %u trustees would be needed to sign it\n")
                : _("the trustees are asked to sign '%s': %u of %u are needed\n"),
            sl_cli_show(got->text).text, got->need, got->trustees);
    sl_cli_print_signers(c, got, pen);
}

void sl_cli_print_signers(struct sl_cli *c, const struct sl_said_letter *got,
                          struct sl_json_pen *pen)
{
    for (unsigned i = 0; i < got->trustees; i++) {
        const struct sl_signer *one = &got->by[i];
        sl_cli_print(&c->out, "  %-16s %s\n", sl_cli_show(one->alias).text,
                     one->yes  ? _("signed")
                     : one->no ? _("no")
                               : _("no answer yet"));
    }
    sl_cli_print(&c->out, _("  its SHA-256: %s\n"), got->sha256);
    sl_json_bool(pen, "asked", got->asked);
    sl_json_u64(pen, "need", got->need);
    sl_json_u64(pen, "signers", got->signers);
    sl_json_array(pen, "trustees");
    for (unsigned i = 0; i < got->trustees; i++) {
        sl_json_object(pen, NULL);
        sl_json_u64(pen, "number", i + 1);
        sl_cli_pen_name(pen, "alias", "alias64", got->by[i].alias);
        sl_json_word(pen, "said", got->by[i].yes ? "yes" : got->by[i].no ? "no" : "nothing");
        sl_json_end(pen);
    }
    sl_json_end(pen);
}

static void show_mine(struct sl_cli *c, const struct sl_say *job, const struct sl_said_letter *got,
                      struct sl_json_pen *pen)
{
    struct sl_cli_shown text = sl_cli_show(got->text), signature = sl_cli_show(got->signature);

    if (job->dry_run)
        sl_cli_print(&c->out,
                     _("'%s' can be signed; nothing was written, because this is a dry run\n"),
                     text.text);
    else
        sl_cli_print(&c->out,
                     got->known ? _("'%s' was already signed: the signature is in '%s'\n")
                                : _("'%s' is signed: the signature is in '%s'\n"),
                     text.text, signature.text);
    sl_cli_print(&c->out, _("  its SHA-256: %s\n"), got->sha256);
    sl_cli_pen_name(pen, "signature", "signature64", got->signature);
    sl_json_bool(pen, "known", got->known);
}

static void show(struct sl_cli *c, const struct sl_say *job, const struct sl_said_letter *got)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, c->command);

    sl_json_bool(pen, "mine", job->mine);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_cli_pen_name(pen, "text", "text64", got->text);
    sl_json_word(pen, "sha256", got->sha256);
    if (job->mine)
        show_mine(c, job, got, pen);
    else
        show_makers(c, job, got, pen);
}

sl_rc sl_cli_sign(struct sl_cli *c, struct sl_err *err)
{
    struct sl_said_letter got = { 0 };
    struct sl_say job = { 0 };
    const struct sl_cli_option own[] = {
        { "mine", .yes = &job.mine },
        { "out", .word = &job.out },
        { "original", .word = &job.original },
        { "dry-run", .yes = &job.dry_run },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 1, 1, "TEXT", &job.text, err));
    job.at = c->at;
    sl_rc rc = sl_say_letter(c->sl, &job, &got, err);
    if (rc == SL_OK || got.trustees > 0)
        show(c, &job, &got);
    return rc;
}
