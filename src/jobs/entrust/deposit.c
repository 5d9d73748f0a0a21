/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a stored deposit, and computes its receipt. Both ends use this code.
 */
#include "entrust/deposit.h"

#include "base/message.h"
#include "crypto/verification_code.h"
#include "format/field_writer.h"
#include "home/trust.h"
#include "lockers/later_lockers.h"
#include "lockers/quorum.h"
#include "quorum/later_locker.h"

void sl_deposit_clear(struct sl_deposit *deposit)
{
    sl_buf_clear(&deposit->backup);
}

sl_rc sl_deposit_read_files(const struct sl_production *trust, struct sl_deposit *ret,
                            struct sl_err *err)
{
    struct sl_buf film = sl_buf_fixed(ret->film, sizeof ret->film);

    ret->backup = sl_buf_upto(SL_DEPOSIT_INVITATION_MAX);
    sl_rc rc = sl_trust_read_file(trust->home, trust->vault, SL_DEPOSIT_BACKUP, &ret->backup, err);
    if (rc == SL_OK)
        rc = sl_trust_read_file(trust->home, trust->vault, SL_DEPOSIT_FILM, &film, err);
    if (rc != SL_E_MISSING)
        return rc;
    return sl_fail_as(err, rc, SL_TAG("entrust-no-file", .code = "no-deposit"),
                      _("the administrator's file with her encrypted key is not stored here\n"
                        "  when it has come, run: safelight entrust receipt FILE"));
}

sl_rc sl_deposit_load(struct sl_production *trust, struct sl_journal *j, struct sl_deposit *ret,
                      struct sl_err *err)
{
    const struct sl_vault *v = trust->vault;
    struct sl_acceptances acceptances;
    int locker = -1;

    SL_TRY(sl_deposit_read_files(trust, ret, err));
    SL_TRY(sl_quorum_tally_acceptances(v, j, &acceptances, err));
    if (!acceptances.unlocked || acceptances.count <= acceptances.quorum.need)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("too-few-accepted"),
                          _("too few trustees have accepted to keep the key safe"));
    SL_TRY(sl_later_lockers_resolve_name(trust, j, SL_ENTRUSTED_KEY_LOCKER, true, &locker, err));
    SL_TRY(sl_quorum_find_encrypted_locker_key(v, j, &v->lockers[locker].id, 0, &ret->key, err));
    return sl_locker_key_verify(&acceptances.quorum, &ret->key, err);
}

sl_rc sl_deposit_compute_receipt(const struct sl_deposit *deposit,
                                 const uint8_t deputy[SL_SIGN_PUBLIC_BYTES], char ret[SL_CODE_TEXT],
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) all = sl_buf_upto(2 * SL_DEPOSIT_INVITATION_MAX);
    uint8_t backup[SL_SHA256_BYTES];

    sl_sha256_of(sl_buf_view(&deposit->backup), backup);
    SL_TRY(sl_buf_put(&all, (struct sl_view){ deputy, SL_SIGN_PUBLIC_BYTES }, err));
    SL_TRY(sl_buf_put(&all, (struct sl_view){ deposit->film, sizeof deposit->film }, err));
    SL_TRY(sl_buf_put(&all, (struct sl_view){ backup, sizeof backup }, err));
    SL_TRY(sl_locker_key_write(&deposit->key, &all, err));
    sl_verification_code_compute("receipt", sl_buf_view(&all), ret);
    return SL_OK;
}
