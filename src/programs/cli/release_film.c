/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release` subcommands for a film's folder (make, check, withdraw and object): their questions
 * and their output.
 */
#include <safelight/plugged.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"

#define OTHERS_SHOWN 20u  /* whoever filled the folder shall not hide the verdict */
#define VALUE_MOST   200u /* bytes of a title, a cut, a reason */

/* ---- check ---- */

struct finding {
    struct sl_cli *c;
    struct sl_json_pen *pen;
    unsigned others;
};

static void show_file(void *who, const char *path, const char *is)
{
    struct finding *f = who;
    struct sl_cli_out *out = &f->c->out;

    if (strcmp(is, "other") != 0)
        sl_cli_print(out,
                     strcmp(is, "missing") == 0 ? _("  %s is missing\n")
                                                : _("  %s differs from the signed file\n"),
                     sl_cli_show(path).text);
    else if (f->others++ < OTHERS_SHOWN)
        sl_cli_print(out, _("  %s is not part of the release\n"), sl_cli_show(path).text);
    sl_json_object(f->pen, NULL);
    sl_cli_pen_name(f->pen, "path", "path64", path);
    sl_json_word(f->pen, "is", is);
    sl_json_end(f->pen);
}

static void show_renamed(void *who, const char *path, const char *there)
{
    struct finding *f = who;

    sl_cli_print(&f->c->out, _("  %s is missing, but its content is here under the name %s\n"),
                 sl_cli_show(path).text, sl_cli_show(there).text);
    sl_json_object(f->pen, NULL);
    sl_cli_pen_name(f->pen, "path", "path64", path);
    sl_json_word(f->pen, "is", "renamed");
    sl_cli_pen_name(f->pen, "there", "there64", there);
    sl_json_end(f->pen);
}

static void show_words(struct sl_cli *c, const struct sl_release_checked *got)
{
    sl_cli_sentence(&c->out, "%s\n", got->sentence);
    sl_cli_printed(&c->out, got->sentence);
    if (got->undone)
        sl_cli_sentence(&c->out, "%s",
                        _("  Email had changed the line endings in RELEASE.txt. They were restored "
                          "for this check.\n"));
    if (got->film[0] == '\0')
        return;
    sl_cli_print(&c->out, _("  film: %s\n  cut: %s\n"), got->film, got->cut);
    if (got->not_before[0] != '\0')
        sl_cli_print(&c->out, _("  the film-makers ask you not to show it before %s\n"),
                     got->not_before);
    for (size_t i = 0; i < sizeof got->contacts / sizeof *got->contacts; i++)
        if (got->contacts[i][0] != '\0')
            sl_cli_print(&c->out, _("  contact: %s\n"), got->contacts[i]);
}

static void write_fields(struct sl_json_pen *pen, const struct sl_release_checked *got)
{
    sl_json_word(pen, "sentence", got->sentence);
    sl_json_bool(pen, "filed", got->filed);
    sl_json_bool(pen, "undone", got->undone);
    sl_json_u64(pen, "need", got->need);
    sl_json_u64(pen, "keys", got->keys);
    sl_json_u64(pen, "signers", got->signers);
    sl_json_word(pen, "digits", got->digits);
    sl_json_word(pen, "next_digits", got->next_digits);
    sl_json_u64(pen, "named", got->files);
    sl_json_u64(pen, "altered", got->altered);
    sl_json_u64(pen, "missing", got->missing);
    sl_json_u64(pen, "others", got->others);
    sl_json_bool(pen, "asked_back", got->asked_back);
    sl_json_bool(pen, "withdrawn", got->withdrawn);
    sl_json_u64(pen, "counted", got->counted);
    sl_json_u64(pen, "objections", got->objections);
    sl_json_u64(pen, "needed", got->needed);
    sl_json_word(pen, "film", got->film);
    sl_json_word(pen, "cut", got->cut);
    sl_json_word(pen, "not_before", got->not_before);
    sl_json_array(pen, "contacts");
    for (size_t i = 0; i < sizeof got->contacts / sizeof *got->contacts; i++)
        if (got->contacts[i][0] != '\0')
            sl_json_word(pen, NULL, got->contacts[i]);
    sl_json_end(pen);
}

sl_rc sl_cli_release_check(struct sl_cli *c, const struct sl_release_check *film,
                           struct sl_err *err)
{
    struct finding f = { .c = c, .pen = sl_cli_pen(&c->out, "release") };
    struct sl_release_check job = *film;
    struct sl_release_checked got = { 0 };

    job.file = show_file;
    job.renamed = show_renamed;
    job.who = &f;
    sl_json_array(f.pen, "files");
    sl_rc rc = sl_check_release(c->sl, &job, &got, err);
    sl_json_end(f.pen);
    if (got.sentence[0] == '\0')
        return rc;
    show_words(c, &got);
    write_fields(f.pen, &got);
    return rc;
}

/* ---- make ---- */

static void show_made(struct sl_cli *c, const struct sl_release_make *job,
                      const struct sl_release_made *got, bool whole)
{
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "release");
    struct sl_cli_shown folder = sl_cli_show(job->folder);

    if (job->dry_run)
        sl_cli_print(&c->out, _("'%s' can be released; nothing was written\n"), folder.text);
    else if (whole)
        sl_cli_sentence(
            &c->out,
            _("'%s' is ready to send: %u of %u trustees signed, and all %zu files are intact\n"),
            folder.text, got->list.signers, got->list.trustees, got->files);
    else if (got->written)
        sl_cli_print(&c->out, _("'%s' was written: it lists %zu files\n"),
                     sl_cli_show(got->list.text).text, got->files);
    sl_cli_print_signers(c, &got->list, pen);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_cli_pen_name(pen, "text", "text64", got->list.text);
    sl_json_word(pen, "sha256", got->list.sha256);
    sl_json_bool(pen, "written", got->written);
    sl_json_bool(pen, "whole", whole);
    sl_json_u64(pen, "named", got->files);
}

/* Whether a list lies there already is known once the folder is open. */
static sl_rc make_or_collect(struct sl_cli *c, struct sl_release_make *job,
                             struct sl_release_made *ret, struct sl_err *err)
{
    char film[SL_CLI_TYPED], cut[SL_CLI_TYPED];
    struct sl_release_make full = *job;

    if (sl_cli_can_ask(&c->out))
        sl_keep_passphrase(c->sl);
    sl_rc rc = sl_make_release(c->sl, job, ret, err);
    if (rc != SL_E_USAGE || strcmp(err->kind, "no-title") != 0 || !sl_cli_can_ask(&c->out))
        return rc;
    if (full.film == NULL)
        SL_TRY(sl_cli_ask_text(c, _("title of the film, as it is shown"), VALUE_MOST, film, err));
    if (full.cut == NULL)
        SL_TRY(sl_cli_ask_text(
            c, _("which cut (version) of the film this is, such as: festival, 168 min"), VALUE_MOST,
            cut, err));
    full.film = full.film != NULL ? full.film : film;
    full.cut = full.cut != NULL ? full.cut : cut;
    return sl_make_release(c->sl, &full, ret, err);
}

sl_rc sl_cli_release_make(struct sl_cli *c, struct sl_release_make *job, struct sl_err *err)
{
    const char *const words[] = { getenv("USER"), getenv("LOGNAME"), getenv("HOME") };
    struct sl_release_made got = { 0 };

    job->private_words = words;
    job->private_count = sizeof words / sizeof *words;
    sl_rc rc = make_or_collect(c, job, &got, err);
    if (got.list.trustees > 0 && (rc == SL_OK || rc == SL_E_RETRY))
        show_made(c, job, &got, rc == SL_OK && !job->dry_run);
    return rc;
}

/* ---- withdraw, object ---- */

static void show_objection(struct sl_cli *c, const struct sl_release_against *job,
                           const struct sl_said_letter *got)
{
    if (job->dry_run)
        sl_cli_print(&c->out, "%s",
                     _("you can object to the film's withdrawal; nothing was written\n"));
    else
        sl_cli_print(&c->out,
                     got->known ? _("you have already objected to the film's withdrawal; your "
                                    "objection is in '%s'\n")
                                : _("you object to every withdrawal of this film; your signed "
                                    "objection is in '%s'\n"),
                     sl_cli_show(got->signature).text);
    sl_cli_print(&c->out,
                 _("  send this signed objection, with '%s', to everyone who has the film\n"),
                 sl_cli_show(got->text).text);
}

static void show_withdrawal(struct sl_cli *c, const struct sl_release_against *job,
                            const struct sl_said_letter *got, struct sl_json_pen *pen)
{
    if (job->dry_run)
        sl_cli_print(&c->out, _("a withdrawal can be requested; it would need %u signatures\n"),
                     got->need);
    else if (got->signers >= got->need)
        sl_cli_sentence(
            &c->out,
            _("%u of %u trustees ask to withdraw the film\n"
              "  send '%s' and its signatures to everyone who has the film: the withdrawal takes\n"
              "  effect after 14 days, unless a trustee objects\n"),
            got->signers, got->trustees, sl_cli_show(got->text).text);
    sl_cli_print_signers(c, got, pen);
}

static sl_rc withdraw_or_collect(struct sl_cli *c, const struct sl_release_against *job,
                                 struct sl_said_letter *ret, struct sl_err *err)
{
    struct sl_release_against full = *job;
    char reason[SL_CLI_TYPED];

    if (sl_cli_can_ask(&c->out))
        sl_keep_passphrase(c->sl);
    sl_rc rc = sl_withdraw_release(c->sl, job, ret, err);
    if (rc != SL_E_USAGE || strcmp(err->kind, "no-reason") != 0 || !sl_cli_can_ask(&c->out))
        return rc;
    SL_TRY(
        sl_cli_ask_text(c, _("public reason for withdrawing the film"), VALUE_MOST, reason, err));
    full.reason = reason;
    return sl_withdraw_release(c->sl, &full, ret, err);
}

sl_rc sl_cli_release_against(struct sl_cli *c, const struct sl_release_against *job, bool object,
                             struct sl_err *err)
{
    struct sl_said_letter got = { 0 };
    sl_rc rc =
        object ? sl_object_release(c->sl, job, &got, err) : withdraw_or_collect(c, job, &got, err);

    if (rc != SL_OK && (rc != SL_E_RETRY || got.trustees == 0))
        return rc;
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "release");
    if (object)
        show_objection(c, job, &got);
    else
        show_withdrawal(c, job, &got, pen);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_cli_pen_name(pen, "text", "text64", got.text);
    sl_json_word(pen, "sha256", got.sha256);
    if (object) {
        sl_cli_pen_name(pen, "signature", "signature64", got.signature);
        sl_json_bool(pen, "known", got.known);
    }
    return rc;
}
