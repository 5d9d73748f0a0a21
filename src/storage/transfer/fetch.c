/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches or verifies one shard at one keeper, and chooses the keepers to ask for a pack.
 */
#include "transfer/fetch.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/other_copies.h"
#include "keeper/received.h"
#include "keeper/sets.h"
#include "transfer/fetch_request.h"

/* A pack of more shards than this may not fit into the 64 MiB of --low-memory. */
#define LOW_MEMORY_NEED_MAX 7u

bool sl_fetch_find_shard_number(const struct sl_session_summary *s,
                                const struct sl_keeper_info *keeper, uint8_t *ret, bool *assigned)
{
    bool taken = false;

    *assigned = false;
    *ret = keeper->shard;
    for (size_t i = 0; i < s->slot_count; i++) {
        if (sl_id_equal(&s->slots[i].keeper, &keeper->id)) {
            *assigned = true;
            *ret = s->slots[i].shard;
            return true;
        }
        taken |= s->slots[i].shard == keeper->shard;
    }
    return !taken && sl_sets_share_session(keeper, s);
}

void sl_keep_first_error(struct sl_err *first, const struct sl_err *cause)
{
    if (first->text[0] != '\0' || cause->text[0] == '\0')
        return;
    *first = *cause;
    first->text[strcspn(first->text, "\n")] = '\0';
    first->kind[0] = '\0'; /* One keeper's reason code is not that of the whole command. */
}

enum sl_copy_state sl_copy_state_from_error(sl_rc rc)
{
    switch (rc) {
    case SL_E_RETRY:
    case SL_E_CANCELLED: return SL_COPY_UNREACHABLE;
    case SL_E_BROKEN:
    case SL_E_REFUSED: return SL_COPY_ALTERED;
    /* A bad sector loses only this object. The keeper still counts as reachable. */
    default: return SL_COPY_MISSING;
    }
}

/* ---- Verifying one object ---- */

static sl_rc verify_by_reading_back(struct sl_keeper *k, const struct sl_object *name,
                                    struct sl_view bytes, struct sl_aligned_memory scratch,
                                    enum sl_proof *ret, struct sl_err *err)
{
    assert(bytes.at != NULL);
    for (size_t at = 0; at < bytes.len;) {
        size_t len = bytes.len - at < scratch.bytes ? bytes.len - at : scratch.bytes;
        SL_TRY(sl_keeper_get(k, name, at, len, scratch.at, err));
        if (memcmp(scratch.at, bytes.at + at, len) != 0)
            return sl_fail_as(err, SL_E_BROKEN, SL_TAG("copy-differs"),
                              _("the keeper's copy does not match the data that was sent"));
        at += len;
    }
    *ret = sl_keeper_is_remote(k) ? SL_PROOF_REMOTE : SL_PROOF_MEMORY;
    return SL_OK;
}

sl_rc sl_fetch_verify_object(struct sl_keeper *k, const struct sl_object *name,
                             struct sl_view expected, struct sl_aligned_memory scratch,
                             enum sl_copy_state *ret, struct sl_err *err)
{
    enum sl_proof proof = SL_PROOF_NONE;
    sl_rc rc = sl_keeper_verify(k, name, &expected, 1, scratch, &proof, err);

    if ((rc == SL_E_REFUSED && !sl_keeper_has_other_copy(k, name)) ||
        (rc == SL_OK && proof == SL_PROOF_NONE))
        rc = verify_by_reading_back(k, name, expected, scratch, &proof, err);
    if (rc == SL_OK)
        *ret = sl_proof_is_sufficient(proof) ? SL_COPY_VERIFIED : SL_COPY_CACHED;
    return rc;
}

/* ---- Fetching or verifying one shard at one keeper ---- */

sl_rc sl_fetch_worker_connect(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                              unsigned keeper_index, struct sl_err *err)
{
    if (worker->aead == NULL)
        SL_TRY(sl_aead_new(&worker->aead, err));
    if (worker->tag_key.bytes == NULL)
        SL_TRY(sl_secret_new_zeroed(SL_WRAPPED_KEY_BYTES, &worker->tag_key.bytes, err));
    return worker->keeper != NULL
               ? SL_OK
               : sl_handle_pool_acquire(fetcher->args.pool, keeper_index, &worker->keeper, err);
}

void sl_fetch_worker_clear(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                           unsigned keeper_index)
{
    sl_handle_pool_release(fetcher->args.pool, keeper_index, worker->keeper);
    sl_aead_free(worker->aead);
    sl_secret_free(worker->tag_key.bytes);
    *worker = (struct fetch_worker){ 0 };
}

/* Fetches the shard's header, and then each range of adjacent leaves in one request. */
static sl_rc fetch_verified_leaves(struct fetch_worker *worker, const struct shard_request *request,
                                   const struct sl_object *name, uint8_t *to, struct sl_err *err)
{
    struct sl_shard_id id = { &worker->tag_key, request->pack.number, request->number };
    struct sl_shard_header header;

    SL_TRY(sl_keeper_get(worker->keeper, name, 0, SL_SHARD_HEADER_BYTES, to, err));
    SL_TRY(sl_shard_header_verify(worker->aead, &id, (struct sl_view){ to, SL_SHARD_HEADER_BYTES },
                                  &header, err));
    for (unsigned i = 0; i < SL_LEAVES; i++) {
        unsigned first = i;
        size_t bytes = 0;
        for (; i < SL_LEAVES && (request->leaves >> i & 1) != 0; i++)
            bytes += sl_shard_leaf_bytes(i);
        if (bytes == 0)
            continue;
        uint32_t at = sl_shard_leaf_offset(first);
        SL_TRY(sl_keeper_get(worker->keeper, name, at, bytes, to + at, err));
        for (unsigned n = first; n < i; n++) {
            struct sl_view leaf = { to + sl_shard_leaf_offset(n), sl_shard_leaf_bytes(n) };
            SL_TRY(sl_shard_verify_leaf(worker->aead, &id, &header, n, leaf, err));
        }
    }
    return SL_OK;
}

static sl_rc fetch_verified_shard(struct fetch_worker *worker, const struct shard_request *request,
                                  const struct sl_object *name, uint8_t *to, struct sl_err *err)
{
    struct sl_shard_id id = { &worker->tag_key, request->pack.number, request->number };

    SL_TRY(sl_keeper_get(worker->keeper, name, 0, SL_SHARD_BYTES, to, err));
    return sl_shard_verify(worker->aead, &id, (struct sl_view){ to, SL_SHARD_BYTES }, NULL, err);
}

/* A remote read bypasses our page cache, so it verifies the copy. A local read may be cached and
 * does not. */
static sl_rc fetch_requested_data(struct fetch_worker *worker, const struct shard_request *request,
                                  const struct sl_object *name, uint8_t *to,
                                  enum sl_copy_state *ret, struct sl_err *err)
{
    sl_keyring_unwrap(&request->pack.tag_key, sl_secret_fill(worker->tag_key.bytes));
    SL_TRY(request->leaves != 0 ? fetch_verified_leaves(worker, request, name, to, err)
                                : fetch_verified_shard(worker, request, name, to, err));
    *ret = sl_keeper_is_remote(worker->keeper) ? SL_COPY_VERIFIED : SL_COPY_CACHED;
    return SL_OK;
}

static sl_rc fetch_shard_uncached(struct fetch_worker *worker, const struct shard_request *request,
                                  const struct sl_object *name, uint8_t *to,
                                  enum sl_copy_state *ret, struct sl_err *err)
{
    const struct sl_shard_id id = { &worker->tag_key, request->pack.number, request->number };
    enum sl_proof proof = SL_PROOF_NONE;

    sl_keyring_unwrap(&request->pack.tag_key, sl_secret_fill(worker->tag_key.bytes));
    sl_rc rc = sl_keeper_get_uncached_if_possible(worker->keeper, name, to, &proof, err);
    if (rc == SL_OK)
        rc = sl_shard_verify(worker->aead, &id, (struct sl_view){ to, SL_SHARD_BYTES }, NULL, err);
    /* A misplaced file can supply the bytes, but verifies nothing. */
    if (rc != SL_OK && sl_keeper_has_other_copy(worker->keeper, name))
        return fetch_requested_data(worker, request, name, to, ret, err);
    SL_TRY(rc);
    *ret = sl_proof_is_sufficient(proof) ? SL_COPY_VERIFIED : SL_COPY_CACHED;
    return SL_OK;
}

/* A shard that fails the comparison is read, because only its tags show whether it is damaged or
 * contradicts the other shards (REPAIR-3). */
static sl_rc compare_shard_with_expected(struct fetch_worker *worker,
                                         const struct shard_request *request,
                                         const struct sl_object *name, uint8_t *buffer,
                                         struct sl_shard_result *ret, struct sl_err *err)
{
    const struct sl_view bytes = { request->expected, SL_SHARD_BYTES };
    const struct sl_aligned_memory scratch = { buffer, SL_SHARD_BYTES };
    enum sl_copy_state unused = SL_COPY_ALTERED;
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_fetch_verify_object(worker->keeper, name, bytes, scratch, &ret->state, err);
    if (rc != SL_E_BROKEN)
        return rc;
    const sl_rc read_rc = fetch_requested_data(worker, request, name, buffer, &unused, &cause);
    if (read_rc != SL_OK && sl_copy_state_from_error(read_rc) == SL_COPY_UNREACHABLE)
        return sl_fail_from(err, read_rc, &cause);
    ret->contradicts |= read_rc == SL_OK && memcmp(buffer, request->expected, SL_SHARD_BYTES) != 0;
    return rc;
}

/* A shard may be stored under any of several names, one for each attempt to store it. The first
 * valid copy is used; if there is none, the worst error is returned. */
static sl_rc try_each_shard_name(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                                 const struct shard_request *request, uint8_t *buffer,
                                 struct sl_shard_result *ret)
{
    const bool uncached = fetcher->args.uncached && request->leaves == 0;
    sl_rc worst = SL_E_MISSING;

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_err cause = { 0 };
        struct sl_object name;
        sl_object_derive_name_wrapped(&request->pack.name_key, SL_OBJECT_SHARD,
                                      &fetcher->vault->keepers[request->keeper_index].id,
                                      request->pack.number, request->number, attempt, &name);
        sl_rc rc = SL_OK;
        do {
            rc = request->expected != NULL
                     ? compare_shard_with_expected(worker, request, &name, buffer, ret, &cause)
                 : uncached
                     ? fetch_shard_uncached(worker, request, &name, buffer, &ret->state, &cause)
                     : fetch_requested_data(worker, request, &name, buffer, &ret->state, &cause);
        } while ((rc == SL_E_BROKEN || rc == SL_E_SYSTEM) &&
                 sl_keeper_switch_to_next_object_copy(worker->keeper, &name));
        /* A good received copy must not hide the damage at the keeper. */
        ret->unreadable |= sl_keeper_fallback_is_selected_for_object(worker->keeper, &name);
        if (rc == SL_E_RETRY) /* An earlier name's error would not explain this result. */
            ret->first_error = (struct sl_err){ 0 };
        if (rc != SL_OK && rc != SL_E_MISSING)
            sl_keep_first_error(&ret->first_error, &cause);
        if (rc == SL_OK || sl_copy_state_from_error(rc) == SL_COPY_UNREACHABLE)
            return rc;
        if (worst == SL_E_MISSING || sl_copy_state_from_error(rc) == SL_COPY_ALTERED)
            worst = rc;
    }
    return worst;
}

static uint64_t now_ns(const struct sl_fetcher *fetcher)
{
    return fetcher->os->monotonic_ns(fetcher->os->self);
}

/* An unreachable keeper is asked last for shards, and is not asked to verify any. A keeper that
 * timed out is skipped for as long as the timeout took, or for the whole command if it timed out
 * before the fetcher started. It is not skipped if no keeper has answered since, because then our
 * own connection may be down. */
static bool should_skip_unresponsive_keeper(const struct sl_fetcher *fetcher,
                                            const struct shard_request *request)
{
    uint64_t since =
        __atomic_load_n(&fetcher->timed_out_at_ns[request->keeper_index], __ATOMIC_RELAXED);

    if (request->expected != NULL &&
        __atomic_load_n(&fetcher->unreachable[request->keeper_index], __ATOMIC_RELAXED))
        return true;
    return since > 0 && __atomic_load_n(&fetcher->last_response_ns, __ATOMIC_RELAXED) > since &&
           now_ns(fetcher) - since <
               __atomic_load_n(&fetcher->timeout_length_ns[request->keeper_index],
                               __ATOMIC_RELAXED);
}

static void mark_keeper_unreachable(struct sl_fetcher *fetcher, unsigned keeper_index, uint64_t ns,
                                    const struct sl_err *error)
{
    struct sl_err cause = { 0 };

    __atomic_store_n(&fetcher->unreachable[keeper_index], true, __ATOMIC_RELAXED);
    if (sl_connector_counts_as_timeout(&fetcher->args.pool->connector, ns)) {
        __atomic_store_n(&fetcher->timeout_length_ns[keeper_index], ns, __ATOMIC_RELAXED);
        __atomic_store_n(&fetcher->timed_out_at_ns[keeper_index], now_ns(fetcher),
                         __ATOMIC_RELAXED);
    }
    (void)sl_fail_from(&cause, SL_E_RETRY, error);
    sl_connector_record_timed_reachability(&fetcher->args.pool->connector, keeper_index, ns,
                                           SL_E_RETRY, &cause);
}

void sl_fetch_run_request(struct sl_fetcher *fetcher, struct fetch_worker *worker,
                          const struct shard_request *request, uint8_t *buffer,
                          struct sl_shard_result *ret)
{
    struct sl_shard_result result = { .asked = true, .finished = true };
    struct sl_err cause = { 0 };
    uint64_t start_ns = now_ns(fetcher);

    if (should_skip_unresponsive_keeper(fetcher, request)) {
        *ret = (struct sl_shard_result){ .asked = true,
                                         .finished = true,
                                         .state = SL_COPY_UNREACHABLE };
        return;
    }
    sl_rc rc = sl_fetch_worker_connect(fetcher, worker, request->keeper_index, &cause);
    if (rc != SL_OK) {
        sl_keep_first_error(&result.first_error, &cause);
        result.state = SL_COPY_UNREACHABLE;
    } else {
        rc = try_each_shard_name(fetcher, worker, request, buffer, &result);
        if (rc != SL_OK)
            result.state = sl_copy_state_from_error(rc);
    }
    if (result.state != SL_COPY_UNREACHABLE)
        __atomic_store_n(&fetcher->last_response_ns, now_ns(fetcher), __ATOMIC_RELAXED);
    else if (rc != SL_E_CANCELLED)
        mark_keeper_unreachable(fetcher, request->keeper_index, now_ns(fetcher) - start_ns,
                                &result.first_error);
    result.unfilled = result.state == SL_COPY_MISSING && rc == SL_E_MISSING && request->added_later;
    result.unreadable |= result.state == SL_COPY_MISSING && rc != SL_E_MISSING;
    if (result.state == SL_COPY_ALTERED || rc == SL_E_SYSTEM || result.unfilled)
        sl_fetcher_demote_keeper(fetcher, request->keeper_index);
    *ret = result;
}

/* ---- Choosing the keepers to ask ---- */

void sl_fetcher_demote_keeper(struct sl_fetcher *fetcher, unsigned keeper_index)
{
    __atomic_store_n(&fetcher->demoted[keeper_index], true, __ATOMIC_RELAXED);
}

/* A lower rank is asked first: keepers without problems, then those that returned bad data, then
 * those that were recently unreachable. */
static unsigned rank_keeper_by_reliability(const struct sl_fetcher *fetcher, size_t keeper_index)
{
    bool unreachable = __atomic_load_n(&fetcher->unreachable[keeper_index], __ATOMIC_RELAXED);
    bool demoted = __atomic_load_n(&fetcher->demoted[keeper_index], __ATOMIC_RELAXED);

    return (unreachable ? 4 : demoted ? 2 : 0) + (fetcher->args.ask_last >> keeper_index & 1);
}

/* Two keepers with the same shard number hold the same shard, so only one of them is asked. */
static bool has_shard_number(const struct shard_request *requests, unsigned count, uint8_t number)
{
    for (unsigned i = 0; i < count; i++)
        if (requests[i].number == number)
            return true;
    return false;
}

/* Lists a request for each keeper that was not asked yet and has a different shard, sorted by rank.
 * Within a rank, the session's own keepers come before those added later. The starting keeper
 * rotates with every pack. */
static unsigned list_candidate_requests(const struct sl_fetcher *fetcher,
                                        const struct sl_pack_ref *pack,
                                        const struct sl_shard_result *results,
                                        struct shard_request ret[SL_KEEPERS_MAX])
{
    struct shard_request all[SL_KEEPERS_MAX];
    size_t n = fetcher->vault->keeper_count;
    unsigned found = 0, count = 0;

    for (size_t i = 0; i < n; i++) {
        unsigned keeper_index = (unsigned)((pack->number + i) % n);
        struct shard_request request = { .pack = *pack,
                                         .keeper_index = keeper_index,
                                         .rank =
                                             rank_keeper_by_reliability(fetcher, keeper_index) };
        bool assigned = false;
        if (results[keeper_index].asked ||
            ((fetcher->args.excluded | pack->skip) >> keeper_index & 1) != 0 ||
            !sl_fetch_find_shard_number(&pack->session, &fetcher->vault->keepers[keeper_index],
                                        &request.number, &assigned))
            continue;
        request.added_later = !assigned;
        all[found++] = request;
    }
    for (unsigned rank = 0; rank < 12; rank++)
        for (unsigned i = 0; i < found; i++)
            if (2 * all[i].rank + all[i].added_later == rank &&
                !has_shard_number(ret, count, all[i].number))
                ret[count++] = all[i];
    return count;
}

/* ---- Fetching one pack ---- */

static sl_rc allocate_buffers_start_workers(struct sl_fetcher *fetcher, struct sl_err *err)
{
    size_t buffer_count = fetcher->args.buffer_count;

    fetcher->buffers = calloc(buffer_count, sizeof *fetcher->buffers);
    fetcher->memory = fetcher->args.drop_unused_pages
                          ? sl_aligned_alloc_small_pages(buffer_count * SL_SHARD_BYTES)
                          : sl_aligned_alloc(buffer_count * SL_SHARD_BYTES);
    if (fetcher->buffers == NULL || fetcher->memory == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory while transferring shards"));
    for (; fetcher->free_buffers < buffer_count; fetcher->free_buffers++)
        fetcher->buffers[fetcher->free_buffers] =
            fetcher->memory + fetcher->free_buffers * SL_SHARD_BYTES;
    return fetcher->args.one_thread ? SL_OK : sl_fetcher_start_workers(fetcher, err);
}

void sl_fetched_shards_add(struct sl_fetched_shards *fetched, const struct shard_request *request,
                           uint8_t *object)
{
    fetched->object[fetched->count] = object;
    fetched->number[fetched->count] = request->number;
    fetched->keeper_index[fetched->count++] = request->keeper_index;
}

static void run_request_in_this_thread(struct sl_fetcher *fetcher,
                                       const struct shard_request *request, uint8_t *buffer,
                                       struct sl_shard_result *ret)
{
    struct fetch_worker worker = { 0 };

    sl_fetch_run_request(fetcher, &worker, request, buffer, ret);
    sl_fetch_worker_clear(fetcher, &worker, request->keeper_index);
}

static sl_rc fetch_needed_shards(struct sl_fetcher *fetcher, const struct shard_request *requests,
                                 unsigned count, unsigned need, struct sl_fetched_shards *ret,
                                 struct sl_err *err)
{
    if (fetcher->mutex != NULL)
        return sl_fetcher_get_from_fastest(fetcher, requests, count, need, ret, err);
    for (unsigned i = 0; i < count && ret->count < need; i++) {
        uint8_t *buffer = fetcher->buffers[fetcher->free_buffers - 1];
        run_request_in_this_thread(fetcher, &requests[i], buffer,
                                   &ret->results[requests[i].keeper_index]);
        if (!sl_shard_result_is_valid(&ret->results[requests[i].keeper_index]))
            continue;
        fetcher->free_buffers--;
        sl_fetched_shards_add(ret, &requests[i], buffer);
    }
    return SL_OK;
}

sl_rc sl_fetcher_get_shards(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                            struct sl_fetched_shards *ret, struct sl_err *err)
{
    struct shard_request requests[SL_KEEPERS_MAX];

    *ret = (struct sl_fetched_shards){ 0 };
    if (fetcher->buffers == NULL)
        SL_TRY(allocate_buffers_start_workers(fetcher, err));
    unsigned count = list_candidate_requests(fetcher, pack, ret->results, requests);
    return fetch_needed_shards(fetcher, requests, count, pack->session.need, ret, err);
}

sl_rc sl_fetcher_get_leaves(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                            const uint64_t leaves[SL_NEED_MAX], struct sl_fetched_shards *ret,
                            struct sl_err *err)
{
    struct shard_request all[SL_KEEPERS_MAX], requests[SL_KEEPERS_MAX];
    unsigned want = 0, found = 0;

    *ret = (struct sl_fetched_shards){ 0 };
    if (fetcher->buffers == NULL)
        SL_TRY(allocate_buffers_start_workers(fetcher, err));
    for (unsigned i = 0; i < pack->session.need; i++)
        want += leaves[i] != 0 ? 1 : 0;
    unsigned count = list_candidate_requests(fetcher, pack, ret->results, all);
    for (unsigned i = 0; i < count; i++) {
        if (all[i].number >= pack->session.need || leaves[all[i].number] == 0 || all[i].rank > 1)
            continue;
        requests[found] = all[i];
        requests[found++].leaves = leaves[all[i].number];
    }
    return found == want ? fetch_needed_shards(fetcher, requests, found, want, ret, err) : SL_OK;
}

void sl_fetcher_get_remaining_shards(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                                     struct sl_fetched_shards *ret)
{
    struct shard_request requests[SL_KEEPERS_MAX];
    unsigned count = list_candidate_requests(fetcher, pack, ret->results, requests);

    for (unsigned i = 0; i < count; i++) {
        /* Allocate a new buffer, because other threads may hold all of the fetcher's buffers. */
        uint8_t *object = malloc(SL_SHARD_BYTES);
        if (object != NULL)
            run_request_in_this_thread(fetcher, &requests[i], object,
                                       &ret->results[requests[i].keeper_index]);
        if (object == NULL || !sl_shard_result_is_valid(&ret->results[requests[i].keeper_index])) {
            free(object);
            continue;
        }
        sl_fetched_shards_add(ret, &requests[i], object);
        ret->extra_count++;
    }
}

void sl_fetcher_release_shards(struct sl_fetcher *fetcher, struct sl_fetched_shards *fetched)
{
    for (; fetched->extra_count > 0; fetched->extra_count--)
        free(fetched->object[--fetched->count]);
    for (size_t i = 0; fetcher->args.drop_unused_pages && i < fetched->count; i++)
        sl_aligned_release_pages(fetched->object[i], SL_SHARD_BYTES);
    if (fetcher->mutex != NULL)
        sl_mutex_lock(fetcher->mutex);
    while (fetched->count > 0)
        fetcher->buffers[fetcher->free_buffers++] = fetched->object[--fetched->count];
    if (fetcher->mutex != NULL)
        sl_mutex_unlock(fetcher->mutex);
}

void sl_fetcher_set_priority_pack(struct sl_fetcher *fetcher, size_t sequence)
{
    if (fetcher->mutex == NULL)
        return;
    sl_mutex_lock(fetcher->mutex);
    fetcher->priority_sequence = sequence;
    sl_mutex_unlock(fetcher->mutex);
}

sl_rc sl_fetcher_verify_shards(struct sl_fetcher *fetcher, const struct sl_pack_ref *pack,
                               const uint8_t *const expected_shards[SL_KEEPERS_MAX],
                               struct sl_shard_result *results, struct sl_err *err)
{
    struct shard_request requests[SL_KEEPERS_MAX];
    unsigned count = 0;

    for (unsigned i = 0; i < fetcher->vault->keeper_count; i++) {
        struct shard_request request = { .pack = *pack,
                                         .keeper_index = i,
                                         .expected = expected_shards[i] };
        bool assigned = false;
        if (expected_shards[i] == NULL ||
            !sl_fetch_find_shard_number(&pack->session, &fetcher->vault->keepers[i],
                                        &request.number, &assigned))
            continue;
        request.added_later = !assigned;
        requests[count++] = request;
    }
    if (fetcher->mutex != NULL)
        return sl_fetcher_run_all_requests(fetcher, requests, count, results, err);
    for (unsigned i = 0; i < count; i++)
        run_request_in_this_thread(fetcher, &requests[i],
                                   fetcher->buffers[fetcher->free_buffers - 1],
                                   &results[requests[i].keeper_index]);
    return SL_OK;
}

/* ---- Creating and freeing the fetcher ---- */

sl_rc sl_fetcher_new(const struct sl_fetcher_args *args, struct sl_fetcher **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(fetcher) *fetcher = calloc(1, sizeof *fetcher);

    SL_TRY(sl_check_alloc(fetcher, err));
    fetcher->args = *args;
    fetcher->os = args->pool->connector.os;
    fetcher->vault = args->pool->connector.vault;
    fetcher->last_response_ns = now_ns(fetcher) + 1;
    for (size_t i = 0; i < fetcher->vault->keeper_count; i++) {
        bool timed_out = sl_connector_keeper_timed_out(&args->pool->connector, i);
        fetcher->unreachable[i] = timed_out || (args->unreachable >> i & 1) != 0;
        fetcher->timed_out_at_ns[i] = timed_out ? fetcher->last_response_ns - 1 : 0;
        fetcher->timeout_length_ns[i] = UINT64_MAX;
    }
    if (!args->lazy_start && fetcher->vault->net.low_memory &&
        fetcher->vault->need > LOW_MEMORY_NEED_MAX && !args->pool->warned_of_memory) {
        args->pool->warned_of_memory = true;
        sl_handle_pool_warn_low_memory(fetcher->vault, args->reporter);
    }
    if (!args->lazy_start)
        SL_TRY(allocate_buffers_start_workers(fetcher, err));
    *ret = SL_TAKE(fetcher);
    return SL_OK;
}

void sl_fetcher_free(struct sl_fetcher *fetcher)
{
    if (fetcher == NULL)
        return;
    sl_fetcher_stop_workers(fetcher);
    free(fetcher->memory);
    free(fetcher->buffers);
    free(fetcher);
}
