/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper test`: finds out what this machine's credentials allow at each keeper, and
 * measures its speed.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "keeper/login_guard.h"
#include "keeper_changes/follow_keepers.h"
#include "keepers/list.h"
#include "open_production/open.h"
#include "production/set_state.h"

#define LATENCY_SAMPLES 5u /* small requests whose median is the latency */
#define TIMED_SHARDS    4u /* complete shards that are read to measure the speed */
/* A short idle timeout, because the user is waiting to learn what is wrong. */
#define TEST_TIMEOUT_MS 10000u

/* A few objects that the keeper already has, for the read tests. */
struct object_sample {
    struct sl_object names[TIMED_SHARDS];
    size_t count;
};

static sl_rc collect_first_object_names(void *ctx, const struct sl_object *name, uint64_t bytes,
                                        struct sl_err *err)
{
    struct object_sample *sample = ctx;

    (void)bytes;
    (void)err;
    if (sample->count < TIMED_SHARDS)
        sample->names[sample->count++] = *name;
    return SL_OK;
}

static int compare_u64(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    return x < y ? -1 : x > y ? 1 : 0;
}

static uint64_t bytes_per_second(uint64_t bytes, uint64_t ns)
{
    return ns > 0 ? (uint64_t)((double)bytes * 1e9 / (double)ns) : 0;
}

/* The latency is the median time of a few small reads. */
static void measure_latency(const struct sl_os *os, struct sl_keeper *k,
                            const struct object_sample *entries, uint8_t *buffer,
                            struct sl_keeper_tested *ret)
{
    uint64_t ns[LATENCY_SAMPLES];

    for (unsigned i = 0; i < LATENCY_SAMPLES; i++) {
        uint64_t start_ns = os->monotonic_ns(os->self);
        if (entries->count == 0 ||
            sl_keeper_get(k, &entries->names[i % entries->count], 0, 4096, buffer, NULL) != SL_OK)
            return;
        ns[i] = os->monotonic_ns(os->self) - start_ns;
    }
    qsort(ns, LATENCY_SAMPLES, sizeof *ns, compare_u64);
    ret->latency_us = ns[LATENCY_SAMPLES / 2] / 1000u;
    ret->timed = true;
}

static void measure_read_speed(const struct sl_os *os, struct sl_keeper *k,
                               const struct object_sample *shards, uint8_t *buffer,
                               struct sl_keeper_tested *ret)
{
    uint64_t bytes = 0, start_ns = os->monotonic_ns(os->self);

    for (size_t i = 0; i < shards->count; i++)
        if (sl_keeper_get(k, &shards->names[i], 0, SL_SHARD_BYTES, buffer, NULL) == SL_OK)
            bytes += SL_SHARD_BYTES;
    ret->read_bytes_s = bytes_per_second(bytes, os->monotonic_ns(os->self) - start_ns);
}

/* Without write access, the read speed is measured with existing shards. Returns false if the
 * keeper cannot store a full-size shard, which a small test write would not reveal. */
static bool measure_speeds(const struct sl_os *os, struct sl_keeper *k,
                           const struct object_sample *shards, uint8_t *buffer,
                           struct sl_keeper_tested *ret)
{
    struct sl_keeper_speed speed = { 0 };
    struct sl_err cause = { 0 };

    sl_rc rc = sl_keeper_measure_speed(k, &speed, &cause);
    if (rc != SL_OK)
        SL_SET_FIRST_LINE(ret->trouble, &cause);
    ret->write_bytes_s = bytes_per_second(SL_SHARD_BYTES, speed.write_ns);
    ret->read_bytes_s = bytes_per_second(SL_SHARD_BYTES, speed.read_ns);
    ret->left = speed.probe_remains;
    if (ret->read_bytes_s == 0)
        measure_read_speed(os, k, shards, buffer, ret);
    /* SL_E_SYSTEM means that the keeper is full, and SL_E_RETRY that the upload was dropped on the
     * way. */
    return rc != SL_E_SYSTEM && rc != SL_E_RETRY;
}

/* Verifies an existing entry by the same rule as the verdict of an offload. A disk may read and
 * write correctly, and still be unable to show that data has left the cache. */
static bool can_verify_stored_entry(struct sl_keeper *k, const struct sl_object *entry,
                                    uint8_t *buffer)
{
    struct sl_aligned_memory scratch = { sl_aligned_alloc(SL_KEEPER_SCRATCH_BYTES),
                                         SL_KEEPER_SCRATCH_BYTES };
    struct sl_view bytes = { buffer, SL_STORED_ENTRY_BYTES };
    enum sl_proof proof = SL_PROOF_NONE;

    sl_rc rc = scratch.at == NULL ? SL_E_SYSTEM
                                  : sl_keeper_get(k, entry, 0, SL_STORED_ENTRY_BYTES, buffer, NULL);
    if (rc == SL_OK)
        rc = sl_keeper_verify(k, entry, &bytes, 1, scratch, &proof, NULL);
    free(scratch.at);
    return rc == SL_OK && sl_proof_is_sufficient(proof);
}

static sl_rc test_open_keeper(const struct sl_os *os, struct sl_keeper *k,
                              struct sl_keeper_tested *ret, struct sl_err *err)
{
    struct object_sample entries = { 0 }, shards = { 0 };
    struct sl_keeper_permissions permissions = { 0 };
    uint8_t *buffer = malloc(SL_SHARD_BYTES);
    struct sl_err cause = { 0 };

    SL_TRY(sl_check_alloc(buffer, err));
    (void)sl_keeper_list(k, SL_OBJECT_ENTRY, collect_first_object_names, &entries, NULL, NULL);
    (void)sl_keeper_list(k, SL_OBJECT_SHARD, collect_first_object_names, &shards, NULL, NULL);
    measure_latency(os, k, &entries, buffer, ret);
    bool accepts_shards = measure_speeds(os, k, &shards, buffer, ret);
    sl_rc rc = sl_keeper_test_permissions(k, &permissions, &cause);
    if (permissions.verify == SL_PERMISSION_YES && entries.count > 0 &&
        !can_verify_stored_entry(k, &entries.names[0], buffer))
        permissions.verify = SL_PERMISSION_NO;
    free(buffer);
    if (rc != SL_OK)
        SL_SET_FIRST_LINE(ret->trouble, &cause);
    if (!accepts_shards && permissions.write == SL_PERMISSION_YES)
        permissions.write = SL_PERMISSION_NO;
    const enum sl_keeper_permission results[6] = { permissions.write,     permissions.read,
                                                   permissions.list,      permissions.verify,
                                                   permissions.overwrite, permissions.remove };
    enum sl_allowed *const fields[6] = { &ret->write,  &ret->read,      &ret->list,
                                         &ret->verify, &ret->overwrite, &ret->remove };
    for (unsigned i = 0; i < 6; i++)
        *fields[i] = results[i] == SL_PERMISSION_YES  ? SL_ALLOWED_YES
                     : results[i] == SL_PERMISSION_NO ? SL_ALLOWED_NO
                                                      : SL_ALLOWED_UNKNOWN;
    ret->empties = ret->overwrite == SL_ALLOWED_YES || ret->remove == SL_ALLOWED_YES;
    struct sl_keeper_note note;
    if (sl_keeper_get_status_note(k, &note, NULL) == SL_OK)
        SL_SET_FIRST_LINE(ret->note, SL_MESSAGE_AS_ERROR(note.text));
    return SL_OK;
}

/* The result table shows only the first line of an error. This prints the advice on its later
 * lines. */
static void warn_access_refused(struct sl *sl, const struct sl_keeper_info *k, const char *reason)
{
    const char *advice = strchr(reason, '\n');

    if (sl_keeper_is_server_url(k->url))
        sl_warn(sl, SL_TAG("keeper-login-failed", .keeper = k->alias),
                _("keeper '%s' refuses access%s%s\n"
                  "  if its password or key was changed: safelight keeper move %s --access FILE"),
                k->alias, advice != NULL ? ":" : "", advice != NULL ? advice : "",
                sl_shell_quoted(k->alias).text);
    else if (advice != NULL)
        sl_warn(sl, SL_TAG("keeper-login-failed", .keeper = k->alias),
                _("keeper '%s' refuses access:%s"), k->alias, advice);
}

static sl_rc test_keeper(struct sl *sl, const struct sl_connector *connector, size_t keeper_index,
                         struct sl_keeper_tested *result, struct sl_err *err)
{
    const struct sl_keeper_info *info = &connector->vault->keepers[keeper_index];
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_err cause = { 0 };

    *result = (struct sl_keeper_tested){ 0 };
    (void)snprintf(result->alias, sizeof result->alias, "%s", info->alias);
    (void)sl_keeper_kind_lets_account_erase(info->url, &result->account_empties, NULL);
    sl_rc rc = sl_connector_open_keeper(connector, keeper_index, &k, &cause);
    result->unreachable = rc != SL_OK;
    if (!result->unreachable)
        return test_open_keeper(connector->os, k, result, err);
    SL_SET_FIRST_LINE(result->trouble, &cause);
    if (rc == SL_E_REFUSED)
        warn_access_refused(sl, info, cause.text);
    return SL_OK;
}

sl_rc sl_test_keepers(struct sl *sl, const struct sl_key_location *at, const char *alias,
                      sl_keeper_each_tested *each, void *ctx, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    struct sl_connector connector;
    bool any_unreachable = false;
    size_t selected = 0;

    SL_TRY(sl_production_open(sl, at, &prod, err));
    sl_login_guard_allow_retry(prod.login_guard);
    if (alias != NULL)
        SL_TRY(sl_keepers_find_by_name(sl, &prod, alias, &selected, err));
    sl_connector_init(&connector, sl_context_os(sl), prod.vault, SL_TIMEOUT_INTERACTIVE);
    connector.retry_unreachable = true;
    if (connector.net.stall_ms > TEST_TIMEOUT_MS)
        connector.net.stall_ms = TEST_TIMEOUT_MS;
    sl_rc rc = SL_OK;
    for (size_t i = 0; rc == SL_OK && i < prod.vault->keeper_count; i++) {
        struct sl_keeper_tested result;
        if (alias != NULL && i != selected)
            continue;
        rc = sl_check_cancelled(sl, err);
        if (rc == SL_OK)
            rc = test_keeper(sl, &connector, i, &result, err);
        if (rc == SL_OK && result.unreachable && alias == NULL &&
            (sl_set_state_resting_disks(prod.vault) >> i & 1) != 0) {
            sl_log(sl, SL_LEVEL_INFO,
                   _("keeper '%s' is not tested: its set of disks is not in use"), result.alias);
            continue;
        }
        if (rc == SL_OK)
            rc = each(ctx, &result, err);
        any_unreachable |=
            rc == SL_OK && result.unreachable && !sl_vault_keeper_is_lost(prod.vault, i);
    }
    sl_connector_clear(&connector);
    SL_TRY(rc);
    return any_unreachable
               ? sl_fail_as(err, SL_E_RETRY, SL_TAG("unreachable"), _("a keeper is unreachable"))
               : SL_OK;
}
