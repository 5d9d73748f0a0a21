/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight trustee verify`: checks a trustee's stored share against the commitments.
 */
#include <stdio.h>

#include "base/message.h"
#include "context/mail_copy.h"
#include "context/quorum.h"

sl_rc sl_share_verify(struct sl *sl, const struct sl_home_at *at, struct sl_accepted *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_share share = { 0 };
    struct sl_quorum q;

    *ret = (struct sl_accepted){ 0 };
    SL_TRY(sl_vault_open_as(sl, at, SL_ROLE_TRUSTEE, &open, err));
    if (sl_vault_trustee(open.vault) == 0) /* those before may have handed over since */
        SL_TRY(sl_vault_journal_or_mail(sl, &open, &j, err));
    if (open.vault->heirs.quorum_bytes == 0 && sl_vault_trustee(open.vault) == 0)
        return sl_fail(
            err, SL_E_RETRY,
            _("the previous trustees have not handed over the key to the new trustees yet\n"
              "  to see the motion that replaces them: safelight motion"));
    SL_TRY(sl_vault_quorum(open.vault, &q, err));
    sl_rc rc = sl_vault_share(&open, &share, err);
    if (rc == SL_OK)
        rc = sl_share_check(&q, &share, err);
    ret->number = share.number;
    sl_share_clear(&share);
    SL_TRY(rc);
    (void)snprintf(ret->production, sizeof ret->production, "%s", open.vault->alias);
    ret->need = q.need;
    ret->trustees = q.count;
    ret->lockers = (unsigned)open.vault->locker_count;
    return SL_OK;
}
