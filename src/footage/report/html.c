/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the report as one HTML page: what was offloaded, from which type of card, when, and every
 * file. The page has no scripts or external URLs, so it opens anywhere and makes no network
 * requests.
 *
 * Every name is isolated with <bdi>, so that right-to-left text does not reorder its surroundings.
 * Invisible characters appear as escape codes (sl_message_escape()) in a different colour.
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

#define VERDICT_MARKER "<!--verdict-->\n"

/* ---- writing the HTML report's header, totals and offload details ---- */

void report_html_put_style(struct report_writer *w, const char *extra_css)
{
    const struct sl_view style[] = { sl_view_of(report_style), sl_view_of(extra_css) };
    uint8_t hash[SL_SHA256_BYTES];
    char text[SL_BASE64_PADDED_LEN(SL_SHA256_BYTES) + 1] = { 0 };

    sl_sha256_of_pieces(style, 2, hash);
    (void)sl_base64_encode_padded((struct sl_view){ hash, sizeof hash }, text);
    report_put_raw(w, "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
                      "base-uri 'none'; form-action 'none'; img-src data:; style-src 'sha256-");
    report_put_raw(w, text);
    report_put_raw(w, "'\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<style>");
    report_put_raw(w, report_style);
    report_put_raw(w, extra_css);
    report_put_raw(w, "</style>\n");
}

static void put_total(struct report_writer *w, const char *number, const char *label)
{
    report_html_put_between(w, "<li><b><bdi>", number, "</bdi></b> ");
    report_html_put_between(w, "", label, "</li>\n");
}

void report_html_put_count(struct report_writer *w, uint64_t count, const char *label)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, count);
    put_total(w, text, label);
}

static void put_totals(struct report_writer *w, const struct sl_report_facts *f)
{
    report_put_raw(w, "<ul class=\"sums\">\n");
    if (f->clips > 0)
        report_html_put_count(w, f->clips, N_("clip", "clips", f->clips));
    report_html_put_count(w, f->files, N_("file", "files", f->files));
    report_html_put_count(w, f->folders, N_("folder", "folders", f->folders));
    put_total(w, sl_amount_format_bytes(f->bytes).text, _("in all"));
    report_put_raw(w, "</ul>\n");
}

static void put_labelled_value(struct report_writer *w, const char *label, const char *value)
{
    report_html_put_between(w, "<dt>", label, "</dt>");
    report_html_put_between(w, "<dd><bdi>", value, "</bdi></dd>\n");
}

static void put_keeper_names(struct report_writer *w, const char *const *names, size_t count)
{
    for (size_t i = 0; i < count; i++)
        report_html_put_between(w, i > 0 ? ", <bdi>" : "<bdi>", names[i], "</bdi>");
}

static void put_offload_details(struct report_writer *w, const struct sl_report_facts *f)
{
    char text[96];

    report_put_raw(w, "<dl>\n");
    (void)snprintf(text, sizeof text, _("%s UTC"), report_format_time(f->started_s).text);
    put_labelled_value(w, _("begun"), text);
    (void)snprintf(text, sizeof text, "%" PRIu64 " %s", f->bytes, N_("byte", "bytes", f->bytes));
    put_labelled_value(w, _("size"), text);
    report_html_put_between(w, "<dt>", _("sent to"), "</dt><dd>");
    put_keeper_names(w, f->keepers, f->keeper_count);
    report_put_raw(w, "</dd>\n");
    (void)snprintf(text, sizeof text, _("any %u of these %zu"), f->need, f->keeper_count);
    put_labelled_value(w, _("enough to restore"), text);
    if (f->host != NULL)
        put_labelled_value(w, _("machine"), f->host);
    if (f->card_path != NULL)
        put_labelled_value(w, _("card was at"), f->card_path);
    (void)snprintf(text, sizeof text, "Safelight %s", f->version);
    put_labelled_value(w, _("written by"), text);
    report_put_raw(w, "</dl>\n");
}

static void put_remarks(struct report_writer *w, const struct sl_report_facts *f)
{
    if (f->remark_count == 0)
        return;
    report_html_put_between(w, "<section class=\"said\">\n<h2>", _("Remarks on the card"),
                            "</h2>\n<ul>\n");
    for (size_t i = 0; i < f->remark_count; i++)
        report_html_put_between(w, "<li>", f->remarks[i], "</li>\n");
    report_put_raw(w, "</ul>\n</section>\n");
}

void report_html_put_facts(struct report_writer *w, const struct sl_report_facts *f)
{
    put_totals(w, f);
    put_offload_details(w, f);
    put_remarks(w, f);
}

static void begin_file_table(struct report_writer *w, const struct report_state *state)
{
    report_html_end_clips(w, state);
    report_html_put_between(w, "<section>\n<h2>", _("What was on the card"),
                            "</h2>\n<table>\n<thead><tr>");
    report_html_put_between(w, "<th scope=\"col\">", _("name"), "</th>");
    report_html_put_between(w, "<th scope=\"col\">", _("size"), "</th>");
    report_html_put_between(w, "<th scope=\"col\">", _("last changed, UTC"),
                            "</th></tr></thead>\n");
}

static void put_html_head(struct report_writer *w, const struct sl_report_facts *f)
{
    /* TRANSLATORS: the code of the language that this page is in */
    report_html_put_between(w, "<!DOCTYPE html>\n<html lang=\"", _("en"), "\" dir=\"");
    /* TRANSLATORS: "rtl" where the language is written from right to left, else "ltr" */
    report_html_put_between(w, "", _("ltr"), "\">\n<head>\n<meta charset=\"utf-8\">\n<title>");
    report_html_put_between(w, "", f->locker, "/");
    report_html_put_between(w, "", f->roll, "</title>\n");
    report_html_put_style(w, "");
    report_html_put_between(w, "</head>\n<body>\n<main>\n<header>\n<p class=\"kind\">",
                            _("Offload report"), "</p>\n");
    report_html_put_between(w, "<h1><bdi>", f->roll, "</bdi></h1>\n");
    report_html_put_between(w, "<p class=\"card\"><bdi>", f->card,
                            "</bdi></p>\n</header>\n" VERDICT_MARKER);
    report_html_put_facts(w, f);
}

/* ---- writing the HTML table of the card's files ---- */

struct sl_view report_parent_folder(struct sl_view path)
{
    const uint8_t *slash = memrchr(path.at, '/', path.len);

    return (struct sl_view){ path.at, slash != NULL ? (size_t)(slash - path.at) : 0 };
}

void report_html_put_folder_path(struct report_writer *w, struct report_state *state,
                                 struct sl_view path)
{
    if (path.len == 0) {
        report_html_put_escaped(w, _("top of the card"));
        return;
    }
    report_put_raw(w, "<bdi dir=\"ltr\">");
    while (path.len > 0) {
        report_html_put_file_name(w, state, sl_view_until(&path, '/'));
        if (path.len > 0)
            report_put_raw(w, "/<wbr>");
    }
    report_put_raw(w, "</bdi>");
}

/* Writes a size or a date. The <bdi> element keeps its parts in order on a right-to-left page. */
static void put_table_cell(struct report_writer *w, const char *text)
{
    report_put_raw(w, "<td><bdi>");
    report_put_raw(w, text);
    report_put_raw(w, "</bdi></td>");
}

/* Writes a folder's heading above its files. The heading is repeated when the listing returns from
 * a subfolder. */
static void put_folder_heading(struct report_writer *w, struct report_state *state,
                               struct sl_view path, const char *time)
{
    report_put_raw(w, state->in_folder ? "</tbody>\n<tbody>\n" : "<tbody>\n");
    report_put_raw(w, "<tr><th colspan=\"2\" scope=\"rowgroup\">");
    report_html_put_folder_path(w, state, path);
    report_put_raw(w, "</th>");
    put_table_cell(w, time);
    report_put_raw(w, "</tr>\n");
    state->in_folder = true;
    state->folder.len = 0;
    if (w->rc == SL_OK)
        w->rc = sl_buf_put(&state->folder, path, w->err);
}

static void put_file_details_row(struct report_writer *w, const struct report_state *state,
                                 const struct sl_report_item *item)
{
    report_put_raw(w, "<tr class=\"sum\"><td colspan=\"3\"><span><bdi>");
    report_put_number(w, item->size);
    report_html_put_between(w, " ", N_("byte", "bytes", item->size), "</bdi></span>");
    for (size_t k = 0; k < state->hash_count; k++) {
        if (item->hashes[k] == NULL)
            continue;
        report_put_raw(w, " <span>");
        report_put_raw(w, state->hashes[k]);
        report_put_raw(w, " ");
        report_put_raw(w, item->hashes[k]);
        report_put_raw(w, "</span>");
    }
    report_put_raw(w, "</td></tr>\n");
}

static void put_file_rows(struct report_writer *w, struct report_state *state,
                          const struct sl_report_item *item)
{
    const struct sl_view folder = report_parent_folder(item->path);
    const size_t skip = folder.len > 0 ? folder.len + 1 : 0;

    if (!state->in_folder || folder.len != state->folder.len ||
        (folder.len > 0 && memcmp(folder.at, state->folder.at, folder.len) != 0))
        put_folder_heading(w, state, folder, "");
    report_put_raw(w, "<tr class=\"file\"><td>");
    report_html_put_file_name(w, state,
                              (struct sl_view){ item->path.at + skip, item->path.len - skip });
    report_put_raw(w, "</td>");
    put_table_cell(w, sl_amount_format_bytes(item->size).text);
    put_table_cell(w, report_format_time(item->mtime_s).text);
    report_put_raw(w, "</tr>\n");
    put_file_details_row(w, state, item);
}

static void put_html_item(struct report_writer *w, struct report_state *state,
                          const struct sl_report_item *item)
{
    if (state->items == 0)
        begin_file_table(w, state);
    if (!item->is_folder)
        put_file_rows(w, state, item);
    else if (item->path.len != 1 || item->path.at[0] != '.')
        /* The condition skips the card's root, whose time is only the time of mounting. */
        put_folder_heading(w, state, item->path, report_format_time(item->mtime_s).text);
}

void report_html_end_table_with_notes(struct report_writer *w, struct report_state *state)
{
    if (state->items == 0)
        begin_file_table(w, state);
    report_put_raw(w, state->in_folder ? "</tbody>\n" : "");
    report_put_raw(w, "</table>\n</section>\n<footer>\n");
    if (state->has_escape_codes)
        report_html_put_between(
            w, "<p>",
            _("A code in a name, such as \\x0a, stands for a character that cannot be seen."),
            "</p>\n");
    report_html_put_between(w, "<p>",
                            _("This list says what was read from the card. Only the result of the "
                              "offload (its verdict) says whether the card may be formatted."),
                            "</p>\n</footer>\n");
}

static void put_footer(struct report_writer *w, struct report_state *state)
{
    report_html_end_table_with_notes(w, state);
    report_put_raw(w, REPORT_HTML_END);
}

/* ---- inserting the verdict ---- */

static size_t find_verdict_offset(struct sl_view header)
{
    const uint8_t *marker =
        memmem(header.at, header.len, VERDICT_MARKER, sizeof VERDICT_MARKER - 1);

    return marker != NULL ? (size_t)(marker - header.at) + sizeof VERDICT_MARKER - 1 : 0;
}

static void put_verdict_as_html(struct report_writer *w, struct sl_view header,
                                const struct sl_report_verdict *verdict_info)
{
    const struct sl_verdict *v = verdict_info->verdict;
    struct sl_verdict_line line = { 0 };
    bool has_remarks = false;

    (void)header;
    (v->kept ? sl_verdict_line_add_folder : sl_verdict_line_add_card)(&line, verdict_info->roll,
                                                                      v->safe || v->kept);
    sl_verdict_line_add_conditions(&line, v->declared_disks, &verdict_info->unplugged);
    /* The verdict declares its own language, because the stored page may be in another language
     * than the user's. */
    report_put_raw(w, v->safe ? "<section class=\"said verdict safe\" lang=\""
                              : "<section class=\"said verdict\" lang=\"");
    report_html_put_between(w, "", _("en"), "\" dir=\"");
    report_html_put_between(w, "", _("ltr"), "\">\n");
    report_html_put_between(w, "<h2>", sl_verdict_line_build_text(&line, true).text, "</h2>\n");
    if (v->number[0] != '\0') {
        report_html_put_between(w, "<p>", _("Roll number"), ": <bdi>");
        report_html_put_between(w, "", v->number, "</bdi></p>\n");
    }
    report_html_put_between(w, "<p>", v->margin, "</p>\n");
    if (v->raid_note[0] != '\0')
        report_html_put_between(w, "<p>", v->raid_note, "</p>\n");
    if (v->reason_count > 0)
        report_html_put_between(w, "<h3>", _("Why the card is not safe"), "</h3>\n<ul>\n");
    for (unsigned i = 0; i < v->reason_count; i++)
        report_html_put_between(w, "<li>", v->reasons[i], "</li>\n");
    report_put_raw(w, v->reason_count > 0 ? "</ul>\n" : "");
    for (unsigned i = 0; i < v->remark_count; i++) {
        if (report_already_has_remark(verdict_info, v->remarks[i]))
            continue;
        if (!has_remarks)
            report_html_put_between(w, "<h3>", _("Remarks"), "</h3>\n<ul>\n");
        report_html_put_between(w, "<li>", v->remarks[i], "</li>\n");
        has_remarks = true;
    }
    report_put_raw(w, has_remarks ? "</ul>\n" : "");
    if (verdict_info->verified_count > 0) {
        report_html_put_between(w, "<p>", _("Verified at"), ": ");
        put_keeper_names(w, verdict_info->verified_keepers, verdict_info->verified_count);
        report_put_raw(w, "</p>\n");
    }
    report_put_raw(w, "</section>\n");
}

const struct report_format_ops report_html = {
    "html", put_html_head, put_html_item, put_footer, find_verdict_offset, put_verdict_as_html
};
