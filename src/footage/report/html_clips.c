/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the clip section of the HTML report, above the file list: a thumbnail and metadata for
 * each clip. Each thumbnail is a single element that nothing else refers to, so that a copy can
 * omit it (copy.c).
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/secret.h"
#include "report/internal.h"

/* The step is a multiple of 3, so that base64 adds no padding between pieces. */
#define BASE64_STEP_BYTES 768u

static void put_thumbnail(struct report_writer *w, struct sl_view jpeg)
{
    char text[SL_BASE64_PADDED_LEN(BASE64_STEP_BYTES)];

    report_put_raw(w, REPORT_IMG_TAG " src=\"data:image/jpeg;base64,");
    for (size_t at = 0; at < jpeg.len; at += BASE64_STEP_BYTES) {
        const struct sl_view piece = { jpeg.at + at, jpeg.len - at < BASE64_STEP_BYTES
                                                         ? jpeg.len - at
                                                         : BASE64_STEP_BYTES };
        report_put_bytes(
            w, (struct sl_view){ (const uint8_t *)text, sl_base64_encode_padded(piece, text) });
    }
    report_html_put_between(w, "\" alt=\"", _("a frame of this clip"), "\">");
    sl_wipe(text, sizeof text);
}

static void put_clip_property(struct report_writer *w, const char *label, const char *value)
{
    if (value[0] == '\0')
        return;
    report_html_put_between(w, "<dt>", label, "</dt>");
    report_html_put_between(w, "<dd><bdi dir=\"ltr\">", value, "</bdi></dd>");
}

static void put_clip_properties(struct report_writer *w, const struct sl_report_clip *c)
{
    const uint64_t seconds = c->duration_ms / 1000;
    char duration[48] = "", size[32] = "";

    if (c->duration_ms > 0)
        (void)snprintf(duration, sizeof duration, "%" PRIu64 ":%02u:%02u.%02u", seconds / 3600,
                       (unsigned)(seconds / 60 % 60), (unsigned)(seconds % 60),
                       (unsigned)(c->duration_ms % 1000 / 10));
    if (c->width > 0)
        (void)snprintf(size, sizeof size, "%" PRIu32 " \xc3\x97 %" PRIu32, c->width, c->height);
    if (duration[0] == '\0' && c->timecode[0] == '\0' && c->codec[0] == '\0')
        return;
    report_put_raw(w, "<dl>");
    put_clip_property(w, _("duration"), duration);
    put_clip_property(w, _("timecode"), c->timecode);
    put_clip_property(w, _("codec"), c->codec);
    put_clip_property(w, _("frame size"), size);
    report_put_raw(w, "</dl>");
}

void report_html_put_clip(struct report_writer *w, struct report_state *state,
                          const struct sl_report_clip *c, struct sl_view jpeg)
{
    const struct sl_view folder = report_parent_folder(c->path);
    const size_t skip = folder.len > 0 ? folder.len + 1 : 0;

    if (state->clips++ == 0)
        report_html_put_between(w, "<section>\n<h2>", _("Clips"), "</h2>\n<ul class=\"clips\">\n");
    report_put_raw(w, "<li>");
    if (jpeg.len > 0)
        put_thumbnail(w, jpeg);
    state->has_thumbnails |= jpeg.len > 0;
    report_put_raw(w, "<h3>");
    report_html_put_file_name(w, state, (struct sl_view){ c->path.at + skip, c->path.len - skip });
    report_put_raw(w, "</h3><p class=\"in\">");
    report_html_put_folder_path(w, state, folder);
    report_put_raw(w, "</p>");
    put_clip_properties(w, c);
    if (c->reason != NULL) {
        report_html_put_between(w, "<p>", _("No picture"), ": ");
        report_html_put_between(w, "", c->reason, "</p>");
    }
    report_put_raw(w, "</li>\n");
}

void report_html_end_clips(struct report_writer *w, const struct report_state *state)
{
    if (state->clips == 0)
        return;
    report_put_raw(w, "</ul>\n");
    if (state->has_thumbnails)
        report_html_put_between(w, "<p class=\"in\">",
                                _("The report stored at the keepers has pictures. A local copy has "
                                  "them only if it was made with --report-pictures."),
                                "</p>\n");
    report_put_raw(w, "</section>\n");
}
