/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `status` that says where each keeper is, and which keepers hold a roll.
 */
#pragma once

#include <safelight.h>

#include "cli/cmd.h"

/* Warns about keepers that fail. A disk that is elsewhere or only behind is normal (SHOOT-4). */
void sl_status_keepers_warn(struct sl_cli_out *o, const struct sl_status *s,
                            const struct sl_status_disks *disks);
/* Without --verbose, a keeper that has no problem takes one line. */
void sl_status_keepers_print(struct sl_cli_out *o, const struct sl_status *s,
                             const struct sl_status_rolls *rolls);
/* Returns the quoted names of these keepers (bit i: keeper i). */
struct sl_cli_safe_text sl_status_keepers_names(const struct sl_status *s, uint32_t keepers);
void sl_status_keepers_holders_json(struct sl_json_writer *writer, const struct sl_status *s,
                                    const struct sl_roll_holders *holders);
/* Prints what a cancelled keeper is and what to do, or nothing for another keeper. */
void sl_status_keepers_explain_cancelled(struct sl_cli_out *o, const struct sl_keeper_line *l);
