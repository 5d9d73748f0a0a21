/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the report as CSV (RFC 4180) for spreadsheets, as described in docs/reference/report.md.
 *
 * A spreadsheet treats a cell that begins with = + - or @ as a formula, and may split lines at ';'
 * or tabs instead of commas. Text from a card or a user is therefore in the first column, always
 * quoted, where every parser finds its end, and it never begins with one of these characters.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/csv.h"
#include "base/limits.h"
#include "base/utf8.h"
#include "report/internal.h"
#include "report/stored.h"

#define BOM              REPORT_CSV_BOM
#define COLUMNS          "name,name64,type,bytes,mtime"
/* These columns follow the hash columns. */
#define CLIP_COLUMNS     ",duration_ms,timecode,codec,width,height,look"
#define EMPTY_CLIP_CELLS ",,,,,,"
#define CRLF             "\r\n"
/* This prefix keeps a spreadsheet from reading a path as a formula, a number or a date. */
#define PATH_PREFIX      "./"

static void put_quoted_cell(struct report_writer *w, const char *prefix, struct sl_view text,
                            enum sl_csv_kind kind)
{
    report_put_raw(w, "\"");
    report_put_raw(w, prefix);
    if (w->rc == SL_OK)
        w->rc = sl_csv_append_escaped(w->out, text, kind, w->err);
    report_put_raw(w, "\"");
}

/* A report on several rolls has the roll's name in the last column. A ';' in that name is escaped,
 * because some spreadsheets would split the cell there. */
static void end_row(struct report_writer *w, const char *roll)
{
    if (roll != NULL) {
        report_put_raw(w, strspn(roll, "=+-@ ") > 0 ? ",\" " : ",\"");
        for (struct sl_view rest = sl_view_of(roll); rest.len > 0 && w->rc == SL_OK;) {
            const struct sl_view piece = sl_view_until(&rest, ';');
            w->rc = sl_csv_append_escaped(w->out, piece, SL_CSV_NAME, w->err);
            report_put_raw(w, piece.at[piece.len] == ';' ? "\\x3b" : "");
        }
        report_put_raw(w, "\"");
    }
    report_put_raw(w, CRLF);
}

/* ---- writing the CSV rows with the roll's metadata ---- */

struct table {
    struct report_writer *w;
    size_t extra_columns; /* number of columns after the fixed COLUMNS */
    const char *roll;     /* value of the last column, or NULL in the report of one roll */
};

static void put_metadata_row(const struct table *t, const char *type, const char *text,
                             enum sl_csv_kind kind)
{
    struct sl_view value = report_drop_partial_char_check_utf8(t->w, text);
    bool looks_like_formula = value.len > 0 && strchr("=+-@\t\r ", value.at[0]) != NULL;

    put_quoted_cell(t->w, looks_like_formula ? " " : "", value, kind);
    report_put_raw(t->w, ",,");
    report_put_raw(t->w, type);
    report_put_raw(t->w, ",,");
    for (size_t i = 0; i < t->extra_columns; i++)
        report_put_raw(t->w, ",");
    end_row(t->w, t->roll);
}

static void put_text_row(const struct table *t, const char *type, const char *text)
{
    put_metadata_row(t, type, text, SL_CSV_PROSE);
}

static void put_count_row(const struct table *t, const char *type, uint64_t count)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, count);
    put_text_row(t, type, text);
}

/* Formats a time in ISO 8601, with a fraction of a second if the card's file system recorded
 * one. */
static struct report_time_text format_iso_time(int64_t seconds, uint32_t ns)
{
    struct report_time_text when = report_format_time(seconds);
    char *gap = strchr(when.text, ' ');

    if (gap == NULL)
        return when;
    *gap = 'T';
    size_t len = strlen(when.text);
    if (ns != 0)
        (void)snprintf(when.text + len, sizeof when.text - len, ".%09" PRIu32 "Z", ns);
    else
        (void)snprintf(when.text + len, sizeof when.text - len, "Z");
    return when;
}

static void put_column_names(struct report_writer *w, const char *const *hashes, size_t count)
{
    report_put_raw(w, BOM COLUMNS);
    for (size_t i = 0; i < count; i++) {
        report_put_raw(w, ",");
        report_put_raw(w, hashes[i]);
    }
    report_put_raw(w, CLIP_COLUMNS);
}

static void put_fact_rows(struct table t, const struct sl_report_facts *f)
{
    put_text_row(&t, "locker", f->locker);
    put_text_row(&t, "roll", f->roll);
    put_text_row(&t, "begun", format_iso_time(f->started_s, 0).text);
    put_text_row(&t, "card_type", f->card_type);
    put_metadata_row(&t, "card", f->card, SL_CSV_NAME);
    put_count_row(&t, "clips", f->clips);
    put_count_row(&t, "files", f->files);
    put_count_row(&t, "folders", f->folders);
    put_count_row(&t, "bytes", f->bytes);
    put_count_row(&t, "need", f->need);
    for (size_t i = 0; i < f->keeper_count; i++)
        put_text_row(&t, "keeper", f->keepers[i]);
    for (size_t i = 0; i < f->remark_count; i++)
        put_text_row(&t, "remark", f->remarks[i]);
    if (f->host != NULL)
        put_metadata_row(&t, "host", f->host, SL_CSV_NAME);
    if (f->card_path != NULL)
        put_metadata_row(&t, "from", f->card_path, SL_CSV_NAME);
    put_text_row(&t, "version", f->version);
}

static void put_csv_head(struct report_writer *w, const struct sl_report_facts *f)
{
    put_column_names(w, f->hashes, f->hash_count);
    report_put_raw(w, CRLF);
    put_fact_rows((struct table){ w, f->hash_count + sizeof EMPTY_CLIP_CELLS - 1, NULL }, f);
}

/* ---- writing the CSV rows for the card's files and folders ---- */

/* Writes two cells: `name`, and `name64` (base64) if the first cannot hold the path's exact
 * bytes. */
static void put_path_cells(struct report_writer *w, struct sl_view path)
{
    static const size_t prefix_len = sizeof PATH_PREFIX - 1;
    uint8_t prefixed[sizeof PATH_PREFIX - 1 + SL_PATH_MAX];
    char text[SL_BASE64_PADDED_LEN(sizeof prefixed)];
    const bool valid = sl_utf8_is_valid(path);

    if (valid)
        put_quoted_cell(w, PATH_PREFIX, path, SL_CSV_NAME);
    report_put_raw(w, valid ? "," : "\"\",");
    if (valid && !sl_csv_has_unprintable_chars(path))
        return;
    memcpy(prefixed, PATH_PREFIX, prefix_len);
    memcpy(prefixed + prefix_len, path.at, path.len);
    (void)sl_base64_encode_padded((struct sl_view){ prefixed, prefix_len + path.len }, text);
    report_put_bytes(
        w, (struct sl_view){ (const uint8_t *)text, SL_BASE64_PADDED_LEN(prefix_len + path.len) });
}

static void put_number_cell_empty_if_zero(struct report_writer *w, uint64_t number)
{
    report_put_raw(w, ",");
    if (number > 0)
        report_put_number(w, number);
}

/* Text from a clip is untrusted, and is not in the first column, where quoting always works. It is
 * therefore cut at the first character that could start a formula or end a cell. A ';' in a
 * timecode is harmless, because only digits follow it. */
static void put_cell_cut_at_disallowed_char(struct report_writer *w, const char *text,
                                            const char *allowed_chars)
{
    report_put_raw(w, ",");
    if (text[0] != '\0')
        put_quoted_cell(w, "",
                        (struct sl_view){ (const uint8_t *)text, strspn(text, allowed_chars) },
                        SL_CSV_NAME);
}

static void put_clip_cells(struct report_writer *w, const struct sl_report_clip *c)
{
    put_number_cell_empty_if_zero(w, c->duration_ms);
    put_cell_cut_at_disallowed_char(w, c->timecode, "0123456789:;");
    put_cell_cut_at_disallowed_char(w, c->codec, "abcdefghijklmnopqrstuvwxyz0123456789_");
    put_number_cell_empty_if_zero(w, c->width);
    put_number_cell_empty_if_zero(w, c->height);
    report_put_raw(w, ",");
    report_put_raw(w, c->status);
}

static void put_item_row(struct report_writer *w, struct report_state *state,
                         const struct sl_report_item *item)
{
    put_path_cells(w, item->path);
    report_put_raw(w, item->is_folder ? ",folder," : ",file,");
    if (!item->is_folder)
        report_put_number(w, item->size);
    report_put_raw(w, ",");
    report_put_raw(w, format_iso_time(item->mtime_s, item->mtime_ns).text);
    for (size_t k = 0; k < state->hash_count; k++) {
        report_put_raw(w, ",");
        if (!item->is_folder && item->hashes[k] != NULL)
            report_put_raw(w, item->hashes[k]);
    }
    if (item->clip != NULL)
        put_clip_cells(w, item->clip);
    else
        report_put_raw(w, EMPTY_CLIP_CELLS);
    end_row(w, state->roll);
}

static void put_empty_footer(struct report_writer *w, struct report_state *state)
{
    (void)w;
    (void)state;
}

/* ---- inserting the verdict ---- */

/* The verdict is inserted after the row of column names. */
static size_t find_verdict_offset(struct sl_view header)
{
    const uint8_t *end = memmem(header.at, header.len, CRLF, sizeof CRLF - 1);

    if (end == NULL || header.len < sizeof BOM COLUMNS ||
        memcmp(header.at, BOM COLUMNS, sizeof BOM COLUMNS - 1) != 0)
        return 0;
    return (size_t)(end - header.at) + sizeof CRLF - 1;
}

static size_t count_extra_columns(struct sl_view header)
{
    const size_t end = find_verdict_offset(header);
    size_t count = 0;

    for (size_t i = sizeof BOM COLUMNS - 1; i < end; i++)
        count += header.at[i] == ',';
    return count;
}

static void put_verdict_rows(struct table t, const struct sl_report_verdict *verdict_info)
{
    const struct sl_verdict *v = verdict_info->verdict;

    if (v->number[0] != '\0')
        put_text_row(&t, "number", v->number);
    put_text_row(&t, "safe", v->safe ? "true" : "false");
    put_text_row(&t, "sentence", v->sentence);
    for (unsigned i = 0; i < v->reason_count; i++)
        put_text_row(&t, "reason", v->reasons[i]);
    for (unsigned i = 0; i < v->remark_count; i++)
        if (!report_already_has_remark(verdict_info, v->remarks[i]))
            put_text_row(&t, "remark", v->remarks[i]);
    for (size_t i = 0; i < verdict_info->verified_count; i++)
        put_text_row(&t, "proved", verdict_info->verified_keepers[i]);
    put_count_row(&t, "may_be_lost", v->may_be_lost);
    put_count_row(&t, "far", v->remote);
}

static void put_verdict_as_csv(struct report_writer *w, struct sl_view header,
                               const struct sl_report_verdict *verdict_info)
{
    put_verdict_rows((struct table){ w, count_extra_columns(header), NULL }, verdict_info);
}

const struct report_format_ops report_csv = {
    "csv", put_csv_head, put_item_row, put_empty_footer, find_verdict_offset, put_verdict_as_csv
};

/* ---- writing the CSV report on a set of rolls ---- */

static struct table make_multi_roll_csv_table(struct report_writer *w, const char *roll)
{
    return (struct table){ w, REPORT_HASHES + sizeof EMPTY_CLIP_CELLS - 1, roll };
}

static void put_csv_set_head(struct report_writer *w, const struct sl_report_set_heading *h,
                             const struct sl_report_totals *totals)
{
    const struct table t = make_multi_roll_csv_table(w, "");

    put_column_names(w, report_hashes, REPORT_HASHES);
    report_put_raw(w, ",roll" CRLF);
    put_text_row(&t, "day", h->day);
    put_text_row(&t, "time_zone", h->zone);
    put_text_row(&t, "selection", h->selection);
    put_text_row(&t, "complete", h->complete ? "true" : "false");
    if (h->warning[0] != '\0')
        put_text_row(&t, "warning", h->warning);
    put_count_row(&t, "total_rolls", totals->rolls);
    put_count_row(&t, "total_unread_rolls", totals->unread_rolls);
    put_count_row(&t, "total_unsafe_rolls", totals->unsafe_rolls);
    put_count_row(&t, "total_proxy_rolls", totals->proxy_rolls);
    put_count_row(&t, "total_clips", totals->clips);
    put_count_row(&t, "total_files", totals->files);
    put_count_row(&t, "total_bytes", totals->bytes);
    put_count_row(&t, "total_repeated_files", totals->repeated_files);
    put_count_row(&t, "total_repeated_bytes", totals->repeated_bytes);
}

static void put_roll_rows(struct report_writer *w, const struct report_section *s)
{
    const struct sl_report_roll *roll = &s->member->roll;
    const struct table t = make_multi_roll_csv_table(w, roll->path);

    put_text_row(&t, "path", roll->path);
    put_text_row(&t, "verdict_line", s->verdict_line);
    if (roll->stored_s != 0)
        put_text_row(&t, "stored", format_iso_time(roll->stored_s, 0).text);
    if (roll->proxies)
        put_text_row(&t, "proxies", "true");
    if (roll->problem != NULL) {
        put_text_row(&t, "problem", roll->problem);
        put_text_row(&t, "why", roll->why);
    }
    if (s->member->verdict_info != NULL)
        put_verdict_rows(t, s->member->verdict_info);
}

static void put_roll_facts(struct report_writer *w, const struct report_section *s)
{
    put_fact_rows(make_multi_roll_csv_table(w, s->member->roll.path), s->facts);
}

static void put_empty_roll_footer(struct report_writer *w, struct report_state *state,
                                  const struct report_section *)
{
    put_empty_footer(w, state);
}

const struct report_set_format_ops report_set_csv = { &report_csv,           put_csv_set_head,
                                                      put_roll_rows,         put_roll_facts,
                                                      put_empty_roll_footer, "" };
