/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ristretto255 using libsodium's constant-time point and scalar functions. libsodium rejects the
 * identity as a product, but not when decoding or adding, and does not report whether a scalar is
 * canonical. This file adds those checks.
 */
#include "crypto/group.h"

#include <assert.h>
#include <sodium.h>
#include <string.h>

#include "base/message.h"
#include "crypto/internal.h"

#define BLOCK_BYTES 128u /* SHA-512's input block size, which RFC 9380 calls s_in_bytes */

_Static_assert(SL_POINT_BYTES == crypto_core_ristretto255_BYTES, "point");
_Static_assert(SL_SCALAR_BYTES == crypto_core_ristretto255_SCALARBYTES, "scalar");
_Static_assert(SL_WIDE_BYTES == crypto_core_ristretto255_NONREDUCEDSCALARBYTES, "wide scalar");
_Static_assert(SL_WIDE_BYTES == crypto_core_ristretto255_HASHBYTES, "hash to a point");
_Static_assert(SL_WIDE_BYTES == crypto_hash_sha512_BYTES, "SHA-512");

/* The only encoding of the group's identity element is all zeros. */
static bool is_identity_point(const uint8_t p[SL_POINT_BYTES])
{
    return sodium_is_zero(p, SL_POINT_BYTES) == 1;
}

/* Copies `p` to *ret, unless libsodium reported an error or `p` is the identity element. */
static bool copy_point_if_valid(int sodium_rc, const uint8_t p[SL_POINT_BYTES],
                                struct sl_point *ret)
{
    if (sodium_rc != 0 || is_identity_point(p))
        return false;
    memcpy(ret->bytes, p, SL_POINT_BYTES);
    return true;
}

bool sl_point_decode(const uint8_t in[SL_POINT_BYTES], struct sl_point *ret)
{
    /* The top bit must be zero (RFC 9496, 4.3.1). libsodium 1.0.18 ignores it, which would give
     * every point a second encoding, including the identity. */
    if ((in[SL_POINT_BYTES - 1] & 0x80) != 0)
        return false;
    return copy_point_if_valid(crypto_core_ristretto255_is_valid_point(in) == 1 ? 0 : -1, in, ret);
}

bool sl_point_equal(const struct sl_point *a, const struct sl_point *b)
{
    return sl_constant_time_equal(a->bytes, b->bytes, SL_POINT_BYTES);
}

void sl_point_get_generator(struct sl_point *ret)
{
    static const struct sl_scalar one = { { 1 } };

    sl_crypto_abort_unless(sl_point_mul_base(&one, ret));
}

bool sl_point_add(const struct sl_point *a, const struct sl_point *b, struct sl_point *ret)
{
    uint8_t p[SL_POINT_BYTES];

    return copy_point_if_valid(crypto_core_ristretto255_add(p, a->bytes, b->bytes), p, ret);
}

static bool multiply_point(const struct sl_point *p, const uint8_t n[SL_SCALAR_BYTES],
                           struct sl_point *ret)
{
    uint8_t product[SL_POINT_BYTES];
    bool valid =
        copy_point_if_valid(crypto_scalarmult_ristretto255(product, n, p->bytes), product, ret);

    sl_wipe(product, sizeof product);
    return valid;
}

static bool multiply_base_point(const uint8_t n[SL_SCALAR_BYTES], struct sl_point *ret)
{
    uint8_t product[SL_POINT_BYTES];
    bool valid = copy_point_if_valid(crypto_scalarmult_ristretto255_base(product, n), product, ret);

    sl_wipe(product, sizeof product);
    return valid;
}

bool sl_point_mul(const struct sl_point *p, const struct sl_scalar *n, struct sl_point *ret)
{
    return multiply_point(p, n->bytes, ret);
}

bool sl_point_mul_base(const struct sl_scalar *n, struct sl_point *ret)
{
    return multiply_base_point(n->bytes, ret);
}

static const uint8_t *expose_scalar_bytes(const struct sl_secret *n)
{
    struct sl_view bytes = sl_secret_expose(n);

    assert(bytes.len == SL_SCALAR_BYTES);
    return bytes.at;
}

bool sl_point_mul_secret(const struct sl_point *p, const struct sl_secret *n, struct sl_point *ret)
{
    return multiply_point(p, expose_scalar_bytes(n), ret);
}

bool sl_point_mul_base_secret(const struct sl_secret *n, struct sl_point *ret)
{
    return multiply_base_point(expose_scalar_bytes(n), ret);
}

void sl_point_sum_add(struct sl_point_sum *sum, const struct sl_point *p)
{
    if (sum->nonzero)
        sum->nonzero = sl_point_add(&sum->point, p, &sum->point);
    else
        *sum = (struct sl_point_sum){ *p, true };
}

void sl_point_sum_add_product(struct sl_point_sum *sum, const struct sl_scalar *n,
                              const struct sl_point *p)
{
    struct sl_point product;

    if (sl_point_mul(p, n, &product))
        sl_point_sum_add(sum, &product);
}

void sl_point_sum_mul(struct sl_point_sum *sum, const struct sl_scalar *n)
{
    if (sum->nonzero)
        sum->nonzero = sl_point_mul(&sum->point, n, &sum->point);
}

bool sl_point_sum_get(const struct sl_point_sum *sum, struct sl_point *ret)
{
    if (sum->nonzero)
        *ret = sum->point;
    return sum->nonzero;
}

/* A scalar is below the group's order if reducing it changes nothing. The test is constant-time,
 * because the scalar may be secret. */
static bool is_canonical_scalar(const uint8_t in[SL_SCALAR_BYTES])
{
    uint8_t wide[SL_WIDE_BYTES] = { 0 }, reduced[SL_SCALAR_BYTES];

    memcpy(wide, in, SL_SCALAR_BYTES);
    crypto_core_ristretto255_scalar_reduce(reduced, wide);
    bool same = sl_constant_time_equal(in, reduced, SL_SCALAR_BYTES);
    sl_wipe(wide, sizeof wide);
    sl_wipe(reduced, sizeof reduced);
    return same;
}

bool sl_scalar_decode(const uint8_t in[SL_SCALAR_BYTES], struct sl_scalar *ret)
{
    if (!is_canonical_scalar(in))
        return false;
    memcpy(ret->bytes, in, SL_SCALAR_BYTES);
    return true;
}

void sl_scalar_from_u32(uint32_t number, struct sl_scalar *ret)
{
    *ret = (struct sl_scalar){ 0 };
    for (size_t i = 0; i < sizeof number; i++)
        ret->bytes[i] = (uint8_t)(number >> (8 * i));
}

void sl_scalar_reduce(const uint8_t wide[SL_WIDE_BYTES], struct sl_scalar *ret)
{
    crypto_core_ristretto255_scalar_reduce(ret->bytes, wide);
}

void sl_scalar_add(const struct sl_scalar *a, const struct sl_scalar *b, struct sl_scalar *ret)
{
    crypto_core_ristretto255_scalar_add(ret->bytes, a->bytes, b->bytes);
}

void sl_scalar_sub(const struct sl_scalar *a, const struct sl_scalar *b, struct sl_scalar *ret)
{
    crypto_core_ristretto255_scalar_sub(ret->bytes, a->bytes, b->bytes);
}

void sl_scalar_mul(const struct sl_scalar *a, const struct sl_scalar *b, struct sl_scalar *ret)
{
    crypto_core_ristretto255_scalar_mul(ret->bytes, a->bytes, b->bytes);
}

bool sl_scalar_invert(const struct sl_scalar *a, struct sl_scalar *ret)
{
    uint8_t inverse[SL_SCALAR_BYTES];

    if (crypto_core_ristretto255_scalar_invert(inverse, a->bytes) != 0)
        return false;
    memcpy(ret->bytes, inverse, sizeof inverse);
    return true;
}

sl_rc sl_scalar_secret_reduce(const uint8_t wide[SL_WIDE_BYTES], struct sl_secret **ret,
                              struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(SL_SCALAR_BYTES, ret, err));
    crypto_core_ristretto255_scalar_reduce(sl_secret_fill(*ret), wide);
    return SL_OK;
}

sl_rc sl_scalar_generate(struct sl_secret **ret, struct sl_err *err)
{
    uint8_t wide[SL_WIDE_BYTES];

    /* crypto_core_ristretto255_scalar_random() is avoided because it never returns zero. The
     * coefficients for secret sharing must be uniform, including zero (quorum.md, QUORUM-3):
     * another implementation leaked information by excluding it. */
    sl_random_bytes(wide, sizeof wide);
    sl_rc rc = sl_scalar_secret_reduce(wide, ret, err);
    sl_wipe(wide, sizeof wide);
    return rc;
}

sl_rc sl_scalar_secret_decode(struct sl_view in, struct sl_secret **ret, struct sl_err *err)
{
    if (in.len != SL_SCALAR_BYTES || !is_canonical_scalar(in.at))
        return sl_fail(err, SL_E_BROKEN,
                       _("a secret key or a trustee's share is invalid and cannot be used: its "
                         "value is out of range"));
    return sl_secret_copy(in, ret, err);
}

void sl_scalar_horner_step(struct sl_secret *sum, const struct sl_scalar *x,
                           const struct sl_secret *coefficient)
{
    uint8_t *to = sl_secret_fill(sum);

    assert(expose_scalar_bytes(sum) == to);
    crypto_core_ristretto255_scalar_mul(to, to, x->bytes);
    crypto_core_ristretto255_scalar_add(to, to, expose_scalar_bytes(coefficient));
}

void sl_scalar_add_product(struct sl_secret *sum, const struct sl_scalar *n,
                           const struct sl_secret *factor)
{
    uint8_t product[SL_SCALAR_BYTES], *to = sl_secret_fill(sum);

    assert(expose_scalar_bytes(sum) == to);
    crypto_core_ristretto255_scalar_mul(product, n->bytes, expose_scalar_bytes(factor));
    crypto_core_ristretto255_scalar_add(to, to, product);
    sl_wipe(product, sizeof product);
}

void sl_scalar_proof_response(const struct sl_secret *nonce, const struct sl_scalar *challenge,
                              const struct sl_secret *key, struct sl_scalar *ret)
{
    uint8_t product[SL_SCALAR_BYTES];

    crypto_core_ristretto255_scalar_mul(product, challenge->bytes, expose_scalar_bytes(key));
    crypto_core_ristretto255_scalar_sub(ret->bytes, expose_scalar_bytes(nonce), product);
    sl_wipe(product, sizeof product);
}

void sl_sha512_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_WIDE_BYTES])
{
    crypto_hash_sha512_state h;

    (void)crypto_hash_sha512_init(&h); /* libsodium's SHA-512 functions cannot fail. */
    for (size_t i = 0; i < count; i++)
        (void)crypto_hash_sha512_update(&h, in[i].at, in[i].len);
    (void)crypto_hash_sha512_final(&h, ret);
    /* The input may be secret: a proof's nonce is hashed from a trustee's share. */
    sl_wipe(&h, sizeof h);
}

/* Computes b_0 of RFC 9380: the hash of a zero block, the message, the output length, a zero byte,
 * the domain separation tag and that tag's length. */
static void hash_first_expansion_block(struct sl_view domain, const struct sl_view *in,
                                       size_t count, size_t len, uint8_t ret[SL_WIDE_BYTES])
{
    static const uint8_t zeros[BLOCK_BYTES];
    const uint8_t length[] = { (uint8_t)(len >> 8), (uint8_t)len, 0 };
    const uint8_t domain_len = (uint8_t)domain.len;
    crypto_hash_sha512_state h;

    (void)crypto_hash_sha512_init(&h);
    (void)crypto_hash_sha512_update(&h, zeros, sizeof zeros);
    for (size_t i = 0; i < count; i++)
        (void)crypto_hash_sha512_update(&h, in[i].at, in[i].len);
    (void)crypto_hash_sha512_update(&h, length, sizeof length);
    (void)crypto_hash_sha512_update(&h, domain.at, domain.len);
    (void)crypto_hash_sha512_update(&h, &domain_len, 1);
    (void)crypto_hash_sha512_final(&h, ret);
    sl_wipe(&h, sizeof h);
}

void sl_group_expand_message(struct sl_view domain, const struct sl_view *in, size_t count,
                             uint8_t *ret, size_t len)
{
    uint8_t first[SL_WIDE_BYTES], mixed[SL_WIDE_BYTES], block[SL_WIDE_BYTES] = { 0 };
    const uint8_t domain_len = (uint8_t)domain.len;

    assert(domain.len <= SL_EXPAND_DST_MAX && len >= 1 && len <= SL_EXPAND_BYTES);
    hash_first_expansion_block(domain, in, count, len, first);
    for (size_t at = 0, number = 1; at < len; at += SL_WIDE_BYTES, number++) {
        const uint8_t n = (uint8_t)number;
        /* `block` is still zero in the first round, so b_1 is hashed from b_0 alone. */
        for (size_t i = 0; i < sizeof mixed; i++)
            mixed[i] = first[i] ^ block[i];
        struct sl_view pieces[] = {
            { mixed, sizeof mixed }, { &n, 1 }, domain, { &domain_len, 1 }
        };
        sl_sha512_of_pieces(pieces, 4, block);
        memcpy(ret + at, block, len - at < sizeof block ? len - at : sizeof block);
    }
    sl_wipe(first, sizeof first);
    sl_wipe(mixed, sizeof mixed);
    sl_wipe(block, sizeof block);
}

void sl_group_hash_to_point(struct sl_view domain, const struct sl_view *in, size_t count,
                            struct sl_point *ret)
{
    uint8_t wide[SL_WIDE_BYTES], p[SL_POINT_BYTES];

    sl_group_expand_message(domain, in, count, wide, sizeof wide);
    /* The result is the identity element with a probability of 2^-252, which is negligible. */
    sl_crypto_abort_unless(
        copy_point_if_valid(crypto_core_ristretto255_from_hash(p, wide), p, ret));
}

void sl_group_hash_to_scalar(struct sl_view domain, const struct sl_view *in, size_t count,
                             struct sl_scalar *ret)
{
    uint8_t wide[SL_WIDE_BYTES];

    sl_group_expand_message(domain, in, count, wide, sizeof wide);
    sl_scalar_reduce(wide, ret);
    sl_wipe(wide, sizeof wide);
}
