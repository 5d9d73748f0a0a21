/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Random histories of motions, approvals and handovers, stored as real entries. Who is in force and
 * what holds is what the history says: in whichever order a home reads the entries, and whatever
 * keys without a quorum add to them (AUTH-1, AUTH-3, AUTH-4, AUTH-5).
 */
#include "journal/forger.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "quorum/reshare.h"
#include "sample.h"

#define WORLDS    sample_size(10u / CHECK_SPARSE, 3)
#define FLOODED   sample_size(2u / CHECK_SPARSE, 1) /* of them */
#define FLOOD     sample_size(FORGED_MOTIONS, 2 * SL_MOTIONS_MAX + 1)
#define STEPS     7u
#define FACTS_MAX (STEPS * 12u)

struct fact { /* one entry, in a session of its own */
    struct sl_sign_key *author;
    uint32_t kind;
    struct sl_buf body;
};

struct world {
    uint32_t seed;
    struct cast c;
    struct trustees sets[STEPS + 1];      /* the founding's, and those of each step */
    struct sl_sign_key makers[STEPS + 1]; /* the same */
    size_t now, maker;                    /* which of them are in force */
    bool ended[STEPS + 1];
    uint8_t motions[STEPS + 1][SL_SHA256_BYTES];
    bool holds[STEPS + 1], elected[STEPS + 1];
    struct fact facts[FACTS_MAX];
    size_t fact_count;
};

static uint32_t draw(struct world *w, uint32_t below)
{
    w->seed = w->seed * 1664525u + 1013904223u;
    return (w->seed >> 8) % below;
}

static struct sl_buf *fact(struct world *w, struct sl_sign_key *author, uint32_t kind)
{
    struct fact *f = &w->facts[w->fact_count++];

    *f = (struct fact){ author, kind, sl_buf_upto(SL_STORED_ENTRY_BYTES) };
    return &f->body;
}

/* ---- the history ---- */

/* None to three trustees in force approve. Returns whether they are enough. */
static bool vote(struct world *w, const uint8_t *motion, const struct sl_quorum *block)
{
    static const unsigned counts[] = { 0, 1, 2, 2, 2, 3 };
    const unsigned count = counts[draw(w, 6)], first = draw(w, 3);
    struct trustees *by = &w->sets[w->now];

    for (unsigned i = 0; i < count; i++) {
        const unsigned number = 1 + (first + i) % 3;
        approval(by, number, motion, block, fact(w, &by->keys[number - 1], SL_ENTRY_VOTE));
    }
    return count >= 2;
}

static void another_maker(struct world *w, size_t step)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES], old[SL_SIGN_PUBLIC_BYTES];
    static struct sl_motion_text motion;

    CHECK_EQ(sl_sign_key_new(&w->makers[step], NULL), SL_OK);
    sl_sign_get_public_key(&w->makers[step], key);
    sl_sign_get_public_key(&w->makers[w->maker], old);
    maker_motion(&w->sets[w->now].quorum, key, old, &motion,
                 fact(w, &w->c.member, SL_ENTRY_MOTION));
    memcpy(w->motions[step], motion.hash, sizeof motion.hash);
    w->holds[step] = vote(w, motion.hash, NULL);
    /* Whether or not they were appointed, they try. Nothing of the old maker's is kept, so the
     * member who proposes becomes a stranger. */
    CHECK_EQ(
        cast_revoked(&w->makers[w->maker], NULL, 0, fact(w, &w->makers[step], SL_ENTRY_REVOKED)),
        SL_OK);
    if (!w->holds[step])
        return;
    w->ended[w->maker] = true;
    w->maker = step;
}

/* The same secret, dealt anew. */
static void deal_on(const struct trustees *old, const struct sl_motion_text *motion,
                    struct trustees *next)
{
    const uint8_t numbers[] = { 1, 2 };
    SL_AUTO_CLEAR(quorum_poly) p = { .count = 2 };
    struct sl_scalar weight;
    uint8_t wide[SL_WIDE_BYTES];

    CHECK_EQ(sl_secret_new_zeroed(SL_SCALAR_BYTES, &p.coefficients[0], NULL), SL_OK);
    for (size_t i = 0; i < 2; i++) {
        sl_quorum_lagrange_coefficient(numbers, 2, i, &weight);
        sl_scalar_add_product(p.coefficients[0], &weight, old->shares[i].key.bytes);
    }
    sl_random_bytes(wide, sizeof wide);
    CHECK_EQ(sl_scalar_secret_reduce(wide, &p.coefficients[1], NULL), SL_OK);
    next->quorum = old->quorum;
    next->quorum.epoch++;
    for (size_t i = 0; i < motion->count; i++)
        memcpy(next->quorum.keys[i], motion->trustees[i].contact.sign_key, SL_SIGN_PUBLIC_BYTES);
    CHECK_EQ(sl_quorum_poly_make_shares(&p, &next->quorum, next->shares, NULL), SL_OK);
}

static void other_trustees(struct world *w, size_t step)
{
    struct trustees *next = &w->sets[step];
    static struct sl_motion_text motion;
    uint8_t maker[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&w->makers[w->maker], maker);
    trustees_motion(&w->sets[w->now].quorum, maker, next, &motion,
                    fact(w, &w->c.member, SL_ENTRY_MOTION));
    memcpy(w->motions[step], motion.hash, sizeof motion.hash);
    w->holds[step] = w->elected[step] = vote(w, motion.hash, NULL);
    if (!w->holds[step])
        return;
    deal_on(&w->sets[w->now], &motion, next);
    for (unsigned i = 1; i <= 3; i++)
        approval(next, i, motion.hash, &next->quorum, fact(w, &next->keys[i - 1], SL_ENTRY_VOTE));
    if (!vote(w, motion.hash, &next->quorum))
        return;
    w->now = step;
    w->elected[step] = false;
    for (size_t i = 1; i < step; i++) /* those who were still waiting are overtaken */
        w->holds[i] &= !w->elected[i];
}

static void world_begin(struct world *w, uint32_t seed)
{
    *w = (struct world){ .seed = seed };
    cast_new(&w->c);
    cast_begin(&w->c);
    w->sets[0].quorum = w->c.quorum;
    for (size_t i = 0; i < CAST_TRUSTEES; i++) { /* borrowed */
        w->sets[0].shares[i] = w->c.shares[i];
        w->sets[0].keys[i] = w->c.trustees[i];
    }
    w->makers[0] = w->c.writer.vault->sign_key;
    for (size_t step = 1; step <= STEPS; step++)
        (draw(w, 2) == 0 ? another_maker : other_trustees)(w, step);
}

static void world_end(struct world *w)
{
    for (size_t i = 0; i < w->fact_count; i++)
        sl_buf_clear(&w->facts[i].body);
    for (size_t i = 1; i <= STEPS; i++) {
        trustees_clear(&w->sets[i]);
        sl_secret_free(w->makers[i].bytes);
    }
    cast_end(&w->c);
}

/* ---- what a reader makes of it ---- */

static sl_rc count_held(void *who, const struct sl_journal_motion *motion, struct sl_err *err)
{
    (void)err;
    *(size_t *)who += motion->passed ? 1 : 0;
    return SL_OK;
}

static void is_the_history(const struct world *w, const struct sl_journal *j)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    size_t held = 0, listed = 0;

    CHECK(sl_quorum_equal(&sl_journal_current_quorum(j)->block, &w->sets[w->now].quorum));
    CHECK_EQ(__builtin_popcount(sl_journal_quorum_chain(j)->current.quorums), 1);
    CHECK_EQ(sl_journal_current_quorum(j)->accepted, w->now > 0 ? 0xe : 0);
    CHECK_EQ(__builtin_popcount(sl_journal_quorum_chain(j)->current.admins), 1);
    for (size_t i = 0; i <= STEPS; i++) {
        SL_AUTO_FREE(journal_motion) *m = NULL;
        CHECK_EQ(sl_motions_find_by_hash(j, w->motions[i], &m, NULL), SL_OK);
        CHECK_EQ(m != NULL && m->passed, w->holds[i]);
        held += w->holds[i] ? 1 : 0;
        if (w->makers[i].bytes == NULL)
            continue;
        sl_sign_get_public_key(&w->makers[i], key);
        CHECK_EQ(sl_journal_role_of(j, key, alias) == SL_ROLE_ADMIN, i == w->maker || w->ended[i]);
        CHECK_EQ(sl_journal_is_former_admin(j, key), w->ended[i]);
    }
    CHECK_EQ(sl_motions_each_newest_first(j, count_held, &listed, NULL), SL_OK);
    CHECK_EQ(listed, held);
}

static struct sl_journal *look(const struct world *w, const char *name)
{
    SL_AUTO_FREE(home) *home = NULL;
    struct sl_journal *j = NULL;

    CHECK_EQ(sl_home_open(sl_os_real(), folder_path(w->c.writer.dir, name), true, &home, NULL),
             SL_OK);
    CHECK_EQ(sl_journal_load_control_entries(home, w->c.writer.vault, SL_TIMEOUT_INTERACTIVE, NULL,
                                             &j, NULL),
             SL_OK);
    if (j == NULL)
        abort();
    return j;
}

/* One home has read the entries as they came, one reads what people say, one reads everything. */
static void everybody_agrees(const struct world *w, const char *fresh)
{
    SL_AUTO_FREE(journal) *early = look(w, "early");
    SL_AUTO_FREE(journal) *late = look(w, fresh);
    SL_AUTO_FREE(journal) *whole = writer_read(&w->c.writer, true);

    is_the_history(w, early);
    is_the_history(w, late);
    is_the_history(w, whole);
}

static void store_shuffled(struct world *w)
{
    for (size_t left = w->fact_count; left > 0; left--) {
        const size_t at = draw(w, (uint32_t)left);
        const struct fact f = w->facts[at];
        w->facts[at] = w->facts[left - 1];
        w->facts[left - 1] = f;
        SL_AUTO_FREE(session_writer) *session = writer_author(&w->c.writer, f.author);
        cast_writes(&w->c, session, SL_ENTRY_OPENED);
        forge(&w->c.writer, session, f.kind, sl_buf_view(&f.body), 1 + draw(w, 3));
        if (draw(w, 6) == 0)
            sl_journal_free(look(w, "early"));
    }
}

/* A revoked key, a kit, a member, a stranger, and one trustee of each quorum. */
static void add_floods(struct world *w)
{
    struct trustees *now = &w->sets[w->now];
    struct sl_sign_key *keys[] = { &w->c.member, &w->c.capture, &w->c.stranger, &now->keys[0] };
    const struct writer *p = &w->c.writer;

    if (draw(w, 2) == 0)
        cast_takes_back(&w->c, p->maker, &w->c.member, NULL, 0);
    flood_motions(p, &w->c.member, now, 0, FLOOD);
    flood_approvals(p, &w->sets[0], FLOOD);
    flood_motions(p, &now->keys[0], now, 1, FORGED_BLOCKS);
    for (size_t i = 0; i < 4; i++)
        flood_blocks(p, keys[i], now, i == 3);
    if (w->now > 0)
        flood_motions(p, &w->sets[0].keys[0], &w->sets[0], 2, 2 * SL_MOTIONS_MAX + 1);
}

static void authority__depends_on_what_quorums_approved_alone(void)
{
    static struct world w;
    const uint32_t first = (uint32_t)check_seed(1);
    unsigned flooded = 0, ended = 0;

    for (uint32_t seed = first; seed - first < WORLDS && check_failures == 0; seed++) {
        world_begin(&w, seed * 7919);
        store_shuffled(&w);
        everybody_agrees(&w, "late");
        if (w.now > 0 && flooded < FLOODED) {
            flooded++;
            add_floods(&w);
            everybody_agrees(&w, "later");
        }
        ended += w.ended[0] ? 1 : 0;
        if (check_failures > 0)
            printf("# in world %u\n", seed);
        world_end(&w);
    }
    CHECK(flooded == FLOODED && ended > 0);
}

/* ---- entries that are hard to find ---- */

static bool is_maker(const struct sl_journal *j, const struct sl_sign_key *who)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];

    sl_sign_get_public_key(who, key);
    return sl_journal_role_of(j, key, alias) == SL_ROLE_ADMIN;
}

/* AUTH-4. The session of trustee 1 contradicts itself: the other entry is read first. */
static void approval__counts_beside_another_entry_with_its_number(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    SL_AUTO_FREE(session_writer) *one = writer_author(&c.writer, &c.trustees[0]);
    SL_AUTO_FREE(session_writer) *two = writer_author(&c.writer, &c.trustees[1]);
    cast_writes(&c, two, SL_ENTRY_MOTION);
    CHECK_EQ(cast_yes(&c, 2, &body), SL_OK);
    forge(&c.writer, two, SL_ENTRY_VOTE, sl_buf_view(&body), WRITER_ALL);
    writer_opened(&c.writer, one, 1);
    one->next_number = 0;
    memset(one->previous, 0, sizeof one->previous);
    body.len = 0;
    CHECK_EQ(cast_yes(&c, 1, &body), SL_OK);
    forge(&c.writer, one, SL_ENTRY_VOTE, sl_buf_view(&body), 2);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(j->convicted, 1);
    CHECK(is_maker(j, &c.stranger));
    cast_end(&c);
}

/* AUTH-4: also where it is one of a kit's many entries, which a look at people's passes over. */
static void text__is_found_whoever_wrote_it(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    static struct world w;
    struct cast *c = &w.c;

    cast_new(c);
    cast_begin(c);
    SL_AUTO_FREE(session_writer) *kit = writer_author(&c->writer, &c->capture);
    for (unsigned i = 0; i < 60; i++)
        cast_writes(c, kit, i == 31 ? SL_ENTRY_MOTION : SL_ENTRY_VERDICT);
    for (unsigned i = 1; i <= 2; i++) {
        SL_AUTO_FREE(session_writer) *trustee = writer_author(&c->writer, &c->trustees[i - 1]);
        body.len = 0;
        CHECK_EQ(cast_yes(c, i, &body), SL_OK);
        forge(&c->writer, trustee, SL_ENTRY_VOTE, sl_buf_view(&body), WRITER_ALL);
    }
    SL_AUTO_FREE(journal) *j = look(&w, "fresh");
    CHECK(is_maker(j, &c->stranger));
    cast_end(c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(authority__depends_on_what_quorums_approved_alone),
        CASE(approval__counts_beside_another_entry_with_its_number),
        CASE(text__is_found_whoever_wrote_it),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
