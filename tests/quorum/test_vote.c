/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee's yes: whose it is, to what, and that it is good for nothing else.
 */
#include "fixture.h"
#include "quorum/vote.h"

enum { /* docs/format/motions.md, "Yes" */
       YES_ANSWER = 14,
       YES_BLOCK = YES_ANSWER + SL_ANSWER_BYTES + 2,
       ANS_SAYS = 17,
       ANS_LOCKER_EPOCH = 24,
       ANS_LOCKER = 28,
};

static const uint8_t ORDER[SL_SHA256_BYTES] = { 1, 2, 3 };

/* Trustee `number` of `s` says yes: the body, and what is read of it. */
static void say(const struct scene *s, unsigned number, const struct sl_quorum *block,
                struct sl_buf *body, struct sl_vote *ret)
{
    body->len = 0;
    CHECK_EQ(sl_vote_create(&s->quorum, &s->shares[number - 1], &s->keys[number - 1], ORDER, block,
                            body, NULL),
             SL_OK);
    CHECK_EQ(sl_vote_read(sl_buf_view(body), s->quorum.production, ret, NULL), SL_OK);
}

/* YES-1 */
static void yes__counts_for_its_order_and_quorum(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_quorum other;
    struct sl_err err = { 0 };
    struct sl_vote y;
    struct scene s;

    scene_new(&s, 2, 3);
    for (unsigned number = 1; number <= 3; number++) {
        say(&s, number, NULL, &body, &y);
        CHECK(y.answer.number == number && !y.is_for_block);
        CHECK(memcmp(y.motion_hash, ORDER, sizeof ORDER) == 0);
        CHECK_EQ(sl_vote_verify(&s.quorum, &y, NULL), SL_OK);
    }
    other = s.quorum;
    scene_deal(&s); /* the same trustees, dealt to anew */
    CHECK_EQ(sl_vote_verify(&s.quorum, &y, &err), SL_E_REFUSED);
    CHECK(says(&err, "trustee 3 voted without a valid share"));
    CHECK_EQ(sl_vote_verify(&other, &y, NULL), SL_OK);
    other.epoch++;
    CHECK_EQ(sl_vote_verify(&other, &y, &err), SL_E_REFUSED);
    CHECK(says(&err, "set number 0, not 1"));
    other.epoch = 0;
    other.production[0] ^= 1;
    CHECK_EQ(sl_vote_verify(&other, &y, &err), SL_E_REFUSED);
    scene_end(&s);
}

static void yes__to_a_block_is_to_no_other_and_to_no_order(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    SL_AUTO_CLEAR(buf) turned = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct scene s, heirs;
    struct sl_vote y, bare;

    scene_new(&s, 2, 3);
    scene_new(&heirs, 2, 4);
    heirs.quorum.epoch = 1;
    say(&s, 2, &heirs.quorum, &body, &y);
    CHECK(y.is_for_block && sl_quorum_equal(&y.block, &heirs.quorum));
    CHECK(memcmp(y.motion_hash, ORDER, sizeof ORDER) == 0);
    CHECK_EQ(sl_vote_verify(&s.quorum, &y, NULL), SL_OK);
    CHECK_EQ(sl_vote_verify(&heirs.quorum, &y, NULL), SL_E_REFUSED); /* nobody new accepted */

    for (size_t at = YES_BLOCK; at < body.len; at += 7) { /* another order, or another block */
        body.at[at] ^= 1;
        CHECK_EQ(sl_vote_read(sl_buf_view(&body), s.quorum.production, &y, NULL), SL_E_BROKEN);
        body.at[at] ^= 1;
    }
    /* Without the block it cites what is the SHA-256 of no order. */
    CHECK_EQ(sl_buf_put(&turned, view_of(body.at, YES_BLOCK - 2), NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&turned, view_of("\0\0", 2), NULL), SL_OK);
    CHECK_EQ(sl_vote_read(sl_buf_view(&turned), s.quorum.production, &bare, NULL), SL_OK);
    CHECK(!bare.is_for_block && memcmp(bare.motion_hash, ORDER, sizeof ORDER) != 0);
    scene_end(&s);
    scene_end(&heirs);
}

static void quorums__are_the_same_by_all_that_stands_in_them(void)
{
    struct sl_quorum q;
    struct scene s;

    scene_new(&s, 2, 3);
    for (unsigned what = 0; what < 6; what++) {
        q = s.quorum;
        CHECK(sl_quorum_equal(&q, &s.quorum));
        q.epoch += what == 0;
        q.need = what == 1 ? 1 : q.need;
        q.count = what == 2 ? 2 : q.count;
        q.production[31] ^= what == 3;
        q.commitments[1].bytes[31] ^= what == 4;
        q.keys[2][31] ^= what == 5;
        CHECK(!sl_quorum_equal(&q, &s.quorum));
    }
    scene_end(&s);
}

static void yes__for_which_there_is_no_room_is_none(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(YES_BLOCK - 1);
    struct scene s;

    scene_new(&s, 2, 3);
    CHECK(sl_vote_create(&s.quorum, &s.shares[0], &s.keys[0], ORDER, NULL, &body, NULL) != SL_OK);
    CHECK_EQ(body.len, 0);
    scene_end(&s);
}

/* YES-1: the trustee's signing key alone orders nothing, not even with another one's share. */
static void yes__needs_the_share(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_err err = { 0 };
    struct scene s, other;
    struct sl_vote y;

    scene_new(&s, 2, 3);
    CHECK_EQ(sl_vote_create(&s.quorum, &s.shares[1], &s.keys[0], ORDER, NULL, &body, &err),
             SL_E_REFUSED);
    CHECK(says(&err, "does not belong to trustee 2") && body.len == 0);
    scene_new(&other, 2, 3);
    scene_deal(&other);
    CHECK_EQ(sl_vote_create(&s.quorum, &other.shares[0], &s.keys[0], ORDER, NULL, &body, &err),
             SL_E_REFUSED);
    CHECK(body.len == 0);
    say(&other, 1, NULL, &body, &y); /* and whoever does not ask gets a yes that is false */
    CHECK_EQ(sl_vote_verify(&s.quorum, &y, &err), SL_E_REFUSED);
    CHECK(says(&err, "trustee 1 voted without a valid share"));
    scene_end(&s);
    scene_end(&other);
}

/* YES-1: once an order could be sent with a real locker to be answered, and two yeses opened it. */
static void yeses__open_no_locker(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_age_identity *opened = NULL;
    struct sl_point parts[3], got;
    struct sl_combiner g;
    struct scene s;

    scene_new(&s, 2, 3);
    CHECK_EQ(sl_combiner_init(&s.quorum, &s.locker, &g, NULL), SL_OK);
    for (unsigned number = 1; number <= 3; number++) {
        struct sl_vote y;
        say(&s, number, NULL, &body, &y);
        CHECK_EQ(sl_combiner_add_answer(&g, &s.request, &y.answer, NULL), SL_E_REFUSED);
        parts[number - 1] = y.answer.partial;
    }
    CHECK_EQ(sl_combiner_count_missing_approvals(&g), 2);
    CHECK_EQ(sl_quorum_interpolate_points((const uint8_t[]){ 1, 2, 3 }, parts, 3, 3, &got, NULL),
             SL_OK);
    CHECK_EQ(sl_quorum_decrypt_locker_key(&s.quorum, &s.locker, &got, &opened, NULL), SL_E_BROKEN);
    scene_end(&s);
}

/* A request whose SHA-256 somebody calls an order's: the answer is no yes to it. */
static void answer__to_a_request_is_no_yes(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_err err = { 0 };
    struct sl_answer a;
    struct sl_vote y;
    struct scene s;

    scene_new(&s, 2, 3);
    scene_seal(&s, 0, 0); /* the locker's id is nothing, too */
    scene_ask(&s, "the cut");
    scene_answer(&s, 1, &a);
    say(&s, 1, NULL, &body, &y);
    memcpy(body.at + YES_ANSWER, a.bytes, sizeof a.bytes);
    CHECK_EQ(sl_vote_read(sl_buf_view(&body), s.quorum.production, &y, NULL), SL_OK);
    CHECK(memcmp(y.motion_hash, s.request.hash, sizeof y.motion_hash) == 0);
    CHECK_EQ(sl_vote_verify(&s.quorum, &y, &err), SL_E_REFUSED);
    CHECK(says(&err, "trustee 1 voted without a valid share"));
    scene_end(&s);
}

/* YES-1: form, before anybody asks who said it. */
static void yes__of_another_form_is_refused(void)
{
    static const struct {
        size_t at;
        uint8_t byte;
    } damage[] = {
        { 0, 'X' },
        { 8, 2 },                             /* version */
        { YES_ANSWER - 2, 1 },                /* length of the answer */
        { YES_ANSWER + ANS_SAYS, 2 },         /* a no */
        { YES_ANSWER + ANS_LOCKER, 1 },       /* about a locker */
        { YES_ANSWER + ANS_LOCKER_EPOCH, 1 }, /* about an epoch of one */
        { YES_ANSWER + SL_ANSWER_BYTES, 1 },  /* length of the block */
    };
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    struct sl_vote y, as_it_was = { .is_for_block = true };
    struct scene s;

    scene_new(&s, 2, 3);
    say(&s, 3, NULL, &body, &y);
    CHECK_EQ(body.len, YES_BLOCK);
    for (size_t i = 0; i < sizeof damage / sizeof *damage; i++) {
        uint8_t before = body.at[damage[i].at];
        body.at[damage[i].at] = damage[i].byte;
        CHECK_EQ(sl_vote_read(sl_buf_view(&body), s.quorum.production, &as_it_was, NULL),
                 SL_E_BROKEN);
        body.at[damage[i].at] = before;
    }
    for (size_t len = 0; len < body.len; len++)
        CHECK_EQ(sl_vote_read(view_of(body.at, len), s.quorum.production, &as_it_was, NULL),
                 SL_E_BROKEN);
    CHECK(as_it_was.is_for_block && as_it_was.answer.number == 0);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(yes__counts_for_its_order_and_quorum),
        CASE(yes__to_a_block_is_to_no_other_and_to_no_order),
        CASE(quorums__are_the_same_by_all_that_stands_in_them),
        CASE(yes__for_which_there_is_no_room_is_none),
        CASE(yes__needs_the_share),
        CASE(yeses__open_no_locker),
        CASE(answer__to_a_request_is_no_yes),
        CASE(yes__of_another_form_is_refused),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
