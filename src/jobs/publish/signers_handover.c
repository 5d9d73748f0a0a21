/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a replaced trustee sign the signers file of the new trustees, and ensures that they sign
 * only one successor.
 */
#include "publish/signers_handover.h"

#include "base/fields.h"
#include "base/message.h"
#include "home/signers_files.h"

/* ---- which there are ---- */

static sl_rc load_today(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                        struct sl_voices *v, struct sl_err *err)
{
    struct sl_makers before;

    SL_TRY(sl_makers_today(sl, o, j, &v->today, err));
    if (v->today.quorum.epoch == v->mine.quorum.epoch) {
        sl_makers_clear(&v->today);
        return SL_OK;
    }
    sl_rc rc = sl_makers_before(sl, o, j, v->today.quorum.epoch, &before, err);
    v->next = before.quorum.count > 0 && before.quorum.epoch == v->mine.quorum.epoch;
    sl_makers_clear(&before);
    return rc;
}

sl_rc sl_voices_load(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                     struct sl_voices *ret, struct sl_err *err)
{
    *ret = (struct sl_voices){ 0 };
    SL_TRY(sl_makers_mine(sl, o, j, &ret->mine, err));
    return o->vault->heirs.quorum_bytes > 0 ? load_today(sl, o, j, ret, err) : SL_OK;
}

void sl_voices_clear(struct sl_voices *v)
{
    sl_makers_clear(&v->mine);
    sl_makers_clear(&v->today);
}

/* ---- one after the other ---- */

/* What was signed here; NULL: nothing was. */
static sl_rc signed_before(const struct sl_vault_open *o, struct sl_secret **ret,
                           struct sl_err *err)
{
    sl_rc rc = sl_kept_voice_get(o->home, o->vault, SL_KEPT_VOICE_NEXT, ret, err);

    return rc == SL_E_MISSING ? SL_OK : rc;
}

sl_rc sl_next_voice_judge(const struct sl_vault_open *o, const struct sl_voices *v,
                          struct sl_view file, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *before = NULL;

    if (v->today.voice.count == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the new trustees have no valid signers file yet: enough of them must "
                         "sign it first"));
    if (!sl_field_same(file, sl_buf_view(&v->today.file)))
        return sl_fail(err, SL_E_REFUSED, _("this is not the signers file of the new trustees"));
    if (!v->next)
        return sl_fail(
            err, SL_E_REFUSED,
            _("you were replaced as a trustee, and the trustees have changed again since then: the "
              "trustees who replaced you must sign the next signers file, not you"));
    SL_TRY(signed_before(o, &before, err));
    if (before == NULL || sl_field_same(sl_secret_expose(before), file))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("you have already signed a different signers file for the trustees who "
                     "replace you, and cannot sign a second one"));
}

sl_rc sl_next_voice_note(const struct sl_vault_open *o, struct sl_view file, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *before = NULL;

    SL_TRY(signed_before(o, &before, err));
    if (before != NULL)
        return SL_OK;
    return sl_kept_voice_put(o->home, o->vault, SL_KEPT_VOICE_NEXT, file, err);
}
