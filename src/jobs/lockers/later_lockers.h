/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Uses lockers that were created after setup: adds those that a command can read or names to the
 * open production, and decides which of them this home may write to. The journal alone never
 * decides that, so no entry can redirect anybody's footage (LATER-7).
 */
#pragma once

#include "production/production.h"

/* ---- Reading (later_lockers.c) ---- */

/* Notes which of the later lockers that this home writes to have reached enough keepers. */
void sl_later_lockers_update_readiness(struct sl_production *prod, struct sl_journal *j);
/* Does the same, after adding the later lockers that were granted to this person. Sets *changed if
 * more can be read: the journal must then be loaded again. */
sl_rc sl_later_lockers_add_granted(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                   bool *changed, struct sl_err *err);
/* Finds a locker by name like sl_vault_find_locker(), and adds it to the vault if only the home's
 * records or the journal have it. `j` may be NULL. With `for_request`, the home keeps it in its
 * table from now on, with its encrypted key, so that answers can be used without a keeper. */
sl_rc sl_later_lockers_resolve_name(struct sl_production *prod, struct sl_journal *j,
                                    const char *name, bool for_request, int *ret,
                                    struct sl_err *err);
/* Returns SL_E_REFUSED, with advice, if `name` is a later locker that is not in the vault, and
 * SL_E_USAGE if several have that name. Otherwise it returns SL_OK. `j` may be NULL. */
sl_rc sl_later_lockers_fail_if_locked(const struct sl_vault *v, const struct sl_journal *j,
                                      const char *name, struct sl_err *err);
bool sl_later_lockers_has_unlocked_replacement(const struct sl_vault *v, int old);
/* A locker's name includes its replacements (LATER-11). If `path` is a locker or a pattern for
 * rolls, this names those that this home cannot read. Returns whether rolls may be in them; the
 * command then does what it can, and ends with sl_later_lockers_fail_locked(). */
bool sl_later_lockers_warn_locked(struct sl *sl, const struct sl_journal *j, const char *path);
sl_rc sl_later_lockers_fail_locked(struct sl_err *err);

/* Decrypts the key in a GRANT entry for this person. The caller owns *ret. */
sl_rc sl_later_lockers_decrypt_grant(struct sl_journal *j, const struct sl_journal_entry *e,
                                     struct sl_age_identity **ret, struct sl_err *err);

/* ---- Writing (locker_target.c, locker_proof.c) ---- */

/* Returns whether this home may ever encrypt footage to locker number `locker` (LATER-7). */
bool sl_later_locker_is_writable(const struct sl_vault *v, int locker);
/* Returns the newest writable locker in the chain of replacements that begins at `chain_root`, if
 * its depth is greater than `above_depth`; otherwise -1. With `only_ready`, only a locker that has
 * reached a keeper counts. */
int sl_later_lockers_newest_writable(const struct sl_vault *v, const struct sl_id *chain_root,
                                     uint32_t above_depth, bool only_ready);

struct sl_later_locker_copies {
    unsigned verified; /* keepers that have the locker's entries */
    unsigned missing;  /* keepers that lack them or did not answer, and are not marked lost */
    bool unsent;       /* one of the latter is reachable */
};
/* Counts the copies of a later locker's entries, and marks it ready for good once a keeper has them
 * (LATER-6). */
sl_rc sl_later_locker_verify_mark_ready(struct sl_production *prod, struct sl_journal *j,
                                        int locker, struct sl_later_locker_copies *ret,
                                        struct sl_err *err);
/* For a command that does not send the spool first: copies the entries of this key folder's waiting
 * lockers to the reachable keepers, and verifies them. After a failure, a locker goes on
 * waiting. */
void sl_later_lockers_replicate_own_mark_ready(struct sl_production *prod, struct sl_journal *j);
/* Returns SL_E_RETRY, with the reason code "locker-unproved" and advice. `j` may be NULL. */
sl_rc sl_later_locker_fail_not_ready(const struct sl_vault *v, const struct sl_journal *j,
                                     int locker, struct sl_err *err);
/* Moves *locker on to its successor at the same depth, if this home may write to that one
 * (sl_exposure_find_replacement()). With `only_ready`, the successor must have reached a
 * keeper. */
sl_rc sl_later_locker_prefer_successor(struct sl_journal *j, bool only_ready, int *locker,
                                       struct sl_err *err);
