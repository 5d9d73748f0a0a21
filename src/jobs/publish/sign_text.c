/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The commands `sign` and `signers`. With --mine they use the person's own signing key; otherwise
 * they act for the film-makers.
 */
#include <errno.h>
#include <stdio.h>

#include "base/bytes.h"
#include "base/message.h"
#include "context/library_state.h"
#include "home/issued_pages.h"
#include "home/keys.h"
#include "members/identity.h"
#include "production/production.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"
#include "signing/browser_pages.h"
#include "signing/signers.h"
#include "user_files/files.h"
#include "user_files/stream.h"

/* ---- the personal signing key, which does not speak for a film ---- */

static sl_rc note_production(void *found, const char *, struct sl_err *)
{
    *(bool *)found = true;
    return SL_OK;
}

/* Opens the key folder, and loads its person. The caller owns both. */
static sl_rc load_person(struct sl *sl, const struct sl_key_location *at, struct sl_home **home,
                         struct sl_identity *me, struct sl_err *err)
{
    bool is_spare = false;

    SL_TRY(sl_identity_open_home(sl, at, false, home, err));
    if (!sl_home_has_identity(*home))
        SL_TRY(sl_home_list_productions(*home, note_production, &is_spare, err));
    if (is_spare)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("spare-cannot-sign"),
                          _("a spare or write-only key folder cannot sign in your name\n"
                            "  the original can, and so can a key from your recovery phrase:\n"
                            "  safelight person restore --home NEW-FOLDER --keeper PLACE"));
    return sl_home_identity_load(*home, &at->from, &me->passphrase, &me->person, err);
}

/* The personal signing key belongs to no production (VOICE-7). The caller frees ret->bytes. */
static sl_rc derive_personal_key(const struct sl_identity *me, struct sl_sign_key *ret,
                                 struct sl_err *err)
{
    return sl_signers_derive_signing_key(me->person, (struct sl_view){ 0 }, ret, err);
}

/* ---- `sign --mine` ---- */

/* Signs a letter immediately, because a personal signature needs no trustees. */
static sl_rc sign_with_personal_key(struct sl *sl, const struct sl_sign_letter *job,
                                    const struct sl_sign_options *options,
                                    struct sl_signed_text *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(identity) me = { 0 };
    struct sl_sign_key key = { 0 };
    struct sl_ssh_signature signature;

    /* On standard input, the passphrase precedes the text. */
    const bool key_first = sl_stream_is_stdio_path(job->text) && job->out != NULL;
    if (key_first)
        SL_TRY(load_person(sl, &job->at, &home, &me, err));
    SL_TRY(sl_letter_read_for_signing(sl, job, &letter, ret->text, err));
    sl_letter_sha256_hex(sl_buf_view(&letter), ret->sha256);
    if (!key_first)
        SL_TRY(load_person(sl, &job->at, &home, &me, err));
    if (options->text != NULL)
        options->text(options->ctx, (const char *)letter.at, letter.len, false);
    SL_TRY(derive_personal_key(&me, &key, err));
    sl_ssh_sign(&key, sl_buf_view(&letter), &signature);
    sl_secret_free(key.bytes);
    SL_TRY(sl_letter_signature_path(ret->text, 1, ret->signature, err));
    if (job->dry_run)
        return SL_OK;
    if (job->out != NULL)
        SL_TRY(sl_letter_create_file_unless_identical(sl, job->out, sl_buf_view(&letter),
                                                      &ret->known, err));
    return sl_letter_write_signature(sl, ret->signature, &signature, &ret->known, err);
}

/* ---- `signers --mine` ---- */

/* Appends this person's signers file to *ret, and its verification page to *page as
 * sl_sign_get_verification_page() does. */
static sl_rc build_personal_signers_file(struct sl *sl, const struct sl_signers_job *job,
                                         struct sl_buf *ret, struct sl_buf *page,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_CLEAR(identity) me = { 0 };
    struct sl_signers_file signers = {
        .is_personal = true, .need = 1, .count = 1, .present = 1u << 1
    };
    struct sl_sign_key key = { 0 };

    SL_TRY(load_person(sl, &job->at, &home, &me, err));
    SL_TRY(derive_personal_key(&me, &key, err));
    sl_sign_get_public_key(&key, signers.keys[0]);
    sl_secret_free(key.bytes);
    SL_TRY(sl_signers_file_write(&signers, ret, err));
    return sl_sign_get_verification_page(sl, job, home, me.person, sl_buf_view(ret), page, err);
}

sl_rc sl_sign_letter(struct sl *sl, const struct sl_sign_letter *job,
                     const struct sl_sign_options *options, struct sl_signed_text *ret,
                     struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);

    *ret = (struct sl_signed_text){ 0 };
    return job->mine ? sign_with_personal_key(sl, job, options, ret, err)
                     : sl_sign_letter_as_filmmakers(sl, job, options, ret, err);
}

static sl_rc check_signers_args(const struct sl_signers_job *job, struct sl_signers_result *ret,
                                struct sl_err *err)
{
    if (job->mine && (job->in != NULL || job->without_count > 0))
        return sl_fail(err, SL_E_USAGE,
                       _("--mine cannot be used with --in or --without: your own signers file has "
                         "only your key"));
    if (job->in != NULL && job->out == NULL)
        return SL_OK;
    if (job->in != NULL || job->out == NULL || job->out[0] == '\0')
        return sl_fail(err, SL_E_USAGE, _("specify where to write the signers file: --out DIR"));
    int len = snprintf(ret->path, sizeof ret->path, "%s/VOICE.txt", job->out);
    if (len < 0 || (size_t)len >= sizeof ret->path)
        return sl_fail(err, SL_E_USAGE, _("the path of the folder is too long"));
    return SL_OK;
}

static void describe_signers_file(struct sl_view file, char fingerprint[SL_FILE_FINGERPRINT_TEXT],
                                  char sha256[65])
{
    /* VOICE-6: the fingerprint of every exported file is shown to the user. */
    sl_signers_fingerprint(file, fingerprint);
    sl_letter_sha256_hex(file, sha256);
}

sl_rc sl_sign_get_verification_page(struct sl *sl, const struct sl_signers_job *job,
                                    struct sl_home *home, struct sl_age_identity *person,
                                    struct sl_view signers_text, struct sl_buf *page,
                                    struct sl_err *err)
{
    struct sl_err cause = { 0 };

    if (job->out == NULL)
        return SL_OK;
    sl_rc rc = sl_issued_page_load(home, person, signers_text, page, &cause);
    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_E_MISSING)
        sl_warn(sl, SL_CAUSE(&cause),
                _("your saved page for verifying signatures (voice.html) is damaged, so a new page "
                  "is written; compare its fingerprint again with the people who use the page to "
                  "verify your signatures: %s"),
                cause.text);
    rc = sl_browser_page_write_verifier(signers_text, page, &cause);
    /* This program was built without the page. The calling command reports that. */
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    return job->dry_run ? SL_OK
                        : sl_issued_page_store(home, person, signers_text, sl_buf_view(page), err);
}

/* VOICE-15: the previous trustees' signatures prove the new signers file to people who have the old
 * one. */
static sl_rc require_handover_signatures(struct sl_sign_collector *collector,
                                         struct sl_signers_result *ret, struct sl_err *err)
{
    struct sl_sign_handover_count handover;

    SL_TRY(sl_sign_collect_old_trustees_signatures(collector, ret->path, false, &handover, err));
    ret->before_need = handover.need;
    ret->before_signers = handover.signers;
    if (handover.signers >= handover.need)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("handover-unsigned"),
        _("only %u of the %u previous trustees needed have signed the new signers file: "
          "people who have the old one cannot verify the new one yet\n"
          "  each previous trustee signs the new file with: safelight approve %.*s; "
          "then run this again"),
        handover.signers, handover.need, SL_REQUEST_ID_SHOW, ret->sha256);
}

/* Implements `signers`: exports the signers file and its verification page, or imports the file. */
sl_rc sl_signers_export_or_import(struct sl *sl, const struct sl_signers_job *job,
                                  struct sl_signers_result *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(SL_ISSUED_PAGE_BYTES_MAX);
    SL_AUTO_CLEAR(sign_collector) collector = { .sl = sl };
    const struct sl_os *os = sl_context_os(sl);
    char path[SL_PATH_MAX + 16];
    bool existed = false;

    *ret = (struct sl_signers_result){ 0 };
    SL_TRY(check_signers_args(job, ret, err));
    sl_rc rc = job->mine
                   ? build_personal_signers_file(sl, job, &file, &page, err)
                   : sl_sign_load_or_create_signers_file(&collector, job, &file, &page, ret, err);
    if (file.len > 0)
        describe_signers_file(sl_buf_view(&file), ret->fingerprint, ret->sha256);
    if (rc != SL_OK || job->out == NULL)
        return rc;
    ret->page = page.len > 0;
    if (ret->page)
        describe_signers_file(sl_buf_view(&page), ret->page_fingerprint, ret->page_sha256);
    if (job->dry_run)
        return SL_OK;

    if (os->mkdirat(os->self, SL_OS_CWD, job->out, 0777) != 0 && errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"), sl_printable(job->out).text);
    SL_TRY(sl_letter_create_file_unless_identical(sl, ret->path, sl_buf_view(&file), &ret->known,
                                                  err));
    (void)snprintf(path, sizeof path, "%s/voice.html", job->out);
    if (ret->page)
        SL_TRY(sl_letter_create_file_unless_identical(sl, path, sl_buf_view(&page), &existed, err));
    return job->mine ? SL_OK : require_handover_signatures(&collector, ret, err);
}
