/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: a part of a roll and its body for care. What is believed is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "format/part.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) back = sl_buf_upto(4u << 20);
    struct sl_view in = { data, size };
    struct sl_part part;
    struct sl_part_journal_body care;
    struct sl_err err;

    if (sl_part_read(in, SL_NEED_MAX, &part, &err) == SL_OK) {
        if (sl_part_write(&part, &back, &err) != SL_OK || back.len != size ||
            memcmp(back.at, data, size) != 0)
            abort();
        back.len = 0;
        for (size_t i = 0; i < part.pack_count; i++)
            if (sl_part_find_pack(&part, sl_part_pack_at(&part, i).number) != i)
                abort();
    }
    if (sl_part_journal_body_read(in, &care, &err) != SL_OK)
        return 0;
    /* The reader drops the mark of PART-29. */
    uint8_t mark[SL_PART_EARLIER_BYTES] = { [40] = 1 };
    memset(mark, 0xff, SL_SHA256_BYTES);
    if (size >= 32 + sizeof mark && memcmp(data + size - sizeof mark, mark, sizeof mark) == 0)
        size -= sizeof mark;
    if (sl_part_journal_body_write(&care, &back, &err) != SL_OK || back.len != size ||
        memcmp(back.at, data, size) != 0)
        abort();
    return 0;
}
