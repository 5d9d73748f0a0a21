/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finishes a roll with disks that got it by an update. Nothing here makes a disk count for the
 * verdict: only the read-back does, with the checksums from the run that read the card (PAGE-6).
 */
#include "offload/updated_disks.h"

#include "offload/internal.h"
#include "update/update.h"

static sl_rc update_disks(const struct offload *o, struct sl_err *err)
{
    const struct sl_update_args args = { .os = o->os,
                                         .reporter = o->args->reporter,
                                         .home = o->args->home,
                                         .vault = o->args->vault,
                                         .one_thread = o->args->one_thread,
                                         .low_memory = o->args->low_memory };
    struct sl_err cause = { 0 };
    const sl_rc rc = sl_update_one_roll(&args, &o->state.roll, o->choice.used, &cause);

    if (rc == SL_E_CANCELLED || rc == SL_E_RETRY)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_reporter_warn(o->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
    return SL_OK;
}

sl_rc sl_updated_disks_add_to_roll(struct offload *o, struct sl_err *err)
{
    if (o->unplug == NULL || !o->state.complete)
        return SL_OK;
    for (size_t i = 0; i < o->slot_count; i++)
        if (sl_unplug_was_copy_damaged(o, i))
            return SL_OK;
    SL_TRY(update_disks(o, err));
    for (size_t i = 0; i < o->slot_count; i++) {
        const uint32_t keeper = 1u << o->slots[i].queue.keeper_index;
        if ((o->state.held_or_spooled & keeper) != 0)
            continue;
        /* An earlier release recorded no checksums for this disk, and a member who filled it has
         * stored other bytes. The read-back would blame the disk for either. */
        const enum sl_copy_state entries = sl_unplug_compare_entries(o, i);
        SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
        if (entries != SL_COPY_VERIFIED)
            continue;
        o->state.held_or_spooled |= keeper;
        o->state.read_from_cache |= keeper; /* PAGE-12 */
    }
    sl_offload_detect_spool_losses(o);
    return SL_OK;
}

void sl_updated_disks_read_entries_of_waiting_cards(struct sl_evening *e)
{
    const struct waiting_cards waiting = sl_unplug_waiting_cards(e);

    for (size_t card = 0; card < waiting.count && !e->updates_are_read; card++) {
        struct offload *o = waiting.at[card];
        for (size_t i = 0; i < o->slot_count && o->verdict_only; i++) {
            if (e->pull[o->slots[i].queue.keeper_index] != SL_PULL_RETURNED)
                continue;
            const enum sl_copy_state entries = sl_unplug_compare_entries(o, i);
            if (sl_copy_is_lost(entries))
                sl_unplug_set_read_back_result(o, i, entries);
            else if (entries != SL_COPY_VERIFIED)
                e->updates_are_read = true; /* They wait for the next unplugging. */
        }
    }
}

/* After a failure, an update merely verifies the same data again. */
void sl_updated_disks_remove_supplements(const struct offload *o, uint32_t verified)
{
    struct sl_packing_lists *lists = o->packing.lists;

    if (o->unplug == NULL || !o->verdict_only || lists == NULL)
        return;
    for (size_t i = 0; i < o->slot_count; i++) {
        SL_AUTO_CLEAR(buf) ids = sl_buf_upto(SIZE_MAX / 2);
        const struct sl_id *keeper = &o->slots[i].info->id;
        if ((verified >> o->slots[i].queue.keeper_index & 1) == 0 ||
            sl_packing_lists_list_supplements(lists, keeper, &ids, NULL) != SL_OK)
            continue;
        for (size_t at = 0; at < ids.len; at += SL_ID_BYTES) {
            const struct sl_id *id = (const struct sl_id *)(ids.at + at);
            struct sl_supplement found;
            if (sl_packing_lists_load_supplement(lists, id, keeper, &found, NULL) == SL_OK &&
                found.is_part)
                (void)sl_packing_lists_remove_supplement(lists, id, keeper, NULL);
        }
    }
}
