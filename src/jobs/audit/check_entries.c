/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies journal entries at their keepers by reading each stored copy, bypassing caches. Keepers
 * are asked in parallel, each for one entry at a time, because a remote keeper takes half a second
 * per entry.
 */

#include "audit/entry_round.h"
#include "audit/health_survey.h"
#include "base/aligned_memory.h"
#include "base/message.h"
#include "pipeline/threads.h"
#include "transfer/findings.h"

struct entry_check {
    struct audit *audit;
    const struct sl_table *entries;
    entry_result_fn *on_result;
};

enum sl_copy_state sl_audit_verify_object(struct audit *audit, struct audit_worker *worker,
                                          size_t keeper_index, const struct sl_object *name,
                                          struct sl_view bytes, struct sl_err *cause)
{
    enum sl_copy_state state = SL_COPY_UNREACHABLE;
    sl_rc rc = sl_audit_connect_worker_to_keeper(audit, worker, keeper_index, cause);

    if (audit->scratch[keeper_index] == NULL)
        audit->scratch[keeper_index] = sl_aligned_alloc(SL_STORED_ENTRY_BYTES);
    if (rc == SL_OK && audit->scratch[keeper_index] == NULL)
        rc = sl_fail_as(cause, SL_E_RETRY, SL_TAG("out-of-memory"), _("out of memory"));
    if (rc == SL_OK) {
        struct sl_aligned_memory scratch = { audit->scratch[keeper_index], SL_STORED_ENTRY_BYTES };
        rc = sl_fetch_verify_object(worker->keepers[keeper_index], name, bytes, scratch, &state,
                                    cause);
        state = rc == SL_OK ? state : sl_copy_state_from_error(rc);
    }
    audit->unreachable[keeper_index] |= state == SL_COPY_UNREACHABLE;
    return state;
}

/* A copy that the keeper lists but cannot return is damaged too. */
static void update_entry_damage(const struct sl_journal *j, const struct sl_journal_entry *e,
                                size_t keeper_index, enum sl_copy_state state)
{
    const bool damaged = state == SL_COPY_ALTERED ||
                         (state == SL_COPY_MISSING && (e->held_by >> keeper_index & 1) != 0 &&
                          !sl_entry_copy_is_misplaced(j, e, keeper_index));

    if (damaged || sl_copy_matches(state))
        sl_findings_set_damaged(j->findings, SL_FOUND_DAMAGED_ENTRY, keeper_index,
                                sl_survey_entry_item_id(j, e), damaged);
}

enum sl_copy_state sl_audit_verify_entry_copy(struct audit *audit, const struct sl_journal_entry *e,
                                              size_t keeper_index,
                                              struct sl_journal_buffers *buffers,
                                              struct sl_entry_copy *copy)
{
    struct sl_err cause = { 0 };
    enum sl_copy_state state = SL_COPY_MISSING;

    switch (sl_entry_copy_fetch(audit->args->journal, keeper_index, e, buffers, copy, &cause)) {
    case SL_OK:
        state = audit->locations[keeper_index].is_remote
                    ? SL_COPY_VERIFIED
                    : sl_audit_verify_object(audit, &audit->workers[0], keeper_index, &copy->name,
                                             copy->bytes, &cause);
        break;
    case SL_E_BROKEN: state = SL_COPY_ALTERED; break;
    case SL_E_SYSTEM: /* This machine ran out of memory, which says nothing about the keeper. */
    case SL_E_RETRY: state = SL_COPY_UNREACHABLE; break;
    default: break;
    }
    if (!sl_copy_matches(state))
        sl_keep_first_error(&audit->first_error[keeper_index], &cause);
    update_entry_damage(audit->args->journal, e, keeper_index, state);
    return state;
}

static void verify_entries_at_keeper(void *ctx, size_t keeper_index)
{
    struct entry_check *check = ctx;
    struct sl_journal_buffers buffers = { 0 };
    const struct sl_journal *j = check->audit->args->journal;

    bool has_buffers = sl_journal_buffers_init(&buffers, NULL) == SL_OK;
    for (size_t i = 0; i < check->entries->count &&
                       sl_reporter_check_cancelled(check->audit->args->reporter, NULL) == SL_OK;
         i++) {
        const struct sl_journal_entry e =
            sl_journal_entry_at(j, sl_table_get_number(check->entries, i));
        struct sl_entry_copy copy;
        check->on_result(check->audit, i, &e, keeper_index,
                         has_buffers ? sl_audit_verify_entry_copy(check->audit, &e, keeper_index,
                                                                  &buffers, &copy)
                                     : SL_COPY_UNREACHABLE);
    }
    sl_journal_buffers_clear(&buffers);
}

sl_rc sl_audit_verify_entry_copies(struct audit *audit, const struct sl_table *entries,
                                   entry_result_fn *on_result, struct sl_err *err)
{
    size_t n = audit->args->vault->keeper_count,
           max_connections = audit->args->vault->net.connections;
    struct entry_check check = { audit, entries, on_result };

    sl_threads_parallel_for(n,
                            audit->args->one_thread                      ? 1
                            : max_connections > 0 && max_connections < n ? max_connections
                                                                         : n,
                            verify_entries_at_keeper, &check);
    SL_TRY(sl_journal_io_status(audit->args->journal, err));
    return sl_reporter_check_cancelled(audit->args->reporter, err);
}
