/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds forged shards. If every tag is valid but the pack does not decrypt, someone who can compute
 * tags (a holder of the journal key) has replaced shards. Other combinations of k are tried,
 * swapping one shard at a time and then two. The keeper whose shard never fits has lied.
 */
#include <string.h>

#include "restore/internal.h"

/* Replaces each of the first `need` shards by each spare shard in turn, until the pack decrypts. */
static bool try_swapping_one_shard(const struct sl_fetched_shards *fetched, unsigned need,
                                   sl_restore_try_shards_fn *try_decrypt, void *ctx,
                                   unsigned *chosen)
{
    for (unsigned out = 0; out < need; out++) {
        for (unsigned in = need; in < fetched->count; in++) {
            chosen[out] = in;
            if (try_decrypt(ctx, fetched, chosen))
                return true;
        }
        chosen[out] = out;
    }
    return false;
}

static bool try_swapping_two_shards(const struct sl_fetched_shards *fetched,
                                    sl_restore_try_shards_fn *try_decrypt, void *ctx,
                                    unsigned *chosen, unsigned need, unsigned out1, unsigned out2)
{
    for (unsigned in1 = need; in1 < fetched->count; in1++) {
        for (unsigned in2 = in1 + 1; in2 < fetched->count; in2++) {
            chosen[out1] = in1;
            chosen[out2] = in2;
            if (try_decrypt(ctx, fetched, chosen))
                return true;
        }
    }
    chosen[out1] = out1;
    chosen[out2] = out2;
    return false;
}

bool sl_restore_find_valid_shards(const struct sl_fetched_shards *fetched, unsigned need,
                                  sl_restore_try_shards_fn *try_decrypt, void *ctx,
                                  unsigned *chosen)
{
    for (unsigned i = 0; i < need; i++)
        chosen[i] = i;
    if (try_swapping_one_shard(fetched, need, try_decrypt, ctx, chosen))
        return true;
    for (unsigned a = 0; a < need; a++)
        for (unsigned b = a + 1; b < need; b++)
            if (try_swapping_two_shards(fetched, try_decrypt, ctx, chosen, need, a, b))
                return true;
    return false;
}
