/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: the head of a full object, under the worked example's key. What is believed must
 * stand where it was read from. In a whole shard, any altered byte is found in its own leaf.
 */
#include <stdlib.h>
#include <string.h>

#include "crypto/aead.h"
#include "crypto/secret.h"
#include "shard/shard.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct sl_aead *aead;
static struct sl_tag_key key;

static void start(void)
{
    struct sl_err err;
    uint8_t bytes[32];

    for (unsigned i = 0; i < sizeof bytes; i++)
        bytes[i] = (uint8_t)i;
    if (sl_crypto_init(sl_os_real(), &err) != SL_OK || sl_aead_new(&aead, &err) != SL_OK ||
        sl_secret_copy((struct sl_view){ bytes, sizeof bytes }, &key.bytes, &err) != SL_OK)
        abort();
}

/* A shard is too large for an input, so the input only picks the byte to alter in a valid one. */
static void alter_whole_shard(const struct sl_shard_id *id, unsigned offset)
{
    static uint8_t shard[SL_SHARD_BYTES];
    static struct sl_shard_header header;
    const bool in_header = offset < SL_SHARD_HEADER_BYTES;
    const unsigned leaf = in_header ? 0 : (offset - SL_SHARD_HEADER_BYTES) / SL_LEAF_BYTES;
    const struct sl_view leaf_bytes = { shard + sl_shard_leaf_offset(leaf),
                                        sl_shard_leaf_bytes(leaf) };
    uint64_t altered = 0;

    if (shard[0] == 0) {
        sl_shard_header_make(aead, id, shard + SL_SHARD_HEADER_BYTES, shard);
        if (sl_shard_header_verify(aead, id, (struct sl_view){ shard, SL_SHARD_HEADER_BYTES },
                                   &header, NULL) != SL_OK)
            abort();
    }
    shard[offset] ^= 1;
    if (sl_shard_verify(aead, id, (struct sl_view){ shard, sizeof shard }, &altered, NULL) ==
            SL_OK ||
        altered != (in_header ? UINT64_MAX : UINT64_C(1) << leaf) ||
        (sl_shard_verify_leaf(aead, id, &header, leaf, leaf_bytes, NULL) == SL_OK) != in_header ||
        (!in_header && sl_shard_find_valid_leaves_mask(aead, id, shard, altered) != 0))
        abort();
    shard[offset] ^= 1;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_shard_id id = { .key = &key, .pack = 7, .number = 3 };
    struct sl_shard_header head;
    struct sl_err err;
    uint64_t bad = 0;

    if (aead == NULL)
        start();
    sl_rc rc = sl_shard_header_verify(aead, &id, (struct sl_view){ data, size }, &head, &err);
    if (rc == SL_OK &&
        (size != SL_SHARD_HEADER_BYTES || memcmp(&head, data + 32, sizeof head) != 0))
        abort();
    if (rc != SL_OK && err.rc != rc)
        abort();
    if (size < SL_SHARD_BYTES && /* never taken for a whole object */
        sl_shard_verify(aead, &id, (struct sl_view){ data, size }, &bad, &err) == SL_OK)
        abort();
    if (size == 3)
        alter_whole_shard(&id, (data[0] | (unsigned)data[1] << 8 | (unsigned)data[2] << 16) %
                                   SL_SHARD_BYTES);
    return 0;
}
