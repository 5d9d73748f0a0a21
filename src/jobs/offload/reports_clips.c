/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts the clip metadata and thumbnails (thumbnails.h) into report items, and tells the user
 * which clips have no thumbnail and why.
 */
#include <inttypes.h>
#include <stdio.h>

#include "base/message.h"
#include "offload/internal.h"
#include "offload/thumbnails.h"

#define CLIPS_SHOWN 5u

/* Other programs read these codes. They are documented in docs/schema/report.json. */
static const char *const RESULT_CODES[SL_THUMBNAIL_RESULT_COUNT] = {
    [SL_THUMBNAIL_LATE] = "late",         [SL_THUMBNAIL_OK] = "picture",
    [SL_THUMBNAIL_AUDIO_ONLY] = "sound",  [SL_THUMBNAIL_NO_PICTURE] = "no-picture",
    [SL_THUMBNAIL_NO_SPACE] = "no-room",  [SL_THUMBNAIL_UNKNOWN_FORMAT] = "foreign",
    [SL_THUMBNAIL_BROKEN] = "broken",     [SL_THUMBNAIL_TIMED_OUT] = "hangs",
    [SL_THUMBNAIL_UNREADABLE] = "unread", [SL_THUMBNAIL_NO_SANDBOX] = "no-cage",
};

/* Returns NULL if the clip has a thumbnail. */
static const char *missing_thumbnail_reason(enum sl_thumbnail_result result,
                                            enum sl_media_sandbox_status sandbox)
{
    switch (result) {
    case SL_THUMBNAIL_LATE:
        return _(
            "reading the card finished before a picture of this clip could be made for the report");
    case SL_THUMBNAIL_AUDIO_ONLY: return _("this clip has no picture: it is sound only");
    case SL_THUMBNAIL_NO_PICTURE: return _("ffmpeg cannot decode the clip's video");
    case SL_THUMBNAIL_NO_SPACE: return _("there is no room for more pictures in the report");
    case SL_THUMBNAIL_UNKNOWN_FORMAT:
        return _("the clip is in a camera manufacturer's own format, or damaged");
    case SL_THUMBNAIL_BROKEN: return _("ffmpeg cannot read the clip; it may be damaged");
    case SL_THUMBNAIL_TIMED_OUT: return _("ffmpeg made no progress on the clip, and was stopped");
    case SL_THUMBNAIL_UNREADABLE: return _("some of the clip could not be read from the card");
    case SL_THUMBNAIL_NO_SANDBOX: return sl_media_sandbox_problem_text(sandbox);
    case SL_THUMBNAIL_OK:
    case SL_THUMBNAIL_RESULT_COUNT: break;
    }
    return NULL;
}

struct sl_report_clip sl_reports_describe_clip(const struct offload *o,
                                               const struct sl_thumbnail *thumb)
{
    const struct sl_media_info *info = &thumb->info;
    const bool is_audio = thumb->result == SL_THUMBNAIL_AUDIO_ONLY;

    return (struct sl_report_clip){
        .path = sl_view_of(thumb->path),
        .status = RESULT_CODES[thumb->result],
        .reason = missing_thumbnail_reason(thumb->result,
                                           sl_thumbnails_get_list(o->reports.thumbnails).sandbox),
        .duration_ms = info->duration_ms,
        .timecode = is_audio && info->timecode[0] == '\0' ? info->audio_start : info->timecode,
        .codec = is_audio ? info->audio_codec : info->codec,
        .width = info->width,
        .height = info->height,
    };
}

sl_rc sl_reports_add_thumbnails(struct offload *o, struct sl_err *err)
{
    const struct sl_thumbnail_list list = sl_thumbnails_get_list(o->reports.thumbnails);
    uint8_t jpeg[SL_THUMBNAIL_BYTES_MAX];
    sl_rc rc = SL_OK;

    for (size_t i = 0; i < list.count && rc == SL_OK; i++) {
        const struct sl_report_clip clip = sl_reports_describe_clip(o, &list.at[i]);
        rc = sl_thumbnails_read_jpeg(o->reports.thumbnails, &list.at[i], jpeg, err);
        if (rc == SL_OK)
            rc = sl_report_add_clip_to_html(
                o->reports.report, &clip, (struct sl_view){ jpeg, list.at[i].picture_bytes }, err);
    }
    sl_wipe(jpeg, sizeof jpeg);
    return rc;
}

bool sl_reports_omitted_thumbnails_text(const struct offload *o, char ret[SL_REASON_TEXT])
{
    const struct sl_thumbnail_list list = sl_thumbnails_get_list(o->reports.thumbnails);

    (void)snprintf(ret, SL_REASON_TEXT,
                   _("clips without a picture in the report: %" PRIu64 " of %" PRIu64 ": %s"),
                   list.omitted, list.count + list.omitted,
                   list.count == 0 ? _("with --low-memory no pictures are made from the clips")
                                   : _("there is no room for more pictures in the report"));
    return list.omitted > 0;
}

/* Clips that may be damaged are named individually, while the scene can still be shot again. Every
 * other reason is reported once, with a count. Audio clips are not reported. */
void sl_reports_explain_missing_thumbnails(const struct offload *o)
{
    const struct sl_thumbnail_list list = sl_thumbnails_get_list(o->reports.thumbnails);
    uint64_t counts[SL_THUMBNAIL_RESULT_COUNT] = { 0 };
    char shown[300], text[SL_REASON_TEXT];
    unsigned named = 0;

    for (size_t i = 0; i < list.count; i++) {
        const enum sl_thumbnail_result result = list.at[i].result;
        if ((result != SL_THUMBNAIL_BROKEN && result != SL_THUMBNAIL_TIMED_OUT) ||
            named++ >= CLIPS_SHOWN) {
            counts[result]++;
            continue;
        }
        sl_reporter_warn(o->args->reporter, SL_TAG("report-incomplete"),
                         _("the report has no picture of '%s': %s"),
                         sl_message_escape(sl_view_of(list.at[i].path), shown, sizeof shown),
                         missing_thumbnail_reason(result, list.sandbox));
    }
    counts[SL_THUMBNAIL_OK] = counts[SL_THUMBNAIL_AUDIO_ONLY] = 0;
    for (unsigned result = 0; result < SL_THUMBNAIL_RESULT_COUNT; result++) {
        if (counts[result] == 0)
            continue;
        sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, SL_TAG("report-incomplete"),
                        _("clips without a picture in the report: %" PRIu64 " of %" PRIu64 ": %s"),
                        counts[result], list.count + list.omitted,
                        result == SL_THUMBNAIL_LATE
                            ? _("the offload finished first; use --report-all-clips to wait until "
                                "every clip has its picture")
                            : missing_thumbnail_reason(result, list.sandbox));
    }
    if (sl_reports_omitted_thumbnails_text(o, text))
        sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, SL_TAG("report-incomplete"), "%s", text);
}
