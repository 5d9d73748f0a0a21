/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a take's proxy, and as a recorder's WAV file. What a proxy records of
 * its original can be read back, and makes a WAV header.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "fuzz/memory_file.h"
#include "media/take.h"

#define BUFFER_BYTES (4 * (size_t)SL_WAVE_CHUNK_BYTES_MAX)

static bool is_same(const struct sl_buf *a, const struct sl_buf *b)
{
    return a->len == b->len && (a->len == 0 || memcmp(a->at, b->at, a->len) == 0);
}

static sl_rc read_as_proxy(struct sl_view in, struct sl_take *ret)
{
    struct memory_file file = { in, in.len };
    const struct sl_os os = memory_file_os(&file);
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(BUFFER_BYTES);
    uint64_t file_bytes = 0;

    SL_TRY(sl_take_read_proxy(&os, 0, ret, NULL));
    if (sl_take_wav_header(ret, &header, &file_bytes, NULL) != SL_OK || file_bytes < header.len ||
        !sl_take_is_our_wav(sl_buf_view(&header)))
        abort();
    return SL_OK;
}

static void read_as_original(struct sl_view in)
{
    const struct sl_media_info info = { .sample_rate = 48000, .channels = { 2 }, .duration_ms = 1 };
    struct memory_file file = { in, in.len };
    const struct sl_os os = memory_file_os(&file);
    SL_AUTO_CLEAR(take) original = { 0 };
    SL_AUTO_CLEAR(take) again = { 0 };
    SL_AUTO_CLEAR(buf) box = sl_buf_upto(BUFFER_BYTES);

    if (sl_take_read_original(&os, 0, &info, &original, NULL) != SL_OK)
        return;
    if (sl_take_encode_box(&original, info.duration_ms, &box, NULL) != SL_OK ||
        read_as_proxy(sl_buf_view(&box), &again) != SL_OK ||
        !is_same(&again.bext, &original.bext) || !is_same(&again.ixml, &original.ixml))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sl_view in = { data, size };
    SL_AUTO_CLEAR(take) take = { 0 };

    (void)read_as_proxy(in, &take);
    read_as_original(in);
    return 0;
}
