/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Every t of m hands on to every t' of m', up to five: each t' new ones open what was sealed
 * before, fewer do not, and old shares among new ones are of no use. Of the sets of dealers one is
 * tried for each, another one each time; with SL_WHOLE=1 in the environment all are.
 */
#include "new_trustees.h"
#include "sample.h"

#define TRUSTEES_MAX       5u
#define TRUSTEES_MAX_SHORT 4u

static unsigned turns; /* which set of dealers is next */

static unsigned size_of(uint32_t set)
{
    return (unsigned)__builtin_popcount(set);
}

/* C and r Y of a locker; old shares in `old`, new ones in `new`. */
struct sealed {
    struct sl_point c, right;
};

static bool opens(const struct sealed *l, const struct sl_share *new, uint32_t whose,
                  const struct sl_share *old, uint32_t who)
{
    struct sl_point got;

    return heirs_open(new, whose, old, who, &l->c, &got) && sl_point_equal(&got, &l->right);
}

/* Sets of new trustees, and the same with old shares put in the place of some. */
static void try_sets(const struct sealed *l, const struct scene *s, const struct handed *new)
{
    unsigned both = s->quorum.count < new->quorum.count ? s->quorum.count : new->quorum.count;
    unsigned need = new->quorum.need;

    for (uint32_t who = 2; who < 2u << new->quorum.count; who += 2) {
        if (size_of(who) == need || size_of(who) == need - 1)
            CHECK_EQ(opens(l, new->shares, who, NULL, who), size_of(who) == need);
        if (size_of(who) != need || who >= 2u << both)
            continue;
        uint32_t old = who & -who; /* one old share among them */
        if (old != who && s->quorum.need > 1)
            CHECK(!opens(l, new->shares, who & ~old, s->shares, who));
    }
}

static void hand_on(const struct scene *s, const struct sealed *l, uint32_t dealers)
{
    for (unsigned count = 2; count <= sample_size(TRUSTEES_MAX, TRUSTEES_MAX_SHORT); count++)
        for (unsigned need = 2; need <= count; need++) {
            struct handed new;
            struct heirs h;
            heirs_new(&h, &s->quorum, need, count, dealers);
            heirs_take(&h, &s->quorum, s->shares, &new);
            CHECK(sl_point_equal(&new.quorum.commitments[0], &s->quorum.commitments[0]));
            try_sets(l, s, &new);
            handed_end(&new);
            heirs_end(&h);
        }
}

static void all_of_five__hand_on_to_all_of_five(void)
{
    bool whole = getenv("SL_WHOLE") != NULL;

    for (unsigned count = 1; count <= sample_size(TRUSTEES_MAX, TRUSTEES_MAX_SHORT); count++)
        for (unsigned need = 1; need <= count; need++) {
            uint32_t sets[1u << TRUSTEES_MAX], first = (2u << need) - 2u;
            struct sealed l;
            struct scene s;
            size_t found = 0;
            scene_new(&s, need, count);
            l.c = s.locker.c;
            CHECK(heirs_open(s.shares, first, NULL, first, &l.c, &l.right));
            for (uint32_t who = 2; who < 2u << count; who += 2)
                if (size_of(who) == need)
                    sets[found++] = who;
            for (size_t i = 0; found > 0 && i < (whole ? found : 1); i++)
                hand_on(&s, &l, sets[(i + turns) % found]);
            turns++;
            scene_end(&s);
        }
}

int main(void)
{
    static const struct check_case cases[] = { CASE(all_of_five__hand_on_to_all_of_five) };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
