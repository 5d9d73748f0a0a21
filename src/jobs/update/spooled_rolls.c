/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces a roll in a disk's spool by the records of SHOOT-1. It saves every supplement, then the
 * index, and only then deletes. After a kill, the next run continues from any of these steps.
 */
#include "update/spooled_rolls.h"

#include <stdlib.h>
#include <string.h>

#include "base/reporter.h"
#include "home/entry_names.h"
#include "transfer/samples.h"
#include "transfer/spool.h"
#include "update/spot_check.h"
#include "update/whereabouts.h"

struct drop {
    const struct sl_update_args *args;
    struct sl_roll_index index;
    struct sl_open_disks disks;
    struct sl_spool *spool;
    uint8_t *buffer; /* SL_SPOOL_BUFFER_BYTES */
    uint32_t shrunk;

    /* The current roll, disk and part. */
    struct sl_indexed_roll *roll;
    uint32_t holders;
    size_t target;
    const struct sl_id *keeper;
    struct sl_packing_list list;
    size_t column;
};

static void drop_clear(struct drop *d)
{
    free(d->buffer);
    sl_spool_free(d->spool);
    sl_open_disks_clear(&d->disks);
    sl_roll_index_clear(&d->index);
}

uint32_t sl_spooled_rolls_find_disks(struct sl_home *h, const struct sl_vault *v)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    uint32_t disks = 0;

    if (sl_spool_open(h, v, &spool, NULL) != SL_OK)
        return 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        struct sl_object any;
        size_t count = 0;
        if (sl_spool_list_names(spool, &v->keepers[i].id, false, NULL, &any, 1, &count, NULL) ==
                SL_OK &&
            count > 0 && sl_whereabouts_is_unplugged(sl_home_os(h), v, i, NULL))
            disks |= 1u << i;
    }
    return disks;
}

/* ---- the other copies ---- */

static uint32_t find_holders(const struct drop *d)
{
    const struct sl_vault *v = d->args->vault;
    uint32_t holders = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        holders |= d->roll->copies[i].state == SL_HOLDING_VERIFIED ? 1u << i : 0;
    return holders & ~(v->lost | sl_samples_counterfeit_disks(v) | d->args->without);
}

/* The k disks must be connected: after a raid has taken them, the spool may be the last copy. */
static bool has_enough_holders(const struct drop *d)
{
    return __builtin_popcount(d->holders) > d->args->vault->need &&
           __builtin_popcount(d->holders & d->disks.connected) >= d->args->vault->need;
}

static struct sl_object name_shard(const struct drop *d, size_t pack, size_t column)
{
    return sl_spot_check_name(SL_OBJECT_SHARD,
                              d->list.shards[pack * d->list.keeper_count + column].name);
}

/* A spot check looks up only a few shards, but an update needs all, under their listed names. */
static bool has_shards_of_part(const struct drop *d, size_t disk)
{
    size_t column = 0;

    if (!sl_roll_parts_find_column(&d->list, &d->args->vault->keepers[disk].id, &column))
        return false;
    for (size_t pack = 0; pack < d->list.pack_count; pack++)
        if (sl_spot_check_object(&d->disks, disk, name_shard(d, pack, column)) != SL_PRESENCE_WHOLE)
            return false;
    return true;
}

/* ---- saving the records ---- */

/* The part's shards, and then its entry at the index `pack_count`. */
static struct sl_object name_object(const struct drop *d, size_t i)
{
    return i < d->list.pack_count
               ? name_shard(d, i, d->column)
               : sl_spot_check_name(SL_OBJECT_ENTRY, d->list.entry_names[d->column]);
}

/* *waits is set if the spool has some of the part. */
static sl_rc load_part(struct drop *d, const struct sl_listed_part *part, bool *waits,
                       struct sl_err *err)
{
    *waits = false;
    SL_TRY(sl_roll_parts_load_list(d->index.lists, part, &d->list, err));
    if (!sl_roll_parts_find_column(&d->list, d->keeper, &d->column))
        return SL_OK;
    for (size_t i = 0; i <= d->list.pack_count && !*waits; i++) {
        const struct sl_object name = name_object(d, i);
        *waits = sl_spool_has(d->spool, d->keeper, false, &name);
    }
    return SL_OK;
}

/* Reads an object into d->buffer. It gives zeros for one that the disk got before it left. */
static sl_rc read_object(struct drop *d, struct sl_object name, struct sl_err *err)
{
    struct sl_view bytes;
    struct sl_id group;

    SL_TRY(sl_reporter_check_cancelled(d->args->reporter, err));
    if (sl_spool_has(d->spool, d->keeper, false, &name))
        return sl_spool_read_and_verify(d->spool, d->keeper, false, &name, d->buffer, &bytes,
                                        &group, err);
    memset(d->buffer, 0, SL_STORED_ENTRY_BYTES);
    return SL_OK;
}

static sl_rc save_supplement(struct drop *d, const struct sl_listed_part *part, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) heads = sl_buf_upto(SIZE_MAX / 2);
    struct sl_supplement supplement = { .entry = d->buffer,
                                        .is_part = true,
                                        .pack_count = d->list.pack_count };

    /* A killed run may have deleted some shards already, so its supplement must stay. */
    if ((d->list.absent >> d->column & 1) != 0)
        return sl_packing_lists_load_supplement(d->index.lists, &part->id, d->keeper, &supplement,
                                                err);
    for (size_t pack = 0; pack < d->list.pack_count; pack++) {
        SL_TRY(read_object(d, name_object(d, pack), err));
        SL_TRY(sl_buf_put(&heads, (struct sl_view){ d->buffer, SL_PACKING_LIST_HEAD_BYTES }, err));
    }
    SL_TRY(read_object(d, name_object(d, d->list.pack_count), err));
    supplement.heads = heads.at;
    memcpy(supplement.entry_name, d->list.entry_names[d->column], SL_NAME_BYTES);
    return sl_packing_lists_mark_absent(d->index.lists, &part->id, &d->list, d->column, &supplement,
                                        err);
}

/* The copy remains "in the spool" until a spot check finds none of it there. The index is read
 * again, because an offload may have added a roll. */
static sl_rc mark_updatable(struct drop *d, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    struct sl_indexed_copy *copy = &d->roll->copies[d->target];
    struct sl_indexed_roll *roll = NULL;

    copy->state = SL_HOLDING_SPOOLED;
    copy->is_updatable = copy->is_pending = true;
    SL_TRY(sl_roll_index_open(d->args->home, d->args->vault, true, &index, err));
    SL_TRY(sl_roll_index_find_or_add(&index, &d->roll->folder, &roll, err));
    if (roll->lists == d->roll->lists)
        memcpy(roll->copies, d->roll->copies, sizeof roll->copies);
    return sl_roll_index_save(&index, err);
}

/* ---- deleting ---- */

static void discard(struct drop *d, struct sl_object name)
{
    sl_spool_discard(d->spool, d->keeper, &name);
    d->shrunk |= 1u << d->target;
}

/* It goes backwards, so that a disk which gets the rest after a kill fails its spot check. */
static sl_rc discard_parts(struct drop *d, const struct sl_roll_parts *parts, struct sl_err *err)
{
    for (size_t p = parts->count; p > 0; p--) {
        bool waits = false;
        SL_TRY(load_part(d, &parts->at[p - 1], &waits, err));
        if (waits && (d->list.absent >> d->column & 1) != 0)
            for (size_t i = (size_t)d->list.pack_count + 1; i > 0; i--)
                discard(d, name_object(d, i - 1));
    }
    return SL_OK;
}

static sl_rc move_entry(struct drop *d, struct sl_object name, struct sl_err *err)
{
    struct sl_supplement supplement = { .entry = d->buffer };
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_view bytes;
    struct sl_id group;

    if (!sl_spool_has(d->spool, d->keeper, false, &name))
        return SL_OK;
    SL_TRY(sl_spool_read_and_verify(d->spool, d->keeper, false, &name, d->buffer, &bytes, &group,
                                    err));
    sl_sha256_of(bytes, hash);
    memcpy(supplement.entry_name, name.name, SL_NAME_BYTES);
    SL_TRY(sl_packing_lists_store_supplement(d->index.lists, hash, d->keeper, &supplement, err));
    discard(d, name);
    return SL_OK;
}

/* These hold no footage, but `send` would wait for the disk on their account. */
static sl_rc move_session_entries(struct drop *d, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_names) names = { 0 };

    SL_TRY(sl_entry_names_load(d->index.lists, d->args->vault, &names, err));
    for (size_t k = 0; k < names.keeper_count; k++) {
        if (!sl_id_equal(&names.keepers[k], d->keeper))
            continue;
        for (size_t at = k * SL_NAME_BYTES; at < names.rows.len;
             at += sl_entry_names_row_bytes(&names))
            SL_TRY(move_entry(d, sl_spot_check_name(SL_OBJECT_ENTRY, names.rows.at + at), err));
    }
    return SL_OK;
}

/* ---- the run ---- */

static sl_rc drop_copy(struct drop *d, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };
    bool any_waits = false;

    SL_TRY(sl_roll_index_read_parts(&d->index, d->roll, &parts, err));
    if (parts.has_gaps || !parts.is_finished || parts.lists != d->roll->lists)
        return SL_OK;
    for (size_t p = 0; p < parts.count; p++) {
        bool waits = false;
        SL_TRY(load_part(d, &parts.at[p], &waits, err));
        if (!waits)
            continue;
        for (size_t i = 0; i < d->args->vault->keeper_count; i++)
            if (((d->holders & d->disks.connected) >> i & 1) != 0 && !has_shards_of_part(d, i))
                d->holders &= ~(1u << i);
        if (!has_enough_holders(d))
            return SL_OK;
        SL_TRY(save_supplement(d, &parts.at[p], err));
        any_waits = true;
    }
    if (any_waits) {
        SL_TRY(mark_updatable(d, err));
        SL_TRY(discard_parts(d, &parts, err));
    }
    return d->roll->copies[d->target].is_updatable ? move_session_entries(d, err) : SL_OK;
}

static sl_rc drop_roll(struct drop *d, uint32_t away, struct sl_err *err)
{
    if (!sl_roll_index_counts(d->roll) || d->roll->has_top_lists)
        return SL_OK;
    d->holders = find_holders(d);
    for (d->target = 0; d->target < d->args->vault->keeper_count; d->target++) {
        const struct sl_indexed_copy *copy = &d->roll->copies[d->target];
        d->keeper = &d->args->vault->keepers[d->target].id;
        if ((away >> d->target & 1) != 0 && copy->was_given && !sl_holding_is_whole(copy->state) &&
            has_enough_holders(d))
            SL_TRY(drop_copy(d, err));
    }
    return SL_OK;
}

static void warn_of_failure(const struct drop *d, const struct sl_err *cause)
{
    if (cause->rc != SL_E_CANCELLED)
        sl_reporter_warn(d->args->reporter, SL_TAG("data-waiting", .cause = cause),
                         _("this machine keeps a copy for a disk that is away: %s"), cause->text);
}

static sl_rc drop_rolls(struct drop *d, uint32_t away, struct sl_err *err)
{
    const struct sl_update_args *args = d->args;
    SL_AUTO_FD lock = { args->os, -1 };

    SL_TRY(sl_roll_index_open(args->home, args->vault, false, &d->index, err));
    /* The command that has the lock does this work when its update ends. */
    if (d->index.count == 0 ||
        sl_packing_lists_lock(d->index.lists, "update.lock", 0, &lock, NULL) == SL_E_RETRY)
        return SL_OK;
    SL_TRY(sl_spool_open(args->home, args->vault, &d->spool, err));
    d->buffer = malloc(SL_SPOOL_BUFFER_BYTES);
    SL_TRY(sl_check_alloc(d->buffer, err));
    sl_open_disks_open(args->os, args->vault, ~(args->without | args->vault->lost), &d->disks);
    sl_spot_check_rolls(args->home, &d->index, &d->disks);
    for (size_t i = 0; i < d->index.count; i++) {
        struct sl_err cause = { 0 };
        d->roll = &d->index.rolls[i];
        SL_TRY(sl_reporter_check_cancelled(args->reporter, err));
        if (drop_roll(d, away, &cause) != SL_OK)
            warn_of_failure(d, &cause);
    }
    return SL_OK;
}

uint32_t sl_spooled_rolls_drop(const struct sl_update_args *args)
{
    __attribute__((cleanup(drop_clear))) struct drop d = { .args = args };
    const uint32_t away = args->dry_run ? 0 : sl_spooled_rolls_find_disks(args->home, args->vault);
    struct sl_err cause = { 0 };

    if (away != 0 && drop_rolls(&d, away, &cause) != SL_OK)
        warn_of_failure(&d, &cause);
    return d.shrunk;
}
