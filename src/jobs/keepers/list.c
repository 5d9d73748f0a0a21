/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes each keeper: its settings, its location, and whether it is here.
 */
#include "keepers/list.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "keeper_changes/renamed_folders.h"
#include "transfer/ledger_verified.h"

static sl_rc increment_object_count(void *ctx, const struct sl_object *name, uint64_t bytes,
                                    struct sl_err *err)
{
    uint64_t *count = ctx;

    (void)name;
    (void)bytes;
    (void)err;
    ++*count;
    return SL_OK;
}

/* Writes the URL's scheme (the part before "://"), or "folder" for a plain path. */
static void keeper_kind_from_url(const char *url, char ret[16])
{
    const char *end = strstr(url, "://");

    if (end == NULL || end - url > 15)
        (void)snprintf(ret, 16, "folder");
    else
        (void)snprintf(ret, 16, "%.*s", (int)(end - url), url);
}

void sl_keepers_describe_location(struct sl_keeper *k, struct sl_keeper_line *line,
                                  struct sl_keeper_location *ret)
{
    sl_keeper_get_location(k, ret);
    line->remote = ret->is_remote;
    memcpy(line->disk, ret->disk, sizeof line->disk);
    struct sl_keeper_note note;
    if (sl_keeper_get_status_note(k, &note, NULL) == SL_OK)
        SL_SET_FIRST_LINE(line->note, SL_MESSAGE_AS_ERROR(note.text));
}

static void count_entries(struct sl_keeper *k, struct sl_keeper_line *line)
{
    struct sl_err cause = { 0 };

    const sl_rc rc =
        sl_keeper_list(k, SL_OBJECT_ENTRY, increment_object_count, &line->entries, NULL, &cause);
    /* Write-only credentials cannot list, so an error here is only noted and does not fail the
     * command. */
    if (rc != SL_OK)
        SL_SET_FIRST_LINE(line->trouble, &cause);
    line->unreachable = rc == SL_E_RETRY;
}

void sl_keepers_describe(const struct sl_production *prod, size_t keeper_index,
                         struct sl_keeper_line *ret)
{
    const struct sl_keeper_info *info = &prod->vault->keepers[keeper_index];

    *ret = (struct sl_keeper_line){ .shard = info->shard,
                                    .cancelled =
                                        sl_vault_keeper_is_cancelled(prod->vault, keeper_index),
                                    .lost = sl_vault_keeper_is_lost(prod->vault, keeper_index) };
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", info->alias);
    (void)snprintf(ret->address, sizeof ret->address, "%s", info->url);
    keeper_kind_from_url(info->url, ret->kind);
    sl_keeper_get_label(info->labels, "device", ret->device, sizeof ret->device);
    sl_keeper_get_label(info->labels, "operator", ret->operator_, sizeof ret->operator_);
    sl_keeper_get_label(info->labels, "country", ret->country, sizeof ret->country);
    (void)sl_keeper_kind_lets_account_erase(info->url, &ret->account_empties, NULL);
    ret->verified_at = sl_ledger_keeper_verified_time(prod->home, prod->vault, &info->id);
}

struct inspection {
    struct sl_connector connector;
    bool with_counts;
    struct sl_keeper_line *lines;
    struct sl_keeper_location *locations;
};

static sl_rc survey_keeper(void *ctx, size_t keeper_index, unsigned worker, struct sl_err *err)
{
    struct inspection *inspection = ctx;
    struct sl_keeper_line *line = &inspection->lines[keeper_index];
    SL_AUTO_FREE(keeper) *k = NULL;

    (void)worker;
    SL_TRY(sl_connector_open_keeper(&inspection->connector, keeper_index, &k, err));
    sl_keepers_describe_location(k, line, &inspection->locations[keeper_index]);
    if (inspection->with_counts)
        count_entries(k, line);
    return line->unreachable ? sl_fail_from(err, SL_E_RETRY, SL_MESSAGE_AS_ERROR(line->trouble))
                             : SL_OK;
}

void sl_keepers_inspect_all(struct sl *sl, const struct sl_production *prod, bool with_counts,
                            struct sl_keeper_line ret[SL_KEEPERS_MAX],
                            struct sl_keeper_location locations[SL_KEEPERS_MAX])
{
    struct inspection inspection = { .with_counts = with_counts,
                                     .lines = ret,
                                     .locations = locations };
    const struct sl_connector_query query = { .keepers = UINT32_MAX,
                                              .workers_per_keeper = 1,
                                              .max_threads = prod->vault->net.connections > 0
                                                                 ? prod->vault->net.connections
                                                                 : SL_KEEPERS_MAX,
                                              .query_keeper = survey_keeper,
                                              .ctx = &inspection };
    struct sl_connector_results results;

    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        sl_keepers_describe(prod, i, &ret[i]);
    memset(locations, 0, SL_KEEPERS_MAX * sizeof *locations);
    sl_connector_init(&inspection.connector, sl_context_os(sl), prod->vault,
                      SL_TIMEOUT_INTERACTIVE);
    sl_connector_query_keepers(&inspection.connector, &query, &results);
    sl_connector_clear(&inspection.connector);
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        if (results.rc[i] == SL_OK)
            continue;
        ret[i].unreachable = true;
        SL_SET_FIRST_LINE(ret[i].trouble, &results.cause[i]);
    }
}

void sl_keepers_warn_of_renamed(struct sl *sl, const struct sl_vault *v,
                                const struct sl_keeper_line lines[SL_KEEPERS_MAX])
{
    uint32_t absent = 0;

    for (size_t i = 0; i < v->keeper_count; i++)
        if (lines[i].unreachable && !lines[i].cancelled)
            absent |= UINT32_C(1) << i;
    sl_renamed_folders_warn_on_disks(sl, v, absent);
}
