/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives the name key and file key of a recovery record from a person's identity, with
 * HKDF-SHA-256 (docs/format/recovery-record.md).
 */
#include "format/recovery_keys.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "crypto/derive.h"
#include "format/session.h"

#define NAME_KEY_INFO "safelight/1 way back names"
#define FILE_KEY_INFO "safelight/1 way back slip"

static sl_rc derive_key(const struct sl_secret *identity, const char *label, uint8_t n, size_t len,
                        struct sl_secret **ret, struct sl_err *err)
{
    uint8_t info[sizeof NAME_KEY_INFO];
    size_t label_len = strlen(label);

    assert(label_len < sizeof info && n < SL_RECOVERY_RECORDS_MAX);
    (void)snprintf((char *)info, sizeof info, "%s", label);
    info[label_len] = n; /* The record's number replaces the terminating NUL. */
    SL_TRY(sl_secret_new_zeroed(len, ret, err));
    sl_hkdf_sha256(sl_secret_expose(identity), (struct sl_view){ 0 },
                   (struct sl_view){ info, label_len + 1 }, sl_secret_fill(*ret), len);
    return SL_OK;
}

sl_rc sl_recovery_keys_derive(const struct sl_age_identity *person, uint8_t n,
                              struct sl_recovery_keys *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *identity = NULL;

    *ret = (struct sl_recovery_keys){ 0 };
    SL_TRY(sl_age_identity_copy_secret(person, &identity, err));
    /* The name key lets the person find the recovery record at a keeper (BACK-3). */
    SL_TRY(derive_key(identity, NAME_KEY_INFO, n, SL_SESSION_KEY_BYTES, &ret->name_key.bytes, err));
    /* The file key decrypts the recovery record without the journal key (BACK-4). */
    return derive_key(identity, FILE_KEY_INFO, n, SL_AGE_FILE_KEY_BYTES, &ret->file_key.bytes, err);
}

void sl_recovery_keys_clear(struct sl_recovery_keys *k)
{
    sl_secret_free(k->name_key.bytes);
    sl_secret_free(k->file_key.bytes);
    *k = (struct sl_recovery_keys){ 0 };
}
