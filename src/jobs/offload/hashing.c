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

static void hash_file_data(struct offload *o, const struct iovec *slots, size_t bytes)
{
    for (size_t done = 0, i = 0; done < bytes; i++) {
        size_t len = slots[i].iov_len < bytes - done ? slots[i].iov_len : bytes - done;
        struct sl_view piece = { slots[i].iov_base, len };
        sl_content_hash_update(o->reader.hash, piece);
        sl_offload_mhl_hash_bytes(o, piece);
        done += len;
    }
}

static bool has_work_or_must_quit(const void *ctx)
{
    const struct hash_worker *h = ctx;

    return h->done < h->posted || h->quit;
}

static bool has_queue_space(const void *ctx)
{
    const struct hash_worker *h = ctx;

    return h->posted - h->done < HASHING_PIECES;
}

struct wait_target {
    const struct hash_worker *h;
    uint64_t count;
};

static bool is_target_hashed(const void *ctx)
{
    const struct wait_target *target = ctx;

    return target->h->done == target->h->posted || target->h->done >= target->count;
}

static void hash_worker_thread(void *ctx, size_t number)
{
    struct offload *o = ctx;
    struct hash_worker *h = &o->hashing;

    (void)number;
    sl_threads_mark_cpu_bound();
    sl_mutex_lock(h->mutex);
    for (;;) {
        while (!has_work_or_must_quit(h))
            sl_mutex_wait_until(h->mutex, has_work_or_must_quit, h, 0);
        if (h->done == h->posted)
            break;
        size_t at = h->done % HASHING_PIECES;
        sl_mutex_unlock(h->mutex);
        hash_file_data(o, h->pieces[at].slots, h->pieces[at].bytes);
        sl_mutex_lock(h->mutex);
        h->done++;
    }
    sl_mutex_unlock(h->mutex);
}

static void signal_worker_quit(void *ctx)
{
    struct offload *o = ctx;

    sl_mutex_lock(o->hashing.mutex);
    o->hashing.quit = true;
    sl_mutex_unlock(o->hashing.mutex);
}

static sl_rc queue_for_hashing(struct offload *o, const struct iovec *slots, size_t bytes,
                               struct sl_err *err)
{
    struct hash_worker *h = &o->hashing;

    if (h->mutex == NULL)
        SL_TRY(sl_mutex_new(&h->mutex, err));
    if (h->thread == NULL)
        SL_TRY(sl_threads_start(1, hash_worker_thread, signal_worker_quit, o, &h->thread, err));
    sl_mutex_lock(h->mutex);
    while (!has_queue_space(h))
        sl_mutex_wait_until(h->mutex, has_queue_space, h, 0);
    size_t at = h->posted % HASHING_PIECES, count = 0;
    for (size_t left = bytes; left > 0; count++) {
        h->pieces[at].slots[count] = slots[count];
        left -= slots[count].iov_len < left ? slots[count].iov_len : left;
    }
    h->pieces[at].bytes = bytes;
    h->posted++;
    sl_mutex_unlock(h->mutex);
    return SL_OK;
}

sl_rc sl_hashing_submit(struct offload *o, const struct iovec *slots, size_t bytes,
                        struct sl_err *err)
{
    if (bytes >= HASHING_BYTES_MIN && !o->args->one_thread)
        return queue_for_hashing(o, slots, bytes, err);
    sl_hashing_wait(o, UINT64_MAX);
    hash_file_data(o, slots, bytes);
    return SL_OK;
}

void sl_hashing_wait(struct offload *o, uint64_t count)
{
    struct hash_worker *h = &o->hashing;
    const struct wait_target target = { h, count };

    if (h->mutex == NULL)
        return;
    sl_mutex_lock(h->mutex);
    while (!is_target_hashed(&target))
        sl_mutex_wait_until(h->mutex, is_target_hashed, &target, 0);
    sl_mutex_unlock(h->mutex);
}

void sl_hashing_stop_worker(struct offload *o)
{
    struct hash_worker *h = &o->hashing;

    if (h->thread != NULL)
        signal_worker_quit(o);
    sl_threads_join(h->thread);
    sl_mutex_free(h->mutex);
    *h = (struct hash_worker){ 0 };
}
