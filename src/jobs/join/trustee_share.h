/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The two steps of accepting a trustee's share that go through the journal.
 */
#pragma once

#include <safelight.h>

#include "lockers/quorum.h"
#include "production/production.h"

/* Publishes an entry that proves to the administrator that `share` works. */
sl_rc sl_trustee_share_publish_acceptance(struct sl *sl, struct sl_production *prod,
                                          const struct sl_share *share, struct sl_err *err);

/* A trustee who was appointed by a motion gets the share from the previous trustees, through the
 * journal. Returns SL_E_MISSING for anybody else. */
sl_rc sl_trustee_share_accept_from_dealers(struct sl *sl, struct sl_production *prod,
                                           struct sl_accepted *ret, struct sl_err *err);
