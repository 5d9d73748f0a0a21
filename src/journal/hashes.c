/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Sorted by fronts, and each run of one front by what lies behind it. See hashes.h.
 */
#include "journal/hashes.h"

#include <stdlib.h>
#include <string.h>

struct whole {
    uint8_t hash[SL_SHA256_BYTES];
    uint32_t number;
};

static uint32_t front_of(const uint8_t hash[SL_SHA256_BYTES])
{
    return (uint32_t)hash[0] << 24 | (uint32_t)hash[1] << 16 | (uint32_t)hash[2] << 8 | hash[3];
}

sl_rc sl_hashes_add(struct sl_hashes *h, const uint8_t hash[SL_SHA256_BYTES], uint32_t number,
                    struct sl_err *err)
{
    void *at = h->at;

    SL_TRY(sl_grow(&at, h->count, &h->room, sizeof *h->at, err));
    h->at = at;
    h->at[h->count++] = (struct sl_hashed){ front_of(hash), number };
    return SL_OK;
}

static int by_front(const void *a, const void *b)
{
    const struct sl_hashed *x = a, *y = b;

    return (x->front > y->front) - (x->front < y->front);
}

static int by_whole(const void *a, const void *b)
{
    return memcmp(((const struct whole *)a)->hash, ((const struct whole *)b)->hash,
                  SL_SHA256_BYTES);
}

static sl_rc sort_run(const struct sl_hashes *h, struct sl_hashed *run, size_t count,
                      struct sl_err *err)
{
    struct whole *all = calloc(count, sizeof *all);
    sl_rc rc = SL_OK;

    SL_TRY(sl_have(all, err));
    for (size_t i = 0; rc == SL_OK && i < count; i++) {
        all[i].number = run[i].number;
        rc = h->hash_of(h->who, run[i].number, all[i].hash, err);
    }
    qsort(all, count, sizeof *all, by_whole);
    for (size_t i = 0; rc == SL_OK && i < count; i++)
        run[i].number = all[i].number;
    free(all);
    return rc;
}

sl_rc sl_hashes_sort(struct sl_hashes *h, struct sl_err *err)
{
    if (h->count > 0)
        qsort(h->at, h->count, sizeof *h->at, by_front);
    for (size_t from = 0, to = 0; from < h->count; from = to) {
        while (to < h->count && h->at[to].front == h->at[from].front)
            to++;
        if (to - from > 1)
            SL_TRY(sort_run(h, h->at + from, to - from, err));
    }
    return SL_OK;
}

sl_rc sl_hashes_find(const struct sl_hashes *h, const uint8_t hash[SL_SHA256_BYTES], size_t *ret,
                     struct sl_err *err)
{
    const struct sl_hashed wanted = { .front = front_of(hash) };
    size_t from = 0, to = h->count;

    *ret = SL_HASHES_NONE;
    while (from < to && *ret == SL_HASHES_NONE) {
        const size_t middle = from + (to - from) / 2;
        uint8_t whole[SL_SHA256_BYTES];
        int order = by_front(&h->at[middle], &wanted);
        if (order == 0) {
            SL_TRY(h->hash_of(h->who, h->at[middle].number, whole, err));
            order = memcmp(whole, hash, sizeof whole);
        }
        if (order == 0)
            *ret = h->at[middle].number;
        else if (order < 0)
            from = middle + 1;
        else
            to = middle;
    }
    return SL_OK;
}

void sl_hashes_clear(struct sl_hashes *h)
{
    free(h->at);
    *h = (struct sl_hashes){ .hash_of = h->hash_of, .who = h->who };
}
