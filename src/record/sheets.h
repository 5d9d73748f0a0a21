/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What stands in an export to be looked at: a page that every browser prints, and a table. Both
 * only know what they are shown.
 */
#pragma once

#include <safelight/record.h>

#include "base/bytes.h"

struct sl_sheet_item { /* one text, as it is shown */
    const struct sl_record_line *line;
    unsigned adds_to;      /* the number of another one in this export; 0: to none */
    const char *dated;     /* the day since which two authorities know it, or "" */
    bool amended;          /* it has an addition that is not sorted yet */
    const char *unchecked; /* the day of a date that could not be verified, or "" */
};
struct sl_sheets {
    const struct sl_sheet_item *items; /* number i + 1 */
    size_t count;
    bool court;      /* the author's words and files; else summaries, and copies without metadata */
    bool incomplete; /* a withdrawal of consent may be unseen */
};
/* Where the folders of files lie. No authority has dated a copy: it is listed as unproved. */
#define SL_SHEET_FILES(court) ((court) ? "" : "copies/")
sl_rc sl_sheet_page(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err);
sl_rc sl_sheet_incomplete(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err);
sl_rc sl_sheet_table(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err);
/* The script by which a court checks dates: src/record/check.sh. */
extern const char sl_record_check_sh[];
/* What was done, in the person's language. */
const char *sl_sheet_act(const char *word, const char **code);
