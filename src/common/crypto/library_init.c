/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Initialises the crypto libraries. libsodium gets its randomness from the OS abstraction, OpenSSL
 * reads no configuration file and supplies the four algorithms that this module uses, and libgcrypt
 * uses our locked allocator.
 */
#include <assert.h>
#include <gcrypt.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/kdf.h>
#include <sodium.h>
#include <stdlib.h>

#include "base/message.h"
#include "crypto/internal.h"

static const struct sl_os *source;
static struct sl_crypto_parts parts;

void sl_crypto_must(bool done)
{
    if (!done)
        abort();
}

static const char *seam_name(void)
{
    return "safelight seam";
}

static void seam_bytes(void *const to, const size_t count)
{
    sl_crypto_must(source->random(source->self, to, count) == 0);
}

static uint32_t seam_number(void)
{
    uint32_t number = 0;

    seam_bytes(&number, sizeof number);
    return number;
}

/* libsodium keeps the pointer. */
static randombytes_implementation seam = {
    .implementation_name = seam_name,
    .random = seam_number,
    .buf = seam_bytes,
};

/* A system's FIPS mode would take ChaCha20 away. A program that has this library inside, and began
 * libgcrypt itself, keeps it as it is: then its keys are not in our locked memory. */
static sl_rc start_gcrypt(struct sl_err *err)
{
    if (gcry_control(GCRYCTL_ANY_INITIALIZATION_P) != 0) {
        sl_secret_not_locked();
    } else {
        (void)gcry_control(GCRYCTL_NO_FIPS_MODE);
        sl_keying_for_gcrypt();
    }
    if (gcry_check_version("1.10.0") == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise libgcrypt"));
    (void)gcry_control(GCRYCTL_INITIALIZATION_FINISHED);
    return SL_OK;
}

static sl_rc fetch_parts(struct sl_err *err)
{
    if (parts.hkdf != NULL)
        return SL_OK;
    /* No openssl.cnf: whoever can write one must not choose our algorithms. Its sentences are
     * loaded with its first error, and would fill the memory that is locked for keys. */
    if (OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_LOAD_CRYPTO_STRINGS, NULL) !=
        1)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise OpenSSL"));
    if (parts.sha256 == NULL)
        parts.sha256 = EVP_MD_fetch(NULL, "SHA2-256", NULL);
    if (parts.chacha20_poly1305 == NULL)
        parts.chacha20_poly1305 = EVP_CIPHER_fetch(NULL, "ChaCha20-Poly1305", NULL);
    if (parts.hmac == NULL)
        parts.hmac = EVP_MAC_fetch(NULL, "HMAC", NULL);
    if (parts.sha256 == NULL || parts.chacha20_poly1305 == NULL || parts.hmac == NULL)
        return sl_fail(err, SL_E_SYSTEM,
                       _("this machine's OpenSSL lacks SHA-256, HMAC or ChaCha20-Poly1305, which "
                         "Safelight needs for encryption"));
    parts.hkdf = EVP_KDF_fetch(NULL, "HKDF", NULL);
    if (parts.hkdf == NULL)
        return sl_fail(
            err, SL_E_SYSTEM,
            _("this machine's OpenSSL lacks HKDF, which Safelight needs to derive keys"));
    return SL_OK;
}

sl_rc sl_crypto_start(const struct sl_os *os, struct sl_err *err)
{
    bool first = source == NULL;

    source = os;
    if (first && randombytes_set_implementation(&seam) != 0)
        return sl_fail(err, SL_E_SYSTEM, _("cannot set the source of random bytes for libsodium"));
    if (sodium_init() < 0)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise libsodium"));
    if (first)
        SL_TRY(start_gcrypt(err));
    return fetch_parts(err);
}

const struct sl_crypto_parts *sl_crypto_parts(void)
{
    assert(parts.hkdf != NULL); /* sl_crypto_start() comes first */
    return &parts;
}
