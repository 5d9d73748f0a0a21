/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Relates a run to the earlier parcels: a courier's trip, an interrupted run, and the labels that
 * keep the receiver from asking for numbers that are not needed.
 */
#include <string.h>

#include "packing/run.h"

static bool was_parcel_written_for_courier(const struct sl_packing *run, uint32_t number)
{
    return run->record.parcels[number - 1].state == SL_RECORDED_CARRIED;
}

/* Returns whether the folder still has every parcel of the latest run for a courier. */
static bool is_last_courier_disk(const struct sl_packing *run)
{
    uint32_t last = run->first - 1;

    while (last > 0 && !was_parcel_written_for_courier(run, last))
        last--;
    if (last == 0 || last < run->record.trip_first)
        return false;
    const uint32_t count = run->record.parcels[last - 1].count;
    for (uint32_t number = last; number > 0 && run->record.parcels[number - 1].count == count;
         number--)
        if (was_parcel_written_for_courier(run, number) && !run->earlier[number].is_in_folder)
            return false;
    return true;
}

/* A trip is the set of disks for one courier. It continues after a full disk or an interruption,
 * and when more is added to its last disk. Otherwise a new trip packs everything again. */
void sl_packing_choose_courier_trip(struct sl_packing *run)
{
    run->trip_first =
        run->record.trip_is_open || is_last_courier_disk(run) ? run->record.trip_first : run->first;
}

void sl_packing_warn_of_earlier_couriers(struct sl_packing *run)
{
    uint32_t lowest = 0, highest = 0;

    for (uint32_t number = 1; number < run->first; number++) {
        const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
        const bool has_cut = parcel->first <= run->carried_to && parcel->count >= run->carried_from;
        const bool is_of_trip = run->job->courier && number >= run->trip_first;
        if ((!is_of_trip && !(has_cut && sl_parcel_record_is_for_courier(parcel))) ||
            !was_parcel_written_for_courier(run, number) || run->earlier[number].is_in_folder)
            continue;
        highest = parcel->label;
        lowest = lowest != 0 ? lowest : highest;
    }
    if (highest != 0 && !run->job->courier)
        sl_log(run->sl, SL_LEVEL_INFO,
               _("the originals that a courier was given are not packed again\n"
                 "  if they are lost, make their parcels again with: --again %u-%u"),
               lowest, highest);
    else if (highest != 0)
        sl_warn(run->sl, SL_TAG("parcels-continue"),
                _("this disk continues the courier's earlier disks, which must arrive too\n"
                  "  if they are lost, make their parcels again with: --again %u-%u"),
                lowest, highest);
}

static bool is_unwritten(const struct sl_packing *run, uint32_t number)
{
    return sl_packing_is_on_route(run, number) &&
           !sl_parcel_record_is_written(&run->record.parcels[number - 1]);
}

void sl_packing_find_interrupted_run(struct sl_packing *run)
{
    uint32_t last = 0;

    run->is_resuming = run->job->courier; /* All parcels of a disk arrive together. */
    if (run->job->courier)
        return;
    for (uint32_t number = 1; number < run->first; number++) {
        if (!is_unwritten(run, number))
            continue;
        run->cancelling_bytes += sl_parcel_file_bytes(0, 0);
        if (!sl_parcel_record_is_notice(&run->record.parcels[number - 1]))
            last = number;
    }
    run->is_resuming = last != 0 && run->named_end == 0;
    for (size_t i = 0; i < run->early_end; i++)
        if (run->record.rolls[run->rolls[run->order.at[i]].recorded].first_run > last)
            run->is_resuming = false;
}

/* Puts the unwritten parcels that the plan did not use at the start of the queue. */
static sl_rc cancel_overtaken_parcels(struct sl_packing *run, struct sl_err *err)
{
    struct sl_number_list *queue = &run->queue;
    size_t count = 0;

    for (uint32_t number = 1; number < run->first; number++) {
        if (!is_unwritten(run, number) || run->earlier[number].is_queued)
            continue;
        run->earlier[number].is_cancelled = true;
        SL_TRY(sl_number_list_add(queue, number, err));
        memmove(queue->at + count + 1, queue->at + count,
                (queue->count - count - 1) * sizeof *queue->at);
        queue->at[count++] = number;
    }
    run->early_parcels += count;
    return SL_OK;
}

static bool does_courier_lack_entry(const struct sl_listed_entry *entry)
{
    return entry->written != 0 && entry->first_sent == 0 && !entry->is_chosen;
}

/* Returns whether the courier will have all that earlier parcels hold, and that has not arrived. */
static bool courier_trip_replaces_earlier_parcels(const struct sl_packing *run)
{
    if (run->refused_bytes > 0 || run->result->left_out > 0)
        return false;
    for (size_t i = 0; i < run->listing.entry_count; i++)
        if (run->listing.entries[i].is_connected &&
            does_courier_lack_entry(&run->listing.entries[i]))
            return false;
    for (uint32_t number = 1; number < run->first; number++) {
        const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
        if (parcel->roll == SL_PARCEL_RECORD_NO_ROLL || sl_packing_is_on_route(run, number) ||
            run->record.rolls[parcel->roll].has_arrived)
            continue;
        for (uint32_t i = 0; i < parcel->items; i++) {
            const struct sl_packing_pack *pack = sl_packing_find_pack_in_parcel(run, parcel, i);
            if (pack == NULL || (!pack->is_sent && !pack->is_waiting))
                return false;
        }
    }
    return true;
}

static void label_new_parcels(struct sl_packing *run, uint32_t since)
{
    struct sl_parcel_record *record = &run->record;
    bool entries_follow = false;

    for (size_t number = record->parcel_count; number >= run->first; number--) {
        struct sl_recorded_parcel *parcel = &record->parcels[number - 1];
        const bool has_entries = parcel->roll == SL_PARCEL_RECORD_NO_ROLL;
        /* Otherwise the receiver may conclude that the rest of the run holds only shards. */
        parcel->first =
            entries_follow && !has_entries ? parcel->label : record->parcels[run->first - 1].label;
        parcel->count = sl_parcel_record_last_label(record, run->job->courier);
        parcel->since = since;
        entries_follow |= has_entries;
    }
}

/* A notice holds any one entry, by which the receiver recognises the production. */
static sl_rc queue_notice(struct sl_packing *run, struct sl_err *err)
{
    struct sl_parcel_record *record = &run->record;
    const uint32_t last = sl_packing_find_label(run, sl_parcel_record_last_label(record, false));
    uint32_t row = 0;

    while (row < record->entry_count && !sl_entry_listing_find_recorded(run, row)->is_connected)
        row++;
    if (last == 0 || row == record->entry_count || run->available < sl_parcel_file_bytes(1, 0) ||
        (sl_parcel_record_is_notice(&record->parcels[last - 1]) && run->earlier[last].is_in_folder))
        return SL_OK;
    SL_TRY(sl_parcel_record_add_parcel(record, SL_PARCEL_RECORD_NO_ROLL, false, err));
    struct sl_recorded_parcel *notice = &record->parcels[record->parcel_count - 1];
    notice->first = notice->count = notice->label;
    notice->since = 1;
    SL_TRY(sl_parcel_record_add_to_last_parcel(record, row, err));
    return sl_number_list_add(&run->queue, (uint32_t)record->parcel_count, err);
}

sl_rc sl_packing_finish_route(struct sl_packing *run, struct sl_err *err)
{
    if (!run->job->courier) {
        label_new_parcels(run, 1);
        return run->record.parcel_count >= run->first ? cancel_overtaken_parcels(run, err) : SL_OK;
    }
    /* A trip that began in the uploads' series still needs that series. */
    const struct sl_recorded_parcel *start = &run->record.parcels[run->trip_first - 1];
    if (!sl_parcel_record_is_for_courier(start) || !courier_trip_replaces_earlier_parcels(run)) {
        label_new_parcels(run, SL_PARCEL_COURIER_BASE + 1);
        return SL_OK;
    }
    label_new_parcels(run, start->label);
    /* The receiver will no longer ask for the parcels with the entries of absent disks. */
    for (size_t i = 0; i < run->listing.entry_count; i++)
        if (does_courier_lack_entry(&run->listing.entries[i]))
            *sl_entry_listing_owed_routes(run, &run->listing.entries[i]) |= SL_RECORDED_UPLOAD;
    return queue_notice(run, err);
}
