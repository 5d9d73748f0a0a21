/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * ChaCha20 (RFC 8439) for WebAssembly's vectors, four blocks at a time. The linker's --wrap makes
 * libsodium's AEAD call it; libsodium's own loop does the last, shorter piece.
 * tests/page/simd_loops.c compares the two.
 */
#include <sodium.h>
#include <stdint.h>
#include <string.h>
#include <wasm_simd128.h>

#define STEP_BYTES    256u
#define COUNTER_INDEX 12 /* This word of the ChaCha20 state is the block counter. */
#define INLINE        static inline __attribute__((always_inline))

/* A vector holds the same 32-bit word of the state for each of four blocks. */
typedef uint32_t u32x4 __attribute__((vector_size(16), aligned(1), may_alias));

INLINE u32x4 rotate_left(u32x4 v, int bits)
{
    if (bits == 16)
        return (u32x4)wasm_i16x8_shuffle((v128_t)v, (v128_t)v, 1, 0, 3, 2, 5, 4, 7, 6);
    return v << bits | v >> (32 - bits);
}

INLINE void quarter_round(u32x4 x[16], int a, int b, int c, int d)
{
    x[a] += x[b];
    x[d] = rotate_left(x[d] ^ x[a], 16);
    x[c] += x[d];
    x[b] = rotate_left(x[b] ^ x[c], 12);
    x[a] += x[b];
    x[d] = rotate_left(x[d] ^ x[a], 8);
    x[c] += x[d];
    x[b] = rotate_left(x[b] ^ x[c], 7);
}

/* Transposes four keystream words of four blocks, and XORs them with the input. One block is as
 * long as four vectors. */
INLINE void xor_keystream(const u32x4 x[4], const u32x4 *in, u32x4 *out)
{
    const u32x4 low01 = __builtin_shufflevector(x[0], x[1], 0, 4, 1, 5);
    const u32x4 low23 = __builtin_shufflevector(x[2], x[3], 0, 4, 1, 5);
    const u32x4 high01 = __builtin_shufflevector(x[0], x[1], 2, 6, 3, 7);
    const u32x4 high23 = __builtin_shufflevector(x[2], x[3], 2, 6, 3, 7);

    out[0] = in[0] ^ __builtin_shufflevector(low01, low23, 0, 1, 4, 5);
    out[4] = in[4] ^ __builtin_shufflevector(low01, low23, 2, 3, 6, 7);
    out[8] = in[8] ^ __builtin_shufflevector(high01, high23, 0, 1, 4, 5);
    out[12] = in[12] ^ __builtin_shufflevector(high01, high23, 2, 3, 6, 7);
}

INLINE void encrypt_four_blocks(const uint32_t state[16], uint32_t block, const uint8_t *in,
                                uint8_t *out)
{
    const u32x4 counters = (u32x4){ 0, 1, 2, 3 } + block;
    u32x4 x[16];

#pragma unroll
    for (int i = 0; i < 16; i++)
        x[i] = i == COUNTER_INDEX ? counters : (u32x4){ 0 } + state[i];
    for (int round = 0; round < 20; round += 2) {
        quarter_round(x, 0, 4, 8, 12);
        quarter_round(x, 1, 5, 9, 13);
        quarter_round(x, 2, 6, 10, 14);
        quarter_round(x, 3, 7, 11, 15);
        quarter_round(x, 0, 5, 10, 15);
        quarter_round(x, 1, 6, 11, 12);
        quarter_round(x, 2, 7, 8, 13);
        quarter_round(x, 3, 4, 9, 14);
    }
#pragma unroll
    for (int i = 0; i < 16; i++)
        x[i] += i == COUNTER_INDEX ? counters : (u32x4){ 0 } + state[i];
#pragma unroll
    for (size_t i = 0; i < 4; i++)
        xor_keystream(x + 4 * i, (const u32x4 *)in + i, (u32x4 *)out + i);
}

/* NOLINTBEGIN: the linker's names */
int __real_crypto_stream_chacha20_ietf_xor_ic(uint8_t *out, const uint8_t *in,
                                              unsigned long long len, const uint8_t *nonce,
                                              uint32_t block, const uint8_t *key);

int __wrap_crypto_stream_chacha20_ietf_xor_ic(uint8_t *out, const uint8_t *in,
                                              unsigned long long len, const uint8_t *nonce,
                                              uint32_t block, const uint8_t *key)
{
    uint32_t state[16] = { 0 };

    memcpy(state, "expand 32-byte k", 16);
    memcpy(state + 4, key, 32);
    memcpy(state + 13, nonce, 12);
    /* libsodium refuses a counter that would overflow, so that case is left to it. */
    for (; len >= STEP_BYTES && block <= UINT32_MAX - 4; block += 4) {
        encrypt_four_blocks(state, block, in, out);
        len -= STEP_BYTES;
        in += STEP_BYTES;
        out += STEP_BYTES;
    }
    sodium_memzero(state, sizeof state);
    return __real_crypto_stream_chacha20_ietf_xor_ic(out, in, len, nonce, block, key);
}
/* NOLINTEND */
