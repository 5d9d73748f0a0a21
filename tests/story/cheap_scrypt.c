/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A library for LD_PRELOAD, which makes scrypt take a millisecond in tests that are about something
 * else. Headers still name the real cost, and the key still depends on it, but only a process with
 * this library can decrypt such a file.
 *
 *   SCRYPT_LOG=FILE     each call appends its N to this file
 *   SCRYPT_KILL_AT=3    the process is killed in its third call
 */
#include <dlfcn.h>
#include <signal.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

int crypto_pwhash_scryptsalsa208sha256_ll(const uint8_t *passwd, size_t passwdlen,
                                          const uint8_t *salt, size_t saltlen, uint64_t N,
                                          uint32_t r, uint32_t p, uint8_t *buf, size_t buflen)
{
    __typeof__(crypto_pwhash_scryptsalsa208sha256_ll) *real = dlsym(RTLD_NEXT, __func__);
    static long calls;
    const char *path = getenv("SCRYPT_LOG"), *kill_at = getenv("SCRYPT_KILL_AT");
    FILE *log = path != NULL ? fopen(path, "ae") : NULL;

    if (log != NULL) {
        (void)fprintf(log, "%llu\n", (unsigned long long)N);
        (void)fclose(log);
    }
    if (kill_at != NULL && ++calls == strtol(kill_at, NULL, 10))
        (void)raise(SIGKILL);
    return real(passwd, passwdlen, salt, saltlen, 16, r, p + (uint32_t)__builtin_ctzll(N), buf,
                buflen);
}
