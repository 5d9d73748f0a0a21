/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The identity of a home's owner, and helpers that setup, contact files and invitations share.
 */
#pragma once

#include "base/own.h"
#include "context/library_state.h"
#include "crypto/age.h"
#include "crypto/secret.h"
#include "format/contact.h"
#include "home/home.h"

struct sl_identity {              /* the owner of a home, with the key decrypted */
    bool existed;                 /* the identity already existed */
    struct sl_secret *passphrase; /* the home's passphrase; NULL if it has none */
    struct sl_age_identity *person;
};
void sl_identity_clear(struct sl_identity *identity);

/* Returns the seconds since 1970 by this machine's clock, or 0 if there is no clock. */
int64_t sl_members_unix_time(const struct sl *sl);

/* Opens the home that `at` names, as sl_home_open() does. */
sl_rc sl_identity_open_home(const struct sl *sl, const struct sl_key_location *at, bool create,
                            struct sl_home **ret, struct sl_err *err);

/* Loads the identity of a home, or creates one if there is none. The caller clears *ret, also after
 * a failure. */
sl_rc sl_identity_load_or_create(struct sl *sl, struct sl_home *home,
                                 const struct sl_key_location *at, const char *name,
                                 struct sl_identity *ret, struct sl_err *err);

/* Checks that a name is valid for a contact file, and copies it. Call this before a home is created
 * for the name. */
sl_rc sl_identity_parse_name(const char *name, char ret[SL_PERSON_NAME_MAX + 1],
                             struct sl_err *err);
/* Writes this person's contact file to job->out, and describes it in *ret. */
sl_rc sl_identity_write_contact(struct sl *sl, const struct sl_person_new *job,
                                const struct sl_age_identity *person, struct sl_person_shown *ret,
                                struct sl_err *err);

/* Warn, once per run, if --low-memory made a passphrase (NULL: none) cheaper to guess: that of a
 * file with this work factor, or that of a home to which a file was just written. */
void sl_identity_warn_weak_kdf(struct sl *sl, const struct sl_secret *passphrase,
                               unsigned work_factor);
void sl_identity_warn_weak_home_kdf(struct sl *sl, const struct sl_secret *passphrase,
                                    struct sl_home *home);

/* Fills an empty vault for a write-only machine with these lockers. The caller adds the machine's
 * own keys. Defined in kit.c. */
sl_rc sl_members_build_capture_vault(const struct sl_vault *from, const char *alias,
                                     const char *const *lockers, size_t count, struct sl_vault *to,
                                     struct sl_err *err);
