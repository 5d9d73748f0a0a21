/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores one rebuilt shard or entry (REPAIR-6). Unlike sl_put(), it expects occupied names, and
 * looks at each before it uploads. That also distinguishes a keeper that refuses this home from one
 * whose names are used up. A keeper's failure never ends the run (REPAIR-9).
 */
#include "audit/repair_run.h"
#include "base/message.h"

/* Returns SL_E_BROKEN if the name holds something else, so that the next one must be tried. */
static sl_rc store_as(struct sl_keeper *k, const struct sl_object *name, struct sl_view bytes,
                      struct sl_pages scratch, enum sl_held *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };
    sl_rc put = SL_OK;
    bool occupied = false;

    sl_rc rc = sl_keeper_holds(k, name, &occupied, err);
    if (sl_held_of(rc) == SL_HELD_UNHEARD)
        return rc;
    if (rc != SL_E_SYSTEM && !occupied) /* SL_E_SYSTEM: a bad sector has this name */
        put = sl_keeper_put(k, name, &bytes, 1, err);
    if (put != SL_OK && put != SL_E_REFUSED)
        return put;
    /* Another home may have stored the same shard a moment ago. */
    rc = sl_prove_held(k, name, bytes, scratch, ret, &why);
    if (rc == SL_OK || (rc == SL_E_MISSING && put == SL_E_REFUSED))
        return rc == SL_OK ? SL_OK : put;
    if (rc == SL_E_MISSING)
        return sl_fail(err, SL_E_SYSTEM,
                       _("the keeper accepted a file, but does not have it when asked for it, so "
                         "the file does not count as stored"));
    return sl_fail(err, sl_held_of(rc) == SL_HELD_UNHEARD ? rc : SL_E_BROKEN, "%s", why.text);
}

static sl_rc store(struct care *c, struct hands *h, size_t place, const struct repair_object *o,
                   enum sl_held *ret, struct sl_err *err)
{
    const struct sl_view bytes = { h->other, sl_object_bytes(o->kind) };
    const struct sl_pages scratch = { h->other + c->made * SL_FULL_BYTES, SL_KEEPER_SCRATCH };
    sl_rc rc = SL_E_BROKEN;

    if (sl_care_reach(c, h, place, err) != SL_OK)
        return SL_E_RETRY;
    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX && rc == SL_E_BROKEN; i++) {
        struct sl_object name;
        sl_object_by_wrapped(o->names, o->kind, &c->in->vault->keepers[place].id, o->number,
                             o->shard, (o->first_attempt + i) % SL_ATTEMPTS_MAX, &name);
        rc = store_as(h->keepers[place], &name, bytes, scratch, ret, err);
    }
    return rc;
}

sl_rc sl_repair_store(struct repair *r, struct hands *h, size_t place,
                      const struct repair_object *o, enum sl_held *ret, struct sl_err *err)
{
    struct sl_repaired_keeper *k = &r->ret->keepers[place];
    const uint32_t bit = 1u << place;
    struct sl_err why = { 0 };

    const sl_rc rc = store(&r->care, h, place, o, ret, &why);
    if (r->care.in->vault->net.connections > 0) /* another keeper's turn to connect */
        sl_hands_give(r->care.ready, place, SL_TAKE(h->keepers[place]));
    if (rc == SL_OK)
        return SL_OK;
    SL_TRY(sl_reporter_go_on(r->care.in->voice, err));
    *ret = SL_HELD_LACKS;
    if (rc == SL_E_BROKEN) { /* other objects still have free names */
        __atomic_fetch_or(&r->names_used, o->untrusted ? 0 : bit, __ATOMIC_RELAXED);
    } else if ((__atomic_fetch_or(&r->blocked, bit, __ATOMIC_RELAXED) & bit) == 0) {
        sl_first_line(k->trouble, sizeof k->trouble, why.text);
        if (sl_held_of(rc) == SL_HELD_UNHEARD)
            __atomic_fetch_or(&r->away, bit, __ATOMIC_RELAXED);
        else
            k->obstacle = rc == SL_E_REFUSED ? SL_OBSTACLE_CREDENTIALS : SL_OBSTACLE_STORAGE;
    }
    return SL_OK;
}
