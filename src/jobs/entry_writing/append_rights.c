/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Obtains tokens for adding entries at append-only keepers, publishes them in the journal
 * (SL_ENTRY_TOKEN), and adopts them from there.
 */
#include "entry_writing/append_rights.h"

#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "format/keep_protocol.h"
#include "keeper/credentials.h"
#include "transfer/handle_pool.h"

#define TOKEN_BODY_MAX ((size_t)128) /* maximum size of a token entry's body, in bytes */

/* Returns whether this kind of keeper issues tokens for adding entries, and the vault has no such
 * token yet. */
static bool needs_entry_token(const struct sl_vault *v, size_t keeper_index)
{
    const struct sl_keeper_kind *kind = NULL;
    struct sl_view credential;

    return sl_keeper_kind_of(v->keepers[keeper_index].url, &kind, NULL) == SL_OK &&
           kind->enable_entry_token != NULL &&
           !sl_credentials_get(v->credentials[keeper_index], SL_ACCESS_ENTRY, "entry", &credential);
}

static sl_rc add_entry_token(struct sl_vault *v, size_t keeper_index, struct sl_view token,
                             struct sl_err *err)
{
    SL_AUTO_FREE(secret) *credentials = NULL;

    SL_TRY(sl_credentials_with_entry_token(v->credentials[keeper_index], token, &credentials, err));
    sl_secret_free(v->credentials[keeper_index]);
    v->credentials[keeper_index] = SL_TAKE(credentials);
    return SL_OK;
}

/* Returns false if the vault has no token for this keeper. The caller wipes `ret`. */
static bool get_entry_token(const struct sl_vault *v, size_t keeper_index,
                            uint8_t ret[SL_KEEP_TOKEN_BYTES])
{
    struct sl_view credential;

    return sl_credentials_get(v->credentials[keeper_index], SL_ACCESS_ENTRY, "entry",
                              &credential) &&
           sl_keep_token_read(credential, ret);
}

bool sl_append_rights_obtain_token(struct sl_vault *v, size_t keeper_index, struct sl_keeper *k)
{
    SL_AUTO_FREE(secret) *token = NULL;

    return needs_entry_token(v, keeper_index) && !k->read_only &&
           sl_keeper_enable_entry_token(k, &token, NULL) == SL_OK &&
           add_entry_token(v, keeper_index, sl_secret_expose(token), NULL) == SL_OK;
}

/* ---- Adopting the keepers' access tokens from the journal ---- */

static sl_rc adopt_token_from_entry(struct sl_vault *v, struct sl_journal *j,
                                    const struct sl_journal_entry *e, bool *changed,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_entry_token_body token_body;

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES);
    SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
    SL_TRY(sl_entry_token_body_read(sl_buf_view(&body), &token_body, err));
    for (size_t i = 0; i < v->keeper_count; i++) {
        /* A token is used only for the keeper that the entry names, and only if that is a keep://
         * keeper (DEED-19). */
        if (!sl_id_equal(&v->keepers[i].id, &token_body.keeper) || !needs_entry_token(v, i))
            continue;
        SL_TRY(add_entry_token(v, i, token_body.token, err));
        *changed = true;
    }
    return SL_OK;
}

static bool any_keeper_needs_token(const struct sl_vault *v)
{
    bool any = false;

    for (size_t i = 0; i < v->keeper_count; i++)
        any |= needs_entry_token(v, i);
    return any;
}

static sl_rc copy_missing_tokens(const struct sl_vault *from, struct sl_vault *to,
                                 struct sl_err *err)
{
    for (size_t i = 0; i < to->keeper_count; i++) {
        uint8_t token[SL_KEEP_TOKEN_BYTES];
        size_t at = 0;
        while (at < from->keeper_count && !sl_id_equal(&from->keepers[at].id, &to->keepers[i].id))
            at++;
        if (at == from->keeper_count || !needs_entry_token(to, i) ||
            !get_entry_token(from, at, token))
            continue;
        sl_rc rc = add_entry_token(to, i, (struct sl_view){ token, sizeof token }, err);
        sl_wipe(token, sizeof token);
        SL_TRY(rc);
    }
    return SL_OK;
}

/* Other commands may have changed the saved vault since this command read it. So the vault is
 * loaded again, and only the tokens are added. */
static void save_tokens_in_home(struct sl *sl, struct sl_production *prod)
{
    SL_AUTO_FREE(vault) *saved = NULL;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_home_load_vault_no_prompt(prod->home, prod->vault->alias, prod->passphrase,
                                            &saved, &cause);
    if (rc == SL_OK)
        rc = copy_missing_tokens(prod->vault, saved, &cause);
    if (rc == SL_OK)
        rc = sl_home_overwrite_vault(prod->home, saved, prod->passphrase, &cause);
    if (rc != SL_OK)
        sl_warn(sl, SL_TAG("key-not-updated", .cause = &cause),
                _("a keeper gave this key folder an access token for writing to its journal, but "
                  "the token cannot be saved: %s"),
                cause.text);
}

sl_rc sl_append_rights_adopt_tokens(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                    bool *changed, struct sl_err *err)
{
    bool any = false;

    for (size_t i = 0; i < j->control.count && any_keeper_needs_token(prod->vault); i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        struct sl_err cause = { 0 };
        if (e->kind != SL_ENTRY_TOKEN || e->trust != SL_TRUST_YES)
            continue;
        sl_rc rc = adopt_token_from_entry(prod->vault, j, e, &any, &cause);
        if (rc == SL_E_SYSTEM)
            return sl_fail_from(err, rc, &cause);
        if (rc != SL_OK)
            sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    }
    if (any)
        save_tokens_in_home(sl, prod);
    *changed |= any;
    return SL_OK;
}

/* ---- Publishing the keepers' access tokens in the journal (administrator only) ---- */

static sl_rc publish_token_entries(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                   uint32_t keeper_mask, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_entry_content entries[SL_KEEPERS_MAX];
    size_t count = 0;

    SL_TRY(sl_secret_new_zeroed(SL_KEEPERS_MAX * TOKEN_BODY_MAX, &buffer, err));
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        struct sl_buf body =
            sl_buf_fixed(sl_secret_fill(buffer) + count * TOKEN_BODY_MAX, TOKEN_BODY_MAX);
        uint8_t token[SL_KEEP_TOKEN_BYTES];
        struct sl_entry_token_body token_body = { prod->vault->keepers[i].id,
                                                  { token, sizeof token } };
        if ((keeper_mask >> i & 1) == 0 || !get_entry_token(prod->vault, i, token))
            continue;
        sl_rc rc = sl_entry_token_body_write(&token_body, &body, err);
        sl_wipe(token, sizeof token);
        SL_TRY(rc);
        entries[count++] =
            (struct sl_entry_content){ .kind = SL_ENTRY_TOKEN, .journal_body = sl_buf_view(&body) };
    }
    return sl_entries_publish(sl, prod, j, entries, count, err);
}

void sl_append_rights_publish_missing(struct sl *sl, struct sl_production *prod,
                                      struct sl_journal *j)
{
    struct sl_err cause = { 0 };
    uint32_t keeper_mask = 0;

    if (prod->vault->role != SL_ROLE_ADMIN || sl_context_is_dry_run(sl))
        return;
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_INTERACTIVE);
    for (size_t i = 0; i < prod->vault->keeper_count; i++)
        if (j->keepers[i].handle != NULL &&
            sl_append_rights_obtain_token(prod->vault, i, j->keepers[i].handle))
            keeper_mask |= 1u << i;
    sl_connector_set_timeout(&j->handle_pool->connector, SL_TIMEOUT_TRANSFER);
    if (keeper_mask == 0)
        return;
    /* Publish the tokens before saving them. If the process is killed in between, the next command
     * only publishes them again. */
    sl_rc rc = publish_token_entries(sl, prod, j, keeper_mask, &cause);
    if (rc == SL_OK || rc == SL_E_RETRY)
        save_tokens_in_home(sl, prod);
    else
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
}
