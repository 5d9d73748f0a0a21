/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the index files that a camera keeps for a whole card, and rewrites after each shot.
 */
#pragma once

#include "base/bytes.h"

/* Judges by the file's name, folder and size. A clip or a clip's sidecar is never an index. */
bool sl_camera_is_index_file(struct sl_view path, uint64_t size);
