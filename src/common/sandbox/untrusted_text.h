/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a message from a sandboxed process safe to show. That process may have been taken over.
 */
#pragma once

#include "base/bytes.h"

/* Escapes `text` line by line, indents every line after the first, and truncates the result to
 * `size` bytes with its NUL. The caller must put the sender's name before it. Returns false if the
 * text contains the verdict "safe to format". Look-alikes pass, so the name and indent matter. */
bool sl_untrusted_text_sanitise(struct sl_view text, char *ret, size_t size);
