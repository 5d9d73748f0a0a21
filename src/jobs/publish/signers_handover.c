/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a replaced trustee sign the signers file of the new trustees, and ensures that they sign
 * only one successor.
 */
#include "publish/signers_handover.h"

#include "base/fields.h"
#include "base/message.h"
#include "home/signers_files.h"

/* ---- loading the old and the new signers file ---- */

static sl_rc load_current_signers_file(struct sl *sl, struct sl_production *prod,
                                       struct sl_journal *j, struct sl_signers_handover *handover,
                                       struct sl_err *err)
{
    struct sl_signers_state previous;

    SL_TRY(sl_signers_load_for_current_quorum(sl, prod, j, &handover->current, err));
    if (handover->current.quorum.epoch == handover->own.quorum.epoch) {
        sl_signers_state_clear(&handover->current);
        return SL_OK;
    }
    sl_rc rc = sl_signers_load_newest_before_epoch(sl, prod, j, handover->current.quorum.epoch,
                                                   &previous, err);
    handover->is_direct_successor =
        previous.quorum.count > 0 && previous.quorum.epoch == handover->own.quorum.epoch;
    sl_signers_state_clear(&previous);
    return rc;
}

sl_rc sl_signers_handover_load(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                               struct sl_signers_handover *ret, struct sl_err *err)
{
    *ret = (struct sl_signers_handover){ 0 };
    SL_TRY(sl_signers_load_for_own_quorum(sl, prod, j, &ret->own, err));
    return prod->vault->successors.quorum_bytes > 0
               ? load_current_signers_file(sl, prod, j, ret, err)
               : SL_OK;
}

void sl_signers_handover_clear(struct sl_signers_handover *handover)
{
    sl_signers_state_clear(&handover->own);
    sl_signers_state_clear(&handover->current);
}

/* ---- signing only one successor ---- */

/* Loads the successor signers file that this trustee has already signed. *ret stays NULL if there
 * is none. */
static sl_rc load_signed_successor(const struct sl_production *prod, struct sl_secret **ret,
                                   struct sl_err *err)
{
    sl_rc rc = sl_signers_files_load(prod->home, prod->vault, SL_SIGNERS_FILES_NEXT, ret, err);

    return rc == SL_E_MISSING ? SL_OK : rc;
}

sl_rc sl_signers_handover_check_may_sign(const struct sl_production *prod,
                                         const struct sl_signers_handover *handover,
                                         struct sl_view successor, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *already_signed = NULL;

    if (handover->current.parsed.count == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the new trustees have no valid signers file yet: enough of them must "
                         "sign it first"));
    if (!sl_field_equal(successor, sl_buf_view(&handover->current.file)))
        return sl_fail(err, SL_E_REFUSED, _("this is not the signers file of the new trustees"));
    if (!handover->is_direct_successor)
        return sl_fail(
            err, SL_E_REFUSED,
            _("you were replaced as a trustee, and the trustees have changed again since then: the "
              "trustees who replaced you must sign the next signers file, not you"));
    SL_TRY(load_signed_successor(prod, &already_signed, err));
    if (already_signed == NULL || sl_field_equal(sl_secret_expose(already_signed), successor))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("you have already signed a different signers file for the trustees who "
                     "replace you, and cannot sign a second one"));
}

sl_rc sl_signers_handover_save_successor(const struct sl_production *prod, struct sl_view successor,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(secret) *already_signed = NULL;

    SL_TRY(load_signed_successor(prod, &already_signed, err));
    if (already_signed != NULL)
        return SL_OK;
    return sl_signers_files_store(prod->home, prod->vault, SL_SIGNERS_FILES_NEXT, successor, err);
}
