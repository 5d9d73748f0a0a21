/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The statistics that camera.c collects about a card's names, and from which camera_remarks.c
 * composes its report. Internal to this module.
 */
#pragma once

#include "card/camera.h"
#include "card/camera_patterns.h"
#include "card/clip_parts.h"

#define SERIES_WORDS ((SL_MAKER_NUMBERS + 63u) / 64u)

struct series { /* one reel or folder, with a bit for each clip number */
    size_t row;
    uint64_t folder;
    size_t reel_bytes;
    char reel[SL_MAKER_REEL_BYTES], letter[2];
    unsigned digits;
    uint64_t clip[SERIES_WORDS], used[SERIES_WORDS], side[SERIES_WORDS];
};

struct sl_maker {
    locale_t letters; /* locale for case folding; 0 if unavailable */
    bool marked[SL_MAKERS_MAX];
    uint64_t plain[SL_MAKERS_MAX]; /* clips without a tracked number */
    uint64_t sides[SL_MAKERS_MAX]; /* sidecars without a tracked number */
    int64_t newest_s;              /* time of the newest clip */
    size_t series_count;
    struct series *series[SL_MAKER_SERIES_MAX];
    bool series_left; /* some series did not fit */
    struct sl_parts parts;
    uint64_t empty_count;
    struct sl_maker_found empty[SL_MAKER_LISTED];
    size_t empty_row[SL_MAKER_LISTED];
    uint64_t names_xml, names_windows, names_case;
    uint64_t names_left; /* names not checked for case collisions */
    uint64_t *names;     /* hashes of case-folded paths; open addressing, 0 is an empty slot */
    size_t names_room, names_count;
};
