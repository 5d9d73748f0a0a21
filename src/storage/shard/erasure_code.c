/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reed-Solomon coding using ISA-L: computes parity slices from the data slices during an offload,
 * and a lost slice from any `need` others during repair. It works in blocks, so that any number of
 * inputs and outputs stay in a core's L2 cache.
 */
#include <assert.h>
#include <isa-l/erasure_code.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "shard/internal.h"

/* The data is processed in windows. All inputs and outputs of one window fit into this size, which
 * is half of a small L2 cache. */
#define CACHE_BYTES  (256u << 10)
#define WINDOW_BYTES 4096u /* The size of a window is a multiple of this. */
/* This marks an output that must be computed, because it is not a copy of an input. */
#define COMPUTED     0xff

struct sl_shard_coder {
    unsigned need;
    bool from_data; /* The inputs are the data slices, 0 to need - 1. */
    size_t output_count;
    size_t window; /* bytes of each input that are processed at a time */
    /* for each output, the index of the input that it copies, or COMPUTED */
    uint8_t copy_of[SL_SHARDS_MAX];
    uint8_t tables[]; /* ISA-L's coding tables for the computed outputs, in order */
};

static size_t window_size_that_fits_cache(size_t streams)
{
    size_t fits = CACHE_BYTES / streams / WINDOW_BYTES * WINDOW_BYTES;

    return fits > WINDOW_BYTES ? fits : WINDOW_BYTES;
}

static uint8_t find_index_of_shard_number(unsigned need, const uint8_t *have, uint8_t number)
{
    for (unsigned i = 0; i < need; i++) {
        if (have[i] == number)
            return (uint8_t)i;
    }
    return COMPUTED;
}

sl_rc sl_shard_coder_new(unsigned need, const uint8_t *have, const uint8_t *want, size_t count,
                         struct sl_shard_coder **ret, struct sl_err *err)
{
    uint8_t from[SL_NEED_MAX], computed[SL_SHARDS_MAX], rows[SL_SHARDS_MAX * SL_NEED_MAX];
    size_t computed_count = 0;

    SL_TRY(sl_shard_copy_valid_numbers(need, have, from, err));
    if (count > SL_SHARDS_MAX)
        return sl_fail(err, SL_E_USAGE, _("cannot make %zu shards at once: the maximum is %u"),
                       count, SL_SHARDS_MAX);
    struct sl_shard_coder *c =
        calloc(1, sizeof *c + (size_t)SL_SHARD_CODER_TABLE_BYTES * need * count);
    SL_TRY(sl_check_alloc(c, err));
    c->need = need;
    c->from_data = have == NULL;
    c->output_count = count;
    c->window = window_size_that_fits_cache(need + count);
    for (size_t i = 0; i < count; i++) {
        c->copy_of[i] = find_index_of_shard_number(need, from, want[i]);
        if (c->copy_of[i] == COMPUTED)
            computed[computed_count++] = want[i];
    }
    sl_shard_build_coding_matrix(need, from, computed, computed_count, rows);
    ec_init_tables((int)need, (int)computed_count, rows, c->tables);
    *ret = c;
    return SL_OK;
}

void sl_shard_coder_free(struct sl_shard_coder *c)
{
    free(c);
}

static void erasure_code_one_window(const struct sl_shard_coder *c, const uint8_t *const *from,
                                    uint8_t *const *to, size_t at, size_t len)
{
    uint8_t *in[SL_NEED_MAX], *out[SL_SHARDS_MAX];
    int computed = 0;

    for (unsigned i = 0; i < c->need; i++)
        in[i] = sl_shard_cast_away_const(from[i]) + at;
    for (size_t i = 0; i < c->output_count; i++) {
        if (c->copy_of[i] == COMPUTED)
            out[computed++] = to[i] + at;
        else
            memcpy(to[i] + at, in[c->copy_of[i]], len);
    }
    if (computed > 0)
        ec_encode_data((int)len, (int)c->need, computed, sl_shard_cast_away_const(c->tables), in,
                       out);
}

static void erasure_code_range(const struct sl_shard_coder *c, const uint8_t *const *from,
                               uint8_t *const *to, size_t at, size_t end)
{
    for (; at < end; at += c->window)
        erasure_code_one_window(c, from, to, at, end - at < c->window ? end - at : c->window);
}

void sl_shard_coder_compute(const struct sl_shard_coder *c, const uint8_t *const *from,
                            uint8_t *const *to, size_t len)
{
    assert(c != NULL);
    erasure_code_range(c, from, to, 0, len);
}

void sl_shard_coder_encode_range(const struct sl_shard_coder *c, const uint8_t *payload,
                                 uint8_t *const *to, size_t at, size_t len)
{
    const uint8_t *from[SL_NEED_MAX];

    assert(c->from_data);
    for (unsigned i = 0; i < c->need; i++)
        from[i] = payload + (size_t)i * SL_SLICE_BYTES;
    erasure_code_range(c, from, to, at, at + len);
}

void sl_shard_coder_encode_payload(const struct sl_shard_coder *c, const uint8_t *payload,
                                   uint8_t *const *to)
{
    sl_shard_coder_encode_range(c, payload, to, 0, SL_SLICE_BYTES);
}

sl_rc sl_shard_rebuild_slice(unsigned need, const uint8_t *have, const uint8_t *const *from,
                             uint8_t want, uint8_t *to, struct sl_err *err)
{
    SL_AUTO_FREE(shard_coder) *coder = NULL;

    SL_TRY(sl_shard_coder_new(need, have, &want, 1, &coder, err));
    sl_shard_coder_compute(coder, from, &to, SL_SLICE_BYTES);
    return SL_OK;
}
