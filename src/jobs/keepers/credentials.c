/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces a keeper's credentials after a password change or a revoked key. The new credentials
 * replace all the old ones, in this home only, and only after the keeper has accepted them.
 */
#include <string.h>

#include "base/message.h"
#include "format/keep_protocol.h"
#include "keeper/credentials.h"
#include "keeper/login_guard.h"
#include "keepers/credentials.h"
#include "members/stale_credentials.h"
#include "production/credentials.h"
#include "transfer/connector.h"

/* ---- Reading new credentials ---- */

/* The token for adding journal entries is issued by the keeper, so a credentials file does not
 * usually have it. In that case the old token is kept. */
static sl_rc preserve_entry_token(const struct sl_secret *old_credentials, struct sl_vault *v,
                                  size_t keeper_index, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *credentials = NULL;
    uint8_t token[SL_KEEP_TOKEN_BYTES];
    struct sl_view token_text;

    if (sl_credentials_get(v->credentials[keeper_index], SL_ACCESS_ENTRY, "entry", &token_text) ||
        !sl_credentials_get(old_credentials, SL_ACCESS_ENTRY, "entry", &token_text) ||
        !sl_keep_token_read(token_text, token))
        return SL_OK;
    sl_rc rc = sl_credentials_with_entry_token(
        v->credentials[keeper_index], (struct sl_view){ token, sizeof token }, &credentials, err);
    sl_wipe(token, sizeof token);
    SL_TRY(rc);
    sl_secret_free(v->credentials[keeper_index]);
    v->credentials[keeper_index] = SL_TAKE(credentials);
    return SL_OK;
}

sl_rc sl_keepers_credentials_replace_from_file(struct sl *sl, struct sl_vault *v,
                                               size_t keeper_index, const char *file, char *url,
                                               size_t capacity, unsigned *affected_roles,
                                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *old_credentials = SL_TAKE(v->credentials[keeper_index]);

    SL_TRY(sl_credentials_load_file(sl, v, keeper_index, file, url, capacity, err));
    SL_TRY(preserve_entry_token(old_credentials, v, keeper_index, err));
    return sl_stale_credentials_find_roles(old_credentials, v->credentials[keeper_index],
                                           affected_roles, err);
}

/* ---- Testing the credentials at the keeper ---- */

static sl_rc stop_at_first_object(void *ctx, const struct sl_object *name, uint64_t bytes,
                                  struct sl_err *err)
{
    (void)name;
    (void)bytes;
    *(bool *)ctx = true;
    return sl_fail(
        err, SL_E_CANCELLED,
        _("stopped listing the keeper's journal: one entry is enough to test the access to it"));
}

/* Tests only what this role needs: a capture machine may be unable to list, and a member or trustee
 * may be unable to write. */
static sl_rc test_access_for_role(const struct sl_vault *v, struct sl_keeper *k, struct sl_err *err)
{
    bool any = false;

    if (v->role != SL_ROLE_CAPTURE) {
        sl_rc rc = sl_keeper_list(k, SL_OBJECT_ENTRY, stop_at_first_object, &any, NULL, err);
        if (rc != SL_OK && !any)
            return rc;
    }
    return v->role == SL_ROLE_CAPTURE || v->role == SL_ROLE_ADMIN
               ? sl_keeper_check_accepts_shard(k, err)
               : SL_OK;
}

sl_rc sl_keepers_credentials_test(struct sl *sl, const struct sl_vault *v, size_t keeper_index,
                                  struct sl_err *err)
{
    const char *alias = v->keepers[keeper_index].alias;
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_err cause = { 0 };
    struct sl_connector connector;

    sl_connector_init(&connector, sl_context_os(sl), v, SL_TIMEOUT_INTERACTIVE);
    /* Try the keeper even if it has already failed with the old credentials. */
    connector.retry_unreachable = true;
    connector.net.login_guard = NULL;
    sl_rc rc = sl_connector_open_keeper(&connector, keeper_index, &k, &cause);
    if (rc == SL_OK)
        rc = test_access_for_role(v, k, &cause);
    /* The keeper is full or has a size limit, which is no fault of the credentials. */
    if (rc == SL_E_SYSTEM && k != NULL) {
        sl_warn(sl, SL_TAG("keeper-refuses", .keeper = alias, .cause = &cause),
                _("keeper '%s' accepts the credentials, but cannot store footage: %s"), alias,
                cause.text);
        rc = SL_OK;
    }
    if (rc == SL_OK) {
        sl_connector_record_reachability(&connector, keeper_index, SL_OK, NULL);
        sl_login_guard_allow_retry(v->net.login_guard);
    }
    /* Free the keeper handle first, because it points into the connector. */
    sl_keeper_free(SL_TAKE(k));
    sl_connector_clear(&connector);
    return rc == SL_OK
               ? SL_OK
               : sl_fail_as(
                     err, rc, SL_TAG("credentials-unchanged", .keeper = alias, .cause = &cause),
                     _("testing keeper '%s' with the new credentials: %s\n"
                       "  nothing was changed: this key folder still has the old credentials"),
                     alias, cause.text);
}

/* ---- Saving the credentials ---- */

/* Other commands may have changed the vault since this one read it. So the vault is loaded again,
 * and only the credentials are changed. */
sl_rc sl_keepers_credentials_save(struct sl *sl, const struct sl_production *prod,
                                  size_t keeper_index, unsigned affected_roles, struct sl_err *err)
{
    const struct sl_secret *credentials = prod->vault->credentials[keeper_index];
    SL_AUTO_FREE(vault) *current = NULL;

    SL_TRY(sl_home_load_vault_no_prompt(prod->home, prod->vault->alias, prod->passphrase, &current,
                                        err));
    for (size_t i = 0; i < current->keeper_count; i++) {
        if (!sl_id_equal(&current->keepers[i].id, &prod->vault->keepers[keeper_index].id))
            continue;
        sl_secret_free(SL_TAKE(current->credentials[i]));
        if (credentials != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(credentials), &current->credentials[i], err));
    }
    /* Record the change before saving, so that a crash cannot hide who needs the new
     * credentials. */
    if (prod->vault->role == SL_ROLE_ADMIN && affected_roles != 0)
        SL_TRY(sl_stale_credentials_note_change(sl, prod, keeper_index, affected_roles, err));
    return sl_home_overwrite_vault(prod->home, current, prod->passphrase, err);
}
