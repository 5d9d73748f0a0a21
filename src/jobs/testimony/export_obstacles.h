/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Explains why a testimony is not exported although somebody recorded consent, and names the step
 * that removes the obstacle (ASK-5).
 */
#pragma once

#include <safelight/consent.h>

#include "testimony/internal.h"

/* SL_E_REFUSED, with advice: somebody recorded some of `consent`, but the testimony cannot be
 * exported. Success does not mean that it has consent. */
sl_rc sl_export_obstacles_check(const struct sl_testimony_item *testimony, unsigned consent,
                                struct sl_err *err);
/* Calls `each` if the obstacle is that a trusted reviewer must ask the witness again. */
void sl_export_obstacles_report_held(const struct sl_testimony_item *testimony, unsigned consent,
                                     sl_consent_each_held *each, void *ctx);
void sl_export_obstacles_warn_of_rejected_withdrawal(struct sl *sl,
                                                     const struct sl_testimony_item *testimony);
