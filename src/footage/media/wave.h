/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The timecode of a sound recorder's file (BWF or RF64). FFmpeg does not read the iXML chunk, which
 * has the frame rate. page/ui/footage/wave_headers.ts follows the same rules.
 */
#pragma once

#include "media/media.h"

#define SL_WAVE_CHUNK_BYTES_MAX (1u << 20) /* The rest of a longer chunk is not read. */

struct sl_wave_file { /* the bodies of its chunks; all are empty if it is no WAV file */
    struct sl_buf format, bext, ixml;
    uint64_t data_bytes;
};
void sl_wave_file_clear(struct sl_wave_file *wave);
/* The caller clears *ret, also after a failure. */
sl_rc sl_wave_read_chunks(const struct sl_os *os, int file, struct sl_wave_file *ret,
                          struct sl_err *err);
/* Appends a little-endian number of at most 8 bytes. */
sl_rc sl_wave_put_number(struct sl_buf *out, uint64_t number, size_t bytes, struct sl_err *err);

struct sl_wave_chunks { /* their bodies; each may be empty */
    struct sl_view format, bext, ixml;
};

/* Returns the recorder's count of samples since midnight, or 0. */
uint64_t sl_wave_read_time_reference(const struct sl_wave_chunks *chunks);
/* Gives "hh:mm:ss", or "" for a file that has no timecode. Returns its `time_reference`. */
uint64_t sl_wave_format_start(const struct sl_wave_chunks *chunks, char ret[SL_MEDIA_NAME_BYTES]);
/* Sets `audio_start`, `time_reference` and `take_start`. They are empty unless it is a WAV file. */
sl_rc sl_wave_read_start(const struct sl_os *os, int file, struct sl_media_info *info,
                         struct sl_err *err);
