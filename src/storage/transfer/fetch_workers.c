/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The request queues and worker threads (three per keeper) that fetch shards. Each pack goes to the
 * queues expected to respond first. If one keeper is much slower than the others for a pack, one
 * more keeper is asked, and the slowest is not waited for. Verifications are always waited for.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "transfer/fetch_request.h"

#define TICK_MS 100u

struct wish { /* an errand that somebody waits for */
    struct wish *next;
    struct shard_request what;
    bool began, dropped; /* dropped: nobody waits for it any more */
    struct sl_said said;
    uint8_t *room; /* what was got, until somebody takes it */
};

/* ---- one hand ---- */

static bool may_work(const struct sl_gather *g)
{
    unsigned most = g->vault->net.connections;

    return g->room_count > 0 && (most == 0 || g->at_work < most);
}

/* The first in the lane for which there is room, or NULL. */
static struct wish *next_in(const struct lane *lane)
{
    const struct sl_gather *g = lane->gather;
    struct wish *w = lane->head;

    while (w != NULL && g->room_count <= g->in.kept && w->what.pack.turn != g->turn)
        w = w->next;
    return may_work(g) ? w : NULL;
}

static bool needs_hand(const void *who)
{
    const struct lane *lane = who;

    return lane->gather->quit || next_in(lane) != NULL;
}

static void take_out(struct lane *lane, const struct wish *w)
{
    struct wish **at = &lane->head;

    while (*at != w)
        at = &(*at)->next;
    *at = w->next;
    lane->waiting--;
}

static void give_room(struct sl_gather *g, uint8_t *room)
{
    if (room != NULL)
        g->rooms[g->room_count++] = room;
}

static void settle(struct sl_gather *g, struct lane *lane, struct wish *w, uint8_t *room,
                   uint64_t ns)
{
    bool got = sl_said_right(&w->said) && w->what.proves == NULL;

    if (got)
        lane->took_ns = lane->took_ns == 0 ? ns : (3 * lane->took_ns + ns) / 4;
    if (got && !w->dropped)
        w->room = room;
    else
        give_room(g, room);
    if (w->dropped) {
        lane->stuck--;
        free(w);
    }
}

/* With the gate held, which is given up while the keeper answers. */
static void grant(struct sl_gather *g, struct hand *h, struct lane *lane, struct wish *w)
{
    uint8_t *room = g->rooms[--g->room_count];
    struct shard_request what = w->what;
    struct sl_said said;

    take_out(lane, w);
    w->began = true;
    lane->at_work++;
    g->at_work++;
    sl_gate_unlock(g->gate);
    uint64_t from = g->os->monotonic_ns(g->os->self);
    sl_errand_do(g, h, &what, room, &said);
    uint64_t ns = g->os->monotonic_ns(g->os->self) - from;
    if (g->vault->net.connections > 0)
        sl_hand_clear(g, h, what.place); /* another's turn to connect */
    sl_gate_lock(g->gate);
    lane->at_work--;
    g->at_work--;
    w->said = said;
    settle(g, lane, w, room, ns);
}

/* Each takes a connection. With little memory there are no more than the rooms keep busy. */
static size_t hands_of(const struct sl_gather *g)
{
    size_t hands = g->vault->net.low_memory ? 1 : SL_GATHER_HANDS;

    while (hands < SL_GATHER_HANDS && hands * g->vault->keeper_count < g->in.rooms)
        hands++;
    return hands;
}

static void work(void *job, size_t number)
{
    struct sl_gather *g = job;
    unsigned place = (unsigned)(number / hands_of(g));
    struct lane *lane = &g->lanes[place];
    struct hand hand = { 0 };

    bool there = (g->in.away >> place & 1) == 0; /* else all hands might wait for a silent server */
    if (g->in.eager && there && g->vault->net.connections == 0 &&
        sl_hand_reach(g, &hand, place, NULL) != SL_OK) /* a far one takes a second to be reached */
        __atomic_store_n(&g->down[place], true, __ATOMIC_RELAXED);
    sl_gate_lock(g->gate);
    while (!g->quit) {
        struct wish *w = next_in(lane);
        if (w != NULL)
            grant(g, &hand, lane, w);
        else
            sl_gate_await(g->gate, needs_hand, lane, 0);
    }
    sl_gate_unlock(g->gate);
    sl_hand_clear(g, &hand, place);
}

/* ---- one pack ---- */

struct waiting {
    struct sl_gather *g;
    struct wish *at[SL_KEEPERS_MAX]; /* asked, in order; NULL once they are done with */
    unsigned count, open;
    uint64_t began_ns, slowest_ns;
};

static uint64_t since(const struct waiting *p)
{
    return p->g->os->monotonic_ns(p->g->os->self) - p->began_ns;
}

static sl_rc ask(struct waiting *p, const struct shard_request *e, struct sl_err *err)
{
    struct lane *lane = &p->g->lanes[e->place];
    struct wish *w = calloc(1, sizeof *w), **end = &lane->head;

    SL_TRY(sl_have(w, err));
    w->what = *e;
    while (*end != NULL)
        end = &(*end)->next;
    *end = w;
    lane->waiting++;
    p->at[p->count++] = w;
    p->open++;
    return SL_OK;
}

static bool has_answer(const void *waiting)
{
    const struct waiting *p = waiting;

    for (unsigned i = 0; i < p->count; i++)
        if (p->at[i] != NULL && p->at[i]->said.over)
            return true;
    return false;
}

/* Take what was answered; shards into `ret` (NULL: only words) as long as it has too few. */
static void collect(struct waiting *p, unsigned need, struct sl_gathered *ret, struct sl_said *said)
{
    for (unsigned i = 0; i < p->count; i++) {
        struct wish *w = p->at[i];
        if (w == NULL || !w->said.over)
            continue;
        said[w->what.place] = w->said;
        if (ret != NULL && w->room != NULL && ret->count < need) {
            sl_gathered_add(ret, &w->what, SL_TAKE(w->room));
            p->slowest_ns = since(p);
        }
        give_room(p->g, w->room);
        p->at[i] = NULL;
        p->open--;
        free(w);
    }
}

/* Nobody waits for these any more: out of their lanes, or left to their hands; but whoever has
 * begun to prove something reads the caller's memory, and is waited for. */
static void drop_rest(struct waiting *p)
{
    for (unsigned i = 0; i < p->count; i++) {
        struct wish *w = p->at[i];
        if (w == NULL)
            continue;
        struct lane *lane = &p->g->lanes[w->what.place];
        if (w->began && !w->said.over && w->what.proves != NULL)
            continue;
        p->at[i] = NULL;
        p->open--;
        if (w->began && !w->said.over) {
            w->dropped = true;
            lane->stuck++;
            continue;
        }
        if (!w->said.over)
            take_out(lane, w);
        give_room(p->g, w->room);
        free(w);
    }
}

/* When it would be here: what waits in that lane before it, at the pace of late. */
static uint64_t wait_at(const struct lane *lane)
{
    return (lane->waiting + lane->at_work + 1) * (lane->took_ns + 1);
}

/* The one that answers soonest among those of the best standing; a keeper that left others waiting
 * is asked after those that did not. NULL: none is left. */
static const struct shard_request *soonest(const struct waiting *p,
                                           const struct shard_request *from, unsigned count,
                                           const struct sl_said *said)
{
    const struct shard_request *best = NULL;
    unsigned best_standing = 0;

    for (unsigned i = 0; i < count; i++) {
        const struct lane *lane = &p->g->lanes[from[i].place];
        unsigned standing = 2 * from[i].standing + (lane->stuck > 0 ? 1 : 0);
        if (said[from[i].place].asked || (best != NULL && standing > best_standing))
            continue;
        if (best != NULL && standing == best_standing &&
            wait_at(lane) >= wait_at(&p->g->lanes[best->place]))
            continue;
        best = &from[i];
        best_standing = standing;
    }
    return best;
}

static bool is_late(const struct waiting *p)
{
    uint64_t ns = since(p);

    return p->slowest_ns > 0 && ns > SL_GLANCE_MS * UINT64_C(1000000) &&
           ns > SL_GLANCE_TIMES * p->slowest_ns;
}

/* Who alone has some leaves as they are is not waited for as long as a line may be dead: others
 * have the whole pack. */
static bool is_too_late(const struct waiting *p, const struct shard_request *from)
{
    return from->leaves != 0 && since(p) > SL_ANSWER_MS * UINT64_C(1000000);
}

sl_rc sl_gather_any(struct sl_gather *g, const struct shard_request *from, unsigned count,
                    unsigned need, struct sl_gathered *ret, struct sl_err *err)
{
    struct waiting p = { .g = g };
    sl_rc rc = SL_OK;

    sl_gate_lock(g->gate);
    p.began_ns = g->os->monotonic_ns(g->os->self);
    while (rc == SL_OK && ret->count < need) {
        unsigned most = need - ret->count + (is_late(&p) ? 1 : 0);
        const struct shard_request *next =
            p.open < most ? soonest(&p, from, count, ret->said) : NULL;
        if (next != NULL) {
            ret->said[next->place].asked = true;
            rc = ask(&p, next, err);
            continue;
        }
        if (p.open == 0 || is_too_late(&p, from))
            break;
        sl_gate_await(g->gate, has_answer, &p, TICK_MS);
        collect(&p, need, ret, ret->said);
        rc = sl_reporter_go_on(g->in.voice, err);
    }
    drop_rest(&p);
    sl_gate_unlock(g->gate);
    return rc;
}

sl_rc sl_gather_each(struct sl_gather *g, const struct shard_request *from, unsigned count,
                     struct sl_said *said, struct sl_err *err)
{
    struct waiting p = { .g = g };
    sl_rc rc = SL_OK;

    sl_gate_lock(g->gate);
    for (unsigned i = 0; i < count && rc == SL_OK; i++)
        rc = ask(&p, &from[i], err);
    while (p.open > 0) {
        sl_gate_await(g->gate, has_answer, &p, TICK_MS);
        collect(&p, 0, NULL, said);
        if (rc == SL_OK)
            rc = sl_reporter_go_on(g->in.voice, err);
        if (rc != SL_OK)
            drop_rest(&p);
    }
    sl_gate_unlock(g->gate);
    return rc;
}

/* ---- start and end ---- */

static void leave(void *job)
{
    struct sl_gather *g = job;

    sl_way_hurry(&g->in.hands->way, true); /* nobody waits for what is under way */
    sl_gate_lock(g->gate);
    g->quit = true;
    sl_gate_unlock(g->gate);
}

sl_rc sl_gather_start(struct sl_gather *g, struct sl_err *err)
{
    SL_TRY(sl_gate_new(&g->gate, err));
    for (size_t i = 0; i < g->vault->keeper_count; i++)
        g->lanes[i].gather = g;
    return sl_crew_start(hands_of(g) * g->vault->keeper_count, work, leave, g, &g->crew, err);
}

void sl_gather_end(struct sl_gather *g)
{
    if (g->crew != NULL)
        leave(g);
    sl_crew_join(g->crew);
    sl_gate_free(g->gate);
    sl_way_hurry(&g->in.hands->way, false);
}
