/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A pack is concatenated file content, encrypted to one locker as an age file that is split in two:
 * the header and nonce go into the part's entry, and the payload into the shards
 * (docs/format/pack.md). This module fills, encrypts and decrypts one pack in memory. shard/ turns
 * it into shards, and offload/ and restore/ move it.
 *
 * Content is read from the card directly into its place in the payload. sl_pack_slots() returns the
 * gaps between the chunks' tags, so nothing is copied and chunks are encrypted in place.
 */
#pragma once

#include <sys/uio.h>

#include "base/bytes.h"
#include "base/limits.h"
#include "base/own.h"
#include "crypto/age.h"
#include "format/pack_header.h"

#define SL_PACK_SLOTS_MAX 32u /* chunks one call of sl_pack_slots() spans: 2 MiB */

/* A pack under construction. Its buffer holds need x SL_SLICE_BYTES, aligned to 4096. */
struct sl_pack {
    struct sl_pack_head head;
    unsigned need;
    uint8_t *payload;
    uint64_t payload_bytes, plain_bytes;
    uint64_t filled; /* plaintext bytes used so far, including the pack header */
    bool sealed;
    uint8_t nonce[SL_AGE_NONCE_BYTES];
    struct sl_buf header;  /* the age header */
    struct sl_age_key key; /* wiped by sl_pack_forget() once the pack is verified */
};

/* Allocates a buffer for packs of `need` slices. The caller owns *ret. Returns SL_E_SYSTEM if out
 * of memory. */
sl_rc sl_pack_new(unsigned need, struct sl_pack **ret, struct sl_err *err);
void sl_pack_free(struct sl_pack *p);
SL_OWNED(pack)

/* Resets `p` to an empty pack with the header `head`. No key or nonce is generated yet. */
void sl_pack_begin(struct sl_pack *p, const struct sl_pack_head *head);

/* Return the content bytes that still fit, and the content bytes already in the pack. */
uint64_t sl_pack_room(const struct sl_pack *p);
uint64_t sl_pack_content(const struct sl_pack *p);

/* sl_pack_slots() fills up to SL_PACK_SLOTS_MAX `slots` with the destinations of the next content,
 * and returns how many. Together they hold at most `want` bytes, and no more than still fits. Then
 * call sl_pack_filled() with the number of bytes actually written to them, in order. */
int sl_pack_slots(struct sl_pack *p, uint64_t want, struct iovec slots[SL_PACK_SLOTS_MAX]);
void sl_pack_filled(struct sl_pack *p, uint64_t count);

/* Appends bytes from the caller, such as a manifest. They must fit. */
void sl_pack_append(struct sl_pack *p, struct sl_view in);

/* Pads the pack with zeros, generates the file key and nonce, and encrypts every chunk in place. */
sl_rc sl_pack_seal(struct sl_pack *p, const struct sl_age_recipient *to, struct sl_err *err);

/* Wipes the file key. Afterwards nothing on this machine can decrypt the pack. */
void sl_pack_forget(struct sl_pack *p);

/* ---- decryption ---- */

/* Supplies ciphertext to the decryptor: points *ret at `len` bytes of the payload from offset `at`,
 * either in `scratch` or elsewhere. */
typedef sl_rc sl_pack_payload_fn(void *who, uint64_t at, size_t len, uint8_t *scratch,
                                 struct sl_view *ret, struct sl_err *err);

/* Decrypts the chunks of one pack in any order. The pack header in chunk 0 is checked on
 * creation. */
struct sl_pack_opener;

/* Creates a decryptor with the file key `key`. Returns SL_E_BROKEN unless the pack's own header
 * equals `head`, because it is then not the pack that its entry describes. The caller owns *ret. */
sl_rc sl_pack_opener_new(unsigned need, const struct sl_age_key *key,
                         const uint8_t nonce[SL_AGE_NONCE_BYTES], const struct sl_pack_head *head,
                         sl_pack_payload_fn *payload, void *who, struct sl_pack_opener **ret,
                         struct sl_err *err);
void sl_pack_opener_free(struct sl_pack_opener *o);
SL_OWNED(pack_opener)

/* sl_pack_read() decrypts the content [offset, offset + bytes) and passes it to `each` in order, at
 * most one chunk at a time. The plaintext is valid only during the call. Returns SL_E_BROKEN if a
 * chunk was altered or the range is outside the pack. */
typedef sl_rc sl_pack_each(void *who, uint64_t offset, struct sl_view plain, struct sl_err *err);
sl_rc sl_pack_read(struct sl_pack_opener *o, uint64_t offset, uint64_t bytes, sl_pack_each *each,
                   void *who, struct sl_err *err);

/* Like sl_pack_read(), but decrypts `bytes` bytes into `to`, whose content is undefined after a
 * failure. Entire chunks are decrypted directly into their destination, without a copy. */
sl_rc sl_pack_read_into(struct sl_pack_opener *o, uint64_t offset, uint64_t bytes, uint8_t *to,
                        struct sl_err *err);

/* sl_pack_read_spending() decrypts all of the content into `to`. As it proceeds, it tells `spent`
 * which range of every slice will not be read again, so that this memory can be released for the
 * content. */
typedef void sl_pack_spent_fn(void *who, size_t at, size_t bytes);
sl_rc sl_pack_read_spending(struct sl_pack_opener *o, uint8_t *to, sl_pack_spent_fn *spent,
                            void *who, struct sl_err *err);

/* Decrypts everything after the first `content` bytes, and checks that it is all zeros. */
sl_rc sl_pack_read_rest(struct sl_pack_opener *o, uint64_t content, struct sl_err *err);
