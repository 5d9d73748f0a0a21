/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tells the sender what to do about the lines on parcels in the receiver's message.
 */
#pragma once

#include "packing/run.h"

struct sl_requests {
    bool has_any;          /* the message has such a line */
    uint32_t last_come[2]; /* as in struct sl_standing; unchanged without such a line */
};

/* Understands these lines in any language. It fills in *ret, and the result's `lost_parcels`. */
sl_rc sl_requests_explain(const struct sl_packing *run, const char *message,
                          struct sl_requests *ret, struct sl_err *err);
