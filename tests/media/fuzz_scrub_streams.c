/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as ffprobe's list of a clip's streams. The names that are kept are plain,
 * because they are printed, and passed to FFmpeg.
 */
#include <stdlib.h>

#include "fuzz/fuzz.h"
/* NOLINTNEXTLINE(bugprone-suspicious-include): the parser is private to this file */
#include "media/scrub_streams.c"

static void require_plain(const char *name)
{
    if (name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_")] != '\0')
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct scrub_streams streams = { 0 };

    if (!parse_stream_list((struct sl_view){ data, size }, &streams))
        return 0;
    if (streams.count > MEDIA_TRACKS_MAX)
        abort();
    require_plain(streams.format);
    for (size_t i = 0; i < streams.count; i++) {
        require_plain(streams.at[i].codec);
        require_plain(streams.at[i].pixel_format);
        require_plain(streams.at[i].language);
    }
    return 0;
}
