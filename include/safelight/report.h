/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: the options and the files of a report. Include safelight.h, not this file.
 */
#ifndef SAFELIGHT_REPORT_H
#define SAFELIGHT_REPORT_H

#include <safelight.h>

struct sl_report_get {
    struct sl_home_at at;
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

#endif
