/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The random-access reader's cache. It holds leaves as the keepers returned them, so it contains no
 * plaintext. Each leaf has LOOK_WAYS possible slots, and replaces the least recently used.
 */
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "restore/reader_internal.h"

#define CACHE_BYTES     (UINT64_C(64) << 20)
#define CACHE_BYTES_LOW (UINT64_C(16) << 20)
#define CACHE_BYTES_MIN (UINT64_C(4) << 20) /* what is read ahead has room twice */
#define CACHE_BYTES_MAX (UINT64_C(1) << 36)

static struct look_leaf *ways_of(const struct sl_looking *l, const struct look_pack *p,
                                 unsigned slice, unsigned leaf)
{
    uint64_t h = p->at.number * SL_NEED_MAX * SL_LEAVES + (uint64_t)slice * SL_LEAVES + leaf;

    h = (h ^ (uint64_t)p->session << 32) * UINT64_C(0x9e3779b97f4a7c15);
    return l->leaves + (h >> 32) % (l->leaf_count / LOOK_WAYS) * LOOK_WAYS;
}

static bool is_of(const struct look_leaf *e, const struct look_pack *p)
{
    return e->state != LOOK_NOTHING && e->session == p->session && e->pack == p->at.number;
}

static struct look_leaf *find(const struct sl_looking *l, const struct look_pack *p, unsigned slice,
                              unsigned leaf)
{
    struct look_leaf *ways = ways_of(l, p, slice, leaf);

    for (unsigned i = 0; i < LOOK_WAYS; i++)
        if (is_of(&ways[i], p) && ways[i].slice == slice && ways[i].leaf == leaf)
            return &ways[i];
    return NULL;
}

static uint8_t *bytes_of(const struct sl_looking *l, const struct look_leaf *e)
{
    return l->memory + (size_t)(e - l->leaves) * SL_LEAF_BYTES;
}

/* ---- what is wanted ---- */

static bool is_lost(const struct sl_looking *l, const struct look_leaf *e)
{
    return e->state == LOOK_LOST && sl_look_now(l) - e->used < LOOK_LOST_MS * UINT64_C(1000000);
}

/* NULL: all that could make room is on its way. */
static struct look_leaf *make_room(const struct sl_looking *l, const struct look_pack *p,
                                   unsigned slice, unsigned leaf)
{
    struct look_leaf *ways = ways_of(l, p, slice, leaf), *oldest = NULL;

    for (unsigned i = 0; i < LOOK_WAYS; i++) {
        struct look_leaf *e = &ways[i];
        if (e->state == LOOK_NOTHING || e->state == LOOK_LOST)
            return e;
        if (e->state == LOOK_THERE && (oldest == NULL || e->used < oldest->used))
            oldest = e;
    }
    return oldest;
}

/* Whether it has to be brought, and has a place now. */
static bool take_place(struct sl_looking *l, struct look_pack *p, unsigned slice, unsigned leaf,
                       struct look_load *load)
{
    struct look_leaf *e = find(l, p, slice, leaf);

    if (e != NULL && e->state == LOOK_THERE)
        e->used = ++l->clock;
    if (e != NULL && (e->state != LOOK_LOST || is_lost(l, e)))
        return false;
    if (e == NULL)
        e = make_room(l, p, slice, leaf);
    if (e == NULL)
        return false;
    *e = (struct look_leaf){ .session = p->session,
                             .pack = p->at.number,
                             .slice = (uint8_t)slice,
                             .leaf = (uint8_t)leaf,
                             .state = LOOK_COMING,
                             .load = load };
    return true;
}

void sl_look_leaves_want(struct sl_looking *l, struct look_pack *p, unsigned slice, unsigned first,
                         unsigned last)
{
    while (first <= last) {
        struct look_load *load = calloc(1, sizeof *load);
        if (load == NULL) /* whoever waits for it asks again */
            return;
        while (first <= last && !take_place(l, p, slice, first, load))
            first++;
        if (first > last) {
            free(load);
            return;
        }
        *load = (struct look_load){ .pack = p, .slice = slice, .first = first++, .count = 1 };
        while (first <= last && load->count < LOOK_RUN && take_place(l, p, slice, first, load)) {
            load->count++;
            first++;
        }
        p->users++;
        sl_look_load_begin(l, load);
    }
}

void sl_look_leaves_came(struct sl_looking *l, struct look_load *load, const uint8_t *bytes)
{
    for (unsigned i = 0; i < load->count; i++) {
        struct look_leaf *e = find(l, load->pack, load->slice, load->first + i);
        if (e == NULL || e->load != load)
            continue;
        e->load = NULL;
        e->state = bytes != NULL ? LOOK_THERE : LOOK_LOST;
        e->why = load->why;
        e->used = bytes != NULL ? ++l->clock : sl_look_now(l);
        if (bytes != NULL)
            memcpy(bytes_of(l, e), bytes + (size_t)i * SL_LEAF_BYTES,
                   sl_shard_leaf_bytes(load->first + i));
    }
    load->settled = true;
    sl_gate_wake(l->gate);
}

/* ---- what is read ---- */

/* Copy what this leaf has, or wait a little. */
static sl_rc copy(struct sl_looking *l, struct look_pack *p, uint64_t at, size_t *len, uint8_t *to,
                  struct sl_err *err)
{
    unsigned slice = (unsigned)(at / SL_SLICE_BYTES);
    unsigned leaf = (unsigned)(at % SL_SLICE_BYTES / SL_LEAF_BYTES);
    size_t skip = at % SL_SLICE_BYTES % SL_LEAF_BYTES, has = sl_shard_leaf_bytes(leaf) - skip;
    struct look_leaf *e = find(l, p, slice, leaf);

    *len = *len < has ? *len : has;
    if (e != NULL && e->state == LOOK_THERE) {
        memcpy(to, bytes_of(l, e) + skip, *len);
        e->used = ++l->clock;
        return SL_OK;
    }
    *len = 0;
    if (e != NULL && is_lost(l, e))
        return e->why == SL_E_RETRY
                   ? sl_fail(err, SL_E_RETRY, _("too few keepers are reachable"))
                   : sl_fail(err, SL_E_BROKEN,
                             _("too few keepers have an intact copy of this data"));
    if (e != NULL && e->state == LOOK_COMING)
        sl_look_load_hurry(l, e->load);
    else
        sl_look_leaves_want(l, p, slice, leaf, leaf);
    sl_gate_wait(l->gate, LOOK_TICK_MS);
    return sl_reporter_go_on(l->in.voice, err);
}

sl_rc sl_look_payload(struct sl_looking *l, struct look_pack *p, uint64_t at, size_t len,
                      uint8_t *to, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    sl_gate_lock(l->gate);
    while (rc == SL_OK && len > 0) {
        size_t copied = len;
        rc = copy(l, p, at, &copied, to, err);
        at += copied;
        to += copied;
        len -= copied;
    }
    sl_gate_unlock(l->gate);
    return rc;
}

void sl_look_leaves_drop(struct sl_looking *l, const struct look_pack *p)
{
    bool coming = true;

    sl_gate_lock(l->gate);
    while (coming) {
        coming = false;
        for (size_t i = 0; i < l->leaf_count; i++) {
            if (!is_of(&l->leaves[i], p))
                continue;
            coming |= l->leaves[i].state == LOOK_COMING;
            if (l->leaves[i].state != LOOK_COMING)
                l->leaves[i].state = LOOK_NOTHING;
        }
        if (coming)
            sl_gate_wait(l->gate, LOOK_TICK_MS);
    }
    sl_gate_unlock(l->gate);
}

/* ---- beginning and end ---- */

sl_rc sl_look_leaves_start(struct sl_looking *l, struct sl_err *err)
{
    uint64_t bytes = l->in.cache_bytes;

    if (bytes == 0)
        bytes = l->in.low_memory ? CACHE_BYTES_LOW : CACHE_BYTES;
    bytes = bytes < CACHE_BYTES_MIN ? CACHE_BYTES_MIN : bytes;
    bytes = bytes > CACHE_BYTES_MAX ? CACHE_BYTES_MAX : bytes;
    l->leaf_count = (size_t)(bytes / SL_LEAF_BYTES / LOOK_WAYS * LOOK_WAYS);
    l->leaves = calloc(l->leaf_count, sizeof *l->leaves);
    l->memory = sl_pages_new(l->leaf_count * SL_LEAF_BYTES);
    return l->leaves != NULL && l->memory != NULL ? SL_OK : sl_fail_memory(err);
}

void sl_look_leaves_end(struct sl_looking *l)
{
    free(l->leaves);
    free(l->memory);
}
