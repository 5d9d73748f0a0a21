/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A pack is concatenated file content, encrypted to one locker as an age file that is split in two:
 * the header and nonce go into the part's entry, and the payload into the shards
 * (docs/format/pack.md). This module fills, encrypts and decrypts one pack in memory. shard/ turns
 * it into shards, and offload/ and restore/ move it.
 *
 * Content is read from the card directly into its place in the payload.
 * sl_pack_get_free_space_iovecs() returns the gaps between the chunks' tags, so nothing is copied
 * and chunks are encrypted in place.
 */
#pragma once

#include <sys/uio.h>

#include "base/bytes.h"
#include "base/limits.h"
#include "base/own.h"
#include "crypto/age.h"
#include "format/pack_header.h"

#define SL_PACK_IOVECS_MAX 32u /* chunks one call of sl_pack_get_free_space_iovecs() spans: 2 MiB */

/* A pack under construction. Its buffer holds need x SL_SLICE_BYTES, aligned to 4096. */
struct sl_pack {
    struct sl_pack_header header;
    unsigned need;
    uint8_t *payload;
    uint64_t payload_bytes, plain_bytes;
    uint64_t filled; /* plaintext bytes used so far, including the pack header */
    bool encrypted;
    /* its payload key, from pack/part_keys.h; wiped by sl_pack_wipe_key() once it is verified */
    struct sl_secret *key;
};

/* Allocates a buffer for packs of `need` slices. The caller owns *ret. Returns SL_E_SYSTEM if out
 * of memory. */
sl_rc sl_pack_new(unsigned need, struct sl_pack **ret, struct sl_err *err);
void sl_pack_free(struct sl_pack *p);
SL_OWNED(pack)

/* Resets `p` to an empty pack with this header. It has no key yet. */
void sl_pack_begin(struct sl_pack *p, const struct sl_pack_header *header);

/* Return the content bytes that still fit, and the content bytes already in the pack. */
uint64_t sl_pack_free_bytes(const struct sl_pack *p);
uint64_t sl_pack_used_bytes(const struct sl_pack *p);

/* sl_pack_get_free_space_iovecs() fills up to SL_PACK_IOVECS_MAX `iovecs` with the destinations of
 * the next content, and returns how many. Together they hold at most `want` bytes, and no more than
 * still fits. Then call sl_pack_advance_fill_position() with the number of bytes actually written
 * to them, in order. */
int sl_pack_get_free_space_iovecs(struct sl_pack *p, uint64_t want,
                                  struct iovec iovecs[SL_PACK_IOVECS_MAX]);
void sl_pack_advance_fill_position(struct sl_pack *p, uint64_t count);

/* Appends bytes from the caller, such as a manifest. They must fit. */
void sl_pack_append(struct sl_pack *p, struct sl_view in);

/* Pads the pack with zeros, and encrypts every chunk in place. The pack must have its key. */
sl_rc sl_pack_encrypt(struct sl_pack *p, struct sl_err *err);

/* Wipes the key. Afterwards nothing on this machine can decrypt the pack. */
void sl_pack_wipe_key(struct sl_pack *p);

/* ---- decryption ---- */

/* Supplies ciphertext to the decryptor: points *ret at `len` bytes of the payload from offset `at`,
 * either in `scratch` or elsewhere. */
typedef sl_rc sl_pack_payload_fn(void *ctx, uint64_t at, size_t len, uint8_t *scratch,
                                 struct sl_view *ret, struct sl_err *err);

/* Decrypts the chunks of one pack in any order. The pack header in chunk 0 is checked on
 * creation. */
struct sl_pack_decryptor;

/* Creates a decryptor with the file key `key`. Returns SL_E_BROKEN unless the pack's own header
 * equals `header`, because it is then not the pack that its entry describes. The caller owns
 * *ret. */
sl_rc sl_pack_decryptor_new(unsigned need, const struct sl_age_key *key,
                            const uint8_t nonce[SL_AGE_NONCE_BYTES],
                            const struct sl_pack_header *header, sl_pack_payload_fn *payload,
                            void *ctx, struct sl_pack_decryptor **ret, struct sl_err *err);
/* The same for a pack that was just encrypted, and still has its key. */
sl_rc sl_pack_decryptor_for_check(const struct sl_pack *p, sl_pack_payload_fn *payload, void *ctx,
                                  struct sl_pack_decryptor **ret, struct sl_err *err);
void sl_pack_decryptor_free(struct sl_pack_decryptor *dec);
SL_OWNED(pack_decryptor)

/* sl_pack_decrypt_range() decrypts the content [offset, offset + bytes) and passes it to
 * `on_plaintext` in order, at most one chunk at a time. The plaintext is valid only during the
 * call. Returns SL_E_BROKEN if a chunk was altered or the range is outside the pack. */
typedef sl_rc sl_pack_plaintext_fn(void *ctx, uint64_t offset, struct sl_view plain,
                                   struct sl_err *err);
sl_rc sl_pack_decrypt_range(struct sl_pack_decryptor *dec, uint64_t offset, uint64_t bytes,
                            sl_pack_plaintext_fn *on_plaintext, void *ctx, struct sl_err *err);

/* Like sl_pack_decrypt_range(), but decrypts `bytes` bytes into `to`, whose content is undefined
 * after a failure. Entire chunks are decrypted directly into their destination, without a copy. */
sl_rc sl_pack_decrypt_into(struct sl_pack_decryptor *dec, uint64_t offset, uint64_t bytes,
                           uint8_t *to, struct sl_err *err);

/* sl_pack_decrypt_consuming() decrypts all of the content into `to`. As it proceeds, it
 * reports to `on_consumed` which range of every slice will not be read again, so that this memory
 * can be released for the content. */
typedef void sl_pack_consumed_fn(void *ctx, size_t at, size_t bytes);
sl_rc sl_pack_decrypt_consuming(struct sl_pack_decryptor *dec, uint8_t *to,
                                sl_pack_consumed_fn *on_consumed, void *ctx, struct sl_err *err);

/* Decrypts everything after the first `content_bytes`, and checks that it is all zeros. */
sl_rc sl_pack_verify_padding(struct sl_pack_decryptor *dec, uint64_t content_bytes,
                             struct sl_err *err);
