/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the latest results of scrypt in one page of guarded memory; see scrypt_cache.h.
 */
#include "crypto/scrypt_cache.h"

#include <sodium.h>
#include <stdatomic.h>
#include <string.h>

#include "crypto/internal.h"

#define CACHE_ENTRIES 48u

struct cache_entry {
    uint8_t work_factor; /* 0 marks an unused entry */
    uint8_t salt[SL_AGE_SALT_BYTES];
    uint8_t key[SL_AEAD_KEY_BYTES];
    /* HMAC of the passphrase, keyed with `key` */
    uint8_t passphrase_mac[crypto_auth_hmacsha256_BYTES];
};

static atomic_bool enabled;
/* The newest entry comes first. Instead of locking, a thread swaps this pointer with NULL while it
 * uses the table. */
static _Atomic(struct sl_secret *) shared_table;

static void replace_scrypt_cache_table(struct sl_secret *table)
{
    sl_secret_free(atomic_exchange(&shared_table, table));
}

void sl_scrypt_cache_enable(void)
{
    atomic_store(&enabled, true);
}

void sl_scrypt_cache_wipe(void)
{
    atomic_store(&enabled, false);
    replace_scrypt_cache_table(NULL);
}

bool sl_scrypt_cache_find(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                          unsigned work_factor, uint8_t ret[SL_AEAD_KEY_BYTES])
{
    struct sl_secret *table = atomic_exchange(&shared_table, NULL);
    bool found = false;

    if (table == NULL)
        return false;
    const struct cache_entry *entries = (const struct cache_entry *)sl_secret_expose(table).at;
    for (const struct cache_entry *e = entries; e < entries + CACHE_ENTRIES && !found; e++) {
        found = e->work_factor == work_factor && memcmp(e->salt, salt, sizeof e->salt) == 0 &&
                crypto_auth_hmacsha256_verify(e->passphrase_mac, passphrase.at, passphrase.len,
                                              e->key) == 0;
        if (found)
            memcpy(ret, e->key, sizeof e->key);
    }
    replace_scrypt_cache_table(table);
    return found;
}

void sl_scrypt_cache_add(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                         unsigned work_factor, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    if (!atomic_load(&enabled))
        return;
    struct sl_secret *table = atomic_exchange(&shared_table, NULL);
    if (table == NULL &&
        sl_secret_new_zeroed(CACHE_ENTRIES * sizeof(struct cache_entry), &table, NULL) != SL_OK)
        return;
    struct cache_entry *newest = (struct cache_entry *)sl_secret_fill(table);
    memmove(newest + 1, newest, (CACHE_ENTRIES - 1) * sizeof *newest);
    newest->work_factor = (uint8_t)work_factor;
    memcpy(newest->salt, salt, sizeof newest->salt);
    memcpy(newest->key, key, sizeof newest->key);
    (void)crypto_auth_hmacsha256(newest->passphrase_mac, passphrase.at, passphrase.len, key);
    replace_scrypt_cache_table(table);
}
