/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tells the sender what to do about the lines on parcels in the receiver's message.
 */
#pragma once

#include "packing/run.h"

/* Understands lines in English and in the user's language. Returns whether the message has any. */
bool sl_requests_explain(const struct sl_packing *run, const char *message);
