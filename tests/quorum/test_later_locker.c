/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lockers created after setup, in seeded random worlds: any t of m, with handovers to new trustees
 * before and after the locker is created. A true locker always opens with t answers. No text makes
 * trustees answer for one locker while they are shown another. SL_WORLDS sets the number of worlds.
 */
#include "new_trustees.h"
#include "quorum/locker_text.h"

enum { WORLDS = 16, MAX_TRUSTEES = 5, MAX_HANDOVERS = 2 };

struct world {
    struct scene s; /* the trustees in force, and a locker from setup */
    struct sl_quorum at_setup;
    struct sl_locker_text first, second; /* two later lockers */
};

static unsigned below(unsigned count)
{
    uint8_t byte;

    (void)fixed_random(NULL, &byte, 1);
    return byte % count;
}

/* A random set of `size` of the numbers 1 to `count`; bit i is number i. */
static uint32_t some_of(unsigned size, unsigned count)
{
    uint32_t set = 0;

    while ((unsigned)__builtin_popcount(set) < size)
        set |= 2u << below(count);
    return set;
}

static void hand_over(struct scene *s)
{
    const unsigned count = 2 + below(MAX_TRUSTEES - 1), need = 2 + below(count - 1); /* ORDER-1 */
    struct handed next;
    struct heirs h;

    heirs_new(&h, &s->quorum, need, count, some_of(s->quorum.need, s->quorum.count));
    heirs_take(&h, &s->quorum, s->shares, &next);
    s->quorum = next.quorum;
    for (unsigned i = 0; i < SL_TRUSTEES_MAX; i++) {
        sl_share_clear(&s->shares[i]);
        s->shares[i] = next.shares[i];
        sl_secret_free(SL_TAKE(s->keys[i].bytes));
        if (i < count)
            CHECK_EQ(sl_contact_derive_sign_key(h.persons[i], &s->keys[i], NULL), SL_OK);
    }
    heirs_end(&h);
}

static void create(const struct world *w, const char *name, struct sl_locker_text *ret)
{
    *ret = (struct sl_locker_text){ 0 };
    (void)snprintf(ret->name, sizeof ret->name, "%s", name);
    CHECK_EQ(sl_later_locker_generate_key(&w->s.quorum, &w->at_setup, name, &ret->key, NULL),
             SL_OK);
}

static void world_new(struct world *w, unsigned seed)
{
    static const char *const names[] = {
        "camera-2", "a", "دوربین-۲",
        "0123456789012345678901234567890123456789012345678901234567890123"
    };

    fixed_start();
    fixed.block = (uint64_t)(seed - 1) << 32;
    const unsigned count = 1 + below(MAX_TRUSTEES);
    scene_new(&w->s, 1 + below(count), count);
    w->at_setup = w->s.quorum;
    for (unsigned n = below(MAX_HANDOVERS + 1); n > 0; n--)
        hand_over(&w->s);
    create(w, names[below(4)], &w->first);
    create(w, names[below(4)], &w->second); /* sometimes under the same name */
    for (unsigned n = below(MAX_HANDOVERS + 1); n > 0; n--)
        hand_over(&w->s);
}

/* What a trustee without keepers makes of a request for t's id that comes with `t`. */
static sl_rc receive(const struct world *w, const struct sl_locker_text *t,
                     struct sl_locker_text *ret)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    const struct sl_request request = { .locker = t->key.locker };

    CHECK_EQ(sl_locker_text_write(t, &bytes, NULL), SL_OK);
    CHECK_EQ(sl_armor_text_write(SL_ARMOR_TEXT_LOCKER, sl_buf_view(&bytes), &letter, NULL), SL_OK);
    return sl_locker_text_find_verified(sl_buf_view(&letter), &w->s.quorum, &request, ret, NULL);
}

/* A random t of the trustees in force answer for `asked`; t - 1 are too few. */
static void check_opens(struct world *w, const struct sl_locker_key *asked)
{
    const struct sl_locker_key from_setup = w->s.locker;
    const uint32_t answering = some_of(w->s.quorum.need, w->s.quorum.count);
    struct sl_age_identity *opened = NULL;
    struct sl_combiner g;

    w->s.locker = *asked;
    scene_ask(&w->s, "the cut");
    CHECK_EQ(sl_combiner_init(&w->s.quorum, asked, &g, NULL), SL_OK);
    for (unsigned i = 1; i <= w->s.quorum.count; i++) {
        struct sl_answer a;
        if ((answering >> i & 1) == 0)
            continue;
        CHECK_EQ(sl_combiner_decrypt_locker_key(&g, &opened, NULL), SL_E_REFUSED);
        scene_answer(&w->s, i, &a);
        CHECK_EQ(sl_combiner_add_answer(&g, &w->s.request, &a, NULL), SL_OK);
    }
    CHECK_EQ(sl_combiner_decrypt_locker_key(&g, &opened, NULL), SL_OK);
    CHECK(scene_is_identity(&w->s, opened));
    w->s.locker = from_setup;
}

/* The text is refused as it is, and also with the id that would fit its other fields. */
static void check_refused(const struct world *w, struct sl_locker_text forged)
{
    struct sl_locker_text got;

    CHECK_EQ(receive(w, &forged, &got), SL_E_REFUSED);
    sl_later_locker_id_from_key(&forged.key, forged.name, &forged.key.locker);
    CHECK_EQ(receive(w, &forged, &got), SL_E_REFUSED);
}

static void check_forgeries(const struct world *w)
{
    const struct sl_locker_key *victim = below(2) == 0 ? &w->second.key : &w->s.locker;
    struct sl_locker_text t = w->first;

    t.name[0] = 'x';
    t.name[1] = '\0';
    check_refused(w, t);
    t = w->first;
    t.key.c = victim->c;
    check_refused(w, t);
    t.key.c2 = victim->c2;
    t.key.proof = victim->proof;
    check_refused(w, t);
    t = w->first; /* the answers for C + x G would give those for C */
    CHECK(sl_point_add(&t.key.c, &victim->c, &t.key.c));
    CHECK(sl_point_add(&t.key.c2, &victim->c2, &t.key.c2));
    check_refused(w, t);
    t = w->first;
    memcpy(t.key.recipient, victim->recipient, sizeof t.key.recipient);
    check_refused(w, t);
    t = w->first;
    t.key.ciphertext[below((unsigned)t.key.ciphertext_bytes)] ^= 1;
    check_refused(w, t);
    t = w->first;
    t.key.epoch = 1;
    check_refused(w, t);
    t.key = w->s.locker;
    check_refused(w, t);
}

/* Anybody can encrypt a key of their own under a true locker's id, with a valid proof. */
static void check_own_key_under_true_id(const struct world *w)
{
    struct sl_locker_text t = w->first, got;
    SL_AUTO_FREE(secret) *r = NULL;

    CHECK_EQ(sl_scalar_generate(&r, NULL), SL_OK);
    CHECK_EQ(sl_quorum_encrypt_key_unchecked(&w->s.quorum, w->s.identity, r, &t.key, NULL), SL_OK);
    CHECK_EQ(sl_locker_key_verify(&w->s.quorum, &t.key, NULL), SL_OK);
    CHECK_EQ(receive(w, &t, &got), SL_E_REFUSED);
}

/* Another production's locker; also that of other trustees who claim this production's id. */
static void check_other_production(const struct world *w)
{
    struct sl_locker_text t = w->first;
    struct sl_quorum same_y = w->s.quorum;
    struct scene other;

    same_y.production[below(SL_PRODUCTION_BYTES)] ^= 1;
    CHECK_EQ(sl_later_locker_generate_key(&same_y, &w->at_setup, t.name, &t.key, NULL),
             SL_E_REFUSED);
    CHECK_EQ(sl_later_locker_generate_key(&same_y, &same_y, t.name, &t.key, NULL), SL_OK);
    check_refused(w, t);
    memcpy(t.key.production, w->at_setup.production, sizeof t.key.production);
    check_refused(w, t);
    scene_new(&other, 1, 1);
    CHECK_EQ(sl_later_locker_generate_key(&other.quorum, &w->at_setup, t.name, &t.key, NULL),
             SL_E_REFUSED);
    CHECK_EQ(sl_later_locker_generate_key(&other.quorum, &other.quorum, t.name, &t.key, NULL),
             SL_OK);
    check_refused(w, t);
    scene_end(&other);
}

/* LTEXT-2, LTEXT-3 */
static void random_worlds__open_the_true_locker_and_no_other(void)
{
    const char *wanted = getenv("SL_WORLDS");
    const unsigned worlds = wanted != NULL ? (unsigned)strtoul(wanted, NULL, 10) : WORLDS;
    const unsigned first = (unsigned)check_seed(1);

    for (unsigned seed = first; seed - first < worlds; seed++) {
        struct sl_locker_text got = { 0 };
        struct world w;
        printf("# world %u\n", seed);
        world_new(&w, seed);
        CHECK(!sl_id_equal(&w.first.key.locker, &w.second.key.locker));
        CHECK_EQ(receive(&w, &w.first, &got), SL_OK);
        CHECK(strcmp(got.name, w.first.name) == 0 && !got.is_statement);
        check_opens(&w, &got.key);
        check_forgeries(&w);
        check_own_key_under_true_id(&w);
        check_other_production(&w);
        scene_end(&w.s);
    }
}

static void later_locker__needs_a_valid_name(void)
{
    static const char *const names[] = { "", "a/b", "camera~1", "-x", "two words", "a\nb" };
    struct sl_locker_key key;
    struct scene s;

    scene_new(&s, 2, 3);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        CHECK_EQ(sl_later_locker_generate_key(&s.quorum, &s.quorum, names[i], &key, NULL),
                 SL_E_USAGE);
    scene_end(&s);
}

/* LTEXT-3. The expected ids were computed with Python's hashlib. */
static void id__is_the_specified_hash_with_and_without_trustees(void)
{
    uint8_t production[SL_PRODUCTION_BYTES];
    struct sl_point c;
    struct sl_id id;

    memset(production, 0xab, sizeof production);
    memset(c.bytes, 0x0c, sizeof c.bytes);
    sl_later_locker_derive_id(production, &c, "age1x", "camera-2", &id);
    CHECK(sl_constant_time_equal(
        id.bytes, "\x0a\x9b\x93\x86\x26\x87\x34\x86\xa8\xf4\xc0\x62\xbd\x53\x92\xca", SL_ID_BYTES));
    sl_later_locker_derive_id(production, NULL, "age1x", "camera-2", &id);
    CHECK(sl_constant_time_equal(
        id.bytes, "\x4c\xf4\x9b\x76\x61\x21\x29\xd2\xa6\xfa\x51\x4c\x87\xc1\x2e\xd5", SL_ID_BYTES));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(random_worlds__open_the_true_locker_and_no_other),
        CASE(later_locker__needs_a_valid_name),
        CASE(id__is_the_specified_hash_with_and_without_trustees),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
