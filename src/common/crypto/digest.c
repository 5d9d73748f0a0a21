/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * MD5, SHA-1 and SHA-2 using OpenSSL.
 */
#include "crypto/digest.h"

#include <assert.h>
#include <openssl/evp.h>
#include <stdlib.h>

#include "base/message.h"
#include "crypto/internal.h"

static const char *const OPENSSL_NAMES[] = { [SL_DIGEST_MD5] = "MD5",
                                             [SL_DIGEST_SHA1] = "SHA1",
                                             [SL_DIGEST_SHA256] = "SHA2-256",
                                             [SL_DIGEST_SHA512] = "SHA2-512" };

struct sl_digest {
    EVP_MD *md;
    EVP_MD_CTX *running;
};

sl_rc sl_digest_new(enum sl_digest_algorithm algorithm, struct sl_digest **ret, struct sl_err *err)
{
    SL_AUTO_FREE(digest) *d = calloc(1, sizeof *d);

    if (d == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot start a hash"));
    d->md = EVP_MD_fetch(NULL, OPENSSL_NAMES[algorithm], NULL);
    if (d->md == NULL)
        return sl_fail(
            err, SL_E_SYSTEM,
            _("a checksum manifest (MHL) uses %s, which OpenSSL on this machine does not support"),
            OPENSSL_NAMES[algorithm]);
    d->running = EVP_MD_CTX_new();
    if (d->running == NULL || EVP_DigestInit_ex2(d->running, d->md, NULL) != 1)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot start a hash"));
    *ret = SL_TAKE(d);
    return SL_OK;
}

void sl_digest_free(struct sl_digest *d)
{
    if (d == NULL)
        return;
    EVP_MD_CTX_free(d->running);
    EVP_MD_free(d->md);
    free(d);
}

void sl_digest_restart(struct sl_digest *d)
{
    sl_crypto_abort_unless(EVP_DigestInit_ex2(d->running, d->md, NULL) == 1);
}

void sl_digest_update(struct sl_digest *d, struct sl_view in)
{
    if (in.len > 0)
        sl_crypto_abort_unless(EVP_DigestUpdate(d->running, in.at, in.len) == 1);
}

void sl_digest_finish(struct sl_digest *d, uint8_t ret[SL_DIGEST_BYTES_MAX])
{
    static_assert(EVP_MAX_MD_SIZE <= SL_DIGEST_BYTES_MAX);
    sl_crypto_abort_unless(EVP_DigestFinal_ex(d->running, ret, NULL) == 1);
}
