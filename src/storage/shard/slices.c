/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a pack's payload from any `need` of its shards. Byte x of a missing slice depends only on
 * byte x of the given slices, so each requested range is decoded directly into its destination, and
 * no slice is ever rebuilt in memory first.
 */
#include <isa-l/erasure_code.h>
#include <string.h>

#include "base/message.h"
#include "shard/internal.h"

#define MISSING SL_NEED_MAX

sl_rc sl_shard_slices_init(unsigned need, const uint8_t *have, const uint8_t *const *from,
                           struct sl_shard_slices *ret, struct sl_err *err)
{
    uint8_t given[SL_NEED_MAX], rows[SL_NEED_MAX];

    SL_TRY(sl_shard_copy_valid_numbers(need, have, given, err));
    ret->need = need;
    memset(ret->input_index, MISSING, sizeof ret->input_index);
    for (unsigned i = 0; i < need; i++) {
        ret->from[i] = from[i];
        if (given[i] < need)
            ret->input_index[given[i]] = (uint8_t)i;
    }
    for (unsigned i = 0; i < need; i++) {
        uint8_t number = (uint8_t)i;
        if (ret->input_index[i] != MISSING)
            continue;
        sl_shard_build_coding_matrix(need, given, &number, 1, rows);
        ec_init_tables((int)need, 1, rows, ret->tables[i]);
    }
    return SL_OK;
}

/* Reads a range that is within one slice. If the slice is missing, the range is decoded from the
 * others. */
static void read_slice_range(const struct sl_shard_slices *s, unsigned slice, size_t at,
                             uint8_t *to, size_t len)
{
    uint8_t *in[SL_NEED_MAX];

    if (s->input_index[slice] != MISSING) {
        memcpy(to, s->from[s->input_index[slice]] + at, len);
        return;
    }
    for (unsigned i = 0; i < s->need; i++)
        in[i] = sl_shard_cast_away_const(s->from[i]) + at;
    ec_encode_data((int)len, (int)s->need, 1, sl_shard_cast_away_const(s->tables[slice]), in, &to);
}

sl_rc sl_shard_slices_read_payload(const struct sl_shard_slices *s, uint64_t at, size_t len,
                                   uint8_t *scratch, struct sl_view *ret, struct sl_err *err)
{
    uint64_t payload_bytes = (uint64_t)s->need * SL_SLICE_BYTES;
    size_t slice = (size_t)(at / SL_SLICE_BYTES), slice_offset = (size_t)(at % SL_SLICE_BYTES);

    if (at > payload_bytes || len > payload_bytes - at)
        return sl_fail(err, SL_E_USAGE,
                       _("%zu bytes at offset %llu go past the end of a pack of %llu bytes"), len,
                       (unsigned long long)at, (unsigned long long)payload_bytes);
    if (slice < s->need && s->input_index[slice] != MISSING &&
        len <= SL_SLICE_BYTES - slice_offset) {
        *ret = (struct sl_view){ s->from[s->input_index[slice]] + slice_offset, len };
        return SL_OK;
    }
    *ret = (struct sl_view){ scratch, len };
    for (; len > 0; slice++, slice_offset = 0) {
        size_t run = SL_SLICE_BYTES - slice_offset < len ? SL_SLICE_BYTES - slice_offset : len;
        read_slice_range(s, (unsigned)slice, slice_offset, scratch, run);
        scratch += run;
        len -= run;
    }
    return SL_OK;
}
