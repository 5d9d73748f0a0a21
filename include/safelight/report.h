/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Part of the public face (safelight.h): the report of a roll, out of the vault. Include
 * safelight.h, not this.
 */
#ifndef SAFELIGHT_REPORT_H
#define SAFELIGHT_REPORT_H

#include <safelight.h>

struct sl_report_get {
    struct sl_home_at at;
    const char *roll; /* "camera/A001" */
    const char *kind; /* "html", "csv", "json", "xlsx"; NULL: all with `out`, else "html" */
    const char *out;  /* folder; NULL: standard output gets one kind */
    bool one_thread;
    bool pictures; /* the page keeps those of its clips */
};
struct sl_report_got {
    unsigned count; /* files written */
    char files[4][4097];
    struct sl_verdict verdict; /* that stands in them */
};
/* Take the report of a roll out of the vault and put in the verdict as `status ROLL` has it now. A
 * file gets its name when it is whole, and never one that is taken. SL_E_MISSING: there is no such
 * roll, or it has no report (it is not whole, or of an earlier version). */
sl_rc sl_report_fetch(struct sl *sl, const struct sl_report_get *job, struct sl_report_got *ret,
                      struct sl_err *err);

#endif
