/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The random-access reader's cache. It holds leaves as the keepers returned them, so it contains no
 * plaintext. Each leaf has CACHE_SET_SLOTS possible slots, and replaces the least recently used.
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "restore/reader_internal.h"

#define CACHE_BYTES     (UINT64_C(64) << 20)
#define CACHE_BYTES_LOW (UINT64_C(16) << 20)
#define CACHE_BYTES_MIN (UINT64_C(4) << 20) /* twice the largest read-ahead */
#define CACHE_BYTES_MAX (UINT64_C(1) << 36)

static struct cache_slot *cache_set_for_leaf(const struct sl_reader *reader,
                                             const struct reader_pack *p, unsigned slice,
                                             unsigned leaf)
{
    uint64_t h = p->ref.number * SL_NEED_MAX * SL_LEAVES + (uint64_t)slice * SL_LEAVES + leaf;

    h = (h ^ (uint64_t)p->session << 32) * UINT64_C(0x9e3779b97f4a7c15);
    return reader->leaves + (h >> 32) % (reader->leaf_count / CACHE_SET_SLOTS) * CACHE_SET_SLOTS;
}

static bool slot_belongs_to_pack(const struct cache_slot *slot, const struct reader_pack *p)
{
    return slot->state != LEAF_EMPTY && slot->session == p->session && slot->pack == p->ref.number;
}

static struct cache_slot *find_leaf_slot(const struct sl_reader *reader,
                                         const struct reader_pack *p, unsigned slice, unsigned leaf)
{
    struct cache_slot *set = cache_set_for_leaf(reader, p, slice, leaf);

    for (unsigned i = 0; i < CACHE_SET_SLOTS; i++)
        if (slot_belongs_to_pack(&set[i], p) && set[i].slice == slice && set[i].leaf == leaf)
            return &set[i];
    return NULL;
}

static uint8_t *slot_data(const struct sl_reader *reader, const struct cache_slot *slot)
{
    return reader->leaf_data + (size_t)(slot - reader->leaves) * SL_LEAF_BYTES;
}

/* ---- loading leaves into the cache ---- */

static bool has_failed_recently(const struct sl_reader *reader, const struct cache_slot *slot)
{
    return slot->state == LEAF_FAILED &&
           sl_reader_now_ns(reader) - slot->last_used < LEAF_RETRY_MS * UINT64_C(1000000);
}

/* Returns NULL if every slot that this leaf could use is still being loaded. */
static struct cache_slot *choose_slot_to_evict(const struct sl_reader *reader,
                                               const struct reader_pack *p, unsigned slice,
                                               unsigned leaf)
{
    struct cache_slot *set = cache_set_for_leaf(reader, p, slice, leaf), *oldest = NULL;

    for (unsigned i = 0; i < CACHE_SET_SLOTS; i++) {
        struct cache_slot *slot = &set[i];
        if (slot->state == LEAF_EMPTY || slot->state == LEAF_FAILED)
            return slot;
        if (slot->state == LEAF_CACHED && (oldest == NULL || slot->last_used < oldest->last_used))
            oldest = slot;
    }
    return oldest;
}

/* Returns true if the leaf must be fetched, and a cache slot is now reserved for it. */
static bool reserve_leaf_slot(struct sl_reader *reader, struct reader_pack *p, unsigned slice,
                              unsigned leaf, struct leaf_load *load)
{
    struct cache_slot *slot = find_leaf_slot(reader, p, slice, leaf);

    if (slot != NULL && slot->state == LEAF_CACHED)
        slot->last_used = ++reader->use_counter;
    if (slot != NULL && (slot->state != LEAF_FAILED || has_failed_recently(reader, slot)))
        return false;
    if (slot == NULL)
        slot = choose_slot_to_evict(reader, p, slice, leaf);
    if (slot == NULL)
        return false;
    *slot = (struct cache_slot){ .session = p->session,
                                 .pack = p->ref.number,
                                 .slice = (uint8_t)slice,
                                 .leaf = (uint8_t)leaf,
                                 .state = LEAF_LOADING,
                                 .load = load };
    return true;
}

void sl_reader_prefetch_leaves(struct sl_reader *reader, struct reader_pack *p, unsigned slice,
                               unsigned first, unsigned last)
{
    while (first <= last) {
        struct leaf_load *load = calloc(1, sizeof *load);
        /* Running out of memory needs no error here: a thread that waits for these leaves requests
         * them again. */
        if (load == NULL)
            return;
        while (first <= last && !reserve_leaf_slot(reader, p, slice, first, load))
            first++;
        if (first > last) {
            free(load);
            return;
        }
        *load = (struct leaf_load){ .pack = p, .slice = slice, .first = first++, .count = 1 };
        while (first <= last && load->count < REQUEST_LEAVES_MAX &&
               reserve_leaf_slot(reader, p, slice, first, load)) {
            load->count++;
            first++;
        }
        p->users++;
        sl_reader_start_fetching_leaves(reader, load);
    }
}

void sl_reader_complete_fetch(struct sl_reader *reader, struct leaf_load *load,
                              const uint8_t *bytes)
{
    for (unsigned i = 0; i < load->count; i++) {
        struct cache_slot *slot = find_leaf_slot(reader, load->pack, load->slice, load->first + i);
        if (slot == NULL || slot->load != load)
            continue;
        slot->load = NULL;
        slot->state = bytes != NULL ? LEAF_CACHED : LEAF_FAILED;
        slot->error = load->error;
        slot->last_used = bytes != NULL ? ++reader->use_counter : sl_reader_now_ns(reader);
        if (bytes != NULL)
            memcpy(slot_data(reader, slot), bytes + (size_t)i * SL_LEAF_BYTES,
                   sl_shard_leaf_bytes(load->first + i));
    }
    load->finished = true;
    sl_mutex_wake_all(reader->mutex);
}

/* ---- reading from the cache ---- */

static sl_rc fail_unavailable_leaf(const struct sl_reader *reader, sl_rc rc, struct sl_err *err)
{
    if (rc == SL_E_RETRY)
        return sl_fail_as(err, rc, SL_TAG("too-few-reachable"), _("too few keepers are reachable"));
    if (reader->is_only_from_parcels)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("not-in-parcels"),
                          _("the parcels have not brought all of it"));
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
                      _("too few keepers have an intact copy of this data"));
}

/* Copies up to *len bytes from the leaf that holds the offset `at`, and updates *len. If the leaf
 * is not cached, requests it, waits briefly, and sets *len to 0. */
static sl_rc try_copy_from_leaf(struct sl_reader *reader, struct reader_pack *p, uint64_t at,
                                size_t *len, uint8_t *to, struct sl_err *err)
{
    unsigned slice = (unsigned)(at / SL_SLICE_BYTES);
    unsigned leaf = (unsigned)(at % SL_SLICE_BYTES / SL_LEAF_BYTES);
    size_t skip = at % SL_SLICE_BYTES % SL_LEAF_BYTES, available = sl_shard_leaf_bytes(leaf) - skip;
    struct cache_slot *slot = find_leaf_slot(reader, p, slice, leaf);

    *len = *len < available ? *len : available;
    if (slot != NULL && slot->state == LEAF_CACHED) {
        memcpy(to, slot_data(reader, slot) + skip, *len);
        slot->last_used = ++reader->use_counter;
        return SL_OK;
    }
    *len = 0;
    if (slot != NULL && has_failed_recently(reader, slot))
        return fail_unavailable_leaf(reader, slot->error, err);
    if (slot != NULL && slot->state == LEAF_LOADING)
        sl_reader_ask_other_keepers_if_late(reader, slot->load);
    else
        sl_reader_prefetch_leaves(reader, p, slice, leaf, leaf);
    sl_mutex_wait(reader->mutex, READER_POLL_MS);
    return sl_reporter_check_cancelled(reader->args.reporter, err);
}

sl_rc sl_reader_read_pack_ciphertext(struct sl_reader *reader, struct reader_pack *p, uint64_t at,
                                     size_t len, uint8_t *to, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_mutex_lock(reader->mutex);
    while (rc == SL_OK && len > 0) {
        size_t copied = len;
        rc = try_copy_from_leaf(reader, p, at, &copied, to, err);
        at += copied;
        to += copied;
        len -= copied;
    }
    sl_mutex_unlock(reader->mutex);
    return rc;
}

void sl_reader_evict_pack_leaves(struct sl_reader *reader, const struct reader_pack *p)
{
    bool any_loading = true;

    sl_mutex_lock(reader->mutex);
    while (any_loading) {
        any_loading = false;
        for (size_t i = 0; i < reader->leaf_count; i++) {
            if (!slot_belongs_to_pack(&reader->leaves[i], p))
                continue;
            any_loading |= reader->leaves[i].state == LEAF_LOADING;
            if (reader->leaves[i].state != LEAF_LOADING)
                reader->leaves[i].state = LEAF_EMPTY;
        }
        if (any_loading)
            sl_mutex_wait(reader->mutex, READER_POLL_MS);
    }
    sl_mutex_unlock(reader->mutex);
}

/* ---- allocating and freeing the leaf cache ---- */

sl_rc sl_reader_init_cache(struct sl_reader *reader, struct sl_err *err)
{
    uint64_t bytes = reader->args.cache_bytes;

    if (bytes == 0)
        bytes = reader->args.low_memory ? CACHE_BYTES_LOW : CACHE_BYTES;
    bytes = bytes < CACHE_BYTES_MIN ? CACHE_BYTES_MIN : bytes;
    bytes = bytes > CACHE_BYTES_MAX ? CACHE_BYTES_MAX : bytes;
    reader->leaf_count = (size_t)(bytes / SL_LEAF_BYTES / CACHE_SET_SLOTS * CACHE_SET_SLOTS);
    reader->leaves = calloc(reader->leaf_count, sizeof *reader->leaves);
    reader->leaf_data = sl_aligned_alloc(reader->leaf_count * SL_LEAF_BYTES);
    return reader->leaves != NULL && reader->leaf_data != NULL ? SL_OK : sl_fail_memory(err);
}

void sl_reader_free_cache(struct sl_reader *reader)
{
    free(reader->leaves);
    free(reader->leaf_data);
}
