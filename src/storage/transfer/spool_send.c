/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sends spooled objects to their keepers, from idle upload queues and for the `send` command. Each
 * object is removed as soon as it is verified, so an interruption at any moment loses nothing and
 * causes no repeated upload.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "transfer/ledger_verified.h"
#include "transfer/upload_queue.h"

#define NAMES_ONCE 64u
#define SEND_ROOMS 10u

/* ---- one object ---- */

/* Of no use to anybody, and in the way of every later card. A roll that counted on it finds out
 * when it looks for what it had put here. */
static void forsake(struct sl_sending *s, struct lane *l, const struct sl_object *name)
{
    const struct sl_id none = { { 0 } };

    if (s->in.vault->care_identity == NULL ||
        sl_proved_doubt(s->in.home, s->in.vault, &l->info->id, NULL) == SL_OK)
        (void)sl_spool_leave(l->spool, SL_HELD_LACKS, &none, &l->info->id, name,
                             NULL); /* or the next run */
}

static sl_rc take_out(struct parcel *p, bool answered, uint8_t *room, struct sl_err *err)
{
    return sl_spool_get(p->lane->spool, &p->lane->info->id, answered, &p->name, room, &p->pieces[0],
                        &p->group, err);
}

/* Whether what its keeper holds under that name is past help: its disk altered it, or the keeper
 * did. What stands there stays, and another name only the keys of its session would give. */
static bool is_spoilt(struct sl_sending *s, const struct parcel *p, bool was_there)
{
    struct lane *l = p->lane;
    enum sl_proof proof = SL_PROOF_NONE;
    struct sl_err why = { 0 };

    if (sl_lane_reach(l, NULL) != SL_OK || sl_keeper_prove(l->keeper, &p->name, p->pieces, p->count,
                                                           l->scratch, &proof, NULL) != SL_E_BROKEN)
        return false;
    bool whole = false;
    if (was_there && p->name.kind == SL_OBJECT_SLIP &&
        sl_keeper_holds(l->keeper, &p->name, &whole, NULL) == SL_OK && whole) {
        /* A fill encrypts each entry again. As an error, this would hide every later one. */
        sl_gate_lock(s->in.gate);
        l->had_entries = true;
        sl_gate_unlock(s->in.gate);
        return true;
    }
    (void)sl_fail(&why, SL_E_BROKEN,
                  _("the keeper's copy differs from the data that was sent; run: safelight keeper "
                    "fill %s"),
                  sl_typed(l->info->alias).text);
    sl_lane_gave_up(s, l, SL_E_BROKEN, &why);
    return true;
}

/* Somebody carried a disk there, perhaps while this command runs: what came by it is not sent. */
static bool came_by_hand(struct parcel *p)
{
    struct lane *l = p->lane;
    enum sl_proof proof = SL_PROOF_NONE;

    if (!sl_spool_comes_by_hand(l->spool, &l->info->id) || sl_lane_reach(l, NULL) != SL_OK ||
        sl_keeper_prove(l->keeper, &p->name, p->pieces, p->count, l->scratch, &proof, NULL) !=
            SL_OK)
        return false;
    p->held = sl_held_by(proof);
    p->came = true;
    return true;
}

static void push_one(struct sl_sending *s, struct lane *l, const struct sl_object *name,
                     uint8_t *room)
{
    struct parcel p = { .lane = l,
                        .name = *name,
                        .count = 1,
                        .state = PARCEL_SPOOLED,
                        .roll_left = sl_spool_line_left(&l->line) };
    struct sl_err why = { 0 };

    sl_rc rc = take_out(&p, false, room, &why);
    if (rc == SL_E_MISSING) { /* another run sent it meanwhile */
        sl_lane_took(s, l, name->kind);
        return;
    }
    if (rc == SL_E_BROKEN && take_out(&p, false, room, NULL) == SL_E_BROKEN)
        forsake(s, l, name); /* our disk altered it: read twice */
    if (rc == SL_OK && !came_by_hand(&p)) {
        rc = sl_parcel_try(s, &p, &why);
        if (rc == SL_E_REFUSED && is_spoilt(s, &p, why.rc == SL_E_REFUSED)) {
            forsake(s, l, name);
            return;
        }
    }
    if (rc == SL_OK) {
        sl_lane_took(s, l, name->kind);
        sl_parcel_settle(s, &p);
    } else if (rc != SL_E_CANCELLED) {
        sl_lane_gave_up(s, l, rc, &why);
    }
}

/* ---- what was answered, and may be proved by now ---- */

/* False: this keeper proves nothing to us, and need not be asked about the others. */
static bool ask_one(struct sl_sending *s, struct lane *l, const struct sl_object *name,
                    uint8_t *room)
{
    struct parcel p = { .lane = l, .name = *name, .count = 1, .state = PARCEL_SPOOLED };
    enum sl_proof proof = SL_PROOF_NONE;

    if (take_out(&p, true, room, NULL) != SL_OK)
        return true;
    if (sl_lane_reach(l, NULL) != SL_OK)
        return false;
    sl_rc rc = sl_keeper_prove(l->keeper, name, p.pieces, 1, l->scratch, &proof, NULL);
    p.held = sl_held_by(proof);
    if (rc == SL_E_MISSING || rc == SL_E_BROKEN) /* it said yes once, and has it no more */
        rc = sl_parcel_try(s, &p, NULL);
    if (rc != SL_OK || p.held != SL_HELD_PROVED) /* kept until enough others have */
        return false;
    sl_parcel_settle(s, &p);
    return true;
}

/* ---- a batch ---- */

static bool goes_on(struct sl_sending *s, const struct lane *l)
{
    sl_gate_lock(s->in.gate);
    bool on = !s->quit && l->now.state != SL_LANE_AWAY && l->queue.head == NULL;
    sl_gate_unlock(s->in.gate);
    return on && !(s->in.one_thread && sl_sending_stopped(s));
}

/* Some of what waits, the longest first. *end: that was the last. */
static sl_rc push_some(struct sl_sending *s, struct lane *l, uint8_t *room, bool *end,
                       struct sl_err *err)
{
    sl_rc rc = SL_OK;

    for (unsigned i = 0; i < NAMES_ONCE && rc == SL_OK && goes_on(s, l); i++) {
        struct sl_object name;
        rc = sl_spool_next(l->spool, &l->info->id, &l->line, &name, err);
        if (rc == SL_OK)
            push_one(s, l, &name, room);
    }
    *end = rc == SL_E_MISSING;
    if (rc != SL_OK)
        sl_turn_over(s, l);
    return *end ? SL_OK : rc;
}

/* Some of what was taken. *end: no more of it need be asked about. */
static void ask_some(struct sl_sending *s, struct lane *l, uint8_t *room, bool *end)
{
    struct sl_object names[NAMES_ONCE];
    bool begins = l->after.kind == 0, more = true;
    size_t count = 0;

    (void)sl_spool_names(l->spool, &l->info->id, true, begins ? NULL : &l->after, names, NAMES_ONCE,
                         &count, NULL);
    for (size_t i = 0; i < count && more && goes_on(s, l); i++) {
        l->after = names[i];
        more = ask_one(s, l, &names[i], room);
    }
    *end = count == 0 || !more;
}

void sl_lane_push(struct sl_sending *s, struct lane *l, uint8_t *room)
{
    struct sl_err why = { 0 };
    bool taken = l->pass == PASS_OF_TAKEN, end = false;
    sl_rc rc = SL_OK;

    if (l->line.last == NULL && !taken)
        l->waits = SOMETHING_WAITS;
    sl_gate_unlock(s->in.gate);
    if (taken)
        ask_some(s, l, room, &end);
    else
        rc = push_some(s, l, room, &end, &why);
    if (rc != SL_OK)
        sl_lane_gave_up(s, l, rc, &why);
    sl_gate_lock(s->in.gate);
    if (end) {
        l->after = (struct sl_object){ 0 };
        l->pass = l->pass == FIRST_PASS ? PASS_OF_TAKEN : LATER_PASS;
        if (l->pass == LATER_PASS && l->waits == SOMETHING_WAITS)
            l->waits = NOTHING_WAITS;
    }
    sl_gate_wake(s->in.gate);
}

/* ---- waiting for it ---- */

void sl_sending_count(struct sl_sending *s)
{
    s->sent.waiting = 0;
    for (size_t i = 0; i < s->in.lane_count; i++) {
        struct lane *l = &s->lanes[i];
        uint64_t waiting = 0, answered = 0;
        if (sl_spool_count(s->spool, &l->info->id, &waiting, NULL) != SL_OK ||
            (waiting == 0 && sl_spool_answered(s->spool, &l->info->id, &answered, NULL) != SL_OK))
            waiting = 1; /* what cannot be counted may wait */
        sl_gate_lock(s->in.gate);
        s->sent.waiting += waiting;
        l->now.waiting = waiting;
        l->now.unproved = answered > 0;
        sl_gate_unlock(s->in.gate);
    }
}

bool sl_sending_has_news(const struct sl_sending *s)
{
    bool news = false;

    for (size_t i = 0; i < s->in.lane_count; i++)
        news |= !s->lanes[i].now.said && s->lanes[i].now.trouble[0] != '\0';
    return news;
}

static void report_existing_entries(struct sl_sending *s, struct lane *l)
{
    char text[600];

    sl_gate_lock(s->in.gate);
    const bool due = l->had_entries && !l->reported_entries;
    l->reported_entries |= due;
    sl_gate_unlock(s->in.gate);
    if (!due)
        return;
    (void)snprintf(text, sizeof text,
                   _("keeper '%s' seems to have been updated from other keepers; if nobody did "
                     "that, run: safelight keeper fill %s"),
                   l->info->alias, sl_typed(l->info->alias).text);
    s->in.voice->say(s->in.voice->who, SL_SAY_INFO, text);
}

void sl_sending_say(struct sl_sending *s)
{
    const struct sl_reporter *voice = s->in.voice;
    char text[600];

    for (size_t i = 0; i < s->in.lane_count; i++) {
        struct lane *l = &s->lanes[i];
        report_existing_entries(s, l);
        sl_gate_lock(s->in.gate);
        if (!l->now.said && sl_line_is_silent(s)) /* no keeper is to blame for the line */
            l->now.trouble[0] = '\0';
        bool say = l->now.trouble[0] != '\0' && !l->now.said, weak = l->now.weak && !l->said_weak;
        l->now.said |= say;
        l->said_weak |= weak;
        (void)snprintf(text, sizeof text, _("keeper '%s': %s"), l->info->alias, l->now.trouble);
        sl_gate_unlock(s->in.gate);
        if (say)
            voice->say(voice->who, SL_SAY_WARNING, text);
        (void)snprintf(
            text, sizeof text,
            s->in.os->proves_nothing
                ? _("Windows may have read the data of keeper '%s' from its cache, so the copy on "
                    "its disk is not proved: to prove it, run 'safelight check' on Linux")
                : _("keeper '%s' is on a RAM disk, or its cache cannot be bypassed: it received "
                    "the "
                    "waiting data, but does not count until a check has verified it"),
            l->info->alias);
        /* On Windows, the verdict of an offload says itself what was read back. */
        if (weak && !(s->in.os->proves_nothing && s->in.card_count > 0))
            voice->say(voice->who, SL_SAY_WARNING, text);
    }
}

struct sl_progress_keeper sl_lane_progress(const struct sl_lane *l, const char *alias,
                                           uint64_t done, uint64_t all)
{
    return (struct sl_progress_keeper){ .alias = alias,
                                        .done_bytes = done,
                                        .all_bytes = all,
                                        .waiting_bytes = l->due_bytes,
                                        .away = l->state == SL_LANE_AWAY,
                                        .unproved = l->given == SL_HELD_TAKEN ||
                                                    l->given == SL_HELD_MEMORY || l->weak };
}

/* How far it has come since all was given. */
static void show(struct sl_sending *s, const struct sl_sent *since)
{
    struct sl_progress_keeper keepers[SL_KEEPERS_MAX];
    struct sl_progress p = { .task = "send",
                             .all_files = since->waiting,
                             .keeper_count = (unsigned)s->in.lane_count,
                             .keepers = keepers };

    if (s->in.voice->progress == NULL || since->waiting == 0)
        return;
    sl_gate_lock(s->in.gate);
    p.done_bytes = p.all_bytes = s->sent.bytes - since->bytes;
    p.done_files = s->sent.objects - since->objects;
    p.done_files = p.done_files < p.all_files ? p.done_files : p.all_files;
    for (size_t i = 0; i < s->in.lane_count; i++) {
        const struct lane *l = &s->lanes[i];
        uint64_t due = l->now.due_bytes, all = due > l->due_before ? due : l->due_before;
        keepers[i] = sl_lane_progress(&l->now, l->info->alias, all - due, all);
        p.refusing |= l->now.refuses ? 1u << i : 0;
        p.all_bytes += due;
    }
    sl_gate_unlock(s->in.gate);
    s->in.voice->progress(s->in.voice->who, &p);
}

static bool moves(const struct sl_sending *s)
{
    bool moves = s->to_spool.head != NULL || s->spilling;

    for (size_t i = 0; i < s->in.lane_count; i++) {
        const struct lane *l = &s->lanes[i];
        moves |=
            (s->in.stays || (l->now.state != SL_LANE_AWAY && !l->stuck)) && sl_lane_has_work(l);
    }
    return moves && !s->failed;
}

/* Wait a moment and report progress. With the gate held, which is given up meanwhile. */
static sl_rc wait_a_moment(struct sl_sending *s, const struct sl_sent *since, struct sl_err *err)
{
    if (s->in.stays || s->retries) /* each lane looks at the clock, and then for its keeper */
        sl_gate_wake(s->in.gate);
    sl_gate_wait(s->in.gate, SL_SHOW_MS);
    sl_gate_unlock(s->in.gate);
    show(s, since);
    sl_sending_say(s);
    if (s->in.stays)
        sl_sending_mind(s);
    sl_rc rc = sl_reporter_go_on(s->in.voice, err);
    sl_gate_lock(s->in.gate);
    return rc;
}

/* All other lanes have finished. Returns the lanes to wait for, or 0. The gate is as above. */
static uint32_t needed_lanes(struct sl_sending *s)
{
    if (s->retry_ns == 0)
        s->retry_ns = s->in.os->monotonic_ns(s->in.os->self);
    uint32_t lanes = sl_lanes_to_retry(s);
    if (lanes == 0 || s->in.needs_more == NULL)
        return lanes;
    sl_gate_unlock(s->in.gate);
    bool needed = s->in.needs_more(s->in.who);
    sl_gate_lock(s->in.gate);
    return needed ? lanes : 0;
}

static sl_rc wait_for_lanes(struct sl_sending *s, const struct sl_sent *since, struct sl_err *err)
{
    for (;;) {
        while (moves(s))
            SL_TRY(wait_a_moment(s, since, err));
        uint32_t needed = needed_lanes(s);
        s->retries = needed != 0;
        if (needed == 0 && !moves(s))
            return sl_sending_failed(s, err);
        while (needed != 0 && sl_lanes_to_retry(s) == needed && !moves(s))
            SL_TRY(wait_a_moment(s, since, err));
    }
}

sl_rc sl_sending_finish(struct sl_sending *s, struct sl_err *err)
{
    if (s->in.one_thread)
        return SL_OK;
    sl_sending_count(s);
    sl_gate_lock(s->in.gate);
    struct sl_sent since = s->sent;
    for (size_t i = 0; i < s->in.lane_count; i++)
        s->lanes[i].due_before = s->lanes[i].now.due_bytes;
    s->wanted |= SL_WANTED_END;
    sl_rc rc = wait_for_lanes(s, &since, err);
    sl_gate_unlock(s->in.gate);
    sl_sending_say(s);
    return rc;
}

/* ---- sending, and nothing else ---- */

/* What came meanwhile may belong to an older roll, which this pass was done with. */
static bool goes_on_again(struct sl_sending *s)
{
    uint64_t waits = 0;

    if (!s->in.stays || s->in.one_thread)
        return false;
    sl_sending_count(s);
    sl_gate_lock(s->in.gate);
    for (size_t i = 0; i < s->in.lane_count; i++) {
        struct lane *l = &s->lanes[i];
        l->waits = l->now.waiting > 0 ? MORE_WAITS : l->waits;
        waits += l->now.waiting;
    }
    if (waits > 0)
        sl_gate_wait(s->in.gate, 10 * SL_SHOW_MS); /* it may be of no use to anybody */
    sl_gate_unlock(s->in.gate);
    return waits > 0;
}

static sl_rc send_all(const struct sl_sending_in *in, struct sl_sent *ret, struct sl_err *err)
{
    SL_AUTO_FREE(sending) *s = NULL;

    SL_TRY(sl_sending_new(in, &s, err));
    do {
        SL_TRY(sl_sending_finish(s, err));
    } while (goes_on_again(s));
    sl_sending_stop(s);
    SL_TRY(sl_spool_tidy(s->spool, err));
    sl_sending_count(s);
    *ret = s->sent;
    return SL_OK;
}

sl_rc sl_send_waiting(const struct sl_sending_in *asked, struct sl_sent *ret, struct sl_err *err)
{
    struct sl_sending_in in = *asked;

    *ret = (struct sl_sent){ 0 };
    SL_TRY(sl_gate_new(&in.gate, err));
    for (unsigned i = 0; i < in.vault->keeper_count; i++)
        if (!sl_vault_lost(in.vault, i) && (in.skipped >> i & 1) == 0)
            in.lanes[in.lane_count++].place = i;
    in.rooms = in.lane_count < SEND_ROOMS ? in.lane_count : SEND_ROOMS;
    sl_rc rc = send_all(&in, ret, err);
    sl_gate_free(in.gate);
    return rc;
}
