/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the packing lists of one roll, and puts its parts in order.
 */
#include "update/roll_parts.h"

#include <stdlib.h>

struct reader {
    struct sl_packing_lists *lists;
    struct sl_roll_parts *parts;
    const struct sl_id *folder; /* NULL: the top folder */
};

static sl_rc append_part(struct sl_roll_parts *parts, const struct sl_listed_part *part,
                         struct sl_err *err)
{
    SL_TRY(sl_array_grow((void **)&parts->at, parts->count, &parts->capacity, sizeof *part, err));
    parts->at[parts->count++] = *part;
    return SL_OK;
}

static sl_rc read_part(void *ctx, const struct sl_id *id, struct sl_err *err)
{
    const struct reader *r = ctx;
    struct sl_packing_list list;

    r->parts->lists++;
    if (sl_packing_lists_load(r->lists, id, &list, &r->parts->list_error) != SL_OK) {
        r->parts->damaged++;
        return SL_OK;
    }
    const struct sl_listed_part part = {
        .id = *id,
        .folder = r->folder != NULL ? *r->folder : sl_packing_lists_folder_of(r->lists, &list.roll),
        .run = list.run,
        .number = list.part,
        .pack_count = list.pack_count,
        .is_last = list.is_last,
        .is_in_top = r->folder == NULL
    };
    return append_part(r->parts, &part, err);
}

static sl_rc read_folder(struct reader r, struct sl_err *err)
{
    sl_packing_lists_select(r.lists, r.folder);
    return sl_packing_lists_each_committed_id(r.lists, read_part, &r, err);
}

sl_rc sl_roll_parts_read_top(struct sl_packing_lists *lists, struct sl_roll_parts *ret,
                             struct sl_err *err)
{
    return read_folder((struct reader){ lists, ret, NULL }, err);
}

/* A run of proxy clips that starts again repeats part numbers. Its parts come after the earlier
 * ones, so that no pack changes its index. */
static int compare_parts(const void *left, const void *right)
{
    const struct sl_listed_part *a = left, *b = right;

    if (a->run != b->run)
        return a->run < b->run ? -1 : 1;
    return (a->number > b->number) - (a->number < b->number);
}

sl_rc sl_roll_parts_read(struct sl_packing_lists *lists, const struct sl_id *folder,
                         const struct sl_roll_parts *top, struct sl_roll_parts *ret,
                         struct sl_err *err)
{
    SL_TRY(read_folder((struct reader){ lists, ret, folder }, err));
    for (size_t i = 0; i < top->count; i++)
        if (sl_id_equal(&top->at[i].folder, folder))
            SL_TRY(append_part(ret, &top->at[i], err));
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, compare_parts);
    for (size_t i = 0; i < ret->count; i++) {
        struct sl_listed_part *part = &ret->at[i];
        ret->has_gaps |= part->number > (i == 0 ? 0 : ret->at[i - 1].number + 1);
        ret->is_finished = part->is_last;
        part->first_pack = ret->packs;
        ret->packs += ret->has_gaps ? 0 : part->pack_count;
    }
    return SL_OK;
}

static sl_rc add_uncommitted_part(void *ctx, const struct sl_id *id, struct sl_err *err)
{
    const struct reader *r = ctx;
    const struct sl_listed_part part = { .id = *id, .folder = *r->folder, .is_uncommitted = true };

    return append_part(r->parts, &part, err);
}

sl_rc sl_roll_parts_add_uncommitted(struct sl_packing_lists *lists, const struct sl_id *folder,
                                    struct sl_roll_parts *parts, struct sl_err *err)
{
    struct reader r = { lists, parts, folder };

    sl_packing_lists_select(lists, folder);
    return sl_packing_lists_each_uncommitted_id(lists, add_uncommitted_part, &r, err);
}

void sl_roll_parts_clear(struct sl_roll_parts *parts)
{
    free(parts->at);
    *parts = (struct sl_roll_parts){ 0 };
}

const struct sl_listed_part *sl_roll_parts_find(const struct sl_roll_parts *parts,
                                                const struct sl_id *id)
{
    for (size_t i = 0; i < parts->count; i++)
        if (sl_id_equal(&parts->at[i].id, id))
            return &parts->at[i];
    return NULL;
}

const struct sl_listed_part *sl_roll_parts_find_pack(const struct sl_roll_parts *parts,
                                                     uint64_t pack)
{
    size_t low = 0, high = parts->count;

    while (high - low > 1) {
        const size_t middle = low + (high - low) / 2;
        if (parts->at[middle].first_pack <= pack)
            low = middle;
        else
            high = middle;
    }
    return &parts->at[low];
}

sl_rc sl_roll_parts_load_list(struct sl_packing_lists *lists, const struct sl_listed_part *part,
                              struct sl_packing_list *ret, struct sl_err *err)
{
    sl_packing_lists_select(lists, part->is_in_top ? NULL : &part->folder);
    const sl_rc rc = part->is_uncommitted
                         ? sl_packing_lists_load_uncommitted(lists, &part->id, ret, err)
                         : sl_packing_lists_load(lists, &part->id, ret, err);
    sl_packing_lists_select(lists, &part->folder);
    return rc;
}

bool sl_roll_parts_find_column(const struct sl_packing_list *list, const struct sl_id *keeper,
                               size_t *ret)
{
    for (size_t i = 0; i < list->keeper_count; i++) {
        if (sl_id_equal(&list->keepers[i], keeper)) {
            *ret = i;
            return true;
        }
    }
    return false;
}
