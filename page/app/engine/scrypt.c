/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs libsodium's scrypt in a worker of its own. WebAssembly's memory never shrinks, so a command
 * would otherwise keep the 256 MiB that unlocked its key for as long as it runs.
 */
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "host.h"

/* It has no pointers, because it is copied to the other worker and back. */
struct scrypt_request {
    uint64_t n;
    uint32_t r, p;
    size_t key_len, salt_len, passphrase_len;
    int result;
    uint8_t data[]; /* the key, the salt and the passphrase */
};

typeof(crypto_pwhash_scryptsalsa208sha256_ll) __real_crypto_pwhash_scryptsalsa208sha256_ll;

EXPORT(page_scrypt) void page_scrypt(struct scrypt_request *request)
{
    const uint8_t *salt = request->data + request->key_len;

    request->result = __real_crypto_pwhash_scryptsalsa208sha256_ll(
        salt + request->salt_len, request->passphrase_len, salt, request->salt_len, request->n,
        request->r, request->p, request->data, request->key_len);
}

int __wrap_crypto_pwhash_scryptsalsa208sha256_ll(const uint8_t *passphrase, size_t passphrase_len,
                                                 const uint8_t *salt, size_t salt_len, uint64_t n,
                                                 uint32_t r, uint32_t p, uint8_t *key,
                                                 size_t key_len)
{
    const size_t size = sizeof(struct scrypt_request) + key_len + salt_len + passphrase_len;
    struct scrypt_request *request = calloc(1, size);

    if (request == NULL)
        return -1;
    *request = (struct scrypt_request){ n, r, p, key_len, salt_len, passphrase_len, -1 };
    memcpy(request->data + key_len, salt, salt_len);
    memcpy(request->data + key_len + salt_len, passphrase, passphrase_len);
    /* If this call fails, the result remains -1. */
    (void)page_call(CALL_SCRYPT, (intptr_t)request, (intptr_t)size, 0, 0, 0);
    const int result = request->result;
    if (result == 0)
        memcpy(key, request->data, key_len);
    sodium_memzero(request, size);
    free(request);
    return result;
}
