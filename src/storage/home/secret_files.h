/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Small secret files of one production, in four folders (enum sl_secret_dir). Each is encrypted to
 * the home's owner, so it needs no passphrase of its own and stock age can decrypt it.
 *   - "open": lockers that were unlocked or granted (locker_keys.h)
 *   - "asked": keys of requests, and what was exchanged offline as files
 *   - "begun": operations that the administrator's commands began (members/resume.h)
 *   - "lockers": lockers that were created after setup (later_lockers.h)
 */
#pragma once

#include "crypto/derive.h"
#include "home/home.h"

#define SL_SECRET_FILE_NAME_MAX  80u
#define SL_SECRET_FILE_BYTES_MAX 16384u

enum sl_secret_dir {
    SL_SECRET_DIR_LOCKER_KEYS,
    SL_SECRET_DIR_REQUESTS,
    SL_SECRET_DIR_PROGRESS,
    SL_SECRET_DIR_LOCKERS
};

/* Derives a file name for the item with this hash: `prefix`, then 32 hex digits that require the
 * person's key to compute. An intercepted or public item therefore cannot be linked to a seized
 * home. `info` separates the purposes. */
sl_rc sl_secret_file_derive_name(const struct sl_vault *v, const char *prefix, const char *info,
                                 const uint8_t hash[SL_SHA256_BYTES],
                                 char ret[SL_SECRET_FILE_NAME_MAX + 1], struct sl_err *err);

/* Stores `plain` (1..SL_SECRET_FILE_BYTES_MAX bytes) under `name`, replacing any existing file.
 * Names consist of letters, digits and '-'. SL_E_REFUSED: the home has no personal key. */
sl_rc sl_secret_file_store(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                           const char *name, struct sl_view plain, struct sl_err *err);
/* Reads and decrypts a file. SL_E_MISSING: it does not exist. The caller owns *ret. */
sl_rc sl_secret_file_load(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                          const char *name, struct sl_secret **ret, struct sl_err *err);
/* Re-encrypts a file so that the home's `next_owner` can also decrypt it. SL_E_MISSING: it does not
 * exist. */
sl_rc sl_secret_file_add_recipient(struct sl_home *h, const struct sl_vault *v,
                                   enum sl_secret_dir dir, const char *name,
                                   const struct sl_age_identity *next_owner, struct sl_err *err);
/* Deletes a file. SL_E_MISSING: it does not exist. */
sl_rc sl_secret_file_delete(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                            const char *name, struct sl_err *err);
/* Calls `callback` for every name, in the file system's order. */
typedef sl_rc sl_secret_file_fn(void *ctx, const char *name, struct sl_err *err);
sl_rc sl_secret_files_list(struct sl_home *h, const struct sl_vault *v, enum sl_secret_dir dir,
                           sl_secret_file_fn *callback, void *ctx, struct sl_err *err);
