/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A multi-line progress display that redraws itself on a terminal: overall progress, each stage,
 * and each keeper with its backlog. It only formats text, and does no I/O.
 *
 * The cursor rests at the start of the panel. The next writer clears from there to the end of the
 * screen, so nothing is left behind, even after the terminal is resized or a signal interrupts the
 * program.
 */
#pragma once

#include "cli/progress_bar.h"

#define SL_CLI_PANEL_ERASE "\r\033[J"
#define SL_CLI_PANEL_BYTES (64u << 10)

/* On a terminal with fewer rows or columns than these, only one line is shown. */
#define SL_CLI_PANEL_ROWS_MIN    8u
#define SL_CLI_PANEL_COLUMNS_MIN 40u

/* Appends the output that draws the panel over the previous one. It uses at most `rows` - 1 lines
 * and `columns` - 1 columns. If not all keepers fit, those that are furthest ahead are only
 * counted. */
sl_rc sl_cli_panel_render(const struct sl_cli_bar *bar, const struct sl_progress *p,
                          uint64_t now_ns, unsigned columns, unsigned rows, struct sl_buf *out,
                          struct sl_err *err);
