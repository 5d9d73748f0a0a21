/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A stored entry (docs/format/stored-entry.md): one journal entry as a keeper holds it, an age file
 * of exactly 64 KiB encrypted to the journal key. It contains the record, its signature, the
 * session block, the heads, and two salted bodies: the body, itself an age file for its recipients,
 * and the journal body. An entry is encrypted separately for every keeper.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/age.h"
#include "format/entry.h"
#include "format/session.h"

#define SL_HEADS_MAX 64u

struct sl_session_head { /* the newest entry seen of one session */
    uint8_t session[SL_SESSION_BYTES];
    uint64_t number;
    uint8_t hash[SL_SHA256_BYTES];
};

/* The contents of a stored entry. Views point into the decrypted entry, or into the writer's
 * memory. `body` is an age file of salt and body. `journal_body` is salted too, but has no
 * encryption beyond that to the journal key. Either may be empty. */
struct sl_stored_entry {
    uint8_t record_bytes[SL_ENTRY_RECORD_BYTES];
    uint8_t signature[SL_SIGNATURE_BYTES];
    struct sl_view session; /* see session.h */
    struct sl_view heads;   /* encoded list; its SHA-256 is in the record */
    struct sl_view body;
    struct sl_view journal_body;
};

/* Returns the bytes available for `body` and `journal_body` together, given the sizes of the
 * session block and the heads. It assumes one X25519 recipient. */
size_t sl_stored_entry_body_capacity(size_t session_bytes, size_t heads_bytes);

/* Encrypts the entry to the journal key, writing exactly SL_STORED_ENTRY_BYTES to `ret`. Returns
 * SL_E_USAGE if it does not fit. */
sl_rc sl_stored_entry_encrypt(const struct sl_stored_entry *s,
                              const struct sl_age_recipient *journal_key,
                              uint8_t ret[SL_STORED_ENTRY_BYTES], struct sl_err *err);

/* Does the same with a given file key (BACK-4). If `key` is NULL, a random one is used. */
sl_rc sl_stored_entry_encrypt_with_key(const struct sl_stored_entry *s,
                                       const struct sl_age_recipient *journal_key,
                                       const struct sl_age_key *key,
                                       uint8_t ret[SL_STORED_ENTRY_BYTES], struct sl_err *err);
/* Recovers the file key of a stored entry, so that the same entry can be encrypted for another
 * keeper. The caller frees ret->bytes. */
sl_rc sl_stored_entry_file_key(struct sl_view in, struct sl_age_identity *const *journal_keys,
                               size_t count, struct sl_age_key *ret, struct sl_err *err);
/* Works like sl_stored_entry_decrypt(), for a caller that has only the file key. */
sl_rc sl_stored_entry_decrypt_with_key(struct sl_view in, const struct sl_age_key *key,
                                       struct sl_buf *plain, struct sl_stored_entry *ret,
                                       struct sl_err *err);

/* Decrypts a stored entry with any of the `journal_keys`. The plaintext is appended to *plain,
 * whose limit must be at least SL_STORED_ENTRY_BYTES. The views in *ret point into it, and are
 * valid until *plain changes. Only lengths and zero padding are checked. Returns SL_E_REFUSED if
 * the entry is not encrypted to these keys. */
sl_rc sl_stored_entry_decrypt(struct sl_view in, struct sl_age_identity *const *journal_keys,
                              size_t count, struct sl_buf *plain, struct sl_stored_entry *ret,
                              struct sl_err *err);

/* Encode and decode a list of heads, which is sorted by session and has no duplicates. */
sl_rc sl_session_heads_write(const struct sl_session_head *heads, size_t count, struct sl_buf *out,
                             struct sl_err *err);
sl_rc sl_session_heads_read(struct sl_view in, struct sl_session_head ret[SL_HEADS_MAX],
                            size_t *count, struct sl_err *err);

/* Verifies a stored entry, and fills *record and *session. The record must be well formed and
 * signed by its session, the session block must be certified by the author that it names, and the
 * heads and journal body must match the record's hashes. The body's hash is checked when it is
 * decrypted (sl_stored_entry_decrypt_body()). */
sl_rc sl_stored_entry_verify(const struct sl_stored_entry *s, struct sl_entry_record *record,
                             struct sl_session *session, struct sl_err *err);

struct sl_verified_signatures { /* signatures that were already verified over these exact bytes */
    bool record, session;
};
/* Does the same but skips the `known` signatures, for another copy of an entry or another entry of
 * a session. */
sl_rc sl_stored_entry_verify_except(const struct sl_stored_entry *s,
                                    struct sl_verified_signatures known,
                                    struct sl_entry_record *record, struct sl_session *session,
                                    struct sl_err *err);

/* Salts a body and encrypts it to its recipients. Appends the age file to *encrypted, and stores
 * the hash of salt and body in `hash`. */
sl_rc sl_stored_entry_encrypt_body(struct sl_view body, const struct sl_age_recipient *recipients,
                                   size_t count, struct sl_buf *encrypted,
                                   uint8_t hash[SL_SHA256_BYTES], struct sl_err *err);
/* Decrypts the body, checks it against the record's hash, and appends it without the salt. */
sl_rc sl_stored_entry_decrypt_body(const struct sl_stored_entry *s,
                                   const struct sl_entry_record *record,
                                   struct sl_age_identity *const *identities, size_t count,
                                   struct sl_buf *body, struct sl_err *err);
/* Appends a salt and the journal body, unencrypted, and stores their hash in `hash`. */
sl_rc sl_stored_entry_salt_body(struct sl_view body, struct sl_buf *out,
                                uint8_t hash[SL_SHA256_BYTES], struct sl_err *err);
/* Returns the journal body without its salt, or an empty view if there is none. */
struct sl_view sl_stored_entry_journal_body(const struct sl_stored_entry *s);
