/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the film-makers' signers file, VOICE.txt, from the keys that the trustees announced, or
 * imports it from a file. It is created once and is the same for everybody. New trustees create a
 * new one.
 */
#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "format/signing_bodies.h"
#include "keeper_changes/received.h"
#include "members/signers_state.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "publish/letter_files.h"
#include "publish/sign_text.h"
#include "user_files/files.h"

/* ---- creating the signers file ---- */

static sl_rc find_trustee_number(const struct sl_signers_state *signers_state, const char *name,
                                 unsigned *ret, struct sl_err *err)
{
    for (unsigned i = 1; i <= signers_state->quorum.count; i++)
        if (strcmp(signers_state->trustees[i - 1].alias, name) == 0) {
            *ret = i;
            return SL_OK;
        }
    return sl_fail(err, SL_E_MISSING, _("there is no trustee '%s'"), sl_printable(name).text);
}

static void format_trustee_names(const struct sl_signers_state *signers_state, uint32_t set,
                                 char *ret, size_t capacity)
{
    ret[0] = '\0';
    for (unsigned i = 1; i <= signers_state->quorum.count; i++) {
        size_t used = strlen(ret);
        if ((set >> i & 1) != 0)
            (void)snprintf(ret + used, capacity - used, " %s",
                           signers_state->trustees[i - 1].alias);
    }
}

/* VOICE-3, VOICE-18: a trustee who is left out of the signers file is left out permanently, so the
 * user must name each one with --without. */
static sl_rc choose_signing_keys(const struct sl_signers_state *signers_state,
                                 const struct sl_vault *v, const struct sl_journal *j,
                                 const struct sl_signers_job *job, struct sl_signers_file *signers,
                                 struct sl_err *err)
{
    uint32_t omitted = 0;
    char names[300];

    sl_signers_get_announced_keys(signers_state, j, signers);
    const uint32_t undisputed =
        signers->present & ~sl_signers_find_key_conflicts(signers_state, v, j, signers);
    for (size_t i = 0; i < job->without_count; i++) {
        unsigned number = 0;
        SL_TRY(find_trustee_number(signers_state, job->without[i], &number, err));
        if ((undisputed >> number & 1) != 0)
            return sl_fail(
                err, SL_E_USAGE,
                _("trustee '%s' has announced a signing key, and so cannot be left out of the "
                  "signers file: --without is only for a trustee whose key is missing or in doubt"),
                signers_state->trustees[number - 1].alias);
        omitted |= 1u << number;
    }
    signers->present &= ~omitted;
    format_trustee_names(signers_state, sl_signers_find_key_conflicts(signers_state, v, j, signers),
                         names, sizeof names);
    if (names[0] != '\0')
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("signing-key-doubtful", .others = names + 1),
            _("these trustees announced several signing keys, or the same one as another "
              "trustee:%s\n"
              "  a trustee's key folder may have been stolen: call them\n"
              "  a trustee who runs this command gets their own key into the signers file\n"
              "  to leave a trustee out permanently: --without NAME"),
            names);
    format_trustee_names(signers_state, ~(signers->present | omitted), names, sizeof names);
    if (names[0] == '\0')
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("signing-key-missing", .others = names + 1),
        _("the signers file cannot be made, because these trustees have not announced "
          "their signing keys:%s\n"
          "  each announces it with their next command that writes to the journal, or "
          "with: safelight trustee voice\n"
          "  to leave a trustee out permanently: --without NAME"),
        names);
}

static sl_rc issue_signers_file(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                const struct sl_signers_job *job,
                                struct sl_signers_state *signers_state,
                                struct sl_signers_result *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    struct sl_signers_file signers;

    SL_TRY(choose_signing_keys(signers_state, prod->vault, j, job, &signers, err));
    SL_TRY(sl_signers_file_write(&signers, &file, err));
    bool is_first_quorum = signers_state->quorum.epoch == 0, requested_by_me = false;
    /* VOICE-12, VOICE-14: only the first trustees' signers file is valid without their signatures,
     * and only if the administrator creates it. */
    bool valid_at_once = is_first_quorum && prod->vault->role == SL_ROLE_ADMIN;
    ret->made = !sl_sign_text_is_requested(prod->vault, j, sl_buf_view(&file), &requested_by_me);
    sl_rc rc = SL_OK;
    if (!requested_by_me && !job->dry_run)
        rc = sl_sign_text_send_request(
            sl, prod, j,
            &(struct sl_text_body){ .purpose = SL_TEXT_SIGNERS, .text = sl_buf_view(&file) }, NULL,
            err);
    /* With SL_E_RETRY, the request waits in the spool, so it counts as made. */
    if (rc != SL_OK && rc != SL_E_RETRY)
        return rc;
    if (valid_at_once && !job->dry_run) {
        SL_TRY(sl_signers_save_file(signers_state, prod, sl_buf_view(&file), err));
        return rc;
    }
    signers_state->parsed = signers;
    SL_TRY(sl_buf_put(&signers_state->file, sl_buf_view(&file), err));
    if (rc != SL_OK || valid_at_once || job->dry_run)
        return rc;
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
        is_first_quorum
            ? _("the administrator has not created a signers file, so this one becomes valid "
                "when %u of the trustees in it have signed it\n"
                "  the trustees see it in: safelight requests; then run this again")
            : _("the new trustees' signers file becomes valid when %u of them have signed it\n"
                "  they see it in: safelight requests; then run this again"),
        signers.need);
}

/* ---- importing a signers file ---- */

static sl_rc import_signers_file(struct sl *sl, struct sl_production *prod,
                                 const struct sl_journal *j, const struct sl_signers_job *job,
                                 struct sl_signers_state *signers_state,
                                 struct sl_signers_result *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    char fingerprint[SL_SIGNERS_FINGERPRINT_TEXT];
    struct sl_sign_key key = { 0 };
    struct sl_signers_file signers;

    SL_TRY(sl_letter_read_signers_file(sl, job->in, &file, err));
    sl_rc rc = sl_signers_file_read(sl_buf_view(&file), &signers, err);
    if (rc != SL_OK)
        return sl_note(err, SL_E_USAGE, _("reading '%s'"), sl_printable(job->in).text);
    SL_TRY(sl_signers_validate_file(signers_state, j, &signers, err));
    if (signers_state->own_number > 0) {
        SL_TRY(sl_signers_get_own_private_key_if_listed(signers_state, prod->vault, &signers, &key,
                                                        err));
        sl_secret_free(key.bytes);
    }
    ret->known = sl_field_equal(sl_buf_view(&signers_state->file), sl_buf_view(&file));
    if (ret->known)
        return SL_OK;
    /* VOICE-4: a key folder keeps its first signers file, unless that file omits this trustee. */
    if (signers_state->parsed.count > 0 &&
        !sl_signers_omits_own_key(signers_state, prod->vault, &signers_state->parsed))
        return sl_fail(err, SL_E_REFUSED,
                       _("this signers file was not imported: this key folder already has a "
                         "different signers file, and keeps the first one"));
    sl_signers_fingerprint(sl_buf_view(&file), fingerprint);
    if (job->confirm != NULL)
        SL_TRY(job->confirm(job->ctx, fingerprint, err));
    if (!job->dry_run)
        return sl_signers_save_file(signers_state, prod, sl_buf_view(&file), err);
    signers_state->parsed = signers;
    signers_state->file.len = 0;
    return sl_buf_put(&signers_state->file, sl_buf_view(&file), err);
}

static sl_rc ensure_signers_file(struct sl_sign_collector *collector,
                                 const struct sl_signers_job *job, struct sl_signers_result *ret,
                                 struct sl_err *err)
{
    struct sl_signers_state *signers_state = &collector->signers_state;
    sl_rc rc = SL_OK;

    SL_TRY(sl_signers_load_for_current_quorum(collector->sl, &collector->prod, collector->journal,
                                              signers_state, err));
    if (job->in != NULL)
        rc = import_signers_file(collector->sl, &collector->prod, collector->journal, job,
                                 signers_state, ret, err);
    else if (signers_state->parsed.count == 0 && collector->journal == NULL)
        rc =
            sl_fail(err, SL_E_RETRY,
                    _("this key folder does not have the signers file yet, and no keeper answers"));
    else if (signers_state->ambiguous.count > 0)
        rc = sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("signers-doubtful"),
            _("there are several signers files in the journal, and Safelight cannot tell "
              "which is genuine: get the right one as a file, and import it: safelight "
              "signers --in VOICE.txt"));
    else if (signers_state->parsed.count == 0)
        rc = issue_signers_file(collector->sl, &collector->prod, collector->journal, job,
                                signers_state, ret, err);
    ret->need = signers_state->parsed.need;
    ret->trustees = signers_state->parsed.count;
    ret->keys = (unsigned)__builtin_popcount(signers_state->parsed.present);
    return rc;
}

sl_rc sl_sign_load_or_create_signers_file(struct sl_sign_collector *collector,
                                          const struct sl_signers_job *job, struct sl_buf *file,
                                          struct sl_buf *page, struct sl_signers_result *ret,
                                          struct sl_err *err)
{
    struct sl_err cause = { 0 };

    if (collector->prod.vault == NULL)
        SL_TRY(
            sl_production_open_requiring_role(collector->sl, &job->at, 0, &collector->prod, err));
    sl_received_allow_reading_copies(collector->sl, &collector->prod, SL_RECEIVED_IF_AWAY);
    sl_rc rc = sl_production_sync_journal(collector->sl, &collector->prod, false,
                                          &collector->journal, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_warn(collector->sl, SL_CAUSE(&cause), "%s", cause.text);
    rc = ensure_signers_file(collector, job, ret, err);
    struct sl_view signers_text = sl_buf_view(&collector->signers_state.file);
    if (rc == SL_OK)
        rc = sl_sign_get_verification_page(collector->sl, job, collector->prod.home,
                                           collector->prod.vault->person, signers_text, page, err);
    sl_rc put_rc = sl_buf_put(file, signers_text, rc == SL_OK ? err : NULL);
    return rc == SL_OK ? put_rc : rc;
}

/* ---- the `trustee voice` command ---- */

/* Writes this trustee's public signing key to a file, which the administrator imports. */
sl_rc sl_export_signing_key(struct sl *sl, const struct sl_key_location *at, const char *out,
                            struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    if (out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify the file to write: --out FILE"));
    SL_TRY(sl_file_must_be_new(sl, out, err));
    SL_TRY(sl_production_open_requiring_role(sl, at, SL_ROLE_TRUSTEE, &prod, err));
    SL_TRY(sl_signers_write_encrypted_key_announcement(prod.vault, &text, err));
    return sl_file_write_new(sl, out, sl_buf_view(&text), err);
}
