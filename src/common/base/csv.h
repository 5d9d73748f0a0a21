/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Escapes the content of a quoted CSV cell (RFC 4180). Tables are printed to terminals and opened
 * in spreadsheets, so control and bidi characters are escaped as in sl_message_escape().
 * Backslashes are not escaped.
 */
#pragma once

#include <stdbool.h>

#include "base/bytes.h"

enum sl_csv_kind {
    SL_CSV_NAME,
    SL_CSV_PROSE, /* keeps line breaks, and the direction marks that Persian and Arabic need */
};

/* Appends `text` with its quotes doubled. The caller writes the quotes around the cell. */
sl_rc sl_csv_append_escaped(struct sl_buf *out, struct sl_view text, enum sl_csv_kind kind,
                            struct sl_err *err);

/* Returns whether sl_csv_append_escaped() escapes any character of this name. */
bool sl_csv_has_unprintable_chars(struct sl_view name);
