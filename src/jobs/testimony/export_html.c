/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes an export's index.html. It has no scripts and no external resources, and each text has its
 * own writing direction.
 */
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "format/field_writer.h"
#include "testimony/export_views.h"

static const char HEAD[] =
    "<!doctype html>\n<html><head><meta charset=\"utf-8\">\n"
    "<meta name=\"viewport\" content=\"width=device-width\">\n"
    "<meta name=\"referrer\" content=\"no-referrer\">\n<style>\n"
    "body{font:16px/1.6 serif;max-width:44em;margin:2em auto;padding:0 1em}\n"
    "section{border-top:1px solid #999;padding:1em 0;break-inside:avoid}\n"
    "h2{font-size:1.2em;margin:0}p{margin:.4em 0}.text{white-space:pre-wrap}\n"
    "img{max-width:100%;max-height:24em}small{word-break:break-all;color:#444}\n"
    "</style>\n";

const char *sl_sheet_act(const char *word, const char **code)
{
    struct sl_record_act act;

    for (size_t i = 0; sl_record_act_at(i, &act); i++) {
        if (strcmp(act.word, word) != 0)
            continue;
        *code = act.code;
        return act.says;
    }
    return word;
}

static void put(struct sl_pen *p, const char *text)
{
    sl_pen_view(p, sl_view_of(text));
}

static void put_safe(struct sl_pen *p, const char *text)
{
    for (; *text != '\0'; text++) {
        const char *as = *text == '<'   ? "&lt;"
                         : *text == '&' ? "&amp;"
                         : *text == '"' ? "&quot;"
                                        : "";
        if (as[0] != '\0')
            put(p, as);
        else
            sl_pen_u8(p, (uint8_t)*text);
    }
}

static void put_line(struct sl_pen *p, const char *text)
{
    if (text[0] == '\0')
        return;
    put(p, "<p dir=\"auto\">");
    put_safe(p, text);
    put(p, "</p>\n");
}

static void put_days(struct sl_pen *p, const struct sl_record_sorted *as)
{
    char solar[SL_RECORD_DAY], text[80];

    if (as->date[0] == '\0')
        return;
    sl_record_solar(as->date, solar);
    (void)snprintf(text, sizeof text, "%s%s%s (%s)", as->date, as->until[0] != '\0' ? " - " : "",
                   as->until, solar);
    put_line(p, text);
}

static bool is_picture(const char *name)
{
    static const char *const endings[] = { ".jpg", ".jpeg", ".png", ".webp", ".gif" };
    size_t len = strlen(name);

    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++)
        if (len > strlen(endings[i]) && strcmp(name + len - strlen(endings[i]), endings[i]) == 0)
            return true;
    return false;
}

static void put_files(struct sl_pen *p, const struct sl_sheets *s, unsigned number)
{
    const struct sl_record_line *line = s->items[number - 1].line;
    char path[64];

    for (size_t i = 0; i < line->file_count; i++) {
        const struct sl_record_file *f = &line->files[i];
        (void)snprintf(path, sizeof path, "%s%u/%.32s", SL_SHEET_FILES(s->court), number, f->name);
        put(p, "<p><a href=\"");
        put_safe(p, path);
        put(p, "\">");
        put_safe(p, path);
        put(p, "</a> ");
        put(p, sl_amount_of(f->bytes).text);
        put(p, s->court ? "<br><small>SHA-256 " : "<small>");
        put_safe(p, f->sha256);
        put(p, "</small></p>\n");
        if (!is_picture(f->name))
            continue;
        put(p, "<img alt=\"\" src=\"");
        put_safe(p, path);
        put(p, "\">\n");
    }
}

/* A lawyer may not read the author's language. The labels keep the summary from being taken for
 * testimony. */
static void put_summary(struct sl_pen *p, const struct sl_record_line *line)
{
    if (line->as.summary[0] == '\0')
        return;
    put_line(p, _("Summary by the person who reviewed this testimony:"));
    put(p, "<div class=\"text\">");
    put_line(p, line->as.summary);
    put(p, "</div>\n");
    if (line->text[0] != '\0')
        put_line(p, _("In the author's own words:"));
}

static void put_item(struct sl_pen *p, const struct sl_sheets *s, size_t i)
{
    const struct sl_record_line *line = s->items[i].line;
    const char *code = "";
    char text[320];

    (void)snprintf(text, sizeof text, "<section><h2>%zu. ", i + 1);
    put(p, text);
    put_safe(p, sl_sheet_act(line->as.act, &code));
    put(p, "</h2>\n");
    put_days(p, &line->as);
    put_line(p, line->as.who);
    if (s->items[i].adds_to > 0) {
        (void)snprintf(text, sizeof text, _("This testimony adds to testimony number %u."),
                       s->items[i].adds_to);
        put_line(p, text);
    }
    if (s->items[i].amended)
        put_line(p, _("There is a later addition or correction to this text. It has not been "
                      "reviewed yet, and is not shown here."));
    if (s->court)
        put_summary(p, line);
    put(p, "<div class=\"text\">");
    put_line(p, s->court ? line->text : line->as.summary);
    put(p, "</div>\n");
    put_files(p, s, (unsigned)i + 1);
    if (s->items[i].unchecked[0] != '\0') {
        (void)snprintf(text, sizeof text,
                       _("The date %s could not be checked: a root certificate was not trusted."),
                       s->items[i].unchecked);
        put_line(p, text);
    }
    if (s->items[i].dated[0] != '\0') {
        (void)snprintf(text, sizeof text,
                       _("Two timestamp authorities certify that this testimony existed by %s."),
                       s->items[i].dated);
        put_line(p, text);
    }
    put(p, "</section>\n");
}

static const char *incomplete_notice(void)
{
    return _("This export is incomplete: some of the stored data could not be read. An author may "
             "have withdrawn consent, or corrected a text. Ask the sender before you use it.");
}

sl_rc sl_sheet_incomplete(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err)
{
    (void)s;
    SL_TRY(sl_buf_put(out, sl_view_of(incomplete_notice()), err));
    return sl_buf_put(out, sl_view_of("\n"), err);
}

sl_rc sl_sheet_page(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);
    bool dated = false;

    put(&p, HEAD);
    put(&p, "<title>");
    put_safe(&p, _("What happened"));
    put(&p, "</title></head><body>\n<h1>");
    put_safe(&p, _("What happened"));
    put(&p, "</h1>\n");
    put_line(&p, s->incomplete ? incomplete_notice() : "");
    put_line(&p, s->court ? _("These are the witnesses' own words. Names are aliases. Dates are "
                              "given in two calendars.")
                          : _("These are summaries, shown with the consent of the people that they "
                              "are about. Names are aliases. Dates are given in two calendars."));
    for (size_t i = 0; i < s->count; i++) {
        put_item(&p, s, i);
        dated |= s->items[i].dated[0] != '\0' || s->items[i].unchecked[0] != '\0';
    }
    if (dated)
        put_line(&p, _("This page is not proof. To verify the files next to it, run check.sh. A "
                       "timestamp proves that a text existed by that date. It does not prove that "
                       "the text is true, or that no other text was written."));
    put(&p, "</body></html>\n");
    return sl_pen_done(&p);
}
