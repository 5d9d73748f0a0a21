/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and replaces whole files in a production's folder "seen", where a home remembers what it
 * has read of the journal. The files are encrypted to the journal key.
 */
#pragma once

#include "durable/store.h"
#include "home/home.h"

struct sl_seen_folder {
    const struct sl_os *os;
    const struct sl_vault *vault;
    struct sl_filestore *store;
    struct sl_fd lock;
    bool locked;
};

/* The caller clears *f, even after a failure. Without `create`, SL_E_MISSING means that the folder
 * does not exist. */
sl_rc sl_seen_folder_open(struct sl_seen_folder *f, struct sl_home *h, const struct sl_vault *v,
                          bool create, struct sl_err *err);
void sl_seen_folder_clear(struct sl_seen_folder *f); /* releases the lock */

/* Take the lock before reading a file in order to change it, so that two commands do not undo each
 * other's changes. SL_E_RETRY: another command held it for two seconds. */
sl_rc sl_seen_folder_lock(struct sl_seen_folder *f, struct sl_err *err);

/* Takes a separate lock, for a long command that must not run twice at once. Returns true if
 * another command holds it. Do not call sl_seen_folder_lock() on the same `f`. */
bool sl_seen_folder_lock_or_is_busy(struct sl_seen_folder *f, const char *name);

/* Decrypts a file into `plain`, whose limit also limits the file. SL_E_MISSING: there is none. */
sl_rc sl_seen_folder_load(const struct sl_seen_folder *f, const char *name, struct sl_buf *plain,
                          struct sl_err *err);
/* Encrypts `plain`, and atomically replaces the file. */
sl_rc sl_seen_folder_save(const struct sl_seen_folder *f, const char *name, struct sl_view plain,
                          struct sl_err *err);
