/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the headers of a picture, an MP4, MXF, WAV or Matroska file.
 * The results stay within the bounds that their users rely on.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "media/headers.h"
#include "media/take.h"
#include "media/time_span.h"

static bool read_input(void *ctx, uint64_t at, size_t count, uint8_t *to)
{
    const struct sl_view *in = ctx;

    if (at > in->len || count > in->len - at)
        abort();
    memcpy(to, in->at + at, count);
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_view in = { data, size };
    struct media_headers headers = { 0 };
    char start[SL_MEDIA_NAME_BYTES];
    SL_AUTO_CLEAR(take) take = { 0 };

    if (sl_take_decode_box(in, &take, NULL) == SL_OK && (take.channels == 0 || take.bits > 32))
        abort();
    SL_AUTO_CLEAR(take) labelled = { .bext = sl_buf_upto(size), .ixml = sl_buf_upto(size) };
    if (sl_buf_put(&labelled.bext, in, NULL) != SL_OK ||
        sl_buf_put(&labelled.ixml, in, NULL) != SL_OK ||
        sl_take_label_as_proxy(&labelled, NULL) != SL_OK)
        abort();
    sl_wave_format_start(&(struct sl_wave_chunks){ in, in, in }, start);
    if (sl_take_is_our_wav(in) && size < SL_TAKE_WAV_MARK_END)
        abort();
    media_headers_parse_moov(in, &headers);
    media_headers_parse_matroska(0x1654ae6b, in, &headers); /* Tracks */
    media_headers_parse_matroska(0x1043a770, in, &headers); /* Chapters */
    if (headers.count > MEDIA_TRACKS_MAX || media_headers_parse_picture(in).orientation > 8)
        abort();
    if (sl_time_span_read(&(struct sl_time_span_file){ &in, read_input, size }).start_s >= 86400)
        abort();
    return 0;
}
