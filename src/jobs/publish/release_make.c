/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release make DIR` command: lists the files of a finished film in place, asks the trustees to
 * sign the list, and refuses to finish if a file has changed since. Any member can continue a
 * release that another began.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "base/system_files.h"
#include "home/issued_pages.h"
#include "journal/news_count.h"
#include "publish/letter_files.h"
#include "publish/release_details.h"
#include "publish/release_extras.h"
#include "publish/release_findings.h"
#include "publish/sign_text.h"
#include "signing/release.h"
#include "user_files/files.h"

struct release_builder {
    const struct sl_release_make *job;
    const struct sl_sign_options *options;
    struct sl_release_made *ret;
    struct sl_release_folder folder;
    struct sl_sign_collector collector;
    struct sl_release *list;
    struct sl_buf text;
    /* the standard files that this command adds to every release */
    struct sl_release_file extra_files[3];
    unsigned extra_count;
    bool by_former_trustees; /* the release is signed by trustees who have since been replaced */
    bool warned_about_mtime, warned_about_checksums, warned_about_hidden;
};

#define RESTART_HINT _("To start the release again, remove RELEASE.txt.")

/* ---- listing the film's files ---- */

/* Recognises the ".part" file that an interrupted run left while writing RELEASE.txt or a related
 * text. The next run that writes that text replaces it. */
static bool is_leftover_part_file(const char *path)
{
    char final_name[SL_RELEASE_PATH_MAX + 1];
    size_t len = strlen(path), suffix_len = strlen(".part");

    if (len <= suffix_len || len - suffix_len >= sizeof final_name ||
        strcmp(path + len - suffix_len, ".part") != 0)
        return false;
    memcpy(final_name, path, len - suffix_len);
    final_name[len - suffix_len] = '\0';
    return sl_release_is_metadata_path(final_name);
}

/* A Mac writes such files whenever its user looks at the folder, and does not show them. */
static bool skip_if_hidden_by_system(struct release_builder *builder, const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;

    if (name[0] != '.' || !sl_system_files_match_name(name))
        return false;
    if (!builder->warned_about_hidden)
        sl_warn(builder->folder.sl, SL_TAG("release-hidden-files", .file = sl_printable(path).text),
                _("hidden system files such as '%s' are not part of the release, and were not "
                  "searched for names"),
                sl_printable(path).text);
    builder->warned_about_hidden = true;
    return true;
}

static bool skip_if_not_film(struct release_builder *builder, const char *path,
                             const struct stat *st)
{
    if (!S_ISREG(st->st_mode) || !sl_release_is_backup_checksum_file(path))
        return sl_release_is_metadata_path(path) || is_leftover_part_file(path) ||
               skip_if_hidden_by_system(builder, path);
    if (!builder->warned_about_checksums)
        sl_warn(
            builder->folder.sl, SL_TAG("release-has-checksums"),
            _("the folder 'ascmhl' has the checksums of a backup, and is not part of the release\n"
              "  it shows the roll's name and the time of the backup: you can leave it out when "
              "you send the film"));
    builder->warned_about_checksums = true;
    return true;
}

/* RELEASE-1: the list names every file except the texts about the release and their signatures. */
static sl_rc add_file_to_release_list(void *ctx, const char *path, const struct stat *st,
                                      struct sl_err *err)
{
    struct release_builder *builder = ctx;
    struct sl_release *r = builder->list;

    if (skip_if_not_film(builder, path, st))
        return SL_OK;
    if (!S_ISREG(st->st_mode))
        return sl_fail_as(err, SL_E_USAGE, SL_TAG(S_ISLNK(st->st_mode) ? NULL : "wrong-file"),
                          S_ISLNK(st->st_mode)
                              ? _("'%s' is a link: replace it with the file itself, or remove it")
                              : _("'%s' is not a regular file: remove it"),
                          sl_printable(path).text);
    SL_TRY(sl_release_check_portable_path(sl_view_of(path), err));
    if (r->file_count == SL_RELEASE_FILES_MAX)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("release-too-many-files"),
            _("a release can have at most %u files, and this folder has more: pack many "
              "files into one archive"),
            SL_RELEASE_FILES_MAX);
    (void)snprintf(r->files[r->file_count++].path, sizeof r->files->path, "%s", path);
    builder->folder.progress.all_bytes += (uint64_t)st->st_size;
    builder->folder.progress.all_files++;
    return SL_OK;
}

static int compare_files_by_path(const void *a, const void *b)
{
    return strcmp(((const struct sl_release_file *)a)->path,
                  ((const struct sl_release_file *)b)->path);
}

/* ---- the extra files ---- */

/* Returns SL_E_USAGE if a different file already has that name. */
static sl_rc write_generated_release_file(struct release_builder *builder, const char *name,
                                          struct sl_view text, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    bool is_same = false;

    SL_TRY(sl_release_folder_path(&builder->folder, name, path, err));
    SL_TRY(sl_letter_file_equals(builder->folder.sl, path, text, &is_same, err));
    if (!is_same)
        SL_TRY(builder->job->dry_run ? sl_file_must_be_new(builder->folder.sl, path, err)
                                     : sl_file_write_new(builder->folder.sl, path, text, err));
    struct sl_release_file *extra = &builder->extra_files[builder->extra_count++];
    (void)snprintf(extra->path, sizeof extra->path, "%s", name);
    sl_sha256_of(text, extra->sha256);
    return SL_OK;
}

/* If this key folder has distributed a voice.html before, for example to festivals, the release
 * gets the same page. */
static sl_rc write_verification_page(struct release_builder *builder, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);
    const struct sl_production *prod = &builder->collector.prod;
    const struct sl_signers_job job = { .out = builder->folder.path,
                                        .dry_run = builder->job->dry_run };

    SL_TRY(sl_sign_get_verification_page(builder->folder.sl, &job, prod->home, prod->vault->person,
                                         sl_buf_view(&builder->collector.signers_state.file), &page,
                                         err));
    if (page.len == 0) {
        sl_log(builder->folder.sl, SL_LEVEL_INFO,
               _("this program was built without the verification page (voice.html), so the "
                 "release does not include it"));
        return SL_OK;
    }
    sl_rc rc = write_generated_release_file(builder, "voice.html", sl_buf_view(&page), err);
    return rc != SL_E_USAGE
               ? rc
               : sl_fail_as(
                     err, rc, SL_TAG("file-exists", .file = "voice.html"),
                     _("'voice.html' in the film's folder is not your page for verifying "
                       "signatures: remove it, so that Safelight can write your page there"));
}

static sl_rc matches_folder_signers_file(void *ctx, const struct sl_signers_state *signers_state,
                                         bool *ret, struct sl_err *err)
{
    const struct release_builder *builder = ctx;
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_release_folder_path(&builder->folder, "VOICE.txt", path, err));
    return sl_letter_file_equals(builder->folder.sl, path, sl_buf_view(&signers_state->file), ret,
                                 err);
}

/* VOICE-15: the previous trustees' signatures let a recipient who has their signers file verify the
 * new one. */
static sl_rc write_handover_signatures(struct release_builder *builder, struct sl_err *err)
{
    struct sl_sign_handover_count handover;
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_release_folder_path(&builder->folder, "VOICE.txt", path, err));
    SL_TRY(sl_sign_collect_old_trustees_signatures(&builder->collector, path, builder->job->dry_run,
                                                   &handover, err));
    if (handover.signers < handover.need)
        sl_warn(builder->folder.sl, SL_TAG("handover-unsigned"),
                _("only %u of the %u previous trustees needed have signed the new signers file: "
                  "people who have the old one cannot verify this film yet"),
                handover.signers, handover.need);
    return SL_OK;
}

/* A release that was started before the trustees were replaced still belongs to the trustees of
 * that time. */
static sl_rc prepare_signers(struct release_builder *builder, struct sl_err *err)
{
    uint32_t current_epoch = builder->collector.signers_state.quorum.epoch;

    if (current_epoch == 0)
        return SL_OK;
    if (builder->folder.list_was_read)
        SL_TRY(sl_sign_select_signers_file(&builder->collector, matches_folder_signers_file,
                                           builder, err));
    builder->by_former_trustees = builder->collector.signers_state.quorum.epoch < current_epoch;
    return builder->by_former_trustees ? SL_OK : write_handover_signatures(builder, err);
}

/* These files are for recipients who have no signers file. Anybody who was given one earlier uses
 * that one. */
static sl_rc write_verification_aids(struct release_builder *builder, struct sl_err *err)
{
    sl_rc rc = write_generated_release_file(
        builder, "VOICE.txt", sl_buf_view(&builder->collector.signers_state.file), err);
    if (rc == SL_E_USAGE)
        return sl_fail_as(err, rc, SL_TAG("file-exists", .file = "VOICE.txt"),
                          _("'VOICE.txt' is not the film-makers' signers file: remove it"));
    SL_TRY(rc);
    SL_TRY(write_verification_page(builder, err));
    rc = write_generated_release_file(builder, "READ-ME.txt", sl_release_read_me_text(), err);
    /* A different READ-ME.txt is the film-makers' own, and is kept. */
    return rc == SL_E_USAGE ? SL_OK : rc;
}

/* ---- hashing and searching the files in one pass ---- */

/* RELEASE-2: a file's time must reveal only the day. A failure is only a warning, because a file
 * system may not store that time, or may let only the owner set it. */
static void try_round_mtime(struct release_builder *builder, const char *path)
{
    struct sl_err cause = { 0 };

    if (builder->job->dry_run ||
        sl_release_folder_round_mtime_to_day(&builder->folder, path, &cause) == SL_OK ||
        builder->warned_about_mtime)
        return;
    builder->warned_about_mtime = true;
    sl_warn(builder->folder.sl, SL_CAUSE(&cause),
            _("%s\n"
              "  anyone who gets the folder can see when its files were made"),
            cause.text);
}

static const struct sl_release_file *find_extra_file(const struct release_builder *builder,
                                                     const char *path)
{
    for (unsigned i = 0; i < builder->extra_count; i++)
        if (strcmp(builder->extra_files[i].path, path) == 0)
            return &builder->extra_files[i];
    return NULL;
}

/* A dry run writes no extra files, but its list must be the one that would be signed. */
static sl_rc list_unwritten_extra_files(struct release_builder *builder, struct sl_err *err)
{
    const struct stat regular = { .st_mode = S_IFREG };

    for (unsigned i = 0; i < builder->extra_count; i++)
        if (sl_release_find_file(builder->list, builder->extra_files[i].path) == NULL)
            SL_TRY(add_file_to_release_list(builder, builder->extra_files[i].path, &regular, err));
    return SL_OK;
}

static sl_rc prepare_film_files(struct release_builder *builder, struct sl_err *err)
{
    SL_AUTO_FREE(release_findings) *findings = NULL;

    SL_TRY(sl_release_findings_new(&builder->collector, builder->job, &findings, err));
    for (size_t i = 0; i < builder->list->file_count; i++) {
        struct sl_release_file *f = &builder->list->files[i];
        const struct sl_release_file *extra = find_extra_file(builder, f->path);
        if (extra == NULL)
            SL_TRY(
                sl_release_findings_scan_file(findings, &builder->folder, f->path, f->sha256, err));
        else if (builder->job->dry_run)
            *f = *extra;
        else
            SL_TRY(sl_release_folder_scan_file(&builder->folder, f->path, NULL, f->sha256, err));
        if (findings->first.rc == SL_OK)
            try_round_mtime(builder, f->path);
    }
    return sl_release_findings_conclude(findings, err);
}

/* ---- starting a release ---- */

static sl_rc write_release_list(struct release_builder *builder, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_release_folder_path(&builder->folder, SL_RELEASE_LIST_FILE, path, err));
    SL_TRY(sl_file_write_new(builder->folder.sl, path, sl_buf_view(&builder->text), err));
    builder->ret->written = true;
    return SL_OK;
}

static sl_rc check_list_is_expected(const struct release_builder *builder, struct sl_err *err)
{
    char sha256[2 * SL_SHA256_BYTES + 1];

    sl_letter_sha256_hex(sl_buf_view(&builder->text), sha256);
    if (builder->options->expect == NULL || strcmp(builder->options->expect, sha256) == 0)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("release-not-as-shown"),
                      _("nobody was asked: the list of the film's files is not the expected one"));
}

static sl_rc hash_files_into_new_release_list(struct release_builder *builder, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) trial_text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);

    SL_TRY(sl_release_details_set(builder->list, builder->job, err));
    SL_TRY(write_verification_aids(builder, err));
    SL_TRY(sl_release_folder_walk(&builder->folder, add_file_to_release_list, builder, err));
    SL_TRY(list_unwritten_extra_files(builder, err));
    qsort(builder->list->files, builder->list->file_count, sizeof *builder->list->files,
          compare_files_by_path);
    /* Encoding the list now finds errors in it before hours are spent reading the files. */
    SL_TRY(sl_release_write(builder->list, &trial_text, err));
    SL_TRY(prepare_film_files(builder, err));
    SL_TRY(sl_release_write(builder->list, &builder->text, err));
    SL_TRY(check_list_is_expected(builder, err));
    return builder->job->dry_run || builder->job->if_silent > 0 ? SL_OK
                                                                : write_release_list(builder, err);
}

/* ---- resuming a release ---- */

static bool option_differs(const char *given, const char *stored)
{
    return given != NULL && strcmp(given, stored) != 0;
}

static sl_rc load_existing_release_list(struct release_builder *builder, struct sl_err *err)
{
    const struct sl_release_make *job = builder->job;
    const struct sl_release *r = builder->list;
    char path[SL_PATH_MAX + 1];

    SL_TRY(sl_release_folder_path(&builder->folder, SL_RELEASE_LIST_FILE, path, err));
    SL_TRY(sl_letter_read_as_utf8(builder->folder.sl, path, &builder->text, err));
    sl_rc rc = sl_release_read(sl_buf_view(&builder->text), builder->list, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("reading RELEASE.txt; to start again, remove that file"));
    bool differs = option_differs(job->film, r->film) || option_differs(job->cut, r->cut) ||
                   option_differs(job->not_before, r->not_before) ||
                   (job->contact_count > 0 && job->contact_count != r->contact_count);
    for (size_t i = 0; i < job->contact_count && !differs; i++)
        differs = option_differs(job->contacts[i], r->contacts[i]);
    if (differs)
        return sl_fail(err, SL_E_USAGE,
                       _("RELEASE.txt already has another title, date or other detail of the film "
                         "than this command gives. %s"),
                       RESTART_HINT);
    builder->folder.list_was_read = true;
    return check_list_is_expected(builder, err);
}

static sl_rc refuse_unlisted_file(void *ctx, const char *path, const struct stat *st,
                                  struct sl_err *err)
{
    struct release_builder *builder = ctx;

    if (sl_release_find_file(builder->list, path) != NULL || skip_if_not_film(builder, path, st))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("release-file-added", .file = sl_printable(path).text),
        _("'%s' was added after RELEASE.txt was written, and would not be signed: remove it. %s"),
        sl_printable(path).text, RESTART_HINT);
}

/* Until enough trustees have signed, `hash_all` is false. Then only the files that were written
 * since the list was made are hashed. */
static sl_rc verify_files_unchanged(struct release_builder *builder, bool hash_all,
                                    struct sl_err *err)
{
    struct sl_progress *progress = &builder->folder.progress;
    uint8_t actual[SL_SHA256_BYTES];

    SL_TRY(sl_release_folder_walk(&builder->folder, refuse_unlisted_file, builder, err));
    for (size_t i = 0; i < builder->list->file_count; i++)
        progress->all_bytes +=
            hash_all ? sl_release_folder_file_size(&builder->folder, builder->list->files[i].path)
                     : 0;
    progress->all_files = hash_all ? builder->list->file_count : 0;
    for (size_t i = 0; i < builder->list->file_count; i++) {
        const struct sl_release_file *f = &builder->list->files[i];
        if (!hash_all && sl_release_folder_file_seems_unchanged(&builder->folder, f->path))
            continue;
        sl_rc rc = sl_release_folder_scan_file(&builder->folder, f->path, NULL, actual, err);
        if (rc != SL_OK && rc != SL_E_MISSING)
            return rc;
        if (rc != SL_OK || !sl_constant_time_equal(actual, f->sha256, sizeof actual))
            return sl_fail_as(err, SL_E_REFUSED, SL_TAG("release-file-changed", .file = f->path),
                              rc == SL_OK ? _("%s changed after RELEASE.txt was written. %s")
                                          : _("%s disappeared after RELEASE.txt was written. %s"),
                              f->path, RESTART_HINT);
    }
    return SL_OK;
}

/* ---- requesting the signatures ---- */

/* Journal entries are permanent, so nobody can change the waiting period of a request. The same
 * files and details give the same list, so a new request needs different details. */
static sl_rc check_waiting_period_allowed(const struct release_builder *builder, struct sl_err *err)
{
    const struct sl_sign_collector *collector = &builder->collector;
    bool requested_by_me = false;

    if (builder->job->if_silent == 0)
        return SL_OK;
    if (collector->journal != NULL &&
        sl_sign_text_is_requested(collector->prod.vault, collector->journal,
                                  sl_buf_view(&builder->text), &requested_by_me))
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("release-already-asked"),
            _("the trustees have already been asked to sign this release, and its "
              "waiting time cannot be changed\n"
              "  to collect their signatures, run this without --if-silent\n"
              "  to start again, remove RELEASE.txt and give this version of the film "
              "another name: --cut"));
    if (builder->folder.list_was_read)
        return sl_fail(
            err, SL_E_USAGE,
            _("this release cannot be made to wait for missed check-ins (--if-silent): its "
              "RELEASE.txt already exists, and anyone can ask the trustees to sign it at once. %s"),
            RESTART_HINT);
    return SL_OK;
}

static sl_rc request_release_signatures(struct release_builder *builder, struct sl_err *err)
{
    struct sl_signed_text *result = &builder->ret->list;
    struct sl_sign_text_args args = { .body = { .purpose = SL_TEXT_RELEASE,
                                                .wait_days = (uint16_t)builder->job->if_silent,
                                                .text = sl_buf_view(&builder->text) },
                                      .path = result->text,
                                      .options = *builder->options,
                                      .dry_run = builder->job->dry_run };

    SL_TRY(sl_release_folder_path(&builder->folder, SL_RELEASE_LIST_FILE, result->text, err));
    sl_letter_sha256_hex(args.body.text, result->sha256);
    SL_TRY(check_waiting_period_allowed(builder, err));
    /* Exit code 0 must mean that the film can be published, so too few signatures are an error
     * here. */
    sl_rc rc = sl_sign_require_signatures(&builder->collector, &args, result, err);
    /* VOICE-14: replaced trustees sign no more releases, so waiting for them is useless. */
    if (rc == SL_E_RETRY && builder->by_former_trustees)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("release-trustees-replaced"),
            _("new trustees sign for the film-makers now, and only %u of the %u "
              "previous trustees needed had signed this release\n"
              "  to ask the new ones, remove RELEASE.txt, the signers file (VOICE.txt), "
              "their .sig files and voice.html"),
            result->signers, result->need);
    /* Anybody who finds RELEASE.txt can request its signatures without a waiting period. So with
     * --if-silent it is written only after the keepers have the request. */
    if (builder->job->if_silent > 0 && !builder->job->dry_run && (result->asked || rc == SL_OK))
        SL_TRY(write_release_list(builder, err));
    return rc;
}

/* RELEASE-2: the files must not reveal at what time the list was written or each signature was
 * collected. */
static void round_signature_mtimes(struct release_builder *builder)
{
    static const char *const stems[] = { "RELEASE", "VOICE" };
    char name[32];

    try_round_mtime(builder, SL_RELEASE_LIST_FILE);
    for (unsigned i = 0; i < 2 * SL_TRUSTEES_MAX; i++) {
        (void)snprintf(name, sizeof name, "%s.%u.sig", stems[i % 2], i / 2 + 1);
        if (!sl_path_is_absent(sl_context_os(builder->folder.sl), builder->folder.fd, name))
            try_round_mtime(builder, name);
    }
}

static sl_rc make_release(struct release_builder *builder, struct sl_err *err)
{
    bool resuming = false;

    if (builder->job->if_silent > UINT16_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("%u days without a check-in is too long a wait: give a smaller number to "
                         "--if-silent"),
                       builder->job->if_silent);
    if (builder->job->if_silent > 0 && builder->collector.journal == NULL && !builder->job->dry_run)
        return sl_fail(err, SL_E_RETRY,
                       _("no keeper answers, so the trustees cannot be sent your request to sign "
                         "the release if your check-ins stop: nothing was written"));
    if (builder->job->if_silent > 0 && sl_news_count_servers(builder->collector.prod.vault) == 0)
        sl_warn(builder->folder.sl, SL_TAG("silence-needs-server"),
                _("this production has no server, so trustees abroad can neither see your "
                  "check-ins nor count the days without one\n"
                  "  add a server, or agree with them on how else they will hear from you"));
    SL_TRY(sl_release_folder_has_file(&builder->folder, SL_RELEASE_LIST_FILE, &resuming, err));
    SL_TRY(sl_release_new(&builder->list, err));
    SL_TRY(resuming ? load_existing_release_list(builder, err)
                    : hash_files_into_new_release_list(builder, err));
    builder->ret->files = builder->list->file_count;
    if (resuming)
        SL_TRY(verify_files_unchanged(builder, false, err));
    SL_TRY(prepare_signers(builder, err));
    SL_TRY(request_release_signatures(builder, err));
    if (resuming)
        SL_TRY(verify_files_unchanged(builder, true, err));
    round_signature_mtimes(builder);
    return SL_OK;
}

sl_rc sl_make_release(struct sl *sl, const struct sl_release_make *job,
                      const struct sl_sign_options *options, struct sl_release_made *ret,
                      struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    struct sl_release_make completed_job = *job;
    struct sl_release_details details;
    struct release_builder builder = { .job = &completed_job,
                                       .options = options,
                                       .ret = ret,
                                       .text = sl_buf_upto(SL_LETTER_BUFFER_SIZE) };

    *ret = (struct sl_release_made){ 0 };
    sl_rc rc = sl_release_folder_open(sl, job->folder, "release make", &builder.folder, err);
    if (rc == SL_OK)
        rc = sl_sign_collector_open(sl, &job->at, &builder.collector, err);
    if (rc == SL_OK && options->details != NULL)
        rc = sl_release_details_read(sl, options->details, &details, &completed_job, err);
    if (rc == SL_OK)
        rc = make_release(&builder, err);
    ret->bytes = builder.folder.progress.done_bytes;
    sl_buf_clear(&builder.text);
    sl_release_free(builder.list);
    sl_sign_collector_clear(&builder.collector);
    sl_release_folder_clear(&builder.folder);
    return rc;
}
