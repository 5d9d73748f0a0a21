/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared by the files that implement offload states.
 */
#pragma once

#include "home/state.h"

/* Fixed size of the plaintext: counters, stored entries' hashes, and SL_STATE_SESSIONS_MAX sessions
 * of 48 bytes. */
#define STATE_PLAIN_BYTES (4096u + SL_STATE_SESSIONS_MAX * 48u)

/* Extension of a file whose roll has had its verdict: see sl_state_rename_file_as_retired(). */
#define STATE_RETIRED_SUFFIX ".done"
#define STATE_PAUSED_SUFFIX  ".wait" /* see sl_state_pause() */

/* Serialises a state for encryption. The caller owns *ret. */
sl_rc sl_state_encode(const struct sl_roll_state *s, const struct sl_state_pending_entry *pending,
                      size_t count, struct sl_secret **ret, struct sl_err *err);
