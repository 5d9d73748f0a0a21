/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches a file of a release for the coordinates that phones, cameras and drones record
 * (RELEASE-2). It looks at every byte and follows no container, so it also finds a still inside a
 * PDF, and a position among the frames of a video.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"

struct sl_location_search {
    const struct sl_os *os;
    int file;
    bool found;
    uint64_t offset;         /* of the tag that was found */
    uint8_t pairs[1u << 16]; /* by byte pair; bit i: a marker has this pair at position i */
};

void sl_location_search_start(struct sl_location_search *search, const struct sl_os *os, int file);
/* Searches a chunk that was read from `offset`. Chunks must overlap by 32 bytes or more. A tag may
 * point outside the chunk, so the file is read too. Returns false, with errno, if that fails. */
bool sl_location_search_chunk(struct sl_location_search *search, struct sl_view chunk,
                              uint64_t offset);
