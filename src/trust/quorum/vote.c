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

/* YES-1: no locker, and a C of which nobody knows the logarithm, nor that to any locker's. */
static struct sl_about about_of(const uint8_t cites[SL_SHA256_BYTES])
{
    struct sl_about about = { 0 };
    struct sl_view cited = { cites, SL_SHA256_BYTES };

    memcpy(about.cites, cites, sizeof about.cites);
    sl_point_hash(sl_view_of(DST), &cited, 1, &about.c);
    return about;
}

static sl_rc cite_block(const uint8_t order[SL_SHA256_BYTES], const struct sl_quorum *block,
                        struct sl_buf *bytes, uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_TRY(sl_buf_put(bytes, (struct sl_view){ order, SL_SHA256_BYTES }, err));
    SL_TRY(sl_quorum_write(block, bytes, err));
    sl_sha256_of(sl_buf_view(bytes), ret);
    return SL_OK;
}

sl_rc sl_yes_cited(const uint8_t order[SL_SHA256_BYTES], const struct sl_quorum *block,
                   uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_SHA256_BYTES + SL_QUORUM_BYTES_MAX);

    return cite_block(order, block, &bytes, ret, err);
}

sl_rc sl_yes_write(const struct sl_quorum *q, const struct sl_share *share,
                   const struct sl_sign_key *key, const uint8_t order[SL_SHA256_BYTES],
                   const struct sl_quorum *block, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) new = sl_buf_upto(SL_SHA256_BYTES + SL_QUORUM_BYTES_MAX);
    uint8_t cites[SL_SHA256_BYTES];
    struct sl_answer a;

    memcpy(cites, order, sizeof cites);
    if (block != NULL)
        SL_TRY(cite_block(order, block, &new, cites, err));
    struct sl_about about = about_of(cites);
    SL_TRY(sl_about_say_yes(q, &about, share, key, NULL, &a, err));
    struct sl_pen p = sl_pen_to(out, err);
    sl_pen_stamp(&p, MAGIC);
    sl_pen_carried(&p, (struct sl_view){ a.bytes, sizeof a.bytes });
    sl_pen_carried(&p, sl_buf_view(&new));
    return sl_pen_done(&p);
}

/* The block, and that it is what the answer cites. */
static sl_rc read_block(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                        struct sl_yes *y, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    uint8_t cites[SL_SHA256_BYTES];

    y->to_block = true;
    sl_cur_copy(&c, y->order, sizeof y->order);
    struct sl_view block = sl_cur_take(&c, c.left);
    SL_TRY(sl_quorum_read(block, production, &y->block, err));
    sl_sha256_of(in, cites); /* YES-1 */
    if (memcmp(cites, y->answer.request, sizeof cites) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("a trustee's vote is invalid: its signature is not for the motion and the "
                         "trustees that the vote names"));
    return SL_OK;
}

sl_rc sl_yes_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                  struct sl_yes *ret, struct sl_err *err)
{
    const char *what = _("a trustee's vote");
    struct sl_cur c = sl_cur_over(in);
    struct sl_yes y = { 0 };

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    struct sl_view answer = sl_cur_take(&c, sl_cur_u16(&c));
    struct sl_view block = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err));
    SL_TRY(sl_answer_read(answer, &y.answer, err));
    if (y.answer.says != SL_ANSWER_SAYS_YES || y.answer.locker_epoch != 0 ||
        !sl_all_zero((struct sl_view){ y.answer.locker.bytes, SL_ID_BYTES })) /* YES-1 */
        return sl_fail(err, SL_E_BROKEN,
                       _("%s is invalid: it is a refusal, or an answer about a locker, rather than "
                         "a vote in favour"),
                       what);
    if (block.len > 0)
        SL_TRY(read_block(block, production, &y, err));
    else
        memcpy(y.order, y.answer.request, sizeof y.order);
    *ret = y;
    return SL_OK;
}

sl_rc sl_yes_check(const struct sl_quorum *q, const struct sl_yes *y, struct sl_err *err)
{
    struct sl_about about = about_of(y->answer.request);
    bool proved = false;

    SL_TRY(sl_answer_signed(q, &y->answer, err));
    SL_TRY(sl_about_proved(q, &about, &y->answer, &proved, err));
    if (!proved) /* YES-1 */
        return sl_fail(err, SL_E_REFUSED,
                       _("trustee %u voted without a valid share, so the vote does not count"),
                       y->answer.number);
    return SL_OK;
}
