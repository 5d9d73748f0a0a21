/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts a pack's content chunk by chunk, from any source of payload: shards in memory (when an
 * offload is verified) or shards that were just fetched (in a restore).
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "pack/pack.h"

#define NO_CHUNK       UINT64_MAX
/* A slice holds slightly fewer chunks than this. */
#define SLICE_CHUNKS   (SL_SHARD_BYTES / SL_AGE_CHUNK_BYTES)
/* A run of SLICE_CHUNKS encrypted chunks is a little longer than a slice, so its end is in the next
 * slice. This overlap grows with each slice, up to this many chunks. */
#define OVERLAP_CHUNKS 2u
static_assert(SL_NEED_MAX * (SLICE_CHUNKS * SL_AGE_ENCRYPTED_CHUNK_BYTES - SL_SLICE_BYTES) <=
                  OVERLAP_CHUNKS * SL_AGE_CHUNK_BYTES,
              "a slice would be spent too early");

struct sl_pack_decryptor {
    struct sl_age_payload *payload;
    sl_pack_payload_fn *fetch;
    void *ctx;
    uint64_t plain_bytes;
    /* This is the index of the chunk in `plain`, or NO_CHUNK. The chunk is cached because many
     * small files share one. */
    uint64_t cached_chunk;
    uint8_t ciphertext[SL_AGE_ENCRYPTED_CHUNK_BYTES];
    uint8_t plain[SL_AGE_CHUNK_BYTES];
};

/* Returns the size of a chunk's plaintext, and sets *last if it is the pack's last chunk. */
static size_t chunk_plaintext_bytes(const struct sl_pack_decryptor *dec, uint64_t index, bool *last)
{
    uint64_t left = dec->plain_bytes - index * SL_AGE_CHUNK_BYTES;

    *last = left <= SL_AGE_CHUNK_BYTES;
    return *last ? (size_t)left : SL_AGE_CHUNK_BYTES;
}

static sl_rc decrypt_chunk_into(struct sl_pack_decryptor *dec, uint64_t index, uint8_t *to,
                                struct sl_err *err)
{
    struct sl_view ciphertext = { 0 };
    bool last = false;
    size_t len = chunk_plaintext_bytes(dec, index, &last);

    SL_TRY(dec->fetch(dec->ctx, index * SL_AGE_ENCRYPTED_CHUNK_BYTES, len + SL_AGE_TAG_BYTES,
                      dec->ciphertext, &ciphertext, err));
    return sl_age_chunk_decrypt(dec->payload, index, last, ciphertext, to, err);
}

static sl_rc decrypt_chunk_cached(struct sl_pack_decryptor *dec, uint64_t index,
                                  struct sl_view *ret, struct sl_err *err)
{
    bool last = false;

    *ret = (struct sl_view){ dec->plain, chunk_plaintext_bytes(dec, index, &last) };
    if (dec->cached_chunk == index)
        return SL_OK;
    dec->cached_chunk = NO_CHUNK;
    SL_TRY(decrypt_chunk_into(dec, index, dec->plain, err));
    dec->cached_chunk = index;
    return SL_OK;
}

static sl_rc verify_pack_header(struct sl_pack_decryptor *dec,
                                const struct sl_pack_header *expected, struct sl_err *err)
{
    struct sl_pack_header actual = { 0 };
    struct sl_view plain = { 0 };

    SL_TRY(decrypt_chunk_cached(dec, 0, &plain, err));
    plain.len = SL_PACK_HEADER_BYTES;
    SL_TRY(sl_pack_header_read(plain, &actual, err));
    if (memcmp(actual.production, expected->production, sizeof actual.production) != 0 ||
        memcmp(actual.session, expected->session, sizeof actual.session) != 0 ||
        !sl_id_equal(&actual.locker, &expected->locker) || actual.epoch != expected->epoch ||
        actual.number != expected->number)
        return sl_fail(err, SL_E_BROKEN,
                       _("pack %ju of the footage is wrong: its header says that it is pack %ju"),
                       (uintmax_t)expected->number, (uintmax_t)actual.number);
    return SL_OK;
}

/* Takes ownership of `cipher`. */
static sl_rc create_decryptor(unsigned need, struct sl_age_payload *cipher,
                              const struct sl_pack_header *header, sl_pack_payload_fn *payload,
                              void *ctx, struct sl_pack_decryptor **ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_payload) *owned = cipher;
    SL_AUTO_FREE(pack_decryptor) *dec = calloc(1, sizeof *dec);

    SL_TRY(sl_check_alloc(dec, err));
    dec->cached_chunk = NO_CHUNK;
    dec->fetch = payload;
    dec->ctx = ctx;
    dec->plain_bytes = sl_pack_plain_bytes(need);
    dec->payload = SL_TAKE(owned);
    SL_TRY(verify_pack_header(dec, header, err));
    *ret = SL_TAKE(dec);
    return SL_OK;
}

sl_rc sl_pack_decryptor_new(unsigned need, const struct sl_age_key *key,
                            const uint8_t nonce[SL_AGE_NONCE_BYTES],
                            const struct sl_pack_header *header, sl_pack_payload_fn *payload,
                            void *ctx, struct sl_pack_decryptor **ret, struct sl_err *err)
{
    struct sl_age_payload *cipher = NULL;

    SL_TRY(sl_age_payload_new(key, nonce, &cipher, err));
    return create_decryptor(need, cipher, header, payload, ctx, ret, err);
}

sl_rc sl_pack_decryptor_for_check(const struct sl_pack *p, sl_pack_payload_fn *payload, void *ctx,
                                  struct sl_pack_decryptor **ret, struct sl_err *err)
{
    struct sl_age_payload *cipher = NULL;

    SL_TRY(sl_age_payload_from_key(sl_secret_expose(p->key).at, &cipher, err));
    return create_decryptor(p->need, cipher, &p->header, payload, ctx, ret, err);
}

void sl_pack_decryptor_free(struct sl_pack_decryptor *dec)
{
    if (dec == NULL)
        return;
    sl_age_payload_free(dec->payload);
    sl_wipe(dec->plain, sizeof dec->plain);
    free(dec);
}

static sl_rc check_range_within_pack(const struct sl_pack_decryptor *dec, uint64_t offset,
                                     uint64_t bytes, struct sl_err *err)
{
    uint64_t content_bytes = dec->plain_bytes - SL_PACK_HEADER_BYTES;

    if (offset > content_bytes || bytes > content_bytes - offset)
        return sl_fail(err, SL_E_BROKEN,
                       _("cannot read %ju bytes at offset %ju: that is beyond the end of the pack"),
                       (uintmax_t)bytes, (uintmax_t)offset);
    return SL_OK;
}

sl_rc sl_pack_decrypt_range(struct sl_pack_decryptor *dec, uint64_t offset, uint64_t bytes,
                            sl_pack_plaintext_fn *on_plaintext, void *ctx, struct sl_err *err)
{
    SL_TRY(check_range_within_pack(dec, offset, bytes, err));
    while (bytes > 0) {
        struct sl_view plain = { 0 };
        uint64_t at = offset + SL_PACK_HEADER_BYTES;
        size_t skip = (size_t)(at % SL_AGE_CHUNK_BYTES);
        SL_TRY(decrypt_chunk_cached(dec, at / SL_AGE_CHUNK_BYTES, &plain, err));
        plain.at += skip;
        plain.len -= skip;
        if (plain.len > bytes)
            plain.len = (size_t)bytes;
        SL_TRY(on_plaintext(ctx, offset, plain, err));
        offset += plain.len;
        bytes -= plain.len;
    }
    return SL_OK;
}

/* Decrypts the part of one chunk that is within the plaintext range [from, end). `to` is the buffer
 * for that whole range. */
static sl_rc decrypt_chunk_within_range(struct sl_pack_decryptor *dec, uint64_t index,
                                        uint64_t from, uint64_t end, uint8_t *to,
                                        struct sl_err *err)
{
    struct sl_view plain = { 0 };
    bool last = false;
    const uint64_t begin = index * SL_AGE_CHUNK_BYTES,
                   until = begin + chunk_plaintext_bytes(dec, index, &last);

    if (begin >= from && until <= end)
        return decrypt_chunk_into(dec, index, to + (begin - from), err);
    SL_TRY(decrypt_chunk_cached(dec, index, &plain, err));
    const uint64_t at = begin > from ? begin : from;
    memcpy(to + (at - from), plain.at + (at - begin), (size_t)((until < end ? until : end) - at));
    return SL_OK;
}

/* Decrypts one stripe: the chunks at the same position in every slice. A chunk of a missing slice
 * is rebuilt from that position of the other slices, which is then still in the CPU cache. This
 * order saves 7% of a restore's user CPU time on a Xeon with AVX-512. */
static sl_rc decrypt_stripe(struct sl_pack_decryptor *dec, uint64_t stripe, uint64_t from,
                            uint64_t end, uint8_t *to, struct sl_err *err)
{
    for (uint64_t index = from / SL_AGE_CHUNK_BYTES + stripe; index * SL_AGE_CHUNK_BYTES < end;
         index += SLICE_CHUNKS)
        SL_TRY(decrypt_chunk_within_range(dec, index, from, end, to, err));
    return SL_OK;
}

sl_rc sl_pack_decrypt_into(struct sl_pack_decryptor *dec, uint64_t offset, uint64_t bytes,
                           uint8_t *to, struct sl_err *err)
{
    const uint64_t from = offset + SL_PACK_HEADER_BYTES;

    SL_TRY(check_range_within_pack(dec, offset, bytes, err));
    for (uint64_t stripe = 0; bytes > 0 && stripe < SLICE_CHUNKS; stripe++)
        SL_TRY(decrypt_stripe(dec, stripe, from, from + bytes, to, err));
    return SL_OK;
}

sl_rc sl_pack_decrypt_consuming(struct sl_pack_decryptor *dec, uint8_t *to,
                                sl_pack_consumed_fn *on_consumed, void *ctx, struct sl_err *err)
{
    for (size_t stripe = 0; stripe < SLICE_CHUNKS; stripe++) {
        if (stripe > OVERLAP_CHUNKS)
            on_consumed(ctx, (stripe - 1) * SL_AGE_CHUNK_BYTES, SL_AGE_CHUNK_BYTES);
        SL_TRY(decrypt_stripe(dec, stripe, SL_PACK_HEADER_BYTES, dec->plain_bytes, to, err));
    }
    return SL_OK;
}

static sl_rc check_all_zero(void *ctx, uint64_t offset, struct sl_view plain, struct sl_err *err)
{
    (void)ctx;
    /* All bytes are zero if the first is zero and each equals the one before it. memcmp() tests
     * that as fast as memory can be read. */
    if (plain.len > 0 && (plain.at[0] != 0 || memcmp(plain.at, plain.at + 1, plain.len - 1) != 0))
        return sl_fail(
            err, SL_E_BROKEN,
            _("a pack of footage is invalid: unexpected data follows its content, near offset %ju"),
            (uintmax_t)offset);
    return SL_OK;
}

sl_rc sl_pack_verify_padding(struct sl_pack_decryptor *dec, uint64_t content_bytes,
                             struct sl_err *err)
{
    uint64_t capacity = dec->plain_bytes - SL_PACK_HEADER_BYTES;

    if (content_bytes > capacity)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a pack of footage is too small for the %ju bytes that it is said to contain"),
            (uintmax_t)content_bytes);
    return sl_pack_decrypt_range(dec, content_bytes, capacity - content_bytes, check_all_zero, NULL,
                                 err);
}
