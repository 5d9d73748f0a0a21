/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports an update of the disks, for `send` and for `offload --update-disks`.
 */
#pragma once

#include <safelight.h>

#include "cli/cmd.h"

void sl_cli_update_print_disks(struct sl_cli *c, const struct sl_updated *updated, bool dry_run);
/* Writes the key "updated". */
void sl_cli_update_json_disks(struct sl_json_writer *writer, const struct sl_updated *updated);

/* Prints the updated disks, and a warning if the update did not finish. */
void sl_cli_update_print_after_offload(struct sl_cli *c, const struct sl_offload_update *update);
/* Writes the key "update", if one was attempted. */
void sl_cli_update_json_after_offload(struct sl_json_writer *writer,
                                      const struct sl_offload_update *update);
