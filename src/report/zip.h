/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The wrapping of a workbook: a ZIP file, written front to back without a step back, so that it
 * can go into a pipe. zlib packs and sums; here are the records around that. It tells no time.
 */
#pragma once

#include "report/report.h"

#define REPORT_ZIP_FILES 8u

struct report_zip;

/* The caller owns *ret. All of these fail as the sink does; then it can only be freed. */
sl_rc report_zip_new(const struct sl_report_sink *to, struct report_zip **ret, struct sl_err *err);
void report_zip_free(struct report_zip *z);

/* Begin the next file, and end the one before. `name` outlives the ZIP. */
sl_rc report_zip_file(struct report_zip *z, const char *name, struct sl_err *err);
/* SL_E_USAGE: the file would have 4 GiB. */
sl_rc report_zip_put(struct report_zip *z, struct sl_view text, struct sl_err *err);
sl_rc report_zip_end(struct report_zip *z, struct sl_err *err);
