/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Helpers shared by the report formats: an output writer that keeps its first error, and the table
 * of functions that each format implements. Internal to this module.
 */
#pragma once

#include "report/report.h"
#include "report/set.h"

/* An output writer. After the first failure it writes nothing more, and `rc` holds the error. */
struct report_writer {
    struct sl_buf *out;
    struct sl_err *err;
    sl_rc rc;
};

void report_put_bytes(struct report_writer *w, struct sl_view bytes);
void report_put_raw(struct report_writer *w, const char *text);
void report_put_number(struct report_writer *w, uint64_t number);

/* A time as "2026-11-28 08:09:01" in UTC, or as a number of seconds if the year does not have four
 * digits. */
struct report_time_text {
    char text[32];
};
struct report_time_text report_format_time(int64_t seconds);

/* Returns a sentence without any truncated character at its end. Fails the writer if it is not
 * UTF-8. */
struct sl_view report_drop_partial_char_check_utf8(struct report_writer *w, const char *text);

/* The state that a report keeps between items. */
struct report_state {
    const char *const *hashes;
    size_t hash_count;
    const char *roll;     /* the roll's path, in a report on several rolls; otherwise NULL */
    uint64_t items;       /* items written so far */
    struct sl_buf folder; /* the folder whose files are being listed */
    uint64_t clips;       /* clips written so far */
    bool has_thumbnails;
    bool in_folder;
    bool has_escape_codes; /* a name contained invisible characters */
};

struct report_format_ops {
    const char *name;
    void (*put_header)(struct report_writer *w, const struct sl_report_facts *f);
    void (*put_item)(struct report_writer *w, struct report_state *state,
                     const struct sl_report_item *item);
    void (*put_footer)(struct report_writer *w, struct report_state *state);
    /* Returns the offset in `header` at which the verdict is inserted, or 0 if this is not a report
     * in this format. */
    size_t (*find_verdict_offset)(struct sl_view header);
    void (*put_verdict)(struct report_writer *w, struct sl_view header,
                        const struct sl_report_verdict *verdict_info);
};

extern const struct report_format_ops report_html, report_csv, report_json;

/* Returns whether the report itself already contains this remark of the verdict. */
bool report_already_has_remark(const struct sl_report_verdict *verdict_info, const char *remark);

/* The UTF-8 byte order mark. Without it, Excel reads CSV in the machine's code page. */
#define REPORT_CSV_BOM "\xef\xbb\xbf"

/* Each picture in the page begins with this text and ends at the next '>'. The text occurs nowhere
 * else, because every '<' in a name is escaped. */
#define REPORT_IMG_TAG "<img"
void report_html_put_clip(struct report_writer *w, struct report_state *state,
                          const struct sl_report_clip *c, struct sl_view jpeg);
void report_html_end_clips(struct report_writer *w, const struct report_state *state);

/* The style sheet of the page. */
extern const char report_style[];

/* Write an escaped sentence to the page, either alone or between two pieces of markup. */
void report_html_put_escaped(struct report_writer *w, const char *sentence);
void report_html_put_between(struct report_writer *w, const char *markup_before,
                             const char *sentence, const char *markup_after);
/* Writes one path component, of any bytes, isolated from the direction of the surrounding text. */
void report_html_put_file_name(struct report_writer *w, struct report_state *state,
                               struct sl_view name);
/* report_parent_folder() returns the folder part of a path, which is empty in the card's root.
 * report_html_put_folder_path() writes it to the page. */
struct sl_view report_parent_folder(struct sl_view path);
void report_html_put_folder_path(struct report_writer *w, struct report_state *state,
                                 struct sl_view path);

/* These functions write the parts that a roll's page and a set's page share. `extra_css` is added
 * to the style sheet. */
#define REPORT_HTML_END "</main>\n</body>\n</html>\n"
void report_html_put_style(struct report_writer *w, const char *extra_css);
void report_html_put_count(struct report_writer *w, uint64_t count, const char *label);
void report_html_put_facts(struct report_writer *w, const struct sl_report_facts *f);
void report_html_end_table_with_notes(struct report_writer *w, struct report_state *state);

/* ---- a set of rolls ---- */

struct report_section { /* one roll */
    const struct sl_report_set_member *member;
    const struct sl_report_facts *facts; /* NULL if its files are not listed */
    const char *verdict_line;            /* its verdict in one line, with the conditions */
    uint64_t index, clips;
};

struct report_set_format_ops {
    const struct report_format_ops *single; /* writes the items */
    void (*put_header)(struct report_writer *w, const struct sl_report_set_heading *h,
                       const struct sl_report_totals *t);
    void (*begin_roll)(struct report_writer *w, const struct report_section *s);
    void (*put_facts)(struct report_writer *w, const struct report_section *s);
    void (*end_roll)(struct report_writer *w, struct report_state *state,
                     const struct report_section *s);
    const char *footer;
};

extern const struct report_set_format_ops report_set_html, report_set_csv, report_set_json;

void report_html_put_overview_row(struct report_writer *w, const struct report_section *s);
void report_html_end_overview(struct report_writer *w);
