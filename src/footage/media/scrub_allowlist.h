/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks that a scrubbed copy contains only allowed structures. ffprobe reports only what it
 * recognises; these functions know every part that may be present, and reject any other.
 */
#pragma once

#include "base/bytes.h"

/* Check a whole file. Trailing data is rejected. */
bool scrub_allowlist_accepts_jpeg(struct sl_view in);
bool scrub_allowlist_accepts_png(struct sl_view in);
/* Check an MP4's index (the `moov` box with its header): only boxes that a player needs, with no
 * times and no text. */
bool scrub_allowlist_accepts_mp4_index(struct sl_view in);
