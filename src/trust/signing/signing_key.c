/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives the key that signs texts. It is not the key in a person's contact file, because anyone
 * with that file could then identify the person from any published signature. The key is derived
 * from the identity, so a restored home signs with the same key.
 */
#include <string.h>

#include "crypto/derive.h"
#include "signing/signers.h"

#define FILMMAKERS_KEY_INFO "safelight/1 voice key"
#define PERSONAL_KEY_INFO   "safelight/1 own voice key"

sl_rc sl_signers_derive_signing_key(const struct sl_age_identity *person, struct sl_view production,
                                    struct sl_sign_key *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *identity = NULL, *seed = NULL;
    /* A trustee's key for a production (VOICE-1) and a personal key (VOICE-7) use different HKDF
     * info strings. */
    const char *info = production.len > 0 ? FILMMAKERS_KEY_INFO : PERSONAL_KEY_INFO;

    SL_TRY(sl_age_identity_copy_secret(person, &identity, err));
    SL_TRY(sl_secret_new_zeroed(SL_SIGN_SEED_BYTES, &seed, err));
    sl_hkdf_sha256(sl_secret_expose(identity), production, sl_view_of(info), sl_secret_fill(seed),
                   SL_SIGN_SEED_BYTES);
    ret->bytes = SL_TAKE(seed);
    return SL_OK;
}
