/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Divides a restore's memory among decrypted packs, shards in transit and the journal. With
 * --low-memory there is space for one pack. If even that does not fit beside its shards
 * (`tight_memory`), the restore fetches, decrypts and writes one pack before starting the next.
 *
 * With 3 of 5 local keepers, a restore holds four decrypted packs and has space for 10 shards. One
 * pack is being decrypted, one written and one hashed, and the fourth fills gaps. A fifth pack, or
 * a lower priority for the stages that do not hash, gains 1% at most.
 */
#include <stdlib.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "restore/internal.h"

/* This is the budget with --low-memory, out of 64 MiB for the whole process. */
#define MEMORY_LOW_BYTES    (50u << 20)
/* memory for one file's manifest line, compressed and parsed, and for locating its data */
#define PLAN_BYTES_PER_FILE 1200u
/* an estimate of the largest number of files in one restore plan */
#define PLAN_FILES_MAX      10000u

/* Assumes the maximum for an incomplete roll, because only a roll's last part has its number of
 * files. */
static size_t estimate_plan_memory(const struct sl_roll *roll)
{
    return (roll->complete && roll->files < PLAN_FILES_MAX ? (size_t)roll->files : PLAN_FILES_MAX) *
           PLAN_BYTES_PER_FILE;
}

static size_t available_buffer_memory(const struct restore *r)
{
    const struct sl_vault *v = r->args->vault;
    size_t connection_bytes =
        v->keeper_count * THREADS_BYTES + sl_handle_pool_estimate_memory(v, SL_FETCH_WORKERS);
    size_t reserved = connection_bytes + estimate_plan_memory(r->args->roll);
    size_t total = r->args->low_memory ? MEMORY_LOW_BYTES : MEMORY_BYTES;

    return sl_journal_remaining_memory(r->args->journal, total > reserved ? total - reserved : 0);
}

/* Returns as many buffers for decrypted packs as still leave memory for the next pack's shards. It
 * returns fewer with remote keepers: the network is slower than any stage, so shards in transit
 * need the memory more. */
static size_t choose_pack_buffer_count(const struct restore *r, size_t budget, bool is_remote,
                                       uint64_t packs)
{
    size_t count = is_remote ? PACK_BUFFERS_REMOTE : PACK_BUFFERS_MAX, need = r->need_max;

    for (; count > 1; count--) {
        size_t shard_buffers = (count > PACK_BUFFERS_BUSY ? LOCAL_PREFETCH_PACKS : 1) * need + 1;
        if (count <= packs &&
            count * sl_pack_content_bytes(r->need_max) + shard_buffers * SL_SHARD_BYTES <= budget)
            break;
    }
    return count;
}

/* The buffers for decrypted packs are sized first. Shard buffers get the rest: at least enough for
 * one pack, and no more than the roll's packs can use. All packs in progress share the shard
 * buffers, and each keeps its shards until it is decrypted. */
void sl_restore_budget_memory(struct restore *r, uint64_t packs, size_t *shard_buffers)
{
    size_t budget = available_buffer_memory(r), need = r->need_max;
    bool is_remote = sl_handle_pool_estimate_memory(r->args->vault, 1) > 0;

    r->tight_memory = sl_pack_content_bytes(r->need_max) + (need + 1) * SL_SHARD_BYTES > budget;
    budget = r->args->low_memory ? 0 : budget;
    r->pack_buffer_count = choose_pack_buffer_count(r, budget, is_remote, packs);
    size_t used =
        r->pack_buffer_count * sl_pack_content_bytes(r->need_max) + (need + 1) * SL_SHARD_BYTES;
    *shard_buffers = need + 1 + (budget > used ? (budget - used) / SL_SHARD_BYTES : 0);
    uint64_t ahead = is_remote || packs < LOCAL_PREFETCH_PACKS ? packs : LOCAL_PREFETCH_PACKS;
    if (ahead <= *shard_buffers / need)
        *shard_buffers = (ahead > 0 ? ahead : 1) * need + 1;
    r->pack_job_count =
        *shard_buffers / need + 1 < PACK_JOBS_MAX ? *shard_buffers / need + 1 : PACK_JOBS_MAX;
    if (r->pack_job_count < r->pack_buffer_count || r->tight_memory)
        r->pack_job_count = r->pack_buffer_count;
}

sl_rc sl_restore_alloc_pack_buffers(struct restore *r, struct sl_err *err)
{
    size_t buffer_bytes = sl_pack_content_bytes(r->need_max);

    if (r->pack_buffers != NULL)
        return SL_OK;
    sl_journal_shrink_memory(r->args->journal);
    r->pack_buffers = r->tight_memory ? sl_aligned_alloc_small_pages(buffer_bytes)
                                      : sl_aligned_alloc(r->pack_buffer_count * buffer_bytes);
    return r->pack_buffers != NULL ? SL_OK
                                   : sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                                                _("out of memory for pack buffers"));
}

void sl_restore_wipe_pack_buffers(struct restore *r)
{
    for (size_t i = 0; i < PACK_BUFFERS_MAX; i++) {
        /* An unused buffer needs no wiping, and has no physical pages yet. */
        if (!r->buffer_used[i])
            continue;
        const size_t buffer_bytes = sl_pack_content_bytes(r->need_max);
        sl_aligned_discard(r->pack_buffers + i * buffer_bytes, buffer_bytes);
        r->buffer_used[i] = false;
    }
}
