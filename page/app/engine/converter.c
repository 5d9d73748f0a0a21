/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Inspects clips and makes proxies in a browser, in place of media/proxy_clip.c. The converter
 * (page/app/converter/) answers in the same forms as FFmpeg, and is trusted as little.
 */
#include <errno.h>
#include <stdio.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "host.h"
#include "media/mp4_stream.h"
#include "media/take.h"

#define PIECE_BYTES (64u << 10)

/* In the order of OUTCOMES in converter/messages.ts. */
enum outcome {
    DONE,
    UNKNOWN_FORMAT,
    NO_VIDEO_DECODER,
    NO_SOUND_DECODER,
    NO_ENCODER,
    FAILED,
    HUNG,
    GRAPHICS_CARD
};

static sl_rc check_outcome(enum outcome outcome, struct sl_err *err)
{
    const char *text = "the browser could not convert this file, which may be damaged";

    switch (outcome) {
    case DONE: return SL_OK;
    case UNKNOWN_FORMAT: text = "a browser cannot read the format of this file"; break;
    case NO_VIDEO_DECODER: text = "this browser cannot decode the video of this file"; break;
    case NO_SOUND_DECODER: text = "this browser cannot decode the sound of this file"; break;
    case NO_ENCODER: text = "this browser has no encoder for this proxy clip"; break;
    case HUNG: text = "the browser has stopped making progress with this file"; break;
    case GRAPHICS_CARD:
        text = "the graphics card failed with this file, and the browser has no other decoder";
        break;
    case FAILED: break;
    }
    return sl_fail(err, SL_E_BROKEN, "%s", text);
}

/* Such an outcome follows from the format, so another try would end in the same way. */
static bool is_refusal(enum outcome outcome)
{
    return outcome >= UNKNOWN_FORMAT && outcome <= NO_ENCODER;
}

static sl_rc run_converter(const struct sl_reporter *reporter, int clip, const char *job,
                           const struct sl_media_sink *output, enum outcome *ret,
                           struct sl_err *err)
{
    uint8_t piece[PIECE_BYTES];
    sl_rc rc = SL_OK;

    SL_TRY(sl_reporter_check_cancelled(reporter, err));
    if (page_call(CALL_CONVERTER_START, clip, (intptr_t)job, 0, 0, 0) < 0)
        return sl_fail_errno(err, _("the clip cannot be opened"));
    for (int got = 1; rc == SL_OK && got != 0;) {
        got = (int)page_call(CALL_CONVERTER_READ, (intptr_t)piece, sizeof piece, 0, 0, 0);
        if (got > 0)
            rc = output->put(output->ctx, (struct sl_view){ piece, (size_t)got }, err);
        else if (got < 0 && errno != EAGAIN)
            rc = sl_fail_errno(err, "the clip cannot be read");
        if (rc == SL_OK)
            rc = sl_reporter_check_cancelled(reporter, err);
    }
    sl_wipe(piece, sizeof piece);
    const enum outcome outcome = (enum outcome)page_call(CALL_CONVERTER_END, 0, 0, 0, 0, 0);
    if (ret != NULL)
        *ret = outcome;
    return rc == SL_OK ? check_outcome(outcome, err) : rc;
}

const char *sl_media_converter_problem_text(const struct sl_os *)
{
    return page_call(CALL_CONVERTER_AVAILABLE, 0, 0, 0, 0, 0) > 0
               ? NULL
               : "this browser lacks WebCodecs, or this page was built without mediabunny";
}

static sl_rc append_to_buffer(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return sl_buf_put(ctx, bytes, err);
}

struct job {
    char text[256];
};

/* `fields` is empty, or ends with a comma. */
static struct job job_with_rates(const char *task, const char *fields)
{
    struct job job;

    (void)snprintf(job.text, sizeof job.text,
                   "{\"task\":\"%s\",%s\"videoRate\":%u,\"channelRate\":%u,\"sampleRate\":%u}",
                   task, fields, SL_MEDIA_PROXY_VIDEO_BITS_S, SL_MEDIA_PROXY_CHANNEL_BITS_S,
                   SL_MEDIA_PROXY_SAMPLE_RATE);
    return job;
}

sl_rc sl_media_probe(const struct sl_os *, const struct sl_reporter *reporter, int clip,
                     struct sl_media_info *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MEDIA_OUTPUT_MAX);
    const struct sl_media_sink output = { .ctx = &text, .put = append_to_buffer };

    SL_TRY(run_converter(reporter, clip, job_with_rates("probe", "").text, &output, NULL, err));
    sl_media_parse_probe_output(sl_buf_view(&text), ret);
    return SL_OK;
}

const char *sl_media_convertible_extensions(void)
{
    return "360|3g2|3gp|3gpp|f4v|insv|m2t|m2ts|m4v|mkv|mov|mp4|mqv|mts|osv|qt|ts|webm";
}

sl_rc sl_media_check_format(const struct sl_os *, const struct sl_reporter *reporter, int clip,
                            bool *is_supported, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) nothing = sl_buf_upto(1);
    const struct sl_media_sink output = { .ctx = &nothing, .put = append_to_buffer };
    enum outcome outcome = FAILED;
    struct sl_err cause = { 0 };
    const sl_rc rc =
        run_converter(reporter, clip, job_with_rates("check", "").text, &output, &outcome, &cause);

    if (rc != SL_OK && !is_refusal(outcome))
        return sl_fail_from(err, rc, &cause);
    *is_supported = rc == SL_OK;
    return SL_OK;
}

sl_rc sl_take_decode_proxy(const struct sl_os *, const struct sl_reporter *reporter, int proxy,
                           const struct sl_take *take, const struct sl_media_sink *sink,
                           struct sl_err *err)
{
    char job[96];

    (void)snprintf(job, sizeof job, "{\"task\":\"samples\",\"channels\":%u,\"sampleRate\":%u}",
                   take->channels, take->sample_rate);
    return run_converter(reporter, proxy, job, sink, NULL, err);
}

static sl_rc append_to_mp4(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return sl_mp4_stream_append(ctx, bytes, err);
}

sl_rc sl_media_make_proxy(const struct sl_os *, const struct sl_reporter *reporter, int clip,
                          const struct sl_media_info *info, const struct sl_media_sink *sink,
                          const struct sl_media_progress *progress, struct sl_err *err)
{
    const struct sl_media_convert_args args = { .reel = sl_view_of(info->reel),
                                                .max_bytes = sl_media_proxy_max_bytes(info),
                                                .sink = sink,
                                                .progress = progress };
    SL_AUTO_CLEAR(mp4_stream) stream = { 0 };
    const struct sl_media_sink output = { .ctx = &stream, .put = append_to_mp4 };
    enum outcome outcome = FAILED;
    char fields[144];

    if (!info->has_video && !info->is_sound_file)
        return check_outcome(NO_VIDEO_DECODER, err);
    /* A parsed timecode has only digits and separators. */
    (void)snprintf(
        fields, sizeof fields,
        "\"timecode\":\"%s\",\"isSoundFile\":%s,\"isSecondTry\":%s,\"timeReference\":%llu,",
        sl_media_proxy_timecode(info), info->is_sound_file ? "true" : "false",
        info->is_second_try ? "true" : "false", (unsigned long long)info->time_reference);
    SL_TRY(sl_mp4_stream_start(&stream, &args, err));
    sl_rc rc =
        run_converter(reporter, clip, job_with_rates("proxy", fields).text, &output, &outcome, err);
    if (rc == SL_OK)
        rc = sl_mp4_stream_finish(&stream, info, err);
    /* A decoder in the graphics card can fail, hang or lose frames, and the browser can take any
     * codec from a hidden tab. The browser never changes to another decoder by itself. */
    return rc == SL_E_BROKEN && !is_refusal(outcome) && !info->is_second_try
               ? sl_fail(err, SL_E_RETRY, "the browser's first try with this file has failed")
               : rc;
}
