/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the ZIP container of a workbook sequentially, without seeking, so that it can go to a
 * pipe. zlib does the compression and checksums; this code writes the ZIP records. The file reveals
 * no timestamps.
 */
#pragma once

#include "report/report.h"

#define REPORT_ZIP_FILES_MAX 8u

struct report_zip;

/* The caller owns *ret. All these functions return the sink's failure, after which the writer may
 * only be freed. */
sl_rc report_zip_new(const struct sl_report_sink *sink, struct report_zip **ret,
                     struct sl_err *err);
void report_zip_free(struct report_zip *z);

/* Ends the previous file and begins the next. `name` must outlive the ZIP writer. */
sl_rc report_zip_begin_file(struct report_zip *z, const char *name, struct sl_err *err);
/* Appends to the current file. Returns SL_E_USAGE if the file would approach 4 GiB. */
sl_rc report_zip_put(struct report_zip *z, struct sl_view text, struct sl_err *err);
sl_rc report_zip_end(struct report_zip *z, struct sl_err *err);
