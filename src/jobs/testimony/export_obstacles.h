/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Explains why a testimony is not exported although somebody recorded consent, and names the step
 * that removes the obstacle (ASK-5, TELL-18).
 */
#pragma once

#include <safelight.h>

#include "testimony/internal.h"

/* SL_E_REFUSED, with advice: somebody recorded some of `consent`, but the testimony cannot be
 * exported. Success does not mean that it has consent. */
sl_rc sl_export_obstacles_check(const struct sl_testimony_item *testimony, unsigned consent,
                                struct sl_err *err);
/* Returns whether the testimony has some of `consent`, and an unreviewed addition (TELL-18). */
bool sl_export_obstacles_has_addition(const struct sl_testimony_item *testimony, unsigned consent);
/* Calls `each` if a trusted reviewer must ask the witness again, or review an addition. */
void sl_export_obstacles_report_held(const struct sl_testimony_item *testimony, unsigned consent,
                                     sl_consent_each_held *each, void *ctx);
/* The reason of struct sl_consent_held, or "" if there is none. */
const char *sl_export_obstacles_reason(const struct sl_testimony_item *testimony, unsigned consent);

struct sl_testimony_name {
    char text[2 * SL_TESTIMONY_HEX_TEXT];
};
/* The name that selects only this testimony: its id, or ID~FINGERPRINT. */
struct sl_testimony_name sl_export_obstacles_full_name(const struct sl_testimony_item *testimony);
