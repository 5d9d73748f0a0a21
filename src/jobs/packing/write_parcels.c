/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the queued parcels. A pack or entry that cannot be read does not hold up the others: its
 * parcel goes without it, and a later run sends it under a new number.
 */
#include <string.h>

#include "packing/run.h"
#include "parcel/writer.h"

/* A large record is not saved after every parcel. After a kill, a few are then written again. */
#define RECORD_ROWS_PER_PARCEL 8000u

struct open_parcel {
    struct sl_packing *run;
    struct sl_recorded_parcel *recorded;
    struct sl_parcel_writer *writer;
    size_t pack_shards; /* number of the current pack's shards that are already written */
    uint32_t label;
    bool write_failed, is_notice;
    struct sl_number_list omitted; /* positions of the items that could not be read */
};

static void open_parcel_clear(struct open_parcel *parcel)
{
    sl_parcel_writer_free(parcel->writer);
    sl_number_list_clear(&parcel->omitted);
}

static uint8_t *owed_routes_at(const struct open_parcel *parcel, uint32_t position)
{
    const struct sl_packing *run = parcel->run;
    const uint32_t row = sl_parcel_record_item_at(&run->record, parcel->recorded, position);

    return sl_entry_listing_owed_routes(run, sl_entry_listing_find_recorded(run, row));
}

static sl_rc copy_entries_into_parcel(struct open_parcel *parcel, struct sl_err *err)
{
    struct sl_packing *run = parcel->run;
    const struct sl_view content = { run->entry_buffer, SL_STORED_ENTRY_BYTES };
    /* A kit cannot verify entries, so the second twin takes them from another keeper. */
    const bool is_second = parcel->recorded->twin < parcel->recorded->label;

    for (uint32_t i = 0; i < parcel->recorded->items; i++) {
        const uint32_t row = sl_parcel_record_item_at(&run->record, parcel->recorded, i);
        const struct sl_listed_copy *copy = NULL;
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_entry_listing_read(run, row, is_second, &copy, &cause);
        SL_TRY(sl_check_cancelled(run->sl, err));
        if (rc == SL_OK) {
            SL_TRY(sl_parcel_writer_add_object(parcel->writer, &copy->keeper, &copy->name, content,
                                               err));
            continue;
        }
        if (parcel->omitted.count == 0)
            sl_packing_report_omission(run, &cause);
        *owed_routes_at(parcel, i) = SL_RECORDED_UPLOAD | SL_RECORDED_COURIER;
        SL_TRY(sl_number_list_add(&parcel->omitted, i, err));
    }
    return SL_OK;
}

static sl_rc write_shard_to_parcel(void *ctx, const struct sl_source_shard *shard,
                                   struct sl_view bytes, struct sl_err *err)
{
    struct open_parcel *parcel = ctx;

    const sl_rc rc =
        sl_parcel_writer_add_object(parcel->writer, &shard->keeper, &shard->name, bytes, err);
    parcel->write_failed = rc != SL_OK;
    parcel->pack_shards++;
    return rc;
}

static sl_rc copy_packs_into_parcel(struct open_parcel *parcel, struct sl_err *err)
{
    struct sl_packing *run = parcel->run;

    for (uint32_t i = 0; i < parcel->recorded->items; i++) {
        const struct sl_packing_pack *pack =
            sl_packing_find_pack_in_parcel(run, parcel->recorded, i);
        uint64_t index = 0;
        const size_t roll = pack != NULL ? sl_packing_roll_of_pack(run, pack, &index) : 0;
        struct sl_err cause = { 0 };
        parcel->pack_shards = 0;
        const sl_rc rc =
            pack != NULL
                ? sl_source_read_shards_of_pack(run->source, roll, index, write_shard_to_parcel,
                                                parcel, &cause)
                : sl_fail_as(&cause, SL_E_RETRY,
                             SL_TAG("roll-needs-disks",
                                    .roll = run->record.rolls[parcel->recorded->roll].number),
                             _("roll %s cannot be found here, and is not sent\n"
                               "  plug in the disks that hold it"),
                             run->record.rolls[parcel->recorded->roll].number);
        SL_TRY(sl_check_cancelled(run->sl, err));
        if (parcel->write_failed)
            return sl_fail_from(err, rc, &cause);
        run->progress.done_bytes += (uint64_t)run->prod.vault->need * SL_SHARD_BYTES;
        sl_log_progress(run->sl, &run->progress);
        if (rc == SL_OK)
            continue;
        if (pack != NULL)
            sl_packing_report_roll_omission_once(run, roll, &cause);
        else if (parcel->omitted.count == 0)
            sl_packing_report_omission(run, &cause);
        sl_parcel_writer_drop_last_objects(parcel->writer, parcel->pack_shards);
        SL_TRY(sl_number_list_add(&parcel->omitted, i, err));
    }
    return SL_OK;
}

static void settle_owed_entries(const struct open_parcel *parcel)
{
    for (uint32_t i = 0, next = 0; i < parcel->recorded->items; i++) {
        if (next < parcel->omitted.count && parcel->omitted.at[next] == i)
            next++;
        else
            *owed_routes_at(parcel, i) &= (uint8_t)~sl_packing_route(parcel->run);
    }
}

static void mark_written(const struct open_parcel *parcel)
{
    struct sl_recorded_parcel *recorded = parcel->recorded;

    if (parcel->is_notice) /* The uploads still lack its number. */
        return;
    if (!sl_parcel_record_is_written(recorded))
        recorded->state = parcel->run->job->courier ? SL_RECORDED_CARRIED : SL_RECORDED_WRITTEN;
    if (recorded->roll == SL_PARCEL_RECORD_NO_ROLL) {
        settle_owed_entries(parcel);
        return;
    }
    memset(recorded->omitted, 0, sizeof recorded->omitted);
    for (size_t i = 0; i < parcel->omitted.count; i++)
        recorded->omitted[parcel->omitted.at[i] / 8] |= (uint8_t)(1u << parcel->omitted.at[i] % 8);
}

static sl_rc begin_file(const struct sl_packing *run, uint32_t number,
                        const struct sl_parcel_head *head, size_t objects,
                        struct sl_parcel_writer **ret, struct sl_err *err)
{
    char name[SL_PARCEL_NAME_TEXT];

    SL_TRY(sl_parcel_writer_new(run->os, run->folder.fd, head, objects, ret, err));
    sl_packing_name_parcel(run, number, name);
    sl_parcel_writer_set_name(*ret, name);
    return SL_OK;
}

static sl_rc finish_file(struct sl_packing *run, struct sl_parcel_writer *writer, uint32_t label,
                         struct sl_err *err)
{
    uint64_t bytes = 0;

    SL_TRY(sl_parcel_writer_finish(writer, &bytes, err));
    run->result->numbers[run->result->parcel_count++] = label;
    run->result->bytes += bytes;
    return SL_OK;
}

static bool is_cancelled(const struct sl_packing *run, uint32_t number)
{
    return number < run->first && run->earlier[number].is_cancelled;
}

/* The receiver would ask for a number that never comes, so a cancelled parcel goes empty. */
static sl_rc write_cancelled_parcel(struct sl_packing *run, uint32_t number, struct sl_err *err)
{
    struct sl_recorded_parcel *recorded = &run->record.parcels[number - 1];
    struct sl_parcel_head head = sl_parcel_record_get_series_position(&run->record, number);
    SL_AUTO_FREE(parcel_writer) *writer = NULL;

    head.twin = 0;
    if (!run->earlier[number].is_in_folder || run->job->again != NULL) {
        SL_TRY(begin_file(run, number, &head, 0, &writer, err));
        SL_TRY(finish_file(run, writer, head.number, err));
    }
    if (recorded->state == SL_RECORDED_UNREADABLE)
        memset(recorded->omitted, 0xff, sizeof recorded->omitted);
    recorded->state = SL_RECORDED_CANCELLED;
    return SL_OK;
}

/* Fills the parcel's temporary file. `parcel->writer` stays NULL if nothing is left to finish. */
static sl_rc fill_parcel(struct open_parcel *parcel, uint32_t number, struct sl_err *err)
{
    struct sl_packing *run = parcel->run;
    struct sl_recorded_parcel *recorded = parcel->recorded = &run->record.parcels[number - 1];
    struct sl_parcel_head head = sl_parcel_record_get_series_position(&run->record, number);
    const bool has_entries = recorded->roll == SL_PARCEL_RECORD_NO_ROLL;
    const bool was_written = sl_parcel_record_is_written(recorded);
    const size_t objects = (size_t)recorded->items * (has_entries ? 1u : run->prod.vault->need);

    if (is_cancelled(run, number))
        return write_cancelled_parcel(run, number, err);
    parcel->label = head.number;
    parcel->is_notice = run->job->courier && sl_parcel_record_is_notice(recorded);
    if (parcel->is_notice)
        head.since = head.number;
    SL_TRY(begin_file(run, number, &head, objects, &parcel->writer, err));
    SL_TRY(has_entries ? copy_entries_into_parcel(parcel, err)
                       : copy_packs_into_parcel(parcel, err));
    const bool is_empty = parcel->omitted.count == recorded->items;
    /* The file in the folder may hold what the disks have lost, so it is not replaced by less. */
    if (!is_empty &&
        (parcel->omitted.count == 0 || number >= run->first || !run->earlier[number].is_in_folder))
        return sl_parcel_writer_complete(parcel->writer, err);
    sl_parcel_writer_free(SL_TAKE(parcel->writer));
    if (!was_written && is_empty)
        recorded->state = SL_RECORDED_UNREADABLE;
    else if (!was_written)
        mark_written(parcel);
    return SL_OK;
}

/* Gives a filled parcel its name, and only then counts it. Does nothing if none is open. */
static sl_rc finish_parcel(struct open_parcel *parcel, size_t *done, struct sl_err *err)
{
    struct sl_packing *run = parcel->run;

    if (parcel->recorded == NULL)
        return SL_OK;
    if (parcel->writer != NULL) {
        SL_TRY(finish_file(run, parcel->writer, parcel->label, err));
        mark_written(parcel);
    }
    open_parcel_clear(parcel);
    *parcel = (struct open_parcel){ .run = run };
    run->progress.done_files = ++*done;
    sl_log_progress(run->sl, &run->progress);
    return SL_OK;
}

/* A browser closes one parcel of footage while the next is filled (PAGE-17). Other parcels change
 * the record while they are filled, so they keep their order. */
static bool may_overlap(const struct sl_packing *run, size_t position)
{
    struct sl_os_space space = { 0 };

    for (size_t i = position; i <= position + 1; i++)
        if (i == run->queue.count || is_cancelled(run, run->queue.at[i]) ||
            run->record.parcels[run->queue.at[i] - 1].roll == SL_PARCEL_RECORD_NO_ROLL)
            return false;
    return run->os->space(run->os->self, run->folder.fd, &space) == 0 && space.in_browser;
}

static sl_rc write_queued_parcels(struct sl_packing *run, size_t *done, struct sl_err *err)
{
    const size_t save_interval =
        1 + (run->record.pack_count + run->record.entry_count) / RECORD_ROWS_PER_PARCEL;
    __attribute__((cleanup(open_parcel_clear))) struct open_parcel closing = { .run = run };

    SL_TRY(sl_packing_create_output_folder(run, err));
    for (size_t i = 0; i < run->queue.count; i++) {
        __attribute__((cleanup(open_parcel_clear))) struct open_parcel parcel = { .run = run };
        const uint32_t number = run->queue.at[i];
        const uint64_t end = run->progress.done_bytes + sl_packing_parcel_bytes(run, number);
        struct sl_err cause = { 0 };
        /* The first save makes the plan durable. */
        sl_rc rc = i % save_interval == 0 ? sl_packing_save_parcel_record(run, &cause) : SL_OK;
        if (rc == SL_OK)
            rc = fill_parcel(&parcel, number, &cause);
        SL_TRY(finish_parcel(&closing, done, err));
        if (rc != SL_OK)
            return sl_fail_from(err, rc, &cause);
        run->progress.done_bytes = end;
        closing = parcel;
        parcel = (struct open_parcel){ 0 };
        if (!may_overlap(run, i))
            SL_TRY(finish_parcel(&closing, done, err));
    }
    return SL_OK;
}

sl_rc sl_packing_write_parcels(struct sl_packing *run, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    size_t done = 0;

    const sl_rc rc = write_queued_parcels(run, &done, &cause);
    for (size_t i = done; i < run->queue.count; i++) {
        const uint64_t bytes = sl_packing_parcel_bytes(run, run->queue.at[i]);
        run->result->left_bytes += bytes;
        run->result->early_left_bytes += i < run->early_parcels ? bytes : 0;
    }
    if (done < run->early_parcels && run->early_end > 0 && run->result->early_rolls_left == 0)
        run->result->early_rolls_left = 1; /* at least */
    if (rc != SL_OK && strcmp(cause.kind, SL_PARCEL_DISK_FULL) != 0)
        return sl_fail_from(err, rc, &cause);
    run->result->full |= rc != SL_OK;
    return SL_OK;
}
