/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The four functions of ISA-L that shard/ calls. Its portable code has the first three, and
 * page/app/engine/simd_erasure_code.c has the last.
 */
#pragma once

unsigned char gf_mul(unsigned char a, unsigned char b);
int gf_invert_matrix(unsigned char *in, unsigned char *out, int n);
void ec_init_tables(int k, int rows, unsigned char *matrix, unsigned char *tables);
void ec_encode_data(int len, int k, int rows, unsigned char *tables, unsigned char **data,
                    unsigned char **coding);
