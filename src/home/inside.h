/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What only the home room sees: the struct behind `struct sl_home`, and how its files are sealed.
 */
#pragma once

#include "home/home.h"
#include "home/keys.h"
#include "shelf/shelf.h"

#define SL_HOME_PATH     4096u
#define SL_HOME_FILE     (SL_VAULT_TEXT_MAX + (64u << 10)) /* sealed: header and tags besides */
#define SL_HOME_WORK_LOW 15u                               /* scrypt with --low-memory */
#define SL_HOME_INSIDE   (SL_ALIAS_MAX + 128u)             /* a path beneath the home */

#define SL_PERSON_SEALED "identity.age"
#define SL_PERSON_CLEAR  "identity.txt"

struct sl_home {
    const struct sl_os *os;
    struct sl_shelf *shelf;
    char shown[SL_HOME_PATH];
    size_t journal_held; /* see sl_home_journal_held() */
};

bool sl_home_has(const struct sl_home *h, const char *path); /* a file */
/* The path of a production's file or folder, beneath the home. */
void sl_home_inside(const struct sl_vault *v, const char *name, char path[SL_HOME_INSIDE]);

/* Read a whole file of the home into guarded memory: from beneath a passphrase, or as it is. */
sl_rc sl_home_open_sealed(struct sl_home *h, const char *path, const struct sl_secret *words,
                          struct sl_secret **ret, struct sl_err *err);
/* The same with the passphrase of this home, which is read first; *words is the one that opened. */
sl_rc sl_home_ask_sealed(struct sl_home *h, const char *path, const struct sl_passphrase_from *from,
                         struct sl_secret **words, struct sl_secret **ret, struct sl_err *err);
sl_rc sl_home_open_clear(struct sl_home *h, const char *path, struct sl_secret **ret,
                         struct sl_err *err);
/* Seal under a passphrase with a home's work factor. *ret is begun here; the caller clears it. */
sl_rc sl_home_seal(struct sl_view plain, const struct sl_secret *words, bool low_memory,
                   struct sl_buf *ret, struct sl_err *err);
/* Open what lies under it, however either was spelled. SL_E_REFUSED: another passphrase. */
sl_rc sl_home_unseal(struct sl_view file, const struct sl_secret *words, struct sl_secret **ret,
                     struct sl_err *err);

/* The same with a passphrase that is asked for; *words is the one that opened it. */
sl_rc sl_home_ask(const struct sl_os *os, struct sl_view file,
                  const struct sl_passphrase_from *from, const char *prompt,
                  struct sl_secret **words, struct sl_secret **ret, struct sl_err *err);

/* Who somebody is, as a file that age reads: the first line that is no comment is the identity. */
sl_rc sl_person_text(const char *name, const struct sl_age_identity *person, struct sl_secret **ret,
                     struct sl_err *err);
sl_rc sl_person_text_read(struct sl_view text, struct sl_age_identity **ret, struct sl_err *err);

/* A share written anew, under c->new. At every moment there is a file that opens. */
sl_rc sl_home_share_put(struct sl_home *h, const struct sl_vault *v, const struct sl_secret *share,
                        const struct sl_words_change *c, struct sl_err *err);
