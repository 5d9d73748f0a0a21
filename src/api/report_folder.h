/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the folder of `offload --report`. sl_offload() itself takes only a folder that exists.
 */
#pragma once

#include <safelight.h>

#include "base/limits.h"

/* Creates job->report.dir if only its last component is missing. It creates nothing on one of the
 * cards, or below a missing folder, which may be a disk that is not plugged in: the offload then
 * refuses the path. A dry run gets the parent instead, whose path is stored in `parent`. */
sl_rc sl_report_folder_create(struct sl *sl, struct sl_offload *job, const char *const *cards,
                              size_t card_count, char parent[SL_PATH_MAX + 1], struct sl_err *err);
