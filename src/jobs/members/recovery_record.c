/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a person's recovery record at every keeper. recovery_record_find.c finds it again.
 */
#include "members/recovery_record.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "entry_writing/entry_writer.h"
#include "format/contact.h"
#include "format/field_writer.h"
#include "home/setup_hold.h"
#include "keeper_changes/follow_keepers.h"
#include "members/home_copies.h"
#include "members/recovery_phrase.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

/* The rest of a stored entry is reserved for the journal's own fields, the session and the
 * encryption overhead. */
#define BODY_MAX (SL_STORED_ENTRY_BYTES - (8u << 10))

/* ---- Encoding the recovery record, which is an invitation to oneself ---- */

static sl_rc make_own_contact(const struct sl_vault *v, struct sl_contact_file *ret,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CONTACT_BYTES_MAX);

    *ret = (struct sl_contact_file){ .alias = "me" };
    SL_TRY(sl_contact_file_create(ret->alias, v->person, &bytes, err));
    sl_verification_code_compute("card", sl_buf_view(&bytes), ret->code);
    return sl_contact_file_parse(sl_buf_view(&bytes), &ret->contact, err);
}

sl_rc sl_recovery_invitation_init(const struct sl_production *prod, struct sl_view setup_body,
                                  struct sl_recovery_invitation *ret, struct sl_err *err)
{
    const struct sl_vault *v = prod->vault;

    *ret = (struct sl_recovery_invitation){ 0 };
    /* Refuse while setup has the production on hold, because a restored home would not be on
     * hold. */
    SL_TRY(sl_setup_hold_refuse_if_set(prod->home, v, err));
    SL_TRY(make_own_contact(v, &ret->me, err));
    ret->args = (struct sl_invite_args){ .vault = v,
                                         .setup_body = setup_body,
                                         .to = &ret->me,
                                         .grants = ret->grants,
                                         .role = sl_invite_kind_for_role(v->role),
                                         .forwarded = true,
                                         .to_self = true };
    for (size_t i = 0; i < v->locker_count && sl_vault_is_admin_without_trustees(v); i++)
        if (v->locker_identities[i] != NULL && !v->later[i].is_later)
            ret->grants[ret->args.grant_count++] = (int)i;
    return SL_OK;
}

/* If the record is too large, the encrypted locker keys are omitted, because the journal also has
 * them (BACK-5). */
static sl_rc encode_record_body(struct sl_recovery_invitation *invitation, struct sl_buf *plain,
                                struct sl_err *err)
{
    SL_TRY(sl_invite_encode(&invitation->args, plain, err));
    if (plain->len <= BODY_MAX)
        return SL_OK;
    plain->len = 0;
    invitation->args.omit_locker_keys = true;
    SL_TRY(sl_invite_encode(&invitation->args, plain, err));
    if (plain->len <= BODY_MAX)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("recovery-too-large"),
                      _("this production has too many keepers and lockers to fit in a recovery "
                        "record, so your recovery phrase alone cannot restore your access\n"
                        "  keep a copy of this key folder instead"));
}

/* ---- Choosing the number and keys of a person's next recovery record ---- */

static sl_rc is_name_key_used(const struct sl_journal *j, const struct sl_name_key *name_key,
                              bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *session_key = NULL;

    for (size_t i = 0; i < j->session_count && !*ret; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        SL_TRY(sl_keyring_unwrap_to_secret(&s.name_key, &session_key, err));
        *ret = sl_secret_equal(session_key, name_key->bytes);
    }
    return sl_journal_io_status(j, err);
}

/* Finds the highest record number whose name key a session in the journal uses, and derives the
 * keys for the next number. */
static sl_rc derive_next_record_keys(const struct sl_journal *j, const struct sl_vault *v,
                                     struct sl_recovery_keys *ret, unsigned *number,
                                     struct sl_err *err)
{
    for (unsigned n = SL_RECOVERY_RECORDS_MAX; n > 0; n--) {
        __attribute__((cleanup(sl_recovery_keys_clear))) struct sl_recovery_keys keys = { 0 };
        bool used = false;
        SL_TRY(sl_recovery_keys_derive(v->person, (uint8_t)(n - 1), &keys, err));
        SL_TRY(is_name_key_used(j, &keys.name_key, &used, err));
        if (!used)
            continue;
        if (n == SL_RECOVERY_RECORDS_MAX)
            return sl_fail_as(
                err, SL_E_REFUSED, SL_TAG("limit-reached"),
                _("you have stored the maximum of %u records for recovering your keys "
                  "at these keepers; the last one remains valid"),
                SL_RECOVERY_RECORDS_MAX);
        *number = n;
        return sl_recovery_keys_derive(v->person, (uint8_t)n, ret, err);
    }
    *number = 0;
    return sl_recovery_keys_derive(v->person, 0, ret, err);
}

/* ---- Storing the recovery record at the keepers ---- */

static sl_rc publish_recovery_record(struct sl *sl, struct sl_production *prod,
                                     const struct sl_journal *j,
                                     const struct sl_recovery_keys *keys, struct sl_view body,
                                     struct sl_recovery_record_stored *ret, struct sl_err *err)
{
    SL_AUTO_FREE(entry_writer) *writer = NULL;
    struct sl_age_recipient me;
    const struct sl_entry_content content = { .kind = SL_ENTRY_RECOVERY_RECORD,
                                              .body = body,
                                              .recipients = &me,
                                              .recipient_count = 1,
                                              .file_key = &keys->file_key };

    sl_age_identity_to_recipient(prod->vault->person, &me);
    SL_TRY(sl_entry_writer_open_with_name_key(sl, prod->home, prod->vault, j, &keys->name_key,
                                              &writer, err));
    /* Recovery expects the record to be entry 1 of its session, after the entry that opens the
     * session. */
    SL_TRY(sl_entry_writer_add(writer, &content, err));
    SL_TRY(sl_entry_writer_commit(writer, err));
    SL_TRY(sl_entry_writer_send(writer, err));
    for (uint32_t left = sl_entry_writer_lacking_keepers(writer); left != 0; left &= left - 1)
        (void)snprintf(ret->lacking[ret->lacking_count++], sizeof *ret->lacking, "%s",
                       prod->vault->keepers[__builtin_ctz(left)].alias);
    return sl_entry_writer_check_delivered(writer, err);
}

/* Stores a recovery record for the home's owner at the keepers. */
sl_rc sl_store_recovery_record(struct sl *sl, const struct sl_key_location *at,
                               struct sl_recovery_record_stored *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(secret) *buffer = NULL;
    SL_AUTO_CLEAR(buf) setup_entry = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    __attribute__((cleanup(sl_recovery_keys_clear))) struct sl_recovery_keys keys = { 0 };
    struct sl_recovery_invitation invitation;
    struct sl_view setup_body = { 0 };

    *ret = (struct sl_recovery_record_stored){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    if (prod.vault->role == SL_ROLE_TRUSTEE)
        sl_recovery_phrase_warn_trustee(sl);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    SL_TRY(sl_keepers_check_none_deferred(&prod, err));
    SL_TRY(derive_next_record_keys(j, prod.vault, &keys, &ret->number, err));
    SL_TRY(sl_invite_read_setup_body(j, &setup_entry, &setup_body, err));
    SL_TRY(sl_recovery_invitation_init(&prod, setup_body, &invitation, err));
    SL_TRY(sl_secret_new_zeroed(SL_INVITATION_MAX, &buffer, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(buffer), SL_INVITATION_MAX);
    SL_TRY(encode_record_body(&invitation, &plain, err));
    SL_TRY(publish_recovery_record(sl, &prod, j, &keys, sl_buf_view(&plain), ret, err));
    return sl_copies_note_recovery_record(prod.home, prod.vault, err);
}
