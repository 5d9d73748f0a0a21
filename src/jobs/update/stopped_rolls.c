/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the connected disks' copies of a stopped offload. See stopped_rolls.h.
 */
#include "update/stopped_rolls.h"

#include <string.h>

#include "format/field_writer.h"
#include "keeper/sets.h"
#include "transfer/spool.h"
#include "update/whereabouts.h"

struct survey {
    struct sl_packing_lists *lists;
    const struct sl_indexed_roll *roll;
    const struct sl_open_disks *disks;
    struct sl_stopped_roll *stopped;
};

void sl_stopped_roll_clear(struct sl_stopped_roll *stopped)
{
    sl_roll_parts_clear(&stopped->parts);
    sl_entry_names_clear(&stopped->names);
}

/* ---- entries ---- */

/* Returns the connected disks that have the entry of the row at this offset. *lacking gets the
 * others for which the row has a name. */
static uint32_t look_up_row(const struct sl_entry_names *names, size_t at,
                            const struct sl_open_disks *disks, uint32_t *lacking)
{
    uint32_t holders = 0;

    *lacking = 0;
    for (size_t column = 0; column < names->keeper_count; column++) {
        const uint8_t *name = names->rows.at + at + column * SL_NAME_BYTES;
        for (size_t k = 0; k < disks->vault->keeper_count; k++) {
            if (disks->at[k] == NULL ||
                !sl_id_equal(&disks->vault->keepers[k].id, &names->keepers[column]) ||
                sl_view_is_all_zero((struct sl_view){ name, SL_NAME_BYTES }))
                continue;
            if (sl_spot_check_object(disks, k, sl_spot_check_name(SL_OBJECT_ENTRY, name)) ==
                SL_PRESENCE_MISSING)
                *lacking |= 1u << k;
            else
                holders |= 1u << k;
        }
    }
    return holders;
}

bool sl_stopped_roll_has_stored(const struct sl_stopped_roll *stopped,
                                const struct sl_open_disks *disks,
                                const uint8_t name[SL_NAME_BYTES])
{
    const struct sl_entry_names *names = &stopped->names;
    uint32_t lacking = 0;

    for (size_t row = 0; row < names->rows.len; row += sl_entry_names_row_bytes(names))
        for (size_t column = 0; column < names->keeper_count; column++)
            if (memcmp(names->rows.at + row + column * SL_NAME_BYTES, name, SL_NAME_BYTES) == 0)
                return look_up_row(names, row, disks, &lacking) != 0;
    return false;
}

/* ---- parts ---- */

/* A gap in the middle remains only after an update that did not finish. */
static bool lacks_shards(const struct survey *s, const struct sl_packing_list *list, size_t keeper)
{
    const bool asks_for_all = s->roll->copies[keeper].state == SL_HOLDING_PARTIAL;
    size_t column = 0;

    if (!sl_roll_parts_find_column(list, &s->disks->vault->keepers[keeper].id, &column))
        return list->pack_count > 0;
    for (size_t i = 0; i < list->pack_count; i++) {
        const uint8_t *name = list->shards[i * list->keeper_count + column].name;
        if ((asks_for_all || i == 0 || i + 1 == list->pack_count) &&
            sl_spot_check_object(s->disks, keeper, sl_spot_check_name(SL_OBJECT_SHARD, name)) ==
                SL_PRESENCE_MISSING)
            return true;
    }
    return false;
}

/* Drops the parts that reached no connected disk. *listed gets the keepers that all lists name. */
static sl_rc examine_parts(struct survey *s, uint32_t *listed, struct sl_err *err)
{
    const struct sl_vault *v = s->disks->vault;
    struct sl_stopped_roll *stopped = s->stopped;
    size_t kept = 0;

    for (size_t p = 0; p < stopped->parts.count; p++) {
        struct sl_packing_list list;
        bool is_stored = false;
        SL_TRY(sl_roll_parts_load_list(s->lists, &stopped->parts.at[p], &list, err));
        SL_TRY(sl_entry_names_add_part(&stopped->names, &list, err));
        for (size_t k = 0, column = 0; k < v->keeper_count; k++) {
            if (!sl_roll_parts_find_column(&list, &v->keepers[k].id, &column)) {
                *listed &= ~(1u << k);
                continue;
            }
            s->stopped->left_out |= (list.absent >> column & 1) << k;
            is_stored = is_stored ||
                        (s->disks->at[k] != NULL &&
                         sl_stopped_roll_has_stored(stopped, s->disks, list.entry_names[column]));
        }
        if (!is_stored)
            continue;
        stopped->parts.at[kept++] = stopped->parts.at[p];
        for (size_t k = 0; k < v->keeper_count; k++)
            if ((stopped->holders >> k & 1) != 0 && lacks_shards(s, &list, k))
                stopped->holders &= ~(1u << k);
    }
    stopped->parts.count = kept;
    return SL_OK;
}

/* ---- what this key can give ---- */

/* Returns whether the disk lacks the entry or a shard of this supplement. With `is_alone`, no disk
 * can show that the entry was stored. */
static bool needs_supplement(const struct survey *s, size_t keeper, const struct sl_id *id,
                             bool is_alone)
{
    const struct sl_stopped_roll *stopped = s->stopped;
    const struct sl_id *keeper_id = &s->disks->vault->keepers[keeper].id;
    const struct sl_listed_part *part = sl_roll_parts_find(&stopped->parts, id);
    struct sl_supplement supplement;
    struct sl_packing_list list;
    size_t column = 0;

    if (part != NULL) {
        if (sl_roll_parts_load_list(s->lists, part, &list, NULL) != SL_OK ||
            !sl_roll_parts_find_column(&list, keeper_id, &column))
            return false;
        if (lacks_shards(s, &list, keeper))
            return true;
        memcpy(supplement.entry_name, list.entry_names[column], SL_NAME_BYTES);
    } else if (sl_packing_lists_load_supplement(s->lists, id, keeper_id, &supplement, NULL) !=
               SL_OK) {
        return false;
    }
    return sl_spot_check_object(s->disks, keeper,
                                sl_spot_check_name(SL_OBJECT_ENTRY, supplement.entry_name)) ==
               SL_PRESENCE_MISSING &&
           (is_alone || sl_stopped_roll_has_stored(stopped, s->disks, supplement.entry_name));
}

static sl_rc find_updatable(const struct survey *s, uint32_t disks, bool is_alone,
                            struct sl_err *err)
{
    const struct sl_vault *v = s->disks->vault;

    for (size_t k = 0; k < v->keeper_count; k++) {
        SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
        if ((disks >> k & 1) != 0)
            SL_TRY(sl_packing_lists_list_supplements(s->lists, &v->keepers[k].id, &ids, err));
        for (size_t at = 0; at < ids.len && (s->stopped->updatable >> k & 1) == 0;
             at += SL_ID_BYTES)
            if (needs_supplement(s, k, (const struct sl_id *)(ids.at + at), is_alone))
                s->stopped->updatable |= 1u << k;
    }
    return SL_OK;
}

static uint32_t find_spooled(struct sl_home *h, const struct sl_vault *v, uint32_t disks)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    uint32_t spooled = 0;

    if (disks == 0 || sl_spool_open(h, v, &spool, NULL) != SL_OK)
        return 0;
    for (size_t k = 0; k < v->keeper_count; k++) {
        uint64_t count = 0;
        if ((disks >> k & 1) != 0 &&
            sl_spool_count_waiting(spool, &v->keepers[k].id, &count, NULL) == SL_OK && count > 0)
            spooled |= 1u << k;
    }
    return spooled;
}

/* ---- the whole roll ---- */

static uint32_t choose_disks(const struct sl_indexed_roll *roll, const struct sl_open_disks *disks)
{
    uint32_t chosen = sl_roll_index_counts(roll) ? 0 : UINT32_MAX;

    for (size_t k = 0; k < disks->vault->keeper_count; k++)
        if (sl_holding_is_whole(roll->copies[k].state) &&
            (roll->copies[k].is_pending || !roll->is_noted))
            chosen |= 1u << k;
    return chosen & disks->connected & ~disks->vault->lost;
}

/* *set gets the keepers of the roll's set. Without a list, only the supplements show the set.
 * Without either, the newest set is compared, because it must have every entry (SHOOT-7). */
static sl_rc find_left_out(struct survey *s, uint32_t *set, struct sl_err *err)
{
    const struct sl_vault *v = s->disks->vault;
    unsigned number =
        s->roll->lists > 0 ? s->roll->set : sl_sets_newest(v->keepers, v->keeper_count);

    for (size_t k = 0; k < v->keeper_count; k++) {
        SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
        SL_TRY(sl_packing_lists_list_supplements(s->lists, &v->keepers[k].id, &ids, err));
        if (ids.len > 0) {
            s->stopped->left_out |= 1u << k;
            number = sl_sets_number_of(&v->keepers[k]);
        }
    }
    *set = sl_sets_members(v->keepers, v->keeper_count, number);
    return SL_OK;
}

sl_rc sl_stopped_roll_examine(struct sl_home *h, struct sl_roll_index *index,
                              const struct sl_indexed_roll *roll, const struct sl_open_disks *disks,
                              struct sl_stopped_roll *ret, struct sl_err *err)
{
    const struct sl_vault *v = disks->vault;
    struct survey s = { index->lists, roll, disks, ret };
    uint32_t chosen = choose_disks(roll, disks), set = 0;

    *ret = (struct sl_stopped_roll){ .holders = disks->connected };
    if (chosen == 0)
        return SL_OK;
    sl_packing_lists_select(s.lists, &roll->folder);
    SL_TRY(find_left_out(&s, &set, err));
    ret->pending = ret->left_out & chosen;
    if (sl_roll_index_counts(roll) && roll->is_noted && ret->pending == 0)
        return SL_OK;
    SL_TRY(sl_entry_names_load(s.lists, v, &ret->names, err));
    SL_TRY(sl_roll_index_read_parts(index, roll, &ret->parts, err));
    SL_TRY(sl_roll_parts_add_uncommitted(s.lists, &roll->folder, &ret->parts, err));
    SL_TRY(examine_parts(&s, &set, err));
    chosen &= set;
    ret->holders &= set;
    const struct sl_whereabouts keepers = sl_whereabouts_find(disks->os, h, v, disks->connected);
    ret->away = set & ~ret->left_out & keepers.away & ~keepers.servers;
    const bool is_alone = (set & ~ret->left_out & disks->connected) == 0 && ret->away != 0;

    /* The first entry precedes every part, so the disks that took part have it. */
    for (size_t at = 0; at < ret->names.rows.len; at += sl_entry_names_row_bytes(&ret->names)) {
        uint32_t lacking = 0;
        if ((look_up_row(&ret->names, at, disks, &lacking) & set) != 0 || (is_alone && at == 0))
            ret->lacking |= lacking & chosen;
    }
    /* Shards that too few disks have cannot be rebuilt, so no disk is behind for them. */
    if (__builtin_popcount(ret->holders | ret->away) >= v->need)
        ret->lacking |= chosen & ~ret->holders;
    SL_TRY(find_updatable(&s, is_alone ? ret->pending : ret->lacking, is_alone, err));
    ret->lacking |= is_alone ? ret->updatable : 0;
    ret->updatable |= find_spooled(h, v, ret->lacking & ~ret->updatable);
    if (is_alone)
        ret->holders &= ~ret->lacking;
    return SL_OK;
}
