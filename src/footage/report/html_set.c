/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the page for a set of rolls: totals and an overview, then a section for each roll. Its
 * labels are in English, like those of a stored report.
 */
#include "base/amount.h"
#include "report/internal.h"

static const char STYLE[] =
    "a{color:inherit}.no{color:var(--lamp)}.yes{color:var(--yes)}"
    ".rolls td{border-block-end:1px solid var(--line);padding-block:.5rem}"
    ".rolls td:first-child{min-width:7rem}.rolls a{font-weight:650}.rolls p{margin:0}"
    ".rolls tr>:last-child{white-space:normal;text-align:start;width:48%}"
    "article{margin-block-start:4rem;padding-block-start:1rem;"
    "border-block-start:3px solid var(--ink)}article>h2{font-size:1.9rem;margin:0}"
    "@media(max-width:36rem){.rolls tr>:nth-child(2),.rolls tr>:nth-child(3){display:none}}"
    "@media print{article{break-before:page;margin:0;border:0}}";

static void put_warnings(struct report_pen *p, const struct sl_report_heading *h,
                         const struct sl_report_totals *t)
{
    if (h->complete && t->unsafe_rolls == 0)
        return;
    report_put(p, "<section class=\"verdict\">\n");
    if (t->unsafe_rolls > 0) {
        report_put(p, "<h2>Rolls that are not known to be safe: ");
        report_number(p, t->unsafe_rolls);
        report_put(p, "</h2>\n");
    }
    if (!h->complete)
        report_put(p, "<h2>This report is incomplete</h2>\n");
    if (t->unread_rolls > 0) {
        report_put(p, "<p>Rolls that could not be read: ");
        report_number(p, t->unread_rolls);
        report_put(p, ". Their clips and files are not in the totals.</p>\n");
    }
    report_put(p, "</section>\n");
}

static void put_totals(struct report_pen *p, const struct sl_report_totals *t)
{
    report_put(p, "<ul class=\"sums\">\n");
    report_html_count(p, t->rolls, t->rolls == 1 ? "roll" : "rolls");
    report_html_count(p, t->clips, t->clips == 1 ? "clip" : "clips");
    report_html_count(p, t->files, t->files == 1 ? "file" : "files");
    report_html_between(p, "<li><b>", sl_amount_of(t->bytes).text, "</b> in all</li>\n</ul>\n");
    if (t->repeated_files == 0)
        return;
    report_put(p,
               "<p>A card that was offloaded again counts again. Repeated files in these totals: ");
    report_number(p, t->repeated_files);
    report_html_between(p, " (", sl_amount_of(t->repeated_bytes).text, ").</p>\n");
}

static void put_head(struct report_pen *p, const struct sl_report_heading *h,
                     const struct sl_report_totals *t)
{
    const char *title = h->day[0] != '\0' ? h->day : "Selected rolls";

    report_put(p, "<!DOCTYPE html>\n<html lang=\"en\" dir=\"ltr\">\n<head>\n");
    report_html_between(p, "<meta charset=\"utf-8\">\n<title>", title, "</title>\n");
    report_html_style(p, STYLE);
    report_put(p, "</head>\n<body>\n<main>\n<header>\n<p class=\"kind\">Offload report</p>\n");
    report_html_between(p, "<h1>", title, "</h1>\n");
    if (h->day[0] != '\0')
        report_html_between(p, "<p class=\"card\">Rolls stored on this day, in time zone ", h->zone,
                            "</p>\n");
    if (h->selection[0] != '\0')
        report_html_between(p, "<p class=\"card\">Only: <bdi>", h->selection, "</bdi></p>\n");
    report_put(p, "</header>\n");
    put_warnings(p, h, t);
    if (h->warning[0] != '\0')
        report_html_between(p, "<p class=\"no\">Warning: <bdi>", h->warning, "</bdi></p>\n");
    put_totals(p, t);
    report_put(p,
               "<table class=\"rolls\">\n<thead><tr><th scope=\"col\">roll</th>"
               "<th scope=\"col\">clips</th><th scope=\"col\">files</th>"
               "<th scope=\"col\">size</th><th scope=\"col\">verdict</th></tr></thead>\n<tbody>\n");
}

static void put_omission(struct report_pen *p, const struct sl_report_roll *roll)
{
    if (roll->problem != NULL)
        report_html_between(p, "<p class=\"no\"><b>Not read:</b> <bdi>", roll->why, "</bdi></p>\n");
    else if (roll->proxies)
        report_put(p, "<p class=\"in\">Proxy clips are not listed or counted.</p>\n");
}

void report_html_overview_row(struct report_pen *p, const struct report_section *s)
{
    const struct sl_report_roll *roll = &s->member->roll;

    report_put(p, "<tr><td><a href=\"#roll-");
    report_number(p, s->index + 1);
    report_html_between(p, "\"><bdi>", roll->path, "</bdi></a>");
    report_html_between(p, "<p class=\"in\">", s->member->time, "</p></td><td>");
    if (s->facts != NULL) {
        report_number(p, s->clips);
        report_put(p, "</td><td>");
        report_number(p, s->facts->files);
        report_html_between(p, "</td><td><bdi>", sl_amount_of(s->facts->bytes).text, "</bdi>");
    } else {
        report_put(p, "</td><td></td><td>");
    }
    report_put(p, "</td><td><p dir=\"auto\" class=\"");
    report_put(p, roll->verdict != NULL && roll->verdict->safe ? "yes" : "no");
    report_html_between(p, "\">", s->line, "</p>");
    put_omission(p, roll);
    report_put(p, "</td></tr>\n");
}

void report_html_overview_end(struct report_pen *p)
{
    report_put(p, "</tbody>\n</table>\n<p class=\"in\">Never format a card because of this report: "
                  "somebody may have shot on the card since.</p>\n");
}

static void begin_roll(struct report_pen *p, const struct report_section *s)
{
    report_put(p, "<article id=\"roll-");
    report_number(p, s->index + 1);
    report_html_between(p, "\">\n<h2><bdi>", s->member->roll.path, "</bdi></h2>\n");
    if (s->facts != NULL)
        report_html_between(p, "<p class=\"card\">Type of card: <bdi>", s->facts->card,
                            "</bdi></p>\n");
    put_omission(p, &s->member->roll);
    if (s->member->said != NULL)
        report_html.verdict(p, (struct sl_view){ 0 }, s->member->said);
    else
        report_html_between(p, "<section class=\"verdict\" dir=\"auto\"><h2>", s->line,
                            "</h2></section>\n");
}

static void put_facts(struct report_pen *p, const struct report_section *s)
{
    report_html_facts(p, s->facts);
}

static void end_roll(struct report_pen *p, struct report_place *at, const struct report_section *s)
{
    if (s->facts != NULL)
        report_html_files_end(p, at);
    report_put(p, "</article>\n");
}

const struct report_set_form report_set_html = { &report_html, put_head, begin_roll,
                                                 put_facts,    end_roll, REPORT_HTML_END };
