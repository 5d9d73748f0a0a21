/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * XXH hashing, compiled into this module. The shared library would select vector instructions
 * itself, but on its first call of a function the dynamic linker saves the vector registers on the
 * stack. That would leave card content in memory for anyone who seizes the machine.
 */
#pragma once

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/bytes.h"

/* XXH3_128bits_update(), using 32-byte vectors (AVX2) if the processor has them. */
void sl_xxh128_update(XXH3_state_t *state, struct sl_view in);

/* The implementations that it chooses between. Call the AVX2 one only if sl_xxh128_has_avx2() is
 * true. */
void sl_xxh128_update_plain(XXH3_state_t *state, struct sl_view in);
void sl_xxh128_update_avx2(XXH3_state_t *state, struct sl_view in);
bool sl_xxh128_has_avx2(void);
