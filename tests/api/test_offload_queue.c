/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Several cards of a machine that may only write, which cannot look into what it sent before: what
 * it remembers of them until somebody has heard the verdicts, and by which names.
 */
#include "fake/world.h"

struct queue {
    struct world *w;
    struct sl_queued cards[2];
    unsigned safe;
    uint64_t resumed;
    char paths[2][FOLDER_TEXT];
    char begun[2][65]; /* as which each was begun here; "": nothing was said */
    bool takes_it;
};

static sl_rc hear(void *who, const struct sl_queued *card, const struct sl_verdict *v,
                  const struct sl_err *outcome, struct sl_err *err)
{
    struct queue *q = who;

    (void)card;
    (void)err;
    q->safe += v->safe && outcome->rc == SL_OK ? 1 : 0;
    q->resumed += v->resumed_bytes;
    return SL_OK;
}

static sl_rc hear_begun(void *who, size_t which, const char *roll, struct sl_err *err)
{
    struct queue *q = who;

    (void)err;
    (void)snprintf(q->begun[which], sizeof q->begun[which], "%s", roll);
    if (q->takes_it)
        q->cards[which].roll = q->begun[which];
    return SL_OK;
}

/* `heard`: whoever waits for the verdicts gets them, before the program ends. */
static sl_rc run(struct queue *q, bool heard)
{
    struct sl_offload job = world_offload_job(q->w);
    struct sl *sl = world_start(q->w, NULL);

    job.remember = true;
    job.begun = hear_begun;
    q->safe = 0;
    q->resumed = 0;
    if (sl == NULL)
        return q->w->rc;
    sl_rc rc = sl_offload_cards(sl, &job, q->cards, 2, hear, q, &q->w->err);
    if (heard)
        sl_offload_done(sl);
    return world_finish(q->w, sl, rc);
}

static void begin(struct queue *q, struct world *w)
{
    world_new(w, 3, 2);
    world_file(w, "one/CLIP/a.bin", 1, 9000000);
    world_file(w, "two/CLIP/b.bin", 2, 5000000);
    *q = (struct queue){ .w = w, .cards = { { q->paths[0], "A001" }, { q->paths[1], "B001" } } };
    (void)snprintf(q->paths[0], sizeof q->paths[0], "%s", world_path(w, "one"));
    (void)snprintf(q->paths[1], sizeof q->paths[1], "%s", world_path(w, "two"));
}

/* A kill between the last byte and the last line: the same once more sends nothing twice. */
static void offload__is_remembered_until_its_verdict_was_heard(void)
{
    struct world w;
    struct queue q;
    int status = -1;

    begin(&q, &w);
    (void)fflush(stdout);
    pid_t killed = fork();
    if (killed == 0)
        _exit(run(&q, false) == SL_OK && q.safe == 2 ? 0 : 1);
    CHECK(waitpid(killed, &status, 0) == killed && status == 0);
    size_t packs = world_count(&w, "keepers", "f");
    CHECK(world_count(&w, "on-set", "state") > 0);
    CHECK_EQ(run(&q, true), SL_OK);
    CHECK_EQ(q.safe, 2);
    CHECK_EQ(q.resumed, 14000000);
    CHECK_EQ(world_count(&w, "keepers", "f"), packs);
    CHECK_EQ(world_count(&w, "on-set", "state"), 0);
    CHECK_EQ(world_restore(&w, NULL, "camera/B001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "two", "back"));
    world_end(&w);
}

/* Of two names for one card the older one has its packs. */
static void offload__says_as_what_a_card_was_begun(void)
{
    struct world w;
    struct queue q;

    begin(&q, &w);
    world_hide(&w, 1, true);
    CHECK_EQ(run(&q, true), SL_E_UNSAFE);
    CHECK_EQ(run(&q, true), SL_E_UNSAFE);
    CHECK(q.begun[0][0] == '\0'); /* it has that name */
    world_hide(&w, 1, false);
    size_t packs = world_count(&w, "keepers", "f");
    q.cards[0].roll = "monday";
    q.takes_it = true;
    CHECK_EQ(run(&q, true), SL_OK);
    CHECK(strcmp(q.begun[0], "A001") == 0 && q.begun[1][0] == '\0');
    CHECK_EQ(q.resumed, 14000000);
    CHECK_EQ(world_count(&w, "keepers", "f"), packs + packs / 2);
    CHECK_EQ(run(&q, true), SL_OK); /* both are safe by now, and nothing is remembered */
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__is_remembered_until_its_verdict_was_heard),
        CASE(offload__says_as_what_a_card_was_begun),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
