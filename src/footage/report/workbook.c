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

#define CELL_BYTES  8192u    /* twice the longest path; what is longer is cut */
#define COLUMNS_MAX 26u      /* A to Z */
#define ROWS_MAX    1048576u /* that a spreadsheet opens */
#define DAY_MS      UINT64_C(86400000)
#define EXACT_MAX   UINT64_C(999999999999999) /* a spreadsheet's numbers have 15 digits */

#define XML       "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define SCHEMAS   "http://schemas.openxmlformats.org/"
#define SHEETS    "xmlns=\"" SCHEMAS "spreadsheetml/2006/main\""
#define RELATIONS SCHEMAS "officeDocument/2006/relationships"
#define RELATED   XML "<Relationships xmlns=\"" SCHEMAS "package/2006/relationships\">"
#define TYPE      "ContentType=\"application/vnd.openxmlformats-"

enum style { PLAIN, TEXT, AMOUNT, DURATION, HEADING }; /* as "cellXfs" has them */

static const struct {
    const char *name, *text;
} PARTS[] = {
    { "[Content_Types].xml", XML "<Types xmlns=\"" SCHEMAS "package/2006/content-types\">"
                                 "<Default Extension=\"rels\" " TYPE "package.relationships+xml\"/>"
                                 "<Default Extension=\"xml\" ContentType=\"application/xml\"/>"
                                 "<Override PartName=\"/xl/workbook.xml\" " TYPE
                                 "officedocument.spreadsheetml.sheet.main+xml\"/>"
                                 "<Override PartName=\"/xl/styles.xml\" " TYPE
                                 "officedocument.spreadsheetml.styles+xml\"/>"
                                 "<Override PartName=\"/xl/worksheets/sheet1.xml\" " TYPE
                                 "officedocument.spreadsheetml.worksheet+xml\"/></Types>" },
    { "_rels/.rels", RELATED "<Relationship Id=\"rId1\" Type=\"" RELATIONS "/officeDocument\" "
                             "Target=\"xl/workbook.xml\"/></Relationships>" },
    { "xl/workbook.xml", XML "<workbook " SHEETS " xmlns:r=\"" RELATIONS "\">"
                             "<bookViews><workbookView/></bookViews><sheets>"
                             "<sheet name=\"report\" sheetId=\"1\" r:id=\"rId1\"/>"
                             "</sheets></workbook>" },
    { "xl/_rels/workbook.xml.rels",
      RELATED "<Relationship Id=\"rId1\" Type=\"" RELATIONS "/worksheet\" "
              "Target=\"worksheets/sheet1.xml\"/>"
              "<Relationship Id=\"rId2\" Type=\"" RELATIONS "/styles\" "
              "Target=\"styles.xml\"/></Relationships>" },
    { "xl/styles.xml",
      XML "<styleSheet " SHEETS "><numFmts count=\"1\">"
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
    { "xl/worksheets/sheet1.xml",
      XML "<worksheet " SHEETS "><sheetViews><sheetView workbookViewId=\"0\"><pane ySplit=\"1\" "
          "topLeftCell=\"A2\" activePane=\"bottomLeft\" state=\"frozen\"/></sheetView>"
          "</sheetViews>" },
};

struct column {
    const char *name;
    enum style style;
    unsigned width; /* in letters */
};

static const struct column KNOWN[] = {
    { "name", TEXT, 52 },   { "bytes", AMOUNT, 17 }, { "mtime", TEXT, 31 },
    { "sha256", TEXT, 20 }, { "xxh128", TEXT, 20 },  { "duration_ms", DURATION, 13 },
    { "width", PLAIN, 7 },  { "height", PLAIN, 7 },  { "name64", TEXT, 9 },
    { "roll", TEXT, 24 },
};
static const struct column OTHER = { NULL, TEXT, 12 };

struct sl_workbook {
    struct report_zip *zip;
    const struct column *columns[COLUMNS_MAX]; /* by the first row; NULL: it has no such cell */
    struct sl_buf row;                         /* its cells so far, as they are written */
    uint64_t rows;                             /* that are whole */
    size_t column, cell_bytes;
    bool quoted, was_quote;
    uint8_t cell[CELL_BYTES];
};

sl_rc sl_workbook_new(const struct sl_report_sink *to, struct sl_workbook **ret, struct sl_err *err)
{
    SL_AUTO_FREE(workbook) *s = calloc(1, sizeof *s);

    SL_TRY(sl_have(s, err));
    s->row = sl_buf_upto((size_t)COLUMNS_MAX * CELL_BYTES * 8);
    SL_TRY(report_zip_new(to, &s->zip, err));
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_workbook_free(struct sl_workbook *s)
{
    if (s == NULL)
        return;
    report_zip_free(s->zip);
    sl_buf_clear(&s->row);
    free(s);
}

/* ---- a cell ---- */

/* What XML cannot hold, or would take for its own, stands as a workbook's code: "_x000A_". So does
 * the '_' of a name that looks like one. */
static void put_letters(struct report_pen *p, struct sl_view text)
{
    while (text.len > 0) {
        size_t len = 0;
        const uint32_t point = sl_utf8_point(text, &len);
        char code[16];
        if (len == 0) {
            report_put(p, "\xef\xbf\xbd");
        } else if (point == '<' || point == '>' || point == '&' || point == '\n') {
            (void)snprintf(code, sizeof code, "&#%" PRIu32 ";", point);
            report_put(p, code);
        } else if (point < ' ' || point == 0xfffe || point == 0xffff ||
                   (point == '_' && text.len > 1 && text.at[1] == 'x')) {
            (void)snprintf(code, sizeof code, "_x%04" PRIX32 "_", point);
            report_put(p, code);
        } else {
            report_bytes(p, (struct sl_view){ text.at, len });
        }
        len += len == 0 ? 1 : 0;
        text = (struct sl_view){ text.at + len, text.len - len };
    }
}

static void put_cell(const struct sl_workbook *s, struct report_pen *p, enum style style,
                     struct sl_view text)
{
    const uint64_t number = sl_view_number(text);
    char words[96];

    if (style != HEADING && number > EXACT_MAX)
        style = TEXT;
    (void)snprintf(words, sizeof words, "<c r=\"%c%" PRIu64 "\" s=\"%u\"", (char)('A' + s->column),
                   s->rows + 1, style);
    report_put(p, words);
    if (style == TEXT || style == HEADING) {
        report_put(p, " t=\"inlineStr\"><is><t xml:space=\"preserve\">");
        put_letters(p, text);
        report_put(p, "</t></is></c>");
        return;
    }
    if (style == DURATION) /* a spreadsheet counts time in days */
        (void)snprintf(words, sizeof words, "><v>%" PRIu64 ".%011" PRIu64 "</v></c>",
                       number / DAY_MS, number % DAY_MS * UINT64_C(100000000000) / DAY_MS);
    else
        (void)snprintf(words, sizeof words, "><v>%" PRIu64 "</v></c>", number);
    report_put(p, words);
}

static void put_heading(struct sl_workbook *s, struct report_pen *p, struct sl_view name)
{
    const size_t mark = sizeof REPORT_CSV_MARK - 1;
    const struct column *c = &OTHER;

    if (s->column == 0 && name.len >= mark && memcmp(name.at, REPORT_CSV_MARK, mark) == 0)
        name = (struct sl_view){ name.at + mark, name.len - mark };
    for (size_t i = 0; i < sizeof KNOWN / sizeof *KNOWN; i++)
        c = sl_view_is(name, KNOWN[i].name) ? &KNOWN[i] : c;
    s->columns[s->column] = c;
    put_cell(s, p, HEADING, c->style == DURATION ? sl_view_of("duration") : name);
}

static sl_rc end_cell(struct sl_workbook *s, struct sl_err *err)
{
    const struct sl_view text = { s->cell, s->cell_bytes };
    struct report_pen p = { &s->row, err, SL_OK };

    if (s->column < COLUMNS_MAX && s->rows == 0)
        put_heading(s, &p, text);
    else if (s->column < COLUMNS_MAX && s->columns[s->column] != NULL && text.len > 0)
        put_cell(s, &p, s->columns[s->column]->style, text);
    s->column++;
    s->cell_bytes = 0;
    return p.rc;
}

/* ---- a row ---- */

/* All that stands before the first row, which has told how wide the columns are. */
static sl_rc begin_book(struct sl_workbook *s, struct sl_err *err)
{
    char words[96];

    for (size_t i = 0; i < sizeof PARTS / sizeof *PARTS; i++) {
        SL_TRY(report_zip_file(s->zip, PARTS[i].name, err));
        SL_TRY(report_zip_put(s->zip, sl_view_of(PARTS[i].text), err));
    }
    SL_TRY(report_zip_put(s->zip, sl_view_of("<cols>"), err));
    for (unsigned i = 0; i < COLUMNS_MAX && s->columns[i] != NULL; i++) {
        (void)snprintf(words, sizeof words,
                       "<col min=\"%u\" max=\"%u\" width=\"%u\" customWidth=\"1\"/>", i + 1, i + 1,
                       s->columns[i]->width);
        SL_TRY(report_zip_put(s->zip, sl_view_of(words), err));
    }
    return report_zip_put(s->zip, sl_view_of("</cols><sheetData>"), err);
}

static sl_rc end_row(struct sl_workbook *s, struct sl_err *err)
{
    struct report_pen p = { &s->row, err, SL_OK };
    char words[48];

    SL_TRY(end_cell(s, err));
    s->column = 0;
    if (s->rows == 0)
        SL_TRY(begin_book(s, err));
    if (s->rows + 1 == ROWS_MAX) {
        s->row.len = 0;
        put_cell(s, &p, HEADING,
                 sl_view_of(_("A sheet cannot hold more rows. The CSV file has all of them.")));
    }
    report_put(&p, "</row>");
    SL_TRY(p.rc);
    (void)snprintf(words, sizeof words, "<row r=\"%" PRIu64 "\">", ++s->rows);
    SL_TRY(report_zip_put(s->zip, sl_view_of(words), err));
    SL_TRY(report_zip_put(s->zip, sl_buf_view(&s->row), err));
    s->row.len = 0;
    return SL_OK;
}

sl_rc sl_workbook_put(struct sl_workbook *s, struct sl_view csv, struct sl_err *err)
{
    for (struct sl_cur c = sl_cur_over(csv); c.left > 0 && s->rows < ROWS_MAX;) {
        const uint8_t byte = sl_cur_u8(&c);
        const bool doubled = byte == '"' && s->was_quote;
        s->was_quote = byte == '"' && s->quoted;
        s->quoted ^= byte == '"';
        if (byte == ',' && !s->quoted)
            SL_TRY(end_cell(s, err));
        else if (byte == '\n' && !s->quoted)
            SL_TRY(end_row(s, err));
        else if ((byte == '"' ? doubled : byte != '\r' || s->quoted) && s->cell_bytes < CELL_BYTES)
            s->cell[s->cell_bytes++] = byte;
    }
    return SL_OK;
}

sl_rc sl_workbook_end(struct sl_workbook *s, struct sl_err *err)
{
    if (s->column > 0 || s->cell_bytes > 0)
        SL_TRY(end_row(s, err));
    if (s->rows == 0)
        return sl_fail(err, SL_E_BROKEN, _("this is not an offload report in %s format"), "csv");
    SL_TRY(report_zip_put(s->zip, sl_view_of("</sheetData></worksheet>"), err));
    return report_zip_end(s->zip, err);
}
