/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a roll back from disks that were unplugged, and compares it with what was sent (PAGE-3,
 * PAGE-6). A kit can decrypt nothing, so each object's name and XXH128 are recorded when it is
 * sent. They go into the ledger, where they outlive a crash, and can be looked up but not listed.
 * A successful read-back is never saved: each run reads everything again (PAGE-11).
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "card/digests.h"
#include "offload/internal.h"

#define READERS     4u /* each has a buffer for one shard */
#define READERS_LOW 2u

struct checksum {
    struct sl_id keeper, id;
};

struct wanted { /* one object at one keeper */
    const struct sl_name_key *names;
    const struct sl_keeper_info *keeper;
    enum sl_object_kind kind;
    uint64_t number;
};

static struct sl_object name_of(const struct wanted *w, uint32_t attempt)
{
    struct sl_object name;

    sl_object_of(w->names, w->kind, &w->keeper->id, w->number,
                 w->kind == SL_OBJECT_FULL ? w->keeper->shard : 0, attempt, &name);
    return name;
}

/* The id covers the first attempt's name, because the object may be stored under any of them. */
static sl_rc checksum_of(const struct wanted *w, const struct sl_view *pieces, size_t count,
                         struct checksum *ret, struct sl_err *err)
{
    SL_AUTO_FREE(digest_set) *set = NULL;
    const struct sl_object name = name_of(w, 0);
    uint8_t id[SL_SHA256_BYTES];
    struct sl_digests d;

    SL_TRY(sl_digest_set_new(&set, err));
    SL_TRY(sl_digest_set_start(set, SL_HASH_BIT(SL_HASH_XXH128), err));
    for (size_t i = 0; i < count; i++)
        sl_digest_set_put(set, pieces[i]);
    sl_digest_set_end(set, &d);
    const struct sl_view both[] = { { name.name, sizeof name.name },
                                    { d.at[SL_HASH_XXH128], SL_CONTENT_XXH128_BYTES } };
    sl_sha256_of_pieces(both, 2, id);
    ret->keeper = w->keeper->id;
    memcpy(ret->id.bytes, id, sizeof ret->id.bytes);
    return SL_OK;
}

/* Marks a session whose objects all have checksums. It belongs to no keeper. */
static struct checksum session_mark(const struct sl_name_key *names)
{
    struct checksum mark = { 0 };
    struct sl_object name;

    sl_object_of(names, SL_OBJECT_SLIP, &mark.keeper, 0, 0, 0, &name);
    memcpy(mark.id.bytes, name.name, sizeof mark.id.bytes);
    return mark;
}

/* ---- recording ---- */

static sl_rc add(struct offload *o, const struct checksum *c, struct sl_err *err)
{
    sl_gate_lock(o->gate);
    const sl_rc rc =
        sl_buf_put(&o->checksums, (struct sl_view){ (const uint8_t *)c, sizeof *c }, err);
    sl_gate_unlock(o->gate);
    return rc;
}

sl_rc sl_checksum_note(struct offload *o, size_t seat, enum sl_object_kind kind, uint64_t number,
                       const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct checksum c;

    if (!sl_unplug_applies(o))
        return SL_OK;
    const struct wanted w = { &o->session->names, o->seats[seat].info, kind, number };
    SL_TRY(checksum_of(&w, pieces, count, &c, err));
    return add(o, &c, err);
}

sl_rc sl_checksum_note_session(struct offload *o, struct sl_err *err)
{
    if (!sl_unplug_applies(o))
        return SL_OK;
    const struct checksum mark = session_mark(&o->session->names);
    return add(o, &mark, err);
}

sl_rc sl_checksums_save(struct offload *o, struct sl_err *err)
{
    if (!sl_unplug_applies(o))
        return SL_OK;
    sl_gate_lock(o->gate);
    SL_AUTO_CLEAR(buf) fresh = o->checksums;
    o->checksums = sl_buf_upto(SIZE_MAX / 2);
    sl_gate_unlock(o->gate);

    const struct checksum *all = (const struct checksum *)fresh.at;
    const size_t count = fresh.len / sizeof *all;
    if (count == 0)
        return SL_OK;
    struct sl_fact *facts = calloc(count, sizeof *facts);
    SL_TRY(sl_have(facts, err));
    for (size_t i = 0; i < count; i++)
        facts[i] =
            (struct sl_fact){ SL_HELD_TAKEN, &all[i].keeper, SL_THING_OBJECT, all[i].id.bytes };
    const sl_rc rc = sl_ledger_note(o->ledger, facts, count, err);
    free(facts);
    SL_TRY(rc);
    return sl_ledger_stands(o->ledger, &o->state.noted_to, err);
}

static bool is_recorded(const struct offload *o, const struct checksum *c)
{
    enum sl_held held = SL_HELD_UNHEARD;

    return sl_ledger_find(o->ledger, SL_AMONG(SL_HELD_TAKEN), &c->keeper, SL_THING_OBJECT,
                          c->id.bytes, &held, NULL) &&
           held == SL_HELD_TAKEN;
}

bool sl_checksums_are_missing(const struct offload *o)
{
    bool missing = o->unplug != NULL && o->state.referred_bytes > 0;

    for (size_t i = 0; o->unplug != NULL && i < sl_state_sessions(&o->state) && !missing; i++) {
        struct sl_name_key names = { NULL };
        uint64_t packs = 0, entries = 0;
        if (sl_state_session(&o->state, i, &names, &packs, &entries, NULL) != SL_OK)
            return true;
        const struct checksum mark = session_mark(&names);
        sl_secret_free(names.bytes);
        missing = entries > 0 && !is_recorded(o, &mark);
    }
    return missing;
}

/* ---- reading back ---- */

void sl_read_back_progress(struct offload *o, uint64_t bytes)
{
    struct unplug *u = o->unplug;

    sl_gate_lock(o->gate); /* also because only one thread at a time may report */
    u->done_bytes += bytes;
    const struct sl_progress p = { .task = "read-back",
                                   .roll = o->in->roll,
                                   .done_bytes =
                                       u->done_bytes < u->all_bytes ? u->done_bytes : u->all_bytes,
                                   .all_bytes = u->all_bytes };
    if (o->in->voice->progress != NULL)
        o->in->voice->progress(o->in->voice->who, &p);
    sl_gate_unlock(o->gate);
}

struct reading {
    struct offload *o;
    size_t seat;
    struct sl_keeper *keeper;
    uint8_t *buffer;
};

static bool reopen(struct reading *r)
{
    const struct offload *o = r->o;

    sl_keeper_free(SL_TAKE(r->keeper));
    return sl_vault_reach(o->os, o->in->vault, o->seats[r->seat].lane.place, false, &r->keeper,
                          NULL) == SL_OK &&
           r->keeper->copy[0] == '\0';
}

static enum sl_held read_once(const struct reading *r, const struct wanted *w)
{
    const struct sl_view bytes = { r->buffer, sl_object_bytes(w->kind) };
    enum sl_held held = SL_HELD_LACKS;

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        const struct sl_object name = name_of(w, attempt);
        enum sl_proof ignored = SL_PROOF_NONE;
        struct checksum c;
        if (sl_keeper_get_uncached(r->keeper, &name, r->buffer, &ignored, NULL) != SL_OK)
            continue;
        if (checksum_of(w, &bytes, 1, &c, NULL) != SL_OK)
            return SL_HELD_UNHEARD;
        if (is_recorded(r->o, &c))
            return SL_HELD_PROVED;
        held = SL_HELD_LIES;
    }
    return held;
}

/* An object is not called missing merely because its disk was unplugged. */
static enum sl_held read_object(struct reading *r, const struct wanted *w)
{
    if (sl_reporter_go_on(r->o->in->voice, NULL) != SL_OK)
        return SL_HELD_UNHEARD;
    enum sl_held held = read_once(r, w);
    if (held == SL_HELD_LACKS)
        held = reopen(r) ? read_once(r, w) : SL_HELD_UNHEARD;
    sl_read_back_progress(r->o, sl_object_bytes(w->kind));
    return held;
}

/* The packs of the session's finished parts, and its entries up to the last of these parts. */
static enum sl_held read_session(struct reading *r, size_t session)
{
    struct sl_name_key names = { NULL };
    struct wanted w = { .names = &names, .keeper = r->o->seats[r->seat].info };
    enum sl_held held = SL_HELD_PROVED;
    uint64_t packs = 0, entries = 0;

    if (sl_state_session(&r->o->state, session, &names, &packs, &entries, NULL) != SL_OK)
        return SL_HELD_UNHEARD;
    w.kind = SL_OBJECT_SLIP;
    for (w.number = 0; w.number < entries && held == SL_HELD_PROVED; w.number++)
        held = read_object(r, &w);
    w.kind = SL_OBJECT_FULL;
    for (w.number = 0; w.number < packs && held == SL_HELD_PROVED; w.number++)
        held = read_object(r, &w);
    sl_secret_free(names.bytes);
    return held;
}

static enum sl_held read_keeper(struct offload *o, size_t seat)
{
    struct reading r = { .o = o, .seat = seat, .buffer = sl_pages_new(SL_FULL_BYTES) };
    enum sl_held held = r.buffer != NULL && reopen(&r) ? SL_HELD_PROVED : SL_HELD_UNHEARD;

    for (size_t i = 0; i < sl_state_sessions(&o->state) && held == SL_HELD_PROVED; i++)
        held = read_session(&r, i);
    sl_keeper_free(r.keeper);
    free(r.buffer);
    return held;
}

struct round {
    struct offload *o;
    uint32_t seats;
};

/* Task 0 is the card, which takes longest. */
static void read_one(void *job, size_t task)
{
    const struct round *r = job;
    struct unplug *u = r->o->unplug;

    if (task == 0 && u->card == CARD_PULLED)
        sl_read_back_card(r->o);
    else if (task > 0 && (r->seats >> (task - 1) & 1) != 0)
        u->seats[task - 1].read = read_keeper(r->o, task - 1);
}

void sl_read_back(struct offload *o, uint32_t seats)
{
    struct unplug *u = o->unplug;
    const uint64_t each = o->state.all_packs * SL_FULL_BYTES + o->state.all_parts * SL_SLIP_BYTES;
    const size_t readers = o->in->one_thread ? 1 : o->in->low_memory ? READERS_LOW : READERS;

    u->done_bytes = 0;
    u->all_bytes = each * (unsigned)__builtin_popcount(seats) +
                   (u->card == CARD_PULLED ? o->identity.totals.bytes : 0);
    sl_read_back_progress(o, 0);
    sl_crew_each(o->seat_count + 1, readers, read_one, &(struct round){ o, seats });
}
