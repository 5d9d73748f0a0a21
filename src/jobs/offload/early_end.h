/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Ends the open part when a run fails or is stopped, so that the packs which were delivered need
 * not be sent again (PART-24).
 *
 * The reader is always some packs ahead of the keepers, and the card may be gone. So with each full
 * pack, the reader notes how the part would end there. Only the notes of the packs that are on
 * their way are kept, and that of the last one delivered.
 */
#pragma once

#include "base/err.h"

struct offload;
struct pending_part;
struct possible_end;

/* The reader calls this before it passes on a full pack that does not end its part. */
sl_rc sl_early_end_add_possible_end(struct offload *o, struct sl_err *err);
/* Call this after a delivery, with the offload's mutex locked. */
void sl_early_end_drop_passed_ends(struct pending_part *p);
void sl_early_end_free_possible_ends(struct pending_part *p);

/* Call this when the pipeline and the part writer have stopped, but not the upload queues. It
 * cannot fail: the resume state always says how much is saved. */
void sl_early_end_save_delivered_packs(struct offload *o);
