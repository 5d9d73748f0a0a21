/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Measures a slow connection to decide how many objects to upload at a time, and which keeper goes
 * next.
 */
#include "transfer/upload_scheduler.h"

#include "transfer/upload_queue.h"

#define SECOND   UINT64_C(1000000000)
#define FIRST_NS (4 * SECOND)   /* to see that a line is thin */
#define EACH_NS  (12 * SECOND)  /* to see what it carries with so many */
#define QUIET_NS (3 * SECOND)   /* without a byte, the line is dead: that says nothing of it */
#define AGAIN_NS (180 * SECOND) /* until one more is tried again */
#define MORE     115u           /* per cent of what was carried, for one more to be worth it */
#define REST_NS  SECOND         /* whoever goes first is waited for so long, between two objects */
#define DEAD_NS  (10 * SECOND)  /* without a byte: is it the line, or that keeper? */
#define CHECK_NS (5 * SECOND)   /* for who hung with the line to go on */

/* ---- how many at a time ---- */

static void begin(struct sl_width *w)
{
    w->bytes = w->ns = w->quiet_ns = 0;
}

static void judge(struct sl_width *w, uint64_t rate)
{
    if (w->tries && rate * 100 < w->carried * MORE) {
        w->tries = false;
        w->now--;
        w->since_ns = 1;
    } else if (w->since_ns == 0 || w->since_ns > AGAIN_NS) { /* it was worth it, or may be now */
        w->carried = rate;
        w->tries = true;
        w->now++;
        w->since_ns = 0;
    }
}

void sl_width_look(struct sl_width *w, uint64_t ns, uint64_t bytes, unsigned at_work)
{
    if (w->since_ns > 0)
        w->since_ns += ns;
    if (w->now == 0 ? at_work < 2 : at_work != w->now) { /* that says nothing of so many */
        begin(w);
        return;
    }
    if (bytes == 0) {
        w->quiet_ns += ns;
        return;
    }
    w->ns += ns + (w->quiet_ns < QUIET_NS ? w->quiet_ns : 0);
    w->bytes += bytes;
    w->quiet_ns = 0;
    uint64_t rate = w->bytes / (w->ns / 1000000 + 1) * 1000;
    if (w->now > 0 && w->ns >= SECOND && rate > UINT64_C(2) * SL_THIN_BYTES_S) {
        *w = (struct sl_width){ 0 };
        return;
    }
    if (w->ns < (w->now == 0 ? FIRST_NS : EACH_NS))
        return;
    begin(w);
    if (w->now > 0)
        judge(w, rate);
    else if (rate < SL_THIN_BYTES_S)
        w->now = 1;
}

/* ---- who is next ---- */

bool sl_turn_before(const struct sl_turn *x, const struct sl_turn *y)
{
    uint64_t a = x->sent + x->left, b = y->sent + y->left;

    return a != b ? a < b : x->shard < y->shard;
}

static uint64_t now_ns(const struct sl_sending *s)
{
    return s->in.os->monotonic_ns(s->in.os->self);
}

static void become(struct sl_sending *s, struct lane *l, enum sl_turn_is is)
{
    l->turn.is = is;
    l->turn.since_ns = now_ns(s);
    sl_gate_wake(s->in.gate);
}

static bool hangs(const struct lane *l, uint64_t now)
{
    uint64_t moved = __atomic_load_n(&l->moved_ns, __ATOMIC_RELAXED);

    moved = moved > l->turn.since_ns ? moved : l->turn.since_ns;
    return now > moved && now - moved >= DEAD_NS;
}

/* `but_hung`: as if nobody were at work who gets nothing through. */
static bool may_go(const struct sl_sending *s, const struct lane *l, bool but_hung)
{
    uint64_t now = now_ns(s);
    unsigned at_work = 0;

    if (s->width.now == 0 || l->turn.quick || !sl_keeper_is_dialled(l->info->url))
        return true;
    for (size_t i = 0; i < s->in.lane_count; i++) {
        const struct lane *x = &s->lanes[i];
        const struct sl_turn *t = &x->turn;
        if (x == l || t->quick || t->is == SL_TURN_NONE)
            continue;
        if (t->is == SL_TURN_SENDS)
            at_work += but_hung && hangs(x, now) ? 0 : 1;
        else if (sl_turn_before(t, &l->turn) &&
                 (t->is == SL_TURN_WANTS || (t->rest_ns < REST_NS && now - t->since_ns < REST_NS)))
            return false;
    }
    return at_work < s->width.now;
}

/* Those at work get nothing through. If this keeper answers, and they go on to hang, it is not the
 * line. */
static bool is_their_fault(struct sl_sending *s, struct lane *l)
{
    struct sl_keeper_place where;

    sl_gate_unlock(s->in.gate);
    bool there = sl_lane_glance(s, l, &where);
    sl_gate_lock(s->in.gate);
    for (uint64_t from = now_ns(s); !s->quit && now_ns(s) - from < CHECK_NS;)
        sl_gate_wait(s->in.gate, TICK_MS * 5);
    return there && may_go(s, l, true);
}

bool sl_turn_take(struct sl_sending *s, struct lane *l, uint64_t left)
{
    sl_gate_lock(s->in.gate);
    if (l->turn.is == SL_TURN_RESTS)
        l->turn.rest_ns = now_ns(s) - l->turn.since_ns;
    else if (l->turn.is == SL_TURN_NONE && l->turn.sent < s->shared)
        l->turn.sent = s->shared;
    l->turn.left = left;
    l->turn.shard = l->info->shard;
    become(s, l, SL_TURN_WANTS);
    while (!s->quit && !may_go(s, l, false) && !(may_go(s, l, true) && is_their_fault(s, l)))
        sl_gate_wait(s->in.gate, TICK_MS * 5);
    s->shared = l->turn.sent;
    become(s, l, SL_TURN_SENDS);
    bool on = !s->quit;
    sl_gate_unlock(s->in.gate);
    return on;
}

void sl_turn_sends(struct sl_sending *s, struct lane *l)
{
    sl_gate_lock(s->in.gate);
    become(s, l, SL_TURN_SENDS);
    sl_gate_unlock(s->in.gate);
}

void sl_turn_rests(struct sl_sending *s, struct lane *l)
{
    sl_gate_lock(s->in.gate);
    uint64_t took = now_ns(s) - l->turn.since_ns;
    l->turn.quick = SL_FULL_BYTES * SECOND / (took + 1) > UINT64_C(2) * SL_THIN_BYTES_S;
    l->turn.sent++;
    l->turn.left -= l->turn.left > 0 ? 1 : 0;
    become(s, l, SL_TURN_RESTS);
    sl_gate_unlock(s->in.gate);
}

void sl_turn_over(struct sl_sending *s, struct lane *l)
{
    sl_gate_lock(s->in.gate);
    become(s, l, SL_TURN_NONE);
    sl_gate_unlock(s->in.gate);
}

void sl_turns_look(struct sl_sending *s, uint64_t passed_ns)
{
    unsigned at_work = 0;
    uint64_t bytes = 0;

    for (size_t i = 0; i < s->in.lane_count; i++) {
        struct lane *l = &s->lanes[i];
        uint64_t through = __atomic_load_n(&l->through_bytes, __ATOMIC_RELAXED);
        if (!l->turn.quick) {
            at_work += l->turn.is == SL_TURN_SENDS && sl_keeper_is_dialled(l->info->url) ? 1 : 0;
            bytes += through - l->turn.seen_bytes;
        }
        l->turn.seen_bytes = through;
    }
    sl_width_look(&s->width, passed_ns, bytes, at_work);
}
