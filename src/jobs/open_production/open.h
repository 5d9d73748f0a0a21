/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Unlocks the key folder or kit, and opens one production in it.
 */
#pragma once

#include "production/production.h"

/* Opens the home and the production (or kit) named by `at`, with every locker that was unlocked or
 * granted here. The caller clears *ret, even after a failure. */
sl_rc sl_production_open(struct sl *sl, const struct sl_key_location *at, struct sl_production *ret,
                         struct sl_err *err);
/* Does the same, but first tries the `passphrase` (NULL: none) of another production in this home,
 * so that the user is not asked again. */
sl_rc sl_production_open_with_passphrase(struct sl *sl, const struct sl_key_location *at,
                                         const struct sl_secret *passphrase,
                                         struct sl_production *ret, struct sl_err *err);
/* Returns SL_E_REFUSED unless the home belongs to a person, who can request, grant or invite, with
 * this role. A `role` of 0 accepts any. It may load the journal, to learn of an appointment. */
sl_rc sl_production_require_role(struct sl *sl, struct sl_production *prod, enum sl_role role,
                                 struct sl_err *err);
/* Calls sl_production_open(), and then sl_production_require_role(). */
sl_rc sl_production_open_requiring_role(struct sl *sl, const struct sl_key_location *at,
                                        enum sl_role role, struct sl_production *ret,
                                        struct sl_err *err);
