/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight trustee verify`: checks a trustee's stored share against the commitments.
 */
#include <stdio.h>

#include "base/message.h"
#include "lockers/quorum.h"
#include "open_production/mail_copy.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

sl_rc sl_share_verify(struct sl *sl, const struct sl_key_location *at, struct sl_accepted *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_share share = { 0 };
    struct sl_quorum quorum;

    *ret = (struct sl_accepted){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, at, SL_ROLE_TRUSTEE, &prod, err));
    /* There is no share here yet, but the previous trustees may have handed one over through the
     * journal. */
    if (sl_quorum_own_trustee_number(prod.vault) == 0)
        SL_TRY(sl_production_sync_journal_or_mail(sl, &prod, &j, err));
    if (prod.vault->successors.quorum_bytes == 0 && sl_quorum_own_trustee_number(prod.vault) == 0)
        return sl_fail_as(
            err, SL_E_RETRY, SL_TAG("waiting-for-trustees"),
            _("the previous trustees have not handed over the key to the new trustees yet\n"
              "  to see the motion that replaces them: safelight motion"));
    SL_TRY(sl_quorum_load_current(prod.vault, &quorum, err));
    sl_rc rc = sl_quorum_load_own_share(&prod, &share, err);
    if (rc == SL_OK)
        rc = sl_quorum_verify_share(&quorum, &share, err);
    ret->number = share.number;
    sl_share_clear(&share);
    SL_TRY(rc);
    (void)snprintf(ret->production, sizeof ret->production, "%s", prod.vault->alias);
    ret->need = quorum.need;
    ret->trustees = quorum.count;
    ret->lockers = (unsigned)prod.vault->locker_count;
    return SL_OK;
}
