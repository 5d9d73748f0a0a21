/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The command's side of --passphrase-derived=N, with which the window's server spares its commands
 * the scrypt that an earlier one has run (web/derived_keys.c).
 *
 * Standard input begins with N entries of crypto/scrypt_cache.h, before the passphrase. The command
 * returns the entries that it uses on standard output, each after a zero byte, which JSON never
 * contains. Standard error would not do, because helper programs inherit it.
 */
#pragma once

#include <safelight.h>

#define SL_DERIVED_KEYS_OPTION "passphrase-derived"
#define SL_DERIVED_KEYS_MAX    48u
#define SL_DERIVED_KEYS_MARK   '\0'

/* Reads `count` entries, and returns entries from now on. */
sl_rc sl_derived_keys_exchange(struct sl *sl, unsigned count, struct sl_err *err);
