/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Small secret files of one production, in folders called "drawers". Each is encrypted to the
 * home's owner, so it needs no passphrase of its own and stock age can decrypt it.
 *   - "open": lockers that were unlocked or granted (locker_keys.h)
 *   - "asked": keys of requests, and what was exchanged offline as files
 *   - "begun": operations that the administrator's commands began (members/resume.h)
 *   - "lockers": lockers that were created after setup (later_lockers.h)
 */
#pragma once

#include "crypto/derive.h"
#include "home/home.h"

#define SL_DRAWER_NAME_MAX  80u
#define SL_DRAWER_BYTES_MAX 16384u

enum sl_drawer { SL_DRAWER_OPEN, SL_DRAWER_ASKED, SL_DRAWER_BEGUN, SL_DRAWER_LOCKERS };

/* Derives a file name for the item with this hash: `mark`, then 32 hex digits that require the
 * person's key to compute. An intercepted or public item therefore cannot be linked to a seized
 * home. `info` separates the purposes. */
sl_rc sl_drawer_name(const struct sl_vault *v, const char *mark, const char *info,
                     const uint8_t hash[SL_SHA256_BYTES], char ret[SL_DRAWER_NAME_MAX + 1],
                     struct sl_err *err);

/* Stores `plain` (1..SL_DRAWER_BYTES_MAX bytes) under `name`, replacing any existing file. Names
 * consist of letters, digits and '-'. SL_E_REFUSED: the home has no personal key. */
sl_rc sl_drawer_put(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d, const char *name,
                    struct sl_view plain, struct sl_err *err);
/* Reads and decrypts a file. SL_E_MISSING: it does not exist. The caller owns *ret. */
sl_rc sl_drawer_get(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d, const char *name,
                    struct sl_secret **ret, struct sl_err *err);
/* Re-encrypts a file so that `later`, the home's next owner, can also decrypt it. SL_E_MISSING: it
 * does not exist. */
sl_rc sl_drawer_share(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d,
                      const char *name, const struct sl_age_identity *later, struct sl_err *err);
/* Deletes a file. SL_E_MISSING: it does not exist. */
sl_rc sl_drawer_forget(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d,
                       const char *name, struct sl_err *err);
/* Calls `each` for every name, in the file system's order. */
typedef sl_rc sl_drawer_each(void *who, const char *name, struct sl_err *err);
sl_rc sl_drawer_list(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d,
                     sl_drawer_each *each, void *who, struct sl_err *err);
