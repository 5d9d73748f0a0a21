/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The matrices of zfec's Reed-Solomon code. Shard j is row j of the Vandermonde matrix V over
 * GF(256)/0x11d, times the inverse of V's top `need` rows (SHARD-2, SHARD-3). That inverse cancels
 * between any two sets of shards: want = V[want] x inverse(V[have]) x have. Encoding, decoding and
 * rebuilding are therefore the same computation, with one inversion.
 */
#include "shard/internal.h"

#include <assert.h>
#include <isa-l/erasure_code.h>
#include <string.h>

#include "base/message.h"

sl_rc sl_shard_copy_valid_numbers(unsigned need, const uint8_t *have, uint8_t *ret,
                                  struct sl_err *err)
{
    bool seen[SL_SHARDS_MAX] = { false };

    /* The number of shards needed, k, must be 1 to 16 (SHARD-1). */
    if (need < 1 || need > SL_NEED_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the number of shards needed to restore a pack cannot be %u: it must be "
                         "from 1 to %u"),
                       need, SL_NEED_MAX);
    for (unsigned i = 0; have != NULL && i < need; i++) {
        if (seen[have[i]])
            return sl_fail(err, SL_E_USAGE,
                           _("cannot rebuild the pack: shard %u is given twice, and %u different "
                             "shards are needed"),
                           have[i], need);
        seen[have[i]] = true;
    }
    for (unsigned i = 0; i < need; i++)
        ret[i] = have != NULL ? have[i] : (uint8_t)i;
    return SL_OK;
}

/* Writes row `number` of the Vandermonde matrix: 1, x, x^2 and so on. Each of the 256 numbers has a
 * different x (zero for number 0, then the powers of the generator 2), so that any `need` rows form
 * an invertible matrix. */
static void build_vandermonde_row(unsigned need, uint8_t number, uint8_t *ret)
{
    uint8_t x = number == 0 ? 0 : 1;

    for (unsigned i = 1; i < number; i++)
        x = gf_mul(x, 2);
    ret[0] = 1;
    for (unsigned i = 1; i < need; i++)
        ret[i] = gf_mul(ret[i - 1], x);
}

void sl_shard_build_coding_matrix(unsigned need, const uint8_t *have, const uint8_t *want,
                                  size_t count, uint8_t *ret)
{
    uint8_t powers[SL_NEED_MAX * SL_NEED_MAX];
    uint8_t inverse[SL_NEED_MAX * SL_NEED_MAX];
    uint8_t row[SL_NEED_MAX];

    for (unsigned i = 0; i < need; i++)
        build_vandermonde_row(need, have[i], powers + (size_t)i * need);
    int singular = gf_invert_matrix(powers, inverse, (int)need);
    assert(!singular); /* A Vandermonde matrix of distinct shard numbers is always invertible. */
    (void)singular;
    for (size_t r = 0; r < count; r++) {
        build_vandermonde_row(need, want[r], row);
        for (unsigned col = 0; col < need; col++) {
            uint8_t sum = 0;
            for (unsigned i = 0; i < need; i++)
                sum ^= gf_mul(row[i], inverse[i * need + col]);
            ret[r * need + col] = sum;
        }
    }
}
