/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects the plain or the AVX2 implementation of XXH128 at run time.
 */
#include "card/xxh128.h"

bool sl_xxh128_has_avx2(void)
{
#ifdef __x86_64__
    return __builtin_cpu_supports("avx2") != 0;
#else
    return false;
#endif
}

void sl_xxh128_update_plain(XXH3_state_t *state, struct sl_view in)
{
    if (in.len > 0)
        (void)XXH3_128bits_update(state, in.at, in.len);
}

void sl_xxh128_update(XXH3_state_t *state, struct sl_view in)
{
#ifdef __x86_64__
    if (sl_xxh128_has_avx2()) {
        sl_xxh128_update_avx2(state, in);
        return;
    }
#endif
    sl_xxh128_update_plain(state, in);
}
