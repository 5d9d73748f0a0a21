/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens and closes a run of `send --parcels`, and keeps account of its budget and its omissions.
 */
#include "packing/run.h"

#include <stdlib.h>

#include "home/parcel_files.h"
#include "open_production/open.h"
#include "packing/source_journal.h"

sl_rc sl_number_list_add(struct sl_number_list *list, uint32_t number, struct sl_err *err)
{
    SL_TRY(sl_array_grow((void **)&list->at, list->count, &list->capacity, sizeof number, err));
    list->at[list->count++] = number;
    return SL_OK;
}

void sl_number_list_clear(struct sl_number_list *list)
{
    free(list->at);
    *list = (struct sl_number_list){ 0 };
}

sl_rc sl_packing_list_compared_rolls(const struct sl_packing *run, bool recall,
                                     struct sl_compared_rolls *ret, struct sl_err *err)
{
    const struct sl_journal *j = sl_source_get_journal(run->source);

    if (j == NULL && run->no_keeper.rc == SL_OK)
        return sl_compared_rolls_of_lists(run->source, ret, err);
    return sl_compared_rolls_of_journal(&run->prod, j, recall, ret, err);
}

/* Other disks may be connected than when the messages were entered, and a report may have been
 * cancelled since. */
static sl_rc apply_standing_messages(struct sl_packing *run, struct sl_err *err)
{
    SL_AUTO_CLEAR(compared_rolls) rolls = { 0 };

    if (run->record.messages.was_damaged)
        sl_warn(run->sl, SL_TAG("parcels-record-damaged"),
                _("the record of the receiver's messages is damaged, so their rolls are packed "
                  "again\n"
                  "  to skip those rolls, enter the newest messages again"));
    SL_TRY(sl_packing_list_compared_rolls(run, false, &rolls, err));
    return sl_compared_rolls_update_record(&rolls, 0, &run->record, &(uint64_t){ 0 }, err);
}

/* A message with bad news must be stored even while every disk is at the safe place (WRAP-2). Its
 * answer says what a gap in the journal means. */
static sl_rc open_source(struct sl_packing *run, struct sl_err *err)
{
    const bool only_records = run->job->folder == NULL;
    struct sl_err cause = { 0 };

    run->prod.expects_missing_entries = only_records;
    const sl_rc rc = sl_source_open_sendable_rolls(run->sl, &run->prod, &run->source, &cause);
    if (rc != SL_E_RETRY || !only_records || run->prod.vault->journal_identity == NULL)
        return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
    run->no_keeper = cause;
    return sl_source_open_from_packing_lists(run->sl, &run->prod, &run->source, err);
}

sl_rc sl_packing_open(struct sl *sl, const struct sl_parcels_send *job,
                      struct sl_parcels_sent *result, struct sl_packing *run, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    const struct sl_os *os = sl_context_os(sl);

    *run = (struct sl_packing){
        .sl = sl, .os = os, .job = job, .result = result, .lock = { os, -1 }, .folder = { os, -1 }
    };
    SL_TRY(sl_production_open(sl, &job->at, &run->prod, err));
    if (!job->dry_run)
        SL_TRY(sl_parcel_files_lock(run->prod.home, run->prod.vault, &run->lock, err));
    SL_TRY(sl_parcel_record_load(run->prod.home, run->prod.vault, &run->record, err));
    if (run->record.was_damaged)
        sl_warn(sl, SL_TAG("parcels-new-series"),
                _("the record of earlier parcels is damaged: a new series begins, and every roll "
                  "is packed again\n"
                  "  to skip a roll that has arrived: safelight send --arrived CODE"));
    SL_TRY(open_source(run, err));
    SL_TRY(apply_standing_messages(run, err));
    result->rolls = calloc(run->source->roll_count + 1, sizeof *result->rolls);
    SL_TRY(sl_check_alloc(result->rolls, err));
    run->entry_buffer = malloc(SL_STORED_ENTRY_BYTES);
    return sl_check_alloc(run->entry_buffer, err);
}

void sl_packing_clear(struct sl_packing *run)
{
    if (run->os == NULL)
        return;
    for (size_t i = 0; run->rolls != NULL && i < run->source->roll_count; i++) {
        sl_number_list_clear(&run->rolls[i].waiting);
        free(run->rolls[i].wanted_packs);
        sl_number_list_clear(&run->rolls[i].entries);
    }
    free(run->rolls);
    free(run->packs);
    free(run->earlier);
    free(run->entry_buffer);
    sl_number_list_clear(&run->pack_of_record);
    sl_number_list_clear(&run->named);
    sl_number_list_clear(&run->order);
    sl_number_list_clear(&run->queue);
    sl_number_list_clear(&run->labelled[0]);
    sl_number_list_clear(&run->labelled[1]);
    sl_number_list_clear(&run->urgent_entries);
    sl_number_list_clear(&run->other_entries);
    sl_number_list_clear(&run->section.entries);
    sl_number_list_clear(&run->section.rolls);
    sl_number_list_clear(&run->section.packs);
    sl_entry_listing_clear(&run->listing);
    sl_parcel_record_clear(&run->record);
    sl_source_free(run->source);
    sl_fd_clear(&run->folder);
    sl_fd_clear(&run->lock);
    sl_production_clear(&run->prod);
}

sl_rc sl_packing_save_parcel_record(struct sl_packing *run, struct sl_err *err)
{
    if (run->job->dry_run)
        return SL_OK;
    return sl_parcel_record_save(run->prod.home, run->prod.vault, &run->record, err);
}

uint64_t sl_packing_parcel_bytes_for_packs(const struct sl_packing *run, size_t pack_count)
{
    return pack_count == 0 ? 0 : sl_parcel_file_bytes(0, pack_count * run->prod.vault->need);
}

uint64_t sl_packing_parcel_bytes(const struct sl_packing *run, uint32_t number)
{
    const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];

    if (number < run->first && run->earlier[number].is_cancelled)
        return sl_parcel_file_bytes(0, 0);
    return parcel->roll == SL_PARCEL_RECORD_NO_ROLL
               ? sl_parcel_file_bytes(parcel->items, 0)
               : sl_packing_parcel_bytes_for_packs(run, parcel->items);
}

bool sl_packing_reserve_from_budget(struct sl_packing *run, uint64_t bytes)
{
    if (run->refused_bytes == 0 && bytes > run->available)
        run->refused_bytes = bytes;
    if (run->refused_bytes > 0)
        return false;
    run->available -= bytes;
    return true;
}

bool sl_packing_reserve_for_new_parcel(struct sl_packing *run, uint64_t bytes)
{
    if (!sl_packing_reserve_from_budget(run, bytes + run->cancelling_bytes))
        return false;
    run->cancelling_bytes = 0;
    /* People upload the lowest numbers first, so an older number would overtake this one. */
    run->is_resuming &= run->job->courier;
    return true;
}

bool sl_packing_is_on_route(const struct sl_packing *run, uint32_t number)
{
    const struct sl_recorded_parcel *parcel = &run->record.parcels[number - 1];
    const bool is_for_courier = sl_parcel_record_is_written(parcel)
                                    ? parcel->state == SL_RECORDED_CARRIED
                                    : sl_parcel_record_is_for_courier(parcel);

    return is_for_courier == run->job->courier && number >= run->trip_first;
}

uint32_t sl_packing_find_label(const struct sl_packing *run, uint64_t label)
{
    const bool courier = label > SL_PARCEL_COURIER_BASE;
    const uint64_t position = courier ? label - SL_PARCEL_COURIER_BASE : label;
    const struct sl_number_list *numbers = &run->labelled[courier];

    return position >= 1 && position <= numbers->count ? numbers->at[position - 1] : 0;
}

sl_rc sl_packing_queue_new_parcel(struct sl_packing *run, uint32_t recorded_roll,
                                  struct sl_err *err)
{
    SL_TRY(sl_parcel_record_add_parcel(&run->record, recorded_roll, run->job->courier, err));
    return sl_number_list_add(&run->queue, (uint32_t)run->record.parcel_count, err);
}

sl_rc sl_packing_queue_old_parcel_if_fits(struct sl_packing *run, uint32_t number,
                                          struct sl_err *err)
{
    if (run->earlier[number].is_queued ||
        !sl_packing_reserve_from_budget(run, sl_packing_parcel_bytes(run, number)))
        return SL_OK;
    run->earlier[number].is_queued = true;
    return sl_number_list_add(&run->queue, number, err);
}

void sl_packing_report_omission(struct sl_packing *run, const struct sl_err *cause)
{
    sl_warn(run->sl, SL_CAUSE(cause), "%s", cause->text);
    run->result->left_out++;
    /* The run ends with a cause that the user can remove, if there is one. */
    if (run->left_out_cause.rc != SL_E_RETRY)
        run->left_out_cause = *cause;
}

void sl_packing_report_roll_omission_once(struct sl_packing *run, size_t roll,
                                          const struct sl_err *cause)
{
    if (!run->rolls[roll].is_left_out)
        sl_packing_report_omission(run, cause);
    run->rolls[roll].is_left_out = true;
}
