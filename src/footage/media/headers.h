/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Header fields that tell a player what to show, and that FFmpeg ignores: disabled tracks, crops,
 * orientation, further pages. Only numbers and flags are read here; decoding stays in the sandbox.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"

#define MEDIA_TRACKS_MAX 128u

struct media_crop { /* pixels to remove at each edge */
    uint32_t left, top, right, bottom;
};

struct media_track_header {
    uint32_t id; /* MP4 only */
    bool is_video, is_audio;
    bool disabled;                    /* disabled, or muted */
    bool alpha_layer;                 /* transparency is stored separately from the picture */
    struct media_crop crop;           /* Matroska */
    struct {                          /* MP4's clean aperture; width 0: none */
        double width, height, dx, dy; /* dx, dy: from the picture's centre */
    } aperture;
    unsigned edit_count;             /* entries of MP4's edit list that show something */
    uint64_t edit_start_ms, edit_ms; /* of the last such entry; edit_ms 0: to the end */
};

struct media_headers {
    bool fragmented;       /* MP4 */
    bool ordered_chapters; /* Matroska's edit list */
    size_t count;          /* further tracks are left out */
    struct media_track_header tracks[MEDIA_TRACKS_MAX];
};

/* Parses the body of a `moov` box into *ret. */
void media_headers_parse_moov(struct sl_view moov, struct media_headers *ret);
/* Parses the body of a top-level Matroska element into *ret. */
void media_headers_parse_matroska(uint64_t id, struct sl_view body, struct media_headers *ret);
/* These functions find the track headers in a file, and parse them. */
sl_rc media_headers_read_mp4(const struct sl_os *os, int file, struct media_headers *ret,
                             struct sl_err *err);
sl_rc media_headers_read_matroska(const struct sl_os *os, int file, struct media_headers *ret,
                                  struct sl_err *err);

struct media_picture_header {
    unsigned orientation; /* Exif's 1 to 8; 0: none */
    bool animated, has_several_pages;
    bool raw; /* a camera's raw file, whose first picture is a preview */
};

/* Parse a whole PNG, WebP or TIFF file. The result is all zero for anything else. */
struct media_picture_header media_headers_parse_picture(struct sl_view file);

/* Append `bytes` bytes at offset `at` to *ret, or fewer if the file ends first. */
sl_rc media_read_range(const struct sl_os *os, int file, uint64_t at, uint64_t bytes,
                       struct sl_buf *ret, struct sl_err *err);
