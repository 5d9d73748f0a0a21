/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The session block (docs/format/session.md): the author's certificate, the keys for names and
 * tags, and which keeper holds which shard. Every stored entry of the session contains it,
 * encrypted to the journal key, so any one stored entry is enough to find the rest of the session.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "crypto/secret.h"
#include "crypto/sign.h"
#include "format/entry.h"
#include "format/object_name.h"

#define SL_SESSION_KEY_BYTES 32u
#define SL_SESSION_BLOCK_MAX 1024u

/* One keeper of the session, and the number of the shard that it gets from every pack. */
struct sl_keeper_slot {
    struct sl_id keeper;
    uint8_t shard;
};

struct sl_session {
    uint8_t production[SL_PRODUCTION_BYTES];
    uint8_t session[SL_SESSION_BYTES];    /* the session's public key */
    uint8_t author[SL_SIGN_PUBLIC_BYTES]; /* the long-term key that certifies the session */
    uint8_t name_key[SL_SESSION_KEY_BYTES];
    uint8_t tag_key[SL_SESSION_KEY_BYTES];
    uint8_t need;                                /* k for every pack of this session */
    uint8_t slot_count;                          /* k+1..SL_KEEPERS_MAX */
    struct sl_keeper_slot slots[SL_KEEPERS_MAX]; /* no keeper or shard number occurs twice */
    uint8_t certificate[SL_SIGNATURE_BYTES];     /* the author's signature over everything above */
};

/* A compact form for holding thousands of sessions: it has no keys, and only the slots in use. */
struct sl_session_summary {
    uint8_t session[SL_SESSION_BYTES], author[SL_SIGN_PUBLIC_BYTES];
    uint8_t need, slot_count;
    uint32_t sets; /* bit n: a disk of set n has a slot (keeper/sets.h) */
    const struct sl_keeper_slot *slots;
};

/* Returns a mask with one bit for each of `count` keeper slots, and no other bits (PART-17). */
static inline uint32_t sl_session_slot_mask(size_t count)
{
    return (uint32_t)((UINT64_C(1) << count) - 1);
}

/* Computes the SHA-256 of the block without its certificate. The hash replaces the session's keys
 * and keeper slots when an entry is shown to someone who must not learn them. */
void sl_session_block_hash(const struct sl_session *s, uint8_t ret[SL_SHA256_BYTES]);
/* Returns whether `author` certified the session whose block has this hash. */
bool sl_session_is_certified_by(const uint8_t production[SL_PRODUCTION_BYTES],
                                const uint8_t session[SL_SESSION_BYTES],
                                const uint8_t author[SL_SIGN_PUBLIC_BYTES],
                                const uint8_t block_hash[SL_SHA256_BYTES],
                                const uint8_t certificate[SL_SIGNATURE_BYTES]);

/* The number by which users refer to a roll that began in this session (SESSION-7), such as
 * "412-093-785". The hyphens keep the groups in order, even in right-to-left text. */
#define SL_ROLL_NUMBER_TEXT 12u /* with NUL */
void sl_session_roll_number(const uint8_t session[SL_SESSION_BYTES], char ret[SL_ROLL_NUMBER_TEXT]);
/* Parses a roll number as typed: ASCII, Persian or Arabic digits, optionally separated by spaces or
 * dashes. Returns false for anything else, leaving *ret unchanged. */
bool sl_session_parse_roll_number(const char *typed, char ret[SL_ROLL_NUMBER_TEXT]);

/* Signs the session as its author, filling in `author` and `certificate`. */
void sl_session_certify(struct sl_session *s, const struct sl_sign_key *author);
/* Returns whether the certificate is valid. It does not check that the author may write. */
bool sl_session_is_certified(const struct sl_session *s);

/* Append the block, and parse one that fills `in` exactly. The production id and session key are
 * not in the block: they come from the record, and the certificate covers them. SL_E_BROKEN means
 * duplicate keepers or shards, k out of range, trailing bytes or an invalid certificate. */
sl_rc sl_session_write(const struct sl_session *s, struct sl_buf *out, struct sl_err *err);
sl_rc sl_session_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                      const uint8_t session[SL_SESSION_BYTES], struct sl_session *ret,
                      struct sl_err *err);
/* Parses a block without verifying its certificate. Use it only for a block that was verified
 * before, and then stored where nobody else can write. */
sl_rc sl_session_read_unverified(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                                 const uint8_t session[SL_SESSION_BYTES], struct sl_session *ret,
                                 struct sl_err *err);
