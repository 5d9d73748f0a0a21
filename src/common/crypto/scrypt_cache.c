/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the latest results of scrypt in one page of guarded memory; see scrypt_cache.h.
 */
#include "crypto/scrypt_cache.h"

#include <assert.h>
#include <sodium.h>
#include <stdatomic.h>
#include <string.h>

#include "crypto/internal.h"

struct cache_entry {
    uint8_t work_factor; /* 0 marks an unused entry */
    uint8_t salt[SL_AGE_SALT_BYTES];
    uint8_t key[SL_AEAD_KEY_BYTES];
    /* HMAC of the passphrase, keyed with `key` */
    uint8_t passphrase_mac[crypto_auth_hmacsha256_BYTES];
};
static_assert(sizeof(struct cache_entry) == SL_SCRYPT_CACHE_ENTRY_BYTES, "entries are passed raw");

static atomic_bool enabled;
/* The newest entry comes first. Instead of locking, a thread swaps this pointer with NULL while it
 * uses the table. */
static _Atomic(struct sl_secret *) shared_table;
static sl_scrypt_cache_export_fn *export_entry;
static void *export_ctx;
static _Atomic(struct sl_secret *) first_exported; /* one entry */

static bool is_entry_of_passphrase(const struct cache_entry *e, struct sl_view passphrase)
{
    return crypto_auth_hmacsha256_verify(e->passphrase_mac, passphrase.at, passphrase.len,
                                         e->key) == 0;
}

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
    sl_secret_free(atomic_exchange(&first_exported, NULL));
}

bool sl_scrypt_cache_find(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                          unsigned work_factor, uint8_t ret[SL_AEAD_KEY_BYTES])
{
    struct sl_secret *table = atomic_exchange(&shared_table, NULL);
    bool found = false;

    if (table == NULL)
        return false;
    const struct cache_entry *entries = (const struct cache_entry *)sl_secret_expose(table).at;
    for (const struct cache_entry *e = entries; e < entries + SL_SCRYPT_CACHE_ENTRIES && !found;
         e++) {
        found = e->work_factor == work_factor && memcmp(e->salt, salt, sizeof e->salt) == 0 &&
                is_entry_of_passphrase(e, passphrase);
        if (found)
            memcpy(ret, e->key, sizeof e->key);
    }
    replace_scrypt_cache_table(table);
    return found;
}

static void insert_newest_entry(const void *entry)
{
    const size_t size = sizeof(struct cache_entry);
    struct sl_secret *table = atomic_exchange(&shared_table, NULL);

    if (table == NULL &&
        sl_secret_new_zeroed(SL_SCRYPT_CACHE_ENTRIES * size, &table, NULL) != SL_OK)
        return;
    uint8_t *newest = sl_secret_fill(table);
    memmove(newest + size, newest, (SL_SCRYPT_CACHE_ENTRIES - 1) * size);
    memcpy(newest, entry, size);
    replace_scrypt_cache_table(table);
}

static void fill_entry(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                       unsigned work_factor, const uint8_t key[SL_AEAD_KEY_BYTES],
                       struct cache_entry *ret)
{
    ret->work_factor = (uint8_t)work_factor;
    memcpy(ret->salt, salt, sizeof ret->salt);
    memcpy(ret->key, key, sizeof ret->key);
    (void)crypto_auth_hmacsha256(ret->passphrase_mac, passphrase.at, passphrase.len, key);
}

void sl_scrypt_cache_add(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                         unsigned work_factor, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    struct cache_entry entry;

    if (!atomic_load(&enabled))
        return;
    fill_entry(passphrase, salt, work_factor, key, &entry);
    insert_newest_entry(&entry);
    sl_wipe(&entry, sizeof entry);
}

/* ---- passing entries between processes ---- */

void sl_scrypt_cache_import(const uint8_t entry[SL_SCRYPT_CACHE_ENTRY_BYTES])
{
    sl_scrypt_cache_enable();
    insert_newest_entry(entry);
}

void sl_scrypt_cache_set_export(sl_scrypt_cache_export_fn *export, void *ctx)
{
    export_entry = export;
    export_ctx = ctx;
}

/* A later passphrase, such as that of a new kit, is for somebody else and must not be kept. */
static bool is_first_passphrase(struct sl_view passphrase, const struct cache_entry *entry)
{
    struct sl_secret *first = atomic_load(&first_exported), *none = NULL;

    if (first != NULL)
        return is_entry_of_passphrase((const struct cache_entry *)sl_secret_expose(first).at,
                                      passphrase);
    if (sl_secret_copy((struct sl_view){ (const uint8_t *)entry, sizeof *entry }, &first, NULL) !=
        SL_OK)
        return false;
    if (atomic_compare_exchange_strong(&first_exported, &none, first))
        return true;
    sl_secret_free(first);
    return false;
}

void sl_scrypt_cache_export(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                            unsigned work_factor, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    struct cache_entry entry;

    if (export_entry == NULL)
        return;
    fill_entry(passphrase, salt, work_factor, key, &entry);
    if (is_first_passphrase(passphrase, &entry))
        export_entry(export_ctx, (const uint8_t *)&entry);
    sl_wipe(&entry, sizeof entry);
}
