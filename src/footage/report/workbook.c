/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts the CSV written by csv.c, cell by cell, into a workbook with one sheet. The input is
 * untrusted, because anyone who had a kit could have stored it.
 */
#include "report/workbook.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "report/internal.h"
#include "report/zip.h"

#define CELL_BYTES       8192u    /* Longer cells are truncated. This is twice the longest path. */
#define COLUMNS_MAX      26u      /* columns A to Z */
#define ROWS_MAX         1048576u /* Spreadsheet programs open no more rows than this. */
#define DAY_MS           UINT64_C(86400000)
/* A spreadsheet stores only 15 digits of a number exactly. */
#define EXACT_NUMBER_MAX UINT64_C(999999999999999)

#define XML_PROLOG  "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define SCHEMAS     "http://schemas.openxmlformats.org/"
#define SHEET_XMLNS "xmlns=\"" SCHEMAS "spreadsheetml/2006/main\""
#define RELATIONS   SCHEMAS "officeDocument/2006/relationships"
#define RELS_START  XML_PROLOG "<Relationships xmlns=\"" SCHEMAS "package/2006/relationships\">"
#define TYPE        "ContentType=\"application/vnd.openxmlformats-"

/* The order must match <cellXfs> in styles.xml below. */
enum style { PLAIN, TEXT, AMOUNT, DURATION, HEADING };

static const struct {
    const char *name, *text;
} PARTS[] = {
    { "[Content_Types].xml", XML_PROLOG
      "<Types xmlns=\"" SCHEMAS "package/2006/content-types\">"
      "<Default Extension=\"rels\" " TYPE "package.relationships+xml\"/>"
      "<Default Extension=\"xml\" ContentType=\"application/xml\"/>"
      "<Override PartName=\"/xl/workbook.xml\" " TYPE
      "officedocument.spreadsheetml.sheet.main+xml\"/>"
      "<Override PartName=\"/xl/styles.xml\" " TYPE "officedocument.spreadsheetml.styles+xml\"/>"
      "<Override PartName=\"/xl/worksheets/sheet1.xml\" " TYPE
      "officedocument.spreadsheetml.worksheet+xml\"/></Types>" },
    { "_rels/.rels", RELS_START "<Relationship Id=\"rId1\" Type=\"" RELATIONS "/officeDocument\" "
                                "Target=\"xl/workbook.xml\"/></Relationships>" },
    { "xl/workbook.xml", XML_PROLOG "<workbook " SHEET_XMLNS " xmlns:r=\"" RELATIONS "\">"
                                    "<bookViews><workbookView/></bookViews><sheets>"
                                    "<sheet name=\"report\" sheetId=\"1\" r:id=\"rId1\"/>"
                                    "</sheets></workbook>" },
    { "xl/_rels/workbook.xml.rels",
      RELS_START "<Relationship Id=\"rId1\" Type=\"" RELATIONS "/worksheet\" "
                 "Target=\"worksheets/sheet1.xml\"/>"
                 "<Relationship Id=\"rId2\" Type=\"" RELATIONS "/styles\" "
                 "Target=\"styles.xml\"/></Relationships>" },
    { "xl/styles.xml", XML_PROLOG
      "<styleSheet " SHEET_XMLNS "><numFmts count=\"1\">"
      "<numFmt numFmtId=\"164\" formatCode=\"[h]:mm:ss.000\"/></numFmts><fonts count=\"2\">"
      "<font><sz val=\"10\"/><name val=\"Arial\"/></font>"
      "<font><b/><sz val=\"10\"/><name val=\"Arial\"/></font></fonts><fills count=\"2\">"
      "<fill><patternFill patternType=\"none\"/></fill>"
      "<fill><patternFill patternType=\"gray125\"/></fill></fills>"
      "<borders count=\"1\"><border/></borders>"
      "<cellStyleXfs count=\"1\"><xf numFmtId=\"0\"/></cellStyleXfs><cellXfs count=\"5\">"
      "<xf numFmtId=\"0\" xfId=\"0\"/>"
      "<xf numFmtId=\"49\" xfId=\"0\" applyNumberFormat=\"1\"/>"
      "<xf numFmtId=\"3\" xfId=\"0\" applyNumberFormat=\"1\"/>"
      "<xf numFmtId=\"164\" xfId=\"0\" applyNumberFormat=\"1\"/>"
      "<xf numFmtId=\"49\" fontId=\"1\" xfId=\"0\" applyNumberFormat=\"1\" applyFont=\"1\"/>"
      "</cellXfs></styleSheet>" },
    { "xl/worksheets/sheet1.xml", XML_PROLOG
      "<worksheet " SHEET_XMLNS "><sheetViews><sheetView workbookViewId=\"0\"><pane ySplit=\"1\" "
      "topLeftCell=\"A2\" activePane=\"bottomLeft\" state=\"frozen\"/></sheetView>"
      "</sheetViews>" },
};

struct column {
    const char *name;
    enum style style;
    unsigned width; /* in characters */
};

static const struct column KNOWN_COLUMNS[] = {
    { "name", TEXT, 52 },   { "bytes", AMOUNT, 17 }, { "mtime", TEXT, 31 },
    { "sha256", TEXT, 20 }, { "xxh128", TEXT, 20 },  { "duration_ms", DURATION, 13 },
    { "width", PLAIN, 7 },  { "height", PLAIN, 7 },  { "name64", TEXT, 9 },
    { "roll", TEXT, 24 },
};
static const struct column DEFAULT_COLUMN = { NULL, TEXT, 12 };

struct sl_workbook {
    struct report_zip *zip;
    /* Each column's style and width, chosen by its heading. A column without a heading has NULL. */
    const struct column *columns[COLUMNS_MAX];
    struct sl_buf row; /* XML of the current row's cells so far */
    uint64_t rows;     /* number of completed rows */
    size_t column, cell_bytes;
    bool quoted, was_quote;
    uint8_t cell[CELL_BYTES];
};

sl_rc sl_workbook_new(const struct sl_report_sink *sink, struct sl_workbook **ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(workbook) *wb = calloc(1, sizeof *wb);

    SL_TRY(sl_check_alloc(wb, err));
    wb->row = sl_buf_upto((size_t)COLUMNS_MAX * CELL_BYTES * 8);
    SL_TRY(report_zip_new(sink, &wb->zip, err));
    *ret = SL_TAKE(wb);
    return SL_OK;
}

void sl_workbook_free(struct sl_workbook *wb)
{
    if (wb == NULL)
        return;
    report_zip_free(wb->zip);
    sl_buf_clear(&wb->row);
    free(wb);
}

/* ---- writing a cell ---- */

/* Escapes text for a cell. Characters that XML cannot hold become workbook escapes such as
 * "_x0001_". The '_' of any "_x" in the text is escaped too, so that it is not read as one. */
static void put_escaped_text(struct report_writer *w, struct sl_view text)
{
    while (text.len > 0) {
        size_t len = 0;
        const uint32_t point = sl_utf8_decode_char(text, &len);
        char code[16];
        if (len == 0) {
            report_put_raw(w, "\xef\xbf\xbd");
        } else if (point == '<' || point == '>' || point == '&' || point == '\n') {
            (void)snprintf(code, sizeof code, "&#%" PRIu32 ";", point);
            report_put_raw(w, code);
        } else if (point < ' ' || point == 0xfffe || point == 0xffff ||
                   (point == '_' && text.len > 1 && text.at[1] == 'x')) {
            (void)snprintf(code, sizeof code, "_x%04" PRIX32 "_", point);
            report_put_raw(w, code);
        } else {
            report_put_bytes(w, (struct sl_view){ text.at, len });
        }
        len += len == 0 ? 1 : 0;
        text = (struct sl_view){ text.at + len, text.len - len };
    }
}

static void put_cell(const struct sl_workbook *wb, struct report_writer *w, enum style style,
                     struct sl_view text)
{
    const uint64_t number = sl_view_number(text);
    char markup[96];

    if (style != HEADING && number > EXACT_NUMBER_MAX)
        style = TEXT;
    (void)snprintf(markup, sizeof markup, "<c r=\"%c%" PRIu64 "\" s=\"%u\"",
                   (char)('A' + wb->column), wb->rows + 1, style);
    report_put_raw(w, markup);
    if (style == TEXT || style == HEADING) {
        report_put_raw(w, " t=\"inlineStr\"><is><t xml:space=\"preserve\">");
        put_escaped_text(w, text);
        report_put_raw(w, "</t></is></c>");
        return;
    }
    if (style == DURATION) /* A spreadsheet stores a duration as a number of days. */
        (void)snprintf(markup, sizeof markup, "><v>%" PRIu64 ".%011" PRIu64 "</v></c>",
                       number / DAY_MS, number % DAY_MS * UINT64_C(100000000000) / DAY_MS);
    else
        (void)snprintf(markup, sizeof markup, "><v>%" PRIu64 "</v></c>", number);
    report_put_raw(w, markup);
}

static void put_column_heading(struct sl_workbook *wb, struct report_writer *w, struct sl_view name)
{
    const size_t bom_len = sizeof REPORT_CSV_BOM - 1;
    const struct column *c = &DEFAULT_COLUMN;

    if (wb->column == 0 && name.len >= bom_len && memcmp(name.at, REPORT_CSV_BOM, bom_len) == 0)
        name = (struct sl_view){ name.at + bom_len, name.len - bom_len };
    for (size_t i = 0; i < sizeof KNOWN_COLUMNS / sizeof *KNOWN_COLUMNS; i++)
        c = sl_view_is(name, KNOWN_COLUMNS[i].name) ? &KNOWN_COLUMNS[i] : c;
    wb->columns[wb->column] = c;
    put_cell(wb, w, HEADING, c->style == DURATION ? sl_view_of("duration") : name);
}

static sl_rc append_buffered_cell_as_xml(struct sl_workbook *wb, struct sl_err *err)
{
    const struct sl_view text = { wb->cell, wb->cell_bytes };
    struct report_writer w = { &wb->row, err, SL_OK };

    if (wb->column < COLUMNS_MAX && wb->rows == 0)
        put_column_heading(wb, &w, text);
    else if (wb->column < COLUMNS_MAX && wb->columns[wb->column] != NULL && text.len > 0)
        put_cell(wb, &w, wb->columns[wb->column]->style, text);
    wb->column++;
    wb->cell_bytes = 0;
    return w.rc;
}

/* ---- writing a row ---- */

/* Writes everything that precedes the first row. It runs after that row was parsed, because the
 * headings determine the column widths. */
static sl_rc write_workbook_preamble(struct sl_workbook *wb, struct sl_err *err)
{
    char markup[96];

    for (size_t i = 0; i < sizeof PARTS / sizeof *PARTS; i++) {
        SL_TRY(report_zip_begin_file(wb->zip, PARTS[i].name, err));
        SL_TRY(report_zip_put(wb->zip, sl_view_of(PARTS[i].text), err));
    }
    SL_TRY(report_zip_put(wb->zip, sl_view_of("<cols>"), err));
    for (unsigned i = 0; i < COLUMNS_MAX && wb->columns[i] != NULL; i++) {
        (void)snprintf(markup, sizeof markup,
                       "<col min=\"%u\" max=\"%u\" width=\"%u\" customWidth=\"1\"/>", i + 1, i + 1,
                       wb->columns[i]->width);
        SL_TRY(report_zip_put(wb->zip, sl_view_of(markup), err));
    }
    return report_zip_put(wb->zip, sl_view_of("</cols><sheetData>"), err);
}

static sl_rc write_finished_row_to_zip(struct sl_workbook *wb, struct sl_err *err)
{
    struct report_writer w = { &wb->row, err, SL_OK };
    char markup[48];

    SL_TRY(append_buffered_cell_as_xml(wb, err));
    wb->column = 0;
    if (wb->rows == 0)
        SL_TRY(write_workbook_preamble(wb, err));
    if (wb->rows + 1 == ROWS_MAX) {
        wb->row.len = 0;
        put_cell(wb, &w, HEADING,
                 sl_view_of(_("A sheet cannot hold more rows. The CSV file has all of them.")));
    }
    report_put_raw(&w, "</row>");
    SL_TRY(w.rc);
    (void)snprintf(markup, sizeof markup, "<row r=\"%" PRIu64 "\">", ++wb->rows);
    SL_TRY(report_zip_put(wb->zip, sl_view_of(markup), err));
    SL_TRY(report_zip_put(wb->zip, sl_buf_view(&wb->row), err));
    wb->row.len = 0;
    return SL_OK;
}

sl_rc sl_workbook_put_csv(struct sl_workbook *wb, struct sl_view csv, struct sl_err *err)
{
    for (struct sl_cur c = sl_cur_over(csv); c.left > 0 && wb->rows < ROWS_MAX;) {
        const uint8_t byte = sl_cur_u8(&c);
        const bool doubled = byte == '"' && wb->was_quote;
        wb->was_quote = byte == '"' && wb->quoted;
        wb->quoted ^= byte == '"';
        if (byte == ',' && !wb->quoted)
            SL_TRY(append_buffered_cell_as_xml(wb, err));
        else if (byte == '\n' && !wb->quoted)
            SL_TRY(write_finished_row_to_zip(wb, err));
        else if ((byte == '"' ? doubled : byte != '\r' || wb->quoted) &&
                 wb->cell_bytes < CELL_BYTES)
            wb->cell[wb->cell_bytes++] = byte;
    }
    return SL_OK;
}

sl_rc sl_workbook_end(struct sl_workbook *wb, struct sl_err *err)
{
    if (wb->column > 0 || wb->cell_bytes > 0)
        SL_TRY(write_finished_row_to_zip(wb, err));
    if (wb->rows == 0)
        return sl_fail(err, SL_E_BROKEN, _("this is not an offload report in %s format"), "csv");
    SL_TRY(report_zip_put(wb->zip, sl_view_of("</sheetData></worksheet>"), err));
    return report_zip_end(wb->zip, err);
}
