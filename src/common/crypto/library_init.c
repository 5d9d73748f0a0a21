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

static const struct sl_os *random_source;
static struct sl_crypto_algorithms algorithms;

void sl_crypto_abort_unless(bool ok)
{
    if (!ok)
        abort();
}

static const char *random_source_name(void)
{
    return "safelight seam";
}

static void get_random_bytes(void *const to, const size_t count)
{
    sl_crypto_abort_unless(random_source->random(random_source->self, to, count) == 0);
}

static uint32_t get_random_u32(void)
{
    uint32_t number = 0;

    get_random_bytes(&number, sizeof number);
    return number;
}

/* The function table must be static, because libsodium keeps a pointer to it. */
static randombytes_implementation os_randombytes = {
    .implementation_name = random_source_name,
    .random = get_random_u32,
    .buf = get_random_bytes,
};

/* FIPS mode is turned off, because it disables ChaCha20. If a program that embeds Safelight has
 * already initialised libgcrypt, its settings remain, and libgcrypt's keys are then not in our
 * locked memory. */
static sl_rc init_gcrypt(struct sl_err *err)
{
    if (gcry_control(GCRYCTL_ANY_INITIALIZATION_P) != 0) {
        sl_secret_record_mlock_failure();
    } else {
        (void)gcry_control(GCRYCTL_NO_FIPS_MODE);
        sl_crypto_install_allocators();
    }
    if (gcry_check_version("1.10.0") == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise libgcrypt"));
    (void)gcry_control(GCRYCTL_INITIALIZATION_FINISHED);
    return SL_OK;
}

static sl_rc fetch_openssl_algorithms(struct sl_err *err)
{
    if (algorithms.hkdf != NULL)
        return SL_OK;
    /* openssl.cnf is not loaded, so that an attacker who can write it cannot choose our algorithms.
     * The error strings are loaded now: OpenSSL would otherwise load them at its first error, and
     * could fill the memory that is locked for keys. */
    if (OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG | OPENSSL_INIT_LOAD_CRYPTO_STRINGS, NULL) !=
        1)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise OpenSSL"));
    if (algorithms.sha256 == NULL)
        algorithms.sha256 = EVP_MD_fetch(NULL, "SHA2-256", NULL);
    if (algorithms.chacha20_poly1305 == NULL)
        algorithms.chacha20_poly1305 = EVP_CIPHER_fetch(NULL, "ChaCha20-Poly1305", NULL);
    if (algorithms.hmac == NULL) /* HKDF needs it. */
        algorithms.hmac = EVP_MAC_fetch(NULL, "HMAC", NULL);
    if (algorithms.sha256 == NULL || algorithms.chacha20_poly1305 == NULL ||
        algorithms.hmac == NULL)
        return sl_fail(err, SL_E_SYSTEM,
                       _("this machine's OpenSSL lacks SHA-256, HMAC or ChaCha20-Poly1305, which "
                         "Safelight needs for encryption"));
    algorithms.hkdf = EVP_KDF_fetch(NULL, "HKDF", NULL);
    if (algorithms.hkdf == NULL)
        return sl_fail(
            err, SL_E_SYSTEM,
            _("this machine's OpenSSL lacks HKDF, which Safelight needs to derive keys"));
    return SL_OK;
}

sl_rc sl_crypto_init(const struct sl_os *os, struct sl_err *err)
{
    bool first = random_source == NULL;

    random_source = os;
    if (first && randombytes_set_implementation(&os_randombytes) != 0)
        return sl_fail(err, SL_E_SYSTEM, _("cannot set the source of random bytes for libsodium"));
    if (sodium_init() < 0)
        return sl_fail(err, SL_E_SYSTEM, _("cannot initialise libsodium"));
    if (first)
        SL_TRY(init_gcrypt(err));
    return fetch_openssl_algorithms(err);
}

const struct sl_crypto_algorithms *sl_crypto_get_algorithms(void)
{
    assert(algorithms.hkdf != NULL); /* sl_crypto_init() must have been called. */
    return &algorithms;
}
