/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * With real threads, the calling thread computes the shards' headers. The app has
 * page/app/engine/shard_headers.c instead.
 */
#include "shard/shard.h"

void sl_shard_header_make(struct sl_aead *aead, const struct sl_shard_id *id, const uint8_t *slice,
                          uint8_t ret[SL_SHARD_HEADER_BYTES])
{
    sl_shard_header_make_here(aead, id, slice, ret);
}

void sl_shard_build_all(struct sl_aead *aead, const struct sl_shard_coder *c,
                        const uint8_t *payload, uint8_t *const *parity,
                        const struct sl_shard_output *shards, size_t count)
{
    sl_shard_build_all_here(aead, c, payload, parity, shards, count);
}
