/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives the payload keys of a part's packs, and gives each of them out once.
 *
 * The keys and the header wait in memory for minutes. A pack whose key changed there would pass
 * its verification, and could never be decrypted. So each of them has a checksum.
 */
#include "pack/part_keys.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"

#define CHECKSUM_BYTES 4u

struct key_row {
    uint8_t key[SL_AGE_PAYLOAD_KEY_BYTES];
    uint8_t checksum[CHECKSUM_BYTES];
};

struct sl_part_keys {
    struct sl_buf header;
    uint8_t base_nonce[SL_AGE_NONCE_BYTES];
    uint8_t checksum[SL_SHA256_BYTES]; /* of those two */
    uint64_t first_pack;
    size_t count, taken;
    struct sl_secret *rows; /* NULL once the unused keys are wiped */
};

static sl_rc fail_memory_faulty(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN,
                   _("data from the card changed while it was encrypted: this computer's "
                     "memory is faulty\n"
                     "  do not format the card; try another computer"));
}

static struct key_row *row_at(struct sl_part_keys *keys, size_t index)
{
    return (struct key_row *)sl_secret_fill(keys->rows) + index;
}

static void hash_key(const uint8_t key[SL_AGE_PAYLOAD_KEY_BYTES], uint8_t ret[CHECKSUM_BYTES])
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of((struct sl_view){ key, SL_AGE_PAYLOAD_KEY_BYTES }, hash);
    memcpy(ret, hash, CHECKSUM_BYTES);
    sl_wipe(hash, sizeof hash);
}

static void hash_header(const struct sl_part_keys *keys, uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { sl_buf_view(&keys->header),
                                      { keys->base_nonce, sizeof keys->base_nonce } };

    sl_sha256_of_pieces(pieces, 2, ret);
}

sl_rc sl_part_keys_new(const struct sl_age_recipient *recipient, uint64_t first_pack, size_t count,
                       struct sl_part_keys **ret, struct sl_err *err)
{
    SL_AUTO_FREE(part_keys) *keys = calloc(1, sizeof *keys);
    struct sl_age_key file_key = { 0 };

    SL_TRY(sl_check_alloc(keys, err));
    keys->header = sl_buf_upto(SL_PART_PACK_HEADER_MAX);
    keys->first_pack = first_pack;
    keys->count = count;
    SL_TRY(sl_secret_new_zeroed(count * sizeof(struct key_row), &keys->rows, err));
    SL_TRY(sl_age_header_create_with_new_key(recipient, 1, &keys->header, &file_key, err));
    sl_random_bytes(keys->base_nonce, sizeof keys->base_nonce);
    hash_header(keys, keys->checksum);
    for (size_t i = 0; i < count; i++) {
        struct key_row *row = row_at(keys, i);
        uint8_t nonce[SL_AGE_NONCE_BYTES];
        sl_part_pack_nonce(keys->base_nonce, first_pack + i, nonce);
        sl_age_derive_payload_key(&file_key, nonce, row->key);
        hash_key(row->key, row->checksum);
    }
    sl_secret_free(file_key.bytes);
    sl_wipe_stack();
    *ret = SL_TAKE(keys);
    return SL_OK;
}

void sl_part_keys_free(struct sl_part_keys *keys)
{
    if (keys == NULL)
        return;
    sl_secret_free(keys->rows);
    sl_buf_clear(&keys->header);
    sl_wipe(keys, sizeof *keys);
    free(keys);
}

sl_rc sl_part_keys_move_next(struct sl_part_keys *keys, struct sl_pack *pack, struct sl_err *err)
{
    uint8_t checksum[CHECKSUM_BYTES];

    assert(keys->rows != NULL && keys->taken < keys->count);
    assert(pack->key == NULL && !pack->encrypted);
    assert(pack->header.number == keys->first_pack + keys->taken);
    struct key_row *row = row_at(keys, keys->taken++);
    sl_rc rc = sl_secret_copy((struct sl_view){ row->key, sizeof row->key }, &pack->key, err);
    if (rc == SL_OK) {
        hash_key(sl_secret_expose(pack->key).at, checksum);
        if (memcmp(checksum, row->checksum, sizeof checksum) != 0)
            rc = fail_memory_faulty(err);
    }
    sl_wipe(row, sizeof *row);
    if (rc != SL_OK)
        sl_pack_wipe_key(pack);
    return rc;
}

void sl_part_keys_wipe_unused(struct sl_part_keys *keys)
{
    sl_secret_free(SL_TAKE(keys->rows));
}

sl_rc sl_part_keys_describe_packs(const struct sl_part_keys *keys, struct sl_part *part,
                                  struct sl_err *err)
{
    uint8_t checksum[SL_SHA256_BYTES];

    assert(part->pack_count <= keys->taken);
    hash_header(keys, checksum);
    if (memcmp(checksum, keys->checksum, sizeof checksum) != 0)
        return fail_memory_faulty(err);
    part->is_long = true;
    part->packs[0].number = keys->first_pack;
    part->packs[0].header = sl_buf_view(&keys->header);
    memcpy(part->packs[0].nonce, keys->base_nonce, sizeof keys->base_nonce);
    return SL_OK;
}
