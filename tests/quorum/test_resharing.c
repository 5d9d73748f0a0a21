/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shares dealt on: new trustees open what was sealed before, whoever deals falsely is named, and
 * over a line of quorums nothing is lost.
 */
#include "new_trustees.h"

enum { /* docs/format/motions.md, "Dealt" */
       DEAL_NUMBER = 14,
       DEAL_NEED = 15,
       DEAL_ZERO = 17,
       DEAL_EPOCH = 20,
       DEAL_ORDER = 24,
       DEAL_POINTS = 56,
};

/* Trustees 1, 3 and 4 of five, any three of whom open, deal to three, of whom two do. */
#define DEALERS (1u << 1 | 1u << 3 | 1u << 4)

struct world {
    struct scene scene;
    struct heirs heirs;
    struct sl_buf bodies[SL_TRUSTEES_MAX + 1]; /* what dealer i published */
};

static void world_new(struct world *w)
{
    memset(w, 0, sizeof *w);
    scene_new(&w->scene, 3, 5);
    heirs_new(&w->heirs, &w->scene.quorum, 2, 3, DEALERS);
    for (unsigned i = 1; i <= 5; i++)
        if ((DEALERS >> i & 1) != 0) {
            w->bodies[i] = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
            heirs_deal(&w->heirs, &w->scene.quorum, w->scene.shares, i, &w->bodies[i]);
        }
}

static void world_end(struct world *w)
{
    for (size_t i = 0; i <= SL_TRUSTEES_MAX; i++)
        sl_buf_clear(&w->bodies[i]);
    heirs_end(&w->heirs);
    scene_end(&w->scene);
}

/* New trustee `mine` (0: nobody) adds a body of dealer `by`. */
static sl_rc add(struct world *w, unsigned mine, unsigned by, struct sl_view body,
                 struct sl_reshare *ret, struct sl_err *err)
{
    struct sl_age_identity *person = mine > 0 ? w->heirs.persons[mine - 1] : NULL;

    if (ret->motion == NULL)
        CHECK_EQ(sl_reshare_init(&w->heirs.order, &w->scene.quorum, person, ret, NULL), SL_OK);
    return sl_reshare_add_dealing(ret, by, body, err);
}

/* ---- what is dealt ---- */

/* DEAL-5 */
static void dealt_on__the_locker_opens_as_before(void)
{
    struct sl_age_identity *opened = NULL;
    struct sl_combiner g;
    struct handed new;
    struct world w;

    world_new(&w);
    heirs_take(&w.heirs, &w.scene.quorum, w.scene.shares, &new);
    CHECK(sl_point_equal(&new.quorum.commitments[0], &w.scene.quorum.commitments[0]));
    CHECK(new.quorum.epoch == 1 && new.quorum.need == 2 && new.quorum.count == 3);
    CHECK_EQ(sl_locker_key_verify(&new.quorum, &w.scene.locker, NULL), SL_OK);
    CHECK_EQ(sl_combiner_init(&new.quorum, &w.scene.locker, &g, NULL), SL_OK);
    sl_request_init(&new.quorum, &w.scene.locker, &w.scene.request);
    (void)snprintf(w.scene.request.recipient, sizeof w.scene.request.recipient, "age1");
    (void)snprintf(w.scene.request.reason, sizeof w.scene.request.reason, "the cut");
    scene_sign_request(&w.scene);
    for (unsigned j = 2; j <= 3; j++) {
        struct sl_answer_args asked = { &new.quorum, &w.scene.locker, &w.scene.request };
        struct sl_sign_key key = { 0 };
        struct sl_answer a;
        CHECK_EQ(sl_contact_derive_sign_key(w.heirs.persons[j - 1], &key, NULL), SL_OK);
        CHECK_EQ(sl_answer_create_approval(&asked, &new.shares[j - 1], &key, NULL, &a, NULL),
                 SL_OK);
        CHECK_EQ(sl_combiner_add_answer(&g, &w.scene.request, &a, NULL), SL_OK);
        sl_secret_free(key.bytes);
    }
    CHECK_EQ(sl_combiner_decrypt_locker_key(&g, &opened, NULL), SL_OK);
    CHECK(scene_is_identity(&w.scene, opened));
    handed_end(&new);
    world_end(&w);
}

/* DEAL-5: members and old trustees, who were dealt nothing, know the new quorum, too. */
static void block__is_the_same_for_who_is_no_new_trustee(void)
{
    SL_AUTO_CLEAR(reshare) d = { 0 };
    struct sl_quorum block = { .epoch = 77 };
    struct sl_err err = { 0 };
    struct handed new;
    struct world w;

    world_new(&w);
    heirs_take(&w.heirs, &w.scene.quorum, w.scene.shares, &new);
    CHECK_EQ(add(&w, 0, 4, sl_buf_view(&w.bodies[4]), &d, NULL), SL_OK);
    CHECK_EQ(add(&w, 0, 1, sl_buf_view(&w.bodies[1]), &d, NULL), SL_OK);
    CHECK_EQ(sl_reshare_missing_dealers(&d), 1u << 3);
    CHECK_EQ(sl_reshare_compute_quorum(&d, &block, &err), SL_E_MISSING);
    CHECK(says(&err, "trustee 3 has not made the shares for the new trustees yet") &&
          block.epoch == 77);
    CHECK_EQ(add(&w, 0, 3, sl_buf_view(&w.bodies[3]), &d, NULL), SL_OK);
    CHECK_EQ(sl_reshare_compute_quorum(&d, &block, NULL), SL_OK);
    CHECK(sl_quorum_equal(&block, &new.quorum));
    handed_end(&new);
    world_end(&w);
}

/* DEAL-2: a run that was killed begins again; a home that came back from a copy deals once more. */
static void dealer__deals_the_same_again(void)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
    SL_AUTO_CLEAR(reshare) d = { 0 };
    struct sl_quorum block;
    struct sl_share share = { 0 };
    struct world w;

    world_new(&w);
    heirs_deal(&w.heirs, &w.scene.quorum, w.scene.shares, 3, &again);
    size_t public = DEAL_POINTS + 2 * SL_POINT_BYTES;
    CHECK(again.len == w.bodies[3].len && memcmp(again.at, w.bodies[3].at, public) == 0);
    CHECK(memcmp(again.at + public, w.bodies[3].at + public, again.len - public) != 0); /* sealed */
    CHECK_EQ(add(&w, 2, 3, sl_buf_view(&again), &d, NULL), SL_OK);
    for (unsigned i = 1; i <= 4; i++)
        if (w.bodies[i].len > 0)
            CHECK_EQ(add(&w, 2, i, sl_buf_view(&w.bodies[i]), &d, NULL), SL_OK);
    CHECK_EQ(sl_reshare_compute_share(&d, &block, &share, NULL), SL_OK); /* and it counts once */
    w.heirs.order.dealers = 1u << 2 | 1u << 3 | 1u << 4; /* another order: all is new */
    heirs_settle(&w.heirs);
    heirs_deal(&w.heirs, &w.scene.quorum, w.scene.shares, 3, &again);
    CHECK(memcmp(again.at + DEAL_POINTS, w.bodies[3].at + DEAL_POINTS, SL_POINT_BYTES) == 0);
    CHECK(memcmp(again.at + DEAL_POINTS + 32, w.bodies[3].at + DEAL_POINTS + 32, 32) != 0);
    sl_share_clear(&share);
    world_end(&w);
}

static void dealer__is_one_of_the_order_with_the_share_of_its_quorum(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
    struct sl_motion_text maker;
    struct sl_err err = { 0 };
    struct sl_quorum other;
    struct sl_reshare d;
    struct world w;

    world_new(&w);
    const struct sl_quorum *q = &w.scene.quorum;
    struct sl_motion_text *o = &w.heirs.order;
    CHECK_EQ(sl_reshare_split_share_into_dealing(o, q, &w.scene.shares[1], &body, &err),
             SL_E_REFUSED);
    CHECK(says(&err, "this motion did not choose trustee 2"));
    other = *q;
    other.epoch = 1;
    CHECK_EQ(sl_reshare_split_share_into_dealing(o, &other, &w.scene.shares[0], &body, &err),
             SL_E_REFUSED);
    other.epoch = 0;
    other.commitments[0] = other.commitments[1];
    CHECK_EQ(sl_reshare_split_share_into_dealing(o, &other, &w.scene.shares[0], &body, &err),
             SL_E_REFUSED);
    CHECK(says(&err, "share 1"));
    heirs_maker(q, &maker);
    CHECK_EQ(sl_reshare_split_share_into_dealing(&maker, q, &w.scene.shares[0], &body, &err),
             SL_E_REFUSED);
    CHECK(says(&err, "no new trustees"));
    CHECK_EQ(sl_reshare_init(o, q, w.scene.identity, &d, &err), SL_E_REFUSED);
    CHECK(says(&err, "does not include your contact file"));
    CHECK(body.len == 0);
    world_end(&w);
}

/* ---- who deals falsely: DEAL-3, DEAL-4 ---- */

/* Trustee 3 deals as a program would that was changed: `order` and `share` are what it believes. */
static void cheat(struct world *w, const struct sl_motion_text *order, const struct sl_share *share)
{
    struct sl_quorum q = w->scene.quorum;
    struct sl_point own;

    CHECK(sl_point_mul_base_secret(share->key.bytes, &own));
    q.need = 1; /* the quorum in which everybody has this share */
    q.commitments[0] = own;
    struct sl_share as = *share;
    as.need = 1;
    struct sl_motion_text alone = *order;
    alone.dealers = 1u << 3;
    w->bodies[3].len = 0;
    CHECK_EQ(sl_reshare_split_share_into_dealing(&alone, &q, &as, &w->bodies[3], NULL), SL_OK);
}

static void another_share(struct world *w)
{
    struct sl_share false_ = w->scene.shares[3];

    false_.number = 3;
    cheat(w, &w->heirs.order, &false_);
}

/* Where what is sealed for number 2 begins, behind its length. */
static uint8_t *second_value(struct world *w, struct sl_reshare_dealing *one)
{
    CHECK_EQ(sl_reshare_dealing_read(sl_buf_view(&w->bodies[3]), one, NULL), SL_OK);
    return w->bodies[3].at + (one->subshares[1].at - w->bodies[3].at);
}

/* Seal this, to new trustee `to`, as what number 2 is dealt. */
static void put_value(struct world *w, const struct sl_share *value, unsigned to)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_RESHARE_SUBSHARE_MAX);
    struct sl_secret *plain = NULL;
    struct sl_reshare_dealing one;
    uint8_t *at = second_value(w, &one);

    CHECK_EQ(sl_quorum_subshare_write(value, &plain, NULL), SL_OK);
    CHECK_EQ(sl_age_encrypt(&w->heirs.order.trustees[to - 1].contact.recipient, 1,
                            sl_secret_expose(plain), &sealed, NULL),
             SL_OK);
    CHECK_EQ(sealed.len, one.subshares[1].len);
    memcpy(at, sealed.at, sealed.len);
    sl_secret_free(plain);
}

static void put_wrong_value(struct world *w, unsigned to)
{
    struct sl_share value = w->scene.shares[4];

    value.number = 2;
    value.epoch = 1;
    value.need = 2;
    value.count = 3;
    put_value(w, &value, to);
}

static void one_wrong_value(struct world *w)
{
    put_wrong_value(w, 2);
}

static void a_value_sealed_to_somebody_else(struct world *w)
{
    put_wrong_value(w, 1);
}

/* Right, and of number 1. */
static void anothers_value(struct world *w)
{
    struct sl_share values[SL_TRUSTEES_MAX] = { 0 };
    struct sl_quorum q = { .epoch = 1, .need = 2, .count = 3 };
    SL_AUTO_CLEAR(quorum_poly) p = { 0 };

    memcpy(q.production, w->heirs.order.production, sizeof q.production);
    CHECK_EQ(sl_quorum_poly_generate(&p, 2, NULL), SL_OK);
    sl_secret_free(p.coefficients[0]);
    CHECK_EQ(
        sl_secret_copy(sl_secret_expose(w->scene.shares[2].key.bytes), &p.coefficients[0], NULL),
        SL_OK);
    CHECK_EQ(sl_quorum_poly_make_shares(&p, &q, values, NULL), SL_OK);
    memcpy(w->bodies[3].at + DEAL_POINTS, q.commitments, (size_t)2 * SL_POINT_BYTES);
    put_value(w, &values[0], 2);
    for (size_t i = 0; i < 3; i++)
        sl_share_clear(&values[i]);
}

static void a_value_that_nobody_opens(struct world *w)
{
    struct sl_reshare_dealing one;

    second_value(w, &one)[one.subshares[1].len - 1] ^= 1;
}

static void a_higher_degree(struct world *w)
{
    struct sl_motion_text o = w->heirs.order;

    o.need++;
    cheat(w, &o, &w->scene.shares[2]);
}

static void a_lower_degree(struct world *w)
{
    memset(w->bodies[3].at + DEAL_POINTS + SL_POINT_BYTES, 0, SL_POINT_BYTES);
}

static void no_point(struct world *w)
{
    memset(w->bodies[3].at + DEAL_POINTS + SL_POINT_BYTES, 0xff, SL_POINT_BYTES);
}

static void another_epoch(struct world *w)
{
    w->bodies[3].at[DEAL_EPOCH] = 2;
}

static void dealer__who_deals_falsely_is_named(void)
{
    static const struct {
        void (*cheat)(struct world *w);
        const char *says;
        bool others_notice; /* who is not number 2 */
    } cheats[] = {
        { another_share, "trustee 3 made false shares for the new trustees: they are not derived",
          true },
        { one_wrong_value, "trustee 3 sent you a false piece of your new share", false },
        { anothers_value, "trustee 3 sent you a false piece of your new share", false },
        { a_value_sealed_to_somebody_else, "trustee 3 sent you a false piece of your new share",
          false },
        { a_value_that_nobody_opens, "trustee 3 sent you a false piece of your new share", false },
        { a_higher_degree, "trustee 3 made new shares for any 3 of 3 trustees in set number 1",
          true },
        { a_lower_degree, "trustee 3 made invalid shares for the new trustees: value 2", true },
        { no_point, "trustee 3 made invalid shares for the new trustees: value 2", true },
        { another_epoch, "trustee 3 made new shares for any 2 of 3 trustees in set number 2",
          true },
    };

    for (size_t i = 0; i < sizeof cheats / sizeof *cheats; i++) {
        SL_AUTO_CLEAR(reshare) mine = { 0 }, others = { 0 };
        struct sl_err err = { 0 };
        struct sl_quorum block;
        struct world w;
        world_new(&w);
        cheats[i].cheat(&w);
        for (unsigned by = 1; by <= 4; by += 3) {
            CHECK_EQ(add(&w, 2, by, sl_buf_view(&w.bodies[by]), &mine, NULL), SL_OK);
            CHECK_EQ(add(&w, 0, by, sl_buf_view(&w.bodies[by]), &others, NULL), SL_OK);
        }
        CHECK_EQ(add(&w, 2, 3, sl_buf_view(&w.bodies[3]), &mine, &err), SL_E_REFUSED);
        CHECK(says(&err, cheats[i].says));
        CHECK_EQ(mine.cheaters, 1u << 3);
        CHECK_EQ(sl_reshare_compute_quorum(&mine, &block, &err), SL_E_REFUSED);
        CHECK(says(&err, "trustee 3 made false shares"));
        CHECK_EQ(add(&w, 0, 3, sl_buf_view(&w.bodies[3]), &others, NULL),
                 cheats[i].others_notice ? SL_E_REFUSED : SL_OK);
        CHECK_EQ(others.cheaters, cheats[i].others_notice ? 1u << 3 : 0);
        world_end(&w);
    }
}

/* DEAL-3: whichever comes first. The second polynomial has the right share in it. */
static void dealer__who_deals_twice_and_differently_is_named(void)
{
    for (unsigned turned = 0; turned < 2; turned++) {
        SL_AUTO_CLEAR(buf) good = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
        SL_AUTO_CLEAR(reshare) d = { 0 };
        struct sl_err err = { 0 };
        struct world w;
        world_new(&w);
        CHECK_EQ(sl_buf_put(&good, sl_buf_view(&w.bodies[3]), NULL), SL_OK);
        struct sl_motion_text o = w.heirs.order;
        o.hash[0] ^= 1; /* other coefficients */
        cheat(&w, &o, &w.scene.shares[2]);
        w.bodies[3].at[DEAL_ORDER] ^= 1;
        struct sl_view two[] = { sl_buf_view(&good), sl_buf_view(&w.bodies[3]) };
        CHECK_EQ(add(&w, 1, 3, two[turned], &d, NULL), SL_OK);
        CHECK_EQ(add(&w, 1, 3, two[1 - turned], &d, &err), SL_E_REFUSED);
        CHECK(says(&err, "trustee 3 made two different sets of shares") && d.cheaters == 1u << 3);
        world_end(&w);
    }
}

/* What is nobody's fault here: other orders' dealings, and what somebody puts into another's
 * mouth. */
static void dealing__of_nobody_who_was_to_deal_is_passed_over(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
    SL_AUTO_CLEAR(reshare) d = { 0 };
    struct sl_err err = { 0 };
    struct heirs other;
    struct world w;

    world_new(&w);
    heirs_new(&other, &w.scene.quorum, 2, 3, 1u << 2 | 1u << 3 | 1u << 5);
    heirs_deal(&other, &w.scene.quorum, w.scene.shares, 3, &body);
    CHECK_EQ(add(&w, 1, 3, sl_buf_view(&body), &d, &err), SL_E_REFUSED);
    CHECK(says(&err, "another motion"));
    heirs_deal(&other, &w.scene.quorum, w.scene.shares, 2, &body);
    memcpy(body.at + DEAL_ORDER, w.heirs.order.hash, SL_SHA256_BYTES);
    CHECK_EQ(add(&w, 1, 2, sl_buf_view(&body), &d, &err), SL_E_REFUSED);
    CHECK(says(&err, "this motion did not choose trustee 2"));
    CHECK_EQ(add(&w, 1, 5, sl_buf_view(&w.bodies[3]), &d, &err), SL_E_REFUSED);
    CHECK(says(&err, "trustee 5 made the new trustees' shares in the name of trustee 3"));
    CHECK(d.cheaters == 0 && d.received == 0);
    for (unsigned i = 1; i <= 4; i++)
        if (w.bodies[i].len > 0)
            CHECK_EQ(add(&w, 1, i, sl_buf_view(&w.bodies[i]), &d, NULL), SL_OK);
    CHECK_EQ(sl_reshare_missing_dealers(&d), 0);
    heirs_end(&other);
    world_end(&w);
}

/* DEAL-5: who deals last knows what the others published, and can make the sum of a commitment
 * nothing. Nobody can say which of them it was. */
static void dealers__whose_commitments_cancel_make_no_quorum(void)
{
    SL_AUTO_CLEAR(reshare) d = { 0 };
    struct sl_point sum = { 0 };
    struct sl_err err = { 0 };
    struct sl_quorum block;
    struct world w;

    world_new(&w);
    CHECK_EQ(add(&w, 0, 1, sl_buf_view(&w.bodies[1]), &d, NULL), SL_OK);
    CHECK_EQ(add(&w, 0, 4, sl_buf_view(&w.bodies[4]), &d, NULL), SL_OK);
    struct sl_scalar weight, minus, zero = { 0 };
    sl_quorum_lagrange_coefficient((const uint8_t[]){ 1, 3, 4 }, 3, 1, &weight);
    CHECK(sl_scalar_invert(&weight, &minus));
    sl_scalar_sub(&zero, &minus, &minus);
    CHECK(sl_point_mul(&d.sums[1].point, &minus, &sum));
    memcpy(w.bodies[3].at + DEAL_POINTS + SL_POINT_BYTES, sum.bytes, SL_POINT_BYTES);
    CHECK_EQ(add(&w, 0, 3, sl_buf_view(&w.bodies[3]), &d, NULL), SL_OK);
    CHECK_EQ(sl_reshare_compute_quorum(&d, &block, &err), SL_E_REFUSED);
    CHECK(says(&err, "sabotaged them"));
    world_end(&w);
}

/* ---- form ---- */

static void dealing__of_another_form_is_refused(void)
{
    static const struct {
        size_t at;
        uint8_t byte;
    } damage[] = {
        { 0, 'X' },
        { 8, 2 },
        { 12, 2 },
        { DEAL_NUMBER, 0 },
        { DEAL_NUMBER, 17 },
        { DEAL_NEED, 1 },
        { DEAL_NEED, 4 },
        { DEAL_NEED + 1, 17 },
        { DEAL_ZERO, 1 },
        { DEAL_ZERO + 2, 1 },
        { DEAL_POINTS + 64, 0 },
        { DEAL_POINTS + 65, 9 },
    };
    struct sl_reshare_dealing d = { .number = 77 };
    struct world w;

    world_new(&w);
    struct sl_buf *b = &w.bodies[1];
    for (size_t i = 0; i < sizeof damage / sizeof *damage; i++) {
        uint8_t before = b->at[damage[i].at];
        b->at[damage[i].at] = damage[i].byte;
        CHECK_EQ(sl_reshare_dealing_read(sl_buf_view(b), &d, NULL), SL_E_BROKEN);
        b->at[damage[i].at] = before;
    }
    for (size_t len = 0; len < b->len; len++)
        CHECK_EQ(sl_reshare_dealing_read(view_of(b->at, len), &d, NULL), SL_E_BROKEN);
    CHECK_EQ(d.number, 77);
    CHECK_EQ(sl_reshare_dealing_read(sl_buf_view(b), &d, NULL), SL_OK);
    world_end(&w);
}

/* ---- a line of quorums ---- */

/* What was sealed at the founding opens with the fourth quorum; no mixture of any two does, as far
 * as it has fewer than either needs. */
static void four_quorums_in_a_line__open_what_the_first_sealed(void)
{
    static const uint8_t need[] = { 2, 3, 2, 4 }, count[] = { 3, 5, 2, 6 };
    static const uint32_t dealers[] = { 2 | 8, 4 | 8 | 32, 2 | 4 };
    struct sl_point right, got, c;
    struct handed line[4] = { 0 };
    struct scene s;

    scene_new(&s, need[0], count[0]);
    c = s.locker.c;
    line[0].quorum = s.quorum;
    memcpy(line[0].shares, s.shares, sizeof line[0].shares);
    CHECK(heirs_open(line[0].shares, ~0u, NULL, 2 | 4, &c, &right));
    for (unsigned n = 1; n < 4; n++) {
        struct heirs h;
        heirs_new(&h, &line[n - 1].quorum, need[n], count[n], dealers[n - 1]);
        heirs_take(&h, &line[n - 1].quorum, line[n - 1].shares, &line[n]);
        CHECK_EQ(line[n].quorum.epoch, n);
        heirs_end(&h);
    }
    for (unsigned n = 0; n < 4; n++) {
        uint32_t enough = (2u << need[n]) - 2u;
        CHECK(heirs_open(line[n].shares, ~0u, NULL, enough, &c, &got));
        CHECK(sl_point_equal(&got, &right));
        for (unsigned old = 0; old < n; old++) /* one share of another quorum among them */
            CHECK(!heirs_open(line[n].shares, ~2u, line[old].shares, enough, &c, &got) ||
                  !sl_point_equal(&got, &right));
    }
    for (unsigned n = 1; n < 4; n++)
        handed_end(&line[n]);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(dealt_on__the_locker_opens_as_before),
        CASE(block__is_the_same_for_who_is_no_new_trustee),
        CASE(dealer__deals_the_same_again),
        CASE(dealer__is_one_of_the_order_with_the_share_of_its_quorum),
        CASE(dealer__who_deals_falsely_is_named),
        CASE(dealer__who_deals_twice_and_differently_is_named),
        CASE(dealing__of_nobody_who_was_to_deal_is_passed_over),
        CASE(dealers__whose_commitments_cancel_make_no_quorum),
        CASE(dealing__of_another_form_is_refused),
        CASE(four_quorums_in_a_line__open_what_the_first_sealed),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
