/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight scrub`: makes copies of files without metadata, one at a time, in a separate folder.
 * media/ does the decoding and encoding.
 */
#include <errno.h>
#include <fcntl.h>
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "media/sandbox.h"
#include "media/scrub.h"
#include "user_files/private_path.h"
#include "user_files/stream.h"

/* Every copy, and the output folder, gets the date 2000-01-01, which FAT can store too. */
#define FIXED_DATE_S 946684800

_Static_assert(sizeof((struct sl_scrubbed_file){ 0 }.notes) ==
                   sizeof((struct sl_media_scrub_plan){ 0 }.notes),
               "notes are copied whole");

struct scrubber {
    struct sl *sl;
    const struct sl_scrub *job;
    struct sl_scrubbed *result;
    struct sl_reporter reporter;
    struct sl_progress progress;
    uint64_t done_bytes, file_bytes; /* total size of the earlier files; size of the current file */
    uint64_t frames;                 /* number of frames in the current file */
    struct sl_stream_out out;        /* the copy of the current file */
    uint64_t out_bytes;
    bool created_folder;
};

/* ---- Reporting progress and checking for cancellation ---- */

static bool is_cancelled(void *ctx)
{
    const struct scrubber *s = ctx;

    return sl_check_cancelled(s->sl, NULL) != SL_OK;
}

static void report_progress(struct scrubber *s, uint64_t file_done_bytes)
{
    s->progress.done_bytes = s->done_bytes + file_done_bytes;
    sl_log_progress(s->sl, &s->progress);
}

static void report_frame_progress(void *ctx, uint64_t frames)
{
    struct scrubber *s = ctx;
    double fraction = s->frames > 0 ? (double)frames / (double)s->frames : 0;

    report_progress(s, (uint64_t)((fraction < 1 ? fraction : 1) * (double)s->file_bytes));
}

/* ---- Copying one file without its metadata ---- */

static sl_rc write_output(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct scrubber *s = ctx;

    s->out_bytes += bytes.len;
    return sl_stream_out_write(s->sl, &s->out, bytes, err);
}

/* Rewriting the file's header cannot return an error, so a failure is saved here and reported when
 * the copy ends. */
struct output_sink {
    struct scrubber *scrubber;
    int patch_errno;
};

static sl_rc write_scrubbed_bytes(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return write_output(((struct output_sink *)ctx)->scrubber, bytes, err);
}

static void rewrite_file_header(void *ctx, struct sl_view header)
{
    struct output_sink *sink = ctx;
    const struct sl_os *os = sink->scrubber->out.os;

    if (sl_os_pwrite_all(os, sink->scrubber->out.fd, header.at, header.len, 0) != 0)
        sink->patch_errno = errno;
}

/* Reads the copy back from its file and checks it, before the file gets its final name. */
static sl_rc verify_no_metadata(struct scrubber *s, const struct sl_media_scrub_plan *plan,
                                struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    SL_AUTO_FD copy = { os, os->open(os->self, SL_OS_CWD, s->out.part_path, O_RDONLY | O_NOFOLLOW,
                                     0, 0) };

    if (copy.fd < 0)
        return sl_fail_errno(err, _("the file's copy cannot be read"));
    return sl_media_scrub_verify_no_metadata(os, &s->reporter, copy.fd, plan->kind, err);
}

/* The rename failed or may not be durable. The copy is removed under either name, because the next
 * copy will get the same number. */
static sl_rc remove_failed_copy(struct scrubber *s, sl_rc rc, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);

    if (os->unlinkat(os->self, SL_OS_CWD, s->out.part_path, 0) != 0 && errno == ENOENT)
        (void)os->unlinkat(os->self, SL_OS_CWD, s->out.path, 0);
    return sl_fail(err, rc, _("the file's copy cannot be renamed to '%s'"),
                   s->out.display_name.text);
}

static sl_rc write_scrubbed_copy(struct scrubber *s, int file,
                                 const struct sl_media_scrub_plan *plan, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    const struct timespec dates[2] = { { .tv_sec = FIXED_DATE_S }, { .tv_sec = FIXED_DATE_S } };
    const struct sl_media_progress observer = { s, report_frame_progress };
    struct output_sink sink = { .scrubber = s };
    const struct sl_media_sink media_sink = { &sink, write_scrubbed_bytes, rewrite_file_header };

    SL_TRY(sl_stream_out_open(s->sl, &s->out, err));
    SL_TRY(sl_media_scrub_reencode_file(os, &s->reporter, file, plan, &media_sink, &observer, err));
    if (sink.patch_errno != 0) {
        errno = sink.patch_errno;
        return sl_fail_errno(err, _("cannot write '%s'"), s->out.display_name.text);
    }
    SL_TRY(verify_no_metadata(s, plan, err));
    if (os->futimens(os->self, s->out.fd, dates) != 0)
        return sl_fail_errno(err, _("cannot set the date of '%s'"), s->out.display_name.text);
    sl_rc rc = sl_stream_out_commit(&s->out, err);
    return rc != SL_OK && s->out.keep_part_file ? remove_failed_copy(s, rc, err) : rc;
}

static sl_rc open_source_file(struct scrubber *s, const char *path, struct sl_fd *ret,
                              struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    struct stat st;

    ret->fd = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_NOCTTY | O_NONBLOCK, 0, 0);
    if (ret->fd < 0 || os->fstat(os->self, ret->fd, &st) != 0)
        return sl_fail_errno(err, _("the file cannot be read"));
    if (S_ISDIR(st.st_mode))
        return sl_fail(err, SL_E_USAGE, _("this is a folder: give the files in it instead"));
    if (!S_ISREG(st.st_mode))
        return sl_fail(err, SL_E_USAGE, _("this path is not a regular file"));
    s->file_bytes = (uint64_t)st.st_size;
    return SL_OK;
}

static const char *media_kind_name(enum sl_media_kind kind)
{
    return kind == SL_MEDIA_VIDEO ? "film" : kind == SL_MEDIA_AUDIO ? "sound" : "picture";
}

static sl_rc copy_file_without_metadata(struct scrubber *s, struct sl_scrubbed_file *result,
                                        struct sl_err *err)
{
    SL_AUTO_FD file = { sl_context_os(s->sl), -1 };
    char path[SL_PATH_MAX + 1], name[sizeof result->name];
    const struct sl_media_track_choice choice = { s->job->picture_track, s->job->sound_track };
    struct sl_media_scrub_plan plan;

    SL_TRY(open_source_file(s, result->file, &file, err));
    SL_TRY(sl_media_scrub_make_plan(file.os, &s->reporter, file.fd, choice, &plan, err));
    (void)snprintf(name, sizeof name, "%zu.%s", s->result->made + 1,
                   sl_media_scrub_output_extension(plan.kind));
    if ((size_t)snprintf(path, sizeof path, "%s/%s", s->job->out, name) >= sizeof path)
        return sl_fail(err, SL_E_USAGE, _("the name of the folder is too long"));
    s->frames = plan.info.frames;
    s->out_bytes = 0;
    if (!s->job->dry_run) {
        SL_TRY(sl_stream_out_prepare(s->sl, path, false, &s->out, err));
        s->out.private = true;
        sl_rc rc = write_scrubbed_copy(s, file.fd, &plan, err);
        sl_stream_out_clear(&s->out);
        SL_TRY(rc);
    }
    result->kind = media_kind_name(plan.kind);
    result->bytes = s->out_bytes;
    result->frames = plan.kind == SL_MEDIA_VIDEO ? plan.info.frames : 0;
    result->sound = plan.has_audio;
    memcpy(result->notes, plan.notes, sizeof result->notes);
    memcpy(result->name, name, sizeof name);
    return SL_OK;
}

/* ---- Preparing the output folder, and scrubbing each file into it ---- */

/* The folder must be empty, so that nobody mistakes an old file for a scrubbed copy or sends it
 * with the copies. */
static sl_rc require_empty_output_folder(struct scrubber *s, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    SL_AUTO_FD dir = { os,
                       os->open(os->self, SL_OS_CWD, s->job->out, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_entry first;

    if (dir.fd < 0 && errno == ENOENT && s->job->dry_run)
        return SL_OK;
    ssize_t count = dir.fd < 0 ? -1 : os->list(os->self, dir.fd, &first, 1);
    if (count < 0)
        return sl_fail_errno(err, _("cannot use '%s' as the folder for the copies"),
                             sl_printable(s->job->out).text);
    if (count > 0)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("folder-not-empty"),
            _("'%s' is not empty\n"
              "  choose a new folder, so that no other files get mixed up with the copies"),
            sl_printable(s->job->out).text);
    return SL_OK;
}

static sl_rc prepare_scrub(struct scrubber *s, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    struct stat st;

    if (s->job->out == NULL || s->job->out[0] == '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("give a new folder for the copies without metadata: --out DIR"));
    SL_TRY(sl_private_path_check(s->sl, s->job->out, err));
    const char *problem = sl_media_sandbox_problem_text(sl_media_sandbox_check_ffmpeg_runs(os));
    if (problem != NULL)
        return sl_fail(err, SL_E_SYSTEM, _("cannot make copies on this machine: %s"), problem);
    if (!s->job->dry_run && os->mkdirat(os->self, SL_OS_CWD, s->job->out, 0700) == 0)
        s->created_folder = true;
    else if (!s->job->dry_run && errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"),
                             sl_printable(s->job->out).text);
    SL_TRY(require_empty_output_folder(s, err));
    s->progress = (struct sl_progress){ .task = "scrub", .all_files = s->job->file_count };
    for (size_t i = 0; i < s->job->file_count; i++)
        if (os->fstatat(os->self, SL_OS_CWD, s->job->files[i], &st) == 0 && S_ISREG(st.st_mode))
            s->progress.all_bytes += (uint64_t)st.st_size;
    return SL_OK;
}

/* Resets the folder's date, which would reveal when the copies were made. A folder that this run
 * created is removed if it has no copies. */
static void finish_output_folder(const struct scrubber *s)
{
    const struct sl_os *os = sl_context_os(s->sl);
    const struct timespec dates[2] = { { .tv_sec = FIXED_DATE_S }, { .tv_sec = FIXED_DATE_S } };

    if (s->created_folder && s->result->made == 0)
        (void)os->unlinkat(os->self, SL_OS_CWD, s->job->out, AT_REMOVEDIR);
    if (s->result->made == 0 || s->job->dry_run)
        return;
    SL_AUTO_FD dir = { os,
                       os->open(os->self, SL_OS_CWD, s->job->out, O_RDONLY | O_DIRECTORY, 0, 0) };
    if (dir.fd < 0 || os->futimens(os->self, dir.fd, dates) != 0) {
        struct sl_err cause = { 0 };
        (void)sl_fail_errno(&cause, _("cannot set the date of '%s'"),
                            sl_printable(s->job->out).text);
        sl_warn(s->sl, SL_CAUSE(&cause), "%s", cause.text);
    }
}

static sl_rc scrub_all_files(struct scrubber *s, sl_scrub_each *callback, void *ctx,
                             struct sl_err *err)
{
    sl_rc first_failure = SL_OK;

    for (size_t i = 0; i < s->job->file_count; i++) {
        struct sl_scrubbed_file result = { .file = s->job->files[i], .kind = "" };
        struct sl_err cause = { 0 };
        s->progress.name = result.file;
        s->file_bytes = 0;
        report_progress(s, 0);
        sl_rc rc = copy_file_without_metadata(s, &result, &cause);
        if (rc == SL_E_CANCELLED)
            return sl_fail(err, rc, _("stopped; finished copies: %zu of %zu"), s->result->made,
                           s->job->file_count);
        if (rc != SL_OK)
            SL_SET_MESSAGE(result.why_not, SL_CAUSE(&cause), "%s", cause.text);
        s->result->made += rc == SL_OK;
        s->result->left_out += rc != SL_OK;
        first_failure = first_failure == SL_OK ? rc : first_failure;
        s->done_bytes += s->file_bytes;
        s->progress.done_files++;
        report_progress(s, 0);
        SL_TRY(callback(ctx, &result, err));
    }
    return first_failure == SL_OK
               ? SL_OK
               : sl_fail(err, first_failure, _("files that could not be copied: %zu of %zu"),
                         s->result->left_out, s->job->file_count);
}

sl_rc sl_scrub_files(struct sl *sl, const struct sl_scrub *job, sl_scrub_each *callback, void *ctx,
                     struct sl_scrubbed *ret, struct sl_err *err)
{
    struct scrubber s = { .sl = sl, .job = job, .result = ret, .out = { .fd = -1 } };

    s.reporter = (struct sl_reporter){ .ctx = &s, .is_cancelled = is_cancelled };
    *ret = (struct sl_scrubbed){ 0 };
    sl_rc rc = prepare_scrub(&s, err);
    if (rc == SL_OK)
        rc = scrub_all_files(&s, callback, ctx, err);
    finish_output_folder(&s);
    return rc;
}
