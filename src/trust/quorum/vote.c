/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates, parses and verifies trustees' votes on motions. A vote has the form of an approval, for
 * a point hashed from the subject of the vote (docs/format/motions.md).
 */
#include "quorum/vote.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

#define MAGIC "SLAGREE\n"
#define DST   "safelight/1 yes"

/* A vote names no locker. Its point C is hashed from the subject, so nobody knows C's discrete
 * logarithm to the generator or to any locker's point, and votes cannot unlock anything (YES-1). */
static struct sl_answer_subject make_vote_subject(const uint8_t cited_hash[SL_SHA256_BYTES])
{
    struct sl_answer_subject subject = { 0 };
    struct sl_view cited = { cited_hash, SL_SHA256_BYTES };

    memcpy(subject.cited_hash, cited_hash, sizeof subject.cited_hash);
    sl_group_hash_to_point(sl_view_of(DST), &cited, 1, &subject.c);
    return subject;
}

static sl_rc encode_cited_quorum(const uint8_t motion_hash[SL_SHA256_BYTES],
                                 const struct sl_quorum *new_quorum, struct sl_buf *bytes,
                                 uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_TRY(sl_buf_put(bytes, (struct sl_view){ motion_hash, SL_SHA256_BYTES }, err));
    SL_TRY(sl_quorum_write(new_quorum, bytes, err));
    sl_sha256_of(sl_buf_view(bytes), ret);
    return SL_OK;
}

sl_rc sl_vote_hash_new_quorum(const uint8_t motion_hash[SL_SHA256_BYTES],
                              const struct sl_quorum *new_quorum, uint8_t ret[SL_SHA256_BYTES],
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_SHA256_BYTES + SL_QUORUM_BYTES_MAX);

    return encode_cited_quorum(motion_hash, new_quorum, &bytes, ret, err);
}

sl_rc sl_vote_create(const struct sl_quorum *q, const struct sl_share *share,
                     const struct sl_sign_key *key, const uint8_t motion_hash[SL_SHA256_BYTES],
                     const struct sl_quorum *new_quorum, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_SHA256_BYTES + SL_QUORUM_BYTES_MAX);
    uint8_t cited_hash[SL_SHA256_BYTES];
    struct sl_answer a;

    memcpy(cited_hash, motion_hash, sizeof cited_hash);
    if (new_quorum != NULL)
        SL_TRY(encode_cited_quorum(motion_hash, new_quorum, &encoded, cited_hash, err));
    struct sl_answer_subject subject = make_vote_subject(cited_hash);
    SL_TRY(sl_quorum_create_approval(q, &subject, share, key, NULL, &a, err));
    struct sl_writer writer = sl_writer_to(out, err);
    sl_writer_magic(&writer, MAGIC);
    sl_writer_with_length(&writer, (struct sl_view){ a.bytes, sizeof a.bytes });
    sl_writer_with_length(&writer, sl_buf_view(&encoded));
    return sl_writer_finish(&writer);
}

/* Parses the motion's hash and the new quorum that a vote carries, and checks that the vote's
 * answer cites their hash. sl_vote_verify() checks the signature. */
static sl_rc read_new_quorum(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                             struct sl_vote *vote, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    uint8_t cited_hash[SL_SHA256_BYTES];

    vote->is_for_block = true;
    sl_cur_copy(&c, vote->motion_hash, sizeof vote->motion_hash);
    struct sl_view block = sl_cur_take(&c, c.left);
    SL_TRY(sl_quorum_read(block, production, &vote->block, err));
    /* The signed answer must cite the SHA-256 of exactly these bytes (YES-1). */
    sl_sha256_of(in, cited_hash);
    if (memcmp(cited_hash, vote->answer.request, sizeof cited_hash) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a trustee's vote is invalid: its signature is not for the motion and the "
                         "trustees that the vote names"));
    return SL_OK;
}

sl_rc sl_vote_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                   struct sl_vote *ret, struct sl_err *err)
{
    const char *what = _("a trustee's vote");
    struct sl_cur c = sl_cur_over(in);
    struct sl_vote vote = { 0 };

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    struct sl_view answer = sl_cur_take(&c, sl_cur_u16(&c));
    struct sl_view block = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err));
    SL_TRY(sl_answer_read(answer, &vote.answer, err));
    /* A vote must be an approval whose locker id and epoch are zero (YES-1). */
    if (vote.answer.decision != SL_ANSWER_APPROVAL || vote.answer.locker_epoch != 0 ||
        !sl_view_is_all_zero((struct sl_view){ vote.answer.locker.bytes, SL_ID_BYTES }))
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: it is a refusal, or an answer about a locker, rather than "
                         "a vote in favour"),
                       what);
    if (block.len > 0)
        SL_TRY(read_new_quorum(block, production, &vote, err));
    else
        memcpy(vote.motion_hash, vote.answer.request, sizeof vote.motion_hash);
    *ret = vote;
    return SL_OK;
}

sl_rc sl_vote_verify(const struct sl_quorum *q, const struct sl_vote *vote, struct sl_err *err)
{
    struct sl_answer_subject subject = make_vote_subject(vote->answer.request);
    bool valid = false;

    SL_TRY(sl_quorum_check_answer_signature(q, &vote->answer, err));
    SL_TRY(sl_quorum_verify_approval_proof(q, &subject, &vote->answer, &valid, err));
    if (!valid) /* A vote counts only with a valid proof that the share was used (YES-1). */
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u voted without a valid share, so the vote does not count"),
                       vote->answer.number);
    return SL_OK;
}
