/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks into clips, from a cage (cage.h): what one is, and a small copy of it. A clip may come from
 * anybody: nothing that is told of it is believed beyond what a wrong word can do.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/voice.h"

#define SL_MEDIA_WORD 32u

struct sl_media_look {
    bool film;                 /* it has pictures that can be decoded here */
    char codec[SL_MEDIA_WORD]; /* of these: "h264" */
    uint32_t width, height;
    uint64_t frames;              /* 0: the file does not say */
    bool fields;                  /* interlaced: these may be half pictures, two of which are one */
    uint64_t duration_ms;         /* 0: likewise */
    unsigned sounds;              /* tracks */
    char timecode[SL_MEDIA_WORD]; /* "01:02:03:04", with ';' where frames are dropped; or "" */
    bool unknown_film;            /* it has pictures that nothing here knows */
    char sound_codec[SL_MEDIA_WORD];  /* of the first track */
    char sound_begins[SL_MEDIA_WORD]; /* "12:40:44", by a recorder's clock; or "" */
};

/* `clip` is an open file, O_PATH is enough. SL_E_BROKEN: nothing here can read it. SL_E_CANCELLED
 * as soon as `voice` says so: where a file does not tell how many pictures it has, all of it is
 * read. */
sl_rc sl_media_look(const struct sl_os *os, const struct sl_voice *voice, int clip,
                    struct sl_media_look *ret, struct sl_err *err);

/* What ffprobe wrote of a clip, as sl_media_look() asks it to. */
#define SL_MEDIA_TOLD_MAX (64u << 10)
void sl_media_read(struct sl_view told, struct sl_media_look *ret);

/* Where a copy goes, piece by piece; `patch` writes the first bytes anew, no more of them than the
 * first piece had. */
struct sl_media_sink {
    void *who;
    sl_rc (*put)(void *who, struct sl_view bytes, struct sl_err *err);
    void (*patch)(void *who, struct sl_view first_bytes);
};

struct sl_media_copying { /* how far a copy is, for whoever watches */
    void *who;
    void (*frame)(void *who, uint64_t frames);
};

/* A small copy of a clip that has film, as an MP4 that every editing program opens: the same
 * frames, sound tracks and timecode. SL_E_BROKEN where ffmpeg cannot, or a frame is missing: what
 * went to the sink is to be thrown away. SL_E_CANCELLED as soon as `voice` says so. */
sl_rc sl_media_copy(const struct sl_os *os, const struct sl_voice *voice, int clip,
                    const struct sl_media_look *look, const struct sl_media_sink *to,
                    const struct sl_media_copying *watch, struct sl_err *err);
