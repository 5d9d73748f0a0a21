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

_Static_assert(SL_NEED_MAX *SL_LEAF_BYTES <= SL_SHARD_BYTES,
               "one leaf of each slice fits `object`");

/* The payload has k slices. Until erasure_decode_leaf() runs, slice i holds the i-th valid copy
 * that was found of each leaf. */
struct salvage {
    const struct sl_pack_ref *pack;
    uint8_t *payload;
    uint8_t *object; /* SL_SHARD_BYTES: the shard that is being read */
    unsigned found[SL_LEAVES];
    /* for each leaf, the shard number that each of its valid copies came from */
    uint8_t numbers[SL_LEAVES][SL_NEED_MAX];
};

uint32_t sl_fetched_shards_damaged_keeper_mask(const struct sl_fetched_shards *fetched)
{
    uint32_t damaged = 0;

    for (unsigned i = 0; i < SL_KEEPERS_MAX; i++)
        if (fetched->results[i].finished &&
            (fetched->results[i].state == SL_COPY_ALTERED || fetched->results[i].unreadable))
            damaged |= 1u << i;
    return damaged;
}

static uint8_t *leaf_address(const struct salvage *s, unsigned slice, unsigned leaf)
{
    return s->payload + (size_t)slice * SL_SLICE_BYTES + (size_t)leaf * SL_LEAF_BYTES;
}

/* Returns the leaves (bit i: leaf i) to which shard `number` could add something. */
static uint64_t leaves_needed_from(const struct salvage *s, uint8_t number)
{
    uint64_t leaves = 0;

    for (unsigned i = 0; i < SL_LEAVES; i++)
        if (s->found[i] < s->pack->session.need &&
            memchr(s->numbers[i], number, s->found[i]) == NULL)
            leaves |= UINT64_C(1) << i;
    return leaves;
}

static void copy_valid_leaves(struct salvage *s, uint8_t number, const uint8_t *object,
                              uint64_t leaves)
{
    for (unsigned i = 0; i < SL_LEAVES; i++) {
        if ((leaves >> i & 1) == 0)
            continue;
        memcpy(leaf_address(s, s->found[i], i), object + sl_shard_leaf_offset(i),
               sl_shard_leaf_bytes(i));
        s->numbers[i][s->found[i]++] = number;
    }
}

/* Reads the shard's header and the wanted leaves, and returns the leaves that it got. A bad sector
 * fails a whole request, so the leaves are then read one by one. */
static uint64_t read_leaves(struct sl_keeper *k, const struct sl_object *name, uint64_t wanted,
                            uint8_t *object)
{
    uint64_t got = 0;

    if (__builtin_popcountll(wanted) > (int)SL_LEAVES / 8 &&
        sl_keeper_get(k, name, 0, SL_SHARD_BYTES, object, NULL) == SL_OK)
        return wanted;
    sl_rc rc = sl_keeper_get(k, name, 0, SL_SHARD_HEADER_BYTES, object, NULL);
    if (rc != SL_OK)
        return 0;
    for (unsigned i = 0; i < SL_LEAVES && sl_copy_state_from_error(rc) != SL_COPY_UNREACHABLE;
         i++) {
        if ((wanted >> i & 1) == 0)
            continue;
        const uint32_t at = sl_shard_leaf_offset(i);
        rc = sl_keeper_get(k, name, at, sl_shard_leaf_bytes(i), object + at, NULL);
        got |= (uint64_t)(rc == SL_OK) << i;
    }
    return got;
}

/* The shard is read under all of its names, because a rebuilt copy that was damaged again has other
 * valid leaves than the first copy. */
static void collect_leaves_from_keeper(struct sl_fetcher *fetcher, struct salvage *s,
                                       unsigned keeper_index)
{
    const struct sl_keeper_info *keeper = &fetcher->vault->keepers[keeper_index];
    struct fetch_worker worker = { 0 };
    struct sl_shard_id id = { &worker.tag_key, s->pack->number, 0 };
    bool assigned = false;

    if (!sl_fetch_find_shard_number(&s->pack->session, keeper, &id.number, &assigned) ||
        leaves_needed_from(s, id.number) == 0)
        return;
    if (sl_fetch_worker_connect(fetcher, &worker, keeper_index, NULL) == SL_OK) {
        sl_keyring_unwrap(&s->pack->tag_key, sl_secret_fill(worker.tag_key.bytes));
        for (uint32_t n = 0; n < SL_ATTEMPTS_MAX && leaves_needed_from(s, id.number) != 0; n++) {
            struct sl_object name;
            sl_object_derive_name_wrapped(&s->pack->name_key, SL_OBJECT_SHARD, &keeper->id, id.pack,
                                          id.number, n, &name);
            do {
                const uint64_t got =
                    read_leaves(worker.keeper, &name, leaves_needed_from(s, id.number), s->object);
                copy_valid_leaves(
                    s, id.number, s->object,
                    sl_shard_find_valid_leaves_mask(worker.aead, &id, s->object, got));
            } while (sl_keeper_switch_to_next_object_copy(worker.keeper, &name));
        }
    }
    sl_fetch_worker_clear(fetcher, &worker, keeper_index);
}

/* Decodes one leaf in place: the k copies from different shards become that leaf of the payload's k
 * slices. */
static sl_rc erasure_decode_leaf(struct salvage *s, unsigned leaf, struct sl_err *err)
{
    SL_AUTO_FREE(shard_coder) *coder = NULL;
    const unsigned need = s->pack->session.need;
    const uint8_t *from[SL_NEED_MAX];
    uint8_t *to[SL_NEED_MAX], slices[SL_NEED_MAX];

    for (unsigned i = 0; i < need; i++) {
        slices[i] = (uint8_t)i;
        to[i] = leaf_address(s, i, leaf);
        from[i] = memcpy(s->object + (size_t)i * SL_LEAF_BYTES, to[i], sl_shard_leaf_bytes(leaf));
    }
    SL_TRY(sl_shard_coder_new(need, s->numbers[leaf], slices, need, &coder, err));
    sl_shard_coder_compute(coder, from, to, sl_shard_leaf_bytes(leaf));
    return SL_OK;
}

static sl_rc rebuild_pack_from_valid_leaves(struct sl_fetcher *fetcher, struct salvage *s,
                                            const struct sl_fetched_shards *fetched, bool *complete,
                                            struct sl_err *err)
{
    const uint32_t damaged = sl_fetched_shards_damaged_keeper_mask(fetched) & ~s->pack->skip;

    for (unsigned i = 0; i < fetched->count; i++)
        if ((s->pack->skip >> fetched->keeper_index[i] & 1) == 0)
            copy_valid_leaves(s, fetched->number[i], fetched->object[i],
                              leaves_needed_from(s, fetched->number[i]));
    for (unsigned keeper_index = 0; keeper_index < fetcher->vault->keeper_count; keeper_index++) {
        SL_TRY(sl_reporter_check_cancelled(fetcher->args.reporter, err));
        if ((damaged >> keeper_index & 1) != 0)
            collect_leaves_from_keeper(fetcher, s, keeper_index);
    }
    for (unsigned leaf = 0; leaf < SL_LEAVES; leaf++) {
        if (s->found[leaf] < s->pack->session.need)
            return SL_OK;
        SL_TRY(erasure_decode_leaf(s, leaf, err));
    }
    *complete = true;
    return SL_OK;
}

sl_rc sl_fetch_salvage_pack(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                            const struct sl_fetched_shards *fetched, uint8_t *payload,
                            bool *complete, struct sl_err *err)
{
    struct salvage s = { .pack = pack, .payload = payload, .object = malloc(SL_SHARD_BYTES) };

    *complete = false;
    SL_TRY(sl_check_alloc(s.object, err));
    const sl_rc rc = rebuild_pack_from_valid_leaves(fetcher, &s, fetched, complete, err);
    free(s.object);
    return rc;
}
