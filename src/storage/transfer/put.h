/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores one object at one keeper, then verifies it against the local bytes. Wrong data under the
 * object's name cannot be deleted, so the next attempt's name is used instead; readers try all the
 * names. Every operation that stores something at a keeper uses this.
 */
#pragma once

#include "keeper/keeper.h"
#include "transfer/spool.h"

struct sl_put_args {
    struct sl_object name;        /* in: the first attempt's name; out: the name last used */
    const struct sl_view *pieces; /* its bytes, to be concatenated */
    size_t count;
    struct sl_aligned_memory scratch;
    bool is_new_shard, defer_sync; /* see sl_keeper_put_new_shard() */
    bool skip_verify; /* the caller reads it back later; the result is SL_COPY_CACHED */
    /* Used to derive the names of later attempts. `name_key` is NULL if the session's keys are
     * gone, so that no other name can be derived. */
    const struct sl_name_key *name_key;
    const struct sl_id *keeper;
    uint64_t number;
    uint8_t shard;
    /* called on each change of name; may be NULL */
    void (*on_renamed)(void *ctx, const struct sl_object *name);
    void (*on_uploaded)(void *ctx); /* called between upload and verification; may be NULL */
    void *ctx;
};

/* On success *ret is SL_COPY_VERIFIED, SL_COPY_CACHED or SL_COPY_ACCEPTED.
 *   - SL_E_REFUSED, SL_E_BROKEN: every name is occupied by different data.
 *   - SL_E_SYSTEM: the keeper's disk has a problem; retry later with the name left in `args`.
 *   - SL_E_RETRY: the keeper is unreachable. */
sl_rc sl_put_and_verify(struct sl_keeper *k, struct sl_put_args *args, enum sl_copy_state *ret,
                        struct sl_err *err);

/* The same for one of the vault's keepers, in a command that rereads its samples (samples.h). */
sl_rc sl_put_sampled(const struct sl_vault *v, size_t keeper_index, struct sl_keeper *k,
                     struct sl_put_args *args, enum sl_copy_state *ret, struct sl_err *err);

/* Sends one spooled object: stores it, verifies it, and removes it from the queue. *ret is as for
 * sl_put_and_verify(), or SL_COPY_SPOOLED with SL_OK if another command has sent it meanwhile.
 * After a failure the object stays in the spool. */
struct sl_put_buffer { /* allocate with sl_put_buffer_new(), release with free() */
    _Alignas(SL_KEEPER_SCRATCH_ALIGN) uint8_t scratch[SL_KEEPER_SCRATCH_BYTES];
    uint8_t object[SL_SPOOL_BUFFER_BYTES];
};
struct sl_put_buffer *sl_put_buffer_new(void);
sl_rc sl_put_move_from_spool(struct sl_spool *s, struct sl_keeper *k, const struct sl_id *keeper,
                             const struct sl_object *name, struct sl_put_buffer *buffer,
                             enum sl_copy_state *ret, struct sl_err *err);

static inline enum sl_copy_state sl_copy_state_from_proof(enum sl_proof proof)
{
    return proof == SL_PROOF_NONE          ? SL_COPY_ACCEPTED
           : sl_proof_is_sufficient(proof) ? SL_COPY_VERIFIED
                                           : SL_COPY_CACHED;
}
