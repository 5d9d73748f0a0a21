/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * When an offload resumes, checks that each keeper still has what earlier runs sent: it may have
 * lost data or been rolled back. Earlier results are not trusted. Each keeper is asked for every
 * shard of the finished parts, and for the entries needed to decrypt them. A write-only keeper
 * cannot list, so it gets one request per 4 MiB shard. Checking only the newest objects would
 * detect a rollback, but not a disk that lost one of its 256 folders.
 */
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/message.h"
#include "offload/internal.h"
#include "transfer/inventory.h"

#define ASKED_AT_ONCE 3u /* keepers: each list takes memory, or room in the home */
#define HANDS         8u /* for one that does not list: a far one takes a while for each answer */
#define TRIES         2u /* of each question: thousands of them meet a bad moment */
#define SILENCE_MS    10000u

struct asking { /* one keeper, by a thread of its own */
    struct offload *o;
    struct sl_vault *vault;   /* asked once, without patience */
    sl_rc rc[SL_KEEPERS_MAX]; /* SL_E_MISSING: it lacks something */
    struct sl_err why[SL_KEEPERS_MAX];
};

struct holdings { /* what is known of one keeper */
    struct sl_keeper *keeper;
    const struct sl_keeper_info *info;
    bool lists, optional; /* the latter as in struct sl_net_rules */
    struct sl_inventory *shards, *slips;
    struct sl_spool *spool;
};

struct given { /* what one run gave it of one kind: numbers 0 to count - 1 */
    struct sl_name_key names;
    enum sl_object_kind kind;
    uint64_t count;
};

static void name_all(const struct holdings *h, const struct given *g, uint64_t number,
                     struct sl_object ret[SL_ATTEMPTS_MAX])
{
    uint8_t shard = g->kind == SL_OBJECT_FULL ? h->info->shard : 0;

    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++)
        sl_object_of(&g->names, g->kind, &h->info->id, number, shard, i, &ret[i]);
}

static bool is_listed(const struct holdings *h, const struct sl_object o[SL_ATTEMPTS_MAX])
{
    const struct sl_inventory *listed = o[0].kind == SL_OBJECT_FULL ? h->shards : h->slips;
    enum sl_stock stock = SL_STOCK_NONE;

    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++)
        if (sl_inventory_find(listed, &o[i], &stock, NULL) == SL_OK && stock == SL_STOCK_WHOLE)
            return true;
    return false;
}

static bool waits_here(const struct holdings *h, const struct sl_object o[SL_ATTEMPTS_MAX])
{
    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++)
        if (sl_spool_has(h->spool, &h->info->id, false, &o[i]) ||
            sl_spool_has(h->spool, &h->info->id, true, &o[i]))
            return true;
    return false;
}

/* SL_E_MISSING where it stores nothing whole under any of these names; also where its disk does not
 * give it, or where it lists what it has and does not let us ask for the rest. */
static sl_rc must_hold(const struct holdings *h, const struct sl_object o[SL_ATTEMPTS_MAX],
                       struct sl_err *err)
{
    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++) {
        bool there = false;
        sl_rc rc = sl_keeper_holds(h->keeper, &o[i], &there, err);
        if (there)
            return SL_OK;
        if (rc == SL_E_RETRY || rc == SL_E_CANCELLED || (rc == SL_E_REFUSED && !h->lists))
            return rc;
    }
    return SL_E_MISSING;
}

/* A list never proves absence: what it does not name is asked for by itself. */
static sl_rc find_all(const struct holdings *h, const struct given *g, struct sl_err *err)
{
    struct sl_object o[SL_ATTEMPTS_MAX];

    for (uint64_t number = 0; number < g->count; number++) {
        name_all(h, g, number, o);
        if (!is_listed(h, o) && !waits_here(h, o))
            SL_TRY(must_hold(h, o, err));
    }
    return SL_OK;
}

/* One question at a time: that was asked for, or memory is short. */
static bool alone(const struct offload *o)
{
    return o->in->one_thread || o->in->low_memory || o->in->vault->net.connections != 0;
}

struct round { /* of one keeper that does not list: each of its hands asks on a line of its own */
    const struct offload *o;
    const struct holdings *h;
    const struct given *g;
    struct sl_vault vault; /* borrowed keys and all */
    size_t place, hands;
    atomic_bool over; /* one hand has an answer for all */
    sl_rc rc[HANDS];
    struct sl_err why[HANDS];
};

/* Every so-manieth, the newest first: a copy that was put back lacks those. Who may tell of one and
 * not of another lacks it: so S3 answers a key that may get and not list. */
static sl_rc ask_share(struct round *r, size_t hand, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FREE(spool) *spool = NULL;
    struct sl_object o[SL_ATTEMPTS_MAX];
    struct holdings h = *r->h;
    bool told = false;

    if (sl_vault_reach(r->o->os, &r->vault, r->place, false, &k, err) != SL_OK ||
        sl_spool_open(r->o->in->home, r->o->in->vault, &spool, err) != SL_OK)
        return SL_E_RETRY; /* that says nothing of what it holds */
    h.keeper = k;
    h.spool = spool;
    for (uint64_t i = hand; i < r->g->count && !atomic_load(&r->over); i += r->hands) {
        name_all(&h, r->g, r->g->count - 1 - i, o);
        if (waits_here(&h, o))
            continue;
        sl_rc rc = must_hold(&h, o, err);
        if (rc != SL_OK)
            return rc == SL_E_REFUSED && told ? SL_E_MISSING : rc;
        told = true;
    }
    return SL_OK;
}

static void ask_hand(void *job, size_t hand)
{
    struct round *r = job;

    r->rc[hand] = ask_share(r, hand, &r->why[hand]);
    if (r->rc[hand] != SL_OK)
        atomic_store(&r->over, true);
}

/* Asked for every one. That it lacks something counts more than that it stopped answering. */
static sl_rc find_each(const struct offload *o, size_t seat, const struct holdings *h,
                       const struct given *g, struct sl_err *err)
{
    struct round *r = calloc(1, sizeof *r);
    size_t worst = 0;

    SL_TRY(sl_have(r, err));
    r->o = o;
    r->h = h;
    r->g = g;
    r->vault = *o->in->vault;
    r->vault.net.tries = TRIES;
    r->vault.net.optional = h->optional;
    r->vault.net.silence_ms = SILENCE_MS;
    r->place = o->seats[seat].lane.place;
    r->hands = alone(o) ? 1 : g->count < HANDS ? (size_t)g->count : HANDS;
    sl_crew_each(r->hands, r->hands, ask_hand, r);
    for (size_t i = 0; i < r->hands; i++)
        if (r->rc[i] == SL_E_MISSING || r->rc[worst] == SL_OK)
            worst = i;
    sl_rc rc = r->rc[worst];
    if (rc != SL_OK && err != NULL)
        *err = r->why[worst];
    sl_wipe(r, sizeof *r);
    free(r);
    return rc;
}

static sl_rc find(const struct offload *o, size_t seat, const struct holdings *h,
                  const struct given *g, struct sl_err *err)
{
    return h->lists ? find_all(h, g, err) : find_each(o, seat, h, g, err);
}

static sl_rc find_sessions(const struct offload *o, size_t seat, const struct holdings *h,
                           struct sl_err *err)
{
    for (size_t i = 0; i < sl_state_sessions(&o->state); i++) {
        struct given shards = { .kind = SL_OBJECT_FULL }, slips = { .kind = SL_OBJECT_SLIP };
        SL_TRY(sl_state_session(&o->state, i, &shards.names, &shards.count, &slips.count, err));
        slips.names = shards.names;
        sl_rc rc = find(o, seat, h, &shards, err);
        if (rc == SL_OK)
            rc = find(o, seat, h, &slips, err);
        sl_secret_free(shards.names.bytes);
        SL_TRY(rc);
    }
    return SL_OK;
}

/* Whose list breaks off is asked for one object after the other. */
static sl_rc read_lists(struct holdings *h, struct sl_err *err)
{
    sl_rc rc = sl_inventory_read(h->shards, h->keeper, SL_OBJECT_FULL, err);

    if (rc == SL_OK)
        rc = sl_inventory_read(h->slips, h->keeper, SL_OBJECT_SLIP, err);
    h->lists = rc != SL_E_REFUSED;
    return rc == SL_E_RETRY || rc == SL_E_CANCELLED ? rc : SL_OK;
}

static sl_rc ask(const struct asking *a, size_t seat, struct sl_err *err)
{
    const struct offload *o = a->o;
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FREE(spool) *spool = NULL;
    SL_AUTO_FREE(inventory) *shards = NULL, *slips = NULL;
    const struct sl_inventory_room room = { .home = o->in->home, .vault = o->in->vault };

    if (sl_vault_reach(o->os, a->vault, o->seats[seat].lane.place, false, &k, err) != SL_OK)
        return SL_E_RETRY; /* no disk there, or another */
    SL_TRY(sl_spool_open(o->in->home, o->in->vault, &spool, err));
    SL_TRY(sl_inventory_new(&room, &shards, err));
    SL_TRY(sl_inventory_new(&room, &slips, err));
    struct holdings h = { .keeper = k,
                          .info = o->seats[seat].info,
                          .shards = shards,
                          .slips = slips,
                          .spool = spool,
                          .optional = a->vault->net.optional };
    sl_rc rc = read_lists(&h, err);
    if (!h.lists) { /* its hands have lines of their own */
        sl_keeper_free(k);
        h.keeper = k = NULL;
    }
    return rc == SL_OK ? find_sessions(o, seat, &h, err) : rc;
}

/* Who lacks something already, or proves nothing to this machine, does not count, whatever
 * it says. */
static bool is_to_ask(const struct offload *o, size_t seat)
{
    uint32_t place = 1u << o->seats[seat].lane.place;

    return (o->asked >> seat & 1) == 0 && (o->state.kept & place) != 0 &&
           (o->state.took & place) == 0;
}

static void ask_seat(void *job, size_t seat)
{
    struct asking *a = job;

    if (is_to_ask(a->o, seat))
        a->rc[seat] = ask(a, seat, &a->why[seat]);
}

static void note_answer(struct offload *o, size_t seat, sl_rc rc, const struct sl_err *why)
{
    char text[600];

    if (rc == SL_E_MISSING)
        o->state.kept &= ~(1u << o->seats[seat].lane.place);
    if (rc == SL_E_MISSING || rc == SL_OK)
        o->asked |= 1u << seat;
    else if (rc == SL_E_CANCELLED)
        o->stopped = true;
    else if (rc != SL_E_RETRY) { /* else it is away, which others say */
        (void)snprintf(
            text, sizeof text,
            _("cannot check whether keeper '%s' still has the data that was sent to it: %s"),
            o->seats[seat].info->alias, why->text);
        o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
    }
}

static bool somebody_to_ask(const struct offload *o)
{
    for (size_t i = 0; i < o->seat_count; i++)
        if (is_to_ask(o, i))
            return true;
    return false;
}

static bool lacks_keepers(struct offload *o)
{
    sl_offload_count(o);
    return sl_offload_has_too_few(o);
}

sl_rc sl_holds_ask(struct offload *o, struct sl_err *err)
{
    if (o->parts_before == 0 || !somebody_to_ask(o))
        return SL_OK;
    o->in->voice->say(o->in->voice->who, SL_SAY_INFO,
                      _("checking that the keepers still have the data from an earlier run"));
    struct asking *a = calloc(1, sizeof *a);
    struct sl_vault *vault = calloc(1, sizeof *vault);
    if (a == NULL || vault == NULL) {
        free(a);
        free(vault);
        return sl_fail_memory(err);
    }
    *vault = *o->in->vault; /* borrowed keys and all */
    vault->net.tries = 1;
    /* A keeper that does not answer before the lanes start is asked again at the end. */
    vault->net.optional = o->sending == NULL || !lacks_keepers(o);
    *a = (struct asking){ .o = o, .vault = vault };
    sl_crew_each(o->seat_count, alone(o) ? 1 : ASKED_AT_ONCE, ask_seat, a);
    for (size_t i = 0; i < o->seat_count; i++)
        note_answer(o, i, a->rc[i], &a->why[i]);
    free(a);
    sl_wipe(vault, sizeof *vault);
    free(vault);
    return SL_OK;
}

bool sl_holds_silent(const struct offload *o, size_t seat)
{
    return o->parts_before > 0 && is_to_ask(o, seat);
}
