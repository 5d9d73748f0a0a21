/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight hand-over`: selects footage as `restore` does, and encrypts it to one person. The
 * plaintext exists only in memory, one pack at a time.
 */
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "cut_match/awaited_rolls.h"
#include "cut_match/used_in.h"
#include "handover/hand_over_output.h"
#include "home/scratch.h"
#include "keeper_changes/received.h"
#include "lockers/later_lockers.h"
#include "lockers/recipients.h"
#include "members/contact.h"
#include "open_production/open.h"
#include "open_production/production_path.h"
#include "restore/restore.h"
#include "select/misread.h"
#include "select/restore_warnings.h"
#include "select/untrusted_rolls.h"
#include "user_files/files.h"

#define CHUNK_BYTES ((size_t)128 << 10)

void sl_hand_over_output_clear(struct sl_hand_over_output *output)
{
    sl_age_writer_free(output->writer);
    sl_buf_clear(&output->ciphertext);
}

static void report_progress(const struct sl_hand_over_output *output)
{
    struct sl_progress p = { .task = "hand-over",
                             .done_bytes = output->done_bytes,
                             .all_bytes = output->total_bytes,
                             .done_files = output->ret->restored.files,
                             .all_files = output->ret->files };

    sl_log_progress(output->sl, &p);
}

static sl_rc flush_ciphertext(struct sl_hand_over_output *output, struct sl_err *err)
{
    SL_TRY(sl_stream_out_write(output->sl, output->file, sl_buf_view(&output->ciphertext), err));
    output->ciphertext.len = 0;
    return SL_OK;
}

/* ---- writing one encrypted output file ---- */

sl_rc sl_hand_over_output_start_encryption(struct sl_hand_over_output *output, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    const char *text = output->ret->to.recipient;
    struct sl_age_recipient recipient;
    struct sl_age_key key = { 0 };

    SL_TRY(sl_age_recipient_parse(sl_view_of(text), &recipient, err));
    SL_TRY(sl_age_header_create_with_new_key(&recipient, 1, &header, &key, err));
    output->header_bytes = header.len;
    sl_age_writer_free(SL_TAKE(output->writer));
    sl_rc rc = sl_age_writer_new(sl_buf_view(&header), &key, false, &output->writer, err);
    sl_secret_free(key.bytes);
    return rc;
}

uint64_t sl_hand_over_output_encrypted_size(const struct sl_hand_over_output *output,
                                            uint64_t plain_bytes)
{
    return output->header_bytes + SL_AGE_NONCE_BYTES + sl_age_payload_size(plain_bytes);
}

sl_rc sl_hand_over_output_open(struct sl_hand_over_output *output, uint64_t needed_bytes,
                               struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(output->sl);
    struct sl_os_space space;

    SL_TRY(sl_stream_out_open(output->sl, output->file, err));
    if (!output->file->uses_part_file || os->space(os->self, output->file->fd, &space) != 0 ||
        needed_bytes <= space.free_bytes)
        return SL_OK;
    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disk-full"),
                      _("only %s is free at '%s', but the encrypted clip needs %s\n"
                        "  free some space, or choose a file on another disk"),
                      sl_amount_format_bytes(space.free_bytes).text,
                      output->file->display_name.text, sl_amount_format_bytes(needed_bytes).text);
}

sl_rc sl_hand_over_output_write(struct sl_hand_over_output *output, struct sl_view bytes,
                                struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(bytes);

    while (c.left > 0) {
        struct sl_view chunk = sl_cur_take(&c, c.left < CHUNK_BYTES ? c.left : CHUNK_BYTES);
        SL_TRY(sl_age_writer_push(output->writer, chunk, &output->ciphertext, err));
        SL_TRY(flush_ciphertext(output, err));
        output->done_bytes += chunk.len;
    }
    report_progress(output);
    return SL_OK;
}

sl_rc sl_hand_over_output_finish(struct sl_hand_over_output *output, struct sl_err *err)
{
    SL_TRY(sl_age_writer_finish(output->writer, &output->ciphertext, err));
    SL_TRY(flush_ciphertext(output, err));
    report_progress(output);
    return SL_OK;
}

/* ---- restore callbacks for a single clip ---- */

static sl_rc open_output_for_clip(void *ctx, uint64_t bytes, struct sl_err *err)
{
    struct sl_hand_over_output *output = ctx;

    output->ret->files = 1;
    output->ret->bytes = output->total_bytes = bytes;
    output->ret->encrypted_bytes = sl_hand_over_output_encrypted_size(output, bytes);
    output->ret->page_decrypts = bytes <= SL_PAGE_CLIP_MAX;
    return output->job->dry_run
               ? SL_OK
               : sl_hand_over_output_open(output, output->ret->encrypted_bytes, err);
}

static sl_rc encrypt_clip_data(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return sl_hand_over_output_write(ctx, bytes, err);
}

/* Returns SL_E_USAGE, before any output is written, if the selected path is a folder. */
static sl_rc encrypt_single_clip(struct sl_hand_over_output *output,
                                 const struct sl_restore_args *args, struct sl_err *err)
{
    const struct sl_restore_sink sink = { .ctx = output,
                                          .begin = open_output_for_clip,
                                          .put = encrypt_clip_data };

    SL_TRY(sl_restore_stream_file(args, &sink, &output->ret->restored, err));
    if (output->job->dry_run)
        return SL_OK;
    SL_TRY(sl_hand_over_output_finish(output, err));
    return sl_stream_out_commit(output->file, err);
}

/* ---- selecting the recipient and the files ---- */

/* An argument that names a whole locker is more likely a typing mistake than a wish to give away
 * all its rolls. */
static sl_rc refuse_locker_arguments(const struct sl_production *prod,
                                     const struct sl_restore *restore_job,
                                     const struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < restore_job->path_count; i++) {
        const char *arg = restore_job->paths[i];
        struct sl_production_path path;
        if (sl_production_resolve_path(prod, j, arg, &path, NULL) == SL_OK && path.roll == NULL)
            return sl_fail_as(
                err, SL_E_USAGE, SL_TAG("too-much-to-encrypt"),
                _("'%s' is a locker, which can hold more than one roll: name the rolls "
                  "or clips to hand over\n"
                  "  to list the rolls: safelight ls %s"),
                sl_printable(arg).text, sl_shell_quoted(arg).text);
    }
    return SL_OK;
}

/* Fails with *cause. If `arg` names a roll, the message also says how to list that roll's files. */
static sl_rc fail_with_ls_hint(const struct sl_production *prod, const struct sl_journal *j,
                               const char *arg, const struct sl_err *cause, struct sl_err *err)
{
    struct sl_production_path path;

    if (sl_production_resolve_path(prod, j, arg, &path, NULL) != SL_OK || path.roll == NULL)
        return sl_fail_from(err, cause->rc, cause);
    return sl_fail_as(err, cause->rc, SL_CAUSE(cause),
                      _("%s\n"
                        "  to list the roll's files: safelight ls -r %s/%s"),
                      cause->text, sl_shell_quoted(prod->vault->lockers[path.locker].alias).text,
                      sl_shell_quoted(path.roll->name).text);
}

static sl_rc select_files_to_hand_over(struct sl *sl, struct sl_production *prod,
                                       const struct sl_hand_over *job,
                                       struct sl_selection *selection, struct sl_cut_report *report,
                                       size_t *unconfirmed, struct sl_err *err)
{
    const struct sl_restore restore_job = {
        .at = job->at,
        .paths = job->paths,
        .path_count = job->path_count,
        .used_in = job->used_in,
        .used_in_count = job->used_in_count,
        .revoked = job->revoked,
    };
    struct sl_err cause = { 0 };
    const sl_rc rc = sl_selection_resolve(sl, prod, &restore_job, selection, &cause);
    const bool lacks_key = sl_restore_warn_of_locked_lockers(sl, &restore_job, selection->journal);

    if (selection->journal != NULL && job->used_in_count == 0 && rc != SL_E_REFUSED)
        SL_TRY(refuse_locker_arguments(prod, &restore_job, selection->journal, err));
    if (selection->journal != NULL && rc == SL_E_MISSING && restore_job.path_count == 1)
        return fail_with_ls_hint(prod, selection->journal, restore_job.paths[0], &cause, err);
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    if (lacks_key)
        return sl_later_lockers_fail_locked(err);
    *unconfirmed = selection->unconfirmed;
    SL_TRY(sl_selection_finish(sl, prod, selection, err));
    if (job->used_in_count == 0)
        return SL_OK;
    SL_TRY(sl_used_in_keep_clips_of_cuts(sl, prod, &restore_job, selection, report, err));
    return sl_selection_finish(sl, prod, selection, err);
}

/* A single file is encrypted directly. The clips of a cut must keep their names, so they always go
 * into a tar archive. */
static sl_rc encrypt_selection(struct sl_hand_over_output *output, const struct sl_production *prod,
                               const struct sl_selection *selection, struct sl_err *err)
{
    struct sl_selection_item roll_restore;
    struct sl_err cause = { 0 };

    for (size_t i = 0; i < selection->rolls.count; i++) {
        const struct sl_roll roll = sl_selection_journal_roll(selection, i);
        if (roll.withheld)
            return sl_misread_fail_with_advice(output->sl, prod, selection->journal, &roll, err);
    }
    if (selection->rolls.count > 1 || sl_selection_roll_at(selection, 0).count != 1 ||
        output->job->used_in_count > 0)
        return sl_hand_over_write_archives(output, prod, selection, err);
    SL_TRY(sl_selection_get_restore_args(output->sl, prod, selection, 0, &roll_restore, err));
    roll_restore.args.dry_run = output->job->dry_run;
    roll_restore.args.one_thread = output->job->one_thread;
    const sl_rc rc = encrypt_single_clip(output, &roll_restore.args, &cause);
    if (rc != SL_E_USAGE)
        return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
    output->ret->restored = (struct sl_restored){ 0 };
    return sl_hand_over_write_archives(output, prod, selection, err);
}

static sl_rc encrypt_footage_for_recipient(struct sl *sl, const struct sl_hand_over *job,
                                           struct sl_handed_over *ret, struct sl_cut_report *report,
                                           size_t *unconfirmed, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(stream_out) out = { .fd = -1 };
    SL_AUTO_CLEAR(hand_over_output) output = { .sl = sl,
                                               .job = job,
                                               .file = &out,
                                               .ciphertext =
                                                   sl_buf_upto(CHUNK_BYTES + SL_AGE_STREAM_SLACK),
                                               .ret = ret };
    const struct sl_os *os = sl_context_os(sl);
    uint64_t start_ns = os->monotonic_ns(os->self);

    *ret = (struct sl_handed_over){ 0 };
    if (job->path_count > 0 ? job->paths[0][0] == '\0' : job->used_in_count == 0)
        return sl_fail(err, SL_E_USAGE, _("missing argument: the clip, such as camera/A001/CLIP"));
    if (job->to == NULL)
        return sl_fail(err, SL_E_USAGE, _("give the recipient's contact file: --to CONTACT"));
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("give a file name for the encrypted clip: --out FILE"));
    SL_TRY(sl_file_must_be_new(sl, job->out, err));

    /* The age header is made before the restore, so that an unusable contact file is reported
     * without fetching any footage. */
    struct sl_contact_info contact = { 0 };
    struct sl_contact_shown shown;
    sl_rc rc = sl_contact_read(sl, job->to, &contact, &shown, err);
    ret->to = shown.person;
    /* A damaged contact file is a usage error, because the user can ask for a new copy. */
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc,
                       _("reading the recipient's contact file"));
    SL_TRY(sl_hand_over_output_start_encryption(&output, err));
    SL_TRY(sl_stream_out_prepare(sl, job->out, false, &out, err));

    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    struct sl_scratch_spill scratch;
    SL_AUTO_CLEAR(pager) pager = { .spill =
                                       sl_scratch_spill_in_home(&scratch, prod.home, prod.vault),
                                   .max_cached = prod.low_memory ? SL_PAGER_LOW_MEMORY_PAGES : 0 };
    SL_AUTO_CLEAR(selection) selection = sl_selection_empty(&pager);
    SL_TRY(select_files_to_hand_over(sl, &prod, job, &selection, report, unconfirmed, err));
    /* The selection is empty if no trusted roll has any of the clips. */
    if (selection.rolls.count == 0)
        return SL_OK;
    const struct sl_production_state state = sl_production_state_of(&prod, selection.journal);
    SL_TRY(sl_recipient_check_not_revoked(sl, &state, contact.sign_key, err));
    SL_TRY(sl_awaited_rolls_require_arrived(sl, &prod, &selection, report, err));

    /* The footage passes from the keepers through memory into the encrypted file. */
    rc = encrypt_selection(&output, &prod, &selection, err);
    ret->written = rc == SL_OK;
    sl_restore_warn_of_all_keeper_faults(sl, prod.vault, &ret->restored);
    ret->restored.elapsed_ms = (os->monotonic_ns(os->self) - start_ns) / 1000000u;
    return rc == SL_OK ? sl_selection_require_all_parts(&selection, err) : rc;
}

sl_rc sl_hand_over_files(struct sl *sl, const struct sl_hand_over *job, struct sl_handed_over *ret,
                         struct sl_cut_report *report, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    size_t unconfirmed = 0;

    *report = (struct sl_cut_report){ 0 };
    const sl_rc rc = encrypt_footage_for_recipient(sl, job, ret, report, &unconfirmed, err);
    SL_TRY(sl_used_in_fail_if_video_missing(report, rc, err));
    SL_TRY(sl_left_out_fail_if_unconfirmed(unconfirmed, err));
    return ret->written ? SL_OK
                        : sl_fail_as(err, SL_E_MISSING, SL_TAG("cut-unusable"),
                                     _("nothing was encrypted: the cut uses no stored file"));
}
