/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The timecode of a sound recorder's file (BWF or RF64). FFmpeg does not read the iXML chunk, which
 * has the frame rate. page/ui/footage/wave_headers.ts follows the same rules.
 */
#pragma once

#include "media/media.h"

struct sl_wave_chunks { /* their bodies; each may be empty */
    struct sl_view format, bext, ixml;
};

/* Gives "hh:mm:ss", or "" for a file that has no timecode. Returns its `time_reference`. */
uint64_t sl_wave_format_start(const struct sl_wave_chunks *chunks, char ret[SL_MEDIA_NAME_BYTES]);
/* Sets `audio_start` and `time_reference`. They are empty if the file is no WAV file. */
sl_rc sl_wave_read_start(const struct sl_os *os, int file, struct sl_media_info *info,
                         struct sl_err *err);
