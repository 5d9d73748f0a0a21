/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the app page's two SIMD loops with the libraries' portable ones, for engine_cases.c.
 * Each function returns the number of cases that differ; `damage` alters one bit of the input, to
 * show that a difference is noticed.
 */
#include <isa-l/erasure_code.h>
#include <stdint.h>
#include <string.h>

#define LENGTH_MAX 1024
#define BYTES      (LENGTH_MAX + 64) /* with space for an offset, and to notice an overrun */
#define SHARDS_MAX 16

typedef int cipher(uint8_t *, const uint8_t *, unsigned long long, const uint8_t *, uint32_t,
                   const uint8_t *);
cipher __real_crypto_stream_chacha20_ietf_xor_ic, __wrap_crypto_stream_chacha20_ietf_xor_ic;
void ec_encode_data_base(int len, int k, int rows, unsigned char *tables, unsigned char **data,
                         unsigned char **coding);

static void fill(void *to, size_t count)
{
    static uint32_t state = 1;

    for (size_t i = 0; i < count; i++) {
        state = state * 1664525u + 1013904223u;
        ((uint8_t *)to)[i] = (uint8_t)(state >> 24);
    }
}

int chacha20_differences(int damage)
{
    static const uint32_t blocks[] = { 0, 1, 254, UINT32_MAX - 16 };
    uint8_t key[32], nonce[12], in[BYTES], ours[BYTES], theirs[BYTES];
    int differences = 0;

    for (unsigned len = 0; len <= LENGTH_MAX; len++) {
        for (unsigned i = 0; i < 4; i++) {
            const unsigned at = (len + i) % 16;
            fill(key, sizeof key);
            fill(nonce, sizeof nonce);
            fill(in, sizeof in);
            memcpy(ours, in, BYTES);
            memcpy(theirs, in, BYTES);
            __real_crypto_stream_chacha20_ietf_xor_ic(theirs + at, in + at, len, nonce, blocks[i],
                                                      key);
            key[0] ^= damage;
            __wrap_crypto_stream_chacha20_ietf_xor_ic(ours + at, (i % 2 == 0 ? in : ours) + at, len,
                                                      nonce, blocks[i], key);
            differences += memcmp(ours, theirs, BYTES) != 0;
        }
    }
    return differences;
}

int erasure_code_differences(int damage)
{
    static uint8_t in[SHARDS_MAX][BYTES], ours[3][BYTES], theirs[3][BYTES];
    uint8_t matrix[3 * SHARDS_MAX], tables[32 * sizeof matrix];
    uint8_t *data[SHARDS_MAX], *our_rows[3], *their_rows[3];
    int differences = 0;

    for (int len = 0; len <= LENGTH_MAX; len++) {
        const int k = 1 + len / 3 % SHARDS_MAX, rows = 1 + len % 3, at = len % 13;
        fill(in, sizeof in);
        fill(matrix, sizeof matrix);
        fill(ours, sizeof ours);
        memcpy(theirs, ours, sizeof ours);
        for (int i = 0; i < k; i++)
            data[i] = in[i] + at;
        for (int i = 0; i < rows; i++) {
            our_rows[i] = ours[i] + at;
            their_rows[i] = theirs[i] + at;
        }
        ec_init_tables(k, rows, matrix, tables);
        ec_encode_data_base(len, k, rows, tables, data, their_rows);
        data[0][0] ^= damage;
        ec_encode_data(len, k, rows, tables, data, our_rows);
        differences += memcmp(ours, theirs, sizeof ours) != 0;
    }
    return differences;
}
