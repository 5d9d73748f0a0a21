/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches leaves for the random-access reader. They are first requested from the keeper whose shard
 * contains them. If that keeper is unreachable, has lied, or is much slower than usual while a
 * reader waits, the leaves at the same position are fetched from any k others and decoded. The
 * first valid result is used. Each keeper has a queue with a few workers, each with its own
 * connection. Reading threads never contact a keeper, so one dead disk or connection blocks none of
 * them.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "keeper/other_copies.h"
#include "restore/reader_internal.h"
#include "restore/record_damage.h"

struct worker {
    struct sl_keeper *keeper;
    struct sl_aead *tag_cipher;
    struct sl_tag_key key;  /* verifies the authentication tags of the current pack */
    bool is_new_connection; /* no request has used this connection yet */
};

static size_t load_size_bytes(const struct leaf_load *load)
{
    unsigned last = load->first + load->count - 1;

    return (load->count - 1) * (size_t)SL_LEAF_BYTES + sl_shard_leaf_bytes(last);
}

/* ---- response buffers; the caller holds the reader's mutex ---- */

/* Buffers are reused, because getting fresh memory from the system would take longer than
 * processing the data in it. */
static uint8_t *acquire_buffer(struct sl_reader *reader)
{
    return reader->spare_count > 0
               ? reader->spare[--reader->spare_count]
               : malloc(SL_SHARD_HEADER_BYTES + REQUEST_LEAVES_MAX * (size_t)SL_LEAF_BYTES);
}

static void release_buffer(struct sl_reader *reader, uint8_t *bytes)
{
    if (bytes != NULL && reader->spare_count < SPARE_BUFFERS_MAX)
        reader->spare[reader->spare_count++] = bytes;
    else
        free(bytes);
}

/* ---- choosing keepers; the caller holds the reader's mutex ---- */

static bool is_keeper_in_backoff(const struct sl_reader *reader, unsigned keeper_index,
                                 uint64_t now)
{
    return reader->queues[keeper_index].backoff_until_ns > now;
}

/* Two keepers with the same shard number hold the same shard, so asking both would not help
 * decoding. */
static bool is_shard_requested(const struct leaf_load *load, uint8_t number)
{
    for (unsigned i = 0; i < SL_KEEPERS_MAX; i++)
        if (((load->asked_mask & ~load->failed_mask) >> i & 1) != 0 &&
            load->shard_numbers[i] == number)
            return true;
    return false;
}

/* Returns false if no keeper is left to ask. With `direct_only`, considers only a keeper whose
 * shard contains the leaves and that has not failed recently. Prefers keepers that got their shard
 * at the offload to those added later, and then the fastest. */
static bool choose_next_keeper(const struct sl_reader *reader, struct leaf_load *load,
                               bool direct_only, unsigned *ret)
{
    const struct sl_vault *v = reader->args.vault;
    uint64_t now = sl_reader_now_ns(reader), best = UINT64_MAX;

    for (unsigned i = 0; i < v->keeper_count; i++) {
        bool assigned = false, avoid = is_keeper_in_backoff(reader, i, now) ||
                                       (load->pack->missing_mask >> i & 1) != 0;
        uint8_t number = 0;
        if (((load->asked_mask | load->pack->excluded_mask) >> i & 1) != 0 ||
            sl_vault_keeper_is_lost(v, i) ||
            !sl_fetch_find_shard_number(&load->pack->ref.session, &v->keepers[i], &number,
                                        &assigned) ||
            is_shard_requested(load, number) || (direct_only && (number != load->slice || avoid)))
            continue;
        uint64_t rank = reader->queues[i].latency_ns >> 4;
        rank |= (assigned ? 0 : UINT64_C(1) << 61) | (avoid ? UINT64_C(1) << 62 : 0);
        if (rank >= best)
            continue;
        best = rank;
        load->shard_numbers[i] = number;
        *ret = i;
    }
    return best != UINT64_MAX;
}

static uint64_t response_deadline_ns(const struct sl_reader *reader, unsigned keeper_index)
{
    uint64_t latency_ns = reader->queues[keeper_index].latency_ns,
             min_ns = LATE_RESPONSE_MS * UINT64_C(1000000);

    if (latency_ns == 0)
        return sl_reader_now_ns(reader) + SL_LATE_MS * UINT64_C(1000000);
    return sl_reader_now_ns(reader) +
           (SL_LATE_FACTOR * latency_ns > min_ns ? SL_LATE_FACTOR * latency_ns : min_ns);
}

static void enqueue_request(struct sl_reader *reader, struct leaf_load *load, unsigned keeper_index)
{
    struct request_queue *queue = &reader->queues[keeper_index];
    struct leaf_request *request = calloc(1, sizeof *request);

    load->asked_mask |= 1u << keeper_index;
    if (request != NULL)
        request->bytes = acquire_buffer(reader);
    if (request == NULL || request->bytes == NULL) {
        free(request);
        load->failed_mask |= 1u << keeper_index;
        load->error = SL_E_RETRY;
        return;
    }
    request->load = load;
    request->keeper_index = keeper_index;
    request->start_ns = sl_reader_now_ns(reader);
    load->late_ns = response_deadline_ns(reader, keeper_index);
    load->pending++;
    load->pending_others += load->shard_numbers[keeper_index] != load->slice ? 1 : 0;
    sl_mutex_lock(queue->mutex);
    *queue->tail = request;
    queue->tail = &request->next;
    sl_mutex_wake_all(queue->mutex);
    sl_mutex_unlock(queue->mutex);
}

/* Asks further keepers until k shards have arrived or are pending, or no keeper is left. */
static void request_other_shards(struct sl_reader *reader, struct leaf_load *load)
{
    unsigned keeper_index = 0;

    load->asked_others = true;
    while (!reader->quit &&
           load->response_count + load->pending_others < load->pack->ref.session.need &&
           choose_next_keeper(reader, load, false, &keeper_index))
        enqueue_request(reader, load, keeper_index);
}

static void free_request(struct sl_reader *reader, struct leaf_request *request)
{
    release_buffer(reader, request->bytes);
    free(request);
}

/* Frees a load once it has no pending request. If its leaves have not arrived by then, they are
 * marked as failed. */
static void free_load_if_done(struct sl_reader *reader, struct leaf_load *load)
{
    if (load->pending > 0)
        return;
    if (!load->finished)
        sl_reader_complete_fetch(reader, load, NULL);
    for (unsigned i = 0; i < load->response_count; i++)
        free_request(reader, load->responses[i]);
    load->pack->users--;
    free(load);
}

void sl_reader_start_fetching_leaves(struct sl_reader *reader, struct leaf_load *load)
{
    unsigned keeper_index = 0;

    if (choose_next_keeper(reader, load, true, &keeper_index))
        enqueue_request(reader, load, keeper_index);
    else
        request_other_shards(reader, load);
    free_load_if_done(reader, load);
}

void sl_reader_ask_other_keepers_if_late(struct sl_reader *reader, struct leaf_load *load)
{
    unsigned keeper_index = 0;

    if (load->finished || sl_reader_now_ns(reader) < load->late_ns)
        return;
    if (!load->asked_others)
        request_other_shards(reader, load);
    else if (choose_next_keeper(reader, load, false, &keeper_index))
        enqueue_request(reader, load, keeper_index);
}

/* ---- keepers that return altered data ---- */

static void distrust_lying_keeper(struct sl_reader *reader, unsigned keeper_index,
                                  const struct sl_err *cause)
{
    struct request_queue *queue = &reader->queues[keeper_index];
    uint64_t now = sl_reader_now_ns(reader),
             interval_ns = LIE_WARNING_INTERVAL_MS * UINT64_C(1000000);

    queue->backoff_until_ns = now + interval_ns;
    if (queue->last_warning_ns != 0 && now - queue->last_warning_ns < interval_ns)
        return;
    queue->last_warning_ns = now;
    sl_reporter_warn(reader->args.reporter,
                     SL_TAG("keeper-damaged",
                            .keeper = reader->args.vault->keepers[keeper_index].alias,
                            .cause = cause),
                     _("keeper '%s' lied: it returned altered data, which was discarded\n"
                       "  %.*s\n"
                       "  to rebuild the data, run: safelight repair"),
                     reader->args.vault->keepers[keeper_index].alias,
                     (int)strcspn(cause->text, "\n"), cause->text);
}

void sl_reader_distrust_forging_keeper(struct sl_reader *reader, unsigned keeper_index)
{
    struct sl_err cause = { 0 };

    (void)sl_fail_as(
        &cause, SL_E_BROKEN, SL_TAG("copy-forged"),
        _("a keeper's shard is wrong: it is correctly authenticated, but does not fit the other "
          "shards of its pack"));
    distrust_lying_keeper(reader, keeper_index, &cause);
}

/* ---- handling responses; the caller holds the reader's mutex ---- */

/* Rebuilds the wanted leaves from the leaves at the same position in k other shards. The mutex is
 * released during the computation. */
static void rebuild_leaves(struct sl_reader *reader, struct leaf_load *load)
{
    SL_AUTO_FREE(shard_coder) *coder = NULL;
    unsigned need = load->pack->ref.session.need;
    uint8_t shard_numbers[SL_NEED_MAX], want = (uint8_t)load->slice, *to = acquire_buffer(reader);
    const uint8_t *from[SL_NEED_MAX];

    for (unsigned i = 0; i < need; i++) {
        shard_numbers[i] = load->shard_numbers[load->responses[i]->keeper_index];
        from[i] = load->responses[i]->bytes + SL_SHARD_HEADER_BYTES;
    }
    load->pending++;
    sl_mutex_unlock(reader->mutex);
    bool done =
        to != NULL && sl_shard_coder_new(need, shard_numbers, &want, 1, &coder, NULL) == SL_OK;
    if (done)
        sl_shard_coder_compute(coder, from, &to, load_size_bytes(load));
    sl_mutex_lock(reader->mutex);
    load->pending--;
    if (!load->finished) {
        load->error = done ? SL_OK : SL_E_RETRY;
        sl_reader_complete_fetch(reader, load, done ? to : NULL);
    }
    release_buffer(reader, to);
}

/* Called when k other keepers answered before the one whose shard contains the leaves. For a while,
 * requests then go straight to the others. */
static void back_off_slow_keeper(struct sl_reader *reader, const struct leaf_load *load)
{
    for (unsigned i = 0; i < reader->args.vault->keeper_count; i++)
        if (((load->asked_mask & ~load->failed_mask) >> i & 1) != 0 &&
            load->shard_numbers[i] == load->slice)
            reader->queues[i].backoff_until_ns =
                sl_reader_now_ns(reader) + KEEPER_BACKOFF_MS * UINT64_C(1000000);
}

static void deliver_fetched_leaves(struct sl_reader *reader, struct leaf_request *request)
{
    struct leaf_load *load = request->load;
    struct request_queue *queue = &reader->queues[request->keeper_index];
    uint64_t ns = sl_reader_now_ns(reader) - request->start_ns;

    queue->latency_ns = queue->latency_ns == 0 ? ns : (7 * queue->latency_ns + ns) / 8;
    if (load->finished || load->response_count == load->pack->ref.session.need) {
        free_request(reader, request);
        return;
    }
    if (load->shard_numbers[request->keeper_index] == load->slice) {
        sl_reader_complete_fetch(reader, load, request->bytes + SL_SHARD_HEADER_BYTES);
        free_request(reader, request);
        return;
    }
    load->responses[load->response_count++] = request;
    if (load->response_count < load->pack->ref.session.need)
        return;
    back_off_slow_keeper(reader, load);
    rebuild_leaves(reader, load);
}

/* A player shows only a read error, so the server's reason is reported here, once for each
 * keeper. */
static void warn_of_refusing_keeper(struct sl_reader *reader, unsigned keeper_index,
                                    const struct sl_err *cause)
{
    if (!sl_meaning_is_refusal(&cause->meaning) || reader->queues[keeper_index].refusal_reported)
        return;
    reader->queues[keeper_index].refusal_reported = true;
    sl_reporter_warn(reader->args.reporter,
                     SL_TAG("keeper-unreachable",
                            .keeper = reader->args.vault->keepers[keeper_index].alias,
                            .cause = cause),
                     _("keeper '%s' is unreachable: %s"),
                     reader->args.vault->keepers[keeper_index].alias, cause->text);
}

static void fail_over(struct sl_reader *reader, struct leaf_request *request, sl_rc rc,
                      const struct sl_err *cause)
{
    struct leaf_load *load = request->load;
    enum sl_copy_state copy_state = sl_copy_state_from_error(rc);

    load->failed_mask |= 1u << request->keeper_index;
    if (copy_state == SL_COPY_UNREACHABLE && rc != SL_E_CANCELLED)
        reader->queues[request->keeper_index].backoff_until_ns =
            sl_reader_now_ns(reader) + KEEPER_BACKOFF_MS * UINT64_C(1000000);
    warn_of_refusing_keeper(reader, request->keeper_index, cause);
    if (copy_state == SL_COPY_ALTERED)
        distrust_lying_keeper(reader, request->keeper_index, cause);
    if (copy_state == SL_COPY_MISSING)
        load->pack->missing_mask |= 1u << request->keeper_index;
    /* SL_E_RETRY is never replaced by another error, because an unreachable keeper may return. */
    if (load->error != SL_E_RETRY)
        load->error = copy_state == SL_COPY_UNREACHABLE ? SL_E_RETRY : SL_E_BROKEN;
    free_request(reader, request);
    if (!load->finished)
        request_other_shards(reader, load);
}

/* ---- the worker threads ---- */

static sl_rc read_and_verify_leaves(struct worker *worker, const struct leaf_request *request,
                                    const struct sl_object *name,
                                    const struct reader_shard_header *cached_header,
                                    struct reader_shard_header *ret, struct sl_err *err)
{
    const struct leaf_load *load = request->load;
    const struct sl_pack_ref *ref = &load->pack->ref;
    struct sl_shard_id id = { &worker->key, ref->number,
                              load->shard_numbers[request->keeper_index] };
    size_t len = load_size_bytes(load);

    sl_keyring_unwrap(&ref->tag_key, sl_secret_fill(worker->key.bytes));
    bool single_read = cached_header == NULL && load->first == 0;
    if (cached_header == NULL) {
        SL_TRY(sl_keeper_get(worker->keeper, name, 0,
                             SL_SHARD_HEADER_BYTES + (single_read ? len : 0), request->bytes, err));
        SL_TRY(sl_shard_header_verify(worker->tag_cipher, &id,
                                      (struct sl_view){ request->bytes, SL_SHARD_HEADER_BYTES },
                                      &ret->header, err));
    }
    if (!single_read)
        SL_TRY(sl_keeper_get(worker->keeper, name, sl_shard_leaf_offset(load->first), len,
                             request->bytes + SL_SHARD_HEADER_BYTES, err));
    for (unsigned i = 0; i < load->count; i++) {
        const uint8_t *leaf = request->bytes + SL_SHARD_HEADER_BYTES + (size_t)i * SL_LEAF_BYTES;
        SL_TRY(sl_shard_verify_leaf(worker->tag_cipher, &id, &ret->header, load->first + i,
                                    (struct sl_view){ leaf, sl_shard_leaf_bytes(load->first + i) },
                                    err));
    }
    return SL_OK;
}

static sl_rc read_leaves_from_any_copy(struct sl_reader *reader, struct worker *worker,
                                       const struct leaf_request *request,
                                       const struct reader_shard_header *cached_header,
                                       struct reader_shard_header *ret, struct sl_err *err)
{
    const struct sl_pack_ref *ref = &request->load->pack->ref;
    struct sl_object name;
    sl_rc rc = SL_OK;

    if (cached_header != NULL)
        *ret = *cached_header;
    sl_object_derive_name_wrapped(
        &ref->name_key, SL_OBJECT_SHARD, &reader->args.vault->keepers[request->keeper_index].id,
        ref->number, request->load->shard_numbers[request->keeper_index], ret->attempt, &name);
    do {
        rc = read_and_verify_leaves(worker, request, &name, cached_header, ret, err);
    } while ((rc == SL_E_BROKEN || rc == SL_E_SYSTEM) &&
             sl_keeper_switch_to_next_object_copy(worker->keeper, &name));
    return rc;
}

/* A shard has a different object name for each upload attempt. Tries each name until one gives
 * valid leaves, and otherwise returns the most serious error. */
static sl_rc read_leaves_under_any_shard_name(struct sl_reader *reader, struct worker *worker,
                                              const struct leaf_request *request,
                                              const struct reader_shard_header *cached_header,
                                              struct reader_shard_header *ret, struct sl_err *err)
{
    sl_rc worst = SL_E_MISSING;

    if (cached_header != NULL) {
        worst = read_leaves_from_any_copy(reader, worker, request, cached_header, ret, err);
        /* If the known copy is damaged, continue: a repair may have stored the shard under a later
         * attempt's name. */
        if (worst != SL_E_BROKEN)
            return worst;
    }
    for (ret->attempt = 0; ret->attempt < SL_ATTEMPTS_MAX; ret->attempt++) {
        struct sl_err cause = { 0 };
        sl_rc rc = read_leaves_from_any_copy(reader, worker, request, NULL, ret, &cause);
        if (rc == SL_OK)
            return rc;
        /* A refused name may hold the repaired copy, so an earlier name's damage does not count. */
        if (worst == SL_E_MISSING || sl_copy_state_from_error(rc) == SL_COPY_ALTERED ||
            sl_meaning_is_refusal(&cause.meaning))
            worst = sl_fail_from(err, rc, &cause);
        if (sl_copy_state_from_error(rc) == SL_COPY_UNREACHABLE)
            return worst;
    }
    return worst;
}

static void close_connection(struct worker *worker)
{
    sl_keeper_free(worker->keeper);
    worker->keeper = NULL;
}

static sl_rc ensure_connected(struct sl_reader *reader, struct worker *worker,
                              unsigned keeper_index, struct sl_err *err)
{
    if (worker->tag_cipher == NULL)
        SL_TRY(sl_aead_new(&worker->tag_cipher, err));
    if (worker->key.bytes == NULL)
        SL_TRY(sl_secret_new_zeroed(SL_WRAPPED_KEY_BYTES, &worker->key.bytes, err));
    if (worker->keeper != NULL)
        return SL_OK;
    worker->is_new_connection = true;
    const sl_rc rc = sl_connector_open_keeper(&reader->handle_pool->connector, keeper_index,
                                              &worker->keeper, err);
    /* A failure to connect, such as a rejected login, says nothing about the shard. */
    return rc == SL_OK || rc == SL_E_CANCELLED ||
                   !sl_keeper_is_server_url(reader->args.vault->keepers[keeper_index].url)
               ? rc
               : SL_E_RETRY;
}

/* Retries once on a new connection, because an idle connection may have timed out although the
 * keeper is still up. */
static sl_rc fetch_with_reconnect(struct sl_reader *reader, struct worker *worker,
                                  const struct leaf_request *request,
                                  const struct reader_shard_header *cached_header,
                                  struct reader_shard_header *ret, struct sl_err *err)
{
    for (;;) {
        SL_TRY(ensure_connected(reader, worker, request->keeper_index, err));
        bool is_new_connection = worker->is_new_connection;
        worker->is_new_connection = false;
        sl_rc rc =
            read_leaves_under_any_shard_name(reader, worker, request, cached_header, ret, err);
        if (rc != SL_E_RETRY)
            return rc;
        close_connection(worker);
        if (is_new_connection)
            return rc;
    }
}

static void cache_shard_header(struct reader_pack *p, unsigned keeper_index,
                               const struct reader_shard_header *header)
{
    if (p->shard_headers[keeper_index] != NULL)
        return;
    /* If this allocation fails, the next request fetches the header again. */
    p->shard_headers[keeper_index] = malloc(sizeof *header);
    if (p->shard_headers[keeper_index] != NULL)
        *p->shard_headers[keeper_index] = *header;
}

static void fetch_requested_leaves(struct sl_reader *reader, struct worker *worker,
                                   struct leaf_request *request)
{
    struct leaf_load *load = request->load;
    unsigned keeper_index = request->keeper_index,
             max_connections = reader->args.vault->net.connections;
    struct reader_shard_header header = { 0 };
    struct sl_err cause = { 0 };
    sl_rc rc = SL_E_CANCELLED;

    sl_mutex_lock(reader->mutex);
    while (max_connections > 0 && reader->active_workers >= max_connections && !reader->quit)
        sl_mutex_wait(reader->mutex, 0);
    const struct reader_shard_header *cached_header = load->pack->shard_headers[keeper_index];
    bool wanted = !load->finished && !reader->quit;
    reader->active_workers++;
    sl_mutex_unlock(reader->mutex);
    if (wanted)
        rc = fetch_with_reconnect(reader, worker, request, cached_header, &header, &cause);
    if (rc != SL_OK && sl_copy_state_from_error(rc) == SL_COPY_ALTERED)
        sl_restore_record_damaged_shard(reader->args.journal, &load->pack->ref, keeper_index);
    /* The number of connections is limited, so free this one for another worker. */
    if (max_connections > 0)
        sl_keeper_disconnect(worker->keeper);
    sl_mutex_lock(reader->mutex);
    reader->active_workers--;
    load->pending--;
    load->pending_others -= load->shard_numbers[keeper_index] != load->slice ? 1 : 0;
    if (rc == SL_OK) {
        cache_shard_header(load->pack, keeper_index, &header);
        deliver_fetched_leaves(reader, request);
    } else {
        fail_over(reader, request, rc, &cause);
    }
    free_load_if_done(reader, load);
    if (max_connections > 0)
        sl_mutex_wake_all(reader->mutex);
    sl_mutex_unlock(reader->mutex);
}

static struct leaf_request *wait_for_request(struct request_queue *queue, const bool *quit)
{
    struct leaf_request *request = NULL;

    sl_mutex_lock(queue->mutex);
    while (queue->head == NULL && !__atomic_load_n(quit, __ATOMIC_RELAXED))
        sl_mutex_wait(queue->mutex, 0);
    request = queue->head;
    if (request != NULL)
        queue->head = request->next;
    if (queue->head == NULL)
        queue->tail = &queue->head;
    sl_mutex_unlock(queue->mutex);
    return request;
}

static void run_fetch_worker(void *ctx, size_t number)
{
    struct sl_reader *reader = ctx;
    unsigned keeper_index = (unsigned)(number / READER_WORKERS);
    struct leaf_request *request = NULL;
    struct worker worker = { 0 };

    /* Connect in advance, because connecting to a remote keeper can take a second. */
    if (reader->args.vault->net.connections == 0 && reader->queues[keeper_index].was_reachable)
        (void)!ensure_connected(reader, &worker, keeper_index, NULL);
    while ((request = wait_for_request(&reader->queues[keeper_index], &reader->quit)) != NULL)
        fetch_requested_leaves(reader, &worker, request);
    close_connection(&worker);
    sl_aead_free(worker.tag_cipher);
    sl_secret_free(worker.key.bytes);
}

/* ---- starting and stopping the workers ---- */

static void signal_workers_to_quit(void *ctx)
{
    struct sl_reader *reader = ctx;

    /* Abandon the requests in progress, because no thread needs their results. */
    sl_connector_set_cancelled(&reader->handle_pool->connector, true);
    sl_mutex_lock(reader->mutex);
    __atomic_store_n(&reader->quit, true, __ATOMIC_RELAXED);
    sl_mutex_wake_all(reader->mutex);
    sl_mutex_unlock(reader->mutex);
    for (size_t i = 0; i < reader->args.vault->keeper_count; i++) {
        sl_mutex_lock(reader->queues[i].mutex);
        sl_mutex_wake_all(reader->queues[i].mutex);
        sl_mutex_unlock(reader->queues[i].mutex);
    }
}

sl_rc sl_reader_start_workers(struct sl_reader *reader, struct sl_err *err)
{
    const struct sl_vault *v = reader->args.vault;

    SL_TRY(
        sl_handle_pool_new(reader->args.os, v, SL_TIMEOUT_INTERACTIVE, &reader->handle_pool, err));
    /* Keep trying unreachable keepers, because they may return while the reader is open. */
    reader->handle_pool->connector.retry_unreachable = true;
    for (size_t i = 0; i < v->keeper_count; i++) {
        struct request_queue *queue = &reader->queues[i];
        queue->tail = &queue->head;
        queue->was_reachable = !reader->args.journal->keepers[i].unreachable;
        if (!queue->was_reachable)
            queue->backoff_until_ns =
                sl_reader_now_ns(reader) + KEEPER_BACKOFF_MS * UINT64_C(1000000);
        SL_TRY(sl_mutex_new(&queue->mutex, err));
    }
    return sl_threads_start(READER_WORKERS * v->keeper_count, run_fetch_worker,
                            signal_workers_to_quit, reader, &reader->threads, err);
}

void sl_reader_stop_workers(struct sl_reader *reader)
{
    if (reader->threads != NULL)
        signal_workers_to_quit(reader);
    sl_threads_join(reader->threads);
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_mutex_free(reader->queues[i].mutex);
    sl_handle_pool_free(reader->handle_pool);
    while (reader->spare_count > 0)
        free(reader->spare[--reader->spare_count]);
}
