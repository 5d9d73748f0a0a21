/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shared by the steps of a scrub: scrub_plan.c plans a copy, scrub.c makes it, scrub_verify.c
 * checks it.
 */
#pragma once

#include "media/scrub.h"

#define SCRUB_PICTURE_MAX ((size_t)1 << 30)

/* The video containers, sound containers and picture formats that ffmpeg reads completely. */
#define SCRUB_FORMATS                                                                              \
    "-format_whitelist", "mov,mxf,mpegts,mpeg,avi,matroska,jpeg_pipe,png_pipe,webp_pipe,"          \
                         "bmp_pipe,tiff_pipe,wav,w64,aiff,mp3,ogg,flac,aac,amr,caf,asf"

struct scrub_stream {
    unsigned index; /* ffmpeg's stream index */
    uint32_t id;
    bool is_video, is_audio, is_cover_art, is_default;
    bool cropped_by_ffmpeg; /* from version 7.1, FFmpeg applies the container's crop itself */
    char codec[SL_MEDIA_NAME_BYTES], pixel_format[SL_MEDIA_NAME_BYTES],
        language[SL_MEDIA_NAME_BYTES];
    uint32_t width, height;
    unsigned channels;
    uint32_t seconds;
    int matrix[2][2]; /* signs only: how a player turns or mirrors it */
    struct media_track_header header;
};

struct scrub_streams {
    char format[SL_MEDIA_NAME_BYTES]; /* ffprobe's name of the container */
    bool mp4, matroska, fragmented, ordered_chapters;
    size_t count;
    struct scrub_stream at[MEDIA_TRACKS_MAX];
};

/* List the file's streams in *ret, which must start zeroed. SL_E_BROKEN: the file cannot be
 * read. */
sl_rc scrub_list_streams(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                         struct scrub_streams *ret, struct sl_err *err);

/* Chooses the sound or picture track to copy, or NULL for none. `requested` is as in
 * sl_media_track_choice. Tracks that are left out get a note in `plan`. Returns SL_E_USAGE if the
 * user has to choose. */
sl_rc scrub_choose_track(const struct scrub_streams *streams, bool is_audio, unsigned requested,
                         const struct scrub_stream **ret, struct sl_media_scrub_plan *plan,
                         struct sl_err *err);

__attribute__((format(printf, 2, 3))) void scrub_add_note(struct sl_media_scrub_plan *plan,
                                                          const char *format, ...);

/* Both HEIC functions return SL_E_USAGE if heif-convert is not installed or cannot read the
 * file. */
sl_rc scrub_choose_primary_heic_image(const struct sl_os *os, const struct sl_reporter *reporter,
                                      int file, struct sl_media_scrub_plan *ret,
                                      struct sl_err *err);
/* Decode the file, then run ffmpeg with `args`; its output goes to *ret. */
sl_rc scrub_reencode_heic(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                          const char *const *args, struct sl_buf *ret, struct sl_err *err);
