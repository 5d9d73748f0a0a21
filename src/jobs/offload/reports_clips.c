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

#define NAMED 5u

/* For programs: docs/crew/report.md. */
static const char *const WORDS[SL_GLANCE_ENDS] = {
    [SL_GLANCE_LATE] = "late",       [SL_GLANCE_PICTURE] = "picture",
    [SL_GLANCE_SOUND] = "sound",     [SL_GLANCE_NO_PICTURE] = "no-picture",
    [SL_GLANCE_NO_ROOM] = "no-room", [SL_GLANCE_FOREIGN] = "foreign",
    [SL_GLANCE_BROKEN] = "broken",   [SL_GLANCE_HANGS] = "hangs",
    [SL_GLANCE_UNREAD] = "unread",   [SL_GLANCE_NO_CAGE] = "no-cage",
};

/* Why it has no picture; NULL: it has one. */
static const char *why_of(enum sl_glance_end end, enum sl_cage_trouble cage)
{
    switch (end) {
    case SL_GLANCE_LATE:
        return _(
            "reading the card finished before a picture of this clip could be made for the report");
    case SL_GLANCE_SOUND: return _("this clip has no picture: it is sound only");
    case SL_GLANCE_NO_PICTURE: return _("ffmpeg cannot decode the clip's video");
    case SL_GLANCE_NO_ROOM: return _("there is no room for more pictures in the report");
    case SL_GLANCE_FOREIGN:
        return _("the clip is in a camera manufacturer's own format, or damaged");
    case SL_GLANCE_BROKEN: return _("ffmpeg cannot read the clip; it may be damaged");
    case SL_GLANCE_HANGS: return _("ffmpeg made no progress on the clip, and was stopped");
    case SL_GLANCE_UNREAD: return _("some of the clip could not be read from the card");
    case SL_GLANCE_NO_CAGE: return sl_cage_words(cage);
    case SL_GLANCE_PICTURE:
    case SL_GLANCE_ENDS: break;
    }
    return NULL;
}

struct sl_report_clip sl_reports_clip(const struct offload *o, const struct sl_glance *c)
{
    const struct sl_media_look *l = &c->look;
    const bool sound = c->end == SL_GLANCE_SOUND;

    return (struct sl_report_clip){
        .path = sl_view_of(c->path),
        .look = WORDS[c->end],
        .why = why_of(c->end, sl_glances_all(o->reports.glances).cage),
        .duration_ms = l->duration_ms,
        .timecode = sound && l->timecode[0] == '\0' ? l->sound_begins : l->timecode,
        .codec = sound ? l->sound_codec : l->codec,
        .width = l->width,
        .height = l->height,
    };
}

sl_rc sl_reports_show_clips(struct offload *o, struct sl_err *err)
{
    const struct sl_glanced all = sl_glances_all(o->reports.glances);
    uint8_t jpeg[SL_STILL_BYTES_MAX];
    sl_rc rc = SL_OK;

    for (size_t i = 0; i < all.count && rc == SL_OK; i++) {
        const struct sl_report_clip clip = sl_reports_clip(o, &all.at[i]);
        rc = sl_glances_picture(o->reports.glances, &all.at[i], jpeg, err);
        if (rc == SL_OK)
            rc = sl_report_show(o->reports.report, &clip,
                                (struct sl_view){ jpeg, all.at[i].picture_bytes }, err);
    }
    sl_wipe(jpeg, sizeof jpeg);
    return rc;
}

bool sl_reports_beyond(const struct offload *o, char ret[SL_REASON_TEXT])
{
    const struct sl_glanced all = sl_glances_all(o->reports.glances);

    (void)snprintf(ret, SL_REASON_TEXT,
                   _("clips without a picture in the report: %" PRIu64 " of %" PRIu64 ": %s"),
                   all.beyond, all.count + all.beyond,
                   all.count == 0 ? _("with --low-memory no pictures are made from the clips")
                                  : _("there is no room for more pictures in the report"));
    return all.beyond > 0;
}

static void say(const struct offload *o, enum sl_level level, const char *text)
{
    o->in->voice->say(o->in->voice->who, level, text);
}

/* What may be wrong with a clip is said by its name, while the scene can be shot again; all else
 * once. Of sound nobody expects a picture. */
void sl_reports_say_clips(const struct offload *o)
{
    const struct sl_glanced all = sl_glances_all(o->reports.glances);
    uint64_t counts[SL_GLANCE_ENDS] = { 0 };
    char shown[300], text[SL_REASON_TEXT + sizeof shown];
    unsigned named = 0;

    for (size_t i = 0; i < all.count; i++) {
        const enum sl_glance_end end = all.at[i].end;
        if ((end != SL_GLANCE_BROKEN && end != SL_GLANCE_HANGS) || named++ >= NAMED) {
            counts[end]++;
            continue;
        }
        (void)snprintf(text, sizeof text, _("the report has no picture of '%s': %s"),
                       sl_plain(sl_view_of(all.at[i].path), shown, sizeof shown),
                       why_of(end, all.cage));
        say(o, SL_SAY_WARNING, text);
    }
    counts[SL_GLANCE_PICTURE] = counts[SL_GLANCE_SOUND] = 0;
    for (unsigned end = 0; end < SL_GLANCE_ENDS; end++) {
        if (counts[end] == 0)
            continue;
        (void)snprintf(text, sizeof text,
                       _("clips without a picture in the report: %" PRIu64 " of %" PRIu64 ": %s"),
                       counts[end], all.count + all.beyond,
                       end == SL_GLANCE_LATE
                           ? _("the offload finished first; use --report-all-clips to wait until "
                               "every clip has its picture")
                           : why_of(end, all.cage));
        say(o, SL_SAY_INFO, text);
    }
    if (sl_reports_beyond(o, text))
        say(o, SL_SAY_INFO, text);
}
