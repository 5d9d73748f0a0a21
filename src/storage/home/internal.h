/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internal declarations of the home module: `struct sl_home`, and the encryption of its files.
 */
#pragma once

#include "durable/store.h"
#include "home/home.h"
#include "home/keys.h"
#include "home/work_factor.h"

#define SL_HOME_PATH_MAX       4096u
/* encrypted size, with header and tags */
#define SL_HOME_FILE_BYTES_MAX (SL_VAULT_TEXT_MAX + (64u << 10))
#define SL_HOME_SUBPATH_MAX    (SL_ALIAS_MAX + 128u) /* bytes of a path relative to the home */

#define SL_HOME_IDENTITY_ENCRYPTED "identity.age"
#define SL_HOME_IDENTITY_PLAIN     "identity.txt"

struct sl_home {
    const struct sl_os *os;
    struct sl_filestore *store;
    char path[SL_HOME_PATH_MAX], display_path[SL_HOME_PATH_MAX];
    size_t journal_memory;          /* see sl_home_set_journal_memory_limit() */
    unsigned inherited_work_factor; /* see sl_home_set_min_work_factor() */
};

sl_rc sl_home_has_file(const struct sl_home *h, const char *path, bool *ret, struct sl_err *err);
/* An unreadable file counts too: it must not be created again, and reading it reports the error. */
bool sl_home_may_have_file(const struct sl_home *h, const char *path);
/* Builds the path of a production's file or folder, relative to the home. */
void sl_home_production_path(const struct sl_vault *v, const char *name,
                             char path[SL_HOME_SUBPATH_MAX]);

/* Read a whole file of the home into guarded memory, either decrypting it with a passphrase or as
 * plaintext. */
sl_rc sl_home_read_encrypted_file(struct sl_home *h, const char *path,
                                  const struct sl_secret *passphrase, struct sl_secret **ret,
                                  struct sl_err *err);
/* Like sl_home_read_encrypted_file(), but first asks for the home's passphrase, which is returned
 * in *passphrase. */
sl_rc sl_home_unlock_file(struct sl_home *h, const char *path,
                          const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                          struct sl_secret **ret, struct sl_err *err);
sl_rc sl_home_read_plaintext(struct sl_home *h, const char *path, struct sl_secret **ret,
                             struct sl_err *err);
/* Raises *work_factor to the work factor of this file, if the file exists and has a higher one. */
sl_rc sl_home_raise_to_file_work_factor(struct sl_home *h, const char *path, unsigned *work_factor,
                                        struct sl_err *err);
/* Encrypts with a passphrase. This initialises *ret; the caller clears it. */
sl_rc sl_home_passphrase_encrypt(struct sl_view plain, const struct sl_secret *passphrase,
                                 unsigned work_factor, struct sl_buf *ret, struct sl_err *err);
/* Decrypts with a passphrase, trying each of its Unicode spellings. SL_E_REFUSED: wrong
 * passphrase. */
sl_rc sl_home_passphrase_decrypt(struct sl_view file, const struct sl_secret *passphrase,
                                 struct sl_secret **ret, struct sl_err *err);

/* Like sl_home_passphrase_decrypt(), but asks for the passphrase, and returns the correct one in
 * *passphrase. */
sl_rc sl_home_decrypt_with_prompt(const struct sl_os *os, struct sl_view file,
                                  const struct sl_passphrase_from *from, const char *prompt,
                                  struct sl_secret **passphrase, struct sl_secret **ret,
                                  struct sl_err *err);

/* Write and parse a person's age identity file, in which the first line that is not a comment is
 * the identity. */
sl_rc sl_home_format_identity(const char *name, const struct sl_age_identity *person,
                              struct sl_secret **ret, struct sl_err *err);
sl_rc sl_home_parse_identity(struct sl_view text, struct sl_age_identity **ret, struct sl_err *err);

/* Rewrites a share under the passphrase c->new. A decryptable file exists at every moment. */
sl_rc sl_home_share_store_with_new_passphrase(struct sl_home *h, const struct sl_vault *v,
                                              const struct sl_secret *share,
                                              const struct sl_home_passphrase_change *c,
                                              struct sl_err *err);
