/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `safelight status` that shows whether a roll is packed or has arrived.
 */
#pragma once

#include <safelight.h>

#include "cli/cmd.h"

const char *sl_status_parcels_describe(enum sl_parcels_state state, bool is_confirmed);

/* Prints the line below a roll of the journal. */
void sl_status_parcels_print_roll(struct sl_cli_out *o, const struct sl_status_parcels *roll);
/* Prints the rolls that a write-only key knows; without --verbose, only unfinished ones. */
sl_rc sl_status_parcels_print_offloaded_here(struct sl_cli_out *o,
                                             const struct sl_status_rolls *rolls,
                                             struct sl_err *err);

/* Write the field "parcels" of one roll, and the array "parcel_rolls". */
void sl_status_parcels_delivery_json(struct sl_json_writer *writer,
                                     const struct sl_status_parcels *roll);
sl_rc sl_status_parcels_offloaded_here_json(struct sl_json_writer *writer,
                                            const struct sl_status_rolls *rolls,
                                            struct sl_err *err);

/* Prints how many cards are abroad, once a whole message was entered. */
void sl_status_parcels_print_count(struct sl_cli_out *o, const struct sl_status_rolls *rolls);
