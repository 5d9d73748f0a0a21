/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared inside the media module: running a program in the sandbox, and making an MP4
 * with ffmpeg.
 */
#pragma once

#include "media/media.h"
#include "media/sandbox.h"

/* Runs a program on a clip in the sandbox, and collects its output, up to the limit of `ret`.
 * Returns SL_E_BROKEN if the program cannot read the clip, and SL_E_CANCELLED as soon as `reporter`
 * asks to stop. */
sl_rc sl_media_run_sandboxed(const struct sl_os *os, const struct sl_reporter *reporter,
                             const char *program, int clip, const char *const *args,
                             struct sl_buf *ret, struct sl_err *err);
/* Like sl_media_run_sandboxed(), for a program that is already running. */
sl_rc sl_media_collect_output(const struct sl_os *os, const struct sl_reporter *reporter,
                              struct sl_child *child, struct sl_buf *ret, struct sl_err *err);
/* Passes all output of a running ffmpeg to the sink, and waits for its end. */
sl_rc sl_media_stream_output(const struct sl_os *os, const struct sl_reporter *reporter,
                             struct sl_child *ffmpeg, const struct sl_media_sink *sink,
                             struct sl_err *err);

/* Like sl_media_probe(), for the stream with this index, or for all streams if `stream` is NULL. */
sl_rc sl_media_probe_stream(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                            const char *stream, struct sl_media_info *ret, struct sl_err *err);
/* The same, for a file in one of these FFmpeg formats. */
sl_rc sl_media_probe_formats(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                             const char *formats, const char *stream, struct sl_media_info *ret,
                             struct sl_err *err);

/* Returns the start of the proxy's timecode track, or "" if it gets none. */
const char *sl_media_proxy_timecode(const struct sl_media_info *info);
uint64_t sl_media_proxy_max_bytes(const struct sl_media_info *info);

/* Reduces info->frames by the frames that an edit list hides. Reads the whole file, and may fail
 * unless it is a MOV or MP4. */
sl_rc sl_media_count_shown_frames(const struct sl_os *os, const struct sl_reporter *reporter,
                                  int file, const char *stream, struct sl_media_info *info,
                                  struct sl_err *err);

struct sl_media_convert_args {
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    int clip;
    const char *const *args; /* ffmpeg's arguments, without the output; NULL-terminated */
    const struct sl_media_info *info;
    bool may_be_trimmed; /* info->frames still includes frames that an edit list hides */
    struct sl_view reel; /* name for the timecode track; may be empty */
    uint64_t max_bytes;  /* maximum size of the result in bytes */
    const struct sl_media_sink *sink;
    const struct sl_media_progress *progress; /* or NULL */
};
/* Converts a clip to an ordinary MP4 with the number of frames that `info` gives. After SL_E_BROKEN
 * or SL_E_CANCELLED, discard everything that was written to the sink. */
sl_rc sl_media_convert_to_mp4(const struct sl_media_convert_args *job, struct sl_err *err);
