/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the packs that a run sends, and divides them into parcels. Proxy clips come first, and
 * each roll goes in the order of its card, so that every clip that has gone is usable at once.
 */
#include "packing/run.h"

static sl_rc append_roll_once(struct sl_packing *run, size_t roll, struct sl_err *err)
{
    for (size_t i = 0; i < run->order.count; i++)
        if (run->order.at[i] == roll)
            return SL_OK;
    return sl_number_list_add(&run->order, (uint32_t)roll, err);
}

static bool is_roll_sent_by_default(const struct sl_packing *run, size_t roll)
{
    const uint32_t recorded = run->rolls[roll].recorded;

    if (run->source->rolls[roll].only_on_request)
        return false;
    /* If two rolls share a number, nobody knows which of them has arrived. */
    return !run->record.rolls[recorded].has_arrived ||
           sl_packing_count_rolls_sharing_number(run, recorded) > 1;
}

static sl_rc append_rolls_to_send_order(struct sl_packing *run, bool proxies, struct sl_err *err)
{
    for (size_t i = 0; i < run->job->roll_count; i++) {
        size_t roll = 0;
        SL_TRY(sl_source_find_roll(run->source, run->job->rolls[i], &roll, err));
        run->rolls[roll].is_named = true;
        if (run->source->rolls[roll].is_proxy == proxies)
            SL_TRY(append_roll_once(run, roll, err));
    }
    if (!proxies && run->job->roll_count > 0)
        return SL_OK;
    for (size_t roll = 0; roll < run->source->roll_count; roll++)
        if (run->source->rolls[roll].is_proxy == proxies && is_roll_sent_by_default(run, roll))
            SL_TRY(append_roll_once(run, roll, err));
    return SL_OK;
}

static bool roll_has_enough_connected_disks(struct sl_packing *run, size_t roll)
{
    unsigned count = 0;

    for (size_t i = 0; i < run->prod.vault->keeper_count; i++)
        count += (run->source->rolls[roll].keepers >> i & 1u) != 0 &&
                 sl_source_get_disk_keeper(run->source, i) != NULL;
    return count >= run->prod.vault->need;
}

static sl_rc discard_shard(void *ctx, const struct sl_source_shard *shard, struct sl_view bytes,
                           struct sl_err *err)
{
    (void)ctx;
    (void)shard;
    (void)bytes;
    (void)err;
    return SL_OK;
}

static bool probe_pack(struct sl_packing *run, size_t roll, uint32_t pack)
{
    struct sl_err cause = { 0 };

    const sl_rc rc =
        sl_source_read_shards_of_pack(run->source, roll, pack, discard_shard, NULL, &cause);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_packing_report_roll_omission_once(run, roll, &cause);
    return rc == SL_OK;
}

/* A doubtful pack is read before it is planned. Otherwise it would use up the budget of every run,
 * and the receiver would ask for numbers that cannot be made. */
static sl_rc find_waiting_packs(struct sl_packing *run, size_t roll, struct sl_err *err)
{
    bool is_reachable = roll_has_enough_connected_disks(run, roll);

    for (uint32_t i = 0; i < run->source->rolls[roll].packs; i++) {
        struct sl_packing_pack *pack = sl_packing_get_pack_of_roll(run, roll, i);
        SL_TRY(sl_check_cancelled(run->sl, err));
        if (pack->is_waiting || (run->job->courier ? pack->is_carried : pack->written != 0))
            continue;
        if (!is_reachable && !probe_pack(run, roll, i))
            break;
        is_reachable = true;
        if (pack->has_failed && !probe_pack(run, roll, i))
            continue;
        pack->is_waiting = true;
        SL_TRY(sl_number_list_add(&run->rolls[roll].waiting, i, err));
    }
    return SL_OK;
}

static void report_incomplete_roll(struct sl_packing *run, size_t index)
{
    const struct sl_source_roll *roll = &run->source->rolls[index];
    struct sl_err cause = { 0 };

    if (!run->job->courier && run->record.rolls[run->rolls[index].recorded].is_packed)
        return;
    if (roll->has_gaps) {
        (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("no-packing-list"),
                         _("this computer does not know all of roll %s\n"
                           "  send it with a member's key folder, with all its disks plugged in"),
                         roll->number);
        sl_packing_report_roll_omission_once(run, index, &cause);
    } else if (!roll->is_finished) {
        (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("roll-incomplete", .roll = roll->number),
                         _("roll %s is unfinished, so only its beginning can be sent\n"
                           "  finish its offload, then run this command again"),
                         roll->number);
        /* An abandoned offload must not make every later run fail. */
        if (run->rolls[index].is_named)
            sl_packing_report_roll_omission_once(run, index, &cause);
        else
            sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    }
}

sl_rc sl_packing_list_unsent(struct sl_packing *run, struct sl_err *err)
{
    SL_TRY(append_rolls_to_send_order(run, true, err));
    SL_TRY(append_rolls_to_send_order(run, false, err));
    sl_packing_map_packs_to_parcels(run);
    for (size_t i = 0; i < run->order.count; i++) {
        const size_t roll = run->order.at[i];
        SL_TRY(find_waiting_packs(run, roll, err));
        report_incomplete_roll(run, roll);
        /* Naming a roll is the way to correct a mistaken report of its arrival. */
        struct sl_recorded_roll *recorded = &run->record.rolls[run->rolls[roll].recorded];
        if (recorded->has_arrived && run->rolls[roll].waiting.count > 0) {
            recorded->has_arrived = false;
            sl_warn(run->sl, SL_TAG("roll-sent-again", .roll = recorded->number),
                    _("roll %s no longer counts as arrived, because you are sending it"),
                    recorded->number);
        }
    }
    return SL_OK;
}

/* No clip of a part can be restored without the part's manifest, and a long manifest is in the
 * part's last pack. If that pack is still waiting, it moves to position `next`. */
static sl_rc move_manifest_pack_forward(struct sl_packing *run, size_t roll, size_t next,
                                        struct sl_err *err)
{
    const struct sl_number_list *waiting = &run->rolls[roll].waiting;
    uint64_t manifest = 0;
    size_t at = next;

    SL_TRY(sl_source_find_manifest_pack(run->source, roll, waiting->at[next], &manifest, err));
    while (at + 1 < waiting->count && waiting->at[at] < manifest)
        at++;
    if (waiting->at[at] != manifest)
        return SL_OK;
    for (; at > next; at--)
        waiting->at[at] = waiting->at[at - 1];
    waiting->at[next] = (uint32_t)manifest;
    return sl_check_cancelled(run->sl, err);
}

/* A parcel holds packs of only one roll, so that a missing disk never holds up another roll. */
static sl_rc assign_roll_packs_to_parcels(struct sl_packing *run, size_t index, struct sl_err *err)
{
    const struct sl_packing_roll *roll = &run->rolls[index];
    const size_t capacity = (size_t)(run->parcel_bytes / SL_SHARD_BYTES / run->prod.vault->need);
    size_t used = 0; /* packs in the parcel that is being filled */

    for (size_t i = 0; i < roll->waiting.count; i++) {
        if (run->refused_bytes == 0)
            SL_TRY(move_manifest_pack_forward(run, index, i, err));
        const uint32_t planned =
            sl_packing_get_pack_of_roll(run, index, roll->waiting.at[i])->planned;
        if (planned != 0) {
            SL_TRY(sl_packing_queue_old_parcel_if_fits(run, planned, err));
            if (run->earlier[planned].is_queued)
                continue;
        }
        if (!sl_packing_reserve_from_budget(run,
                                            sl_packing_parcel_bytes_for_packs(run, used + 1) -
                                                sl_packing_parcel_bytes_for_packs(run, used))) {
            run->result->left_bytes += sl_packing_parcel_bytes_for_packs(run, 1);
            continue;
        }
        if (used == 0) {
            SL_TRY(sl_parcel_record_add_parcel(&run->record, roll->recorded, err));
            SL_TRY(sl_number_list_add(&run->queue, (uint32_t)run->record.parcel_count, err));
        }
        SL_TRY(sl_packing_add_pack_to_last_parcel(run, index, roll->waiting.at[i], err));
        used = used + 1 < capacity ? used + 1 : 0;
    }
    return SL_OK;
}

sl_rc sl_packing_assign_packs_to_parcels(struct sl_packing *run, struct sl_err *err)
{
    for (size_t i = 0; i < run->order.count; i++)
        SL_TRY(assign_roll_packs_to_parcels(run, run->order.at[i], err));
    return SL_OK;
}
