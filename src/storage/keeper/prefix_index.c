/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * In-place bucket sort and lookup of object names, indexed by their leading bits.
 */
#include "keeper/prefix_index.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define BITS_MAX        24u
/* For this many rows or fewer, a simple loop is faster than qsort() or bsearch(). */
#define LINEAR_ROWS_MAX 8u

static int compare_names(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static size_t bucket_of(const struct sl_prefix_index *index, const uint8_t *name)
{
    return ((size_t)name[0] << 16 | (size_t)name[1] << 8 | name[2]) >> (BITS_MAX - index->bits);
}

void sl_prefix_index_build(struct sl_prefix_index *index, const void *rows, size_t count,
                           size_t row_size)
{
    sl_prefix_index_clear(index);
    while (index->bits < BITS_MAX && count >> index->bits > 2)
        index->bits++;
    const size_t bucket_count = (size_t)1 << index->bits;
    index->bucket_start =
        count <= UINT32_MAX ? calloc(bucket_count + 1, sizeof *index->bucket_start) : NULL;
    if (index->bucket_start == NULL)
        return;
    for (size_t i = 0; i < count; i++)
        index->bucket_start[bucket_of(index, (const uint8_t *)rows + i * row_size) + 1]++;
    for (size_t bucket = 0; bucket < bucket_count; bucket++)
        index->bucket_start[bucket + 1] += index->bucket_start[bucket];
}

static void swap_rows(uint8_t *a, uint8_t *b, size_t row_size)
{
    for (size_t at = 0; at < row_size; at += sizeof(uint32_t)) {
        uint32_t x, y;
        memcpy(&x, a + at, sizeof x);
        memcpy(&y, b + at, sizeof y);
        memcpy(a + at, &y, sizeof y);
        memcpy(b + at, &x, sizeof x);
    }
}

/* Swaps each row into its bucket. `next` holds the next free position of each bucket. */
static void move_rows_to_buckets(const struct sl_prefix_index *index, uint32_t *next, uint8_t *rows,
                                 size_t row_size)
{
    for (size_t bucket = 0; bucket < (size_t)1 << index->bits; bucket++) {
        while (next[bucket] < index->bucket_start[bucket + 1]) {
            uint8_t *row = rows + next[bucket] * row_size;
            swap_rows(row, rows + next[bucket_of(index, row)]++ * row_size, row_size);
        }
    }
}

static void sort_bucket(uint8_t *rows, size_t count, size_t row_size)
{
    if (count > LINEAR_ROWS_MAX) {
        qsort(rows, count, row_size, compare_names);
        return;
    }
    for (size_t i = 1; i < count; i++)
        for (uint8_t *at = rows + i * row_size; at > rows && compare_names(at - row_size, at) > 0;
             at -= row_size)
            swap_rows(at - row_size, at, row_size);
}

void sl_prefix_index_sort(struct sl_prefix_index *index, void *rows, size_t count, size_t row_size)
{
    uint8_t *at = rows;

    assert(row_size >= SL_NAME_BYTES && row_size % sizeof(uint32_t) == 0);
    /* This computes where each bucket will begin, which also works for unsorted rows. */
    sl_prefix_index_build(index, rows, count, row_size);
    const size_t bucket_count = (size_t)1 << index->bits;
    uint32_t *next = index->bucket_start != NULL ? malloc(bucket_count * sizeof *next) : NULL;
    if (next == NULL) {
        sort_bucket(at, count, row_size);
        return;
    }
    memcpy(next, index->bucket_start, bucket_count * sizeof *next);
    move_rows_to_buckets(index, next, at, row_size);
    free(next);
    for (size_t bucket = 0; count > 0 && bucket < bucket_count; bucket++)
        sort_bucket(at + index->bucket_start[bucket] * row_size,
                    index->bucket_start[bucket + 1] - index->bucket_start[bucket], row_size);
}

void *sl_prefix_index_find(const struct sl_prefix_index *index, void *rows, size_t count,
                           size_t row_size, const uint8_t name[SL_NAME_BYTES])
{
    uint8_t *at = rows;
    size_t from = 0;

    if (index->bucket_start != NULL) {
        from = index->bucket_start[bucket_of(index, name)];
        count = index->bucket_start[bucket_of(index, name) + 1] - from;
    }
    if (count > LINEAR_ROWS_MAX)
        return bsearch(name, at + from * row_size, count, row_size, compare_names);
    for (size_t i = from; i < from + count; i++)
        if (memcmp(at + i * row_size, name, SL_NAME_BYTES) == 0)
            return at + i * row_size;
    return NULL;
}

void sl_prefix_index_prefetch(const struct sl_prefix_index *index, const void *rows,
                              size_t row_size, const uint8_t name[SL_NAME_BYTES])
{
    if (index->bucket_start != NULL && rows != NULL)
        __builtin_prefetch((const uint8_t *)rows +
                           index->bucket_start[bucket_of(index, name)] * row_size);
}

void sl_prefix_index_clear(struct sl_prefix_index *index)
{
    free(index->bucket_start);
    *index = (struct sl_prefix_index){ 0 };
}
