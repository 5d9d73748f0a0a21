/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks whether to overwrite cards with zeros (--clear). It asks before the offload starts, so that
 * the user need not wait for the verdict to confirm.
 */
#pragma once

#include "clear/clear.h"

/* Return one decision for each card, in an array that the caller frees. *ret is NULL if job->clear
 * is false. A card that cannot be cleared is reported, and is still offloaded. SL_E_CANCELLED: the
 * user did not confirm. */
sl_rc sl_clear_ask_to_overwrite_cards(struct sl *sl, const struct sl_offload *job,
                                      const struct sl_queued *cards, size_t count,
                                      struct sl_clear_consent **ret, struct sl_err *err);
