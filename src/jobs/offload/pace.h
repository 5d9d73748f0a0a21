/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Measures the speed of the card and of each folder keeper during an offload, and names the slow
 * ones. Only the reads and writes themselves are timed, so a device that waits for another one does
 * not look slow. No verdict depends on this.
 *
 * All functions do nothing if the offload has no `pace`, like a run that stores proxy clips.
 */
#pragma once

#include <safelight.h>

#include "base/meter.h"

struct offload;
struct pace;

/* Sets o->pace. Call this once the card is scanned. */
sl_rc sl_pace_new(struct offload *o, struct sl_err *err);
void sl_pace_free(struct pace *pace);

/* Call these two around each read of a file of `file_bytes` bytes on the card, from any thread, and
 * also if the read fails. */
struct sl_pace_read {
    bool is_timed;
    uint64_t start_ns;
};
enum sl_pace_pass { SL_PACE_FIRST_READ, SL_PACE_SECOND_READ };
struct sl_pace_read sl_pace_begin_card_read(struct offload *o, uint64_t file_bytes);
void sl_pace_end_card_read(struct offload *o, struct sl_pace_read read, enum sl_pace_pass pass,
                           size_t bytes);

/* Returns one meter for the writes to each slot, or NULL. */
struct sl_meter *sl_pace_keeper_meters(struct offload *o);

/* Warns of each device that has just proved slow. One thread at a time calls this, without the
 * offload's mutex. */
void sl_pace_warn_of_slow_devices(struct offload *o);
void sl_pace_list_slow_devices(const struct offload *o, struct sl_slow_devices *ret);
