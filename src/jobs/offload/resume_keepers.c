/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * When an offload resumes, checks that each keeper still has what earlier runs sent: it may have
 * lost data or been rolled back. Earlier results are not trusted. Each keeper is asked for every
 * shard of the finished parts, and for the entries needed to decrypt them. A write-only keeper
 * cannot list, so it gets one request per 4 MiB shard. Checking only the newest objects would
 * detect a rollback, but not a disk that lost one of its 256 folders. Where the verdict
 * needs it, a disk's objects are also read and compared (SAFE-35, read_back.c).
 */
#include <stdatomic.h>
#include <stdlib.h>

#include "base/message.h"
#include "offload/internal.h"
#include "transfer/inventory.h"

/* Few keepers are listed in parallel, because each listing takes memory or space in the key
 * folder. */
#define KEEPERS_AT_ONCE 3u
/* A keeper that cannot list is queried by this many threads, because each remote request is
 * slow. */
#define QUERY_WORKERS   8u
/* Each request gets a second try, because some among thousands fail by chance. */
#define TRIES           2u
#define STALL_MS        10000u

/* The state that is shared by the threads that each check one keeper. */
struct recheck {
    struct offload *o;
    struct sl_vault *vault;   /* a copy whose network settings allow no retries */
    sl_rc rc[SL_KEEPERS_MAX]; /* SL_E_MISSING if the keeper lacks an object */
    struct sl_err cause[SL_KEEPERS_MAX];
};

/* One keeper's connection and listings. */
struct holdings {
    struct sl_keeper *keeper;
    const struct sl_keeper_info *info;
    bool can_list, optional; /* `optional` has the same meaning as in struct sl_net_settings */
    struct sl_inventory *shards, *entries;
    struct sl_spool *spool;
};

/* The shards or entries that one run sent to a keeper, numbered 0 to count - 1. */
struct sent_objects {
    struct sl_name_key name_key;
    enum sl_object_kind kind;
    uint64_t count;
};

static void derive_attempt_names(const struct holdings *h, const struct sent_objects *sent,
                                 uint64_t number, struct sl_object ret[SL_ATTEMPTS_MAX])
{
    uint8_t shard = sent->kind == SL_OBJECT_SHARD ? h->info->shard : 0;

    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++)
        sl_object_derive_name(&sent->name_key, sent->kind, &h->info->id, number, shard, i, &ret[i]);
}

static bool is_object_listed(const struct holdings *h,
                             const struct sl_object names[SL_ATTEMPTS_MAX])
{
    const struct sl_inventory *listed = names[0].kind == SL_OBJECT_SHARD ? h->shards : h->entries;
    enum sl_inventory_presence presence = SL_INVENTORY_ABSENT;

    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++)
        if (sl_inventory_find(listed, &names[i], &presence, NULL) == SL_OK &&
            presence == SL_INVENTORY_PRESENT)
            return true;
    return false;
}

static bool is_object_spooled(const struct holdings *h,
                              const struct sl_object names[SL_ATTEMPTS_MAX])
{
    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++)
        if (sl_spool_has(h->spool, &h->info->id, false, &names[i]) ||
            sl_spool_has(h->spool, &h->info->id, true, &names[i]))
            return true;
    return false;
}

/* Returns SL_E_MISSING if the keeper has no complete object under any of these names. An object
 * also counts as missing if the keeper's disk cannot read it, or if a keeper that can list refuses
 * the query. */
static sl_rc query_object_exists(const struct holdings *h,
                                 const struct sl_object names[SL_ATTEMPTS_MAX], struct sl_err *err)
{
    for (uint32_t i = 0; i < SL_ATTEMPTS_MAX; i++) {
        bool exists = false;
        sl_rc rc = sl_keeper_has_object(h->keeper, &names[i], &exists, err);
        if (exists)
            return SL_OK;
        if (rc == SL_E_RETRY || rc == SL_E_CANCELLED || (rc == SL_E_REFUSED && !h->can_list))
            return rc;
    }
    return SL_E_MISSING;
}

/* A listing may be incomplete, so each object that it omits is queried individually. */
static sl_rc check_objects_exist_by_listing(const struct holdings *h,
                                            const struct sent_objects *sent, struct sl_err *err)
{
    struct sl_object names[SL_ATTEMPTS_MAX];

    for (uint64_t number = 0; number < sent->count; number++) {
        derive_attempt_names(h, sent, number, names);
        if (!is_object_listed(h, names) && !is_object_spooled(h, names))
            SL_TRY(query_object_exists(h, names, err));
    }
    return SL_OK;
}

/* Only one request runs at a time if the user limited the threads, memory or connections. */
static bool must_query_serially(const struct offload *o)
{
    return o->args->one_thread || o->args->low_memory || o->args->vault->net.connections != 0;
}

/* The queries to one keeper that cannot list. Each worker thread has its own connection. */
struct query_job {
    const struct offload *o;
    const struct holdings *h;
    const struct sent_objects *sent;
    struct sl_vault vault; /* a shallow copy that borrows the keys */
    size_t keeper_index, workers;
    atomic_bool done; /* one worker has failed or found an object missing, so the others can stop */
    sl_rc rc[QUERY_WORKERS];
    struct sl_err cause[QUERY_WORKERS];
};

/* Each of n workers queries every n-th object, newest first, because a keeper restored from a
 * backup lacks the newest. A refusal after a successful query means that the object is missing: S3
 * answers that way to credentials that may read but not list. */
static sl_rc check_assigned_objects_exist(struct query_job *job, size_t worker, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FREE(spool) *spool = NULL;
    struct sl_object names[SL_ATTEMPTS_MAX];
    struct holdings h = *job->h;
    bool found_any = false;

    if (sl_vault_open_keeper(job->o->os, &job->vault, job->keeper_index, false, &k, err) != SL_OK ||
        sl_spool_open(job->o->args->home, job->o->args->vault, &spool, err) != SL_OK)
        return SL_E_RETRY; /* A failure to connect says nothing about what the keeper holds. */
    h.keeper = k;
    h.spool = spool;
    for (uint64_t i = worker; i < job->sent->count && !atomic_load(&job->done); i += job->workers) {
        derive_attempt_names(&h, job->sent, job->sent->count - 1 - i, names);
        if (is_object_spooled(&h, names))
            continue;
        sl_rc rc = query_object_exists(&h, names, err);
        if (rc != SL_OK)
            return rc == SL_E_REFUSED && found_any ? SL_E_MISSING : rc;
        found_any = true;
    }
    return SL_OK;
}

static void check_objects_exist_thread(void *ctx, size_t worker)
{
    struct query_job *job = ctx;

    job->rc[worker] = check_assigned_objects_exist(job, worker, &job->cause[worker]);
    if (job->rc[worker] != SL_OK)
        atomic_store(&job->done, true);
}

/* Queries every object individually. If the workers' results differ, a missing object takes
 * precedence over other errors. */
static sl_rc check_objects_exist_by_query(const struct offload *o, size_t slot,
                                          const struct holdings *h, const struct sent_objects *sent,
                                          struct sl_err *err)
{
    struct query_job *job = calloc(1, sizeof *job);
    size_t worst = 0;

    SL_TRY(sl_check_alloc(job, err));
    job->o = o;
    job->h = h;
    job->sent = sent;
    job->vault = *o->args->vault;
    job->vault.net.tries = TRIES;
    job->vault.net.optional = h->optional;
    job->vault.net.stall_ms = STALL_MS;
    job->keeper_index = o->slots[slot].queue.keeper_index;
    job->workers = must_query_serially(o)        ? 1
                   : sent->count < QUERY_WORKERS ? (size_t)sent->count
                                                 : QUERY_WORKERS;
    sl_threads_parallel_for(job->workers, job->workers, check_objects_exist_thread, job);
    for (size_t i = 0; i < job->workers; i++)
        if (job->rc[i] == SL_E_MISSING || job->rc[worst] == SL_OK)
            worst = i;
    sl_rc rc = job->rc[worst];
    if (rc != SL_OK && err != NULL)
        *err = job->cause[worst];
    sl_wipe(job, sizeof *job);
    free(job);
    return rc;
}

static sl_rc check_keeper_has_sent_objects(const struct offload *o, size_t slot,
                                           const struct holdings *h,
                                           const struct sent_objects *sent, struct sl_err *err)
{
    return h->can_list ? check_objects_exist_by_listing(h, sent, err)
                       : check_objects_exist_by_query(o, slot, h, sent, err);
}

static sl_rc check_keeper_has_all_sessions(const struct offload *o, size_t slot,
                                           const struct holdings *h, struct sl_err *err)
{
    for (size_t i = 0; i < sl_state_session_count(&o->state); i++) {
        struct sent_objects shards = { .kind = SL_OBJECT_SHARD },
                            entries = { .kind = SL_OBJECT_ENTRY };
        SL_TRY(sl_state_get_session(&o->state, i, &shards.name_key, &shards.count, &entries.count,
                                    err));
        entries.name_key = shards.name_key;
        sl_rc rc = check_keeper_has_sent_objects(o, slot, h, &shards, err);
        if (rc == SL_OK)
            rc = check_keeper_has_sent_objects(o, slot, h, &entries, err);
        sl_secret_free(shards.name_key.bytes);
        SL_TRY(rc);
    }
    return SL_OK;
}

/* If a listing ends early with a permanent error, the unlisted objects are later queried one by
 * one. A folder is not listed at all: that would examine every shard of every roll. */
static sl_rc read_keeper_listings(struct holdings *h, struct sl_err *err)
{
    h->can_list = true;
    if (!sl_keeper_is_server_url(h->info->url))
        return SL_OK;
    sl_rc rc = sl_inventory_fill_from_keeper(h->shards, h->keeper, SL_OBJECT_SHARD, err);

    if (rc == SL_OK)
        rc = sl_inventory_fill_from_keeper(h->entries, h->keeper, SL_OBJECT_ENTRY, err);
    h->can_list = rc != SL_E_REFUSED;
    return rc == SL_E_RETRY || rc == SL_E_CANCELLED ? rc : SL_OK;
}

static sl_rc check_keeper_has_earlier_data(const struct recheck *recheck, size_t slot,
                                           struct sl_err *err)
{
    const struct offload *o = recheck->o;
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FREE(spool) *spool = NULL;
    SL_AUTO_FREE(inventory) *shards = NULL, *entries = NULL;
    const struct sl_inventory_args storage = { .home = o->args->home, .vault = o->args->vault };

    /* The keeper is unreachable: for example, its disk is absent, or another disk is mounted
     * there. */
    if (sl_vault_open_keeper(o->os, recheck->vault, o->slots[slot].queue.keeper_index, false, &k,
                             err) != SL_OK)
        return SL_E_RETRY;
    SL_TRY(sl_spool_open(o->args->home, o->args->vault, &spool, err));
    SL_TRY(sl_inventory_new(&storage, &shards, err));
    SL_TRY(sl_inventory_new(&storage, &entries, err));
    struct holdings h = { .keeper = k,
                          .info = o->slots[slot].info,
                          .shards = shards,
                          .entries = entries,
                          .spool = spool,
                          .optional = recheck->vault->net.optional };
    sl_rc rc = read_keeper_listings(&h, err);
    if (!h.can_list) { /* The query workers open their own connections. */
        sl_keeper_free(k);
        h.keeper = k = NULL;
    }
    return rc == SL_OK ? check_keeper_has_all_sessions(o, slot, &h, err) : rc;
}

/* A keeper that already lacks data, or whose copies this machine cannot verify, does not count for
 * the verdict, so it is not asked. */
static bool keeper_needs_recheck(const struct offload *o, size_t slot)
{
    uint32_t keeper_bit = 1u << o->slots[slot].queue.keeper_index;

    return (o->answered_slots >> slot & 1) == 0 && (o->state.held_or_spooled & keeper_bit) != 0 &&
           (o->state.accepted_unverified & keeper_bit) == 0;
}

static void check_earlier_data_if_needed(void *ctx, size_t slot)
{
    struct recheck *recheck = ctx;

    if (keeper_needs_recheck(recheck->o, slot))
        recheck->rc[slot] = check_keeper_has_earlier_data(recheck, slot, &recheck->cause[slot]);
}

static void record_recheck_result(struct offload *o, size_t slot, sl_rc rc,
                                  const struct sl_err *cause)
{
    if (rc == SL_E_MISSING)
        o->state.held_or_spooled &= ~(1u << o->slots[slot].queue.keeper_index);
    if (rc == SL_E_MISSING || rc == SL_OK)
        o->answered_slots |= 1u << slot;
    else if (rc == SL_E_CANCELLED)
        o->stopped = true;
    else if (rc != SL_E_RETRY) {
        /* SL_E_RETRY means that the keeper is unreachable, which is reported elsewhere. */
        sl_reporter_warn(
            o->args->reporter,
            SL_TAG("keeper-unverified", .keeper = o->slots[slot].info->alias, .cause = cause),
            _("cannot check whether keeper '%s' still has the data that was sent to it: %s"),
            o->slots[slot].info->alias, cause->text);
    }
}

static bool any_keeper_needs_recheck(const struct offload *o)
{
    for (size_t i = 0; i < o->slot_count; i++)
        if (keeper_needs_recheck(o, i))
            return true;
    return false;
}

static bool needs_more_copies(struct offload *o)
{
    sl_offload_recount_copies(o);
    return sl_offload_has_too_few_copies(o);
}

sl_rc sl_offload_check_earlier_uploads(struct offload *o, struct sl_err *err)
{
    if (o->parts_before == 0 || !any_keeper_needs_recheck(o))
        return SL_OK;
    sl_reporter_say(o->args->reporter, SL_LEVEL_INFO, NULL,
                    _("checking that the keepers still have the data from an earlier run"));
    struct recheck *recheck = calloc(1, sizeof *recheck);
    struct sl_vault *vault = calloc(1, sizeof *vault);
    if (recheck == NULL || vault == NULL) {
        free(recheck);
        free(vault);
        return sl_fail_memory(err);
    }
    *vault = *o->args->vault; /* This shallow copy borrows the keys. */
    vault->net.tries = 1;
    /* Do not wait long for a keeper unless the verdict needs it. One that does not answer before
     * the uploads start is asked again at the end. */
    vault->net.optional = o->uploader == NULL || !needs_more_copies(o);
    *recheck = (struct recheck){ .o = o, .vault = vault };
    sl_threads_parallel_for(o->slot_count, must_query_serially(o) ? 1 : KEEPERS_AT_ONCE,
                            check_earlier_data_if_needed, recheck);
    uint32_t unread = 0;
    for (size_t i = 0; i < o->slot_count; i++) {
        if (recheck->rc[i] == SL_OK && keeper_needs_recheck(o, i) &&
            sl_unplug_is_read_on_resume(o, i))
            unread |= 1u << i;
        else
            record_recheck_result(o, i, recheck->rc[i], &recheck->cause[i]);
    }
    free(recheck);
    sl_wipe(vault, sizeof *vault);
    free(vault);
    if (unread != 0)
        sl_unplug_verify_earlier_runs(o, unread);
    return SL_OK;
}

bool sl_offload_is_recheck_pending(const struct offload *o, size_t slot)
{
    return o->parts_before > 0 && keeper_needs_recheck(o, slot);
}
