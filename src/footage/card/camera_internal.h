/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The statistics that camera.c collects about a card's names, and from which camera_remarks.c
 * composes its report. Internal to this module.
 */
#pragma once

#include "card/camera.h"
#include "card/camera_patterns.h"
#include "card/clip_parts.h"

#define SERIES_BITMAP_LEN ((SL_CAMERA_NUMBER_LIMIT + 63u) / 64u)

struct series { /* one reel or folder, with a bit for each clip number */
    size_t vendor_index;
    uint64_t folder_hash;
    size_t reel_bytes;
    char reel[SL_CAMERA_REEL_BYTES], letter[2];
    unsigned digits;
    uint64_t clip_bits[SERIES_BITMAP_LEN], used_bits[SERIES_BITMAP_LEN],
        sidecar_bits[SERIES_BITMAP_LEN];
};

struct sl_camera_scan {
    locale_t locale; /* locale for case folding; 0 if unavailable */
    bool has_marker[SL_CAMERA_VENDORS_MAX];
    uint64_t untracked_clips[SL_CAMERA_VENDORS_MAX];    /* clips without a tracked number */
    uint64_t untracked_sidecars[SL_CAMERA_VENDORS_MAX]; /* sidecars without a tracked number */
    int64_t newest_s;                                   /* time of the newest clip */
    /* Clips that match no manufacturer's pattern, and a hash of the latest sequence's name. */
    uint64_t other_videos, other_sounds_and_sequences, sequence_hash;
    size_t series_count;
    struct series *series[SL_CAMERA_SERIES_MAX];
    bool series_overflow; /* some series did not fit */
    struct sl_clip_parts parts;
    uint64_t bad_xml_names, bad_windows_names, case_collisions;
    uint64_t names_unchecked; /* names not checked for case collisions */
    uint64_t *name_hashes;    /* hashes of case-folded paths; open addressing, 0 is an empty slot */
    size_t names_capacity, names_count;
};
