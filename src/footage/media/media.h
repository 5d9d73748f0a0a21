/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Inspects clips and makes proxy clips, in a sandbox (sandbox.h). A clip may come from anyone, so
 * its reported properties are untrusted, and are used only where a wrong value is harmless.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/reporter.h"

#define SL_MEDIA_NAME_BYTES       32u
#define SL_MEDIA_REEL_BYTES       128u
#define SL_MEDIA_AUDIO_TRACKS_MAX 62u /* with video and timecode, SL_MP4_TRACKS_MAX */

/* With stereo sound, 2.2 hours of proxy clips must fit into 1.2 GB of parcels. */
#define SL_MEDIA_PROXY_VIDEO_BITS_S   900000u
#define SL_MEDIA_PROXY_CHANNEL_BITS_S 48000u
#define SL_MEDIA_PROXY_SAMPLE_RATE    48000u

struct sl_take;

struct sl_media_timecode { /* for a timecode track */
    uint32_t first_frame;
    uint8_t rate;        /* frames in a second of timecode; 0: no timecode */
    bool is_slow, drops; /* such a second lasts 1.001 seconds; drop-frame timecode */
};

struct sl_media_info {
    bool has_video;                  /* it has video that can be decoded here */
    char codec[SL_MEDIA_NAME_BYTES]; /* video codec: "h264" */
    uint32_t width, height;
    uint64_t frames;       /* 0: the file does not say */
    bool interlaced;       /* if set, `frames` may count fields, two to a frame */
    uint64_t duration_ms;  /* 0: the file does not say */
    unsigned video_tracks; /* without still pictures; a proxy shows only the first */
    unsigned audio_tracks;
    char timecode[SL_MEDIA_NAME_BYTES]; /* "01:02:03:04", with ';' for drop-frame timecode; or "" */
    bool declares_timecode;             /* it has one, even if ffprobe cannot read it */
    bool has_unknown_video;             /* it has video in an unknown codec */
    char audio_codec[SL_MEDIA_NAME_BYTES]; /* of the first track */
    /* a recorder's timecode without the frames, "12:39:59"; or "" */
    char audio_start[SL_MEDIA_NAME_BYTES];

    uint32_t frame_rate;                         /* frames per second, rounded; 0: unknown */
    uint8_t channels[SL_MEDIA_AUDIO_TRACKS_MAX]; /* of each sound track; 0: unknown format */
    uint32_t sample_rate;                        /* of the first sound track */
    char reel[SL_MEDIA_REEL_BYTES];              /* not safe to print; or "" */
    /* of all sound in its proxy; 0: SL_MEDIA_PROXY_CHANNEL_BITS_S for each channel */
    uint64_t proxy_sound_bits_s;

    /* The caller of sl_media_make_proxy() sets the remaining members. */
    bool is_sound_file; /* the proxy gets no video */
    bool is_second_try; /* the first one returned SL_E_RETRY */
    /* a recorder's samples since midnight, at SL_MEDIA_PROXY_SAMPLE_RATE; 0: none */
    uint64_t time_reference;
    struct sl_media_timecode take_start; /* the frame in which that sample is */
    const struct sl_take *take;          /* is stored in the proxy (take.h); or NULL */
};

/* Returns why no proxy can be made on this computer, or NULL. */
const char *sl_media_converter_problem_text(const struct sl_os *os);

/* For sl_extensions_include(): the video files whose container the converter can read. */
const char *sl_media_convertible_extensions(void);
/* Finds out whether a clip of this format could get a proxy, without decoding it or reading it in
 * full. A damaged clip may give an error. */
sl_rc sl_media_check_format(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                            bool *is_supported, struct sl_err *err);

/* Gets the properties of a clip or sound file. For `clip`, O_PATH is enough. SL_E_BROKEN: the file
 * cannot be read. A file that does not state its number of frames is read in full, so this returns
 * SL_E_CANCELLED as soon as `reporter` asks to stop. */
sl_rc sl_media_probe(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                     struct sl_media_info *ret, struct sl_err *err);

/* sl_media_parse_probe_output() parses the ffprobe output that sl_media_probe() requests. */
#define SL_MEDIA_OUTPUT_MAX (64u << 10)
void sl_media_parse_probe_output(struct sl_view output, struct sl_media_info *ret);

/* The destination of a copy, which receives it piece by piece. `patch` overwrites the first bytes,
 * at most as many as the first piece had. */
struct sl_media_sink {
    void *ctx;
    sl_rc (*put)(void *ctx, struct sl_view bytes, struct sl_err *err);
    void (*patch)(void *ctx, struct sl_view first_bytes);
};

struct sl_media_progress { /* progress callback for a copy */
    void *ctx;
    void (*on_frames)(void *ctx, uint64_t frames);
};

/* Makes a proxy of a video clip, as an MP4 that every editing program opens, with the same frames,
 * sound channels, timecode and reel name. Returns SL_E_BROKEN if ffmpeg failed or a frame is
 * missing; then discard everything that was written to the sink. Returns SL_E_CANCELLED as soon as
 * `reporter` asks to stop. The timecode and reel name come from `info`, because `clip` may be a
 * camera's proxy that lacks them. A sound file gives an M4A with a timecode track. After
 * SL_E_RETRY, a second try with an empty sink may succeed. */
sl_rc sl_media_make_proxy(const struct sl_os *os, const struct sl_reporter *reporter, int clip,
                          const struct sl_media_info *info, const struct sl_media_sink *sink,
                          const struct sl_media_progress *progress, struct sl_err *err);
/* Returns a translated message that says why the proxy of this clip will lack something, or NULL if
 * it will be complete. The caller checks `video_tracks` itself. */
const char *sl_media_proxy_omission_text(const struct sl_media_info *info);
