/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives a fragmented MP4 from ffmpeg in the sandbox, and passes it on while mp4.c parses it. The
 * result is either an ordinary MP4 or a failure.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "crypto/secret.h"
#include "media/internal.h"
#include "media/mp4.h"

#define PIECE_BYTES     (64u << 10)
#define SOUND_SLACK_MS  50u
#define POLL_MS         200u
/* The longest wait for output from ffmpeg. No laptop needs this long to encode one group of
 * pictures. */
#define IDLE_TIMEOUT_MS 600000u

struct conversion {
    const struct sl_media_convert_args *job;
    struct sl_child ffmpeg;
    struct sl_mp4 *mp4;
    /* The first bytes of the file, which are kept so that they can be patched at the end. */
    struct sl_buf prefix;
    bool prefix_sent;
    uint64_t bytes;
};

static const char *const OUTPUT_ARGS[] = { "-movflags", "+empty_moov+default_base_moof", "-f",
                                           "mp4", "pipe:1" };

static sl_rc start_ffmpeg(struct conversion *c, struct sl_err *err)
{
    const char *args[SL_MEDIA_SANDBOX_ARGS_MAX] = { NULL };
    size_t count = 0;

    while (c->job->args[count] != NULL)
        count++;
    assert(count + sizeof OUTPUT_ARGS / sizeof *OUTPUT_ARGS < SL_MEDIA_SANDBOX_ARGS_MAX);
    memcpy(args, c->job->args, count * sizeof *args);
    memcpy(args + count, OUTPUT_ARGS, sizeof OUTPUT_ARGS);
    return sl_media_sandbox_start(c->job->os, "ffmpeg", args, c->job->clip, &c->ffmpeg, err);
}

/* The sink can patch only its first piece, so output is buffered until it includes the bytes that
 * will be patched. */
static sl_rc write_output(struct conversion *c, struct sl_view piece, struct sl_err *err)
{
    if (c->prefix_sent)
        return c->job->sink->put(c->job->sink->ctx, piece, err);
    SL_TRY(sl_buf_put(&c->prefix, piece, err));
    c->prefix_sent =
        sl_mp4_patch_end_offset(c->mp4) > 0 && sl_mp4_patch_end_offset(c->mp4) <= c->prefix.len;
    return c->prefix_sent ? c->job->sink->put(c->job->sink->ctx, sl_buf_view(&c->prefix), err)
                          : SL_OK;
}

/* Reads the next piece of ffmpeg's output, parses it and writes it to the sink. Sets *at_eof at the
 * end of the output. */
static sl_rc pump_ffmpeg_output(struct conversion *c, bool *at_eof, struct sl_err *err)
{
    uint8_t piece[PIECE_BYTES];
    const struct sl_os *os = c->job->os;
    unsigned idle_ms = 0;
    int ready = 0;

    while (ready == 0) {
        SL_TRY(sl_reporter_check_cancelled(c->job->reporter, err));
        ready = os->wait_ready(os->self, c->ffmpeg.process.stdout_fd, false, POLL_MS);
        idle_ms += POLL_MS;
        if (ready < 0 || idle_ms > IDLE_TIMEOUT_MS)
            return sl_fail(err, SL_E_BROKEN,
                           _("ffmpeg has stopped making progress with this file"));
    }
    ssize_t got = os->read(os->self, c->ffmpeg.process.stdout_fd, piece, sizeof piece);
    if (got < 0)
        return sl_fail_errno(err, _("ffmpeg's output cannot be read"));
    *at_eof = got == 0;
    c->bytes += (uint64_t)got;
    if (c->bytes > c->job->max_bytes)
        return sl_fail(err, SL_E_BROKEN,
                       _("the converted copy of this file is larger than the size limit"));
    const struct sl_view received = { piece, (size_t)got };
    sl_rc rc = sl_mp4_index_fragments(c->mp4, received, err);
    if (rc == SL_OK && got > 0)
        rc = write_output(c, received, err);
    sl_wipe(piece, sizeof piece);
    return rc;
}

static bool has_all_frames(const struct sl_media_info *info, uint64_t frames)
{
    return info->frames == 0 || frames == info->frames ||
           (info->interlaced && frames == (info->frames + 1) / 2);
}

static sl_rc finish_mp4(struct conversion *c, struct sl_err *err)
{
    const struct sl_media_convert_args *job = c->job;
    struct sl_media_info info = *job->info;
    SL_AUTO_CLEAR(buf) index = sl_buf_upto(SIZE_MAX / 2);
    uint8_t patch[SL_MP4_PATCH_BYTES];

    if (sl_child_wait(&c->ffmpeg, IDLE_TIMEOUT_MS) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("ffmpeg could not convert this file, and may not support its format"));
    /* An edit list may explain missing frames. Counting the visible frames reads the clip again, so
     * it is done only after a mismatch. If counting fails, the earlier count is used. */
    if (job->may_be_trimmed && !has_all_frames(&info, sl_mp4_frame_count(c->mp4))) {
        (void)sl_media_count_shown_frames(job->os, job->reporter, job->clip, "v:0", &info, NULL);
        SL_TRY(sl_reporter_check_cancelled(job->reporter, err));
    }
    if (!has_all_frames(&info, sl_mp4_frame_count(c->mp4)))
        return sl_fail(err, SL_E_BROKEN,
                       _("the converted video is incomplete or wrong: the original has %llu "
                         "frames, but the copy has %llu"),
                       (unsigned long long)info.frames,
                       (unsigned long long)sl_mp4_frame_count(c->mp4));
    /* FFmpeg takes a read error for the end of the file. */
    if (info.is_sound_file && sl_mp4_duration_ms(c->mp4) + SOUND_SLACK_MS < info.duration_ms)
        return sl_fail(err, SL_E_BROKEN, _("the converted sound is shorter than the original"));
    SL_TRY(sl_mp4_write_index(c->mp4, patch, &index, err));
    size_t patch_end = (size_t)sl_mp4_patch_end_offset(c->mp4);
    memcpy(c->prefix.at + patch_end - sizeof patch, patch, sizeof patch);
    SL_TRY(c->job->sink->put(c->job->sink->ctx, sl_buf_view(&index), err));
    c->job->sink->patch(c->job->sink->ctx, (struct sl_view){ c->prefix.at, patch_end });
    return SL_OK;
}

static void conversion_clear(struct conversion *c)
{
    sl_child_clear(&c->ffmpeg);
    sl_mp4_free(c->mp4);
    if (c->prefix.len > 0)
        sl_wipe(c->prefix.at, c->prefix.len);
    sl_buf_clear(&c->prefix);
}

sl_rc sl_media_convert_to_mp4(const struct sl_media_convert_args *job, struct sl_err *err)
{
    __attribute__((cleanup(conversion_clear))) struct conversion c = {
        .job = job, .prefix = sl_buf_upto(SL_MP4_INDEX_BOX_MAX + PIECE_BYTES)
    };
    bool at_eof = false;

    SL_TRY(sl_mp4_indexer_new(&c.mp4, err));
    sl_mp4_set_reel(c.mp4, job->reel);
    SL_TRY(start_ffmpeg(&c, err));
    while (!at_eof) {
        SL_TRY(pump_ffmpeg_output(&c, &at_eof, err));
        if (job->progress != NULL)
            job->progress->on_frames(job->progress->ctx, sl_mp4_frame_count(c.mp4));
    }
    return finish_mp4(&c, err);
}
