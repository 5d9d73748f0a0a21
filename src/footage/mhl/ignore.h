/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The ignore patterns of an MHL history, each like one line of a .gitignore file (gitignore(5)):
 *   - Blank lines and lines that begin with # are ignored. A leading ! negates the pattern.
 *   - A trailing / matches only folders. A / elsewhere anchors the pattern to the history's folder.
 *   - * and ? match anything except a slash, [...] matches one of a set of characters, and **
 *     between slashes matches any number of folders.
 *   - A backslash escapes the next character. Trailing spaces are removed unless escaped.
 *   - Matching is by bytes, not characters, so ? matches one byte.
 *   - Nothing inside an ignored folder can be included again.
 *   - ".DS_Store" and "ascmhl" are always ignored.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"

#define SL_MHL_PATTERNS_MAX      256u
#define SL_MHL_PATTERN_BYTES_MAX 1024u

struct sl_mhl_ignore {
    size_t count;
    struct sl_buf text; /* each pattern NUL-terminated */
};

struct sl_mhl_ignore sl_mhl_ignore_make_empty(void);
void sl_mhl_ignore_clear(struct sl_mhl_ignore *ignore);

/* Adds a pattern unless it is already present; a history's patterns are never removed. Returns
 * SL_E_BROKEN if a limit is exceeded or the pattern contains a NUL. */
sl_rc sl_mhl_ignore_add_pattern(struct sl_mhl_ignore *ignore, struct sl_view pattern,
                                struct sl_err *err);

/* Returns whether `path` or one of its parent folders is ignored. `path` is relative to the
 * history's folder, which is ".". */
bool sl_mhl_ignore_matches(const struct sl_mhl_ignore *ignore, struct sl_view path, bool is_folder);

/* Returns pattern number `index` as it was added, or NULL past the end. */
const char *sl_mhl_ignore_get_pattern(const struct sl_mhl_ignore *ignore, size_t index);
