/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans the parcels of entries, without which no footage can be read. They come first, and each has
 * a twin with the same content. New entries always go. Entries of earlier runs are repeated beside
 * new footage, in case those runs never arrive, but only within a small share of the run.
 */
#include "packing/entry_listing.h"

/* Repeated entries may add a twentieth to the footage, or this much to a small run. */
#define REPEAT_DIVISOR   20u
#define REPEAT_BYTES_MIN (UINT64_C(16) << 20)

struct footage { /* the packs that will roughly fit into this run */
    uint64_t bytes;
    uint64_t first_bytes; /* the smallest parcel with which the run makes progress */
    uint32_t first_run;   /* the earliest run that packed entries of their rolls */
    bool has_new_packs;   /* false: the run only finishes an interrupted one */
};

static uint64_t smaller(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static struct footage estimate_footage_within_budget(const struct sl_packing *run)
{
    const uint64_t pack_bytes = sl_packing_parcel_bytes_for_packs(run, 1);
    struct footage footage = { .first_run = run->first };

    for (size_t i = 0; i < run->order.count; i++) {
        const struct sl_packing_roll *roll = &run->rolls[run->order.at[i]];
        for (size_t k = 0; k < roll->waiting.count && footage.bytes + pack_bytes <= run->available;
             k++) {
            const uint32_t planned =
                sl_packing_get_pack_of_roll(run, run->order.at[i], roll->waiting.at[k])->planned;
            if (footage.bytes == 0)
                footage.first_bytes =
                    planned != 0 ? sl_packing_parcel_bytes(run, planned) : pack_bytes;
            footage.bytes += pack_bytes;
            footage.has_new_packs |= planned == 0;
            footage.first_run =
                (uint32_t)smaller(footage.first_run, run->record.rolls[roll->recorded].first_run);
        }
    }
    return footage;
}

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

/* Notes which entries an earlier parcel holds, and queues it if it was never written. */
static sl_rc plan_earlier_entry_parcel(struct sl_packing *run, struct sl_entry_listing *listing,
                                       uint32_t number, bool counts_folder, struct sl_err *err)
{
    const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
    const bool is_written = sl_parcel_record_is_written(parcel);
    bool is_needed = false;

    if (parcel->roll != SL_PARCEL_RECORD_NO_ROLL || number < run->trip_first ||
        (run->job->courier && parcel->state == SL_RECORDED_WRITTEN))
        return SL_OK;
    for (uint32_t i = 0; i < parcel->items; i++) {
        struct sl_listed_entry *entry =
            &listing->entries[sl_parcel_record_item_at(&run->record, parcel, i)];
        entry->is_packed |= is_written;
        entry->is_included |= !is_written || (counts_folder && run->earlier[number].is_in_folder);
        is_needed |= !is_written && entry->is_connected;
    }
    if (!is_needed)
        return SL_OK;
    SL_TRY(sl_packing_queue_old_parcel_if_fits(run, number, err));
    if (!run->earlier[number].is_queued)
        run->result->left_bytes += sl_packing_parcel_bytes(run, number);
    return SL_OK;
}

static sl_rc choose_new_entries(struct sl_packing *run, struct sl_entry_listing *listing,
                                struct sl_number_list *chosen, struct sl_err *err)
{
    size_t kept = listing->known_count, left = 0;

    for (uint32_t i = 0; i < run->record.entry_count; i++) {
        struct sl_listed_entry *entry = &listing->entries[i];
        if (!entry->is_connected) {
            SL_TRY(sl_number_list_add(&run->absent_entries, i, err));
            continue;
        }
        if ((entry->is_packed || entry->is_included) && !run->record.entries[i].is_owed)
            continue;
        if (!sl_packing_reserve_from_budget(run,
                                            bytes_of_entry_parcel_pairs(run, chosen->count + 1) -
                                                bytes_of_entry_parcel_pairs(run, chosen->count))) {
            left++;
            continue;
        }
        SL_TRY(sl_number_list_add(chosen, i, err));
        entry->is_included = true;
        run->record.entries[i].is_owed = false;
        kept += i >= listing->known_count;
    }
    run->record.entry_count = kept; /* The next run finds the others on the disks again. */
    run->result->left_bytes += bytes_of_entry_parcel_pairs(run, left);
    return SL_OK;
}

/* Returns the first run whose entries may not have arrived. Those of earlier runs belong to no roll
 * that is still on its way, and a roll that was packed with or after them has arrived. */
static uint32_t first_run_not_known_to_have_arrived(const struct sl_parcel_record *record)
{
    uint32_t after_arrived = 0, first_waiting = UINT32_MAX;

    for (size_t i = 0; i < record->roll_count; i++) {
        const struct sl_recorded_roll *roll = &record->rolls[i];
        if (!roll->has_arrived)
            first_waiting = (uint32_t)smaller(first_waiting, roll->first_run);
        else if (roll->is_packed && roll->first_run >= after_arrived)
            after_arrived = roll->first_run + 1;
    }
    return (uint32_t)smaller(after_arrived, first_waiting);
}

/* At least half of what is available, and the first pack, always remain for footage. */
static uint64_t byte_budget_for_resent_entries(const struct sl_packing *run,
                                               const struct footage *footage)
{
    const uint64_t share = footage->bytes / REPEAT_DIVISOR;

    if (run->available < footage->first_bytes)
        return 0;
    const uint64_t max = smaller(run->available / 2, run->available - footage->first_bytes);
    return run->job->courier ? max
                             : smaller(max, share > REPEAT_BYTES_MIN ? share : REPEAT_BYTES_MIN);
}

/* Begins with the entries that were packed when this run's rolls were new. What one run took from
 * one keeper is repeated completely or not at all, because a random part of it is of little use. */
static sl_rc choose_entries_to_resend(struct sl_packing *run,
                                      const struct sl_entry_listing *listing,
                                      const struct footage *footage, struct sl_number_list *chosen,
                                      struct sl_err *err)
{
    const struct sl_recorded_entry *entries = run->record.entries, *previous = NULL;
    const uint32_t unconfirmed =
        run->job->courier ? 0 : first_run_not_known_to_have_arrived(&run->record);
    const uint64_t before = bytes_of_entry_parcel_pairs(run, chosen->count);
    const uint64_t allowance = byte_budget_for_resent_entries(run, footage);
    size_t start = 0, complete = chosen->count;

    while (start < listing->known_count && entries[start].first_run < footage->first_run)
        start++;
    for (size_t step = 0; step < listing->known_count; step++) {
        const size_t i = (start + step) % listing->known_count;
        if (!listing->entries[i].is_connected || listing->entries[i].is_included ||
            entries[i].first_run < unconfirmed)
            continue;
        if (previous == NULL || previous->first_run != entries[i].first_run ||
            !sl_id_equal(&previous->keeper, &entries[i].keeper))
            complete = chosen->count;
        previous = &entries[i];
        if (bytes_of_entry_parcel_pairs(run, chosen->count + 1) - before > allowance) {
            chosen->count = complete;
            run->result->needs_earlier = true;
            break;
        }
        SL_TRY(sl_number_list_add(chosen, (uint32_t)i, err));
    }
    run->available -= bytes_of_entry_parcel_pairs(run, chosen->count) - before;
    return SL_OK;
}

static sl_rc queue_entry_parcel_twice(struct sl_packing *run, const uint32_t *entries, size_t count,
                                      struct sl_err *err)
{
    const uint32_t first = (uint32_t)run->record.parcel_count + 1;

    for (uint32_t number = first; number <= first + 1; number++) {
        SL_TRY(sl_parcel_record_add_parcel(&run->record, SL_PARCEL_RECORD_NO_ROLL, err));
        run->record.parcels[number - 1].twin = number == first ? first + 1 : first;
        for (size_t i = 0; i < count; i++)
            SL_TRY(sl_parcel_record_add_to_last_parcel(&run->record, entries[i], err));
        SL_TRY(sl_number_list_add(&run->queue, number, err));
    }
    return SL_OK;
}

static void report_rolls_without_entries(struct sl_packing *run, uint32_t listed_keepers)
{
    for (size_t i = 0; i < run->order.count; i++) {
        const struct sl_source_roll *roll = &run->source->rolls[run->order.at[i]];
        struct sl_err cause = { 0 };
        if (!roll->is_finished || (roll->keepers & listed_keepers) != 0 ||
            (!run->job->courier &&
             sl_packing_roll_state(&run->record, roll->number) != SL_PARCELS_ONLY_HERE))
            continue;
        (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("roll-needs-disks", .roll = roll->number),
                         _("the connected disks may lack entries of roll %s\n"
                           "  plug in another disk that holds it, and run the command again"),
                         roll->number);
        sl_packing_report_roll_omission_once(run, run->order.at[i], &cause);
    }
}

sl_rc sl_packing_assign_entries_to_parcels(struct sl_packing *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_listing) listing = { 0 };
    SL_AUTO_CLEAR(number_list) chosen = { 0 };
    const struct footage footage = estimate_footage_within_budget(run);
    const size_t capacity = entries_per_parcel(run);
    /* A parcel in the folder of a finished upload may have been lost on its way. */
    const bool counts_folder = run->job->courier || !footage.has_new_packs;

    SL_TRY(sl_entry_listing_scan_keepers(run, &listing, err));
    report_rolls_without_entries(run, listing.keepers);
    for (uint32_t number = 1; number < run->first; number++)
        SL_TRY(plan_earlier_entry_parcel(run, &listing, number, counts_folder, err));
    SL_TRY(choose_new_entries(run, &listing, &chosen, err));
    if (run->refused_bytes == 0)
        run->packed_keepers = listing.keepers;
    if (run->refused_bytes == 0 && (footage.bytes > 0 || chosen.count > 0))
        SL_TRY(choose_entries_to_resend(run, &listing, &footage, &chosen, err));
    for (size_t i = 0; i < chosen.count; i += capacity)
        SL_TRY(queue_entry_parcel_twice(run, chosen.at + i,
                                        (size_t)smaller(capacity, chosen.count - i), err));
    return SL_OK;
}
