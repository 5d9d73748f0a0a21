/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How far each roll is on its way abroad in parcels, for the callback of sl_status_show(). Only the
 * parcels of this kit or key folder are known. No verdict depends on them.
 */
#ifndef SAFELIGHT_PARCELS_STATUS_H
#define SAFELIGHT_PARCELS_STATUS_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/abroad.h>
#include <safelight/err.h>
#include <safelight/parcels_send.h>
#include <safelight/status.h>

struct sl_status_parcels {
    char number[12]; /* "947-825-276" */
    enum sl_parcels_state state;
    bool is_proxy, is_finished;
    bool is_confirmed;     /* it has arrived, and its code was verified */
    bool is_partly_packed; /* with SL_PARCELS_ONLY_HERE: some of its footage is in parcels */
    bool is_forgotten;     /* it is unfinished, and this write-only key cannot resume its offload */
};

/* A member gets the rolls of sl_status_roll_at(), and then those of sl_status_revoked_at(). A kit
 * or a write-only key folder gets the rolls that it offloaded on this computer, oldest first. */
size_t sl_status_parcels_count(const struct sl_status_rolls *rolls);
sl_rc sl_status_parcels_at(const struct sl_status_rolls *rolls, size_t index,
                           struct sl_status_parcels *ret, struct sl_err *err);

/* Counts the cards whose codes this key has verified. It is no answer to whether the disks here may
 * be destroyed: only sl_parcels_mark_arrived() gives that. */
struct sl_wrap_count sl_status_count_abroad(const struct sl_status_rolls *rolls);

/* Returns whether a copy from received parcels is connected. The status does not count that copy,
 * but a restore reads it. */
bool sl_status_has_received_copy(const struct sl_status_rolls *rolls);

#endif
