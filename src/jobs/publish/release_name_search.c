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

#define WINDOW_BYTES SL_NAME_SEARCH_LEN_MIN

void sl_name_search_init(struct sl_name_search *search)
{
    *search = (struct sl_name_search){ 0 };
    memset(search->skip, WINDOW_BYTES - 1, sizeof search->skip);
}

void sl_name_search_clear(struct sl_name_search *search)
{
    free(search->terms);
    free(search->patterns);
    free(search->buckets);
    sl_name_search_init(search);
}

static size_t byte_pair_index(const uint8_t *at)
{
    return (size_t)at[0] << 8 | at[1];
}

/* Returns the pattern with which `data` begins, or NULL. */
static const struct sl_name_search_pattern *
match_pattern_at_start(const struct sl_name_search *search, struct sl_view data)
{
    const struct sl_name_search_pattern *pattern = NULL;

    for (uint32_t next = search->buckets[byte_pair_index(data.at + WINDOW_BYTES - 2)]; next != 0;
         next = pattern->next) {
        pattern = &search->patterns[next - 1];
        if (pattern->len <= data.len && memcmp(data.at, pattern->bytes, pattern->len) == 0)
            return pattern;
    }
    return NULL;
}

/* Adds one encoding of the name that was added last. */
static sl_rc add_encoded_name_to_search(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct sl_name_search *search = ctx;
    void *array = search->patterns;

    if (bytes.len > SL_NAME_SEARCH_LEN_MAX)
        bytes.len = SL_NAME_SEARCH_LEN_MAX;
    if (bytes.len < WINDOW_BYTES || match_pattern_at_start(search, bytes) != NULL)
        return SL_OK;
    SL_TRY(sl_array_grow(&array, search->pattern_count, &search->pattern_capacity,
                         sizeof *search->patterns, err));
    search->patterns = array;
    uint32_t *bucket = &search->buckets[byte_pair_index(bytes.at + WINDOW_BYTES - 2)];
    struct sl_name_search_pattern *pattern = &search->patterns[search->pattern_count++];
    *pattern = (struct sl_name_search_pattern){ .term_index = (uint32_t)search->count - 1,
                                                .next = *bucket,
                                                .len = (uint8_t)bytes.len };
    memcpy(pattern->bytes, bytes.at, bytes.len);
    *bucket = (uint32_t)search->pattern_count;
    for (uint8_t i = 0; i + 2u <= WINDOW_BYTES; i++) {
        uint8_t *skip = &search->skip[byte_pair_index(bytes.at + i)];
        uint8_t distance = (uint8_t)(WINDOW_BYTES - 2u - i);
        *skip = distance < *skip ? distance : *skip;
    }
    return SL_OK;
}

sl_rc sl_name_search_add(struct sl_name_search *search, const char *description, const char *name,
                         struct sl_err *err)
{
    if (name == NULL || strlen(name) < SL_NAME_SEARCH_LEN_MIN)
        return SL_OK;
    for (size_t i = 0; i < search->count; i++)
        if (strncmp(search->terms[i].name, name, SL_NAME_SEARCH_LEN_MAX) == 0)
            return SL_OK;
    const size_t pairs = sizeof search->skip;
    if (search->buckets == NULL)
        search->buckets = calloc(pairs, sizeof *search->buckets);
    SL_TRY(sl_check_alloc(search->buckets, err));
    SL_TRY(sl_array_grow((void **)&search->terms, search->count, &search->capacity,
                         sizeof *search->terms, err));
    struct sl_name_search_term *term = &search->terms[search->count++];
    term->description = description;
    (void)snprintf(term->name, sizeof term->name, "%s", name);
    return sl_text_for_each_variant(sl_view_of(term->name), add_encoded_name_to_search, search,
                                    err);
}

const struct sl_name_search_term *sl_name_search_find(const struct sl_name_search *search,
                                                      struct sl_view data, size_t *offset)
{
    for (size_t i = 0; search->count > 0 && i + WINDOW_BYTES <= data.len;) {
        uint8_t skip = search->skip[byte_pair_index(data.at + i + WINDOW_BYTES - 2)];
        const struct sl_name_search_pattern *found =
            skip > 0
                ? NULL
                : match_pattern_at_start(search, (struct sl_view){ data.at + i, data.len - i });
        if (found != NULL) {
            *offset = i;
            return &search->terms[found->term_index];
        }
        i += skip > 0 ? skip : 1;
    }
    return NULL;
}
