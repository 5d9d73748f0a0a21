/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and verifies one object at one keeper, moving on to the next attempt's name if a name is
 * occupied by wrong data.
 */
#include "transfer/put.h"

#include <stdlib.h>

/* Nobody else can know our names: where other bytes stand there, or none that can be read, the
 * keeper altered them or its disk did. */
sl_rc sl_put(struct sl_keeper *k, struct sl_putting *p, enum sl_held *ret, struct sl_err *err)
{
    enum sl_proof proof = SL_PROOF_NONE;

    for (uint32_t attempt = 1;; attempt++) {
        sl_rc rc = sl_keeper_put(k, &p->name, p->pieces, p->count, err);
        bool spoilt = rc == SL_E_REFUSED;
        if (rc == SL_OK) {
            if (p->landed != NULL)
                p->landed(p->who);
            rc = sl_keeper_prove(k, &p->name, p->pieces, p->count, p->scratch, &proof, err);
            spoilt = rc == SL_E_BROKEN || rc == SL_E_SYSTEM;
        }
        if (rc == SL_OK)
            *ret = sl_held_by(proof);
        if (!spoilt || p->names == NULL || attempt == SL_ATTEMPTS_MAX)
            return rc;
        sl_object_of(p->names, p->name.kind, p->keeper, p->number, p->shard, attempt, &p->name);
        if (p->renamed != NULL)
            p->renamed(p->who, &p->name);
        if (rc == SL_E_SYSTEM)
            return rc;
    }
}

struct sl_push_room *sl_push_room_new(void)
{
    return aligned_alloc(SL_KEEPER_SCRATCH_ALIGN, sizeof(struct sl_push_room));
}

sl_rc sl_push(struct sl_spool *s, struct sl_keeper *k, const struct sl_id *keeper,
              const struct sl_object *name, struct sl_push_room *room, enum sl_held *ret,
              struct sl_err *err)
{
    struct sl_err why = { 0 };
    struct sl_view bytes;
    struct sl_id group;

    *ret = SL_HELD_WAITS;
    sl_rc rc = sl_spool_get(s, keeper, false, name, room->object, &bytes, &group, &why);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    struct sl_putting p = { .name = *name,
                            .pieces = &bytes,
                            .count = 1,
                            .scratch = { room->scratch, sizeof room->scratch } };
    SL_TRY(sl_put(k, &p, ret, err));
    return *ret == SL_HELD_TAKEN ? sl_spool_took(s, &group, keeper, name, &bytes, 1, err)
                                 : sl_spool_leave(s, *ret, &group, keeper, name, err);
}
