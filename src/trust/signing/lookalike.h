/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises a line that a reader would take for the marker line of a special text, whatever its
 * spacing, case, punctuation, invisible characters or look-alike letters. No I/O.
 */
#pragma once

#include "base/bytes.h"

/* Returns the marker that `line` resembles or equals, in a form that may be quoted in a message, or
 * NULL if there is none. */
const char *sl_lookalike_find_imitated_marker(struct sl_view line);
