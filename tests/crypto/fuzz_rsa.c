/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: the short form of RSA keys, which comes with keepers' words. What is taken is a
 * key in PEM, and that has a short form again.
 */
#include "crypto/rsa.h"

#include "crypto/internal.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static bool started;
    SL_AUTO_FREE(secret) *pem = NULL;
    SL_AUTO_FREE(secret) *again = NULL;

    if (!started)
        sl_crypto_abort_unless(sl_crypto_init(sl_os_real(), NULL) == SL_OK);
    started = true;
    if (sl_rsa_compact_to_pem((struct sl_view){ data, size }, &pem, NULL) != SL_OK)
        return 0;
    struct sl_view text = sl_secret_expose(pem);
    text.len--; /* the NUL */
    if (sl_rsa_compact_from_pem(text, "", &again, NULL) == SL_OK)
        sl_crypto_abort_unless(sl_rsa_is_compact(sl_secret_expose(again)));
    return 0;
}
