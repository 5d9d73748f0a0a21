/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Divides the memory budget of an offload. Pack and shard buffers get what remains after the data
 * that grows with the card's files and clips. The figures were measured with /proc/PID/smaps;
 * tests/story/49 checks the total.
 *
 * With any 3 of 5 keepers, an offload holds three packs (60 MiB) and one shard for each keeper.
 * A fourth pack would exceed 128 MiB.
 */
#include "offload/internal.h"
#include "transfer/handle_pool.h"

/* These budgets are within the total limit of 128 MiB, or 64 MiB with --low-memory. The rest is a
 * fixed cost: libraries, and buffers for the second read and for verifying keepers. */
#define MEMORY_BYTES          (88u << 20)
#define MEMORY_LOW_BYTES      (34u << 20)
/* With --low-memory, min_upload_memory() is compared with these. Above the first, manifests are
 * kept smaller. Above the second, too little is left for the card's metadata, and the user is
 * warned. */
#define UPLOAD_BYTES_TIGHT    (30u << 20)
#define UPLOAD_BYTES_MAX      (39u << 20)
/* A pack buffer holds all its parity shards unless uploading would then need more memory than this.
 * The second limit applies with --low-memory. */
#define LAZY_PARITY_ABOVE     (64u << 20)
#define LAZY_PARITY_ABOVE_LOW (36u << 20)
/* memory for one upload queue's thread and read-back buffer */
#define UPLOAD_QUEUE_BYTES    (512u << 10)
/* A batch ends with two syncs, so a smaller one would save none. */
#define BATCH_SHARDS_MIN      3u
#define BATCH_SHARDS_MAX      6u

/* A part's list and supplements may always take this much. */
#define LIST_BYTES_MIN (1u << 20)

/* memory for one file's name and hashes while its folder is being read */
#define NAME_BYTES         128u
/* This limits the memory for names; any more are spilled to a temporary file. */
#define FOLDER_BYTES       (UINT64_C(7) * SL_EXTERNAL_SORT_BUFFER_BYTES)
/* Only smaller files are counted: a part holds so few larger ones that their manifest lines are
 * negligible. */
#define SMALL_FILE_BYTES   (1u << 20)
#define LINE_BYTES         256u /* size of a manifest line without its path */
/* This allows for compressing the manifest, and for the pack buffers' lists of ranges. */
#define LINE_MEMORY_FACTOR 4u

static size_t min_size(uint64_t a, uint64_t b)
{
    return (size_t)(a < b ? a : b);
}

/* ---- memory for uploading ---- */

/* Returns the memory for one pack buffer of `shards` shards, plus the queues and connections that
 * upload them. */
static size_t upload_memory_for_shards(const struct offload *o, size_t shards)
{
    return (shards + 1) * SL_SHARD_BYTES + o->slot_count * UPLOAD_QUEUE_BYTES +
           sl_offload_absent_memory_bytes(o) + sl_handle_pool_estimate_memory(o->args->vault, 1);
}

/* With lazy parity, a parity shard is computed again when it is sent. That is more work, and the
 * upload queues must wait for shard buffers, so it is used only if memory is short. The spool then
 * gets its own shard buffer. */
bool sl_offload_uses_lazy_parity(const struct offload *o)
{
    return o->args->vault->need + 1u < o->slot_count &&
           upload_memory_for_shards(o, o->slot_count) >
               (o->args->low_memory ? LAZY_PARITY_ABOVE_LOW : LAZY_PARITY_ABOVE);
}

static size_t pack_buffer_bytes(const struct offload *o)
{
    const size_t need = o->args->vault->need;

    return (sl_offload_uses_lazy_parity(o) || o->slot_count < need ? need : o->slot_count) *
           SL_SHARD_BYTES;
}

static size_t min_upload_memory(const struct offload *o)
{
    return upload_memory_for_shards(o, pack_buffer_bytes(o) / SL_SHARD_BYTES +
                                           (sl_offload_uses_lazy_parity(o) ? 1 : 0));
}

void sl_offload_warn_of_memory_use(const struct offload *o)
{
    if (o->args->low_memory && min_upload_memory(o) > UPLOAD_BYTES_MAX)
        sl_handle_pool_warn_low_memory(o->args->vault, o->args->reporter);
}

/* ---- memory for the packing list and the supplements ---- */

/* Two parts have a list at once, and a list or supplement is copied when it is saved. */
static size_t list_bytes_per_pack(const struct offload *o)
{
    const size_t absent = (size_t)__builtin_popcount(o->choice.absent);

    return 3 * (o->slot_count + absent) * sizeof(struct sl_listed_shard) +
           (absent > 0 ? (absent + 1) * SL_PACKING_LIST_HEAD_BYTES : 0);
}

/* Each absent disk takes 4 MiB for a full part. If memory is short, parts end earlier. */
size_t sl_offload_max_long_part_packs(const struct offload *o)
{
    const size_t limit = o->args->low_memory ? UPLOAD_BYTES_TIGHT : LAZY_PARITY_ABOVE;
    const size_t used = min_upload_memory(o);
    const size_t left = used + LIST_BYTES_MIN < limit ? limit - used : LIST_BYTES_MIN;
    const size_t packs = min_size(left / list_bytes_per_pack(o), SL_PART_PACKS_MAX);

    return packs > SL_PART_FIRST_PACKS_MAX ? packs : SL_PART_FIRST_PACKS_MAX;
}

static size_t list_memory(const struct offload *o)
{
    const uint64_t packs = sl_offload_bytes_per_keeper(o) / SL_SHARD_BYTES;

    return min_size(packs, sl_offload_max_long_part_packs(o)) * list_bytes_per_pack(o);
}

/* ---- memory that depends on the card ---- */

/* A manifest of 4 MiB lists about 16,000 files. */
size_t sl_offload_max_manifest_bytes(const struct offload *o)
{
    if (!o->args->low_memory)
        return 4u << 20;
    return min_upload_memory(o) > UPLOAD_BYTES_TIGHT ? 512u << 10 : 2u << 20;
}

void sl_offload_add_to_memory_estimate(struct offload *o, const struct sl_card_item *item)
{
    if (item->type != SL_CARD_FILE || item->stamp.size < SMALL_FILE_BYTES)
        o->small_item_line_bytes += LINE_BYTES + sl_card_item_path(item).len;
}

static size_t card_metadata_memory(const struct offload *o)
{
    const size_t request_bytes =
        o->args->low_memory ? SL_CARD_REQUEST_BYTES_LOW : SL_CARD_REQUEST_BYTES;

    return min_size(o->identity.totals.files * NAME_BYTES, FOLDER_BYTES) +
           min_size(o->small_item_line_bytes, sl_offload_max_manifest_bytes(o)) *
               LINE_MEMORY_FACTOR +
           min_size(o->mhl.bytes, SL_PAGER_CACHE_BYTES) +
           sl_thumbnails_memory_bytes(o->reports.thumbnails) + sl_offload_reuse_memory_bytes(o) +
           (o->second_reads[CHECK_WORKERS] != NULL ? request_bytes : 0);
}

/* ---- dividing the remaining memory among pack and shard buffers ---- */

static size_t buffer_memory_budget(const struct offload *o)
{
    size_t total = o->args->low_memory ? MEMORY_LOW_BYTES : MEMORY_BYTES;
    size_t others = card_metadata_memory(o) + list_memory(o) + sl_offload_absent_memory_bytes(o) +
                    sl_handle_pool_estimate_memory(o->args->vault, 1);

    /* Allow for the spool's shard buffer, and for more upload queues than the budgets were measured
     * with. */
    if (sl_offload_uses_lazy_parity(o))
        others += SL_SHARD_BYTES + o->slot_count * UPLOAD_QUEUE_BYTES;

    return total > others ? total - others : 0;
}

/* Gives each upload queue its own shard buffer, as far as memory for one pack buffer remains.
 * Returns at least 1. */
size_t sl_offload_shard_buffer_count(const struct offload *o)
{
    size_t budget = buffer_memory_budget(o), pack_bytes = pack_buffer_bytes(o);

    /* There are too many upload queues for a shard buffer each, so pack buffers have priority. */
    if (sl_offload_uses_lazy_parity(o) &&
        budget >= PACK_BUFFERS_MAX * (pack_bytes + SL_SPOOL_BUFFER_BYTES))
        pack_bytes *= PACK_BUFFERS_MAX;
    size_t count = budget > pack_bytes ? (budget - pack_bytes) / SL_SPOOL_BUFFER_BYTES : 0;

    if (o->args->one_thread)
        return 1;
    count = count < 1 ? 1 : count;
    return count < o->slot_count ? count : o->slot_count;
}

/* Pack buffers get the memory that the shard buffers leave, but there is at least one. A
 * single-threaded run cannot use more than one. */
size_t sl_offload_pack_buffer_count(const struct offload *o)
{
    size_t budget = buffer_memory_budget(o), pack_bytes = pack_buffer_bytes(o);
    size_t shard_bytes = sl_offload_shard_buffer_count(o) * SL_SPOOL_BUFFER_BYTES;
    size_t count = budget > shard_bytes ? (budget - shard_bytes) / pack_bytes : 0;

    return count < 1 || o->args->one_thread ? 1
           : count > PACK_BUFFERS_MAX       ? PACK_BUFFERS_MAX
                                            : count;
}

/* Batches (transfer/upload_batch.c) get only the memory that nothing else wants. A guided offload
 * needs none, because it syncs once for each part. */
size_t sl_offload_batch_max(const struct offload *o)
{
    const size_t budget = buffer_memory_budget(o), packs = PACK_BUFFERS_MAX * pack_buffer_bytes(o);

    if (o->args->one_thread || o->unplug != NULL || sl_offload_uses_lazy_parity(o) ||
        budget < packs)
        return 0;
    const size_t shards =
        min_size((budget - packs) / SL_SPOOL_BUFFER_BYTES / o->slot_count, BATCH_SHARDS_MAX);
    return shards >= BATCH_SHARDS_MIN ? shards : 0;
}

size_t sl_offload_batch_buffer_count(const struct offload *o)
{
    const size_t shards = sl_offload_batch_max(o);

    return shards > 0 ? (shards - 1) * o->slot_count : 0;
}
