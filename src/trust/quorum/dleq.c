/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Proofs of discrete logarithm equality (DLEQ), as in RFC 9497, section 2.2. They show that a
 * trustee's answer was computed with the right share, and that the creator of an encrypted locker
 * key knew the random scalar r behind its points C and C'.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

#define NONCE_DST    "safelight/1 nonce"
#define RANDOM_BYTES 32u
#define DST_MAX      (16u + SL_DLEQ_CONTEXT_MAX)

/* The composite points M and Z of RFC 9497. */
struct composites {
    struct sl_point m, z;
};

static struct sl_view point_as_view(const struct sl_point *p)
{
    return (struct sl_view){ p->bytes, sizeof p->bytes };
}

/* Concatenates the prefix and the context string into a domain separation tag (DST), as RFC 9497
 * does. */
static struct sl_view make_domain_separation_tag(const char *prefix, struct sl_view context,
                                                 uint8_t buffer[DST_MAX])
{
    struct sl_buf out = sl_buf_fixed(buffer, DST_MAX);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    sl_writer_view(&writer, sl_view_of(prefix));
    sl_writer_view(&writer, context);
    assert(writer.rc == SL_OK);
    return sl_buf_view(&out);
}

/* A point's length as two big-endian bytes: I2OSP(32, 2) in RFC 9497. */
static const uint8_t LEN_POINT[] = { 0, SL_POINT_BYTES };
static const uint8_t LEN_SEED[] = { 0, SL_WIDE_BYTES };

static struct sl_view two_bytes_as_view(const uint8_t bytes[2])
{
    return (struct sl_view){ bytes, 2 };
}

static void compute_composite_seed(const struct sl_dleq_statement *s, uint8_t ret[SL_WIDE_BYTES])
{
    uint8_t buffer[DST_MAX];
    struct sl_view dst = make_domain_separation_tag("Seed-", s->context, buffer);
    const uint8_t dst_len[] = { 0, (uint8_t)dst.len };

    sl_sha512_of_pieces((struct sl_view[]){ two_bytes_as_view(LEN_POINT), point_as_view(s->key),
                                            two_bytes_as_view(dst_len), dst },
                        4, ret);
}

/* Implements ComputeComposites of RFC 9497. The prover uses the same computation as the
 * verifier. */
static bool compute_dleq_composites(const struct sl_dleq_statement *s, struct composites *ret)
{
    uint8_t seed[SL_WIDE_BYTES], buffer[DST_MAX];
    struct sl_view dst = make_domain_separation_tag("HashToScalar-", s->context, buffer);
    struct sl_point_sum m = { 0 }, z = { 0 };

    assert(s->count >= 1 && s->count <= SL_DLEQ_PAIRS_MAX);
    compute_composite_seed(s, seed);
    for (size_t i = 0; i < s->count; i++) {
        const uint8_t number[] = { 0, (uint8_t)i };
        struct sl_view pieces[] = { two_bytes_as_view(LEN_SEED), { seed, sizeof seed },
                                    two_bytes_as_view(number),   two_bytes_as_view(LEN_POINT),
                                    point_as_view(&s->from[i]),  two_bytes_as_view(LEN_POINT),
                                    point_as_view(&s->to[i]),    sl_view_of("Composite") };
        struct sl_scalar d;
        sl_group_hash_to_scalar(dst, pieces, sizeof pieces / sizeof *pieces, &d);
        sl_point_sum_add_product(&m, &d, &s->from[i]);
        sl_point_sum_add_product(&z, &d, &s->to[i]);
    }
    return sl_point_sum_get(&m, &ret->m) && sl_point_sum_get(&z, &ret->z);
}

static void compute_dleq_challenge(const struct sl_dleq_statement *s, const struct composites *mz,
                                   const struct sl_point *t2, const struct sl_point *t3,
                                   struct sl_scalar *ret)
{
    uint8_t buffer[DST_MAX];
    struct sl_view dst = make_domain_separation_tag("HashToScalar-", s->context, buffer);
    struct sl_view len = two_bytes_as_view(LEN_POINT);
    struct sl_view pieces[] = { len,
                                point_as_view(s->key),
                                len,
                                point_as_view(&mz->m),
                                len,
                                point_as_view(&mz->z),
                                len,
                                point_as_view(t2),
                                len,
                                point_as_view(t3),
                                sl_view_of("Challenge") };

    sl_group_hash_to_scalar(dst, pieces, sizeof pieces / sizeof *pieces, ret);
}

bool sl_quorum_dleq_prove_with_nonce(const struct sl_dleq_statement *s, const struct sl_secret *k,
                                     const struct sl_secret *nonce, struct sl_dleq_proof *ret)
{
    struct composites mz;
    struct sl_point t2, t3;

    if (!compute_dleq_composites(s, &mz) || !sl_point_mul_base_secret(nonce, &t2) ||
        !sl_point_mul_secret(&mz.m, nonce, &t3))
        return false;
    compute_dleq_challenge(s, &mz, &t2, &t3, &ret->challenge);
    sl_scalar_proof_response(nonce, &ret->challenge, k, &ret->response);
    return true;
}

bool sl_quorum_dleq_verify(const struct sl_dleq_statement *s, const struct sl_dleq_proof *p)
{
    struct sl_point_sum sum2 = { 0 }, sum3 = { 0 };
    struct sl_point term, t2, t3;
    struct composites mz;
    struct sl_scalar expected;

    if (!compute_dleq_composites(s, &mz))
        return false;
    if (sl_point_mul_base(&p->response, &term))
        sl_point_sum_add(&sum2, &term);
    sl_point_sum_add_product(&sum2, &p->challenge, s->key);
    sl_point_sum_add_product(&sum3, &p->response, &mz.m);
    sl_point_sum_add_product(&sum3, &p->challenge, &mz.z);
    if (!sl_point_sum_get(&sum2, &t2) || !sl_point_sum_get(&sum3, &t3))
        return false;
    compute_dleq_challenge(s, &mz, &t2, &t3, &expected);
    return sl_constant_time_equal(expected.bytes, p->challenge.bytes, sizeof expected.bytes);
}

sl_rc sl_quorum_dleq_generate_nonce(const struct sl_dleq_statement *s, const struct sl_secret *k,
                                    struct sl_secret **ret, struct sl_err *err)
{
    struct sl_view pieces[4 + 2 * SL_DLEQ_PAIRS_MAX];
    uint8_t random_bytes[RANDOM_BYTES], wide[SL_WIDE_BYTES];
    size_t count = 0;

    assert(s->count >= 1 && s->count <= SL_DLEQ_PAIRS_MAX);
    sl_random_bytes(random_bytes, sizeof random_bytes);
    pieces[count++] = (struct sl_view){ random_bytes, sizeof random_bytes };
    pieces[count++] = sl_secret_expose(k);
    /* The context needs no length prefix, because its length is fixed for each kind of proof. */
    pieces[count++] = s->context;
    pieces[count++] = point_as_view(s->key);
    for (size_t i = 0; i < s->count; i++) {
        pieces[count++] = point_as_view(&s->from[i]);
        pieces[count++] = point_as_view(&s->to[i]);
    }
    sl_group_expand_message(sl_view_of(NONCE_DST), pieces, count, wide, sizeof wide);
    sl_rc rc = sl_scalar_secret_reduce(wide, ret, err);
    sl_wipe(random_bytes, sizeof random_bytes);
    sl_wipe(wide, sizeof wide);
    return rc;
}

sl_rc sl_quorum_dleq_prove(const struct sl_dleq_statement *s, const struct sl_secret *k,
                           struct sl_dleq_proof *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *nonce = NULL;

    SL_TRY(sl_quorum_dleq_generate_nonce(s, k, &nonce, err));
    if (!sl_quorum_dleq_prove_with_nonce(s, k, nonce, ret))
        return sl_quorum_fail_broken_rng(err);
    return SL_OK;
}

bool sl_quorum_read_point(struct sl_cur *c, struct sl_point *ret)
{
    uint8_t bytes[SL_POINT_BYTES];

    /* A truncated input yields zeros, which encode the identity element and are rejected. */
    sl_cur_copy(c, bytes, sizeof bytes);
    return sl_point_decode(bytes, ret);
}

bool sl_quorum_read_dleq_proof(struct sl_cur *c, struct sl_dleq_proof *ret)
{
    uint8_t challenge[SL_SCALAR_BYTES], response[SL_SCALAR_BYTES];

    sl_cur_copy(c, challenge, sizeof challenge);
    sl_cur_copy(c, response, sizeof response);
    return sl_scalar_decode(challenge, &ret->challenge) &&
           sl_scalar_decode(response, &ret->response);
}
