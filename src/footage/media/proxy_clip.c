/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes a proxy clip with FFmpeg: 540 lines, at most 1 Mbit/s, with every frame and sound track of
 * the original.
 */
#include <string.h>

#include "base/message.h"
#include "media/internal.h"

static const char *const FILM[] = {
    "-nostdin", "-v", "quiet", "-protocol_whitelist", "file,pipe", SL_MEDIA_FORMATS, "-i",
    SL_CAGE_CLIP, "-map", "0:v:0", "-map", "0:a?", "-map_metadata", "-1", "-vf",
    "scale=-2:'2*trunc(min(540,ih)/2)':flags=bilinear,format=yuv420p", "-fps_mode", "passthrough",
    "-c:v", "libx264", "-preset", "veryfast", "-crf", "28", "-maxrate", "1M", "-bufsize", "2M",
    "-g", "50", "-bf", "0", "-c:a", "aac", "-b:a", "64k", "-movflags",
    /* The index waits until it can say that the sound begins with what nobody is to hear. Else
     * every picture is shown later by that much, and the frame rate is not the clip's. */
    "+frag_keyframe+delay_moov"
};

sl_rc sl_media_copy(const struct sl_os *os, const struct sl_reporter *voice, int clip,
                    const struct sl_media_look *look, const struct sl_media_sink *to,
                    const struct sl_media_copying *watch, struct sl_err *err)
{
    /* Twice what the rates allow, and something for the shortest. */
    uint64_t most = look->duration_ms / 1000 * (250000u + look->sounds * 16000u) + (16u << 20);
    const char *args[sizeof FILM / sizeof *FILM + 3] = { NULL };
    const struct media_making how = { .os = os,
                                      .voice = voice,
                                      .clip = clip,
                                      .args = args,
                                      .look = look,
                                      .most = look->duration_ms > 0 ? most : UINT32_MAX,
                                      .to = to,
                                      .watch = watch };
    size_t count = sizeof FILM / sizeof *FILM;

    if (!look->film)
        return sl_fail(err, SL_E_BROKEN,
                       _("ffmpeg finds no video in this file that it can decode"));
    memcpy(args, FILM, sizeof FILM);
    if (look->timecode[0] != '\0') {
        args[count++] = "-timecode";
        args[count++] = look->timecode;
    }
    return media_make(&how, err);
}
