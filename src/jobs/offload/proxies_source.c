/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Makes one proxy. The camera's own proxy is the fastest source, but it is used only if a cut made
 * with it fits the original: some have half the frames, or fewer sound channels.
 */
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "media/take.h"
#include "offload/proxies_internal.h"

sl_rc sl_proxy_check_converter(const struct sl_os *os, struct sl_err *err)
{
    const char *problem = sl_media_converter_problem_text(os);

    return problem == NULL
               ? SL_OK
               : sl_fail_as(err, SL_E_SYSTEM, SL_TAG("proxies-unavailable"), "%s", problem);
}

static sl_rc append_to_scratch(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    return sl_scratch_append(ctx, bytes, err);
}

static void patch_scratch_start(void *ctx, struct sl_view first_bytes)
{
    sl_scratch_overwrite_start(ctx, first_bytes);
}

static sl_rc try_conversion(struct proxy_conversion *c, int file, const struct sl_media_info *info,
                            struct sl_err *err)
{
    const struct sl_offload_args *args = &c->proxies->args;
    SL_AUTO_FREE(scratch) *content = NULL;

    if (c->sink == NULL)
        SL_TRY(sl_scratch_new(args->home, args->vault, &content, err));
    c->source = *info;
    c->source.take = NULL; /* It ends with the caller. */
    const struct sl_media_sink scratch = { content, append_to_scratch, patch_scratch_start };
    SL_TRY(sl_media_make_proxy(args->os, c->proxies->reporter, file, info,
                               c->sink != NULL ? c->sink : &scratch, &c->progress, err));
    c->lacks_lens = !info->is_sound_file && info->video_tracks > 1;
    c->omission = sl_media_proxy_omission_text(info);
    c->content = SL_TAKE(content);
    return SL_OK;
}

static sl_rc convert_file(struct proxy_conversion *c, int file, struct sl_media_info *info,
                          struct sl_err *err)
{
    const sl_rc rc = try_conversion(c, file, info, err);

    if (rc != SL_E_RETRY)
        return rc;
    info->is_second_try = true;
    return try_conversion(c, file, info, err);
}

bool sl_proxy_is_p2_sound(const char *path)
{
    return strstr(path, "CONTENTS/AUDIO/") != NULL;
}

static sl_rc convert_original(struct proxy_conversion *c, int file, struct sl_err *err)
{
    const struct sl_os *os = c->proxies->args.os;
    struct sl_media_info info;
    SL_AUTO_CLEAR(take) take = { 0 };

    SL_TRY(sl_media_probe(os, c->proxies->reporter, file, &info, err));
    info.is_sound_file =
        c->pair->is_sound || (c->proxies->mode == SL_PROXY_SHRINK && !info.has_video &&
                              sl_proxy_is_p2_sound(c->pair->path));
    if (info.is_sound_file)
        SL_TRY(sl_wave_read_start(os, file, &info, err));
    if (c->pair->is_sound && info.audio_tracks == 1) {
        SL_TRY(sl_take_read_original(os, file, &info, &take, err));
        info.take = &take;
    }
    return convert_file(c, file, &info, err);
}

unsigned sl_proxy_count_channels(const struct sl_media_info *info, unsigned unknown)
{
    unsigned channels = 0;

    for (unsigned i = 0; i < info->audio_tracks && i < SL_MEDIA_AUDIO_TRACKS_MAX; i++)
        channels += info->channels[i] > 0 ? info->channels[i] : unknown;
    return channels;
}

static void adopt_timecode(struct sl_media_info *proxy, const struct sl_media_info *original)
{
    if (original->timecode[0] != '\0')
        memcpy(proxy->timecode, original->timecode, sizeof proxy->timecode);
    if (original->reel[0] != '\0')
        memcpy(proxy->reel, original->reel, sizeof proxy->reel);
    proxy->declares_timecode |= original->declares_timecode;
}

/* A 360-degree camera puts both lenses side by side in its own proxy. One that has the shape of a
 * single track, within a tenth, is taken to show only that track. */
static void adopt_video_tracks(struct sl_media_info *proxy, const struct sl_media_info *original)
{
    const uint64_t a = (uint64_t)proxy->width * original->height;
    const uint64_t b = (uint64_t)proxy->height * original->width;

    if (original->video_tracks > 1 && 10 * (a > b ? a - b : b - a) <= b)
        proxy->video_tracks = original->video_tracks;
}

static sl_rc convert_best_source(struct proxy_conversion *c, int clip, struct sl_err *err)
{
    const struct sl_os *os = c->proxies->args.os;
    SL_AUTO_FD proxy = { os, sl_card_open_path(c->proxies->card, sl_view_of(c->pair->proxy),
                                               O_NONBLOCK) };
    struct sl_media_info original = { 0 }, info;

    /* An original in a manufacturer's own format gives nothing to compare with. */
    sl_rc rc = sl_media_probe(os, c->proxies->reporter, clip, &original, err);
    if (rc != SL_OK && rc != SL_E_BROKEN)
        return rc;
    if (proxy.fd < 0 || sl_media_probe(os, c->proxies->reporter, proxy.fd, &info, NULL) != SL_OK ||
        (original.frames > 0 && info.frames != original.frames))
        return convert_original(c, clip, err);
    adopt_timecode(&info, &original);
    adopt_video_tracks(&info, &original);
    if (sl_proxy_count_channels(&info, 0) >= sl_proxy_count_channels(&original, 1)) {
        rc = convert_file(c, proxy.fd, &info, err);
        return rc == SL_E_BROKEN ? convert_original(c, clip, err) : rc;
    }
    rc = convert_original(c, clip, err);
    if (rc != SL_E_BROKEN)
        return rc;
    SL_TRY(convert_file(c, proxy.fd, &info, err));
    c->omission = _("it has fewer sound channels than the original");
    return SL_OK;
}

sl_rc sl_proxy_convert(struct proxy_conversion *c, struct sl_err *err)
{
    SL_AUTO_FD clip = { c->proxies->args.os,
                        sl_card_open_path(c->proxies->card, sl_view_of(c->pair->path),
                                          O_NONBLOCK) };

    if (clip.fd < 0)
        return sl_fail_errno(err, _("the clip cannot be opened"));
    if (c->pair->small_path == NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("another clip in the same folder would get the same proxy name"));
    return c->pair->proxy != NULL ? convert_best_source(c, clip.fd, err)
                                  : convert_original(c, clip.fd, err);
}
