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

#define AT_ONCE 768u /* bytes of a picture: whole groups of three */

static void put_picture(struct report_pen *p, struct sl_view jpeg)
{
    char text[SL_BASE64_PADDED(AT_ONCE)];

    report_put(p, REPORT_PICTURE " src=\"data:image/jpeg;base64,");
    for (size_t at = 0; at < jpeg.len; at += AT_ONCE) {
        const struct sl_view some = { jpeg.at + at,
                                      jpeg.len - at < AT_ONCE ? jpeg.len - at : AT_ONCE };
        report_bytes(p,
                     (struct sl_view){ (const uint8_t *)text, sl_base64_write_padded(some, text) });
    }
    report_html_between(p, "\" alt=\"", _("a frame of this clip"), "\">");
    sl_wipe(text, sizeof text);
}

static void put_fact(struct report_pen *p, const char *what, const char *value)
{
    if (value[0] == '\0')
        return;
    report_html_between(p, "<dt>", what, "</dt>");
    report_html_between(p, "<dd><bdi dir=\"ltr\">", value, "</bdi></dd>");
}

static void put_facts(struct report_pen *p, const struct sl_report_clip *c)
{
    const uint64_t s = c->duration_ms / 1000;
    char duration[48] = "", size[32] = "";

    if (c->duration_ms > 0)
        (void)snprintf(duration, sizeof duration, "%" PRIu64 ":%02u:%02u.%02u", s / 3600,
                       (unsigned)(s / 60 % 60), (unsigned)(s % 60),
                       (unsigned)(c->duration_ms % 1000 / 10));
    if (c->width > 0)
        (void)snprintf(size, sizeof size, "%" PRIu32 " \xc3\x97 %" PRIu32, c->width, c->height);
    if (duration[0] == '\0' && c->timecode[0] == '\0' && c->codec[0] == '\0')
        return;
    report_put(p, "<dl>");
    put_fact(p, _("duration"), duration);
    put_fact(p, _("timecode"), c->timecode);
    put_fact(p, _("codec"), c->codec);
    put_fact(p, _("frame size"), size);
    report_put(p, "</dl>");
}

void report_html_clip(struct report_pen *p, struct report_place *at, const struct sl_report_clip *c,
                      struct sl_view jpeg)
{
    const struct sl_view folder = report_folder_of(c->path);
    const size_t skip = folder.len > 0 ? folder.len + 1 : 0;

    if (at->clips++ == 0)
        report_html_between(p, "<section>\n<h2>", _("Clips"), "</h2>\n<ul class=\"clips\">\n");
    report_put(p, "<li>");
    if (jpeg.len > 0)
        put_picture(p, jpeg);
    at->pictures |= jpeg.len > 0;
    report_put(p, "<h3>");
    report_html_name(p, at, (struct sl_view){ c->path.at + skip, c->path.len - skip });
    report_put(p, "</h3><p class=\"in\">");
    report_html_folder(p, at, folder);
    report_put(p, "</p>");
    put_facts(p, c);
    if (c->why != NULL) {
        report_html_between(p, "<p>", _("No picture"), ": ");
        report_html_between(p, "", c->why, "</p>");
    }
    report_put(p, "</li>\n");
}

void report_html_clips_end(struct report_pen *p, const struct report_place *at)
{
    if (at->clips == 0)
        return;
    report_put(p, "</ul>\n");
    if (at->pictures)
        report_html_between(p, "<p class=\"in\">",
                            _("The report stored at the keepers has pictures. A local copy has "
                              "them only if it was made with --report-pictures."),
                            "</p>\n");
    report_put(p, "</section>\n");
}
