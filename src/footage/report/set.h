/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One report for a set of rolls: totals and an overview, then each roll with its own verdict
 * (docs/reference/report.md). Stored reports are parsed and written again, never pasted, so that
 * the writer of one roll cannot change what is shown about another. The totals come first, so the
 * text waits in a pager until the last roll has been added.
 */
#pragma once

#include <safelight.h>

#include "base/paged.h"
#include "report/report.h"

struct sl_report_set;

struct sl_report_set_member { /* one roll of the set */
    struct sl_report_roll roll;
    const char *time;                             /* `roll.stored_s` in local time, or "" */
    const struct sl_report_verdict *verdict_info; /* NULL if it has no verdict */
};

struct sl_report_set_heading {
    const char *day; /* "2027-01-31", or "" */
    const char *zone;
    const char *selection; /* the user's arguments, or "" */
    const char *warning;   /* why rolls may be absent, or "" */
    bool complete;
};

/* `pager` must outlive the set. The caller owns *ret. */
sl_rc sl_report_set_new(struct sl_pager *pager, const bool enabled[SL_REPORT_FORMATS],
                        bool pictures, struct sl_report_set **ret, struct sl_err *err);
void sl_report_set_free(struct sl_report_set *s);
SL_OWNED(report_set)

/* Passes a piece of the next roll's stored report. */
sl_rc sl_report_set_buffer_roll_report(struct sl_report_set *s, enum sl_report_format format,
                                       struct sl_view text, struct sl_err *err);
/* Adds a roll. Its stored report is used unless it has a problem or holds proxy clips. Returns
 * SL_E_BROKEN, and adds nothing, if that report is malformed. */
sl_rc sl_report_set_add_roll(struct sl_report_set *s, const struct sl_report_set_member *member,
                             struct sl_err *err);
/* Writes the report in each wanted format. Call it once. */
sl_rc sl_report_set_write(struct sl_report_set *s, const struct sl_report_set_heading *heading,
                          const struct sl_report_receiver *receiver, struct sl_report_totals *ret,
                          struct sl_err *err);
