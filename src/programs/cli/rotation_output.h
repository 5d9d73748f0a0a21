/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports what the disks hold and which to carry, for `offload`, `send` and `status`. Both
 * functions do nothing if there is no report.
 */
#pragma once

#include <safelight/rotation.h>

#include "cli/cmd.h"

/* Prints indented lines. The commands in them repeat the --home and --kit of this run. */
void sl_cli_print_rotation(struct sl_cli *c, const struct sl_rotation *r);
/* Writes the key "rotation". */
void sl_cli_json_rotation(struct sl_json_writer *writer, const struct sl_rotation *r);
