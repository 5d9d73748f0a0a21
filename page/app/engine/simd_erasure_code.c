/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The inner loop of the erasure code, for WebAssembly's vectors; ISA-L has it only in assembly.
 * tests/page/simd_loops.c compares it with ISA-L's portable loop.
 */
#include <isa-l/erasure_code.h>
#include <stddef.h>
#include <wasm_simd128.h>

/* For each coefficient, ec_init_tables() writes its products with the 16 values of a byte's low
 * four bits, and then with those of the high four bits. */
#define TABLE_BYTES 32

static v128_t gf_multiply_vector(const unsigned char *table, v128_t in)
{
    const v128_t nibble_mask = wasm_i8x16_splat(15);

    return wasm_i8x16_swizzle(wasm_v128_load(table), in & nibble_mask) ^
           wasm_i8x16_swizzle(wasm_v128_load(table + 16), wasm_u16x8_shr(in, 4) & nibble_mask);
}

static void compute_one_erasure_shard(int len, int k, const unsigned char *tables,
                                      unsigned char **data, unsigned char *out)
{
    int offset = 0;

    for (; offset + 16 <= len; offset += 16) {
        v128_t sum = wasm_i8x16_splat(0);
        for (ptrdiff_t i = 0; i < k; i++)
            sum ^= gf_multiply_vector(tables + TABLE_BYTES * i, wasm_v128_load(data[i] + offset));
        wasm_v128_store(out + offset, sum);
    }
    for (; offset < len; offset++) {
        unsigned char sum = 0;
        for (ptrdiff_t i = 0; i < k; i++) {
            const unsigned char *table = tables + TABLE_BYTES * i;
            sum ^= table[data[i][offset] & 15] ^ table[16 + (data[i][offset] >> 4)];
        }
        out[offset] = sum;
    }
}

void ec_encode_data(int len, int k, int rows, unsigned char *tables, unsigned char **data,
                    unsigned char **coding)
{
    for (ptrdiff_t row = 0; row < rows; row++)
        compute_one_erasure_shard(len, k, tables + row * k * TABLE_BYTES, data, coding[row]);
}
