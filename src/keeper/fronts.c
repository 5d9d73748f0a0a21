/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names sorted by their fronts first, in place. See fronts.h.
 */
#include "keeper/fronts.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define BITS_MAX 24u

static int by_name(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static size_t front_of(const struct sl_fronts *f, const uint8_t *name)
{
    return ((size_t)name[0] << 16 | (size_t)name[1] << 8 | name[2]) >> (BITS_MAX - f->bits);
}

/* Each row is swapped to the next free place of its front, which `next` has. */
static void deal(const struct sl_fronts *f, uint32_t *next, uint8_t *rows, size_t bytes)
{
    uint8_t held[SL_FRONTS_ROW_MAX];

    for (size_t front = 0; front < (size_t)1 << f->bits; front++) {
        while (next[front] < f->first[front + 1]) {
            uint8_t *here = rows + next[front] * bytes;
            uint8_t *there = rows + next[front_of(f, here)]++ * bytes;
            if (there == here)
                continue;
            memcpy(held, there, bytes);
            memcpy(there, here, bytes);
            memcpy(here, held, bytes);
        }
    }
}

static void sort_few(uint8_t *rows, size_t count, size_t bytes)
{
    if (count > 2 || (count == 2 && by_name(rows, rows + bytes) > 0))
        qsort(rows, count, bytes, by_name);
}

void sl_fronts_sort(struct sl_fronts *f, void *rows, size_t count, size_t bytes)
{
    uint8_t *at = rows;

    assert(bytes >= SL_NAME_BYTES && bytes <= SL_FRONTS_ROW_MAX);
    sl_fronts_clear(f);
    while (f->bits < BITS_MAX && count >> f->bits > 2)
        f->bits++;
    const size_t fronts = (size_t)1 << f->bits;
    uint32_t *next = count <= UINT32_MAX ? calloc(fronts, sizeof *next) : NULL;
    f->first = next != NULL ? calloc(fronts + 1, sizeof *f->first) : NULL;
    if (f->first == NULL) {
        free(next);
        sort_few(at, count, bytes);
        return;
    }
    for (size_t i = 0; i < count; i++)
        f->first[front_of(f, at + i * bytes) + 1]++;
    for (size_t front = 0; front < fronts; front++) {
        next[front] = f->first[front];
        f->first[front + 1] += f->first[front];
    }
    deal(f, next, at, bytes);
    free(next);
    for (size_t front = 0; count > 0 && front < fronts; front++)
        sort_few(at + f->first[front] * bytes, f->first[front + 1] - f->first[front], bytes);
}

void *sl_fronts_find(const struct sl_fronts *f, void *rows, size_t count, size_t bytes,
                     const uint8_t name[SL_NAME_BYTES])
{
    size_t from = 0;

    if (f->first != NULL) {
        from = f->first[front_of(f, name)];
        count = f->first[front_of(f, name) + 1] - from;
    }
    return count > 0 ? bsearch(name, (uint8_t *)rows + from * bytes, count, bytes, by_name) : NULL;
}

void sl_fronts_clear(struct sl_fronts *f)
{
    free(f->first);
    *f = (struct sl_fronts){ 0 };
}
