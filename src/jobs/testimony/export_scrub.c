/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a copy of an attachment without metadata, as `safelight scrub` does, for an export to a
 * fund. The original is fetched into memory, and none of its bytes reach the export or a disk.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>

#include "base/message.h"
#include "media/sandbox.h"
#include "media/scrub.h"
#include "testimony/export_output.h"
#include "testimony/internal.h"

#define CHUNK_BYTES ((size_t)1 << 20)

struct scrubber {
    struct sl *sl;
    /* This draft only owns the original and the copy on the RAM disk, and deletes them. */
    struct sl_testimony_draft ram_files;
    struct sl_fd original, copy;
    uint64_t copy_bytes;
    int patch_errno; /* set if rewriting the copy's header failed */
};

static void scrubber_clear(struct scrubber *s)
{
    sl_fd_clear(&s->original);
    sl_fd_clear(&s->copy);
    sl_testimony_draft_clear(&s->ram_files);
}
#define AUTO_SCRUBBER __attribute__((cleanup(scrubber_clear))) struct scrubber

static sl_rc reopen_for_reading(struct scrubber *s, size_t index, struct sl_fd *file,
                                struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);

    sl_fd_clear(file);
    *file = (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, s->ram_files.files[index].path,
                                         O_RDONLY | O_NOFOLLOW, 0, 0) };
    return file->fd >= 0 ? SL_OK : sl_fail_errno(err, _("the file's copy cannot be read"));
}

static sl_rc fetch_attachment_to_ram_file(struct scrubber *s, struct sl_testimony_record *record,
                                          const struct sl_testimony_entry *file, struct sl_err *err)
{
    char name[SL_ATTACHMENT_NAME_TEXT];

    if (!sl_testimony_attachment_name(file, name))
        return sl_fail(err, SL_E_BROKEN,
                       _("a file attached to this testimony has an invalid name"));
    SL_TRY(sl_testimony_new_ram_attachment(&s->ram_files, name, &s->original.fd, err));
    SL_AUTO_CLEAR(export_output) output = sl_export_output_from_fd(s->sl, s->original.fd);
    SL_TRY(sl_testimony_fetch_attachment(record, file, &output, name, err));
    return reopen_for_reading(s, 0, &s->original, err);
}

static sl_rc append_to_scrubbed_copy(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct scrubber *s = ctx;

    if (sl_os_pwrite_all(s->copy.os, s->copy.fd, bytes.at, bytes.len, (off_t)s->copy_bytes) != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    s->copy_bytes += bytes.len;
    return SL_OK;
}

static void rewrite_file_header(void *ctx, struct sl_view header)
{
    struct scrubber *s = ctx;

    if (sl_os_pwrite_all(s->copy.os, s->copy.fd, header.at, header.len, 0) != 0)
        s->patch_errno = errno;
}

static sl_rc make_scrubbed_copy(struct scrubber *s, const struct sl_reporter *reporter,
                                struct sl_media_scrub_plan *plan, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(s->sl);
    const struct sl_media_sink sink = { s, append_to_scrubbed_copy, rewrite_file_header };

    SL_TRY(sl_media_scrub_make_plan(os, reporter, s->original.fd,
                                    (struct sl_media_track_choice){ 0 }, plan, err));
    SL_TRY(sl_testimony_new_ram_attachment(&s->ram_files, "", &s->copy.fd, err));
    SL_TRY(sl_media_scrub_reencode_file(os, reporter, s->original.fd, plan, &sink, NULL, err));
    errno = s->patch_errno;
    if (s->patch_errno != 0)
        return sl_fail_errno(err, _("cannot store the testimony in memory"));
    SL_TRY(reopen_for_reading(s, 1, &s->copy, err));
    return sl_media_scrub_verify_no_metadata(os, reporter, s->copy.fd, plan->kind, err);
}

static sl_rc write_copy_to_export(struct scrubber *s, struct sl_export_output *output,
                                  const char *path, struct sl_err *err)
{
    SL_AUTO_WIPED chunk = { 0 };

    SL_TRY(sl_wiped_buf_new(CHUNK_BYTES, &chunk, err));
    SL_TRY(sl_export_output_begin_file(output, path, s->copy_bytes, err));
    for (uint64_t offset = 0; offset < s->copy_bytes; offset += chunk.len) {
        ssize_t got = sl_os_pread_all(s->copy.os, s->copy.fd, chunk.at, CHUNK_BYTES, (off_t)offset);
        if (got <= 0)
            return sl_fail_errno(err, _("the file's copy cannot be read"));
        chunk.len = (size_t)got;
        SL_TRY(sl_export_output_write(output, sl_buf_view(&chunk), err));
    }
    return sl_export_output_end_file(output, err);
}

sl_rc sl_testimony_check_can_scrub(struct sl *sl, struct sl_err *err)
{
    const char *problem =
        sl_media_sandbox_problem_text(sl_media_sandbox_check_ffmpeg_runs(sl_context_os(sl)));

    return problem == NULL
               ? SL_OK
               : sl_fail(err, SL_E_SYSTEM, _("cannot make copies on this machine: %s"), problem);
}

sl_rc sl_testimony_export_scrubbed_attachment(struct sl_testimony_record *record,
                                              const struct sl_testimony_entry *file,
                                              const struct sl_testimony_scrub_args *args,
                                              struct sl_testimony_scrubbed_file *ret,
                                              struct sl_err *err)
{
    struct sl *sl = args->output->sl;
    AUTO_SCRUBBER s = { .sl = sl,
                        .ram_files = { .sl = sl, .ram_dir = args->ram_dir },
                        .original = { sl_context_os(sl), -1 },
                        .copy = { sl_context_os(sl), -1 } };
    struct sl_media_scrub_plan plan = { 0 };
    struct sl_testimony_scrubbed_file result = { 0 };
    struct sl_err cause = { 0 };
    char path[2 * SL_ATTACHMENT_NAME_TEXT + 32];

    SL_TRY(fetch_attachment_to_ram_file(&s, record, file, err));
    sl_rc rc = make_scrubbed_copy(&s, &record->prod.reporter, &plan, &cause);
    struct sl_view name = sl_testimony_get_field(&file->content, "name");
    if (rc == SL_E_USAGE || rc == SL_E_BROKEN) {
        sl_warn(sl, SL_CAUSE(&cause),
                _("the file '%.*s' of testimony %.12s is not exported, because it cannot be copied "
                  "without metadata: %s"),
                (int)name.len, (const char *)name.at, (const char *)file->about.at, cause.text);
        *ret = result;
        return SL_OK;
    }
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    for (size_t i = 0; i < plan.note_count; i++)
        sl_warn(sl, NULL, _("file '%.*s' of testimony %.12s: %s"), (int)name.len,
                (const char *)name.at, (const char *)file->about.at, plan.notes[i]);
    result.bytes = s.copy_bytes;
    (void)snprintf(result.name, sizeof result.name, "%u.%s", args->number,
                   sl_media_scrub_output_extension(plan.kind));
    (void)snprintf(path, sizeof path, "%s/%s", args->folder, result.name);
    SL_TRY(write_copy_to_export(&s, args->output, path, err));
    *ret = result;
    return SL_OK;
}
