/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds a vault from an invitation, validates its lockers and share, and makes the trustee's
 * acknowledgement. No I/O.
 */
#include "members/invitation_check.h"

#include <string.h>

#include "base/message.h"
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "format/control_bodies.h"
#include "members/signers_state.h"

/* ---- the vault it becomes ---- */

static sl_rc copy_view(struct sl_view from, size_t most, struct sl_buf *to, struct sl_err *err)
{
    *to = sl_buf_upto(most);
    return sl_buf_put(to, from, err);
}

sl_rc sl_vault_person(const struct sl_age_identity *me, struct sl_vault *v, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;

    SL_TRY(sl_age_identity_secret(me, &bytes, err));
    SL_TRY(sl_age_identity_from(sl_secret_expose(bytes), &v->person, err));
    SL_TRY(sl_person_sign_key(me, &v->sign, err));
    return sl_secret_new(SL_SESSION_KEY_BYTES, &v->state.bytes, err);
}

static sl_rc fill_quorum(const struct sl_invitation *in, const struct sl_founding *f,
                         struct sl_vault *v, struct sl_err *err)
{
    v->quorum_bytes = f->quorum_bytes;
    memcpy(v->quorum, f->quorum, sizeof v->quorum);
    v->trustee_count = f->trustee_count;
    memcpy(v->trustees, f->trustees, sizeof v->trustees);
    for (size_t i = 0; i < in->sealed_count; i++)
        SL_TRY(copy_view(in->sealed[i], SL_CARRIED_MAX, &v->sealed[i], err));
    SL_TRY(copy_view(in->test_locker, SL_CARRIED_MAX, &v->test_locker, err));
    return copy_view(in->test_request, SL_CARRIED_MAX, &v->test_request, err);
}

sl_rc sl_invited_vault(const struct sl_invitation *in, const struct sl_founding *f,
                       const struct sl_age_identity *me, struct sl_vault *v, struct sl_err *err)
{
    v->role = in->as == SL_INVITED_MAKER     ? SL_ROLE_MAKER
              : in->as == SL_INVITED_TRUSTEE ? SL_ROLE_TRUSTEE
                                             : SL_ROLE_MEMBER;
    sl_production_of(in->founding, v->production);
    memcpy(v->maker, f->maker, sizeof v->maker);
    v->need = f->need;
    v->care = f->care;
    v->locker_count = f->locker_count;
    memcpy(v->lockers, f->lockers, sizeof v->lockers);
    SL_TRY(sl_vault_person(me, v, err));
    SL_TRY(sl_age_identity_read(in->care_identity, &v->care_identity, err));
    return fill_quorum(in, f, v, err);
}

/* ---- what it is held against ---- */

sl_rc sl_invited_lockers(const struct sl_vault *v, const struct sl_quorum *q, struct sl_err *err)
{
    struct sl_sealed_locker test;
    struct sl_request request;
    char recipient[SL_AGE_RECIPIENT_TEXT];

    for (size_t i = 0; i < v->locker_count; i++) {
        struct sl_sealed_locker l;
        SL_TRY(sl_locker_read(sl_buf_view(&v->sealed[i]), &l, err));
        sl_age_recipient_text(&v->lockers[i].recipient, recipient);
        if (!sl_id_same(&l.locker, &v->lockers[i].id) || l.epoch != v->lockers[i].epoch ||
            strcmp(l.recipient, recipient) != 0)
            return sl_fail(err, SL_E_REFUSED,
                           _("this invitation is not valid: its locker '%s' does not match the one "
                             "that the production was created with"),
                           v->lockers[i].alias);
        SL_TRY(sl_locker_check(q, &l, err));
    }
    return sl_vault_test(v, &test, &request, err);
}

sl_rc sl_invited_share(const struct sl_invitation *in, const struct sl_founding *f,
                       const struct sl_quorum *q, struct sl_share *ret, struct sl_err *err)
{
    unsigned number = sl_quorum_number(q, in->to);
    char maker[SL_WORDS_BYTES];
    struct sl_err why = { 0 };

    if (number == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("this invitation contains a trustee's share, but the owner of this key "
                         "folder is not one of the original trustees"));
    sl_rc rc = sl_share_read(in->share, ret, &why);
    if (rc == SL_OK && ret->number != number)
        rc = sl_fail(&why, SL_E_REFUSED,
                     _("the key share in this invitation is not yours: it belongs to trustee "
                       "number %u, not number %u"),
                     ret->number, number);
    if (rc == SL_OK)
        rc = sl_share_check(q, ret, &why);
    if (rc == SL_OK)
        return SL_OK;
    if (rc == SL_E_SYSTEM)
        return sl_fail(err, rc, "%s", why.text);
    sl_words_of("key", (struct sl_view){ f->maker, sizeof f->maker }, maker);
    return sl_fail(
        err, SL_E_REFUSED,
        _("the share that the administrator gave you does not match what the administrator "
          "published: %s\n"
          "  nothing was accepted; tell the other trustees (the administrator's key: %s)"),
        why.text, maker);
}

/* ---- the acknowledgement ---- */

sl_rc sl_invited_answer(const struct sl_vault *v, const struct sl_share *share,
                        struct sl_answer *ret, struct sl_err *err)
{
    struct sl_quorum q;
    struct sl_sealed_locker test;
    struct sl_request request;
    struct sl_asked asked = { &q, &test, &request };

    SL_TRY(sl_vault_first_quorum(v, &q, err));
    SL_TRY(sl_vault_test(v, &test, &request, err));
    return sl_answer_yes(&asked, share, &v->sign, NULL, ret, err);
}

sl_rc sl_invited_text(const struct sl_vault *v, const struct sl_share *share, struct sl_buf *out,
                      struct sl_err *err)
{
    struct sl_answer answer;

    SL_TRY(sl_invited_answer(v, share, &answer, err));
    const struct sl_view bytes = { answer.bytes, sizeof answer.bytes };

    /* Earlier releases read the first text, or the first two. With two recipients the answer would
     * be too long for one text, so it is written twice. */
    SL_TRY(sl_text_for_maker(v, bytes, SL_FOR_FOUNDER, out, err));
    SL_TRY(sl_announce_text(v, out, err));
    return sl_text_for_maker(v, bytes, SL_FOR_JOURNAL_KEY, out, err);
}
