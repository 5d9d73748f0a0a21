/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes an export's CSV table (RFC 4180) for Excel and Uwazi: UTF-8 with a byte order mark, dates
 * as 2026-05-14, and multiple values joined by '|'. A testimony may come from someone who seized a
 * kit, so no cell may start like a formula.
 */
#include <stdio.h>
#include <string.h>

#include "base/csv.h"
#include "base/message.h"
#include "format/field_writer.h"
#include "testimony/export_views.h"

#define MARK "\xef\xbb\xbf"
#define COLUMNS                                                                                    \
    "number,date,until,solar_hijri,act,code,who,text,adds_to,files,sha256,dated,title,summary\r\n"

static void put(struct sl_pen *p, const char *text)
{
    sl_pen_view(p, sl_view_of(text));
}

/* In ASCII and in the wide letters that spreadsheets take for the same. */
static bool is_formula(const char *text)
{
    static const char *const begins[] = {
        "=", "+", "-", "@", "\xef\xbc\x9d", "\xef\xbc\x8b", "\xef\xbc\x8d", "\xef\xbc\xa0"
    };

    text += strspn(text, " \n");
    for (size_t i = 0; i < sizeof begins / sizeof *begins; i++)
        if (strncmp(text, begins[i], strlen(begins[i])) == 0)
            return true;
    return false;
}

static void put_escaped(struct sl_pen *p, const char *text, enum sl_csv_kind kind)
{
    if (p->rc == SL_OK)
        p->rc = sl_csv_put(p->out, sl_view_of(text), kind, p->err);
}

static void put_quoted(struct sl_pen *p, const char *text, enum sl_csv_kind kind)
{
    put(p, is_formula(text) ? "\" " : "\"");
    put_escaped(p, text, kind);
    put(p, "\"");
}

static void put_cell(struct sl_pen *p, const char *text)
{
    put_quoted(p, text, SL_CSV_NAME);
    put(p, ",");
}

static void put_number(struct sl_pen *p, unsigned number)
{
    char text[12] = "";

    if (number > 0)
        (void)snprintf(text, sizeof text, "%u", number);
    put(p, text);
}

static void put_files(struct sl_pen *p, const struct sl_sheets *s, unsigned number)
{
    const struct sl_record_line *line = s->items[number - 1].line;
    char text[64];

    put(p, "\"");
    for (size_t i = 0; i < line->file_count; i++) {
        (void)snprintf(text, sizeof text, "%s%s%u/%.32s", i > 0 ? "|" : "",
                       SL_SHEET_FILES(s->court), number, line->files[i].name);
        put_escaped(p, text, SL_CSV_NAME);
    }
    put(p, "\",\"");
    for (size_t i = 0; s->court && i < line->file_count; i++) {
        put(p, i > 0 ? "|" : "");
        put_escaped(p, line->files[i].sha256, SL_CSV_NAME);
    }
    put(p, "\"");
}

/* Uwazi refuses a row without a title, so a text that has neither act nor date gets one, too. */
static void put_title(struct sl_pen *p, unsigned number, const char *act, const char *date)
{
    put(p, "\"");
    put_number(p, number);
    put(p, ". ");
    put_escaped(p, act[0] != '\0' ? act : _("What happened"), SL_CSV_NAME);
    put(p, date[0] != '\0' ? " - " : "");
    put_escaped(p, date, SL_CSV_NAME);
    put(p, "\",");
}

static void put_dates(struct sl_pen *p, const struct sl_sheet_item *item)
{
    put(p, item->dated);
    if (item->unchecked[0] == '\0')
        return;
    put(p, item->dated[0] != '\0' ? " (not checked: " : "(not checked: ");
    put(p, item->unchecked);
    put(p, ")");
}

sl_rc sl_sheet_table(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);
    char solar[SL_RECORD_DAY];

    put(&p, MARK COLUMNS);
    for (size_t i = 0; i < s->count; i++) {
        const struct sl_record_line *line = s->items[i].line;
        const char *code = "";
        const char *act = sl_sheet_act(line->as.act, &code);
        sl_record_solar(line->as.date, solar);
        put_number(&p, (unsigned)i + 1);
        put(&p, ",");
        put_cell(&p, line->as.date);
        put_cell(&p, line->as.until);
        put_cell(&p, solar);
        put_cell(&p, act);
        put_cell(&p, code);
        put_cell(&p, line->as.who);
        put_quoted(&p, s->court ? line->text : line->as.summary, SL_CSV_PROSE);
        put(&p, ",");
        put_number(&p, s->items[i].adds_to);
        put(&p, ",");
        put_files(&p, s, (unsigned)i + 1);
        put(&p, ",");
        put_dates(&p, &s->items[i]);
        put(&p, ",");
        put_title(&p, (unsigned)i + 1, act, line->as.date);
        put_quoted(&p, line->as.summary, SL_CSV_PROSE);
        put(&p, "\r\n");
    }
    return sl_pen_done(&p);
}
