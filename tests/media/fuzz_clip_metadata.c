/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as what ffprobe tells of a clip.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "media/media.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_media_info l;

    if (size > SL_MEDIA_OUTPUT_MAX)
        return 0;
    sl_media_parse_probe_output((struct sl_view){ data, size }, &l);
    if (strlen(l.codec) >= sizeof l.codec ||
        strspn(l.timecode, "0123456789:;") != strlen(l.timecode))
        abort();
    return 0;
}
