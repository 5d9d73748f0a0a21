/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds a vault from an invitation, validates its lockers and share, and makes the trustee's
 * acknowledgement. No I/O.
 */
#include "members/invitation_check.h"

#include <string.h>

#include "base/message.h"
#include "crypto/verification_code.h"
#include "format/control_bodies.h"
#include "lockers/quorum.h"
#include "members/signers_state.h"

/* ---- Building a vault from an invitation ---- */

static sl_rc copy_to_new_buffer(struct sl_view from, size_t max_len, struct sl_buf *to,
                                struct sl_err *err)
{
    *to = sl_buf_upto(max_len);
    return sl_buf_put(to, from, err);
}

sl_rc sl_members_set_owner_keys_new_state_key(const struct sl_age_identity *me, struct sl_vault *v,
                                              struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;

    SL_TRY(sl_age_identity_copy_secret(me, &bytes, err));
    SL_TRY(sl_age_identity_from_bytes(sl_secret_expose(bytes), &v->person, err));
    SL_TRY(sl_contact_derive_sign_key(me, &v->sign_key, err));
    return sl_secret_new_random(SL_SESSION_KEY_BYTES, &v->state_key.bytes, err);
}

static sl_rc copy_quorum_to_vault(const struct sl_invitation *invitation,
                                  const struct sl_setup_entry *setup, struct sl_vault *v,
                                  struct sl_err *err)
{
    v->quorum_bytes = setup->quorum_bytes;
    memcpy(v->quorum, setup->quorum, sizeof v->quorum);
    v->trustee_count = setup->trustee_count;
    memcpy(v->trustees, setup->trustees, sizeof v->trustees);
    for (size_t i = 0; i < invitation->encrypted_key_count; i++)
        SL_TRY(copy_to_new_buffer(invitation->encrypted_keys[i], SL_EMBEDDED_BYTES_MAX,
                                  &v->encrypted_keys[i], err));
    SL_TRY(
        copy_to_new_buffer(invitation->test_locker, SL_EMBEDDED_BYTES_MAX, &v->test_locker, err));
    return copy_to_new_buffer(invitation->test_request, SL_EMBEDDED_BYTES_MAX, &v->test_request,
                              err);
}

sl_rc sl_invitation_fill_vault(const struct sl_invitation *invitation,
                               const struct sl_setup_entry *setup, const struct sl_age_identity *me,
                               struct sl_vault *v, struct sl_err *err)
{
    v->role = invitation->role == SL_INVITED_ADMIN     ? SL_ROLE_ADMIN
              : invitation->role == SL_INVITED_TRUSTEE ? SL_ROLE_TRUSTEE
                                                       : SL_ROLE_MEMBER;
    sl_setup_production_id(invitation->setup_body, v->production);
    memcpy(v->admin, setup->admin, sizeof v->admin);
    v->need = setup->need;
    v->journal_recipient = setup->journal_recipient;
    v->locker_count = setup->locker_count;
    memcpy(v->lockers, setup->lockers, sizeof v->lockers);
    SL_TRY(sl_members_set_owner_keys_new_state_key(me, v, err));
    SL_TRY(sl_age_identity_parse(invitation->journal_identity, &v->journal_identity, err));
    return copy_quorum_to_vault(invitation, setup, v, err);
}

/* ---- Verifying the invitation's locker keys and share against the quorum ---- */

sl_rc sl_invitation_check_lockers(const struct sl_vault *v, const struct sl_quorum *q,
                                  struct sl_err *err)
{
    struct sl_locker_key test;
    struct sl_request request;
    char recipient[SL_AGE_RECIPIENT_TEXT];

    for (size_t i = 0; i < v->locker_count; i++) {
        struct sl_locker_key l;
        SL_TRY(sl_locker_key_read(sl_buf_view(&v->encrypted_keys[i]), &l, err));
        sl_age_recipient_to_text(&v->lockers[i].recipient, recipient);
        if (!sl_id_equal(&l.locker, &v->lockers[i].id) || l.epoch != v->lockers[i].epoch ||
            strcmp(l.recipient, recipient) != 0)
            return sl_fail_as(
                err, SL_E_REFUSED, SL_TAG("may-be-forged"),
                _("this invitation is not valid: its locker '%s' does not match the one "
                  "that the production was created with"),
                v->lockers[i].alias);
        SL_TRY(sl_locker_key_verify(q, &l, err));
    }
    return sl_quorum_load_test_locker(v, &test, &request, err);
}

sl_rc sl_invitation_verified_share(const struct sl_invitation *invitation,
                                   const struct sl_setup_entry *setup, const struct sl_quorum *q,
                                   struct sl_share *ret, struct sl_err *err)
{
    unsigned number = sl_quorum_trustee_number(q, invitation->invitee);
    char admin_code[SL_VERIFICATION_CODE_BYTES];
    struct sl_err cause = { 0 };

    if (number == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("may-be-forged"),
                          _("this invitation contains a trustee's share, but the owner of this key "
                            "folder is not one of the original trustees"));
    sl_rc rc = sl_quorum_share_read(invitation->share, ret, &cause);
    if (rc == SL_OK && ret->number != number)
        rc = sl_fail_as(&cause, SL_E_REFUSED, SL_TAG("may-be-forged"),
                        _("the key share in this invitation is not yours: it belongs to trustee "
                          "number %u, not number %u"),
                        ret->number, number);
    if (rc == SL_OK)
        rc = sl_quorum_verify_share(q, ret, &cause);
    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    sl_verification_code_compute("key", (struct sl_view){ setup->admin, sizeof setup->admin },
                                 admin_code);
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("may-be-forged", .cause = &cause),
        _("the share that the administrator gave you does not match what the administrator "
          "published: %s\n"
          "  nothing was accepted; tell the other trustees (the administrator's key: %s)"),
        cause.text, admin_code);
}

/* ---- Making the trustee's acknowledgement: an approval for the test locker ---- */

sl_rc sl_invitation_approve_test_locker_as_ack(const struct sl_vault *v,
                                               const struct sl_share *share, struct sl_answer *ret,
                                               struct sl_err *err)
{
    struct sl_quorum q;
    struct sl_locker_key test;
    struct sl_request request;
    struct sl_answer_args args = { &q, &test, &request };

    SL_TRY(sl_quorum_load_initial(v, &q, err));
    SL_TRY(sl_quorum_load_test_locker(v, &test, &request, err));
    return sl_answer_create_approval(&args, share, &v->sign_key, NULL, ret, err);
}

sl_rc sl_invitation_write_ack_text(const struct sl_vault *v, const struct sl_share *share,
                                   struct sl_buf *out, struct sl_err *err)
{
    struct sl_answer answer;

    SL_TRY(sl_invitation_approve_test_locker_as_ack(v, share, &answer, err));
    const struct sl_view bytes = { answer.bytes, sizeof answer.bytes };

    SL_TRY(sl_signers_encrypt_for_administrator(v, bytes, out, err));
    return sl_signers_write_encrypted_key_announcement(v, out, err);
}
