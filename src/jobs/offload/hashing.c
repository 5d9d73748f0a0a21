/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worker thread that computes each file's SHA-256 and XXH128, and any MHL hashes, while the reader
 * fills the next pack.
 *
 * SHA-256 is the slowest stage of an offload. The manifest records one hash for each file, so
 * the work cannot be divided among cores. The hashes take each 64 KiB in turn, while it is in
 * the CPU cache.
 */
#include "offload/hashing.h"

#include <string.h>

#include "offload/internal.h"

static void hash(struct offload *o, const struct iovec *slots, size_t bytes)
{
    for (size_t done = 0, i = 0; done < bytes; i++) {
        size_t len = slots[i].iov_len < bytes - done ? slots[i].iov_len : bytes - done;
        struct sl_view piece = { slots[i].iov_base, len };
        sl_content_hash_put(o->reader.hash, piece);
        sl_lists_bytes(o, piece);
        done += len;
    }
}

static bool needs_hand(const void *hashing)
{
    const struct hashing *h = hashing;

    return h->done < h->posted || h->quit;
}

static bool has_room(const void *hashing)
{
    const struct hashing *h = hashing;

    return h->posted - h->done < HASHING_PIECES;
}

struct until {
    const struct hashing *h;
    uint64_t count;
};

static bool is_hashed(const void *until)
{
    const struct until *u = until;

    return u->h->done == u->h->posted || u->h->done >= u->count;
}

static void work(void *job, size_t number)
{
    struct offload *o = job;
    struct hashing *h = &o->hashing;

    (void)number;
    sl_crew_hand_computes();
    sl_gate_lock(h->gate);
    for (;;) {
        while (!needs_hand(h))
            sl_gate_await(h->gate, needs_hand, h, 0);
        if (h->done == h->posted)
            break;
        size_t at = h->done % HASHING_PIECES;
        sl_gate_unlock(h->gate);
        hash(o, h->pieces[at].slots, h->pieces[at].bytes);
        sl_gate_lock(h->gate);
        h->done++;
    }
    sl_gate_unlock(h->gate);
}

static void leave(void *job)
{
    struct offload *o = job;

    sl_gate_lock(o->hashing.gate);
    o->hashing.quit = true;
    sl_gate_unlock(o->hashing.gate);
}

static sl_rc hand_over(struct offload *o, const struct iovec *slots, size_t bytes,
                       struct sl_err *err)
{
    struct hashing *h = &o->hashing;

    if (h->gate == NULL)
        SL_TRY(sl_gate_new(&h->gate, err));
    if (h->crew == NULL)
        SL_TRY(sl_crew_start(1, work, leave, o, &h->crew, err));
    sl_gate_lock(h->gate);
    while (!has_room(h))
        sl_gate_await(h->gate, has_room, h, 0);
    size_t at = h->posted % HASHING_PIECES, count = 0;
    for (size_t left = bytes; left > 0; count++) {
        h->pieces[at].slots[count] = slots[count];
        left -= slots[count].iov_len < left ? slots[count].iov_len : left;
    }
    h->pieces[at].bytes = bytes;
    h->posted++;
    sl_gate_unlock(h->gate);
    return SL_OK;
}

sl_rc sl_hashing_put(struct offload *o, const struct iovec *slots, size_t bytes, struct sl_err *err)
{
    if (bytes >= HASHING_LEAST && !o->in->one_thread)
        return hand_over(o, slots, bytes, err);
    sl_hashing_wait(o, UINT64_MAX);
    hash(o, slots, bytes);
    return SL_OK;
}

void sl_hashing_wait(struct offload *o, uint64_t count)
{
    struct hashing *h = &o->hashing;
    const struct until until = { h, count };

    if (h->gate == NULL)
        return;
    sl_gate_lock(h->gate);
    while (!is_hashed(&until))
        sl_gate_await(h->gate, is_hashed, &until, 0);
    sl_gate_unlock(h->gate);
}

void sl_hashing_end(struct offload *o)
{
    struct hashing *h = &o->hashing;

    if (h->crew != NULL)
        leave(o);
    sl_crew_join(h->crew);
    sl_gate_free(h->gate);
    *h = (struct hashing){ 0 };
}
