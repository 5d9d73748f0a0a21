/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * UTF-8 validation (RFC 3629) for JSON, reports and messages, which must contain only UTF-8.
 * sl_utf8_decode_char() in message.h decodes a single character.
 */
#pragma once

#include "base/bytes.h"
#include "base/err.h"

/* Returns whether all of `in` is valid UTF-8. Empty input is valid. */
bool sl_utf8_is_valid(struct sl_view in);

/* Returns a view of a NUL-terminated string, without any partial character that truncation left at
 * its end. */
struct sl_view sl_utf8_trim_partial_char(const char *text);

/* Returns SL_E_USAGE if user-chosen text is longer than `max_bytes`. The message counts the excess
 * in characters, because a letter takes 1 byte in English but 3 in Georgian. `what` names the text:
 * "the name of a roll". */
sl_rc sl_utf8_check_length(struct sl_view text, size_t max_bytes, const char *what,
                           struct sl_err *err);
