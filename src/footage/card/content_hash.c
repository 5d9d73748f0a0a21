/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes SHA-256 and XXH128 over the same input, and wipes the content from the hash state and
 * the stack.
 */
#include "card/content_hash.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/xxh128.h"

struct sl_content_hash {
    struct sl_sha256 *sha256;
    XXH3_state_t *xxh; /* allocated separately, because it needs 64-byte alignment */
};

sl_rc sl_content_hash_new(struct sl_content_hash **ret, struct sl_err *err)
{
    SL_AUTO_FREE(content_hash) *h = calloc(1, sizeof *h);

    if (h == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for hashing"));
    h->xxh = XXH3_createState();
    if (h->xxh == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for hashing"));
    SL_TRY(sl_sha256_new(&h->sha256, err));
    sl_content_hash_restart(h);
    *ret = SL_TAKE(h);
    return SL_OK;
}

void sl_content_hash_free(struct sl_content_hash *h)
{
    if (h == NULL)
        return;
    sl_sha256_free(h->sha256);
    if (h->xxh != NULL)
        sl_wipe(h->xxh, sizeof *h->xxh);
    (void)XXH3_freeState(h->xxh);
    free(h);
}

void sl_content_hash_restart(struct sl_content_hash *h)
{
    sl_sha256_restart(h->sha256);
    sl_wipe(h->xxh, sizeof *h->xxh); /* The XXH3 state buffers the last 256 bytes of input. */
    (void)XXH3_128bits_reset(h->xxh);
}

void sl_content_hash_update(struct sl_content_hash *h, struct sl_view in)
{
    sl_sha256_update(h->sha256, in);
    sl_xxh128_update(h->xxh, in);
    sl_wipe_stack();
}

/* XXH3 leaves input on the stack. This function needs its own stack frame, so that the caller's
 * sl_wipe_stack() erases it. */
__attribute__((noinline)) static void get_xxh128_digest(const struct sl_content_hash *h,
                                                        struct sl_content_digest *ret)
{
    XXH128_canonical_t canonical;

    static_assert(sizeof canonical.digest == sizeof ret->xxh128);
    XXH128_canonicalFromHash(&canonical, XXH3_128bits_digest(h->xxh));
    memcpy(ret->xxh128, canonical.digest, sizeof ret->xxh128);
}

void sl_content_hash_digest(const struct sl_content_hash *h, struct sl_content_digest *ret)
{
    sl_sha256_get_digest(h->sha256, ret->sha256);
    get_xxh128_digest(h, ret);
    sl_wipe_stack();
}
