/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The entry token, which any member of a production may hold, and which can only store entries. Its
 * state is in two files next to the invitation: "entry" holds the token's hash, and "entered"
 * counts all the entries that it was ever allowed to store. They are separate files, so that the
 * token can be added to an existing invitation without changing the invitation's format.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/io_error.h"
#include "base/message.h"
#include "keepd/internal.h"

#define HASH_TEXT  SL_HEX_LEN(SL_SHA256_BYTES)
#define COUNT_TEXT 16u /* The count is always stored as 16 hex digits. */

sl_rc sl_keepd_issue_entry_token(struct keepd_root *r, const char *id,
                                 const uint8_t write_token[SL_KEEP_TOKEN_BYTES],
                                 const uint8_t read_token[SL_KEEP_TOKEN_BYTES],
                                 uint8_t token[SL_KEEP_TOKEN_BYTES], struct sl_err *err)
{
    char path[KEEPD_PATH_TEXT], text[HASH_TEXT];
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_view bytes = { (const uint8_t *)text, sizeof text };

    sl_keep_derive_entry_token(write_token, read_token, token);
    sl_sha256_of((struct sl_view){ token, SL_KEEP_TOKEN_BYTES }, hash);
    sl_hex_encode((struct sl_view){ hash, sizeof hash }, text);
    sl_keepd_invitation_path(path, id, "entry");
    return sl_filestore_put_if_absent(r->store, path, &bytes, 1, err);
}

/* Without a valid hash, the entry token stays disabled. A missing count restarts at zero. */
sl_rc sl_keepd_load_entry_token(const struct keepd_root *r, struct keepd_tenant *t,
                                struct sl_err *err)
{
    uint8_t text[HASH_TEXT], count[COUNT_TEXT / 2];
    char path[KEEPD_PATH_TEXT];

    sl_keepd_invitation_path(path, t->id, "entry");
    sl_rc rc = sl_filestore_read_into(r->store, path, text, sizeof text, err);
    if (rc != SL_OK || !sl_hex_decode((struct sl_view){ text, sizeof text }, t->entry_token_hash,
                                      sizeof t->entry_token_hash))
        return sl_only_io_error(rc);
    atomic_store(&t->has_entry_token, true);
    sl_keepd_invitation_path(path, t->id, "entered");
    rc = sl_filestore_read_into(r->store, path, text, COUNT_TEXT, err);
    if (rc != SL_OK || !sl_hex_decode((struct sl_view){ text, COUNT_TEXT }, count, sizeof count))
        return sl_only_io_error(rc);
    for (size_t i = 0; i < sizeof count; i++)
        t->entries_added = t->entries_added << 8 | count[i];
    return SL_OK;
}

unsigned sl_keepd_enable_entry_token(struct sl_keepd *k, struct keepd_tenant *t,
                                     const uint8_t write_token[SL_KEEP_TOKEN_BYTES],
                                     const uint8_t read_token[SL_KEEP_TOKEN_BYTES])
{
    uint8_t token[SL_KEEP_TOKEN_BYTES], hash[SL_SHA256_BYTES];

    sl_sha256_of((struct sl_view){ read_token, SL_KEEP_TOKEN_BYTES }, hash);
    /* The request's body must be the invitation's read token (KEEP-22). */
    if (!sl_constant_time_equal(hash, t->invitation.hash[KEEPD_READ], sizeof hash))
        return 403;
    sl_spinlock_lock(k->os, &k->root_lock);
    sl_rc rc = sl_keepd_issue_entry_token(&k->root, t->id, write_token, read_token, token, NULL);
    sl_sha256_of((struct sl_view){ token, sizeof token }, hash);
    sl_wipe(token, sizeof token);
    if (rc == SL_OK && !atomic_load(&t->has_entry_token)) {
        memcpy(t->entry_token_hash, hash, sizeof t->entry_token_hash);
        atomic_store(&t->has_entry_token, true);
    }
    sl_spinlock_unlock(&k->root_lock);
    return sl_keepd_http_status_counting_errors(k, rc);
}

/* The entry token may use only a fraction of the invitation's quota (KEEP-23). Its count never
 * decreases, which limits the total that a stolen token can store. */
static uint64_t entry_token_quota(const struct keepd_tenant *t)
{
    uint64_t fraction = t->invitation.quota / SL_KEEP_ENTRY_QUOTA_DIVISOR;
    uint64_t max_bytes = t->invitation.quota > 0 && fraction < SL_KEEP_ENTRY_BYTES_MAX
                             ? fraction
                             : SL_KEEP_ENTRY_BYTES_MAX;

    return max_bytes / SL_STORED_ENTRY_BYTES;
}

/* The count is saved durably before the entry is stored, so that a crash cannot make it too small.
 * The quota for footage is not checked: a full keeper must still accept the entries that are needed
 * to unlock the footage. */
bool sl_keepd_reserve_entry_quota(struct sl_keepd *k, struct keepd_tenant *t)
{
    char path[KEEPD_PATH_TEXT], text[COUNT_TEXT + 1];
    struct sl_view bytes = { (const uint8_t *)text, COUNT_TEXT };

    sl_keepd_invitation_path(path, t->id, "entered");
    sl_spinlock_lock(k->os, &k->root_lock);
    (void)snprintf(text, sizeof text, "%016" PRIx64, t->entries_added + 1);
    bool fits = t->entries_added < entry_token_quota(t) &&
                sl_filestore_replace(k->root.store, path, &bytes, 1, NULL) == SL_OK;
    t->entries_added += fits ? 1 : 0;
    sl_spinlock_unlock(&k->root_lock);
    if (!fits)
        return false;
    atomic_fetch_add(&k->used, SL_STORED_ENTRY_BYTES);
    atomic_fetch_add(&t->used, SL_STORED_ENTRY_BYTES);
    atomic_fetch_add(&k->objects, 1);
    atomic_fetch_add(&t->objects, 1);
    return true;
}
