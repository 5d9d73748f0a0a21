/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A sorted set of object names, and a listing of a keeper that checks each object's length.
 */
#include "keeper/object_names.h"

#include <stdlib.h>
#include <string.h>

sl_rc sl_names_add(struct sl_names *n, const uint8_t name[SL_NAME_BYTES], struct sl_err *err)
{
    void *at = n->at;

    SL_TRY(sl_grow(&at, n->count, &n->room, sizeof *n->at, err));
    n->at = at;
    memcpy(n->at[n->count++], name, SL_NAME_BYTES);
    return SL_OK;
}

void sl_names_sort(struct sl_names *n)
{
    sl_fronts_sort(&n->fronts, n->at, n->count, sizeof *n->at);
}

size_t sl_names_place(const struct sl_names *n, const uint8_t name[SL_NAME_BYTES])
{
    uint8_t(*at)[SL_NAME_BYTES] = sl_fronts_find(&n->fronts, n->at, n->count, sizeof *n->at, name);

    return at != NULL ? (size_t)(at - n->at) : n->count;
}

bool sl_names_have(const struct sl_names *n, const uint8_t name[SL_NAME_BYTES])
{
    return sl_names_place(n, name) < n->count;
}

void sl_names_clear(struct sl_names *n)
{
    free(n->at);
    sl_fronts_clear(&n->fronts);
    *n = (struct sl_names){ 0 };
}

/* ---- out of a list ---- */

struct listing {
    sl_names_one *each;
    void *who;
    struct sl_names unsaid; /* listed without a length */
};

static sl_rc note_name(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    struct listing *l = who;

    if (bytes == UINT64_MAX)
        return sl_names_add(&l->unsaid, name->name, err);
    return l->each(l->who, name, bytes == sl_object_bytes(name->kind), err);
}

/* One by one: a cut object taken for whole could make a card safe that is not. */
static sl_rc ask_for_unsaid(struct sl_keeper *k, enum sl_object_kind kind, struct listing *l,
                            struct sl_err *err)
{
    for (size_t i = 0; i < l->unsaid.count; i++) {
        struct sl_object o = { .kind = kind };
        bool whole = false;
        memcpy(o.name, l->unsaid.at[i], sizeof o.name);
        SL_TRY(sl_keeper_holds(k, &o, &whole, err));
        SL_TRY(l->each(l->who, &o, whole, err));
    }
    return SL_OK;
}

sl_rc sl_names_each(struct sl_keeper *k, enum sl_object_kind kind, sl_names_one *each, void *who,
                    struct sl_err *err)
{
    struct listing l = { .each = each, .who = who };

    sl_rc rc = sl_keeper_list(k, kind, note_name, &l, NULL, err);
    if (rc == SL_OK)
        rc = ask_for_unsaid(k, kind, &l, err);
    sl_names_clear(&l.unsaid);
    return rc;
}
