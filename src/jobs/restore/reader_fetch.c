/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches leaves for the random-access reader. The keeper that holds the slice returns them
 * directly. If it is unreachable, has lied, or is much slower than usual while a reader waits, the
 * same leaves are fetched from any k others and decoded. The first valid result is used. Each
 * keeper has a queue with a few workers, each with its own handle. Reading threads never contact a
 * keeper, so one dead disk or connection blocks nobody.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "keeper/other_copies.h"
#include "restore/reader_internal.h"
#include "restore/record_damage.h"

struct hand {
    struct sl_keeper *keeper;
    struct sl_aead *tags;
    struct sl_tag_key key; /* of the pack at hand */
    bool fresh;            /* nothing was asked through this handle yet */
};

static size_t run_bytes(const struct look_load *load)
{
    unsigned last = load->first + load->count - 1;

    return (load->count - 1) * (size_t)SL_LEAF_BYTES + sl_shard_leaf_bytes(last);
}

/* ---- memory for what comes, with the gate held ---- */

/* Given back to the system and asked for again it would cost more than what is done with it. */
static uint8_t *take_bytes(struct sl_looking *l)
{
    return l->spare_count > 0 ? l->spare[--l->spare_count]
                              : malloc(SL_SHARD_HEAD_BYTES + LOOK_RUN * (size_t)SL_LEAF_BYTES);
}

static void give_bytes(struct sl_looking *l, uint8_t *bytes)
{
    if (bytes != NULL && l->spare_count < LOOK_SPARE)
        l->spare[l->spare_count++] = bytes;
    else
        free(bytes);
}

/* ---- whom to ask, with the gate held ---- */

static bool is_away(const struct sl_looking *l, unsigned place, uint64_t now)
{
    return l->lanes[place].away_ns > now;
}

/* Two that were given one number are one shard. */
static bool is_asked_for(const struct look_load *load, uint8_t number)
{
    for (unsigned i = 0; i < SL_KEEPERS_MAX; i++)
        if (((load->asked & ~load->failed) >> i & 1) != 0 && load->number[i] == number)
            return true;
    return false;
}

/* The keeper to ask next; with `itself` only that of the slice, unless it is away. False: nobody is
 * left. Who has a seat comes before who was added, and who answers soonest before others. */
static bool choose(const struct sl_looking *l, struct look_load *load, bool itself, unsigned *ret)
{
    const struct sl_vault *v = l->in.vault;
    uint64_t now = sl_look_now(l), best = UINT64_MAX;

    for (unsigned i = 0; i < v->keeper_count; i++) {
        bool given = false, away = is_away(l, i, now) || (load->pack->lacked >> i & 1) != 0;
        uint8_t number = 0;
        if (((load->asked | load->pack->avoided) >> i & 1) != 0 || sl_vault_lost(v, i) ||
            !sl_shard_of(&load->pack->at.session, &v->keepers[i], &number, &given) ||
            is_asked_for(load, number) || (itself && (number != load->slice || away)))
            continue;
        uint64_t rank = l->lanes[i].took_ns >> 4;
        rank |= (given ? 0 : UINT64_C(1) << 61) | (away ? UINT64_C(1) << 62 : 0);
        if (rank >= best)
            continue;
        best = rank;
        load->number[i] = number;
        *ret = i;
    }
    return best != UINT64_MAX;
}

static uint64_t late_at(const struct sl_looking *l, unsigned place)
{
    uint64_t took = l->lanes[place].took_ns, least = LOOK_LATE_MS * UINT64_C(1000000);

    if (took == 0)
        return sl_look_now(l) + SL_GLANCE_MS * UINT64_C(1000000);
    return sl_look_now(l) + (SL_GLANCE_TIMES * took > least ? SL_GLANCE_TIMES * took : least);
}

static void ask(struct sl_looking *l, struct look_load *load, unsigned place)
{
    struct look_lane *lane = &l->lanes[place];
    struct look_ask *a = calloc(1, sizeof *a);

    load->asked |= 1u << place;
    if (a != NULL)
        a->bytes = take_bytes(l);
    if (a == NULL || a->bytes == NULL) {
        free(a);
        load->failed |= 1u << place;
        load->why = SL_E_RETRY;
        return;
    }
    a->load = load;
    a->place = place;
    a->began_ns = sl_look_now(l);
    load->late_ns = late_at(l, place);
    load->open++;
    load->others += load->number[place] != load->slice ? 1 : 0;
    sl_gate_lock(lane->gate);
    *lane->end = a;
    lane->end = &a->next;
    sl_gate_wake(lane->gate);
    sl_gate_unlock(lane->gate);
}

/* As many others as it takes, and that are there. */
static void ask_others(struct sl_looking *l, struct look_load *load)
{
    unsigned place = 0;

    load->helped = true;
    while (!l->quit && load->got + load->others < load->pack->at.session.need &&
           choose(l, load, false, &place))
        ask(l, load, place);
}

static void free_ask(struct sl_looking *l, struct look_ask *a)
{
    give_bytes(l, a->bytes);
    free(a);
}

/* It is over once nobody is asked any more. */
static void settle(struct sl_looking *l, struct look_load *load)
{
    if (load->open > 0)
        return;
    if (!load->settled)
        sl_look_leaves_came(l, load, NULL);
    for (unsigned i = 0; i < load->got; i++)
        free_ask(l, load->from[i]);
    load->pack->users--;
    free(load);
}

void sl_look_load_begin(struct sl_looking *l, struct look_load *load)
{
    unsigned place = 0;

    if (choose(l, load, true, &place))
        ask(l, load, place);
    else
        ask_others(l, load);
    settle(l, load);
}

void sl_look_load_hurry(struct sl_looking *l, struct look_load *load)
{
    unsigned place = 0;

    if (load->settled || sl_look_now(l) < load->late_ns)
        return;
    if (!load->helped)
        ask_others(l, load);
    else if (choose(l, load, false, &place))
        ask(l, load, place);
}

/* ---- liars ---- */

static void accuse(struct sl_looking *l, unsigned place, const char *why)
{
    struct look_lane *lane = &l->lanes[place];
    uint64_t now = sl_look_now(l), pause = LOOK_SAID_MS * UINT64_C(1000000);
    char text[400];

    lane->away_ns = now + pause;
    if (lane->said_ns != 0 && now - lane->said_ns < pause)
        return;
    lane->said_ns = now;
    (void)snprintf(text, sizeof text,
                   _("keeper '%s' lied: it returned altered data, which was discarded\n"
                     "  %.*s\n"
                     "  to rebuild the data, run: safelight repair"),
                   l->in.vault->keepers[place].alias, (int)strcspn(why, "\n"), why);
    l->in.voice->say(l->in.voice->who, SL_SAY_WARNING, text);
}

void sl_look_misfit(struct sl_looking *l, unsigned place)
{
    accuse(l, place,
           _("a keeper's shard is wrong: it is correctly authenticated, but does not fit the other "
             "shards of its pack"));
}

/* ---- what came of it, with the gate held ---- */

/* Out of the same leaves of k others. The gate is given up meanwhile. */
static void decode(struct sl_looking *l, struct look_load *load)
{
    SL_AUTO_FREE(code) *code = NULL;
    unsigned need = load->pack->at.session.need;
    uint8_t have[SL_NEED_MAX], want = (uint8_t)load->slice, *to = take_bytes(l);
    const uint8_t *from[SL_NEED_MAX];

    for (unsigned i = 0; i < need; i++) {
        have[i] = load->number[load->from[i]->place];
        from[i] = load->from[i]->bytes + SL_SHARD_HEAD_BYTES;
    }
    load->open++;
    sl_gate_unlock(l->gate);
    bool done = to != NULL && sl_code_new(need, have, &want, 1, &code, NULL) == SL_OK;
    if (done)
        sl_code_run(code, from, &to, run_bytes(load));
    sl_gate_lock(l->gate);
    load->open--;
    if (!load->settled) {
        load->why = done ? SL_OK : SL_E_RETRY;
        sl_look_leaves_came(l, load, done ? to : NULL);
    }
    give_bytes(l, to);
}

/* Others were sooner than who has the slice itself: for a while they are asked at once. */
static void note_late(struct sl_looking *l, const struct look_load *load)
{
    for (unsigned i = 0; i < l->in.vault->keeper_count; i++)
        if (((load->asked & ~load->failed) >> i & 1) != 0 && load->number[i] == load->slice)
            l->lanes[i].away_ns = sl_look_now(l) + LOOK_AWAY_MS * UINT64_C(1000000);
}

static void take_right(struct sl_looking *l, struct look_ask *a)
{
    struct look_load *load = a->load;
    struct look_lane *lane = &l->lanes[a->place];
    uint64_t ns = sl_look_now(l) - a->began_ns;

    lane->took_ns = lane->took_ns == 0 ? ns : (7 * lane->took_ns + ns) / 8;
    if (load->settled || load->got == load->pack->at.session.need) {
        free_ask(l, a);
        return;
    }
    if (load->number[a->place] == load->slice) {
        sl_look_leaves_came(l, load, a->bytes + SL_SHARD_HEAD_BYTES);
        free_ask(l, a);
        return;
    }
    load->from[load->got++] = a;
    if (load->got < load->pack->at.session.need)
        return;
    note_late(l, load);
    decode(l, load);
}

static void take_wrong(struct sl_looking *l, struct look_ask *a, sl_rc rc, const struct sl_err *why)
{
    struct look_load *load = a->load;
    enum sl_held held = sl_held_of(rc);

    load->failed |= 1u << a->place;
    if (held == SL_HELD_UNHEARD && rc != SL_E_CANCELLED)
        l->lanes[a->place].away_ns = sl_look_now(l) + LOOK_AWAY_MS * UINT64_C(1000000);
    if (held == SL_HELD_LIES)
        accuse(l, a->place, why->text);
    if (held == SL_HELD_LACKS)
        load->pack->lacked |= 1u << a->place;
    if (load->why != SL_E_RETRY) /* that may pass */
        load->why = held == SL_HELD_UNHEARD ? SL_E_RETRY : SL_E_BROKEN;
    free_ask(l, a);
    if (!load->settled)
        ask_others(l, load);
}

/* ---- one hand ---- */

static sl_rc read_leaves(struct hand *h, const struct look_ask *a, const struct sl_object *name,
                         const struct look_head *known, struct look_head *ret, struct sl_err *err)
{
    const struct look_load *load = a->load;
    const struct sl_pack_at *at = &load->pack->at;
    struct sl_shard_id id = { &h->key, at->number, load->number[a->place] };
    size_t len = run_bytes(load);

    sl_keyring_unwrap(&at->tags, sl_secret_fill(h->key.bytes));
    bool together = known == NULL && load->first == 0;
    if (known == NULL) {
        SL_TRY(sl_keeper_get(h->keeper, name, 0, SL_SHARD_HEAD_BYTES + (together ? len : 0),
                             a->bytes, err));
        SL_TRY(sl_shard_head_read(h->tags, &id, (struct sl_view){ a->bytes, SL_SHARD_HEAD_BYTES },
                                  &ret->head, err));
    }
    if (!together)
        SL_TRY(sl_keeper_get(h->keeper, name, sl_shard_leaf_at(load->first), len,
                             a->bytes + SL_SHARD_HEAD_BYTES, err));
    for (unsigned i = 0; i < load->count; i++) {
        const uint8_t *leaf = a->bytes + SL_SHARD_HEAD_BYTES + (size_t)i * SL_LEAF_BYTES;
        SL_TRY(sl_shard_leaf_check(h->tags, &id, &ret->head, load->first + i,
                                   (struct sl_view){ leaf, sl_shard_leaf_bytes(load->first + i) },
                                   err));
    }
    return SL_OK;
}

static sl_rc get_leaves(struct sl_looking *l, struct hand *h, const struct look_ask *a,
                        const struct look_head *known, struct look_head *ret, struct sl_err *err)
{
    const struct sl_pack_at *at = &a->load->pack->at;
    struct sl_object name;
    sl_rc rc = SL_OK;

    if (known != NULL)
        *ret = *known;
    sl_object_by_wrapped(&at->names, SL_OBJECT_FULL, &l->in.vault->keepers[a->place].id, at->number,
                         a->load->number[a->place], ret->attempt, &name);
    do {
        rc = read_leaves(h, a, &name, known, ret, err);
    } while ((rc == SL_E_BROKEN || rc == SL_E_SYSTEM) &&
             sl_keeper_try_other_copy(h->keeper, &name));
    return rc;
}

/* Under whichever attempt's name. The first that is right counts, else the worst. */
static sl_rc try_all(struct sl_looking *l, struct hand *h, const struct look_ask *a,
                     const struct look_head *known, struct look_head *ret, struct sl_err *err)
{
    sl_rc worst = SL_E_MISSING;

    if (known != NULL) {
        worst = get_leaves(l, h, a, known, ret, err);
        if (worst != SL_E_BROKEN) /* otherwise a later attempt may hold the rebuilt shard */
            return worst;
    }
    for (ret->attempt = 0; ret->attempt < SL_ATTEMPTS_MAX; ret->attempt++) {
        struct sl_err why = { 0 };
        sl_rc rc = get_leaves(l, h, a, NULL, ret, &why);
        if (rc == SL_OK)
            return rc;
        if (worst == SL_E_MISSING || sl_held_of(rc) == SL_HELD_LIES)
            worst = sl_fail(err, rc, "%s", why.text);
        if (sl_held_of(rc) == SL_HELD_UNHEARD)
            return worst;
    }
    return worst;
}

static void drop_handle(struct hand *h)
{
    sl_keeper_free(h->keeper);
    h->keeper = NULL;
}

static sl_rc reach(struct sl_looking *l, struct hand *h, unsigned place, struct sl_err *err)
{
    if (h->tags == NULL)
        SL_TRY(sl_aead_new(&h->tags, err));
    if (h->key.bytes == NULL)
        SL_TRY(sl_secret_blank(SL_WRAPPED_KEY_BYTES, &h->key.bytes, err));
    if (h->keeper != NULL)
        return SL_OK;
    h->fresh = true;
    return sl_way_reach(&l->hands->way, place, &h->keeper, err);
}

/* A line that was idle for an hour is dead, and its keeper is not. */
static sl_rc fetch(struct sl_looking *l, struct hand *h, const struct look_ask *a,
                   const struct look_head *known, struct look_head *ret, struct sl_err *err)
{
    for (;;) {
        SL_TRY(reach(l, h, a->place, err));
        bool fresh = h->fresh;
        h->fresh = false;
        sl_rc rc = try_all(l, h, a, known, ret, err);
        if (rc != SL_E_RETRY)
            return rc;
        drop_handle(h);
        if (fresh)
            return rc;
    }
}

static void keep_head(struct look_pack *p, unsigned place, const struct look_head *head)
{
    if (p->heads[place] != NULL)
        return;
    p->heads[place] = malloc(sizeof *head); /* else it is asked for again */
    if (p->heads[place] != NULL)
        *p->heads[place] = *head;
}

static void answer(struct sl_looking *l, struct hand *h, struct look_ask *a)
{
    struct look_load *load = a->load;
    unsigned place = a->place, most = l->in.vault->net.connections;
    struct look_head head = { 0 };
    struct sl_err why = { 0 };
    sl_rc rc = SL_E_CANCELLED;

    sl_gate_lock(l->gate);
    while (most > 0 && l->at_work >= most && !l->quit)
        sl_gate_wait(l->gate, 0);
    const struct look_head *known = load->pack->heads[place];
    bool wanted = !load->settled && !l->quit;
    l->at_work++;
    sl_gate_unlock(l->gate);
    if (wanted)
        rc = fetch(l, h, a, known, &head, &why);
    if (rc != SL_OK && sl_held_of(rc) == SL_HELD_LIES)
        sl_restore_record_damaged(l->in.journal, &load->pack->at, place);
    if (most > 0)
        sl_keeper_disconnect(h->keeper); /* another's turn to connect */
    sl_gate_lock(l->gate);
    l->at_work--;
    load->open--;
    load->others -= load->number[place] != load->slice ? 1 : 0;
    if (rc == SL_OK) {
        keep_head(load->pack, place, &head);
        take_right(l, a);
    } else {
        take_wrong(l, a, rc, &why);
    }
    settle(l, load);
    if (most > 0)
        sl_gate_wake(l->gate);
    sl_gate_unlock(l->gate);
}

static struct look_ask *next_ask(struct look_lane *lane, const bool *quit)
{
    struct look_ask *a = NULL;

    sl_gate_lock(lane->gate);
    while (lane->head == NULL && !__atomic_load_n(quit, __ATOMIC_RELAXED))
        sl_gate_wait(lane->gate, 0);
    a = lane->head;
    if (a != NULL)
        lane->head = a->next;
    if (lane->head == NULL)
        lane->end = &lane->head;
    sl_gate_unlock(lane->gate);
    return a;
}

static void work(void *job, size_t number)
{
    struct sl_looking *l = job;
    unsigned place = (unsigned)(number / LOOK_HANDS);
    struct look_ask *a = NULL;
    struct hand h = { 0 };

    if (l->in.vault->net.connections == 0 && l->lanes[place].there)
        (void)!reach(l, &h, place, NULL); /* a far one takes a second to be reached */
    while ((a = next_ask(&l->lanes[place], &l->quit)) != NULL)
        answer(l, &h, a);
    drop_handle(&h);
    sl_aead_free(h.tags);
    sl_secret_free(h.key.bytes);
}

/* ---- beginning and end ---- */

static void leave(void *job)
{
    struct sl_looking *l = job;

    sl_way_hurry(&l->hands->way, true); /* nobody waits for what is under way */
    sl_gate_lock(l->gate);
    __atomic_store_n(&l->quit, true, __ATOMIC_RELAXED);
    sl_gate_wake(l->gate);
    sl_gate_unlock(l->gate);
    for (size_t i = 0; i < l->in.vault->keeper_count; i++) {
        sl_gate_lock(l->lanes[i].gate);
        sl_gate_wake(l->lanes[i].gate);
        sl_gate_unlock(l->lanes[i].gate);
    }
}

sl_rc sl_look_lanes_start(struct sl_looking *l, struct sl_err *err)
{
    const struct sl_vault *v = l->in.vault;

    SL_TRY(sl_hands_new(l->in.os, v, SL_PATIENCE_ANSWER, &l->hands, err));
    l->hands->way.anew = true; /* whoever was away may come back while this lasts */
    for (size_t i = 0; i < v->keeper_count; i++) {
        struct look_lane *lane = &l->lanes[i];
        lane->end = &lane->head;
        lane->there = !l->in.journal->keepers[i].away;
        if (!lane->there)
            lane->away_ns = sl_look_now(l) + LOOK_AWAY_MS * UINT64_C(1000000);
        SL_TRY(sl_gate_new(&lane->gate, err));
    }
    return sl_crew_start(LOOK_HANDS * v->keeper_count, work, leave, l, &l->crew, err);
}

void sl_look_lanes_end(struct sl_looking *l)
{
    if (l->crew != NULL)
        leave(l);
    sl_crew_join(l->crew);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_gate_free(l->lanes[i].gate);
    sl_hands_free(l->hands);
    while (l->spare_count > 0)
        free(l->spare[--l->spare_count]);
}
