/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a key folder can know about its production right now: the journal at the reachable keepers,
 * the entries that it remembers, and which keepers were unreachable. A command needs this state to
 * get a recipient (lockers/recipients.h).
 */
#pragma once

#include "production/production.h"

struct sl_production_state {
    struct sl_production *prod;
    /* Owned; a caller may take it. NULL for a write-only key, or if no keeper answered. */
    struct sl_journal *journal;
    struct sl_journal *remembered; /* owned; only if `journal` could not be loaded */
    struct sl_journal *known;      /* whichever of the two exists, or NULL */
    uint32_t unreachable;          /* bit i: keeper i did not answer; it may be marked lost */
    bool complete;                 /* every keeper answered, and no entry is known to be missing */
    struct sl_err load_error;      /* why `journal` could not be loaded */
};

void sl_production_state_clear(struct sl_production_state *s);
/* Returns the state for a command that has called sl_production_sync_journal() to select
 * rolls or testimony. It borrows the journal, and needs no clearing. */
struct sl_production_state sl_production_state_of(struct sl_production *prod, struct sl_journal *j);

/* Warns if so many keepers are unreachable that a whole seizure could be recorded only there. */
void sl_production_warn_unreachable(struct sl *sl, const struct sl_production_state *s);

struct sl_keeper_names {
    char text[140];
};
/* Lists the keepers in the mask as 'a', 'b'. A list that is too long ends with dots. */
struct sl_keeper_names sl_production_list_keeper_names(const struct sl_vault *v, uint32_t keepers);
