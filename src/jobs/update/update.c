/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Updates the connected disks, or reads earlier updates back: chooses the rolls, oldest first, and
 * records each result. An offload never waits for an update, which locks the index only to save it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_system.h"
#include "keeper/room.h"
#include "transfer/samples.h"
#include "update/internal.h"
#include "update/kept_entries.h"
#include "update/listed_samples.h"
#include "update/spooled_rolls.h"

static const char *get_alias(const struct update *u, size_t keeper)
{
    return u->args->vault->keepers[keeper].alias;
}

static void warn(const struct update *u, const struct sl_err *message)
{
    sl_reporter_warn(u->args->reporter, SL_CAUSE(message), "%s", message->text);
}

/* ---- choosing the work ---- */

/* A disk that has lost some of the roll can still give the rest. */
static uint32_t find_sources(const struct update *u, const struct sl_indexed_roll *roll)
{
    uint32_t sources = 0;

    for (size_t i = 0; i < u->args->vault->keeper_count; i++) {
        const struct sl_indexed_copy *copy = &roll->copies[i];
        if (sl_holding_is_whole(copy->state) || copy->state == SL_HOLDING_DAMAGED ||
            (copy->state == SL_HOLDING_LACKING && copy->was_given && !copy->is_updatable))
            sources |= 1u << i;
    }
    return sources & u->disks.connected & ~(1u << u->target);
}

/* Returns whether reading the target would verify its copy. */
static bool can_verify(const struct update *u, const struct sl_indexed_copy *copy)
{
    struct sl_keeper *k = u->disks.at[u->target];

    /* With two copies of the keeper's folder connected, a read verifies nothing. */
    if (u->is_read_back)
        return k->duplicate_path[0] == '\0';
    return !u->args->dry_run && !u->args->os->cannot_bypass_cache &&
           sl_spot_check_bypasses_cache(k, copy);
}

static bool has_work_on_finished_roll(const struct update *u, const struct sl_indexed_roll *roll)
{
    const struct sl_indexed_copy *copy = &roll->copies[u->target];

    if (!sl_roll_index_counts(roll) || !copy->is_pending || !roll->is_finished || roll->has_gaps)
        return false;
    if (u->only_roll != NULL &&
        (!sl_id_equal(&roll->id, u->only_roll) || sl_holding_is_whole(copy->state) ||
         (u->only_read >> u->target & 1) != 0))
        return false;
    if (sl_holding_is_whole(copy->state))
        return can_verify(u, copy);
    return !u->is_read_back && copy->is_updatable && copy->state != SL_HOLDING_SPOOLED &&
           __builtin_popcount(find_sources(u, roll)) >= u->args->vault->need;
}

/* The report that follows says if the records cannot be read. */
static bool has_work_on_stopped_roll(struct update *u, const struct sl_indexed_roll *roll)
{
    const struct sl_stopped_roll *s = &u->stopped;
    const struct sl_vault *v = u->args->vault;
    const uint32_t target = 1u << u->target;
    struct sl_indexed_copy first = { 0 };

    sl_stopped_roll_clear(&u->stopped);
    if (u->only_roll != NULL ||
        sl_stopped_roll_examine(u->args->home, &u->index, roll, &u->disks, &u->stopped, NULL) !=
            SL_OK ||
        (s->pending & target) == 0)
        return false;
    if ((s->lacking & target) != 0)
        return !u->is_read_back && (s->updatable & target) != 0 &&
               (__builtin_popcount(s->holders) >= v->need ||
                __builtin_popcount(s->holders | s->away) < v->need);
    for (size_t i = 0; i < s->names.keeper_count && s->names.rows.len > 0; i++)
        if (sl_id_equal(&s->names.keepers[i], &v->keepers[u->target].id))
            memcpy(first.names.entry, s->names.rows.at + i * SL_NAME_BYTES, SL_NAME_BYTES);
    return !sl_roll_index_counts(roll) && can_verify(u, &first);
}

/* It also sets u->is_stopped. */
static bool has_work(struct update *u, const struct sl_indexed_roll *roll)
{
    if (u->disks.at[u->target] == NULL ||
        (sl_samples_counterfeit_disks(u->args->vault) >> u->target & 1) != 0)
        return false;
    u->is_stopped = !has_work_on_finished_roll(u, roll);
    return !u->is_stopped || has_work_on_stopped_roll(u, roll);
}

static void count_work(struct update *u)
{
    for (u->target = 0; u->target < u->args->vault->keeper_count; u->target++) {
        for (size_t i = 0; i < u->index.count; i++) {
            if (!has_work(u, &u->index.rolls[i]))
                continue;
            u->progress.all_bytes += u->index.rolls[i].packs * SL_SHARD_BYTES;
            u->progress.all_files++;
        }
    }
}

/* ---- recording the results ---- */

/* Saves one copy of the current roll. The index is read again, because an offload may have added a
 * roll. An update goes on even if the key folder is full or read-only. */
static void save_copy(struct update *u, size_t keeper)
{
    SL_AUTO_CLEAR(roll_index) index = { 0 };
    struct sl_indexed_roll *roll = NULL;
    struct sl_err cause = { 0 }, message;

    if (sl_roll_index_open(u->args->home, u->args->vault, true, &index, &cause) == SL_OK &&
        sl_roll_index_find_or_add(&index, &u->roll->folder, &roll, &cause) == SL_OK) {
        if (roll->lists == u->roll->lists) /* A roll of proxy clips may have grown. */
            roll->copies[keeper] = u->roll->copies[keeper];
        if (sl_roll_index_save(&index, &cause) == SL_OK)
            return;
    }
    (void)sl_fail_as(&message, cause.rc, SL_TAG("update-unrecorded", .cause = &cause),
                     _("cannot remember which disks were updated: %s"), cause.text);
    if (!u->has_warned_of_index)
        warn(u, &message);
    u->has_warned_of_index = true;
}

static void warn_of_damage(struct update *u, size_t keeper)
{
    struct sl_err message;

    (void)sl_fail_as(&message, SL_E_BROKEN,
                     SL_TAG("keeper-damaged", .keeper = get_alias(u, keeper)),
                     _("keeper '%s' has damaged or missing data: trying the other keepers\n"
                       "  its disk may be failing; a member should run 'safelight repair'"),
                     get_alias(u, keeper));
    if ((u->named_disks >> keeper & 1) == 0)
        warn(u, &message);
    u->named_disks |= 1u << keeper;
}

static sl_rc fail_unplugged(struct update *u, size_t keeper, struct sl_err *err)
{
    u->disks.connected &= ~(1u << keeper);
    sl_keeper_free(SL_TAKE(u->disks.at[keeper]));
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("update-unplugged", .keeper = get_alias(u, keeper)),
                      _("disk '%s' was unplugged during the update\n"
                        "  plug it in, and run the command again"),
                      get_alias(u, keeper));
}

/* Fails if a source was unplugged, rather than damaged. */
static sl_rc record_bad_sources(struct update *u, uint32_t sources, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    for (size_t i = 0; i < u->args->vault->keeper_count; i++) {
        if ((sources >> i & 1) == 0)
            continue;
        if (!sl_open_disks_still_has(&u->disks, i)) {
            rc = fail_unplugged(u, i, err);
            continue;
        }
        warn_of_damage(u, i);
        if (sl_holding_is_whole(u->roll->copies[i].state))
            u->roll->copies[i].state = SL_HOLDING_DAMAGED;
        save_copy(u, i);
    }
    return rc;
}

static void record_target(struct update *u, const struct copy_result *result)
{
    struct sl_indexed_copy *copy = &u->roll->copies[u->target];
    const bool may_be_whole_proxies = u->roll->goes_early && !copy->is_updatable;

    if (result->moved_damaged && !u->is_read_back)
        warn_of_damage(u, u->target);
    copy->is_updatable &= !result->needs_member;
    copy->is_pending &= !result->lacks_lists;
    if (result->has_gaps || (result->failure.rc != SL_OK && result->moved_damaged)) {
        copy->state = SL_HOLDING_PARTIAL;
    } else if (result->failure.rc == SL_OK) {
        copy->is_pending = result->is_unverified;
        copy->is_updatable &= result->is_unverified;
        /* No list has checksums of reused packs, or of the entries that a guided offload gave to a
         * disk, unless it has kept them. */
        const bool has_unread =
            u->roll->reuses_packs || (u->is_read_back && result->unread_entries > 0 &&
                                      !may_be_whole_proxies && copy->state != SL_HOLDING_VERIFIED);
        sl_roll_index_set_state(u->args->os, u->args->vault, copy,
                                result->is_unverified || has_unread ? SL_HOLDING_COPIED
                                                                    : SL_HOLDING_VERIFIED);
    }
    save_copy(u, u->target);
    if (copy->was_given && copy->state == SL_HOLDING_VERIFIED)
        sl_kept_entries_remove(u->index.lists, &u->args->vault->keepers[u->target].id);
}

/* No state is trusted for a stopped roll, which may still grow. Only gaps are remembered. */
static void record_stopped_target(struct update *u, const struct copy_result *result)
{
    struct sl_indexed_copy *copy = &u->roll->copies[u->target];

    if (result->moved_damaged && !u->is_read_back)
        warn_of_damage(u, u->target);
    if (sl_roll_index_counts(u->roll))
        return;
    copy->state =
        result->has_gaps || result->failure.rc != SL_OK ? SL_HOLDING_PARTIAL : SL_HOLDING_UNKNOWN;
    save_copy(u, u->target);
}

static void add_to_summary(const struct update *u, uint64_t bytes, bool is_verified,
                           struct sl_updated *summary)
{
    struct sl_updated_disk *disk = summary->disks;

    if (u->is_stopped && (u->stopped.lacking >> u->target & 1) == 0)
        return;
    while (disk < summary->disks + summary->count &&
           strcmp(disk->name, get_alias(u, u->target)) != 0)
        disk++;
    if (disk == summary->disks + summary->count) {
        summary->count++;
        *disk = (struct sl_updated_disk){ .verified = true };
        (void)snprintf(disk->name, sizeof disk->name, "%s", get_alias(u, u->target));
    }
    disk->rolls += !u->is_stopped || u->stopped.parts.count > 0 ? 1 : 0;
    disk->bytes += bytes;
    disk->verified &= is_verified;
}

static sl_rc fail_gaps(const struct update *u, const struct copy_result *result, struct sl_err *err)
{
    const char *alias = get_alias(u, u->target);

    if (result->needs_member)
        return sl_fail_as(
            err, SL_E_MISSING,
            SL_TAG("update-needs-member", .keeper = alias, .roll = u->roll->number),
            _("disk '%s' still lacks some of roll %s, which the records here do not cover\n"
              "  a member should run 'safelight keeper fill' for that disk"),
            alias, u->roll->number);
    if (u->is_read_back)
        return sl_fail_as(err, SL_E_BROKEN,
                          SL_TAG("update-copy-damaged", .roll = u->roll->number, .keeper = alias),
                          _("the copy of roll %s on disk '%s' is damaged or incomplete\n"
                            "  update the disk again with 'safelight send'"),
                          u->roll->number, alias);
    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG("update-source-damaged", .keeper = alias, .roll = u->roll->number),
        _("disk '%s' still lacks some of roll %s, which is damaged on the other connected disks\n"
          "  run the command again with another disk that holds the roll"),
        alias, u->roll->number);
}

static sl_rc fail_target(struct update *u, const struct sl_err *cause, struct sl_err *err)
{
    const char *alias = get_alias(u, u->target);

    if (cause->rc == SL_E_CANCELLED)
        return sl_fail_from(err, cause->rc, cause);
    if (sl_room_for_footage(u->args->os, u->disks.at[u->target]) <
            (uint64_t)UPDATE_WORKERS * SL_SHARD_BYTES &&
        cause->rc == SL_E_SYSTEM)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("update-no-room", .keeper = alias),
            _("disk '%s' is too full to be updated\n"
              "  delete nothing on it; the administrator can replace it with a larger "
              "disk: safelight keeper add NAME=PLACE --replaces %s"),
            alias, alias);
    return sl_fail_as(err, cause->rc, SL_TAG("keeper-failed", .keeper = alias, .cause = cause),
                      _("cannot update disk '%s': %s"), alias, cause->text);
}

/* ---- the run ---- */

static sl_rc update_roll(struct update *u, struct sl_updated *summary, struct sl_err *err)
{
    struct sl_indexed_copy *copy = &u->roll->copies[u->target];
    struct copy_result result = { 0 };
    const struct sl_os *os = u->args->os;
    struct sl_os_space space = { 0 };

    const int folder = sl_keeper_folder_fd(u->disks.at[u->target]);
    (void)os->space(os->self, folder, &space);
    u->reads_are_cached = (os->cannot_bypass_cache || space.in_browser ||
                           (space.fuse && sl_file_system_needs_unplugging(os, folder))) &&
                          copy->state != SL_HOLDING_DAMAGED;
    u->sources = u->is_stopped ? u->stopped.holders & ~(1u << u->target) : find_sources(u, u->roll);
    if (!sl_holding_is_whole(copy->state)) {
        copy->state = SL_HOLDING_PARTIAL;
        save_copy(u, u->target);
    }
    sl_update_copy_roll(u, &result);
    const sl_rc sources = record_bad_sources(u, result.bad_sources, err);
    if ((result.has_gaps || result.failure.rc != SL_OK) &&
        !sl_open_disks_still_has(&u->disks, u->target))
        return fail_unplugged(u, u->target, err);
    if (u->is_stopped)
        record_stopped_target(u, &result);
    else
        record_target(u, &result);
    if (result.failure.rc != SL_OK)
        return fail_target(u, &result.failure, err);
    if (result.has_gaps)
        return sources != SL_OK ? sources : fail_gaps(u, &result, err);
    add_to_summary(u, result.bytes, !result.is_unverified, summary);
    return SL_OK;
}

/* *failure keeps the last failure, and each different one before it becomes a warning. */
static sl_rc update_disk(struct update *u, struct sl_updated *summary, struct sl_err *failure)
{
    for (size_t i = 0; i < u->index.count; i++) {
        struct sl_err cause = { 0 };
        u->roll = &u->index.rolls[i];
        if (!has_work(u, u->roll))
            continue;
        if (u->args->dry_run) {
            add_to_summary(u, u->roll->packs * SL_SHARD_BYTES, false, summary);
            continue;
        }
        if (update_roll(u, summary, &cause) != SL_OK) {
            if (failure->rc != SL_OK && strcmp(failure->text, cause.text) != 0)
                warn(u, failure);
            *failure = cause;
        }
        u->progress.done_files++;
        SL_TRY(sl_reporter_check_cancelled(u->args->reporter, failure));
    }
    return SL_OK;
}

static sl_rc verify_samples(const struct update *u, struct sl_updated *summary, struct sl_err *err)
{
    const struct sl_vault *v = u->args->vault;
    const sl_rc rc = sl_samples_verify(v, u->disks.connected, u->args->reporter, err);

    for (size_t i = 0; i < v->keeper_count; i++)
        for (unsigned d = 0; d < summary->count; d++)
            if (strcmp(summary->disks[d].name, get_alias(u, i)) == 0)
                summary->disks[d].verified &= (sl_samples_counterfeit_disks(v) >> i & 1) == 0;
    return rc;
}

static sl_rc start_workers(struct update *u, struct sl_err *err)
{
    const struct sl_update_args *args = u->args;

    SL_TRY(sl_mutex_new(&u->mutex, err));
    u->worker_count = args->one_thread || args->low_memory ? 1 : UPDATE_WORKERS;
    for (size_t i = 0; i < u->worker_count; i++) {
        struct update_worker *w = &u->workers[i];
        w->buffer = sl_aligned_alloc(((size_t)args->vault->need + 1) * SL_SHARD_BYTES);
        SL_TRY(sl_check_alloc(w->buffer, err));
        sl_open_disks_open(args->os, args->vault, u->disks.connected, &w->disks);
        if (w->disks.connected != u->disks.connected)
            return fail_unplugged(
                u, (size_t)__builtin_ctz(u->disks.connected & ~w->disks.connected), err);
    }
    return SL_OK;
}

static void update_clear(struct update *u)
{
    for (size_t i = 0; i < UPDATE_WORKERS; i++) {
        sl_open_disks_clear(&u->workers[i].disks);
        free(u->workers[i].buffer);
    }
    sl_mutex_free(u->mutex);
    sl_stopped_roll_clear(&u->stopped);
    sl_open_disks_clear(&u->disks);
    sl_roll_index_clear(&u->index);
}

static sl_rc run_update(struct update *u, uint32_t disks, struct sl_updated *summary,
                        struct sl_err *err)
{
    const struct sl_update_args *args = u->args;
    SL_AUTO_FD lock = { args->os, -1 };
    struct sl_err failure = { 0 }, busy = { 0 };

    SL_TRY(sl_roll_index_open(args->home, args->vault, false, &u->index, err));
    if (u->index.count == 0)
        return SL_OK;
    sl_open_disks_open(args->os, args->vault, disks & ~args->vault->lost, &u->disks);
    sl_spot_check_rolls(args->home, &u->index, &u->disks);
    sl_listed_samples_suggest(&u->index);
    count_work(u);
    if (u->progress.all_files == 0)
        return SL_OK;
    if (!args->dry_run) {
        /* A read-only key folder goes without the lock. A later unplugging reads back what another
         * command is writing now. */
        if (sl_packing_lists_lock(u->index.lists, "update.lock", 0, &lock, &busy) == SL_E_RETRY)
            return u->is_read_back ? SL_OK : sl_fail_from(err, busy.rc, &busy);
        SL_TRY(start_workers(u, err));
    }
    for (u->target = 0; u->target < args->vault->keeper_count; u->target++)
        if (update_disk(u, summary, &failure) != SL_OK)
            break;
    if (!u->is_read_back && failure.rc != SL_E_CANCELLED) {
        const sl_rc rc = verify_samples(u, summary, err);
        if (rc == SL_E_UNSAFE || failure.rc == SL_OK)
            return rc;
    }
    return failure.rc == SL_OK ? SL_OK : sl_fail_from(err, failure.rc, &failure);
}

sl_rc sl_update_disks(const struct sl_update_args *args, struct sl_updated *ret, struct sl_err *err)
{
    __attribute__((cleanup(update_clear))) struct update u = { .args = args,
                                                               .progress.task = "update" };

    const sl_rc rc = run_update(&u, ~args->without, ret, err);
    (void)sl_spooled_rolls_drop(args);
    SL_TRY(rc);
    return args->dry_run ? SL_OK
                         : sl_samples_refuse_counterfeit(args->vault, u.disks.connected, err);
}

sl_rc sl_update_one_roll(const struct sl_update_args *args, const struct sl_id *roll,
                         uint32_t targets, struct sl_err *err)
{
    __attribute__((cleanup(update_clear))) struct update u = {
        .args = args, .only_roll = roll, .only_read = ~targets, .progress.task = "update"
    };
    struct sl_updated summary = { 0 };

    return run_update(&u, UINT32_MAX, &summary, err);
}

sl_rc sl_update_read_back(const struct sl_update_args *args, uint32_t unplugged, struct sl_err *err)
{
    __attribute__((cleanup(update_clear))) struct update u = {
        .args = args, .is_read_back = true, .progress.task = "update-read-back"
    };
    struct sl_updated summary = { 0 };

    return run_update(&u, unplugged, &summary, err);
}
