/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a small encrypted file, which is decrypted in memory. The reader for
 * secrets and the reader for other data agree, and a refused file releases nothing.
 */
#include <string.h>

#include "crypto/age.h"
#include "crypto/internal.h"
#include "fuzz/fuzz.h"

#define WORK_MAX 10u /* a higher work factor would take seconds for each input */

static struct sl_age_identity *identity;

static void start(void)
{
    /* The corpus is encrypted to this identity. */
    static const char text[] =
        "AGE-SECRET-KEY-1EGTZVFFV20835NWYV6270LXYVK2VKNX2MMDKWYKLMGR48UAWX40Q2P2LM0";

    sl_crypto_abort_unless(sl_crypto_init(sl_os_real(), NULL) == SL_OK);
    sl_crypto_abort_unless(sl_age_identity_parse(sl_view_of(text), &identity, NULL) == SL_OK);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sl_view in = { data, size };
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(size);
    SL_AUTO_FREE(secret) *secret = NULL;
    SL_AUTO_FREE(secret) *by_passphrase = NULL;

    if (identity == NULL)
        start();
    if (sl_age_decrypt(in, &identity, 1, &plain, NULL) != SL_OK)
        sl_crypto_abort_unless(plain.len == 0);
    if (sl_age_decrypt_to_secret(in, &identity, 1, &secret, NULL) == SL_OK)
        sl_crypto_abort_unless(sl_secret_expose(secret).len == plain.len &&
                               memcmp(sl_secret_expose(secret).at, plain.at, plain.len) == 0);
    else
        sl_crypto_abort_unless(secret == NULL && plain.len == 0);
    if (sl_age_decrypt_with_passphrase(in, sl_view_of("password"), WORK_MAX, &by_passphrase,
                                       NULL) != SL_OK)
        sl_crypto_abort_unless(by_passphrase == NULL);
    return 0;
}
