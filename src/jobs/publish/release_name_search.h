/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches the files of a release for names that reveal who made the film. Programs write the names
 * of people and machines into their output, sometimes in capitals or in UTF-16. All names, in all
 * these encodings, are searched in one pass.
 */
#pragma once

#include "base/bytes.h"

#define SL_TELL_LEAST 6u   /* bytes; shorter names occur in every film by chance */
#define SL_TELL_MOST  255u /* longer names are truncated */

struct sl_tell {
    const char *what; /* description of the name, such as "a person" */
    char word[SL_TELL_MOST + 1];
};
struct sl_tell_way {     /* one encoding of a name */
    uint32_t word, next; /* next: index + 1 of the next with the same byte pair; 0 if none */
    uint8_t len, bytes[SL_TELL_MOST];
};
struct sl_tells {
    struct sl_tell *at;
    size_t count, room;
    struct sl_tell_way *ways;
    size_t way_count, way_room;
    uint32_t *first;        /* index + 1 into `ways`, by a window's last two bytes */
    uint8_t skip[1u << 16]; /* how far the window may advance, by byte pair */
};

void sl_tells_begin(struct sl_tells *t);
void sl_tells_clear(struct sl_tells *t);
/* Adds a name to search for. A name that is too short or already present is ignored. `what` is not
 * copied. */
sl_rc sl_tells_add(struct sl_tells *t, const char *what, const char *word, struct sl_err *err);
/* Returns the first name that occurs in `in` and sets *at to its offset, or returns NULL if none
 * occurs. */
const struct sl_tell *sl_tells_find(const struct sl_tells *t, struct sl_view in, size_t *at);
