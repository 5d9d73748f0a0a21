/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts a report's CSV to a workbook (Office Open XML, ".xlsx"). A spreadsheet reads CSV
 * according to its locale: separators, numbers and dates differ. In a workbook every cell has an
 * explicit type, and text is never a formula.
 *
 * The workbook is made from the CSV as it is copied out, so every roll has one and keepers store
 * nothing extra. Memory does not grow with the table.
 */
#pragma once

#include "report/report.h"

#define SL_WORKBOOK_EXTENSION "xlsx"

struct sl_workbook;

/* Creates a converter, which writes nothing until the first row is complete. The caller owns
 * *ret. */
sl_rc sl_workbook_new(const struct sl_report_sink *sink, struct sl_workbook **ret,
                      struct sl_err *err);
void sl_workbook_free(struct sl_workbook *wb);
SL_OWNED(workbook)

/* Pass the CSV in pieces of any size, and then its end. The workbook is well-formed for any input.
 * These return SL_E_BROKEN if there was no row, or else the sink's failure, after which the
 * converter may only be freed. */
sl_rc sl_workbook_put_csv(struct sl_workbook *wb, struct sl_view csv, struct sl_err *err);
sl_rc sl_workbook_end(struct sl_workbook *wb, struct sl_err *err);
