/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies timeouts to keeper connections, remembers which keepers were unreachable in this command,
 * and sends a request to all keepers in parallel.
 */
#include "transfer/timeouts.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "transfer/internal.h"

sl_rc sl_fleet_new(struct sl_fleet **ret, struct sl_err *err)
{
    SL_AUTO_FREE(fleet) *f = calloc(1, sizeof *f);

    SL_TRY(sl_have(f, err));
    SL_TRY(sl_gate_new(&f->gate, err));
    *ret = SL_TAKE(f);
    return SL_OK;
}

void sl_fleet_free(struct sl_fleet *f)
{
    if (f == NULL)
        return;
    sl_ledger_free(f->ledger);
    sl_gate_free(f->gate);
    free(f);
}

/* ---- one way ---- */

static bool shall_stop(void *who)
{
    const struct sl_way *w = who;
    const struct sl_net_rules *asked = &w->vault->net;

    return __atomic_load_n(&w->hurry, __ATOMIC_RELAXED) ||
           (w->voice != NULL && w->voice->stopped != NULL && w->voice->stopped(w->voice->who)) ||
           (asked->stopped != NULL && asked->stopped(asked->who));
}

void sl_way_wait(struct sl_way *w, enum sl_patience patience)
{
    const struct sl_net_rules *asked = &w->vault->net;

    w->patience = patience;
    w->net.tries = asked->tries;
    w->net.silence_ms = asked->silence_ms;
    if (patience == SL_PATIENCE_WORK)
        return;
    w->net.tries = 1;
    if (asked->silence_ms == 0 || asked->silence_ms > SL_ANSWER_MS)
        w->net.silence_ms = SL_ANSWER_MS;
}

void sl_way_begin(struct sl_way *w, const struct sl_os *os, const struct sl_vault *v,
                  enum sl_patience patience)
{
    *w = (struct sl_way){ .os = os, .vault = v, .net = v->net };
    w->net.stopped = shall_stop;
    w->net.who = w;
    sl_way_wait(w, patience);
}

void sl_way_clear(struct sl_way *w)
{
    sl_wipe(w, sizeof *w);
}

void sl_way_hurry(struct sl_way *w, bool hurry)
{
    __atomic_store_n(&w->hurry, hurry, __ATOMIC_RELAXED);
}

/* ---- who is away ---- */

static sl_rc must_be_there(const struct sl_way *w, size_t place, struct sl_err *err)
{
    struct sl_fleet *f = w->vault->fleet;
    sl_rc rc = SL_OK;

    if (f == NULL || w->anew || w->patience == SL_PATIENCE_WORK)
        return SL_OK;
    sl_gate_lock(f->gate);
    if (f->away[place].is && f->away[place].patience <= w->patience)
        rc = sl_fail(err, SL_E_RETRY, "%s", f->away[place].why.text);
    sl_gate_unlock(f->gate);
    return rc;
}

void sl_way_heard(const struct sl_way *w, size_t place, sl_rc rc, const struct sl_err *why)
{
    sl_way_heard_after(w, place, 0, rc, why);
}

bool sl_way_is_silence(const struct sl_way *w, uint64_t ns)
{
    uint64_t ms = w->net.silence_ms > 0 ? w->net.silence_ms : SL_NET_SILENCE_MS;

    return ns > ms * UINT64_C(500000); /* half of it: clocks differ, and tries wait in between */
}

bool sl_way_was_silent(const struct sl_way *w, size_t place)
{
    struct sl_fleet *f = w->vault->fleet;

    if (f == NULL)
        return false;
    sl_gate_lock(f->gate);
    bool silent = f->away[place].is && f->away[place].silent;
    sl_gate_unlock(f->gate);
    return silent;
}

void sl_way_heard_after(const struct sl_way *w, size_t place, uint64_t ns, sl_rc rc,
                        const struct sl_err *why)
{
    struct sl_fleet *f = w->vault->fleet;

    if (f == NULL || rc == SL_E_CANCELLED)
        return;
    sl_gate_lock(f->gate);
    struct away *a = &f->away[place];
    if (rc != SL_E_RETRY) {
        a->is = false;
    } else if (!a->is || a->patience > w->patience) {
        *a = (struct away){ .is = true, .patience = w->patience };
        if (why != NULL)
            a->why = *why;
        else
            (void)sl_fail(&a->why, SL_E_RETRY, _("the keeper is unreachable"));
    }
    a->silent |= a->is && sl_way_is_silence(w, ns);
    sl_gate_unlock(f->gate);
}

sl_rc sl_way_reach(const struct sl_way *w, size_t place, struct sl_keeper **ret, struct sl_err *err)
{
    struct sl_keeper_at at;
    struct sl_err why = { 0 };

    sl_vault_way_to(w->os, w->vault, place, &at);
    at.net = &w->net;
    SL_TRY(must_be_there(w, place, err));
    sl_rc rc = sl_keeper_open(&at, ret, &why);
    if (rc == SL_OK)
        return SL_OK;
    sl_lost_explain(w->vault, place, rc, &why);
    sl_way_heard(w, place, rc, &why);
    return sl_fail(err, rc, "%s", why.text);
}

sl_rc sl_way_try_out(const struct sl_os *os, const struct sl_vault *v, size_t place,
                     struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_way way;

    sl_way_begin(&way, os, v, SL_PATIENCE_ANSWER);
    way.anew = true;
    sl_rc rc = sl_way_reach(&way, place, &k, err);
    if (rc == SL_OK)
        rc = sl_keeper_must_take(k, err);
    sl_keeper_free(SL_TAKE(k)); /* it borrows from the way */
    sl_way_clear(&way);
    return rc;
}

/* ---- all of them ---- */

struct round {
    struct sl_way *way;
    const struct sl_asking_all *asked;
    struct sl_answers *ret;
    struct sl_gate *gate;
    unsigned places[SL_KEEPERS_MAX];
    size_t count, next; /* keepers; whose turn it is, over all hands */
    size_t open, heard; /* first hands: still out; that had an answer */
    uint64_t began_ns, slowest_ns;
    bool late; /* the rest is not waited for */
};

static uint64_t since(const struct round *r)
{
    return r->way->os->monotonic_ns(r->way->os->self) - r->began_ns;
}

static void ask_one(struct round *r, size_t turn)
{
    const struct sl_asking_all *a = r->asked;
    size_t place = r->places[turn % r->count];
    unsigned hand = (unsigned)(turn / r->count);
    struct sl_err why = { 0 };
    uint64_t from = since(r);

    sl_rc rc = a->ask(a->who, place, hand, &why);
    if (hand > 0)
        return;
    if (r->gate != NULL)
        sl_gate_lock(r->gate);
    if (rc == SL_E_CANCELLED && r->late)
        rc = sl_fail(&why, SL_E_RETRY, _("the keeper did not respond, although the others did"));
    r->ret->rc[place] = rc;
    r->ret->why[place] = why;
    r->open--;
    r->heard += rc == SL_E_RETRY ? 0 : 1;
    r->slowest_ns = rc == SL_E_RETRY ? r->slowest_ns : since(r);
    if (r->gate != NULL) {
        sl_gate_wake(r->gate);
        sl_gate_unlock(r->gate);
    }
    sl_way_heard_after(r->way, place, since(r) - from, rc, &why);
}

static void take_turns(void *job, size_t number)
{
    struct round *r = job;

    (void)number;
    for (;;) {
        size_t turn = __atomic_fetch_add(&r->next, 1, __ATOMIC_RELAXED);
        if (turn >= r->count * r->asked->hands)
            return;
        ask_one(r, turn);
    }
}

static bool is_late(const struct round *r)
{
    uint64_t ns = since(r);

    return r->way->patience == SL_PATIENCE_GLANCE && r->heard > r->way->vault->need &&
           ns > SL_GLANCE_MS * UINT64_C(1000000) && ns > SL_GLANCE_TIMES * r->slowest_ns;
}

/* Only where each keeper has a hand of its own is whoever is late the keeper, and not our turn. */
static void watch(struct round *r)
{
    sl_gate_lock(r->gate);
    while (r->open > 0 && !r->late) {
        sl_gate_wait(r->gate, 50);
        r->late = r->open > 0 && is_late(r);
    }
    sl_gate_unlock(r->gate);
    if (r->late)
        sl_way_hurry(r->way, true);
}

void sl_way_each(struct sl_way *w, const struct sl_asking_all *a, struct sl_answers *ret)
{
    struct round r = { .way = w, .asked = a, .ret = ret };
    struct sl_crew *crew = NULL;

    *ret = (struct sl_answers){ 0 };
    for (unsigned i = 0; i < w->vault->keeper_count; i++)
        if ((a->places >> i & 1) != 0)
            r.places[r.count++] = i;
    if (r.count == 0)
        return;
    r.open = r.count;
    r.began_ns = w->os->monotonic_ns(w->os->self);
    size_t turns = r.count * a->hands, hands = a->at_once < turns ? a->at_once : turns;
    if (w->net.connections > 0 && hands > w->net.connections)
        hands = w->net.connections;
    if (hands > 1 && sl_gate_new(&r.gate, NULL) == SL_OK)
        (void)sl_crew_start(hands < SL_CREW_MAX ? hands : SL_CREW_MAX, take_turns, NULL, &r, &crew,
                            NULL);
    if (crew != NULL && hands >= r.count)
        watch(&r);
    else
        take_turns(&r, 0);
    sl_crew_join(crew);
    sl_way_hurry(w, false);
    sl_gate_free(r.gate);
}
