/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Helpers shared by the report formats: an output writer that keeps its first error, and the table
 * of functions that each format implements. Internal to this module.
 */
#pragma once

#include "report/report.h"
#include "report/set.h"

/* An output writer. After the first failure it writes nothing more, and `rc` holds the error. */
struct report_pen {
    struct sl_buf *out;
    struct sl_err *err;
    sl_rc rc;
};

void report_bytes(struct report_pen *p, struct sl_view bytes);
void report_put(struct report_pen *p, const char *text);
void report_number(struct report_pen *p, uint64_t number);

/* A time as "2026-11-28 08:09:01" in UTC, or as a number of seconds if the year does not have four
 * digits. */
struct report_when {
    char text[32];
};
struct report_when report_when(int64_t seconds);

/* Returns a sentence without any truncated character at its end. Fails the writer if it is not
 * UTF-8. */
struct sl_view report_sentence(struct report_pen *p, const char *text);

/* The state that a report keeps between items. */
struct report_place {
    const char *const *hashes;
    size_t hash_count;
    const char *roll;     /* its path in the report of a set; otherwise NULL */
    uint64_t items;       /* items written so far */
    struct sl_buf folder; /* the folder whose files are being listed */
    uint64_t clips;       /* clips written so far */
    bool pictures;        /* at least one clip has a thumbnail */
    bool in_folder;
    bool coded; /* a name contained invisible characters */
};

struct report_form {
    const char *word;
    void (*head)(struct report_pen *p, const struct sl_report_facts *f);
    void (*item)(struct report_pen *p, struct report_place *at, const struct sl_report_item *i);
    void (*end)(struct report_pen *p, struct report_place *at);
    /* Returns the offset in `head` at which the verdict is inserted, or 0 if this is not a report
     * in this format. */
    size_t (*verdict_at)(struct sl_view head);
    void (*verdict)(struct report_pen *p, struct sl_view head,
                    const struct sl_report_verdict *said);
};

extern const struct report_form report_html, report_csv, report_json;

/* Returns whether the report itself already contains this remark of the verdict. */
bool report_has_said(const struct sl_report_verdict *said, const char *remark);

/* The UTF-8 byte order mark. Without it, Excel reads CSV in the machine's code page. */
#define REPORT_CSV_MARK "\xef\xbb\xbf"

/* Each picture in the page begins with this text and ends at the next '>'. The text occurs nowhere
 * else, because every '<' in a name is escaped. */
#define REPORT_PICTURE "<img"
void report_html_clip(struct report_pen *p, struct report_place *at, const struct sl_report_clip *c,
                      struct sl_view jpeg);
void report_html_clips_end(struct report_pen *p, const struct report_place *at);

/* The style sheet of the page. */
extern const char report_style[];

/* Write an escaped sentence to the page, either alone or between two pieces of markup. */
void report_html_sentence(struct report_pen *p, const char *sentence);
void report_html_between(struct report_pen *p, const char *before, const char *sentence,
                         const char *after);
/* Writes one path component, of any bytes, isolated from the direction of the surrounding text. */
void report_html_name(struct report_pen *p, struct report_place *at, struct sl_view name);
/* report_folder_of() returns the folder part of a path, which is empty in the card's root.
 * report_html_folder() writes it to the page. */
struct sl_view report_folder_of(struct sl_view path);
void report_html_folder(struct report_pen *p, struct report_place *at, struct sl_view path);

/* The parts of a roll's page that the page of a set has too. `more` is added to the style sheet. */
#define REPORT_HTML_END "</main>\n</body>\n</html>\n"
void report_html_style(struct report_pen *p, const char *more);
void report_html_count(struct report_pen *p, uint64_t count, const char *what);
void report_html_facts(struct report_pen *p, const struct sl_report_facts *f);
void report_html_files_end(struct report_pen *p, struct report_place *at);

/* ---- a set of rolls ---- */

struct report_section { /* one roll */
    const struct sl_report_member *member;
    const struct sl_report_facts *facts; /* NULL if its files are not listed */
    const char *line;                    /* its verdict in one line, with the conditions */
    uint64_t index, clips;
};

struct report_set_form {
    const struct report_form *single; /* writes the items */
    void (*head)(struct report_pen *p, const struct sl_report_heading *h,
                 const struct sl_report_totals *t);
    void (*begin_roll)(struct report_pen *p, const struct report_section *s);
    void (*facts)(struct report_pen *p, const struct report_section *s);
    void (*end_roll)(struct report_pen *p, struct report_place *at, const struct report_section *s);
    const char *ending;
};

extern const struct report_set_form report_set_html, report_set_csv, report_set_json;

void report_html_overview_row(struct report_pen *p, const struct report_section *s);
void report_html_overview_end(struct report_pen *p);
