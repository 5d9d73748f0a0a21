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

static void hash_file_data(struct offload *o, const struct iovec *iovecs, size_t bytes)
{
    for (size_t done = 0, i = 0; done < bytes; i++) {
        size_t len = iovecs[i].iov_len < bytes - done ? iovecs[i].iov_len : bytes - done;
        struct sl_view piece = { iovecs[i].iov_base, len };
        sl_content_hash_update(o->reader.hash, piece);
        sl_offload_mhl_update_extra_hashes(o, piece);
        done += len;
    }
}

static void write_digest(const struct offload *o, uint8_t to[SL_SHA256_BYTES])
{
    struct sl_content_digest d;

    sl_content_hash_digest(o->reader.hash, &d);
    memcpy(to, d.sha256, sizeof d.sha256);
    sl_wipe(&d, sizeof d);
}

static bool should_wake(const void *ctx)
{
    const struct hash_worker *worker = ctx;

    return worker->done < worker->posted || worker->quit;
}

static bool has_queue_space(const void *ctx)
{
    const struct hash_worker *worker = ctx;

    return worker->posted - worker->done < HASHING_PIECES;
}

struct wait_target {
    const struct hash_worker *worker;
    uint64_t count;
};

static bool are_awaited_pieces_hashed(const void *ctx)
{
    const struct wait_target *target = ctx;

    return target->worker->done == target->worker->posted || target->worker->done >= target->count;
}

static void hash_worker_thread(void *ctx, size_t number)
{
    struct offload *o = ctx;
    struct hash_worker *worker = &o->hashing;

    (void)number;
    sl_threads_mark_cpu_bound();
    sl_mutex_lock(worker->mutex);
    for (;;) {
        while (!should_wake(worker))
            sl_mutex_wait_until(worker->mutex, should_wake, worker, 0);
        if (worker->done == worker->posted)
            break;
        size_t at = worker->done % HASHING_PIECES;
        sl_mutex_unlock(worker->mutex);
        hash_file_data(o, worker->pieces[at].iovecs, worker->pieces[at].bytes);
        if (worker->pieces[at].digest != NULL)
            write_digest(o, worker->pieces[at].digest);
        sl_mutex_lock(worker->mutex);
        worker->done++;
    }
    sl_mutex_unlock(worker->mutex);
}

static void tell_hash_worker_to_quit(void *ctx)
{
    struct offload *o = ctx;

    sl_mutex_lock(o->hashing.mutex);
    o->hashing.quit = true;
    sl_mutex_unlock(o->hashing.mutex);
}

static void post_piece(struct hash_worker *worker, const struct iovec *iovecs, size_t bytes,
                       uint8_t *digest)
{
    sl_mutex_lock(worker->mutex);
    while (!has_queue_space(worker))
        sl_mutex_wait_until(worker->mutex, has_queue_space, worker, 0);
    size_t at = worker->posted % HASHING_PIECES, count = 0;
    for (size_t left = bytes; left > 0; count++) {
        worker->pieces[at].iovecs[count] = iovecs[count];
        left -= iovecs[count].iov_len < left ? iovecs[count].iov_len : left;
    }
    worker->pieces[at].bytes = bytes;
    worker->pieces[at].digest = digest;
    worker->posted++;
    sl_mutex_unlock(worker->mutex);
}

sl_rc sl_hashing_submit(struct offload *o, const struct iovec *iovecs, size_t bytes,
                        struct sl_err *err)
{
    struct hash_worker *worker = &o->hashing;

    if (bytes < HASHING_BYTES_MIN || o->args->one_thread) {
        sl_hashing_wait_for_pieces(o, UINT64_MAX);
        hash_file_data(o, iovecs, bytes);
        return SL_OK;
    }
    if (worker->mutex == NULL)
        SL_TRY(sl_mutex_new(&worker->mutex, err));
    if (worker->thread == NULL)
        SL_TRY(sl_threads_start(1, hash_worker_thread, tell_hash_worker_to_quit, o, &worker->thread,
                                err));
    post_piece(worker, iovecs, bytes, NULL);
    return SL_OK;
}

void sl_hashing_request_digest(struct offload *o, uint8_t to[SL_SHA256_BYTES])
{
    if (o->hashing.thread != NULL)
        post_piece(&o->hashing, NULL, 0, to);
    else
        write_digest(o, to);
}

void sl_hashing_wait_for_pieces(struct offload *o, uint64_t piece_count)
{
    struct hash_worker *worker = &o->hashing;
    const struct wait_target target = { worker, piece_count };

    if (worker->mutex == NULL)
        return;
    sl_mutex_lock(worker->mutex);
    while (!are_awaited_pieces_hashed(&target))
        sl_mutex_wait_until(worker->mutex, are_awaited_pieces_hashed, &target, 0);
    sl_mutex_unlock(worker->mutex);
}

void sl_hashing_stop_worker(struct offload *o)
{
    struct hash_worker *worker = &o->hashing;

    if (worker->thread != NULL)
        tell_hash_worker_to_quit(o);
    sl_threads_join(worker->thread);
    sl_mutex_free(worker->mutex);
    *worker = (struct hash_worker){ 0 };
}
