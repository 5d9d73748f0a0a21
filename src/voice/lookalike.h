/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises a line that a reader would take for the marker line of a special text, whatever its
 * spacing, case, punctuation, invisible characters or look-alike letters. No I/O.
 */
#pragma once

#include "base/bytes.h"

/* The marker that `line` resembles or is, as it may be quoted in a message. NULL: none. */
const char *sl_lookalike_of(struct sl_view line);
