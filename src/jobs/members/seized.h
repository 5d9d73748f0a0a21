/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps of sl_seized_respond(): whose key was seized (seized_key.c), which lockers it could
 * read (seized_lockers.c), and their replacement (seized.c).
 */
#pragma once

#include <safelight.h>

#include "production/production_state.h"

/* Finds the one key that `name` means, and sets the alias, key, role and revocation in *ret.
 * Returns SL_E_MISSING if there is none, and SL_E_USAGE if there are several. */
sl_rc sl_seized_find_person(const struct sl_journal *j, const char *name,
                            uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_seized_done *ret,
                            struct sl_err *err);
/* Returns SL_E_REFUSED, with advice, for a key that the administrator cannot revoke. */
sl_rc sl_seized_check_revocable(const struct sl_seized_done *done, struct sl_err *err);

struct sl_exposed_locker {
    struct sl_id id;
    struct sl_id chain_root;    /* the first locker in its chain of replacements */
    unsigned depth;             /* its position in that chain */
    enum sl_seized_state state; /* planned, doubtful or left out */
    bool certain;
};
struct sl_exposed_lockers {
    struct sl_exposed_locker *at;
    size_t count, capacity;
};
void sl_exposed_lockers_clear(struct sl_exposed_lockers *list);

/* Lists the lockers that the key may be able to read, and those that the job names, each once,
 * oldest first. The caller clears *ret, even after a failure. */
sl_rc sl_seized_find_exposed_lockers(const struct sl_production_state *state,
                                     const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                     const struct sl_seized *job, struct sl_exposed_lockers *ret,
                                     struct sl_err *err);

/* Replaces those lockers for a member who has just been revoked. The caller holds the lock of
 * sl_new_locker_lock_home(), and clears *ret, even after a failure. */
sl_rc sl_seized_replace_lockers_of_member(struct sl *sl, struct sl_production *prod,
                                          const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                          struct sl_seized_done *ret, struct sl_err *err);
