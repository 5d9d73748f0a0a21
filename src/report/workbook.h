/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of a report as a workbook (Office Open XML, ".xlsx"). What a spreadsheet makes of CSV
 * depends on its country: where cells end, what is a number, what a date. In a workbook every cell
 * says what it is, and a text is never a formula.
 *
 * It is made of the CSV as that leaves the vault, so rolls of every age have one, and keepers hold
 * nothing more for it. Memory does not grow with the table.
 */
#pragma once

#include "report/report.h"

#define SL_WORKBOOK_WORD "xlsx"

struct sl_workbook;

/* Nothing is written before the table's first row is whole. The caller owns *ret. */
sl_rc sl_workbook_new(const struct sl_report_sink *to, struct sl_workbook **ret,
                      struct sl_err *err);
void sl_workbook_free(struct sl_workbook *s);
SL_OWNED(workbook)

/* More of the CSV, in pieces of any size; then its end. Whatever the bytes are, the workbook is
 * well-formed. SL_E_BROKEN: there was no row. Else they fail as the sink does; then it can only be
 * freed. */
sl_rc sl_workbook_put(struct sl_workbook *s, struct sl_view csv, struct sl_err *err);
sl_rc sl_workbook_end(struct sl_workbook *s, struct sl_err *err);
