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

enum sl_media_kind { SL_MEDIA_PHOTO, SL_MEDIA_DRAWING, SL_MEDIA_FILM, SL_MEDIA_SOUND };

/* Tracks that the user chose, each counted from 1 within its kind. 0: the one that players use. */
#define SL_MEDIA_NO_TRACK UINT_MAX
struct sl_media_choice {
    unsigned picture, sound;
};

#define SL_MEDIA_NOTES 3u

/* How a file is to be copied. */
struct sl_media_scrub {
    enum sl_media_kind kind;
    /* A still picture. */
    bool tiff;
    bool jpeg;            /* ffmpeg applies its orientation */
    unsigned orientation; /* for other formats: Exif's 1 to 8; 0: none */
    char decoded[48];     /* HEIC: the path of its primary image in the sandbox; else "" */
    /* Video. */
    unsigned picture_stream;
    struct sl_media_look look;
    struct media_crop crop; /* of the upright picture */
    bool alpha;
    const char *decoder; /* NULL: ffmpeg's default */
    /* Sound, alone or with video. */
    bool sound;
    unsigned sound_stream, channels;
    /* What the copy leaves out. The user has to be told. */
    char notes[SL_MEDIA_NOTES][400];
    size_t note_count;
};

/* The copy's extension: "jpg", "png", "mp4" or "m4a". */
const char *sl_media_ending(enum sl_media_kind kind);

/* Inspect `file`, which is open for reading, and plan its copy. SL_E_USAGE: it cannot be copied, or
 * a track must be chosen; the message says what to do. SL_E_BROKEN: ffmpeg cannot read it. */
sl_rc sl_media_scrub_look(const struct sl_os *os, const struct sl_reporter *voice, int file,
                          struct sl_media_choice choice, struct sl_media_scrub *ret,
                          struct sl_err *err);

/* Write the copy to `to`, with its picture upright, one sound track, and no timestamps. `watch` may
 * be NULL. Fails like sl_media_copy(). */
sl_rc sl_media_scrub_copy(const struct sl_os *os, const struct sl_reporter *voice, int file,
                          const struct sl_media_scrub *what, const struct sl_media_sink *to,
                          const struct sl_media_copying *watch, struct sl_err *err);

/* Check that a copy, which is open for reading, holds nothing but what a player needs. SL_E_BROKEN:
 * it holds more, or that cannot be determined. */
sl_rc sl_media_scrub_judge(const struct sl_os *os, const struct sl_reporter *voice, int copy,
                           enum sl_media_kind kind, struct sl_err *err);
