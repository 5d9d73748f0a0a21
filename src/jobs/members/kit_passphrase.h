/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Obtains the passphrase of a new kit.
 */
#pragma once

#include "production/production.h"

/* Once the film has a second set of disks, a person may type the passphrase of an old kit, because
 * a crew uses both kits together. *ret stays NULL if the job asks for no passphrase. */
sl_rc sl_kit_passphrase_ask(const struct sl *sl, const struct sl_production *prod,
                            const struct sl_kit_make *job, struct sl_secret **ret,
                            struct sl_err *err);
