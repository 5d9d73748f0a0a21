/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the front of a file, and as the picture that comes out of the cage.
 */
#include <stdlib.h>

#include "base/own.h"
#include "fuzz/fuzz.h"
#include "media/preview.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) once = sl_buf_upto(SL_THUMBNAIL_BYTES_MAX);
    SL_AUTO_CLEAR(buf) twice = sl_buf_upto(SL_THUMBNAIL_BYTES_MAX);
    const struct sl_view in = { data, size };

    (void)sl_preview_is_media_file(in);
    if (sl_preview_sanitize_jpeg(in, &once, NULL) != SL_OK) {
        if (once.len > 0)
            abort();
        return 0;
    }
    if (once.len > size || sl_preview_sanitize_jpeg(sl_buf_view(&once), &twice, NULL) != SL_OK ||
        twice.len != once.len)
        abort();
    return 0;
}
