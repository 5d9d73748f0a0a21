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
    bool write_failed;
    struct sl_number_list omitted; /* positions of the items that could not be read */
};

static void open_parcel_clear(struct open_parcel *parcel)
{
    sl_parcel_writer_free(parcel->writer);
    sl_number_list_clear(&parcel->omitted);
}

static struct sl_object entry_name(const struct sl_recorded_entry *entry)
{
    struct sl_object name = { .kind = SL_OBJECT_ENTRY };

    memcpy(name.name, entry->name, SL_NAME_BYTES);
    return name;
}

sl_rc sl_packing_read_entry(struct sl_packing *run, const struct sl_recorded_entry *entry,
                            struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    const struct sl_object name = entry_name(entry);

    for (size_t i = 0; i < v->keeper_count; i++) {
        if (!sl_id_equal(&v->keepers[i].id, &entry->keeper))
            continue;
        struct sl_keeper *keeper = sl_source_get_disk_keeper(run->source, i);
        if (keeper != NULL)
            return sl_keeper_get(keeper, &name, 0, SL_STORED_ENTRY_BYTES, run->entry_buffer, err);
        return sl_fail_as(
            err, SL_E_RETRY,
            SL_TAG("keepers-not-packed", .keepers = sl_printable(v->keepers[i].alias).text),
            _("the entries of keeper '%s' cannot be packed\n"
              "  plug in its disk, and run the command again"),
            sl_printable(v->keepers[i].alias).text);
    }
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("not-all-packed"),
                      _("some entries are at a keeper that is no longer known here"));
}

static sl_rc copy_entries_into_parcel(struct open_parcel *parcel, struct sl_err *err)
{
    struct sl_packing *run = parcel->run;
    const struct sl_view content = { run->entry_buffer, SL_STORED_ENTRY_BYTES };

    for (uint32_t i = 0; i < parcel->recorded->items; i++) {
        struct sl_recorded_entry *entry =
            &run->record.entries[sl_parcel_record_item_at(&run->record, parcel->recorded, i)];
        const struct sl_object name = entry_name(entry);
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_packing_read_entry(run, entry, &cause);
        SL_TRY(sl_check_cancelled(run->sl, err));
        if (rc == SL_OK) {
            SL_TRY(
                sl_parcel_writer_add_object(parcel->writer, &entry->keeper, &name, content, err));
            continue;
        }
        if (parcel->omitted.count == 0)
            sl_packing_report_omission(run, &cause);
        entry->is_owed = true;
        run->packed_keepers = 0;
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

static void mark_written(const struct open_parcel *parcel)
{
    struct sl_recorded_parcel *recorded = parcel->recorded;

    if (!sl_parcel_record_is_written(recorded))
        recorded->state = parcel->run->job->courier ? SL_RECORDED_CARRIED : SL_RECORDED_WRITTEN;
    if (recorded->roll == SL_PARCEL_RECORD_NO_ROLL)
        return;
    memset(recorded->omitted, 0, sizeof recorded->omitted);
    for (size_t i = 0; i < parcel->omitted.count; i++)
        recorded->omitted[parcel->omitted.at[i] / 8] |= (uint8_t)(1u << parcel->omitted.at[i] % 8);
}

static sl_rc write_parcel(struct sl_packing *run, uint32_t number, struct sl_err *err)
{
    struct sl_recorded_parcel *recorded = &run->record.parcels[number - 1];
    __attribute__((cleanup(open_parcel_clear))) struct open_parcel parcel = { .run = run,
                                                                              .recorded =
                                                                                  recorded };
    const struct sl_parcel_head head = sl_parcel_record_get_series_position(&run->record, number);
    const bool has_entries = recorded->roll == SL_PARCEL_RECORD_NO_ROLL;
    const bool was_written = sl_parcel_record_is_written(recorded);
    const size_t objects = (size_t)recorded->items * (has_entries ? 1u : run->prod.vault->need);
    uint64_t bytes = 0;

    SL_TRY(sl_parcel_writer_new(run->os, run->folder.fd, &head, objects, &parcel.writer, err));
    SL_TRY(has_entries ? copy_entries_into_parcel(&parcel, err)
                       : copy_packs_into_parcel(&parcel, err));
    if (parcel.omitted.count == recorded->items) {
        if (!was_written)
            recorded->state = SL_RECORDED_UNREADABLE;
        return SL_OK;
    }
    /* The file in the folder may hold what the disks have lost, so it is not replaced by less. */
    if (parcel.omitted.count == 0 || number >= run->first || !run->earlier[number].is_in_folder) {
        SL_TRY(sl_parcel_writer_finish(parcel.writer, &bytes, err));
        run->result->numbers[run->result->parcel_count++] = number;
        run->result->bytes += bytes;
    } else if (was_written) {
        return SL_OK;
    }
    mark_written(&parcel);
    return SL_OK;
}

static sl_rc write_queued_parcels(struct sl_packing *run, size_t *done, struct sl_err *err)
{
    const size_t save_interval =
        1 + (run->record.pack_count + run->record.entry_count) / RECORD_ROWS_PER_PARCEL;

    SL_TRY(sl_packing_create_output_folder(run, err));
    while (*done < run->queue.count) {
        const uint32_t number = run->queue.at[*done];
        const uint64_t end = run->progress.done_bytes + sl_packing_parcel_bytes(run, number);
        if (*done % save_interval == 0) /* The first of these calls makes the plan durable. */
            SL_TRY(sl_packing_save_parcel_record(run, err));
        SL_TRY(write_parcel(run, number, err));
        run->progress.done_bytes = end;
        run->progress.done_files = ++*done;
        sl_log_progress(run->sl, &run->progress);
    }
    return SL_OK;
}

sl_rc sl_packing_write_parcels(struct sl_packing *run, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    size_t done = 0;

    const sl_rc rc = write_queued_parcels(run, &done, &cause);
    for (size_t i = done; i < run->queue.count; i++) {
        run->result->left_bytes += sl_packing_parcel_bytes(run, run->queue.at[i]);
        if (run->record.parcels[run->queue.at[i] - 1].roll == SL_PARCEL_RECORD_NO_ROLL)
            run->packed_keepers = 0;
    }
    if (rc != SL_OK && strcmp(cause.kind, SL_PARCEL_DISK_FULL) != 0)
        return sl_fail_from(err, rc, &cause);
    run->result->full |= rc != SL_OK;
    return SL_OK;
}
