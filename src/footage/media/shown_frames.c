/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts the frames that a player shows of a trimmed MOV or MP4 clip.
 */
#include "base/own.h"
#include "media/internal.h"

#define FLAGS_MAX (256u << 20) /* ffprobe prints a few bytes of flags for each frame. */

struct packet_counts {
    uint64_t total, hidden;
};

static sl_rc count_packets(const struct sl_os *os, const struct sl_reporter *reporter, int file,
                           const char *stream, bool ignore_edits, struct packet_counts *ret,
                           struct sl_err *err)
{
    const char *const args[] = { "-v",
                                 "quiet",
                                 "-protocol_whitelist",
                                 "file",
                                 SL_MEDIA_FORMAT_ARGS,
                                 "-ignore_editlist",
                                 ignore_edits ? "1" : "0",
                                 "-select_streams",
                                 stream,
                                 "-show_entries",
                                 "packet=flags",
                                 "-of",
                                 "default=nw=1:nk=1",
                                 SL_MEDIA_SANDBOX_CLIP,
                                 NULL };
    SL_AUTO_CLEAR(buf) flags = sl_buf_upto(FLAGS_MAX);

    SL_TRY(sl_media_run_sandboxed(os, reporter, "ffprobe", file, args, &flags, err));
    *ret = (struct packet_counts){ 0 };
    for (size_t i = 0; i < flags.len; i++) {
        ret->total += flags.at[i] == '\n';
        ret->hidden += flags.at[i] == 'D';
    }
    return SL_OK;
}

/* A phone trims a video with an edit list, and the trimmed frames stay in the file. They are not in
 * the copy, and do not count as missing. Frames that a truncated file has lost still count as
 * missing. */
sl_rc sl_media_count_shown_frames(const struct sl_os *os, const struct sl_reporter *reporter,
                                  int file, const char *stream, struct sl_media_info *info,
                                  struct sl_err *err)
{
    struct packet_counts edited, stored;

    SL_TRY(count_packets(os, reporter, file, stream, false, &edited, err));
    stored = edited;
    if (edited.total != info->frames)
        SL_TRY(count_packets(os, reporter, file, stream, true, &stored, err));
    if (stored.total >= info->frames)
        info->frames = edited.total - edited.hidden;
    return SL_OK;
}
