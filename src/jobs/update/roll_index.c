/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads and saves the index of rolls, and summarises the packing lists that it does not know yet.
 */
#include "update/roll_index.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/sets.h"

/* ---- summarising a roll ---- */

static sl_rc read_top_once(struct sl_roll_index *index, struct sl_err *err)
{
    return index->top.lists > 0 ? SL_OK : sl_roll_parts_read_top(index->lists, &index->top, err);
}

sl_rc sl_roll_index_read_parts(struct sl_roll_index *index, const struct sl_indexed_roll *roll,
                               struct sl_roll_parts *ret, struct sl_err *err)
{
    if (roll->has_top_lists)
        SL_TRY(read_top_once(index, err));
    return sl_roll_parts_read(index->lists, &roll->folder, &index->top, ret, err);
}

static sl_rc count_file(void *ctx, const struct sl_id *, struct sl_err *)
{
    ++*(uint32_t *)ctx;
    return SL_OK;
}

static void add_part_to_copy(struct sl_indexed_copy *copy, const struct sl_packing_list *list,
                             size_t column, uint64_t first_pack, uint64_t packs)
{
    copy->was_given |= (list->absent >> column & 1) == 0;
    memcpy(copy->names.entry, list->entry_names[column], SL_NAME_BYTES);
    for (size_t i = 0; i < list->pack_count; i++) {
        const uint8_t *name = list->shards[i * list->keeper_count + column].name;
        copy->sampled += name[0] < SL_ROLL_INDEX_SAMPLE_PREFIXES;
        for (size_t probe = 0; probe < SL_ROLL_INDEX_PROBES; probe++)
            if ((packs - 1) * probe / (SL_ROLL_INDEX_PROBES - 1) == first_pack + i)
                memcpy(copy->names.probes[probe], name, SL_NAME_BYTES);
    }
}

/* *absent gets the keepers that were away for some part. */
static sl_rc add_parts_to_roll(struct sl_roll_index *index, const struct sl_roll_parts *parts,
                               struct sl_indexed_roll *roll, uint32_t *absent, struct sl_err *err)
{
    const struct sl_vault *v = index->vault;

    for (size_t i = 0; i < v->keeper_count; i++)
        roll->copies[i].sampled = 0;
    for (size_t p = 0; p < parts->count; p++) {
        struct sl_packing_list list;
        SL_TRY(sl_roll_parts_load_list(index->lists, &parts->at[p], &list, err));
        if (p == 0) {
            memcpy(roll->number, list.number, sizeof roll->number);
            roll->id = list.roll;
            roll->order = list.run;
            if (!roll->is_noted) /* The flag may have been cleared since. */
                roll->goes_early = list.goes_early;
        }
        for (size_t i = 0, column = 0; i < v->keeper_count; i++) {
            if (!sl_roll_parts_find_column(&list, &v->keepers[i].id, &column))
                continue;
            add_part_to_copy(&roll->copies[i], &list, column, parts->at[p].first_pack,
                             parts->packs);
            *absent |= (list.absent >> column & 1) << i;
            if (sl_sets_number_of(&v->keepers[i]) != SL_SET_EVERY)
                roll->set = (uint8_t)sl_sets_number_of(&v->keepers[i]);
        }
    }
    return SL_OK;
}

sl_rc sl_roll_index_summarise(struct sl_roll_index *index, struct sl_indexed_roll *roll,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };
    uint32_t absent = 0;

    SL_TRY(sl_roll_index_read_parts(index, roll, &parts, err));
    SL_TRY(add_parts_to_roll(index, &parts, roll, &absent, err));
    for (size_t i = 0; i < index->vault->keeper_count; i++) {
        struct sl_indexed_copy *copy = &roll->copies[i];
        SL_AUTO_CLEAR(buf) supplements = sl_buf_upto(SIZE_MAX / 2);
        SL_TRY(sl_packing_lists_list_supplements(index->lists, &index->vault->keepers[i].id,
                                                 &supplements, err));
        copy->is_pending |= supplements.len > 0;
        copy->is_updatable =
            supplements.len > 0 && (absent >> i & 1) != 0 && parts.is_finished && !parts.has_gaps;
        if (parts.lists > roll->lists) /* Earlier knowledge does not cover the new parts. */
            copy->state = copy->is_updatable ? SL_HOLDING_LACKING : SL_HOLDING_UNKNOWN;
    }
    roll->lists = parts.lists;
    roll->damaged = parts.damaged;
    roll->packs = parts.packs;
    roll->has_gaps = parts.has_gaps;
    roll->is_finished = parts.is_finished;
    return SL_OK;
}

void sl_roll_index_set_state(const struct sl_os *os, const struct sl_vault *v,
                             struct sl_indexed_copy *copy, enum sl_holding state)
{
    struct timespec now = { 0 };

    /* A seized kit must not show when it was used (P1). */
    if (state == SL_HOLDING_VERIFIED && v->journal_identity != NULL)
        (void)os->clock(os->self, &now);
    copy->state = state;
    copy->verified_at = now.tv_sec;
}

/* ---- adding the rolls that the index lacks ---- */

sl_rc sl_roll_index_find_or_add(struct sl_roll_index *index, const struct sl_id *folder,
                                struct sl_indexed_roll **ret, struct sl_err *err)
{
    uint64_t order = 0;

    for (size_t i = 0; i < index->count; i++) {
        if (sl_id_equal(&index->rolls[i].folder, folder)) {
            *ret = &index->rolls[i];
            return SL_OK;
        }
        order = index->rolls[i].order >= order ? index->rolls[i].order + 1 : order;
    }
    SL_TRY(
        sl_array_grow((void **)&index->rolls, index->count, &index->capacity, sizeof **ret, err));
    *ret = &index->rolls[index->count++];
    **ret = (struct sl_indexed_roll){ .folder = *folder, .order = order, .set = 1 };
    return SL_OK;
}

static sl_rc add_folder(void *ctx, const struct sl_id *folder, struct sl_err *err)
{
    struct sl_indexed_roll *roll = NULL;

    return sl_roll_index_find_or_add(ctx, folder, &roll, err);
}

static sl_rc add_rolls_of_top_folder(struct sl_roll_index *index, struct sl_err *err)
{
    SL_TRY(read_top_once(index, err));
    for (size_t i = 0; i < index->top.count; i++) {
        struct sl_indexed_roll *roll = NULL;
        SL_TRY(sl_roll_index_find_or_add(index, &index->top.at[i].folder, &roll, err));
        roll->has_top_lists = true;
    }
    for (size_t i = 0; i < index->count; i++)
        if (index->rolls[i].has_top_lists)
            SL_TRY(sl_roll_index_summarise(index, &index->rolls[i], err));
    index->top_lists = index->top.lists;
    index->top_damaged = index->top.damaged;
    return SL_OK;
}

static int compare_rolls(const void *left, const void *right)
{
    const struct sl_indexed_roll *a = left, *b = right;

    if (a->order != b->order)
        return a->order < b->order ? -1 : 1;
    return memcmp(a->folder.bytes, b->folder.bytes, SL_ID_BYTES);
}

static sl_rc add_new_lists(struct sl_roll_index *index, struct sl_err *err)
{
    uint64_t top_lists = 0;

    SL_TRY(sl_packing_lists_each_folder(index->lists, add_folder, index, &top_lists, err));
    if (top_lists != index->top_lists || index->top_damaged > 0)
        SL_TRY(add_rolls_of_top_folder(index, err));
    for (size_t i = 0; i < index->count; i++) {
        struct sl_indexed_roll *roll = &index->rolls[i];
        uint32_t lists = 0;
        if (roll->is_finished && roll->damaged == 0)
            continue;
        sl_packing_lists_select(index->lists, &roll->folder);
        SL_TRY(sl_packing_lists_each_committed_id(index->lists, count_file, &lists, err));
        /* A list may have been unreadable only because its stick was pulled. */
        if (lists != roll->lists || roll->damaged > 0)
            SL_TRY(sl_roll_index_summarise(index, roll, err));
    }
    if (index->count > 0)
        qsort(index->rolls, index->count, sizeof *index->rolls, compare_rolls);
    return SL_OK;
}

/* ---- loading and saving ---- */

/* A missing or damaged index is read as empty, and is then rebuilt from the lists. */
static sl_rc read_file(struct sl_roll_index *index, struct sl_buf *file, struct sl_view *plain,
                       uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    struct sl_err cause = { 0 };

    *plain = sl_view_of("");
    const sl_rc rc = sl_packing_lists_load_index(index->lists, file, plain, &cause);
    sl_sha256_of(*plain, hash);
    if (rc == SL_OK || rc == SL_E_MISSING || rc == SL_E_BROKEN)
        return SL_OK;
    return sl_fail_from(err, rc, &cause);
}

sl_rc sl_roll_index_open(struct sl_home *h, const struct sl_vault *v, bool lock,
                         struct sl_roll_index *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_ROLL_INDEX_BYTES_MAX);
    struct sl_view plain = { 0 };
    struct sl_err cause = { 0 };

    *ret = (struct sl_roll_index){ .vault = v };
    const sl_rc rc = sl_packing_lists_open(h, v, lock, &ret->lists, &cause);
    if (rc != SL_OK)
        return rc == SL_E_MISSING && !lock ? SL_OK : sl_fail_from(err, rc, &cause);
    if (lock)
        SL_TRY(sl_packing_lists_lock(ret->lists, SL_PACKING_LIST_INDEX_LOCK,
                                     SL_PACKING_LIST_LOCK_WAIT_MS, &ret->lock, err));
    SL_TRY(read_file(ret, &file, &plain, ret->hash, err));
    if (plain.len > 0)
        SL_TRY(sl_roll_index_parse(plain, ret, err));
    return add_new_lists(ret, err);
}

sl_rc sl_roll_index_save(struct sl_roll_index *index, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encoded = sl_buf_upto(SL_ROLL_INDEX_BYTES_MAX),
                       file = sl_buf_upto(SL_ROLL_INDEX_BYTES_MAX);
    SL_AUTO_FD lock = { NULL, -1 };
    struct sl_view stored = { 0 };
    uint8_t hash[SL_SHA256_BYTES];

    SL_TRY(sl_roll_index_encode(index, &encoded, err));
    sl_sha256_of(sl_buf_view(&encoded), hash);
    if (index->count == 0 || memcmp(hash, index->hash, sizeof hash) == 0)
        return SL_OK;
    if (index->lock.os == NULL) {
        SL_TRY(sl_packing_lists_lock(index->lists, SL_PACKING_LIST_INDEX_LOCK, 0, &lock, err));
        SL_TRY(read_file(index, &file, &stored, hash, err));
        if (memcmp(hash, index->hash, sizeof hash) != 0)
            return SL_OK;
    }
    return sl_packing_lists_store_index(index->lists, &encoded, err);
}

void sl_roll_index_clear(struct sl_roll_index *index)
{
    if (index->lock.os != NULL)
        sl_fd_clear(&index->lock);
    sl_roll_parts_clear(&index->top);
    sl_packing_lists_free(index->lists);
    free(index->rolls);
    *index = (struct sl_roll_index){ 0 };
}
