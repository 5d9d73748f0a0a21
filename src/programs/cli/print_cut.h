/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the results of `--used-in`.
 */
#pragma once

#include <safelight.h>

#include "cli/cli.h"

/* Prints every result for people, or writes the fields `cuts` and `media` to the command's open
 * JSON object. Does nothing for an empty report. `restored` is false if the clips were only
 * selected, as in a dry run. */
void sl_cli_show_clips_used_in_cut(struct sl_cli_out *o, struct sl_json_writer *writer,
                                   const struct sl_cut_report *report, bool restored);
