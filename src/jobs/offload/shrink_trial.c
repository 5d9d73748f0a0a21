/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Begins the small proxy of a card's largest clip, and discards it. This shows whether this
 * computer can shrink that camera's clips, and how fast.
 */
#include <string.h>

#include "base/message.h"
#include "offload/proxies_internal.h"

#define ENOUGH_MS 15000u
/* The converter reports every few seconds of picture, which can take a slow computer long. */
#define LIMIT_MS  180000u

struct trial_run {
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    uint64_t start_ns;
    struct sl_shrink_trial *result;
};

static uint64_t elapsed_ms(const struct trial_run *run)
{
    return (run->os->monotonic_ns(run->os->self) - run->start_ns) / 1000000;
}

static bool has_trial_ended(void *ctx)
{
    const struct trial_run *run = ctx;

    return sl_reporter_check_cancelled(run->reporter, NULL) != SL_OK ||
           elapsed_ms(run) > (run->result->frames_made > 0 ? ENOUGH_MS : LIMIT_MS);
}

static void note_frames(void *ctx, uint64_t frames)
{
    const struct trial_run *run = ctx;

    if (frames != run->result->frames_made)
        run->result->work_ms = elapsed_ms(run);
    run->result->frames_made = frames;
}

static sl_rc discard_bytes(void *, struct sl_view, struct sl_err *)
{
    return SL_OK;
}

static void discard_patch(void *, struct sl_view)
{
}

static const struct sl_proxy_pair *largest_video_clip(const struct sl_proxy_pairs *clips)
{
    const struct sl_proxy_pair *largest = NULL;

    for (size_t i = 0; i < clips->count; i++)
        if (!clips->at[i].is_sound && clips->at[i].small_path != NULL &&
            (largest == NULL || clips->at[i].bytes > largest->bytes))
            largest = &clips->at[i];
    return largest;
}

static sl_rc convert_for_a_while(struct sl_proxy_roll *proxies, const struct sl_proxy_pair *pair,
                                 struct sl_shrink_trial *ret, struct sl_err *err)
{
    static const struct sl_media_sink NOWHERE = { NULL, discard_bytes, discard_patch };
    const struct sl_os *os = proxies->args.os;
    struct trial_run run = { os, proxies->reporter, os->monotonic_ns(os->self), ret };
    const struct sl_reporter limit = { .ctx = &run, .is_cancelled = has_trial_ended };
    struct proxy_conversion c = {
        .proxies = proxies, .pair = pair, .progress = { &run, note_frames }, .sink = &NOWHERE
    };

    SL_TRY(sl_proxy_check_converter(os, err));
    proxies->reporter = &limit;
    const sl_rc rc = sl_proxy_convert(&c, err);
    proxies->reporter = run.reporter;
    _Static_assert(sizeof ret->codec == sizeof c.source.codec, "the name is copied whole");
    memcpy(ret->codec, c.source.codec, sizeof ret->codec);
    ret->width = c.source.width;
    ret->height = c.source.height;
    ret->frames = c.source.frames;
    ret->duration_ms = c.source.duration_ms;
    if (rc == SL_OK) {
        ret->frames_made = ret->frames;
        ret->work_ms = elapsed_ms(&run);
    }
    if (rc != SL_E_CANCELLED)
        return rc;
    return ret->frames_made > 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN, _("this computer is too slow to shrink the clip"));
}

sl_rc sl_shrink_run_trial(struct sl_proxy_roll *proxies, struct sl_shrink_trial *ret,
                          struct sl_err *err)
{
    const struct sl_proxy_pair *pair = largest_video_clip(&proxies->clips);

    *ret = (struct sl_shrink_trial){ 0 };
    if (pair == NULL)
        return SL_OK;
    ret->tried = true;
    ret->clip_bytes = pair->bytes;
    ret->has_camera_proxy = pair->proxy != NULL;
    ret->works = convert_for_a_while(proxies, pair, ret, &ret->why) == SL_OK;
    SL_TRY(sl_reporter_check_cancelled(proxies->reporter, err));
    return sl_card_is_gone(proxies->card) ? sl_proxy_roll_fail_card_removed(err) : SL_OK;
}
