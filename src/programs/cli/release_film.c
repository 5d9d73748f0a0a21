/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release` subcommands for a film's folder (make, check, withdraw and object): their questions
 * and their output.
 */
#include <safelight.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"
#include "cli/signing.h"

/* An attacker must not be able to hide the result under a long list of extra files. */
#define EXTRA_FILES_SHOWN_MAX 20u
#define ANSWER_BYTES_MAX      200u /* limit for a typed title, cut name or reason */

/* ---- `release check`: verifying a released film ---- */

struct check_printer {
    struct sl_cli *c;
    struct sl_json_writer *writer;
    unsigned extra_files;
};

static void report_file_problem(void *ctx, const char *path, const char *problem)
{
    struct check_printer *printer = ctx;
    struct sl_cli_out *out = &printer->c->out;

    if (strcmp(problem, "other") != 0)
        sl_cli_print(out,
                     strcmp(problem, "missing") == 0 ? _("  %s is missing\n")
                                                     : _("  %s differs from the signed file\n"),
                     sl_cli_escape(path).text);
    else if (printer->extra_files++ < EXTRA_FILES_SHOWN_MAX)
        sl_cli_print(out, _("  %s is not part of the release\n"), sl_cli_escape(path).text);
    sl_json_begin_object(printer->writer, NULL);
    sl_cli_json_name(printer->writer, "path", "path64", path);
    sl_json_put_string(printer->writer, "is", problem);
    sl_json_end(printer->writer);
}

static void report_renamed_file(void *ctx, const char *path, const char *found_path)
{
    struct check_printer *printer = ctx;

    sl_cli_print(&printer->c->out,
                 _("  %s is missing, but its content is here under the name %s\n"),
                 sl_cli_escape(path).text, sl_cli_escape(found_path).text);
    sl_json_begin_object(printer->writer, NULL);
    sl_cli_json_name(printer->writer, "path", "path64", path);
    sl_json_put_string(printer->writer, "is", "renamed");
    sl_cli_json_name(printer->writer, "there", "there64", found_path);
    sl_json_end(printer->writer);
}

static void print_check_result(struct sl_cli *c, const struct sl_release_checked *result)
{
    sl_cli_print_wrapped(&c->out, "%s\n", result->sentence);
    sl_cli_mark_verdict_printed(&c->out, result->sentence);
    if (result->undone)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("  Email had changed the line endings in RELEASE.txt. They were restored "
              "for this check.\n"));
    if (result->film[0] == '\0')
        return;
    sl_cli_print(&c->out, _("  film: %s\n  cut: %s\n"), result->film, result->cut);
    if (result->not_before[0] != '\0')
        sl_cli_print(&c->out, _("  the film-makers ask you not to show it before %s\n"),
                     result->not_before);
    for (size_t i = 0; i < sizeof result->contacts / sizeof *result->contacts; i++)
        if (result->contacts[i][0] != '\0')
            sl_cli_print(&c->out, _("  contact: %s\n"), result->contacts[i]);
}

static void write_check_json(struct sl_json_writer *writer, const struct sl_release_checked *result)
{
    sl_json_put_string(writer, "sentence", result->sentence);
    sl_json_put_bool(writer, "filed", result->filed);
    sl_json_put_bool(writer, "undone", result->undone);
    sl_json_put_u64(writer, "need", result->need);
    sl_json_put_u64(writer, "keys", result->keys);
    sl_json_put_u64(writer, "signers", result->signers);
    sl_json_put_string(writer, "digits", result->fingerprint);
    sl_json_put_string(writer, "next_digits", result->next_fingerprint);
    sl_json_put_u64(writer, "named", result->files);
    sl_json_put_u64(writer, "altered", result->altered);
    sl_json_put_u64(writer, "missing", result->missing);
    sl_json_put_u64(writer, "others", result->others);
    sl_json_put_bool(writer, "asked_back", result->asked_back);
    sl_json_put_bool(writer, "withdrawn", result->withdrawn);
    sl_json_put_u64(writer, "counted", result->counted);
    sl_json_put_u64(writer, "objections", result->objections);
    sl_json_put_u64(writer, "needed", result->needed);
    sl_json_put_string(writer, "film", result->film);
    sl_json_put_string(writer, "cut", result->cut);
    sl_json_put_string(writer, "not_before", result->not_before);
    sl_json_begin_array(writer, "contacts");
    for (size_t i = 0; i < sizeof result->contacts / sizeof *result->contacts; i++)
        if (result->contacts[i][0] != '\0')
            sl_json_put_string(writer, NULL, result->contacts[i]);
    sl_json_end(writer);
}

sl_rc sl_cli_release_check(struct sl_cli *c, const struct sl_release_check *args,
                           struct sl_err *err)
{
    struct check_printer printer = { .c = c, .writer = sl_cli_json_begin(&c->out, "release") };
    struct sl_release_check job = *args;
    struct sl_release_checked result = { 0 };

    job.file = report_file_problem;
    job.renamed = report_renamed_file;
    job.ctx = &printer;
    sl_json_begin_array(printer.writer, "files");
    sl_rc rc = sl_check_release(c->sl, &job, &result, err);
    sl_json_end(printer.writer);
    if (result.sentence[0] == '\0')
        return rc;
    print_check_result(c, &result);
    write_check_json(printer.writer, &result);
    return rc;
}

/* ---- `release make`: asking the trustees to sign a film's release ---- */

static void report_release_made(struct sl_cli *c, const struct sl_release_make *job,
                                const struct sl_cli_signing *signing,
                                const struct sl_release_made *result, bool complete)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "release");
    struct sl_cli_safe_text folder = sl_cli_escape(job->folder);

    if (job->dry_run)
        sl_cli_print(&c->out, _("'%s' can be released; nothing was written\n"), folder.text);
    else if (complete)
        sl_cli_print_wrapped(
            &c->out,
            _("'%s' is ready to send: %u of %u trustees signed, and all %zu files are intact\n"),
            folder.text, result->list.signers, result->list.trustees, result->files);
    else if (result->written)
        sl_cli_print(&c->out, _("'%s' was written: it lists %zu files\n"),
                     sl_cli_escape(result->list.text).text, result->files);
    sl_cli_show_which_trustees_signed(c, &result->list, writer);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_cli_json_name(writer, "text", "text64", result->list.text);
    sl_json_put_string(writer, "sha256", result->list.sha256);
    sl_cli_signing_json(writer, signing);
    sl_json_put_bool(writer, "written", result->written);
    sl_json_put_bool(writer, "whole", complete);
    sl_json_put_u64(writer, "named", result->files);
}

/* Tries first without asking. A title and a cut are needed only if the folder has no release list
 * yet, which is known only after it is opened. */
static sl_rc make_release_asking_title(struct sl_cli *c, struct sl_release_make *job,
                                       const struct sl_sign_options *options,
                                       struct sl_release_made *ret, struct sl_err *err)
{
    char film[SL_CLI_ANSWER_BYTES], cut[SL_CLI_ANSWER_BYTES];
    struct sl_release_make completed_job = *job;

    if (sl_cli_can_ask(&c->out))
        sl_remember_passphrase(c->sl);
    sl_rc rc = sl_make_release(c->sl, job, options, ret, err);
    if (rc != SL_E_USAGE || strcmp(err->kind, "no-title") != 0 || !sl_cli_can_ask(&c->out))
        return rc;
    if (completed_job.film == NULL)
        SL_TRY(sl_cli_ask_text(c, _("title of the film, as it is shown"), ANSWER_BYTES_MAX, film,
                               err));
    if (completed_job.cut == NULL)
        SL_TRY(sl_cli_ask_text(
            c, _("which cut (version) of the film this is, such as: festival, 168 min"),
            ANSWER_BYTES_MAX, cut, err));
    completed_job.film = completed_job.film != NULL ? completed_job.film : film;
    completed_job.cut = completed_job.cut != NULL ? completed_job.cut : cut;
    return sl_make_release(c->sl, &completed_job, options, ret, err);
}

sl_rc sl_cli_release_make(struct sl_cli *c, struct sl_release_make *job,
                          struct sl_cli_signing *signing, struct sl_err *err)
{
    const char *const private_names[] = { getenv("USER"), getenv("LOGNAME"), getenv("HOME") };
    struct sl_release_made result = { 0 };

    job->private_strings = private_names;
    job->private_count = sizeof private_names / sizeof *private_names;
    sl_rc rc = make_release_asking_title(c, job, sl_cli_signing_options(signing), &result, err);
    if (result.list.trustees > 0 && (rc == SL_OK || rc == SL_E_RETRY))
        report_release_made(c, job, signing, &result, rc == SL_OK && !job->dry_run);
    return rc;
}

/* ---- withdrawing a film, or objecting to its withdrawal ---- */

static void print_objection(struct sl_cli *c, const struct sl_release_against *job,
                            const struct sl_signed_text *result)
{
    if (job->dry_run)
        sl_cli_print(&c->out, "%s",
                     _("you can object to the film's withdrawal; nothing was written\n"));
    else
        sl_cli_print(&c->out,
                     result->known ? _("you have already objected to the film's withdrawal; your "
                                       "objection is in '%s'\n")
                                   : _("you object to every withdrawal of this film; your signed "
                                       "objection is in '%s'\n"),
                     sl_cli_escape(result->signature).text);
    sl_cli_print(&c->out,
                 _("  send this signed objection, with '%s', to everyone who has the film\n"),
                 sl_cli_escape(result->text).text);
}

static void report_withdrawal(struct sl_cli *c, const struct sl_release_against *job,
                              const struct sl_signed_text *result, struct sl_json_writer *writer)
{
    if (job->dry_run)
        sl_cli_print(&c->out, _("a withdrawal can be requested; it would need %u signatures\n"),
                     result->need);
    else if (result->signers >= result->need)
        sl_cli_print_wrapped(
            &c->out,
            _("%u of %u trustees ask to withdraw the film\n"
              "  send '%s' and its signatures to everyone who has the film: the withdrawal takes\n"
              "  effect after 14 days, unless a trustee objects\n"),
            result->signers, result->trustees, sl_cli_escape(result->text).text);
    sl_cli_show_which_trustees_signed(c, result, writer);
}

static sl_rc withdraw_asking_reason(struct sl_cli *c, const struct sl_release_against *job,
                                    const struct sl_sign_options *options,
                                    struct sl_signed_text *ret, struct sl_err *err)
{
    struct sl_release_against completed_job = *job;
    char reason[SL_CLI_ANSWER_BYTES];

    if (sl_cli_can_ask(&c->out))
        sl_remember_passphrase(c->sl);
    sl_rc rc = sl_withdraw_release(c->sl, job, options, ret, err);
    if (rc != SL_E_USAGE || strcmp(err->kind, "no-reason") != 0 || !sl_cli_can_ask(&c->out))
        return rc;
    SL_TRY(sl_cli_ask_text(c, _("public reason for withdrawing the film"), ANSWER_BYTES_MAX, reason,
                           err));
    completed_job.reason = reason;
    return sl_withdraw_release(c->sl, &completed_job, options, ret, err);
}

sl_rc sl_cli_release_withdraw_or_object(struct sl_cli *c, const struct sl_release_against *job,
                                        struct sl_cli_signing *signing, bool is_objection,
                                        struct sl_err *err)
{
    struct sl_signed_text result = { 0 };
    sl_rc rc = is_objection
                   ? sl_object_release(c->sl, job, &result, err)
                   : withdraw_asking_reason(c, job, sl_cli_signing_options(signing), &result, err);

    if (rc != SL_OK && (rc != SL_E_RETRY || result.trustees == 0))
        return rc;
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "release");
    if (is_objection)
        print_objection(c, job, &result);
    else
        report_withdrawal(c, job, &result, writer);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_cli_json_name(writer, "text", "text64", result.text);
    sl_json_put_string(writer, "sha256", result.sha256);
    if (is_objection) {
        sl_cli_json_name(writer, "signature", "signature64", result.signature);
        sl_json_put_bool(writer, "known", result.known);
    } else {
        sl_cli_signing_json(writer, signing);
    }
    return rc;
}
