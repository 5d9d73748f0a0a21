/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides what the current reviews of a testimony allow together (TELL-7), and which consent a
 * trusted reviewer must record again (ASK-5).
 */
#pragma once

#include "testimony/internal.h"

/* Fill in the members of `testimony` that come from its reviews. Clear `duplicate_id` if the
 * reviews identify this particular testimony. Its files must be linked already. */
sl_rc sl_consent_apply_reviews(const struct sl_testimony_entries *entries,
                               struct sl_testimony_item *testimony, struct sl_err *err);

/* Convert between a list such as "court,fund" and bits such as SL_CONSENT_COURT. */
unsigned sl_consent_parse(const char *list);
const char *sl_consent_format(unsigned consent);
/* Whether changing the testimony's consent to `consent` is a withdrawal. */
bool sl_consent_is_withdrawal(const struct sl_testimony_item *testimony, unsigned consent);
/* Whether a doubtful review or an unconfirmed file waits for the witness's answer. */
bool sl_consent_must_ask_again(const struct sl_testimony_item *testimony);
