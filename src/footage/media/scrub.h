/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies that reveal only what is seen and heard. A picture, video or sound file is decoded in the
 * sandbox and re-encoded, and the copy is then checked. No byte of the original's metadata is
 * copied.
 */
#pragma once

#include <limits.h>

#include "media/headers.h"
#include "media/media.h"

enum sl_media_kind { SL_MEDIA_PHOTO, SL_MEDIA_DRAWING, SL_MEDIA_VIDEO, SL_MEDIA_AUDIO };

/* Tracks that the user chose, each counted from 1 within its kind. 0: the one that players use. */
#define SL_MEDIA_NO_TRACK UINT_MAX
struct sl_media_track_choice {
    unsigned picture, sound;
};

#define SL_MEDIA_NOTES_MAX 3u

/* How a file is to be copied. */
struct sl_media_scrub_plan {
    enum sl_media_kind kind;
    /* A still picture. */
    bool tiff;
    bool jpeg;             /* ffmpeg applies its orientation */
    unsigned orientation;  /* for other formats: Exif's 1 to 8; 0: none */
    char decoded_path[48]; /* HEIC: the path of its primary image in the sandbox; else "" */
    /* Video. */
    unsigned video_stream;
    struct sl_media_info info;
    struct media_crop crop; /* of the upright picture */
    bool has_alpha;
    const char *decoder; /* NULL: ffmpeg's default */
    /* Sound, alone or with video. */
    bool has_audio;
    unsigned audio_stream, channels;
    /* Messages that say what the copy leaves out. The caller must show them to the user. */
    char notes[SL_MEDIA_NOTES_MAX][400];
    size_t note_count;
};

/* Returns the copy's extension: "jpg", "png", "mp4" or "m4a". */
const char *sl_media_scrub_output_extension(enum sl_media_kind kind);

/* Inspect `file`, which is open for reading, and plan its copy. SL_E_USAGE: it cannot be copied, or
 * a track must be chosen; the message says what to do. SL_E_BROKEN: ffmpeg cannot read it. */
sl_rc sl_media_scrub_make_plan(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                               struct sl_media_track_choice choice, struct sl_media_scrub_plan *ret,
                               struct sl_err *err);

/* Writes the copy to `sink`, with its picture upright, one sound track, and no timestamps.
 * `progress` may be NULL. Fails like sl_media_make_proxy(). */
sl_rc sl_media_scrub_reencode_file(const struct sl_os *os, const struct sl_reporter *reporter,
                                   int file, const struct sl_media_scrub_plan *plan,
                                   const struct sl_media_sink *sink,
                                   const struct sl_media_progress *progress, struct sl_err *err);

/* Check that a copy, which is open for reading, holds nothing but what a player needs. SL_E_BROKEN:
 * it holds more, or that cannot be determined. */
sl_rc sl_media_scrub_verify_no_metadata(const struct sl_os *os, const struct sl_reporter *reporter,
                                        int copy, enum sl_media_kind kind, struct sl_err *err);
