/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the proxy of a recorder's take keeps of its original, so that a WAV file with the same
 * format and timecode can be made from it. docs/format/sound-proxy.md describes the bytes.
 */
#pragma once

#include "base/own.h"
#include "media/wave.h"

#define SL_TAKE_WAV_MARK_END 78u /* bytes that sl_take_is_our_wav() needs */

struct sl_take {
    uint32_t sample_rate;
    uint16_t channels, bits; /* bits: 16, 24, or 32 for floating point */
    uint64_t samples;        /* of each channel; 0: unknown */
    struct sl_buf bext, ixml;
};
void sl_take_clear(struct sl_take *take);

/* Describes the sound file that was probed as `info`, for its proxy. The caller clears *ret. */
sl_rc sl_take_read_original(const struct sl_os *os, int file, const struct sl_media_info *info,
                            struct sl_take *ret, struct sl_err *err);
/* Appends the MP4 box that ends a proxy. `proxy_ms` replaces an unknown length. */
sl_rc sl_take_encode_box(const struct sl_take *take, uint64_t proxy_ms, struct sl_buf *ret,
                         struct sl_err *err);
/* Decodes the body of that box. SL_E_MISSING: it is another box. The caller clears *ret. */
sl_rc sl_take_decode_box(struct sl_view body, struct sl_take *ret, struct sl_err *err);
/* Finds and decodes the box. SL_E_MISSING: the proxy has none. The caller clears *ret. */
sl_rc sl_take_read_proxy(const struct sl_os *os, int proxy, struct sl_take *ret,
                         struct sl_err *err);

/* ---- take_label.c ---- */

#define SL_TAKE_LABEL_BYTES_MAX 1024u /* that are added to one chunk */

/* Adds to the take's bext and iXML that the sound is a proxy. A missing chunk is created. */
sl_rc sl_take_label_as_proxy(struct sl_take *take, struct sl_err *err);

/* ---- take_wav.c ---- */

/* Appends all that precedes the samples of the take's WAV file, and gives that file's size. */
sl_rc sl_take_wav_header(const struct sl_take *take, struct sl_buf *ret, uint64_t *file_bytes,
                         struct sl_err *err);
/* Returns whether a file that begins with these bytes was made from a proxy. */
bool sl_take_is_our_wav(struct sl_view start);
/* Writes all that follows the header. SL_E_BROKEN: the proxy cannot be decoded here. */
sl_rc sl_take_write_wav_samples(const struct sl_os *os, const struct sl_reporter *reporter,
                                int proxy, const struct sl_take *take,
                                const struct sl_media_sink *sink, struct sl_err *err);

/* ---- proxy_clip.c, or the app's converter ---- */

/* Decodes a take's proxy in the sandbox, to interleaved 32-bit floats with the take's channels and
 * sample rate. The encoder's delay is removed, but its padding at the end is not. */
sl_rc sl_take_decode_proxy(const struct sl_os *os, const struct sl_reporter *reporter, int proxy,
                           const struct sl_take *take, const struct sl_media_sink *sink,
                           struct sl_err *err);
