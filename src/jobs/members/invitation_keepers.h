/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds the keepers of a second invitation to a home that already has the production (BACK-7).
 */
#pragma once

#include "production/production.h"

enum sl_inviter_check {
    SL_INVITER_UNCHECKED,  /* no keeper may be contacted, so new keepers are only reported */
    SL_INVITER_AT_KEEPERS, /* check in the journal that the inviter's key is not revoked */
    SL_INVITER_BY_MAIL,    /* the caller has checked that; no keeper may be contacted */
    SL_INVITER_SELF,       /* the home's owner wrote the invitation */
};

/* Adds the keepers of `invited`, the vault that was built from the invitation, and saves the home.
 * An address and its credentials are replaced only if they fail and the invitation's work. After a
 * failure nothing is saved, and `existing` must not be used. SL_E_REFUSED: the inviter is
 * revoked. */
sl_rc sl_invitation_keepers_adopt(struct sl *sl, struct sl_production *existing,
                                  const struct sl_vault *invited,
                                  const uint8_t inviter[SL_SIGN_PUBLIC_BYTES],
                                  enum sl_inviter_check check, struct sl_err *err);

/* Replaces all keepers of `to`, and their credentials, with those of `from`. */
sl_rc sl_invitation_keepers_copy(struct sl *sl, const struct sl_vault *from, struct sl_vault *to,
                                 struct sl_err *err);
