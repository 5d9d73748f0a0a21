/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Connects to a production's keepers with timeouts and cancellation. A keeper that stays silent for
 * a whole timeout counts as unreachable for the rest of the command. A server that accepts
 * connections and never responds therefore costs one timeout, however many operations use it.
 */
#pragma once

#include "base/own.h"
#include "base/reporter.h"
#include "home/home.h"
#include "keeper/keeper.h"

/* Timeout policies, from longest to shortest:
 *   - TRANSFER: a transfer is in progress, on a connection that may be down for minutes.
 *   - INTERACTIVE: the user is waiting; one attempt, with at most SL_INTERACTIVE_MS of silence.
 *   - SKIP_SLOW: once enough keepers have responded, a much slower one is not waited for. */
enum sl_timeout_policy {
    SL_TIMEOUT_TRANSFER,
    SL_TIMEOUT_INTERACTIVE,
    SL_TIMEOUT_SKIP_SLOW,
};
#define SL_INTERACTIVE_MS 10000u
#define SL_LATE_MS        2000u /* a keeper is late after this time, if it is also ... */
#define SL_LATE_FACTOR    3u    /* ... this many times slower than the slowest of the others */

/* Remembers which keepers were unreachable during one command. The vault points to it; if that
 * pointer is NULL, nothing is remembered. Thread-safe. */
struct sl_keeper_tracker;
sl_rc sl_keeper_tracker_new(struct sl_keeper_tracker **ret, struct sl_err *err);
void sl_keeper_tracker_free(struct sl_keeper_tracker *tracker);
SL_OWNED(keeper_tracker)
/* For disks that the user has plugged in since. Bit i stands for keeper i. */
void sl_keeper_tracker_forget_outages(struct sl_keeper_tracker *tracker, uint32_t keepers);

/* The settings for connecting to keepers. A connector must not move, and must outlive every handle
 * opened through it. */
struct sl_connector {
    const struct sl_os *os;
    const struct sl_vault *vault;
    enum sl_timeout_policy policy;
    /* the vault's settings, with this timeout and our own cancellation callback */
    struct sl_net_settings net;
    const struct sl_reporter *reporter; /* can also cancel; NULL: none */
    bool retry_unreachable;             /* also try keepers that were unreachable in this command */
    bool cancelled;                     /* atomic */
};

void sl_connector_init(struct sl_connector *connector, const struct sl_os *os,
                       const struct sl_vault *v, enum sl_timeout_policy policy);
/* Wipes the connector, because the network proxy may have a password. */
void sl_connector_clear(struct sl_connector *connector);
/* Changes the timeout policy, for open handles too. No handle may be in use during the call. */
void sl_connector_set_timeout(struct sl_connector *connector, enum sl_timeout_policy policy);
/* While `cancelled` is set, every wait on these handles is cancelled. Thread-safe. */
void sl_connector_set_cancelled(struct sl_connector *connector, bool cancelled);

/* Opens one of the vault's keepers, like sl_keeper_open(). Also returns SL_E_RETRY if the keeper
 * was already unreachable in this command with at least the current timeout. The caller owns
 * *ret. */
sl_rc sl_connector_open_keeper(const struct sl_connector *connector, size_t keeper_index,
                               struct sl_keeper **ret, struct sl_err *err);
/* Tests whether the keeper accepts a whole shard (sl_keeper_check_accepts_shard()), with
 * SL_TIMEOUT_INTERACTIVE. */
sl_rc sl_connector_test_upload(const struct sl_os *os, const struct sl_vault *v,
                               size_t keeper_index, struct sl_err *err);
/* Records the result of a request to a keeper. SL_E_RETRY marks it unreachable; any other result
 * clears the mark. */
void sl_connector_record_reachability(const struct sl_connector *connector, size_t keeper_index,
                                      sl_rc rc, const struct sl_err *cause);
/* Like sl_connector_record_reachability(), for a caller that knows the duration. The other two
 * functions report whether a keeper timed out: accepting a connection without responding costs a
 * full timeout, unlike refusing it. */
void sl_connector_record_timed_reachability(const struct sl_connector *connector,
                                            size_t keeper_index, uint64_t ns, sl_rc rc,
                                            const struct sl_err *cause);
bool sl_connector_counts_as_timeout(const struct sl_connector *connector, uint64_t ns);
bool sl_connector_keeper_timed_out(const struct sl_connector *connector, size_t keeper_index);

/* ---- all keepers in parallel ---- */

typedef sl_rc sl_connector_query_fn(void *ctx, size_t keeper_index, unsigned worker_index,
                                    struct sl_err *err);
struct sl_connector_query {
    uint32_t keepers; /* bit i: keeper i of the vault */
    /* workers per keeper; only the first one's result counts, the others may connect too */
    unsigned workers_per_keeper;
    size_t max_threads; /* most workers in total; 1: only this thread, in order */
    sl_connector_query_fn *query_keeper;
    void *ctx;
};
struct sl_connector_results {
    sl_rc rc[SL_KEEPERS_MAX]; /* SL_OK for keepers that were not asked */
    struct sl_err cause[SL_KEEPERS_MAX];
};
/* Runs the query for each keeper, and waits according to the connector's timeout policy. A keeper
 * that did not respond gets SL_E_RETRY. */
void sl_connector_query_keepers(struct sl_connector *connector,
                                const struct sl_connector_query *query,
                                struct sl_connector_results *ret);
