/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The reasons why an approval needs --vouch. One option overrides them all, so the trustee is told
 * all of them together (ARREST-8).
 */
#pragma once

#include <safelight.h>

#include "journal/load.h"

#define SL_DOUBTS_MAX 4u /* the requester's key, a pause, a vote, and the author */

/* Each is a refusal. Its first line is the reason, and the rest is advice. */
struct sl_doubts {
    struct sl_err at[SL_DOUBTS_MAX];
    size_t count;
};

/* Returns the place for one more doubt, which the caller fills with sl_fail_as(). */
struct sl_err *sl_doubts_add(struct sl_doubts *doubts);
/* Adds a doubt if the requester's key is paused (ARREST-4). `j` may be NULL. */
void sl_doubts_add_if_paused(struct sl_doubts *doubts, const struct sl_journal *j,
                             const uint8_t key[SL_SIGN_PUBLIC_BYTES]);
/* Adds a doubt if a statement or text, whose entry has this `decision`, is undecided or rejected.
 */
void sl_doubts_add_if_unconfirmed(struct sl_doubts *doubts, unsigned decision, const char *author);
/* Without `vouch`, fails with the first doubt. Every other doubt becomes a warning. */
sl_rc sl_doubts_require_vouch(struct sl *sl, const struct sl_doubts *doubts, bool vouch,
                              struct sl_err *err);
