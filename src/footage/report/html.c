/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the report as one HTML page: what was offloaded, from which type of card, when, and every
 * file. The page has no scripts or external URLs, so it opens anywhere and makes no network
 * requests.
 *
 * Every name is isolated with <bdi>, so that right-to-left text does not reorder its surroundings.
 * Invisible characters appear as escape codes (sl_plain()) in a different colour.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/base64.h"
#include "base/message.h"
#include "base/verdict_line.h"
#include "crypto/derive.h"
#include "report/internal.h"

#define PLACE "<!--verdict-->\n"

/* ---- the head ---- */

void report_html_style(struct report_pen *p, const char *more)
{
    const struct sl_view style[] = { sl_view_of(report_style), sl_view_of(more) };
    uint8_t hash[SL_SHA256_BYTES];
    char text[SL_BASE64_PADDED(SL_SHA256_BYTES) + 1] = { 0 };

    sl_sha256_of_pieces(style, 2, hash);
    (void)sl_base64_write_padded((struct sl_view){ hash, sizeof hash }, text);
    report_put(p, "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
                  "base-uri 'none'; form-action 'none'; img-src data:; style-src 'sha256-");
    report_put(p, text);
    report_put(p, "'\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<style>");
    report_put(p, report_style);
    report_put(p, more);
    report_put(p, "</style>\n");
}

static void put_sum(struct report_pen *p, const char *number, const char *what)
{
    report_html_between(p, "<li><b><bdi>", number, "</bdi></b> ");
    report_html_between(p, "", what, "</li>\n");
}

void report_html_count(struct report_pen *p, uint64_t count, const char *what)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, count);
    put_sum(p, text, what);
}

static void put_sums(struct report_pen *p, const struct sl_report_facts *f)
{
    report_put(p, "<ul class=\"sums\">\n");
    if (f->clips > 0)
        report_html_count(p, f->clips, N_("clip", "clips", f->clips));
    report_html_count(p, f->files, N_("file", "files", f->files));
    report_html_count(p, f->folders, N_("folder", "folders", f->folders));
    put_sum(p, sl_amount_of(f->bytes).text, _("in all"));
    report_put(p, "</ul>\n");
}

static void put_row(struct report_pen *p, const char *what, const char *value)
{
    report_html_between(p, "<dt>", what, "</dt>");
    report_html_between(p, "<dd><bdi>", value, "</bdi></dd>\n");
}

static void put_keepers(struct report_pen *p, const char *const *at, size_t count)
{
    for (size_t i = 0; i < count; i++)
        report_html_between(p, i > 0 ? ", <bdi>" : "<bdi>", at[i], "</bdi>");
}

static void put_facts(struct report_pen *p, const struct sl_report_facts *f)
{
    char text[96];

    report_put(p, "<dl>\n");
    (void)snprintf(text, sizeof text, _("%s UTC"), report_when(f->begun_s).text);
    put_row(p, _("begun"), text);
    (void)snprintf(text, sizeof text, "%" PRIu64 " %s", f->bytes, N_("byte", "bytes", f->bytes));
    put_row(p, _("size"), text);
    report_html_between(p, "<dt>", _("sent to"), "</dt><dd>");
    put_keepers(p, f->keepers, f->keeper_count);
    report_put(p, "</dd>\n");
    (void)snprintf(text, sizeof text, _("any %u of these %zu"), f->need, f->keeper_count);
    put_row(p, _("enough to restore"), text);
    if (f->host != NULL)
        put_row(p, _("machine"), f->host);
    if (f->from != NULL)
        put_row(p, _("card was at"), f->from);
    (void)snprintf(text, sizeof text, "Safelight %s", f->version);
    put_row(p, _("written by"), text);
    report_put(p, "</dl>\n");
}

static void put_remarks(struct report_pen *p, const struct sl_report_facts *f)
{
    if (f->remark_count == 0)
        return;
    report_html_between(p, "<section class=\"said\">\n<h2>", _("Remarks on the card"),
                        "</h2>\n<ul>\n");
    for (size_t i = 0; i < f->remark_count; i++)
        report_html_between(p, "<li>", f->remarks[i], "</li>\n");
    report_put(p, "</ul>\n</section>\n");
}

void report_html_facts(struct report_pen *p, const struct sl_report_facts *f)
{
    put_sums(p, f);
    put_facts(p, f);
    put_remarks(p, f);
}

static void put_columns(struct report_pen *p, const struct report_place *at)
{
    report_html_clips_end(p, at);
    report_html_between(p, "<section>\n<h2>", _("What was on the card"),
                        "</h2>\n<table>\n<thead><tr>");
    report_html_between(p, "<th scope=\"col\">", _("name"), "</th>");
    report_html_between(p, "<th scope=\"col\">", _("size"), "</th>");
    report_html_between(p, "<th scope=\"col\">", _("last changed, UTC"), "</th></tr></thead>\n");
}

static void put_head(struct report_pen *p, const struct sl_report_facts *f)
{
    /* TRANSLATORS: the code of the language that this page is in */
    report_html_between(p, "<!DOCTYPE html>\n<html lang=\"", _("en"), "\" dir=\"");
    /* TRANSLATORS: "rtl" where the language is written from right to left, else "ltr" */
    report_html_between(p, "", _("ltr"), "\">\n<head>\n<meta charset=\"utf-8\">\n<title>");
    report_html_between(p, "", f->locker, "/");
    report_html_between(p, "", f->roll, "</title>\n");
    report_html_style(p, "");
    report_html_between(p, "</head>\n<body>\n<main>\n<header>\n<p class=\"kind\">",
                        _("Offload report"), "</p>\n");
    report_html_between(p, "<h1><bdi>", f->roll, "</bdi></h1>\n");
    report_html_between(p, "<p class=\"card\"><bdi>", f->card, "</bdi></p>\n</header>\n" PLACE);
    report_html_facts(p, f);
}

/* ---- the card ---- */

struct sl_view report_folder_of(struct sl_view path)
{
    const uint8_t *slash = memrchr(path.at, '/', path.len);

    return (struct sl_view){ path.at, slash != NULL ? (size_t)(slash - path.at) : 0 };
}

void report_html_folder(struct report_pen *p, struct report_place *at, struct sl_view path)
{
    if (path.len == 0) {
        report_html_sentence(p, _("top of the card"));
        return;
    }
    report_put(p, "<bdi dir=\"ltr\">");
    while (path.len > 0) {
        report_html_name(p, at, sl_view_until(&path, '/'));
        if (path.len > 0)
            report_put(p, "/<wbr>");
    }
    report_put(p, "</bdi>");
}

/* A number with its unit, or a date: in one piece also where all around it runs the other way. */
static void put_cell(struct report_pen *p, const char *text)
{
    report_put(p, "<td><bdi>");
    report_put(p, text);
    report_put(p, "</bdi></td>");
}

/* A folder stands above its files; again, where the walk comes back to it out of another. */
static void begin_folder(struct report_pen *p, struct report_place *at, struct sl_view path,
                         const char *time)
{
    report_put(p, at->in_folder ? "</tbody>\n<tbody>\n" : "<tbody>\n");
    report_put(p, "<tr><th colspan=\"2\" scope=\"rowgroup\">");
    report_html_folder(p, at, path);
    report_put(p, "</th>");
    put_cell(p, time);
    report_put(p, "</tr>\n");
    at->in_folder = true;
    at->folder.len = 0;
    if (p->rc == SL_OK)
        p->rc = sl_buf_put(&at->folder, path, p->err);
}

static void put_hashes(struct report_pen *p, const struct report_place *at,
                       const struct sl_report_item *i)
{
    report_put(p, "<tr class=\"sum\"><td colspan=\"3\"><span><bdi>");
    report_number(p, i->size);
    report_html_between(p, " ", N_("byte", "bytes", i->size), "</bdi></span>");
    for (size_t k = 0; k < at->hash_count; k++) {
        if (i->hashes[k] == NULL)
            continue;
        report_put(p, " <span>");
        report_put(p, at->hashes[k]);
        report_put(p, " ");
        report_put(p, i->hashes[k]);
        report_put(p, "</span>");
    }
    report_put(p, "</td></tr>\n");
}

static void put_file(struct report_pen *p, struct report_place *at, const struct sl_report_item *i)
{
    const struct sl_view folder = report_folder_of(i->path);
    const size_t skip = folder.len > 0 ? folder.len + 1 : 0;

    if (!at->in_folder || folder.len != at->folder.len ||
        (folder.len > 0 && memcmp(folder.at, at->folder.at, folder.len) != 0))
        begin_folder(p, at, folder, "");
    report_put(p, "<tr class=\"file\"><td>");
    report_html_name(p, at, (struct sl_view){ i->path.at + skip, i->path.len - skip });
    report_put(p, "</td>");
    put_cell(p, sl_amount_of(i->size).text);
    put_cell(p, report_when(i->mtime_s).text);
    report_put(p, "</tr>\n");
    put_hashes(p, at, i);
}

static void put_item(struct report_pen *p, struct report_place *at, const struct sl_report_item *i)
{
    if (at->items == 0)
        put_columns(p, at);
    if (!i->folder)
        put_file(p, at, i);
    else if (i->path.len != 1 || i->path.at[0] != '.') /* the card's own time is its mount's */
        begin_folder(p, at, i->path, report_when(i->mtime_s).text);
}

void report_html_files_end(struct report_pen *p, struct report_place *at)
{
    if (at->items == 0)
        put_columns(p, at);
    report_put(p, at->in_folder ? "</tbody>\n" : "");
    report_put(p, "</table>\n</section>\n<footer>\n");
    if (at->coded)
        report_html_between(
            p, "<p>",
            _("A code in a name, such as \\x0a, stands for a character that cannot be seen."),
            "</p>\n");
    report_html_between(p, "<p>",
                        _("This list says what was read from the card. Only the result of the "
                          "offload (its verdict) says whether the card may be formatted."),
                        "</p>\n</footer>\n");
}

static void put_end(struct report_pen *p, struct report_place *at)
{
    report_html_files_end(p, at);
    report_put(p, REPORT_HTML_END);
}

/* ---- the verdict ---- */

static size_t verdict_at(struct sl_view head)
{
    const uint8_t *place = memmem(head.at, head.len, PLACE, sizeof PLACE - 1);

    return place != NULL ? (size_t)(place - head.at) + sizeof PLACE - 1 : 0;
}

static void put_verdict(struct report_pen *p, struct sl_view head,
                        const struct sl_report_verdict *said)
{
    const struct sl_verdict *v = said->verdict;
    struct sl_verdict_line card = { 0 };
    bool any = false;

    (void)head;
    (v->kept ? sl_verdict_line_keep : sl_verdict_line_add)(&card, said->roll, v->safe);
    sl_verdict_line_conditions(&card, v->said_disks, &said->unplugged);
    /* A page from the vault may be in another language than who asks for a copy. */
    report_put(p, v->safe ? "<section class=\"said verdict safe\" lang=\""
                          : "<section class=\"said verdict\" lang=\"");
    report_html_between(p, "", _("en"), "\" dir=\"");
    report_html_between(p, "", _("ltr"), "\">\n");
    report_html_between(p, "<h2>", sl_verdict_line_text(&card, true).text, "</h2>\n");
    if (v->number[0] != '\0') {
        report_html_between(p, "<p>", _("Roll number"), ": <bdi>");
        report_html_between(p, "", v->number, "</bdi></p>\n");
    }
    report_html_between(p, "<p>", v->margin, "</p>\n");
    if (v->place[0] != '\0')
        report_html_between(p, "<p>", v->place, "</p>\n");
    if (v->reason_count > 0)
        report_html_between(p, "<h3>", _("Why the card is not safe"), "</h3>\n<ul>\n");
    for (unsigned i = 0; i < v->reason_count; i++)
        report_html_between(p, "<li>", v->reasons[i], "</li>\n");
    report_put(p, v->reason_count > 0 ? "</ul>\n" : "");
    for (unsigned i = 0; i < v->remark_count; i++) {
        if (report_has_said(said, v->remarks[i]))
            continue;
        if (!any)
            report_html_between(p, "<h3>", _("Remarks"), "</h3>\n<ul>\n");
        report_html_between(p, "<li>", v->remarks[i], "</li>\n");
        any = true;
    }
    report_put(p, any ? "</ul>\n" : "");
    if (said->proved_count > 0) {
        report_html_between(p, "<p>", _("Verified at"), ": ");
        put_keepers(p, said->proved, said->proved_count);
        report_put(p, "</p>\n");
    }
    report_put(p, "</section>\n");
}

const struct report_form report_html = { "html",  put_head,   put_item,
                                         put_end, verdict_at, put_verdict };
