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

/* Both give "hh:mm:ss", or "" for a file that has no timecode or is no WAV file. */
void sl_wave_format_start(const struct sl_wave_chunks *chunks, char ret[SL_MEDIA_NAME_BYTES]);
sl_rc sl_wave_read_start(const struct sl_os *os, int file, char ret[SL_MEDIA_NAME_BYTES],
                         struct sl_err *err);
