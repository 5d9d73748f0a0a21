/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a take's format, bext and iXML in its proxy, and reads them back. Both chunks only gain a
 * label.
 */
#include "media/take.h"

#include <string.h>

#include "base/message.h"
#include "media/headers.h"
#include "media/mp4_internal.h"

#define BOX_UUID        "Safelight take 1"
#define FIELDS_BYTES    24u
#define BODY_BYTES_MAX  (sizeof BOX_UUID + FIELDS_BYTES + 2 * (size_t)SL_WAVE_CHUNK_BYTES_MAX)
#define BOXES_MAX       16u
#define SAMPLE_RATE_MAX 768000u
#define SAMPLES_MAX     (UINT64_C(1) << 40)
#define ROUNDING_MS     2u

void sl_take_clear(struct sl_take *take)
{
    sl_buf_clear(&take->bext);
    sl_buf_clear(&take->ixml);
}

/* The header is exact, but a recorder that lost power has left a wrong size in it. */
static uint64_t count_samples(uint64_t by_header, const struct sl_media_info *info)
{
    const uint64_t by_duration = info->duration_ms * info->sample_rate / 1000;
    const uint64_t distance =
        by_header > by_duration ? by_header - by_duration : by_duration - by_header;

    return distance <= (uint64_t)ROUNDING_MS * info->sample_rate / 1000 ? by_header : by_duration;
}

sl_rc sl_take_read_original(const struct sl_os *os, int file, const struct sl_media_info *info,
                            struct sl_take *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(wave_file) wave = { 0 };
    /* FFmpeg says "pcm_f32le", and the app's converter "pcm-f32". */
    const bool is_float = strncmp(info->audio_codec, "pcm", 3) == 0 && info->audio_codec[4] == 'f';

    SL_TRY(sl_wave_read_chunks(os, file, &wave, err));
    struct sl_cur format = sl_cur_over(sl_buf_view(&wave.format));
    (void)sl_cur_take(&format, 12);
    const uint16_t block_bytes = sl_cur_u16(&format), bits = sl_cur_u16(&format);
    const uint16_t integer_bits = bits > 0 && bits <= 16 ? 16 : 24;
    *ret = (struct sl_take){
        .sample_rate = info->sample_rate,
        .channels = info->channels[0],
        .bits = is_float ? 32 : integer_bits,
        .samples = count_samples(block_bytes > 0 ? wave.data_bytes / block_bytes : 0, info),
        .bext = wave.bext,
        .ixml = wave.ixml,
    };
    wave.bext = wave.ixml = (struct sl_buf){ 0 };
    /* Readers refuse a longer chunk. */
    const size_t max = SL_WAVE_CHUNK_BYTES_MAX - SL_TAKE_LABEL_BYTES_MAX;
    return ret->bext.len <= max && ret->ixml.len <= max ? sl_take_label_as_proxy(ret, err) : SL_OK;
}

sl_rc sl_take_encode_box(const struct sl_take *take, uint64_t proxy_ms, struct sl_buf *ret,
                         struct sl_err *err)
{
    const uint64_t samples =
        take->samples > 0 ? take->samples : proxy_ms * take->sample_rate / 1000;
    const size_t bytes = 8 + strlen(BOX_UUID) + FIELDS_BYTES + take->bext.len + take->ixml.len;

    SL_TRY(sl_wave_put_number(ret, __builtin_bswap32((uint32_t)bytes), 4, err));
    SL_TRY(sl_buf_put(ret, sl_view_of("uuid" BOX_UUID), err));
    SL_TRY(sl_wave_put_number(ret, take->sample_rate, 4, err));
    SL_TRY(sl_wave_put_number(ret, take->channels, 2, err));
    SL_TRY(sl_wave_put_number(ret, take->bits, 2, err));
    SL_TRY(sl_wave_put_number(ret, samples, 8, err));
    SL_TRY(sl_wave_put_number(ret, take->bext.len, 4, err));
    SL_TRY(sl_wave_put_number(ret, take->ixml.len, 4, err));
    SL_TRY(sl_buf_put(ret, sl_buf_view(&take->bext), err));
    return sl_buf_put(ret, sl_buf_view(&take->ixml), err);
}

static sl_rc fail_without_box(struct sl_err *err)
{
    return sl_fail(err, SL_E_MISSING, _("it does not record the format of its original"));
}

sl_rc sl_take_decode_box(struct sl_view body, struct sl_take *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(body);
    SL_AUTO_CLEAR(take) take = { .bext = sl_buf_upto(SL_WAVE_CHUNK_BYTES_MAX),
                                 .ixml = sl_buf_upto(SL_WAVE_CHUNK_BYTES_MAX) };

    if (!sl_view_is(sl_cur_take(&c, strlen(BOX_UUID)), BOX_UUID))
        return fail_without_box(err);
    take.sample_rate = sl_cur_u32(&c);
    take.channels = sl_cur_u16(&c);
    take.bits = sl_cur_u16(&c);
    take.samples = sl_cur_u64(&c);
    const uint32_t bext_bytes = sl_cur_u32(&c);
    const uint32_t ixml_bytes = sl_cur_u32(&c);
    const struct sl_view bext = sl_cur_take(&c, bext_bytes);
    const struct sl_view ixml = sl_cur_take(&c, ixml_bytes);
    if (!sl_cur_done(&c) || take.sample_rate == 0 || take.sample_rate > SAMPLE_RATE_MAX ||
        take.channels == 0 || take.channels > SL_MEDIA_AUDIO_TRACKS_MAX ||
        (take.bits != 16 && take.bits != 24 && take.bits != 32) || take.samples > SAMPLES_MAX ||
        bext.len > take.bext.limit || ixml.len > take.ixml.limit)
        return sl_fail(err, SL_E_BROKEN, _("the format that it records is not valid"));
    SL_TRY(sl_buf_put(&take.bext, bext, err));
    SL_TRY(sl_buf_put(&take.ixml, ixml, err));
    *ret = take;
    take.bext = take.ixml = (struct sl_buf){ 0 };
    return SL_OK;
}

sl_rc sl_take_read_proxy(const struct sl_os *os, int proxy, struct sl_take *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(BODY_BYTES_MAX);
    uint64_t at = 0;

    for (unsigned count = 0; count < BOXES_MAX; count++) {
        bytes.len = 0;
        SL_TRY(media_read_range(os, proxy, at, 8, &bytes, err));
        struct sl_cur c = sl_cur_over(sl_buf_view(&bytes));
        const uint32_t size = mp4_read_u32(&c);
        const uint32_t type = mp4_read_u32(&c);
        if (c.failed || size < 8)
            break;
        if (type == BOX('u', 'u', 'i', 'd') && size - 8 <= bytes.limit) {
            bytes.len = 0;
            SL_TRY(media_read_range(os, proxy, at + 8, size - 8, &bytes, err));
            return sl_take_decode_box(sl_buf_view(&bytes), ret, err);
        }
        at += size;
    }
    return fail_without_box(err);
}
