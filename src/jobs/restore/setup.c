/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and frees struct restore, the state that restoring, streaming and listing a roll all use.
 */
#include <stdlib.h>

#include "base/message.h"
#include "restore/internal.h"
#include "transfer/findings.h"

void sl_restore_discard_open_files(struct restore *r)
{
    for (size_t i = 0; r->plan != NULL && i < r->plan->count; i++) {
        sl_restore_discard_open_file(r, r->plan->lines[i].file);
        r->plan->lines[i].file = NULL;
    }
}

static sl_rc create_shard_fetcher(struct restore *r, bool fetches_content, size_t shard_buffers,
                                  struct sl_err *err)
{
    const struct sl_journal *j = r->args->journal;
    struct sl_fetcher_args args = { .pool = j->handle_pool,
                                    .reporter = r->args->reporter,
                                    .buffer_count = shard_buffers,
                                    .reserved_buffers = r->need_max,
                                    .one_thread = r->args->one_thread,
                                    .drop_unused_pages = r->tight_memory,
                                    .connect_early = fetches_content,
                                    .lazy_start = !fetches_content };

    for (size_t i = 0; i < j->keeper_count; i++)
        args.unreachable |= j->keepers[i].unreachable ? 1u << i : 0;
    return sl_fetcher_new(&args, &r->fetcher, err);
}

void sl_restore_finish(struct restore **owner)
{
    struct restore *r = *owner;

    if (r == NULL)
        return;
    sl_restore_await_missing_shard_count(r);
    sl_fetcher_free(r->fetcher);
    if (r->fetches_content)
        sl_restore_warn_if_salvaged(r);
    if (r->fetches_content && r->used_spool)
        sl_reporter_warn(r->args->reporter, SL_TAG("data-waiting"),
                         _("some data was read from this key folder's spool: the reachable "
                           "keepers do not have enough of it\n"
                           "  connect the keepers, and run: safelight send"));

    sl_findings_try_save(r->args->journal->findings);
    sl_restore_discard_open_files(r);
    sl_restore_discard_open_file(r, r->continued_file);
    sl_restore_plan_free(r->plan);
    sl_restore_dest_close(r);
    sl_restore_wipe_pack_buffers(r);
    free(r->pack_buffers);
    free(r->needed);
    sl_mutex_free(r->mutex);
    sl_sha256_free(r->hash);
    sl_sha256_free(r->existing_hash);
    sl_external_sort_clear(&r->folders);
    sl_buf_clear(&r->failed_split_path);
    free(r);
}

/* Returns the largest k of the roll's packs, and their number. Each session has its own k, and a
 * roll may refer to packs of earlier sessions. */
static sl_rc find_max_shards_needed(const struct sl_restore_args *args, unsigned *ret,
                                    uint64_t *pack_count, struct sl_err *err)
{
    SL_AUTO_CLEAR(pack_runs) packs = { 0 };
    const struct sl_journal *j = args->journal;

    SL_TRY(sl_journal_list_roll_packs(j, args->roll, &packs, err));
    *ret = 1;
    for (size_t i = 0; i < args->roll->part_count + packs.at.count; i++) {
        size_t session = i < args->roll->part_count
                             ? sl_journal_roll_part(j, args->roll, i).session
                             : sl_pack_run_at(&packs, i - args->roll->part_count).session;
        unsigned need = sl_journal_session_at(j, session).summary.need;
        *ret = need > *ret ? need : *ret;
    }
    *pack_count = packs.packs;
    return sl_journal_io_status(j, err);
}

sl_rc sl_restore_new_state(const struct sl_restore_args *args, bool fetches_content,
                           struct sl_restored *ret, struct restore **out, struct sl_err *err)
{
    struct restore *r = calloc(1, sizeof *r);
    uint64_t packs = 0;
    size_t shard_buffers = 0;

    SL_TRY(sl_check_alloc(r, err));
    *out = r;
    r->args = args;
    r->os = args->os;
    r->result = ret;
    r->fetches_content = fetches_content;
    r->folders.spill = sl_scratch_spill_in_home(&r->scratch, args->home, args->vault);
    r->failed_split_path = sl_buf_upto(SL_PATH_MAX);
    r->dest = r->temp_dir = r->parent = r->existing_fd = (struct sl_fd){ args->os, -1 };
    if (fetches_content)
        sl_journal_shrink_memory(args->journal);
    SL_TRY(sl_mutex_new(&r->mutex, err));
    SL_TRY(find_max_shards_needed(args, &r->need_max, &packs, err));
    SL_TRY(sl_sha256_new(&r->hash, err));
    sl_restore_fill_keeper_reports_from_journal(r);
    sl_restore_budget_memory(r, packs, &shard_buffers);
    if (fetches_content)
        SL_TRY(sl_restore_alloc_pack_buffers(r, err));
    return create_shard_fetcher(r, fetches_content, shard_buffers, err);
}
