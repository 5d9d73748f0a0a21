/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores one object at one keeper, then verifies it against the local bytes. Wrong data under the
 * object's name cannot be deleted, so the next attempt's name is used instead; readers try all the
 * names. Every operation that stores something at a keeper uses this.
 */
#pragma once

#include "keeper/keeper.h"
#include "transfer/spool.h"

struct sl_putting {
    struct sl_object name;        /* in: the first attempt's name; out: the name last used */
    const struct sl_view *pieces; /* its bytes, to be concatenated */
    size_t count;
    struct sl_pages scratch;
    /* Used to derive the names of later attempts. `names` is NULL if the session's keys are gone,
     * so that no other name can be derived. */
    const struct sl_name_key *names;
    const struct sl_id *keeper;
    uint64_t number;
    uint8_t shard;
    /* called on each change of name; may be NULL */
    void (*renamed)(void *who, const struct sl_object *name);
    void (*landed)(void *who); /* called between upload and verification; may be NULL */
    void *who;
};

/* On success *ret is SL_HELD_PROVED, _MEMORY or _TAKEN.
 *   - SL_E_REFUSED, SL_E_BROKEN: every name is occupied by different data.
 *   - SL_E_SYSTEM: the keeper's disk has a problem; retry later with the name left in `p`.
 *   - SL_E_RETRY: the keeper is unreachable. */
sl_rc sl_put(struct sl_keeper *k, struct sl_putting *p, enum sl_held *ret, struct sl_err *err);

/* Sends one spooled object: stores it, verifies it, and removes it from the queue. *ret is as for
 * sl_put(), or SL_HELD_WAITS with SL_OK if another command has sent it meanwhile. After a failure
 * the object stays in the spool. */
struct sl_push_room { /* allocate with sl_push_room_new(), release with free() */
    _Alignas(SL_KEEPER_SCRATCH_ALIGN) uint8_t scratch[SL_KEEPER_SCRATCH];
    uint8_t object[SL_SPOOL_ROOM];
};
struct sl_push_room *sl_push_room_new(void);
sl_rc sl_push(struct sl_spool *s, struct sl_keeper *k, const struct sl_id *keeper,
              const struct sl_object *name, struct sl_push_room *room, enum sl_held *ret,
              struct sl_err *err);

static inline enum sl_held sl_held_by(enum sl_proof proof)
{
    return proof == SL_PROOF_NONE   ? SL_HELD_TAKEN
           : sl_proof_counts(proof) ? SL_HELD_PROVED
                                    : SL_HELD_MEMORY;
}
