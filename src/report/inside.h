/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the kinds of reports share: a pen that writes on until something fails, and the table of
 * functions that each kind fills. Seen by this room only.
 */
#pragma once

#include "report/report.h"

/* After the first failure it writes nothing more, and `rc` says what that was. */
struct report_pen {
    struct sl_buf *out;
    struct sl_err *err;
    sl_rc rc;
};

void report_bytes(struct report_pen *p, struct sl_view bytes);
void report_put(struct report_pen *p, const char *text);
void report_number(struct report_pen *p, uint64_t number);

/* "2026-11-28 08:09:01", in UTC; the plain number of seconds where the year has not four digits. */
struct report_when {
    char text[32];
};
struct report_when report_when(int64_t seconds);

/* The same for what a person reads: without half a character at its end; refused where it is no
 * UTF-8. */
struct sl_view report_sentence(struct report_pen *p, const char *text);

/* What a report remembers from one item to the next. */
struct report_place {
    const char *const *hashes;
    size_t hash_count;
    uint64_t items;       /* written so far */
    struct sl_buf folder; /* whose files are being listed */
    uint64_t clips;       /* shown so far */
    bool pictures;        /* one of them has one */
    bool in_folder;
    bool coded; /* a name had characters that cannot be seen */
};

struct report_form {
    const char *word;
    void (*head)(struct report_pen *p, const struct sl_report_facts *f);
    void (*item)(struct report_pen *p, struct report_place *at, const struct sl_report_item *i);
    void (*end)(struct report_pen *p, struct report_place *at);
    /* Where in `head` the verdict goes; 0 where this is no such report. */
    size_t (*verdict_at)(struct sl_view head);
    void (*verdict)(struct report_pen *p, struct sl_view head,
                    const struct sl_report_verdict *said);
};

extern const struct report_form report_html, report_csv, report_json;

/* Whether the report itself has this remark of the verdict. */
bool report_has_said(const struct sl_report_verdict *said, const char *remark);

/* Without it Excel reads a table in the machine's code page. */
#define REPORT_CSV_MARK "\xef\xbb\xbf"

/* A picture of the page begins so, and ends with the next '>'. Nothing else in it does: every '<'
 * of a name is escaped. */
#define REPORT_PICTURE "<img"
void report_html_clip(struct report_pen *p, struct report_place *at, const struct sl_report_clip *c,
                      struct sl_view jpeg);
void report_html_clips_end(struct report_pen *p, const struct report_place *at);

/* The style sheet of the page. */
extern const char report_style[];

/* A sentence in the page, escaped; between two pieces of markup. */
void report_html_sentence(struct report_pen *p, const char *sentence);
void report_html_between(struct report_pen *p, const char *before, const char *sentence,
                         const char *after);
/* One component of a path, of any bytes, isolated from what is written around it. */
void report_html_name(struct report_pen *p, struct report_place *at, struct sl_view name);
/* The folder that a path lies in, empty at the top of the card; and that in the page. */
struct sl_view report_folder_of(struct sl_view path);
void report_html_folder(struct report_pen *p, struct report_place *at, struct sl_view path);
