/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads which timecodes a clip covers from the headers of an MP4, MOV, MXF or WAV file. It needs a
 * few small reads and no FFmpeg, so it also works on a stored clip, and on every system.
 */
#pragma once

#include "base/bytes.h"

struct sl_time_span {
    uint32_t start_s;    /* the first timecode without its frames, in seconds since midnight */
    uint32_t duration_s; /* rounded up; 0: the span is unknown */
    bool is_elapsed;     /* `start_s` counts real seconds, as a sound recorder does */
};

struct sl_time_span_file {
    void *ctx;
    /* Returns false unless it has read all `count` bytes. */
    bool (*read)(void *ctx, uint64_t at, size_t count, uint8_t *to);
    uint64_t bytes;
};

/* The span is unknown for a file that has no timecode, is malformed, or cannot be read. */
struct sl_time_span sl_time_span_read(const struct sl_time_span_file *file);
