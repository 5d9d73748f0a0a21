/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight hand-over: encrypts a clip, a folder or a roll for someone who has no access to the
 * production.
 */
#include <getopt.h>
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/print_cut.h"

const char *sl_cmd_hand_over_help(void)
{
    return _("encrypt clips for a person to open in a browser\n"
             "\n"
             "usage: safelight hand-over WHAT... --to CONTACT --out FILE [OPTIONS]\n"
             "       safelight hand-over [WHAT...] --used-in CUT --to CONTACT --out FILE\n"
             "\n"
             "WHAT is a roll (camera/A001-proxies), a file or folder in it, a clip's name\n"
             "(C0001) or a pattern, as for `safelight restore`. It is encrypted while it is\n"
             "restored, so no unencrypted copy is written to disk. FILE appears only after\n"
             "every byte has been verified against the original from the card. It is an age\n"
             "file, and only the owner of the contact file CONTACT can decrypt it. The page\n"
             "safelight.html shows or saves it, up to 1 GB. The app and `decrypt --extract`\n"
             "open any size.\n"
             "\n"
             "More than one file becomes a tar archive, which a double click unpacks. If it is\n"
             "too large for a browser, it is split into more files (FILE-2 and so on), each of\n"
             "which can be decrypted alone. On standard output (--out -) it is not split.\n"
             "\n"
             "      --to CONTACT  the recipient's contact file; compare its verification code\n"
             "                    with them aloud\n"
             "      --out FILE    the encrypted file to write; it must not exist\n"
             "      --used-in CUT\n"
             "                    only the clips that this cut uses; can be repeated\n"
             "      --dry-run     show what would be written; write nothing\n"
             "      --revoked     include unconfirmed and blocked rolls\n");
}

/* Returns the names of the --used-in files, separated by commas. Without such files, it returns the
 * WHAT arguments. */
static struct sl_cli_safe_text format_selection_names(const struct sl_hand_over *job)
{
    const char *const *names = job->used_in_count > 0 ? job->used_in : job->paths;
    const size_t count = job->used_in_count > 0 ? job->used_in_count : job->path_count;
    char text[SL_PATH_MAX + 1] = "";

    for (size_t i = 0, used = 0; i < count; i++, used = strlen(text))
        (void)snprintf(text + used, sizeof text - used, "%s%s", i > 0 ? ", " : "", names[i]);
    return sl_cli_escape(text);
}

static void print_hand_over_result(struct sl_cli *c, const struct sl_hand_over *job,
                                   const struct sl_handed_over *result)
{
    struct sl_cli_safe_text selection = format_selection_names(job), out = sl_cli_escape(job->out);

    if (result->tars > 0)
        sl_cli_print(&c->out,
                     job->dry_run
                         ? _("would encrypt '%s' (files %llu, %s) for '%s', into the file '%s'\n")
                         : _("'%s' (files %llu, %s) is encrypted for '%s', in the file '%s'\n"),
                     selection.text, (unsigned long long)result->files,
                     sl_amount_format_bytes(result->bytes).text, result->to.name, out.text);
    else
        sl_cli_print(&c->out,
                     job->dry_run ? _("would encrypt '%s' (%s) for '%s', into the file '%s'\n")
                                  : _("'%s' (%s) is encrypted for '%s', in the file '%s'\n"),
                     selection.text, sl_amount_format_bytes(result->bytes).text, result->to.name,
                     out.text);
    for (unsigned i = 1; i < result->tars; i++) {
        char name[SL_PATH_MAX + 1];
        sl_hand_over_file_name(job->out, i, name, sizeof name);
        sl_cli_print(&c->out, _("  the encrypted clips continue in the file '%s'\n"),
                     sl_cli_escape(name).text);
    }
    sl_cli_print_verification_code(&c->out, _("verification code (contact file):"),
                                   result->to.code);
    sl_cli_advise_comparing_codes_aloud(
        &c->out, _("Before you send the encrypted file, call the recipient. Make "
                   "sure that you recognise their voice."));
    if (!result->page_decrypts)
        sl_cli_print_wrapped(
            &c->out, _("safelight.html can decrypt at most %s, so the recipient needs the app.\n"),
            sl_amount_format_bytes(SL_PAGE_CLIP_MAX).text);
}

static void show_hand_over_result(struct sl_cli *c, const struct sl_hand_over *job,
                                  const struct sl_handed_over *result, bool written)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "hand-over");

    if (written)
        print_hand_over_result(c, job, result);
    if (written) {
        sl_cli_json_name(writer, "out", "out64", job->out);
        sl_json_put_bool(writer, "dry_run", job->dry_run);
        sl_cli_json_name(writer, "name", "name64", result->to.name);
        sl_cli_json_verification_code(writer, "words", result->to.code);
        sl_json_put_string(writer, "recipient", result->to.recipient);
        sl_json_put_u64(writer, "bytes", result->bytes);
        sl_json_put_u64(writer, "sealed_bytes", result->encrypted_bytes);
        sl_json_put_bool(writer, "page_opens", result->page_decrypts);
        sl_json_put_u64(writer, "files", result->files);
        if (result->tars > 0) {
            sl_json_begin_array(writer, "outs");
            for (unsigned i = 0; i < result->tars; i++) {
                char name[SL_PATH_MAX + 1];
                sl_hand_over_file_name(job->out, i, name, sizeof name);
                sl_json_begin_object(writer, NULL);
                sl_cli_json_name(writer, "out", "out64", name);
                sl_json_end(writer);
            }
            sl_json_end(writer);
        }
        sl_json_put_u64(writer, "elapsed_ms", result->restored.elapsed_ms);
    }
    sl_cli_keeper_report_array_json(writer, result->restored.keepers,
                                    result->restored.keeper_count);
}

sl_rc sl_cmd_hand_over(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(cut_report) report = { 0 };
    struct sl_handed_over result = { 0 };
    struct sl_hand_over job = { 0 };
    const struct sl_cli_option options[] = {
        { "to", .text = &job.to, .is_path = true },
        { "out", .text = &job.out, .is_path = true },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        { "revoked", .flag = &job.revoked },
        { "used-in", .list = &job.used_in, .count = &job.used_in_count, .is_path = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    if (job.used_in_count == 0 || optind < c->argc)
        SL_TRY(sl_cli_get_one_or_more_args(c, "WHAT", &job.paths, &job.path_count, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out, err));
    job.at = c->at;
    sl_rc rc = sl_hand_over_files(c->sl, &job, &result, &report, err);
    sl_cli_erase_progress(&c->out);
    if (report.file_count > 0 && rc != SL_E_CANCELLED)
        sl_cli_show_clips_used_in_cut(&c->out, sl_cli_json_begin(&c->out, "hand-over"), &report,
                                      !job.dry_run);
    if (result.written || result.restored.keeper_count > 0)
        show_hand_over_result(c, &job, &result, result.written);
    return rc;
}
