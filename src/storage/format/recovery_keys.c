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

#define NAMES_INFO "safelight/1 way back names"
#define SLIP_INFO  "safelight/1 way back slip"

static sl_rc derive(const struct sl_secret *identity, const char *what, uint8_t n, size_t len,
                    struct sl_secret **ret, struct sl_err *err)
{
    uint8_t info[sizeof NAMES_INFO];
    size_t used = strlen(what);

    assert(used < sizeof info && n < SL_WAYS_BACK_MAX);
    (void)snprintf((char *)info, sizeof info, "%s", what);
    info[used] = n; /* in place of the end */
    SL_TRY(sl_secret_blank(len, ret, err));
    sl_hkdf_sha256(sl_secret_expose(identity), (struct sl_view){ 0 },
                   (struct sl_view){ info, used + 1 }, sl_secret_fill(*ret), len);
    return SL_OK;
}

sl_rc sl_way_back_keys(const struct sl_age_identity *person, uint8_t n,
                       struct sl_way_back_keys *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *identity = NULL;

    *ret = (struct sl_way_back_keys){ 0 };
    SL_TRY(sl_age_identity_secret(person, &identity, err));
    SL_TRY(
        derive(identity, NAMES_INFO, n, SL_SESSION_KEY_BYTES, &ret->names.bytes, err)); /* BACK-3 */
    return derive(identity, SLIP_INFO, n, SL_AGE_FILE_KEY_BYTES, &ret->slip.bytes,
                  err); /* BACK-4 */
}

void sl_way_back_keys_clear(struct sl_way_back_keys *k)
{
    sl_secret_free(k->names.bytes);
    sl_secret_free(k->slip.bytes);
    *k = (struct sl_way_back_keys){ 0 };
}
