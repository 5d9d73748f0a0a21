/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper fill`: copies to one keeper what it lacks. If the keeper was marked as lost,
 * the mark is removed.
 */
#include "keepers/fill.h"

#include <safelight.h>
#include <stdlib.h>

#include "audit/audit.h"
#include "base/message.h"
#include "entry_writing/access_copies.h"
#include "home/lost_keepers.h"
#include "journal/newer_entries.h"
#include "keeper/sets.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/received.h"
#include "keeper_changes/replacements.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

struct fill_options {
    bool dry_run, quick;
};

static sl_rc count_keeper_again(struct sl_production *prod, struct sl_journal *j,
                                size_t keeper_index, struct sl_err *err)
{
    SL_TRY(sl_replacements_undo(prod, j, keeper_index, err));
    if (!sl_vault_keeper_is_lost(prod->vault, keeper_index))
        return SL_OK;
    return sl_lost_keepers_mark(prod->home, prod->vault, keeper_index, false, err);
}

static sl_rc copy_missing_data_to_keeper(struct sl *sl, struct sl_production *prod,
                                         struct sl_journal *j, size_t keeper_index,
                                         struct fill_options options, struct sl_filled *ret,
                                         struct sl_err *err)
{
    struct sl_audit_args args = {
        .os = sl_context_os(sl),
        .reporter = &prod->reporter,
        .home = prod->home,
        .vault = prod->vault,
        .journal = j,
        .low_memory = prod->low_memory,
        .quick = options.quick,
    };

    if (sl_vault_keeper_is_lost(prod->vault, keeper_index) && j->keepers[keeper_index].unreachable)
        sl_warn(sl, SL_TAG("name-taken", .name = prod->vault->keepers[keeper_index].alias),
                _("a replacement for the lost keeper '%s' needs another name\n"
                  "  the administrator adds it with: safelight keeper add NAME=PLACE"),
                prod->vault->keepers[keeper_index].alias);
    sl_rc rc = sl_audit_fill_keeper(&args, keeper_index, options.dry_run, ret, err);
    if (rc == SL_OK && !options.dry_run && sl_newer_entries_affect_health(j))
        rc = sl_newer_entries_fail(j, err);
    if (!options.dry_run)
        (void)sl_access_copies_update(prod->home, j);
    bool reached = rc == SL_OK || rc == SL_E_UNSAFE || rc == SL_E_BROKEN;
    if (options.dry_run || !reached)
        return rc;
    sl_rc mark_rc = count_keeper_again(prod, j, keeper_index, rc == SL_OK ? err : NULL);
    return rc == SL_OK ? mark_rc : rc;
}

sl_rc sl_keepers_fill(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                      size_t keeper_index, bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    return copy_missing_data_to_keeper(sl, prod, j, keeper_index,
                                       (struct fill_options){ .dry_run = dry_run }, ret, err);
}

/* Without another keeper to compare it with, a keeper seems complete even if it is far out of
 * date. */
static sl_rc check_other_keeper_answered(const struct sl_vault *v, const struct sl_journal *j,
                                         size_t keeper_index, struct sl_err *err)
{
    const unsigned set = sl_sets_number_of(&v->keepers[keeper_index]);
    bool others_expected = false;

    for (size_t i = 0; i < j->keeper_count; i++) {
        if (set != SL_SET_EVERY &&
            (sl_sets_members(v->keepers, v->keeper_count, set) >> i & 1) == 0)
            continue;
        if (i != keeper_index && !j->keepers[i].unreachable)
            return SL_OK;
        others_expected |= i != keeper_index && !sl_vault_keeper_is_lost(v, i);
    }
    if (!others_expected)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("too-few-reachable"),
        _("keeper '%s' may still be out of date: no other keeper is reachable\n"
          "  connect the keepers that hold the newest rolls, then run the command again"),
        v->keepers[keeper_index].alias);
}

struct received_merge {
    struct sl *sl;
    struct sl_keeper *from, *to;
    uint8_t *buffer;
    struct sl_filled *copied;
};

static sl_rc copy_if_missing(void *ctx, const struct sl_object *name, uint64_t, struct sl_err *err)
{
    const struct received_merge *merge = ctx;
    const struct sl_view content = { merge->buffer, sl_object_bytes(name->kind) };

    SL_TRY(sl_check_cancelled(merge->sl, err));
    const sl_rc rc = sl_keeper_get(merge->to, name, 0, 0, merge->buffer, err);
    if (rc != SL_E_MISSING)
        return rc == SL_E_BROKEN ? SL_OK : rc;
    if (sl_keeper_get(merge->from, name, 0, content.len, merge->buffer, NULL) != SL_OK)
        return SL_OK;
    SL_TRY(sl_keeper_put(merge->to, name, &content, 1, err));
    if (name->kind == SL_OBJECT_SHARD)
        merge->copied->shards++;
    else
        merge->copied->entries++;
    merge->copied->bytes += content.len;
    return SL_OK;
}

/* Parcels have only k shards of a pack, so a keeper's own shard cannot be rebuilt from the others.
 * It is copied instead. The fill then verifies it, and reports whatever could not be copied. */
static sl_rc fill_keeper_from_its_received_copy(struct sl *sl, const struct sl_vault *v,
                                                size_t keeper_index, struct fill_options *options,
                                                struct sl_filled *copied, struct sl_err *err)
{
    const struct sl_received_folders *folders = &sl_received_settings_of(v)->folders;
    /* A handle must not be read while it lists. */
    SL_AUTO_FREE(keeper) *listed = NULL;
    SL_AUTO_FREE(keeper) *from = NULL;
    SL_AUTO_FREE(keeper) *to = NULL;
    struct sl_keeper_config config;

    sl_vault_keeper_config(sl_context_os(sl), v, keeper_index, &config);
    SL_TRY(sl_keeper_open_received_copies(&config, folders, &listed, err));
    if (listed != NULL)
        SL_TRY(sl_keeper_open_received_copies(&config, folders, &from, err));
    if (from == NULL || sl_keeper_open(&config, &to, NULL) != SL_OK)
        return SL_OK;
    options->quick = false;
    struct received_merge merge = { sl, from, to, malloc(SL_SHARD_BYTES), copied };
    SL_TRY(sl_check_alloc(merge.buffer, err));
    sl_rc rc = sl_keeper_list(listed, SL_OBJECT_SHARD, copy_if_missing, &merge, NULL, err);
    if (rc == SL_OK)
        rc = sl_keeper_list(listed, SL_OBJECT_ENTRY, copy_if_missing, &merge, NULL, err);
    free(merge.buffer);
    return rc;
}

/* Moves the objects that came from the received copy from the "already there" counts to the
 * "copied" counts. */
static void count_as_copied(const struct sl_filled *copied, struct sl_filled *result)
{
    result->shards += copied->shards;
    result->entries += copied->entries;
    result->bytes += copied->bytes;
    result->had_shards -= copied->shards < result->had_shards ? copied->shards : result->had_shards;
    result->had_entries -=
        copied->entries < result->had_entries ? copied->entries : result->had_entries;
}

sl_rc sl_keeper_fill(struct sl *sl, const struct sl_keeper_fill *job, struct sl_filled *ret,
                     struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    struct fill_options options = { job->dry_run, job->quick };
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_filled copied = { 0 };
    size_t keeper_index = 0;

    *ret = (struct sl_filled){ 0 };
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_keepers_find_by_name(sl, &prod, job->alias, &keeper_index, err));
    sl_received_settings_of(prod.vault)->excluded = 1u << keeper_index;
    if (!options.dry_run && prod.vault->journal_identity != NULL)
        SL_TRY(fill_keeper_from_its_received_copy(sl, prod.vault, keeper_index, &options, &copied,
                                                  err));
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    SL_TRY(sl_cancelled_keepers_refuse(prod.vault, keeper_index, err));
    const sl_rc rc = copy_missing_data_to_keeper(sl, &prod, j, keeper_index, options, ret, err);
    count_as_copied(&copied, ret);
    SL_TRY(rc);
    return check_other_keeper_answered(prod.vault, j, keeper_index, err);
}
