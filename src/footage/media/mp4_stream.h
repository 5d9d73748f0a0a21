/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes a converter's fragmented MP4 to a sink while mp4.c parses it. The result is either a
 * complete, ordinary MP4 or a failure. The converter is FFmpeg, or the app's worker.
 */
#pragma once

#include "media/internal.h"
#include "media/mp4.h"

struct sl_mp4_stream {
    const struct sl_media_convert_args *job;
    struct sl_mp4 *mp4;
    /* The first bytes of the file, which are kept so that they can be patched at the end. */
    struct sl_buf prefix;
    bool prefix_sent;
    uint64_t bytes;
};

/* Uses the reel, size limit, sink and progress of `job`, which must outlive the stream. */
sl_rc sl_mp4_stream_start(struct sl_mp4_stream *s, const struct sl_media_convert_args *job,
                          struct sl_err *err);
sl_rc sl_mp4_stream_append(struct sl_mp4_stream *s, struct sl_view piece, struct sl_err *err);
bool sl_mp4_stream_has_all_frames(const struct sl_mp4_stream *s, const struct sl_media_info *info);
/* Writes the index. SL_E_BROKEN: the frames or the length differ from `info`. */
sl_rc sl_mp4_stream_finish(struct sl_mp4_stream *s, const struct sl_media_info *info,
                           struct sl_err *err);
void sl_mp4_stream_clear(struct sl_mp4_stream *s);
