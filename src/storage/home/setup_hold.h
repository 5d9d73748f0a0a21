/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A hold stops a home from encrypting to a production whose shares may have gone to strangers. The
 * checklist of `safelight setup` places it before the production exists, and lifts it after the
 * verification codes were compared. It is a file of the production, so that it outlives the
 * checklist.
 *
 * The file is `hold`, and has the line `unconfirmed` or `compromised`.
 */
#pragma once

#include "home/home.h"

enum sl_setup_hold {
    SL_SETUP_HOLD_NONE,
    SL_SETUP_HOLD_UNCONFIRMED, /* too few verification codes have been compared */
    SL_SETUP_HOLD_COMPROMISED, /* two codes differed */
};

sl_rc sl_setup_hold_set(struct sl_home *h, const char *production, enum sl_setup_hold hold,
                        struct sl_err *err);
sl_rc sl_setup_hold_get(struct sl_home *h, const char *production, enum sl_setup_hold *ret,
                        struct sl_err *err);
/* Returns SL_E_REFUSED, with the reason code "setup-hold", if the production is on hold. A trust
 * (trust.h) is always refused, because its keepers are destroyed with the key folder. */
sl_rc sl_setup_hold_refuse_if_set(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);
