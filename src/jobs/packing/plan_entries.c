/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Knows which parcels hold each entry, and divides the chosen entries into parcels. No footage can
 * be read without them, so each such parcel has a twin with the same entries.
 */
#include "packing/run.h"

static size_t entries_per_parcel(const struct sl_packing *run)
{
    return (size_t)(run->parcel_bytes / SL_STORED_ENTRY_BYTES);
}

/* Returns the size of all the parcels, twins included, that `count` entries need. */
static uint64_t bytes_of_entry_parcel_pairs(const struct sl_packing *run, size_t count)
{
    const size_t capacity = entries_per_parcel(run), rest = count % capacity;

    return 2 * (count / capacity * sl_parcel_file_bytes(capacity, 0) +
                (rest > 0 ? sl_parcel_file_bytes(rest, 0) : 0));
}

static struct sl_listed_entry *entry_in_parcel(const struct sl_packing *run,
                                               const struct sl_recorded_parcel *parcel,
                                               uint32_t position)
{
    return sl_entry_listing_find_recorded(run,
                                          sl_parcel_record_item_at(&run->record, parcel, position));
}

static void map_entries_to_parcel(struct sl_packing *run, uint32_t number)
{
    const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
    const bool is_written = sl_parcel_record_is_written(parcel);
    const bool is_on_route = sl_packing_is_on_route(run, number);
    /* In contrast, a parcel in the folder of a finished upload may have been lost on its way. */
    const bool is_on_this_disk =
        run->job->courier && is_written && number < run->first && run->earlier[number].is_in_folder;
    const bool has_come =
        is_written &&
        parcel->label <= run->record.messages.last_come[sl_parcel_record_is_for_courier(parcel)];

    for (uint32_t i = 0; i < parcel->items; i++) {
        struct sl_listed_entry *entry = entry_in_parcel(run, parcel, i);
        const uint8_t *owed = sl_entry_listing_owed_routes(run, entry);
        entry->has_come |= has_come && (owed == NULL || *owed == 0);
        if (is_written && (is_on_route || entry->first_sent == 0))
            entry->written = number;
        if (!is_on_route)
            continue;
        if (is_written && entry->first_sent == 0)
            entry->first_sent = number;
        entry->planned[parcel->twin < parcel->label] = is_written ? 0 : number;
        entry->is_on_this_disk |= is_on_this_disk;
    }
}

void sl_packing_map_entries_to_parcels(struct sl_packing *run)
{
    for (uint32_t number = 1; number <= run->record.parcel_count; number++) {
        const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
        if (parcel->roll == SL_PARCEL_RECORD_NO_ROLL && parcel->state != SL_RECORDED_CANCELLED &&
            !sl_parcel_record_is_notice(parcel))
            map_entries_to_parcel(run, number);
    }
}

static bool is_owed(const struct sl_packing *run, const struct sl_listed_entry *entry)
{
    const uint8_t *owed = sl_entry_listing_owed_routes(run, entry);

    return owed != NULL && (*owed & sl_packing_route(run)) != 0;
}

static bool is_planned(const struct sl_listed_entry *entry)
{
    return entry->planned[0] != 0 || entry->planned[1] != 0;
}

static bool is_wanted(const struct sl_packing *run, const struct sl_listed_entry *entry,
                      uint32_t repeat_after)
{
    if (!entry->is_connected || entry->is_chosen || (run->result->all_arrived && entry->has_come))
        return false;
    if (is_owed(run, entry) || (run->is_resuming && is_planned(entry)))
        return true;
    return !entry->is_on_this_disk && (entry->first_sent == 0 || entry->first_sent > repeat_after);
}

uint64_t sl_packing_measure_entries(const struct sl_packing *run,
                                    const struct sl_number_list *entries, uint32_t repeat_after)
{
    uint64_t count = 0;

    for (size_t i = 0; i < entries->count; i++)
        count += is_wanted(run, &run->listing.entries[entries->at[i]], repeat_after);
    return count * bytes_of_entry_parcel_pairs(run, 1);
}

static sl_rc resume_twins(struct sl_packing *run, const struct sl_listed_entry *entry,
                          struct sl_err *err)
{
    const uint32_t last = entry->planned[entry->planned[1] != 0];
    const struct sl_recorded_parcel *parcel = &run->record.parcels[last - 1];

    if (entry->planned[0] != 0)
        SL_TRY(sl_packing_queue_old_parcel_if_fits(run, entry->planned[0], err));
    SL_TRY(sl_packing_queue_old_parcel_if_fits(run, last, err));
    for (uint32_t i = 0; i < parcel->items && run->earlier[last].is_queued; i++)
        entry_in_parcel(run, parcel, i)->is_chosen = true;
    return SL_OK;
}

sl_rc sl_packing_choose_entries(struct sl_packing *run, const struct sl_number_list *entries,
                                uint32_t repeat_after, uint64_t max_bytes, struct sl_err *err)
{
    struct sl_number_list *chosen = &run->section.entries;

    for (size_t i = 0; i < entries->count && run->refused_bytes == 0; i++) {
        struct sl_listed_entry *entry = &run->listing.entries[entries->at[i]];
        if (!is_wanted(run, entry, repeat_after))
            continue;
        if (run->is_resuming && is_planned(entry)) {
            SL_TRY(resume_twins(run, entry, err));
            continue;
        }
        const uint64_t bytes = bytes_of_entry_parcel_pairs(run, chosen->count + 1) -
                               bytes_of_entry_parcel_pairs(run, chosen->count);
        if (bytes > max_bytes || !sl_packing_reserve_for_new_parcel(run, bytes))
            break;
        max_bytes -= bytes;
        entry->is_chosen = true;
        SL_TRY(sl_number_list_add(chosen, entries->at[i], err));
    }
    return SL_OK;
}

static sl_rc queue_twins(struct sl_packing *run, const uint32_t *entries, size_t count,
                         struct sl_err *err)
{
    for (int is_second = 0; is_second <= 1; is_second++) {
        SL_TRY(sl_packing_queue_new_parcel(run, SL_PARCEL_RECORD_NO_ROLL, err));
        struct sl_recorded_parcel *parcel = &run->record.parcels[run->record.parcel_count - 1];
        parcel->twin = is_second ? parcel->label - 1 : parcel->label + 1;
        for (size_t i = 0; i < count; i++) {
            uint32_t recorded = 0;
            SL_TRY(sl_entry_listing_record(run, &run->listing.entries[entries[i]], &recorded, err));
            SL_TRY(sl_parcel_record_add_to_last_parcel(&run->record, recorded, err));
        }
    }
    return SL_OK;
}

sl_rc sl_packing_assign_entries_to_parcels(struct sl_packing *run, struct sl_err *err)
{
    struct sl_number_list *chosen = &run->section.entries;
    const size_t capacity = entries_per_parcel(run);

    for (size_t i = 0; i < chosen->count; i += capacity) {
        const size_t left = chosen->count - i;
        SL_TRY(queue_twins(run, chosen->at + i, left < capacity ? left : capacity, err));
    }
    chosen->count = 0;
    return SL_OK;
}

static bool are_entries_packed(const struct sl_packing *run, const struct sl_number_list *entries)
{
    for (size_t i = 0; i < entries->count; i++) {
        const struct sl_listed_entry *entry = &run->listing.entries[entries->at[i]];
        if (entry->written == 0 || is_owed(run, entry))
            return false;
    }
    return true;
}

bool sl_packing_are_roll_entries_packed(const struct sl_packing *run, size_t roll)
{
    const struct sl_source_roll *from = &run->source->rolls[roll];

    return (from->keepers & run->listing.keepers) != 0 &&
           are_entries_packed(run, &run->rolls[roll].entries) &&
           (!from->has_undescribed_entries || are_entries_packed(run, &run->other_entries));
}
