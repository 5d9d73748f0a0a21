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

#define UTF8_BOM "\xef\xbb\xbf"
#define HEADER_ROW                                                                                 \
    "number,date,until,solar_hijri,act,code,who,text,adds_to,files,sha256,dated,title,summary\r\n"

static void put_raw(struct sl_writer *writer, const char *text)
{
    sl_writer_view(writer, sl_view_of(text));
}

/* Spreadsheets treat the full-width forms of "=", "+", "-" and "@" like the ASCII ones, so both are
 * checked. */
static bool starts_like_formula(const char *text)
{
    static const char *const prefixes[] = {
        "=", "+", "-", "@", "\xef\xbc\x9d", "\xef\xbc\x8b", "\xef\xbc\x8d", "\xef\xbc\xa0"
    };

    text += strspn(text, " \n");
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
        if (strncmp(text, prefixes[i], strlen(prefixes[i])) == 0)
            return true;
    return false;
}

static void put_csv_escaped(struct sl_writer *writer, const char *text, enum sl_csv_kind kind)
{
    if (writer->rc == SL_OK)
        writer->rc = sl_csv_append_escaped(writer->out, sl_view_of(text), kind, writer->err);
}

static void put_quoted_without_formula(struct sl_writer *writer, const char *text,
                                       enum sl_csv_kind kind)
{
    put_raw(writer, starts_like_formula(text) ? "\" " : "\"");
    put_csv_escaped(writer, text, kind);
    put_raw(writer, "\"");
}

static void put_csv_cell(struct sl_writer *writer, const char *text)
{
    put_quoted_without_formula(writer, text, SL_CSV_NAME);
    put_raw(writer, ",");
}

static void put_number_unless_zero(struct sl_writer *writer, unsigned number)
{
    char text[12] = "";

    if (number > 0)
        (void)snprintf(text, sizeof text, "%u", number);
    put_raw(writer, text);
}

static void put_attachment_cells(struct sl_writer *writer, const struct sl_export_views *views,
                                 unsigned number)
{
    const struct sl_testimony_line *line = views->items[number - 1].line;
    char text[64];

    put_raw(writer, "\"");
    for (size_t i = 0; i < line->file_count; i++) {
        (void)snprintf(text, sizeof text, "%s%s%u/%.32s", i > 0 ? "|" : "",
                       SL_EXPORT_FILES_PREFIX(views->for_court), number, line->files[i].name);
        put_csv_escaped(writer, text, SL_CSV_NAME);
    }
    put_raw(writer, "\",\"");
    for (size_t i = 0; views->for_court && i < line->file_count; i++) {
        put_raw(writer, i > 0 ? "|" : "");
        put_csv_escaped(writer, line->files[i].sha256, SL_CSV_NAME);
    }
    put_raw(writer, "\"");
}

/* Uwazi, a database for human rights records, rejects a row without a title. A testimony without a
 * kind of abuse or a date therefore gets a default title. */
static void put_title_cell(struct sl_writer *writer, unsigned number, const char *act,
                           const char *date)
{
    put_raw(writer, "\"");
    put_number_unless_zero(writer, number);
    put_raw(writer, ". ");
    put_csv_escaped(writer, act[0] != '\0' ? act : _("What happened"), SL_CSV_NAME);
    put_raw(writer, date[0] != '\0' ? " - " : "");
    put_csv_escaped(writer, date, SL_CSV_NAME);
    put_raw(writer, "\",");
}

static void put_timestamp_dates(struct sl_writer *writer, const struct sl_export_view_item *item)
{
    put_raw(writer, item->verified_day);
    if (item->unverified_day[0] == '\0')
        return;
    put_raw(writer, item->verified_day[0] != '\0' ? " (not checked: " : "(not checked: ");
    put_raw(writer, item->unverified_day);
    put_raw(writer, ")");
}

sl_rc sl_export_view_write_csv(const struct sl_export_views *views, struct sl_buf *out,
                               struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    char solar[SL_DAY_TEXT];

    put_raw(&writer, UTF8_BOM HEADER_ROW);
    for (size_t i = 0; i < views->count; i++) {
        const struct sl_testimony_line *line = views->items[i].line;
        const char *code = "";
        const char *act = sl_export_view_describe_abuse(line->review.act, &code);
        sl_day_to_solar_hijri(line->review.date, solar);
        put_number_unless_zero(&writer, (unsigned)i + 1);
        put_raw(&writer, ",");
        put_csv_cell(&writer, line->review.date);
        put_csv_cell(&writer, line->review.until);
        put_csv_cell(&writer, solar);
        put_csv_cell(&writer, act);
        put_csv_cell(&writer, code);
        put_csv_cell(&writer, line->review.people);
        put_quoted_without_formula(&writer, views->for_court ? line->text : line->review.summary,
                                   SL_CSV_PROSE);
        put_raw(&writer, ",");
        put_number_unless_zero(&writer, views->items[i].adds_to);
        put_raw(&writer, ",");
        put_attachment_cells(&writer, views, (unsigned)i + 1);
        put_raw(&writer, ",");
        put_timestamp_dates(&writer, &views->items[i]);
        put_raw(&writer, ",");
        put_title_cell(&writer, (unsigned)i + 1, act, line->review.date);
        put_quoted_without_formula(&writer, line->review.summary, SL_CSV_PROSE);
        put_raw(&writer, "\r\n");
    }
    return sl_writer_finish(&writer);
}
