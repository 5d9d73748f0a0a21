/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches the files of a release for names that reveal who made the film. Programs write the names
 * of people and machines into their output, sometimes in capitals or in UTF-16. All names, in all
 * these encodings, are searched in one pass.
 */
#pragma once

#include "base/bytes.h"

#define SL_NAME_SEARCH_LEN_MIN 6u   /* bytes; shorter names occur in every film by chance */
#define SL_NAME_SEARCH_LEN_MAX 255u /* longer names are truncated */

struct sl_name_search_term {
    const char *description; /* such as "the name of a person" */
    char name[SL_NAME_SEARCH_LEN_MAX + 1];
};
struct sl_name_search_pattern { /* one encoding of a name */
    uint32_t term_index, next;  /* next: index + 1 of the next with the same byte pair; 0 if none */
    uint8_t len, bytes[SL_NAME_SEARCH_LEN_MAX];
};
struct sl_name_search {
    struct sl_name_search_term *terms;
    size_t count, capacity;
    struct sl_name_search_pattern *patterns;
    size_t pattern_count, pattern_capacity;
    uint32_t *buckets;      /* index + 1 into `patterns`, by a window's last two bytes */
    uint8_t skip[1u << 16]; /* how far the window may advance, by byte pair */
};

void sl_name_search_init(struct sl_name_search *search);
void sl_name_search_clear(struct sl_name_search *search);
/* Adds a name to search for. A name that is too short or already present is ignored. `description`
 * is not copied. */
sl_rc sl_name_search_add(struct sl_name_search *search, const char *description, const char *name,
                         struct sl_err *err);
/* Returns the first name that occurs in `data` and sets *offset to its position, or returns NULL if
 * none occurs. */
const struct sl_name_search_term *sl_name_search_find(const struct sl_name_search *search,
                                                      struct sl_view data, size_t *offset);
