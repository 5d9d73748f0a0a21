/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Contact files and invitations (docs/format/people.md). A contact file (struct sl_contact_info) is
 * public and signed, and holds a person's name and two public keys. An invitation holds everything
 * that a new machine needs to join a production. It is signed by the administrator and encrypted
 * with age to the key in the contact file.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/age.h"
#include "crypto/secret.h"
#include "crypto/sign.h"
#include "format/object_name.h"
#include "format/setup.h"

#define SL_PERSON_NAME_MAX       64u /* bytes of UTF-8 without control characters */
#define SL_CONTACT_BYTES_MAX     256u
#define SL_INVITATION_MAX        (512u << 10) /* maximum size of a decrypted invitation */
#define SL_INVITATION_GRANTS_MAX SL_LOCKERS_MAX

struct sl_contact_info {
    char name[SL_PERSON_NAME_MAX + 1];
    struct sl_age_recipient recipient;
    uint8_t sign_key[SL_SIGN_PUBLIC_BYTES];
    uint8_t signature[SL_SIGNATURE_BYTES];
};
/* Derives the person's Ed25519 signing key. Its seed is HKDF-SHA-256 of the identity's 32 bytes.
 * The caller frees ret->bytes. */
sl_rc sl_contact_derive_sign_key(const struct sl_age_identity *person, struct sl_sign_key *ret,
                                 struct sl_err *err);
/* Derives the public signing key, which identifies a person. The age recipient does not: X25519
 * ignores five bits of an identity, while all other derived keys depend on them. */
sl_rc sl_contact_derive_sign_public(const struct sl_age_identity *person,
                                    uint8_t ret[SL_SIGN_PUBLIC_BYTES], struct sl_err *err);
/* Appends a person's contact file. Returns SL_E_USAGE unless `name` is 1..SL_PERSON_NAME_MAX bytes
 * and safe to print. */
sl_rc sl_contact_file_create(const char *name, const struct sl_age_identity *person,
                             struct sl_buf *out, struct sl_err *err);
/* Parses a contact file that fills `in`. Returns SL_E_BROKEN if it is malformed or its name is
 * unsafe to print, and SL_E_REFUSED if it is not signed by its own key. */
sl_rc sl_contact_file_parse(struct sl_view in, struct sl_contact_info *ret, struct sl_err *err);
/* Appends the bytes of a contact file whose fields are already known. It validates nothing; use
 * sl_contact_file_parse() for that. */
sl_rc sl_contact_file_write(const struct sl_contact_info *contact, struct sl_buf *out,
                            struct sl_err *err);

enum sl_invitation_role { SL_INVITED_TRUSTEE = 1, SL_INVITED_MEMBER = 2, SL_INVITED_ADMIN = 3 };

struct sl_invitation_grant {
    struct sl_id locker;
    uint32_t epoch;
    struct sl_view identity; /* as text, without NUL; secret */
};
/* A keeper as the administrator currently knows it, whether from the setup or added later. */
struct sl_invitation_keeper {
    struct sl_keeper_info info;
    /* credentials for reading and auditing, may be empty; validated on acceptance
     * (keeper/credentials.h) */
    struct sl_view credentials;
};

/* An invitation is entirely secret. Its views point into the input, or into the writer's memory. */
struct sl_invitation {
    enum sl_invitation_role role;
    uint8_t invitee[SL_SIGN_PUBLIC_BYTES]; /* signing key from the invitee's contact file */
    /* Version 2: a participant forwards the shared data to a person of the production. The journal
     * decides whether that is allowed; this module only checks the signature of `signer`. */
    bool forwarded;
    /* In version 1, the signer is the administrator of the setup entry. */
    uint8_t signer[SL_SIGN_PUBLIC_BYTES];
    struct sl_view setup_body; /* the salted setup body, as stored; its hash is the production id */
    struct sl_view journal_identity; /* the journal key, as text */
    /* TRUSTEE: 88 bytes (docs/format/quorum.md), or empty if forwarded; empty for other roles */
    struct sl_view share;
    struct sl_view test_locker, test_request; /* empty without a quorum */
    size_t encrypted_key_count;
    /* one encrypted key per locker; none without a quorum, or if forwarded without space for
     * them */
    struct sl_view encrypted_keys[SL_LOCKERS_MAX];
    size_t grant_count;
    struct sl_invitation_grant grants[SL_INVITATION_GRANTS_MAX];
    size_t keeper_count;
    struct sl_invitation_keeper keepers[SL_KEEPERS_MAX];
    struct sl_view bundle; /* versions 3 and 4: a set of entries (entry_set.h); otherwise empty */
};
/* Appends the invitation, signed with `sign_key`, which must be the administrator's unless
 * `forwarded` is set. The member `signer` is ignored. *out must be in guarded memory. */
sl_rc sl_invitation_write(const struct sl_invitation *inv, const struct sl_sign_key *sign_key,
                          struct sl_buf *out, struct sl_err *err);
/* Parses an invitation that fills `in`. The setup entry inside is parsed too, because it names the
 * administrator whose signature is checked; a forwarded invitation names its own signer. Returns
 * SL_E_BROKEN if it is malformed, and SL_E_REFUSED if it is not signed by that key. */
sl_rc sl_invitation_read(struct sl_view in, struct sl_invitation *ret, struct sl_setup_entry *setup,
                         struct sl_err *err);
