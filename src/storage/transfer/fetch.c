/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches or verifies one shard at one keeper, and chooses the keepers to ask for a pack.
 */
#include "transfer/fetch.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "keeper/other_copies.h"
#include "transfer/fetch_request.h"

#define NEED_LOW_MAX 7u /* a larger pack may not fit 64 MiB */

bool sl_shard_of(const struct sl_session_brief *s, const struct sl_keeper_info *keeper,
                 uint8_t *ret, bool *given)
{
    bool taken = false;

    *given = false;
    *ret = keeper->shard;
    for (size_t i = 0; i < s->seat_count; i++) {
        if (sl_id_same(&s->seats[i].keeper, &keeper->id)) {
            *given = true;
            *ret = s->seats[i].shard;
            return true;
        }
        taken |= s->seats[i].shard == keeper->shard;
    }
    return !taken;
}

void sl_first_line(char *ret, size_t room, const char *text)
{
    if (ret[0] != '\0')
        return;
    (void)snprintf(ret, room, "%.*s", (int)strcspn(text, "\n"), text);
    ret[sl_utf8_sentence(ret).len] = '\0';
}

enum sl_held sl_held_of(sl_rc rc)
{
    switch (rc) {
    case SL_E_RETRY:
    case SL_E_CANCELLED: return SL_HELD_UNHEARD;
    case SL_E_BROKEN:
    case SL_E_REFUSED: return SL_HELD_LIES;
    default: return SL_HELD_LACKS; /* a bad sector costs this object, not the keeper */
    }
}

/* ---- proving ---- */

static sl_rc read_back(struct sl_keeper *k, const struct sl_object *name, struct sl_view bytes,
                       struct sl_pages scratch, enum sl_proof *ret, struct sl_err *err)
{
    assert(bytes.at != NULL);
    for (size_t at = 0; at < bytes.len;) {
        size_t len = bytes.len - at < scratch.bytes ? bytes.len - at : scratch.bytes;
        SL_TRY(sl_keeper_get(k, name, at, len, scratch.at, err));
        if (memcmp(scratch.at, bytes.at + at, len) != 0)
            return sl_fail(err, SL_E_BROKEN,
                           _("the keeper's copy does not match the data that was sent"));
        at += len;
    }
    *ret = sl_keeper_is_far(k) ? SL_PROOF_FAR : SL_PROOF_MEMORY;
    return SL_OK;
}

sl_rc sl_prove_held(struct sl_keeper *k, const struct sl_object *name, struct sl_view bytes,
                    struct sl_pages scratch, enum sl_held *ret, struct sl_err *err)
{
    enum sl_proof proof = SL_PROOF_NONE;
    sl_rc rc = sl_keeper_prove(k, name, &bytes, 1, scratch, &proof, err);

    if (rc == SL_E_REFUSED || (rc == SL_OK && proof == SL_PROOF_NONE))
        rc = read_back(k, name, bytes, scratch, &proof, err);
    if (rc == SL_OK)
        *ret = sl_proof_counts(proof) ? SL_HELD_PROVED : SL_HELD_MEMORY;
    return rc;
}

/* ---- one errand ---- */

sl_rc sl_hand_reach(struct sl_gather *g, struct hand *h, unsigned place, struct sl_err *err)
{
    if (h->tags == NULL)
        SL_TRY(sl_aead_new(&h->tags, err));
    if (h->key.bytes == NULL)
        SL_TRY(sl_secret_blank(SL_WRAPPED_KEY_BYTES, &h->key.bytes, err));
    return h->keeper != NULL ? SL_OK : sl_hands_take(g->in.hands, place, &h->keeper, err);
}

void sl_hand_clear(struct sl_gather *g, struct hand *h, unsigned place)
{
    sl_hands_give(g->in.hands, place, h->keeper);
    sl_aead_free(h->tags);
    sl_secret_free(h->key.bytes);
    *h = (struct hand){ 0 };
}

/* The head, and then what lies side by side in one request each. */
static sl_rc fetch_leaves(struct hand *h, const struct shard_request *e,
                          const struct sl_object *name, uint8_t *to, struct sl_err *err)
{
    struct sl_shard_id id = { &h->key, e->pack.number, e->number };
    struct sl_shard_head head;

    SL_TRY(sl_keeper_get(h->keeper, name, 0, SL_SHARD_HEAD_BYTES, to, err));
    SL_TRY(
        sl_shard_head_read(h->tags, &id, (struct sl_view){ to, SL_SHARD_HEAD_BYTES }, &head, err));
    for (unsigned i = 0; i < SL_LEAVES; i++) {
        unsigned first = i;
        size_t bytes = 0;
        for (; i < SL_LEAVES && (e->leaves >> i & 1) != 0; i++)
            bytes += sl_shard_leaf_bytes(i);
        if (bytes == 0)
            continue;
        uint32_t at = sl_shard_leaf_at(first);
        SL_TRY(sl_keeper_get(h->keeper, name, at, bytes, to + at, err));
        for (unsigned n = first; n < i; n++) {
            struct sl_view leaf = { to + sl_shard_leaf_at(n), sl_shard_leaf_bytes(n) };
            SL_TRY(sl_shard_leaf_check(h->tags, &id, &head, n, leaf, err));
        }
    }
    return SL_OK;
}

static sl_rc fetch_whole(struct hand *h, const struct shard_request *e,
                         const struct sl_object *name, uint8_t *to, struct sl_err *err)
{
    struct sl_shard_id id = { &h->key, e->pack.number, e->number };

    SL_TRY(sl_keeper_get(h->keeper, name, 0, SL_FULL_BYTES, to, err));
    return sl_shard_check(h->tags, &id, (struct sl_view){ to, SL_FULL_BYTES }, NULL, err);
}

/* What is far was read past every cache that we know; what is at hand may come from memory. */
static sl_rc fetch(struct hand *h, const struct shard_request *e, const struct sl_object *name,
                   uint8_t *to, enum sl_held *ret, struct sl_err *err)
{
    sl_keyring_unwrap(&e->pack.tags, sl_secret_fill(h->key.bytes));
    SL_TRY(e->leaves != 0 ? fetch_leaves(h, e, name, to, err) : fetch_whole(h, e, name, to, err));
    *ret = sl_keeper_is_far(h->keeper) ? SL_HELD_PROVED : SL_HELD_MEMORY;
    return SL_OK;
}

static sl_rc fetch_uncached(struct hand *h, const struct shard_request *e,
                            const struct sl_object *name, uint8_t *to, enum sl_held *ret,
                            struct sl_err *err)
{
    const struct sl_shard_id id = { &h->key, e->pack.number, e->number };
    enum sl_proof proof = SL_PROOF_NONE;

    sl_keyring_unwrap(&e->pack.tags, sl_secret_fill(h->key.bytes));
    SL_TRY(sl_keeper_get_uncached(h->keeper, name, to, &proof, err));
    SL_TRY(sl_shard_check(h->tags, &id, (struct sl_view){ to, SL_FULL_BYTES }, NULL, err));
    *ret = sl_proof_counts(proof) ? SL_HELD_PROVED : SL_HELD_MEMORY;
    return SL_OK;
}

/* A shard that fails the comparison is read, because only its tags show whether it has rotted or
 * contradicts the others (REPAIR-3). */
static sl_rc prove(struct hand *h, const struct shard_request *e, const struct sl_object *name,
                   uint8_t *room, struct sl_said *ret, struct sl_err *err)
{
    const struct sl_view bytes = { e->proves, SL_FULL_BYTES };
    const struct sl_pages scratch = { room, SL_FULL_BYTES };
    enum sl_held unused = SL_HELD_LIES;
    struct sl_err why = { 0 };

    const sl_rc rc = sl_prove_held(h->keeper, name, bytes, scratch, &ret->held, err);
    if (rc != SL_E_BROKEN)
        return rc;
    const sl_rc read = fetch(h, e, name, room, &unused, &why);
    if (read != SL_OK && sl_held_of(read) == SL_HELD_UNHEARD)
        return sl_fail(err, read, "%s", why.text);
    ret->contradicts |= read == SL_OK && memcmp(room, e->proves, SL_FULL_BYTES) != 0;
    return rc;
}

/* Under whichever attempt's name. The first that is right counts, else the worst. */
static sl_rc try_all(struct sl_gather *g, struct hand *h, const struct shard_request *e,
                     uint8_t *room, struct sl_said *ret)
{
    const bool uncached = g->in.uncached && e->leaves == 0;
    sl_rc worst = SL_E_MISSING;

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_err why = { 0 };
        struct sl_object name;
        sl_object_by_wrapped(&e->pack.names, SL_OBJECT_FULL, &g->vault->keepers[e->place].id,
                             e->pack.number, e->number, attempt, &name);
        sl_rc rc = SL_OK;
        do {
            rc = e->proves != NULL ? prove(h, e, &name, room, ret, &why)
                 : uncached        ? fetch_uncached(h, e, &name, room, &ret->held, &why)
                                   : fetch(h, e, &name, room, &ret->held, &why);
        } while ((rc == SL_E_BROKEN || rc == SL_E_SYSTEM) &&
                 sl_keeper_try_other_copy(h->keeper, &name));
        if (rc != SL_OK && rc != SL_E_MISSING)
            sl_first_line(ret->trouble, sizeof ret->trouble, why.text);
        if (rc == SL_OK || sl_held_of(rc) == SL_HELD_UNHEARD)
            return rc;
        if (worst == SL_E_MISSING || sl_held_of(rc) == SL_HELD_LIES)
            worst = rc;
    }
    return worst;
}

static uint64_t now(const struct sl_gather *g)
{
    return g->os->monotonic_ns(g->os->self);
}

/* Whoever is away is asked last for a shard, and proves nothing any more. Whoever was silent is not
 * asked at all, for as long again as that took; if it was so from the beginning, not in this
 * command. Unless nobody has answered since: then it may be our own line. */
static bool is_given_up(const struct sl_gather *g, const struct shard_request *e)
{
    uint64_t since = __atomic_load_n(&g->silent_ns[e->place], __ATOMIC_RELAXED);

    if (e->proves != NULL && __atomic_load_n(&g->down[e->place], __ATOMIC_RELAXED))
        return true;
    return since > 0 && __atomic_load_n(&g->heard_ns, __ATOMIC_RELAXED) > since &&
           now(g) - since < __atomic_load_n(&g->silence_ns[e->place], __ATOMIC_RELAXED);
}

static void note_away(struct sl_gather *g, unsigned place, uint64_t ns, const char *trouble)
{
    struct sl_err why = { 0 };

    __atomic_store_n(&g->down[place], true, __ATOMIC_RELAXED);
    if (sl_way_is_silence(&g->in.hands->way, ns)) {
        __atomic_store_n(&g->silence_ns[place], ns, __ATOMIC_RELAXED);
        __atomic_store_n(&g->silent_ns[place], now(g), __ATOMIC_RELAXED);
    }
    (void)sl_fail(&why, SL_E_RETRY, "%s", trouble);
    sl_way_heard_after(&g->in.hands->way, place, ns, SL_E_RETRY, &why);
}

void sl_errand_do(struct sl_gather *g, struct hand *h, const struct shard_request *e, uint8_t *room,
                  struct sl_said *ret)
{
    struct sl_said s = { .asked = true, .over = true };
    struct sl_err why = { 0 };
    uint64_t from = now(g);

    if (is_given_up(g, e)) {
        *ret = (struct sl_said){ .asked = true, .over = true, .held = SL_HELD_UNHEARD };
        return;
    }
    sl_rc rc = sl_hand_reach(g, h, e->place, &why);
    if (rc != SL_OK) {
        sl_first_line(s.trouble, sizeof s.trouble, why.text);
        s.held = SL_HELD_UNHEARD;
    } else {
        rc = try_all(g, h, e, room, &s);
        if (rc != SL_OK)
            s.held = sl_held_of(rc);
    }
    if (s.held != SL_HELD_UNHEARD)
        __atomic_store_n(&g->heard_ns, now(g), __ATOMIC_RELAXED);
    else if (rc != SL_E_CANCELLED)
        note_away(g, e->place, now(g) - from, s.trouble);
    s.unfilled = s.held == SL_HELD_LACKS && rc == SL_E_MISSING && e->added;
    s.unread = s.held == SL_HELD_LACKS && rc != SL_E_MISSING;
    if (s.held == SL_HELD_LIES || rc == SL_E_SYSTEM || s.unfilled)
        sl_gather_doubt(g, e->place);
    *ret = s;
}

/* ---- which keepers ---- */

void sl_gather_doubt(struct sl_gather *g, unsigned place)
{
    __atomic_store_n(&g->doubted[place], true, __ATOMIC_RELAXED);
}

/* Who did well, who gave something wrong, who was away a moment ago. */
static unsigned standing_of(const struct sl_gather *g, size_t place)
{
    bool down = __atomic_load_n(&g->down[place], __ATOMIC_RELAXED);
    bool doubted = __atomic_load_n(&g->doubted[place], __ATOMIC_RELAXED);

    return (down ? 4 : doubted ? 2 : 0) + (g->in.last >> place & 1);
}

/* Two that were given one number are one shard. */
static bool has_number(const struct shard_request *at, unsigned count, uint8_t number)
{
    for (unsigned i = 0; i < count; i++)
        if (at[i].number == number)
            return true;
    return false;
}

/* Those that were not asked yet, each with a shard of its own, by standing; where that is the same
 * those with a seat in the session before those that were added, and so on from another keeper with
 * every pack. */
static unsigned candidates(const struct sl_gather *g, const struct sl_pack_at *p,
                           const struct sl_said *said, struct shard_request ret[SL_KEEPERS_MAX])
{
    struct shard_request all[SL_KEEPERS_MAX];
    size_t n = g->vault->keeper_count;
    unsigned found = 0, count = 0;

    for (size_t i = 0; i < n; i++) {
        unsigned place = (unsigned)((p->number + i) % n);
        struct shard_request e = { .pack = *p, .place = place, .standing = standing_of(g, place) };
        bool given = false;
        if (said[place].asked || ((g->in.never | p->skip) >> place & 1) != 0 ||
            !sl_shard_of(&p->session, &g->vault->keepers[place], &e.number, &given))
            continue;
        e.added = !given;
        all[found++] = e;
    }
    for (unsigned rank = 0; rank < 12; rank++)
        for (unsigned i = 0; i < found; i++)
            if (2 * all[i].standing + all[i].added == rank &&
                !has_number(ret, count, all[i].number))
                ret[count++] = all[i];
    return count;
}

/* ---- one pack ---- */

static sl_rc begin(struct sl_gather *g, struct sl_err *err)
{
    size_t all = g->in.rooms;

    g->rooms = calloc(all, sizeof *g->rooms);
    g->memory =
        g->in.lean ? sl_pages_new_small(all * SL_FULL_BYTES) : sl_pages_new(all * SL_FULL_BYTES);
    if (g->rooms == NULL || g->memory == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory while transferring shards"));
    for (; g->room_count < all; g->room_count++)
        g->rooms[g->room_count] = g->memory + g->room_count * SL_FULL_BYTES;
    return g->in.one_thread ? SL_OK : sl_gather_start(g, err);
}

void sl_gathered_add(struct sl_gathered *g, const struct shard_request *e, uint8_t *object)
{
    g->object[g->count] = object;
    g->number[g->count] = e->number;
    g->place[g->count++] = e->place;
}

static void do_alone(struct sl_gather *g, const struct shard_request *e, uint8_t *room,
                     struct sl_said *ret)
{
    struct hand h = { 0 };

    sl_errand_do(g, &h, e, room, ret);
    sl_hand_clear(g, &h, e->place);
}

static sl_rc gather(struct sl_gather *g, const struct shard_request *from, unsigned count,
                    unsigned need, struct sl_gathered *ret, struct sl_err *err)
{
    if (g->gate != NULL)
        return sl_gather_any(g, from, count, need, ret, err);
    for (unsigned i = 0; i < count && ret->count < need; i++) {
        uint8_t *room = g->rooms[g->room_count - 1];
        do_alone(g, &from[i], room, &ret->said[from[i].place]);
        if (!sl_said_right(&ret->said[from[i].place]))
            continue;
        g->room_count--;
        sl_gathered_add(ret, &from[i], room);
    }
    return SL_OK;
}

sl_rc sl_gather_pack(struct sl_gather *g, const struct sl_pack_at *p, struct sl_gathered *ret,
                     struct sl_err *err)
{
    struct shard_request from[SL_KEEPERS_MAX];

    *ret = (struct sl_gathered){ 0 };
    if (g->rooms == NULL)
        SL_TRY(begin(g, err));
    unsigned count = candidates(g, p, ret->said, from);
    return gather(g, from, count, p->session.need, ret, err);
}

sl_rc sl_gather_leaves(struct sl_gather *g, const struct sl_pack_at *p,
                       const uint64_t leaves[SL_NEED_MAX], struct sl_gathered *ret,
                       struct sl_err *err)
{
    struct shard_request all[SL_KEEPERS_MAX], from[SL_KEEPERS_MAX];
    unsigned want = 0, found = 0;

    *ret = (struct sl_gathered){ 0 };
    if (g->rooms == NULL)
        SL_TRY(begin(g, err));
    for (unsigned i = 0; i < p->session.need; i++)
        want += leaves[i] != 0 ? 1 : 0;
    unsigned count = candidates(g, p, ret->said, all);
    for (unsigned i = 0; i < count; i++) {
        if (all[i].number >= p->session.need || leaves[all[i].number] == 0 || all[i].standing > 1)
            continue;
        from[found] = all[i];
        from[found++].leaves = leaves[all[i].number];
    }
    return found == want ? gather(g, from, found, want, ret, err) : SL_OK;
}

void sl_gather_rest(struct sl_gather *g, const struct sl_pack_at *p, struct sl_gathered *ret)
{
    struct shard_request from[SL_KEEPERS_MAX];
    unsigned count = candidates(g, p, ret->said, from);

    for (unsigned i = 0; i < count; i++) {
        uint8_t *object = malloc(SL_FULL_BYTES); /* others may have all rooms */
        if (object != NULL)
            do_alone(g, &from[i], object, &ret->said[from[i].place]);
        if (object == NULL || !sl_said_right(&ret->said[from[i].place])) {
            free(object);
            continue;
        }
        sl_gathered_add(ret, &from[i], object);
        ret->more++;
    }
}

void sl_gather_done(struct sl_gather *g, struct sl_gathered *done)
{
    for (; done->more > 0; done->more--)
        free(done->object[--done->count]);
    for (size_t i = 0; g->in.lean && i < done->count; i++)
        sl_pages_drop(done->object[i], SL_FULL_BYTES);
    if (g->gate != NULL)
        sl_gate_lock(g->gate);
    while (done->count > 0)
        g->rooms[g->room_count++] = done->object[--done->count];
    if (g->gate != NULL)
        sl_gate_unlock(g->gate);
}

void sl_gather_turn(struct sl_gather *g, size_t turn)
{
    if (g->gate == NULL)
        return;
    sl_gate_lock(g->gate);
    g->turn = turn;
    sl_gate_unlock(g->gate);
}

sl_rc sl_gather_prove(struct sl_gather *g, const struct sl_pack_at *p,
                      const uint8_t *const bytes[SL_KEEPERS_MAX], struct sl_said *said,
                      struct sl_err *err)
{
    struct shard_request from[SL_KEEPERS_MAX];
    unsigned count = 0;

    for (unsigned i = 0; i < g->vault->keeper_count; i++) {
        struct shard_request e = { .pack = *p, .place = i, .proves = bytes[i] };
        bool given = false;
        if (bytes[i] == NULL || !sl_shard_of(&p->session, &g->vault->keepers[i], &e.number, &given))
            continue;
        e.added = !given;
        from[count++] = e;
    }
    if (g->gate != NULL)
        return sl_gather_each(g, from, count, said, err);
    for (unsigned i = 0; i < count; i++)
        do_alone(g, &from[i], g->rooms[g->room_count - 1], &said[from[i].place]);
    return SL_OK;
}

/* ---- start and end ---- */

sl_rc sl_gather_new(const struct sl_gather_in *in, struct sl_gather **ret, struct sl_err *err)
{
    SL_AUTO_FREE(gather) *g = calloc(1, sizeof *g);

    SL_TRY(sl_have(g, err));
    g->in = *in;
    g->os = in->hands->way.os;
    g->vault = in->hands->way.vault;
    g->heard_ns = now(g) + 1;
    for (size_t i = 0; i < g->vault->keeper_count; i++) {
        bool silent = sl_way_was_silent(&in->hands->way, i);
        g->down[i] = silent || (in->away >> i & 1) != 0;
        g->silent_ns[i] = silent ? g->heard_ns - 1 : 0;
        g->silence_ns[i] = UINT64_MAX;
    }
    if (!in->seldom && g->vault->net.low_memory && g->vault->need > NEED_LOW_MAX &&
        !in->hands->told_of_memory) {
        in->hands->told_of_memory = true;
        sl_hands_tell_memory(g->vault, in->voice);
    }
    if (!in->seldom)
        SL_TRY(begin(g, err));
    *ret = SL_TAKE(g);
    return SL_OK;
}

void sl_gather_free(struct sl_gather *g)
{
    if (g == NULL)
        return;
    sl_gather_end(g);
    free(g->memory);
    free(g->rooms);
    free(g);
}
