/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes any set of the MHL digests (C4, MD5, SHA-1, SHA-256 and the XXH family) in one pass.
 */
#include "card/digests.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/xxh128.h"
#include "crypto/secret.h"

struct sl_digest_set {
    unsigned kinds;
    /* states for the kinds in CRYPTO, created on first use */
    struct sl_digest *crypto[SL_HASH_COUNT];
    XXH3_state_t *xxh128, *xxh3; /* allocated separately, because they need 64-byte alignment */
    XXH64_state_t xxh64;
    XXH32_state_t xxh32;
};

static const struct {
    enum sl_digest_kind kind;
    enum sl_digest_algorithm algorithm;
} CRYPTO[] = {
    { SL_HASH_C4, SL_DIGEST_SHA512 },
    { SL_HASH_MD5, SL_DIGEST_MD5 },
    { SL_HASH_SHA1, SL_DIGEST_SHA1 },
    { SL_HASH_SHA256, SL_DIGEST_SHA256 },
};
#define CRYPTO_COUNT (sizeof CRYPTO / sizeof CRYPTO[0])

unsigned sl_digest_kind_bytes(enum sl_digest_kind kind)
{
    static const unsigned bytes[SL_HASH_COUNT] = { 64, 16, 20, 16, 8, 8, 4, 32 };

    return bytes[kind];
}

sl_rc sl_digest_set_new(struct sl_digest_set **ret, struct sl_err *err)
{
    SL_AUTO_FREE(digest_set) *s = calloc(1, sizeof *s);

    if (s == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for hashing"));
    s->xxh128 = XXH3_createState();
    s->xxh3 = XXH3_createState();
    if (s->xxh128 == NULL || s->xxh3 == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for hashing"));
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_digest_set_free(struct sl_digest_set *s)
{
    if (s == NULL)
        return;
    for (int i = 0; i < SL_HASH_COUNT; i++)
        sl_digest_free(s->crypto[i]);
    if (s->xxh128 != NULL) /* The XXH3 states buffer the last 256 bytes of input. */
        sl_wipe(s->xxh128, sizeof *s->xxh128);
    if (s->xxh3 != NULL)
        sl_wipe(s->xxh3, sizeof *s->xxh3);
    (void)XXH3_freeState(s->xxh128);
    (void)XXH3_freeState(s->xxh3);
    sl_wipe(&s->xxh64, sizeof s->xxh64);
    sl_wipe(&s->xxh32, sizeof s->xxh32);
    free(s);
}

static bool is_enabled(const struct sl_digest_set *s, enum sl_digest_kind kind)
{
    return (s->kinds & SL_HASH_BIT(kind)) != 0;
}

sl_rc sl_digest_set_start(struct sl_digest_set *s, unsigned kinds, struct sl_err *err)
{
    s->kinds = 0;
    for (size_t i = 0; i < CRYPTO_COUNT; i++) {
        struct sl_digest **digest = &s->crypto[CRYPTO[i].kind];
        if ((kinds & SL_HASH_BIT(CRYPTO[i].kind)) == 0)
            continue;
        if (*digest == NULL)
            SL_TRY(sl_digest_new(CRYPTO[i].algorithm, digest, err));
        else
            sl_digest_restart(*digest);
    }
    s->kinds = kinds & SL_HASH_ALL;
    if (is_enabled(s, SL_HASH_XXH128))
        (void)XXH3_128bits_reset(s->xxh128);
    if (is_enabled(s, SL_HASH_XXH3))
        (void)XXH3_64bits_reset(s->xxh3);
    if (is_enabled(s, SL_HASH_XXH64))
        (void)XXH64_reset(&s->xxh64, 0);
    if (is_enabled(s, SL_HASH_XXH32))
        (void)XXH32_reset(&s->xxh32, 0);
    return SL_OK;
}

void sl_digest_set_update(struct sl_digest_set *s, struct sl_view in)
{
    if (in.len == 0 || s->kinds == 0)
        return;
    for (size_t i = 0; i < CRYPTO_COUNT; i++) {
        if (is_enabled(s, CRYPTO[i].kind))
            sl_digest_update(s->crypto[CRYPTO[i].kind], in);
    }
    if (is_enabled(s, SL_HASH_XXH128))
        sl_xxh128_update(s->xxh128, in);
    if (is_enabled(s, SL_HASH_XXH3))
        (void)XXH3_64bits_update(s->xxh3, in.at, in.len);
    if (is_enabled(s, SL_HASH_XXH64))
        (void)XXH64_update(&s->xxh64, in.at, in.len);
    if (is_enabled(s, SL_HASH_XXH32))
        (void)XXH32_update(&s->xxh32, in.at, in.len);
    sl_wipe_stack();
}

/* XXH3 copies the last bytes of a clip to the stack. This function needs its own stack frame,
 * because sl_wipe_stack() erases only the stack below its caller's frame. */
__attribute__((noinline)) static void finish_xxh_digests(const struct sl_digest_set *s,
                                                         struct sl_digests *ret)
{
    XXH128_canonical_t c128;
    XXH64_canonical_t c64;
    XXH32_canonical_t c32;

    if (is_enabled(s, SL_HASH_XXH128)) {
        XXH128_canonicalFromHash(&c128, XXH3_128bits_digest(s->xxh128));
        memcpy(ret->at[SL_HASH_XXH128], c128.digest, sizeof c128.digest);
    }
    if (is_enabled(s, SL_HASH_XXH3)) {
        XXH64_canonicalFromHash(&c64, XXH3_64bits_digest(s->xxh3));
        memcpy(ret->at[SL_HASH_XXH3], c64.digest, sizeof c64.digest);
    }
    if (is_enabled(s, SL_HASH_XXH64)) {
        XXH64_canonicalFromHash(&c64, XXH64_digest(&s->xxh64));
        memcpy(ret->at[SL_HASH_XXH64], c64.digest, sizeof c64.digest);
    }
    if (is_enabled(s, SL_HASH_XXH32)) {
        XXH32_canonicalFromHash(&c32, XXH32_digest(&s->xxh32));
        memcpy(ret->at[SL_HASH_XXH32], c32.digest, sizeof c32.digest);
    }
}

void sl_digest_set_finish(struct sl_digest_set *s, struct sl_digests *ret)
{
    ret->present = s->kinds;
    for (size_t i = 0; i < CRYPTO_COUNT; i++) {
        if (is_enabled(s, CRYPTO[i].kind))
            sl_digest_finish(s->crypto[CRYPTO[i].kind], ret->at[CRYPTO[i].kind]);
    }
    finish_xxh_digests(s, ret);
    sl_wipe_stack();
    s->kinds = 0;
}

sl_rc sl_digest_xxh128_of_pieces(const struct sl_view *pieces, size_t count, uint8_t ret[16],
                                 struct sl_err *err)
{
    SL_AUTO_FREE(digest_set) *set = NULL;
    struct sl_digests d;

    SL_TRY(sl_digest_set_new(&set, err));
    assert(set != NULL);
    SL_TRY(sl_digest_set_start(set, SL_HASH_BIT(SL_HASH_XXH128), err));
    for (size_t i = 0; i < count; i++)
        sl_digest_set_update(set, pieces[i]);
    sl_digest_set_finish(set, &d);
    memcpy(ret, d.at[SL_HASH_XXH128], sl_digest_kind_bytes(SL_HASH_XXH128));
    return SL_OK;
}
