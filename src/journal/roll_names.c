/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A table of names that is at most half full. See roll_names.h.
 */
#include "journal/roll_names.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"

#define ROOM_FIRST 64u

/* Where it stands, or would. */
static char **place_of(const struct sl_roll_names *n, struct sl_view name)
{
    size_t p = (size_t)sl_short_hash(n->key, name) & (n->room - 1);

    while (n->places[p] != NULL &&
           (strlen(n->places[p]) != name.len || memcmp(n->places[p], name.at, name.len) != 0))
        p = (p + 1) & (n->room - 1);
    return &n->places[p];
}

static sl_rc grow(struct sl_roll_names *n, struct sl_err *err)
{
    struct sl_roll_names more = { .count = n->count,
                                  .room = n->room > 0 ? 2 * n->room : ROOM_FIRST };

    more.places = calloc(more.room, sizeof *more.places);
    SL_TRY(sl_have(more.places, err));
    sl_random(more.key, sizeof more.key);
    for (size_t i = 0; i < n->room; i++)
        if (n->places[i] != NULL)
            *place_of(&more, sl_view_of(n->places[i])) = n->places[i];
    free(n->places);
    *n = more;
    return SL_OK;
}

sl_rc sl_roll_names_keep(struct sl_roll_names *n, struct sl_view name, const char **ret,
                         struct sl_err *err)
{
    if (n->count >= n->room / 2)
        SL_TRY(grow(n, err));
    char **place = place_of(n, name);
    if (*place == NULL) {
        *place = calloc(name.len + 1, 1);
        SL_TRY(sl_have(*place, err));
        memcpy(*place, name.at, name.len);
        n->count++;
    }
    *ret = *place;
    return SL_OK;
}

void sl_roll_names_clear(struct sl_roll_names *n)
{
    for (size_t i = 0; i < n->room; i++)
        free(n->places[i]);
    free(n->places);
    *n = (struct sl_roll_names){ 0 };
}
