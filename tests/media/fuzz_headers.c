/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the headers of a picture, an MP4, MXF, WAV or Matroska file.
 * The results stay within the bounds that their users rely on.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "fuzz/memory_file.h"
#include "media/headers.h"
#include "media/take.h"
#include "media/time_span.h"
#include "media/wave.h"

static bool read_input(void *ctx, uint64_t at, size_t count, uint8_t *to)
{
    const struct sl_view *in = ctx;

    if (at > in->len || count > in->len - at)
        abort();
    memcpy(to, in->at + at, count);
    return true;
}

static void find_headers_in_file(struct sl_view in)
{
    struct memory_file file = { in, in.len };
    const struct sl_os os = memory_file_os(&file);
    struct media_headers mp4 = { 0 }, matroska = { 0 };
    struct sl_media_info info = { 0 };

    (void)media_headers_read_mp4(&os, 0, &mp4, NULL);
    (void)media_headers_read_matroska(&os, 0, &matroska, NULL);
    (void)sl_wave_read_start(&os, 0, &info, NULL);
    if (mp4.count > MEDIA_TRACKS_MAX || matroska.count > MEDIA_TRACKS_MAX)
        abort();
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
    find_headers_in_file(in);
    return 0;
}
