/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Estimates the time and the size of a card's small proxies. The user is waiting, so this examines
 * only a few files of each kind, and scales the result by the size of the others.
 */
#include <fcntl.h>
#include <string.h>

#include "base/amount.h"
#include "base/extensions.h"
#include "base/message.h"
#include "offload/proxies_internal.h"

#define SAMPLES_PER_KIND        2u
/* A backup waits no longer than this for its estimate. */
#define BACKUP_DELAY_NS_MAX     UINT64_C(2000000000)
/* These are seconds of work on a laptop with two cores. */
#define WORK_PER_FILE           0.5
#define WORK_PER_PIXEL          16e-9
#define WORK_PER_CHANNEL_SECOND 0.01
#define PIXELS_MIN              (960.0 * 540.0)

enum source_kind { FROM_CAMERA_PROXY, FROM_ORIGINAL, FROM_SOUND, SOURCE_KINDS };

struct cost {
    double original_bytes, seconds, proxy_bytes;
};

/* One second of a typical recording, for files that cannot be examined. */
static const struct cost TYPICAL[SOURCE_KINDS] = {
    [FROM_CAMERA_PROXY] = { 9e6, 0.4, 125e3 },
    [FROM_ORIGINAL] = { 3e6, 0.85, 125e3 },
    [FROM_SOUND] = { 288e3, 0.02, 12e3 },
};

struct sampling {
    const struct sl_proxy_roll *proxies;
    uint64_t start_ns;
    bool reads_files;
};

static bool has_sampling_ended(void *ctx)
{
    const struct sampling *s = ctx;
    const struct sl_offload_args *args = &s->proxies->args;

    return sl_reporter_check_cancelled(s->proxies->reporter, NULL) != SL_OK ||
           (!args->dry_run &&
            args->os->monotonic_ns(args->os->self) - s->start_ns > BACKUP_DELAY_NS_MAX);
}

static bool is_waiting_source(const struct sl_proxy_roll *proxies, size_t clip,
                              enum source_kind kind)
{
    const struct sl_proxy_pair *pair = &proxies->clips.at[clip];
    const enum source_kind video = pair->proxy != NULL ? FROM_CAMERA_PROXY : FROM_ORIGINAL;

    return sl_proxy_roll_needs_generating(proxies, clip) && !pair->is_unsupported &&
           kind == (pair->is_sound ? FROM_SOUND : video);
}

/* Gives zeros on failure. Other video formats would be read in full, to count their frames. */
static struct sl_media_info examine_file(struct sampling *s, const char *path)
{
    const struct sl_proxy_roll *proxies = s->proxies;
    const struct sl_reporter limit = { .ctx = s, .is_cancelled = has_sampling_ended };
    struct sl_media_info info = { 0 };

    if (path == NULL || has_sampling_ended(s) ||
        !sl_extensions_include("mov|mp4|mxf|" SL_EXTENSIONS_PROXY "|" SL_EXTENSIONS_SOUND,
                               strrchr(path, '.') + 1))
        return info;
    SL_AUTO_FD file = { proxies->args.os,
                        sl_card_open_path(proxies->card, sl_view_of(path), O_NONBLOCK) };
    if (file.fd >= 0)
        (void)sl_media_probe(proxies->args.os, &limit, file.fd, &info, NULL);
    return info;
}

static void add_sample(struct sampling *s, const struct sl_proxy_pair *pair, struct cost *sum)
{
    const struct sl_media_info original = examine_file(s, pair->path);
    const struct sl_media_info proxy = examine_file(s, pair->proxy);
    const bool uses_proxy =
        proxy.has_video && (!original.has_video || (proxy.frames == original.frames &&
                                                    sl_proxy_count_channels(&proxy, 0) >=
                                                        sl_proxy_count_channels(&original, 1)));
    const struct sl_media_info *info = uses_proxy ? &proxy : &original;
    const double seconds = (double)info->duration_ms / 1000,
                 channels = sl_proxy_count_channels(info, 0);
    const double pixels = (double)info->width * info->height;
    const double sound_bits_s = info->proxy_sound_bits_s > 0
                                    ? (double)info->proxy_sound_bits_s
                                    : channels * SL_MEDIA_PROXY_CHANNEL_BITS_S;

    if (info->duration_ms == 0 || has_sampling_ended(s))
        return;
    sum->original_bytes += (double)pair->bytes;
    sum->seconds +=
        (double)info->frames * (pixels > PIXELS_MIN ? pixels : PIXELS_MIN) * WORK_PER_PIXEL +
        seconds * channels * WORK_PER_CHANNEL_SECOND;
    sum->proxy_bytes +=
        seconds / 8 * (sound_bits_s + (pair->is_sound ? 0 : SL_MEDIA_PROXY_VIDEO_BITS_S));
}

/* A damaged header can claim any number. */
static uint64_t round_estimate_up(double value)
{
    return (uint64_t)(value < 1e13 ? value : 1e13) + 1;
}

/* The samples are spread evenly over the bytes, so that long recordings decide. */
static void estimate_kind(struct sampling *s, enum source_kind kind)
{
    const struct sl_proxy_roll *proxies = s->proxies;
    struct sl_shrink *shrunk = proxies->shrunk;
    struct cost sum = { 0 };
    uint64_t bytes = 0, files = 0, passed = 0;

    for (size_t i = 0; i < proxies->clips.count; i++)
        bytes += is_waiting_source(proxies, i, kind) ? proxies->clips.at[i].bytes : 0;
    const uint64_t step = bytes / SAMPLES_PER_KIND + 1;
    for (size_t i = 0; i < proxies->clips.count; i++) {
        if (!is_waiting_source(proxies, i, kind))
            continue;
        const uint64_t samples_before = (passed + step / 2) / step;
        passed += proxies->clips.at[i].bytes;
        files++;
        if (s->reads_files && (passed + step / 2) / step > samples_before)
            add_sample(s, &proxies->clips.at[i], &sum);
    }
    if (files == 0)
        return;
    const struct cost *cost = sum.original_bytes > 0 ? &sum : &TYPICAL[kind];
    const double scale = (double)bytes / cost->original_bytes;
    *(kind == FROM_SOUND ? &shrunk->sounds : &shrunk->clips) += files;
    shrunk->seconds += round_estimate_up(cost->seconds * scale + (double)files * WORK_PER_FILE);
    shrunk->bytes += round_estimate_up(cost->proxy_bytes * scale);
}

void sl_shrink_estimate(struct sl_proxy_roll *proxies)
{
    struct sl_shrink *shrunk = proxies->shrunk;
    struct sl_err *obstacle = &proxies->obstacle;

    sl_shrink_clear(shrunk);
    shrunk->estimated = true;
    shrunk->available =
        !proxies->has_no_name && sl_proxy_check_converter(proxies->args.os, obstacle) == SL_OK;
    /* A screen has had its estimate from a dry run, and must not wait for a decoder again. */
    struct sampling s = { proxies, proxies->args.os->monotonic_ns(proxies->args.os->self),
                          shrunk->available && (proxies->args.dry_run || !proxies->guided) };
    const struct sl_reporter limit = { .ctx = &s, .is_cancelled = has_sampling_ended };
    /* Without enough memory, the list is shorter. */
    if (shrunk->available)
        (void)sl_shrink_find_unsupported(proxies, s.reads_files ? &limit : NULL, NULL);
    sl_shrink_report_unsupported(proxies);
    for (enum source_kind kind = 0; kind < SOURCE_KINDS; kind++)
        estimate_kind(&s, kind);
    const size_t files = (size_t)(shrunk->clips + shrunk->sounds);
    for (size_t i = 0; i < proxies->clips.count; i++)
        shrunk->clips += proxies->clips.at[i].is_unsupported;
    if (files == 0)
        return;
    if (shrunk->available)
        sl_reporter_say(proxies->reporter, SL_LEVEL_INFO, NULL,
                        _("small proxy clips to make after the backup: %zu, about %s; the card "
                          "must stay in for about %llu min longer"),
                        files, sl_amount_format_bytes(shrunk->bytes).text,
                        (unsigned long long)(shrunk->seconds + 59) / 60);
    else
        sl_reporter_warn(proxies->reporter, SL_CAUSE(obstacle),
                         _("small proxy clips cannot be made: %s"), obstacle->text);
}
