/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20-Poly1305 front end. Chooses between OpenSSL and libgcrypt.
 */
#include "crypto/aead.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/aead_library.h"
#include "crypto/internal.h"

struct sl_aead {
    const struct sl_aead_library *library;
    void *context;
};

sl_rc sl_aead_new_with_library(const struct sl_aead_library *library, struct sl_aead **ret,
                               struct sl_err *err)
{
    SL_AUTO_FREE(aead) *aead = calloc(1, sizeof *aead);
    SL_LOCKED_ALLOC_SCOPE;

    if (aead != NULL)
        *aead = (struct sl_aead){ library, library->create() };
    if (aead == NULL || aead->context == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a cipher"));
    *ret = SL_TAKE(aead);
    return SL_OK;
}

sl_rc sl_aead_new(struct sl_aead **ret, struct sl_err *err)
{
    return sl_aead_new_with_library(&sl_aead_openssl, ret, err);
}

/* With AVX2, libgcrypt runs ChaCha20 in the vector registers and Poly1305 in the other registers at
 * the same time; OpenSSL runs one after the other. But only OpenSSL uses AVX-512. On an AMD EPYC
 * with AVX2 and data in the CPU cache, libgcrypt takes 0.35 s per GiB, OpenSSL 0.50, Intel's IPsec
 * library 0.63 and libsodium 0.79. For shard tags alone, OpenSSL is the fastest (0.17 s against
 * libgcrypt's 0.32), so they use sl_aead_new(). */
const struct sl_aead_library *sl_aead_library_for_chunks(void)
{
#ifdef __x86_64__
    if (__builtin_cpu_supports("avx2") && !__builtin_cpu_supports("avx512f"))
        return &sl_aead_gcrypt;
#endif
    return &sl_aead_openssl;
}

sl_rc sl_aead_new_for_chunks(struct sl_aead **ret, struct sl_err *err)
{
    return sl_aead_new_with_library(sl_aead_library_for_chunks(), ret, err);
}

void sl_aead_set_key(struct sl_aead *aead, const uint8_t key[SL_AEAD_KEY_BYTES])
{
    SL_LOCKED_ALLOC_SCOPE;
    aead->library->set_key(aead->context, key);
}

void sl_aead_free(struct sl_aead *aead)
{
    if (aead == NULL)
        return;
    aead->library->destroy(aead->context);
    free(aead);
}

void sl_aead_seal(struct sl_aead *aead, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                  struct sl_view aad, const uint8_t *in, size_t len, uint8_t *out,
                  uint8_t tag[SL_AEAD_TAG_BYTES])
{
    sl_crypto_abort_unless(
        aead->library->seal(aead->context, nonce, aad, (struct sl_view){ in, len }, out, tag));
}

bool sl_aead_open(struct sl_aead *aead, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                  struct sl_view aad, const uint8_t *in, size_t len,
                  const uint8_t tag[SL_AEAD_TAG_BYTES], uint8_t *out)
{
    uint8_t expected_tag[SL_AEAD_TAG_BYTES];

    /* The tag is copied first, because the output may overwrite it. */
    memcpy(expected_tag, tag, sizeof expected_tag);
    if (aead->library->open(aead->context, nonce, aad, (struct sl_view){ in, len }, out,
                            expected_tag))
        return true;
    sl_wipe(out, len);
    return false;
}
