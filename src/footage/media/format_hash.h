/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sorts clips by their format with a few small reads, so that a decoder is asked about only one
 * clip of each format.
 */
#pragma once

#include "base/os.h"

/* Hashes the header fields that decide whether an MP4, QuickTime, MXF or transport stream file can
 * be decoded. Returns 0 for any other file, and if the fields cannot be read. */
uint64_t sl_format_hash_of(const struct sl_os *os, int clip);
