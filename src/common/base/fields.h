/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Header fields of Safelight's text files: a first line that names the format, then "# name: value"
 * lines in a fixed order. A parser extracts the values, writes the text again, and compares.
 */
#pragma once

#include "base/bytes.h"

/* Returns whether `text` begins with `prefix`. */
bool sl_field_has_prefix(struct sl_view text, const char *prefix);
/* Like sl_field_has_prefix(), and on a match advances *in past the prefix. */
bool sl_field_skip_prefix(struct sl_view *in, const char *prefix);
/* Returns whether two texts are equal, byte for byte. */
bool sl_field_equal(struct sl_view a, struct sl_view b);
/* Appends one field. Returns SL_E_USAGE unless the value is 1 to `max_len` bytes of plain text
 * (TEXT-7). */
sl_rc sl_field_write(const char *name, const char *value, size_t max_len, struct sl_buf *out,
                     struct sl_err *err);
/* If the next line is the field `name`, consumes it and copies its value to `ret`, which must hold
 * `max_len` bytes and a NUL. Returns false and leaves *in unchanged if the line is another field or
 * is too long. */
bool sl_field_parse(struct sl_view *in, const char *name, char *ret, size_t max_len);
