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

void sl_scrypt_cache_enable(void);
/* Wipes the cache, and turns it off. */
void sl_scrypt_cache_wipe(void);
