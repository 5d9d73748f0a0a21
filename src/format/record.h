/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The record of an entry (docs/format/entry.md): the short signed thing that everything else
 * hangs on by hashes. Signed and hashed as stored, never re-serialised.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"

#define SL_RECORD_BYTES     256u
#define SL_SALT_BYTES       32u
#define SL_SESSION_BYTES    SL_SIGN_PUBLIC_BYTES /* a session is known by its public key */
#define SL_PRODUCTION_BYTES 32u                  /* SHA-256 of the founding's body, salt included */

/* An unknown kind is kept, counted and shown. */
enum sl_entry_kind {
    SL_ENTRY_FOUNDING = 1,
    SL_ENTRY_OPENED = 2, /* first entry of a session that is not the founding */
    SL_ENTRY_CLOSED = 3, /* last entry of a session */
    SL_ENTRY_PART = 4,   /* part of a roll */
    SL_ENTRY_AUTHOR = 5, /* the maker names somebody who may write */
    SL_ENTRY_LOCKER = 6,
    SL_ENTRY_KEEPER = 7,
    SL_ENTRY_CHECKPOINT = 8,
    SL_ENTRY_GRANT = 9,     /* a locker's key, sealed to somebody */
    SL_ENTRY_REQUEST = 10,  /* somebody asks the trustees for a locker */
    SL_ENTRY_ANSWER = 11,   /* a trustee's answer to a request */
    SL_ENTRY_ACCEPTED = 12, /* a trustee's answer for the test locker: the share is right */
    SL_ENTRY_REVOKED = 13,  /* what an author's key opens from now on is not believed */
    SL_ENTRY_VERDICT = 14,  /* what the offloading machine knows of whether a card is safe */
    SL_ENTRY_VOICE = 15,    /* a trustee names the key that signs texts */
    SL_ENTRY_TEXT = 16,     /* somebody asks the trustees to sign a text */
    SL_ENTRY_SAID = 17,     /* a trustee's word on it */
    SL_ENTRY_ALIVE = 18,    /* a person is there, and says nothing else */
    SL_ENTRY_BELIEVED = 19, /* so much of what a key wrote that was taken back is believed */
    SL_ENTRY_RIGHT = 20,    /* a keeper's token that adds entries, for who takes part */
    SL_ENTRY_MOVED = 21,    /* the maker says where a keeper lies from now on */
    SL_ENTRY_DEALT = 22,    /* an old trustee's share, dealt on to new ones */
    SL_ENTRY_WAY_BACK = 23, /* what brings a person back who has their 24 words alone */
    SL_ENTRY_YES = 24,      /* a trustee's yes to an order, or to whom it named */
    SL_ENTRY_ORDER = 25,    /* somebody asks the trustees for another maker, or for new trustees */
    SL_ENTRY_TELLING = 26,  /* what somebody told, for a locker or a person */
    SL_ENTRY_DATED = 27,    /* a page of lines, and who says when it was there */
    SL_ENTRY_RESERVED = 28, /* for lockers that are added later; not known yet */
    SL_ENTRY_QUALIFICATION = 29, /* of the verdict that follows: no card, or a declaration */
    SL_ENTRY_KIND_LAST = 29,     /* at most 31: sets of kinds are bits of a uint32_t */
};
bool sl_entry_kind_known(uint32_t kind); /* one of these */

struct sl_record {
    uint8_t production[SL_PRODUCTION_BYTES];
    uint8_t session[SL_SESSION_BYTES];
    uint64_t number;                    /* counts from 0 within the session */
    uint8_t previous[SL_SHA256_BYTES];  /* of the record before and its signature; zero at 0 */
    uint8_t heads[SL_SHA256_BYTES];     /* of the encoded list of heads; zero for none */
    int64_t claimed;                    /* seconds since 1970 UTC; 0: not said */
    uint32_t kind;                      /* enum sl_entry_kind, or one we do not know */
    uint8_t body[SL_SHA256_BYTES];      /* of salt and body; zero for none */
    uint8_t care_body[SL_SHA256_BYTES]; /* of salt and care body; zero for none */
};

/* Write the 256 bytes; read them. An unknown version is SL_E_BROKEN and named in the text. */
void sl_record_write(const struct sl_record *r, uint8_t ret[SL_RECORD_BYTES]);
sl_rc sl_record_read(struct sl_view in, struct sl_record *ret, struct sl_err *err);

/* The session key signs the record as stored; the hash that the next entry cites. */
void sl_record_sign(const struct sl_sign_key *session, const uint8_t record[SL_RECORD_BYTES],
                    uint8_t ret[SL_SIGNATURE_BYTES]);
bool sl_record_signed(const uint8_t record[SL_RECORD_BYTES],
                      const uint8_t signature[SL_SIGNATURE_BYTES]);
void sl_record_hash(const uint8_t record[SL_RECORD_BYTES],
                    const uint8_t signature[SL_SIGNATURE_BYTES], uint8_t ret[SL_SHA256_BYTES]);
