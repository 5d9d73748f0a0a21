/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes the header of an age file, for a passphrase, for public keys, or for a contact file.
 */
#include "file_commands/encryption.h"

#include "base/message.h"
#include "file_commands/age_keys.h"
#include "lockers/recipients.h"
#include "members/contact.h"
#include "members/identity.h"
#include "members/new_passphrase.h"
#include "open_production/open.h"
#include "open_production/read_state.h"

sl_rc sl_encryption_check_recipients(const struct sl_encrypt *job, struct sl_err *err)
{
    const bool has_recipients =
        job->recipient_count > 0 || job->recipient_file_count > 0 || job->to != NULL;

    if (job->passphrase && has_recipients)
        return sl_fail(err, SL_E_USAGE,
                       _("a file can be encrypted with a passphrase or for recipients' public "
                         "keys, but not both"));
    if (!job->passphrase && !has_recipients)
        return sl_fail(err, SL_E_USAGE,
                       _("no recipient is given, so nobody could decrypt the file\n"
                         "  give one with -r or -R, or encrypt with a passphrase with -p"));
    return SL_OK;
}

static sl_rc count_production(void *ctx, const char *, struct sl_err *)
{
    ++*(unsigned *)ctx;
    return SL_OK;
}

/* Files can be sent without a film. */
static sl_rc has_production(struct sl *sl, const struct sl_key_location *at, bool *ret,
                            struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    struct sl_err cause = { 0 };
    unsigned count = 0;

    *ret = at->kit != NULL || at->production != NULL;
    if (*ret || at->key_folder == NULL)
        return SL_OK;
    const sl_rc rc = sl_identity_open_home(sl, at, false, &home, &cause);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : sl_fail_from(err, rc, &cause);
    SL_TRY(sl_home_list_productions(home, count_production, &count, err));
    *ret = count > 0;
    return SL_OK;
}

static sl_rc add_contact(struct sl *sl, const struct sl_encrypt *job,
                         struct sl_age_keys_recipients *recipients, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(production_state) state = { 0 };
    struct sl_contact_info contact = { 0 };
    struct sl_contact_shown shown;
    bool knows_revocations = false;

    SL_TRY(sl_contact_read(sl, job->to, &contact, &shown, err));
    SL_TRY(has_production(sl, &job->at, &knows_revocations, err));
    if (knows_revocations) {
        SL_TRY(sl_production_open(sl, &job->at, &prod, err));
        SL_TRY(sl_production_state_read(sl, &prod, SL_READ_IF_REACHABLE, &state, err));
        SL_TRY(sl_recipient_check_not_revoked(sl, &state, contact.sign_key, err));
    }
    if (job->recipient_shown != NULL)
        *job->recipient_shown = shown.person;
    return sl_age_keys_add_recipient(recipients, sl_view_of(shown.person.recipient), err);
}

static sl_rc create_header(struct sl *sl, const struct sl_encrypt *job,
                           const struct sl_stream_out *out, struct sl_buf *header,
                           struct sl_age_key *key, struct sl_err *err)
{
    SL_AUTO_CLEAR(age_keys_recipients) recipients = { 0 };
    SL_AUTO_FREE(secret) *passphrase = NULL;

    if (job->passphrase) {
        SL_TRY(sl_new_passphrase_ask_for_file(sl, &job->from, &passphrase, err));
        return sl_age_header_create_scrypt(sl_secret_expose(passphrase), SL_AGE_WORK_DEFAULT,
                                           header, key, err);
    }
    SL_TRY(sl_age_keys_read_recipients(sl, job, out, &recipients, err));
    if (job->to != NULL)
        SL_TRY(add_contact(sl, job, &recipients, err));
    return sl_age_header_create_with_new_key(recipients.list, recipients.count, header, key, err);
}

sl_rc sl_encryption_start(struct sl *sl, const struct sl_encrypt *job,
                          const struct sl_stream_out *out, struct sl_age_writer **ret,
                          size_t *header_bytes, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };

    sl_rc rc = create_header(sl, job, out, &header, &key, err);
    if (rc == SL_OK)
        rc = sl_age_writer_new(sl_buf_view(&header), &key, job->armor, ret, err);
    sl_secret_free(key.bytes);
    *header_bytes = header.len;
    return rc;
}
