/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the catalogue's objects and parcels in memory, and finds an object by its name.
 */
#include "receive/catalogue.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"

void sl_catalogue_init(struct sl_catalogue *ret)
{
    *ret = (struct sl_catalogue){ 0 };
    ret->by_name = sl_hash_index_new(&ret->pager);
}

void sl_catalogue_clear(struct sl_catalogue *c)
{
    for (size_t i = 0; i < c->parcel_count; i++) {
        free(c->parcels[i].objects);
        free(c->parcels[i].path);
    }
    for (size_t i = 0; i < c->unread_count; i++)
        free(c->unread[i].path);
    free(c->unread);
    free(c->parcels);
    free(c->objects);
    sl_hash_index_clear(&c->by_name);
    sl_pager_clear(&c->pager);
    *c = (struct sl_catalogue){ 0 };
}

static sl_rc fail_if_catalogue_full(size_t count, struct sl_err *err)
{
    if (count < SL_CATALOGUE_ROWS_MAX)
        return SL_OK;
    return sl_fail(err, SL_E_SYSTEM, _("one folder cannot receive more than %u encrypted files"),
                   SL_CATALOGUE_ROWS_MAX);
}

struct sl_catalogue_object *sl_catalogue_find_object(const struct sl_catalogue *c,
                                                     const struct sl_id *keeper,
                                                     const struct sl_object *name)
{
    struct sl_hash_index_lookup lookup =
        sl_hash_index_begin_lookup(&c->by_name, sl_hash_index_make_key(name->name));

    for (size_t i = 0; sl_hash_index_next_candidate(&lookup, &i);) {
        struct sl_catalogue_object *o = &c->objects[i];
        if (o->name.kind == name->kind && sl_id_equal(&o->keeper, keeper) &&
            memcmp(o->name.name, name->name, sizeof name->name) == 0)
            return o;
    }
    return NULL;
}

sl_rc sl_catalogue_find_or_add_object(struct sl_catalogue *c, const struct sl_id *keeper,
                                      const struct sl_object *name, uint32_t *ret,
                                      struct sl_err *err)
{
    const struct sl_catalogue_object *known = sl_catalogue_find_object(c, keeper, name);
    const struct sl_catalogue_object added = { .keeper = *keeper, .name = *name };
    void *objects = c->objects;

    if (known != NULL) {
        *ret = (uint32_t)(known - c->objects);
        return SL_OK;
    }
    SL_TRY(fail_if_catalogue_full(c->object_count, err));
    SL_TRY(sl_array_grow(&objects, c->object_count, &c->object_capacity, sizeof added, err));
    c->objects = objects;
    c->objects[c->object_count] = added;
    SL_TRY(sl_hash_index_add(&c->by_name, sl_hash_index_make_key(added.name.name), c->object_count,
                             err));
    *ret = (uint32_t)c->object_count++;
    return SL_OK;
}

sl_rc sl_catalogue_add_parcel(struct sl_catalogue *c, const struct sl_parcel_head *head,
                              size_t capacity, struct sl_err *err)
{
    struct sl_catalogue_parcel added = { .head = *head };
    void *parcels = c->parcels;

    SL_TRY(fail_if_catalogue_full(c->parcel_count, err));
    SL_TRY(sl_array_grow(&parcels, c->parcel_count, &c->parcel_capacity, sizeof added, err));
    c->parcels = parcels;
    added.objects = calloc(capacity + 1, sizeof *added.objects);
    if (added.objects == NULL)
        return sl_fail_memory(err);
    c->parcels[c->parcel_count++] = added;
    return SL_OK;
}

sl_rc sl_catalogue_add_unread(struct sl_catalogue *c, const char *path,
                              struct sl_catalogue_unread unread, struct sl_err *err)
{
    void *all = c->unread;

    SL_TRY(fail_if_catalogue_full(c->unread_count, err));
    SL_TRY(sl_array_grow(&all, c->unread_count, &c->unread_capacity, sizeof unread, err));
    c->unread = all;
    unread.path = strdup(path);
    c->unread[c->unread_count++] = unread;
    return sl_check_alloc(unread.path, err);
}

static int compare_parcels(const void *a, const void *b)
{
    const struct sl_catalogue_parcel *x = a, *y = b;
    const int by_series = memcmp(&x->head.series, &y->head.series, sizeof x->head.series);

    if (by_series != 0)
        return by_series;
    if (x->head.number != y->head.number)
        return x->head.number < y->head.number ? -1 : 1;
    if (x->label_damaged != y->label_damaged)
        return x->label_damaged ? 1 : -1;
    if (x->was_complete != y->was_complete)
        return x->was_complete ? -1 : 1;
    if (x->object_count != y->object_count)
        return x->object_count > y->object_count ? -1 : 1;
    /* A parcel that was sent again corrects the label that an earlier run recorded. */
    return (x->path == NULL) - (y->path == NULL);
}

void sl_catalogue_sort_parcels(struct sl_catalogue *c)
{
    if (c->parcel_count > 0)
        qsort(c->parcels, c->parcel_count, sizeof *c->parcels, compare_parcels);
}

size_t sl_catalogue_end_of_series(const struct sl_catalogue *c, size_t first)
{
    size_t end = first + 1;

    while (end < c->parcel_count &&
           sl_parcel_series_equal(&c->parcels[end].head.series, &c->parcels[first].head.series))
        end++;
    return end;
}
