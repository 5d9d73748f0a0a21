/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds one line of terminal output piece by piece, within a width limit. Columns are counted as a
 * terminal displays them: one for a Persian letter, two for a Chinese character, none for a
 * combining mark. These functions do no I/O.
 */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/err.h"

#define SL_CLI_LINE_MAX 1024u /* bytes, including the NUL */

struct sl_cli_line { /* initialise as { .columns = ... } */
    char text[SL_CLI_LINE_MAX];
    size_t bytes;
    unsigned columns, used; /* width limit, and width used */
};

/* Returns the display width of printable UTF-8 text, in columns. */
unsigned sl_cli_line_text_width(const char *text);

/* Appends formatted text. If it does not fit, appends nothing and returns false. */
bool sl_cli_line_append(struct sl_cli_line *line, const char *fmt, ...) SL_PRINTF(2, 3);
/* Appends a name of arbitrary bytes, escaped, in exactly `columns`: truncated with a '~', or padded
 * with spaces. */
bool sl_cli_line_append_fixed_width(struct sl_cli_line *line, const char *name, unsigned columns);
/* Appends a bar of `steps` characters, "[#####---..]": done, in progress, and remaining. */
#define SL_CLI_LINE_BAR_STEPS_MAX 20u
bool sl_cli_line_append_bar(struct sl_cli_line *line, unsigned steps, uint64_t done,
                            uint64_t pending, uint64_t total);
