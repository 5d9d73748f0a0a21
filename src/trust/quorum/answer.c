/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates a trustee's answer to a request, and verifies it for the requester. An approval is a
 * partial decryption with a DLEQ proof. See docs/format/quorum.md.
 */
#include "quorum/answer.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

#define MAGIC                 "SLANSWR\n"
#define PURPOSE               "safelight/1 answer"
#define CONTEXT               "safelight/1 answer-"
#define CONTEXT_BYTES         (sizeof CONTEXT - 1 + SL_SHA256_BYTES)
#define PROOF_PURPOSE         "safelight/1 answer proof"
#define TRANSCRIPT_BYTES      (256u + SL_TRUSTEES_MAX * SL_POINT_BYTES)
#define SIGNED_BYTES          (SL_ANSWER_BYTES - SL_SIGNATURE_BYTES)
#define APPROVAL_FIELDS_BYTES (SL_POINT_BYTES + 2u * SL_SCALAR_BYTES)

_Static_assert(CONTEXT_BYTES <= SL_DLEQ_CONTEXT_MAX, "a context fits");

static struct sl_answer_subject make_answer_subject(const struct sl_answer_args *args)
{
    struct sl_answer_subject subject = { .locker = args->locker->locker,
                                         .epoch = args->locker->epoch,
                                         .c = args->locker->c };

    memcpy(subject.cited_hash, args->request->hash, sizeof subject.cited_hash);
    return subject;
}

/* Builds the statement that an approval proves: the same secret share s_i gives both the public
 * share s_i G and the partial decryption s_i C. The context binds the proof to this quorum,
 * trustee, locker and request (QUORUM-25). */
static struct sl_dleq_statement make_dleq_statement(const struct sl_quorum *q,
                                                    const struct sl_answer_subject *subject,
                                                    const struct sl_answer *a,
                                                    const struct sl_point *public_share,
                                                    uint8_t context[CONTEXT_BYTES])
{
    uint8_t transcript[TRANSCRIPT_BYTES];
    struct sl_buf out = sl_buf_fixed(transcript, sizeof transcript);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    sl_writer_bytes(&writer, PROOF_PURPOSE, sizeof PROOF_PURPOSE);
    sl_writer_bytes(&writer, q->production, sizeof q->production);
    sl_writer_u32(&writer, q->epoch);
    sl_writer_u8(&writer, q->need);
    sl_writer_u8(&writer, q->count);
    for (size_t i = 0; i < q->need; i++)
        sl_writer_bytes(&writer, q->commitments[i].bytes, SL_POINT_BYTES);
    sl_writer_u8(&writer, a->number);
    sl_writer_bytes(&writer, subject->locker.bytes, SL_ID_BYTES);
    sl_writer_u32(&writer, subject->epoch);
    sl_writer_bytes(&writer, subject->c.bytes, SL_POINT_BYTES);
    sl_writer_bytes(&writer, a->request, SL_SHA256_BYTES);
    assert(writer.rc == SL_OK);
    memcpy(context, CONTEXT, sizeof CONTEXT - 1);
    sl_sha256_of((struct sl_view){ transcript, out.len }, context + sizeof CONTEXT - 1);
    return (struct sl_dleq_statement){ .context = { context, CONTEXT_BYTES },
                                       .key = public_share,
                                       .from = &subject->c,
                                       .to = &a->partial,
                                       .count = 1 };
}

static void write_signed_fields(const struct sl_answer *a, struct sl_writer *writer)
{
    static const uint8_t zeros[APPROVAL_FIELDS_BYTES];

    sl_writer_magic(writer, MAGIC);
    sl_writer_u16(writer, SL_QUORUM_SUITE);
    sl_writer_u16(writer, SL_SUITE_ED25519);
    sl_writer_u8(writer, a->number);
    sl_writer_u8(writer, (uint8_t)a->decision);
    sl_writer_zeros(writer, 2);
    sl_writer_u32(writer, a->quorum_epoch);
    sl_writer_u32(writer, a->locker_epoch);
    sl_writer_bytes(writer, a->locker.bytes, SL_ID_BYTES);
    sl_writer_bytes(writer, a->production, sizeof a->production);
    sl_writer_bytes(writer, a->request, sizeof a->request);
    if (a->decision == SL_ANSWER_APPROVAL) {
        sl_writer_bytes(writer, a->partial.bytes, SL_POINT_BYTES);
        sl_writer_bytes(writer, a->proof.challenge.bytes, SL_SCALAR_BYTES);
        sl_writer_bytes(writer, a->proof.response.bytes, SL_SCALAR_BYTES);
    } else {
        /* A refusal has zeros in place of the partial decryption and its proof (QUORUM-23). */
        sl_writer_bytes(writer, zeros, sizeof zeros);
    }
    sl_writer_bytes(writer, a->mark, sizeof a->mark);
}

/* Encodes the answer into a->bytes, and appends the signature. */
static void sign_answer(struct sl_answer *a, const struct sl_sign_key *key)
{
    struct sl_buf out = sl_buf_fixed(a->bytes, sizeof a->bytes);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    write_signed_fields(a, &writer);
    assert(writer.rc == SL_OK && out.len == SIGNED_BYTES);
    sl_sign_message(key, PURPOSE, (struct sl_view){ a->bytes, SIGNED_BYTES },
                    a->bytes + SIGNED_BYTES);
}

/* Checks the trustee's signing key, and fills in the fields that approvals and refusals have in
 * common. */
static sl_rc init_answer(const struct sl_quorum *q, const struct sl_answer_subject *subject,
                         unsigned number, const struct sl_sign_key *key, const uint8_t *mark,
                         struct sl_answer *ret, struct sl_err *err)
{
    uint8_t public[SL_SIGN_PUBLIC_BYTES];

    SL_TRY(sl_quorum_check_trustee_number(number, q->count, err));
    sl_sign_get_public_key(key, public);
    if (!sl_constant_time_equal(public, q->keys[number - 1], sizeof public))
        return sl_fail(
            err, SL_E_REFUSED,
            _("cannot sign the answer: the key that was used does not belong to trustee %u"),
            number);
    *ret = (struct sl_answer){ .quorum_epoch = q->epoch,
                               .number = (uint8_t)number,
                               .locker = subject->locker,
                               .locker_epoch = subject->epoch };
    memcpy(ret->production, q->production, sizeof ret->production);
    memcpy(ret->request, subject->cited_hash, sizeof ret->request);
    if (mark != NULL)
        memcpy(ret->mark, mark, sizeof ret->mark);
    else
        sl_random_bytes(ret->mark, sizeof ret->mark);
    return SL_OK;
}

sl_rc sl_quorum_create_approval(const struct sl_quorum *q, const struct sl_answer_subject *subject,
                                const struct sl_share *share, const struct sl_sign_key *key,
                                const uint8_t *mark, struct sl_answer *ret, struct sl_err *err)
{
    uint8_t context[CONTEXT_BYTES];
    struct sl_answer a;
    struct sl_point public_share;

    SL_TRY(sl_quorum_verify_share(q, share, err));
    SL_TRY(init_answer(q, subject, share->number, key, mark, &a, err));
    a.decision = SL_ANSWER_APPROVAL;
    SL_TRY(sl_quorum_compute_public_share(q, a.number, &public_share, err));
    if (!sl_point_mul_secret(&subject->c, share->key.bytes, &a.partial))
        return sl_quorum_fail_broken_rng(err);
    struct sl_dleq_statement s = make_dleq_statement(q, subject, &a, &public_share, context);
    SL_TRY(sl_quorum_dleq_prove(&s, share->key.bytes, &a.proof, err));
    sign_answer(&a, key);
    *ret = a;
    return SL_OK;
}

sl_rc sl_answer_create_approval(const struct sl_answer_args *args, const struct sl_share *share,
                                const struct sl_sign_key *key, const uint8_t *mark,
                                struct sl_answer *ret, struct sl_err *err)
{
    struct sl_answer_subject subject = make_answer_subject(args);

    /* Verify the locker's proof before applying the share to its point C. A forged C could unlock
     * another locker (QUORUM-13). */
    SL_TRY(sl_locker_key_verify(args->quorum, args->locker, err));
    SL_TRY(sl_request_check_matches_locker(args->quorum, args->locker, args->request, err));
    return sl_quorum_create_approval(args->quorum, &subject, share, key, mark, ret, err);
}

sl_rc sl_answer_create_refusal(const struct sl_answer_args *args, unsigned number,
                               const struct sl_sign_key *key, const uint8_t *mark,
                               struct sl_answer *ret, struct sl_err *err)
{
    struct sl_answer_subject subject = make_answer_subject(args);
    struct sl_answer a;

    SL_TRY(sl_request_check_matches_locker(args->quorum, args->locker, args->request, err));
    SL_TRY(init_answer(args->quorum, &subject, number, key, mark, &a, err));
    a.decision = SL_ANSWER_REFUSAL;
    sign_answer(&a, key);
    *ret = a;
    return SL_OK;
}

/* Reads the partial decryption and its proof, which only an approval has. */
static sl_rc read_approval_fields(struct sl_cur *c, struct sl_answer *a, struct sl_err *err)
{
    struct sl_cur fields = sl_cur_part(c, APPROVAL_FIELDS_BYTES);

    if (a->decision == SL_ANSWER_REFUSAL) {
        /* In a refusal, the partial decryption and its proof must be zero (QUORUM-23). */
        if (!sl_view_is_all_zero(sl_cur_take(&fields, APPROVAL_FIELDS_BYTES)))
            return sl_fail(
                err, SL_E_BROKEN,
                _("a trustee's answer is invalid: it is a refusal but contains approval data"));
        return SL_OK;
    }
    bool point_valid = sl_quorum_read_point(&fields, &a->partial);
    bool proof_valid = sl_quorum_read_dleq_proof(&fields, &a->proof);
    /* Points and scalars must be canonical, and no point may be the identity element
     * (QUORUM-10). */
    if (!point_valid || !proof_valid)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("file-damaged"),
            _("a trustee's answer is damaged: it contains an invalid cryptographic value"));
    return SL_OK;
}

/* The header is checked first, because it determines how the rest of the answer is parsed. */
static sl_rc check_answer_header(uint16_t suite, uint16_t signing_suite, const struct sl_answer *a,
                                 bool reserved_is_zero, struct sl_err *err)
{
    /* The cipher suites must be known (QUORUM-21). */
    SL_TRY(sl_quorum_check_cipher_suites(suite, signing_suite, _("a trustee's answer"), err));
    /* The trustee's number must be 1 to 16 (QUORUM-22). */
    if (a->number < 1 || a->number > SL_TRUSTEES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a trustee's answer is invalid: it names trustee %u; expected 1 to %u"),
                       a->number, SL_TRUSTEES_MAX);
    /* The decision must be an approval or a refusal (QUORUM-22). */
    if (a->decision != SL_ANSWER_APPROVAL && a->decision != SL_ANSWER_REFUSAL)
        return sl_fail(err, SL_E_BROKEN,
                       _("a trustee's answer is invalid: it is neither an approval nor a refusal"));
    if (!reserved_is_zero) /* The reserved bytes must be zero (QUORUM-21). */
        return sl_fail(err, SL_E_BROKEN, _("%s is invalid: its reserved bytes are not zero"),
                       _("a trustee's answer"));
    return SL_OK;
}

sl_rc sl_answer_read(struct sl_view in, struct sl_answer *ret, struct sl_err *err)
{
    const char *what = _("a trustee's answer");
    struct sl_cur c = sl_cur_over(in);
    struct sl_answer a = { 0 };

    /* The magic and the version must be known (QUORUM-21). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    if (in.len < SL_ANSWER_BYTES)
        return sl_fail(err, SL_E_BROKEN, _("%s is incomplete"), what);
    uint16_t suite = sl_cur_u16(&c);
    uint16_t signing_suite = sl_cur_u16(&c);
    a.number = sl_cur_u8(&c);
    a.decision = (enum sl_answer_decision)sl_cur_u8(&c);
    bool reserved_is_zero = sl_cur_u16(&c) == 0;
    SL_TRY(check_answer_header(suite, signing_suite, &a, reserved_is_zero, err));
    a.quorum_epoch = sl_cur_u32(&c);
    a.locker_epoch = sl_cur_u32(&c);
    sl_cur_copy(&c, a.locker.bytes, SL_ID_BYTES);
    sl_cur_copy(&c, a.production, sizeof a.production);
    sl_cur_copy(&c, a.request, sizeof a.request);
    SL_TRY(read_approval_fields(&c, &a, err));
    sl_cur_copy(&c, a.mark, sizeof a.mark);
    (void)sl_cur_take(&c, SL_SIGNATURE_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* No bytes may follow the signature (QUORUM-21). */
    memcpy(a.bytes, in.at, sizeof a.bytes);
    *ret = a;
    return SL_OK;
}

sl_rc sl_quorum_check_answer_signature(const struct sl_quorum *q, const struct sl_answer *a,
                                       struct sl_err *err)
{
    SL_TRY(sl_quorum_check_trustee_number(a->number, q->count, err));
    /* An answer counts only for its own production and quorum epoch (QUORUM-24). */
    if (!sl_constant_time_equal(a->production, q->production, sizeof a->production))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                          _("a trustee's answer belongs to another production"));
    if (a->quorum_epoch != q->epoch)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("answer-for-other"),
                          _("this answer does not count: it is from another set of trustees (set "
                            "number %u, not %u)"),
                          a->quorum_epoch, q->epoch);
    /* The trustee that the answer names must have signed it (QUORUM-24). */
    if (!sl_sign_verify(q->keys[a->number - 1], PURPOSE, (struct sl_view){ a->bytes, SIGNED_BYTES },
                        a->bytes + SIGNED_BYTES))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("may-be-forged"),
            _("an answer claims to be from trustee %u, but is not signed by that trustee"),
            a->number);
    return SL_OK;
}

sl_rc sl_answer_authenticate(const struct sl_answer_args *args, const struct sl_answer *a,
                             struct sl_err *err)
{
    SL_TRY(sl_quorum_check_answer_signature(args->quorum, a, err));
    SL_TRY(sl_request_check_matches_locker(args->quorum, args->locker, args->request, err));
    if (!sl_id_equal(&a->locker, &args->locker->locker) || a->locker_epoch != args->locker->epoch)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("answer-for-other"),
            _("trustee %u answered for another locker, or another version of its key, "
              "so the answer does not count"),
            a->number);
    if (!sl_constant_time_equal(a->request, args->request->hash, sizeof a->request))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("answer-for-other"),
            _("trustee %u answered another request than this one, so the answer does not count"),
            a->number);
    return SL_OK;
}

sl_rc sl_quorum_verify_approval_proof(const struct sl_quorum *q,
                                      const struct sl_answer_subject *subject,
                                      const struct sl_answer *a, bool *ret, struct sl_err *err)
{
    uint8_t context[CONTEXT_BYTES];
    struct sl_point public_share;

    SL_TRY(sl_quorum_compute_public_share(q, a->number, &public_share, err));
    struct sl_dleq_statement s = make_dleq_statement(q, subject, a, &public_share, context);
    /* The proof shows that the approval was computed with this trustee's share (QUORUM-25). */
    *ret = sl_quorum_dleq_verify(&s, &a->proof);
    return SL_OK;
}

sl_rc sl_answer_verify_proof(const struct sl_answer_args *args, const struct sl_answer *a,
                             struct sl_err *err)
{
    struct sl_answer_subject subject = make_answer_subject(args);
    bool valid = false;

    assert(a->decision == SL_ANSWER_APPROVAL);
    SL_TRY(sl_quorum_verify_approval_proof(args->quorum, &subject, a, &valid, err));
    if (!valid)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("answer-false", .name = sl_trustee_digits(a->number).text),
            _("trustee %u sent a false answer: it was not made with their share of the key\n"
              "  it is not counted; other trustees can unlock the locker without this answer"),
            a->number);
    return SL_OK;
}
