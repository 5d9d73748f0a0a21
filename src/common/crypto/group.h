/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The group ristretto255 (RFC 9496), using libsodium: points and scalars for sharing a key among
 * trustees and unlocking lockers (docs/format/quorum.md). A struct sl_point is always validated,
 * canonical and not the identity (which libsodium's own validity check accepts); any function whose
 * result would be the identity returns false. Secret scalars are 32 bytes in guarded memory, and
 * all operations on them are constant-time. SHA-512 (FIPS 180-4) also comes from libsodium.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/secret.h"

#define SL_POINT_BYTES    32u
#define SL_SCALAR_BYTES   32u
#define SL_WIDE_BYTES     64u /* input that is reduced to a scalar or mapped to a point */
#define SL_EXPAND_BYTES   ((size_t)255u * 64u) /* maximum output of one expansion */
#define SL_EXPAND_DST_MAX 255u

struct sl_point { /* public, passed by value */
    uint8_t bytes[SL_POINT_BYTES];
};
/* A public scalar below the group's order, such as part of a proof or a trustee's number. */
struct sl_scalar {
    uint8_t bytes[SL_SCALAR_BYTES];
};

/* ---- points ---- */

/* Decodes a point. Returns false and leaves *ret unchanged for the identity or a non-canonical
 * encoding. */
bool sl_point_decode(const uint8_t in[SL_POINT_BYTES], struct sl_point *ret);
bool sl_point_equal(const struct sl_point *a, const struct sl_point *b);
void sl_point_get_generator(struct sl_point *ret); /* the generator G */
/* Compute a + b, n p and n G. They return false and leave *ret unchanged if the result is the
 * identity. */
bool sl_point_add(const struct sl_point *a, const struct sl_point *b, struct sl_point *ret);
bool sl_point_mul(const struct sl_point *p, const struct sl_scalar *n, struct sl_point *ret);
bool sl_point_mul_base(const struct sl_scalar *n, struct sl_point *ret);
/* Multiplication by a secret scalar. If the result is secret, the caller must wipe it (sl_wipe)
 * before returning. */
bool sl_point_mul_secret(const struct sl_point *p, const struct sl_secret *n, struct sl_point *ret);
bool sl_point_mul_base_secret(const struct sl_secret *n, struct sl_point *ret);

/* A sum whose intermediate value may be the identity. A malicious dealer or trustee could arrange
 * that, and must not be able to block honest parties by doing so. Initialise it to zero. */
struct sl_point_sum {
    struct sl_point point;
    bool nonzero; /* false: the sum is the identity */
};
void sl_point_sum_add(struct sl_point_sum *sum, const struct sl_point *p);
void sl_point_sum_add_product(struct sl_point_sum *sum, const struct sl_scalar *n,
                              const struct sl_point *p);
void sl_point_sum_mul(struct sl_point_sum *sum, const struct sl_scalar *n);
/* false: the identity */
bool sl_point_sum_get(const struct sl_point_sum *sum, struct sl_point *ret);

/* ---- public scalars ---- */

/* Decodes a scalar; zero is valid. Returns false and leaves *ret unchanged unless it is below the
 * group's order. */
bool sl_scalar_decode(const uint8_t in[SL_SCALAR_BYTES], struct sl_scalar *ret);
void sl_scalar_from_u32(uint32_t number, struct sl_scalar *ret);
void sl_scalar_reduce(const uint8_t wide[SL_WIDE_BYTES], struct sl_scalar *ret);
void sl_scalar_add(const struct sl_scalar *a, const struct sl_scalar *b, struct sl_scalar *ret);
void sl_scalar_sub(const struct sl_scalar *a, const struct sl_scalar *b, struct sl_scalar *ret);
void sl_scalar_mul(const struct sl_scalar *a, const struct sl_scalar *b, struct sl_scalar *ret);
/* Computes 1 / a. Returns false and leaves *ret unchanged if `a` is zero. */
bool sl_scalar_invert(const struct sl_scalar *a, struct sl_scalar *ret);

/* ---- secret scalars: 32 bytes in guarded memory, owned by the caller ---- */

/* Generates a random scalar by reducing 64 random bytes. The result is uniform (to within 2^-259),
 * and zero is as likely as any other value. */
sl_rc sl_scalar_generate(struct sl_secret **ret, struct sl_err *err);
/* Reduces 64 secret bytes to a scalar. */
sl_rc sl_scalar_secret_reduce(const uint8_t wide[SL_WIDE_BYTES], struct sl_secret **ret,
                              struct sl_err *err);
/* Decodes a secret scalar. Returns SL_E_BROKEN unless `in` is 32 bytes and below the group's
 * order. */
sl_rc sl_scalar_secret_decode(struct sl_view in, struct sl_secret **ret, struct sl_err *err);
/* Computes sum = sum * x + coefficient: one step of Horner's rule. */
void sl_scalar_horner_step(struct sl_secret *sum, const struct sl_scalar *x,
                           const struct sl_secret *coefficient);
/* Computes sum = sum + n * factor. */
void sl_scalar_add_product(struct sl_secret *sum, const struct sl_scalar *n,
                           const struct sl_secret *factor);
/* Computes nonce - challenge * key, the public response of a proof (RFC 9497, section 2.2.1). */
void sl_scalar_proof_response(const struct sl_secret *nonce, const struct sl_scalar *challenge,
                              const struct sl_secret *key, struct sl_scalar *ret);

/* ---- hashing to the group ---- */

void sl_sha512_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_WIDE_BYTES]);
/* expand_message_xmd with SHA-512 (RFC 9380, section 5.3.1). Derives `len` bytes
 * (1..SL_EXPAND_BYTES) from the concatenated pieces, under a domain separation tag of at most
 * SL_EXPAND_DST_MAX bytes. */
void sl_group_expand_message(struct sl_view domain, const struct sl_view *in, size_t count,
                             uint8_t *ret, size_t len);
/* HashToGroup and HashToScalar of RFC 9497, section 4.1. `domain` is the complete domain separation
 * tag. */
void sl_group_hash_to_point(struct sl_view domain, const struct sl_view *in, size_t count,
                            struct sl_point *ret);
void sl_group_hash_to_scalar(struct sl_view domain, const struct sl_view *in, size_t count,
                             struct sl_scalar *ret);
