/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the checklist of `safelight setup`, as text and as JSON.
 */
#pragma once

#include "checklist/checklist.h"
#include "cli/cli.h"

void sl_cli_setup_print_checklist(struct sl_cli_out *o, const struct sl_checklist_report *report);
void sl_cli_setup_checklist_json(struct sl_json_writer *writer,
                                 const struct sl_checklist_report *report);
/* Reports what `setup take` found, also if it failed for a part of the file. */
void sl_cli_setup_show_imported_files(struct sl_cli_out *o, struct sl_json_writer *writer,
                                      const struct sl_checklist_report *report);
