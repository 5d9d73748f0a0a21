/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Spends a run's budget on what matters most (PSEND-1 in run.h). A run has sections,
 * each with entries and then packs: the named rolls, the early rolls, the editor's request, and the
 * other originals.
 */
#include "packing/run.h"

#define ALL    SL_PACKING_REPEAT_ALL
#define UNSENT SL_PACKING_REPEAT_NONE

/* The most that the entries of no known roll take before the early rolls, and when repeated. */
#define OTHER_BYTES_MAX  (UINT64_C(64) << 20)
#define REPEAT_BYTES_MAX (UINT64_C(8) << 20)

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t spare_beyond(const struct sl_packing *run, uint64_t needed)
{
    return run->available - smaller(run->available, needed + run->cancelling_bytes);
}

static uint64_t measure_unsent(const struct sl_packing *run, const struct sl_number_list *entries)
{
    return sl_packing_measure_entries(run, entries, UNSENT);
}

static sl_rc choose_unsent(struct sl_packing *run, const struct sl_number_list *entries,
                           struct sl_err *err)
{
    return sl_packing_choose_entries(run, entries, UNSENT, UINT64_MAX, err);
}

/* Returns a budget that fits what was not yet chosen of these positions in `order`. */
static uint64_t measure_rolls(const struct sl_packing *run, size_t from, size_t to)
{
    uint64_t bytes = 0;

    for (size_t i = from; i < to; i++) {
        const struct sl_packing_roll *roll = &run->rolls[run->order.at[i]];
        const size_t packs = roll->waiting.count - roll->chosen_packs;
        bytes += packs * sl_packing_parcel_bytes_for_packs(run, 1) +
                 sl_packing_measure_entries(run, &roll->entries, packs > 0 ? ALL : UNSENT);
    }
    return bytes;
}

static uint64_t measure_early(const struct sl_packing *run)
{
    const uint64_t bytes = measure_unsent(run, &run->urgent_entries) +
                           measure_unsent(run, &run->other_entries) +
                           measure_rolls(run, 0, run->early_end);

    return bytes > 0 ? bytes + run->cancelling_bytes : 0;
}

/* Returns the latest upload that has arrived. The receiver has asked for any gap before it. */
static uint32_t find_last_arrived_parcel(const struct sl_packing *run)
{
    for (uint32_t number = run->first - 1; number > 0 && !run->job->courier; number--) {
        const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
        if (parcel->state == SL_RECORDED_WRITTEN && parcel->roll != SL_PARCEL_RECORD_NO_ROLL &&
            run->record.rolls[parcel->roll].has_arrived)
            return number;
    }
    return 0;
}

/* Packs travel with their roll's entries, in case the earlier parcels never arrive. Only a run's
 * first roll may go without them, so that a small budget still makes progress. */
static sl_rc choose_footage(struct sl_packing *run, size_t position, struct sl_err *err)
{
    const size_t index = run->order.at[position];
    const struct sl_packing_roll *roll = &run->rolls[index];
    const uint32_t next = roll->waiting.at[roll->chosen_packs];
    const uint32_t planned =
        run->is_resuming ? sl_packing_get_pack_of_roll(run, index, next)->planned : 0;

    if (planned != 0 && !run->job->courier)
        return sl_packing_choose_packs(run, index, err);
    const uint64_t first_bytes = planned != 0 ? sl_packing_parcel_bytes(run, planned)
                                              : sl_packing_parcel_bytes_for_packs(run, 1);
    const uint64_t bytes = sl_packing_measure_entries(run, &roll->entries, ALL);
    const bool is_repeated = bytes <= smaller(run->available / 2, spare_beyond(run, first_bytes)) ||
                             measure_rolls(run, position, position + 1) <= spare_beyond(run, 0);
    if (is_repeated)
        SL_TRY(sl_packing_choose_entries(run, &roll->entries, ALL, UINT64_MAX, err));
    else if (run->has_footage)
        run->refused_bytes = bytes + first_bytes;
    SL_TRY(sl_packing_choose_packs(run, index, err));
    run->result->needs_earlier |= !is_repeated && roll->chosen_packs > 0;
    return SL_OK;
}

static bool needs_other_entries(const struct sl_packing *run, size_t index)
{
    const struct sl_packing_roll *roll = &run->rolls[index];

    return run->source->rolls[index].has_undescribed_entries &&
           (roll->waiting.count > 0 || !run->record.rolls[roll->recorded].is_packed);
}

static sl_rc choose_rolls(struct sl_packing *run, size_t from, size_t to, struct sl_err *err)
{
    for (size_t i = from; i < to && run->refused_bytes == 0; i++) {
        const struct sl_packing_roll *roll = &run->rolls[run->order.at[i]];
        if (run->min_urgency != SL_PACK_ORDINARY &&
            !sl_packing_has_packs_to_choose(run, run->order.at[i]))
            continue;
        if (needs_other_entries(run, run->order.at[i]))
            SL_TRY(choose_unsent(run, &run->other_entries, err));
        SL_TRY(choose_unsent(run, &roll->entries, err));
        if (sl_packing_has_packs_to_choose(run, run->order.at[i]))
            SL_TRY(choose_footage(run, i, err));
    }
    if (run->section.packs.count == 0)
        return SL_OK; /* The entries join those of the next section. */
    SL_TRY(sl_packing_assign_entries_to_parcels(run, err));
    return sl_packing_assign_packs_to_parcels(run, err);
}

static sl_rc choose_requested(struct sl_packing *run, struct sl_err *err)
{
    for (run->min_urgency = SL_PACK_OF_MANIFEST; run->min_urgency != SL_PACK_ORDINARY;
         run->min_urgency--)
        SL_TRY(choose_rolls(run, run->early_end, run->order.count, err));
    run->is_request_cut_short = run->refused_bytes > 0;
    return SL_OK;
}

/* A few such entries all go before the early rolls. A backlog gets only what these leave, unless
 * they do not fit anyway. */
static sl_rc choose_first_other_entries(struct sl_packing *run, struct sl_err *err)
{
    const uint64_t early = measure_rolls(run, run->named_end, run->early_end);
    const uint64_t share =
        smaller(run->available / 4, spare_beyond(run, sl_packing_parcel_bytes_for_packs(run, 1)));
    const uint64_t waiting = measure_unsent(run, &run->other_entries);
    const bool is_few = waiting <= smaller(share, REPEAT_BYTES_MAX);
    const uint64_t max = is_few || early > spare_beyond(run, 0) ? share : spare_beyond(run, early);

    return sl_packing_choose_entries(run, &run->other_entries, UNSENT,
                                     smaller(max, OTHER_BYTES_MAX), err);
}

/* A lost batch may have held the grant that opens tonight's footage. A random part of the entries
 * is of little use, so they are repeated completely or not at all. */
static sl_rc repeat_if_cheap(struct sl_packing *run, const struct sl_number_list *entries,
                             struct sl_err *err)
{
    const uint32_t arrived = find_last_arrived_parcel(run);
    const uint64_t originals = measure_rolls(run, run->early_end, run->order.count);
    const uint64_t early = measure_early(run);
    const uint64_t spare = spare_beyond(run, early + smaller(originals, run->parcel_bytes));
    const uint64_t max = run->job->courier ? run->available / 2 : REPEAT_BYTES_MAX;

    if ((run->is_resuming && !run->job->courier) || (!run->has_footage && early + originals == 0) ||
        sl_packing_measure_entries(run, entries, arrived) > smaller(spare, max))
        return SL_OK;
    return sl_packing_choose_entries(run, entries, arrived, UINT64_MAX, err);
}

/* These entries may also use the end of the budget, which is too small for a pack. */
static sl_rc choose_remaining_other_entries(struct sl_packing *run, struct sl_err *err)
{
    const uint64_t refused = run->refused_bytes;

    if (!run->is_resuming)
        run->refused_bytes = 0;
    SL_TRY(choose_unsent(run, &run->other_entries, err));
    if (refused != 0)
        run->refused_bytes = refused;
    return SL_OK;
}

static bool may_receiver_lack_entries(const struct sl_packing *run, size_t roll)
{
    return run->job->courier || !run->record.rolls[run->rolls[roll].recorded].has_arrived ||
           !sl_packing_are_roll_entries_packed(run, roll);
}

/* Tells the receiver which rolls exist. Half of a roll's entries would only cause warnings there,
 * so they are split only if the run has no footage. */
static sl_rc announce_rolls(struct sl_packing *run, struct sl_err *err)
{
    for (size_t i = 0; i < run->source->roll_count && run->refused_bytes == 0; i++) {
        const uint64_t bytes = measure_unsent(run, &run->rolls[i].entries);
        if (bytes == 0 || !may_receiver_lack_entries(run, i))
            continue;
        if (run->has_footage && bytes > run->available)
            run->refused_bytes = bytes;
        SL_TRY(choose_unsent(run, &run->rolls[i].entries, err));
    }
    return SL_OK;
}

static uint64_t as_valid_budget(const struct sl_packing *run, uint64_t bytes)
{
    const uint64_t min = sl_packing_parcel_bytes_for_packs(run, 1);

    return bytes > 0 && bytes < min ? min : bytes;
}

/* Returns the size of the chosen entries that the next run repeats with the early rolls' packs. */
static uint64_t measure_next_repeats(const struct sl_packing *run)
{
    uint64_t count = 0;

    for (size_t i = 0; i < run->early_end; i++) {
        const struct sl_packing_roll *roll = &run->rolls[run->order.at[i]];
        for (size_t k = 0; k < roll->entries.count && roll->chosen_packs < roll->waiting.count; k++)
            count += run->listing.entries[roll->entries.at[k]].is_chosen;
    }
    return count * 2 * sl_parcel_file_bytes(1, 0);
}

static void report_remainder(struct sl_packing *run)
{
    struct sl_parcels_sent *result = run->result;
    const bool others_wait = measure_unsent(run, &run->other_entries) > 0;
    const bool others_are_earlier =
        sl_packing_measure_entries(run, &run->other_entries, find_last_arrived_parcel(run)) > 0;

    for (size_t i = 0; i < run->order.count; i++) {
        const struct sl_packing_roll *roll = &run->rolls[run->order.at[i]];
        const bool needs_others = needs_other_entries(run, run->order.at[i]);
        result->needs_earlier |= needs_others && others_are_earlier && roll->chosen_packs > 0;
        result->early_rolls_left +=
            i < run->early_end && (roll->is_left_out || (needs_others && others_wait) ||
                                   measure_rolls(run, i, i + 1) > 0);
    }
    const uint64_t early = measure_early(run) + measure_next_repeats(run);
    result->early_left_bytes = as_valid_budget(run, early);
    result->left_bytes += early + measure_rolls(run, run->early_end, run->order.count);
    if (result->left_bytes == 0) /* Only entries of rolls outside `order` can still wait. */
        result->left_bytes = run->refused_bytes;
}

sl_rc sl_packing_choose_by_urgency(struct sl_packing *run, struct sl_err *err)
{
    run->result->early_bytes = as_valid_budget(run, measure_early(run));
    SL_TRY(choose_unsent(run, &run->urgent_entries, err));
    SL_TRY(choose_rolls(run, 0, run->named_end, err));
    SL_TRY(choose_first_other_entries(run, err));
    SL_TRY(repeat_if_cheap(run, &run->urgent_entries, err));
    SL_TRY(repeat_if_cheap(run, &run->other_entries, err));
    SL_TRY(choose_rolls(run, run->named_end, run->early_end, err));
    run->early_parcels = run->queue.count;
    SL_TRY(choose_remaining_other_entries(run, err));
    if (run->named_end == 0)
        SL_TRY(announce_rolls(run, err));
    SL_TRY(choose_requested(run, err));
    SL_TRY(choose_rolls(run, run->early_end, run->order.count, err));
    SL_TRY(sl_packing_assign_entries_to_parcels(run, err));
    sl_packing_report_rolls_on_absent_disks(run);
    report_remainder(run);
    return SL_OK;
}
