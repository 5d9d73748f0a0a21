/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared inside the media module: running a program in the sandbox, and making an MP4
 * with ffmpeg.
 */
#pragma once

#include "media/media.h"
#include "media/sandbox.h"

/* Run a program on a clip in the sandbox, and collect its output, up to the limit of `ret`.
 * SL_E_BROKEN: it cannot read the clip. Returns SL_E_CANCELLED as soon as `voice` asks to stop. */
sl_rc media_ask(const struct sl_os *os, const struct sl_reporter *voice, const char *program,
                int clip, const char *const *args, struct sl_buf *ret, struct sl_err *err);
/* The same, for a program that is already running. */
sl_rc media_collect(const struct sl_os *os, const struct sl_reporter *voice, struct sl_child *child,
                    struct sl_buf *ret, struct sl_err *err);

/* sl_media_look() for the stream with this index, or for all streams if `stream` is NULL. */
sl_rc media_look_at(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                    const char *stream, struct sl_media_look *ret, struct sl_err *err);

/* Reduce look->frames by the frames that an edit list hides. Reads the whole file, and may fail
 * unless it is a MOV or MP4. */
sl_rc media_count_shown_frames(const struct sl_os *os, const struct sl_reporter *voice, int file,
                               const char *stream, struct sl_media_look *look, struct sl_err *err);

struct media_making {
    const struct sl_os *os;
    const struct sl_reporter *voice;
    int clip;
    const char *const *args; /* ffmpeg's arguments, without the output; NULL-terminated */
    const struct sl_media_look *look;
    bool may_be_trimmed; /* look->frames still includes frames that an edit list hides */
    struct sl_view reel; /* name for the timecode track; may be empty */
    uint64_t most;       /* maximum size of the result in bytes */
    const struct sl_media_sink *to;
    const struct sl_media_copying *watch; /* or NULL */
};
/* Convert a clip to an ordinary MP4 with the number of frames that `look` gives. After SL_E_BROKEN
 * or SL_E_CANCELLED, discard everything that was written to the sink. */
sl_rc media_make(const struct media_making *how, struct sl_err *err);
