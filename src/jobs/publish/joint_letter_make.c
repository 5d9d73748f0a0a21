/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `letter make` command: appends the line that promises a minimum number of names, has the
 * trustees sign the letter like any other, and embeds it in the page with which people add their
 * names.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/io_error.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "home/issued_pages.h"
#include "lockers/quorum.h"
#include "lockers/recipients.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "publish/joint_letter_count.h"
#include "publish/joint_letter_trustee.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"
#include "publish/signature_files.h"
#include "signing/browser_pages.h"
#include "user_files/files.h"

#define PAGE_FILE "letter.html"

struct sl_letter_builder {
    const struct sl_joint_make *job;
    struct sl_sign_collector collector;
    struct sl_buf letter, signers_file, verify_page;
};

static void sl_letter_builder_clear(struct sl_letter_builder *builder)
{
    sl_sign_collector_clear(&builder->collector);
    sl_buf_clear(&builder->letter);
    sl_buf_clear(&builder->signers_file);
    sl_buf_clear(&builder->verify_page);
}

static sl_rc join_path(const char *folder, const char *name, char ret[SL_PATH_MAX + 1],
                       struct sl_err *err)
{
    int len = snprintf(ret, SL_PATH_MAX + 1, "%s/%s", folder, name);

    return len > 0 && (size_t)len <= SL_PATH_MAX
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("the path of the folder is too long"));
}

/* ---- composing the letter ---- */

static sl_rc read_letter_text(struct sl *sl, struct sl_letter_builder *builder, struct sl_err *err)
{
    const char *path = builder->job->text;
    bool normalised = false;

    SL_TRY(sl_letter_read_normalised(sl, path, &builder->letter, &normalised, err));
    sl_rc rc = sl_letter_check_signable(sl_buf_view(&builder->letter), err);
    unsigned line = sl_joint_promise_find_line(sl_buf_view(&builder->letter));
    /* LETTER-1: the text must not already have the line with the minimum number of signers and the
     * key, because a reader cannot see whose key that line names. */
    if (line > 0)
        rc = sl_fail(err, SL_E_USAGE,
                     _("line %u of the joint letter already states a minimum number of signers and "
                       "a key for encrypting their names\n"
                       "  remove it: this command adds that line, with the key of your locker"),
                     line);
    return sl_note(err, rc, _("reading '%s'"), sl_printable(path).text);
}

static sl_rc require_single_locked_locker(const struct sl_vault *v, struct sl_err *err)
{
    SL_TRY(sl_joint_require_one_quorum_locker(v, err));
    if (v->locker_identities[0] == NULL)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("locker '%s' is unlocked on this machine, so you could read every name before "
                     "enough people have signed the joint letter\n"
                     "  create a new production for a new letter"),
                   sl_printable(v->lockers[0].alias).text);
}

static sl_rc refuse_different_letter(struct sl *sl, const char *path, struct sl_view letter,
                                     struct sl_err *err)
{
    bool is_same = false;

    SL_TRY(sl_letter_file_equals(sl, path, letter, &is_same, err));
    if (is_same || sl_path_is_absent(sl_context_os(sl), SL_OS_CWD, path))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("'%s' has a different text or minimum number of signers, and people may "
                     "already have signed that joint letter\n"
                     "  use the same text and options as before, or choose another folder"),
                   sl_printable(path).text);
}

/* Every error in the letter is detected here, before a signers file is created or any trustee is
 * asked to sign. */
static sl_rc compose_joint_letter(struct sl *sl, struct sl_letter_builder *builder,
                                  struct sl_joint_made *ret, struct sl_err *err)
{
    struct sl_joint_promise promise = { .min_names = builder->job->names };

    SL_TRY(read_letter_text(sl, builder, err));
    SL_TRY(
        sl_production_open_requiring_role(sl, &builder->job->at, 0, &builder->collector.prod, err));
    const struct sl_vault *v = builder->collector.prod.vault;
    SL_TRY(require_single_locked_locker(v, err));
    (void)snprintf(ret->locker, sizeof ret->locker, "%s", v->lockers[0].alias);
    promise.recipient = v->lockers[0].recipient;
    SL_TRY(sl_buf_put(&builder->letter, sl_view_of("\n"), err));
    SL_TRY(sl_joint_promise_write(&promise, &builder->letter, err));
    SL_TRY(sl_letter_check_signable(sl_buf_view(&builder->letter), err));
    sl_letter_sha256_hex(sl_buf_view(&builder->letter), ret->letter.sha256);
    SL_TRY(join_path(builder->job->out, SL_JOINT_LETTER_FILE, ret->letter.text, err));
    return refuse_different_letter(sl, ret->letter.text, sl_buf_view(&builder->letter), err);
}

/* ---- writing the output folder ---- */

static sl_rc write_file_in_folder(struct sl *sl, const char *folder, const char *name,
                                  const struct sl_buf *file, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    bool existed = false;

    SL_TRY(join_path(folder, name, path, err));
    return file->len > 0
               ? sl_letter_create_file_unless_identical(sl, path, sl_buf_view(file), &existed, err)
               : SL_OK;
}

static sl_rc write_letter_files(struct sl *sl, const struct sl_letter_builder *builder,
                                struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    const char *out = builder->job->out;

    if (os->mkdirat(os->self, SL_OS_CWD, out, 0777) != 0 && errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_printable(out).text);
    SL_TRY(write_file_in_folder(sl, out, "VOICE.txt", &builder->signers_file, err));
    SL_TRY(write_file_in_folder(sl, out, "voice.html", &builder->verify_page, err));
    return write_file_in_folder(sl, out, SL_JOINT_LETTER_FILE, &builder->letter, err);
}

/* ---- the page on which people sign ---- */

/* Files are embedded in the HTML page as base64, because a letter may contain "</script>". */
static sl_rc append_base64_line(struct sl_buf *out, struct sl_view file, struct sl_err *err)
{
    char *text = calloc(1, SL_BASE64_PADDED_LEN(file.len) + 1);

    SL_TRY(sl_check_alloc(text, err));
    size_t len = sl_base64_encode_padded(file, text);
    text[len++] = '\n';
    sl_rc rc = sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, len }, err);
    free(text);
    return rc;
}

/* LETTER-10: the page embeds the signers file, the letter and each signature, each on one line. */
static sl_rc build_letter_page(struct sl *sl, const struct sl_letter_builder *builder,
                               const char *path, struct sl_buf *page, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);
    SL_AUTO_CLEAR(signature_files) signatures = { 0 };
    const struct sl_signers_file *signers = &builder->collector.signers_state.parsed;

    SL_TRY(sl_signature_files_find(sl, path, sl_buf_view(&builder->letter), signers,
                                   SL_UNREADABLE_WARNS, &signatures, err));
    SL_TRY(append_base64_line(&lines, sl_buf_view(&builder->signers_file), err));
    SL_TRY(append_base64_line(&lines, sl_buf_view(&builder->letter), err));
    for (unsigned i = 0; i < signers->count; i++)
        SL_TRY(append_base64_line(&lines, signatures.view[i], err));
    return sl_browser_page_write_joint_letter(sl_buf_view(&lines), page, err);
}

/* People compare the page's fingerprint, so a page that was already distributed is reused even if
 * more trustees have signed since. */
static sl_rc write_letter_page(struct sl *sl, const struct sl_letter_builder *builder,
                               struct sl_joint_made *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);
    const struct sl_production *prod = &builder->collector.prod;
    struct sl_view letter = sl_buf_view(&builder->letter);

    const sl_rc rc = sl_issued_page_load(prod->home, prod->vault->person, letter, &page, err);
    SL_TRY(sl_only_io_error(rc));
    if (rc != SL_OK) {
        page.len = 0;
        SL_TRY(build_letter_page(sl, builder, ret->letter.text, &page, err));
        SL_TRY(
            sl_issued_page_store(prod->home, prod->vault->person, letter, sl_buf_view(&page), err));
    }
    SL_TRY(write_file_in_folder(sl, builder->job->out, PAGE_FILE, &page, err));
    sl_signers_fingerprint(sl_buf_view(&page), ret->page_fingerprint);
    sl_letter_sha256_hex(sl_buf_view(&page), ret->page_sha256);
    return join_path(builder->job->out, PAGE_FILE, ret->page, err);
}

/* ---- running `letter make` ---- */

/* The names can be encrypted only to the production's first locker, so the command fails if that
 * locker's key may be stolen. */
static sl_rc refuse_exposed_locker(struct sl_sign_collector *collector, struct sl_err *err)
{
    SL_AUTO_CLEAR(production_state) state =
        sl_production_state_of(&collector->prod, collector->journal);
    struct sl_err exposed = { 0 };

    if (collector->journal == NULL)
        SL_TRY(
            sl_production_state_read(collector->sl, &collector->prod, SL_READ_QUICK, &state, err));
    SL_TRY(
        sl_recipient_check_locker_not_paused(&state, &collector->prod.vault->lockers[0].id, err));
    SL_TRY(sl_recipient_format_exposure_warning(&state, 0, &exposed, err));
    if (exposed.rc == SL_OK)
        return SL_OK;
    (void)sl_fail(err, SL_E_REFUSED,
                  _("the key of locker '%s' may be stolen, so a thief could read the names\n"
                    "  create a new production for a new letter"),
                  collector->prod.vault->lockers[0].alias);
    return sl_set_error_kind(err, SL_E_REFUSED, "locker-exposed");
}

/* Nobody should encrypt their name to a locker that the trustees may be unable to unlock. */
static void warn_if_too_few_trustees_accepted(struct sl *sl,
                                              const struct sl_sign_collector *collector)
{
    struct sl_err reason = { 0 };

    if (collector->journal != NULL)
        sl_quorum_format_too_few_accepted_warning(collector->prod.vault, collector->journal,
                                                  &reason);
    if (reason.rc != SL_OK)
        sl_warn(
            sl, SL_CAUSE(&reason),
            _("it may never be possible to decrypt the names of the joint letter's signers: %s"),
            reason.text);
}

sl_rc sl_make_joint_letter(struct sl *sl, const struct sl_joint_make *job,
                           struct sl_joint_made *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(letter_builder) builder = { .job = job,
                                              .collector.sl = sl,
                                              .letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE),
                                              .signers_file = sl_buf_upto(SL_SIGNERS_FILE_MAX),
                                              .verify_page =
                                                  sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX) };
    const struct sl_signers_job signers_job = { .at = job->at,
                                                .out = job->out,
                                                .dry_run = job->dry_run };
    struct sl_signers_result signers_result = { 0 };

    *ret = (struct sl_joint_made){ 0 };
    if (job->text == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the text file to sign"));
    if (job->out == NULL || job->out[0] == '\0' || strcmp(job->out, "-") == 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("specify where to write the letter and the page on which people sign it: --out DIR"));
    SL_TRY(compose_joint_letter(sl, &builder, ret, err));

    /* A production that was set up for this letter has no signers file yet, so it is created
     * here. */
    SL_TRY(sl_sign_load_or_create_signers_file(&builder.collector, &signers_job,
                                               &builder.signers_file, &builder.verify_page,
                                               &signers_result, err));
    sl_signers_fingerprint(sl_buf_view(&builder.signers_file), ret->signers_fingerprint);
    SL_TRY(refuse_exposed_locker(&builder.collector, err));
    warn_if_too_few_trustees_accepted(sl, &builder.collector);
    if (!job->dry_run)
        SL_TRY(write_letter_files(sl, &builder, err));

    const struct sl_sign_text_args args = { .body = { .purpose = SL_TEXT_LETTER,
                                                      .text = sl_buf_view(&builder.letter) },
                                            .path = ret->letter.text,
                                            .dry_run = job->dry_run };
    SL_TRY(sl_sign_require_signatures(&builder.collector, &args, &ret->letter, err));
    return job->dry_run ? SL_OK : write_letter_page(sl, &builder, ret, err);
}
