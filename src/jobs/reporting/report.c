/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a roll's report to files, either during an offload or from the keepers (`safelight
 * report`). The verdict is inserted in both cases, and a file gets its final name only when it is
 * complete.
 */
#include "reporting/report.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "base/windows_paths.h"
#include "journal/roll_name.h"
#include "keeper_changes/received.h"
#include "lockers/quorum.h"
#include "members/home_copies.h"
#include "members/revoked_rolls.h"
#include "open_production/production_path.h"
#include "report/workbook.h"
#include "restore/restore.h"
#include "select/restore_setup.h"
#include "status/roll_lookup.h"
#include "status/same_card.h"
#include "user_files/files.h"
#include "user_files/private_path.h"
#include "user_files/stream.h"

/* A local copy has one more format than the stored report: a workbook, converted from the CSV. */
#define KIND_WORKBOOK SL_REPORT_FORMATS
#define OUTPUT_KINDS  (SL_REPORT_FORMATS + 1u)

struct report_files {
    struct sl *sl;
    struct sl_stream_out out[OUTPUT_KINDS];
    bool wanted[OUTPUT_KINDS];
    struct sl_workbook *workbook;
    unsigned finished_count;
};

static const char *file_extension(unsigned kind)
{
    return kind == KIND_WORKBOOK ? SL_WORKBOOK_EXTENSION : sl_report_format_name(kind);
}

static void report_files_clear(struct report_files *files)
{
    for (unsigned k = 0; k < OUTPUT_KINDS; k++)
        if (files->wanted[k])
            sl_stream_out_clear(&files->out[k]);
    sl_workbook_free(files->workbook);
}

static sl_rc write_workbook_bytes(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct report_files *files = ctx;

    return sl_stream_out_write(files->sl, &files->out[KIND_WORKBOOK], bytes, err);
}

static sl_rc write_report_text(void *ctx, enum sl_report_format format, struct sl_view text,
                               struct sl_err *err)
{
    struct report_files *files = ctx;

    if (format == SL_REPORT_CSV && files->wanted[KIND_WORKBOOK]) {
        if (files->workbook == NULL)
            SL_TRY(sl_workbook_new(&(struct sl_report_sink){ files, write_workbook_bytes },
                                   &files->workbook, err));
        SL_TRY(sl_workbook_put_csv(files->workbook, text, err));
    }
    return files->wanted[format] ? sl_stream_out_write(files->sl, &files->out[format], text, err)
                                 : SL_OK;
}

static sl_rc finish_file(struct report_files *files, unsigned kind, struct sl_err *err)
{
    if (!files->wanted[kind])
        return SL_OK;
    SL_TRY(sl_stream_out_commit(&files->out[kind], err));
    files->finished_count++;
    return SL_OK;
}

static sl_rc finish_report_output(void *ctx, enum sl_report_format format, struct sl_err *err)
{
    struct report_files *files = ctx;

    SL_TRY(finish_file(files, format, err));
    if (format != SL_REPORT_CSV || files->workbook == NULL)
        return SL_OK;
    SL_TRY(sl_workbook_end(files->workbook, err));
    return finish_file(files, KIND_WORKBOOK, err);
}

/* ---- Choosing the output files ---- */

static sl_rc check_output_folder(struct sl *sl, const char *dir, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    SL_AUTO_FD fd = { os, os->open(os->self, SL_OS_CWD, dir, O_PATH | O_DIRECTORY, 0, 0) };

    return fd.fd >= 0 ? sl_private_path_check(sl, dir, err)
                      : sl_fail(err, SL_E_USAGE,
                                _("cannot write the report: '%s' is not an accessible folder"),
                                sl_printable(dir).text);
}

sl_rc sl_report_check_destination(struct sl *sl, const struct sl_offload_args *args,
                                  const char *card, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);

    if (args->report.dir == NULL && args->report.pictures)
        return sl_fail(
            err, SL_E_USAGE,
            _("--report-pictures applies to a local copy of the report: add --report DIR\n"
              "  the report stored at the keepers always includes its pictures"));
    if (args->report.dir == NULL)
        return SL_OK;
    struct sl_err cause = { 0 };
    bool is_within = false;
    const sl_rc rc = check_output_folder(sl, args->report.dir, &cause);
    /* A folder on this very card is refused there too, but has a clearer message here. */
    if (rc == SL_OK || rc == SL_E_REFUSED)
        SL_TRY(sl_file_is_within_folder(os, args->report.dir, card, &is_within, err));
    if (is_within)
        return sl_fail(
            err, SL_E_USAGE,
            _("cannot write the report to '%s': it is on the card, which must not be changed\n"
              "  choose a folder on another disk"),
            sl_printable(args->report.dir).text);
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}

/* Builds "A001.html" or "A001 (2).html". Roll names contain no spaces, so the second form cannot
 * belong to another roll. */
static sl_rc format_report_path(const char *dir, const char *roll, unsigned number, unsigned kind,
                                char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    char suffix[24] = "";

    if (number > 1)
        (void)snprintf(suffix, sizeof suffix, " (%u)", number);
    int len = snprintf(ret, SL_PATH_MAX + 1, "%s/%s%s.%s", dir, roll, suffix, file_extension(kind));
    return len > 0 && (unsigned)len <= SL_PATH_MAX
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("the path of the report is too long"));
}

/* A card may be offloaded repeatedly until it is safe. Each run gets a new report number, so that
 * no report is overwritten. All formats of one report share the number. */
static sl_rc create_numbered_files(struct report_files *files, const char *dir, const char *roll,
                                   struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(files->sl);
    char path[SL_PATH_MAX + 1], name[SL_NAME_MAX + 1];
    unsigned number = 0;
    struct stat st;

    if (sl_windows_escape_name(os, roll, name))
        sl_warn(files->sl, NULL,
                _("Windows cannot use '%s' in a file name, so '%s' is used instead"), roll, name);
    for (bool exists = true; exists;) {
        exists = false;
        number++;
        for (unsigned k = 0; k < OUTPUT_KINDS; k++) {
            SL_TRY(format_report_path(dir, name, number, k, path, err));
            exists |= os->fstatat(os->self, SL_OS_CWD, path, &st) == 0;
        }
    }
    for (unsigned k = 0; k < OUTPUT_KINDS; k++) {
        if (!files->wanted[k])
            continue;
        SL_TRY(format_report_path(dir, name, number, k, path, err));
        SL_TRY(sl_stream_out_prepare(files->sl, path, false, &files->out[k], err));
        SL_TRY(sl_stream_out_open(files->sl, &files->out[k], err));
    }
    return SL_OK;
}

/* ---- A report written during an offload ---- */

struct sl_report_local {
    struct report_files files;
    struct sl_report_receiver receiver;
};

void sl_report_local_free(struct sl_report_local *local)
{
    if (local == NULL)
        return;
    struct report_files *files = &local->files;
    for (unsigned k = 0; k < OUTPUT_KINDS && files->finished_count == OUTPUT_KINDS; k++)
        sl_log(files->sl, SL_LEVEL_INFO, _("report: '%s'"), files->out[k].display_name.text);
    report_files_clear(files);
    free(local);
}

/* The report files are created first, so that a write error appears before hours are spent reading
 * the card. */
sl_rc sl_report_local_new_if_wanted(struct sl *sl, struct sl_offload_args *args,
                                    struct sl_report_local **ret, struct sl_err *err)
{
    SL_TRY(sl_report_check_destination(sl, args, args->card, err));
    if (args->report.dir == NULL || args->dry_run)
        return SL_OK;
    SL_AUTO_FREE(report_local) *local = calloc(1, sizeof *local);
    SL_TRY(sl_check_alloc(local, err));
    local->files = (struct report_files){ .sl = sl, .wanted = { true, true, true, true } };
    local->receiver = (struct sl_report_receiver){ .ctx = &local->files,
                                                   .put = write_report_text,
                                                   .end = finish_report_output,
                                                   .pictures = args->report.pictures };
    SL_TRY(create_numbered_files(&local->files, args->report.dir, args->roll, err));
    args->report_output = &local->receiver;
    *ret = SL_TAKE(local);
    return SL_OK;
}

sl_rc sl_report_offload_with_local_report(struct sl *sl, const struct sl_offload_args *args,
                                          struct sl_verdict *verdict, struct sl_err *err)
{
    SL_AUTO_FREE(report_local) *local = NULL;
    struct sl_offload_args run = *args;

    SL_TRY(sl_report_local_new_if_wanted(sl, &run, &local, err));
    return sl_offload_run(&run, verdict, err);
}

/* ---- A report fetched from the keepers ---- */

struct report_fetch {
    struct sl_restore_args args;
    struct sl_report_copy copies[SL_REPORT_FORMATS];
    struct sl_report_roll_status status;
};

unsigned sl_report_format_from_path(struct sl_view path)
{
    unsigned kind = 0;

    for (; kind < SL_REPORT_FORMATS; kind++) {
        const char *extension = sl_report_format_name(kind);
        size_t len = strlen(extension);
        if (path.len > len && path.at[path.len - len - 1] == '.' &&
            memcmp(path.at + path.len - len, extension, len) == 0)
            break;
    }
    return kind;
}

static sl_rc copy_stored_report_bytes(void *ctx, struct sl_view path, struct sl_view bytes,
                                      struct sl_err *err)
{
    struct report_fetch *fetch = ctx;
    unsigned kind = sl_report_format_from_path(path);

    return kind < SL_REPORT_FORMATS
               ? sl_report_copy_put_with_verdict(&fetch->copies[kind], bytes, err)
               : SL_OK;
}

static sl_rc finish_stored_report_copy(void *ctx, struct sl_view path, struct sl_err *err)
{
    struct report_fetch *fetch = ctx;
    unsigned kind = sl_report_format_from_path(path);

    return kind < SL_REPORT_FORMATS ? sl_report_copy_end(&fetch->copies[kind], err) : SL_OK;
}

/* Returns SL_OK whenever the roll has a verdict, even if it is unsafe or damaged. */
static sl_rc get_known_verdict(const struct sl_audit_args *args, const struct sl_roll *roll,
                               struct sl_checked *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    sl_rc rc = sl_roll_lookup_known_verdict(args, roll, ret, &cause);

    return rc == SL_OK || rc == SL_E_UNSAFE || rc == SL_E_BROKEN ? SL_OK
                                                                 : sl_fail_from(err, rc, &cause);
}

/* A card that was offloaded again has another roll, perhaps with more files. The card is safe to
 * format only when all its rolls are. The caller frees *ret, even after a failure. */
static sl_rc find_unsafe_rolls_of_card(const struct sl_audit_args *args, const struct sl_roll *roll,
                                       struct sl_checked *checked, char (**ret)[SL_ROLL_NAME_TEXT],
                                       size_t *count, struct sl_err *err)
{
    char roll_path[2 * SL_ALIAS_MAX + 32];
    SL_AUTO_CLEAR(same_card) card = { 0 };

    (void)snprintf(roll_path, sizeof roll_path, "%s/%s", args->vault->lockers[roll->locker].alias,
                   roll->name);
    SL_TRY(sl_same_card_find_rolls(args, roll, &card, err));
    *ret = calloc(card.count + 1, sizeof **ret);
    SL_TRY(sl_check_alloc(*ret, err));
    for (size_t i = 0; i < card.count; i++) {
        const struct sl_roll candidate = sl_journal_roll_at(args->journal, card.rolls[i]);
        if (candidate.index == roll->index ||
            !sl_roll_name_matches(args->journal, &candidate, roll_path))
            continue;
        SL_TRY(get_known_verdict(args, &candidate, checked, err));
        if (!checked->verdict.safe)
            memcpy((*ret)[(*count)++], candidate.name, sizeof candidate.name);
    }
    return SL_OK;
}

sl_rc sl_report_get_roll_verdict(const struct sl_audit_args *args, const struct sl_roll *roll,
                                 struct sl_report_roll_status *ret, struct sl_err *err)
{
    struct sl_checked *checked = &ret->checked;
    struct sl_audit_args card_args = *args;
    sl_rc rc = SL_OK;

    if (roll->locker >= 0)
        rc = find_unsafe_rolls_of_card(args, roll, checked, &card_args.later_rolls,
                                       &card_args.later_roll_count, err);
    if (rc == SL_OK)
        rc = get_known_verdict(&card_args, roll, checked, err);
    free(card_args.later_rolls);
    SL_TRY(rc);
    ret->verdict = (struct sl_report_verdict){ .verdict = &checked->verdict,
                                               .roll = roll->name,
                                               .verified_keepers = ret->verified_keepers,
                                               .unplugged = checked->unplugged };
    for (unsigned i = 0; i < checked->keeper_count; i++)
        if (checked->keepers[i].verified)
            ret->verified_keepers[ret->verdict.verified_count++] = checked->keepers[i].alias;
    return SL_OK;
}

static sl_rc select_output_kinds(const struct sl_report_output *job, bool wanted[OUTPUT_KINDS],
                                 struct sl_err *err)
{
    const char *kind = job->kind != NULL ? job->kind : job->out == NULL ? "html" : NULL;
    bool any = false;

    for (unsigned k = 0; k < OUTPUT_KINDS; k++) {
        wanted[k] = kind == NULL || strcmp(kind, file_extension(k)) == 0;
        any |= wanted[k];
    }
    if (any && job->pictures && !wanted[SL_REPORT_HTML])
        return sl_fail(err, SL_E_USAGE, _("only the HTML report has pictures: use --kind html"));
    return any ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("the kind of report must be html, csv, json or xlsx, not '%s'"),
                         sl_printable(kind).text);
}

sl_rc sl_report_resolve_options(struct sl *sl, const struct sl_report_output *job,
                                bool wanted[SL_REPORT_FORMATS], struct sl_err *err)
{
    bool outputs[OUTPUT_KINDS];

    if (job->out != NULL)
        SL_TRY(check_output_folder(sl, job->out, err));
    SL_TRY(select_output_kinds(job, outputs, err));
    memcpy(wanted, outputs, SL_REPORT_FORMATS * sizeof *wanted);
    wanted[SL_REPORT_CSV] |= outputs[KIND_WORKBOOK];
    return SL_OK;
}

static sl_rc open_report_outputs(const struct sl_report_output *job, const char *name,
                                 struct report_files *files, struct sl_err *err)
{
    SL_TRY(select_output_kinds(job, files->wanted, err));
    if (job->out != NULL)
        return create_numbered_files(files, job->out, name, err);
    for (unsigned k = 0; k < OUTPUT_KINDS; k++)
        if (files->wanted[k])
            SL_TRY(sl_stream_out_prepare(files->sl, NULL, false, &files->out[k], err));
    return SL_OK;
}

sl_rc sl_report_write_outputs(struct sl *sl, const struct sl_report_output *job, const char *name,
                              sl_report_writer *writer, void *ctx, struct sl_report_files *ret,
                              struct sl_err *err)
{
    struct report_files *files = calloc(1, sizeof *files);

    SL_TRY(sl_check_alloc(files, err));
    files->sl = sl;
    sl_rc rc = open_report_outputs(job, name, files, err);
    if (rc == SL_OK)
        rc = writer(ctx,
                    &(struct sl_report_receiver){ files, write_report_text, finish_report_output,
                                                  job->pictures },
                    err);
    for (unsigned k = 0; k < OUTPUT_KINDS && rc == SL_OK; k++)
        if (files->wanted[k] && files->out[k].uses_part_file)
            (void)snprintf(ret->files[ret->count++], sizeof ret->files[0], "%s",
                           files->out[k].path);
    report_files_clear(files);
    free(files);
    return rc;
}

struct sl_audit_args sl_report_make_audit_args(struct sl *sl, const struct sl_production *prod,
                                               struct sl_journal *j,
                                               const struct sl_report_output *job,
                                               struct sl_err *unlock_problem)
{
    sl_quorum_format_too_few_accepted_warning(prod->vault, j, unlock_problem);
    return (struct sl_audit_args){ .os = sl_context_os(sl),
                                   .unlock_problem = unlock_problem,
                                   .only_key = sl_copies_is_only_key(prod->home, prod->vault),
                                   .reporter = &prod->reporter,
                                   .home = prod->home,
                                   .vault = prod->vault,
                                   .journal = j,
                                   .find_keepers_on_cards = sl_roll_lookup_keepers_on_cards,
                                   .one_thread = job->one_thread,
                                   .low_memory = job->at.low_memory };
}

static sl_rc copy_report_with_verdict(void *ctx, const struct sl_report_receiver *sink,
                                      struct sl_err *err)
{
    struct report_fetch *fetch = ctx;
    struct sl_restore_generated_sink reader = { fetch, copy_stored_report_bytes,
                                                finish_stored_report_copy };

    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        fetch->copies[k] = sl_report_copy_init(k, &fetch->status.verdict, sink);
    sl_rc rc = sl_restore_stream_generated(&fetch->args, SL_MANIFEST_REPORT, &reader, err);
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        sl_report_copy_clear(&fetch->copies[k]);
    return rc;
}

sl_rc sl_report_fetch_resolved(struct sl *sl, const struct sl_production *prod,
                               struct sl_journal *j, const struct sl_report_output *job,
                               const struct sl_production_path *path, struct sl_report_files *ret,
                               struct sl_err *err)
{
    struct sl_err unlock_problem = { 0 };

    if (path->roll == NULL || path->subpath.len > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a report needs a locker and a roll, such as camera/A001"));
    SL_TRY(sl_production_require_unlocked(prod, path->locker, err));
    sl_revoked_roll_warn(sl, j, path->roll);
    const struct sl_audit_args audit_args =
        sl_report_make_audit_args(sl, prod, j, job, &unlock_problem);
    struct report_fetch *fetch = calloc(1, sizeof *fetch);
    SL_TRY(sl_check_alloc(fetch, err));
    fetch->args = sl_restore_setup_args(sl, prod, j, path->roll);
    fetch->args.one_thread = job->one_thread;
    sl_rc rc = sl_report_get_roll_verdict(&audit_args, path->roll, &fetch->status, err);
    if (rc == SL_OK)
        rc = sl_report_write_outputs(sl, job, path->roll->name, copy_report_with_verdict, fetch,
                                     ret, err);
    if (rc == SL_OK) {
        ret->verdict = fetch->status.checked.verdict;
        ret->unplugged = fetch->status.checked.unplugged;
    }
    free(fetch);
    return rc;
}
