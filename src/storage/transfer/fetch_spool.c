/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a pack's shards from the spool, and verifies their tags.
 */
#include "transfer/fetch_spool.h"

#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "transfer/fetch_request.h"
#include "transfer/spool.h"

static bool read_and_verify_spooled_shard(struct sl_spool *spool, const struct sl_id *keeper,
                                          const struct fetch_worker *keys,
                                          const struct shard_request *shard, uint8_t *to,
                                          struct sl_err *unread)
{
    const struct sl_shard_id id = { &keys->tag_key, shard->pack.number, shard->number };

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object name;
        struct sl_view bytes;
        struct sl_id group;
        sl_object_derive_name_wrapped(&shard->pack.name_key, SL_OBJECT_SHARD, keeper,
                                      shard->pack.number, shard->number, attempt, &name);
        for (int unverified = 0; unverified < 2; unverified++) {
            struct sl_err cause = { 0 };
            const sl_rc rc = sl_spool_read_and_verify(spool, keeper, unverified, &name, to, &bytes,
                                                      &group, &cause);
            if (rc == SL_OK && sl_shard_verify(keys->aead, &id, bytes, NULL, NULL) == SL_OK)
                return true;
            if (sl_is_io_error(rc))
                *unread = cause;
        }
    }
    return false;
}

sl_rc sl_fetch_shards_from_spool(struct sl_home *home, const struct sl_vault *v,
                                 const struct sl_pack_ref *pack, struct sl_fetched_shards *fetched,
                                 struct sl_err *unread, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    SL_AUTO_FREE(aead) *aead = NULL;
    SL_AUTO_FREE(secret) *key = NULL;

    if (sl_spool_open_for_reading(home, v, &spool, unread) != SL_OK || spool == NULL)
        return SL_OK;
    SL_TRY(sl_aead_new(&aead, err));
    SL_TRY(sl_secret_new_zeroed(SL_WRAPPED_KEY_BYTES, &key, err));
    sl_keyring_unwrap(&pack->tag_key, sl_secret_fill(key));
    const struct fetch_worker keys = { .aead = aead, .tag_key = { key } };
    for (unsigned i = 0; i < v->keeper_count && fetched->count < pack->session.need; i++) {
        struct shard_request shard = { .pack = *pack, .keeper_index = i };
        bool assigned = false;
        if (!sl_fetch_find_shard_number(&pack->session, &v->keepers[i], &shard.number, &assigned) ||
            memchr(fetched->number, shard.number, fetched->count) != NULL)
            continue;
        uint8_t *object = malloc(SL_SPOOL_BUFFER_BYTES);
        SL_TRY(sl_check_alloc(object, err));
        if (read_and_verify_spooled_shard(spool, &v->keepers[i].id, &keys, &shard, object,
                                          unread)) {
            sl_fetched_shards_add(fetched, &shard, object);
            fetched->extra_count++;
        } else {
            free(object);
        }
    }
    return SL_OK;
}
