/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The other secrets that a home's passphrase protects: the person's identity and a trustee's share.
 * Also kits, which are separate files. A home has one passphrase; changing it re-encrypts
 * everything, file by file.
 *
 * `identity.age` is an age identity file, itself encrypted with age under the passphrase. It has a
 * comment with the name, a comment with the recipient, and the `AGE-SECRET-KEY-1...` line.
 *
 * A share has 88 bytes (docs/format/quorum.md). It is encrypted under the key folder's passphrase
 * or, if there is none, to the person.
 *
 * The older layout has two files that look alike, in random order. One is the share. The other
 * cannot be decrypted: it is encrypted under 32 random bytes, or to an identity, that were then
 * erased. A reader tries both. The second file is removed when the share is next written, for
 * example when the passphrase changes.
 *
 * A kit's folder is `kits/HEX/`. The 32 hex digits are HKDF-SHA-256 of the kit's state key over
 * "safelight/1 kit folder".
 */
#pragma once

#include "home/home.h"

/* ---- the person's identity ---- */

bool sl_home_has_identity(struct sl_home *h);
/* Decrypts the identity of the home's owner. *passphrase is as for sl_home_load_vault().
 * SL_E_MISSING: the home has none, and the message explains how to create one. The caller owns *ret
 * and *passphrase. */
sl_rc sl_home_identity_load(struct sl_home *h, const struct sl_passphrase_from *from,
                            struct sl_secret **passphrase, struct sl_age_identity **ret,
                            struct sl_err *err);
/* Like sl_home_identity_load(), with a passphrase that is already known. */
sl_rc sl_home_identity_load_no_prompt(struct sl_home *h, const struct sl_secret *passphrase,
                                      struct sl_age_identity **ret, struct sl_err *err);
/* sl_home_identity_decrypt() decrypts an identity from elsewhere (a page's key file,
 * docs/format/people.md). sl_home_identity_import() stores it in a home that has
 * none, under the same passphrase and at least the same work factor. */
sl_rc sl_home_identity_decrypt(const struct sl_os *os, struct sl_view encrypted,
                               const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                               struct sl_age_identity **ret, struct sl_err *err);
sl_rc sl_home_identity_import(struct sl_home *h, struct sl_view encrypted,
                              const struct sl_secret *passphrase, bool low_memory,
                              struct sl_err *err);
/* Stores the owner's identity as an age identity file, with the name as a comment. If `passphrase`
 * is NULL, the file is not encrypted. SL_E_REFUSED: the home already has one. */
sl_rc sl_home_identity_store(struct sl_home *h, const char *name,
                             const struct sl_age_identity *person,
                             const struct sl_secret *passphrase, bool low_memory,
                             struct sl_err *err);

/* Permanently deletes the owner's identity. Anything encrypted to it becomes unreadable. */
sl_rc sl_home_identity_delete(struct sl_home *h, struct sl_err *err);

/* ---- a trustee's share ---- */

/* Stores a share (its bytes, docs/format/quorum.md), replacing any left by an interrupted attempt.
 * Call it before storing the vault. If `passphrase` is NULL, the share is encrypted to the person's
 * key. */
sl_rc sl_home_share_store(struct sl_home *h, const struct sl_vault *v,
                          const struct sl_secret *share, const struct sl_secret *passphrase,
                          bool low_memory, struct sl_err *err);
/* Loads the share. SL_E_MISSING: this is not a trustee's home. SL_E_BROKEN: neither the share file
 * nor the second file of the older format can be decrypted. */
sl_rc sl_home_share_load(struct sl_home *h, const struct sl_vault *v,
                         const struct sl_secret *passphrase, struct sl_secret **ret,
                         struct sl_err *err);

/* Permanently deletes the share. SL_E_MISSING: there was none. */
sl_rc sl_home_share_delete(struct sl_home *h, const struct sl_vault *v, struct sl_err *err);

/* ---- kits ---- */

#define SL_KIT_FILE_MAX (SL_VAULT_TEXT_MAX + (64u << 10)) /* bytes of a kit's file */

/* Returns the bytes of a vault file, encrypted with `passphrase`, or in plaintext if that is NULL.
 * The vault file of a write-only machine is a kit. See work_factor.h for `work_factor`. The caller
 * owns *ret. */
sl_rc sl_home_encode_vault_file(const struct sl_vault *v, const struct sl_secret *passphrase,
                                unsigned work_factor, struct sl_secret **ret, struct sl_err *err);
/* Parses a kit file, and sets the name of its folder in a home. *passphrase is as for
 * sl_home_load_vault(). SL_E_BROKEN: the file is not a kit. SL_E_REFUSED: wrong passphrase. */
sl_rc sl_home_unlock_kit(const struct sl_os *os, struct sl_view file,
                         const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                         struct sl_vault **ret, struct sl_err *err);

/* ---- changing the passphrase ---- */

struct sl_home_passphrase_change { /* either may be NULL: no passphrase */
    const struct sl_secret *old, *new;
    bool low_memory;
};
/* Reports whether anything in the home is protected by a passphrase. */
sl_rc sl_home_has_passphrase(struct sl_home *h, bool *ret, struct sl_err *err);
/* Obtains the passphrase of a home that has encrypted files. A typed passphrase must decrypt at
 * least one of them. One from any other source is not checked here:
 * sl_home_reencrypt_for_new_passphrase() checks it, and resumes an interrupted run. */
sl_rc sl_home_ask_passphrase(struct sl_home *h, const struct sl_passphrase_from *from,
                             struct sl_secret **ret, struct sl_err *err);
/* Re-encrypts everything from `old` to `new`, and counts the files in *file_count. A file that
 * `new` already decrypts was converted by an interrupted run. Each file is replaced atomically.
 * SL_E_REFUSED: neither passphrase decrypts some file; the message names it, and nothing was
 * changed. */
sl_rc sl_home_reencrypt_for_new_passphrase(struct sl_home *h,
                                           const struct sl_home_passphrase_change *c,
                                           unsigned *file_count, struct sl_err *err);
