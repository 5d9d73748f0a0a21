/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The data that mp4.c collects from the fragments and mp4_index_write.c writes out, and helpers for
 * reading MP4 boxes. Internal to the media module.
 */
#pragma once

#include "media/mp4.h"

#define BOX(a, b, c, d)                                                                            \
    ((uint32_t)(a) << 24 | (uint32_t)(b) << 16 | (uint32_t)(c) << 8 | (uint32_t)(d))

struct mp4_run { /* a run of samples or chunks with the same value */
    uint32_t count, value;
};

struct mp4_runs {
    struct mp4_run *at;
    size_t count, capacity;
};

struct mp4_list {
    uint32_t *at;
    size_t count, capacity;
};

struct mp4_track {
    uint32_t id, timescale;         /* timescale: ticks per second */
    uint32_t duration, size, flags; /* defaults for a sample */
    bool is_video, is_sound;
    uint64_t ticks; /* total duration of all samples */
    /* time_offsets: from decoding time to presentation time */
    struct mp4_runs durations, time_offsets;
    struct mp4_list sizes, key_frames, chunk_offsets; /* key_frames: sample numbers, from 1 */
    struct mp4_runs samples_per_chunk;
    bool has_time_offsets; /* some offset is not zero */
};

struct sl_mp4 {
    uint64_t position, box_offset; /* bytes so far; offset of the current box */
    uint8_t header[8];
    size_t header_len;
    uint64_t left; /* remaining bytes of the current box */
    uint32_t type;
    struct sl_buf box, moov; /* the current box, if it is needed; the initial `moov` */
    /* file offsets; for patch_end, see sl_mp4_patch_end_offset() */
    uint64_t patch_end, samples_end;
    struct sl_view reel;
    struct sl_media_timecode timecode; /* of a track to add */
    size_t track_count, samples;
    struct mp4_track tracks[SL_MP4_TRACKS_MAX];
};

struct mp4_box {
    uint32_t type;
    struct sl_view body;
};

/* Reads a 32-bit number, which is big-endian in MP4. */
uint32_t mp4_read_u32(struct sl_cur *c);
/* Reads the next box from the cursor. Returns false at the end, or if the data is malformed. */
bool mp4_next_box(struct sl_cur *c, struct mp4_box *ret);
struct mp4_track *mp4_find_track(struct sl_mp4 *m, uint32_t id);
/* Returns the track id in a `trak` box. */
uint32_t mp4_read_track_id(struct sl_view trak);
sl_rc mp4_fail_invalid(struct sl_err *err);
