/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and verifies one object at one keeper, moving on to the next attempt's name if a name is
 * occupied by wrong data.
 */
#include "transfer/put.h"
#include "transfer/samples.h"

#include <stdlib.h>

/* Nobody else can derive our object names. If a name holds different or unreadable bytes, the
 * keeper or its disk has altered the object. */
sl_rc sl_put_and_verify(struct sl_keeper *k, struct sl_put_args *args, enum sl_copy_state *ret,
                        struct sl_err *err)
{
    enum sl_proof proof = SL_PROOF_NONE;

    for (uint32_t attempt = 1;; attempt++) {
        sl_rc rc = args->is_new_shard
                       ? sl_keeper_put_new_shard(k, &args->name, args->pieces, args->count,
                                                 args->defer_sync, err)
                       : sl_keeper_put(k, &args->name, args->pieces, args->count, err);
        bool name_unusable = rc == SL_E_REFUSED;
        if (rc == SL_OK && args->skip_verify) {
            *ret = SL_COPY_CACHED;
            return SL_OK;
        }
        if (rc == SL_OK) {
            if (args->on_uploaded != NULL)
                args->on_uploaded(args->ctx);
            rc = sl_keeper_verify(k, &args->name, args->pieces, args->count, args->scratch, &proof,
                                  err);
            name_unusable = rc == SL_E_BROKEN || rc == SL_E_SYSTEM;
        }
        if (rc == SL_OK)
            *ret = sl_copy_state_from_proof(proof);
        if (!name_unusable || args->name_key == NULL || attempt == SL_ATTEMPTS_MAX)
            return rc;
        sl_object_derive_name(args->name_key, args->name.kind, args->keeper, args->number,
                              args->shard, attempt, &args->name);
        if (args->on_renamed != NULL)
            args->on_renamed(args->ctx, &args->name);
        if (rc == SL_E_SYSTEM)
            return rc;
    }
}

sl_rc sl_put_sampled(const struct sl_vault *v, size_t keeper_index, struct sl_keeper *k,
                     struct sl_put_args *args, enum sl_copy_state *ret, struct sl_err *err)
{
    SL_TRY(sl_samples_prepare_write(v, keeper_index, k, &args->name, err));
    SL_TRY(sl_put_and_verify(k, args, ret, err));
    if (*ret == SL_COPY_VERIFIED)
        sl_samples_add_written(v, keeper_index, &args->name, args->pieces, args->count);
    return SL_OK;
}

struct sl_put_buffer *sl_put_buffer_new(void)
{
    return aligned_alloc(SL_KEEPER_SCRATCH_ALIGN, sizeof(struct sl_put_buffer));
}

sl_rc sl_put_move_from_spool(struct sl_spool *s, struct sl_keeper *k, const struct sl_id *keeper,
                             const struct sl_object *name, struct sl_put_buffer *buffer,
                             enum sl_copy_state *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    struct sl_view bytes;
    struct sl_id group;

    *ret = SL_COPY_SPOOLED;
    sl_rc rc =
        sl_spool_read_and_verify(s, keeper, false, name, buffer->object, &bytes, &group, &cause);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    struct sl_put_args args = { .name = *name,
                                .pieces = &bytes,
                                .count = 1,
                                .scratch = { buffer->scratch, sizeof buffer->scratch } };
    SL_TRY(sl_put_and_verify(k, &args, ret, err));
    return *ret == SL_COPY_ACCEPTED
               ? sl_spool_move_to_unverified(s, &group, keeper, name, &bytes, 1, err)
               : sl_spool_dequeue(s, *ret, &group, keeper, name, err);
}
