/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal body of DECISION: what the administrator decided about the work of a revoked or
 * unknown key (docs/format/access-entries.md).
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"

struct sl_decision_body {
    uint16_t decision;                 /* enum sl_decision */
    uint8_t key[SL_SIGN_PUBLIC_BYTES]; /* signing key of the work's author */
    uint8_t entry[SL_SHA256_BYTES];    /* hash of the entry that the administrator named */
};
sl_rc sl_decision_write(const struct sl_decision_body *d, struct sl_buf *out, struct sl_err *err);
sl_rc sl_decision_read(struct sl_view in, struct sl_decision_body *ret, struct sl_err *err);
