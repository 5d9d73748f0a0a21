/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a converter's output as it arrives, and appends its index.
 */
#include "media/mp4_stream.h"

#include <string.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "media/take.h"

#define SOUND_SLACK_MS 50u

sl_rc sl_mp4_stream_start(struct sl_mp4_stream *s, const struct sl_media_convert_args *job,
                          struct sl_err *err)
{
    *s = (struct sl_mp4_stream){ .job = job, .prefix = sl_buf_upto(SL_MP4_INDEX_BOX_MAX) };
    SL_TRY(sl_mp4_indexer_new(&s->mp4, err));
    sl_mp4_set_reel(s->mp4, job->reel);
    return SL_OK;
}

/* The sink can patch only its first piece, so output is buffered until it includes the bytes that
 * will be patched. */
static sl_rc write_output(struct sl_mp4_stream *s, struct sl_view piece, struct sl_err *err)
{
    if (s->prefix_sent)
        return s->job->sink->put(s->job->sink->ctx, piece, err);
    SL_TRY(sl_buf_put(&s->prefix, piece, err));
    s->prefix_sent =
        sl_mp4_patch_end_offset(s->mp4) > 0 && sl_mp4_patch_end_offset(s->mp4) <= s->prefix.len;
    return s->prefix_sent ? s->job->sink->put(s->job->sink->ctx, sl_buf_view(&s->prefix), err)
                          : SL_OK;
}

sl_rc sl_mp4_stream_append(struct sl_mp4_stream *s, struct sl_view piece, struct sl_err *err)
{
    s->bytes += piece.len;
    if (s->bytes > s->job->max_bytes)
        return sl_fail(err, SL_E_BROKEN,
                       _("the converted copy of this file is larger than the size limit"));
    SL_TRY(sl_mp4_index_fragments(s->mp4, piece, err));
    if (piece.len > 0)
        SL_TRY(write_output(s, piece, err));
    if (s->job->progress != NULL)
        s->job->progress->on_frames(s->job->progress->ctx, sl_mp4_frame_count(s->mp4));
    return SL_OK;
}

bool sl_mp4_stream_has_all_frames(const struct sl_mp4_stream *s, const struct sl_media_info *info)
{
    const uint64_t frames = sl_mp4_frame_count(s->mp4);

    return info->frames == 0 || frames == info->frames ||
           (info->interlaced && frames == (info->frames + 1) / 2);
}

sl_rc sl_mp4_stream_finish(struct sl_mp4_stream *s, const struct sl_media_info *info,
                           struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) index = sl_buf_upto(SIZE_MAX / 2);
    uint8_t patch[SL_MP4_PATCH_BYTES];

    if (!sl_mp4_stream_has_all_frames(s, info))
        return sl_fail(err, SL_E_BROKEN,
                       _("the converted video is incomplete or wrong: the original has %llu "
                         "frames, but the copy has %llu"),
                       (unsigned long long)info->frames,
                       (unsigned long long)sl_mp4_frame_count(s->mp4));
    /* FFmpeg takes a read error for the end of the file. */
    if (info->is_sound_file && sl_mp4_duration_ms(s->mp4) + SOUND_SLACK_MS < info->duration_ms)
        return sl_fail(err, SL_E_BROKEN, _("the converted sound is shorter than the original"));
    if (info->is_sound_file)
        sl_mp4_set_timecode(s->mp4, info->take_start);
    SL_TRY(sl_mp4_write_index(s->mp4, patch, &index, err));
    if (info->take != NULL)
        SL_TRY(sl_take_encode_box(info->take, sl_mp4_duration_ms(s->mp4), &index, err));
    size_t patch_end = (size_t)sl_mp4_patch_end_offset(s->mp4);
    memcpy(s->prefix.at + patch_end - sizeof patch, patch, sizeof patch);
    SL_TRY(s->job->sink->put(s->job->sink->ctx, sl_buf_view(&index), err));
    s->job->sink->patch(s->job->sink->ctx, (struct sl_view){ s->prefix.at, patch_end });
    return SL_OK;
}

void sl_mp4_stream_clear(struct sl_mp4_stream *s)
{
    sl_mp4_free(s->mp4);
    if (s->prefix.len > 0)
        sl_wipe(s->prefix.at, s->prefix.len);
    sl_buf_clear(&s->prefix);
}
