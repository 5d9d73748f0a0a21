/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight send --parcels`: plans the next parcels, records the plan, and writes them.
 */
#include <stdio.h>
#include <stdlib.h>

#include "cut_match/used_in.h"
#include "packing/run.h"
#include "parcel/writer.h"

void sl_parcels_sent_clear(struct sl_parcels_sent *sent)
{
    free(sent->numbers);
    free(sent->rolls);
    free(sent->other_codes);
    free(sent->request.other_rolls);
    free(sent->lost_parcels);
    free(sent->lost_by_hand);
    free(sent->abroad.rolls);
    free(sent->abroad.other_films);
    sl_cut_report_clear(&sent->cut);
    *sent = (struct sl_parcels_sent){ 0 };
}

static sl_rc validate_parcel_options(const struct sl_parcels_send *job, struct sl_err *err)
{
    if (job->folder == NULL || job->folder[0] == '\0')
        return sl_fail(err, SL_E_USAGE, _("--parcels needs a folder"));
    if (job->again != NULL && (job->roll_count + job->used_in_count > 0 || job->courier ||
                               job->budget != 0 || job->parcel_bytes != 0))
        return sl_fail(err, SL_E_USAGE,
                       _("--again makes the same parcels as before: it cannot be used with rolls, "
                         "--courier, --budget or --parcel-size\n"
                         "  write the numbers without spaces: --again 3,4,6-9"));
    return SL_OK;
}

static sl_rc write_planned_parcels(struct sl_packing *run, struct sl_err *err)
{
    struct sl_parcels_sent *result = run->result;

    result->numbers = calloc(run->queue.count, sizeof *result->numbers);
    if (result->numbers == NULL)
        return sl_fail_memory(err);
    run->progress = (struct sl_progress){ .task = "send", .all_files = run->queue.count };
    for (size_t i = 0; i < run->queue.count; i++)
        run->progress.all_bytes += sl_packing_parcel_bytes(run, run->queue.at[i]);
    if (run->job->planned != NULL)
        run->job->planned(run->job->ctx, run->queue.count, run->progress.all_bytes);
    if (!run->job->dry_run) {
        SL_TRY(sl_packing_find_out_if_original(run, err));
        return sl_packing_write_parcels(run, err);
    }
    for (size_t i = 0; i < run->queue.count; i++)
        result->numbers[i] = run->record.parcels[run->queue.at[i] - 1].label;
    result->parcel_count = run->queue.count;
    result->bytes = run->progress.all_bytes;
    return SL_OK;
}

static void describe_last_batch(struct sl_packing *run)
{
    const struct sl_recorded_parcel *parcels = run->record.parcels;
    uint32_t number = run->first - 1;

    while (number > 0 && (!sl_packing_is_on_route(run, number) ||
                          sl_parcel_record_is_notice(&parcels[number - 1])))
        number--;
    if (number > 0)
        (void)snprintf(run->result->last_batch, sizeof run->result->last_batch, "%u-%u",
                       parcels[number - 1].first, parcels[number - 1].count);
}

static void fill_result(struct sl_packing *run)
{
    const bool courier = run->job->courier || (run->result->parcel_count > 0 &&
                                               run->result->numbers[0] > SL_PARCEL_COURIER_BASE);
    const struct sl_parcel_series series = sl_parcel_record_get_series(&run->record, courier);

    /* A first dry run saves no series, so the real run will have another. */
    if (run->first > 1 || (!run->job->dry_run && run->record.parcel_count > 0))
        sl_parcel_series_text(&series, run->result->series);
    sl_packing_map_packs_to_parcels(run);
    sl_packing_map_entries_to_parcels(run);
    for (size_t i = 0; i < run->source->roll_count; i++) {
        const struct sl_packing_roll *roll = &run->rolls[i];
        const bool was_packed = run->record.rolls[roll->recorded].is_packed;
        sl_packing_set_roll_packed_status(run, i);
        run->result->rolls[i].was_packed_earlier = (was_packed || roll->wanted_packs != NULL) &&
                                                   roll->is_named && roll->waiting.count == 0 &&
                                                   !roll->is_left_out;
    }
    describe_last_batch(run);
    sl_packing_measure_request(run);
    run->result->has_result = true;
}

static sl_rc fail_if_incomplete(const struct sl_packing *run, struct sl_err *err)
{
    const sl_rc cause = run->left_out_cause.rc;

    if (run->result->full)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("disk-full", .code = SL_PARCEL_DISK_FULL),
                          run->job->again != NULL
                              ? _("the disk has no space for the remaining %s\n"
                                  "  use --again for the remaining numbers, with another disk")
                              : _("the disk has no space for the remaining %s\n"
                                  "  run the command again with another disk, or after you have "
                                  "moved the parcels away"),
                          sl_amount_format_bytes(run->result->left_bytes).text);
    if (run->result->left_out == 0)
        return SL_OK;
    return sl_fail_as(err, cause == SL_E_BROKEN || cause == SL_E_MISSING ? cause : SL_E_RETRY,
                      SL_TAG("not-all-packed", .cause = &run->left_out_cause, .code = "left-out"),
                      _("not everything could be packed: %s"), run->left_out_cause.text);
}

sl_rc sl_write_parcels(struct sl *sl, const struct sl_parcels_send *job,
                       struct sl_parcels_sent *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(packing) run = { 0 };

    *ret = (struct sl_parcels_sent){ 0 };
    SL_TRY(validate_parcel_options(job, err));
    SL_TRY(sl_packing_open(sl, job, ret, &run, err));
    SL_TRY(sl_packing_index_packs(&run, err));
    SL_TRY(sl_packing_resolve_names(&run, err));
    SL_TRY(sl_packing_open_output_folder(&run, err));
    SL_TRY(sl_packing_prepare_output_folder(&run, err));
    SL_TRY(sl_entry_listing_scan_keepers(&run, err));
    SL_TRY(job->again != NULL ? sl_packing_queue_parcels_to_remake(&run, err)
                              : sl_packing_plan_parcels_to_write(&run, err));
    const sl_rc rc = run.queue.count > 0 ? write_planned_parcels(&run, err) : SL_OK;
    if (rc == SL_OK && job->courier && ret->left_bytes == 0)
        run.record.trip_is_open = false;
    fill_result(&run);
    /* The parcels that were finished before a failure count too. */
    const sl_rc saved = sl_packing_save_parcel_record(&run, rc == SL_OK ? err : NULL);
    SL_TRY(rc);
    SL_TRY(saved);
    SL_TRY(fail_if_incomplete(&run, err));
    return sl_used_in_fail_if_video_missing(&ret->cut, SL_OK, err);
}
