/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies the journal to a new set of disks, and closes the sets before it (DEED-35, DEED-36).
 */
#pragma once

#include <safelight.h>

#include "production/production.h"

struct sl_set_run {
    struct sl *sl;
    struct sl_production prod;
    struct sl_journal *journal;
    unsigned set; /* the new set */
    struct sl_set_report *report;
};
void sl_set_run_clear(struct sl_set_run *run);

/* Lists the keepers again. No entry is copied between them, because copies must be compared
 * first. */
sl_rc sl_close_set_reload(struct sl_set_run *run, struct sl_err *err);
/* Gives the report the set's number and the keepers' names. */
void sl_close_set_begin_report(struct sl_set_run *run);
/* Copies the entries of all connected keepers to the connected keepers of the new set. */
sl_rc sl_close_set_copy_entries(struct sl_set_run *run, struct sl_err *err);
/* Does as much of the closing as the connected disks allow, and reports what is left. */
sl_rc sl_close_set_advance(struct sl_set_run *run, struct sl_err *err);
