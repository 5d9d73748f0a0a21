/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the checklist of `safelight setup`, as text and as JSON.
 */
#pragma once

#include "checklist/checklist.h"
#include "cli/cli.h"

void sl_cli_print_checklist(struct sl_cli_out *o, const struct sl_setup_report *r);
void sl_cli_checklist_json(struct sl_json_pen *p, const struct sl_setup_report *r);
/* Reports what `setup take` found, also if it failed for a part of the file. */
void sl_cli_report_taken(struct sl_cli_out *o, struct sl_json_pen *p,
                         const struct sl_setup_report *r);
