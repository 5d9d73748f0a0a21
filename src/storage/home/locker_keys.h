/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keys of lockers that were unlocked in this home or granted to it. Each is in one file in the
 * folder "open" (secret_files.h) and nowhere else, so that locking a locker leaves no key behind.
 * The file of a locker that the owner locked remains as a marker, and no grant unlocks the locker
 * until the owner asks for that.
 *
 * The file is `ID-EPOCH.age`, named with 32 hex digits and a number. `locker close` replaces the
 * identity in it with the word `closed`, and only the command `unlock` reverses that.
 *
 * An older vault may also hold identities of unlocked lockers. The next command moves them to
 * `open/`. If such a locker was closed, its identity is removed and the locker stays locked.
 */
#pragma once

#include "home/home.h"

/* Stores the identity of locker number `locker`, unless the owner has locked it. SL_E_BROKEN: the
 * identity belongs to another locker. */
sl_rc sl_locker_keys_store_unless_locked(struct sl_home *h, const struct sl_vault *v, int locker,
                                         const struct sl_age_identity *identity,
                                         struct sl_err *err);
/* Loads a locker's identity, which the caller owns. *ret stays NULL if the owner locked it.
 * SL_E_MISSING: it was never unlocked or granted here. */
sl_rc sl_locker_keys_load(struct sl_home *h, const struct sl_vault *v, int locker,
                          struct sl_age_identity **ret, struct sl_err *err);
/* Returns true if a key is stored for this locker, which need not be in the vault. */
bool sl_locker_keys_has_key(struct sl_home *h, const struct sl_vault *v, const struct sl_id *locker,
                            uint32_t epoch);

/* Atomically deletes a locker's key and marks the locker as locked. */
sl_rc sl_locker_keys_replace_with_lock_mark(struct sl_home *h, const struct sl_vault *v, int locker,
                                            struct sl_err *err);
bool sl_locker_keys_has_lock_mark(struct sl_home *h, const struct sl_vault *v, int locker);
/* The same for a later locker, which need not be in the vault. */
bool sl_locker_keys_id_has_lock_mark(struct sl_home *h, const struct sl_vault *v,
                                     const struct sl_id *id);
/* Removes the locked mark at the owner's request. Nothing else removes it. */
sl_rc sl_locker_keys_remove_lock_mark(struct sl_home *h, const struct sl_vault *v, int locker,
                                      struct sl_err *err);

/* Moves keys of unlocked lockers out of a vault file in the older format, and rewrites that file.
 * Most homes have none, and then nothing is written. */
sl_rc sl_locker_keys_migrate_legacy(struct sl_home *h, struct sl_vault *v,
                                    const struct sl_secret *passphrase, struct sl_err *err);
