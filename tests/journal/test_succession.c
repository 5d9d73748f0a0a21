/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who is maker and who are trustees, in random worlds (ORDER-3 to ORDER-5, DEAL-7, DEAL-8). Five
 * trustees a quorum, three of whom order. Number 1 of each is the thief's from the first day, as is
 * the founding maker's home; keepers show every home another part of what was written; a copy of
 * one old home of each quorum, made before its share was wiped, speaks years later.
 *
 *     SL_SEED=1001 RUNS=100000 test_journal_offices     other worlds, and more of them
 */
#include "../check.h"

#include <stdlib.h>
#include <string.h>

#include "journal/succession.h"

#define WORLDS    (1000u / CHECK_SPARSE)
#define STEPS     300u
#define TRUSTEES  5u
#define NEED      3u
#define EVERYBODY 0x3eu
#define FACTS_MAX 1024u
#define THIEF     1u /* number of the trustee whom the thief has */

enum kind { ORDER, YES, DEAL, ACCEPT, HAND, END };

struct fact {
    enum kind kind;
    uint8_t what;       /* order; of HAND and ACCEPT the block; of END who takes back */
    uint8_t by, number; /* quorum and trustee; of END whom */
};

struct world {
    uint32_t seed, shown; /* of 100 things each home sees so many, at each look */
    bool copies;          /* old homes were copied */
    struct sl_succession_args all;
    size_t asked_by[SL_MOTIONS_MAX]; /* quorum */
    uint32_t evil, maker_count;      /* makers who are the thief's */
    struct fact facts[FACTS_MAX];
    size_t fact_count;
    bool seen[SL_QUORUMS_MAX][TRUSTEES + 1][FACTS_MAX]; /* by the trustees of each block */
    bool share[SL_QUORUMS_MAX][TRUSTEES + 1], copy[SL_QUORUMS_MAX][TRUSTEES + 1];
    uint32_t accepted[SL_QUORUMS_MAX];
    uint32_t was;     /* makers whose keys had ended */
    uint32_t dropped; /* whom trustees agreed, by phone, not to make makers */
};

static uint32_t draw(struct world *w, uint32_t below)
{
    w->seed = w->seed * 1664525u + 1013904223u;
    return (w->seed >> 8) % below;
}

static bool one_in(struct world *w, uint32_t of)
{
    return draw(w, of) == 0;
}

/* ---- what a home has seen ---- */

static void add(struct sl_succession_args *in, const struct fact *f)
{
    if (f->kind == YES)
        in->motions[f->what].votes[f->by] |= 1u << f->number;
    if (f->kind == HAND)
        in->quorums[f->what].handovers[f->by] |= 1u << f->number;
    if (f->kind == END)
        in->revocations[f->what] |= 1u << f->number;
}

/* What is known of it to who has seen these; NULL: everything. */
static void judge(const struct world *w, const bool *seen, struct sl_succession_args *in,
                  struct sl_succession *ret)
{
    *in = w->all;
    for (size_t i = 0; i < w->fact_count; i++)
        if (seen == NULL || seen[i])
            add(in, &w->facts[i]);
    sl_succession_evaluate(in, ret);
}

static bool is_said(const struct world *w, struct fact f)
{
    for (size_t i = 0; i < w->fact_count; i++)
        if (w->facts[i].kind == f.kind && w->facts[i].what == f.what && w->facts[i].by == f.by &&
            w->facts[i].number == f.number)
            return true;
    return false;
}

static void say(struct world *w, bool *seen, enum kind kind, size_t what, size_t by,
                unsigned number)
{
    struct fact f = { 0 };

    f.kind = kind;
    f.what = (uint8_t)what;
    f.by = (uint8_t)by;
    f.number = (uint8_t)number;
    if (w->fact_count == FACTS_MAX || is_said(w, f))
        return;
    if (seen != NULL)
        seen[w->fact_count] = true;
    w->facts[w->fact_count++] = f;
}

/* ---- orders ---- */

static void ask(struct world *w)
{
    struct sl_succession_args in;
    struct sl_succession now;
    size_t quorum = draw(w, (uint32_t)w->all.quorum_count);
    bool thief = one_in(w, 4);

    if (w->all.motion_count == SL_MOTIONS_MAX || w->maker_count == SL_ADMINS_MAX)
        return;
    judge(w, thief ? NULL : w->seen[quorum][2 + draw(w, TRUSTEES - 1)], &in, &now);
    if (!thief && (now.quorums >> quorum & 1) == 0)
        return;
    size_t order = w->all.motion_count++;
    struct sl_succession_motion *o = &w->all.motions[order];
    o->for_trustees = one_in(w, 2);
    o->admins = now.admins;
    w->asked_by[order] = quorum;
    if (!o->for_trustees || thief) {
        o->admin = (uint8_t)w->maker_count;
        w->evil |= thief ? 1u << w->maker_count : 0;
        w->maker_count++;
    }
    if (o->for_trustees && thief && one_in(w, 2)) /* slipped in among the makers there are */
        o->admins |= 1u << o->admin;
}

/* Whether somebody honest who sees this agrees. */
static bool is_right(const struct world *w, size_t order, size_t quorum,
                     const struct sl_succession *now)
{
    const struct sl_succession_motion *o = &w->all.motions[order];
    uint32_t names = o->admins | (o->for_trustees ? 0 : 1u << o->admin);

    return (now->quorums >> quorum & 1) != 0 && (names & w->evil) == 0 &&
           (o->for_trustees ? (now->admins & ~o->admins) == 0 : now->admins == o->admins);
}

/* ---- trustees ---- */

/* DEAL-8: who sees newer trustees in force wipes; and what was dealt for an order beside. */
static void wipe(struct world *w, size_t quorum, unsigned number,
                 const struct sl_succession_args *in, const struct sl_succession *now)
{
    size_t before = quorum == 0 ? 0 : w->asked_by[w->all.quorums[quorum].motion];
    bool ever = (now->quorums_ever >> quorum & 1) != 0, handed = false;
    bool older = ((now->quorums_ever & ~now->quorums) >> (ever ? quorum : before) & 1) != 0;

    for (size_t q = 0; q < w->all.quorum_count; q++)
        handed |= in->quorums[quorum].handovers[q] != 0;
    if (!older || (!ever && handed) || number == THIEF || !w->share[quorum][number])
        return;
    w->share[quorum][number] = false;
    w->copy[quorum][number] = w->copies && number == 2; /* with THIEF's too few to order */
}

/* A block is what the first and the second trustee dealt for an order; a cheat deals twice. */
static void deal(struct world *w, size_t order)
{
    size_t block = w->all.quorum_count;

    if (block == SL_QUORUMS_MAX)
        return;
    for (size_t q = 1, of_it = 0; q < block; q++)
        if (w->all.quorums[q].motion == order && ++of_it == 2)
            return;
    w->all.quorums[block] = (struct sl_succession_quorum){ .motion = (uint8_t)order, .need = NEED };
    w->all.quorum_count++;
}

static bool handed_already(const struct world *w, size_t quorum, unsigned number)
{
    for (size_t i = 0; i < w->fact_count; i++)
        if (w->facts[i].kind == HAND && w->facts[i].by == quorum && w->facts[i].number == number)
            return true;
    return false;
}

/* The others are asked: do enough of them, with the thief, still make this one maker? If not, they
 * agree that nobody will. */
static bool is_dropped(struct world *w, size_t order, size_t quorum)
{
    unsigned yes = 1; /* the thief's, at any time */

    for (size_t i = 0; i < w->fact_count; i++)
        yes += w->facts[i].kind == YES && w->facts[i].what == order && w->facts[i].by == quorum &&
               w->facts[i].number != THIEF;
    if (yes < NEED)
        w->dropped |= 1u << w->all.motions[order].admin;
    return yes < NEED;
}

/* DEAL-7: whoever said yes to a maker whom the new trustees' order lacks does not hand over to
 * them before the others have dropped that one. Whoever handed over orders no maker any more. */
static bool is_torn(struct world *w, size_t order, size_t quorum, unsigned number)
{
    const struct sl_succession_motion *o = &w->all.motions[order];

    if (!o->for_trustees)
        return handed_already(w, quorum, number) || (w->dropped >> o->admin & 1) != 0;
    for (size_t i = 0; i < w->fact_count; i++) {
        const struct fact *f = &w->facts[i];
        const struct sl_succession_motion *other = &w->all.motions[f->what];
        if (f->kind == YES && f->by == quorum && f->number == number && !other->for_trustees &&
            (o->admins >> other->admin & 1) == 0 && !is_dropped(w, f->what, quorum))
            return true;
    }
    return false;
}

static void decide(struct world *w, size_t quorum, unsigned number, bool evil, bool *seen,
                   const struct sl_succession *now, const struct sl_succession_args *in)
{
    for (size_t o = 0; o < w->all.motion_count; o++) {
        bool right = is_right(w, o, quorum, now);
        if (w->asked_by[o] != quorum || !(evil || (right && !is_torn(w, o, quorum, number))))
            continue;
        say(w, seen, YES, o, quorum, number);
        if (w->all.motions[o].for_trustees &&
            __builtin_popcount(in->motions[o].votes[quorum]) >= (int)NEED)
            if (evil ||
                one_in(w, 2)) /* an honest one deals once; THIEF again, to make another block */
                deal(w, o);
        for (size_t b = 1; b < w->all.quorum_count; b++)
            if (w->all.quorums[b].motion == o && w->accepted[b] == EVERYBODY &&
                (evil || !handed_already(w, quorum, number)))
                say(w, seen, HAND, b, quorum, number);
    }
}

static void trustee(struct world *w)
{
    struct sl_succession_args in;
    struct sl_succession now;
    size_t quorum = draw(w, (uint32_t)w->all.quorum_count);
    unsigned number = 1 + draw(w, TRUSTEES);
    bool *seen = w->seen[quorum][number], evil = number == THIEF;

    for (size_t i = 0; i < w->fact_count; i++)
        seen[i] |= evil || draw(w, 100) < w->shown;
    judge(w, seen, &in, &now);
    wipe(w, quorum, number, &in, &now);
    if (w->copy[quorum][number] && one_in(w, 3)) /* of a wiped home: it was found */
        evil = true;
    if (evil || w->share[quorum][number])
        decide(w, quorum, number, evil, seen, &now, &in);
}

/* A new trustee takes the first block of an order that holds; the thief takes any. */
static void accept(struct world *w)
{
    size_t block = w->all.quorum_count < 2 ? 1 : 1 + draw(w, (uint32_t)w->all.quorum_count - 1);
    unsigned number = 1 + draw(w, TRUSTEES);
    bool other = false;

    for (size_t b = 1; b < w->all.quorum_count; b++)
        other |= b != block && w->all.quorums[b].motion == w->all.quorums[block].motion &&
                 (w->accepted[b] >> number & 1) != 0;
    if (block >= w->all.quorum_count || (other && number != THIEF))
        return;
    w->accepted[block] |= 1u << number;
    w->share[block][number] = true;
}

/* ---- makers: each new one takes the old ones back ---- */

static void maker(struct world *w)
{
    if (w->all.motion_count == 0)
        return;
    const struct sl_succession_motion *o = &w->all.motions[draw(w, (uint32_t)w->all.motion_count)];
    for (unsigned m = 0; m < w->maker_count && !o->for_trustees; m++)
        if ((o->admins >> m & 1) != 0)
            say(w, NULL, END, o->admin, 0, m);
}

struct end { /* of a world */
    unsigned turned, thief, back, two, none, shut;
};

static void look(struct world *w, struct end *e)
{
    struct sl_succession_args in;
    struct sl_succession now;

    judge(w, NULL, &in, &now);
    e->turned |= now.quorums_ever != 1;
    e->thief |= (now.admins & w->evil) != 0;
    e->back |= (now.admins & w->was) != 0;
    e->two |= __builtin_popcount(now.quorums) > 1;
    e->none |= now.admins == 0;
    w->was |= now.former_admins;
    e->shut = 1;
    for (size_t q = 0; q < w->all.quorum_count; q++) {
        unsigned shares = 0;
        for (unsigned i = 2; i <= TRUSTEES; i++)
            shares += w->share[q][i] ? 1 : 0;
        if ((now.quorums >> q & 1) != 0 && shares >= NEED)
            e->shut = 0;
    }
}

static struct end play(uint32_t seed, uint32_t shown, bool copies)
{
    struct world *w = calloc(1, sizeof *w);
    struct end e = { 0 };

    w->seed = seed;
    w->shown = shown;
    w->copies = copies;
    w->all.quorum_count = w->maker_count = 1;
    w->all.quorums[0].need = NEED;
    memset(w->share[0], true, sizeof w->share[0]);
    for (unsigned i = 0; i < STEPS; i++) {
        uint32_t what = draw(w, 100);
        (what < 5 ? ask : what < 60 ? trustee : what < 85 ? accept : maker)(w);
        look(w, &e);
    }
    free(w);
    return e;
}

static struct end play_many(uint32_t from, uint32_t shown, bool copies)
{
    struct end all = { 0 };
    const char *runs = getenv("RUNS");
    uint32_t count = runs != NULL ? (uint32_t)strtoul(runs, NULL, 10) : WORLDS;

    for (uint32_t i = 0; i < count; i++) {
        struct end e = play(from + i, shown, copies);
        all.turned += e.turned;
        all.thief += e.thief;
        all.back += e.back;
        all.two += e.two;
        all.none += e.none;
        all.shut += e.shut;
    }
    printf(
        "#> %u of %u shown%s: new trustees in %u of %u worlds; thief maker in %u, an ended maker "
        "back in %u, two quorums in %u, no maker in %u, nothing opens in %u\n",
        shown, 100, copies ? ", copies speak" : "", all.turned, count, all.thief, all.back, all.two,
        all.none, all.shut);
    return all;
}

static void thief__becomes_no_maker_and_footage_opens(void)
{
    static const uint32_t shown[] = { 50, 90 };
    const uint32_t seed = (uint32_t)check_seed(1);

    for (unsigned i = 0; i < 4; i++) {
        struct end e = play_many(seed, shown[i / 2], i % 2 == 1);
        CHECK(e.turned > WORLDS / 10);
        CHECK_EQ(e.thief, 0);
        CHECK_EQ(e.none, 0);
        CHECK_EQ(e.shut, 0);
        CHECK(e.back * 100 <= WORLDS); /* where keepers hide an order from all who hand over */
    }
}

/* ---- the rules, one by one ---- */

static struct sl_succession_args two_of_three(void)
{
    return (struct sl_succession_args){ .quorums = { { .need = 2 } }, .quorum_count = 1 };
}

static void order__counts_once_enough_of_one_quorum_agree(void)
{
    struct sl_succession_args in = two_of_three();
    struct sl_succession now;

    in.motion_count = 1;
    in.motions[0] = (struct sl_succession_motion){ .admin = 1, .admins = 1, .votes = { 1u << 2 } };
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.admins, 1); /* ORDER-3 */
    CHECK_EQ(now.motions, 0);
    in.motions[0].votes[0] |= 1u << 3;
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.admins, 3);
    CHECK_EQ(now.motions, 1);
}

static void old_maker__ends_by_whom_trustees_named_and_never_comes_back(void)
{
    struct sl_succession_args in = two_of_three();
    struct sl_succession now;

    in.motion_count = 2;
    in.motions[0] = (struct sl_succession_motion){ .admin = 1, .admins = 1, .votes = { 6 } };
    in.revocations[0] = 2; /* the seized one says so of the new one, in vain */
    in.revocations[1] = 1;
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.admins, 2); /* ORDER-5 */
    CHECK_EQ(now.former_admins, 1);
    in.motions[1] = (struct sl_succession_motion){ .admin = 2, .admins = 2, .votes = { 6 } };
    in.revocations[2] = 2; /* the new one is seized, too, and ended by the next */
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.admins, 4);
    CHECK_EQ(now.former_admins, 3);
}

/* DEAL-7: after enough have handed over, what old trustees order late changes nothing (ORDER-4). */
static void new_trustees__are_in_force_once_old_ones_handed_over(void)
{
    struct sl_succession_args in = two_of_three();
    struct sl_succession now;

    in.motion_count = 2;
    in.quorum_count = 2;
    in.motions[0] =
        (struct sl_succession_motion){ .for_trustees = true, .admins = 1, .votes = { 6 } };
    in.quorums[1] = (struct sl_succession_quorum){ .need = 3, .handovers = { 1u << 1 } };
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.quorums, 1);
    in.quorums[1].handovers[0] |= 1u << 2;
    in.motions[1] = (struct sl_succession_motion){ .admin = 1, .admins = 1, .votes = { 6 } };
    in.revocations[1] = 1;
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.quorums, 2);
    CHECK_EQ(now.quorums_ever, 3);
    CHECK_EQ(now.admins, 1);
    in.motions[1].votes[1] = 6; /* of three who are needed now */
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.admins, 1);
    in.motions[1].votes[1] = 14;
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.admins, 2);
}

/* A maker of the old trustees whom the new ones' order lists stays what they made of him. */
static void order__of_old_trustees_counts_where_it_led_to_todays_makers(void)
{
    struct sl_succession_args in = two_of_three();
    struct sl_succession now;

    in.motion_count = 3;
    in.quorum_count = 2;
    in.motions[0] = (struct sl_succession_motion){ .admin = 1, .admins = 1, .votes = { 6 } };
    in.motions[1] = (struct sl_succession_motion){ .admin = 2, .admins = 2, .votes = { 6 } };
    in.motions[2] =
        (struct sl_succession_motion){ .for_trustees = true, .admins = 4, .votes = { 6 } };
    in.quorums[1] = (struct sl_succession_quorum){ .motion = 2, .need = 2, .handovers = { 6 } };
    in.revocations[1] = 1;
    in.revocations[2] = 2;
    sl_succession_evaluate(&in, &now);
    CHECK_EQ(now.admins, 4); /* ORDER-4 */
    CHECK_EQ(now.former_admins, 3);
    CHECK_EQ(now.motions, 3);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(thief__becomes_no_maker_and_footage_opens),
        CASE(order__counts_once_enough_of_one_quorum_agree),
        CASE(old_maker__ends_by_whom_trustees_named_and_never_comes_back),
        CASE(new_trustees__are_in_force_once_old_ones_handed_over),
        CASE(order__of_old_trustees_counts_where_it_led_to_todays_makers),
    };
    return check_run(cases, sizeof cases / sizeof *cases);
}
