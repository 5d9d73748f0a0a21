/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the report as CSV (RFC 4180) for spreadsheets, as described in docs/crew/report.md.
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

#define MARK     REPORT_CSV_MARK
#define COLUMNS  "name,name64,type,bytes,mtime"
#define OF_CLIPS ",duration_ms,timecode,codec,width,height,look" /* behind the hashes */
#define NO_CLIP  ",,,,,,"
#define LINE     "\r\n"
#define BENEATH  "./" /* before every path: no formula, no number, no date begins so */

static void put_quoted(struct report_pen *p, const char *before, struct sl_view text,
                       enum sl_csv_kind kind)
{
    report_put(p, "\"");
    report_put(p, before);
    if (p->rc == SL_OK)
        p->rc = sl_csv_put(p->out, text, kind, p->err);
    report_put(p, "\"");
}

/* The table of a set has the roll in a last column. That text is not in the first column, so a ';'
 * in it is escaped. */
static void end_row(struct report_pen *p, const char *roll)
{
    if (roll != NULL) {
        report_put(p, strspn(roll, "=+-@ ") > 0 ? ",\" " : ",\"");
        for (struct sl_view rest = sl_view_of(roll); rest.len > 0 && p->rc == SL_OK;) {
            const struct sl_view piece = sl_view_until(&rest, ';');
            p->rc = sl_csv_put(p->out, piece, SL_CSV_NAME, p->err);
            report_put(p, piece.at[piece.len] == ';' ? "\\x3b" : "");
        }
        report_put(p, "\"");
    }
    report_put(p, LINE);
}

/* ---- rows that say something of the roll ---- */

struct table {
    struct report_pen *p;
    size_t further;   /* columns behind those that every table has */
    const char *roll; /* for end_row() */
};

static void put_row(const struct table *t, const char *type, const char *text,
                    enum sl_csv_kind kind)
{
    struct sl_view said = report_sentence(t->p, text);
    bool guarded = said.len > 0 && strchr("=+-@\t\r ", said.at[0]) != NULL;

    put_quoted(t->p, guarded ? " " : "", said, kind);
    report_put(t->p, ",,");
    report_put(t->p, type);
    report_put(t->p, ",,");
    for (size_t i = 0; i < t->further; i++)
        report_put(t->p, ",");
    end_row(t->p, t->roll);
}

static void put_text(const struct table *t, const char *type, const char *text)
{
    put_row(t, type, text, SL_CSV_PROSE);
}

static void put_count(const struct table *t, const char *type, uint64_t count)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, count);
    put_text(t, type, text);
}

/* ISO 8601, as precise as the card's file system was. */
static struct report_when iso_time(int64_t seconds, uint32_t ns)
{
    struct report_when when = report_when(seconds);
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

static void put_columns(struct report_pen *p, const char *const *hashes, size_t count)
{
    report_put(p, MARK COLUMNS);
    for (size_t i = 0; i < count; i++) {
        report_put(p, ",");
        report_put(p, hashes[i]);
    }
    report_put(p, OF_CLIPS);
}

static void put_facts(struct table t, const struct sl_report_facts *f)
{
    put_text(&t, "locker", f->locker);
    put_text(&t, "roll", f->roll);
    put_text(&t, "begun", iso_time(f->begun_s, 0).text);
    put_text(&t, "card_type", f->card_type);
    put_row(&t, "card", f->card, SL_CSV_NAME);
    put_count(&t, "clips", f->clips);
    put_count(&t, "files", f->files);
    put_count(&t, "folders", f->folders);
    put_count(&t, "bytes", f->bytes);
    put_count(&t, "need", f->need);
    for (size_t i = 0; i < f->keeper_count; i++)
        put_text(&t, "keeper", f->keepers[i]);
    for (size_t i = 0; i < f->remark_count; i++)
        put_text(&t, "remark", f->remarks[i]);
    if (f->host != NULL)
        put_row(&t, "host", f->host, SL_CSV_NAME);
    if (f->from != NULL)
        put_row(&t, "from", f->from, SL_CSV_NAME);
    put_text(&t, "version", f->version);
}

static void put_head(struct report_pen *p, const struct sl_report_facts *f)
{
    put_columns(p, f->hashes, f->hash_count);
    report_put(p, LINE);
    put_facts((struct table){ p, f->hash_count + sizeof NO_CLIP - 1, NULL }, f);
}

/* ---- the card ---- */

/* Two cells: `name`, and `name64` if the first does not have the exact bytes. */
static void put_path(struct report_pen *p, struct sl_view path)
{
    static const size_t before = sizeof BENEATH - 1;
    uint8_t whole[sizeof BENEATH - 1 + SL_PATH_MAX];
    char text[SL_BASE64_PADDED(sizeof whole)];
    const bool valid = sl_utf8_valid(path);

    if (valid)
        put_quoted(p, BENEATH, path, SL_CSV_NAME);
    report_put(p, valid ? "," : "\"\",");
    if (valid && !sl_csv_escapes(path))
        return;
    memcpy(whole, BENEATH, before);
    memcpy(whole + before, path.at, path.len);
    (void)sl_base64_write_padded((struct sl_view){ whole, before + path.len }, text);
    report_bytes(p, (struct sl_view){ (const uint8_t *)text, SL_BASE64_PADDED(before + path.len) });
}

static void put_known(struct report_pen *p, uint64_t number)
{
    report_put(p, ",");
    if (number > 0)
        report_number(p, number);
}

/* The clip's own words stand in no first column: they are cut to what can begin no formula, and
 * end no cell. A ';' in a timecode has two digits behind it. */
static void put_word(struct report_pen *p, const char *word, const char *letters)
{
    report_put(p, ",");
    if (word[0] != '\0')
        put_quoted(p, "", (struct sl_view){ (const uint8_t *)word, strspn(word, letters) },
                   SL_CSV_NAME);
}

static void put_clip(struct report_pen *p, const struct sl_report_clip *c)
{
    put_known(p, c->duration_ms);
    put_word(p, c->timecode, "0123456789:;");
    put_word(p, c->codec, "abcdefghijklmnopqrstuvwxyz0123456789_");
    put_known(p, c->width);
    put_known(p, c->height);
    report_put(p, ",");
    report_put(p, c->look);
}

static void put_item(struct report_pen *p, struct report_place *at, const struct sl_report_item *i)
{
    put_path(p, i->path);
    report_put(p, i->folder ? ",folder," : ",file,");
    if (!i->folder)
        report_number(p, i->size);
    report_put(p, ",");
    report_put(p, iso_time(i->mtime_s, i->mtime_ns).text);
    for (size_t k = 0; k < at->hash_count; k++) {
        report_put(p, ",");
        if (!i->folder && i->hashes[k] != NULL)
            report_put(p, i->hashes[k]);
    }
    if (i->clip != NULL)
        put_clip(p, i->clip);
    else
        report_put(p, NO_CLIP);
    end_row(p, at->roll);
}

static void put_end(struct report_pen *p, struct report_place *at)
{
    (void)p;
    (void)at;
}

/* ---- the verdict ---- */

/* Behind the names of the columns. */
static size_t verdict_at(struct sl_view head)
{
    const uint8_t *end = memmem(head.at, head.len, LINE, sizeof LINE - 1);

    if (end == NULL || head.len < sizeof MARK COLUMNS ||
        memcmp(head.at, MARK COLUMNS, sizeof MARK COLUMNS - 1) != 0)
        return 0;
    return (size_t)(end - head.at) + sizeof LINE - 1;
}

static size_t count_further(struct sl_view head)
{
    const size_t end = verdict_at(head);
    size_t count = 0;

    for (size_t i = sizeof MARK COLUMNS - 1; i < end; i++)
        count += head.at[i] == ',';
    return count;
}

static void put_verdict_rows(struct table t, const struct sl_report_verdict *said)
{
    const struct sl_verdict *v = said->verdict;

    if (v->number[0] != '\0')
        put_text(&t, "number", v->number);
    put_text(&t, "safe", v->safe ? "true" : "false");
    put_text(&t, "sentence", v->sentence);
    for (unsigned i = 0; i < v->reason_count; i++)
        put_text(&t, "reason", v->reasons[i]);
    for (unsigned i = 0; i < v->remark_count; i++)
        if (!report_has_said(said, v->remarks[i]))
            put_text(&t, "remark", v->remarks[i]);
    for (size_t i = 0; i < said->proved_count; i++)
        put_text(&t, "proved", said->proved[i]);
    put_count(&t, "may_be_lost", v->may_be_lost);
    put_count(&t, "far", v->far);
}

static void put_verdict(struct report_pen *p, struct sl_view head,
                        const struct sl_report_verdict *said)
{
    put_verdict_rows((struct table){ p, count_further(head), NULL }, said);
}

const struct report_form report_csv = {
    "csv", put_head, put_item, put_end, verdict_at, put_verdict
};

/* ---- a set of rolls ---- */

static struct table set_table(struct report_pen *p, const char *roll)
{
    return (struct table){ p, REPORT_HASHES + sizeof NO_CLIP - 1, roll };
}

static void put_set_head(struct report_pen *p, const struct sl_report_heading *h,
                         const struct sl_report_totals *totals)
{
    const struct table t = set_table(p, "");

    put_columns(p, report_hashes, REPORT_HASHES);
    report_put(p, ",roll" LINE);
    put_text(&t, "day", h->day);
    put_text(&t, "time_zone", h->zone);
    put_text(&t, "selection", h->selection);
    put_text(&t, "complete", h->complete ? "true" : "false");
    if (h->warning[0] != '\0')
        put_text(&t, "warning", h->warning);
    put_count(&t, "total_rolls", totals->rolls);
    put_count(&t, "total_unread_rolls", totals->unread_rolls);
    put_count(&t, "total_unsafe_rolls", totals->unsafe_rolls);
    put_count(&t, "total_proxy_rolls", totals->proxy_rolls);
    put_count(&t, "total_clips", totals->clips);
    put_count(&t, "total_files", totals->files);
    put_count(&t, "total_bytes", totals->bytes);
    put_count(&t, "total_repeated_files", totals->repeated_files);
    put_count(&t, "total_repeated_bytes", totals->repeated_bytes);
}

static void begin_roll(struct report_pen *p, const struct report_section *s)
{
    const struct sl_report_roll *roll = &s->member->roll;
    const struct table t = set_table(p, roll->path);

    put_text(&t, "path", roll->path);
    put_text(&t, "verdict_line", s->line);
    if (roll->stored_s != 0)
        put_text(&t, "stored", iso_time(roll->stored_s, 0).text);
    if (roll->proxies)
        put_text(&t, "proxies", "true");
    if (roll->problem != NULL) {
        put_text(&t, "problem", roll->problem);
        put_text(&t, "why", roll->why);
    }
    if (s->member->said != NULL)
        put_verdict_rows(t, s->member->said);
}

static void put_roll_facts(struct report_pen *p, const struct report_section *s)
{
    put_facts(set_table(p, s->member->roll.path), s->facts);
}

static void end_roll(struct report_pen *p, struct report_place *at, const struct report_section *)
{
    put_end(p, at);
}

const struct report_set_form report_set_csv = { &report_csv,    put_set_head, begin_roll,
                                                put_roll_facts, end_roll,     "" };
