/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the latest results of scrypt in guarded memory, so that a command which reads a file again
 * need not repeat the slow derivation. A result is returned only for the same passphrase, salt and
 * cost.
 *
 * The cache is as sensitive as the passphrase. It is off until a key folder is opened, because from
 * then on a command holds the passphrase anyway.
 */
#pragma once

#include <stdint.h>

void sl_scrypt_cache_enable(void);
/* Wipes the cache, and turns it off. */
void sl_scrypt_cache_wipe(void);

/* An entry of the cache, as it passes between processes of the same program. It is as sensitive as
 * its passphrase, because it lets anyone test a guess without scrypt. */
#define SL_SCRYPT_CACHE_ENTRY_BYTES 81u
#define SL_SCRYPT_CACHE_ENTRIES     48u

/* Adds an entry from another process, and turns the cache on. */
void sl_scrypt_cache_import(const uint8_t entry[SL_SCRYPT_CACHE_ENTRY_BYTES]);
/* From now on, `export` receives the entry of each file that a passphrase decrypts or encrypts,
 * but only for the first such passphrase. Call this before any thread starts. */
typedef void sl_scrypt_cache_export_fn(void *ctx, const uint8_t entry[SL_SCRYPT_CACHE_ENTRY_BYTES]);
void sl_scrypt_cache_set_export(sl_scrypt_cache_export_fn *export, void *ctx);
