/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lockers that are created after setup (docs/format/locker-text.md). The id of such a locker is a
 * hash of its keys and its name. Whoever knows the id can therefore verify both, whichever entry or
 * email they came from.
 */
#pragma once

#include "quorum/locker_key.h"

/* The name of the later locker whose key is a director's own identity. */
#define SL_ENTRUSTED_KEY_LOCKER "film-key"

/* Computes the id that a later locker must have (LTEXT-3). `c` is the C of its encrypted key, or
 * NULL in a production without trustees. `recipient` is in age's text form. */
void sl_later_locker_derive_id(const uint8_t production[SL_PRODUCTION_BYTES],
                               const struct sl_point *c, const char *recipient, const char *name,
                               struct sl_id *ret);
/* The same, with the production, C and recipient of `key`. */
void sl_later_locker_id_from_key(const struct sl_locker_key *key, const char *name,
                                 struct sl_id *ret);

/* Returns whether `name` is a valid name, and `key` has epoch 0 and the id for that name. The proof
 * is not verified: call sl_locker_key_verify() too. */
bool sl_later_locker_matches_name(const struct sl_locker_key *key, const char *name);

/* Generates a locker's identity, encrypts it to `q`, and wipes it: from then on it takes t trustees
 * to read the locker. Footage would be lost if the result were wrong, so its encoding is first
 * parsed, verified and decrypted with `at_setup`, the quorum in the setup entry. Returns SL_E_USAGE
 * for an invalid name, and SL_E_REFUSED if `q` is not a successor of `at_setup`. */
sl_rc sl_later_locker_generate_key(const struct sl_quorum *q, const struct sl_quorum *at_setup,
                                   const char *name, struct sl_locker_key *ret, struct sl_err *err);
/* Does the same for an identity that exists already. */
sl_rc sl_later_locker_encrypt_key(const struct sl_quorum *q, const struct sl_quorum *at_setup,
                                  const char *name, const struct sl_age_identity *identity,
                                  struct sl_locker_key *ret, struct sl_err *err);
