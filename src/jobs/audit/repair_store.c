/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores one rebuilt shard or entry (REPAIR-6). Unlike sl_put_and_verify(), it expects occupied
 * names, and looks at each before it uploads. That also distinguishes a keeper that refuses this
 * home from one whose names are used up. A keeper's failure never ends the run (REPAIR-9).
 */
#include "audit/repair_run.h"
#include "base/message.h"
#include "transfer/samples.h"

/* Returns SL_E_BROKEN if the name holds something else, so that the next one must be tried. */
static sl_rc store_under_name(struct sl_keeper *k, const struct sl_object *name,
                              struct sl_view bytes, struct sl_aligned_memory scratch,
                              enum sl_copy_state *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    sl_rc put_rc = SL_OK;
    bool occupied = false;

    sl_rc rc = sl_keeper_has_object(k, name, &occupied, err);
    if (sl_copy_state_from_error(rc) == SL_COPY_UNREACHABLE)
        return rc;
    /* SL_E_SYSTEM means that an unreadable file (a bad sector) already has this name. */
    if (rc != SL_E_SYSTEM && !occupied)
        put_rc = sl_keeper_put(k, name, &bytes, 1, err);
    if (put_rc != SL_OK && put_rc != SL_E_REFUSED)
        return put_rc;
    /* Verify even after a refusal, because another home may have stored the same shard a moment
     * ago. */
    rc = sl_fetch_verify_object(k, name, bytes, scratch, ret, &cause);
    if (rc == SL_OK || (rc == SL_E_MISSING && put_rc == SL_E_REFUSED))
        return rc == SL_OK ? SL_OK : put_rc;
    if (rc == SL_E_MISSING)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("copy-differs"),
            _("the keeper accepted a file, but does not have it when asked for it, so "
              "the file does not count as stored"));
    return sl_fail_from(err, sl_copy_state_from_error(rc) == SL_COPY_UNREACHABLE ? rc : SL_E_BROKEN,
                        &cause);
}

sl_rc sl_repair_store_under_free_name(struct audit *audit, struct audit_worker *worker,
                                      size_t keeper_index, const struct repair_object *o,
                                      enum sl_copy_state *ret, struct sl_err *err)
{
    const struct sl_view bytes = { worker->shard_buffer, sl_object_bytes(o->kind) };
    const struct sl_aligned_memory scratch = {
        worker->shard_buffer + audit->buffers_per_worker * SL_SHARD_BYTES, SL_KEEPER_SCRATCH_BYTES
    };
    sl_rc rc = SL_E_BROKEN;

    if (sl_audit_connect_worker_to_keeper(audit, worker, keeper_index, err) != SL_OK)
        return SL_E_RETRY;
    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX && rc == SL_E_BROKEN; i++) {
        struct sl_object name;
        sl_object_derive_name_wrapped(o->name_key, o->kind,
                                      &audit->args->vault->keepers[keeper_index].id, o->number,
                                      o->shard, (o->first_attempt + i) % SL_ATTEMPTS_MAX, &name);
        SL_TRY(sl_samples_prepare_write(audit->args->vault, keeper_index,
                                        worker->keepers[keeper_index], &name, err));
        rc = store_under_name(worker->keepers[keeper_index], &name, bytes, scratch, ret, err);
        if (rc == SL_OK && *ret == SL_COPY_VERIFIED)
            sl_samples_add_written(audit->args->vault, keeper_index, &name, &bytes, 1);
    }
    return rc;
}

sl_rc sl_repair_store_object(struct repair *r, struct audit_worker *worker, size_t keeper_index,
                             const struct repair_object *o, enum sl_copy_state *ret,
                             struct sl_err *err)
{
    struct sl_repaired_keeper *k = &r->ret->keepers[keeper_index];
    const uint32_t bit = 1u << keeper_index;
    struct sl_err cause = { 0 };

    const sl_rc rc =
        sl_repair_store_under_free_name(&r->audit, worker, keeper_index, o, ret, &cause);
    /* Connections are limited, so release this one for another keeper. */
    if (r->audit.args->vault->net.connections > 0)
        sl_handle_pool_release(r->audit.pool, keeper_index, SL_TAKE(worker->keepers[keeper_index]));
    if (rc == SL_OK)
        return SL_OK;
    SL_TRY(sl_reporter_check_cancelled(r->audit.args->reporter, err));
    *ret = SL_COPY_MISSING;
    /* All names of this object are used. Other objects can still be stored at the keeper. */
    if (rc == SL_E_BROKEN) {
        __atomic_fetch_or(&r->out_of_names, o->untrusted ? 0 : bit, __ATOMIC_RELAXED);
    } else if ((__atomic_fetch_or(&r->blocked, bit, __ATOMIC_RELAXED) & bit) == 0) {
        if (k->trouble[0] == '\0')
            SL_SET_FIRST_LINE(k->trouble, &cause);
        if (sl_copy_state_from_error(rc) == SL_COPY_UNREACHABLE)
            __atomic_fetch_or(&r->unreachable, bit, __ATOMIC_RELAXED);
        else
            k->obstacle = rc == SL_E_REFUSED ? SL_OBSTACLE_CREDENTIALS : SL_OBSTACLE_STORAGE;
    }
    return SL_OK;
}
