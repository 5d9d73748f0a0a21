/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a helper worker compute the shards' headers (remote_hash.ts). Their tags take one pass over
 * the footage for each keeper. This replaces shard/header_in_thread.c.
 */
#include <assert.h>
#include <string.h>

#include "crypto/aead.h"
#include "crypto/secret.h"
#include "host.h"
#include "shard/shard.h"

/* It travels in the place of the header, which then overwrites its key. */
struct header_request {
    uint8_t key[SL_AEAD_KEY_BYTES];
    uint64_t pack;
    uint8_t number;
};

/* Runs in the helper. `shard` has a request and a slice. */
EXPORT(page_make_shard_header) void page_make_shard_header(uint8_t *shard);

void page_make_shard_header(uint8_t *shard)
{
    SL_AUTO_FREE(aead) *aead = NULL;
    SL_AUTO_FREE(secret) *key = NULL;
    struct header_request request;

    memcpy(&request, shard, sizeof request);
    if (sl_aead_new(&aead, NULL) != SL_OK ||
        sl_secret_copy((struct sl_view){ request.key, sizeof request.key }, &key, NULL) != SL_OK)
        host_crash("out of memory");
    const struct sl_shard_id id = { &(struct sl_tag_key){ key }, request.pack, request.number };
    sl_shard_header_make_here(aead, &id, shard + SL_SHARD_HEADER_BYTES, shard);
}

/* A helper that fails ends the command, so the call returns no error. */
static void make_headers_in_helper(const struct sl_shard_output *shards, size_t count)
{
    struct {
        uint8_t *header;
        const uint8_t *slice;
    } places[SL_KEEPERS_MAX];

    assert(count <= SL_KEEPERS_MAX);
    for (size_t i = 0; i < count; i++) {
        struct header_request request = { .pack = shards[i].id.pack,
                                          .number = shards[i].id.number };
        const struct sl_view key = sl_secret_expose(shards[i].id.key->bytes);
        assert(key.len == sizeof request.key);
        memcpy(request.key, key.at, sizeof request.key);
        memcpy(shards[i].header, &request, sizeof request);
        sl_wipe(&request, sizeof request);
        places[i].header = shards[i].header;
        places[i].slice = shards[i].slice;
    }
    (void)page_call(CALL_MAKE_HEADERS, (intptr_t)places, (intptr_t)count, SL_SHARD_HEADER_BYTES,
                    SL_SLICE_BYTES, 0);
}

void sl_shard_header_make(struct sl_aead *, const struct sl_shard_id *id, const uint8_t *slice,
                          uint8_t ret[SL_SHARD_HEADER_BYTES])
{
    make_headers_in_helper(&(struct sl_shard_output){ *id, slice, ret }, 1);
}

void sl_shard_build_all(struct sl_aead *, const struct sl_shard_coder *c, const uint8_t *payload,
                        uint8_t *const *parity, const struct sl_shard_output *shards, size_t count)
{
    sl_shard_coder_encode_payload(c, payload, parity);
    make_headers_in_helper(shards, count);
}
