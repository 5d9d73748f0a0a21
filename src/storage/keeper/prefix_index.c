/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * In-place bucket sort and lookup of object names, indexed by their leading bits.
 */
#include "keeper/prefix_index.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define BITS_MAX 24u
#define FEW      8u /* rows, for which qsort() and bsearch() take longer than a plain look */

static int by_name(const void *a, const void *b)
{
    return memcmp(a, b, SL_NAME_BYTES);
}

static size_t front_of(const struct sl_fronts *f, const uint8_t *name)
{
    return ((size_t)name[0] << 16 | (size_t)name[1] << 8 | name[2]) >> (BITS_MAX - f->bits);
}

void sl_fronts_of_sorted(struct sl_fronts *f, const void *rows, size_t count, size_t bytes)
{
    sl_fronts_clear(f);
    while (f->bits < BITS_MAX && count >> f->bits > 2)
        f->bits++;
    const size_t fronts = (size_t)1 << f->bits;
    f->first = count <= UINT32_MAX ? calloc(fronts + 1, sizeof *f->first) : NULL;
    if (f->first == NULL)
        return;
    for (size_t i = 0; i < count; i++)
        f->first[front_of(f, (const uint8_t *)rows + i * bytes) + 1]++;
    for (size_t front = 0; front < fronts; front++)
        f->first[front + 1] += f->first[front];
}

static void swap(uint8_t *a, uint8_t *b, size_t bytes)
{
    for (size_t at = 0; at < bytes; at += sizeof(uint32_t)) {
        uint32_t x, y;
        memcpy(&x, a + at, sizeof x);
        memcpy(&y, b + at, sizeof y);
        memcpy(a + at, &y, sizeof y);
        memcpy(b + at, &x, sizeof x);
    }
}

/* Each row is swapped to the next free place of its front, which `next` has. */
static void deal(const struct sl_fronts *f, uint32_t *next, uint8_t *rows, size_t bytes)
{
    for (size_t front = 0; front < (size_t)1 << f->bits; front++) {
        while (next[front] < f->first[front + 1]) {
            uint8_t *here = rows + next[front] * bytes;
            swap(here, rows + next[front_of(f, here)]++ * bytes, bytes);
        }
    }
}

static void sort_front(uint8_t *rows, size_t count, size_t bytes)
{
    if (count > FEW) {
        qsort(rows, count, bytes, by_name);
        return;
    }
    for (size_t i = 1; i < count; i++)
        for (uint8_t *at = rows + i * bytes; at > rows && by_name(at - bytes, at) > 0; at -= bytes)
            swap(at - bytes, at, bytes);
}

void sl_fronts_sort(struct sl_fronts *f, void *rows, size_t count, size_t bytes)
{
    uint8_t *at = rows;

    assert(bytes >= SL_NAME_BYTES && bytes % sizeof(uint32_t) == 0);
    sl_fronts_of_sorted(f, rows, count, bytes); /* where each will begin */
    const size_t fronts = (size_t)1 << f->bits;
    uint32_t *next = f->first != NULL ? malloc(fronts * sizeof *next) : NULL;
    if (next == NULL) {
        sort_front(at, count, bytes);
        return;
    }
    memcpy(next, f->first, fronts * sizeof *next);
    deal(f, next, at, bytes);
    free(next);
    for (size_t front = 0; count > 0 && front < fronts; front++)
        sort_front(at + f->first[front] * bytes, f->first[front + 1] - f->first[front], bytes);
}

void *sl_fronts_find(const struct sl_fronts *f, void *rows, size_t count, size_t bytes,
                     const uint8_t name[SL_NAME_BYTES])
{
    uint8_t *at = rows;
    size_t from = 0;

    if (f->first != NULL) {
        from = f->first[front_of(f, name)];
        count = f->first[front_of(f, name) + 1] - from;
    }
    if (count > FEW)
        return bsearch(name, at + from * bytes, count, bytes, by_name);
    for (size_t i = from; i < from + count; i++)
        if (memcmp(at + i * bytes, name, SL_NAME_BYTES) == 0)
            return at + i * bytes;
    return NULL;
}

void sl_fronts_foresee(const struct sl_fronts *f, const void *rows, size_t bytes,
                       const uint8_t name[SL_NAME_BYTES])
{
    if (f->first != NULL && rows != NULL)
        __builtin_prefetch((const uint8_t *)rows + f->first[front_of(f, name)] * bytes);
}

void sl_fronts_clear(struct sl_fronts *f)
{
    free(f->first);
    *f = (struct sl_fronts){ 0 };
}
