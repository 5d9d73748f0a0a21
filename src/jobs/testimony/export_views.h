/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The human-readable part of an export: a printable HTML page and a CSV table. Both use only the
 * data that is passed to them.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"

struct sl_export_view_item { /* one testimony, as it is shown */
    const struct sl_testimony_line *line;
    unsigned adds_to; /* the number, in this export, of the testimony that it adds to; 0: none */
    const char *verified_day; /* the day by which two timestamp authorities had signed it, or "" */
    const char *unverified_day; /* the day of a timestamp that could not be verified, or "" */
};
struct sl_export_views {
    const struct sl_export_view_item *items; /* items[i] is number i + 1 */
    size_t count;
    /* the author's own text and files; otherwise summaries, and copies without metadata */
    bool for_court;
    bool incomplete; /* a withdrawal of consent may have been missed */
};
/* The path prefix of the attachment folders. Copies without metadata have no timestamp, so check.sh
 * lists them as unverified. */
#define SL_EXPORT_FILES_PREFIX(court) ((court) ? "" : "copies/")
sl_rc sl_export_view_write_html(const struct sl_export_views *views, struct sl_buf *out,
                                struct sl_err *err);
sl_rc sl_export_view_write_incomplete_notice(const struct sl_export_views *views,
                                             struct sl_buf *out, struct sl_err *err);
sl_rc sl_export_view_write_csv(const struct sl_export_views *views, struct sl_buf *out,
                               struct sl_err *err);
/* The script with which a court verifies the timestamps: src/jobs/testimony/check.sh. It is empty
 * in the app, whose exports have no script. */
extern const char sl_record_check_sh[];
/* The description of an act (kind of abuse), in the user's language. */
const char *sl_export_view_describe_abuse(const char *act_name, const char **code);
