/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Allocates secrets in libsodium's guarded memory, wipes memory, and generates random bytes.
 */
#include "crypto/secret.h"

#include <assert.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/internal.h"

#define CACHED_PER_LENGTH 4u

static atomic_bool mlock_failed;

/* A guarded allocation costs ten system calls. Each decrypted age file needs one for its key and
 * one for a chunk, and each roll that is read needs one for its session's key. A few freed secrets
 * of these lengths are therefore kept for reuse: wiped, but still guarded and locked. */
static const size_t CACHED_LENGTHS[] = { SL_AGE_FILE_KEY_BYTES, SL_AGE_CHUNK_BYTES,
                                         SL_AEAD_KEY_BYTES };
#define LENGTH_COUNT (sizeof CACHED_LENGTHS / sizeof *CACHED_LENGTHS)
static _Atomic(struct sl_secret *) allocation_cache[LENGTH_COUNT][CACHED_PER_LENGTH];

static _Atomic(struct sl_secret *) *cache_slots_for_length(size_t len)
{
    for (size_t i = 0; i < LENGTH_COUNT; i++)
        if (CACHED_LENGTHS[i] == len)
            return allocation_cache[i];
    return NULL;
}

static struct sl_secret *reuse_cached_allocation(size_t len)
{
    _Atomic(struct sl_secret *) *slots = cache_slots_for_length(len);
    struct sl_secret *s = NULL;

    for (size_t i = 0; slots != NULL && s == NULL && i < CACHED_PER_LENGTH; i++)
        s = atomic_exchange(&slots[i], NULL);
    return s;
}

static bool recycle_allocation(struct sl_secret *s)
{
    _Atomic(struct sl_secret *) *slots = cache_slots_for_length(s->len);
    bool cached = false;

    if (slots != NULL)
        sl_wipe(s->at, s->len);
    for (size_t i = 0; slots != NULL && !cached && i < CACHED_PER_LENGTH; i++) {
        struct sl_secret *expected = NULL;
        cached = atomic_compare_exchange_strong(&slots[i], &expected, s);
    }
    return cached;
}

void sl_random_bytes(void *to, size_t count)
{
    randombytes_buf(to, count);
}

sl_rc sl_secret_new_zeroed(size_t len, struct sl_secret **ret, struct sl_err *err)
{
    assert(len >= 1 && len <= SL_SECRET_BYTES_MAX);
    SL_AUTO_FREE(secret) *s = reuse_cached_allocation(len);

    if (s != NULL) {
        *ret = SL_TAKE(s);
        return SL_OK;
    }
    s = calloc(1, sizeof *s);
    if (s != NULL)
        s->at = sodium_malloc(len);
    if (s == NULL || s->at == NULL)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
            _("out of locked memory: cannot allocate %zu bytes for a key or passphrase"), len);
    /* sodium_malloc() silently ignores a failure to lock the memory, so it is locked again here. */
    if (sodium_mlock(s->at, len) != 0)
        atomic_store(&mlock_failed, true);
    s->len = len;
    memset(s->at, 0, len); /* libsodium fills new memory with 0xdb. */
    *ret = SL_TAKE(s);
    return SL_OK;
}

sl_rc sl_secret_new_random(size_t len, struct sl_secret **ret, struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(len, ret, err));
    sl_random_bytes((*ret)->at, len);
    return SL_OK;
}

sl_rc sl_secret_copy(struct sl_view from, struct sl_secret **ret, struct sl_err *err)
{
    SL_TRY(sl_secret_new_zeroed(from.len, ret, err));
    memcpy((*ret)->at, from.at, from.len);
    return SL_OK;
}

void sl_secret_record_mlock_failure(void)
{
    atomic_store(&mlock_failed, true);
}

bool sl_secret_memory_is_locked(void)
{
    return !atomic_load(&mlock_failed);
}

void sl_secret_free(struct sl_secret *s)
{
    if (s == NULL || (s->at != NULL && recycle_allocation(s)))
        return;
    sodium_free(s->at); /* sodium_free() wipes the memory, and accepts NULL. */
    free(s);
}

bool sl_secret_equal(const struct sl_secret *a, const struct sl_secret *b)
{
    return a->len == b->len && sodium_memcmp(a->at, b->at, a->len) == 0;
}

struct sl_view sl_secret_expose(const struct sl_secret *s)
{
    return (struct sl_view){ .at = s->at, .len = s->len };
}

/* Returns a pointer through which callers both write and read the secret's bytes. */
uint8_t *sl_secret_fill(struct sl_secret *s)
{
    return s->at;
}

size_t sl_secret_encode_base64(struct sl_view in, uint8_t *to, size_t capacity)
{
    (void)sodium_bin2base64((char *)to, capacity, in.at, in.len, sodium_base64_VARIANT_ORIGINAL);
    return strlen((const char *)to);
}

sl_rc sl_secret_from_base64(struct sl_view text, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    size_t decoded = 0;

    if (text.len == 0 || text.len / 4 * 3 + 3 > SL_SECRET_BYTES_MAX)
        return sl_fail(err, SL_E_USAGE, _("the key is damaged: its text is not valid base64"));
    SL_TRY(sl_secret_new_zeroed(text.len / 4 * 3 + 3, &buffer, err));
    if (sodium_base642bin(buffer->at, buffer->len, (const char *)text.at, text.len, NULL, &decoded,
                          NULL, sodium_base64_VARIANT_ORIGINAL) != 0 ||
        decoded == 0)
        return sl_fail(err, SL_E_USAGE, _("the key is damaged: its text is not valid base64"));
    return sl_secret_copy((struct sl_view){ buffer->at, decoded }, ret, err);
}

void sl_wipe(void *at, size_t len)
{
    if (len > 0)
        sodium_memzero(at, len);
}

void sl_wipe_stack(void)
{
    sodium_stackzero(SL_STACK_BYTES);
}

void sl_wipe_stack_deep(void)
{
    sodium_stackzero(SL_STACK_DEEP_BYTES);
}

bool sl_constant_time_equal(const void *a, const void *b, size_t len)
{
    return sodium_memcmp(a, b, len) == 0;
}
