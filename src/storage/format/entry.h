/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The record of a journal entry (docs/format/entry.md): a short signed structure that commits to
 * the rest of the entry through hashes. It is signed and hashed as stored, and never re-serialised.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"

#define SL_ENTRY_RECORD_BYTES 256u
#define SL_SALT_BYTES         32u
#define SL_SESSION_BYTES      SL_SIGN_PUBLIC_BYTES /* a session is identified by its public key */
#define SL_PRODUCTION_BYTES   32u /* SHA-256 of the setup entry's body, including the salt */

/* Entries of an unknown kind are kept, counted and shown. */
enum sl_entry_kind {
    SL_ENTRY_SETUP = 1,
    SL_ENTRY_OPENED = 2, /* first entry of every session except the setup session */
    SL_ENTRY_CLOSED = 3, /* last entry of a session */
    SL_ENTRY_PART = 4,   /* part of a roll */
    SL_ENTRY_AUTHOR = 5, /* the administrator allows a key to write */
    SL_ENTRY_LOCKER = 6,
    SL_ENTRY_KEEPER = 7,
    SL_ENTRY_CHECKPOINT = 8,
    SL_ENTRY_GRANT = 9,    /* a locker's key, encrypted to a person */
    SL_ENTRY_REQUEST = 10, /* a request to the trustees to unlock a locker */
    SL_ENTRY_ANSWER = 11,  /* a trustee's answer to a request */
    /* a trustee's answer for the test locker, proving that the share is correct */
    SL_ENTRY_ACCEPTED = 12,
    SL_ENTRY_REVOKED = 13, /* an author's key is revoked: its further entries are untrusted */
    /* the offloading machine's evidence on whether a card is safe to format */
    SL_ENTRY_VERDICT = 14,
    SL_ENTRY_SIGNING_KEY = 15, /* a trustee declares the key with which they sign texts */
    SL_ENTRY_TEXT = 16,        /* a request to the trustees to sign a text */
    SL_ENTRY_SIGNATURE = 17,   /* a trustee's signature on that text, or a refusal */
    SL_ENTRY_CHECK_IN = 18,    /* a person's check-in, with no other content */
    SL_ENTRY_TRUSTED = 19,     /* marks some entries of a revoked key as trusted */
    SL_ENTRY_TOKEN = 20,       /* a keeper's token that lets participants add entries */
    SL_ENTRY_MOVED = 21,       /* the administrator announces a keeper's new address */
    SL_ENTRY_RESHARE = 22,     /* an old trustee's share, reshared to new trustees */
    /* recovery record, for a person who has only their recovery phrase */
    SL_ENTRY_RECOVERY_RECORD = 23,
    SL_ENTRY_VOTE = 24,   /* a trustee's vote for a motion, or for the new trustees' public block */
    SL_ENTRY_MOTION = 25, /* a motion to replace the administrator or the trustees */
    SL_ENTRY_TESTIMONY = 26,   /* a testimony, encrypted to a locker or a person */
    SL_ENTRY_TIMESTAMP = 27,   /* a page of hashes with timestamp proofs */
    SL_ENTRY_LOCKER_NAME = 28, /* announces a locker that was created after setup */
    /* qualifies the next verdict: the source is not a card, or the user declared something */
    SL_ENTRY_QUALIFICATION = 29,
    SL_ENTRY_BUNDLE = 30,   /* copies of the entries that a reader needs to trust this session */
    SL_ENTRY_MISREAD = 31,  /* a roll differs from the card that it was read from */
    SL_ENTRY_DECISION = 32, /* the administrator decides on the work of a revoked key */
    SL_ENTRY_NEXT_SET = 33, /* the administrator closes the older sets of disks */
    SL_ENTRY_KIND_LAST = 33,
};

typedef uint64_t sl_kind_set; /* bit i: kind i */
#define SL_KIND(kind) ((sl_kind_set)1 << SL_ENTRY_##kind)
_Static_assert(SL_ENTRY_KIND_LAST < 8 * sizeof(sl_kind_set), "each kind needs a bit");

bool sl_entry_kind_is_known(uint32_t kind); /* whether `kind` is one of the above */

struct sl_entry_record {
    uint8_t production[SL_PRODUCTION_BYTES];
    uint8_t session[SL_SESSION_BYTES];
    uint64_t number; /* counts from 0 within the session */
    /* hash of the previous record and its signature; zero for entry 0 */
    uint8_t previous[SL_SHA256_BYTES];
    uint8_t heads[SL_SHA256_BYTES]; /* hash of the encoded list of heads; zero if there is none */
    int64_t claimed_time;           /* seconds since 1970 UTC; 0: not stated */
    uint32_t kind;                  /* enum sl_entry_kind, or an unknown value */
    uint8_t body[SL_SHA256_BYTES];  /* hash of salt and body; zero if there is none */
    /* hash of salt and journal body; zero if there is none */
    uint8_t journal_body[SL_SHA256_BYTES];
};

/* Write and read the 256 bytes. An unknown version gives SL_E_BROKEN, and the message names the
 * version. */
void sl_entry_record_write(const struct sl_entry_record *r, uint8_t ret[SL_ENTRY_RECORD_BYTES]);
sl_rc sl_entry_record_read(struct sl_view in, struct sl_entry_record *ret, struct sl_err *err);

/* Sign the stored record with the session key, verify that signature, and compute the hash that the
 * next entry cites. */
void sl_entry_record_sign(const struct sl_sign_key *session,
                          const uint8_t record[SL_ENTRY_RECORD_BYTES],
                          uint8_t ret[SL_SIGNATURE_BYTES]);
bool sl_entry_record_verify(const uint8_t record[SL_ENTRY_RECORD_BYTES],
                            const uint8_t signature[SL_SIGNATURE_BYTES]);
void sl_entry_record_hash(const uint8_t record[SL_ENTRY_RECORD_BYTES],
                          const uint8_t signature[SL_SIGNATURE_BYTES],
                          uint8_t ret[SL_SHA256_BYTES]);
