/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the journal; sl_journal_load_with_state() has the steps. All keepers are asked for their
 * listings at once. Then the unknown entries are fetched (load_entries.c), decrypted
 * (decrypt_entry.c) and evaluated (permissions.c). Finally, every known entry is looked up at every
 * keeper, to report any keeper that lacks or altered one (compare_keepers.c).
 */
#include "journal/load.h"

#include <stdlib.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "journal/answered.h"
#include "journal/decisions.h"
#include "journal/internal.h"
#include "journal/later_lockers.h"
#include "journal/remembered.h"
#include "journal/rollback_check.h"
#include "journal/unknown_files.h"
#include "journal/unread.h"
#include "keeper/received.h"
#include "transfer/fetch.h"
#include "transfer/findings.h"

void sl_journal_mark_unreachable(struct sl_journal *j, struct sl_journal_keeper *k,
                                 const struct sl_err *cause)
{
    k->unreachable = true;
    sl_keep_first_error(&k->first_error, cause);
    sl_connector_record_reachability(&j->handle_pool->connector, (size_t)(k - j->keepers),
                                     cause->rc, cause);
}

struct listing_job {
    struct sl_journal *j;
    const struct sl_reporter *reporter;
};

/* A keeper's first worker connects and reads its listing. The other workers only open extra
 * connections, for fetching entries later. */
static sl_rc run_listing_worker(void *ctx, size_t keeper_index, unsigned worker, struct sl_err *err)
{
    const struct listing_job *job = ctx;
    struct sl_journal *j = job->j;
    struct sl_journal_keeper *k = &j->keepers[keeper_index];

    if (worker > 0) {
        SL_AUTO_FREE(keeper) *extra = NULL;
        if (sl_keeper_is_server_url(k->info->url) &&
            sl_connector_open_keeper(&j->handle_pool->connector, keeper_index, &extra, NULL) ==
                SL_OK)
            sl_handle_pool_release(j->handle_pool, keeper_index, SL_TAKE(extra));
        return SL_OK;
    }
    SL_TRY(sl_connector_open_keeper(&j->handle_pool->connector, keeper_index, &k->handle, err));
    return sl_listing_read(k->handle, j->pager, job->reporter, &k->listing, err);
}

static sl_rc fetch_all_listings(struct sl_journal *j, bool thorough,
                                const struct sl_reporter *reporter, struct sl_err *err)
{
    bool extra_connections = thorough && j->vault->net.connections == 0;
    const struct sl_connector_query query = {
        .keepers = UINT32_MAX,
        .workers_per_keeper = extra_connections ? 1 + SL_HANDLE_POOL_SIZE : 1,
        .max_threads = extra_connections ? j->keeper_count * (1 + SL_HANDLE_POOL_SIZE)
                                         : sl_journal_max_parallel_keepers(j),
        .query_keeper = run_listing_worker,
        .ctx = &(struct listing_job){ j, reporter }
    };
    struct sl_connector_results results;

    sl_journal_set_thread_locking(j, true);
    sl_connector_query_keepers(&j->handle_pool->connector, &query, &results);
    sl_journal_set_thread_locking(j, false);
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (k->listing != NULL)
            SL_TRY(sl_listing_build_index(k->listing, err));
        if (results.rc[i] == SL_OK)
            continue;
        k->unreachable = true;
        sl_keep_first_error(&k->first_error, &results.cause[i]);
        /* A keeper that is away is normal. One that is here and fails is not. */
        if (results.rc[i] == SL_E_SYSTEM)
            sl_unread_mark_keeper(k, reporter);
        sl_keeper_free(k->handle);
        k->handle = NULL;
    }
    return sl_journal_io_status(j, err);
}

/* Fetches the entries that an earlier load dropped as a flood, if their author is now authorised or
 * a trusted author has seen them. This is known only after the other entries were read. */
static sl_rc fetch_reinstated_entries(struct sl_journal *j, const struct sl_reporter *reporter,
                                      struct sl_err *err)
{
    bool more = false;

    SL_TRY(sl_journal_requeue_needed_deferred(j, &more, err));
    return more ? sl_journal_fetch_unknown_entries(j, 0, j->keeper_count, SIZE_MAX, reporter, err)
                : SL_OK;
}

/* Warns about each keeper with a folder that could not be listed. The entries in that folder may be
 * reported as missing, and the user would not guess the reason. */
static void note_unlistable_folders(struct sl_journal *j, const struct sl_reporter *reporter)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (k->unreachable || k->handle == NULL || k->handle->list_error.text[0] == '\0')
            continue;
        sl_keep_first_error(&k->first_error, &k->handle->list_error);
        sl_reporter_warn(
            reporter,
            SL_TAG("keeper-failed", .keeper = k->info->alias, .cause = &k->handle->list_error),
            _("keeper '%s': %s"), k->info->alias, k->handle->list_error.text);
        k->partly_read = true;
    }
}

/* A server's refusal is named before other causes, because the user cannot guess it. */
static sl_rc fail_no_keeper_reachable(const struct sl_journal *j, struct sl_err *err)
{
    for (const struct sl_journal_keeper *k = j->keepers; k < j->keepers + j->keeper_count; k++) {
        if (!sl_meaning_is_refusal(&k->first_error.meaning))
            continue;
        (void)sl_fail_as(err, SL_E_RETRY, SL_TAG("no-keeper-reachable"),
                         _("none of the %zu keepers is reachable"), j->keeper_count);
        const struct sl_tag *tag =
            SL_TAG("keeper-failed", .keeper = k->info->alias, .cause = &k->first_error);
        if (!sl_meaning_has_kind(&k->first_error.meaning, "server-refuses"))
            return sl_advise(err, SL_E_RETRY, tag, _("keeper '%s': %s"), k->info->alias,
                             k->first_error.text);
        return sl_advise(err, SL_E_RETRY, tag,
                         _("keeper '%s': %s\n"
                           "  if its password or key was changed, get the new one, and run:\n"
                           "  safelight keeper move %s --access FILE"),
                         k->info->alias, k->first_error.text, sl_shell_quoted(k->info->alias).text);
    }
    /* The first keeper is only an example, so its missing disk is not given as the cause. */
    const struct sl_err *first = &j->keepers[0].first_error;
    return sl_fail_as(
        err, SL_E_RETRY,
        SL_TAG("no-keeper-reachable", .cause = first->system_error != 0 ? first : NULL),
        _("none of the %zu keepers is reachable: %s"), j->keeper_count, first->text);
}

static sl_rc load_all_entries(struct sl_journal *j, const struct sl_journal_state *state,
                              bool thorough, const struct sl_reporter *reporter, struct sl_err *err)
{
    size_t unreachable = 0;

    SL_TRY(fetch_all_listings(j, thorough, reporter, err));
    note_unlistable_folders(j, reporter);
    if (reporter != NULL)
        SL_TRY(sl_reporter_check_cancelled(reporter, err));
    SL_TRY(sl_journal_defer_fetching_flood_entries(j, &state->dropped, err));
    sl_journal_flag_bad_copies_to_recheck(j, &state->suspect);
    SL_TRY(sl_journal_import_cache(j, thorough, state->recalls, err));
    if (thorough)
        SL_TRY(sl_journal_fetch_unknown_entries(j, 0, j->keeper_count, SIZE_MAX, reporter, err));
    else if (j->control_only)
        SL_TRY(sl_journal_fetch_control_entries(j, reporter, err));
    else
        SL_TRY(sl_journal_fetch_each_entry_once(j, reporter, err));
    /* Bundles and remembered entries come first, because they may authorise the authors of deferred
     * entries. */
    SL_TRY(sl_spare_import_copies(j, reporter, err));
    SL_TRY(fetch_reinstated_entries(j, reporter, err));
    SL_TRY(sl_journal_fetch_retried_entries(j, reporter, err));
    SL_TRY(sl_spare_import_copies(j, reporter, err));
    SL_TRY(sl_journal_add_placeholders_for_unread(j, err));
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].unreachable)
            continue;
        /* A keeper that became unreachable during the load still has a handle. */
        sl_keeper_free(j->keepers[i].handle);
        j->keepers[i].handle = NULL;
        unreachable++;
    }
    if (unreachable == j->keeper_count && !state->recalls)
        return fail_no_keeper_reachable(j, err);
    return SL_OK;
}

sl_rc sl_journal_evaluate_without_keepers(struct sl_journal *j, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    (void)sl_fail_as(&cause, SL_E_RETRY, SL_TAG("unreachable"), _("the keeper is unreachable"));
    for (size_t i = 0; i < j->keeper_count; i++) {
        j->keepers[i].unreachable = true;
        sl_keep_first_error(&j->keepers[i].first_error, &cause);
    }
    SL_TRY(sl_spare_import_copies(j, NULL, err));
    SL_TRY(sl_journal_evaluate_trust(j, err));
    j->keepers_compared = true;
    return sl_journal_count_cited_but_missing_entries(j, err);
}

static sl_rc build_entry_tables(struct sl_journal *j, const struct sl_journal_state *state,
                                bool thorough, const struct sl_reporter *reporter,
                                struct sl_err *err)
{
    if (state->mail != NULL)
        return sl_journal_import_mail(j, state->mail, err);
    if (state->offline)
        return sl_journal_evaluate_without_keepers(j, err);
    const sl_rc rc = load_all_entries(j, state, thorough, reporter, err);
    if (rc == SL_E_CANCELLED && j->cache != NULL)
        sl_cache_save_after_cancel(j->cache, j);
    SL_TRY(rc);
    SL_TRY(sl_journal_evaluate_trust(j, err));
    sl_journal_count_deferred_as_dropped(j);
    SL_TRY(sl_journal_count_cited_but_missing_entries(j, err));
    for (struct sl_journal_keeper *k = j->keepers; k < j->keepers + j->keeper_count; k++)
        if (!k->unreachable && sl_unknown_files_may_be_unread(j, k))
            sl_unread_mark_keeper(k, reporter);
    return sl_journal_tally_copies_per_keeper(j, err);
}

sl_rc sl_journal_load(const struct sl_os *os, const struct sl_vault *v, bool thorough,
                      const struct sl_reporter *reporter, struct sl_journal **ret,
                      struct sl_err *err)
{
    struct sl_journal_state empty_state = { 0 };

    return sl_journal_load_with_state(os, v, &empty_state, thorough, SL_TIMEOUT_INTERACTIVE,
                                      reporter, ret, err);
}

/* A received copy is partial by design, and its gaps are not the keeper's. */
static void ignore_gaps_in_received_copies(struct sl_journal *j)
{
    for (struct sl_journal_keeper *k = j->keepers; k < j->keepers + j->keeper_count; k++) {
        struct sl_err cause = { 0 };
        if (!sl_journal_keeper_is_received(k))
            continue;
        k->missing = k->behind = 0;
        (void)sl_keeper_fail_only_received_copy(k->handle->display_name, SL_E_RETRY, &cause);
        sl_keep_first_error(&k->first_error, &cause);
    }
}

/* Builds the rolls, lists and indexes that callers use. All entries must have been read and
 * compared. */
static sl_rc build_views(struct sl_journal *j, bool thorough, struct sl_err *err)
{
    sl_table_clear(&j->tables->load_states);
    sl_journal_recount_unreplicated_as_behind(j);
    ignore_gaps_in_received_copies(j);
    SL_TRY(sl_journal_drop_sessions_over_flood_limit(j, err));
    if (!thorough)
        sl_journal_free_heads(j->tables);
    SL_TRY(sl_journal_finish_entry_index(j, err));
    sl_journal_recount_uncopied_as_behind(j);
    SL_TRY(sl_journal_index_parts(j, err));
    if (!j->control_only)
        SL_TRY(sl_journal_assemble_rolls(j, err));
    SL_TRY(sl_journal_entries_load(j, ~SL_KINDS_MANY, &j->control, err));
    SL_TRY(sl_decision_mark_entries(j, err));
    if (j->missing > 0 && j->untrusted > 0) /* Rejected work is not missed. */
        SL_TRY(sl_journal_recount_missing_entries(j, err));
    SL_TRY(sl_journal_flag_misread_rolls(j, err));
    return sl_journal_build_later_locker_list(j, err);
}

sl_rc sl_journal_load_with_state(const struct sl_os *os, const struct sl_vault *v,
                                 struct sl_journal_state *state, bool thorough,
                                 enum sl_timeout_policy policy, const struct sl_reporter *reporter,
                                 struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = calloc(1, sizeof *j);

    if (v->journal_identity == NULL)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("member-needed"),
                          _("this key folder is write-only: it has no key for reading the journal\n"
                            "  use a key folder that can decrypt, such as the one kept abroad"));
    SL_TRY(sl_check_alloc(j, err));
    j->os = os;
    j->vault = v;
    j->control_only = state->control_only && !thorough;
    SL_TRY(sl_journal_buffers_init(&j->buffers, err));
    SL_TRY(sl_journal_create_tables(j, state->home, err));
    j->later_lockers.parsed = sl_table_new(j->pager, sizeof(struct sl_locker_name));
    sl_journal_state_move_caches_to(state, j);
    j->keeper_count = v->keeper_count;
    for (size_t i = 0; i < v->keeper_count; i++)
        j->keepers[i].info = &v->keepers[i];
    SL_TRY(sl_handle_pool_new(os, v, policy, &j->handle_pool, err));
    /* An error in the local temporary file can make a name seem absent. The load then fails with
     * that error, and blames no keeper. */
    SL_TRY(sl_journal_final_status(j, build_entry_tables(j, state, thorough, reporter, err), err));
    SL_TRY(build_views(j, thorough, err));
    /* Without the owner's key, a grant cannot be tested before it is saved (SESSION-10). */
    if (state->home != NULL && state->mail == NULL && !state->offline && !state->recalls &&
        !v->keys_wiped)
        sl_remembered_save_control_entries(j, state->home, reporter);
    /* Close the extra connections, which would occupy memory that packs need. */
    if (v->net.low_memory)
        sl_handle_pool_close_all(j->handle_pool);
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_TRANSFER);
    sl_journal_set_thread_locking(j, true);
    *ret = SL_TAKE(j);
    return SL_OK;
}

/* `state` has only its options set. */
static sl_rc load_with_cache(struct sl_home *home, const struct sl_vault *v, bool thorough,
                             struct sl_journal_state state, enum sl_timeout_policy policy,
                             const struct sl_reporter *reporter, struct sl_journal **ret,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) remembered = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;

    state.spare = &remembered;
    sl_journal_state_read(&state, home, v, thorough, reporter);
    const bool is_readable = sl_remembered_try_read(home, v, reporter, &remembered);
    sl_rc rc = sl_journal_load_with_state(sl_home_os(home), v, &state, thorough, policy, reporter,
                                          &j, err);
    if (rc == SL_OK) {
        if (!state.recalls)
            sl_journal_state_save(&state, home, j);
        j->home_partly_read = !is_readable;
    }
    sl_journal_state_clear(&state);
    sl_memory_trim_heap();
    SL_TRY(sl_journal_final_status(j, rc, err));
    SL_TRY(sl_findings_new(home, v, reporter, &j->findings, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

sl_rc sl_journal_load_with_home(struct sl_home *home, const struct sl_vault *v, bool thorough,
                                enum sl_timeout_policy policy, const struct sl_reporter *reporter,
                                struct sl_journal **ret, struct sl_err *err)
{
    return load_with_cache(home, v, thorough, (struct sl_journal_state){ 0 }, policy, reporter, ret,
                           err);
}

sl_rc sl_journal_load_control_entries(struct sl_home *home, const struct sl_vault *v,
                                      enum sl_timeout_policy policy,
                                      const struct sl_reporter *reporter, struct sl_journal **ret,
                                      struct sl_err *err)
{
    return load_with_cache(home, v, false, (struct sl_journal_state){ .control_only = true },
                           policy, reporter, ret, err);
}

sl_rc sl_journal_load_all_ever_seen(struct sl_home *home, const struct sl_vault *v,
                                    const struct sl_reporter *reporter, struct sl_journal **ret,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    SL_TRY(load_with_cache(home, v, false, (struct sl_journal_state){ .recalls = true },
                           SL_TIMEOUT_INTERACTIVE, reporter, &j, err));
    SL_TRY(sl_journal_count_rolled_back(j, home, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

sl_rc sl_journal_load_for_invitee(const struct sl_os *os, const struct sl_vault *v,
                                  const struct sl_reporter *reporter, struct sl_journal **ret,
                                  struct sl_err *err)
{
    struct sl_journal_state empty_state = { .control_only = true };

    return sl_journal_load_with_state(os, v, &empty_state, false, SL_TIMEOUT_INTERACTIVE, reporter,
                                      ret, err);
}

void sl_journal_free(struct sl_journal *j)
{
    if (j == NULL)
        return;
    for (size_t i = 0; i < j->keeper_count; i++) {
        sl_keeper_free(j->keepers[i].handle);
        sl_listing_free(j->keepers[i].listing);
    }
    sl_handle_pool_free(j->handle_pool);
    sl_findings_free(j->findings);
    sl_cache_free(j->cache);
    sl_journal_entries_clear(&j->control);
    free(j->later_lockers.at);
    sl_table_clear(&j->later_lockers.parsed);
    sl_journal_free_tables(j->tables);
    sl_journal_buffers_clear(&j->buffers);
    free(j);
    sl_memory_trim_heap();
}
