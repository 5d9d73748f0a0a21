/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes an export's index.html. It has no scripts and no external resources, and each text has its
 * own writing direction.
 */
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "crypto/timestamp.h"
#include "format/field_writer.h"
#include "testimony/export_views.h"

static const char HTML_HEAD[] =
    "<!doctype html>\n<html><head><meta charset=\"utf-8\">\n"
    "<meta name=\"viewport\" content=\"width=device-width\">\n"
    "<meta name=\"referrer\" content=\"no-referrer\">\n<style>\n"
    "body{font:16px/1.6 serif;max-width:44em;margin:2em auto;padding:0 1em}\n"
    "section{border-top:1px solid #999;padding:1em 0;break-inside:avoid}\n"
    "h2{font-size:1.2em;margin:0}p{margin:.4em 0}.text{white-space:pre-wrap}\n"
    "img{max-width:100%;max-height:24em}small{word-break:break-all;color:#444}\n"
    "</style>\n";

const char *sl_export_view_describe_abuse(const char *act_name, const char **code)
{
    struct sl_abuse_type act;

    for (size_t i = 0; sl_abuse_type_at(i, &act); i++) {
        if (strcmp(act.id, act_name) != 0)
            continue;
        *code = act.code;
        return act.description;
    }
    return act_name;
}

static void put_raw(struct sl_writer *writer, const char *text)
{
    sl_writer_view(writer, sl_view_of(text));
}

static void put_html_escaped(struct sl_writer *writer, const char *text)
{
    for (; *text != '\0'; text++) {
        const char *entity = *text == '<'   ? "&lt;"
                             : *text == '&' ? "&amp;"
                             : *text == '"' ? "&quot;"
                                            : "";
        if (entity[0] != '\0')
            put_raw(writer, entity);
        else
            sl_writer_u8(writer, (uint8_t)*text);
    }
}

static void put_html_paragraph(struct sl_writer *writer, const char *text)
{
    if (text[0] == '\0')
        return;
    put_raw(writer, "<p dir=\"auto\">");
    put_html_escaped(writer, text);
    put_raw(writer, "</p>\n");
}

static void put_event_dates(struct sl_writer *writer, const struct sl_review *review)
{
    char solar[SL_DAY_TEXT], text[80];

    if (review->date[0] == '\0')
        return;
    sl_day_to_solar_hijri(review->date, solar);
    (void)snprintf(text, sizeof text, "%s%s%s (%s)", review->date,
                   review->until[0] != '\0' ? " - " : "", review->until, solar);
    put_html_paragraph(writer, text);
}

static bool has_image_extension(const char *name)
{
    static const char *const extensions[] = { ".jpg", ".jpeg", ".png", ".webp", ".gif" };
    size_t len = strlen(name);

    for (size_t i = 0; i < sizeof extensions / sizeof *extensions; i++)
        if (len > strlen(extensions[i]) &&
            strcmp(name + len - strlen(extensions[i]), extensions[i]) == 0)
            return true;
    return false;
}

static void put_attachment_links(struct sl_writer *writer, const struct sl_export_views *views,
                                 unsigned number)
{
    const struct sl_testimony_line *line = views->items[number - 1].line;
    char path[64];

    for (size_t i = 0; i < line->file_count; i++) {
        const struct sl_attachment *f = &line->files[i];
        (void)snprintf(path, sizeof path, "%s%u/%.32s", SL_EXPORT_FILES_PREFIX(views->for_court),
                       number, f->name);
        put_raw(writer, "<p><a href=\"");
        put_html_escaped(writer, path);
        put_raw(writer, "\">");
        put_html_escaped(writer, path);
        put_raw(writer, "</a> ");
        put_raw(writer, sl_amount_format_bytes(f->bytes).text);
        put_raw(writer, views->for_court ? "<br><small>SHA-256 " : "<small>");
        put_html_escaped(writer, f->sha256);
        put_raw(writer, "</small></p>\n");
        if (!has_image_extension(f->name))
            continue;
        put_raw(writer, "<img alt=\"\" src=\"");
        put_html_escaped(writer, path);
        put_raw(writer, "\">\n");
    }
}

/* A court gets the summary too, because a lawyer may not know the author's language. The labels
 * prevent it from being mistaken for the testimony. */
static void put_reviewer_summary_html(struct sl_writer *writer,
                                      const struct sl_testimony_line *line)
{
    if (line->review.summary[0] == '\0')
        return;
    put_html_paragraph(writer, _("Summary by the person who reviewed this testimony:"));
    put_raw(writer, "<div class=\"text\">");
    put_html_paragraph(writer, line->review.summary);
    put_raw(writer, "</div>\n");
    if (line->text[0] != '\0')
        put_html_paragraph(writer, _("In the author's own words:"));
}

static void put_testimony_section(struct sl_writer *writer, const struct sl_export_views *views,
                                  size_t i)
{
    const struct sl_testimony_line *line = views->items[i].line;
    const char *code = "";
    char text[320];

    (void)snprintf(text, sizeof text, "<section><h2>%zu. ", i + 1);
    put_raw(writer, text);
    put_html_escaped(writer, sl_export_view_describe_abuse(line->review.act, &code));
    put_raw(writer, "</h2>\n");
    put_event_dates(writer, &line->review);
    put_html_paragraph(writer, line->review.people);
    if (views->items[i].adds_to > 0) {
        (void)snprintf(text, sizeof text, _("This testimony adds to testimony number %u."),
                       views->items[i].adds_to);
        put_html_paragraph(writer, text);
    }
    if (views->for_court)
        put_reviewer_summary_html(writer, line);
    put_raw(writer, "<div class=\"text\">");
    put_html_paragraph(writer, views->for_court ? line->text : line->review.summary);
    put_raw(writer, "</div>\n");
    put_attachment_links(writer, views, (unsigned)i + 1);
    if (views->items[i].unverified_day[0] != '\0') {
        (void)snprintf(
            text, sizeof text,
            sl_timestamp_can_verify
                ? _("The date %s could not be checked: a root certificate was not trusted.")
                : _("A timestamp was stored on %s. The app that made this export "
                    "checks no timestamps."),
            views->items[i].unverified_day);
        put_html_paragraph(writer, text);
    }
    if (views->items[i].verified_day[0] != '\0') {
        (void)snprintf(text, sizeof text,
                       _("Two timestamp authorities certify that this testimony existed by %s."),
                       views->items[i].verified_day);
        put_html_paragraph(writer, text);
    }
    put_raw(writer, "</section>\n");
}

static const char *incomplete_export_notice(void)
{
    return _("This export is incomplete: some of the stored data could not be read. An author may "
             "have withdrawn consent, or corrected a text. Ask the sender before you use it.");
}

sl_rc sl_export_view_write_incomplete_notice(const struct sl_export_views *views,
                                             struct sl_buf *out, struct sl_err *err)
{
    (void)views;
    SL_TRY(sl_buf_put(out, sl_view_of(incomplete_export_notice()), err));
    return sl_buf_put(out, sl_view_of("\n"), err);
}

static const char *how_to_verify(void)
{
    if (sl_record_check_sh[0] != '\0')
        return _("This page is not proof. To verify the files next to it, run check.sh. A "
                 "timestamp proves that a text existed by that date. It does not prove that "
                 "the text is true, or that no other text was written.");
    return _("This page is not proof. To verify the files next to it, run 'safelight testimony "
             "verify FOLDER' on Linux. A timestamp proves that a text existed by that date. It "
             "does not prove that the text is true, or that no other text was written.");
}

sl_rc sl_export_view_write_html(const struct sl_export_views *views, struct sl_buf *out,
                                struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    bool any_timestamp = false;

    put_raw(&writer, HTML_HEAD);
    put_raw(&writer, "<title>");
    put_html_escaped(&writer, _("What happened"));
    put_raw(&writer, "</title></head><body>\n<h1>");
    put_html_escaped(&writer, _("What happened"));
    put_raw(&writer, "</h1>\n");
    put_html_paragraph(&writer, views->incomplete ? incomplete_export_notice() : "");
    put_html_paragraph(
        &writer, views->for_court
                     ? _("These are the witnesses' own words. Names are aliases. Dates are "
                         "given in two calendars.")
                     : _("These are summaries, shown with the consent of the people that they "
                         "are about. Names are aliases. Dates are given in two calendars."));
    for (size_t i = 0; i < views->count; i++) {
        put_testimony_section(&writer, views, i);
        any_timestamp |=
            views->items[i].verified_day[0] != '\0' || views->items[i].unverified_day[0] != '\0';
    }
    if (any_timestamp)
        put_html_paragraph(&writer, how_to_verify());
    put_raw(&writer, "</body></html>\n");
    return sl_writer_finish(&writer);
}
