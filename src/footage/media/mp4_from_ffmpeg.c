/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives a fragmented MP4 from ffmpeg in the sandbox, and passes it to mp4_stream.c.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "crypto/secret.h"
#include "media/internal.h"
#include "media/mp4_stream.h"

#define PIECE_BYTES     (64u << 10)
#define POLL_MS         200u
/* The longest wait for output from ffmpeg. No laptop needs this long to encode one group of
 * pictures. */
#define IDLE_TIMEOUT_MS 600000u

struct conversion {
    const struct sl_media_convert_args *job;
    struct sl_child ffmpeg;
    struct sl_mp4_stream stream;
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

/* Passes the next piece of ffmpeg's output to the sink. Sets *at_eof at the end of the output. */
static sl_rc pump_ffmpeg_output(const struct sl_os *os, const struct sl_reporter *reporter,
                                const struct sl_child *ffmpeg, const struct sl_media_sink *sink,
                                bool *at_eof, struct sl_err *err)
{
    uint8_t piece[PIECE_BYTES];
    unsigned idle_ms = 0;
    int ready = 0;

    while (ready == 0) {
        SL_TRY(sl_reporter_check_cancelled(reporter, err));
        ready = os->wait_ready(os->self, ffmpeg->process.stdout_fd, false, POLL_MS);
        idle_ms += POLL_MS;
        if (ready < 0 || idle_ms > IDLE_TIMEOUT_MS)
            return sl_fail(err, SL_E_BROKEN,
                           _("ffmpeg has stopped making progress with this file"));
    }
    ssize_t got = os->read(os->self, ffmpeg->process.stdout_fd, piece, sizeof piece);
    if (got < 0)
        return sl_fail_errno(err, _("ffmpeg's output cannot be read"));
    *at_eof = got == 0;
    sl_rc rc = sink->put(sink->ctx, (struct sl_view){ piece, (size_t)got }, err);
    sl_wipe(piece, sizeof piece);
    return rc;
}

sl_rc sl_media_stream_output(const struct sl_os *os, const struct sl_reporter *reporter,
                             struct sl_child *ffmpeg, const struct sl_media_sink *sink,
                             struct sl_err *err)
{
    bool at_eof = false;

    while (!at_eof)
        SL_TRY(pump_ffmpeg_output(os, reporter, ffmpeg, sink, &at_eof, err));
    if (sl_child_wait(ffmpeg, IDLE_TIMEOUT_MS) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("ffmpeg could not convert this file, and may not support its format"));
    return SL_OK;
}

static sl_rc append_to_mp4(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return sl_mp4_stream_append(ctx, bytes, err);
}

static sl_rc finish_mp4(struct conversion *c, struct sl_err *err)
{
    const struct sl_media_convert_args *job = c->job;
    struct sl_media_info info = *job->info;

    /* An edit list may explain missing frames. Counting the visible frames reads the clip again, so
     * it is done only after a mismatch. If counting fails, the earlier count is used. */
    if (job->may_be_trimmed && !sl_mp4_stream_has_all_frames(&c->stream, &info)) {
        (void)sl_media_count_shown_frames(job->os, job->reporter, job->clip, "v:0", &info, NULL);
        SL_TRY(sl_reporter_check_cancelled(job->reporter, err));
    }
    return sl_mp4_stream_finish(&c->stream, &info, err);
}

static void conversion_clear(struct conversion *c)
{
    sl_child_clear(&c->ffmpeg);
    sl_mp4_stream_clear(&c->stream);
}

sl_rc sl_media_convert_to_mp4(const struct sl_media_convert_args *job, struct sl_err *err)
{
    __attribute__((cleanup(conversion_clear))) struct conversion c = { .job = job };
    const struct sl_media_sink output = { .ctx = &c.stream, .put = append_to_mp4 };

    SL_TRY(sl_mp4_stream_start(&c.stream, job, err));
    SL_TRY(start_ffmpeg(&c, err));
    SL_TRY(sl_media_stream_output(job->os, job->reporter, &c.ffmpeg, &output, err));
    return finish_mp4(&c, err);
}
