/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prefetches stored entries with separate threads for each keeper, so that loading takes as long as
 * the slowest keeper instead of the sum of all. Results are delivered in request order, which keeps
 * loading deterministic. With a limit of one connection, nothing is prefetched and no thread is
 * started.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/second_copy.h"
#include "pipeline/threads.h"

#define WINDOW     64u                   /* slips under way and waiting for their turn: 4 MiB */
#define HANDS_EACH (1u + SL_HANDS_READY) /* for one keeper, where that pays: it has MANY slips */
                                         /* to give, or the hands are there already */
#define HANDS_MAX  64u
#define MANY       8u
#define STRIDE     32u /* hands hear of room for so many at once: each word wakes all of them */
#define NONE       SIZE_MAX

struct slot {
    uint8_t *slip;
    struct sl_err why; /* rc is SL_OK where the slip came */
    bool here;
};

struct from {           /* a keeper that is asked */
    size_t place, next; /* in the journal; its next errand */
    bool gone;          /* not asked once more */
};

struct ahead {
    struct sl_journal *j;
    const struct entry_request *errands;
    size_t count, turn; /* whose turn it is */
    struct from from[SL_KEEPERS_MAX];
    size_t from_count, hands, each; /* of the hands, for each keeper */
    struct sl_gate *gate;
    struct sl_crew *crew;
    bool quit;
    struct slot slots[WINDOW];
    uint8_t *slips; /* theirs, in one piece: that goes back to the system, and packs need it */
};

static size_t place_of(const struct ahead *a, size_t errand)
{
    return (size_t)(a->errands[errand].k - a->j->keepers);
}

static size_t next_of(const struct ahead *a, size_t place, size_t from)
{
    while (from < a->count && place_of(a, from) != place)
        from++;
    return from;
}

/* ---- one hand ---- */

static void fetch(struct ahead *a, size_t errand, struct sl_keeper *handle, bool gone)
{
    struct slot *s = &a->slots[errand % WINDOW];
    struct sl_object name = { .kind = SL_OBJECT_SLIP };

    s->why = (struct sl_err){ 0 };
    memcpy(name.name, a->errands[errand].at.name, SL_NAME_BYTES);
    if (gone)
        (void)sl_fail(&s->why, SL_E_RETRY, _("the keeper became unreachable"));
    else
        (void)sl_journal_get_entry(a->j, handle, &name, s->slip, &s->why);
}

/* Does this hand fetch from that keeper? With several for one they have nobody else. */
static bool is_mine(const struct ahead *a, size_t from, size_t hand)
{
    return a->each > 1 ? hand / a->each == from : from % a->hands == hand;
}

/* The next errand of this hand's keepers, waited for until it is near enough; NONE: no more. With
 * the gate held. */
static size_t take(struct ahead *a, size_t hand, struct from **ret)
{
    while (!a->quit) {
        *ret = NULL;
        for (size_t i = 0; i < a->from_count; i++)
            if (is_mine(a, i, hand) && (*ret == NULL || a->from[i].next < (*ret)->next))
                *ret = &a->from[i];
        size_t errand = *ret != NULL ? (*ret)->next : a->count;
        if (errand == a->count)
            return NONE;
        if (errand < a->turn + WINDOW) {
            (*ret)->next = next_of(a, (*ret)->place, errand + 1);
            return errand;
        }
        sl_gate_wait(a->gate, 0);
    }
    return NONE;
}

/* A handle serves one thread: the first hand has the journal's, others make their own, and leave it
 * to the first where they cannot. */
static void work(void *job, size_t number)
{
    struct ahead *a = job;
    SL_AUTO_FREE(keeper) *own = NULL;
    struct from *from = NULL;
    size_t errand;

    if (number % a->each > 0 &&
        sl_hands_take(a->j->hands, a->from[number / a->each].place, &own, NULL) != SL_OK)
        return;
    sl_gate_lock(a->gate);
    while ((errand = take(a, number, &from)) != NONE) {
        bool gone = from->gone;
        sl_gate_unlock(a->gate);
        fetch(a, errand, own != NULL ? own : a->errands[errand].k->handle, gone);
        sl_gate_lock(a->gate);
        from->gone |= a->slots[errand % WINDOW].why.rc == SL_E_RETRY;
        a->slots[errand % WINDOW].here = true;
        if (errand == a->turn) /* nobody waits for another */
            sl_gate_wake(a->gate);
    }
    sl_gate_unlock(a->gate);
    if (own != NULL)
        sl_hands_give(a->j->hands, a->from[number / a->each].place, SL_TAKE(own));
}

static void leave(void *job)
{
    struct ahead *a = job;

    sl_gate_lock(a->gate);
    a->quit = true;
    sl_gate_wake(a->gate);
    sl_gate_unlock(a->gate);
}

/* ---- in turn ---- */

static sl_rc await(struct ahead *a, const struct sl_reporter *voice, struct sl_err *err)
{
    struct slot *s = &a->slots[a->turn % WINDOW];
    sl_rc rc = SL_OK;

    if (a->crew == NULL) { /* one hand, and it is ours */
        struct from *from = NULL;
        size_t errand = take(a, 0, &from);
        assert(from != NULL); /* whoever waits for a turn has an errand left */
        fetch(a, errand, a->errands[errand].k->handle, from->gone);
        from->gone |= s->why.rc == SL_E_RETRY;
        return SL_OK;
    }
    sl_gate_lock(a->gate);
    while (rc == SL_OK && !s->here) {
        sl_gate_wait(a->gate, 100);
        rc = voice != NULL ? sl_reporter_go_on(voice, err) : SL_OK;
    }
    sl_gate_unlock(a->gate);
    return rc;
}

static void next(struct ahead *a)
{
    sl_gate_lock(a->gate);
    a->slots[a->turn % WINDOW].here = false;
    if (++a->turn % STRIDE == 0)
        sl_gate_wake(a->gate);
    sl_gate_unlock(a->gate);
}

static sl_rc run(struct ahead *a, slip_taken *take_in, const struct sl_reporter *voice,
                 struct sl_err *err)
{
    SL_TRY(sl_gate_new(&a->gate, err));
    a->slips = calloc(a->count < WINDOW ? a->count : WINDOW, SL_SLIP_BYTES);
    SL_TRY(sl_have(a->slips, err));
    for (size_t i = 0; i < WINDOW && i < a->count; i++)
        a->slots[i].slip = a->slips + i * SL_SLIP_BYTES;
    if (a->hands > 1)
        SL_TRY(sl_crew_start(a->hands, work, leave, a, &a->crew, err));
    while (a->turn < a->count) {
        const struct slot *s = &a->slots[a->turn % WINDOW];
        if (voice != NULL)
            SL_TRY(sl_reporter_go_on(voice, err));
        SL_TRY(await(a, voice, err));
        if (s->why.rc == SL_E_RETRY)
            sl_journal_went_away(a->j, a->errands[a->turn].k, &s->why);
        else
            SL_TRY(take_in(a->j, &a->errands[a->turn], s->slip, &s->why, err));
        next(a);
    }
    return SL_OK;
}

size_t sl_journal_hands(const struct sl_journal *j)
{
    unsigned most = j->vault->net.connections;

    return most == 0 || most > j->keeper_count ? j->keeper_count : most;
}

/* Who is asked, and by how many hands. */
static void share_out(struct ahead *a)
{
    size_t most = a->j->vault->net.connections, longest = 0;
    bool ready = false;

    for (size_t place = 0; place < a->j->keeper_count; place++) {
        size_t first = next_of(a, place, 0), many = 0;
        for (size_t i = first; i < a->count; i = next_of(a, place, i + 1))
            many++;
        longest = many > longest ? many : longest;
        ready |= many > 1 && sl_hands_are_ready(a->j->hands, place);
        if (many > 0)
            a->from[a->from_count++] = (struct from){ .place = place, .next = first };
    }
    a->hands = most == 0 || most > a->from_count ? a->from_count : most;
    a->each = longest >= MANY || ready ? HANDS_EACH : 1;
    if (a->each * a->from_count > (most > 0 ? most : HANDS_MAX))
        a->each = 1;
    a->hands *= a->each;
}

sl_rc sl_journal_ahead(struct sl_journal *j, const struct entry_request *errands, size_t count,
                       slip_taken *take_in, const struct sl_reporter *voice, struct sl_err *err)
{
    struct ahead *a = calloc(1, sizeof *a);

    SL_TRY(sl_have(a, err));
    a->j = j;
    a->errands = errands;
    a->count = count;
    share_out(a);
    sl_rc rc = run(a, take_in, voice, err);
    if (a->crew != NULL)
        leave(a);
    sl_crew_join(a->crew);
    sl_gate_free(a->gate);
    free(a->slips);
    free(a);
    return rc;
}
