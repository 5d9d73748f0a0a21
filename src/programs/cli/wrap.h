/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Wraps messages to the width of a terminal. Lines break between words, and never inside text that
 * a user would copy. It does no I/O.
 */
#pragma once

#include "base/bytes.h"

struct sl_cli_wrap_layout {
    unsigned columns;      /* terminal width; 0: no terminal, do not wrap */
    unsigned extra_indent; /* extra indent of continuation lines */
};

/* Appends `text`, which may have any number of lines, to *out. Quoted names and commands are never
 * split, however long: the terminal wraps them, and still copies them as one. Lines with
 * right-to-left text are not split either, because terminals differ in how they reorder the
 * pieces; sl_cli_wrap_only_verification_codes() is the exception. */
sl_rc sl_cli_wrap_text(const char *text, const struct sl_cli_wrap_layout *layout,
                       struct sl_buf *out, struct sl_err *err);

/* Like sl_cli_wrap_text(), but breaks a line only for a verification code or a fingerprint that
 * does not fit. People read these aloud, so the edge of the screen must not cut one of their words.
 * The code moves to the next line, and wraps between its words if it is still too wide. */
sl_rc sl_cli_wrap_only_verification_codes(const char *text, const struct sl_cli_wrap_layout *layout,
                                          struct sl_buf *out, struct sl_err *err);
