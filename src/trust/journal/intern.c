/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * String interning, in an open-addressing hash table that is at most half full.
 */
#include "journal/intern.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"

#define ROOM_FIRST 64u

struct sl_once_kept {
    size_t len;
    char bytes[];
};

/* Where they stand, or would. */
static struct sl_once_kept **place_of(const struct sl_once *n, struct sl_view bytes)
{
    size_t p = (size_t)sl_short_hash(n->key, bytes) & (n->room - 1);

    while (n->places[p] != NULL && (n->places[p]->len != bytes.len ||
                                    memcmp(n->places[p]->bytes, bytes.at, bytes.len) != 0))
        p = (p + 1) & (n->room - 1);
    return &n->places[p];
}

static sl_rc grow(struct sl_once *n, struct sl_err *err)
{
    struct sl_once more = { .count = n->count, .room = n->room > 0 ? 2 * n->room : ROOM_FIRST };

    more.places = calloc(more.room, sizeof(struct sl_once_kept *));
    SL_TRY(sl_have(more.places, err));
    sl_random(more.key, sizeof more.key);
    for (size_t i = 0; i < n->room; i++) {
        struct sl_once_kept *k = n->places[i];
        if (k != NULL)
            *place_of(&more, (struct sl_view){ (const uint8_t *)k->bytes, k->len }) = k;
    }
    free(n->places);
    *n = more;
    return SL_OK;
}

sl_rc sl_once_keep(struct sl_once *n, struct sl_view bytes, const char **ret, struct sl_err *err)
{
    if (n->count >= n->room / 2)
        SL_TRY(grow(n, err));
    struct sl_once_kept **place = place_of(n, bytes);
    if (*place == NULL) {
        *place = calloc(1, sizeof **place + bytes.len + 1);
        SL_TRY(sl_have(*place, err));
        (*place)->len = bytes.len;
        memcpy((*place)->bytes, bytes.at, bytes.len);
        n->count++;
    }
    *ret = (*place)->bytes;
    return SL_OK;
}

void sl_once_clear(struct sl_once *n)
{
    for (size_t i = 0; i < n->room; i++)
        free(n->places[i]);
    free(n->places);
    *n = (struct sl_once){ 0 };
}
