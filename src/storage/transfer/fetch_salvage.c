/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects valid leaves from damaged shards, and decodes the payload from them. The erasure code
 * works on each byte position separately, so every leaf can come from another k shards.
 */
#include "transfer/fetch_salvage.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/other_copies.h"
#include "transfer/fetch_request.h"

_Static_assert(SL_NEED_MAX *SL_LEAF_BYTES <= SL_FULL_BYTES, "one leaf of each slice fits `object`");

/* Until decode(), slice i of the payload holds the i-th valid copy that was found of each leaf. */
struct salvage {
    const struct sl_pack_at *pack;
    uint8_t *payload;
    uint8_t *object; /* SL_FULL_BYTES: the shard that is being read */
    unsigned found[SL_LEAVES];
    uint8_t numbers[SL_LEAVES][SL_NEED_MAX]; /* the shard that each copy came from */
};

uint32_t sl_gathered_damaged(const struct sl_gathered *got)
{
    uint32_t damaged = 0;

    for (unsigned i = 0; i < SL_KEEPERS_MAX; i++)
        if (got->said[i].over && (got->said[i].held == SL_HELD_LIES || got->said[i].unread))
            damaged |= 1u << i;
    return damaged;
}

static uint8_t *leaf_in(const struct salvage *s, unsigned slice, unsigned leaf)
{
    return s->payload + (size_t)slice * SL_SLICE_BYTES + (size_t)leaf * SL_LEAF_BYTES;
}

/* Returns the leaves (bit i: leaf i) to which shard `number` could add something. */
static uint64_t wanted_from(const struct salvage *s, uint8_t number)
{
    uint64_t leaves = 0;

    for (unsigned i = 0; i < SL_LEAVES; i++)
        if (s->found[i] < s->pack->session.need &&
            memchr(s->numbers[i], number, s->found[i]) == NULL)
            leaves |= UINT64_C(1) << i;
    return leaves;
}

static void take(struct salvage *s, uint8_t number, const uint8_t *object, uint64_t leaves)
{
    for (unsigned i = 0; i < SL_LEAVES; i++) {
        if ((leaves >> i & 1) == 0)
            continue;
        memcpy(leaf_in(s, s->found[i], i), object + sl_shard_leaf_at(i), sl_shard_leaf_bytes(i));
        s->numbers[i][s->found[i]++] = number;
    }
}

/* Reads the head and the wanted leaves, and returns those that it got. A bad sector fails a whole
 * request, so the leaves are then read one by one. */
static uint64_t read_leaves(struct sl_keeper *k, const struct sl_object *name, uint64_t wanted,
                            uint8_t *object)
{
    uint64_t got = 0;

    if (__builtin_popcountll(wanted) > (int)SL_LEAVES / 8 &&
        sl_keeper_get(k, name, 0, SL_FULL_BYTES, object, NULL) == SL_OK)
        return wanted;
    sl_rc rc = sl_keeper_get(k, name, 0, SL_SHARD_HEAD_BYTES, object, NULL);
    if (rc != SL_OK)
        return 0;
    for (unsigned i = 0; i < SL_LEAVES && sl_held_of(rc) != SL_HELD_UNHEARD; i++) {
        if ((wanted >> i & 1) == 0)
            continue;
        const uint32_t at = sl_shard_leaf_at(i);
        rc = sl_keeper_get(k, name, at, sl_shard_leaf_bytes(i), object + at, NULL);
        got |= (uint64_t)(rc == SL_OK) << i;
    }
    return got;
}

/* Every attempt is read: a shard that was rebuilt and rotted again has other valid leaves. */
static void take_from_keeper(struct sl_gather *g, struct salvage *s, unsigned place)
{
    const struct sl_keeper_info *keeper = &g->vault->keepers[place];
    struct hand h = { 0 };
    struct sl_shard_id id = { &h.key, s->pack->number, 0 };
    bool given = false;

    if (!sl_shard_of(&s->pack->session, keeper, &id.number, &given) ||
        wanted_from(s, id.number) == 0)
        return;
    if (sl_hand_reach(g, &h, place, NULL) == SL_OK) {
        sl_keyring_unwrap(&s->pack->tags, sl_secret_fill(h.key.bytes));
        for (uint32_t n = 0; n < SL_ATTEMPTS_MAX && wanted_from(s, id.number) != 0; n++) {
            struct sl_object name;
            sl_object_by_wrapped(&s->pack->names, SL_OBJECT_FULL, &keeper->id, id.pack, id.number,
                                 n, &name);
            do {
                const uint64_t got =
                    read_leaves(h.keeper, &name, wanted_from(s, id.number), s->object);
                take(s, id.number, s->object, sl_shard_valid_leaves(h.tags, &id, s->object, got));
            } while (sl_keeper_try_other_copy(h.keeper, &name));
        }
    }
    sl_hand_clear(g, &h, place);
}

/* Replaces the k copies of one leaf with that leaf of the k slices. */
static sl_rc decode(struct salvage *s, unsigned leaf, struct sl_err *err)
{
    SL_AUTO_FREE(code) *code = NULL;
    const unsigned need = s->pack->session.need;
    const uint8_t *from[SL_NEED_MAX];
    uint8_t *to[SL_NEED_MAX], slices[SL_NEED_MAX];

    for (unsigned i = 0; i < need; i++) {
        slices[i] = (uint8_t)i;
        to[i] = leaf_in(s, i, leaf);
        from[i] = memcpy(s->object + (size_t)i * SL_LEAF_BYTES, to[i], sl_shard_leaf_bytes(leaf));
    }
    SL_TRY(sl_code_new(need, s->numbers[leaf], slices, need, &code, err));
    sl_code_run(code, from, to, sl_shard_leaf_bytes(leaf));
    return SL_OK;
}

static sl_rc collect_and_decode(struct sl_gather *g, struct salvage *s,
                                const struct sl_gathered *got, bool *complete, struct sl_err *err)
{
    const uint32_t damaged = sl_gathered_damaged(got) & ~s->pack->skip;

    for (unsigned i = 0; i < got->count; i++)
        if ((s->pack->skip >> got->place[i] & 1) == 0)
            take(s, got->number[i], got->object[i], wanted_from(s, got->number[i]));
    for (unsigned place = 0; place < g->vault->keeper_count; place++) {
        SL_TRY(sl_reporter_go_on(g->in.voice, err));
        if ((damaged >> place & 1) != 0)
            take_from_keeper(g, s, place);
    }
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++) {
        if (s->found[leaf] < s->pack->session.need)
            return SL_OK;
        SL_TRY(decode(s, leaf, err));
    }
    *complete = true;
    return SL_OK;
}

sl_rc sl_gather_salvage(struct sl_gather *g, const struct sl_pack_at *p,
                        const struct sl_gathered *got, uint8_t *payload, bool *complete,
                        struct sl_err *err)
{
    struct salvage s = { .pack = p, .payload = payload, .object = malloc(SL_FULL_BYTES) };

    *complete = false;
    SL_TRY(sl_have(s.object, err));
    const sl_rc rc = collect_and_decode(g, &s, got, complete, err);
    free(s.object);
    return rc;
}
