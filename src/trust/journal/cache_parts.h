/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Caches the decrypted fields of parts (roll id, roll name, part number and totals) for each locker
 * that is unlocked in this home. Decrypting a part's body costs more than all other work on an
 * entry, so it is done only once.
 *
 * Each locker has one cache file (cache_file.h), seen/parts-ID-EPOCH, encrypted with a key
 * derived from the locker's identity. That identity is stored in open/, and locking the locker
 * removes both it and the file. Entries never change and are identified by hash, so a file is
 * correct however old it is. Losing or damaging one only means decrypting the parts again.
 */
#pragma once

#include "home/home.h"
#include "journal/load.h"

struct sl_cache_parts;

/* Reads the existing files. An unreadable file is treated as absent, and is rewritten later. The
 * caller owns *ret, and `pager` must outlive it. */
sl_rc sl_cache_parts_open(struct sl_home *h, const struct sl_vault *v, struct sl_pager *pager,
                          struct sl_cache_parts **ret, struct sl_err *err);
void sl_cache_parts_free(struct sl_cache_parts *cache);
SL_OWNED(cache_parts)

struct sl_cached_part {
    bool is_cached; /* false: the body must be decrypted */
    int locker;     /* -1: no locker unlocked here can decrypt it */
    struct sl_part_body body;
};
/* Looks up the cached fields of a part. `cache` may be NULL. Returns SL_E_SYSTEM if the pager has
 * failed. */
sl_rc sl_cache_parts_lookup(const struct sl_cache_parts *cache, const uint8_t hash[SL_SHA256_BYTES],
                            struct sl_cached_part *ret, struct sl_err *err);

/* Saves newly decrypted fields, for lockers that are still unlocked. If another command holds the
 * folder's lock, it returns SL_OK without saving, and the parts are decrypted again next time. */
sl_rc sl_cache_parts_save(struct sl_home *h, const struct sl_journal *j, struct sl_err *err);

/* Removes the file of a locker that was locked, including one that another command is about to
 * write. */
sl_rc sl_cache_parts_delete(struct sl_home *h, const struct sl_vault *v, int locker,
                            struct sl_err *err);
