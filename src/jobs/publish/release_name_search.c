/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches for many names at once (Wu and Manber, 1994). A window as long as the shortest allowed
 * name moves over the bytes, and its last two bytes determine how far it may advance.
 */
#include "publish/release_name_search.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "text/text.h"

#define WINDOW SL_TELL_LEAST

void sl_tells_begin(struct sl_tells *t)
{
    *t = (struct sl_tells){ 0 };
    memset(t->skip, WINDOW - 1, sizeof t->skip);
}

void sl_tells_clear(struct sl_tells *t)
{
    free(t->at);
    free(t->ways);
    free(t->first);
    sl_tells_begin(t);
}

static size_t pair(const uint8_t *at)
{
    return (size_t)at[0] << 8 | at[1];
}

/* The way that `in` begins with; NULL: none. */
static const struct sl_tell_way *begins(const struct sl_tells *t, struct sl_view in)
{
    const struct sl_tell_way *w = NULL;

    for (uint32_t next = t->first[pair(in.at + WINDOW - 2)]; next != 0; next = w->next) {
        w = &t->ways[next - 1];
        if (w->len <= in.len && memcmp(in.at, w->bytes, w->len) == 0)
            return w;
    }
    return NULL;
}

/* The newest word is written like this, too. */
static sl_rc add_way(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct sl_tells *t = who;
    void *at = t->ways;

    if (bytes.len > SL_TELL_MOST)
        bytes.len = SL_TELL_MOST;
    if (bytes.len < WINDOW || begins(t, bytes) != NULL)
        return SL_OK;
    SL_TRY(sl_grow(&at, t->way_count, &t->way_room, sizeof *t->ways, err));
    t->ways = at;
    uint32_t *first = &t->first[pair(bytes.at + WINDOW - 2)];
    struct sl_tell_way *w = &t->ways[t->way_count++];
    *w = (struct sl_tell_way){ .word = (uint32_t)t->count - 1,
                               .next = *first,
                               .len = (uint8_t)bytes.len };
    memcpy(w->bytes, bytes.at, bytes.len);
    *first = (uint32_t)t->way_count;
    for (uint8_t i = 0; i + 2u <= WINDOW; i++) {
        uint8_t *skip = &t->skip[pair(bytes.at + i)];
        uint8_t left = (uint8_t)(WINDOW - 2u - i);
        *skip = left < *skip ? left : *skip;
    }
    return SL_OK;
}

sl_rc sl_tells_add(struct sl_tells *t, const char *what, const char *word, struct sl_err *err)
{
    if (word == NULL || strlen(word) < SL_TELL_LEAST)
        return SL_OK;
    for (size_t i = 0; i < t->count; i++)
        if (strncmp(t->at[i].word, word, SL_TELL_MOST) == 0)
            return SL_OK;
    const size_t pairs = sizeof t->skip;
    if (t->first == NULL)
        t->first = calloc(pairs, sizeof *t->first);
    SL_TRY(sl_have(t->first, err));
    SL_TRY(sl_grow((void **)&t->at, t->count, &t->room, sizeof *t->at, err));
    struct sl_tell *one = &t->at[t->count++];
    one->what = what;
    (void)snprintf(one->word, sizeof one->word, "%s", word);
    return sl_text_written(sl_view_of(one->word), add_way, t, err);
}

const struct sl_tell *sl_tells_find(const struct sl_tells *t, struct sl_view in, size_t *at)
{
    for (size_t i = 0; t->count > 0 && i + WINDOW <= in.len;) {
        uint8_t skip = t->skip[pair(in.at + i + WINDOW - 2)];
        const struct sl_tell_way *found =
            skip > 0 ? NULL : begins(t, (struct sl_view){ in.at + i, in.len - i });
        if (found != NULL) {
            *at = i;
            return &t->at[found->word];
        }
        i += skip > 0 ? skip : 1;
    }
    return NULL;
}
