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

static void put_set_warning(struct report_writer *w, const struct sl_report_set_heading *h,
                            const struct sl_report_totals *t)
{
    if (h->complete && t->unsafe_rolls == 0)
        return;
    report_put_raw(w, "<section class=\"verdict\">\n");
    if (t->unsafe_rolls > 0) {
        report_put_raw(w, "<h2>Rolls that are not known to be safe: ");
        report_put_number(w, t->unsafe_rolls);
        report_put_raw(w, "</h2>\n");
    }
    if (!h->complete)
        report_put_raw(w, "<h2>This report is incomplete</h2>\n");
    if (t->unread_rolls > 0) {
        report_put_raw(w, "<p>Rolls that could not be read: ");
        report_put_number(w, t->unread_rolls);
        report_put_raw(w, ". Their clips and files are not in the totals.</p>\n");
    }
    report_put_raw(w, "</section>\n");
}

static void put_totals(struct report_writer *w, const struct sl_report_totals *t)
{
    report_put_raw(w, "<ul class=\"sums\">\n");
    report_html_put_count(w, t->rolls, t->rolls == 1 ? "roll" : "rolls");
    report_html_put_count(w, t->clips, t->clips == 1 ? "clip" : "clips");
    report_html_put_count(w, t->files, t->files == 1 ? "file" : "files");
    report_html_put_between(w, "<li><b>", sl_amount_format_bytes(t->bytes).text,
                            "</b> in all</li>\n</ul>\n");
    if (t->repeated_files == 0)
        return;
    report_put_raw(
        w, "<p>A card that was offloaded again counts again. Repeated files in these totals: ");
    report_put_number(w, t->repeated_files);
    report_html_put_between(w, " (", sl_amount_format_bytes(t->repeated_bytes).text, ").</p>\n");
}

static void put_html_set_head(struct report_writer *w, const struct sl_report_set_heading *h,
                              const struct sl_report_totals *t)
{
    const char *title = h->day[0] != '\0' ? h->day : "Selected rolls";

    report_put_raw(w, "<!DOCTYPE html>\n<html lang=\"en\" dir=\"ltr\">\n<head>\n");
    report_html_put_between(w, "<meta charset=\"utf-8\">\n<title>", title, "</title>\n");
    report_html_put_style(w, STYLE);
    report_put_raw(w, "</head>\n<body>\n<main>\n<header>\n<p class=\"kind\">Offload report</p>\n");
    report_html_put_between(w, "<h1>", title, "</h1>\n");
    if (h->day[0] != '\0')
        report_html_put_between(w, "<p class=\"card\">Rolls stored on this day, in time zone ",
                                h->zone, "</p>\n");
    if (h->selection[0] != '\0')
        report_html_put_between(w, "<p class=\"card\">Only: <bdi>", h->selection, "</bdi></p>\n");
    report_put_raw(w, "</header>\n");
    put_set_warning(w, h, t);
    if (h->warning[0] != '\0')
        report_html_put_between(w, "<p class=\"no\">Warning: <bdi>", h->warning, "</bdi></p>\n");
    put_totals(w, t);
    report_put_raw(
        w, "<table class=\"rolls\">\n<thead><tr><th scope=\"col\">roll</th>"
           "<th scope=\"col\">clips</th><th scope=\"col\">files</th>"
           "<th scope=\"col\">size</th><th scope=\"col\">verdict</th></tr></thead>\n<tbody>\n");
}

static void put_unlisted_roll_note(struct report_writer *w, const struct sl_report_roll *roll)
{
    if (roll->problem != NULL)
        report_html_put_between(w, "<p class=\"no\"><b>Not read:</b> <bdi>", roll->why,
                                "</bdi></p>\n");
    else if (roll->proxies)
        report_put_raw(w, "<p class=\"in\">Proxy clips are not listed or counted.</p>\n");
}

void report_html_put_overview_row(struct report_writer *w, const struct report_section *s)
{
    const struct sl_report_roll *roll = &s->member->roll;

    report_put_raw(w, "<tr><td><a href=\"#roll-");
    report_put_number(w, s->index + 1);
    report_html_put_between(w, "\"><bdi>", roll->path, "</bdi></a>");
    report_html_put_between(w, "<p class=\"in\">", s->member->time, "</p></td><td>");
    if (s->facts != NULL) {
        report_put_number(w, s->clips);
        report_put_raw(w, "</td><td>");
        report_put_number(w, s->facts->files);
        report_html_put_between(w, "</td><td><bdi>", sl_amount_format_bytes(s->facts->bytes).text,
                                "</bdi>");
    } else {
        report_put_raw(w, "</td><td></td><td>");
    }
    report_put_raw(w, "</td><td><p dir=\"auto\" class=\"");
    report_put_raw(w, roll->verdict != NULL && roll->verdict->safe ? "yes" : "no");
    report_html_put_between(w, "\">", s->verdict_line, "</p>");
    put_unlisted_roll_note(w, roll);
    report_put_raw(w, "</td></tr>\n");
}

void report_html_end_overview(struct report_writer *w)
{
    report_put_raw(
        w, "</tbody>\n</table>\n<p class=\"in\">Never format a card because of this report: "
           "somebody may have shot on the card since.</p>\n");
}

static void put_roll_head(struct report_writer *w, const struct report_section *s)
{
    report_put_raw(w, "<article id=\"roll-");
    report_put_number(w, s->index + 1);
    report_html_put_between(w, "\">\n<h2><bdi>", s->member->roll.path, "</bdi></h2>\n");
    if (s->facts != NULL)
        report_html_put_between(w, "<p class=\"card\">Type of card: <bdi>", s->facts->card,
                                "</bdi></p>\n");
    put_unlisted_roll_note(w, &s->member->roll);
    if (s->member->verdict_info != NULL)
        report_html.put_verdict(w, (struct sl_view){ 0 }, s->member->verdict_info);
    else
        report_html_put_between(w, "<section class=\"verdict\" dir=\"auto\"><h2>", s->verdict_line,
                                "</h2></section>\n");
}

static void put_roll_facts(struct report_writer *w, const struct report_section *s)
{
    report_html_put_facts(w, s->facts);
}

static void end_roll_section(struct report_writer *w, struct report_state *state,
                             const struct report_section *s)
{
    if (s->facts != NULL)
        report_html_end_table_with_notes(w, state);
    report_put_raw(w, "</article>\n");
}

const struct report_set_format_ops report_set_html = { &report_html,     put_html_set_head,
                                                       put_roll_head,    put_roll_facts,
                                                       end_roll_section, REPORT_HTML_END };
