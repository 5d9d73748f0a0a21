/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a proxy can keep of its clip, and how large it may be, whichever converter makes it.
 */
#include <string.h>

#include "base/message.h"
#include "media/internal.h"

#define TIMECODE_RATE_MAX 255u /* An MP4 timecode track stores its frame rate in one byte. */

/* The reel name is stored in the timecode track. */
static bool needs_timecode_track(const struct sl_media_info *info)
{
    return info->timecode[0] != '\0' || info->reel[0] != '\0';
}

static bool can_store_timecode(const struct sl_media_info *info)
{
    const bool drop_frame = strchr(info->timecode, ';') != NULL;
    const size_t frames_at = strlen("hh:mm:ss:");

    /* The original's timecode may count faster than its video. The proxy clip's cannot. */
    if (strlen(info->timecode) > frames_at && info->frame_rate > 0 &&
        sl_view_number(sl_view_of(info->timecode + frames_at)) >= info->frame_rate)
        return false;
    return info->frame_rate <= TIMECODE_RATE_MAX && (!drop_frame || info->frame_rate % 30 == 0);
}

const char *sl_media_proxy_omission_text(const struct sl_media_info *info)
{
    if (needs_timecode_track(info) && !can_store_timecode(info))
        return _("MP4 cannot store its timecode and reel name at this frame rate");
    if (info->declares_timecode && info->timecode[0] == '\0')
        return _(
            "ffmpeg cannot read the timecode of the original, so relink this clip by its name");
    for (unsigned i = 0; i < info->audio_tracks && i < SL_MEDIA_AUDIO_TRACKS_MAX; i++)
        if (info->channels[i] == 0)
            return _("ffmpeg does not support the format of a sound track");
    return NULL;
}

const char *sl_media_proxy_timecode(const struct sl_media_info *info)
{
    if (!needs_timecode_track(info) || !can_store_timecode(info))
        return "";
    return info->timecode[0] != '\0' ? info->timecode : "00:00:00:00";
}

/* The limit is twice what the bit rates allow, plus 16 MiB for very short clips. */
uint64_t sl_media_proxy_max_bytes(const struct sl_media_info *info)
{
    uint64_t tracks = 0;

    if (info->duration_ms == 0)
        return UINT32_MAX;
    for (unsigned i = 0; i < info->audio_tracks && i < SL_MEDIA_AUDIO_TRACKS_MAX; i++)
        tracks += info->channels[i] == 2 ? 1u : info->channels[i];
    return info->duration_ms / 1000 * (250000u + tracks * 24000u) + (16u << 20);
}
