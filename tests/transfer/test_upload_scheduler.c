/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A thin line: how many objects it is given at a time, and whose, on a clock that the test turns.
 */
#include "check.h"
#include "transfer/upload_scheduler.h"

#define SECOND UINT64_C(1000000000)

struct a_line { /* what it carries: each connection so much, and all together no more than that */
    uint64_t each, all;
};

/* The most and the last of what it was given at a time, in so many seconds; `dead` of each 90. */
static unsigned use(struct sl_scheduler_limiter *w, const struct a_line *l, unsigned seconds,
                    unsigned dead, unsigned keepers)
{
    for (unsigned i = 0; i < seconds; i++) {
        unsigned at_work = w->limit == 0 || w->limit > keepers ? keepers : w->limit;
        uint64_t sum = l->each * at_work < l->all ? l->each * at_work : l->all;
        sl_scheduler_tune_concurrency(w, SECOND, i % 90 < 90 - dead ? sum : 0, at_work);
    }
    return w->limit;
}

static void width__of_a_thin_line_is_one(void)
{
    static const struct a_line thin = { 250000, 250000 };

    for (unsigned dead = 0; dead <= 60; dead += 30) {
        struct sl_scheduler_limiter w = { 0 };
        use(&w, &thin, 60, dead, 5);
        unsigned more = 0;
        for (unsigned i = 0; i < 900; i++)
            more += use(&w, &thin, 1, 0, 5) != 1 ? 1 : 0;
        CHECK(more < 90); /* one more is tried now and then */
        CHECK(w.limit == 1 || w.testing);
    }
}

/* Losses or a long way hold each connection back: then more of them carry more. */
static void width__grows_where_one_does_not_fill_the_line(void)
{
    static const struct a_line lossy = { 90000, 250000 };
    struct sl_scheduler_limiter w = { 0 };

    use(&w, &lossy, 150, 30, 5);
    CHECK(w.limit == 3 || (w.limit == 4 && w.testing));
}

static void width__of_a_fast_line_has_no_bound(void)
{
    static const struct a_line fast = { 2500000, 100000000 }, thin = { 250000, 250000 };
    struct sl_scheduler_limiter w = { 0 };

    CHECK_EQ(use(&w, &fast, 600, 0, 5), 0);
    use(&w, &thin, 30, 0, 5);
    CHECK(w.limit > 0);
    CHECK_EQ(use(&w, &fast, 30, 0, 5), 0); /* it became one */
}

/* Who keeps one thing after the other, each time whoever is next. */
static void order(struct sl_scheduler_turn *t, unsigned count, unsigned objects, char *ret)
{
    for (unsigned n = 0; n < objects; n++) {
        unsigned best = count;
        for (unsigned i = 0; i < count; i++)
            if (t[i].left > 0 &&
                (best == count || sl_scheduler_has_less_sent_plus_unsent(&t[i], &t[best])))
                best = i;
        t[best].left--;
        t[best].sent++;
        ret[n] = (char)('a' + best);
    }
    ret[objects] = '\0';
}

static void turns__bring_a_roll_to_one_keeper_after_the_other(void)
{
    struct sl_scheduler_turn t[3] = { { .left = 3, .shard = 2 },
                                      { .left = 3 },
                                      { .left = 3, .shard = 1 } };
    char got[16];

    order(t, 3, 9, got);
    CHECK(strcmp(got, "bbbcccaaa") == 0);
}

/* One that was away for days has much to catch up with, and holds up no card of today. */
static void turns__go_to_the_keeper_with_the_smallest_backlog(void)
{
    struct sl_scheduler_turn t[3] = { { .left = 9 },
                                      { .left = 2, .shard = 1 },
                                      { .left = 2, .shard = 2 } };
    char got[16];

    order(t, 3, 13, got);
    CHECK(strcmp(got, "bbccaaaaaaaaa") == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(width__of_a_thin_line_is_one),
        CASE(width__grows_where_one_does_not_fill_the_line),
        CASE(width__of_a_fast_line_has_no_bound),
        CASE(turns__bring_a_roll_to_one_keeper_after_the_other),
        CASE(turns__go_to_the_keeper_with_the_smallest_backlog),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
