/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Replaces the parts of OpenSSL and libgcrypt that the command needs and page/common/crypto.c
 * lacks: repeated HMAC, and the hashes of MHL manifests. It uses libsodium and libmd.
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
sl_rc sl_crypto_init(const struct sl_os *, struct sl_err *)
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
    crypto_auth_hmacsha256_state keyed_state;
};

sl_rc sl_mac_new(struct sl_mac **ret, struct sl_err *err)
{
    struct sl_mac *mac = calloc(1, sizeof *mac);

    SL_TRY(sl_check_alloc(mac, err));
    *ret = mac;
    return SL_OK;
}

void sl_mac_set_key(struct sl_mac *mac, struct sl_view key)
{
    (void)crypto_auth_hmacsha256_init(&mac->keyed_state, key.at, key.len);
}

void sl_mac_compute(struct sl_mac *mac, struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    crypto_auth_hmacsha256_state state = mac->keyed_state;

    (void)crypto_auth_hmacsha256_update(&state, in.at, in.len);
    (void)crypto_auth_hmacsha256_final(&state, ret);
}

void sl_mac_free(struct sl_mac *mac)
{
    if (mac != NULL)
        sl_wipe(mac, sizeof *mac);
    free(mac);
}

/* ---- hashes with a selectable algorithm ---- */

struct sl_digest {
    enum sl_digest_algorithm algorithm;
    union {
        MD5_CTX md5;
        SHA1_CTX sha1;
        crypto_hash_sha256_state sha256;
        crypto_hash_sha512_state sha512;
    };
};

sl_rc sl_digest_new(enum sl_digest_algorithm algorithm, struct sl_digest **ret, struct sl_err *err)
{
    struct sl_digest *digest = calloc(1, sizeof *digest);

    SL_TRY(sl_check_alloc(digest, err));
    digest->algorithm = algorithm;
    sl_digest_restart(digest);
    *ret = digest;
    return SL_OK;
}

void sl_digest_free(struct sl_digest *digest)
{
    free(digest);
}

void sl_digest_restart(struct sl_digest *digest)
{
    switch (digest->algorithm) {
    case SL_DIGEST_MD5: MD5Init(&digest->md5); break;
    case SL_DIGEST_SHA1: SHA1Init(&digest->sha1); break;
    case SL_DIGEST_SHA256: (void)crypto_hash_sha256_init(&digest->sha256); break;
    case SL_DIGEST_SHA512: (void)crypto_hash_sha512_init(&digest->sha512); break;
    }
}

void sl_digest_update(struct sl_digest *digest, struct sl_view in)
{
    switch (digest->algorithm) {
    case SL_DIGEST_MD5: MD5Update(&digest->md5, in.at, in.len); break;
    case SL_DIGEST_SHA1: SHA1Update(&digest->sha1, in.at, in.len); break;
    case SL_DIGEST_SHA256: (void)crypto_hash_sha256_update(&digest->sha256, in.at, in.len); break;
    case SL_DIGEST_SHA512: (void)crypto_hash_sha512_update(&digest->sha512, in.at, in.len); break;
    }
}

void sl_digest_finish(struct sl_digest *digest, uint8_t ret[SL_DIGEST_BYTES_MAX])
{
    switch (digest->algorithm) {
    case SL_DIGEST_MD5: MD5Final(ret, &digest->md5); break;
    case SL_DIGEST_SHA1: SHA1Final(ret, &digest->sha1); break;
    case SL_DIGEST_SHA256: (void)crypto_hash_sha256_final(&digest->sha256, ret); break;
    case SL_DIGEST_SHA512: (void)crypto_hash_sha512_final(&digest->sha512, ret); break;
    }
}
