/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of copies in `status --json`.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

/* Writes the table's fields into the open object. */
void sl_status_copies_json(struct sl_json_writer *writer, const struct sl_status *status,
                           const struct sl_status_rolls *rolls);
/* Prints how many cards there are, and names those that a raid here would destroy. */
void sl_status_copies_print_headline(struct sl_cli_out *o, const struct sl_status_rolls *rolls);
