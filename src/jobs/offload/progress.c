/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports the progress of an offload: for the whole card, each stage, and each keeper with its
 * backlog. It only reads counters, and makes no decisions.
 */
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "crypto/secret.h"
#include "offload/internal.h"
#include "transfer/samples.h"

static uint64_t min_u64(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* ---- progress counters ---- */

/* Returns how many bytes of the card are in the packs whose shards take `shard_bytes` at one
 * keeper. */
static uint64_t shard_bytes_to_card_bytes(const struct offload *o, uint64_t shard_bytes)
{
    return (shard_bytes + SL_SHARD_BYTES - 1) / SL_SHARD_BYTES *
           sl_pack_content_bytes(o->args->vault->need);
}

/* Returns the largest number of bytes that is verified at `min_keepers` keepers or more. */
static uint64_t bytes_verified_at_enough(const struct sl_progress_keeper *keepers, size_t count,
                                         unsigned min_keepers)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < count; i++) {
        unsigned at_least_as_much = 0;
        for (size_t k = 0; k < count; k++)
            at_least_as_much +=
                !keepers[k].unverified && keepers[k].done_bytes >= keepers[i].done_bytes;
        if (!keepers[i].unverified && at_least_as_much >= min_keepers &&
            keepers[i].done_bytes > bytes)
            bytes = keepers[i].done_bytes;
    }
    return bytes;
}

/* Gets the name of the last file in the newest pack, as long as that pack is in the pipeline. */
static void get_current_file_name(const struct offload *o, char ret[SL_PATH_MAX + 1])
{
    const struct pack_ranges *ranges = o->newest_buffer != NULL ? &o->newest_buffer->ranges : NULL;
    size_t i = ranges != NULL ? ranges->count : 0;

    while (i > 0 && ranges->at[i - 1].path_bytes == 0) /* A range without a path is the manifest. */
        i--;
    if (i == 0 || ranges->at[i - 1].path_bytes > SL_PATH_MAX)
        return;
    memcpy(ret, ranges->paths.at + ranges->at[i - 1].path_at, ranges->at[i - 1].path_bytes);
    ret[ranges->at[i - 1].path_bytes] = '\0';
}

void sl_offload_count_piece_read(struct offload *o, size_t bytes)
{
    sl_mutex_lock(o->mutex);
    o->read_bytes += bytes;
    sl_mutex_unlock(o->mutex);
}

void sl_offload_set_newest_pack(struct offload *o, struct pack_buffer *buffer)
{
    sl_mutex_lock(o->mutex);
    o->newest_buffer = buffer;
    sl_mutex_unlock(o->mutex);
}

void sl_offload_count_pack_sent(struct offload *o, const struct pack_buffer *buffer)
{
    o->done_bytes += buffer->content_bytes;
    for (size_t i = 0; i < buffer->ranges.count; i++) {
        const struct pack_range *range = &buffer->ranges.at[i];
        o->done_files +=
            range->path_bytes > 0 && range->file_offset + range->bytes == range->stamp.size ? 1 : 0;
    }
    if (o->newest_buffer == buffer)
        o->newest_buffer = NULL;
}

void sl_offload_set_progress_on_resume(struct offload *o)
{
    o->read_bytes = o->checked_bytes = o->done_bytes = o->saved_bytes = o->resumed_bytes;
    o->done_files = o->reader.files;
}

void sl_offload_count_reused_bytes(struct offload *o, uint64_t bytes, bool file_done)
{
    sl_mutex_lock(o->mutex);
    o->read_bytes += bytes;
    o->checked_bytes += bytes;
    o->done_bytes += bytes;
    o->done_files += file_done ? 1 : 0;
    sl_mutex_unlock(o->mutex);
}

bool sl_offload_is_progress_due(const struct offload *o)
{
    uint64_t now = o->os->monotonic_ns(o->os->self);

    return o->shown_bytes != o->done_bytes ||
           (!o->args->one_thread &&
            now - o->shown_ns >= SL_PROGRESS_INTERVAL_MS * UINT64_C(1000000));
}

/* The byte counts are capped at what was read, because packs also hold manifests. Empty files are
 * counted when the last byte is done. */
static void fill_progress(const struct offload *o, struct sl_progress *p,
                          struct sl_progress_keeper keepers[SL_KEEPERS_MAX])
{
    uint64_t total = o->identity.totals.bytes;

    p->all_bytes = total;
    p->all_files = o->identity.totals.files;
    p->read_bytes = min_u64(o->read_bytes, total);
    p->done_bytes = min_u64(o->done_bytes, p->read_bytes);
    /* The counter includes generated files, so keep it below the total until all bytes are done. */
    uint64_t all_but_one = p->all_files > 0 ? p->all_files - 1 : 0;
    p->done_files = p->done_bytes == total ? p->all_files : min_u64(o->done_files, all_but_one);
    p->checked_bytes = min_u64(o->checked_bytes, p->read_bytes);
    for (size_t i = 0; i < o->slot_count; i++) {
        const struct sl_upload_status *queue = sl_uploader_queue_status(o->uploader, i);
        uint64_t backlog =
            min_u64(shard_bytes_to_card_bytes(o, queue->pending_bytes), o->checked_bytes);
        uint64_t stored = min_u64(o->checked_bytes - backlog, p->checked_bytes);
        keepers[i] = sl_upload_status_to_progress(queue, o->slots[i].info->alias, stored, total);
        /* PAGE-6: after the steps of a guided offload, only its read-back counts. */
        if (o->unplug != NULL && o->unplug->finished)
            keepers[i].unverified = o->unplug->slots[i].read_back != SL_COPY_VERIFIED;
        keepers[i].unverified |=
            (sl_samples_counterfeit_disks(o->args->vault) >> queue->keeper_index & 1) != 0;
        p->refusing |= queue->refuses ? 1u << i : 0;
    }
    p->held_bytes = bytes_verified_at_enough(keepers, o->slot_count, o->args->vault->need + 1u);
}

void sl_offload_report_progress(struct offload *o)
{
    struct sl_progress_keeper keepers[SL_KEEPERS_MAX];
    char name[SL_PATH_MAX + 1] = "";
    struct sl_progress p = { .task = "offload",
                             .roll = o->args->roll,
                             .keeper_count = (unsigned)o->slot_count,
                             .keepers = keepers };

    sl_mutex_lock(o->mutex);
    o->shown_bytes = o->done_bytes;
    o->shown_ns = o->os->monotonic_ns(o->os->self);
    fill_progress(o, &p, keepers);
    get_current_file_name(o, name);
    sl_mutex_unlock(o->mutex);
    p.name = name[0] != '\0' ? name : NULL;
    if (o->args->reporter->progress != NULL)
        o->args->reporter->progress(o->args->reporter->ctx, &p);
    /* No file name from the card may stay in memory longer than its pack. */
    sl_wipe(name, sizeof name);
    sl_pace_warn_of_slow_devices(o);
}

/* ---- reading the card again ---- */

/* The last pack of a part is not full, so this is slightly too much. */
uint64_t sl_offload_bytes_to_reread(const struct offload *o)
{
    const uint64_t total = o->identity.totals.bytes,
                   in_packs = o->state.total_packs * sl_pack_content_bytes(o->args->vault->need);

    return o->state.complete ? total : min_u64(in_packs + o->state.reused_bytes, total);
}

void sl_offload_expect_card_read_back(struct offload *o, bool expected)
{
    sl_mutex_lock(o->mutex);
    o->read_back.card_done_bytes = 0;
    o->read_back.card_all_bytes = expected ? o->identity.totals.bytes : 0;
    sl_mutex_unlock(o->mutex);
}

void sl_offload_report_card_read_back(struct offload *o, uint64_t added_bytes)
{
    sl_mutex_lock(o->mutex);
    o->read_back.card_done_bytes += added_bytes;
    sl_mutex_unlock(o->mutex);
    sl_unplug_report_progress(o, added_bytes);
}

/* ---- the message for a cancelled offload ---- */

sl_rc sl_offload_fail_cancelled(const struct offload *o, struct sl_err *err)
{
    uint64_t total = o->identity.totals.bytes, saved = min_u64(o->saved_bytes, total);
    uint64_t read_bytes = min_u64(o->read_bytes, total);

    if (o->saved_bytes == 0 && o->parts_before == 0)
        return sl_fail_as(
            err, SL_E_CANCELLED, SL_TAG("backup-unfinished"),
            _("stopped; nothing from the card has been saved yet\n"
              "  do not format the card; run the same offload again to start from the beginning"));
    if (o->saved_bytes == 0)
        return sl_fail_as(err, SL_E_CANCELLED, SL_TAG("backup-unfinished"),
                          _("stopped; the data saved by earlier runs is kept\n"
                            "  do not format the card; run the same offload again to continue"));
    return sl_fail_as(err, SL_E_CANCELLED, SL_TAG("backup-unfinished"),
                      _("stopped; %s of %s is saved at the keepers or in the spool; %s of the "
                        "unfinished part must be read again\n"
                        "  do not format the card; run the same offload again to continue"),
                      sl_amount_format_bytes(saved).text, sl_amount_format_bytes(total).text,
                      sl_amount_format_bytes(read_bytes > saved ? read_bytes - saved : 0).text);
}
