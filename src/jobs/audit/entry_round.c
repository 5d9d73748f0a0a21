/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies journal entries of every kind, in batches: all keepers read their copies of a batch in
 * parallel, and then the copies of each entry are compared.
 */
#include "audit/entry_round.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "audit/health_survey.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/disk_sets.h"
#include "pipeline/threads.h"

#define BATCH_ENTRIES 32u /* A remote keeper reads this many entries in about 15 seconds. */

/* a journal entry and its position in the round of verification */
struct round_item {
    uint64_t position;
    size_t entry;
};

struct batch {
    struct audit *audit;
    size_t count;
    struct sl_entry_copies copies[BATCH_ENTRIES];
    /* The results of verifying a batch of entries, for each keeper. Each thread writes only to its
     * own keeper's element. */
    struct {
        bool unreachable;
        enum sl_copy_state state[BATCH_ENTRIES];
        uint8_t body_hash[BATCH_ENTRIES][SL_SHA256_BYTES];
    } keepers[SL_KEEPERS_MAX];
};

static int compare_by_position_in_round(const void *a, const void *b, void *unused)
{
    const struct round_item *x = a, *y = b;

    (void)unused;
    return (x->position > y->position) - (x->position < y->position);
}

static sl_rc list_round_entries(const struct sl_journal *j, const struct sl_entry_round *round,
                                struct sl_table *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        uint8_t hash[SL_SHA256_BYTES];
        struct round_item item = { .entry = i };
        if (sl_untrusted_work_excludes(&e) == round->of_untrusted ||
            (round->skipped != NULL && sl_table_get_number(round->skipped, e.session) != 0) ||
            (round->filter != NULL && !round->filter(round->ctx, &e)))
            continue;
        SL_TRY(sl_journal_entry_hash(j, &e, hash, err));
        memcpy(&item.position, hash, sizeof item.position);
        item.position = be64toh(item.position);
        if (item.position >= round->from && item.position <= round->to)
            SL_TRY(sl_table_add(ret, &item, err));
    }
    return sl_table_sort(ret, compare_by_position_in_round, NULL, err);
}

static void verify_entry_batch_at_keeper(void *ctx, size_t keeper_index)
{
    struct batch *b = ctx;
    struct sl_journal_buffers buffers = { 0 };
    bool *unreachable = &b->keepers[keeper_index].unreachable;

    *unreachable |= sl_journal_buffers_init(&buffers, NULL) != SL_OK;
    for (size_t i = 0; i < b->count; i++) {
        struct sl_entry_copy copy = { 0 };
        const enum sl_copy_state state =
            *unreachable || sl_reporter_check_cancelled(b->audit->args->reporter, NULL) != SL_OK
                ? SL_COPY_UNREACHABLE
                : sl_audit_verify_entry_copy(b->audit, &b->copies[i].entry, keeper_index, &buffers,
                                             &copy);
        *unreachable = state == SL_COPY_UNREACHABLE;
        b->keepers[keeper_index].state[i] = state;
        memcpy(b->keepers[keeper_index].body_hash[i], copy.body_hash, sizeof copy.body_hash);
    }
    sl_journal_buffers_clear(&buffers);
}

static bool keeper_should_have_entry(const struct sl_audit_args *args,
                                     const struct sl_journal_entry *e, size_t keeper_index)
{
    const struct sl_session_summary s = sl_journal_session_at(args->journal, e->session).summary;
    uint8_t number = 0;
    bool assigned = false;

    (void)sl_fetch_find_shard_number(&s, &args->vault->keepers[keeper_index], &number, &assigned);
    return assigned && (e->behind >> keeper_index & 1) == 0;
}

static void classify_entry_copies(struct batch *b, size_t i)
{
    const struct sl_audit_args *args = b->audit->args;
    struct sl_entry_copies *copies = &b->copies[i];
    const struct sl_session_summary session =
        sl_journal_session_at(args->journal, copies->entry.session).summary;
    const uint8_t *first_hash = NULL;
    uint32_t at_lost_keeper = 0;

    for (size_t keeper_index = 0; keeper_index < args->vault->keeper_count; keeper_index++) {
        const enum sl_copy_state state = b->keepers[keeper_index].state[i];
        const uint8_t *body_hash = b->keepers[keeper_index].body_hash[i];
        const uint32_t bit = 1u << keeper_index;
        if (sl_vault_keeper_is_lost(args->vault, keeper_index)) {
            at_lost_keeper = sl_copy_matches(state) ? bit : at_lost_keeper;
        } else if (sl_copy_matches(state)) {
            first_hash = first_hash != NULL ? first_hash : body_hash;
            copies->disputed |= memcmp(body_hash, first_hash, SL_SHA256_BYTES) != 0;
            copies->good |= bit;
            copies->cached |= state == SL_COPY_CACHED ? bit : 0;
        } else if (state == SL_COPY_UNREACHABLE) {
            copies->unreachable |= bit;
        } else if (state == SL_COPY_ALTERED) {
            copies->damaged |= bit;
        } else if (keeper_should_have_entry(args, &copies->entry, keeper_index)) {
            copies->missing |= bit;
        } else if (sl_disk_sets_takes_entries(&args->vault->keepers[keeper_index], &session)) {
            copies->unfilled |= bit;
        }
    }
    copies->misplaced = sl_entry_copy_misplaced_at(args->journal, &copies->entry);
    if (copies->good == 0)
        copies->good = at_lost_keeper != 0 ? at_lost_keeper : copies->misplaced;
    copies->entry.held_by = copies->good;
    const struct sl_item_id item = sl_survey_entry_item_id(args->journal, &copies->entry);
    /* An earlier dispute does not end while a keeper that may disagree is unreachable. */
    if (copies->unreachable != 0)
        copies->disputed |= sl_findings_is_entry_disputed(args->journal->findings, item);
    sl_findings_set_entry_disputed(args->journal->findings, item, copies->disputed);
}

/* Fills the batch with the next entries of `items`, as many as the budget of bytes allows. */
static void fill_batch_within_budget(struct batch *b, const struct sl_table *items, size_t first,
                                     uint64_t budget)
{
    const uint64_t bytes_per_entry =
        (uint64_t)b->audit->args->vault->keeper_count * SL_STORED_ENTRY_BYTES;

    for (b->count = 0; b->count < BATCH_ENTRIES && first + b->count < items->count &&
                       b->count * bytes_per_entry < budget;
         b->count++) {
        struct round_item item;
        sl_table_get(items, first + b->count, &item);
        const struct sl_journal_entry e = sl_journal_entry_at(b->audit->args->journal, item.entry);
        b->copies[b->count] = (struct sl_entry_copies){
            .entry = e,
            .position = item.position,
            .trusted = e.trust == SL_TRUST_YES || e.trust == SL_TRUST_UNKNOWN_KIND,
        };
    }
}

static sl_rc verify_entries_in_batches(struct batch *b, const struct sl_table *items,
                                       struct sl_entry_round *round, struct sl_err *err)
{
    const struct sl_audit_args *args = b->audit->args;
    const size_t n = args->vault->keeper_count, max_connections = args->vault->net.connections;
    size_t done = 0;

    while (done < items->count && round->bytes < round->budget) {
        fill_batch_within_budget(b, items, done, round->budget - round->bytes);
        sl_threads_parallel_for(n,
                                args->one_thread                             ? 1
                                : max_connections > 0 && max_connections < n ? max_connections
                                                                             : n,
                                verify_entry_batch_at_keeper, b);
        SL_TRY(sl_reporter_check_cancelled(args->reporter, err));
        for (size_t i = 0; i < b->count; i++, done++) {
            const struct sl_entry_copies *copies = &b->copies[i];
            classify_entry_copies(b, i);
            SL_TRY(sl_journal_io_status(args->journal, err));
            round->bytes += (uint64_t)__builtin_popcount(copies->good | copies->damaged) *
                            SL_STORED_ENTRY_BYTES;
            SL_TRY(round->on_entry(b->audit, round->ctx, copies, err));
            round->from = copies->position + (copies->position < UINT64_MAX ? 1 : 0);
        }
        const struct sl_progress p = { .task = b->audit->task,
                                       .done_bytes = (uint64_t)done * SL_STORED_ENTRY_BYTES,
                                       .all_bytes =
                                           (uint64_t)items->count * SL_STORED_ENTRY_BYTES };
        if (args->reporter->progress != NULL)
            args->reporter->progress(args->reporter->ctx, &p);
    }
    round->finished = done == items->count;
    return SL_OK;
}

sl_rc sl_entry_round_verify(struct audit *audit, struct sl_entry_round *round, struct sl_err *err)
{
    SL_AUTO_CLEAR(table) items =
        sl_table_new(audit->args->journal->pager, sizeof(struct round_item));

    round->bytes = 0;
    round->finished = false;
    SL_TRY(list_round_entries(audit->args->journal, round, &items, err));
    struct batch *b = calloc(1, sizeof *b);
    SL_TRY(sl_check_alloc(b, err));
    b->audit = audit;
    const sl_rc rc = verify_entries_in_batches(b, &items, round, err);
    free(b);
    return rc;
}
