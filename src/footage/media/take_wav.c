/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a Broadcast Wave file from a take's proxy. The decoder is not trusted, and supplies only
 * the samples. The length is known in advance, so the file is written from its start to its end.
 */
#include <math.h>
#include <string.h>

#include "base/message.h"
#include "media/take.h"

#define MARK           "Safelight proxy sound."
#define DS64_BYTES     28u
#define FORMAT_BYTES   16u
#define FORMAT_INTEGER 1u
#define FORMAT_FLOAT   3u
#define PIECE_BYTES    (48u << 10) /* a whole number of samples of every size */
#define MISSING_MS_MAX 250u        /* The app's converter accepts a proxy that is this short. */

static uint64_t count_data_bytes(const struct sl_take *take)
{
    return take->samples * take->channels * (take->bits / 8u);
}

/* ---- the header ---- */

static uint64_t count_chunk_bytes(uint64_t body_bytes)
{
    return body_bytes > 0 ? 8 + body_bytes + body_bytes % 2 : 0;
}

static sl_rc begin_chunk(struct sl_buf *out, const char *type, uint64_t bytes, struct sl_err *err)
{
    SL_TRY(sl_buf_put(out, sl_view_of(type), err));
    return sl_wave_put_number(out, bytes, 4, err);
}

static sl_rc put_chunk_unless_empty(struct sl_buf *out, const char *type, struct sl_view body,
                                    struct sl_err *err)
{
    if (body.len == 0)
        return SL_OK;
    SL_TRY(begin_chunk(out, type, body.len, err));
    SL_TRY(sl_buf_put(out, body, err));
    return sl_wave_put_number(out, 0, body.len % 2, err);
}

static sl_rc put_format_chunk(struct sl_buf *out, const struct sl_take *take, struct sl_err *err)
{
    const uint64_t block_bytes = (uint64_t)take->channels * (take->bits / 8u);

    SL_TRY(begin_chunk(out, "fmt ", FORMAT_BYTES, err));
    SL_TRY(sl_wave_put_number(out, take->bits == 32 ? FORMAT_FLOAT : FORMAT_INTEGER, 2, err));
    SL_TRY(sl_wave_put_number(out, take->channels, 2, err));
    SL_TRY(sl_wave_put_number(out, take->sample_rate, 4, err));
    SL_TRY(sl_wave_put_number(out, take->sample_rate * block_bytes, 4, err));
    SL_TRY(sl_wave_put_number(out, block_bytes, 2, err));
    return sl_wave_put_number(out, take->bits, 2, err);
}

/* As recorders do, a file below 4 GiB has a chunk "JUNK" where RF64 has its sizes. */
sl_rc sl_take_wav_header(const struct sl_take *take, struct sl_buf *ret, uint64_t *file_bytes,
                         struct sl_err *err)
{
    const uint64_t data_bytes = count_data_bytes(take);
    const uint64_t bytes = SL_TAKE_WAV_MARK_END + count_chunk_bytes(take->bext.len) +
                           count_chunk_bytes(take->ixml.len) + count_chunk_bytes(FORMAT_BYTES) + 8 +
                           data_bytes + data_bytes % 2;
    const bool is_rf64 = bytes > UINT32_MAX;

    SL_TRY(begin_chunk(ret, is_rf64 ? "RF64" : "RIFF", is_rf64 ? UINT32_MAX : bytes - 8, err));
    SL_TRY(begin_chunk(ret, is_rf64 ? "WAVEds64" : "WAVEJUNK", DS64_BYTES, err));
    SL_TRY(sl_wave_put_number(ret, is_rf64 ? bytes - 8 : 0, 8, err));
    SL_TRY(sl_wave_put_number(ret, is_rf64 ? data_bytes : 0, 8, err));
    SL_TRY(sl_wave_put_number(ret, is_rf64 ? take->samples : 0, 8, err));
    SL_TRY(sl_wave_put_number(ret, 0, 4, err));
    SL_TRY(put_chunk_unless_empty(ret, "JUNK", sl_view_of(MARK), err));
    SL_TRY(put_format_chunk(ret, take, err));
    SL_TRY(put_chunk_unless_empty(ret, "bext", sl_buf_view(&take->bext), err));
    SL_TRY(put_chunk_unless_empty(ret, "iXML", sl_buf_view(&take->ixml), err));
    SL_TRY(begin_chunk(ret, "data", is_rf64 ? UINT32_MAX : data_bytes, err));
    *file_bytes = bytes;
    return SL_OK;
}

bool sl_take_is_our_wav(struct sl_view start)
{
    struct sl_cur c = sl_cur_over(start);

    (void)sl_cur_take(&c, SL_TAKE_WAV_MARK_END - strlen(MARK));
    return sl_view_is(sl_cur_take(&c, strlen(MARK)), MARK);
}

/* ---- the samples ---- */

struct sample_writer {
    const struct sl_media_sink *sink;
    unsigned sample_bytes;
    uint64_t samples_left;
    uint32_t word; /* the decoder's bytes of a sample that is not complete yet */
    unsigned word_bytes;
    uint8_t piece[PIECE_BYTES];
    size_t piece_bytes;
};

static uint32_t convert_sample(uint32_t word, unsigned sample_bytes)
{
    float value = 0;

    memcpy(&value, &word, sizeof value);
    if (!isfinite(value))
        return 0;
    if (sample_bytes == sizeof value)
        return word;
    const double full_scale = sample_bytes == 2 ? 0x1p15 : 0x1p23;
    const double scaled = (double)value * full_scale + (value < 0 ? -0.5 : 0.5);
    if (scaled >= full_scale)
        return (uint32_t)full_scale - 1;
    return (uint32_t)(int32_t)(scaled < -full_scale ? -full_scale : scaled);
}

static sl_rc flush_piece(struct sample_writer *w, struct sl_err *err)
{
    const struct sl_view piece = { w->piece, w->piece_bytes };

    w->piece_bytes = 0;
    return w->sink->put(w->sink->ctx, piece, err);
}

static sl_rc put_sample(struct sample_writer *w, uint32_t sample, struct sl_err *err)
{
    for (unsigned i = 0; i < w->sample_bytes; i++)
        w->piece[w->piece_bytes++] = (uint8_t)(sample >> 8 * i);
    w->samples_left--;
    return w->piece_bytes == PIECE_BYTES ? flush_piece(w, err) : SL_OK;
}

/* Samples beyond the original's length are the encoder's padding. */
static sl_rc put_decoded_bytes(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct sample_writer *w = ctx;

    for (size_t i = 0; i < bytes.len && w->samples_left > 0; i++) {
        w->word = w->word >> 8 | (uint32_t)bytes.at[i] << 24;
        if (++w->word_bytes < sizeof w->word)
            continue;
        w->word_bytes = 0;
        SL_TRY(put_sample(w, convert_sample(w->word, w->sample_bytes), err));
    }
    return SL_OK;
}

sl_rc sl_take_write_wav_samples(const struct sl_os *os, const struct sl_reporter *reporter,
                                int proxy, const struct sl_take *take,
                                const struct sl_media_sink *sink, struct sl_err *err)
{
    const uint64_t all = take->samples * take->channels;
    struct sample_writer w = { .sink = sink, .sample_bytes = take->bits / 8u, .samples_left = all };
    const struct sl_media_sink decoded = { .ctx = &w, .put = put_decoded_bytes };

    SL_TRY(sl_take_decode_proxy(os, reporter, proxy, take, &decoded, err));
    if ((all > 0 && w.samples_left == all) ||
        w.samples_left / take->channels > (uint64_t)take->sample_rate * MISSING_MS_MAX / 1000)
        return sl_fail(err, SL_E_BROKEN, _("the converted sound is shorter than the original"));
    while (w.samples_left > 0)
        SL_TRY(put_sample(&w, 0, err));
    if (count_data_bytes(take) % 2 != 0)
        w.piece[w.piece_bytes++] = 0;
    return flush_piece(&w, err);
}
