/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Brings one roll to one disk. A supplement is deleted as soon as its part is verified there, which
 * is how an interrupted update knows where to resume. A pack that cannot be rebuilt does not hold
 * up the others.
 */
#include "update/internal.h"
#include "update/kept_entries.h"

static const struct sl_id *get_target_id(const struct update *u)
{
    return &u->args->vault->keepers[u->target].id;
}

/* Moves the workers' findings into *total. Returns whether all that they did is verified. */
static bool collect_results(struct update *u, struct copy_result *total)
{
    bool is_verified = true;

    for (size_t i = 0; i < u->worker_count; i++) {
        struct copy_result *r = &u->workers[i].result;
        is_verified &= !r->is_unverified && !r->has_gaps;
        total->bytes += r->bytes;
        total->is_unverified |= r->is_unverified;
        total->has_gaps |= r->has_gaps;
        total->needs_member |= r->needs_member;
        total->moved_damaged |= r->moved_damaged;
        total->bad_sources |= r->bad_sources;
        *r = (struct copy_result){ 0 };
    }
    return is_verified;
}

/* If the key folder is read-only, the next update merely verifies the same data again. */
static void remove_supplement(struct update *u, const struct sl_id *id)
{
    (void)sl_packing_lists_remove_supplement(u->index.lists, id, get_target_id(u), NULL);
}

static void copy_shards_of_part(void *ctx, size_t worker)
{
    struct update *u = ctx;
    struct update_worker *w = &u->workers[worker];
    const struct sl_reporter *reporter = u->args->reporter;

    sl_mutex_lock(u->mutex);
    while (u->next_pack < u->list.pack_count) {
        const size_t pack = u->next_pack++;
        sl_mutex_unlock(u->mutex);
        struct sl_err cause = { 0 };
        const bool failed = sl_reporter_check_cancelled(reporter, &cause) != SL_OK ||
                            sl_update_copy_shard(u, w, pack, &cause) != SL_OK;
        sl_mutex_lock(u->mutex);
        if (failed) {
            u->shard_failure = cause;
            u->next_pack = u->list.pack_count;
            break;
        }
        u->progress.done_bytes += SL_SHARD_BYTES;
        u->progress.skipped_bytes += u->was_verified ? SL_SHARD_BYTES : 0;
        if (reporter->progress != NULL)
            reporter->progress(reporter->ctx, &u->progress);
    }
    sl_mutex_unlock(u->mutex);
}

static sl_rc copy_part(struct update *u, const struct sl_listed_part *part,
                       struct copy_result *total, struct sl_err *err)
{
    struct update_worker *w = &u->workers[0];
    struct sl_keeper *target = w->disks.at[u->target];
    struct sl_supplement supplement = { 0 };

    SL_TRY(sl_roll_parts_load_list(u->index.lists, part, &u->list, err));
    if (!sl_roll_parts_find_column(&u->list, get_target_id(u), &u->column)) {
        total->has_gaps = total->needs_member = true;
        return SL_OK;
    }
    const sl_rc loaded = sl_packing_lists_load_supplement(u->index.lists, &part->id,
                                                          get_target_id(u), &supplement, NULL);
    u->heads = supplement.pack_count == u->list.pack_count ? supplement.heads : NULL;
    u->was_verified = loaded == SL_E_MISSING && (u->list.absent >> u->column & 1) != 0;
    total->unread_entries += (u->list.absent >> u->column & 1) == 0 ? 1 : 0;
    u->next_pack = 0;
    u->shard_failure.rc = SL_OK;
    sl_threads_parallel_for(u->worker_count, u->worker_count, copy_shards_of_part, u);
    const bool has_shards = collect_results(u, total);
    if (u->shard_failure.rc != SL_OK)
        return sl_fail_from(err, u->shard_failure.rc, &u->shard_failure);
    if (sl_keeper_closes_late(target) || (!u->was_verified && sl_keeper_can_defer_sync(target)))
        SL_TRY(sl_keeper_sync_deferred(target, err));

    const struct sl_object entry =
        sl_spot_check_name(SL_OBJECT_ENTRY, u->list.entry_names[u->column]);
    if (loaded == SL_OK)
        SL_TRY(sl_update_copy_entry(u, w, &supplement, err));
    else if (!part->is_in_top &&
             sl_spot_check_object(&w->disks, u->target, entry) != SL_PRESENCE_WHOLE)
        w->result.has_gaps = w->result.needs_member = true;
    if (collect_results(u, total) && has_shards && loaded != SL_E_MISSING)
        remove_supplement(u, &part->id);
    return SL_OK;
}

/* These entries come first, because no part is trusted without its session's bundle. The supplement
 * of a part that has no list is from a killed run, and no keeper got that part. */
static sl_rc copy_session_entries(struct update *u, const struct sl_roll_parts *parts,
                                  struct copy_result *total, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
    struct update_worker *w = &u->workers[0];

    SL_TRY(sl_packing_lists_list_supplements(u->index.lists, get_target_id(u), &ids, err));
    for (size_t at = 0; at < ids.len; at += SL_ID_BYTES) {
        const struct sl_id *id = (const struct sl_id *)(ids.at + at);
        struct sl_supplement supplement;
        if (sl_roll_parts_find(parts, id) != NULL)
            continue;
        if (sl_packing_lists_load_supplement(u->index.lists, id, get_target_id(u), &supplement,
                                             NULL) != SL_OK)
            w->result.has_gaps = w->result.needs_member =
                !sl_holding_is_whole(u->roll->copies[u->target].state);
        else if (!supplement.is_part)
            SL_TRY(sl_update_copy_entry(u, w, &supplement, err));
        if (collect_results(u, total))
            remove_supplement(u, id);
    }
    return SL_OK;
}

/* PLIST-15. Call this after the parts. They are removed only when the whole roll is verified. */
static sl_rc copy_kept_entries(struct update *u, const struct sl_roll_parts *parts,
                               struct copy_result *total, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
    const struct sl_id owner = sl_kept_entries_owner(get_target_id(u));
    size_t read_parts = 0;

    SL_TRY(sl_packing_lists_list_supplements(u->index.lists, &owner, &ids, err));
    for (size_t at = 0; at < ids.len; at += SL_ID_BYTES) {
        const struct sl_id *id = (const struct sl_id *)(ids.at + at);
        struct sl_supplement kept;
        if (sl_packing_lists_load_supplement(u->index.lists, id, &owner, &kept, NULL) != SL_OK)
            return SL_OK;
        if (kept.is_part && sl_roll_parts_find(parts, id) == NULL)
            continue;
        SL_TRY(sl_update_copy_entry(u, &u->workers[0], &kept, err));
        read_parts += kept.is_part ? 1 : 0;
    }
    /* SHOOT-15: a part may have a supplement too, and was then not counted as unread. */
    total->unread_entries -=
        read_parts < total->unread_entries ? read_parts : total->unread_entries;
    return SL_OK;
}

static sl_rc copy_roll_objects(struct update *u, struct copy_result *total, struct sl_err *err)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };

    SL_TRY(sl_roll_index_read_parts(&u->index, u->roll, &parts, err));
    if (parts.has_gaps || !parts.is_finished) {
        total->has_gaps = total->needs_member = total->lacks_lists = true;
        return SL_OK;
    }
    SL_TRY(copy_session_entries(u, &parts, total, err));
    if (total->has_gaps)
        return SL_OK;
    for (size_t i = 0; i < parts.count; i++)
        SL_TRY(copy_part(u, &parts.at[i], total, err));
    if (total->unread_entries > 0)
        SL_TRY(copy_kept_entries(u, &parts, total, err));
    if (!total->has_gaps && !sl_spot_check_reused_packs(&u->index, u->roll, &u->disks, u->target))
        total->has_gaps = total->needs_member = true;
    return SL_OK;
}

/* SHOOT-16. A supplement whose entry is on no disk remains, because the offload may still send that
 * entry. So does that of a part whose shards cannot be rebuilt. */
static sl_rc copy_stopped_roll(struct update *u, struct copy_result *total, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
    const struct sl_roll_parts *parts = &u->stopped.parts;
    const bool has_shards = (u->stopped.holders >> u->target & 1) != 0 ||
                            __builtin_popcount(u->sources) >= u->args->vault->need;

    SL_TRY(sl_packing_lists_list_supplements(u->index.lists, get_target_id(u), &ids, err));
    for (size_t at = 0; at < ids.len; at += SL_ID_BYTES) {
        const struct sl_id *id = (const struct sl_id *)(ids.at + at);
        struct sl_supplement supplement;
        if ((has_shards && sl_roll_parts_find(parts, id) != NULL) ||
            sl_packing_lists_load_supplement(u->index.lists, id, get_target_id(u), &supplement,
                                             NULL) != SL_OK ||
            !sl_stopped_roll_has_stored(&u->stopped, &u->disks, supplement.entry_name))
            continue;
        SL_TRY(sl_update_copy_entry(u, &u->workers[0], &supplement, err));
        if (collect_results(u, total) && !supplement.is_part)
            remove_supplement(u, id);
    }
    for (size_t i = 0; has_shards && i < parts->count; i++)
        for (size_t at = 0; at < ids.len; at += SL_ID_BYTES)
            if (sl_id_equal(&parts->at[i].id, (const struct sl_id *)(ids.at + at)))
                SL_TRY(copy_part(u, &parts->at[i], total, err));
    return SL_OK;
}

void sl_update_copy_roll(struct update *u, struct copy_result *ret)
{
    struct sl_err cause = { 0 };

    if ((u->is_stopped ? copy_stopped_roll : copy_roll_objects)(u, ret, &cause) != SL_OK)
        ret->failure = cause;
    (void)collect_results(u, ret);
}
