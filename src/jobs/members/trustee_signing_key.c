/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Announces a trustee's signing key in the journal, either with the trustee's first entry or
 * through a file sent to the administrator. Declared in signers_state.h.
 */
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "format/signing_bodies.h"
#include "journal/quorum_chain.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"

/* Number and epoch stand there. */
static sl_rc fill_deed(const struct sl_vault *v, struct sl_voice_deed *ret, struct sl_err *err)
{
    struct sl_sign_key key = { 0 };

    SL_TRY(sl_makers_own_key(v, &key, err));
    sl_sign_key_public(&key, ret->key);
    sl_secret_free(key.bytes);
    sl_voice_deed_sign(ret, v->production, &v->sign);
    return SL_OK;
}

/* Of a trustee whom the film began with: SL_E_REFUSED for others. */
static sl_rc make_deed(const struct sl_vault *v, struct sl_voice_deed *ret, struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];
    struct sl_quorum q;

    SL_TRY(sl_vault_first_quorum(v, &q, err));
    sl_sign_key_public(&v->sign, mine);
    *ret =
        (struct sl_voice_deed){ .epoch = q.epoch, .number = (uint8_t)sl_quorum_number(&q, mine) };
    if (ret->number == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("you do not need to send your public signing key as a file: you became a "
                         "trustee by a vote, so the key is sent through the journal"));
    return fill_deed(v, ret, err);
}

/* Of one whom an order names; SL_E_REFUSED while none does that holds. */
static sl_rc make_later_deed(const struct sl_vault *v, const struct sl_journal *j,
                             struct sl_voice_deed *ret, struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    *ret = (struct sl_voice_deed){ 0 };
    if (j != NULL)
        ret->number = (uint8_t)sl_journal_number_of(j, mine, &ret->epoch);
    return ret->number > 0 ? fill_deed(v, ret, err) : SL_E_REFUSED;
}

static bool is_known(const struct sl_vault *v, const struct sl_journal *j,
                     const struct sl_voice_deed *d)
{
    struct sl_quorum q;

    return sl_vault_first_quorum(v, &q, NULL) == SL_OK &&
           sl_makers_has_announced(j, &q, d->number, d->key);
}

static bool have_said(const struct sl_vault *v, const struct sl_journal *j,
                      const struct sl_voice_deed *d)
{
    const struct sl_journal_entry *e = NULL;
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    if (d->epoch == 0) /* a maker may have passed it on */
        return is_known(v, j, d);
    sl_sign_key_public(&v->sign, mine);
    while ((e = sl_believed(j, SL_ENTRY_VOICE, e)) != NULL)
        if (sl_believed_by(e, mine) && sl_same(e->says->to, d->key, sizeof d->key))
            return true;
    return false;
}

sl_rc sl_announce_with(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                       const struct sl_saying *what, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_ANNOUNCEMENT_BYTES);
    struct sl_saying says[2] = { *what, { .kind = SL_ENTRY_VOICE } };
    struct sl_voice_deed d;

    if (o->vault->role != SL_ROLE_TRUSTEE)
        return sl_scribe_once(sl, o, j, says, 1, err);
    sl_rc rc = make_deed(o->vault, &d, err);
    if (rc == SL_E_REFUSED)
        rc = make_later_deed(o->vault, j, &d, err);
    if (rc == SL_E_REFUSED)
        return sl_scribe_once(sl, o, j, says, 1, err);
    SL_TRY(rc);
    if (have_said(o->vault, j, &d))
        return sl_scribe_once(sl, o, j, says, 1, err);
    SL_TRY(sl_voice_deed_write(&d, &care, err));
    says[1].care = sl_buf_view(&care);
    return sl_scribe_once(sl, o, j, says, 2, err);
}

sl_rc sl_text_for_maker(const struct sl_vault *v, struct sl_view bytes, unsigned readers,
                        struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(4096);
    struct sl_age_recipient to[2];
    size_t count = 0;
    struct sl_request request;

    SL_TRY(sl_request_read(sl_buf_view(&v->test_request), &request, err));
    if ((readers & SL_FOR_FOUNDER) != 0)
        SL_TRY(sl_age_recipient_read(sl_view_of(request.recipient), &to[count++], err));
    if ((readers & SL_FOR_JOURNAL_KEY) != 0)
        to[count++] = v->care;
    SL_TRY(sl_age_seal(to, count, bytes, &sealed, err));
    return sl_post_write(SL_POST_ANSWER, sl_buf_view(&sealed), out, err);
}

sl_rc sl_announce_text(const struct sl_vault *v, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_ANNOUNCEMENT_BYTES);
    struct sl_voice_deed d;

    SL_TRY(make_deed(v, &d, err));
    SL_TRY(sl_voice_deed_write(&d, &body, err));
    return sl_text_for_maker(v, sl_buf_view(&body), SL_FOR_FOUNDER | SL_FOR_JOURNAL_KEY, out, err);
}

sl_rc sl_announced(const struct sl_vault *v, const struct sl_journal *j, struct sl_view body,
                   unsigned *number, bool *known, struct sl_err *err)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct sl_voice_deed d;

    if (sl_voice_deed_read(body, &d, NULL) != SL_OK)
        return sl_fail(err, SL_E_MISSING,
                       _("this file does not contain a trustee's public signing key"));
    if (sl_founding_trustee_key(v->quorum, v->quorum_bytes, d.number, key, NULL) != SL_OK ||
        !sl_voice_deed_signed(&d, v->production, key)) /* VOICE-9 */
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee's public signing key is rejected: that trustee did not sign "
                         "it, or it is for another production"));
    *number = d.number;
    *known = is_known(v, j, &d);
    return SL_OK;
}
