/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight sign: signs a text, in the film-makers' name or in one person's, so that others can
 * verify who it is from.
 */
#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/signing.h"

const char *sl_cmd_sign_help(void)
{
    return _("sign a text, so that anyone can verify who it is from\n"
             "\n"
             "usage: safelight sign TEXT.txt [--mine] [--out FILE] [--original FILE]\n"
             "                               [--collect] [--signature FILE] [--dry-run]\n"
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
             "      --mine           sign at once in your own name, not for a film, with a key\n"
             "                       that belongs to no production\n"
             "      --out FILE       write the text to FILE exactly as it is signed, with\n"
             "                       standard line endings\n"
             "      --original FILE  the text is a translation of FILE, and states this in a\n"
             "                       separate line\n"
             "      --collect        only collect signatures; ask nobody\n"
             "      --signature FILE add the signatures in FILE, which may be a saved mail\n"
             "      --dry-run        check the text; ask nobody, sign nothing\n");
}

static void keep_text(void *ctx, const char *text, size_t len, bool requested)
{
    struct sl_cli_signing *signing = ctx;

    (void)snprintf(signing->content, sizeof signing->content, "%.*s", (int)len, text);
    signing->requested = requested;
}

const struct sl_sign_options *sl_cli_signing_options(struct sl_cli_signing *signing)
{
    signing->options.text = keep_text;
    signing->options.ctx = signing;
    return &signing->options;
}

void sl_cli_signing_json(struct sl_json_writer *writer, const struct sl_cli_signing *signing)
{
    sl_json_put_string(writer, "content", signing->content);
    sl_json_put_bool(writer, "requested", signing->requested);
}

static void show_trustee_signatures(struct sl_cli *c, const struct sl_sign_letter *job,
                                    const struct sl_signed_text *result,
                                    struct sl_json_writer *writer)
{
    if (result->signers >= result->need)
        sl_cli_print(&c->out,
                     _("'%s' is signed in the film-makers' name: %u of %u trustees signed it\n"),
                     sl_cli_escape(result->text).text, result->signers, result->trustees);
    else if (result->asked)
        sl_cli_print(
            &c->out,
            job->dry_run
                ? _("'%s' can be signed; %u of the %u trustees would be needed to sign it\n")
                : _("the trustees are asked to sign '%s': %u of %u are needed\n"),
            sl_cli_escape(result->text).text, result->need, result->trustees);
    sl_cli_show_which_trustees_signed(c, result, writer);
}

void sl_cli_show_which_trustees_signed(struct sl_cli *c, const struct sl_signed_text *result,
                                       struct sl_json_writer *writer)
{
    for (unsigned i = 0; i < result->trustees; i++) {
        const struct sl_signer *signer = &result->by[i];
        sl_cli_print(&c->out, "  %-16s %s\n", sl_cli_escape(signer->alias).text,
                     signer->yes  ? _("signed")
                     : signer->no ? _("no")
                                  : _("no answer yet"));
    }
    sl_cli_print(&c->out, _("  its SHA-256: %s\n"), result->sha256);
    sl_json_put_bool(writer, "asked", result->asked);
    sl_json_put_u64(writer, "need", result->need);
    sl_json_put_u64(writer, "signers", result->signers);
    sl_json_begin_array(writer, "trustees");
    for (unsigned i = 0; i < result->trustees; i++) {
        sl_json_begin_object(writer, NULL);
        sl_json_put_u64(writer, "number", i + 1);
        sl_cli_json_name(writer, "alias", "alias64", result->by[i].alias);
        sl_json_put_string(writer, "said",
                           result->by[i].yes  ? "yes"
                           : result->by[i].no ? "no"
                                              : "nothing");
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void show_personal_signature(struct sl_cli *c, const struct sl_sign_letter *job,
                                    const struct sl_signed_text *result,
                                    struct sl_json_writer *writer)
{
    struct sl_cli_safe_text text = sl_cli_escape(result->text),
                            signature = sl_cli_escape(result->signature);

    if (job->dry_run)
        sl_cli_print(&c->out,
                     _("'%s' can be signed; nothing was written, because this is a dry run\n"),
                     text.text);
    else
        sl_cli_print(&c->out,
                     result->known ? _("'%s' was already signed: the signature is in '%s'\n")
                                   : _("'%s' is signed: the signature is in '%s'\n"),
                     text.text, signature.text);
    sl_cli_print(&c->out, _("  its SHA-256: %s\n"), result->sha256);
    sl_cli_json_name(writer, "signature", "signature64", result->signature);
    sl_json_put_bool(writer, "known", result->known);
}

static void show_signing_result(struct sl_cli *c, const struct sl_sign_letter *job,
                                const struct sl_cli_signing *signing,
                                const struct sl_signed_text *result)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, c->command);

    sl_json_put_bool(writer, "mine", job->mine);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_cli_json_name(writer, "text", "text64", result->text);
    sl_json_put_string(writer, "sha256", result->sha256);
    sl_cli_signing_json(writer, signing);
    if (job->mine)
        show_personal_signature(c, job, result, writer);
    else
        show_trustee_signatures(c, job, result, writer);
}

sl_rc sl_cmd_sign(struct sl_cli *c, struct sl_err *err)
{
    struct sl_signed_text result = { 0 };
    struct sl_sign_letter job = { 0 };
    struct sl_cli_signing signing = { 0 };
    const struct sl_cli_option options[] = {
        { "mine", .flag = &job.mine },
        { "out", .text = &job.out, .is_path = true },
        { "original", .text = &job.original, .is_path = true },
        { "collect", .flag = &signing.options.collect },
        { "signature", .text = &signing.options.signature },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 1, 1, "TEXT", &job.text, err));
    SL_TRY(sl_cli_check_option_allowed(signing.options.collect, !job.mine, "--collect", "--mine",
                                       err));
    SL_TRY(sl_cli_check_option_allowed(signing.options.signature != NULL, !job.mine, "--signature",
                                       "--mine", err));
    job.at = c->at;
    sl_rc rc = sl_sign_letter(c->sl, &job, sl_cli_signing_options(&signing), &result, err);
    if (rc == SL_OK || result.trustees > 0)
        show_signing_result(c, &job, &signing, &result);
    return rc;
}
