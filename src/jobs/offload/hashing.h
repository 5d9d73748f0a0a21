/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hashes file content in a worker thread while the reader continues, because reading and hashing in
 * one thread would be the slowest stage on two cores. The worker hashes in file order, directly
 * from the pack's memory, so code that needs a digest or modifies the pack (encrypt.c) must wait
 * for it first. The reader hashes short pieces itself, which is cheaper than queueing them.
 */
#pragma once

#include "pack/pack.h"
#include "pipeline/threads.h"

struct offload;

#define HASHING_PIECES    8u           /* maximum number of queued pieces */
#define HASHING_BYTES_MIN (256u << 10) /* shorter pieces are not queued */

struct hash_worker {
    struct sl_mutex *mutex; /* NULL until the first piece is queued */
    struct sl_threads *thread;
    bool quit;
    uint64_t posted, done; /* piece counts, guarded by `mutex`; only the reader posts */
    struct {
        struct iovec iovecs[SL_PACK_IOVECS_MAX];
        size_t bytes;    /* length, starting at the first iovec */
        uint8_t *digest; /* receives the file's SHA-256 up to here; or NULL */
    } pieces[HASHING_PIECES];
};

/* Hashes `bytes` bytes of the current file, which fill `iovecs` in order. The memory must not
 * change until sl_hashing_wait_for_pieces(). Returns SL_E_SYSTEM if the thread cannot be
 * started. */
sl_rc sl_hashing_submit(struct offload *o, const struct iovec *iovecs, size_t bytes,
                        struct sl_err *err);
/* Has the SHA-256 of the current file, as far as it was submitted, written to `to`. The request
 * counts as a piece, so that the reader need not wait for the worker. */
void sl_hashing_request_digest(struct offload *o, uint8_t to[SL_SHA256_BYTES]);
/* Waits until the first `piece_count` pieces are hashed. The reader passes UINT64_MAX to wait for
 * all. */
void sl_hashing_wait_for_pieces(struct offload *o, uint64_t piece_count);
/* Waits for all pieces and stops the worker thread. */
void sl_hashing_stop_worker(struct offload *o);
