/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the command needs of OpenSSL and libgcrypt beyond page/common/crypto.c: repeated HMAC from
 * libsodium, and the hashes of MHL manifests from libsodium and libmd.
 */
#include <md5.h>
#include <sha1.h>
#include <sodium.h>
#include <stdlib.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/digest.h"
#include "crypto/internal.h"

/* libsodium's portable code needs no initialisation, and randombytes_buf() is our own. */
sl_rc sl_crypto_start(const struct sl_os *, struct sl_err *)
{
    return SL_OK;
}

uint32_t randombytes_random(void)
{
    uint32_t number = 0;

    randombytes_buf(&number, sizeof number);
    return number;
}

/* ---- HMAC with one key for many messages ---- */

struct sl_mac {
    crypto_auth_hmacsha256_state keyed;
};

sl_rc sl_mac_new(struct sl_mac **ret, struct sl_err *err)
{
    struct sl_mac *m = calloc(1, sizeof *m);

    SL_TRY(sl_have(m, err));
    *ret = m;
    return SL_OK;
}

void sl_mac_take(struct sl_mac *m, struct sl_view key)
{
    (void)crypto_auth_hmacsha256_init(&m->keyed, key.at, key.len);
}

void sl_mac_of(struct sl_mac *m, struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    crypto_auth_hmacsha256_state state = m->keyed;

    (void)crypto_auth_hmacsha256_update(&state, in.at, in.len);
    (void)crypto_auth_hmacsha256_final(&state, ret);
}

void sl_mac_free(struct sl_mac *m)
{
    if (m != NULL)
        sl_wipe(m, sizeof *m);
    free(m);
}

/* ---- hashes by name ---- */

struct sl_digest {
    enum sl_digest_name name;
    union {
        MD5_CTX md5;
        SHA1_CTX sha1;
        crypto_hash_sha256_state sha256;
        crypto_hash_sha512_state sha512;
    };
};

sl_rc sl_digest_new(enum sl_digest_name name, struct sl_digest **ret, struct sl_err *err)
{
    struct sl_digest *d = calloc(1, sizeof *d);

    SL_TRY(sl_have(d, err));
    d->name = name;
    sl_digest_restart(d);
    *ret = d;
    return SL_OK;
}

void sl_digest_free(struct sl_digest *d)
{
    free(d);
}

void sl_digest_restart(struct sl_digest *d)
{
    switch (d->name) {
    case SL_DIGEST_MD5: MD5Init(&d->md5); break;
    case SL_DIGEST_SHA1: SHA1Init(&d->sha1); break;
    case SL_DIGEST_SHA256: (void)crypto_hash_sha256_init(&d->sha256); break;
    case SL_DIGEST_SHA512: (void)crypto_hash_sha512_init(&d->sha512); break;
    }
}

void sl_digest_put(struct sl_digest *d, struct sl_view in)
{
    switch (d->name) {
    case SL_DIGEST_MD5: MD5Update(&d->md5, in.at, in.len); break;
    case SL_DIGEST_SHA1: SHA1Update(&d->sha1, in.at, in.len); break;
    case SL_DIGEST_SHA256: (void)crypto_hash_sha256_update(&d->sha256, in.at, in.len); break;
    case SL_DIGEST_SHA512: (void)crypto_hash_sha512_update(&d->sha512, in.at, in.len); break;
    }
}

void sl_digest_end(struct sl_digest *d, uint8_t ret[SL_DIGEST_BYTES_MAX])
{
    switch (d->name) {
    case SL_DIGEST_MD5: MD5Final(ret, &d->md5); break;
    case SL_DIGEST_SHA1: SHA1Final(ret, &d->sha1); break;
    case SL_DIGEST_SHA256: (void)crypto_hash_sha256_final(&d->sha256, ret); break;
    case SL_DIGEST_SHA512: (void)crypto_hash_sha512_final(&d->sha512, ret); break;
    }
}
