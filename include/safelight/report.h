/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: fetch a roll's report from the keepers. Include safelight.h, not this file.
 */
#ifndef SAFELIGHT_REPORT_H
#define SAFELIGHT_REPORT_H

#include <safelight.h>

struct sl_report_get {
    struct sl_home_at at;
    const char *roll; /* "camera/A001" */
    /* "html", "csv", "json", "xlsx"; NULL: all if `out` is set, otherwise "html" */
    const char *kind;
    const char *out; /* folder; NULL: write one kind to standard output */
    bool one_thread;
    bool pictures; /* keep the pictures of the clips in the HTML page */
};
struct sl_report_got {
    unsigned count; /* files written */
    char files[4][4097];
    struct sl_verdict verdict;     /* the verdict that appears in them */
    struct sl_unplugged unplugged; /* belongs to `verdict` */
};
/* Fetch a roll's report, and insert the current verdict as `status ROLL` gives it. A file gets its
 * final name only when it is complete, and never replaces an existing file. SL_E_MISSING: there is
 * no such roll, or it has no report because it is incomplete or was written by an earlier
 * version. */
sl_rc sl_report_fetch(struct sl *sl, const struct sl_report_get *job, struct sl_report_got *ret,
                      struct sl_err *err);

#endif
