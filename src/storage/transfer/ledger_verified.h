/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records which keepers' copies this home has verified, for status and for checks that reuse
 * earlier results. Only homes with the journal key record this: a write-only machine keeps no trace
 * of what it sent or when.
 */
#pragma once

#include "home/home.h"

/* Records that the keeper passed verification at the current time. Errors are ignored, so that no
 * operation fails because of this record. */
void sl_ledger_mark_keeper_verified(struct sl_home *h, const struct sl_vault *v,
                                    const struct sl_id *keeper);
/* Returns when the keeper last passed all verifications, by this machine's clock. Returns 0 if it
 * never did or the record is unreadable. */
int64_t sl_ledger_keeper_verified_time(struct sl_home *h, const struct sl_vault *v,
                                       const struct sl_id *keeper);

/* ---- per roll ---- */

struct sl_ledger_roll_record { /* bit i: keeper i of the vault; each keeper is in at most one set */
    uint32_t verified;         /* every pack was verified */
    uint32_t failed;           /* something is missing or altered */
    uint32_t pending;          /* all verified, except what waited in this home's spool */
    uint32_t on_card;          /* the keeper was on the card itself, so its copies do not count */
};
/* Updates a roll's record. Keepers in none of the sets keep their recorded state. An earlier
 * failure remains unless they were asked for the whole roll this time (`fully_checked`, which is
 * false when an offload resumes). A keeper marked as on the card stays so until an offload finds it
 * elsewhere, because a check cannot detect this. Errors are ignored. */
void sl_ledger_save_roll_keeper_states(struct sl_home *h, const struct sl_vault *v,
                                       const uint8_t last_part[SL_SHA256_BYTES],
                                       const struct sl_ledger_roll_record *update,
                                       bool fully_checked);
/* Returns a roll's record. If it is unreadable, no keeper counts as verified. */
struct sl_ledger_roll_record
sl_ledger_get_roll_keeper_states(struct sl_home *h, const struct sl_vault *v,
                                 const uint8_t last_part[SL_SHA256_BYTES]);
/* Like sl_ledger_get_roll_keeper_states(), for looking up many rolls in a row. It may miss what
 * other processes write meanwhile. */
struct sl_ledger_roll_record
sl_ledger_get_roll_keeper_states_cached(struct sl_home *h, const struct sl_vault *v,
                                        const uint8_t last_part[SL_SHA256_BYTES]);
/* Call this before an object leaves the spool that its keeper only accepted, or returned only from
 * memory. From then on, an empty spool does not imply that this keeper's copies were verified. */
sl_rc sl_ledger_mark_unverified_send(struct sl_home *h, const struct sl_vault *v,
                                     const struct sl_id *keeper, struct sl_err *err);
bool sl_ledger_has_unverified_send(struct sl_home *h, const struct sl_vault *v,
                                   const struct sl_id *keeper);
