/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A sorted set of object names, and a listing of a keeper that checks each object's length.
 */
#include "keeper/object_names.h"

#include <stdlib.h>
#include <string.h>

sl_rc sl_object_names_add(struct sl_object_names *n, const uint8_t name[SL_NAME_BYTES],
                          struct sl_err *err)
{
    void *at = n->at;

    SL_TRY(sl_array_grow(&at, n->count, &n->capacity, sizeof *n->at, err));
    n->at = at;
    memcpy(n->at[n->count++], name, SL_NAME_BYTES);
    return SL_OK;
}

void sl_object_names_sort(struct sl_object_names *n)
{
    sl_prefix_index_sort(&n->prefix_index, n->at, n->count, sizeof *n->at);
}

size_t sl_object_names_index_of(const struct sl_object_names *n, const uint8_t name[SL_NAME_BYTES])
{
    uint8_t(*at)[SL_NAME_BYTES] =
        sl_prefix_index_find(&n->prefix_index, n->at, n->count, sizeof *n->at, name);

    return at != NULL ? (size_t)(at - n->at) : n->count;
}

bool sl_object_names_contain(const struct sl_object_names *n, const uint8_t name[SL_NAME_BYTES])
{
    return sl_object_names_index_of(n, name) < n->count;
}

void sl_object_names_clear(struct sl_object_names *n)
{
    free(n->at);
    sl_prefix_index_clear(&n->prefix_index);
    *n = (struct sl_object_names){ 0 };
}

/* ---- listing a keeper ---- */

struct listing {
    sl_object_names_fn *each;
    void *ctx;
    struct sl_object_names unknown_size; /* objects that the keeper listed without a length */
};

static sl_rc on_listed_object(void *ctx, const struct sl_object *name, uint64_t bytes,
                              struct sl_err *err)
{
    struct listing *l = ctx;

    if (bytes == UINT64_MAX)
        return sl_object_names_add(&l->unknown_size, name->name, err);
    return l->each(l->ctx, name, bytes == sl_object_bytes(name->kind), err);
}

/* Queries each object that was listed without a length. If a truncated object counted as complete,
 * a card could wrongly be declared safe to format. */
static sl_rc report_unsized_objects(struct sl_keeper *k, enum sl_object_kind kind,
                                    struct listing *l, struct sl_err *err)
{
    for (size_t i = 0; i < l->unknown_size.count; i++) {
        struct sl_object o = { .kind = kind };
        bool complete = false;
        memcpy(o.name, l->unknown_size.at[i], sizeof o.name);
        SL_TRY(sl_keeper_has_object(k, &o, &complete, err));
        SL_TRY(l->each(l->ctx, &o, complete, err));
    }
    return SL_OK;
}

sl_rc sl_object_names_list_checked(struct sl_keeper *k, enum sl_object_kind kind,
                                   sl_object_names_fn *each, void *ctx, struct sl_err *err)
{
    struct listing l = { .each = each, .ctx = ctx };

    sl_rc rc = sl_keeper_list(k, kind, on_listed_object, &l, NULL, err);
    if (rc == SL_OK)
        rc = report_unsized_objects(k, kind, &l, err);
    sl_object_names_clear(&l.unknown_size);
    return rc;
}
