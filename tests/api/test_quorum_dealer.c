/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A maker who deals wrongly: a share that is another, one degree too many, lockers and tests that
 * are not what the founding says. Every trustee's `accept` names the maker and keeps nothing, or
 * the test opening catches it, and no kit is made. And trustees who lie in their acceptance.
 */
#include "api/dishonest_member.h"

static bool kept_nothing(const struct team *c, const char *who)
{
    char name[64];

    (void)snprintf(name, sizeof name, "%s/productions", who);
    return world_count(&c->w, name, NULL) == 0;
}

/* people/WHO.forged is refused: with these words, naming the maker's key, and nothing is kept. */
static void refused(struct team *c, const char *who, const char *why)
{
    char words[SL_CODE_TEXT];
    struct sl_accepted ret;
    struct inside maker;

    inside_enter(&maker, c, "maker");
    sl_verification_code_compute(
        "key", (struct sl_view){ maker.o.vault->admin, SL_SIGN_PUBLIC_BYTES }, words);
    inside_leave(&maker);
    CHECK_EQ(team_accept_as(c, NULL, who, "forged", NULL, &ret), SL_E_REFUSED);
    CHECK(world_said(&c->w, why));
    CHECK(strcmp(ret.admin_code, words) == 0);
    CHECK(kept_nothing(c, who));
}

static void nobody_accepted(struct team *c)
{
    struct sl_status s;

    CHECK_EQ(team_status(c, &s), SL_OK);
    CHECK_EQ(s.accepted, 0);
    CHECK(!s.test_unlocked);
    CHECK_EQ(team_kit(c, NULL, false), SL_E_REFUSED);
    CHECK(!world_is_there(&c->w, "people/set.kit"));
}

/* ---- the share ---- */

static void dealer__of_an_inconsistent_share_is_named_by_who_got_it(void)
{
    struct inside maker;
    struct team c;
    char words[SL_CODE_TEXT];

    team_new(&c, 2, 3);
    inside_enter(&maker, &c, "maker");
    sl_verification_code_compute(
        "key", (struct sl_view){ maker.o.vault->admin, SL_SIGN_PUBLIC_BYTES }, words);
    for (unsigned number = 1; number <= 3; number++) {
        struct letter l;
        letter_open(&l, &maker, team_trustee(number));
        sl_secret_fill(l.share.key.bytes)[0] ^= 1;
        letter_write(&l, team_trustee(number), NULL);
        letter_close(&l);
    }
    inside_leave(&maker);
    for (unsigned number = 1; number <= 3; number++) {
        refused(&c, team_trustee(number),
                "gave you does not match what the administrator published");
        CHECK(world_said(&c.w, words));
    }
    nobody_accepted(&c);
    CHECK_EQ(team_accept(&c, NULL, "t1"), SL_OK); /* the control: the honest one is taken */
    team_end(&c);
}

static void dealer__of_another_ones_share_is_named(void)
{
    struct letter one, two;
    struct inside maker;
    struct team c;

    team_new(&c, 2, 3);
    inside_enter(&maker, &c, "maker");
    letter_open(&one, &maker, "t1");
    letter_open(&two, &maker, "t2");
    sl_share_clear(&one.share);
    CHECK_EQ(sl_quorum_share_read(two.in.share, &one.share, NULL), SL_OK);
    letter_write(&one, "t1", NULL);
    letter_close(&one);
    letter_close(&two);
    inside_leave(&maker);
    refused(&c, "t1", "trustee number 2, not number 1");
    nobody_accepted(&c);
    team_end(&c);
}

/* s_i + a i^t: on no polynomial of the degree that was published. */
static void raise_degree(struct sl_share *s, const struct sl_secret *a)
{
    SL_AUTO_FREE(secret) *sum = NULL;
    SL_AUTO_FREE(secret) *zero = NULL;
    struct sl_scalar x;

    sl_scalar_from_u32(s->number, &x);
    CHECK_EQ(sl_secret_copy(sl_secret_expose(a), &sum, NULL), SL_OK);
    CHECK_EQ(sl_secret_new_zeroed(SL_SCALAR_BYTES, &zero, NULL), SL_OK);
    for (unsigned i = 1; i < s->need; i++)
        sl_scalar_horner_step(sum, &x, zero);
    sl_scalar_horner_step(sum, &x, s->key.bytes);
    sl_secret_free(s->key.bytes);
    s->key.bytes = SL_TAKE(sum);
}

static void dealer__of_one_degree_too_many_is_refused_by_everybody(void)
{
    SL_AUTO_FREE(secret) *a = NULL;
    struct inside maker;
    struct team c;

    team_new(&c, 2, 3);
    inside_enter(&maker, &c, "maker");
    CHECK_EQ(sl_scalar_generate(&a, NULL), SL_OK);
    for (unsigned number = 1; number <= 3; number++) {
        struct letter l;
        letter_open(&l, &maker, team_trustee(number));
        raise_degree(&l.share, a);
        letter_write(&l, team_trustee(number), NULL);
        letter_close(&l);
    }
    inside_leave(&maker);
    for (unsigned number = 1; number <= 3; number++)
        refused(&c, team_trustee(number),
                "gave you does not match what the administrator published");
    nobody_accepted(&c);
    team_end(&c);
}

/* ---- lockers ---- */

/* The lockers of t1's and the editor's invitation changed by `change`: both refuse. */
static void sealed_otherwise(void (*change)(struct inside *maker, struct sl_locker_key *l),
                             const char *why)
{
    static const char *const whose[] = { "t1", TEAM_EDITOR };
    struct inside maker;
    struct team c;

    team_new(&c, 2, 3);
    for (size_t i = 0; i < 2; i++) {
        SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_LOCKER_KEY_BYTES_MAX);
        struct sl_locker_key camera;
        struct letter l;
        inside_enter(&maker, &c, "maker");
        inside_sealed(&maker, "camera", &camera);
        change(&maker, &camera);
        CHECK_EQ(sl_locker_key_write(&camera, &block, NULL), SL_OK);
        letter_open(&l, &maker, whose[i]);
        l.in.encrypted_keys[0] = sl_buf_view(&block);
        letter_write(&l, whose[i], NULL);
        letter_close(&l);
        inside_leave(&maker);
        refused(&c, whose[i], why);
    }
    team_end(&c);
}

static void plus_x_g(struct inside *maker, struct sl_locker_key *l)
{
    struct sl_point base;

    (void)maker;
    sl_point_get_generator(&base);
    CHECK(sl_point_add(&l->c, &base, &l->c));
}

static void another_recipient(struct inside *maker, struct sl_locker_key *l)
{
    SL_AUTO_FREE(age_identity) *other = NULL;
    struct sl_id id = l->locker;

    CHECK_EQ(sl_age_identity_new(&other, NULL), SL_OK);
    CHECK_EQ(sl_locker_key_encrypt(&maker->quorum, &id, 0, other, l, NULL), SL_OK);
}

static void the_other_locker(struct inside *maker, struct sl_locker_key *l)
{
    inside_sealed(maker, "sound", l);
}

static void dealer__of_a_locker_with_c_plus_x_g_is_refused(void)
{
    sealed_otherwise(plus_x_g, "nobody should approve it");
}

static void dealer__of_a_locker_to_another_key_is_refused(void)
{
    sealed_otherwise(another_recipient,
                     "does not match the one that the production was created with");
}

static void dealer__of_one_locker_in_the_place_of_another_is_refused(void)
{
    sealed_otherwise(the_other_locker,
                     "does not match the one that the production was created with");
}

/* ---- who signs, for whom, and which keys ---- */

static void invitation__that_another_than_the_maker_signed_is_refused(void)
{
    struct sl_sign_key other = { 0 };
    struct inside maker;
    struct letter l;
    struct team c;

    team_new(&c, 2, 3);
    inside_enter(&maker, &c, "maker");
    letter_open(&l, &maker, "t1");
    CHECK_EQ(sl_sign_key_new(&other, NULL), SL_OK);
    letter_write(&l, "t1", &other);
    letter_close(&l);
    sl_secret_free(other.bytes);
    inside_leave(&maker);
    CHECK_EQ(team_accept_as(&c, NULL, "t1", "forged", NULL, NULL), SL_E_REFUSED);
    CHECK(kept_nothing(&c, "t1"));
    team_end(&c);
}

static void invitation__that_names_another_person_is_refused(void)
{
    struct inside maker;
    struct letter l, other;
    struct team c;

    team_new(&c, 2, 3);
    inside_enter(&maker, &c, "maker");
    letter_open(&l, &maker, "t1");
    letter_open(&other, &maker, "t2");
    memcpy(l.in.invitee, other.in.invitee, sizeof l.in.invitee);
    letter_write(&l, "t1", NULL);
    letter_close(&l);
    letter_close(&other);
    inside_leave(&maker);
    CHECK_EQ(team_accept_as(&c, NULL, "t1", "forged", NULL, NULL), SL_E_REFUSED);
    CHECK(world_said(&c.w, "not for the owner of this key folder"));
    CHECK_EQ(rename(team_paper(&c, "t2", "invite"), team_paper(&c, "t1", "forged")), 0);
    CHECK_EQ(team_accept_as(&c, NULL, "t1", "forged", NULL, NULL), SL_E_REFUSED);
    CHECK(world_said(&c.w, "encrypted for somebody else"));
    CHECK(kept_nothing(&c, "t1"));
    team_end(&c);
}

/* ---- the test opening ---- */

/* A test locker that does not hold what its recipient says: as a maker would lie whose lockers open
 * for nobody. In the maker's own home as well. */
static void forge_test(struct team *c)
{
    SL_AUTO_FREE(age_identity) *right = NULL;
    SL_AUTO_FREE(age_identity) *wrong = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *r = NULL;
    SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_LOCKER_KEY_BYTES_MAX);
    SL_AUTO_CLEAR(buf) request = { 0 };
    struct sl_locker_key test;
    struct sl_age_recipient to;
    struct sl_request asks;
    struct inside maker;

    inside_enter(&maker, c, "maker");
    struct sl_vault *v = maker.o.vault;
    CHECK_EQ(sl_age_identity_new(&right, NULL), SL_OK);
    CHECK_EQ(sl_age_identity_new(&wrong, NULL), SL_OK);
    CHECK_EQ(sl_locker_key_read(sl_buf_view(&v->test_locker), &test, NULL), SL_OK);
    sl_age_identity_to_recipient(right, &to);
    sl_age_recipient_to_text(&to, test.recipient);
    CHECK_EQ(sl_scalar_generate(&r, NULL), SL_OK);
    CHECK_EQ(sl_quorum_encrypt_key_unchecked(&maker.quorum, wrong, r, &test, NULL), SL_OK);
    CHECK_EQ(sl_locker_key_write(&test, &block, NULL), SL_OK);
    inside_ask(&maker, &test, &v->sign_key, &asks, &request);
    for (unsigned number = 1; number <= c->count; number++) {
        struct letter l;
        letter_open(&l, &maker, team_trustee(number));
        l.in.test_locker = sl_buf_view(&block);
        l.in.test_request = sl_buf_view(&request);
        letter_write(&l, team_trustee(number), NULL);
        letter_close(&l);
    }
    sl_buf_clear(&v->test_locker);
    sl_buf_clear(&v->test_request);
    v->test_locker = block;
    v->test_request = request;
    block = request = (struct sl_buf){ 0 };
    CHECK_EQ(sl_vault_encode(v, &text, NULL), SL_OK);
    struct sl_view bytes = sl_secret_expose(text);
    CHECK_EQ(
        folder_write(world_path(&c->w, "maker/productions/film/vault.txt"), bytes.at, bytes.len),
        0);
    inside_leave(&maker);
}

static void dealer__is_caught_by_the_test_opening(void)
{
    struct sl_status s;
    struct team c;

    team_new(&c, 2, 3);
    forge_test(&c);
    for (unsigned number = 1; number <= 3; number++) /* every share is right */
        CHECK_EQ(team_accept_as(&c, NULL, team_trustee(number), "forged", NULL, NULL), SL_OK);
    CHECK_EQ(team_status(&c, &s), SL_OK);
    CHECK_EQ(s.accepted, 3);
    CHECK(!s.test_unlocked);
    CHECK_EQ(team_kit(&c, NULL, false), SL_E_REFUSED);
    CHECK(world_said(&c.w, "the test locker does not unlock"));
    CHECK_EQ(team_kit(&c, NULL, true), SL_E_REFUSED); /* it is too late to wait for anything */
    CHECK(!world_is_there(&c.w, "people/set.kit"));
    team_end(&c);
}

/* What t trustees answer to the test lies in the journal: made of camera, under its own number
 * (`changed` 0), another (1) or with another recipient too (2), it would open camera to members. */
static void camera_as_test(struct inside *maker, unsigned changed, struct sl_locker_key *test)
{
    SL_AUTO_FREE(age_identity) *other = NULL;
    struct sl_age_recipient to;

    inside_sealed(maker, "camera", test);
    if (changed > 0)
        sl_id_generate(&test->locker);
    CHECK_EQ(sl_age_identity_new(&other, NULL), SL_OK);
    sl_age_identity_to_recipient(other, &to);
    if (changed > 1)
        sl_age_recipient_to_text(&to, test->recipient);
}

static void dealer__whose_test_is_a_real_locker_gets_no_acceptance(void)
{
    struct inside maker;
    struct team c;

    team_new(&c, 2, 3);
    for (unsigned changed = 0; changed < 3; changed++) {
        SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_LOCKER_KEY_BYTES_MAX), request = { 0 };
        struct sl_locker_key test;
        struct sl_request asks;
        struct letter l;
        inside_enter(&maker, &c, "maker");
        camera_as_test(&maker, changed, &test);
        CHECK_EQ(sl_locker_key_write(&test, &block, NULL), SL_OK);
        inside_ask(&maker, &test, &maker.o.vault->sign_key, &asks, &request);
        letter_open(&l, &maker, "t1");
        l.in.test_locker = sl_buf_view(&block);
        l.in.test_request = sl_buf_view(&request);
        letter_write(&l, "t1", NULL);
        letter_close(&l);
        inside_leave(&maker);
        refused(&c, "t1", "is really locker 'camera'");
    }
    nobody_accepted(&c);
    team_end(&c);
}

/* ---- kits and acceptances ---- */

static void kit__is_refused_until_t_have_accepted(void)
{
    struct sl_status s;
    struct team c;

    team_new(&c, 2, 3);
    CHECK_EQ(team_kit(&c, NULL, false), SL_E_REFUSED);
    CHECK(world_said(&c.w, "0 of the 2"));
    CHECK_EQ(team_accept(&c, NULL, "t3"), SL_OK);
    CHECK_EQ(team_accept(&c, NULL, "t3"), SL_OK); /* said twice, counted once */
    CHECK_EQ(team_kit(&c, NULL, false), SL_E_REFUSED);
    CHECK(world_said(&c.w, "1 of the 2"));
    CHECK(!world_is_there(&c.w, "people/set.kit"));
    CHECK_EQ(team_accept(&c, NULL, "t1"), SL_OK);
    CHECK_EQ(team_status(&c, &s), SL_OK);
    CHECK_EQ(s.accepted, 2);
    CHECK(s.test_unlocked && s.trustees[0].accepted && !s.trustees[1].accepted);
    CHECK_EQ(team_kit(&c, NULL, false), SL_OK);
    CHECK(world_is_there(&c.w, "people/set.kit"));
    team_end(&c);
}

static void kit__before_acceptance_is_made_with_a_warning_only(void)
{
    struct team c;

    team_new(&c, 2, 3);
    CHECK_EQ(team_kit(&c, NULL, true), SL_OK);
    CHECK(world_said(&c.w, "nobody will ever decrypt"));
    team_end(&c);
}

/* A card that this kit calls safe may lose all keepers but the needed ones: who is left then must
 * know the kit, or believes nothing of it. The kit's bundle tells them. */
static void kit__is_made_while_a_keeper_is_away(void)
{
    struct team c;

    team_bare(&c, 2, 3);
    world_folder(&c.w, "keepers/3");
    c.w.keepers = 3;
    CHECK_EQ(team_found(&c, NULL), SL_OK);
    world_hide(&c.w, 3, true);
    CHECK_EQ(team_kit(&c, NULL, true), SL_OK);
    CHECK(world_said(&c.w, "waiting in the spool"));
    team_end(&c);
}

/* t2 signs s_2 C + G. */
static void trustee__that_lies_in_the_acceptance_is_named(void)
{
    struct sl_locker_key test;
    struct sl_request asks;
    struct sl_answer a;
    struct sl_status s;
    struct inside t2;
    struct team c;

    team_new(&c, 2, 3);
    CHECK_EQ(team_accept_as(&c, NULL, "t2", "invite", "ack", NULL), SL_OK);
    inside_enter(&t2, &c, "t2");
    CHECK_EQ(sl_locker_key_read(sl_buf_view(&t2.o.vault->test_locker), &test, NULL), SL_OK);
    CHECK_EQ(sl_request_read_and_verify(sl_buf_view(&t2.o.vault->test_request), &asks, NULL),
             SL_OK);
    inside_answer(&t2, &test, &asks, &a);
    inside_lie(&t2, &a);
    inside_say_accepted(&t2, &a);
    inside_leave(&t2);
    CHECK_EQ(team_accept(&c, NULL, "t1"), SL_OK);
    CHECK_EQ(team_status(&c, &s), SL_OK);
    CHECK_EQ(s.accepted, 1);
    CHECK(s.trustees[1].lied && !s.trustees[1].accepted);
    CHECK(!s.trustees[0].lied && !s.trustees[2].lied && s.trustees[0].accepted);
    CHECK_EQ(team_kit(&c, NULL, false), SL_E_REFUSED);
    team_end(&c);
}

static sl_rc take_ack(struct team *c, const char *path)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, "maker");
    struct sl_ack_imported taken;

    return world_finish(&c->w, sl,
                        sl_import_acknowledgements(sl, &at, &path, 1, &taken, &c->w.err));
}

static void acceptance__of_another_founding_is_none(void)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_ARMOR_TEXT_MAX), bytes = sl_buf_upto(4096);
    struct inside maker, other_maker;
    struct team c, other;
    unsigned number = 0;

    team_new(&c, 2, 3);
    team_new(&other, 2, 3);
    CHECK_EQ(team_accept_as(&other, NULL, "t1", "invite", "ack", NULL), SL_OK);
    CHECK_EQ(take_ack(&c, team_paper(&other, "t1", "ack")), SL_E_REFUSED);
    CHECK(world_said(&c.w, "somebody else"));
    inside_enter(&other_maker, &other, "maker");
    inside_enter(&maker, &c, "maker");
    struct sl_age_identity *const with[] = { other_maker.o.vault->journal_identity };
    CHECK_EQ(sl_file_read_armored(maker.sl, team_paper(&other, "t1", "ack"), SL_ARMOR_TEXT_ANSWER,
                                  &sealed, NULL),
             SL_OK);
    CHECK_EQ(sl_age_decrypt(sl_buf_view(&sealed), with, 1, &bytes, NULL), SL_OK);
    CHECK_EQ(sl_quorum_verify_acceptance(other_maker.o.vault, sl_buf_view(&bytes), &number, NULL),
             SL_OK);
    CHECK_EQ(number, 1);
    CHECK_EQ(sl_quorum_verify_acceptance(maker.o.vault, sl_buf_view(&bytes), &number, NULL),
             SL_E_REFUSED);
    inside_leave(&maker);
    inside_leave(&other_maker);
    nobody_accepted(&c);
    team_end(&c);
    team_end(&other);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(dealer__of_an_inconsistent_share_is_named_by_who_got_it),
        CASE(dealer__of_another_ones_share_is_named),
        CASE(dealer__of_one_degree_too_many_is_refused_by_everybody),
        CASE(dealer__of_a_locker_with_c_plus_x_g_is_refused),
        CASE(dealer__of_a_locker_to_another_key_is_refused),
        CASE(dealer__of_one_locker_in_the_place_of_another_is_refused),
        CASE(invitation__that_another_than_the_maker_signed_is_refused),
        CASE(invitation__that_names_another_person_is_refused),
        CASE(dealer__is_caught_by_the_test_opening),
        CASE(dealer__whose_test_is_a_real_locker_gets_no_acceptance),
        CASE(kit__is_refused_until_t_have_accepted),
        CASE(kit__before_acceptance_is_made_with_a_warning_only),
        CASE(kit__is_made_while_a_keeper_is_away),
        CASE(trustee__that_lies_in_the_acceptance_is_named),
        CASE(acceptance__of_another_founding_is_none),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
