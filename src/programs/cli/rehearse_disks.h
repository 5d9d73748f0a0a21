/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight rehearse --disks: asks which disks to test, and shows the results.
 */
#pragma once

#include "cli/cli.h"

/* Tests the folders that the positional arguments name. `megabytes` is 0 for the default size. */
sl_rc sl_cli_rehearse_disks(struct sl_cli *c, const char *report_folder, unsigned megabytes,
                            bool capacity, bool dry_run, struct sl_err *err);
