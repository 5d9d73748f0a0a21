/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a private key in OpenSSH's form, made short. What comes of it is shorter, and
 * one of the two forms that are read again.
 */
#include <stdlib.h>
#include <string.h>

#include "crypto/rsa.h"
#include "fuzz/fuzz.h"
#include "ssh/internal.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char magic[] = "openssh-key-v1";
    static bool started;
    SL_AUTO_FREE(secret) *key = NULL;

    if (!started && sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    started = true;
    if (sl_ssh_compact_openssh_key((struct sl_view){ data, size }, &key, NULL) != SL_OK)
        return 0;
    struct sl_view short_form = sl_secret_expose(key);
    if (short_form.len >= size ||
        (!sl_rsa_is_compact(short_form) && memcmp(short_form.at, magic, sizeof magic) != 0))
        abort();
    return 0;
}
