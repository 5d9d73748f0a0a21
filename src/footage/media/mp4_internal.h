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
    size_t count, room;
};

struct mp4_list {
    uint32_t *at;
    size_t count, room;
};

struct mp4_track {
    uint32_t id, scale;             /* scale: ticks per second */
    uint32_t duration, size, flags; /* defaults for a sample */
    bool film;
    uint64_t ticks;                      /* total duration of all samples */
    struct mp4_runs durations, offsets;  /* offsets: from decoding time to presentation time */
    struct mp4_list sizes, keys, chunks; /* keys: sample numbers of the key frames, from 1 */
    struct mp4_runs in_chunks;           /* samples in each chunk */
    bool shifts;                         /* some offset is not zero */
};

struct sl_mp4 {
    uint64_t at, box_at; /* bytes so far; offset of the current box */
    uint8_t head[8];
    size_t head_len;
    uint64_t left; /* remaining bytes of the current box */
    uint32_t type;
    struct sl_buf box, moov; /* the current box, if it is needed; the initial `moov` */
    uint64_t front, reach;   /* reach: offset at which the samples end */
    struct sl_view reel;
    size_t track_count, samples;
    struct mp4_track tracks[SL_MP4_TRACKS_MAX];
};

struct mp4_box {
    uint32_t type;
    struct sl_view body;
};

/* Read a big-endian number, as MP4 stores them. */
uint32_t mp4_u32(struct sl_cur *c);
/* Read the next box from the cursor. Returns false at the end, or if the data is malformed. */
bool mp4_next(struct sl_cur *c, struct mp4_box *ret);
struct mp4_track *mp4_track_of(struct sl_mp4 *m, uint32_t id);
/* The track id in a `trak` box. */
uint32_t mp4_track_id(struct sl_view trak);
sl_rc mp4_broken(struct sl_err *err);
