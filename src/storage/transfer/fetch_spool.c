/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a pack's shards from the spool, and verifies their tags.
 */
#include "transfer/fetch_spool.h"

#include <stdlib.h>
#include <string.h>

#include "transfer/fetch_request.h"
#include "transfer/spool.h"

static bool read_shard(struct sl_spool *spool, const struct sl_id *keeper, const struct hand *keys,
                       const struct shard_request *shard, uint8_t *to)
{
    const struct sl_shard_id id = { &keys->key, shard->pack.number, shard->number };

    for (uint32_t attempt = 0; attempt < SL_ATTEMPTS_MAX; attempt++) {
        struct sl_object name;
        struct sl_view bytes;
        struct sl_id group;
        sl_object_by_wrapped(&shard->pack.names, SL_OBJECT_FULL, keeper, shard->pack.number,
                             shard->number, attempt, &name);
        if ((sl_spool_get(spool, keeper, false, &name, to, &bytes, &group, NULL) == SL_OK ||
             sl_spool_get(spool, keeper, true, &name, to, &bytes, &group, NULL) == SL_OK) &&
            sl_shard_check(keys->tags, &id, bytes, NULL, NULL) == SL_OK)
            return true;
    }
    return false;
}

sl_rc sl_gather_from_spool(struct sl_home *home, const struct sl_vault *v,
                           const struct sl_pack_at *pack, struct sl_gathered *got,
                           struct sl_err *err)
{
    SL_AUTO_FREE(spool) *spool = NULL;
    SL_AUTO_FREE(aead) *tags = NULL;
    SL_AUTO_FREE(secret) *key = NULL;

    if (sl_spool_open(home, v, &spool, NULL) != SL_OK) /* a read-only key folder may have none */
        return SL_OK;
    SL_TRY(sl_aead_new(&tags, err));
    SL_TRY(sl_secret_blank(SL_WRAPPED_KEY_BYTES, &key, err));
    sl_keyring_unwrap(&pack->tags, sl_secret_fill(key));
    const struct hand keys = { .tags = tags, .key = { key } };
    for (unsigned i = 0; i < v->keeper_count && got->count < pack->session.need; i++) {
        struct shard_request shard = { .pack = *pack, .place = i };
        bool given = false;
        if (!sl_shard_of(&pack->session, &v->keepers[i], &shard.number, &given) ||
            memchr(got->number, shard.number, got->count) != NULL)
            continue;
        uint8_t *object = malloc(SL_SPOOL_ROOM);
        SL_TRY(sl_have(object, err));
        if (read_shard(spool, &v->keepers[i].id, &keys, &shard, object)) {
            sl_gathered_add(got, &shard, object);
            got->more++;
        } else {
            free(object);
        }
    }
    return SL_OK;
}
