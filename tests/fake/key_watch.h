/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Watches everything that a test program encrypts, whether or not it ever reaches a keeper. The
 * linker sends the calls of the cipher and of HKDF here (`key_watch` in tests/api/meson.build).
 *
 * The watch knows only age's specification and pack.md. It identifies a key stream by plaintext XOR
 * ciphertext, and a pack by its head. It compares all runs since key_watch_forget().
 */
#pragma once

#include <pthread.h>

#include "check.h"
#include "crypto/aead.h"
#include "crypto/age_range.h"
#include "crypto/derive.h"
#include "fake/os_fault.h"

#define KEY_WATCH_DERIVED   65536u /* more payload keys than the open parts of a run have */
#define KEY_WATCH_HEAD      128u
#define KEY_WATCH_NUMBER_AT 96u

static struct key_watch {
    uint64_t packs;            /* encrypted so far */
    uint64_t repeated_streams; /* chunks of any age file whose key and nonce were used before */
    uint64_t repeated_numbers; /* packs whose number was encrypted before under their file key */
    uint64_t unknown_keys;     /* packs whose payload key was not derived as age does it */
    /* Called before a pack is encrypted, with its first chunk. May be NULL. */
    void (*on_pack)(uint8_t *plain);
    uint64_t *seen; /* a hash set; 0 is a free place */
    size_t seen_count, seen_capacity;
    struct key_watch_derived {
        uint64_t first_stream, file_key;
    } derived[KEY_WATCH_DERIVED];
    uint64_t derived_count;
} key_watch;
static pthread_mutex_t key_watch_mutex = PTHREAD_MUTEX_INITIALIZER;
static _Thread_local bool key_watch_decrypts;

static inline uint64_t key_watch_load(const uint8_t *at)
{
    uint64_t value = 0;

    memcpy(&value, at, sizeof value);
    return value;
}

static inline uint64_t *key_watch_place(uint64_t *set, size_t capacity, uint64_t value)
{
    size_t i = (size_t)(value % capacity);

    while (set[i] != 0 && set[i] != value)
        i = (i + 1) % capacity;
    return &set[i];
}

/* Remembers a random value, and returns whether it was known. */
static inline bool key_watch_repeats(uint64_t value)
{
    struct key_watch *w = &key_watch;

    if (w->seen_count >= w->seen_capacity / 2) {
        const size_t capacity = w->seen_capacity * 2 + 4096;
        uint64_t *larger = calloc(capacity, sizeof *larger);
        if (larger == NULL)
            abort();
        for (size_t i = 0; i < w->seen_capacity; i++)
            if (w->seen[i] != 0)
                *key_watch_place(larger, capacity, w->seen[i]) = w->seen[i];
        free(w->seen);
        w->seen = larger;
        w->seen_capacity = capacity;
    }
    uint64_t *place = key_watch_place(w->seen, w->seen_capacity, value);
    const bool known = *place != 0;
    *place = value;
    w->seen_count += known ? 0 : 1;
    return known;
}

/* Call this when the simulated random numbers start again from a seed, and repeat every key. */
static inline void key_watch_forget(void)
{
    free(key_watch.seen);
    key_watch.seen = NULL;
    key_watch.seen_count = key_watch.seen_capacity = 0;
}

static inline void key_watch_add_pack(uint64_t first_stream, uint64_t number)
{
    struct key_watch *w = &key_watch;

    w->packs++;
    for (uint64_t age = 1; age <= w->derived_count && age <= KEY_WATCH_DERIVED; age++) {
        const struct key_watch_derived *d =
            &w->derived[(w->derived_count - age) % KEY_WATCH_DERIVED];
        if (d->first_stream == first_stream) {
            w->repeated_numbers += key_watch_repeats(d->file_key ^ fault_mix(number + 1)) ? 1 : 0;
            return;
        }
    }
    w->unknown_keys++;
}

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker chooses these names */
__typeof__(sl_hkdf_sha256) __real_sl_hkdf_sha256, __wrap_sl_hkdf_sha256;
__typeof__(sl_aead_seal) __real_sl_aead_seal, __wrap_sl_aead_seal;
__typeof__(sl_age_range_decrypt_unverified) __real_sl_age_range_decrypt_unverified,
    __wrap_sl_age_range_decrypt_unverified;

/* This function decrypts by encrypting again, which repeats a key stream harmlessly. */
void __wrap_sl_age_range_decrypt_unverified(struct sl_age_payload *p, uint64_t index,
                                            uint8_t *chunk, size_t offset, size_t len)
{
    key_watch_decrypts = true;
    __real_sl_age_range_decrypt_unverified(p, index, chunk, offset, len);
    key_watch_decrypts = false;
}

void __wrap_sl_hkdf_sha256(struct sl_view key, struct sl_view salt, struct sl_view info,
                           uint8_t *ret, size_t count)
{
    static const uint8_t zeros[SL_AEAD_NONCE_BYTES];
    uint8_t stream[sizeof(uint64_t)], tag[SL_AEAD_TAG_BYTES];

    __real_sl_hkdf_sha256(key, salt, info, ret, count);
    if (info.len != strlen("payload") || memcmp(info.at, "payload", info.len) != 0)
        return;
    /* Chunk 0 of a file that has more chunks has the nonce 0. */
    sl_aead_seal_oneshot(ret, zeros, (struct sl_view){ zeros, sizeof stream }, stream, tag);
    (void)pthread_mutex_lock(&key_watch_mutex);
    key_watch.derived[key_watch.derived_count++ % KEY_WATCH_DERIVED] =
        (struct key_watch_derived){ key_watch_load(stream), key_watch_load(key.at) };
    (void)pthread_mutex_unlock(&key_watch_mutex);
}

void __wrap_sl_aead_seal(struct sl_aead *aead, const uint8_t nonce[SL_AEAD_NONCE_BYTES],
                         struct sl_view aad, const uint8_t *in, size_t len, uint8_t *out,
                         uint8_t tag[SL_AEAD_TAG_BYTES])
{
    if (key_watch_decrypts || len < sizeof(uint64_t)) { /* A shard's tags encrypt nothing. */
        __real_sl_aead_seal(aead, nonce, aad, in, len, out, tag);
        return;
    }
    const bool is_pack = len > KEY_WATCH_HEAD && memcmp(in, "SLPACK\n", sizeof "SLPACK\n") == 0;
    const uint64_t plain = key_watch_load(in),
                   number = is_pack ? key_watch_load(in + KEY_WATCH_NUMBER_AT) : 0;

    if (is_pack && key_watch.on_pack != NULL)
        key_watch.on_pack((uint8_t *)(uintptr_t)in);
    __real_sl_aead_seal(aead, nonce, aad, in, len, out, tag);
    const uint64_t stream = plain ^ key_watch_load(out);
    (void)pthread_mutex_lock(&key_watch_mutex);
    key_watch.repeated_streams += key_watch_repeats(stream) ? 1 : 0;
    if (is_pack)
        key_watch_add_pack(stream, number);
    (void)pthread_mutex_unlock(&key_watch_mutex);
}

/* NOLINTEND(bugprone-reserved-identifier) */

/* PART-22. This case must follow those that encrypt. */
static inline void packs__never_share_a_number_and_a_file_key(void)
{
    printf("#> %ju packs were encrypted, and %ju key streams or numbers repeated\n",
           (uintmax_t)key_watch.packs,
           (uintmax_t)(key_watch.repeated_streams + key_watch.repeated_numbers));
    CHECK(key_watch.packs > 0);
    CHECK_EQ(key_watch.unknown_keys, 0);
    CHECK_EQ(key_watch.repeated_numbers, 0);
    CHECK_EQ(key_watch.repeated_streams, 0);
}
