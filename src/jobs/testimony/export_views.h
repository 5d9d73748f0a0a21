/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The human-readable part of an export: a printable HTML page and a CSV table. Both use only the
 * data that is passed to them.
 */
#pragma once

#include <safelight/record.h>

#include "base/bytes.h"

struct sl_sheet_item { /* one testimony, as it is shown */
    const struct sl_record_line *line;
    unsigned adds_to;  /* the number, in this export, of the testimony that it adds to; 0: none */
    const char *dated; /* the day by which two timestamp authorities had signed it, or "" */
    bool amended;      /* it has an addition that is not reviewed yet */
    const char *unchecked; /* the day of a timestamp that could not be verified, or "" */
};
struct sl_sheets {
    const struct sl_sheet_item *items; /* items[i] is number i + 1 */
    size_t count;
    /* the author's own text and files; otherwise summaries, and copies without metadata */
    bool court;
    bool incomplete; /* a withdrawal of consent may have been missed */
};
/* The path prefix of the attachment folders. Copies have no timestamp, so they are listed as
 * unproved. */
#define SL_SHEET_FILES(court) ((court) ? "" : "copies/")
sl_rc sl_sheet_page(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err);
sl_rc sl_sheet_incomplete(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err);
sl_rc sl_sheet_table(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err);
/* The script with which a court verifies the timestamps: src/jobs/testimony/check.sh. */
extern const char sl_record_check_sh[];
/* The description of an act (kind of abuse), in the user's language. */
const char *sl_sheet_act(const char *word, const char **code);
