/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the packs that a run sends, and divides them into parcels. Each roll goes in the order of
 * its card, so that every clip that has gone is usable at once.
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

static sl_rc append_named_rolls(struct sl_packing *run, bool early, struct sl_err *err)
{
    for (size_t i = 0; i < run->named.count; i++)
        if (run->source->rolls[run->named.at[i]].goes_early == early)
            SL_TRY(append_roll_once(run, run->named.at[i], err));
    return SL_OK;
}

static sl_rc append_other_rolls(struct sl_packing *run, bool early, struct sl_err *err)
{
    for (size_t roll = 0; roll < run->source->roll_count; roll++)
        if (run->source->rolls[roll].goes_early == early && is_roll_sent_by_default(run, roll))
            SL_TRY(append_roll_once(run, roll, err));
    return SL_OK;
}

static uint64_t measure_whole_roll(const struct sl_packing *run, size_t index)
{
    const struct sl_source_roll *roll = &run->source->rolls[index];
    const uint64_t entries = roll->has_undescribed_entries ? run->other_entries.count : 0;

    return roll->packs * run->prod.vault->need * SL_SHARD_BYTES + entries * SL_STORED_ENTRY_BYTES;
}

/* The smallest go first, so that a voice memo never waits behind a camera's proxy clips. */
static void sort_early_rolls(struct sl_packing *run)
{
    uint32_t *order = run->order.at;

    for (size_t i = run->named_end; i < run->early_end; i++) {
        const uint32_t roll = order[i];
        size_t at = i;
        for (; at > run->named_end &&
               measure_whole_roll(run, order[at - 1]) > measure_whole_roll(run, roll);
             at--)
            order[at] = order[at - 1];
        order[at] = roll;
    }
}

static sl_rc order_rolls(struct sl_packing *run, struct sl_err *err)
{
    SL_TRY(append_named_rolls(run, true, err));
    SL_TRY(append_named_rolls(run, false, err));
    run->named_end = run->order.count;
    SL_TRY(append_other_rolls(run, true, err));
    run->early_end = run->order.count;
    sort_early_rolls(run);
    return run->named_end == 0 ? append_other_rolls(run, false, err) : SL_OK;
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

/* A courier normally repeats all that has no code, in case an earlier one was caught. A cut takes
 * many couriers, and only whole rolls get codes (PSEND-5). */
static bool is_covered_for_cut(const struct sl_packing *run, size_t roll,
                               const struct sl_packing_pack *pack)
{
    const struct sl_packing_roll *state = &run->rolls[roll];

    if (!state->is_named)
        return pack->is_carried && run->result->request.exists &&
               !run->source->rolls[roll].goes_early;
    return state->wanted_packs != NULL && run->job->used_in_count > 0 &&
           (pack->is_carried ||
            sl_packing_is_confirmed(&run->record, run->source->rolls[roll].number));
}

static void rely_on_earlier_courier(struct sl_packing *run, size_t roll,
                                    const struct sl_packing_pack *pack)
{
    if (!pack->is_carried || run->record.rolls[run->rolls[roll].recorded].has_arrived)
        return;
    const struct sl_recorded_parcel *parcel = &run->record.parcels[pack->written - 1];
    if (!sl_parcel_record_is_for_courier(parcel))
        return;
    if (run->carried_from == 0 || parcel->label < run->carried_from)
        run->carried_from = parcel->label;
    if (parcel->label > run->carried_to)
        run->carried_to = parcel->label;
}

static void note_unreachable_packs(struct sl_packing *run, size_t roll, uint32_t first)
{
    struct sl_packing_roll *state = &run->rolls[roll];

    state->unreachable_packs = (uint32_t)run->source->rolls[roll].packs - first;
    for (uint32_t i = first; i < run->source->rolls[roll].packs; i++) {
        const struct sl_packing_pack *pack = sl_packing_get_pack_of_roll(run, roll, i);
        state->is_unreachable_requested |=
            pack->urgency != SL_PACK_ORDINARY && !pack->is_sent && !pack->is_carried;
    }
}

/* A doubtful pack is read before it is planned. Otherwise it would use up the budget of every run,
 * and the receiver would ask for numbers that cannot be made. */
static sl_rc find_waiting_packs(struct sl_packing *run, size_t roll, struct sl_err *err)
{
    const bool *wanted = run->rolls[roll].wanted_packs;
    bool is_reachable = roll_has_enough_connected_disks(run, roll);

    for (uint32_t i = 0; i < run->source->rolls[roll].packs; i++) {
        struct sl_packing_pack *pack = sl_packing_get_pack_of_roll(run, roll, i);
        SL_TRY(sl_check_cancelled(run->sl, err));
        if (pack->is_waiting || pack->is_sent || (wanted != NULL && !wanted[i]))
            continue;
        if (is_covered_for_cut(run, roll, pack)) {
            rely_on_earlier_courier(run, roll, pack);
            continue;
        }
        if (!is_reachable &&
            sl_source_read_shards_of_pack(run->source, roll, i, discard_shard, NULL,
                                          &run->rolls[roll].read_error) != SL_OK) {
            SL_TRY(sl_check_cancelled(run->sl, err));
            note_unreachable_packs(run, roll, i);
            break;
        }
        is_reachable = true;
        if (pack->has_failed && !probe_pack(run, roll, i))
            continue;
        pack->is_waiting = true;
        SL_TRY(sl_number_list_add(&run->rolls[roll].waiting, i, err));
    }
    return SL_OK;
}

static sl_rc move_requested_packs_forward(struct sl_packing *run, size_t roll, struct sl_err *err)
{
    struct sl_number_list *waiting = &run->rolls[roll].waiting;
    SL_AUTO_CLEAR(number_list) by_card = *waiting;

    *waiting = (struct sl_number_list){ 0 };
    for (int urgency = SL_PACK_OF_MANIFEST; urgency >= SL_PACK_ORDINARY; urgency--)
        for (size_t i = 0; i < by_card.count; i++)
            if (sl_packing_get_pack_of_roll(run, roll, by_card.at[i])->urgency == urgency)
                SL_TRY(sl_number_list_add(waiting, by_card.at[i], err));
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
                           "  send it with a member's key folder"),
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
        else if (run->rolls[index].waiting.count > 0 && !roll->is_forgotten)
            sl_warn(run->sl, SL_CAUSE(&cause), "%s", cause.text);
    }
}

sl_rc sl_packing_list_unsent(struct sl_packing *run, struct sl_err *err)
{
    SL_TRY(order_rolls(run, err));
    sl_packing_map_packs_to_parcels(run);
    for (size_t i = 0; i < run->order.count; i++) {
        const size_t roll = run->order.at[i];
        SL_TRY(find_waiting_packs(run, roll, err));
        SL_TRY(move_requested_packs_forward(run, roll, err));
        report_incomplete_roll(run, roll);
        /* Naming a roll is the way to correct a mistaken report of its arrival. */
        struct sl_recorded_roll *recorded = &run->record.rolls[run->rolls[roll].recorded];
        if (recorded->has_arrived && run->rolls[roll].waiting.count > 0) {
            char code[SL_ARRIVAL_CODE_TEXT];
            sl_arrival_code_compute(run->prod.vault->production, &run->source->rolls[roll].id,
                                    code);
            sl_standing_remove_code(&run->record.messages, code);
            recorded->has_arrived = recorded->is_reported = false;
            sl_warn(run->sl, SL_TAG("roll-sent-again", .roll = recorded->number),
                    _("roll %s no longer counts as arrived, because you are sending it"),
                    recorded->number);
        }
    }
    return SL_OK;
}

static void report_roll_without_entries(struct sl_packing *run, size_t index)
{
    const struct sl_source_roll *roll = &run->source->rolls[index];
    struct sl_err cause = { 0 };

    if (!roll->is_finished || (roll->keepers & run->listing.keepers) != 0 ||
        (!run->job->courier &&
         sl_packing_roll_state(&run->record, roll->number) != SL_PARCELS_ONLY_HERE))
        return;
    (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("roll-needs-disks", .roll = roll->number),
                     _("the connected disks may lack entries of roll %s\n"
                       "  plug in another disk that holds it, and run the command again"),
                     roll->number);
    sl_packing_report_roll_omission_once(run, index, &cause);
}

void sl_packing_report_rolls_on_absent_disks(struct sl_packing *run)
{
    for (size_t i = 0; i < run->order.count; i++) {
        const size_t index = run->order.at[i];
        const uint32_t packs = run->rolls[index].unreachable_packs;
        /* Disks are rotated every night, and the budget had no place for this original anyway. */
        const bool had_no_place = run->rolls[index].is_unreachable_requested
                                      ? run->is_request_cut_short
                                      : run->refused_bytes > 0;
        const bool can_wait = i >= run->early_end && !run->job->courier && had_no_place &&
                              run->rolls[index].chosen_packs == 0;
        if (can_wait) {
            run->result->left_bytes += packs * sl_packing_parcel_bytes_for_packs(run, 1);
            continue;
        }
        if (packs > 0)
            sl_packing_report_roll_omission_once(run, index, &run->rolls[index].read_error);
        report_roll_without_entries(run, index);
    }
}

/* No clip of a part can be restored without the part's manifest, and a long manifest is in the
 * part's last pack. If that pack is still waiting, it moves to position `next`. *previous is the
 * pack that the last call found, so that a part's thousands of packs are searched only once. */
static sl_rc move_manifest_pack_forward(struct sl_packing *run, size_t roll, size_t next,
                                        uint64_t *previous, struct sl_err *err)
{
    const struct sl_number_list *waiting = &run->rolls[roll].waiting;
    uint64_t manifest = 0;
    size_t at = next;

    /* A request has the manifests that the editor lacks. */
    if (sl_packing_get_pack_of_roll(run, roll, waiting->at[next])->urgency != SL_PACK_ORDINARY)
        return SL_OK;
    SL_TRY(sl_source_find_manifest_pack(run->source, roll, waiting->at[next], &manifest, err));
    if (manifest == *previous)
        return SL_OK;
    *previous = manifest;
    while (at + 1 < waiting->count && waiting->at[at] < manifest)
        at++;
    if (waiting->at[at] != manifest)
        return SL_OK;
    for (; at > next; at--)
        waiting->at[at] = waiting->at[at - 1];
    waiting->at[next] = (uint32_t)manifest;
    return sl_check_cancelled(run->sl, err);
}

static size_t packs_per_parcel(const struct sl_packing *run)
{
    return (size_t)(run->parcel_bytes / SL_SHARD_BYTES / run->prod.vault->need);
}

bool sl_packing_has_packs_to_choose(const struct sl_packing *run, size_t roll)
{
    const struct sl_packing_roll *state = &run->rolls[roll];

    return run->refused_bytes == 0 && state->chosen_packs < state->waiting.count &&
           sl_packing_get_pack_of_roll(run, roll, state->waiting.at[state->chosen_packs])
                   ->urgency >= run->min_urgency;
}

sl_rc sl_packing_choose_packs(struct sl_packing *run, size_t roll, struct sl_err *err)
{
    struct sl_packing_roll *state = &run->rolls[roll];
    size_t used = 0; /* packs in the parcel that is being filled */
    uint64_t manifest = UINT64_MAX;

    while (sl_packing_has_packs_to_choose(run, roll)) {
        SL_TRY(move_manifest_pack_forward(run, roll, state->chosen_packs, &manifest, err));
        const uint32_t pack = state->waiting.at[state->chosen_packs];
        const uint32_t planned = sl_packing_get_pack_of_roll(run, roll, pack)->planned;
        const uint64_t bytes = sl_packing_parcel_bytes_for_packs(run, used + 1) -
                               sl_packing_parcel_bytes_for_packs(run, used);
        if (planned != 0 && (run->is_resuming || run->earlier[planned].is_queued)) {
            SL_TRY(sl_packing_queue_old_parcel_if_fits(run, planned, err));
        } else if (sl_packing_reserve_for_new_parcel(run, bytes)) {
            SL_TRY(sl_number_list_add(&run->section.rolls, (uint32_t)roll, err));
            SL_TRY(sl_number_list_add(&run->section.packs, pack, err));
            used = used + 1 < packs_per_parcel(run) ? used + 1 : 0;
        }
        state->chosen_packs += run->refused_bytes == 0;
    }
    run->has_footage |= state->chosen_packs > 0;
    return SL_OK;
}

/* A parcel holds packs of only one roll, so that a missing disk never holds up another roll. */
sl_rc sl_packing_assign_packs_to_parcels(struct sl_packing *run, struct sl_err *err)
{
    struct sl_packing_section *section = &run->section;

    for (size_t i = 0, used = 0; i < section->packs.count; i++, used++) {
        const uint32_t roll = section->rolls.at[i];
        if (i == 0 || roll != section->rolls.at[i - 1] || used == packs_per_parcel(run)) {
            SL_TRY(sl_packing_queue_new_parcel(run, run->rolls[roll].recorded, err));
            used = 0;
        }
        SL_TRY(sl_packing_add_pack_to_last_parcel(run, roll, section->packs.at[i], err));
    }
    section->rolls.count = section->packs.count = 0;
    return SL_OK;
}
