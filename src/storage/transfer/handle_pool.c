/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A lock-free pool of open keeper handles, and an estimate of the memory that their connections
 * use.
 */
#include "transfer/handle_pool.h"

#include <stdlib.h>

#include "base/message.h"

sl_rc sl_handle_pool_new(const struct sl_os *os, const struct sl_vault *v,
                         enum sl_timeout_policy policy, struct sl_handle_pool **ret,
                         struct sl_err *err)
{
    struct sl_handle_pool *pool = calloc(1, sizeof *pool);

    SL_TRY(sl_check_alloc(pool, err));
    sl_connector_init(&pool->connector, os, v, policy);
    pool->connector.net.no_keep_alive =
        v->net.connections > 0 && v->net.connections < v->keeper_count;
    *ret = pool;
    return SL_OK;
}

void sl_handle_pool_close_all(struct sl_handle_pool *pool)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        for (size_t n = 0; n < SL_HANDLE_POOL_SIZE; n++)
            sl_keeper_free(__atomic_exchange_n(&pool->idle[i][n], NULL, __ATOMIC_ACQ_REL));
}

void sl_handle_pool_free(struct sl_handle_pool *pool)
{
    if (pool == NULL)
        return;
    sl_handle_pool_close_all(pool);
    sl_connector_clear(&pool->connector);
    free(pool);
}

sl_rc sl_handle_pool_acquire(struct sl_handle_pool *pool, size_t keeper_index,
                             struct sl_keeper **ret, struct sl_err *err)
{
    for (size_t n = 0; n < SL_HANDLE_POOL_SIZE; n++) {
        struct sl_keeper *k =
            __atomic_exchange_n(&pool->idle[keeper_index][n], NULL, __ATOMIC_ACQ_REL);
        if (k == NULL)
            continue;
        *ret = k;
        return SL_OK;
    }
    return sl_connector_open_keeper(&pool->connector, keeper_index, ret, err);
}

void sl_handle_pool_release(struct sl_handle_pool *pool, size_t keeper_index, struct sl_keeper *k)
{
    if (pool->connector.net.connections > 0)
        sl_keeper_disconnect(k);
    for (size_t n = 0; k != NULL && n < SL_HANDLE_POOL_SIZE; n++) {
        struct sl_keeper *none = NULL;
        if (__atomic_compare_exchange_n(&pool->idle[keeper_index][n], &none, k, false,
                                        __ATOMIC_ACQ_REL, __ATOMIC_RELAXED))
            return;
    }
    sl_keeper_free(k);
}

bool sl_handle_pool_has_idle(const struct sl_handle_pool *pool, size_t keeper_index)
{
    return __atomic_load_n(&pool->idle[keeper_index][0], __ATOMIC_RELAXED) != NULL;
}

/* The memory sizes below were measured with /proc/PID/smaps and heaptrack, with keepers of every
 * kind. */
#define LIBRARY_BYTES     (3u << 20)   /* pages of libcurl, libssh and TLS */
#define RESPONSE_BYTES    (512u << 10) /* one keeper's responses and listings */
#define CONNECTION_BYTES  (512u << 10) /* one connection's buffers and TLS state */
#define CERTIFICATE_BYTES (832u << 10) /* Debian's root certificates, once loaded */
#define PROCESS_BYTES     ((2u << 20) + SL_SHARD_BYTES) /* a network process, with one object */
/* The program's memory limits rise by this much for each handle. */
#define ALLOWANCE_BYTES   (6u << 20)

size_t sl_handle_pool_estimate_memory(const struct sl_vault *v, unsigned handles_per_keeper)
{
    size_t bytes = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_keeper_kind *kind = NULL;
        if (!sl_keeper_is_server_url(v->keepers[i].url) ||
            sl_keeper_kind_of(v->keepers[i].url, &kind, NULL) != SL_OK)
            continue;
        const size_t handle =
            PROCESS_BYTES + CONNECTION_BYTES + (kind->loads_system_cas ? CERTIFICATE_BYTES : 0);
        bytes += RESPONSE_BYTES + handles_per_keeper * (handle - ALLOWANCE_BYTES);
    }
    return bytes > 0 ? LIBRARY_BYTES + bytes : 0;
}

void sl_handle_pool_warn_low_memory(const struct sl_vault *v, const struct sl_reporter *reporter)
{
    sl_reporter_warn(
        reporter, NULL,
        _("--low-memory may use more than 64 MiB here: one pack takes %u MiB, and each "
          "of the %zu keepers needs some more"),
        v->need * (SL_SHARD_BYTES >> 20), (size_t)v->keeper_count);
}
