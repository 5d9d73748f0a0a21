/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a pack's shards from the spool, and verifies their tags.
 */
#include "transfer/fetch_spool.h"

#include <stdlib.h>
#include <string.h>

#include "transfer/fetch_request.h"
#include "transfer/spool.h"

static bool read_and_verify_spooled_shard(struct sl_spool *spool, const struct sl_id *keeper,
                                          const struct fetch_worker *keys,
                                          const struct shard_request *shard, uint8_t *to)
{
    const struct sl_shard_id id = { &keys->tag_key, shard->pack.number, shard->number };

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object name;
        struct sl_view bytes;
        struct sl_id group;
        sl_object_derive_name_wrapped(&shard->pack.name_key, SL_OBJECT_SHARD, keeper,
                                      shard->pack.number, shard->number, attempt, &name);
        if ((sl_spool_read_and_verify(spool, keeper, false, &name, to, &bytes, &group, NULL) ==
                 SL_OK ||
             sl_spool_read_and_verify(spool, keeper, true, &name, to, &bytes, &group, NULL) ==
                 SL_OK) &&
            sl_shard_verify(keys->aead, &id, bytes, NULL, NULL) == SL_OK)
            return true;
    }
    return false;
}

sl_rc sl_fetch_shards_from_spool(struct sl_home *home, const struct sl_vault *v,
                                 const struct sl_pack_ref *pack, struct sl_fetched_shards *fetched,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    SL_AUTO_FREE(aead) *aead = NULL;
    SL_AUTO_FREE(secret) *key = NULL;

    /* A read-only key folder may have no spool, which is not an error. */
    if (sl_spool_open(home, v, &spool, NULL) != SL_OK)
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
        if (read_and_verify_spooled_shard(spool, &v->keepers[i].id, &keys, &shard, object)) {
            sl_fetched_shards_add(fetched, &shard, object);
            fetched->extra_count++;
        } else {
            free(object);
        }
    }
    return SL_OK;
}
