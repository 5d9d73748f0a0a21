/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a keeper, its received copies, or both, as the command's settings say.
 */
#include "transfer/received_reads.h"

#include <string.h>

#include "base/message.h"
#include "transfer/internal.h"
#include "transfer/parcel_entries.h"

struct sl_received_settings *sl_received_settings_of(const struct sl_vault *v)
{
    return &v->keeper_tracker->received;
}

enum sl_received_use sl_received_copy_read_policy(const struct sl_vault *v)
{
    return v->keeper_tracker != NULL ? v->keeper_tracker->received.use : SL_RECEIVED_NEVER;
}

uint32_t sl_received_keepers_replaced_by_copy(const struct sl_vault *v)
{
    uint32_t keepers = 0;

    for (size_t i = 0; v->keeper_tracker != NULL && i < v->keeper_count; i++)
        if (__atomic_load_n(&v->keeper_tracker->received_states[i].replaced, __ATOMIC_RELAXED))
            keepers |= 1u << i;
    return keepers;
}

uint32_t sl_received_keepers_with_copy_in_use(const struct sl_vault *v)
{
    uint32_t keepers = sl_received_keepers_replaced_by_copy(v);

    for (size_t i = 0; v->keeper_tracker != NULL && i < v->keeper_count; i++)
        if (__atomic_load_n(&v->keeper_tracker->received_states[i].supplemented, __ATOMIC_RELAXED))
            keepers |= 1u << i;
    return keepers;
}

/* *ret stays NULL if the keeper has no received copy. */
static sl_rc open_received_copies(const struct sl_connector *connector, size_t keeper_index,
                                  struct sl_keeper **ret, struct sl_err *err)
{
    const struct sl_received_settings *settings = sl_received_settings_of(connector->vault);
    struct sl_keeper_config config;

    sl_vault_keeper_config(connector->os, connector->vault, keeper_index, &config);
    if (settings->parcels[0] != '\0')
        return sl_parcel_entries_open_as_keeper(connector->os, settings->parcels, config.folder,
                                                ret, err);
    if (settings->use == SL_RECEIVED_ONLY)
        config.keeper_count = 0; /* The connected disks are not searched. */
    return sl_keeper_open_received_copies(&config, &settings->folders, ret, err);
}

/* Opening a server may send nothing, so its first handle asks for an object. An address that failed
 * is not tried again, because every handle would wait for it. */
static sl_rc try_open_original_keeper(const struct sl_connector *connector, size_t keeper_index,
                                      struct sl_keeper **ret, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_keeper_tracker *tracker = connector->vault->keeper_tracker;
    struct received_state *state = &tracker->received_states[keeper_index];
    const char *url = connector->vault->keepers[keeper_index].url;
    struct sl_err cause = { 0 };
    bool unused = false;

    sl_mutex_lock(tracker->mutex);
    const bool tried = strcmp(state->tried_url, url) == 0;
    const bool skip = (tried && state->replaced) || tracker->received.use == SL_RECEIVED_ONLY;
    sl_mutex_unlock(tracker->mutex);
    sl_rc rc = skip ? SL_E_RETRY
                    : sl_connector_open_ignoring_received(connector, keeper_index, &k, &cause);
    if (rc == SL_OK && !tried && sl_keeper_is_server_url(url))
        rc = sl_keeper_has_object(k, &(struct sl_object){ .kind = SL_OBJECT_ENTRY }, &unused,
                                  &cause);
    if (rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    sl_mutex_lock(tracker->mutex);
    memcpy(state->tried_url, url, sizeof state->tried_url);
    __atomic_store_n(&state->replaced, rc != SL_OK, __ATOMIC_RELAXED);
    sl_mutex_unlock(tracker->mutex);
    if (rc == SL_OK)
        *ret = SL_TAKE(k);
    return SL_OK;
}

sl_rc sl_connector_open_keeper(const struct sl_connector *connector, size_t keeper_index,
                               struct sl_keeper **ret, struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *received = NULL;
    SL_AUTO_FREE(keeper) *real = NULL;
    struct sl_keeper_tracker *tracker = connector->vault->keeper_tracker;
    const enum sl_received_use use = sl_received_copy_read_policy(connector->vault);

    if (use != SL_RECEIVED_NEVER && (tracker->received.excluded >> keeper_index & 1) == 0)
        SL_TRY(open_received_copies(connector, keeper_index, &received, err));
    if (received == NULL && use == SL_RECEIVED_ONLY)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                          _("'%s' does not contain this keeper's data"),
                          sl_received_path_display(tracker->received.folders.at[0]).text);
    if (received == NULL)
        return sl_connector_open_ignoring_received(connector, keeper_index, ret, err);
    SL_TRY(try_open_original_keeper(connector, keeper_index, &real, err));
    if (real != NULL && use == SL_RECEIVED_ALWAYS)
        SL_TRY(sl_keeper_set_fallback(real, SL_TAKE(received),
                                      &tracker->received_states[keeper_index].supplemented, err));
    *ret = real != NULL ? SL_TAKE(real) : SL_TAKE(received);
    return SL_OK;
}
