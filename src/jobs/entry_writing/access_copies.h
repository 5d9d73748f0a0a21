/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks which keepers lack this person's recovery record, or a grant by or to this person
 * (ARREST-10). No bundle encloses these entries, so a disk that missed one does not get it with the
 * next card. In a mask, bit i is keeper i.
 */
#pragma once

#include "production/production.h"

struct sl_access_gaps {
    uint32_t recovery_record, grant;
};

/* Records that these keepers did not get a session with such an entry. */
void sl_access_copies_note_lacking(struct sl_home *home, const struct sl_vault *v,
                                   const uint8_t session[SL_SESSION_BYTES], uint32_t keepers);
/* Records what the keepers that answer have now. Returns the gaps of all keepers, as last seen. */
struct sl_access_gaps sl_access_copies_update(struct sl_home *home, const struct sl_journal *j);
/* Names the keepers, if there are any. `kind` is SL_ENTRY_RECOVERY_RECORD or SL_ENTRY_GRANT. */
void sl_access_copies_warn(struct sl *sl, const struct sl_vault *v, uint32_t kind,
                           uint32_t keepers);

struct sl_unspread_revocations {
    char names[200];
    uint32_t keepers;   /* those that are needed; 0: every revocation has reached enough */
    uint32_t cancelled; /* the cancelled keepers at which one is not seen now */
};
/* Does the same as sl_access_copies_update() for this person's revocations (ASK-4). */
struct sl_unspread_revocations sl_access_copies_update_revocations(struct sl_home *home,
                                                                   const struct sl_journal *j);
/* Calls that function, and warns if keepers are needed. */
void sl_access_copies_warn_of_revocations(struct sl *sl, struct sl_home *home,
                                          const struct sl_journal *j);
/* Warns likewise of a revocation that was written after `j` was loaded. */
void sl_access_copies_warn_of_new_revocation(struct sl *sl, const struct sl_journal *j,
                                             const char *name, uint32_t lacking);
