/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Manages a journal's memory. Its tables share one pager, which uses as much memory as the home
 * allows during loading, and little while packs are being transferred.
 */
#include <stdlib.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "format/newer_entry.h"
#include "journal/internal.h"
#include "pipeline/threads.h"

/* The journal's memory limit while packs are transferred. It holds the whole journal of 10 TB of
 * footage. */
#define MEMORY_DURING_TRANSFER (8u << 20)

static void lock_pager(void *mutex)
{
    sl_mutex_lock(mutex);
}

static void unlock_pager(void *mutex)
{
    sl_mutex_unlock(mutex);
}

static void init_tables(struct journal_tables *t, struct sl_pager *p)
{
    t->entries.pager = t->rows.pager = t->sessions.pager = p;
    t->session_index = sl_hash_index_new(p);
    t->entry_index = sl_hash_index_new(p);
    t->by_session = sl_table_new(p, sizeof(struct sorted_entry));
    t->session_starts = sl_table_new_numbers(p);
    t->load_states = sl_table_new(p, sizeof(struct session_load_state));
    t->authority.ballots = sl_ballots_new(p);
    t->authority.trustees = sl_table_new(p, sizeof(struct sl_journal_trustee_info));
    t->retried = sl_table_new(p, sizeof(struct retried_entry));
    t->heads_lists = sl_table_new(p, sizeof(struct heads_list));
    t->heads = sl_table_new(p, sizeof(struct seen_head));
    t->seen = sl_table_new_numbers(p);
    t->head_index = sl_hash_index_new(p);
    t->expected = sl_table_new(p, sizeof(struct expected_head));
    t->rolls = sl_table_new(p, sizeof(struct sl_roll));
    t->parts = sl_table_new_numbers(p);
    t->pack_references = sl_table_new(p, sizeof(struct sl_part_pack_range));
    t->part_index = sl_hash_index_new(p);
    t->verdicts = sl_table_new(p, sizeof(struct verdict));
    t->unread = sl_table_new(p, sizeof(struct unread_entry));
    t->newer = sl_table_new(p, sizeof(struct sl_newer_entry));
    t->spare.unread = sl_table_new(p, sizeof(struct unread_bundle));
}

sl_rc sl_journal_create_tables(struct sl_journal *j, struct sl_home *home, struct sl_err *err)
{
    const size_t memory_limit =
        home != NULL ? sl_home_get_journal_memory_limit(home) : SL_JOURNAL_MEMORY_LOW;
    struct journal_tables *t = j->tables = calloc(1, sizeof *t);
    struct sl_mutex *mutex = NULL;

    SL_TRY(sl_check_alloc(t, err));
    t->pager.spill = home != NULL ? sl_scratch_spill_in_home(&t->scratch, home, j->vault)
                                  : sl_scratch_spill_in_temp_dir(&t->scratch, j->os);
    t->pager.max_cached = 1 + memory_limit / SL_SPILL_PAGE_BYTES;
    j->pager = &t->pager;
    init_tables(t, j->pager);
    SL_TRY(sl_mutex_new(&mutex, err));
    t->lock = (struct sl_pager_lock){ lock_pager, unlock_pager, mutex };
    return sl_keyring_new(&t->keys, err);
}

void sl_journal_set_thread_locking(struct sl_journal *j, bool enabled)
{
    j->pager->lock = enabled ? &j->tables->lock : NULL;
}

void sl_journal_free_tables(struct journal_tables *t)
{
    if (t == NULL)
        return;
    struct sl_table *const tables[] = { &t->by_session,      &t->session_starts, &t->load_states,
                                        &t->expected,        &t->rolls,          &t->parts,
                                        &t->pack_references, &t->verdicts,       &t->unread,
                                        &t->retried,         &t->newer };
    for (size_t i = 0; i < sizeof tables / sizeof(struct sl_table *); i++)
        sl_table_clear(tables[i]);
    sl_paged_clear(&t->entries);
    sl_paged_clear(&t->rows);
    sl_paged_clear(&t->sessions);
    sl_hash_index_clear(&t->session_index);
    sl_hash_index_clear(&t->entry_index);
    sl_hash_index_clear(&t->part_index);
    sl_journal_free_heads(t);
    sl_journal_free_mail(t);
    sl_entry_set_clear(&t->spare.set);
    sl_table_clear(&t->spare.unread);
    sl_authority_clear(&t->authority);
    sl_pager_clear(&t->pager);
    sl_mutex_free(t->lock.ctx);
    free(t->authors);
    free(t->revocations);
    free(t->ranges);
    free(t->deferred);
    free(t->dropped);
    sl_keyring_free(t->keys);
    sl_intern_table_clear(&t->interned);
    free(t);
}

sl_rc sl_journal_io_status(const struct sl_journal *j, struct sl_err *err)
{
    return sl_pager_status(j->pager, err);
}

sl_rc sl_journal_final_status(const struct sl_journal *j, sl_rc rc, struct sl_err *err)
{
    if (j != NULL)
        SL_TRY(sl_journal_io_status(j, err));
    return rc;
}

void sl_journal_limit_memory(const struct sl_journal *j, size_t bytes)
{
    const size_t before = sl_pager_memory_usage(j->pager);

    sl_pager_shrink(j->pager, bytes / SL_SPILL_PAGE_BYTES);
    if (sl_pager_memory_usage(j->pager) < before)
        sl_memory_trim_heap();
}

void sl_journal_shrink_memory(const struct sl_journal *j)
{
    const size_t low = (size_t)SL_PAGER_LOW_MEMORY_PAGES * SL_SPILL_PAGE_BYTES;

    sl_journal_limit_memory(j, j->vault->net.low_memory ? low : MEMORY_DURING_TRANSFER);
}

size_t sl_journal_remaining_memory(const struct sl_journal *j, size_t budget)
{
    const size_t bytes = sl_pager_memory_usage(j->pager) +
                         j->control.count * (sizeof *j->control.at + sizeof *j->control.fields) +
                         j->tables->spare.set.bytes;

    return budget > bytes ? budget - bytes : 0;
}
