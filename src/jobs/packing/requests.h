/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tells the sender what to do about the lines on parcels in the receiver's message.
 */
#pragma once

#include "packing/run.h"

/* Understands these lines in any language. It sets *has_any if the message has one, and fills in
 * the result's `lost_parcels`. */
sl_rc sl_requests_explain(const struct sl_packing *run, const char *message, bool *has_any,
                          struct sl_err *err);
